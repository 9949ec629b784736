//! Exports runs as OTLP and imports them again, and tests the marks on guessed values.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use netsplit_lab::batch::trace_import::{Answers, Import, MAX_BYTES, Model, Reader, Report};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::design::design_report;
use netsplit_lab::present::export::otlp;
use netsplit_lab::scenario::design::{Mark, Step, StepKind};
use netsplit_lab::scenario::{self, ParamKind, link};
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::design::design;

static SHOP: LazyLock<Model> = LazyLock::new(|| {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 50, "keys": 50}, "calls": "lb",
            "mix": {"GET /item": 3, "POST /order": 1}},
        {"name": "lb", "system": "haproxy", "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 2, "params": {"workers": 50}, "endpoints": [
            {"name": "GET /item", "work": "5ms", "steps": [
                {"do": "look_aside", "to": "cache"},
                {"do": "read", "to": "db", "when": "miss", "query_time": "4ms"},
                {"do": "parallel", "steps": [{"do": "call", "to": "price"}, {"do": "call", "to": "stock"}]},
            ]},
            {"name": "POST /order", "work": "9ms", "steps": [
                {"do": "call", "to": "price", "repeat": 3},
                {"do": "write", "to": "db", "query_time": "8ms"},
                {"do": "publish", "to": "events"},
            ]},
        ]},
        {"name": "price", "system": "service", "params": {"workers": 50, "work": "10ms"}},
        {"name": "stock", "system": "service", "params": {"workers": 50, "work": "20ms"}},
        {"name": "mail", "system": "service", "params": {"work": "3ms"}, "steps": [{"do": "consume", "to": "events"}]},
        {"name": "cache", "system": "cache"},
        {"name": "db", "system": "postgresql", "nodes": 1, "params": {"cores": 8}},
        {"name": "events", "system": "kafka"},
    ]);
    read(&export(&design("8s", systems, json!([]))))
});

fn export(document: &Value) -> String {
    let mut text = String::new();
    otlp::write(&documents::run(document), 0, u32::MAX, &mut |piece| text.push_str(piece));
    text
}

fn read(text: &str) -> Model {
    let mut reader = Reader::new(MAX_BYTES);
    reader.push(text.as_bytes()).unwrap();
    reader.finish().unwrap()
}

fn start(answers: Value) -> Import {
    Import::start(&SHOP, &serde_json::from_value(answers).unwrap()).unwrap()
}

fn outline(steps: &[Step]) -> String {
    let describe = |step: &Step| {
        let mut members = step.steps.clone();
        if step.kind == StepKind::Parallel {
            members.sort_by_key(|branch| branch.to.clone());
        }
        let object = if step.kind.is_group() { format!("[{}]", outline(&members)) } else { step.to.clone() };
        let params =
            ["when", "repeat", "probability"].into_iter().filter_map(|id| Some((id, step.params.get(id)?)));
        params
            .fold(format!("{} {object}", step.kind.id()), |text, (id, value)| format!("{text} {id}={value}"))
    };
    steps.iter().map(describe).collect::<Vec<_>>().join(", ").replace('"', "")
}

#[test]
fn a_round_trip_recovers_the_design() {
    let report = start(json!({})).report().clone();
    assert!(report.skipped.is_empty(), "{:?}", report.skipped);
    let design = report.scenario.design().unwrap();
    let part = |name| design.part(name).unwrap();
    let [item, order] = &part("shop").endpoints[..] else { panic!("{design:?}") };
    assert_eq!([&item.name, &order.name], ["GET /item", "POST /order"]);
    assert_eq!(
        outline(&item.steps),
        "look_aside memcached, read postgresql when=miss, parallel [call price, call stock]"
    );
    assert_eq!(outline(&order.steps), "call price repeat=3, write postgresql, publish kafka");
    assert_eq!(outline(&part("mail").steps), "consume kafka");
    assert_eq!(part("shop").nodes, Some(2));
    assert_eq!(part("stock").endpoints[0].params["work"], "20ms");
    // With a database, at most 1 ms of the 2 ms round trip counts as network, and the rest as the caller's work.
    assert_eq!(scenario::to_value(&report.scenario.network.latency), "500us");
    assert_eq!(item.params["work"], "6ms");
    let users = part("users");
    assert!((2.3..3.9).contains(&(users.weight_of(&item.name) / users.weight_of(&order.name))));
    assert!((43.0..57.0).contains(&users.params["rate"].as_f64().unwrap()));
}

