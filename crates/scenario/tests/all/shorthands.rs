//! Documents that use shorthands parse to the same scenario as their canonical form.

use netsplit_scenario::catalogue::{PresetDecl, PresetValueDecl};
use netsplit_scenario::product::{AliasDecl, ProductDecl, ProductNames};
use netsplit_scenario::validate::catalogue_problems;
use netsplit_scenario::{Catalogue, Duration, ParamKind, Scenario, Target, json, read, schema};
use serde_json::{Value, json};

use crate::common;

/// Returns the common catalog, with Raft extended to model a fictional product called "acme".
fn catalogue() -> Catalogue {
    let mut catalogue = common::catalogue();
    let mut raft = catalogue.patterns[0].algorithms.remove(0);
    let value =
        |param: &str, value| PresetValueDecl { param: param.to_owned(), value, source: String::new() };
    let values = vec![value("heartbeat", json!("100ms")), value("prevote", json!(true))];
    raft.presets.push(PresetDecl {
        id: "acme_3".to_owned(),
        label: String::new(),
        summary: String::new(),
        values,
    });
    if let ParamKind::Choice { options } = &mut raft.params[4].kind {
        options.push(("1".to_owned(), "1".to_owned()));
    }
    let alias = |name: &str, param: &str, unit: &str, values: &[(&str, Value)]| AliasDecl {
        name: name.to_owned(),
        param: param.to_owned(),
        unit: unit.to_owned(),
        unlisted: None,
        nonzero: unit == "ms",
        values: values.iter().map(|(text, value)| ((*text).to_owned(), value.clone())).collect(),
    };
    let names = ProductNames {
        defaults: Vec::new(),
        products: vec![ProductDecl { name: "acme".to_owned(), preset: "acme_3".to_owned() }],
        aliases: vec![
            alias("heartbeat.ms", "heartbeat", "ms", &[]),
            alias("batch.size", "batch", "", &[]),
            alias("pre.vote", "prevote", "", &[]),
            alias("mode", "reads", "", &[("fast", json!("stale")), ("safe", json!("log"))]),
            alias("mode", "prevote", "", &[("safe", json!(true))]),
        ],
    };
    catalogue.patterns[0].algorithms.insert(0, raft.with_names(move || names.clone()));
    catalogue
}

fn scenario(text: &str) -> Scenario {
    read(text, &catalogue()).unwrap_or_else(|problems| panic!("{text}\n{problems}"))
}

fn error_text(text: &str) -> String {
    read(text, &catalogue()).expect_err(text).to_string()
}

