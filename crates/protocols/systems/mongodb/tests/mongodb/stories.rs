//! Checks that the stories about MongoDB turn out as their notes say.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_and_check, story};

fn logged_at(experiment: &Experiment, node_name: &str, phrase: &str) -> f64 {
    results::first_logged(experiment, node_name, phrase)
        .unwrap_or_else(|| panic!("{node_name} never said \"{phrase}\""))
        .0
}

#[test]
fn writes_acknowledged_with_w_1_are_rolled_back() {
    let (one, majority) = (
        run_and_check(&story("mongodb-rollback"), 100),
        run_and_check(&alternative("mongodb-rollback"), 100),
    );
    assert_eq!((results::counter(&one, "lost_writes"), results::counter(&majority, "lost_writes")), (14, 0));
    let down = logged_at(&one, "n1", "steps down");
    println!("n1 steps down at {down:.1} s");
    assert!((13.5..14.2).contains(&down));
}

#[test]
fn a_local_read_returns_a_write_that_is_rolled_back() {
    let (local, majority) = (
        run_and_check(&story("mongodb-read-never-was"), 100),
        run_and_check(&alternative("mongodb-read-never-was"), 100),
    );
    let violations = |experiment: &Experiment| -> Vec<&'static str> {
        experiment.checks().invariant_violations().iter().map(|violation| violation.invariant).collect()
    };
    assert_eq!((violations(&local), violations(&majority)), (vec!["reads_stay"], vec![]));
    let (at, phrase) = results::first_logged(&local, "n1", "has already read").expect("it is rolled back");
    println!("{at:.1} s: {phrase}");
    assert!((20.4..20.6).contains(&at) && phrase.contains("home = #13"));
    assert_eq!(results::counter(&local, "lost_writes"), 0, "no client was told that it is done");
}

#[test]
fn two_members_take_writes_for_eight_seconds() {
    let (one, majority) = (
        run_and_check(&story("mongodb-two-primaries"), 100),
        run_and_check(&alternative("mongodb-two-primaries"), 100),
    );
    let (second, down) =
        (logged_at(&one, "n3", "starts accepting writes"), logged_at(&one, "n1", "steps down"));
    println!("n3 from {second:.1} s, n1 until {down:.1} s");
    assert!((5.9..6.2).contains(&second) && (13.8..14.0).contains(&down));
    assert_eq!((results::counter(&one, "lost_writes"), results::counter(&majority, "lost_writes")), (11, 0));
}

#[test]
fn with_the_default_heartbeat_timeout_the_two_primaries_do_not_overlap() {
    let mut scenario = story("mongodb-two-primaries");
    scenario.system.params.insert("silence".into(), "10s".into());
    let experiment = run_and_check(&scenario, 100);
    assert!(
        logged_at(&experiment, "n3", "starts accepting writes") > logged_at(&experiment, "n1", "steps down")
    );
}

#[test]
fn a_member_that_is_too_stale_needs_an_initial_sync() {
    let (small, large) = (
        run_and_check(&story("mongodb-too-stale"), 100),
        run_and_check(&alternative("mongodb-too-stale"), 100),
    );
    let (behind, copied) = (logged_at(&small, "n3", "too far behind"), logged_at(&small, "n3", "has copied"));
    println!("too far behind at {behind:.1} s, copied at {copied:.2} s");
    assert!((10.5..12.0).contains(&behind) && (18.0..18.5).contains(&copied));
    assert!(
        results::first_logged(&large, "n3", "too far behind").is_none()
            && results::counter(&large, "behind") < 4
    );
    assert!(results::counter(&small, "behind") < 4);
}

/// Linearizability holds with the strictest write and read concerns, even during a partition.
#[test]
fn the_strictest_concerns_are_linearizable() {
    let mut scenario = alternative("mongodb-rollback");
    scenario.system.params.insert("read_concern".into(), "linearizable".into());
    let experiment = run_and_check(&scenario, 100);
    assert_eq!(experiment.checks().consistency().map(|found| found.grade), Some(Grade::Kept));
    assert_eq!(results::counter(&experiment, "lost_writes"), 0);
}

#[test]
fn new_keys_all_go_to_one_shard_unless_they_are_hashed() {
    let load = |scenario: &Scenario| -> Vec<f64> {
        let split = run_and_check(scenario, 100).frame().sharding.expect("keys are split");
        split.shares.iter().map(|share| share.load).collect()
    };
    let (rising, hashed) =
        (load(&story("mongodb-monotonic-key")), load(&alternative("mongodb-monotonic-key")));
    println!("load of the shards: {rising:?}, with hashes {hashed:?}");
    assert!(rising[0] > 0.8 && (0.3..0.7).contains(&hashed[0]));
}

#[test]
fn a_stale_routing_table_costs_time_but_loses_nothing() {
    let (checked, unchecked) = (
        run_and_check(&story("mongodb-stale-router"), 100),
        run_and_check(&alternative("mongodb-stale-router"), 100),
    );
    assert!(results::counter(&checked, "stale") > 0 && results::counter(&unchecked, "stale") == 0);
    assert_eq!(checked.report().metrics.operations.failed + checked.report().metrics.operations.timed_out, 0);
}

#[test]
fn a_new_primary_recovers_the_outcome_of_a_migration() {
    let experiment = run_and_check(&story("mongodb-donor-dies"), 100);
    let query = ["n2", "n3"].into_iter().find_map(|node_name| {
        results::first_logged(&experiment, node_name, "whether the migration")
            .map(|entry| (node_name, entry.0))
    });
    let (node_name, asked_at) = query.expect("one of them is elected");
    let resolved_at = logged_at(&experiment, node_name, "keeps");
    println!("{node_name} asks at {asked_at:.1} s, and knows at {resolved_at:.1} s");
    assert!((5.0..7.0).contains(&resolved_at) && experiment.checks().invariant_violations().is_empty());
}