#[test]
fn a_round_trip_keeps_an_endpoint_that_is_no_route() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 10}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "endpoints": [{"name": "Haggle a bit", "work": "5ms"}]},
    ]);
    let import = read(&export(&design("2s", systems, json!([])))).import(&Answers::new()).unwrap();
    assert_eq!(import.endpoints[0].name.as_deref(), Some("Haggle a bit"));
}

#[test]
fn added_parts_have_titles_and_notes_use_titles() {
    let model = read(
        r#"[{"traceId": "a", "id": "1", "kind": "SERVER", "timestamp": 1000, "duration": 5000,
            "localEndpoint": {"serviceName": "My Shop"}}]"#,
    );
    let import =
        Import::start(&model, &serde_json::from_value(json!({"my-shop.nodes": 2})).unwrap()).unwrap();
    let report = import.report();
    let design = report.scenario.design().unwrap();
    assert_eq!(["users", "lb"].map(|name| design.part(name).unwrap().label()), ["Users", "HAProxy"]);
    let note = report.assumptions.iter().find(|note| note.id == "balancer").unwrap();
    assert!(note.parts == ["my-shop"] && note.text.ends_with("instances of My Shop."), "{note:?}");
    assert!(report.caveats[0].text.contains("My Shop"), "{:?}", report.caveats);
}

#[test]
fn the_comparison_covers_consumers_and_excludes_the_network() {
    let mut import = start(json!({"users.rate": 2, "memcached.ttl": "1ms"}));
    while !import.advance() {}
    let report = import.report();
    for (part, work) in [("stock", 20.0), ("mail", 3.0)] {
        let row = report.endpoints.iter().find(|row| row.part == part).unwrap();
        assert!((row.simulated.unwrap().p50_ms - work).abs() < 0.01, "{row:?}");
        assert_eq!(row.differences().unwrap()[0], 0);
    }
    // With this TTL, every lookup misses.
    let detail = &report.verdict.as_ref().unwrap().detail;
    assert!(detail.contains("GET /item") && detail.contains("different request rate"), "{detail}");
    assert_eq!(report.scenario.imported.as_ref().unwrap().endpoints, Some(5));
    assert_eq!(serde_json::from_value::<Report>(json!(report)).unwrap(), *report);
}

#[test]
fn questions_accept_only_values_that_the_catalog_accepts() {
    let import = SHOP.import(&Answers::new()).unwrap();
    let params = import.scenario.design().unwrap().params(catalog().designs().unwrap());
    for question in import.questions.iter().filter(|question| !question.names.is_empty()) {
        let range = match params.iter().find(|param| param.id == question.names[0]).unwrap().kind {
            ParamKind::Int { min, max } => min as f64..=max as f64,
            ParamKind::Real { min, max } => min..=max,
            ParamKind::Duration { min, max } => min.as_secs_f64()..=max.as_secs_f64(),
            _ => panic!("{question:?}"),
        };
        assert!(
            range.contains(question.range.start()) && range.contains(question.range.end()),
            "{question:?}: {range:?}"
        );
    }
}

#[test]
fn a_guess_stays_marked_until_it_is_replaced() {
    let mut scenario = start(json!({"price.workers": 9, "sampling": 2})).report().scenario.clone();
    for key in ["shop.workers", "shop.GET /item.1.retries"] {
        assert!(scenario.design().unwrap().marked(Mark::Guessed).contains(&key.to_owned()));
        scenario.system.params.insert(key.to_owned(), 2.into());
    }
    scenario.set_design(&scenario.design().unwrap());
    let shared = link::extract_json(&link::encode(&scenario)).unwrap().unwrap();
    let experiment = documents::open(&serde_json::from_str(&shared).unwrap());
    let design = experiment.document().design().unwrap();
    let shop = design.part("shop").unwrap();
    assert_eq!(
        ["workers", "cpu", "nodes"].map(|id| shop.marks.get(id)),
        [None, Some(Mark::Guessed), Some(Mark::Measured)]
    );
    assert_eq!(shop.endpoints[0].marks.measured, ["work"]);
    assert_eq!(shop.endpoints[0].steps[0].marks.guessed, ["timeout"]);
    assert_eq!(experiment.document().imported.as_ref().unwrap().sampling, Some(2.0));
    let assumptions = design_report(&experiment).unwrap().assumptions.concat();
    assert!(assumptions.contains("stock.workers") && !assumptions.contains("price.workers"), "{assumptions}");
}

