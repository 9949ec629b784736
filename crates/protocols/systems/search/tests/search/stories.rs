//! Checks that the stories about distributed search turn out as their notes say.

use netsplit_lab::Experiment;
use netsplit_lab::run::experiment::statistics::share_answered_within;
use netsplit_lab::scenario::Scenario;
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, assert_story_mentions, run_to_end, story, successes_during};

const SECOND: u64 = 1_000_000_000;

/// The percentage of searches that took longer than `ms` milliseconds.
fn late(x: &Experiment, ms: u64) -> f64 {
    100.0 * (1.0 - share_answered_within(x, ms * SECOND / 1000).expect("somebody searches"))
}

/// The percentage of results that lacked a top hit.
fn incomplete_percent(x: &Experiment) -> f64 {
    let missing_hits = x
        .checks()
        .invariant_violations()
        .iter()
        .filter(|violation| violation.invariant == "all_hits")
        .count() as f64;
    100.0 * missing_hits / x.report().metrics.operations.ok as f64
}

#[test]
fn a_search_of_a_hundred_shards_is_as_slow_as_its_story_says() {
    let id = "search-slowest-shard";
    let (all, some) = (run_to_end(&story(id)), run_to_end(&alternative(id)));
    let (slow, missing_hits) = (late(&all, 1000), incomplete_percent(&some));
    println!("{slow:.1} % take a second; after 60 ms {missing_hits:.1} % lack a hit");
    // With 600 searches, the result is within 4 percentage points of the expected value.
    assert_story_mentions(id, "63% of the searches take a second");
    assert!((slow - 63.4).abs() < 4.0);
    assert_story_mentions(id, "only one result in ten is missing a top hit");
    assert!((missing_hits - 10.0).abs() < 1.0);
    assert!(late(&some, 70) < 0.1 && incomplete_percent(&all) == 0.0);
}

#[test]
fn hedging_cuts_the_tail_as_much_as_the_story_says() {
    let id = "search-second-copy";
    let (hedged, plain) = (run_to_end(&story(id)), run_to_end(&alternative(id)));
    let p99 = |x: &Experiment| x.report().metrics.latency_ms.expect("somebody searches").p99;
    let extra_share = 100.0 * results::metric(&hedged, "copies")
        / (results::metric(&hedged, "questions") - results::metric(&hedged, "copies"));
    println!(
        "p99 {:.1} ms, with second copies {:.1} ms, for {extra_share:.1} % more questions",
        p99(&plain),
        p99(&hedged)
    );
    assert_story_mentions(id, &format!("falls from {:.0} ms to less than 50 ms", p99(&plain)));
    assert_story_mentions(id, "5% more work");
    assert!(p99(&hedged) < 50.0 && (extra_share - 5.0).abs() < 0.5);
}

#[test]
fn a_dead_shard_makes_searches_late_partial_or_an_error() {
    let id = "search-dead-shard";
    let (late, partial) = (story(id), alternative(id));
    let mut error = partial.clone();
    error.system.params.insert("enough".into(), 100.into());
    let ok = [&late, &partial, &error].map(|scenario| successes_during(scenario, 7..19));
    let x = run_to_end(&partial);
    println!("answers while a shard is dead: {ok:?}; {:.0} % lack a hit", incomplete_percent(&x));
    assert!(ok[0] == 0 && ok[1] > 200 && ok[2] == 0);
    assert_eq!(results::errors(&x), 0);
    let causes = run_to_end(&error).report().metrics.operations.by_cause;
    assert!(causes.keys().eq(["unavailable"]), "{causes:?}");
}

#[test]
fn a_slow_leaf_slows_every_second_search() {
    let id = "search-slow-leaf";
    let slow = |scenario: &Scenario| {
        let mut scenario = scenario.clone();
        (scenario.duration, scenario.workload.warm_up) = (scenario.faults[0].at, scenario.faults[0].at);
        scenario.duration.0 += 25 * SECOND;
        late(&run_to_end(&scenario), 100)
    };
    let (turn, probation) = (slow(&story(id)), slow(&alternative(id)));
    println!("{turn:.0} % of the searches are slow, on probation {probation:.1} %");
    assert!((40.0..55.0).contains(&turn) && probation < 5.0);
}
