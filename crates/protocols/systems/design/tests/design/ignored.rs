//! The warnings about parts, steps and settings without an effect, and inputs that a design must not lose.

use netsplit_lab::present::export::trace;
use netsplit_testkit::documents::{open, run};
use serde_json::{Value, json};

use super::{design, totals};

fn warnings(systems: Value) -> Vec<String> {
    open(&design("5s", systems, json!([]))).diagnostics().document_warnings()
}

#[test]
fn parts_that_get_no_requests_are_named() {
    let warnings = warnings(json!([
        {"name": "users", "system": "users"},
        {"name": "order-service", "system": "service", "steps": [{"do": "read", "to": "db"}]},
        {"name": "db", "system": "mysql"},
        {"name": "spare", "system": "cache"}]));
    let starts = [
        "No requests come from users,",
        "spare is not connected",
        "Nothing sends requests or messages to order-service,",
    ];
    assert_eq!(warnings.len(), starts.len(), "{warnings:?}");
    assert!(warnings.iter().zip(starts).all(|(warning, start)| warning.starts_with(start)), "{warnings:?}");
}

#[test]
fn a_step_that_is_pointless_gets_one_warning() {
    for (steps, expected) in [
        (json!([{"do": "read", "to": "db", "when": "write"}]), "step 1: The step never runs"),
        (
            json!([{"do": "read", "to": "db"}, {"do": "read", "to": "db", "when": "error"}]),
            "step 2: The step never runs",
        ),
        (
            json!([{"do": "look_aside", "to": "db"}, {"do": "read", "to": "db"}]),
            "step 1: The lookup saves no work",
        ),
        (
            json!([{"do": "read", "to": "db", "backoff": "1s"}]),
            "(backoff) has no effect while “Retries” (retries) is 0.",
        ),
    ] {
        let warnings = warnings(json!([
            {"name": "users", "system": "users", "params": {"write_share": 0}, "calls": "app"},
            {"name": "app", "system": "service", "steps": steps},
            {"name": "db", "system": "redis"}]));
        assert!(matches!(&warnings[..], [only] if only.contains(expected)), "{warnings:?}");
    }
}

#[test]
fn a_consumer_processes_the_messages_that_its_queue_starts_with() {
    let systems = json!([
        {"name": "queue", "system": "rabbitmq", "params": {"waiting": 30}},
        {"name": "worker", "system": "service", "steps": [{"do": "consume", "to": "queue"}, {"do": "call", "to": "mail"}]},
        {"name": "mail", "system": "api", "params": {"effect": "notify", "work": "1ms"}}]);
    assert_eq!(warnings(systems.clone()), [] as [&str; 0]);
    assert_eq!(totals(&run(&design("2s", systems, json!([]))), "mail").effects, 30);
}

#[test]
fn an_exported_trace_credits_each_note_to_its_own_node() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20}, "calls": "app"},
        {"name": "app", "system": "service", "steps": [{"do": "write", "to": "db"}]},
        {"name": "db", "system": "etcd"}]);
    let experiment = run(&design("4s", systems, json!([{"at": "1s", "kind": "crash", "node": "db.n1"}])));
    let (mut lines, mut shiviz) = (Vec::<Value>::new(), String::new());
    trace::json_lines(&experiment, 1, u64::MAX, &mut |line| {
        lines.push(serde_json::from_str(line).expect("JSON"))
    });
    trace::shiviz(&experiment, 1, u64::MAX, &mut |line| shiviz.push_str(line));
    let log = experiment.event_log().entries(0, usize::MAX);
    let notes: Vec<_> =
        log.iter().filter(|entry| entry.node.starts_with("db.") && entry.time > 1_000_000_000).collect();
    assert!(!notes.is_empty());
    for note in notes {
        let has_text =
            |line: &&Value| line["text"].as_str().is_some_and(|text| text.contains(&note.sentence));
        assert!(
            lines.iter().filter(has_text).any(|line| line["node"] == note.node && line["time"] == note.time),
            "{note:?}"
        );
        assert!(lines.iter().filter(has_text).all(|line| line["kind"] == "note"), "{note:?}");
        assert!(shiviz.contains(&format!("{}\n{} {{", note.sentence, note.node)), "{note:?}");
    }
    assert!(lines.is_sorted_by_key(|line| line["time"].as_u64()));
}
