//! The metrics, promises and facts that a user can set a breakpoint on, with their labels.

use netsplit_sim::NodeId;
use netsplit_sim::view::{Detail, Item};

use crate::check::grade::Grade;
use crate::i18n::{labels, text};
use crate::run::breakpoints::COMMON_METRICS;
use crate::run::breakpoints::evaluate::fact_value;
use crate::run::experiment::Experiment;

/// Numbers that a condition can be on: id and name.
#[must_use]
pub fn metric_choices(x: &Experiment) -> Vec<(String, String)> {
    let all = COMMON_METRICS.map(|id| (id.to_owned(), text::translate(&format!("metric-{id}"), &[])));
    let own = x.instance().algorithm().series.iter().map(|series| {
        let label = labels::series(x.instance().algorithm(), series);
        let unit = labels::series_unit(x.instance().algorithm(), series);
        (series.id.to_owned(), if unit.is_empty() { label } else { format!("{label} ({unit})") })
    });
    all.into_iter().chain(own).collect()
}

/// What becomes of a promise, in a sentence ("Clients are answered"). A grade that says why it does not hold is named as well.
#[must_use]
pub fn promise_outcome_label(x: &Experiment, promise: &str, grade: &str) -> String {
    let what = labels::promise_outcome(x.instance().algorithm(), promise, grade == Grade::Kept.id());
    let what = what.unwrap_or_else(|| promise.replace('_', " "));
    match grade {
        "kept" | "violated" => what,
        grade => text::translate("outcome-graded", &[("what", what), ("grade", grade.to_owned())]),
    }
}

/// The promises that a condition can be on: id, and what is so while it holds.
#[must_use]
pub fn promise_choices(x: &Experiment) -> Vec<(String, String)> {
    let all = x.instance().promises();
    all.iter()
        .map(|promise| (promise.id.to_owned(), promise_outcome_label(x, promise.id, Grade::Kept.id())))
        .collect()
}

/// What the page calls something that can be asked of a node.
#[must_use]
pub fn fact_label(label: &str) -> String {
    match label {
        "state" | "caption" => text::translate(&format!("fact-{label}"), &[]),
        _ => text::from_english(label),
    }
}

/// What can be asked of a node, with what it says now: "state", "caption", the labels of its facts. All in English.
#[must_use]
pub fn fact_choices(x: &Experiment, node: u32) -> Vec<(String, String)> {
    if node as usize >= x.node_names.len() {
        return Vec::new();
    }
    let view = x.simulation.observe(NodeId(node), Detail::Full);
    let own = view.items.into_iter().filter_map(|item| match item {
        Item::Fact(label, _) => Some(text::english_label(label)),
        _ => None,
    });
    let all = ["state".to_owned(), "caption".to_owned()].into_iter().chain(own);
    all.filter_map(|label| fact_value(x, node, &label).map(|value| (label, value))).collect()
}
