//! The assumption that every guarantee makes: no more servers are Byzantine than the system's fault model tolerates.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::NodeId;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::time::Nanos;

use crate::catalog::twins;
use crate::run::experiment::Experiment;
use crate::run::timeline::entry::EntryKind;
use crate::run::twins::has_twins;

/// Each server that becomes Byzantine, with the time, in order. That can be after the cursor.
pub(super) fn onsets(experiment: &Experiment) -> impl Iterator<Item = (Nanos, NodeId)> {
    (0u32..).zip(&experiment.timeline.entries).filter_map(|(index, entry)| {
        let EntryKind::Fault(fault) = &entry.kind else { return None };
        let (FaultKind::Byzantine, &[Selector::Node(twin)]) = (&fault.kind, &fault.from[..]) else {
            return None;
        };
        let had_effect = experiment.recorder.no_op_entries.iter().all(|entry| entry.entry != index);
        had_effect.then_some((entry.at, experiment.simulation.core().identity(twin)))
    })
}

/// The time from which too many servers are Byzantine.
pub(crate) fn exceeded_since(experiment: &Experiment) -> Option<Nanos> {
    if !has_twins(experiment) {
        return None;
    }
    on_demand!(part::TWINS, onsets(experiment).nth(twins::tolerated(&experiment.scenario)).map(|(at, _)| at))
}

/// The assumption's display name. A verdict mentions it only in a run with twins.
pub(crate) fn assumption(experiment: &Experiment) -> Option<String> {
    has_twins(experiment).then(|| on_demand!(part::TWINS, twins::assumption(&experiment.scenario)))
}

/// The time at which the assumption was broken and its display name, if that has happened by `time`.
pub(crate) fn unmet_by(experiment: &Experiment, time: Nanos) -> Option<(Nanos, String)> {
    exceeded_since(experiment).filter(|since| *since <= time).zip(assumption(experiment))
}
