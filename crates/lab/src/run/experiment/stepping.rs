//! Moves the cursor: advance, step, step back and seek.

use crate::run::experiment::Experiment;
use crate::run::experiment::event_loop::RunOutcome;

/// Events after which a run ends, whatever its duration.
pub const MAX_EVENTS: u64 = 200_000_000;
/// Events of one instant that [`Experiment::advance`] adds to its budget so as not to stop in its midst.
const SAME_INSTANT: u64 = 1_000_000;

impl Experiment {
    /// Goes on judging what clients saw, in about so many steps; whether it has caught up with the frontier.
    pub fn run_checker(&mut self, steps: u64) -> bool {
        self.instances[0].run_checker(steps)
    }
}

/// How far [`Experiment::advance`] came.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Advance {
    /// The cursor's time now (ns).
    pub reached_ns: u64,
    /// The instant asked for, or the end of the run, has been reached; false where the budget ran out first.
    pub done: bool,
}

impl Experiment {
    /// Moves the cursor (and, beyond it, the frontier) forward, running about `budget_events` at most.
    pub fn advance(&mut self, until_ns: u64, budget_events: u64) -> Advance {
        let until = until_ns.min(self.duration());
        if self.stop_conditions.is_active() {
            return self.advance_to_stop(until, budget_events);
        }
        let mut pumped =
            if until < self.now() { RunOutcome::Done } else { self.run_until(until, budget_events) };
        if pumped == RunOutcome::OutOfBudget {
            // Not in the midst of an instant: a person sees instants, and so does a link.
            let now = self.now();
            self.run_until(now, SAME_INSTANT);
            if now == until {
                pumped = RunOutcome::Done;
            }
        }
        Advance { reached_ns: self.now(), done: pumped != RunOutcome::OutOfBudget }
    }

    /// Runs one event; false at the end of the run.
    pub fn step(&mut self) -> bool {
        let before = self.events();
        self.run_until(self.duration(), 1);
        self.events() > before
    }

    /// Runs on until so many events have been processed in all, or the run ends; for comparisons of two runs.
    pub fn run_to_event(&mut self, event: u64) {
        let mut before = None;
        while self.events() < event && before != Some(self.events()) {
            before = Some(self.events());
            self.run_until(self.duration(), event - self.events());
        }
    }

    /// Undoes one event; false at the start.
    pub fn step_back(&mut self) -> bool {
        let events = self.events();
        if events == 0 {
            return false;
        }
        self.restore_snapshot(|snapshot| snapshot.events < events);
        // A fault on all nodes makes one event for itself and one for each of them.
        let most_at_once = self.node_names.len() as u64 + 1;
        while (events - 1 - self.events()) / most_at_once > 0 {
            self.run_until(self.duration(), (events - 1 - self.events()) / most_at_once);
        }
        let near = (self.simulation.fork(), self.timeline.scheduled);
        let mut steps = 0;
        while self.events() < events && self.step() {
            steps += 1;
        }
        (self.simulation, self.timeline.scheduled) = near;
        for _ in 1..steps {
            self.step();
        }
        true
    }

    /// Puts the cursor after everything due at `t_ns` (at most the end of the run).
    pub fn seek(&mut self, t_ns: u64) {
        let target = t_ns.min(self.duration());
        let near = self.time_travel.snapshots.latest(|snapshot| snapshot.now <= target).events;
        if target < self.now() || near > self.events() {
            self.restore_snapshot(|snapshot| snapshot.now <= target);
        }
        self.seek_forward(target);
    }

    pub(super) fn seek_forward(&mut self, target: u64) {
        while self.run_until(target, u64::MAX) == RunOutcome::OutOfBudget {}
    }
}

impl Experiment {
    /// Runs on event by event, and stops at the first breakpoint that is hit, and where what is waited for comes true.
    pub(super) fn advance_to_stop(&mut self, until: u64, budget: u64) -> Advance {
        // Evaluating conditions reads the whole experiment, so they are moved out of it for the duration of the call.
        let mut conditions = std::mem::take(&mut self.stop_conditions);
        self.stop_conditions.is_collecting = true;
        let mut done = until <= self.now();
        done |= conditions.arm(self);
        let last_event = self.events().saturating_add(budget);
        while !done && self.events() < last_event {
            let before = (self.events(), self.now());
            let target = until.min(conditions.next_check_time(self));
            let outcome = self.run_until(target, 1);
            let must_stop = conditions.update(self, before, &self.stop_conditions.observations);
            self.stop_conditions.observations.clear();
            done = must_stop || (outcome == RunOutcome::Done && target >= until) || self.finished();
        }
        conditions.evaluated_at = Some(self.cursor());
        self.stop_conditions = conditions;
        Advance { reached_ns: self.now(), done }
    }
}
