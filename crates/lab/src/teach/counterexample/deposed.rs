//! Points out that a response came from a leader that had already been replaced.

use netsplit_protocols::registry::Hues;
use netsplit_sim::NodeId;
use netsplit_sim::view::Detail;

use crate::i18n::text::lookup;
use crate::run::experiment::Experiment;
use crate::teach::counterexample::draft::{Draft, join_sentences, phrase};

/// Adds a sentence to the violation's step if a deposed leader answered its operation. This moves the cursor.
pub(crate) fn mention_deposed_leader(experiment: &mut Experiment, step: &mut Draft) {
    // An operation's subjects are its client and the server that answered.
    let (Some(_), Some(server)) = (step.invoke, step.subjects.get(1)) else { return };
    experiment.seek(step.at);
    if let Some(sentence) = describe(experiment, server) {
        step.detail = join_sentences(&[&sentence, &step.detail]);
    }
}

fn describe(experiment: &Experiment, server: &str) -> Option<String> {
    // Only election terms tell which of two leaders is the deposed one. With shards, both may be legitimate. A system
    // with `Hues::Terms` reports each node's term as its hue.
    if experiment.instance().algorithm().hues != Hues::Terms {
        return None;
    }
    let leader = experiment.leader().filter(|leader| leader != server)?;
    let view = |name: &str| {
        let node = experiment.node_names.iter().position(|other| other == name)?;
        Some(experiment.simulation.observe(NodeId(node as u32), Detail::Dot))
    };
    let old = view(server)?;
    let new = view(&leader)?;
    let role = lookup(&format!("counterexample-{}", old.role))?;
    let is_deposed = old.role == new.role && old.hue < new.hue;
    is_deposed.then(|| phrase("deposed", &[("node", server.to_owned()), ("leader", leader), ("role", role)]))
}
