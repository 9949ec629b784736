//! A range of the trace, recreated by replay. Runs do not store their full trace.

use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::trace::{Kind, Record};

use crate::i18n::labels;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::event_log::sentences::observation_sentence;
use crate::run::experiment::Experiment;
use crate::run::time_travel::replay::Replay;

/// The `node` of a trace record for a fault or action, and the `peer` of a record that has no other node.
pub(crate) const NO_NODE: u32 = u32::MAX;

/// The trace records and observations of consecutive events. An *observation* is
/// something that was reported during an event, such as a node's note or the result of a client operation.
#[derive(Default)]
pub(crate) struct TraceWindow {
    pub records: Vec<Record>,
    pub observations: Vec<Observation>,
}

impl TraceWindow {
    /// Replays from the last snapshot before event `from` through event `to`. A run of user-written code reads
    /// its step log instead, if that reaches back to `from`.
    pub(crate) fn replay(experiment: &Experiment, from: u64, to: u64) -> Self {
        let mut window = Self::default();
        let (start, _) = experiment.time_travel.starting_point(&|position| position.events < from);
        let log = &experiment.time_travel.step_log;
        if let Some(steps) = log.steps(start.events() + 1, to).or_else(|| log.steps(from, to)) {
            for step in steps {
                window.records.extend_from_slice(&step.records);
                window.observations.extend_from_slice(&step.observations);
            }
        } else {
            Replay::before_event(experiment, from).run_traced(
                experiment,
                to,
                experiment.frontier(),
                &mut window.records,
                Some(&mut window.observations),
            );
        }
        // A replay cannot stop inside a step, and a fault on several nodes produces several events in one.
        window.records.truncate(window.records.partition_point(|record| record.event <= to));
        window.observations.retain(|observation| observation.event <= to);
        window
    }

    /// Estimates the interpreter's work for a window that ends with `event`.
    pub(crate) fn work(experiment: &Experiment, event: u64) -> u64 {
        let time_travel = &experiment.time_travel;
        if time_travel.step_log.steps(event, event).is_some() { 0 } else { time_travel.work_to_replay(event) }
    }

    /// Returns the number of the first event, or `u64::MAX` if the window is empty.
    pub(crate) fn first_event(&self) -> u64 {
        self.records.first().map_or(u64::MAX, |record| record.event)
    }

    /// Returns the record of `event`. Records of messages lost during the event share its number but come
    /// after it.
    pub(crate) fn event(&self, event: u64) -> Option<&Record> {
        let index = self.records.partition_point(|record| record.event < event);
        self.records.get(index).filter(|record| record.event == event)
    }

    /// Returns the label of the record's message kind.
    pub(crate) fn message_label(experiment: &Experiment, record: &Record) -> String {
        labels::message_by_index(experiment.instance().algorithm(), record.label)
    }

    /// Returns the notes that the members of a design have made between two events of its front. They have the
    /// number of the earlier event, but their own nodes and times.
    pub(crate) fn member_notes(&self, experiment: &Experiment) -> impl Iterator<Item = &Observation> {
        let observations = if experiment.design.is_some() { &self.observations[..] } else { &[] };
        let is_separate =
            |note: &&Observation| self.event(note.event).is_none_or(|record| !belongs_to(note, record));
        observations
            .iter()
            .filter(|other| matches!(other.what, ObservationKind::Note(..)))
            .filter(is_separate)
    }

    /// Describes an event using its observations, or with a generic sentence for its kind if it has none.
    pub(crate) fn sentence(&self, experiment: &Experiment, record: &Record) -> String {
        let start = self.observations.partition_point(|observation| observation.event < record.event);
        let observations = self.observations[start..].iter().take_while(|other| other.event == record.event);
        let observations =
            observations.filter(|other| experiment.design.is_none() || belongs_to(other, record));
        let sentences: Vec<String> =
            observations.filter_map(|observation| describe_observation(experiment, observation)).collect();
        if !sentences.is_empty() {
            return sentences.join("; ");
        }
        let id = match record.kind {
            Kind::Served if record.peer == NO_NODE => "step-work",
            Kind::Start => "step-start",
            Kind::Arrive => "step-arrive",
            Kind::Served => "step-served",
            Kind::Timer => "step-timer",
            Kind::Synced => "step-synced",
            Kind::Broken => "step-broken",
            Kind::Schedule => "step-fault",
            Kind::Lost => "step-lost",
        };
        let args = [
            ("peer", experiment.node_name(record.peer)),
            ("message", Self::message_label(experiment, record)),
            ("sent", format_time(record.sent)),
        ];
        translate(id, &args)
    }
}

/// Returns false if an observation of a design is a note from another node or another time than the record's.
fn belongs_to(observation: &Observation, record: &Record) -> bool {
    !matches!(observation.what, ObservationKind::Note(..))
        || (observation.node.0, observation.time) == (record.node, record.time)
}

/// Describes an observation. Returns `None` for the kinds that other records already cover.
fn describe_observation(experiment: &Experiment, observation: &Observation) -> Option<String> {
    Some(match &observation.what {
        ObservationKind::Note(..) | ObservationKind::Fault(..) | ObservationKind::NoEffect(_) => {
            observation_sentence(experiment, observation)?
        }
        ObservationKind::Invoke(operation, _) => {
            let label = labels::operation(operation.function, operation.key);
            translate("step-invoke", &[("what", label)])
        }
        ObservationKind::Complete(_, Outcome::Ok(_), _) => translate("step-answered", &[]),
        ObservationKind::Complete(..) => translate("step-failed", &[]),
        ObservationKind::Born
        | ObservationKind::Died(_)
        | ObservationKind::Lost(..)
        | ObservationKind::Breach(_) => return None,
    })
}
