//! Reports when a system cannot recover on its own, and which operator action would fix it.

use netsplit_scenario::Action;
use serde::Serialize;

use crate::i18n::text;
use crate::run::experiment::Experiment;
use crate::run::marks::Period;

/// The step that an operator has to take before the system can serve requests again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Remedy {
    /// Why the system is stuck, and what to do about it.
    pub sentence: String,
    /// The `kind` of the action to perform.
    pub action: String,
    /// The node to apply the action to, if it takes one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

impl Remedy {
    /// The action, ready for [`Editor::inject_action`](crate::run::experiment::Editor::inject_action).
    pub fn to_action(&self) -> Action {
        Action { kind: self.action.clone(), node: self.node.clone(), ..Action::default() }
    }
}

/// The remedy that the main instance proposes.
pub(super) fn system_remedy(experiment: &Experiment) -> Option<Remedy> {
    let remedy = experiment.simulation.overview().remedy?;
    Some(Remedy {
        sentence: text::render_text(&remedy.text, |node| experiment.node_name(node)),
        action: remedy.action.to_owned(),
        node: remedy.node.map(|node| experiment.node_name(node)),
    })
}

/// The periods up to the cursor in which the system waited for an operator, accurate to one sample interval.
pub(crate) fn operator_waits(experiment: &Experiment) -> Vec<Period> {
    let samples = experiment.recorder.samples_between(0, experiment.now());
    let interval = experiment.recorder.sample_interval;
    let mut waits: Vec<Period> = Vec::new();
    let mut add_or_extend = |period: Period| match waits.last_mut() {
        Some(last) if last.to >= period.from => last.to = period.to,
        _ => waits.push(period),
    };
    for (index, _) in (0u64..).zip(samples).filter(|(_, sample)| sample.awaits_operator) {
        add_or_extend(Period { from: index * interval, to: (index + 1) * interval });
    }
    // Covers the time since the last sample. A sweep takes no samples, so there this is the whole run.
    if experiment.simulation.overview().remedy.is_some() {
        add_or_extend(Period { from: samples.len() as u64 * interval, to: experiment.now() });
    }
    waits
}
