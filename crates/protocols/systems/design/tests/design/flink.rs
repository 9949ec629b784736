//! A Flink job between two Kafka topics, judged from end to end.

use std::ops::Range;

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::design::design_report;
use netsplit_lab::scenario::validate;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_system_design::{Action, EXACTLY_ONCE, Finding, Span};
use netsplit_testkit::documents::{advance, open, run, run_seed};
use netsplit_testkit::results::{assert_no_broken_promise, metric, verdict};
use netsplit_testkit::seeds;
use serde_json::{Value, json};

use crate::design::{design, run_of};

const INPUT: usize = 2;
const FLINK: usize = 3;
const OUTPUT: usize = 4;
const CONSUMER: usize = 5;
const STEP: Nanos = 100 * MILLISECOND;

/// Users whose 20 clicks a second go through Kafka, Flink and Kafka again to a consumer.
fn pipeline(sink: &str, isolation: &str, duration: &str, faults: Value) -> Value {
    let job = json!({"checkpoint_interval": "5s", "sink": sink, "aggregation": "running"});
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1, "keys": 20}, "calls": "site"},
        {"name": "site", "system": "service", "steps": [{"do": "publish", "to": "clicks"}]},
        {"name": "clicks", "system": "kafka", "params": {"controllers": 1}},
        {"name": "flink", "system": "flink", "params": job, "reads_from": "clicks", "writes_to": "counts"},
        {"name": "counts", "system": "kafka", "params": {"controllers": 1, "isolation": isolation}},
        {"name": "billing", "system": "service", "steps": [{"do": "consume", "to": "counts"}]},
    ]);
    design(duration, systems, faults)
}

fn exactly_once(duration: &str, faults: Value) -> Value {
    pipeline("transactional", "read_committed", duration, faults)
}

fn crash(node: &str, at: &str, duration: &str) -> Value {
    json!([{"at": at, "for": duration, "kind": "crash", "node": node}])
}

/// Returns the requests with a finding, in ascending order.
fn found(experiment: &Experiment, finding: Finding) -> Vec<u32> {
    let mut requests: Vec<u32> = run_of(experiment).findings(finding).map(|(request, _)| request).collect();
    requests.sort_unstable();
    requests
}

/// Returns the requests of the spans in which a part has processed a record, in ascending order.
fn processed(experiment: &Experiment, part: usize, is_wanted: impl Fn(&Span) -> bool) -> Vec<u32> {
    let run = run_of(experiment);
    let spans =
        run.ended_spans().filter(|span| usize::from(span.part) == part && span.action == Action::Consume);
    let mut requests: Vec<u32> =
        spans.filter(|span| is_wanted(span)).filter_map(|span| run.request_number(span)).collect();
    requests.sort_unstable();
    requests
}

/// Returns when the sources took their snapshots for the last checkpoint before `time`.
fn checkpoint_before(time: Nanos) -> Nanos {
    // Registration, deployment, its confirmation and the trigger each take 1 ms.
    time / (5 * SECOND) * 5 * SECOND + 4 * MILLISECOND
}

/// Checks the verdict against the traces: every publish acknowledged before `time` was consumed once, and no other twice.
#[track_caller]
fn assert_each_consumed_once(experiment: &Experiment, time: Nanos, context: &str) {
    let (run, consumed) = (run_of(experiment), processed(experiment, CONSUMER, |_| true));
    assert!(consumed.is_sorted_by(|a, b| a < b), "{context}: a request was consumed twice");
    let acknowledged =
        run.ended_spans().filter(|span| span.action == Action::Publish && !span.ending.is_failure());
    for request in acknowledged.filter(|span| span.end < time).filter_map(|span| run.request_number(span)) {
        assert!(consumed.binary_search(&request).is_ok(), "{context}: request {request} was never consumed");
    }
    assert_eq!(verdict(experiment, EXACTLY_ONCE).number, 0, "{context}");
    assert_no_broken_promise(experiment);
}

