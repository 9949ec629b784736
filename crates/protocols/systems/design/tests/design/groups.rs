//! Several consumer groups, and a job beside them, on one Kafka topic.

use std::cell::Ref;

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::validate;
use netsplit_sim::scene::Board;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_system_design::{Action, EXACTLY_ONCE, Finding};
use netsplit_testkit::documents::{advance, open, run};
use netsplit_testkit::results::{assert_no_broken_promise, metric, verdict};
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

const TOPIC: usize = 2;
const EMAIL: usize = 4;

fn consumer(name: &str, topic: &str) -> Value {
    json!({"name": name, "system": "service", "steps": [{"do": "consume", "to": topic}]})
}

/// A site that publishes 20 messages a second to a topic, from which `billing` and `email` consume.
fn fan_out(mut params: Value, duration: &str, faults: Value) -> Value {
    params["controllers"] = json!(1);
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1, "keys": 20}, "calls": "site"},
        {"name": "site", "system": "service", "steps": [{"do": "publish", "to": "events"}]},
        {"name": "events", "system": "kafka", "params": params},
        consumer("billing", "events"),
        consumer("email", "events"),
    ]);
    design(duration, systems, faults)
}

fn with_parts<const N: usize>(mut document: Value, parts: [Value; N]) -> Value {
    document["systems"].as_array_mut().expect("a list").extend(parts);
    document
}

/// Crashes both instances of a service.
fn outage(service: &str, at: &str, duration: &str) -> Value {
    let crash =
        |node| json!({"at": at, "for": duration, "kind": "crash", "node": format!("{service}.{node}")});
    json!([crash("n1"), crash("n2")])
}

/// Checks that a service has processed each message that was acknowledged between two times exactly once.
#[track_caller]
fn assert_receives_all(experiment: &Experiment, service: &str, from: Nanos, to: Nanos) {
    let (run, part) = (run_of(experiment), index_of(experiment, service));
    let succeeded =
        |action| run.ended_spans().filter(move |span| span.action == action && !span.ending.is_failure());
    let consumed: Vec<_> = succeeded(Action::Consume)
        .filter(|span| usize::from(span.part) == part)
        .map(|span| run.request_number(span))
        .collect();
    let published: Vec<_> = succeeded(Action::Publish)
        .filter(|span| (from..to).contains(&span.end))
        .map(|span| run.request_number(span))
        .collect();
    assert!(published.len() > 20);
    for request in published {
        assert_eq!(consumed.iter().filter(|other| **other == request).count(), 1, "{service}: {request:?}");
    }
}

/// Returns the topic's own run, after checking Kafka's guarantees.
#[track_caller]
fn checked_topic(experiment: &mut Experiment) -> Ref<'_, Experiment> {
    experiment.advance_part("events", u64::MAX);
    let topic = experiment.part("events").expect("a member");
    assert_no_broken_promise(&topic);
    topic
}

#[test]
fn every_group_receives_every_message_once() {
    for (sharing, commits) in
        [("assigned", "auto"), ("eager", "after"), ("cooperative", "transaction"), ("consumer", "after")]
    {
        let mut document = fan_out(json!({"sharing": sharing, "commits": commits}), "14s", json!([]));
        document["systems"][EMAIL]["nodes"] = json!(3);
        let mut experiment = run(&document);
        for service in ["billing", "email"] {
            assert_receives_all(&experiment, service, 4 * SECOND, 13 * SECOND);
        }
        let topic = checked_topic(&mut experiment);
        assert_eq!(["again", "skipped"].map(|id| metric(&topic, id) as u64), [0; 2], "{sharing}");
    }
}

