//! Tests the parts of a manifest that links and exports keep.

use netsplit_lab::catalog::manifest::Manifest;
use netsplit_lab::catalog::redaction::{redact, shared_document};
use netsplit_lab::run::experiment::bookmark::matches_saved_hash;
use netsplit_lab::scenario::link::extract_json;
use netsplit_lab::scenario::{System, TraceHash};
use netsplit_lab::{Experiment, link, private_link};
use netsplit_system_kubernetes::spec::Object;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use super::manifests::SHOP;
use super::support::{Run, cluster};

/// Each secret in it starts with [`SECRET`].
const SECRETS: &str = include_str!("secrets.yaml");
const SECRET: &str = "hunter2";
/// One JSON list, in which every simulated field differs from its default.
const EVERY_FIELD: &str = include_str!("every-field.json");

fn apply(at: &str, password: &str) -> Value {
    json!({"at": at, "kind": "apply", "manifest": SECRETS.replace("hunter2-v1", password)})
}

/// Returns a cluster that applies the same password at 5 s, another at 20 s, and the first again at 40 s.
fn rotation() -> Value {
    let mut document = cluster(3, &json!({}));
    document["system"]["manifest"] = SECRETS.into();
    document["actions"] =
        json!([apply("40s", "hunter2-v1"), apply("20s", "hunter2-v2"), apply("5s", "hunter2-v1")]);
    document
}

fn redacted(text: &str) -> String {
    redact(json!({"system": {"manifest": text}}))["system"]["manifest"].as_str().unwrap().to_owned()
}

#[test]
fn only_a_private_link_has_secrets() {
    let mut document = rotation();
    document["branches"] = json!([{"name": "other", "from": "1s", "actions": [apply("2s", "hunter2-v3")]}]);
    let mut scenario = documents::open(&document).document().clone();
    scenario.lesson = Some(json!({"steps": [{"run": {"system": {"manifest": SECRETS}}}]}));
    let [shared, private] =
        [link, private_link].map(|link| extract_json(&link(scenario.clone())).unwrap().unwrap());
    assert!(!shared.contains(SECRET), "{shared}");
    assert!(private.contains(&json!(SECRETS).to_string()));
}

#[test]
fn a_shared_run_has_the_same_rollouts_and_trace() {
    let mut original = Run(documents::open(&rotation()));
    let mut shared = Run(documents::open(&shared_document(original.0.document())));
    for run in [&mut original, &mut shared] {
        for (second, revisions) in [(19, "1"), (39, "1 2"), (59, "2 3")] {
            run.at(second);
            let history = run.kubectl("rollout history deployment/shop");
            let numbers = history.split(' ').filter(|word| word.parse::<u8>().is_ok());
            assert_eq!(Vec::from_iter(numbers).join(" "), revisions, "{history}");
        }
    }
    assert_eq!(shared.0.trace_hash(), original.0.trace_hash());
    assert_eq!(shared_document(shared.0.document()), shared_document(original.0.document()));
}

#[test]
fn everything_that_is_simulated_stays() {
    let objects = |text: &str| {
        let mut objects = Manifest::parse_initial(text).unwrap().initial_objects(&System::default()).unwrap();
        for object in &mut objects {
            if let Object::Workload(workload) = object {
                workload.template.fingerprint = 0;
                workload.change_cause = workload.change_cause.split('=').next().unwrap().to_owned();
            }
        }
        objects
    };
    let invalid = SHOP.replace("replicas: 3", "replicas: '3'") + "# netsplit: validate=false\n";
    for text in [SECRETS, SHOP, EVERY_FIELD, &invalid] {
        assert_eq!(objects(&redacted(text)), objects(text));
    }
}

/// Returns the JSON pointers of a value and of everything in it.
fn pointers(value: &Value, pointer: &str) -> Vec<String> {
    let entries = value.as_object().into_iter().flatten().map(|(key, it)| (key.replace('/', "~1"), it));
    let items = value.as_array().into_iter().flatten().enumerate().map(|(index, it)| (index.to_string(), it));
    let nested = entries.chain(items).flat_map(|(step, it)| pointers(it, &format!("{pointer}/{step}")));
    nested.chain([pointer.to_owned()]).collect()
}

#[test]
fn no_place_keeps_a_key_or_a_value_that_is_not_read() {
    let list: Value = serde_json::from_str(EVERY_FIELD).unwrap();
    let stray = json!({SECRET: {"name": SECRET, "labels": {SECRET: SECRET}}});
    for object in list["items"].as_array().unwrap() {
        for pointer in pointers(object, "") {
            let mut changed = object.clone();
            match changed.pointer_mut(&pointer).unwrap() {
                Value::Object(fields) => fields.extend(stray.as_object().unwrap().clone()),
                Value::Array(items) => items.push(stray.clone()),
                scalar => *scalar = stray.clone(),
            }
            let shared = redacted(&changed.to_string());
            assert!(!shared.contains(SECRET), "{pointer}: {shared}");
            assert_eq!(redacted(&shared), shared, "{pointer}");
        }
    }
}

#[test]
fn a_change_to_a_hidden_key_still_starts_a_rollout() {
    for (old, new) in [("hunter2-colon", "other"), ("hunter2-context", "other"), ("hunter2-pool", "other")] {
        let mut document = cluster(3, &json!({}));
        document["system"]["manifest"] = SECRETS.into();
        document["actions"] = json!([{"at": "1s", "kind": "apply", "manifest": SECRETS.replace(old, new)}]);
        let mut run = Run(documents::open(&shared_document(documents::open(&document).document())));
        run.at(3);
        let history = run.kubectl("rollout history deployment/shop");
        assert!(history.split(' ').any(|word| word == "2"), "{old}: {history}");
    }
}

#[test]
fn a_reader_is_still_told_about_a_field_that_can_change_the_outcome() {
    let [consequential, _] = Manifest::parse_initial(&redacted(SECRETS)).unwrap().ignored_summary();
    assert!(
        consequential.iter().any(|note| note.text == "spec.template.spec.nodeSelector"),
        "{consequential:?}"
    );
}

#[test]
fn nothing_is_left_of_a_text_that_cannot_be_parsed() {
    assert_eq!(redacted("stringData: {password: hunter2"), "");
}

#[test]
fn a_hash_that_may_cover_secrets_is_not_reported_as_different() {
    let mut run = Run(documents::open(&rotation()));
    let mut saved = run.at(1).0.scenario();
    saved.view.trace_hash = Some(TraceHash(1));
    let shared = documents::open(&shared_document(&saved));
    for (mut opened, expected) in [(Experiment::open(&saved).unwrap(), None), (shared, Some(false))] {
        opened.seek_to_opening();
        assert_eq!(matches_saved_hash(&opened), expected);
    }
}
