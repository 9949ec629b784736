//! Runs a scenario, and records its waits and decisions during one period.
//!
//! Waits store nothing, so they are sampled: every 500th of the period, and more often just after a fault begins or ends.

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_scenario::Scenario;
use netsplit_sim::time::{MILLISECOND, Nanos};

use crate::present::narration::reasons::{RunReason, current_reasons, decision_in, is_wait};
use crate::run::experiment::{Experiment, Options};
use crate::run::trace::advance_within;

const SAMPLES: u64 = 500;
/// No more waits than this are recorded, and no more repetitions of one decision.
const MAX_EPISODES: usize = 2_000;
const MAX_REPETITIONS: usize = 200;

/// The period to observe.
#[derive(Clone)]
pub(crate) struct Window {
    pub from: Nanos,
    pub until: Nanos,
    /// The times at which faults begin or end.
    pub changes: Vec<Nanos>,
    /// A time at which each open wait is kept as it is then.
    pub mark: Option<Nanos>,
    /// The run is abandoned after this many events.
    pub event_limit: u64,
}

impl Window {
    fn next_sample(&self, now: u64) -> u64 {
        let interval = ((self.until - self.from) / SAMPLES).max(1);
        let last_change = self.changes.iter().filter(|time| **time <= now).max().unwrap_or(&self.from);
        let step = ((now - last_change) / 2).max(MILLISECOND).min(interval);
        let edges = self.changes.iter().flat_map(|time| [time.saturating_sub(1), *time]).chain(self.mark);
        edges.filter(|time| *time > now).fold(now.saturating_add(step).min(self.until), u64::min)
    }
}

/// A decision, or a wait from its first sample to its last.
pub(crate) struct Episode {
    pub from: u64,
    pub to: u64,
    pub first: RunReason,
    /// A wait as it was at `to`.
    pub last: RunReason,
    /// A wait as it was at the window's mark, if it had begun before.
    pub marked: Option<RunReason>,
}

impl Episode {
    fn new(time: u64, reason: RunReason) -> Self {
        Self { from: time, to: time, last: reason.clone(), first: reason, marked: None }
    }

    pub(crate) fn kind(&self) -> ReasonKind {
        self.first.kind()
    }

    pub(super) fn is_decision(&self) -> bool {
        matches!(self.kind(), ReasonKind::Decision(_))
    }

    /// Whether it has the same message, and waits for the same nodes.
    pub(super) fn is_like(&self, other: &RunReason) -> bool {
        let this = &self.last;
        (this.instance, this.id(), this.kind()) == (other.instance, other.id(), other.kind())
            && this.reason.awaited == other.reason.awaited
    }
}

/// A run at the end of the observed period.
pub(crate) struct Observed {
    pub run: Experiment,
    pub window: Window,
    /// In the order in which they began.
    pub episodes: Vec<Episode>,
}

impl Observed {
    /// Returns `None` if the scenario is invalid, or takes too many events.
    pub(crate) fn run(scenario: &Scenario, window: &Window) -> Option<Self> {
        let mut run = Experiment::open_with(scenario, Options::FORWARD_ONLY).ok()?;
        advance_within(&mut run, window.from.saturating_sub(1), window.event_limit)?;
        let mut this = Self { run, window: window.clone(), episodes: Vec::new() };
        let mut time = window.from;
        let mut previous = None;
        loop {
            let logged = this.run.recorder.log_records_written();
            advance_within(&mut this.run, time, window.event_limit)?;
            this.add_decisions(logged);
            this.add_waits(time, previous);
            if time >= window.until {
                return Some(this);
            }
            previous = Some(time);
            time = window.next_sample(time);
        }
    }

    /// Adds the decisions that follow the first `logged` records of the event log.
    fn add_decisions(&mut self, logged: u64) {
        let log = &self.run.recorder.log;
        let new = self.run.recorder.log_records_written() - logged;
        for record in log.range(log.len().saturating_sub(new as usize), log.len()) {
            let Some(decision) = decision_in(&self.run, record) else { continue };
            if self.episodes.iter().filter(|it| it.first.id() == decision.id()).count() < MAX_REPETITIONS {
                self.episodes.push(Episode::new(record.time, decision));
            }
        }
    }

    /// Adds the waits at `time`. The sample before was at `previous`.
    fn add_waits(&mut self, time: u64, previous: Option<u64>) {
        for wait in current_reasons(&self.run).into_iter().filter(|it| is_wait(it.kind())) {
            let count = self.episodes.len();
            match self.episodes.iter_mut().rfind(|it| Some(it.to) == previous && it.is_like(&wait)) {
                Some(episode) => {
                    if self.window.mark == Some(time) {
                        episode.marked = Some(wait.clone());
                    }
                    episode.to = time;
                    episode.last = wait;
                }
                None if count < MAX_EPISODES || time == self.window.until => {
                    self.episodes.push(Episode::new(time, wait))
                }
                None => {}
            }
        }
    }
}
