//! The directives of load balancers and cache proxies are accepted if they are modeled, and named as such if not.

use netsplit_lab::batch::sweep::with_settings;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::figure::Setting;
use netsplit_lab::scenario::{Problem, Scenario, json as config, validate};
use netsplit_protocols::registry;
use netsplit_protocols::systems::DIRECTIVES;
use serde_json::{Value, json};

fn document(algorithm: &str, params: &Value) -> Value {
    json!({"system": {"algorithm": algorithm, "params": params}})
}

fn read(document: Value) -> Scenario {
    validate(document.clone(), catalog()).unwrap_or_else(|problems| panic!("{document}: {problems}"))
}

fn only_problem(document: Value) -> Problem {
    let Err(mut problems) = validate(document.clone(), catalog()) else { panic!("{document} is accepted") };
    assert_eq!(problems.list.len(), 1, "{document}: {problems}");
    problems.list.remove(0)
}

fn changed(scenario: &Scenario, settings: &Value) -> Scenario {
    let settings = settings.as_object().expect("an object").clone();
    with_settings(scenario, settings).unwrap_or_else(|problems| panic!("{problems}"))
}

/// Each line has written settings, and the algorithm and parameters that they stand for.
const BALANCER_SETTINGS: &str = r#"
[{"ip_hash": true}, "source_hash", {"hash_on": "client"}]
[{"least_conn": true}, "least_connections", {"ranking": "nginx"}]
[{"least_time": "header"}, "least_response_time", {}]
[{"random": true}, "weighted_random", {}]
[{"random": "two least_conn;"}, "two_choices", {"choices": 2}]
[{"hash": "$request_uri consistent"}, "bounded_hash", {"hash_on": "key", "load_bound": 0}]
[{"hash $cookie_jsessionid": true}, "source_hash", {"hash_on": "client"}]
[{"sticky": "cookie srv_id expires=1h"}, "round_robin", {"sticky": "client"}]
[{"queue": "100 timeout=70"}, "round_robin", {"queue_max": 100, "queue_timeout": "70s"}]
[{"health_check": "interval=10 fails=3"}, "round_robin", {"check_interval": "10s", "check_fall": 3, "check_rise": 1, "check_kind": "shallow"}]
[{"balance": "source"}, "source_hash", {"hash_on": "client"}]
[{"balance source": true}, "source_hash", {"hash_on": "client"}]
[{"balance": "leastconn"}, "least_connections", {"ranking": "haproxy"}]
[{"balance": "random(3)"}, "two_choices", {"choices": 3}]
[{"hash-balance-factor": 150, "hash-type": "consistent", "balance": "uri"}, "bounded_hash", {"hash_on": "key", "load_bound": 150}]
[{"hash-type": "consistent", "balance": "source"}, "bounded_hash", {"hash_on": "client", "load_bound": 0}]
[{"option redispatch": 1}, "round_robin", {"retry_elsewhere": true, "redispatch_every": 1}]
[{"option": "redispatch", "timeout": "connect 500"}, "round_robin", {"retry_elsewhere": true, "connect_timeout": "500ms"}]
[{"check": true, "inter": 500, "option httpchk": "GET /health"}, "round_robin", {"check_interval": "500ms", "check_kind": "shallow"}]
[{"check": false, "option httpchk": false}, "round_robin", {"check_interval": "0s", "check_kind": "tcp"}]
[{"lb_policy": "LEAST_REQUEST"}, "least_connections", {"ranking": "envoy"}]
[{"lb_policy": "least_request", "least_request_lb_config": {"choice_count": 3}}, "two_choices", {"choices": 3}]
[{"lb_policy": "MAGLEV", "table_size": 251, "hash_policy": [{"connection_properties": {"source_ip": true}}]}, "maglev", {"table_size": "251", "hash_on": "client"}]
[{"lb_policy": "RING_HASH", "hash_balance_factor": 150}, "bounded_hash", {"load_bound": 150}]
[{"circuit_breakers": {"thresholds": [{"priority": "DEFAULT", "max_requests": 9, "retry_budget": {"budget_percent": {"value": 25}}}]}}, "round_robin", {"max_open": 9, "retry_budget": 25, "retry_open": 3}]
[{"outlier_detection": {"interval": "0.5s", "enforcing_success_rate": 0}}, "round_robin", {"outlier_interval": "500ms", "outlier_errors": 5, "outlier_success": 0}]
[{"health_checks": [{"interval": "1s", "timeout": "0.25s", "http_health_check": {"path": "/"}}]}, "round_robin", {"check_interval": "1s", "check_timeout": "0.25s", "check_kind": "shallow"}]
[{"retry_policy.retry_back_off.base_interval": "0.1s"}, "round_robin", {"retry_backoff": "50ms"}]
[{"retry_on": "connect-failure, 503", "retry_refused": false}, "round_robin", {"retry_on": "error", "retries": 1, "retry_refused": false, "retry_connect_timeout": true, "retry_reset": false, "retry_response_timeout": false}]
"#;
const CACHE_SETTINGS: &str = r#"
[{"distribution": "modula", "timeout": 250}, "cache_servers", {"placement": "modulo", "silence": "250ms"}]
[{"distribution": "ketama"}, "cache_servers", {"placement": "ring", "virtual_nodes": 160}]
"#;

