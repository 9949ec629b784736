//! Finds the moments at which a fault is most likely to do harm.
//!
//! Bugs hide in short windows: just after a vote, or between a write and its sync. A random time rarely hits
//! one, so the search aims at events instead. It sorts them into classes, and gives a rare class, such as a
//! vote, at least the same chance as a frequent one, such as a heartbeat.
//!
//! The [`Census`] counts and samples the classes in one run without added faults. A class is a `u64`: for an ordinary event,
//! it packs the instance, the kind of event, the kind of message or timer, and the [`UNSYNCED`] bit.

use netsplit_sim::core::WriteCounts;
use netsplit_sim::draw::hash_bytes;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::Kind;

use super::dice::Dice;
use crate::run::experiment::Experiment;
use crate::run::numbering::locate_event;
use crate::run::recording::records::LogEvent;
use crate::run::trace::TraceRecord;

/// The census looks at no more than this many events.
const MAX_CENSUS_EVENTS: u64 = 200_000;
/// The size of the random sample that the census keeps of each class.
const EVENTS_PER_CLASS: usize = 64;
/// A class with fewer events than this in the census is rare.
const RARE_COUNT: u64 = 20;
/// While waiting for an event, the chance (in percent) of choosing the first one of a class.
const CHANCE_IF_RARE: u64 = 30;
const CHANCE_IF_FREQUENT: u64 = 4;
/// The number of events after which waiting for a suitable one ends.
const MAX_EVENTS_TO_WAIT: u64 = 3000;

/// The bit of a class that marks a notable entry of the event log. The other bits identify its message.
const NOTABLE: u64 = 1 << 63;
/// The bit of a class that marks an event after which its node has writes that are not synced yet.
const UNSYNCED: u64 = 1 << 16;
/// The bits of any other class from this one on hold the index of its instance.
const INSTANCE_SHIFT: u32 = 17;

/// An event at which a fault can be aimed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Event {
    pub time: u64,
    pub node: u32,
    /// The message that arrived.
    pub message: Option<ArrivedMessage>,
}

/// Where a message came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ArrivedMessage {
    pub sender: u32,
    pub sent: Nanos,
}

#[derive(Default)]
struct Class {
    count: u64,
    sample: Vec<Event>,
}

/// A sample of the events in the run without added faults.
#[derive(Default)]
pub(super) struct Census {
    classes: Map<u64, Class>,
    /// The number of events that the whole run has, or would have at the observed rate.
    pub total_events: u64,
}

impl Census {
    /// Runs the experiment, and samples its events after the time `from`.
    pub(super) fn take(mut experiment: Experiment, from: u64) -> Self {
        let mut census = Self::default();
        let mut dice = Dice::new(0);
        experiment.seek(from);
        let last_event = experiment.events() + MAX_CENSUS_EVENTS;
        let mut records = Vec::new();
        while experiment.events() < last_event && experiment.step_traced(&mut records) {
            if let Some((class, event)) = latest_event(&experiment, &records) {
                census.add(class, event, &mut dice);
            }
        }
        for record in experiment.recorder.log.iter().filter(|record| record.time >= from) {
            if let LogEvent::Note(text, true) = &record.kind
                && is_target(&experiment, record.node)
            {
                let event = Event { time: record.time, node: record.node, message: None };
                census.add(NOTABLE | hash_bytes(text.id.as_bytes()), event, &mut dice);
            }
        }
        let share_simulated = (experiment.now() + 1) as f64 / (experiment.duration() + 1) as f64;
        census.total_events = (experiment.events() as f64 / share_simulated) as u64;
        census
    }

    /// Adds an event to its class by reservoir sampling.
    fn add(&mut self, class: u64, event: Event, dice: &mut Dice) {
        let class = self.classes.get_or_insert_with(class, Class::default);
        class.count += 1;
        if class.sample.len() < EVENTS_PER_CLASS {
            class.sample.push(event);
        } else if let Some(replaced) = class.sample.get_mut(dice.below(class.count) as usize) {
            *replaced = event;
        }
    }

    /// Picks an event before the time `until`. It prefers notable events, and those just before a sync.
    pub(super) fn pick(&self, until: u64, dice: &mut Dice) -> Option<Event> {
        let is_preferred = |class: u64| class & (NOTABLE | UNSYNCED) != 0;
        let only_preferred = dice.chance(50) && self.classes.keys().any(|class| is_preferred(*class));
        let classes = self.classes.iter().filter(|(class, _)| !only_preferred || is_preferred(**class));
        let (_, class) = classes.clone().nth(dice.index(classes.count()))?;
        let in_time = class.sample.iter().filter(|event| event.time < until);
        in_time.clone().nth(dice.index(in_time.count())).copied()
    }

    /// Advances the run to a random event before the time `until`, preferring the classes that the census saw
    /// rarely or never. These are usually the system's reaction to an earlier fault.
    pub(super) fn wait(
        &self,
        experiment: &mut Experiment,
        until: u64,
        needs_message: bool,
        dice: &mut Dice,
    ) -> Option<Event> {
        let mut seen_classes = Set::new();
        let mut chosen = None;
        let last_event = experiment.events() + MAX_EVENTS_TO_WAIT;
        let mut records = Vec::new();
        while experiment.now() < until
            && experiment.events() < last_event
            && experiment.step_traced(&mut records)
        {
            let Some((class, event)) = latest_event(experiment, &records) else { continue };
            if needs_message && event.message.is_none() {
                continue;
            }
            chosen = Some(event);
            let is_rare = self.classes.get(&class).is_none_or(|class| class.count < RARE_COUNT);
            let is_first_of_class = seen_classes.add(class);
            if is_first_of_class && dice.chance(if is_rare { CHANCE_IF_RARE } else { CHANCE_IF_FREQUENT }) {
                break;
            }
        }
        chosen
    }
}

/// Whether a fault on a node can violate a promise. One on a node that only monitors the system cannot.
fn is_target(experiment: &Experiment, node: u32) -> bool {
    experiment.instance().nodes().contains(&node)
}

/// The last event among the `records` of a step, and its class. Returns `None` if it did not happen at a node.
fn latest_event(experiment: &Experiment, records: &[TraceRecord]) -> Option<(u64, Event)> {
    // The messages that were lost during an event are recorded after it.
    let last = records.last()?.event;
    let record = records.iter().find(|record| record.event == last && record.kind != Kind::Lost)?;
    if !is_target(experiment, record.node) {
        return None;
    }
    let numbering = &locate_event(experiment, last).0.numbering;
    let core = numbering.simulation_in(experiment.simulation.as_ref()).core();
    let WriteCounts { at_risk: unsynced_writes, .. } = core.write_counts(numbering.local_node(record.node));
    let class = (numbering.index as u64) << INSTANCE_SHIFT
        | (record.kind as u64) << 8
        | u64::from(record.label)
        | if unsynced_writes > 0 { UNSYNCED } else { 0 };
    let is_in_flight = record.kind == Kind::Arrive
        && record.peer != record.node
        && record.sent < record.time
        && is_target(experiment, record.peer);
    let message = is_in_flight.then_some(ArrivedMessage { sender: record.peer, sent: record.sent });
    Some((class, Event { time: record.time, node: record.node, message }))
}
