use crate::support::*;
use netsplit_traces::{Caveat, Repair, Skip};
use serde_json::{Value, json};

#[test]
fn broken_traces_are_skipped_but_still_count_as_traffic() {
    let model = traces(100, |trace| {
        trace.call(0, "stock", 10..30);
        match trace.number {
            10..20 => drop(trace.spans.remove(1)),
            20..25 => trace.spans[0]["duration"] = Value::Null,
            25 => trace.spans[1]["parentId"] = "3".into(),
            _ => {}
        }
    });
    assert_eq!(
        model.summary().skipped,
        [(Skip::MissingParent, 10), (Skip::MissingTime, 5), (Skip::TooDeep, 1)].into()
    );
    assert_eq!(outline(&model, "shop"), "call stock");
    assert!((part(&model, "users").params["rate"].as_f64().unwrap() - 5.0).abs() < 0.05);
}

#[test]
fn every_root_span_counts_and_an_endpoint_with_only_broken_traces_survives() {
    for kind in ["SERVER", "INTERNAL"] {
        let model = traces(100, |trace| {
            let server = trace.span(Some(0), "SERVER", "stock", 10..30);
            trace.spans[0]["kind"] = kind.into();
            if trace.number >= 50 {
                trace.spans[server]["parentId"] = "ff".into();
            }
            if trace.number >= 80 {
                trace.spans[0]["name"] = "GET /new".into();
            }
        });
        let users = part(&model, "users");
        assert_eq!(users.params["rate"], 5);
        assert_eq!(json!(["GET /", "GET /new"].map(|name| users.weight_of(name))), json!([80.0, 20.0]));
        assert!((guessed(&model).parts[0].rate - 5.0).abs() < 0.01);
        assert_eq!(outline(&model, "shop"), "call stock");
        assert_eq!(part(&model, "shop").endpoints[1].params["work"], "100ms");
        assert_eq!(model.summary().skipped, [(Skip::MissingParent, 30)].into());
        assert_eq!(model.summary().repaired, [(Repair::PartialTrace, 20)].into());
    }
}

#[test]
fn an_untraced_proxy_shared_ids_and_a_skewed_clock_change_nothing() {
    let build = |is_messy: bool| {
        traces(10, |trace| {
            let skew = if is_messy { -5000 } else { 0 };
            let client = trace.child(0, "CLIENT", 10..50, Value::Null);
            let server = trace.span(Some(client), "SERVER", "stock", skew + 11..skew + 49);
            trace.call(server, "tax", skew + 20..skew + 30);
            if is_messy {
                trace.spans[0]["parentId"] = "ff".into();
                trace.spans[server]["id"] = "2".into();
                trace.spans[server]["parentId"] = "1".into();
                trace.spans[server + 1]["parentId"] = "2".into();
            }
        })
    };
    assert_eq!(guessed(&build(true)), guessed(&build(false)));
    assert_eq!(
        build(true).summary().repaired,
        [Repair::SharedId, Repair::UntracedCaller, Repair::ClockSkew].map(|repair| (repair, 10)).into()
    );
}

#[test]
fn a_refused_connection_and_its_retry_are_one_step() {
    let model = traces(1, |trace| {
        trace.child(0, "CLIENT", 0..5, json!({"server.address": "stock", "error": "refused"}));
        trace.call(0, "stock", 10..30);
        trace.child(
            0,
            "CLIENT",
            40..50,
            json!({"peer.service": "ads.example.org", "http.status_code": "503"}),
        );
    });
    assert_eq!(outline(&model, "shop"), "call stock, call api on_failure=continue");
    assert_eq!(part(&model, "shop").leaf_steps()[0].params["retries"], 1);
}

#[test]
fn a_cycle_is_split() {
    let model = traces(3, |trace| {
        let auth = trace.call(0, "auth", 10..90);
        trace.call(auth, "shop", 20..30);
    });
    assert_eq!([outline(&model, "shop"), outline(&model, "auth")], ["call auth", "call shop-2"]);
    assert!(has_caveat(&model, "shop-2", Caveat::SplitCycle));
}

#[test]
fn a_service_consumes_its_own_messages_in_the_same_trace_or_another() {
    for is_same_trace in [true, false] {
        let model = traces(3, |trace| {
            let topic = json!({"messaging.system": "kafka", "messaging.destination.name": "orders"});
            let producer = trace.child(0, "PRODUCER", 10..12, topic.clone());
            let consumer = trace.child(producer, "CONSUMER", 150..170, topic);
            if !is_same_trace {
                trace.spans[consumer]["traceId"] = format!("c{}", trace.number).into();
            }
        });
        assert_eq!([outline(&model, "shop"), outline(&model, "shop-2")], ["publish kafka", "consume kafka"]);
        assert_eq!(part(&model, "shop").endpoints[0].params["work"], "100ms");
        assert_eq!(part(&model, "shop-2").params["work"], "20ms");
        assert!(has_caveat(&model, "shop-2", Caveat::SplitConsumer));
        assert_eq!(model.summary().repaired, [].into());
    }
}

#[test]
fn a_client_span_is_classified_by_its_attributes() {
    for (tags, expected) in [
        (json!({"peer.service": "redistribution"}), "call redistribution"),
        (json!({"peer.service": "redis-cart"}), "look_aside redis"),
        (json!({"messaging.system": "kafka", "messaging.operation.type": "send"}), "publish kafka"),
        (json!({"rpc.grpc.status_code": "5", "error": ""}), "call api"),
        (json!({"rpc.grpc.status_code": "14", "error": ""}), "call api on_failure=continue"),
    ] {
        let model = traces(1, |trace| {
            trace.child(0, "CLIENT", 10..20, tags.clone());
        });
        assert_eq!(outline(&model, "shop"), expected);
    }
}

#[test]
fn the_phases_of_a_call_are_not_calls() {
    let model = traces(1, |trace| {
        let client = trace.call(0, "stock", 10..30) - 1;
        trace.child(client, "CLIENT", 10..11, Value::Null);
    });
    assert_eq!(outline(&model, "shop"), "call stock");
}

#[test]
fn calls_that_only_failed_requests_make_are_reported() {
    for callers in [1, 2] {
        let model = traces(3, |trace| {
            trace.spans[0]["tags"] = json!({"error": trace.number == 0});
            if trace.number < callers {
                trace.call(0, "refunds", 10..30);
            }
        });
        assert_eq!(has_caveat(&model, "shop", Caveat::CallsInFailedRequests), callers == 1);
    }
}
