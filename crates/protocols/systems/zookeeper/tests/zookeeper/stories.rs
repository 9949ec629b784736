//! Checks that the stories about ZooKeeper turn out as their notes say.

use netsplit_lab::Experiment;
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_to_end, story};

fn seconds(ns: u64) -> f64 {
    ns as f64 / 1e9
}

/// Returns the time of the first note that contains `phrase`.
fn logged_at(experiment: &Experiment, phrase: &str) -> Option<f64> {
    let lines = experiment.event_log().entries(0, usize::MAX);
    lines.iter().find(|line| line.sentence.contains(phrase)).map(|line| seconds(line.time))
}

/// Returns the replies to a client's manually issued reads.
fn answers(experiment: &Experiment, client: &str) -> Vec<String> {
    let start = format!("{client} read ");
    let lines = experiment.event_log().entries(0, usize::MAX);
    let read = lines.iter().filter(|line| line.sentence.starts_with(&start));
    read.filter_map(|line| Some(line.sentence.split_once(" = ")?.1.to_owned())).collect()
}

fn verdict(experiment: &Experiment) -> String {
    let mut experiment = experiment.fork();
    while !experiment.run_checker(u64::MAX) {}
    experiment.checks().finding(0).map_or_else(|| "No violation".to_owned(), |found| found.sentence)
}

#[test]
fn only_watching_the_holder_causes_a_herd_effect() {
    let (herd, one) = (run_to_end(&story("zookeeper-herd")), run_to_end(&alternative("zookeeper-herd")));
    let (all, each) = (results::metric(&herd, "watch_events"), results::metric(&one, "watch_events"));
    assert!(all > 200.0 && (all - 11.0 * each).abs() < 1.0, "{all} and {each}");
}

#[test]
fn a_client_expires_its_session_later_than_the_leader_does() {
    let experiment = run_to_end(&story("zookeeper-session-expires"));
    let expired = logged_at(&experiment, "expires session").expect("it expires");
    let holds = experiment.event_log().entries(0, usize::MAX);
    let second = holds.iter().filter(|line| line.sentence.contains("acquires the lock")).nth(1).expect("p2");
    let gave_up = logged_at(&experiment, "gives up session").expect("p1 expires it too");
    let overlap = gave_up - seconds(second.time);
    assert!((14.2..14.23).contains(&expired) && (16.5..16.6).contains(&gave_up), "{expired}, {gave_up}");
    assert!((2.2..2.3).contains(&overlap), "{overlap}");
    assert_eq!(results::counter(&experiment, "expired"), 1);
}

#[test]
fn a_lagging_server_answers_an_old_value_and_after_a_sync_it_does_not() {
    let experiment = run_to_end(&story("zookeeper-stale-read"));
    assert!(
        verdict(&experiment)
            .contains("c1 read x = 1, although the newer write x = 2 had already been acknowledged"),
        "{}",
        verdict(&experiment)
    );
    assert!(experiment.checks().invariant_violations().is_empty(), "nothing that was promised");
    assert!(verdict(&run_to_end(&alternative("zookeeper-stale-read"))).contains("No violation"));
}

#[test]
fn a_deposed_leader_answers_a_sync_but_commits_no_write() {
    let experiment = run_to_end(&story("zookeeper-sync-asleep"));
    assert!(
        verdict(&experiment)
            .contains("c1 read x = 1, although the newer write x = 2 had already been acknowledged"),
        "{}",
        verdict(&experiment)
    );
    let other = run_to_end(&alternative("zookeeper-sync-asleep"));
    assert!(verdict(&other).contains("No violation") && other.report().metrics.operations.ok == 3);
}

#[test]
fn a_returning_leader_discards_its_unreplicated_proposals() {
    let experiment = run_to_end(&story("zookeeper-trunc"));
    assert!(logged_at(&experiment, "sends n5 a snapshot").is_some_and(|at| at > 12.0));
    assert!(experiment.checks().invariant_violations().is_empty());
}

#[test]
fn primary_order_is_preserved() {
    let experiment = run_to_end(&story("zookeeper-primary-order"));
    assert_eq!(answers(&experiment, "c2"), ["1", "2"]);
    assert!(experiment.checks().invariant_violations().is_empty());
}

#[test]
fn each_planted_bug_violates_its_invariant_and_the_correct_variant_does_not() {
    for (id, invariant) in [
        ("broken-zookeeper-synchronisation", "local_primary_order"),
        ("broken-zookeeper-epochs", "primary_integrity"),
        ("broken-zookeeper-fsync", "primary_integrity"),
        ("broken-zookeeper-zxid", "session_order"),
    ] {
        let experiment = run_to_end(&story(id));
        let violations: Vec<_> =
            experiment.checks().invariant_violations().iter().map(|violation| violation.invariant).collect();
        assert!(violations.contains(&invariant), "{id}: {violations:?}");
        let published = run_to_end(&alternative(id));
        assert!(
            published.checks().invariant_violations().is_empty(),
            "{id}: {:?}",
            published.checks().invariant_violations()
        );
    }
}