#[test]
fn directives_stand_for_an_algorithm_and_parameters() {
    for (initial, table) in [("round_robin", BALANCER_SETTINGS), ("cache_servers", CACHE_SETTINGS)] {
        for line in table.trim().lines() {
            let (written, algorithm, params): (Value, String, Value) =
                serde_json::from_str(line).expect(line);
            let expected = read(document(&algorithm, &params));
            assert_eq!(read(document(initial, &written)), expected, "{written}");
            assert_eq!(changed(&read(document(initial, &json!({}))), &written), expected, "--set {written}");
        }
    }
}

/// Spells out every line that a pattern allows, with `value` for a placeholder.
fn lines_of(pattern: &str, value: &dyn Fn(&str) -> String) -> Vec<String> {
    let extended = |lines: Vec<String>, separator: &str, choices: &str| -> Vec<String> {
        lines
            .iter()
            .flat_map(|line| choices.split('|').map(move |it| format!("{line}{separator}{it}")))
            .collect()
    };
    let mut words = pattern.split(' ').filter(|word| *word != "...");
    let mut lines = vec![String::new()];
    for (index, segment) in words.next().expect("a name").split('.').enumerate() {
        lines = extended(lines, if index == 0 { "" } else { "." }, segment);
    }
    for word in words {
        let choices = if word.starts_with('{') { value(word) } else { word.replace('*', "7") };
        lines = extended(lines, " ", &choices);
    }
    lines
}

fn sample_value(placeholder: &str) -> String {
    let is_duration =
        ["time", "interval", "window", "backoff", "silence"].iter().any(|it| placeholder.contains(it));
    match placeholder {
        "{retry_on...}" => "5xx",
        "{table_size}" => "251",
        _ if is_duration => "3s",
        _ => "7",
    }
    .to_owned()
}

/// Returns a line as a setting, with its last word as the value.
fn setting(line: &str) -> Value {
    let (name, value) =
        line.rsplit_once(' ').map_or((line, json!(true)), |(name, value)| (name, json!(value)));
    json!({name: value})
}

