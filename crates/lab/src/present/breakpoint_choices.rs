//! The metrics, promises and facts that a user can set a breakpoint on, with their labels.
//!
//! A *fact* is a labeled value in a node's state, such as its current term.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::NodeId;
use netsplit_sim::view::{Detail, Item};

use crate::catalog::ids::StringId;
use crate::check::design::with_part_title;
use crate::i18n::labeled::Labeled;
use crate::i18n::{labels, text};
use crate::present::frame::FactFrame;
use crate::present::presenter::presenter;
use crate::run::breakpoints::evaluate::fact_value;
use crate::run::breakpoints::{COMMON_METRICS, PromiseOutcome};
use crate::run::design::{graded_members, part_of_check};
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::monitors::lost_writes::{DROPPED_WRITES_SERIES, LOST_WRITES_SERIES};
use crate::run::numbering::message_kinds;
use crate::run::setup::part_name;

/// Puts the name of a nested instance in front of a label.
fn with_instance_name(instance: &Instance, label: String) -> String {
    if instance.numbering.is_nested() { format!("{}: {label}", instance.name()) } else { label }
}

/// Returns the id of each metric that a breakpoint can watch: the common ones, then each instance's.
pub fn metric_choices(experiment: &Experiment) -> Vec<Labeled<String>> {
    let mut choices = COMMON_METRICS
        .map(|id| Labeled { value: id.to_owned(), label: text::translate(&format!("metric-{id}"), &[]) })
        .to_vec();
    for instance in experiment.instances() {
        let algorithm = instance.algorithm();
        let simulation = instance.numbering.simulation_in(experiment.simulation.as_ref());
        let reported = instance.numbering.is_nested().then(|| simulation.overview().values);
        // Only the main instance has the monitors that count lost and dropped writes.
        let is_available = |id: &str| {
            reported.as_ref().is_none_or(|values| {
                values.iter().any(|(other, _)| *other == id)
                    && ![LOST_WRITES_SERIES, DROPPED_WRITES_SERIES].contains(&id)
            })
        };
        for series in algorithm.series.iter().filter(|series| is_available(series.id)) {
            let (label, unit) = (labels::series(algorithm, series), labels::series_unit(algorithm, series));
            let label = if unit.is_empty() { label } else { format!("{label} ({unit})") };
            choices.push(Labeled {
                value: instance.qualify(series.id),
                label: with_instance_name(instance, label),
            });
        }
    }
    choices
}

/// Returns the index of each kind of message that a breakpoint can watch. For the user's own program,
/// these are the types that it has sent so far.
pub fn message_choices(experiment: &Experiment) -> Vec<Labeled<usize>> {
    let counts = presenter(experiment).message_counts(experiment);
    let mut choices: Vec<Labeled<usize>> = Vec::new();
    for (kind, listed) in message_kinds(experiment).iter().enumerate() {
        let label = labels::message(listed.algorithm, listed.kind);
        let label = with_instance_name(&experiment.instances()[listed.instance], label);
        let is_new = choices.iter().all(|other| other.label != label);
        if is_new && counts.is_none_or(|counts| counts.get(kind).is_some_and(|count| *count > 0)) {
            choices.push(Labeled { value: kind, label });
        }
    }
    choices
}

/// Describes a promise's outcome in a sentence, such as "Clients are answered". Any grade other than "kept"
/// or "violated" is named in the sentence too.
pub fn promise_outcome_label(experiment: &Experiment, promise: &str, grade: PromiseOutcome) -> String {
    if let Some((part, own_id)) = part_of_check(experiment, promise, 0) {
        let label = promise_outcome_label(&part, own_id, grade);
        return on_demand!(part::DESIGN, with_part_title(experiment, part_name(promise), label));
    }
    let outcome =
        labels::promise_outcome(experiment.instance().algorithm(), promise, grade == PromiseOutcome::Kept);
    let outcome = outcome.unwrap_or_else(|| promise.replace('_', " "));
    match grade {
        PromiseOutcome::Kept | PromiseOutcome::Violated => outcome,
        grade => text::translate("outcome-graded", &[("what", outcome), ("grade", grade.id().to_owned())]),
    }
}

/// Returns the id of each promise that a breakpoint can watch. Its label is a sentence that is true while it holds.
pub fn promise_choices(experiment: &Experiment) -> Vec<Labeled<String>> {
    let is_graded = |instance: &&Instance| {
        !instance.numbering.is_nested() || graded_members(experiment).any(|name| name == instance.name())
    };
    let mut choices = Vec::new();
    for instance in experiment.instances().iter().filter(is_graded) {
        for promise in instance.promises() {
            let id = instance.qualify(promise.id);
            let label = promise_outcome_label(experiment, &id, PromiseOutcome::Kept);
            choices.push(Labeled { value: id, label });
        }
    }
    choices
}

/// Translates a label from [`fact_choices`] for display.
pub fn fact_label(label: &str) -> String {
    match label {
        "state" | "caption" => text::translate(&format!("fact-{label}"), &[]),
        _ => text::from_english(label),
    }
}

/// Returns each fact that a breakpoint can watch on `node`: "state",
/// "caption", and the facts in the node's view. Both are in English, because breakpoints store them.
pub fn fact_choices(experiment: &Experiment, node: u32) -> Vec<FactFrame> {
    if node as usize >= experiment.node_names.len() {
        return Vec::new();
    }
    let view = experiment.simulation.observe(NodeId(node), Detail::Full);
    let fact_labels = view.items.into_iter().filter_map(|item| match item {
        Item::Fact { label, .. } => Some(text::english_label(label)),
        _ => None,
    });
    let labels = ["state".to_owned(), "caption".to_owned()].into_iter().chain(fact_labels);
    labels
        .filter_map(|label| fact_value(experiment, node, &label).map(|value| FactFrame { label, value }))
        .collect()
}
