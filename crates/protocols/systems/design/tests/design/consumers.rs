//! Consumers that retry failed messages, give up on them, and run sagas.

use std::collections::BTreeMap;

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::design::design_report;
use netsplit_lab::scenario;
use netsplit_sim::time::MILLISECOND;
use netsplit_system_design::{Action, Ending, Finding, Span, SpanKind};
use netsplit_testkit::documents::{run, validate};
use netsplit_testkit::{results, sample};
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

const CONSUMER: usize = 3;

/// Kafka, and both kinds of RabbitMQ queue.
fn brokers() -> [(&'static str, Value); 3] {
    [("kafka", json!({})), ("rabbitmq", json!({})), ("rabbitmq", json!({"kind": "classic"}))]
}

/// A saga whose carrier declines a fifth of the orders. They arrive in the first 2 s. `consume` has the settings of
/// the first step.
fn saga((broker, params): &(&str, Value), consume: &Value) -> Value {
    let mut step = json!({"do": "consume", "to": "events"});
    step.as_object_mut().expect("an object").extend(consume.as_object().cloned().expect("an object"));
    let users = json!({"rate": 20, "write_share": 1, "traffic": "flash_sale", "peak_factor": 0, "peak_at": "2s", "peak_for": "1h"});
    let systems = json!([
        {"name": "users", "system": "users", "params": users, "calls": "orders"},
        {"name": "orders", "system": "service", "steps": [{"do": "publish", "to": "events"}]},
        {"name": "events", "system": broker, "params": params},
        {"name": "saga", "system": "service", "params": {"workers": 4}, "steps": [
            step,
            {"do": "call", "to": "psp", "compensate": true, "idempotency_key": true},
            {"do": "call", "to": "carrier", "idempotency_key": true},
        ]},
        {"name": "psp", "system": "api", "params": {"work": "20ms", "ship_within": "6s"}},
        {"name": "carrier", "system": "api", "params": {"effect": "ship", "work": "10ms", "decline_share": 0.2}},
        {"name": "dead", "system": broker, "params": params},
    ]);
    design("10s", systems, json!([]))
}

/// Returns the consumer's attempts at each request's message, oldest first.
fn attempts(experiment: &Experiment) -> BTreeMap<u32, Vec<Span>> {
    let (run, mut attempts) = (run_of(experiment), BTreeMap::<u32, Vec<Span>>::new());
    for span in run.ended_spans().filter(|span| span.action == Action::Consume) {
        attempts.entry(run.request_number(span).expect("a request")).or_default().insert(0, *span);
    }
    attempts
}

fn poison_messages(experiment: &Experiment) -> Vec<Vec<Span>> {
    attempts(experiment).into_values().filter(|spans| spans.iter().all(|it| it.ending.is_failure())).collect()
}

/// Returns the messages that were dead-lettered, and those that were dropped.
fn failed_messages(experiment: &Experiment) -> (u64, u64) {
    let failed = run_of(experiment).failed_messages(CONSUMER);
    (failed.dead_lettered, failed.dropped)
}

fn summary(experiment: &Experiment) -> String {
    design_report(experiment).expect("a design").summary
}

/// Checks that every order was charged at most once, and was then either shipped or refunded.
#[track_caller]
fn assert_settled(experiment: &Experiment, case: &str) {
    let [users, psp, carrier] = ["users", "psp", "carrier"].map(|part| totals(experiment, part));
    let (dead_lettered, dropped) = failed_messages(experiment);
    assert!(psp.undone > 0 && carrier.effects > 0, "{case}");
    assert_eq!(psp.effects, carrier.effects + psp.undone, "{case}");
    assert!(carrier.effects + dead_lettered + dropped >= users.succeeded, "{case}");
    for finding in [Finding::ChargedTwice, Finding::Unshipped] {
        assert_eq!(run_of(experiment).findings(finding).count(), 0, "{case}");
    }
    let events = run_of(experiment).stats(index_of(experiment, "events"));
    assert_eq!((events.queued, events.skipped_messages), (0, 0), "{case}");
}

#[test]
fn a_poison_message_is_tried_exactly_as_often_as_configured() {
    let cases = brokers().into_iter().flat_map(|broker| [1, 3, 25].map(|count| (broker.clone(), count)));
    for (broker, max_attempts) in cases {
        let case = format!("{broker:?}, {max_attempts} attempts");
        let experiment = run(&saga(
            &broker,
            &json!({"max_attempts": max_attempts, "retry_delay": "10ms", "queue": "dead"}),
        ));
        let poison = poison_messages(&experiment);
        assert!(poison.len() > 3, "{case}");
        for spans in attempts(&experiment).values() {
            assert_eq!(spans.len(), if spans[0].ending == Ending::Ok { 1 } else { max_attempts }, "{case}");
            assert!(spans.windows(2).all(|pair| pair[1].start - pair[0].end == 10 * MILLISECOND), "{case}");
        }
        let count = poison.len() as u64;
        assert_eq!(totals(&experiment, "carrier").failed, count * max_attempts as u64, "{case}");
        assert_eq!(totals(&experiment, "saga").retries, count * (max_attempts as u64 - 1), "{case}");
        assert_eq!(
            (totals(&experiment, "dead").succeeded, totals(&experiment, "psp").undone),
            (count, count)
        );
        assert_eq!(failed_messages(&experiment), (count, 0), "{case}");
        assert!(run_of(&experiment).design().keeps_dead_letters(index_of(&experiment, "dead")));
        assert_eq!(results::metric(&experiment, "dead_letters") as u64, count);
        assert!(summary(&experiment).contains(&format!("gave up on {count} messages and sent them to dead")));
        assert_settled(&experiment, &case);
    }
}

#[test]
fn a_delivery_limit_allows_one_more_delivery_than_its_value() {
    for (letters, verb) in [("at_least_once", "dead-lettered"), ("dropped", "dropped")] {
        let experiment =
            run(&saga(&("rabbitmq", json!({"delivery_limit": 3, "letters": letters})), &json!({})));
        let poison = poison_messages(&experiment);
        assert!(poison.len() > 3 && poison.iter().all(|spans| spans.len() == 4));
        let count = poison.len() as u64;
        assert_eq!(failed_messages(&experiment), if letters == "dropped" { (0, count) } else { (count, 0) });
        assert!(summary(&experiment).contains(&format!("events {verb} {count} messages that saga")));
    }
}

#[test]
fn without_a_dead_letter_queue_a_final_failure_drops_the_message() {
    for broker in brokers() {
        let experiment = run(&saga(&broker, &json!({"max_attempts": 2})));
        let (count, report) =
            (poison_messages(&experiment).len() as u64, design_report(&experiment).unwrap());
        let consumer = &report.parts[CONSUMER];
        assert_eq!((consumer.dead_letters, consumer.dropped_messages), (None, Some(count)));
        assert!(report.summary.contains(&format!("{count} messages and dropped them")), "{}", report.summary);
        assert!(!report.summary.contains("again and again"), "{}", report.summary);
        assert_settled(&experiment, broker.0);
    }
}

#[test]
fn giving_up_without_a_refund_violates_paid_shipped() {
    let mut document = saga(&brokers()[0], &json!({"max_attempts": 2, "queue": "dead"}));
    document["systems"][CONSUMER]["steps"][1]["compensate"] = false.into();
    document["systems"][0]["params"]["peak_at"] = "1h".into();
    let experiment = run(&document);
    let unshipped = run_of(&experiment).findings(Finding::Unshipped).count() as u64;
    assert!((1..=failed_messages(&experiment).0).contains(&unshipped));
    assert_eq!(totals(&experiment, "psp").undone, 0);
}

#[test]
fn a_retry_delay_outlasts_an_outage_that_immediate_retries_do_not() {
    for broker in brokers() {
        let given_up = |consume: Value| {
            let mut document = saga(&broker, &consume);
            document["systems"][5]["params"]["decline_share"] = 0.into();
            document["faults"] = json!([{"at": "1s", "for": "1s", "kind": "crash", "node": "carrier"}]);
            let experiment = run(&document);
            let (dropped, shipped) = (failed_messages(&experiment).1, totals(&experiment, "carrier").effects);
            assert!(shipped + dropped >= totals(&experiment, "users").succeeded);
            dropped
        };
        assert!(given_up(json!({"max_attempts": 3})) > 10, "{broker:?}");
        assert_eq!(given_up(json!({"max_attempts": 3, "retry_delay": "600ms"})), 0, "{broker:?}");
        assert_eq!(given_up(json!({"retry_delay": "100ms"})), 0, "{broker:?}");
    }
}

#[test]
fn only_one_attempt_and_one_delay_count_toward_the_poll_interval() {
    let leaves_group = |consume: Value| {
        let mut document = saga(&("kafka", json!({"sharing": "eager", "poll_interval": "2s"})), &consume);
        document["systems"][0]["params"] = json!({"rate": 2, "write_share": 1});
        document["systems"][5]["params"]["decline_share"] = 1.into();
        document["duration"] = "14s".into();
        let experiment = run(&document);
        assert!(totals(&experiment, "saga").retries > 0);
        let log = experiment.event_log().entries(0, usize::MAX);
        log.iter().any(|entry| entry.sentence.contains("has not polled within"))
    };
    assert!(!leaves_group(json!({"max_attempts": 10, "retry_delay": "1s"})));
    assert!(leaves_group(json!({"max_attempts": 2, "retry_delay": "6s"})));
}

#[test]
fn a_saga_survives_a_crash_of_its_consumer_at_any_time() {
    let cases = (0..60).flat_map(|index| brokers().map(|broker| (broker, 300 + 29 * index, index % 2)));
    let mut interrupted = 0;
    for (broker, at, kind) in sample(sample(cases)) {
        let mut document = saga(&broker, &json!({"max_attempts": 3, "retry_delay": "20ms", "queue": "dead"}));
        let (node, downtime) = if kind == 0 { ("saga", "1s") } else { ("saga.n1", "10ms") };
        document["faults"] =
            json!([{"at": format!("{at}ms"), "for": downtime, "kind": "crash", "node": node}]);
        let experiment = run(&document);
        let case = format!("{broker:?}, {node} at {at} ms");
        assert_settled(&experiment, &case);
        assert_eq!(failed_messages(&experiment), (totals(&experiment, "psp").undone, 0), "{case}");
        let is_interrupted = |span: &Span| span.kind == SpanKind::Serve && span.ending == Ending::Crashed;
        interrupted += usize::from(run_of(&experiment).ended_spans().any(is_interrupted));
    }
    assert!(interrupted > 0);
}

#[test]
fn a_message_stays_in_its_queue_until_it_has_been_refunded_and_dead_lettered() {
    for part in ["psp", "dead"] {
        let mut document = saga(&brokers()[0], &json!({"max_attempts": 2, "queue": "dead"}));
        document["faults"] = json!([{"at": "1s", "for": "2s", "kind": "partition", "groups": [[part]]}]);
        document["duration"] = "20s".into();
        let experiment = run(&document);
        assert!(poison_messages(&experiment).iter().any(|spans| spans.len() > 2), "{part}");
        assert_settled(&experiment, part);
        assert_eq!(failed_messages(&experiment).1, 0);
    }
}

#[test]
fn a_service_can_consume_the_dead_letters() {
    let mut document = saga(&brokers()[0], &json!({"max_attempts": 1, "queue": "dead"}));
    let support = json!({"name": "support", "system": "service", "steps": [{"do": "consume", "to": "dead"}]});
    document["systems"].as_array_mut().expect("a list").push(support);
    let experiment = run(&document);
    assert!(!run_of(&experiment).design().keeps_dead_letters(index_of(&experiment, "dead")));
    assert_eq!(totals(&experiment, "support").succeeded, failed_messages(&experiment).0);
    assert_eq!(
        netsplit_lab::Experiment::open(&validate(&document)).unwrap().diagnostics().ignored_settings(),
        [""; 0]
    );
}

#[test]
fn the_diagnosis_names_a_retry_delay_that_holds_up_a_partition() {
    let mut document = saga(&brokers()[0], &json!({"max_attempts": 4, "retry_delay": "5s"}));
    document["systems"][0]["params"]["peak_at"] = "1h".into();
    let summary = summary(&run(&document));
    assert!(summary.starts_with("saga was the bottleneck: it waited 5 s before each retry"), "{summary}");
}

#[test]
fn a_dead_letter_queue_must_be_another_queue_that_messages_can_reach() {
    for (consume, field, words) in [
        (json!({"queue": "dead"}), "max_attempts", "needs a limit on its attempts"),
        (json!({"queue": "events", "max_attempts": 1}), "queue", "its own dead-letter queue"),
        (json!({"queue": "psp", "max_attempts": 1}), "queue", "psp"),
    ] {
        let error = scenario::validate(saga(&brokers()[0], &consume), catalog()).expect_err("it is invalid");
        let error = format!("{}: {}", error.list[0].path, error.list[0].message);
        assert!(error.contains(&format!("steps[0].{field}")) && error.contains(words), "{error}");
    }
}
