//! Builds a run for a Prometheus rule file.

use netsplit_scenario::monitoring::{self, Monitoring};
use netsplit_scenario::{Duration, from_value, json, to_value};
use serde_json::{Value, json};

use super::values;
use crate::catalog::defaults::default_scenario;
use crate::catalog::manifest::rule_files::{self, CONFIG_MAP, PROMETHEUS_RULE};
use crate::catalog::manifest::serves_requests;

/// The interval of scrapes and evaluations in the `prometheus.yml` that Prometheus ships with.
const INTERVAL: &str = "15s";
/// The time that a run lasts beyond the longest `for`, so that an alert can fire and a range such as `[5m]` can fill.
const MARGIN: Duration = Duration::from_secs(5 * 60);
/// Enough for `for: 1h`.
const MAX_DURATION: Duration = Duration::from_secs(65 * 60);
/// Plays one scrape interval per second.
const SPEED: f64 = 15.0;
const REQUESTS_PER_SECOND: f64 = 10.0;

/// Returns the groups of a rule file, of the Prometheus Operator's `PrometheusRule` objects, and of the rule files in
/// ConfigMaps. Returns `None` if there are none, or if the file also has a workload, which makes it a manifest.
pub(super) fn groups(documents: &[Value]) -> Option<Value> {
    let objects: Vec<&Value> = documents
        .iter()
        .flat_map(|document| {
            document["items"].as_array().map_or(std::slice::from_ref(document), Vec::as_slice)
        })
        .collect();
    let is_workload = |object: &&Value| {
        // The items of a `DeploymentList` need not repeat their kind.
        object["kind"].as_str().map_or(object["spec"]["template"].is_object(), serves_requests)
    };
    if objects.iter().any(is_workload) {
        return None;
    }
    let mut all_groups = None::<Vec<Value>>;
    for groups in objects.into_iter().flat_map(groups_of) {
        let all_groups = all_groups.get_or_insert_default();
        match groups {
            Value::Array(mut groups) => all_groups.append(&mut groups),
            Value::Null => {}
            // Validation reports the wrong type.
            other => return Some(other),
        }
    }
    all_groups.map(Value::Array)
}

/// Returns the field `groups` of each rule file in an object.
fn groups_of(object: &Value) -> Vec<Value> {
    match object["kind"].as_str() {
        Some(PROMETHEUS_RULE) => vec![object["spec"]["groups"].clone()],
        Some(CONFIG_MAP) => {
            let texts =
                object["data"].as_object().into_iter().flatten().filter_map(|(_, text)| text.as_str());
            texts
                .filter_map(rule_files::parse)
                .map(|file| values::from_yaml(&file)["groups"].take())
                .collect()
        }
        _ => object.get("groups").cloned().into_iter().collect(),
    }
}

/// Returns the JSON of a healthy application that these rules monitor.
pub(super) fn monitored_application(groups: Value, title: &str) -> String {
    let settings = json!({"scrape_interval": INTERVAL, "evaluation_interval": INTERVAL, "groups": groups});
    // If the rules are invalid, validation reports why.
    let monitoring: Monitoring = from_value(&settings).unwrap_or_default();
    let longest_wait = monitoring.all_rules().map(|rule| rule.pending_for).max();
    let mut scenario = default_scenario("operations", monitoring::SYSTEM);
    scenario.title = title.to_owned();
    scenario.duration =
        Duration(longest_wait.unwrap_or_default().0.saturating_add(MARGIN.0)).min(MAX_DURATION);
    scenario.workload.rate = REQUESTS_PER_SECOND;
    scenario.view.speed = Some(SPEED);
    let mut document = to_value(&scenario);
    document["monitoring"] = settings;
    json::compact(&document)
}
