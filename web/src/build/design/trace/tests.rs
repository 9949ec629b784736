use netsplit_lab::Experiment;
use netsplit_lab::run::design::{CHARGED_ONCE, SegmentKind};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::explanation::Question;

use super::log::{RequestLog, Sample};
use super::{Subject, TraceSheet};
use crate::build::design::tests::{open, run_for};

const SECOND: u64 = 1_000_000_000;
const DOUBLE_CHARGE: &str = r#"{"version": 1, "systems": [
    {"name": "users", "system": "users", "params": {"rate": 100}, "calls": "shop"},
    {"name": "shop", "system": "service",
     "steps": [{"do": "call", "to": "bank", "timeout": "100ms", "retries": 1, "backoff": "50ms"}]},
    {"name": "bank", "system": "api"}]}"#;

fn log_of(experiment: &Experiment) -> RequestLog {
    let mut log = RequestLog::default();
    log.read_spans(experiment);
    log.read_findings(experiment);
    log
}

fn sheet_of(experiment: &Experiment, request: u32) -> TraceSheet {
    let design = experiment.document().design().expect("a design");
    TraceSheet::new((0, request), None, experiment, &design, &log_of(experiment)).expect("it has started")
}

fn find(subject: Subject, experiment: &Experiment) -> TraceSheet {
    sheet_of(experiment, subject.requests(experiment).pop().expect("such a request"))
}

fn titles(sheet: &TraceSheet) -> Vec<&str> {
    sheet.reasons.iter().map(|reason| reason.title.as_str()).collect()
}

#[test]
fn a_double_charge_is_explained_and_leads_to_its_guarantee() {
    let experiment = run_for(&open(DOUBLE_CHARGE), 3);
    let sheet = find(Subject::ChargedTwice, &experiment);
    assert_eq!(sheet.subject, Subject::ChargedTwice);
    for title in
        ["shop times out.", "The abandoned call goes through anyway.", "The retry looks like a new order."]
    {
        assert!(titles(&sheet).contains(&title), "{:?}", titles(&sheet));
    }
    assert_eq!(sheet.question(&experiment), Some(Question::Promise(CHARGED_ONCE.to_owned())));
}

#[test]
fn a_rejection_is_blamed_on_the_part_that_holds_the_workers() {
    let scenario = open(
        r#"{"version": 1, "systems": [
            {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "shop"},
            {"name": "shop", "system": "service", "params": {"workers": 2, "queue_limit": 2},
             "steps": [{"do": "read", "to": "db"}]},
            {"name": "db", "system": "postgresql"}],
           "faults": [{"at": "1s", "kind": "pause", "node": "db"}]}"#,
    );
    let experiment = run_for(&scenario, 5);
    assert!(titles(&find(Subject::Failed, &experiment)).contains(&"shop times out."));
    let run = experiment.design().expect("a design");
    let (rejected, _) =
        run.ended_requests().find(|(_, span)| span.end - span.start < SECOND / 5).expect("one");
    let sheet = sheet_of(&experiment, rejected);
    assert!(sheet.reasons[0].detail.contains("waiting for db"), "{}", sheet.reasons[0].detail);
    let (first, _) = run.ended_requests().filter(|(_, span)| span.ending.is_failure()).last().expect("one");
    assert_eq!(sheet_of(&experiment, first).question(&experiment), Some(Question::Request(1)));
}

#[test]
fn the_bars_of_a_call_that_queued_in_a_database_add_up_to_the_call() {
    let scenario = open(
        r#"{"version": 1, "systems": [
            {"name": "users", "system": "users", "params": {"rate": 300}, "calls": "shop"},
            {"name": "shop", "system": "service", "params": {"workers": 200},
             "steps": [{"do": "read", "to": "db", "timeout": "10s"}]},
            {"name": "db", "system": "postgresql"}],
           "faults": [{"at": "0s", "kind": "slow", "node": "db", "factor": 1000}]}"#,
    );
    let sheet = find(Subject::Slow, &run_for(&scenario, 3));
    let call = sheet.rows.last().expect("the read");
    let [queued, served] = [SegmentKind::Queued, SegmentKind::Served].map(|kind| call.time_spent(kind));
    assert!(queued > 0);
    assert_eq!(queued + served, call.duration());
}

