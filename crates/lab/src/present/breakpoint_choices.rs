//! The metrics, promises and facts that a user can set a breakpoint on, with their labels.
//!
//! A *fact* is a labeled value in a node's state, such as its current term.

use netsplit_sim::NodeId;
use netsplit_sim::view::{Detail, Item};

use crate::check::design::with_part_title;
use crate::check::grade::Grade;
use crate::i18n::{labels, text};
use crate::run::breakpoints::COMMON_METRICS;
use crate::run::breakpoints::evaluate::fact_value;
use crate::run::design::on_demand;
use crate::run::experiment::Experiment;
use crate::run::setup::part_name;

/// Returns the id and label of each metric that a breakpoint can watch: the common ones, then the
/// algorithm's.
#[must_use]
pub fn metric_choices(experiment: &Experiment) -> Vec<(String, String)> {
    let common = COMMON_METRICS.map(|id| (id.to_owned(), text::translate(&format!("metric-{id}"), &[])));
    let declared = experiment.instance().algorithm().series.iter().map(|series| {
        let label = labels::series(experiment.instance().algorithm(), series);
        let unit = labels::series_unit(experiment.instance().algorithm(), series);
        (series.id.to_owned(), if unit.is_empty() { label } else { format!("{label} ({unit})") })
    });
    common.into_iter().chain(declared).collect()
}

/// Returns the index and label of each kind of message that a breakpoint can watch. For the user's own program,
/// these are the types that it has sent so far.
#[must_use]
pub fn message_choices(experiment: &Experiment) -> Vec<(usize, String)> {
    let counts = experiment.testbed().map(|testbed| testbed.journal().sent_by_kind());
    let mut choices: Vec<(usize, String)> = Vec::new();
    for (kind, entry) in experiment.instance().legend().into_iter().enumerate() {
        let is_new = choices.iter().all(|(_, label)| *label != entry.label);
        if counts.is_none_or(|counts| is_new && counts.get(kind).is_some_and(|count| *count > 0)) {
            choices.push((kind, entry.label));
        }
    }
    choices
}

/// Describes a promise's outcome in a sentence, such as "Clients are answered". Any grade other than "kept"
/// or "violated" is named in the sentence too.
#[must_use]
pub fn promise_outcome_label(experiment: &Experiment, promise: &str, grade: &str) -> String {
    if let Some((part, own_id)) = experiment.part_of_check(promise, 0) {
        let label = promise_outcome_label(&part, own_id, grade);
        return on_demand!(with_part_title(experiment, part_name(promise), label));
    }
    let outcome =
        labels::promise_outcome(experiment.instance().algorithm(), promise, grade == Grade::Kept.id());
    let outcome = outcome.unwrap_or_else(|| promise.replace('_', " "));
    match grade {
        "kept" | "violated" => outcome,
        grade => text::translate("outcome-graded", &[("what", outcome), ("grade", grade.to_owned())]),
    }
}

/// Returns the id of each promise that a breakpoint can watch, with a sentence that is true while it holds.
#[must_use]
pub fn promise_choices(experiment: &Experiment) -> Vec<(String, String)> {
    let promises = experiment.instance().promises();
    promises
        .iter()
        .map(|promise| {
            (promise.id.to_owned(), promise_outcome_label(experiment, promise.id, Grade::Kept.id()))
        })
        .collect()
}

/// Translates a label from [`fact_choices`] for display.
#[must_use]
pub fn fact_label(label: &str) -> String {
    match label {
        "state" | "caption" => text::translate(&format!("fact-{label}"), &[]),
        _ => text::from_english(label),
    }
}

/// Returns the label and current value of each fact that a breakpoint can watch on `node`: "state",
/// "caption", and the facts in the node's view. Both are in English, because breakpoints store them.
#[must_use]
pub fn fact_choices(experiment: &Experiment, node: u32) -> Vec<(String, String)> {
    if node as usize >= experiment.node_names.len() {
        return Vec::new();
    }
    let view = experiment.simulation.observe(NodeId(node), Detail::Full);
    let fact_labels = view.items.into_iter().filter_map(|item| match item {
        Item::Fact(label, _) => Some(text::english_label(label)),
        _ => None,
    });
    let labels = ["state".to_owned(), "caption".to_owned()].into_iter().chain(fact_labels);
    labels.filter_map(|label| fact_value(experiment, node, &label).map(|value| (label, value))).collect()
}