#[test]
fn wrong_marks_and_ambiguous_endpoints_are_rejected() {
    for (endpoints, path) in [
        (json!([{"name": "GET /v1.1"}, {"name": "GET /v1.json"}, {"name": "GET /v1"}]), "[2].name"),
        (json!([{"name": "a"}, {"name": "a.2.1"}]), "[1].name"),
        (json!([{"name": "a", "guessed": ["workers"]}]), "[0].guessed[0]"),
        (json!([{"name": "a", "guessed": ["work"], "measured": ["work"]}]), "[0].measured[0]"),
    ] {
        let document =
            design("1s", json!([{"name": "shop", "system": "service", "endpoints": endpoints}]), json!([]));
        let problems = scenario::validate(document, catalog()).unwrap_err().list;
        let paths: Vec<String> = problems.into_iter().map(|problem| problem.path).collect();
        assert_eq!(paths, [format!("systems[0].endpoints{path}")]);
    }
}

#[test]
fn an_export_has_valid_ids_and_marks_its_errors() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20}, "calls": "shop"},
        {"name": "shop", "system": "service", "endpoints": [
            {"name": "GET /\"a\"", "steps": [{"do": "call", "to": "bank", "timeout": "5ms", "retries": 1}]},
        ]},
        {"name": "bank", "system": "api", "params": {"work": "50ms"}},
    ]);
    let text = export(&design("2s", systems, json!([])));
    let document: Value = serde_json::from_str(&text).unwrap();
    let batches = document["resourceSpans"].as_array().unwrap().iter();
    let spans: Vec<&Value> =
        batches.flat_map(|batch| batch["scopeSpans"][0]["spans"].as_array().unwrap()).collect();
    let id =
        |span: &Value, field: &str| [&span["traceId"], &span[field]].map(|id| id.as_str().unwrap()).concat();
    let ids: BTreeSet<String> = spans.iter().map(|span| id(span, "spanId")).collect();
    assert_eq!(ids.len(), 3 * read(&text).summary().traces);
    assert!(ids.iter().all(|id| id.len() == 48 && id.bytes().all(|byte| byte.is_ascii_hexdigit())));
    for span in spans {
        assert_eq!(span["kind"], if ids.contains(&id(span, "parentSpanId")) { 3 } else { 2 });
        assert_eq!(span["status"]["code"], 2);
    }
}

#[test]
fn a_run_with_fewer_calls_than_the_traces_does_not_ask_for_more_traces() {
    let span = |number: u64| {
        json!({"traceId": number.to_string(), "id": "1", "kind": "SERVER", "timestamp": number * 200_000_000,
            "duration": number * 1000, "localEndpoint": {"serviceName": "shop"}})
    };
    let model = read(&(1..50).map(span).collect::<Value>().to_string());
    let mut import = Import::start(&model, &Answers::new()).unwrap();
    while !import.advance() {}
    let detail = &import.report().verdict.as_ref().unwrap().detail;
    assert!(detail.contains("enter the sampling"), "{detail}");
}

#[test]
fn an_export_follows_the_conventions_for_http_and_databases() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [{"do": "read", "to": "db"}, {"do": "call", "to": "tax"}]},
        {"name": "tax", "system": "service", "nodes": 1, "params": {"rate_limit": 1, "burst": 1},
            "endpoints": [{"name": "GET /rate"}]},
        {"name": "db", "system": "dynamodb"},
    ]);
    let document: Value = serde_json::from_str(&export(&design("2s", systems, json!([])))).unwrap();
    let describe = |span: &Value| {
        let keys = ["db.system.name", "db.system", "url.full", "url.path", "http.response.status_code"];
        let attributes = span["attributes"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|it| keys.iter().any(|key| it["key"] == *key));
        let values: Vec<&str> =
            attributes.filter_map(|it| it["value"].as_object()?.values().next()?.as_str()).collect();
        format!("{}: {}", values.join(" "), span["status"]["code"])
    };
    let batches = document["resourceSpans"].as_array().unwrap().iter();
    let spans: BTreeSet<String> =
        batches.flat_map(|batch| batch["scopeSpans"][0]["spans"].as_array().unwrap()).map(describe).collect();
    for expected in ["/rate 429: 0", "http://tax/rate 429: 2", "aws.dynamodb dynamodb: 0"] {
        assert!(spans.contains(expected), "{expected}: {spans:?}");
    }
}
