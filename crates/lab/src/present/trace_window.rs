//! A part of the run's trace, made again by replay, and what was said on the way.

use netsplit_sim::history::{Observation, Outcome, What};
use netsplit_sim::trace::{Kind, Record};

use crate::i18n::labels;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::event_log::sentences::observation_sentence;
use crate::run::experiment::Experiment;
use crate::run::time_travel::replay::Replay;

/// Records in the order of their events, from a copy of the world on.
#[derive(Default)]
pub(crate) struct TraceWindow {
    pub records: Vec<Record>,
    pub observations: Vec<Observation>,
}

impl TraceWindow {
    /// From the copy of the world before an event up to another one.
    pub(crate) fn replay(x: &Experiment, from: u64, to: u64) -> Self {
        let mut window = Self::default();
        let mut replay = Replay::before_event(x, from);
        replay.run_traced(x, to, x.frontier(), &mut window.records, Some(&mut window.observations));
        // A fault on several nodes makes several events at once.
        window.records.truncate(window.records.partition_point(|record| record.event <= to));
        window
    }

    /// The number of its first event.
    pub(crate) fn first_event(&self) -> u64 {
        self.records.first().map_or(u64::MAX, |record| record.event)
    }

    /// The record of an event itself: losses on the way carry the number of the event that they happened in.
    pub(crate) fn event(&self, event: u64) -> Option<&Record> {
        let from = self.records.partition_point(|record| record.event < event);
        self.records.get(from).filter(|record| record.event == event)
    }

    /// The label of the message that a record is about.
    pub(crate) fn message_label(x: &Experiment, record: &Record) -> String {
        labels::message_by_index(x.instance().algorithm(), record.label)
    }

    /// What happened in an event, in a sentence: what its node said, otherwise what the engine knows.
    pub(crate) fn sentence(&self, x: &Experiment, record: &Record) -> String {
        let from = self.observations.partition_point(|seen| seen.event < record.event);
        let said = self.observations[from..].iter().take_while(|seen| seen.event == record.event);
        let said: Vec<String> = said.filter_map(|seen| spoken(x, seen)).collect();
        if !said.is_empty() {
            return said.join("; ");
        }
        let id = match record.kind {
            Kind::Served if record.peer == u32::MAX => "step-work",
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
            ("peer", x.node_name(record.peer)),
            ("message", Self::message_label(x, record)),
            ("sent", format_time(record.sent)),
        ];
        translate(id, &args)
    }
}

/// What an observation says about its event; nothing for those that belong to other records.
fn spoken(x: &Experiment, seen: &Observation) -> Option<String> {
    Some(match &seen.what {
        What::Note(..) | What::Fault(..) | What::NoEffect(_) => observation_sentence(x, seen)?,
        What::Invoke(operation, _) => {
            let what = labels::operation(operation.function, operation.key);
            translate("step-invoke", &[("what", what)])
        }
        What::Complete(_, Outcome::Ok(_), _) => translate("step-answered", &[]),
        What::Complete(..) => translate("step-failed", &[]),
        What::Born | What::Died(_) | What::Lost(..) | What::Breach(_) => return None,
    })
}
