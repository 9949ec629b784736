//! A range of the trace, recreated by replay. Runs do not store their full trace.

use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::small;
use netsplit_sim::trace::Kind;

use crate::check::design::part_title;
use crate::i18n::labels;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::event_log::sentences::observation_sentence;
use crate::run::experiment::Experiment;
use crate::run::numbering::{has_run, locate_event, message_label};
use crate::run::time_travel::replay::Replay;
use crate::run::trace::{NO_NODE, TraceRecord};

/// The trace records and observations of consecutive events of all instances. An *observation* is
/// something that was reported during an event, such as a node's note or the result of a client operation.
#[derive(Default)]
pub(crate) struct TraceWindow {
    /// In the order in which they happened.
    pub records: Vec<TraceRecord>,
    /// The indices of `records`, sorted by event number.
    by_event: Vec<usize>,
    /// Sorted by event number.
    observations: Vec<Observation>,
}

impl TraceWindow {
    pub(crate) fn new(records: Vec<TraceRecord>, mut observations: Vec<Observation>) -> Self {
        let mut by_event: Vec<usize> = (0..records.len()).collect();
        small::sort_by_key(&mut by_event, |index| records[*index].event);
        small::sort_by_key(&mut observations, |observation| observation.event);
        Self { records, by_event, observations }
    }

    /// Replays from the last snapshot before the events `from` and `to` through `to`. A run with slow events reads its
    /// step log instead, if that reaches back to `from`.
    pub(crate) fn replay(experiment: &Experiment, from: u64, to: u64) -> Self {
        let _names = experiment.use_names();
        let (mut records, mut observations) = (Vec::new(), Vec::new());
        let (start, scheduled) = experiment
            .time_travel
            .start_before(&|start| !has_run(experiment, start, from) && !has_run(experiment, start, to));
        let log = &experiment.time_travel.step_log;
        if let Some(steps) = log.steps(start.events() + 1, to).or_else(|| log.steps(from, to)) {
            for step in steps {
                records.extend(step.records.iter().map(TraceRecord::of_main_instance));
                observations.extend_from_slice(&step.observations);
            }
        } else {
            let mut replay = Replay { simulation: start.fork(), scheduled };
            replay.run_traced(experiment, to, experiment.frontier(), &mut records, Some(&mut observations));
        }
        // A replay cannot stop inside a step, and a fault on several nodes produces several events in one.
        if let Some(last) = records.iter().rposition(|record| record.event == to) {
            records.truncate(last + 1);
        }
        Self::new(records, observations)
    }

    /// Estimates the interpreter's work for a window that ends with `event`.
    pub(crate) fn work(experiment: &Experiment, event: u64) -> u64 {
        let time_travel = &experiment.time_travel;
        let is_free =
            !experiment.capabilities.has_slow_events || time_travel.step_log.steps(event, event).is_some();
        if is_free { 0 } else { time_travel.work_to_replay(event) }
    }

    /// Returns the lowest event number, or `u64::MAX` if the window is empty.
    pub(crate) fn first_event(&self) -> u64 {
        self.by_event.first().map_or(u64::MAX, |index| self.records[*index].event)
    }

    /// Returns the index of the record of `event`. Records of messages lost during the event share its number but come
    /// after it.
    pub(crate) fn position(&self, event: u64) -> Option<usize> {
        let rank = self.by_event.partition_point(|index| self.records[*index].event < event);
        self.by_event.get(rank).copied().filter(|index| self.records[*index].event == event)
    }

    pub(crate) fn event(&self, event: u64) -> Option<&TraceRecord> {
        self.position(event).map(|index| &self.records[index])
    }

    /// Iterates over what was reported during an event.
    pub(crate) fn observations_of(&self, event: u64) -> impl Iterator<Item = &Observation> {
        let start = self.observations.partition_point(|observation| observation.event < event);
        self.observations[start..].iter().take_while(move |observation| observation.event == event)
    }

    /// Describes an event using its observations, or with a generic sentence for its kind if it has none.
    pub(crate) fn sentence(&self, experiment: &Experiment, record: &TraceRecord) -> String {
        let observations = self.observations_of(record.event);
        let sentences: Vec<String> =
            observations.filter_map(|observation| describe_observation(experiment, observation)).collect();
        if record.kind == Kind::Schedule
            && record.node != NO_NODE
            && let [label, effects @ ..] = &sentences[..]
        {
            let mut observations = self.observations_of(record.event);
            let id = if observations.any(|it| matches!(it.kind, ObservationKind::NoEffect(_))) {
                "step-ignored-action"
            } else if effects.is_empty() {
                "step-action"
            } else {
                return effects.join("; ");
            };
            return translate(id, &[("action", label.clone())]);
        }
        if !sentences.is_empty() {
            return sentences.join("; ");
        }
        let [instance, source] = [record.event, record.cause].map(|event| locate_event(experiment, event).0);
        if record.kind == Kind::Timer && record.cause > 0 && instance.name() != source.name() {
            let (id, part) =
                if record.is_nested() { ("step-to-part", instance) } else { ("step-from-part", source) };
            return translate(id, &[("part", part_title(experiment, part.name()))]);
        }
        let id = match record.kind {
            Kind::Served if record.peer == NO_NODE => "step-work",
            Kind::Start => "step-start",
            Kind::Arrive => "step-arrive",
            Kind::Served => "step-served",
            Kind::Timer => "step-timer",
            Kind::Synced => "step-synced",
            Kind::ConnectionLost => "step-broken",
            Kind::Schedule => "step-fault",
            Kind::Lost => "step-lost",
        };
        let args = [
            ("peer", experiment.node_name(record.peer)),
            ("message", message_label(experiment, record.label)),
            ("sent", format_time(record.sent)),
        ];
        translate(id, &args)
    }
}

/// Describes an observation. Returns `None` for the kinds that other records already cover.
fn describe_observation(experiment: &Experiment, observation: &Observation) -> Option<String> {
    Some(match &observation.kind {
        ObservationKind::Note { .. } | ObservationKind::Fault { .. } | ObservationKind::NoEffect(_) => {
            observation_sentence(experiment, observation)?
        }
        ObservationKind::Invoke { operation, .. } => {
            let label = labels::operation(operation.function, operation.key);
            translate("step-invoke", &[("what", label)])
        }
        ObservationKind::Complete { outcome: Outcome::Ok(_), .. } => translate("step-answered", &[]),
        ObservationKind::Complete { .. } => translate("step-failed", &[]),
        ObservationKind::Started
        | ObservationKind::Exited(_)
        | ObservationKind::Lost { .. }
        | ObservationKind::Violation(_) => return None,
    })
}