#[test]
fn a_crashed_group_holds_up_no_other_and_resumes_from_its_own_offsets() {
    for (crashed, healthy) in [("billing", "email"), ("email", "billing")] {
        let params = json!({"sharing": "eager", "commits": "after", "member_session": "6s", "member_heartbeat": "400ms"});
        let mut experiment = open(&fan_out(params, "22s", outage(crashed, "6s", "8s")));
        advance(&mut experiment, 13 * SECOND);
        assert_receives_all(&experiment, healthy, 4 * SECOND, 12 * SECOND);
        let backlog = run_of(&experiment).stats(TOPIC).queued;
        assert!((110..170).contains(&backlog), "{backlog} after 7 s");
        assert!((metric(&checked_topic(&mut experiment), "lag") - f64::from(backlog)).abs() < 10.0);
        assert_eq!(run_of(&experiment).diagnosis().part, Some(index_of(&experiment, crashed)));

        advance(&mut experiment, 22 * SECOND);
        assert_receives_all(&experiment, crashed, 6 * SECOND, 21 * SECOND);
        assert!(run_of(&experiment).stats(TOPIC).queued < 5);
        checked_topic(&mut experiment);
    }
}

#[test]
fn a_new_coordinator_loads_the_offsets_and_members_of_each_group() {
    let mut faults = outage("email", "5s", "9s");
    faults.as_array_mut().expect("a list").push(json!({"at": "8s", "kind": "crash", "node": "events.b1"}));
    let params = json!({"sharing": "eager", "commits": "after", "session": "2s", "broker_heartbeat": "450ms",
        "member_session": "6s", "member_heartbeat": "400ms"});
    let mut experiment = run(&fan_out(params, "25s", faults));
    for service in ["billing", "email"] {
        assert_receives_all(&experiment, service, 5 * SECOND, 8 * SECOND);
        assert_receives_all(&experiment, service, 14 * SECOND, 24 * SECOND);
    }
    checked_topic(&mut experiment);
}

#[test]
fn the_diagnosis_names_only_the_slow_group() {
    let mut document = fan_out(json!({}), "15s", json!([]));
    document["systems"][EMAIL]["params"] = json!({"workers": 1, "work": "400ms"});
    let experiment = run(&document);
    assert_receives_all(&experiment, "billing", SECOND, 14 * SECOND);
    let diagnosis = run_of(&experiment).diagnosis();
    assert_eq!(diagnosis.part, Some(EMAIL));
    assert!(diagnosis.incidents.iter().all(|incident| incident.part() == Some(EMAIL)));
}

#[test]
fn only_the_group_without_committed_offsets_skips_messages() {
    let with_params = |params| run(&fan_out(params, "10s", outage("email", "2s", "4s")));
    assert_eq!(run_of(&with_params(json!({}))).stats(TOPIC).skipped_messages, 0);
    let experiment = with_params(json!({"offset_reset": "latest"}));
    let skipped = run_of(&experiment).stats(TOPIC).skipped_messages;
    assert!((55..105).contains(&skipped), "{skipped} in 4 s");
    let summary = format!("{:?}", run_of(&experiment).diagnosis().summary);
    assert!(summary.contains("design-skipped-reset") && !summary.contains("billing"), "{summary}");
}

#[test]
fn a_job_reads_beside_the_groups_and_each_of_its_consumers_is_checked() {
    let document = |faults| {
        let job = json!({"checkpoint_interval": "2s", "sink": "transactional", "aggregation": "running"});
        let parts = [
            json!({"name": "flink", "system": "flink", "params": job, "reads_from": "events", "writes_to": "counts"}),
            json!({"name": "counts", "system": "kafka", "params": {"controllers": 1, "isolation": "read_committed"}}),
            consumer("dashboard", "counts"),
            consumer("archive", "counts"),
        ];
        with_parts(fan_out(json!({}), "14s", faults), parts)
    };
    let experiment = run(&document(outage("email", "7s", "7s")));
    for service in ["billing", "dashboard", "archive"] {
        assert_receives_all(&experiment, service, SECOND, 11 * SECOND);
    }
    assert_eq!(verdict(&experiment, EXACTLY_ONCE).number, 0);
    assert!(run_of(&experiment).stats(TOPIC).queued > 100);
    assert!(run_of(&experiment).stats(index_of(&experiment, "flink")).queued < 5);

    // The second consumer gets the results since its last automatic commit again.
    let experiment = run(&document(outage("archive", "9s", "1s")));
    let received =
        |name| run_of(&experiment).pipeline_records(index_of(&experiment, name)).expect("a consumer");
    let duplicates = run_of(&experiment).findings(Finding::CountedTwice).count() as u64;
    assert!(duplicates > 0);
    assert_eq!(received("archive"), received("dashboard") + duplicates);
    let snapshot = stage_snapshot(&experiment, &experiment.frame(), None, &[]);
    let Some(Board::Logs(board)) = &snapshot.scene.board else { panic!("no record board") };
    let has_duplicates = board.rows.iter().map(|row| row.spans.iter().any(|span| span.id == "duplicates"));
    assert_eq!(Vec::from_iter(has_duplicates), [false, false, false, true]);
}

