//! Where something is decided in a run, with the reason in a few words.

use crate::experiment::Experiment;
use crate::log;
use crate::recorder::{Line, LineKind};
use crate::text::{self, say};
use crate::timeline::Origin;

/// Requests that fail within this time of each other are one spot (ns).
const SPELL: u64 = 1_000_000_000;
/// So many spots are kept: a run with more is played by its first ones.
const MOST: usize = 20_000;

/// Something is decided here.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Spot {
    /// When (ns).
    pub at: u64,
    /// What it is.
    pub why: String,
    /// The document, or a hand, has done it: what follows is looked at as if for the first time.
    pub fresh: bool,
}

/// The spots of a run so far.
#[derive(Default)]
pub(super) struct Spots {
    pub list: Vec<Spot>,
    /// Lines of the event log that were read.
    read: u64,
    failed: Option<u64>,
}

impl Spots {
    /// Takes what the run has said since the last time.
    pub(super) fn take(&mut self, x: &Experiment) {
        let (lines, written) = (&x.recorder.lines, x.recorder.written());
        let new = lines.len().min((written - self.read) as usize);
        self.read = written;
        for line in lines.range(lines.len() - new, lines.len()) {
            if self.list.len() < MOST {
                let spot = self.spot(x, line);
                self.list.extend(spot);
            }
        }
    }

    fn spot(&mut self, x: &Experiment, line: &Line) -> Option<Spot> {
        let mut fresh = false;
        let why = match &line.what {
            LineKind::Note(said, notable) => {
                let own = format!("pace-{}", said.id);
                match text::has(&own) {
                    true => say(&own, &[]),
                    false if *notable => say("pace-decision", &[]),
                    false => return None,
                }
            }
            LineKind::Breach(_) => say("pace-violation", &[]),
            LineKind::Fault(index, _) => {
                fresh = !matches!(x.origin(*index), Some(Origin::Chaos(_)) | None);
                if fresh { log::entry(x, line).sentence } else { say("pace-fault", &[]) }
            }
            LineKind::Answered(..) => say("pace-answer", &[]),
            LineKind::Failed(..) => {
                let last = self.failed.replace(line.time);
                if last.is_some_and(|last| line.time - last <= SPELL) {
                    return None;
                }
                say("pace-failed", &[])
            }
            LineKind::NoEffect(_) | LineKind::Lost(..) => return None,
        };
        Some(Spot { at: line.time, why, fresh })
    }
}
