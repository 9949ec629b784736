//! Behavior that a design shares with the real products: TCP after a reboot, group commit and delivery limits.

use netsplit_testkit::documents::run;
use netsplit_testkit::results::{assert_no_broken_promise, errors, metric};
use serde_json::{Value, json};

use crate::design::{design, totals};

/// Returns how many orders are charged twice if one of two instances has this fault, and users retry at the other.
fn double_charges(fault: &Value) -> u64 {
    let users = json!({"rate": 10, "write_share": 1, "timeout": "1s", "retries": 1});
    let systems = json!([
        {"name": "users", "system": "users", "params": users, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"work": "1us"}, "steps": [{"do": "call", "to": "bank"}]},
        {"name": "bank", "system": "api", "params": {"work": "1us"}},
    ]);
    metric(&run(&design("15s", systems, json!([fault]))), "charged_twice") as u64
}

#[test]
fn abandoned_requests_arrive_after_a_partition_but_not_after_a_power_cut() {
    for at in ["0s", "2s"] {
        let power_cut = json!({"at": at, "for": "8s", "kind": "crash", "node": "shop.n1", "host": true});
        assert_eq!(double_charges(&power_cut), 0, "{at}");
    }
    assert!(double_charges(&json!({"at": "2s", "for": "8s", "kind": "partition", "node": "shop.n1"})) > 10);
}

#[test]
fn a_database_commits_more_writes_than_its_disk_can_sync() {
    // The disks manage 100 syncs a second. With synchronous replication, the standbys have to keep up too.
    for (system, replication) in [("postgresql", "synchronous"), ("mysql", "asynchronous")] {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 500, "write_share": 1}, "calls": "api"},
            {"name": "api", "system": "service", "params": {"workers": 50}, "steps": [{"do": "write", "to": "db"}]},
            {"name": "db", "system": system, "params": {"sync": "10ms", "replication": replication}},
        ]);
        let experiment = run(&design("2s", systems, json!([])));
        assert_eq!(errors(&experiment), 0, "{system}");
        assert!(totals(&experiment, "db").succeeded > 900, "{system}");
    }
}

#[test]
fn a_message_that_its_service_cannot_process_is_dead_lettered_at_the_delivery_limit() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1}, "calls": "api"},
        {"name": "api", "system": "service", "steps": [{"do": "publish", "to": "jobs"}]},
        {"name": "jobs", "system": "rabbitmq", "params": {"delivery_limit": 3, "letters": "at_least_once"}},
        {"name": "worker", "system": "service", "steps": [{"do": "consume", "to": "jobs"}, {"do": "call", "to": "mail"}]},
        {"name": "mail", "system": "api", "params": {"effect": "none", "work": "1ms", "decline_share": 0.1}},
    ]);
    let last_order = json!([{"at": "4s", "kind": "crash", "node": "api"}]);
    let experiment = run(&design("6s", systems, last_order));
    experiment.advance_part("jobs", u64::MAX);
    let queue = experiment.part("jobs").expect("a member");
    assert_no_broken_promise(&queue);
    let dead_letters = metric(&queue, "dead") as u64;
    assert!(dead_letters > 0);
    assert_eq!(totals(&experiment, "worker").failed, 4 * dead_letters);
}
