//! Checks that the stories about etcd turn out as their notes say.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_and_check, story};

fn successes(experiment: &Experiment) -> u64 {
    experiment.report().metrics.operations.ok
}

/// Returns the time (s) of the first note after `after` that contains `phrase`, from a node whose name starts
/// with `node_prefix`.
fn logged_at(experiment: &Experiment, node_prefix: &str, phrase: &str, after: f64) -> Option<f64> {
    let lines = experiment.event_log().entries(0, usize::MAX).into_iter();
    let matching = lines.filter(|line| line.node.starts_with(node_prefix) && line.sentence.contains(phrase));
    let mut times = matching.map(|line| line.time as f64 / 1e9);
    times.find(|time| *time >= after)
}

/// Returns the replies to manually issued requests.
fn answers(experiment: &Experiment, phrase: &str) -> Vec<String> {
    let lines = experiment.event_log().entries(0, usize::MAX);
    let matching = lines.iter().filter(|line| line.sentence.starts_with(phrase));
    matching.map(|line| line.sentence.clone()).collect()
}

#[test]
fn without_a_quorum_only_serializable_reads_are_answered() {
    let counts = |scenario: &Scenario| [8, 15, 26].map(|at| successes(&run_and_check(scenario, at)));
    let (linearizable, serializable) =
        (counts(&story("etcd-no-quorum")), counts(&alternative("etcd-no-quorum")));
    println!("linearizable {linearizable:?}, serializable {serializable:?}");
    assert_eq!(linearizable[0], linearizable[1], "nothing is answered");
    assert!(linearizable[2] > linearizable[1] + 100, "until a quorum is back");
    assert!(serializable[1] > serializable[0] + 3 && serializable[2] > serializable[1] + 100);
    let revisions =
        [8, 15].map(|at| results::counter(&run_and_check(&alternative("etcd-no-quorum"), at), "revision"));
    assert_eq!(revisions[0], revisions[1], "nothing is written");
}

#[test]
fn the_next_leader_extends_a_lease_that_could_not_be_renewed() {
    for (scenario, due) in [(story("etcd-no-quorum"), 28.0), (alternative("etcd-no-quorum"), 27.5)] {
        let experiment = run_and_check(&scenario, 100);
        let (lost, revoked) = (
            logged_at(&experiment, "p", "lease", 0.0),
            logged_at(&experiment, "n", "revokes lease", due - 0.1),
        );
        let next = logged_at(&experiment, "p", "acquires the lock", 14.0);
        println!("lost at {lost:?}, revoked at {revoked:?}, held again at {next:?}");
        assert!(lost.is_some_and(|at| (14.6..14.8).contains(&at)));
        assert!(revoked.is_some_and(|at| (due - 0.1..due + 0.1).contains(&at)));
        assert!(next.zip(revoked).is_some_and(|(next, revoked)| next > revoked && next < revoked + 0.5));
        // Leases whose grant never reached a client were revoked too.
        assert_eq!(
            (results::counter(&experiment, "leases"), results::counter(&experiment, "holders")),
            (2, 1)
        );
    }
}

#[test]
fn a_watch_is_canceled_only_if_its_history_is_compacted() {
    let (compacted, kept) = (
        run_and_check(&story("etcd-watch-compaction"), 100),
        run_and_check(&alternative("etcd-watch-compaction"), 100),
    );
    assert_eq!((results::counter(&compacted, "watch_gone"), results::counter(&kept, "watch_gone")), (1, 0));
    assert!(
        compacted.checks().invariant_violations().is_empty()
            && kept.checks().invariant_violations().is_empty()
    );
    assert!(results::counter(&kept, "watch_events") > results::counter(&compacted, "watch_events"));
}

