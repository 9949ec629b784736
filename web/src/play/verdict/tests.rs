//! Tests of the status line's sentences.

use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_lab::{Band, Experiment, FaultBlock, Frame, Grade, NodeFrame, PartitionFrame};

use super::availability::availability;
use super::comparison::comparison_status;
use super::faults::fault_sentences;
use super::guarantees::Refresh;
use crate::session::navigation::request::{OpenRequest, from_gallery};
use crate::session::run::guarantees::{Guarantees, Tone, is_violation};
use crate::session::simulation::panels::OperationCounts;

const SECOND: u64 = 1_000_000_000;

fn open(id: &str) -> Experiment {
    let OpenRequest::Scenario(scenario) = from_gallery(id) else { panic!("{id} is not in the gallery") };
    Experiment::open(&scenario).expect("a valid scenario")
}

/// Moves to `time`, refreshes the guarantees as the page does, and returns the line's first part.
fn line_at(
    guarantees: &mut Guarantees,
    run: &mut Experiment,
    time: u64,
    is_moving: bool,
) -> (String, String) {
    run.seek(time);
    run.run_checker(u64::MAX);
    let refresh = Refresh { run_index: 0, is_moving, is_menu_open: false, clock: || 0.0 };
    guarantees.refresh(run, run.checks().consistency().as_ref(), refresh);
    let status = guarantees.status(false);
    (status.text, status.detail)
}

#[test]
fn a_violation_is_named_at_once_during_playback_and_is_gone_after_a_rewind() {
    let (mut guarantees, mut run) = (Guarantees::default(), open("acknowledged-then-gone"));
    assert_eq!(line_at(&mut guarantees, &mut run, 4 * SECOND, true).0, "Both guarantees hold");
    assert!(line_at(&mut guarantees, &mut run, 10 * SECOND, true).0.starts_with("Stale read at 9.1"));
    let (text, grade) = line_at(&mut guarantees, &mut run, 20 * SECOND, true);
    assert_eq!((&*text, &*grade), ("Acknowledged writes were lost", "Not guaranteed with these settings"));
    assert!(guarantees.main_violation().is_some_and(|it| it.why.is_some()));
    assert_eq!(line_at(&mut guarantees, &mut run, 4 * SECOND, true).0, "Both guarantees hold");
}

#[test]
fn a_property_that_was_never_promised_is_a_warning_only_after_a_fault() {
    let mut scenario = netsplit_lab::default_scenario("eventual_consistency", "anti_entropy_lww");
    let crash = Fault::new(Duration(3 * SECOND), "crash");
    scenario.faults.push(Fault { target: Target::Node("n5".to_owned()), ..crash });
    let mut run = Experiment::open(&scenario).expect("a valid scenario");
    for (time, tone) in [(2 * SECOND, Tone::Plain), (4 * SECOND, Tone::Warn)] {
        let mut guarantees = Guarantees::default();
        let (_, grade) = line_at(&mut guarantees, &mut run, time, false);
        assert_eq!((&*grade, guarantees.status(false).tone), ("Not guaranteed with these settings", tone));
    }
}

#[test]
fn undecided_guarantees_are_not_said_to_hold() {
    let (text, detail) = line_at(&mut Guarantees::default(), &mut open("minority-leader"), 0, false);
    assert_eq!((&*text, &*detail), ("No violations so far", ""));
}

#[test]
fn the_line_agrees_with_the_report() {
    for id in ["minority-leader", "disk-loss", "no-quorum", "fast-clock", "broken-leak", "drift-apart"] {
        let (mut guarantees, mut run) = (Guarantees::default(), open(id));
        let end = run.duration();
        let (text, _) = line_at(&mut guarantees, &mut run, end, false);
        let verdicts = run.report().verdicts;
        let has_grade = |grade| verdicts.iter().any(|it| it.verdict == grade);
        let is_violated = verdicts.iter().any(|it| it.promised && is_violation(it.verdict));
        assert!(!text.contains("hold") || !(is_violated || has_grade(Grade::Undecided)), "{id}: {text}");
        assert_eq!(guarantees.status(false).tone == Tone::Bad, has_grade(Grade::Broken), "{id}: {text}");
    }
}

#[test]
fn failing_and_overdue_requests_get_a_sentence_without_counts() {
    let status = |window_ok, window_failed, window_overdue, covers_whole_run| {
        let counts = OperationCounts { window_ok, window_failed, window_overdue, ..Default::default() };
        let status = availability(&OperationCounts { ok: 10, covers_whole_run, ..counts });
        (status.tone == Tone::Warn, status.text)
    };
    let warning = |text: &str| (true, text.to_owned());
    assert_eq!(status(0, 0, 0, false), (false, "No request finished in the last second".to_owned()));
    assert_eq!(status(1, 0, 0, false), (false, "All requests succeeded in the last second".to_owned()));
    assert_eq!(status(6, 4, 0, false), warning("40% of requests failed in the last second"));
    assert_eq!(status(0, 1, 0, false), warning("All requests failed in the last second"));
    assert_eq!(status(0, 0, 1, false), warning("No request was answered in the last second"));
    assert_eq!(status(735, 0, 1, false), warning("1 request is overdue"));
    assert_eq!(status(735, 1, 245, false), warning("Some requests are overdue"));
    // 0.1% must not be rounded to 0%.
    assert_eq!(status(999, 1, 0, true), warning("0.1% of requests failed in this run"));
}

