//! Scans the event log for *highlights*: events that deserve slow motion, such as faults, elections and
//! violations.

use netsplit_scenario::Target;
use netsplit_sim::time::Nanos;

use crate::catalog::declarations::capabilities_of;
use crate::i18n::text::{self, translate};
use crate::present::event_log::sentences::to_entry;
use crate::run::experiment::Experiment;
use crate::run::recording::records::{LogEvent, LogRecord};
use crate::run::timeline::entry::Origin;

/// A failed request is not a new highlight if it follows the previous failure within this time.
const FAILURE_BURST_GAP: Nanos = 1_000_000_000;
/// Highlights beyond this number are ignored.
const MAX_HIGHLIGHTS: usize = 20_000;

/// An event that playback slows down for.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Highlight {
    /// The simulated time.
    pub time: Nanos,
    /// A short description for the viewer, such as "an election".
    pub reason: String,
    /// Whether the scenario or the user caused the event. Later highlights then no longer count as repeats of
    /// earlier ones.
    pub is_scripted: bool,
}

/// Collects highlights incrementally as a run advances.
#[derive(Default)]
pub(super) struct HighlightCollector {
    pub highlights: Vec<Highlight>,
    log_records_seen: u64,
    last_failure_time: Option<u64>,
}

impl HighlightCollector {
    /// Processes the log records written since the previous call.
    pub(super) fn collect(&mut self, experiment: &Experiment) {
        let log = &experiment.recorder.log;
        let records_written = experiment.recorder.log_records_written();
        // The log has a limited size, so it may already have dropped some of the new records.
        let new_count = log.len().min((records_written - self.log_records_seen) as usize);
        self.log_records_seen = records_written;
        for record in log.range(log.len() - new_count, log.len()) {
            if self.highlights.len() < MAX_HIGHLIGHTS {
                let highlight = self.highlight_for(experiment, record);
                self.highlights.extend(highlight);
            }
        }
    }

    fn highlight_for(&mut self, experiment: &Experiment, record: &LogRecord) -> Option<Highlight> {
        let mut is_scripted = false;
        // Each step of a slow system is notable, and its normal speed already shows them one by one.
        let is_slow_system = || capabilities_of(experiment.document()).step_interval_param.is_some();
        let reason = match &record.kind {
            LogEvent::Note(note, is_notable) => {
                let reason_id = format!("pace-{}", note.id);
                if text::has_message(&reason_id) {
                    translate(&reason_id, &[])
                } else if *is_notable && !is_slow_system() {
                    translate("pace-decision", &[])
                } else {
                    return None;
                }
            }
            LogEvent::InvariantViolation(_) => translate("pace-violation", &[]),
            LogEvent::Fault { entry: index, .. } => {
                let origin = experiment.timeline.origin(*index);
                is_scripted = !matches!(origin, Some(Origin::Chaos(_)) | None);
                // In a system without clients, the actions are the workload. They get a generic reason, because the
                // name of the first one would otherwise label the whole run.
                let are_actions_workload =
                    !experiment.instance().has_clients() && experiment.scenario.actions.len() > 1;
                let fault = match origin {
                    Some(Origin::Fault(position)) => experiment.scenario.faults.get(position),
                    _ => None,
                };
                if are_actions_workload && matches!(origin, Some(Origin::Action(_))) {
                    translate("pace-moment", &[])
                } else if is_scripted
                    && !fault.is_some_and(|fault| matches!(fault.target, Target::Message(_)))
                {
                    to_entry(experiment, record).sentence
                } else {
                    // A message's name, such as "n1>n2@2.25", means nothing to a viewer.
                    translate("pace-fault", &[])
                }
            }
            LogEvent::Answered(..) => translate("pace-answer", &[]),
            LogEvent::Failed { .. } => {
                let previous_failure = self.last_failure_time.replace(record.time);
                if previous_failure.is_some_and(|previous| record.time - previous <= FAILURE_BURST_GAP) {
                    return None;
                }
                translate("pace-failed", &[])
            }
            LogEvent::NoOp(_) | LogEvent::Lost { .. } => return None,
        };
        Some(Highlight { time: record.time, reason, is_scripted })
    }
}
