//! Where something is decided in a run, with the reason in a few words.

use crate::i18n::text::{self, translate};
use crate::present::event_log::sentences::to_entry;
use crate::run::experiment::Experiment;
use crate::run::recording::records::{LogEvent, LogRecord};
use crate::run::timeline::entry::Origin;

/// Requests that fail within this time of each other are one spot (ns).
const SPELL: u64 = 1_000_000_000;
/// So many spots are kept: a run with more is played by its first ones.
const MOST: usize = 20_000;

/// Something is decided here.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Highlight {
    /// When (ns).
    pub at: u64,
    /// What it is.
    pub reason: String,
    /// The document, or a hand, has done it: what follows is looked at as if for the first time.
    pub is_scripted: bool,
}

/// The spots of a run so far.
#[derive(Default)]
pub(super) struct HighlightCollector {
    pub highlights: Vec<Highlight>,
    /// Lines of the event log that were read.
    read: u64,
    failed: Option<u64>,
}

impl HighlightCollector {
    /// Takes what the run has said since the last time.
    pub(super) fn collect(&mut self, x: &Experiment) {
        let (lines, written) = (&x.recorder.log, x.recorder.log_records_written());
        let new = lines.len().min((written - self.read) as usize);
        self.read = written;
        for line in lines.range(lines.len() - new, lines.len()) {
            if self.highlights.len() < MOST {
                let spot = self.spot(x, line);
                self.highlights.extend(spot);
            }
        }
    }

    fn spot(&mut self, x: &Experiment, line: &LogRecord) -> Option<Highlight> {
        let mut fresh = false;
        let why = match &line.kind {
            LogEvent::Note(said, notable) => {
                let own = format!("pace-{}", said.id);
                match text::has_message(&own) {
                    true => translate(&own, &[]),
                    false if *notable => translate("pace-decision", &[]),
                    false => return None,
                }
            }
            LogEvent::InvariantViolation(_) => translate("pace-violation", &[]),
            LogEvent::Fault(index, _) => {
                fresh = !matches!(x.timeline.origin(*index), Some(Origin::Chaos(_)) | None);
                if fresh { to_entry(x, line).sentence } else { translate("pace-fault", &[]) }
            }
            LogEvent::Answered(..) => translate("pace-answer", &[]),
            LogEvent::Failed(..) => {
                let last = self.failed.replace(line.time);
                if last.is_some_and(|last| line.time - last <= SPELL) {
                    return None;
                }
                translate("pace-failed", &[])
            }
            LogEvent::NoOp(_) | LogEvent::Lost(..) => return None,
        };
        Some(Highlight { at: line.time, reason: why, is_scripted: fresh })
    }
}
