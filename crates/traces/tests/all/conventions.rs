//! OpenTelemetry's semantic conventions, in their current and former versions.

use crate::support::*;
use netsplit_scenario::design::Mark;
use netsplit_traces::{Caveat, Model, Repair};
use serde_json::{Value, json};

fn part_names(model: &Model) -> String {
    let parts = guessed(model).scenario.design().unwrap().parts;
    parts.into_iter().map(|part| part.name).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_message_is_published_and_consumed_once_whatever_its_spans() {
    let send = (Some(0), "PRODUCER", "send");
    let create = (Some(0), "PRODUCER", "create");
    // Each span has its parent, its kind and its operation. The first is span 1.
    let layouts: [&[(Option<usize>, &str, &str)]; 13] = [
        &[send, (None, "CLIENT", "receive")],
        &[send, (None, "CLIENT", "receive"), (Some(2), "CONSUMER", "process")],
        &[send, (None, "CONSUMER", "receive"), (Some(1), "CONSUMER", "process")],
        &[send, (Some(1), "CLIENT", "receive"), (Some(1), "CONSUMER", "deliver")],
        &[send, (None, "INTERNAL", ""), (Some(2), "CLIENT", "receive")],
        &[send, (None, "INTERNAL", ""), (Some(2), "CLIENT", "receive"), (Some(2), "CONSUMER", "process")],
        &[send, (Some(1), "CONSUMER", "process"), (Some(2), "CLIENT", "settle")],
        &[send, (Some(1), "CONSUMER", "process"), (None, "CLIENT", "settle")],
        &[send, (Some(1), "CONSUMER", "process"), (None, "INTERNAL", ""), (Some(3), "CLIENT", "settle")],
        &[create, (Some(0), "CLIENT", "send"), (Some(1), "CONSUMER", "process")],
        &[create, (Some(0), "PRODUCER", "publish"), (Some(2), "CONSUMER", "process")],
        &[create, (None, "CLIENT", "send"), (None, "CONSUMER", "process")],
        &[send, (Some(1), "PRODUCER", "create"), (Some(2), "CONSUMER", "process")],
    ];
    for key in ["messaging.operation.type", "messaging.operation", "messaging.operation.name"] {
        for layout in layouts {
            let model = traces(1, |trace| {
                for &(parent, kind, operation) in layout {
                    let service =
                        if ["create", "send", "publish"].contains(&operation) { "shop" } else { "mail" };
                    let index = trace.span(parent, kind, service, 10..20);
                    trace.spans[index]["traceId"] =
                        parent.map_or(json!(100 + index), |it| trace.spans[it]["traceId"].clone());
                    trace.spans[index]["tags"] = json!({"messaging.system": "kafka", key: operation});
                }
            });
            assert_eq!(part_names(&model), "users shop kafka mail", "{layout:?}");
            assert_eq!(
                [outline(&model, "shop"), outline(&model, "mail")],
                ["publish kafka", "consume kafka"],
                "{layout:?}"
            );
            assert!(guessed(&model).endpoints.iter().all(|endpoint| endpoint.calls == 1), "{layout:?}");
        }
    }
}

#[test]
fn a_verb_in_a_topic_is_not_the_operation() {
    for name in ["order.complete publish", "send order.process", "Producer.send"] {
        let model = traces(1, |trace| {
            let client = trace.child(0, "CLIENT", 10..20, json!({"messaging.system": "kafka"}));
            trace.spans[client]["name"] = json!(name);
        });
        assert_eq!(outline(&model, "shop"), "publish kafka", "{name}");
    }
}

#[test]
fn a_command_is_a_read_a_write_or_a_marked_guess() {
    for (system, operation, statement, expected) in [
        ("postgresql", "BATCH INSERT", "", "write"),
        ("postgresql", "BATCH", "SELECT 1; UPDATE t SET a = 1", "write"),
        ("postgresql", "WITH", "WITH a AS (DELETE FROM t) SELECT 1", "write"),
        ("postgresql", "", "WITH a AS (SELECT '; delete' FROM t FOR UPDATE) SELECT 1", "read"),
        ("postgresql", "BEGIN", "", "read"),
        ("postgresql", "", "BEGIN ISOLATION LEVEL SERIALIZABLE", "read"),
        ("mongodb", "find", r#"{"updated_at": "?"}"#, "read"),
        ("mongodb", "", r#"{"update": "orders"}"#, "write"),
        ("postgresql", "CALL", "CALL ship(1)", "read?"),
        ("cassandra", "", "BEGIN UNLOGGED BATCH INSERT INTO t", "write"),
        ("aws.dynamodb", "TransactWriteItems", "", "write"),
        ("aws.dynamodb", "Query", "", "read"),
        ("redis", "PIPELINE SET", "", ""),
        ("redis", "MULTI DEL", "", "invalidate"),
        ("redis", "ZREVRANGE", "", "look_aside"),
        ("redis", "EVALSHA", "", "look_aside?"),
    ] {
        let tags =
            json!({"db.system.name": system, "db.operation.name": operation, "db.query.text": statement});
        let model = traces(1, |trace| _ = trace.child(0, "CLIENT", 10..20, tags.clone()));
        let is_guess =
            part(&model, "shop").leaf_steps().iter().any(|it| it.marks.get("do") == Some(Mark::Guessed));
        assert_eq!(outline(&model, "shop").split(' ').next(), Some(expected.trim_end_matches('?')), "{tags}");
        assert_eq!(
            [is_guess, has_caveat(&model, "shop", Caveat::GuessedOperations)],
            [expected.ends_with('?'); 2],
            "{tags}"
        );
    }
}

#[test]
fn peers_are_told_apart_by_any_of_their_names() {
    for (tags, remote, expected) in [
        (json!({"service.peer.name": "@", "server.address": "proxy"}), Value::Null, "a b"),
        (json!({"rpc.service": "acme.@"}), Value::Null, "acme-a acme-b"),
        (json!({"rpc.method": "acme.@/Find"}), Value::Null, "acme-a acme-b"),
        (json!({"network.peer.address": "::@"}), Value::Null, "api api-2"),
        (json!({"sql.query": "select 1"}), json!({"serviceName": "@"}), "db db-2"),
        (json!({}), json!({"serviceName": "mysql", "ipv6": "::@"}), "mysql mysql-2"),
        (json!({"sql.query": "select 1"}), json!({"serviceName": "orders", "ipv6": "::@"}), "db"),
    ] {
        let model = traces(1, |trace| {
            for (name, time) in [("a", 10..20), ("b", 30..40)] {
                let named = |value: &Value| value.to_string().replace('@', name).parse::<Value>().unwrap();
                let client = trace.child(0, "CLIENT", time, named(&tags));
                trace.spans[client]["remoteEndpoint"] = named(&remote);
            }
        });
        assert_eq!(part_names(&model), format!("users shop {expected}"));
    }
}

#[test]
fn a_status_that_blames_the_request_is_an_answer() {
    for (status, expected) in [("NOT_FOUND", "call api"), ("UNAVAILABLE", "call api on_failure=continue")] {
        let tags = json!({"rpc.response.status_code": status, "error.type": status});
        let model = traces(1, |trace| _ = trace.child(0, "CLIENT", 10..20, tags.clone()));
        assert_eq!(outline(&model, "shop"), expected);
    }
}

#[test]
fn a_namespace_appears_only_in_a_name_that_needs_it() {
    let model = traces(1, |trace| {
        for (namespace, service) in [("eu", "tax"), ("us", "tax"), ("eu", "stock")] {
            let server = trace.call(0, service, 10..30);
            trace.spans[server]["tags"] = json!({"service.namespace": namespace});
        }
    });
    assert_eq!(part_names(&model), "users shop eu-tax us-tax stock");
}

#[test]
fn a_second_root_gets_a_note() {
    let model = traces(2, |trace| _ = trace.span(None, "SERVER", "billing", 10..20));
    assert_eq!(model.summary().repaired, [(Repair::SeveralRoots, 2)].into());
}