/// Runs to the end of `period`, and lists the requests from the first sink that reach a broker during it. A series of
/// `Produce` requests is listed once.
fn sink_requests(experiment: &mut Experiment, period: Range<Nanos>) -> Vec<&'static str> {
    advance(experiment, period.start);
    experiment.advance_part("counts", u64::MAX);
    let kinds = experiment.part("counts").expect("a member").instance().algorithm().messages;
    let mut requests = Vec::new();
    // The trace keeps only the latest events.
    for start in period.step_by(STEP as usize) {
        advance(experiment, start + STEP);
        let core = run_of(experiment).member(OUTPUT).expect("a member").simulation().core();
        let arrivals = core.trace.iter().filter(|record| record.kind == Kind::Arrive && record.time >= start);
        let from_sink = arrivals.filter(|record| core.meta[record.peer as usize].name == "sink1");
        requests.extend(from_sink.map(|record| kinds[usize::from(record.label)].label));
    }
    requests.dedup_by(|next, previous| [*next, *previous] == ["Produce"; 2]);
    requests
}

/// The order is that of `ExactlyOnceKafkaWriter` and `KafkaCommitter` in Flink's Kafka connector.
#[test]
fn the_sink_sends_its_requests_in_the_order_of_the_real_connector() {
    const INIT: &str = "InitProducerId";
    let mut experiment = open(&exactly_once("20s", crash("flink.sink1", "8s", "2s")));
    // It finds the first transactional id unused, and begins a transaction with it.
    assert_eq!(sink_requests(&mut experiment, 0..4 * SECOND), [INIT, INIT, "Produce"]);
    // It begins the next transaction at the barrier, and commits the first when the checkpoint is complete.
    let mut at_checkpoint = sink_requests(&mut experiment, 4 * SECOND..7 * SECOND);
    at_checkpoint.retain(|request| *request != "Produce");
    assert_eq!(at_checkpoint, [INIT, "EndTxn"]);
    // After the crash, it repeats the commit from its snapshot. It then aborts the open transaction, which takes a
    // second request while Kafka writes the markers, finds the next id unused, and begins again.
    let recovery = sink_requests(&mut experiment, 9 * SECOND..12 * SECOND);
    assert_eq!(recovery, ["EndTxn", INIT, INIT, INIT, INIT, "Produce"]);
}

#[test]
fn a_plain_sink_repeats_exactly_the_results_since_the_last_checkpoint() {
    let experiment = run(&pipeline("plain", "read_committed", "25s", crash("flink.counter1", "14s", "1s")));
    let (checkpoint, crashed) = (checkpoint_before(14 * SECOND), 14 * SECOND);
    // The other tasks run until they are canceled, which is well before the restart.
    let since_checkpoint =
        processed(&experiment, FLINK, |span| span.dequeued > checkpoint && span.end < crashed + SECOND);
    assert!(since_checkpoint.len() > 50, "{since_checkpoint:?}");
    assert_eq!(found(&experiment, Finding::CountedTwice), since_checkpoint);
    assert_eq!(found(&experiment, Finding::Missing).len(), 0);
    assert_eq!(verdict(&experiment, EXACTLY_ONCE).number, since_checkpoint.len() as u64);
    assert_no_broken_promise(&experiment);

    let trace = run_of(&experiment).trace(since_checkpoint[0]).expect("a request");
    let visits = |part: usize| trace.spans.iter().filter(|(_, span)| usize::from(span.part) == part).count();
    assert_eq!((visits(FLINK), visits(CONSUMER)), (2, 2));
}

#[test]
fn only_a_read_committed_consumer_is_spared_the_aborted_results() {
    let faults = crash("flink.sink1", "14s", "1s");
    let uncommitted = run(&pipeline("transactional", "read_uncommitted", "30s", faults.clone()));
    assert!(found(&uncommitted, Finding::CountedTwice).len() > 50);

    let committed = run(&exactly_once("30s", faults));
    assert!(run_of(&committed).job_totals(FLINK).reread > 50);
    assert_each_consumed_once(&committed, 20 * SECOND, "read_committed");
}