#[test]
fn faults_are_described_in_words() {
    let describe = |statuses: &[&str], sides: &[&[u32]], faults: &[FaultBlock], bands: &[Band]| {
        let node = |(id, status): (u32, &&str)| NodeFrame {
            id,
            name: format!("n{id}"),
            status: (*status).to_owned(),
            ..NodeFrame::default()
        };
        let partition = PartitionFrame { fault: 0, sides: sides.iter().map(|side| side.to_vec()).collect() };
        let frame = Frame {
            nodes: (1..).zip(statuses).map(node).collect(),
            partitions: (!sides.is_empty()).then_some(partition).into_iter().collect(),
            ..Frame::default()
        };
        fault_sentences(&frame, faults, bands).join(". ")
    };
    assert_eq!(describe(&["up"], &[], &[], &[]), "");
    assert_eq!(describe(&["crashed", "paused", "paused"], &[], &[], &[]), "n1 is down. n2 and n3 are paused");
    assert_eq!(describe(&["crashed"; 5], &[], &[], &[]), "5 nodes are down");
    assert_eq!(describe(&["up"; 3], &[&[2, 3], &[1]], &[], &[]), "n1 is cut off from n2 and n3");
    assert_eq!(
        describe(&["up"; 3], &[&[1], &[2], &[3]], &[], &[]),
        "These groups are cut off from each other: one with n1, one with n2, one with n3"
    );
    let cut = FaultBlock { kind: "cut".into(), target: "n1<>n2".into(), ..FaultBlock::default() };
    assert_eq!(describe(&[], &[], &[cut], &[]), "A link is cut (between n1 and n2)");
    let hung = Band { lane: "process_faults".into(), label: "web is hung".into(), ..Band::default() };
    assert_eq!(describe(&[], &[], &[], &[hung]), "web is hung");
}

/// Returns the status line at `time` for Kafka's story about lost records, compared with another value of `param`.
fn compared_line(param: &str, value: serde_json::Value, time: u64) -> (String, String) {
    let first = open("kafka-three-copies");
    let mut changed = first.scenario();
    changed.system.params.insert(param.to_owned(), value);
    let runs = [first, Experiment::open(&changed).expect("a valid scenario")].map(|mut run| {
        let mut guarantees = Guarantees::default();
        line_at(&mut guarantees, &mut run, time, false);
        guarantees
    });
    let status =
        comparison_status(&runs, [OperationCounts::default(); 2].map(|it| availability(&it)), &[None, None]);
    (status.text, status.detail)
}

#[test]
fn a_comparison_says_whether_the_change_mattered() {
    let (text, detail) = compared_line("acks", "1".into(), 4 * SECOND);
    assert_eq!(text, "No violations in either run so far");
    assert_eq!(
        detail,
        "Guaranteed only in run A, if its assumptions hold: An acknowledged record is never lost."
    );
    let (text, detail) = compared_line("acks", "1".into(), 48 * SECOND);
    assert_eq!(text, "Both runs: Acknowledged writes were lost");
    assert_eq!(detail, "The difference between A and B did not prevent this.");
    let (text, _) = compared_line("min_insync", 2.into(), 48 * SECOND);
    assert_eq!(text, "Only in run A: Acknowledged writes were lost");
}

#[test]
fn a_comparison_gives_no_credit_for_a_fault_that_missed() {
    let counts =
        [1, 0].map(|window_failed| OperationCounts { window_ok: 1, window_failed, ..Default::default() });
    let missed = [None, Some("It missed B.".to_owned())];
    let status = comparison_status(&Default::default(), counts.map(|it| availability(&it)), &missed);
    assert!(status.text.starts_with("Run A: 50%"), "{}", status.text);
    assert_eq!(status.detail, "It missed B.");
}

#[test]
fn a_comparison_names_the_run_whose_requests_fail() {
    let text = |failures: [u64; 2]| {
        let counts = failures.map(|window_failed| OperationCounts {
            window_ok: 1,
            window_failed,
            ..Default::default()
        });
        comparison_status(&Default::default(), counts.map(|it| availability(&it)), &[None, None]).text
    };
    assert!(text([0, 1]).starts_with("Only in run B: 50%"));
    assert!(text([1, 1]).starts_with("Both runs: 50%"));
    assert!(text([3, 1]).starts_with("Run A: 75%"));
}