#[test]
fn the_sample_is_the_same_however_it_is_read_and_keeps_the_slowest_request() {
    let mut experiment = run_for(&open(DOUBLE_CHARGE), 0);
    let mut log = RequestLog::default();
    for tenths in 1..=100 {
        experiment.advance(tenths * SECOND / 10, u64::MAX);
        log.read_spans(&experiment);
    }
    let samples: Vec<Sample> = log.samples().collect();
    let at_once = log_of(&experiment);
    assert_eq!(samples, at_once.samples().collect::<Vec<_>>());
    assert_eq!(log.paid_orders(5 * SECOND), at_once.paid_orders(5 * SECOND));
    assert!(samples.len() < experiment.design().expect("a design").request_count() as usize);
    for subject in [Subject::Slow, Subject::Failed] {
        let slowest = subject.requests(&experiment).pop();
        assert!(samples.iter().any(|sample| Some(sample.request) == slowest), "{subject:?}");
    }
}

/// A service with these settings, whose second endpoint has these fields and gets all requests.
fn shop(params: &str, endpoint: &str) -> Scenario {
    open(&format!(
        r#"{{"network": {{"latency": "100us"}}, "systems": [
        {{"name": "users", "system": "users", "params": {{"rate": 50}}, "calls": "shop", "mix": {{"GET /a.json": 1}}}},
        {{"name": "shop", "system": "service", "nodes": 1, "params": {{{params}}}, "endpoints": [
            {{"name": "GET /", "steps": [{{"do": "read", "to": "db"}}]}},
            {{"name": "GET /a.json", "work": "1ms", {endpoint}}}]}},
        {{"name": "fast", "system": "service", "params": {{"work": "60ms"}}}},
        {{"name": "slow", "system": "service", "params": {{"work": "100ms"}}}},
        {{"name": "db", "system": "postgresql", "params": {{"cores": 16}}}}]}}"#
    ))
}

#[test]
fn only_the_slowest_parallel_call_explains_a_delay() {
    let steps = r#""steps": [{"do": "call", "to": "fast", "background": true}, {"do": "parallel", "steps": [
        {"do": "call", "to": "fast"}, {"do": "call", "to": "slow", "repeat": 3}]}]"#;
    let sheet = find(Subject::Slow, &run_for(&shop("", steps), 1));
    assert!(!sheet.has_question);
    assert_eq!(sheet.rows[0].endpoint.as_deref(), Some("GET /a.json"));
    assert_eq!(titles(&sheet), [format!("slow takes {}.", crate::ui::util::format::duration(SECOND / 10))]);
    assert_eq!(sheet.rows.iter().filter_map(|row| row.repetition).collect::<Vec<_>>(), [1, 2, 3]);
}

#[test]
fn each_limit_has_its_own_explanation() {
    let read = r#""steps": [{"do": "read", "to": "db", "query_time": "30ms", "repeat": 2}]"#;
    let late = r#""steps": [{"do": "parallel", "steps": [{"do": "call", "to": "fast"},
        {"do": "call", "to": "slow", "timeout": "80ms", "on_failure": "continue"}]}]"#;
    for (params, endpoint, subject, words) in [
        ("", read, Subject::Slow, "total for 2 calls"),
        ("", late, Subject::Slow, "does not depend on"),
        ("", r#""rate_limit": 5"#, Subject::Failed, "rate limit"),
        (r#""pool_size": 1, "pool_timeout": "50ms""#, read, Subject::Failed, "never sent"),
        (r#""cpu": 0.02, "max_queue_wait": "20ms""#, r#""steps": []"#, Subject::Failed, "is shed"),
    ] {
        let sheet = find(subject, &run_for(&shop(params, endpoint), 1));
        assert!(sheet.reasons.iter().any(|it| it.detail.contains(words)), "{words}: {:?}", titles(&sheet));
    }
}

#[test]
fn a_failed_group_tells_optional_calls_from_required_ones() {
    let steps = r#""steps": [{"do": "parallel", "steps": [{"do": "call", "to": "slow"},
        {"do": "call", "to": "fast", "timeout": "10ms", "on_failure": "continue"},
        {"do": "call", "to": "slow", "timeout": "20ms"}]}]"#;
    let sheet = find(Subject::Failed, &run_for(&shop("", steps), 1));
    assert!(titles(&sheet).contains(&"The optional call to fast fails."), "{:?}", titles(&sheet));
    assert!(sheet.rows.iter().all(|row| !row.is_detached));
}