#[test]
fn results_reach_a_read_committed_consumer_only_after_their_checkpoint() {
    let mut experiment = open(&exactly_once("12s", json!([])));
    let received =
        |experiment: &Experiment| run_of(experiment).pipeline_records(CONSUMER).expect("the consumer");
    advance(&mut experiment, 12 * SECOND);
    let checkpoint = checkpoint_before(12 * SECOND);
    let covered = processed(&experiment, FLINK, |span| span.dequeued < checkpoint);
    assert_eq!(processed(&experiment, CONSUMER, |_| true), covered);
    assert!(run_of(&experiment).job_totals(FLINK).written > received(&experiment));
}

#[test]
fn exactly_once_holds_under_random_faults_of_flink_and_kafka() {
    for seed in seeds(6, 300) {
        let chaos = |nodes: Value| json!({"at": "2s", "for": "30s", "kind": "chaos", "kinds": ["crash", "pause", "partition"], "rate": 0.15, "nodes": nodes});
        let mut document =
            exactly_once("110s", json!([chaos(json!(["flink"])), chaos(json!(["clicks", "counts"]))]));
        document["systems"][0]["params"]["rate"] = 5.into();
        document["systems"][OUTPUT]["params"]["transaction"] = "15m".into();
        document["systems"][FLINK]["params"]["unaligned"] = (seed % 2 == 1).into();
        assert_each_consumed_once(&run_seed(&document, seed), 90 * SECOND, &format!("seed {seed}"));
    }
}

#[test]
fn a_transaction_is_committed_after_a_restart_unless_it_has_timed_out() {
    let with_outage = |outage: &str| {
        // The sink crashes after the checkpoint has completed, while the notification is on its way.
        let mut document = exactly_once(
            "50s",
            json!([
                {"at": "9s", "for": "2s", "kind": "latency", "link": "flink.jobmanager1>flink.sink1", "add": "2s"},
                {"at": "11s", "for": outage, "kind": "crash", "node": "flink.sink1"},
            ]),
        );
        document["systems"][FLINK]["params"]["transaction.timeout.ms"] = 15_000.into();
        run(&document)
    };
    assert_each_consumed_once(&with_outage("2s"), 40 * SECOND, "a short outage");

    let experiment = with_outage("25s");
    let run = run_of(&experiment);
    let checkpoint = checkpoint_before(11 * SECOND);
    let consumed = processed(&experiment, CONSUMER, |_| true);
    let mut lost = processed(&experiment, FLINK, |span| span.dequeued < checkpoint);
    lost.retain(|request| consumed.binary_search(request).is_err());
    assert!(lost.len() > 20 && run.findings(Finding::CountedTwice).count() == 0, "{lost:?}");
    assert_eq!(found(&experiment, Finding::Missing), lost);
    assert_eq!(verdict(&experiment, EXACTLY_ONCE).number, lost.len() as u64);
}

#[test]
fn kafka_refuses_a_transaction_timeout_above_its_maximum() {
    let mut document = exactly_once("8s", json!([]));
    document["systems"][FLINK]["params"]["transaction.timeout.ms"] = 3_600_000.into();
    let received =
        |experiment: &Experiment| run_of(experiment).pipeline_records(CONSUMER).expect("the consumer");
    let refused = run(&document);
    let warnings = refused.diagnostics().setting_warnings();
    assert!(matches!(&warnings[..], [only] if only.contains("transaction.max.timeout.ms")), "{warnings:?}");
    refused.advance_part("flink", u64::MAX);
    assert!(metric(&refused.part("flink").expect("a member"), "job_restarts") > 2.0);
    assert_eq!(received(&refused), 0);

    document["systems"][OUTPUT]["params"]["transaction.max.timeout.ms"] = 3_600_000.into();
    let accepted = run(&document);
    assert!(received(&accepted) > 50 && accepted.diagnostics().setting_warnings().is_empty());
}

