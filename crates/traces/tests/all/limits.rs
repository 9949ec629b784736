use crate::support::*;
use netsplit_scenario::limits;
use netsplit_traces::Caveat;
use serde_json::json;

/// Spells a number in letters, so that it does not look like an id.
fn word(number: i64) -> String {
    number.to_string().bytes().map(|digit| char::from(digit - b'0' + b'k')).collect()
}

#[test]
fn the_rarest_parts_are_omitted() {
    let model = traces(100, |trace| {
        trace.call(0, &word(trace.number.min(80)), 10..20);
    });
    assert_eq!((guessed(&model).parts.len(), model.summary().omitted_parts), (limits::PARTS - 2, 20));
    assert_eq!(part(&model, &word(80)).system, "service");
    assert!(has_caveat(&model, "shop", Caveat::OmittedCalls));
}

#[test]
fn endpoints_and_steps_stay_within_their_limits() {
    let model = traces(120, |trace| {
        trace.spans[0]["tags"] = json!({"rpc.method": word(trace.number / 2)});
        (0..4).for_each(|index| trace.query("mysql", &word(index), index * 10..index * 10 + 5));
    });
    let shop = part(&model, "shop");
    assert_eq!(shop.endpoints.len(), limits::ENDPOINTS);
    assert!(shop.step_tree().len() <= limits::SERVICE_STEPS);
    assert_eq!(shop.leaf_steps().iter().map(|step| step.repeats().0).sum::<u64>(), 4 * 50);
    assert_eq!(part(&model, "users").mix["*"], 22);
    assert!(has_caveat(&model, "shop", Caveat::MergedSteps));
}

#[test]
fn words_that_vary_like_ids_are_removed() {
    let model =
        traces(30, |trace| trace.spans[0]["name"] = format!("GET /users/{}/cart", word(trace.number)).into());
    assert_eq!(part(&model, "users").mix["GET /users/{id}/cart"], 30);
    assert!(has_caveat(&model, "shop", Caveat::GuessedIds));
}

#[test]
fn an_unnamed_service_loses_the_path_of_its_program() {
    let model = traces(2, |trace| {
        trace.call(0, "unknown_service:/home/ann/bin/node", 10..20);
    });
    assert_eq!(part(&model, "unknown_service-node").title, "unknown_service:node");
}

#[test]
fn an_endpoint_is_not_mistaken_for_a_step() {
    let model = traces(2, |trace| {
        trace.spans[0]["name"] = ["GET /v1", "GET /v1.1"][trace.number as usize].into();
        trace.call(0, "a", 10..20);
    });
    assert!(part(&model, "shop").leaf_steps().iter().all(|step| step.params.contains_key("timeout")));
}

#[test]
fn any_service_gets_a_valid_and_unique_name() {
    let model = traces(1, |trace| {
        for service in ["users", "leader", "商\u{202e}店", "<b>Shop", "SHOP"] {
            trace.call(0, service, 10..20);
        }
    });
    let names: Vec<String> =
        guessed(&model).scenario.design().unwrap().parts.into_iter().map(|part| part.name).collect();
    assert_eq!(names.len(), 7);
    for name in ["users-2", "users", "service-leader", "service", "b-shop", "shop-2"] {
        assert!(names.iter().any(|other| other == name), "{name}");
    }
    assert_eq!(part(&model, "service").title, "商店");
}

#[test]
fn routes_and_methods_keep_endpoints_apart() {
    let model = traces(44, |trace| {
        let route = format!("/api/{}", word(trace.number / 2));
        let method = ["GET", "POST"][trace.number as usize % 2];
        trace.spans[0]["tags"] = json!({"http.route": route, "http.method": method});
        trace.spans[0]["name"] = route.into();
    });
    let mix = part(&model, "users").mix;
    assert_eq!((mix.len(), &mix["POST /api/k"]), (44, &json!(1)));
}

#[test]
fn statements_that_differ_in_their_values_are_one_step() {
    let model = traces(30, |trace| {
        trace.query("mongodb", &json!({"find": "users", "name": word(trace.number)}).to_string(), 10..21);
    });
    assert_eq!(outline(&model, "shop"), "read mongodb query_time=10ms");
}
