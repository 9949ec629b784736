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
fn settings_for_a_kind_of_request_that_the_users_never_send_get_a_warning() {
    let warned = |write_share: f64, balancer: Value, database: Value| {
        let steps =
            json!([{"do": "read", "to": "db", "when": "read"}, {"do": "write", "to": "db", "when": "write"}]);
        let mut warnings = warnings(json!([
            {"name": "users", "system": "users", "params": {"write_share": write_share}, "calls": "lb"},
            {"name": "lb", "system": "nginx", "params": balancer, "calls": "app"},
            {"name": "app", "system": "service", "steps": steps},
            {"name": "db", "system": "dynamodb", "params": database}]));
        warnings.retain(|warning| warning.contains("has no effect"));
        warnings.len()
    };
    let [resends, some_reads] = [json!({"retry_non_idempotent": true}), json!({"non_idempotent": 20})];
    assert_eq!(warned(0.0, resends.clone(), json!({"write_units": 7})), 2);
    assert_eq!(warned(0.5, resends, json!({"write_units": 7})), 0);
    assert_eq!(warned(1.0, some_reads.clone(), json!({"read_units": 7})), 2);
    assert_eq!(warned(0.0, some_reads, json!({"read_units": 7})), 0);
    assert_eq!(warned(0.0, json!({"retry_non_idempotent": true, "non_idempotent": 20}), json!({})), 1);
}

#[test]
fn caching_needs_reads_and_durability_needs_writes() {
    let warned = |write_share: f64, store: &str, params: &Value| {
        let warnings = warnings(json!([
            {"name": "users", "system": "users", "params": {"write_share": write_share}, "calls": "cdn"},
            {"name": "cdn", "system": "cdn", "params": {"ttl": "1s", "collapse": false, "preposition": 10}, "calls": "app"},
            {"name": "app", "system": "service", "steps": [{"do": "read", "to": "db"}, {"do": "write", "to": "db", "when": "write"}]},
            {"name": "db", "system": store, "params": params}]));
        warnings.concat().matches("has no effect").count()
    };
    for (store, params, without_writes) in [
        ("cassandra", json!({"hinted_handoff": false, "commitlog_sync": "batch"}), 2),
        ("cassandra", json!({"lwt": true, "commitlog_sync": "batch"}), 0),
        ("single_leader", json!({"replication": "semi_synchronous", "fallback": "30ms"}), 2),
        ("single_leader", json!({"apply": "5ms"}), 1),
        ("mongodb_sharded", json!({"range": 4}), 1),
        ("redis_cluster", json!({"appendonly": "always"}), 1),
    ] {
        assert_eq!(
            [0.0, 0.5, 1.0].map(|share| warned(share, store, &params)),
            [without_writes, 0, 3],
            "{params}"
        );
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
    let notes: Vec<_> = log
        .iter()
        .filter(|entry| {
            entry.kind == "notable" && entry.node.starts_with("db.") && entry.time > 1_000_000_000
        })
        .collect();
    assert!(!notes.is_empty());
    for note in notes {
        let has_text =
            |line: &&Value| line["text"].as_str().is_some_and(|text| text.contains(&note.sentence));
        assert!(
            lines.iter().filter(has_text).any(|line| line["node"] == note.node && line["time"] == note.time),
            "{note:?}"
        );
        assert!(
            lines.iter().filter(has_text).all(|line| line["kind"] == "note" || line["instance"] == "db"),
            "{note:?}"
        );
        // In the ShiViz log, the line after an event's description starts with its node.
        let mut line_pairs = shiviz.lines().zip(shiviz.lines().skip(1));
        let host = format!("{} {{", note.node);
        assert!(
            line_pairs.any(|(text, next)| text.contains(&note.sentence) && next.starts_with(&host)),
            "{note:?}"
        );
    }
    assert!(lines.is_sorted_by_key(|line| line["time"].as_u64()));
}
