//! Runs a scenario, and records its waits, its decisions and its clients' experience during one period.
//!
//! Waits store nothing, so they are sampled: every 500th of the period, and more often just after a fault begins or ends.

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_scenario::Scenario;
use netsplit_sim::time::MILLISECOND;

use super::harm::SAME_TIME;
use super::impact::{Impact, Outcome};
use crate::present::narration::reasons::{RunReason, current_reasons, decision_in, is_wait};
use crate::present::narration::service::progress;
use crate::run::experiment::{Experiment, Options};
use crate::run::trace::total_events;
use crate::teach::counterexample::faults::effective_origins;

const SAMPLES: u64 = 500;
/// No more waits than this are recorded, and no more repetitions of one decision.
const MAX_EPISODES: usize = 2_000;
const MAX_REPETITIONS: usize = 200;

/// The period to observe. Times are in ns.
#[derive(Clone)]
pub(crate) struct Window {
    pub from: u64,
    pub until: u64,
    /// The times at which faults begin or end.
    pub changes: Vec<u64>,
    /// The period ends just before the first of these times at which the system is not in trouble.
    pub early_ends: Vec<u64>,
    /// A time at which each open wait is kept as it is then.
    pub mark: Option<u64>,
    /// The latency above which a request counts as slow. Without one, it follows from the requests before the period.
    pub slow_after: Option<u64>,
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
    /// The period that was observed, with which another run can be observed in the same way.
    pub window: Window,
    /// In the order in which they began.
    pub episodes: Vec<Episode>,
    pub impact: Impact,
    /// The leader just before the period.
    pub leader: Option<String>,
}

impl Observed {
    /// Returns `None` if the scenario is invalid, or takes too many events.
    pub(crate) fn run(scenario: &Scenario, window: &Window) -> Option<Self> {
        let mut run = Experiment::open_with(scenario, Options::FORWARD_ONLY).ok()?;
        advance(&mut run, window.from.saturating_sub(1), window.event_limit)?;
        let impact = Impact::new(&run, window.from, window.slow_after);
        let window = Window { slow_after: Some(impact.slow_after), ..window.clone() };
        let mut this = Self { leader: run.leader(), run, window, episodes: Vec::new(), impact };
        let (mut time, mut previous) = (this.window.from, None);
        loop {
            let logged = this.run.recorder.log_records_written();
            advance(&mut this.run, time, this.window.event_limit)?;
            this.add_decisions(logged);
            let is_blocked = this.add_sample(time, previous);
            let is_calm = !is_blocked && !this.impact.is_down();
            if time >= this.window.until || (is_calm && this.window.early_ends.contains(&(time + 1))) {
                break;
            }
            (previous, time) = (Some(time), this.window.next_sample(time));
        }
        this.impact.finish(&this.run, time);
        this.window.early_ends.clear();
        this.window.until = time;
        while !this.run.run_checker(u64::MAX) {}
        Some(this)
    }

    /// Puts an outcome of this run into a sentence without a period.
    pub(super) fn describe(&self, outcome: Outcome) -> String {
        let (from, until) = (self.window.from, outcome.recovery().unwrap_or(self.window.until));
        let starts: Vec<u64> = effective_origins(&self.run).into_iter().map(|(at, _)| at).collect();
        let later = starts.iter().filter(|at| (from + SAME_TIME..until).contains(at));
        self.impact.describe(
            outcome,
            if starts.iter().any(|at| *at <= until) { 1 + later.count() as u64 } else { 0 },
        )
    }

    /// The number of acknowledged writes that were lost in the period.
    pub(super) fn lost_writes(&self) -> u64 {
        let before = self.run.recorder.lost_writes_at(self.window.from.saturating_sub(1));
        self.run.recorder.lost_writes_at(self.window.until).saturating_sub(before)
    }

    /// Whether an invariant was violated in the period, or a client saw an inconsistent result.
    pub(super) fn has_violation(&self) -> bool {
        let invariants = self.run.recorder.invariant_violations.iter().map(|record| record.time);
        let anomalies = self.run.checks().violations().into_iter().map(|(_, time)| time);
        invariants.chain(anomalies).any(|time| time >= self.window.from)
    }

    /// Adds the decisions that follow the first `logged` records of the event log.
    fn add_decisions(&mut self, logged: u64) {
        let (log, new) = (&self.run.recorder.log, self.run.recorder.log_records_written() - logged);
        for record in log.range(log.len().saturating_sub(new as usize), log.len()) {
            let Some(decision) = decision_in(&self.run, record) else { continue };
            if self.episodes.iter().filter(|it| it.first.id() == decision.id()).count() < MAX_REPETITIONS {
                self.episodes.push(Episode::new(record.time, decision));
            }
        }
    }

    /// Adds the waits and the requests up to `time`. Returns whether a wait is blocking.
    fn add_sample(&mut self, time: u64, previous: Option<u64>) -> bool {
        let mut reasons = current_reasons(&self.run);
        self.impact.sample(&self.run, time, progress(&reasons).map(|(progress, _)| progress));
        reasons.retain(|it| is_wait(it.kind()));
        let is_blocked = reasons.iter().any(|it| it.kind() == ReasonKind::Blocking);
        if is_blocked {
            self.impact.last_blocked = time;
        }
        for wait in reasons {
            let count = self.episodes.len();
            match self.episodes.iter_mut().rfind(|it| Some(it.to) == previous && it.is_like(&wait)) {
                Some(episode) => {
                    if self.window.mark == Some(time) {
                        episode.marked = Some(wait.clone());
                    }
                    (episode.to, episode.last) = (time, wait);
                }
                None if count < MAX_EPISODES || time == self.window.until => {
                    self.episodes.push(Episode::new(time, wait))
                }
                None => {}
            }
        }
        is_blocked
    }
}

/// Returns `None` if the run takes more than `event_limit` events.
pub(super) fn advance(run: &mut Experiment, time: u64, event_limit: u64) -> Option<()> {
    while !run.advance(time, event_limit).done {
        if total_events(run, run.simulation.as_ref()) >= event_limit {
            return None;
        }
    }
    Some(())
}
