//! Reads the recent events of all instances as one trace, with the numbers of the whole run.
//!
//! The engine keeps only each instance's latest records. To miss none, run in *instants*: either one step of the main
//! instance, or the events that the nested instances have at one time.

use netsplit_sim::Simulation;
use netsplit_sim::core::Core;
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::history::Observation;
use netsplit_sim::instance::NestedObservation;
use netsplit_sim::small;
use netsplit_sim::trace::{Kind, Record};

pub use netsplit_sim::trace::NO_NODE;

use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::numbering::EVENTS_PER_INSTANCE;

/// An engine's [`Record`], with the [numbers](super::numbering) of the whole run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TraceRecord {
    pub event: u64,
    pub time: u64,
    pub sent: u64,
    pub node: u32,
    pub peer: u32,
    /// The event that caused this one, or [`NO_EVENT`]. It may belong to another instance.
    pub cause: u64,
    pub kind: Kind,
    /// The kind of message, if the event involves one.
    pub label: u8,
}

impl TraceRecord {
    /// Converts a record of the main instance that has no cause in another instance.
    pub(crate) fn of_main_instance(record: &Record) -> Self {
        let &Record { event, time, sent, node, peer, kind, label, .. } = record;
        Self { event, time, sent, node, peer, cause: record.cause(), kind, label }
    }

    pub(crate) fn is_nested(&self) -> bool {
        self.event >= EVENTS_PER_INSTANCE
    }
}

/// The number of events that each instance has run.
pub(crate) struct EventCounts {
    main: u64,
    nested: Vec<u64>,
}

/// An observation of a nested instance, with the numbers of the whole run.
pub(crate) struct NestedEntry {
    /// The number of events that the main instance had run before it.
    pub after: u64,
    pub observation: Observation,
}

/// The time up to which a run with a budget of one event stays within the next instant, but at most `until`.
pub(crate) fn instant_end(simulation: &mut dyn Simulation, until: u64) -> u64 {
    simulation.next_nested_time().map_or(until, |time| until.min(time.saturating_add(1)))
}

/// Each instance with the state of its engine within `simulation`, which belongs to this run.
pub(crate) fn cores<'a>(
    experiment: &'a Experiment,
    simulation: &'a dyn Simulation,
) -> impl Iterator<Item = (&'a Instance, &'a Core)> {
    experiment
        .instances()
        .iter()
        .map(move |instance| (instance, instance.numbering.simulation_in(simulation).core()))
}

pub(crate) fn event_counts(experiment: &Experiment, simulation: &dyn Simulation) -> EventCounts {
    let nested = cores(experiment, simulation).skip(1).map(|(_, core)| core.events).collect();
    EventCounts { main: simulation.events(), nested }
}

/// The number of events in all instances together.
pub(crate) fn total_events(experiment: &Experiment, simulation: &dyn Simulation) -> u64 {
    cores(experiment, simulation).map(|(_, core)| core.events).sum()
}

/// Simulates up to `time`. Returns `None` if the run takes more than `event_limit` events.
pub(crate) fn advance_within(run: &mut Experiment, time: u64, event_limit: u64) -> Option<()> {
    while !run.advance(time, event_limit).done {
        if total_events(run, run.simulation.as_ref()) >= event_limit {
            return None;
        }
    }
    Some(())
}

/// Appends the records that `simulation` has written since it had these counts, in the order of their times.
pub(crate) fn read_trace(
    experiment: &Experiment,
    simulation: &dyn Simulation,
    since: &EventCounts,
    records: &mut Vec<TraceRecord>,
) {
    let first = records.len();
    for ((instance, core), count) in
        cores(experiment, simulation).zip([&since.main].into_iter().chain(&since.nested))
    {
        let (start, numbering) = (records.len(), &instance.numbering);
        let convert = |record: &Record| {
            // An event can be caused by another instance, which a part that is replayed on its own does not have.
            let can_have_source = record.kind != Kind::Lost && experiment.has_nested_instances();
            let source = if can_have_source { core.source_of(record.event) } else { None };
            let node = if record.kind == Kind::Schedule { acting_node(core, record) } else { record.node };
            TraceRecord {
                event: numbering.event(record.event),
                node: numbering.node(node),
                peer: numbering.node(record.peer),
                cause: match source {
                    Some(source) => {
                        experiment.instances()[source.instance as usize].numbering.event(source.event)
                    }
                    None => numbering.event(record.cause()),
                },
                label: numbering.kind(record.label),
                ..TraceRecord::of_main_instance(record)
            }
        };
        records.extend(core.trace.iter().rev().take_while(|record| record.event > *count).map(convert));
        records[start..].reverse();
    }
    if !records[first..].is_sorted_by_key(|record| record.time) {
        let mut new_records = records.split_off(first);
        small::sort_by_key(&mut new_records, |record| record.time);
        records.append(&mut new_records);
    }
}

/// Returns the node that a scheduled event's action is for, or the twin that it starts, or else [`NO_NODE`]. The record does
/// not name its timeline entry. But entries that start or end at the same time do so in order, so the nth record at that
/// time belongs to the nth of them.
fn acting_node(core: &Core, record: &Record) -> u32 {
    let events = core.entries.iter().flat_map(|entry| match entry {
        Entry::Action(at, action) => [Some((*at, action.node)), None],
        Entry::Fault(fault) if fault.kind == FaultKind::Byzantine => {
            [Some((fault.at, core.selected(&fault.from).pop())), None]
        }
        Entry::Fault(fault) => {
            [Some((fault.at, None)), fault.duration.map(|duration| (fault.at.saturating_add(duration), None))]
        }
    });
    let recent = core.trace.iter().rev().take_while(|other| other.time >= record.time);
    let rank = recent.filter(|other| other.kind == Kind::Schedule && other.event < record.event).count();
    let event = events.flatten().filter(|(at, _)| *at == record.time).nth(rank);
    event.and_then(|(_, node)| node).map_or(NO_NODE, |node| node.0)
}

/// Takes the observations that the nested instances have made, in the order in which they happened.
pub(crate) fn drain_nested(simulation: &mut dyn Simulation, instances: &[Instance]) -> Vec<NestedEntry> {
    let mut nested = Vec::new();
    simulation.drain_nested(&mut nested);
    small::sort_by_key(&mut nested, |entry| entry.observation.time);
    small::sort_by_key(&mut nested, |entry| entry.after);
    let convert = |NestedObservation { instance, after, observation, .. }| NestedEntry {
        after,
        observation: instances[instance as usize].numbering.observation(observation),
    };
    nested.into_iter().map(convert).collect()
}
