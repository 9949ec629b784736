//! Checks that an action on a node is offered only on the kinds of node that can perform it.

use netsplit_lab::catalog::action_params::accepts_role;
use netsplit_lab::scenario::Scenario;
use netsplit_protocols::registry;
use netsplit_testkit::documents;
use serde_json::json;

#[test]
fn an_action_applies_to_one_kind_of_server() {
    for algorithm in registry::algorithms() {
        let scenario = Scenario::new(algorithm.pattern.id, algorithm.id);
        for action in algorithm.actions.iter().filter(|action| action.on_node) {
            let roles = algorithm.roles.iter().filter(|role| accepts_role(&scenario, action.id, role.id));
            let roles: Vec<_> = roles.map(|role| (role.id, role.client)).collect();
            // A shard's members and the config servers are both replica sets.
            let is_valid = matches!(roles[..], [(_, false)] | [("mongod", _), ("config", _)]);
            assert!(is_valid, "{} offers {} on {roles:?}", algorithm.id, action.id);
        }
    }
}

#[test]
fn an_action_on_another_kind_of_node_gets_a_warning() {
    for (algorithm, kind, right, wrong) in [
        ("hdfs", "failover", "nn2", "n1"),
        ("hdfs", "leave_safe_mode", "nn1", "jn1"),
        ("ceph", "mark_out", "n1", "mon1"),
        ("ceph", "rebuild_store", "mon1", "n1"),
        ("rabbitmq", "restart_broker", "n1", "k1"),
        ("cassandra", "repair", "n1", "c1"),
    ] {
        let actions = [right, wrong].map(|node| json!({"at": "1s", "kind": kind, "node": node}));
        let warnings = documents::open(&json!({"system": algorithm, "actions": actions}))
            .diagnostics()
            .document_warnings();
        assert_eq!(
            warnings,
            [format!("actions[1] has no effect, because {kind} does not apply to {wrong}.")]
        );
    }
}

#[test]
fn a_design_gets_that_warning_too() {
    let actions = ["db.n1", "db.m1"].map(|node| json!({"at": "1s", "kind": "resync", "node": node}));
    let document = json!({"actions": actions, "systems": [
        {"name": "users", "system": "users", "calls": "site"},
        {"name": "site", "system": "service", "steps": [{"do": "write", "to": "db"}]},
        {"name": "db", "system": "mongodb_sharded"},
    ]});
    let warnings = documents::open(&document).diagnostics().document_warnings();
    assert!(matches!(&warnings[..], [only] if only.contains("does not apply to db.m1")), "{warnings:?}");
}
