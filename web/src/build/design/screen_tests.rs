//! The cards, the status line, the charts' headings and the timeline show the same figures for the same moment.

use netsplit_lab::Experiment;
use netsplit_lab::run::experiment::statistics::OperationCounts;
use netsplit_lab::scenario::Compare;
use serde_json::{Value, json};

use super::map::card::subtitle;
use super::status::Status;
use super::tests::{open, run_for};
use super::trace::counts::RequestTotals;
use super::trace::lane::lane_maximum;
use super::trace::log::RequestLog;
use super::verdict::status_without_findings;
use crate::inspect::charts::view::lay_out_chart;
use crate::inspect::charts::window::TimeWindow;
use crate::play::verdict::availability::availability;
use crate::session::run::guarantees::{self, Tone};
use crate::session::simulation::Session;
use crate::session::simulation::panels::{PanelOptions, Panels};
use crate::ui::util::format;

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

/// A third of the requests become overdue, and time out two seconds after they were sent.
fn slow_failures() -> Value {
    let mut document = dead_instance();
    document["systems"][0]["params"]["timeout"] = "2s".into();
    document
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

fn status_line(panels: &Panels) -> guarantees::Status {
    availability(&panels.operations)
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
    text.split_whitespace().filter_map(|word| word.trim_end_matches([',', '.', '%']).parse().ok()).collect()
}

/// Compares the status line's counts with those of the last second.
fn check_status_line(panels: &Panels, ok: u64, failed: u64) {
    let line = status_line(panels);
    assert_eq!(numbers(&line.detail), [ok, failed, panels.operations.overdue], "{line:?}");
}

#[test]
fn a_design_shows_one_last_second() {
    for document in [fast_failures(), dead_instance(), slow_failures()] {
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
            let line = status_line(&panels);
            assert_eq!(line.tone, Tone::Warn, "{millis}");
            check_status_line(&panels, ok, failed + timed_out);
            if line.text.contains('%') {
                let [_, errors] = format::success_and_error_percent(users.errors.expect("requests"));
                assert_eq!(numbers(&line.text), numbers(&errors), "{millis}");
            }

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
fn a_card_tells_paused_nodes_from_crashed_ones() {
    let mut document = dead_instance();
    let pause = json!({"at": "500ms", "kind": "pause", "nodes": ["api.n2", "api.n3"]});
    document["faults"].as_array_mut().expect("a list").push(pause);
    let mut session = session_of(&document);
    for (millis, expected) in [(700, "2 of 3 paused"), (1_200, "1 of 3 down")] {
        panels_at(&mut session, millis);
        let status = cards(session.experiment());
        assert_eq!(subtitle(&status.design.parts[2], &status.parts[2], None), expected);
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
            check_status_line(&panels, ok, failed + timed_out);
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
fn the_shares_of_successes_and_errors_add_up_and_hide_nothing() {
    let shares = [0.0, 0.0001, 0.003, 0.125, 0.997, 1.0].map(format::success_and_error_percent);
    let expected = ["100% 0%", "99.9% 0.1%", "99.7% 0.3%", "87% 13%", "0.3% 99.7%", "0% 100%"];
    assert_eq!(shares.map(|pair| pair.join(" ")), expected);
}

#[test]
fn a_stall_during_the_warm_up_is_a_warning() {
    let document = json!({"system": "round_robin", "workload": {"warm_up": "5s", "timeout": "30s"},
        "faults": [{"at": "1s", "kind": "pause", "node": "b1"}]});
    let line = status_line(&panels_at(&mut session_of(&document), 3_000));
    assert!(line.tone == Tone::Warn && line.text == "Some requests are overdue", "{line:?}");
}

#[test]
fn the_strip_of_a_comparison_counts_timeouts_and_waiting_requests() {
    let mut session = session_of(&dead_instance());
    let mut compare = Compare::default();
    compare.params.insert("users.timeout".to_owned(), "1s".into());
    session.start_comparison(compare).expect("valid");
    let operations = panels_at(&mut session, 5_000).operations;
    let rows = session.comparison_results().expect("a comparison").rows;
    let [a, b] = [0, 1].map(|run| RequestTotals::from_table(&rows, run));
    assert_eq!((a.ok, a.failed), (operations.ok, 0));
    let OperationCounts { ok, failed, .. } =
        session.second_run().expect("a second run").experiment().operation_counts();
    assert!(failed > 0 && (b.ok, b.failed) == (ok, failed), "{b:?}");
    // A's finished requests took under 10 ms, but its waiting ones make it the slower run.
    let [a, b] = [a, b].map(|totals| numbers(&totals.mean_latency.expect("requests"))[0]);
    assert!(a > b, "{a} ms, {b} ms");
}

#[test]
fn a_comparison_has_no_figures_for_a_run_that_is_catching_up() {
    let mut session = session_of(&dead_instance());
    panels_at(&mut session, 3_000);
    let mut compare = Compare::default();
    compare.params.insert("users.timeout".to_owned(), "1s".into());
    session.start_comparison(compare).expect("valid");
    let results = session.comparison_results().expect("a comparison");
    assert!(results.is_pending && results.chart_values.iter().all(|values| values[1].is_none()));
    while session.is_catching_up() {
        session.tick(0.0, 1e9, || 0.0);
    }
    let results = session.comparison_results().expect("a comparison");
    assert!(!results.is_pending && results.chart_values.iter().all(|values| values[1].is_some()));
}

#[test]
fn a_timeout_cuts_off_the_p99_of_the_part_that_is_called() {
    let work = json!({"kind": "exponential", "mean": "30ms"});
    let mut session = session_of(&json!({"duration": "6s", "network": {"latency": "500us"}, "systems": [
        {"name": "users", "system": "users", "params": {"rate": 90, "timeout": "50ms"}, "calls": "api"},
        {"name": "api", "system": "service", "params": {"work": work}}]}));
    panels_at(&mut session, 3_000);
    let Status { parts, headline, .. } = cards(session.experiment());
    assert!(parts[1].is_p99_cut_off && !parts[0].is_p99_cut_off);
    assert!(headline.contains("on average, but some replies take longer"), "{headline}");
}

#[test]
fn the_headline_covers_the_whole_run_once_it_has_ended() {
    let mut document = slow_failures();
    document["faults"] = json!([{"at": "1s", "for": "2s", "kind": "pause", "node": "api.n1"}]);
    let mut session = session_of(&document);
    let mut headline_at = |millis| {
        panels_at(&mut session, millis);
        cards(session.experiment()).headline
    };
    let (ended, running) = (headline_at(6_000), headline_at(5_900));
    assert!(ended.starts_with("api was the root cause"), "{ended}");
    assert!(running.starts_with("There is no bottleneck"), "{running}");
}

#[test]
fn the_final_headline_says_if_no_request_failed() {
    let mut session = session_of(
        &json!({"duration": "3s", "faults": [{"at": "1s", "kind": "crash", "node": "ads"}],
        "systems": [
            {"name": "users", "system": "users", "calls": "shop"},
            {"name": "shop", "system": "service", "steps": [{"do": "call", "to": "ads", "on_failure": "continue"}]},
            {"name": "ads", "system": "service"}]}),
    );
    panels_at(&mut session, 3_000);
    let headline = cards(session.experiment()).headline;
    assert!(headline.starts_with("ads was") && headline.ends_with("No request failed."), "{headline}");
}

#[test]
fn a_partition_marks_the_parts_that_the_users_cannot_reach() {
    let marked_parts = |groups: Value| {
        let mut document = dead_instance();
        document["systems"][2]["steps"] = json!([{"do": "call", "to": "a"}, {"do": "call", "to": "b"}]);
        let apis = ["a", "b"].map(|name| json!({"name": name, "system": "api"}));
        document["systems"].as_array_mut().expect("a list").extend(apis);
        document["faults"] = json!([{"at": "500ms", "kind": "partition", "groups": groups}]);
        let status = cards(&run_for(&open(&document.to_string()), 1));
        status.nodes.iter().map(|nodes| !nodes[0].faults.is_empty()).collect::<Vec<_>>()
    };
    assert_eq!(marked_parts(json!([["api", "a", "b"], ["users", "lb"]])), [false, false, true, true, true]);
    assert_eq!(marked_parts(json!([["users"], ["lb", "api", "a", "b"]])), [true, false, false, false, false]);
}

#[test]
fn the_charts_and_the_lanes_name_what_they_show() {
    let panels = panels_at(&mut session_of(&dead_instance()), 1_250);
    assert_eq!([&panels.faults[0].label, &panels.faults[0].name()], ["Power cut api.n1", "Power cut"]);
    let faults = json!([{"at": "500ms", "kind": "crash", "node": "b1"}]);
    let panels = panels_at(&mut session_of(&json!({"system": "round_robin", "faults": faults})), 1_000);
    assert_eq!(panels.faults[0].name(), "Crash");
    assert!(panels.amounts.iter().any(|lane| lane.lane == "queues" && lane.gauge));
}

#[test]
fn each_overdue_request_has_a_dot_at_its_start() {
    let experiment = run_for(&open(&dead_instance().to_string()), 4);
    let mut log = RequestLog::default();
    log.read_spans(&experiment);
    assert!(log.overdue.len() > 50 && log.overdue.len() as u64 == experiment.operation_counts().overdue);
    for dot in &log.overdue {
        let trace = experiment.design().and_then(|run| run.trace(dot.request)).expect("a trace");
        assert_eq!((dot.end, dot.end + dot.latency), (trace.root().start, experiment.now()));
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
    assert_eq!((cell.tone, numbers(&cell.detail)[1]), (Tone::Plain, 6));
    assert!(cell.text.ends_with("failed before the first leader was ready"), "{}", cell.text);
}

#[test]
fn a_design_without_guarantees_claims_none() {
    let status = status_without_findings(&run_for(&open(&fast_failures().to_string()), 1));
    assert_eq!(status.text, "No objectives are set");
}
