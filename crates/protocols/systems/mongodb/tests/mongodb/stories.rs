//! Checks that the stories about MongoDB turn out as their notes say.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_and_check, story};

fn when(x: &Experiment, who: &str, what: &str) -> f64 {
    results::first_logged(x, who, what).unwrap_or_else(|| panic!("{who} never said \"{what}\"")).0
}

#[test]
fn what_one_member_acknowledged_is_rolled_back() {
    let (one, majority) = (
        run_and_check(&story("mongodb-rollback"), 100),
        run_and_check(&alternative("mongodb-rollback"), 100),
    );
    assert_eq!((results::counter(&one, "lost_writes"), results::counter(&majority, "lost_writes")), (14, 0));
    let down = when(&one, "n1", "steps down");
    println!("n1 steps down at {down:.1} s");
    assert!((13.5..14.2).contains(&down));
}

#[test]
fn a_local_read_shows_what_never_was() {
    let (local, majority) = (
        run_and_check(&story("mongodb-read-never-was"), 100),
        run_and_check(&alternative("mongodb-read-never-was"), 100),
    );
    let breaches = |x: &Experiment| -> Vec<&'static str> {
        x.checks().invariant_violations().iter().map(|b| b.invariant).collect()
    };
    assert_eq!((breaches(&local), breaches(&majority)), (vec!["reads_stay"], vec![]));
    let (at, what) = results::first_logged(&local, "n1", "has already read").expect("it is rolled back");
    println!("{at:.1} s: {what}");
    assert!((20.4..20.6).contains(&at) && what.contains("k1 = c1:17"));
    assert_eq!(results::counter(&local, "lost_writes"), 0, "no client was told that it is done");
}

#[test]
fn two_members_take_writes_for_eight_seconds() {
    let (one, majority) = (
        run_and_check(&story("mongodb-two-primaries"), 100),
        run_and_check(&alternative("mongodb-two-primaries"), 100),
    );
    let (second, down) = (when(&one, "n3", "starts accepting writes"), when(&one, "n1", "steps down"));
    println!("n3 from {second:.1} s, n1 until {down:.1} s");
    assert!((5.9..6.2).contains(&second) && (13.8..14.0).contains(&down));
    assert_eq!((results::counter(&one, "lost_writes"), results::counter(&majority, "lost_writes")), (11, 0));
}

#[test]
fn with_the_default_heartbeat_timeout_the_two_primaries_do_not_overlap() {
    let mut scenario = story("mongodb-two-primaries");
    scenario.system.params.insert("silence".into(), "10s".into());
    let x = run_and_check(&scenario, 100);
    assert!(when(&x, "n3", "starts accepting writes") > when(&x, "n1", "steps down"));
}

#[test]
fn who_is_too_far_behind_copies_everything() {
    let (small, large) = (
        run_and_check(&story("mongodb-too-stale"), 100),
        run_and_check(&alternative("mongodb-too-stale"), 100),
    );
    let (behind, copied) = (when(&small, "n3", "too far behind"), when(&small, "n3", "has copied"));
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
fn a_majority_and_proof_make_it_linearizable() {
    let mut scenario = alternative("mongodb-rollback");
    scenario.system.params.insert("read_concern".into(), "linearizable".into());
    let x = run_and_check(&scenario, 100);
    assert_eq!(x.checks().consistency().map(|found| found.grade), Some(Grade::Kept));
    assert_eq!(results::counter(&x, "lost_writes"), 0);
}

#[test]
fn new_keys_all_go_to_one_shard_unless_they_are_hashed() {
    let load = |scenario: &Scenario| -> Vec<f64> {
        let split = run_and_check(scenario, 100).frame().split.expect("keys are split");
        split.shares.iter().map(|share| share.load).collect()
    };
    let (rising, hashed) =
        (load(&story("mongodb-monotonic-key")), load(&alternative("mongodb-monotonic-key")));
    println!("load of the shards: {rising:?}, with hashes {hashed:?}");
    assert!(rising[0] > 0.8 && (0.3..0.7).contains(&hashed[0]));
}

#[test]
fn an_old_map_costs_time_and_loses_nothing() {
    let (checked, blind) = (
        run_and_check(&story("mongodb-stale-router"), 100),
        run_and_check(&alternative("mongodb-stale-router"), 100),
    );
    assert!(results::counter(&checked, "stale") > 0 && results::counter(&blind, "stale") == 0);
    assert_eq!(checked.report().metrics.operations.failed + checked.report().metrics.operations.timed_out, 0);
}

#[test]
fn a_new_primary_asks_what_became_of_a_move() {
    let x = run_and_check(&story("mongodb-donor-dies"), 100);
    let asks = ["n2", "n3"]
        .into_iter()
        .find_map(|who| results::first_logged(&x, who, "whether the migration").map(|said| (who, said.0)));
    let (who, asks) = asks.expect("one of them is elected");
    let keeps = when(&x, who, "keeps");
    println!("{who} asks at {asks:.1} s, and knows at {keeps:.1} s");
    assert!((5.0..7.0).contains(&keeps) && x.checks().invariant_violations().is_empty());
}
