//! Puts the titles of a design's parts, such as "PostgreSQL", in place of their names in faults and frames.

use crate::present::frame::Frame;
use crate::present::presenter::presenter;
use crate::run::experiment::Experiment;
use crate::run::timeline::FaultBlock;
use crate::run::timeline::entry::Origin;
use crate::run::timeline::faults::{chaos_faults, fault_description, names_mut};
use crate::run::timeline::leader::with_leader_resolved;

/// Returns what the map calls a part or a node.
pub(crate) fn title_or_name(experiment: &Experiment, name: &str) -> String {
    presenter(experiment).title(experiment, name).unwrap_or_else(|| name.to_owned())
}

/// Returns `faults` with the titles of a design's parts in their labels, as in "Crash PostgreSQL n1".
pub fn with_titles(experiment: &Experiment, mut faults: Vec<FaultBlock>) -> Vec<FaultBlock> {
    faults.iter_mut().for_each(|fault| presenter(experiment).relabel(experiment, fault));
    faults
}

/// Describes each of the [faults](Experiment::faults) with such titles, and in words where its label has symbols.
pub fn fault_descriptions(experiment: &Experiment) -> Vec<String> {
    let generated = chaos_faults(experiment);
    let written = experiment.scenario.faults.iter().zip((0..).map(Origin::Fault));
    let faults = written.chain(generated.iter().zip((0..).map(Origin::Chaos)));
    let descriptions = faults.map(|(fault, origin)| {
        let mut fault = with_leader_resolved(experiment, fault, origin);
        for name in names_mut(&mut fault.target) {
            *name = title_or_name(experiment, name);
        }
        fault_description(&fault)
    });
    descriptions.collect()
}

/// Returns the [faults](Experiment::faults) for display, with their [descriptions](fault_descriptions) as labels.
pub fn described_faults(experiment: &Experiment) -> Vec<FaultBlock> {
    let faults = experiment.faults().into_iter().zip(fault_descriptions(experiment));
    faults.map(|(fault, label)| FaultBlock { label, ..fault }).collect()
}

/// Returns the frame with such titles as its nodes' names, or `None` if this kind of run has no titles.
pub fn titled_frame(experiment: &Experiment) -> Option<Frame> {
    presenter(experiment).titled_frame(experiment)
}