#[test]
fn a_lock_is_released_when_its_lease_expires() {
    for (id, holders) in [("etcd-lock", 1), ("etcd-lock-pause", 2)] {
        let experiment = run_and_check(&story(id), 100);
        let (expired, next) = (
            logged_at(&experiment, "n", "revokes lease", 6.0),
            logged_at(&experiment, "p2", "acquires the lock", 6.0),
        );
        println!("{id}: expired at {expired:?}, p2 holds from {next:?}");
        let (expired, next) = (expired.expect("it expires"), next.expect("p2 holds the lock"));
        assert!((8.5..12.0).contains(&expired) && next >= expired && next < expired + 0.5, "{id}");
        assert_eq!(results::counter(&run_and_check(&story(id), 13), "holders"), holders, "{id}");
        assert!(experiment.checks().invariant_violations().is_empty(), "{id}");
        // The history alone shows the anomaly, which no guarantee rules out.
        let found = (0..experiment.checks().violations().len())
            .filter_map(|index| experiment.checks().finding(index))
            .collect::<Vec<_>>();
        assert_eq!(found.len(), holders as usize - 1, "{id}: {found:?}");
        assert!(experiment.checks().violation_grades().iter().all(|grade| *grade == Grade::NeverPromised));
        assert!(
            found.iter().all(|found| found.sentence == "p2 acquired the lock while p1 still held it."),
            "{found:?}"
        );
    }
}

#[test]
fn a_leader_whose_disk_hangs_does_not_know_that_it_was_replaced() {
    let experiment = run_and_check(&story("etcd-stalled-disk"), 100);
    let bands: Vec<_> =
        experiment.time_series().bands().into_iter().filter(|band| band.lane == "leaders").collect();
    let band_at =
        |at: usize| (bands[at].label.as_str(), bands[at].from as f64 / 1e9, bands[at].to as f64 / 1e9);
    let (old, new) = (band_at(0), band_at(1));
    println!("{old:?} {new:?}");
    assert!(bands.len() == 2 && old.0.starts_with("n2") && (18.0..18.2).contains(&old.2));
    assert!(new.0.starts_with("n3") && (7.3..7.5).contains(&new.1));
    // Clients continue with the new leader.
    let answered = [7, 10, 17].map(|at| successes(&run_and_check(&story("etcd-stalled-disk"), at)));
    assert!(answered[1] > answered[0] + 20 && answered[2] > answered[1] + 80, "{answered:?}");
    assert!(experiment.checks().invariant_violations().is_empty());
    assert_eq!(experiment.checks().consistency().map(|found| found.grade), Some(Grade::Kept));
}

#[test]
fn a_serializable_read_is_old_and_a_linearizable_one_waits() {
    let old = run_and_check(&story("etcd-stale-read"), 100);
    println!("{:#?}", answers(&old, "c"));
    let found = old.checks().consistency().expect("etcd speaks of it");
    assert_eq!(found.grade, Grade::NeverPromised, "{}", found.sentence);
    assert!(
        found
            .sentence
            .contains("c1 read x = 1, although the newer write x = 2 had already been acknowledged"),
        "{}",
        found.sentence
    );
    let waits = run_and_check(&alternative("etcd-stale-read"), 100);
    assert_eq!(waits.checks().consistency().map(|found| found.grade), Some(Grade::Kept));
    assert_eq!((successes(&old), successes(&waits)), (8, 8));
}

#[test]
fn each_planted_bug_violates_its_invariant_and_the_correct_variant_does_not() {
    for (id, invariant) in [
        ("broken-etcd-read-index", "fresh_reads"),
        ("broken-etcd-watch", "watch_gapless"),
        ("broken-etcd-expiry", "same_revision"),
        ("broken-etcd-compare", "same_revision"),
        ("broken-etcd-revokes", "lease_kept"),
    ] {
        let experiment = run_and_check(&story(id), 100);
        let violations: Vec<_> =
            experiment.checks().invariant_violations().iter().map(|violation| violation.invariant).collect();
        assert!(violations.contains(&invariant), "{id}: {violations:?}");
        let published = run_and_check(&alternative(id), 100);
        assert!(
            published.checks().invariant_violations().is_empty(),
            "{id}: {:?}",
            published.checks().invariant_violations()
        );
        assert_eq!(published.checks().consistency().map(|found| found.grade), Some(Grade::Kept), "{id}");
    }
    let grade =
        run_and_check(&story("broken-etcd-read-index"), 100).checks().consistency().map(|found| found.grade);
    assert_eq!(grade, Some(Grade::Broken), "clients see it too");
}