/// Returns the canonical form of the given Raft parameters.
fn canonical_params(written: &str) -> Value {
    json!(scenario(&format!(r#"{{"system": {{"algorithm": "raft", "params": {written}}}}}"#)).system.params)
}

#[test]
fn comments_and_trailing_commas_are_ignored() {
    let parsed = scenario(
        "\u{feff}// see https://example.org, \"quoted\r\n/* zwölf\n */ {\"title\": \"a // b /* c */ \\\" ,}\", // d\n\
         \"topics\": [\"x\\\\\", /* e */ ], \"system\": \"raft\", /**/ } // end",
    );
    assert_eq!(parsed.title, "a // b /* c */ \" ,}");
    assert_eq!(parsed.topics, ["x\\"]);
    for text in ["[,]", "{,}", "[1,,]", "{\"a\":,}", "[1 / 2]", "[1] /*/", "[\"a\\"] {
        assert!(json::parse(text).is_err(), "{text}");
    }
}

#[test]
fn a_syntax_error_keeps_its_position_after_comments() {
    let text = "{\n  /* one\n  two */ \"topics\": [\"a\",], // three\n  /* four */ \"seed\" 5\n}";
    assert!(error_text(text).contains("at line 4, column 21: expected `:`"), "{}", error_text(text));
}

#[test]
fn errors_recognize_other_file_formats() {
    for (text, cause) in [
        ("# Kafka\nsystem: kafka\nduration: 5s", "looks like YAML"),
        ("---\nsystem:\n  algorithm: raft", "looks like YAML"),
        ("```json\n{\"system\": \"raft\"}\n```", "line 1 is a Markdown code fence"),
        ("Here it is:\n\n~~~\n{\"system\": \"raft\"}\n~~~", "line 3 is a Markdown code fence"),
        ("{\"system\": \"raft\" /* oops }", "line 1, column 19 is never closed"),
        ("{\n # Raft\n \"system\": \"raft\"}", "line 2, column 2 starts with #"),
        (" \n", "the document is empty"),
        ("{'system': 'raft'}", "straight double quotes"),
        ("{\"system\": “raft”}", "straight double quotes"),
    ] {
        assert!(error_text(text).contains(cause), "{text}: {}", error_text(text));
    }
}

#[test]
fn a_system_needs_only_its_name() {
    let canonical = r#"{"version":1,"system":{"algorithm":"round_robin","pattern":"load_balancing"}}"#;
    for text in [r#"{"system": "round_robin"}"#, r#"{"system": {"algorithm": "round_robin"}}"#] {
        assert_eq!(json::parse(&scenario(text).to_json()).unwrap(), json::parse(canonical).unwrap());
    }
    assert!(error_text(r#"{"system": "rafft"}"#).contains(r#"did you mean "raft"?"#));
    assert!(error_text(r#"{"system": "round"}"#).contains(r#"did you mean "round_robin"?"#));
    assert!(
        error_text(r#"{"system": {"pattern": "load_balancing", "algorithm": "raft"}}"#)
            .contains("unknown algorithm")
    );
}

#[test]
fn durations_may_have_several_units() {
    for (text, seconds) in
        [("1m30s", 90), ("1h 2m 3s", 3723), ("1.5m30s", 120), ("2min", 120), ("1d1s", 86_401)]
    {
        assert_eq!(text.parse(), Ok(Duration::from_secs(seconds)), "{text}");
    }
    for text in ["30s1m", "1s1s", "1m30", "1m s", "1m-3s", "5124095h35m"] {
        assert!(text.parse::<Duration>().is_err(), "{text}");
    }
    let written = scenario(
        r#"{"title": "1m30s", "seed": "1m30s", "duration": "1m30s",
            "system": {"algorithm": "raft", "params": {"fsync": {"kind": "exponential", "mean": "1s500ms"}}},
            "faults": [{"at": "1m5s", "kind": "spike", "by": "1s5ms"}, {"at": "1s", "kind": "hot_key", "key": "1m1s"}]}"#,
    );
    let written = json::parse(&written.to_json()).unwrap();
    assert_eq!([&written["title"], &written["seed"], &written["duration"]], ["1m30s", "1m30s", "90s"]);
    assert_eq!(written["system"]["params"]["fsync"]["mean"], "1500ms");
    assert_eq!([&written["faults"][0]["by"], &written["faults"][1]["key"]], ["1005ms", "1m1s"]);
}

#[test]
fn a_preset_fills_in_what_is_not_set() {
    for text in [
        r#"{"preset": "acme"}"#,
        r#"{"system": "acme"}"#,
        r#"{"system": "raft", "preset": "acme_3"}"#,
        r#"{"system": "leader_election", "preset": "acme"}"#,
        r#"{"system": {"preset": "acme_3"}}"#,
    ] {
        let system = scenario(text).system;
        assert_eq!(system.algorithm, "raft");
        assert_eq!(json!(system.params), json!({"heartbeat": "100ms", "prevote": true}), "{text}");
    }
    let system = scenario(r#"{"system": {"preset": "acme", "params": {"heartbeat.ms": 7}}}"#).system;
    assert_eq!(json!(system.params), json!({"heartbeat": "7ms", "prevote": true}));
    assert!(
        error_text(r#"{"preset": "acne"}"#)
            .starts_with(r#"preset: unknown preset "acne"; did you mean "acme"?"#)
    );
    assert!(
        error_text(r#"{"system": {"algorithm": "bully", "preset": "acme"}}"#)
            .starts_with("system.preset: unknown")
    );
    assert!(error_text(r#"{"preset": "acme", "system": {"preset": "acme"}}"#).contains("already set"));
}

#[test]
fn settings_accept_product_names_and_spellings() {
    assert_eq!(canonical_params(r#"{"reads": 1}"#), json!({"reads": "1"}));
    for value in ["1500", "\"1500\"", "\"1.5s\"", "1500.0"] {
        assert_eq!(
            canonical_params(&format!(r#"{{"heartbeat.ms": {value}}}"#)),
            json!({"heartbeat": "1500ms"})
        );
    }
    assert_eq!(
        canonical_params(r#"{"batch.size": "8", "pre.vote": "on"}"#),
        json!({"batch": 8, "prevote": true})
    );
    assert_eq!(canonical_params(r#"{"mode": "SAFE"}"#), json!({"reads": "log", "prevote": true}));
    assert_eq!(canonical_params(r#"{"mode": "fast"}"#), json!({"reads": "stale"}));
}

#[test]
fn an_invalid_setting_is_reported_under_its_written_name() {
    for (written, problem) in [
        (r#"{"batch": 2, "batch.size": 2}"#, r#"["batch.size"]: "batch" is already set by "batch""#),
        (r#"{"mode": "safe", "pre.vote": true}"#, r#""prevote" is already set by "mode""#),
        (
            r#"{"heartbeat.ms": 20000}"#,
            r#"system.params["heartbeat.ms"]: 20s is outside the range that netsplit simulates"#,
        ),
        (r#"{"heartbeat": 20}"#, "system.params.heartbeat: the number 20 is not valid here"),
        (r#"{"batch.sise": 2}"#, r#"did you mean "batch.size"?"#),
        (r#"{"mode": "log"}"#, r#"system.params.mode: unknown option "log" (expected: fast, safe)"#),
        (r#"{"--heartbeat.ms": 0}"#, "interpret 0 differently"),
        (r#"{"reads": 2}"#, r#"unknown option "2""#),
    ] {
        let error = error_text(&format!(r#"{{"system": {{"algorithm": "raft", "params": {written}}}}}"#));
        assert!(error.contains(problem) && error.lines().count() == 1, "{error}");
    }
}

#[test]
fn shorthands_work_in_overrides_comparisons_and_lessons() {
    let parsed = scenario(
        r#"{"system": {"algorithm": "raft", "overrides": {"n2": {"batch.size": 3}}},
            "compare": {"params": {"heartbeat.ms": 9}},
            "lesson": {"steps": [{"text": "1m30s", "at": "1s500ms", "run": {"system": "acme"}, "goal": {
                "text": "Wait.", "when": [{"at": "2s"}], "solution": {"system": {"algorithm": "raft", "params": {"reads": 1}}}
            }}]}}"#,
    );
    assert_eq!(json!(parsed.system.overrides), json!({"n2": {"batch": 3}}));
    assert_eq!(json!(parsed.compare.as_ref().unwrap().params), json!({"heartbeat": "9ms"}));
    let step = &parsed.lesson.as_ref().unwrap()["steps"][0];
    assert_eq!([&step["text"], &step["at"]], ["1m30s", "1500ms"]);
    assert_eq!(step["run"]["system"]["params"]["prevote"], true);
    let solution = json!({"pattern": "leader_election", "algorithm": "raft", "params": {"reads": "1"}});
    assert_eq!(step["goal"]["solution"]["system"], solution);
    assert_eq!(scenario(&parsed.to_json()), parsed);
}

#[test]
fn the_leader_placeholder_resolves_to_a_node() {
    let target = |kind: &str, target: &str| {
        let text = format!(r#"{{"system": "raft", "faults": [{{"at": "1s", "kind": "{kind}", {target}}}]}}"#);
        scenario(&text).faults.remove(0).target
    };
    for (kind, written, resolved) in [
        ("crash", r#""node": "leader""#, r#""node": "n2""#),
        ("crash", r#""nodes": ["n1", "leader", "n2"]"#, r#""nodes": ["n1", "n2"]"#),
        ("loss", r#""link": "leader>n1""#, r#""link": "n2>n1""#),
        ("partition", r#""groups": [["leader", "c1"], ["n2", "n3"]]"#, r#""groups": [["n2", "c1"], ["n3"]]"#),
    ] {
        assert_eq!(target(kind, written).with_leader("n2"), Some(target(kind, resolved)), "{written}");
    }
    assert_eq!(target("loss", r#""link": "leader<>n2""#).with_leader("n2"), None::<Target>);
    let primary = r#"{"system": "raft", "faults": [{"at": "1s", "kind": "crash", "node": "primary"}]}"#;
    assert!(error_text(primary).contains(r#"did you mean "leader"?"#));
}

#[test]
fn product_names_appear_in_the_catalog_and_the_schema() {
    let catalogue = catalogue();
    assert!(catalogue_problems(&catalogue).is_empty());
    let copy: Catalogue = serde_json::from_str(&serde_json::to_string(&catalogue.clone()).unwrap()).unwrap();
    assert_eq!(copy, catalogue);
    let system = &schema::scenario_schema(&catalogue)["properties"]["system"]["anyOf"][0];
    assert_eq!(system["properties"]["preset"]["enum"], json!(["acme_3", "acme"]));
    let params = &system["properties"]["params"]["properties"];
    assert_eq!(params["reads"]["enum"], json!(["log", "lease", "stale", "1", 1]));
    assert!(params["heartbeat.ms"].is_object());
}