#[test]
fn a_window_stands_for_all_the_records_that_it_counts() {
    let with_windows = |sink: &str| {
        let mut document = pipeline(sink, "read_committed", "40s", crash("flink.counter1", "19s", "1s"));
        document["systems"][FLINK]["params"]["aggregation"] = "windows".into();
        document["systems"][FLINK]["params"]["window"] = "2s".into();
        run(&document)
    };
    let (plain, transactional) = (with_windows("plain"), with_windows("transactional"));
    let records = |experiment: &Experiment, part| run_of(experiment).pipeline_records(part).expect("an end");
    assert!(found(&plain, Finding::CountedTwice).len() > 20);
    assert_eq!(verdict(&transactional, EXACTLY_ONCE).number, 0);
    let (published, received) = (records(&transactional, INPUT), records(&transactional, CONSUMER));
    assert!(received > published / 2 && received > 2 * run_of(&transactional).stats(CONSUMER).totals.served);
}

#[test]
fn a_late_record_is_missing_unless_its_window_allows_the_lateness() {
    let with_lateness = |lateness: &str| {
        let delay =
            json!([{"at": "5s", "for": "2s", "kind": "latency", "link": "site.n1>clicks", "add": "5s"}]);
        let mut document = pipeline("plain", "read_committed", "40s", delay);
        document["systems"][1]["steps"][0]["timeout"] = "20s".into();
        document["systems"][FLINK]["params"] = json!({"window": "2s", "allowed_lateness": lateness});
        run(&document)
    };
    let experiment = with_lateness("0s");
    experiment.advance_part("flink", u64::MAX);
    let dropped = metric(&experiment.part("flink").expect("a member"), "late_records");
    assert!(dropped > 10.0);
    assert_eq!(found(&experiment, Finding::Missing).len(), dropped as usize);
    assert_eq!(verdict(&with_lateness("10s"), EXACTLY_ONCE).number, 0);
}

#[test]
fn a_second_job_reads_only_what_the_first_has_committed() {
    let mut document = exactly_once("35s", crash("flink.sink1", "14s", "1s"));
    document["systems"][CONSUMER]["steps"][0]["to"] = "totals".into();
    let (mut job, mut topic) = (document["systems"][FLINK].clone(), document["systems"][OUTPUT].clone());
    (job["name"], job["reads_from"], job["writes_to"]) = ("second".into(), "counts".into(), "totals".into());
    topic["name"] = "totals".into();
    document["systems"].as_array_mut().expect("a list").extend([job, topic]);
    assert_each_consumed_once(&run(&document), 18 * SECOND, "two jobs");

    document["systems"][OUTPUT]["params"]["isolation"] = "read_uncommitted".into();
    assert!(found(&run(&document), Finding::CountedTwice).len() > 50);
}

#[test]
fn flink_cannot_keep_a_crashed_consumer_from_repeating_results() {
    let experiment = run(&exactly_once("20s", crash("billing", "12s", "1s")));
    assert_eq!(run_of(&experiment).job_totals(FLINK).reread, 0);
    let sentence = verdict(&experiment, EXACTLY_ONCE).found.expect("a violation");
    assert!(sentence.contains("went back to its committed offset"), "{sentence}");
}

#[test]
fn the_bottleneck_is_the_part_that_makes_the_job_fall_behind() {
    for (node, part, sentence) in
        [("flink.source1", FLINK, "design-down"), ("counts", OUTPUT, "design-stopped")]
    {
        let experiment = run(&exactly_once("20s", crash(node, "3s", "30s")));
        let bottleneck = run_of(&experiment).bottleneck();
        assert_eq!((bottleneck.part, bottleneck.sentence.id), (Some(part), sentence), "{node}");
        assert_eq!(verdict(&experiment, EXACTLY_ONCE).number, 0, "a late record is not missing");
    }
}

