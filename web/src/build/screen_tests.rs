//! The cards, the status line, the charts' headings and the timeline show the same figures for the same moment.

use netsplit_lab::scenario::Compare;
use netsplit_lab::{Experiment, Frame};
use serde_json::{Value, json};

use super::map::card::subtitle;
use super::status::Status;
use super::tests::{open, run_for};
use super::trace::lane::lane_maximum;
use super::trace::log::RequestLog;
use super::verdict::findings_cell;
use crate::charts::view::lay_out_chart;
use crate::charts::window::TimeWindow;
use crate::run::session::Session;
use crate::run::session::panels::{PanelOptions, Panels};
use crate::util::format;
use crate::verdict::model::{Tone, VerdictCell, verdict_cells};

const MILLISECOND: u64 = 1_000_000;
/// The playhead's positions (ms). They lie inside the charts' buckets, and the last one is a rewind.
const MOMENTS: [u64; 3] = [1_250, 4_937, 3_013];

/// Too few workers, so that some requests are rejected at once.
fn fast_failures() -> Value {
    json!({"duration": "6s", "network": {"latency": "500us"}, "systems": [
        {"name": "users", "system": "users", "params": {"rate": 90}, "calls": "api"},
        {"name": "api", "system": "service", "nodes": 1, "params": {"workers": 1, "queue_limit": 1, "work": "10ms"}}]})
}

/// A third of the requests wait for an instance that has lost power.
fn dead_instance() -> Value {
    json!({"duration": "6s", "network": {"latency": "500us"},
        "faults": [{"at": "1s", "kind": "crash", "node": "api.n1", "host": true}],
        "systems": [
            {"name": "users", "system": "users", "params": {"rate": 90}, "calls": "lb"},
            {"name": "lb", "system": "nginx", "calls": "api"},
            {"name": "api", "system": "service", "nodes": 3}]})
}

fn session_of(document: &Value) -> Session {
    Session::open(open(&document.to_string())).expect("it opens")
}

fn panels_at(session: &mut Session, millis: u64) -> Panels {
    session.seek(millis * MILLISECOND);
    while session.seek_target.is_some() {
        session.tick(0.0, 1e9, || 0.0);
    }
    session.panels(PanelOptions { log_entries: 0, charts: true })
}

fn status_line(panels: &Panels) -> VerdictCell {
    let [_, availability, _] = verdict_cells(None, &panels.operations, None, &Frame::default(), &[]);
    availability
}

fn heading(panels: &Panels, id: &str) -> String {
    let window = TimeWindow { from: 0, to: panels.duration, now: panels.now, readout_time: None, warm_up: 0 };
    let chart = panels.charts.iter().find(|chart| chart.id == id).expect("a chart");
    lay_out_chart(panels, chart, &window).describe()
}

fn cards(experiment: &Experiment) -> Status {
    let mut status = Status::default();
    status.refresh(experiment, 0.0);
    status
}

/// The numbers in a text, in order.
fn numbers(text: &str) -> Vec<u64> {
    text.split_whitespace().filter_map(|word| word.trim_end_matches([',', '.']).parse().ok()).collect()
}

#[test]
fn a_design_shows_one_last_second() {
    for document in [fast_failures(), dead_instance()] {
        let mut session = session_of(&document);
        for millis in MOMENTS {
            let panels = panels_at(&mut session, millis);
            let status = cards(session.experiment());
            let users = &status.parts[0];
            let [ok, failed, timed_out] = numbers(&heading(&panels, "throughput"))[..] else {
                panic!("{millis}")
            };
            assert_eq!(numbers(&subtitle(&status.design.parts[0], users, None)), [ok]);
            assert_eq!(users.errors, Some((failed + timed_out) as f64 / (ok + failed + timed_out) as f64));
            let line = numbers(&status_line(&panels).detail);
            assert_eq!(line[..2], [ok, ok + failed + timed_out + line.get(2).unwrap_or(&0)], "{millis}");
            assert!(ok < line[1] && line[1] < 130, "about 90 requests are sent per second: {line:?}");

            let p99 = format::number(users.p99.expect("requests") as f64 / 1e6);
            assert!(heading(&panels, "latency").ends_with(&format!("p99 {p99} ms")), "{millis}");
            let calls: f64 = status.parts[1..].iter().map(|part| part.rate).sum();
            assert_eq!(numbers(&heading(&panels, "calls"))[0], calls as u64);
            // Users call only this part, so they wait as long as its callers do.
            assert!(
                users.p99.zip(status.parts[1].p99).is_some_and(|(a, b)| a.abs_diff(b) < a / 20),
                "{millis}"
            );
        }
    }
}

#[test]
fn a_single_system_shows_one_last_second() {
    for system in ["raft", "round_robin"] {
        let faults = json!([{"at": "2s", "kind": "crash", "role": if system == "raft" { "client" } else { "backend" }}]);
        let mut session = session_of(&json!({"duration": "60s", "system": system, "faults": faults}));
        for millis in [1_250, 2_437, 1_613] {
            let panels = panels_at(&mut session, millis);
            let [ok, failed, timed_out] = numbers(&heading(&panels, "throughput"))[..] else {
                panic!("{millis}")
            };
            let line = numbers(&status_line(&panels).detail);
            assert_eq!(
                line[..2],
                [ok, ok + failed + timed_out + panels.operations.window_overdue],
                "{system}"
            );
        }
    }
}

#[test]
fn a_comparison_shows_the_figures_of_both_runs_cards() {
    let mut session = session_of(&fast_failures());
    let mut compare = Compare::default();
    compare.params.insert("api.queue_limit".to_owned(), 3.into());
    session.start_comparison(compare).expect("valid");
    for millis in MOMENTS {
        panels_at(&mut session, millis);
        let results = session.comparison_results().expect("a comparison");
        let second_run = session.second_run().expect("a second run").experiment();
        for (run, experiment) in [session.experiment(), second_run].into_iter().enumerate() {
            assert_eq!(experiment.now(), millis * MILLISECOND);
            let users = cards(experiment).parts[0];
            let [p99, ok, failed] = [0, 1, 2].map(|chart| results.chart_values[chart][run].expect("a value"));
            assert_eq!(users.p99, Some((p99 * 1e6).round() as u64));
            assert_eq!((users.goodput, users.errors), (ok, Some(failed / (ok + failed))));
        }
    }
}

#[test]
fn the_lane_states_the_longest_response_time_or_wait() {
    for (document, expected) in [(fast_failures(), "up to 21 ms"), (dead_instance(), "up to 3 s")] {
        let mut log = RequestLog::default();
        log.read_spans(&run_for(&open(&document.to_string()), 4));
        assert_eq!(lane_maximum(&log), expected);
    }
}

#[test]
fn the_first_election_is_explained_and_is_no_warning() {
    let cell = status_line(&panels_at(&mut session_of(&json!({"system": "raft"})), 800));
    assert_eq!(cell.tone, Tone::Plain);
    assert!(cell.detail.ends_with("6 failed before the first leader was ready."), "{}", cell.detail);
}

#[test]
fn a_design_without_guarantees_claims_none_on_a_phone() {
    let (cell, _) = findings_cell(&run_for(&open(&fast_failures().to_string()), 1));
    assert_eq!(cell.short_title, "Nothing to check");
}