fn entries(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

#[test]
fn every_listed_directive_is_accepted_or_said_to_be_unmodeled() {
    for file in DIRECTIVES {
        let first = registry::index().find(|entry| entry.folder() == file.folder).expect("a system").id;
        for product in entries(&config::parse(file.text).expect("JSON")) {
            for rule in entries(&product["rules"]) {
                let initial = rule["only_with"][0].as_str().unwrap_or(first);
                for line in lines_of(rule["line"].as_str().expect("a pattern"), &sample_value) {
                    let system = read(document(initial, &setting(&line))).system;
                    assert_eq!(system.algorithm, rule["algorithm"].as_str().unwrap_or(initial), "{line}");
                    let values =
                        ["sets", "defaults"].iter().filter_map(|field| rule[field].as_object()).flatten();
                    for (id, value) in values {
                        assert_eq!(system.params.get(id), Some(value), "{line}: {id}");
                    }
                }
            }
            for pattern in entries(&product["unmodeled"]) {
                for line in lines_of(pattern.as_str().expect("a pattern"), &sample_value) {
                    // Some arguments are modeled only if nothing follows them.
                    let problem = only_problem(document(first, &json!({format!("{line} x"): true})));
                    assert!(problem.to_string().contains("netsplit does not model it"), "{line}: {problem}");
                }
            }
        }
    }
}

#[test]
fn a_directive_that_cannot_be_used_is_explained_where_it_was_written() {
    for (params, expected) in [
        (
            json!({"keepalive": 32}),
            r#"keepalive: "keepalive" exists in NGINX, but netsplit does not model it"#,
        ),
        (json!({"balance": "first"}), r#"balance: "balance first" exists in HAProxy, but"#),
        (json!({"maxqueue": 5}), r#"the closest setting is "queue_max""#),
        (json!({"hash-preserve-affinity": "maxqueue"}), "exists in HAProxy"),
        (
            json!({"outlier_detection": {"max_ejection_time": "9s"}}),
            "params.outlier_detection.max_ejection_time: ",
        ),
        (json!({"health_checks": [{"interval": "soon"}]}), "params.health_checks[0].interval: "),
        (json!({"interval": "1s"}), "health_checks.interval"),
        (json!({"balance": "leastcon"}), r#"did you mean "leastconn""#),
        (json!({"lb_polcy": "MAGLEV"}), r#"did you mean "lb_policy""#),
        (json!({"retry_on": "5xx,conect-failure"}), r#"did you mean "connect-failure""#),
        (json!({"ip_hash": false}), "expected: true"),
        (json!({"ip_hash": true, "least_conn": true}), r#""algorithm" is already set by"#),
        (json!({"ip_hash": true, "hash_on": "key"}), "a different value"),
        (json!({"hash-type": "consistent"}), r#"does not apply to the algorithm "round_robin""#),
    ] {
        let problem = only_problem(document("round_robin", &params)).to_string();
        assert!(problem.contains(expected), "{problem}");
    }
    for (params, unwanted) in [
        (json!({"balance": "hdr(host)"}), "hdr,"),
        (json!({"timeout client": "30s"}), "{"),
        (json!({"outlier_detection": {"consecutive_gateway_failure": 3}}), "…"),
    ] {
        let problem = only_problem(document("round_robin", &params)).to_string();
        assert!(problem.contains("does not model it") && !problem.contains(unwanted), "{problem}");
    }
    let problem = only_problem(document("cache_servers", &json!({"redis_auth": "hunter2"}))).to_string();
    assert!(problem.contains("exists in twemproxy") && !problem.contains("hunter2"), "{problem}");
    let per_node = json!({"system": {"algorithm": "nginx", "overrides": {"b1": {"ip_hash": true}}}});
    assert_eq!(only_problem(per_node).path, "system.overrides.b1");
}

#[test]
fn another_algorithm_keeps_the_products_preset() {
    let expected = read(json!({"system": "source_hash", "preset": "haproxy"})).system.params;
    let mut params = read(document("haproxy", &json!({"balance": "source"}))).system.params;
    assert_eq!(params.remove("hash_on"), Some(json!("client")));
    assert_eq!(params, expected);
}

#[test]
fn a_changed_setting_builds_on_the_scenario() {
    let scenario = read(document("haproxy", &json!({"balance": "uri", "retries": 2})));
    let consistent = changed(&scenario, &json!({"hash-type": "consistent", "retry_on": "5xx"}));
    let system = &consistent.system;
    assert_eq!(
        json!([system.algorithm, system.params["hash_on"], system.params["retries"]]),
        json!(["bounded_hash", "key", 2])
    );

    let control = Setting::find("balance", &consistent, catalog());
    let by_control = control.apply(&consistent, &json!("leastconn"), catalog()).expect("a valid control");
    assert_eq!(by_control.system.algorithm, "least_connections");
    assert_eq!(by_control, changed(&consistent, &json!({"balance": "leastconn"})));
}

#[test]
fn a_comparison_and_a_replay_can_choose_the_algorithm() {
    let moments = json!([{"at": "1s", "label": "Start", "text": "Requests arrive."}]);
    let story = |change: Value| {
        let mut replay = change.clone();
        replay["moments"] = moments.clone();
        (replay["headline"], replay["cause"]) = (json!("Done again"), json!("The run ended."));
        let ending = json!({"headline": "Done", "cause": "The run ended.", "replay": replay});
        read(json!({"system": "nginx", "compare": change, "moments": moments, "ending": ending}))
    };
    assert_eq!(
        story(json!({"params": {"ip_hash": true}})),
        story(json!({"algorithm": "source_hash", "params": {"hash_on": "client"}}))
    );
}

#[test]
fn a_designs_balancer_takes_directives_in_its_parameters_and_in_overrides() {
    let design = |system: &str, preset: Option<&str>, params: Value| {
        let mut balancer = json!({"name": "lb", "system": system, "params": params, "calls": "app"});
        if let Some(preset) = preset {
            balancer["preset"] = json!(preset);
        }
        read(
            json!({"systems": [{"name": "users", "system": "users", "calls": "lb"}, balancer, {"name": "app", "system": "service"}]}),
        )
    };
    let ring = design("envoy", None, json!({"lb_policy": "RING_HASH"}));
    assert_eq!(ring, design("bounded_hash", Some("envoy"), json!({"load_bound": 0})));

    let overridden = changed(&ring, &json!({"lb.lb_policy": "RANDOM", "lb.retry_on": "refused-stream"}));
    assert_eq!(
        overridden.design(),
        design("random", Some("envoy"), json!({"retry_on": "refused-stream"})).design()
    );
    let unmodeled = json!({"lb.dns_refresh_rate": "5s"}).as_object().expect("an object").clone();
    let problems = with_settings(&ring, unmodeled).expect_err("not modeled").to_string();
    assert!(
        problems.contains("params.dns_refresh_rate") && problems.contains("exists in Envoy"),
        "{problems}"
    );
}
