//! The work that a review leaves out without changing its results.

use netsplit_lab::batch::review::{Outcome, WarmUps};
use netsplit_lab::scenario;
use netsplit_testkit::documents;
use serde_json::json;

use super::{add_parts, complete, half_loaded, plan};

#[test]
fn a_failure_that_is_forked_from_a_warm_up_equals_a_run_from_zero() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([{"do": "write", "to": "db"}]);
    let params = json!({"failover": "timeout"});
    add_parts(&mut document, [json!({"name": "db", "system": "postgresql", "nodes": 2, "params": params})]);
    document["topology"] = json!({"zones": [{"name": "a", "nodes": ["db.n1", "shop"]}]});
    let (mut review, mut warm_ups) = (plan(&document, 1), WarmUps::default());
    let mut forks = 0;
    while let Some(job) = review.next_job() {
        let mut runner = job.start(warm_ups).unwrap();
        // Without a budget, each call ends at a sample, and a fork lacks those of the warm-up.
        let mut calls = 0;
        let result =
            std::iter::repeat_with(|| runner.advance(u64::MAX)).inspect(|_| calls += 1).flatten().next();
        let (result, stored) = (result.clone().unwrap(), json!(result));
        let measured =
            stored["run"]["seconds"].as_u64().unwrap() - job.scenario().workload.warm_up.as_secs_f64() as u64;
        if calls == measured + 1 {
            forks += 1;
            assert_eq!(result, job.run(&mut WarmUps::default()).unwrap());
            let link = review.scenario(&serde_json::from_value(stored["run"].clone()).unwrap());
            assert_eq!(stored["trace_hash"], documents::run(&scenario::to_value(&link)).trace_hash());
        }
        warm_ups = runner.into_warm_ups();
        review.accept(result);
    }
    // The first of the zone's, the service's three and the database's four failures simulates the warm-up.
    assert_eq!(forks, 7);
}

#[test]
fn a_replay_gives_up_once_it_cannot_confirm_its_reason() {
    // One instance cannot carry the load, so a load balancer does not help.
    let mut document = half_loaded();
    document["systems"][1]["nodes"] = json!(2);
    document["systems"][1]["params"] = json!({"workers": 4, "work": "100ms", "rate_limit": 7, "burst": 5});
    document["systems"][0]["params"]["rate"] = json!(11);
    let (review, report) = complete(&document, 1);
    let killed = &report.failures.parts[0].cells[0];
    assert!(killed.outcome == Outcome::Recovered && killed.reason_run.is_none(), "{killed:?}");
    let runs: Vec<_> = review.results().map(|result| json!(result)["run"].take()).collect();
    let is_replay =
        |key: &serde_json::Value| key["case"]["failure"][0] == "killed" && key["changes"].is_array();
    let replay = runs.iter().find(|run| is_replay(&run["key"])).unwrap();
    assert!(replay["seconds"].as_u64() < Some(23), "it ends before the repair: {replay}");
}

#[test]
fn the_bisection_skips_seeds_but_the_limit_has_them_all() {
    let mut document = half_loaded();
    // The service handles 20 requests a second, so the bisection's first load of 23 is far too high.
    document["systems"][0]["params"]["rate"] = json!(15);
    let (review, report) = complete(&document, 3);
    let loads = review.results().filter_map(|result| json!(result)["run"]["key"]["case"]["load"].as_f64());
    let loads: Vec<f64> = loads.map(|load| load / 1e3).collect();
    let seeds_at = |load: f64| loads.iter().filter(|other| other.total_cmp(&load).is_eq()).count();
    let points = &report.capacity.points;
    assert!(points.iter().all(|point| seeds_at(point.load) == 3));
    assert!(points.iter().any(|point| Some(point.load) == report.capacity.violated_at));
    assert!(loads.iter().any(|load| seeds_at(*load) == 1), "{loads:?}");
}
