//! Sets every field of `workload` and `network`, and the restart time, in every system.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::to_value;
use netsplit_testkit::systems;
use serde_json::{Value, json};

use super::trials;

/// A field of a document, and a value that differs from its default.
struct Field {
    section: &'static str,
    name: String,
    value: Value,
}

impl Field {
    fn path(&self) -> String {
        format!("{}.{}", self.section, self.name)
    }

    fn set_in(&self, document: &Value) -> Value {
        let mut document = document.clone();
        document[self.section][&self.name] = self.value.clone();
        document
    }
}

/// Every declared field. A new one fails the test until it has a value here.
fn fields() -> Vec<Field> {
    let values = json!({
        "workload": {
            "clients": 7, "mode": "paced", "rate": 37, "think": "7ms", "read_share": 0.9, "keys": 2, "skew": 3,
            "value_bytes": 1_000_000, "timeout": "3ms", "retries": 5, "backoff": "333ms", "retry_budget": 0.001,
            "client_skew": 2, "sessions": false, "start": "1700ms", "stop": "3100ms", "warm_up": "3s",
        },
        "network": {
            "latency": "33ms", "loss": 0.3, "duplicate": 0.5, "reorder": 0.5, "bandwidth": 1000, "transport": null,
        },
    });
    let sections = [("workload", &catalog().workload), ("network", &catalog().network)];
    let mut fields = vec![Field { section: "system", name: "restart_time".to_owned(), value: json!("3s") }];
    for (section, declared) in sections {
        for name in declared.iter().map(|param| param.id.clone()) {
            let value = values[section].get(&name).unwrap_or_else(|| panic!("no value for {name}")).clone();
            // The transport is varied by the trials instead, because its default depends on the system.
            fields.extend((!value.is_null()).then_some(Field { section, name, value }));
        }
    }
    fields
}

/// Returns a calm run in a closed loop, and runs with faults, retries and short timeouts in an open loop.
fn trials_of(calm: &Value) -> Vec<Value> {
    let mut closed = calm.clone();
    closed["workload"] = json!({});
    let stressed = |seed: u64| {
        let mut document = trials::with_faults(calm.clone(), seed);
        document["duration"] = json!("20s");
        document["workload"] = json!({"mode": "open", "rate": 20, "retries": 2, "timeout": "300ms"});
        if seed > 0 {
            document["network"]["transport"] = json!("datagram");
        }
        document
    };
    [closed].into_iter().chain((0..4).map(stressed)).collect()
}

/// Describes what is wrong with the way in which a system treats each field.
fn mistakes(trials: &[Value]) -> Vec<String> {
    let (mut mistakes, mut unproven) = (Vec::new(), fields());
    let mut accepted = Vec::new();
    for document in trials {
        let baseline = trials::outcome(document).unwrap_or_else(|| panic!("invalid: {document}"));
        unproven.retain(|field| {
            let changed = field.set_in(document);
            let Some(run) = trials::open(&changed) else { return true };
            let outcome = trials::outcome(&changed).expect("it opened");
            let warnings = run.diagnostics().document_warnings();
            if !warnings.iter().any(|warning| warning.starts_with(&format!("{} has no effect", field.path())))
            {
                accepted.push(field.path());
                let depends_on_retries =
                    ["retries", "backoff", "retry_budget"].contains(&field.name.as_str());
                let is_reported =
                    depends_on_retries && outcome.run_warnings.concat().contains("workload.retries");
                return outcome == baseline && !is_reported;
            }
            let has_effect = outcome.measurements != baseline.measurements;
            mistakes.extend(has_effect.then(|| format!("{} is reported, but has an effect", field.path())));
            !has_effect
        });
    }
    let ignored = unproven.iter().map(Field::path).filter(|path| accepted.contains(path));
    mistakes.extend(ignored.map(|path| format!("{path} is ignored")));
    mistakes
}

#[test]
fn every_shared_field_changes_some_run_or_is_reported() {
    let mut found = Vec::new();
    for algorithm in trials::algorithms() {
        let mistakes = mistakes(&trials_of(&trials::calm(algorithm)));
        found.extend(mistakes.iter().map(|mistake| format!("{}: {mistake}", algorithm.id)));
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_program_reports_the_workload_fields_that_its_clients_do_not_follow() {
    let program = systems::defaults().into_iter().find(|scenario| scenario.system.code.is_some());
    let document = to_value(&program.expect("a program"));
    for field in fields().iter().filter(|field| field.section == "workload") {
        let Some(run) = trials::open(&field.set_in(&document)) else { continue };
        let is_followed = ["clients", "rate", "start", "stop", "warm_up"].contains(&field.name.as_str());
        let is_reported = run.diagnostics().document_warnings().concat().contains(&field.path());
        assert_eq!(is_reported, !is_followed, "{}", field.path());
    }
}
