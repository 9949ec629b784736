//! A system's messages to its operator: the step it needs before it can serve again, and settings that conflict.

use std::ops::Range;

use netsplit_scenario::Action;
use serde::Serialize;

use crate::i18n::text;
use crate::run::experiment::Experiment;

/// The step that an operator has to take before the system serves again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Remedy {
    /// Why the system is stuck, and what to do about it.
    pub sentence: String,
    /// The `kind` of the action that does it.
    pub action: String,
    /// The node to apply the action to, if it takes one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

impl Remedy {
    /// The action, ready for [`Experiment::inject_action`].
    #[must_use]
    pub fn to_action(&self) -> Action {
        Action { kind: self.action.clone(), node: self.node.clone(), ..Action::default() }
    }
}

impl Experiment {
    /// The step that an operator has to take at the cursor, if the system cannot recover on its own.
    #[must_use]
    pub fn remedy(&self) -> Option<Remedy> {
        let remedy = self.simulation.overview().remedy?;
        Some(Remedy {
            sentence: text::render_text(&remedy.text, |node| self.node_name(node)),
            action: remedy.action.to_owned(),
            node: remedy.node.map(|node| self.node_name(node)),
        })
    }
}

/// The periods up to the cursor in which the system waited for an operator (ns), to the resolution of the samples.
pub(crate) fn operator_waits(x: &Experiment) -> Vec<Range<u64>> {
    let (samples, tick) = (x.recorder.samples_between(0, x.now()), x.recorder.sample_interval);
    let mut waits: Vec<Range<u64>> = Vec::new();
    let mut add = |period: Range<u64>| match waits.last_mut() {
        Some(last) if last.end >= period.start => last.end = period.end,
        _ => waits.push(period),
    };
    for (at, _) in (0u64..).zip(samples).filter(|(_, sample)| sample.awaits_operator) {
        add(at * tick..(at + 1) * tick);
    }
    // A sweep takes no samples, so there a wait that is still open reaches back to the start.
    if x.simulation.overview().remedy.is_some() {
        add(samples.len() as u64 * tick..x.now());
    }
    waits
}
