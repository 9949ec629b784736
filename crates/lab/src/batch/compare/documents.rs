//! Lists the settings in which the scenarios of two runs differ.

use netsplit_scenario::to_value;
use serde::Serialize;
use serde_json::{Map, Value};

use crate::batch::compare::Comparison;
use crate::batch::run_inputs;
use crate::catalog::redaction::redact;

/// The fields that a dotted name skips, as in `shop.GET /cart.2.retries`.
const CONTAINERS: [&str; 4] = ["systems", "params", "endpoints", "steps"];

/// A setting, a part or a step that is not the same in two scenarios.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SettingDifference {
    /// Its dotted name, such as `seed`, `faults.1.at` or `shop.workers`. Lists count from 1.
    pub name: String,
    /// Its value in the first scenario, or null if that does not set it.
    pub a: Value,
    /// The same for the second scenario.
    pub b: Value,
}

impl Comparison<'_> {
    /// The differences between the two scenarios, apart from their titles, stories and views.
    pub fn settings(&self) -> Vec<SettingDifference> {
        let mut differences = Vec::new();
        // Writing a design folds its overrides into its parts.
        let documents = [self.a.document(), self.b.document()].map(|it| to_value(&run_inputs(it.clone())));
        let documents = redact(Value::from_iter(documents));
        collect("", &documents[0], &documents[1], &mut differences);
        differences
    }
}

/// The fields of an object, or the items of a list by their names or numbers. Null has none, and a scalar gives `None`.
fn children(value: &Value) -> Option<Map<String, Value>> {
    let entry = |(number, item): (u32, &Value)| {
        (item["name"].as_str().map_or_else(|| number.to_string(), str::to_owned), item.clone())
    };
    match value {
        Value::Null => Some(Map::new()),
        Value::Object(fields) => Some(fields.clone()),
        Value::Array(items) => Some((1..).zip(items).map(entry).collect()),
        _ => None,
    }
}

fn collect(name: &str, a: &Value, b: &Value, differences: &mut Vec<SettingDifference>) {
    // A tool such as jq rewrites 2.0 as 2.
    if a == b || ((a.is_f64() || b.is_f64()) && a.as_f64() == b.as_f64()) {
        return;
    }
    let Some((in_a, in_b)) = children(a).zip(children(b)) else {
        differences.push(SettingDifference { name: name.to_owned(), a: a.clone(), b: b.clone() });
        return;
    };
    let is_list = a.is_array() || b.is_array();
    for key in in_a.keys().chain(in_b.keys().filter(|key| !in_a.contains_key(*key))) {
        let [a, b] = [&in_a, &in_b].map(|side| side.get(key).unwrap_or(&Value::Null));
        let name = match name {
            _ if !is_list && CONTAINERS.contains(&key.as_str()) => name.to_owned(),
            "" => key.clone(),
            _ => format!("{name}.{key}"),
        };
        // An added part, step or fault is one difference, however many fields it has.
        if is_list && a.is_null() != b.is_null() {
            differences.push(SettingDifference { name, a: a.clone(), b: b.clone() });
        } else if is_list || key != "title" {
            collect(&name, a, b, differences);
        }
    }
}
