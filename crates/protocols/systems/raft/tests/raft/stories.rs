//! Checks that the stories about Raft turn out as their notes say.

use netsplit_lab::scenario::{Scenario, Seed};
use netsplit_lab::{Grade, Report, gallery};
use netsplit_testkit::sample;
use netsplit_testkit::stories::{alternative, run_to_end, run_until, story};

fn linearizability(report: &Report) -> Grade {
    let verdict = report.verdicts.iter().find(|verdict| verdict.promise == "linearizable");
    verdict.expect("Raft speaks of it").verdict
}

/// Counts the operations that no linearization explains.
fn unexplained_operations(report: &Report) -> u64 {
    let verdict = report.verdicts.iter().find(|verdict| verdict.promise == "linearizable");
    verdict.expect("Raft speaks of it").number
}

fn ok(report: &Report) -> u64 {
    report.metrics.operations.ok
}

#[test]
fn planted_bug_stories_violate_linearizability_and_their_fixes_do_not() {
    let planted_bugs: Vec<&str> = gallery()
        .iter()
        .filter(|entry| entry.algorithm == "raft")
        .map(|entry| entry.id)
        .filter(|id| id.starts_with("broken-"))
        .collect();
    assert_eq!(planted_bugs.len(), 16);
    for id in planted_bugs {
        let (broken, published) = (run_to_end(&story(id)).report(), run_to_end(&alternative(id)).report());
        println!("{id}: {:?}, as published {:?}", linearizability(&broken), linearizability(&published));
        assert_eq!(linearizability(&published), Grade::Kept, "{id}");
        assert_eq!(linearizability(&broken), Grade::Broken, "{id}");
    }
}

#[test]
fn verdicts_distinguish_missing_promises_from_violated_assumptions() {
    let deposed = run_to_end(&story("deposed-leader-reads")).report();
    assert_eq!(linearizability(&deposed), Grade::NeverPromised);
    assert!(unexplained_operations(&deposed) > 0, "no client saw an old value");
    assert_eq!(linearizability(&run_to_end(&alternative("deposed-leader-reads")).report()), Grade::Kept);
    assert_eq!(linearizability(&run_to_end(&story("disk-loss")).report()), Grade::AssumptionBroken);
    assert_eq!(linearizability(&run_to_end(&story("committed-survives")).report()), Grade::Kept);
    assert_eq!(linearizability(&run_to_end(&story("figure-8")).report()), Grade::Kept);
    assert_eq!(linearizability(&run_to_end(&alternative("figure-8")).report()), Grade::Broken);
}

#[test]
fn each_storys_fix_works() {
    // With the fix, the term rises only as much as one leader change requires.
    for id in ["cut-off-returns", "two-cut-apart"] {
        let (before, after) = (
            run_to_end(&story(id)).report().metrics.system_series["term"],
            run_to_end(&alternative(id)).report().metrics.system_series["term"],
        );
        println!("{id}: term {before}, with the cure {after}");
        assert!(before > 10.0 && after < 5.0, "{id}: {before} {after}");
    }
    for id in ["cannot-hear", "split-vote", "four-servers"] {
        let (before, after) =
            (ok(&run_to_end(&story(id)).report()), ok(&run_to_end(&alternative(id)).report()));
        println!("{id}: {before} answered, with the cure {after}");
        assert!(after as f64 > 1.15 * before as f64, "{id}: {before} {after}");
    }
}

#[test]
fn a_leadership_transfer_is_faster_than_a_failover() {
    let x = run_until(&story("transfer"), u64::MAX);
    let bands = x.time_series().bands();
    let leads: Vec<&str> = bands.iter().map(|band| band.label.as_str()).collect();
    assert_eq!(leads, ["n1, term 1", "n5, term 2", "n1, term 3"]);
    let gap = |at: usize| bands[at + 1].from - bands[at].to;
    assert!(gap(0) < gap(1), "{} {}", gap(0), gap(1));
}

#[test]
fn figure_16_can_be_swept() {
    // Bounds around the paper's median (ms), wide enough for a sixth as many trials.
    for (id, low, high) in sample([
        ("raft-figure-16", 150.0, 200.0),
        ("raft-figure-16-narrow", 150.0, 470.0),
        ("raft-figure-16-fast", 25.0, 37.0),
    ]) {
        let scenario = story(id);
        let mut times: Vec<f64> = (0..150)
            .map(|seed| {
                let scenario = Scenario { seed: Seed::Number(seed), ..scenario.clone() };
                run_to_end(&scenario).report().metrics.system_series["without_leader"]
            })
            .collect();
        times.sort_by(f64::total_cmp);
        println!("{id}: median {:.1}", times[75]);
        assert!((low..high).contains(&times[75]), "{id}: {}", times[75]);
    }
}

/// A follower that hears nothing keeps starting elections while others lead. Only the time during which none
/// of the new leader's voters heard from a leader counts as leaderless.
#[test]
fn an_isolated_follower_does_not_count_as_time_without_a_leader() {
    let deaf = r#"[
        {"at": "5s", "for": "15s", "kind": "one_way", "link": "n1>n3"},
        {"at": "5s", "for": "15s", "kind": "one_way", "link": "n2>n3"},
        {"at": "5s", "for": "15s", "kind": "loss", "link": "n3>n1", "p": 0.5},
        {"at": "5s", "for": "15s", "kind": "loss", "link": "n3>n2", "p": 0.5}
    ]"#;
    let away = r#"[{"at": "5s", "for": "15s", "kind": "partition", "groups": [["n3"], ["n1", "n2", "c1", "c2", "c3"]]}]"#;
    for (case, faults) in [("deaf", deaf), ("away", away)] {
        let json = format!(
            r#"{{"version": 1, "seed": 4, "duration": "30s",
            "system": {{"pattern": "leader_election", "algorithm": "raft", "nodes": 3,
                "overrides": {{"n1": {{"election_min": "100ms", "election_max": "100ms"}}}}}},
            "workload": {{"clients": 3, "timeout": "1s", "think": {{"kind": "exponential", "mean": "150ms"}}}},
            "faults": {faults}}}"#
        );
        let scenario =
            netsplit_lab::scenario::read(&json, &netsplit_lab::catalog::declarations::owned_catalog())
                .expect("valid");
        let overrides = run_to_end(&scenario).report().metrics.system_series;
        println!("{case}: {} ms, {} terms", overrides["without_leader"], overrides["split_terms"]);
        assert!(overrides["without_leader"] < 1000.0, "{case}");
    }
}