#[test]
fn a_crashed_sink_is_reported_from_the_time_of_the_crash() {
    for (sink, isolation) in [("transactional", "read_committed"), ("plain", "read_uncommitted")] {
        let experiment = run(&pipeline(sink, isolation, "14s", crash("flink.sink1", "7s", "3s")));
        let report = design_report(&experiment).expect("a design");
        let [incident] = &report.incidents[..] else { panic!("{:?}", report.incidents) };
        assert_eq!(incident.from_ns, 7 * SECOND, "{incident:?}");
        assert!(
            incident.summary.starts_with("flink was the root cause: 1 of its 7 nodes was down."),
            "{incident:?}"
        );
    }
}

#[test]
fn a_failed_job_is_reported_until_it_is_submitted_again() {
    let mut document = pipeline("plain", "read_committed", "20s", crash("flink.counter1", "4s", "1s"));
    document["systems"][FLINK]["params"]["checkpoint_interval"] = "0s".into();
    let failed = run(&document);
    assert_eq!(run_of(&failed).bottleneck().sentence.id, "design-job-failed");
    assert!(run_of(&failed).overdue_records() > 250);

    document["actions"] = json!([{"at": "10s", "kind": "submit_job", "node": "flink"}]);
    let resumed = run(&document);
    assert_eq!((run_of(&resumed).has_job_failed(FLINK), run_of(&resumed).overdue_records()), (false, 0));
}

#[test]
fn results_that_wait_for_a_distant_checkpoint_are_overdue() {
    let mut document = exactly_once("20s", json!([]));
    assert_eq!(run_of(&run(&document)).overdue_records(), 0);
    document["systems"][FLINK]["params"]["checkpoint_interval"] = "90s".into();
    assert_eq!(run_of(&run(&document)).bottleneck().sentence.id, "design-job-overdue");
}

#[test]
fn flink_and_its_topics_can_be_replayed_alone() {
    let mut experiment = open(&exactly_once("20s", crash("flink.sink1", "7s", "1s")));
    let time = 16 * SECOND + 500 * MILLISECOND;
    advance(&mut experiment, time + 1);
    let parts = design_report(&experiment).expect("a design").parts;
    experiment.seek(time);
    for part in [INPUT, FLINK, OUTPUT].map(|index| &parts[index]) {
        experiment.advance_part(&part.name, u64::MAX);
        assert_eq!(
            experiment.part(&part.name).map(|replay| replay.trace_hash()),
            part.trace_hash,
            "{}",
            part.name
        );
    }
}

#[test]
fn a_job_that_is_wired_wrongly_gets_a_clear_message() {
    for (part, field, value, expected) in [
        (INPUT, "system", json!("rabbitmq"), "problem-wire-topic"),
        (FLINK, "writes_to", json!("billing"), "problem-wire-topic"),
        (FLINK, "writes_to", json!("clicks"), "problem-wire-cycle"),
        (FLINK, "calls", json!("counts"), "problem-design-job-topics"),
        (1, "reads_from", json!("clicks"), "problem-design-field"),
    ] {
        let mut document = exactly_once("1s", json!([]));
        document["systems"][INPUT]["params"] = json!({});
        document["systems"][part][field] = value;
        assert_eq!(validate(document, catalog()).expect_err(expected).list[0].message.id, expected);
    }
    let mut document = exactly_once("1s", json!([]));
    document["systems"][FLINK].as_object_mut().expect("a part").remove("reads_from");
    document["systems"][OUTPUT]["params"]["transaction"] = "5s".into();
    let warnings = run(&document).diagnostics().setting_warnings().join(" ");
    assert!(
        warnings.contains("has no input") && warnings.contains("aborts transactions after 5 s"),
        "{warnings}"
    );
}
