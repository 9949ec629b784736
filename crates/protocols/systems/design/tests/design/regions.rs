//! A global balancer's routing and failover.

use netsplit_lab::run::design::part_leader;
use netsplit_sim::time::SECOND;
use netsplit_system_design::SpanKind;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

fn two_regions(routing: &str, east: &str) -> Value {
    json!([
        {"name": "users", "system": "users", "params": {"rate": 30}, "calls": "global"},
        {"name": "global", "system": "global_balancer", "params": {"routing": routing}, "regions": ["entry", "west"]},
        {"name": "entry", "system": east, "calls": "east"},
        {"name": "east", "system": "service"},
        {"name": "west", "system": "service"},
    ])
}

#[test]
fn traffic_moves_after_two_failed_checks_and_returns_after_two_good_ones() {
    for (region, victim) in [("entry", "entry"), ("entry", "east"), ("east", "east")] {
        let mut systems = two_regions("failover", "round_robin");
        systems[1]["regions"][0] = region.into();
        systems.as_array_mut().unwrap().retain(|part| part["name"] != "entry" || region == "entry");
        let faults = json!([{"at": "2s", "for": "11s", "kind": "crash", "node": victim}]);
        let experiment = documents::run(&design("23s", systems, faults));
        let (run, west) = (run_of(&experiment), index_of(&experiment, "west"));
        let in_west =
            run.ended_spans().filter(|span| span.kind == SpanKind::Serve && usize::from(span.part) == west);
        let seconds: Vec<u64> = in_west.map(|span| (span.start + SECOND / 2) / SECOND).collect();
        assert_eq!((seconds.iter().min(), seconds.iter().max()), (Some(&10), Some(&20)), "{victim}");
        assert!(run.ended_requests().all(|(_, span)| !span.ending.is_failure() || span.start < 11 * SECOND));
    }
}

#[test]
fn checks_pass_through_a_cluster_and_are_not_counted_as_calls() {
    let experiment = documents::run(&design("12s", two_regions("round_robin", "kubernetes"), json!([])));
    let [all, east, west] = ["global", "entry", "west"].map(|part| totals(&experiment, part).calls);
    assert!(east.abs_diff(west) <= 1 && east + west <= all && all > 300, "{east} and {west} of {all}");
}

#[test]
fn users_reach_the_region_in_their_own_zone() {
    let mut document = design("2s", two_regions("nearest", "haproxy"), json!([]));
    document["topology"] = json!({"zones": [
        {"name": "a", "nodes": ["global.n1", "entry", "east"]}, {"name": "b", "nodes": ["users", "global.n2", "west"]},
    ]});
    let experiment = documents::run(&document);
    assert_eq!(["east", "west"].map(|part| totals(&experiment, part).calls > 0), [false, true]);
}

#[test]
fn a_fenced_primary_that_returns_from_a_power_cut_follows_its_successor() {
    // The successor's messages are being retransmitted, so the outage's length decides when they arrive.
    for outage in ["8s", "8400ms", "8800ms", "9200ms"] {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 10, "write_share": 1}, "calls": "shop"},
            {"name": "shop", "system": "service", "steps": [{"do": "write", "to": "db"}]},
            {"name": "db", "system": "postgresql", "nodes": 2, "params": {"failover": "timeout", "fencing": "followers"}}]);
        let faults = json!([{"at": "1s", "for": outage, "kind": "crash", "node": "db.n1", "host": true}]);
        let mut experiment = documents::open(&design("15s", systems, faults));
        let [before, during, after] = [SECOND / 2, 8 * SECOND, 15 * SECOND].map(|time| {
            documents::advance(&mut experiment, time);
            part_leader(&experiment, "db")
        });
        assert!(before != during && during == after, "{outage}: {before:?}, {during:?}, {after:?}");
    }
}
