//! Checks the stories about quorum registers, and reproduces the figures of Bailis, Venkataraman, Franklin,
//! Hellerstein and Stoica, "Probabilistically Bounded Staleness for Practical Partial Quorums", PVLDB 5(8),
//! 2012.

use netsplit_lab::scenario::{Distribution, Duration, Scenario};
use netsplit_lab::{Experiment, Grade, Options, Report};
use netsplit_testkit::stories::{alternative, run_until, story};
use netsplit_testkit::{quick_or_soak, results};

/// Runs one of the paper's configurations without recording frames.
fn measured(mut scenario: Scenario, seconds: u64, params: &[(&str, u32)]) -> Report {
    for (id, value) in params {
        scenario.system.params.insert((*id).to_owned(), (*value).into());
    }
    scenario.duration = Duration::from_secs(seconds);
    let mut x = Experiment::open_with(&scenario, Options::LIGHTWEIGHT)
        .unwrap_or_else(|problems| panic!("{problems}"));
    while !x.advance(x.duration(), u64::MAX).done {}
    x.report()
}

/// Reproduces the 99.9th percentile latencies (ms) for LNKD-SSD in and around Table 4, for quorums of 1 to 3.
#[test]
fn latencies_are_those_of_the_paper() {
    let mut mismatches = Vec::new();
    for (read_share, param, published) in [(1.0, "r", [0.66, 1.63, 4.14]), (0.0, "w", [0.66, 1.63, 4.09])] {
        for (needed, published) in (1..).zip(published) {
            let mut scenario = story("pbs-lnkd-ssd");
            scenario.workload.read_share = read_share;
            scenario.workload.clients = 40;
            let latency = measured(scenario, quick_or_soak(1, 4), &[(param, needed)])
                .metrics
                .latency_ms
                .expect("answers");
            println!(
                "{param} = {needed}: {:.3} ms, published {published}, {} operations",
                latency.p999, latency.count
            );
            if (latency.p999 / published - 1.0).abs() > 0.03 {
                mismatches.push((param, needed, latency.p999, published));
            }
        }
    }
    assert!(mismatches.is_empty(), "{mismatches:?}");
}

/// Section 5: the share of reads right after a write that see it, in percent.
#[test]
fn reads_after_writes_are_as_stale_as_in_the_paper() {
    let mut mismatches = Vec::new();
    for (id, seconds, after, published) in [
        ("pbs-lnkd-ssd", 60, 0, 97.4),
        ("pbs-lnkd-ssd", 400, 5, 99.999),
        ("pbs-lnkd-disk", 60, 0, 43.9),
        ("pbs-ymmr", 400, 0, 89.3),
        ("pbs-wan", 400, 0, 33.0),
    ] {
        let mut scenario = story(id);
        scenario.workload.think = Distribution::Constant(Duration::from_millis(after));
        let report = measured(scenario, seconds, &[]);
        let share = report.metrics.system_series["sees_own_write"];
        println!(
            "{id}, {after} ms after the write: {share:.2} %, published {published}, {} operations",
            report.metrics.operations.ok
        );
        // The paper gives the WAN figure without decimals.
        let rounded = if id == "pbs-wan" { 0.5 } else { 0.0 };
        if (share - published).abs() > 0.7 + rounded {
            mismatches.push((id, after, share, published));
        }
    }
    assert!(mismatches.is_empty(), "{mismatches:?}");
    for id in ["pbs-lnkd-ssd", "pbs-lnkd-disk", "pbs-ymmr", "pbs-wan"] {
        for quorums in [[("r", 2), ("w", 2)], [("r", 3), ("w", 1)], [("r", 1), ("w", 3)]] {
            let share = measured(story(id), 10, &quorums).metrics.system_series["sees_own_write"];
            assert!(share > 99.999_999, "{id} {quorums:?}: {share}");
        }
    }
}

/// Runs a scenario, and returns the results of its scripted operations and the grade of a promise.
fn answers_and_grade(scenario: &Scenario, promise: &str) -> (String, Grade) {
    let experiment = run_until(scenario, 60);
    (results::scripted_answers(&experiment), results::verdict(&experiment, promise).verdict)
}

#[test]
fn story_outcomes_match_their_text() {
    for (id, promise, wrong, right) in [
        (
            "quorum-new-then-old",
            "linearizable",
            "c2 read x = 2; c3 read x = 1",
            "c2 read x = 2; c3 read x = 2",
        ),
        (
            "quorum-fast-clock",
            "linearizable",
            "c2 wrote x = 2, acknowledged; c2 read x = 1; c3 read x = 1; c1 read x = 1",
            "c2 wrote x = 2, acknowledged; c2 read x = 2; c3 read x = 2; c1 read x = 2",
        ),
        (
            "quorum-sloppy",
            "fresh_reads",
            "c2 wrote x = 2, acknowledged; c1 read x = 1; c2 read x = 2; c1 read x = 2",
            "c2 tried to write x, but the outcome is unknown: the request timed out; c1 read x = 1",
        ),
    ] {
        let (answers, verdict) = answers_and_grade(&story(id), promise);
        assert!(answers.contains(wrong) && verdict == Grade::NeverPromised, "{id}: {answers}, {verdict:?}");
        let (answers, verdict) = answers_and_grade(&alternative(id), promise);
        assert!(answers.contains(right) && verdict == Grade::Kept, "{id}, cured: {answers}, {verdict:?}");
    }
}