#[test]
fn the_topic_has_a_box_and_rows_for_each_group() {
    let params = json!({"partitions": 2, "commits": "after"});
    let mut experiment = run(&fan_out(params, "6s", outage("email", "2s", "10s")));
    let topic = checked_topic(&mut experiment);
    let snapshot = stage_snapshot(&topic, &topic.frame(), None, &[]);
    let boxes = &snapshot.scene.columns.last().expect("the consumers").groups;
    assert_eq!(
        Vec::from_iter(boxes.iter().map(|group| snapshot.text(&group.label))),
        ["Group billing", "Group email"]
    );
    let Some(Board::Logs(board)) = &snapshot.scene.board else { panic!("no progress board") };
    let unread = board.rows.iter().map(|row| row.spans.iter().any(|span| span.id == "unread"));
    assert_eq!(Vec::from_iter(unread), [false, false, true, true]);
    assert_eq!(snapshot.text(&snapshot.scene.counters[2].value), "0", "processed twice");
}

#[test]
fn validation_refuses_what_a_queue_cannot_serve() {
    let topic = || fan_out(json!({}), "1s", json!([]));
    let mut queue = topic();
    queue["systems"][TOPIC] = json!({"name": "events", "system": "rabbitmq"});
    let job = |name| json!({"name": name, "system": "flink", "reads_from": "events"});
    let mut crowded = with_parts(topic(), [consumer("search", "events")]);
    (3..5).for_each(|service| crowded["systems"][service]["nodes"] = json!(50));
    for (document, id) in [
        (queue, "problem-wire-two-consumers"),
        (with_parts(topic(), [job("first"), job("second")]), "problem-wire-two-jobs"),
        (crowded, "problem-design-consumers"),
    ] {
        assert_eq!(validate(document, catalog()).expect_err(id).list[0].message.id, id);
    }
}

#[test]
fn groups_are_running_from_the_start_unless_they_are_declared_new() {
    for sharing in ["eager", "cooperative", "consumer"] {
        let experiment = run(&fan_out(json!({"sharing": sharing}), "2500ms", json!([])));
        assert_receives_all(&experiment, "billing", 0, 2 * SECOND);
    }
    let new_group =
        |reset| run(&fan_out(json!({"sharing": "eager", "auto.offset.reset": reset}), "5s", json!([])));
    let (earliest, latest) = (new_group("earliest"), new_group("latest"));
    assert_receives_all(&earliest, "billing", 0, 4 * SECOND);
    // A new group waits 3 s for its members, during which about 60 records are published.
    let skipped = totals(&earliest, "billing").succeeded - totals(&latest, "billing").succeeded;
    assert!((40..80).contains(&skipped), "{skipped}");
}

#[test]
fn a_design_saved_before_heartbeats_were_settings_keeps_its_interval() {
    let parts = |document| validate(document, catalog()).expect("valid").system;
    let mut saved = fan_out(json!({"session": "900ms"}), "1s", json!([]));
    saved["semantics"] = json!({"engine": 6, "algorithm": 5});
    let current = fan_out(json!({"session": "900ms", "broker_heartbeat": "200ms"}), "1s", json!([]));
    assert_eq!(parts(saved), parts(current));
}
