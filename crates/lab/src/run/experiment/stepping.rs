//! Moves the cursor: advance, step, step back and seek.
//!
//! The *cursor* is the run's current position, and the *frontier* is the furthest position simulated so far.
//! A *step* is one event, except that a fault and its effects on all of its nodes make one step of several events.

use netsplit_sim::time::Nanos;

use super::MAIN_INSTANCE;
use crate::run::breakpoints::evaluate::Step;
use crate::run::experiment::Experiment;
use crate::run::experiment::event_loop::RunOutcome;
use crate::run::experiment::pacing::WorkLimit;
use crate::run::numbering::{has_run, locate_event};
use crate::run::trace::{TraceRecord, event_counts, instant_end, read_trace};

/// The maximum number of events in a run. A run that reaches it ends early.
pub(crate) const MAX_EVENTS: u64 = 200_000_000;
/// How far [`Experiment::advance`] may exceed its event budget to finish the events at the current time.
const MAX_BUDGET_OVERRUN: u64 = 1_000_000;
/// The same for user-written code, as a budget for a [`WorkLimit`].
const MAX_CODE_OVERRUN: u64 = 10_000;

/// The result of [`Experiment::advance`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Advance {
    /// The cursor's new time.
    pub reached_ns: Nanos,
    /// Whether the target time, the end of the run or a stop condition was reached. False if the budget ran
    /// out first.
    pub done: bool,
}

impl Experiment {
    /// Checks the recorded history for about `steps` steps. Returns whether the checker has caught up with
    /// the frontier. In a design, it also advances and checks the [parts](Self::part), up to the cursor.
    pub fn run_checker(&mut self, steps: u64) -> bool {
        let others_have_caught_up = self.definition.runner().run_checkers(self, steps);
        self.instances[MAIN_INSTANCE].run_checker(steps) && others_have_caught_up
    }

    /// Moves the cursor forward to `until_ns`, running about `budget_events` events at most. Stops early at a
    /// breakpoint or when the goal is met.
    ///
    /// An event that runs user-written code counts as several, depending on how much it computes.
    pub fn advance(&mut self, until_ns: u64, budget_events: u64) -> Advance {
        let until = until_ns.min(self.duration());
        if self.stop_conditions.is_active() {
            return self.advance_to_stop(until, budget_events);
        }
        let work_limit = WorkLimit::for_budget(budget_events);
        let overrun_limit = WorkLimit::for_budget(budget_events.saturating_add(MAX_CODE_OVERRUN));
        let mut done =
            until < self.now() || self.run_within(until, budget_events, work_limit) == RunOutcome::Done;
        if !done {
            // Finish the events at the current time, because users and links identify a position by its time.
            let now = self.now();
            self.run_within(now, MAX_BUDGET_OVERRUN, overrun_limit);
            done = now == until && !overrun_limit.is_exceeded();
        }
        Advance { reached_ns: self.now(), done }
    }

    /// Runs one event. Returns false at the end of the run.
    pub fn step(&mut self) -> bool {
        let before = self.events();
        self.run_until(self.duration(), 1);
        self.events() > before
    }

    /// Runs the next [instant](crate::run::trace) of any instance. Returns false at the end of the run.
    fn step_instant(&mut self) -> bool {
        let (before, duration) = (self.cursor(), self.duration());
        let until = instant_end(self.simulation.as_mut(), duration);
        self.run_until(until, 1);
        self.cursor() != before
    }

    /// Like [`Self::step_instant`], and replaces `records` with what happened.
    pub(crate) fn step_traced(&mut self, records: &mut Vec<TraceRecord>) -> bool {
        let counts = event_counts(self, self.simulation.as_ref());
        let has_moved = self.step_instant();
        records.clear();
        read_trace(self, self.simulation.as_ref(), &counts, records);
        has_moved
    }

    /// The most events in one step: a fault on all nodes produces one event for itself and one per node.
    pub(crate) fn max_events_per_step(&self) -> u64 {
        u64::from(self.instance().nodes().end) + 1
    }

    /// The number of steps that cannot produce more than `events` events, but at least 1. The simulator's budget
    /// counts steps, so a larger one could run past those events.
    pub(crate) fn steps_within(&self, events: u64) -> u64 {
        (events / self.max_events_per_step()).max(1)
    }

    /// Runs to the end of the step that contains event number `event`, or until the run ends. Ignores stop conditions.
    pub fn run_to_event(&mut self, event: u64) {
        if locate_event(self, event).0.numbering.is_nested() {
            while !has_run(self, self.simulation.as_ref(), event) && self.step_instant() {}
            return;
        }
        // Stop if a pass runs no event, which means that the run has ended.
        let mut before = None;
        while self.events() < event && before != Some(self.events()) {
            before = Some(self.events());
            self.run_until(self.duration(), self.steps_within(event - self.events()));
        }
    }

    /// Undoes one [`Self::step`]. Returns false at the start of the run.
    pub fn step_back(&mut self) -> bool {
        let start_event = self.events();
        if start_event == 0 {
            return false;
        }
        self.restore_if_closer(|position| position.events < start_event);

        // Get close without overshooting.
        loop {
            let safe_steps = (start_event - 1 - self.events()) / self.max_events_per_step();
            if safe_steps == 0 {
                break;
            }
            self.run_until(self.duration(), safe_steps);
        }

        // Count the remaining steps, then go back and take one fewer.
        let saved_simulation = self.simulation.fork();
        let saved_scheduled = self.timeline.scheduled;
        let mut steps = 0;
        while self.events() < start_event && self.step() {
            steps += 1;
        }
        self.simulation = saved_simulation;
        self.timeline.scheduled = saved_scheduled;
        for _ in 1..steps {
            self.step();
        }
        true
    }

    /// Moves the cursor forward or backward to just after all events at `t_ns`, or to the end of the run if
    /// that is earlier. Ignores stop conditions.
    pub fn seek(&mut self, t_ns: u64) {
        let target = t_ns.min(self.duration());
        self.restore_nearest_snapshot(target);
        self.seek_forward(target);
    }

    /// Moves the cursor to the position from which `target` is the fewest events ahead.
    pub(in crate::run) fn restore_nearest_snapshot(&mut self, target: Nanos) {
        self.restore_if_closer(|position| position.now <= target);
    }

    pub(super) fn seek_forward(&mut self, target: u64) {
        while self.run_until(target, u64::MAX) == RunOutcome::OutOfBudget {}
    }

    /// The slow path of [`Self::advance`], which evaluates the stop conditions after every event of any instance.
    fn advance_to_stop(&mut self, until: u64, budget: u64) -> Advance {
        // Evaluating conditions reads the whole experiment, so they are moved out of it for the duration of
        // the call.
        let mut conditions = std::mem::take(&mut self.stop_conditions);
        // The empty placeholder that is left behind collects each event's observations.
        self.stop_conditions.is_collecting = true;
        let is_goal_already_met = conditions.arm(self);
        let mut done = is_goal_already_met || until <= self.now();
        let last_event = self.events().saturating_add(budget);
        let work_limit = WorkLimit::for_budget(budget);
        let mut records = Vec::new();
        while !done && self.events() < last_event && !work_limit.is_exceeded() {
            let (start, counts) = (self.now(), event_counts(self, self.simulation.as_ref()));
            let check_time = until.min(conditions.next_check_time(self));
            let target = instant_end(self.simulation.as_mut(), check_time);
            let outcome = self.run_until(target, 1);
            records.clear();
            read_trace(self, self.simulation.as_ref(), &counts, &mut records);
            let step = Step { start, records: &records, observations: &self.stop_conditions.observations };
            let must_stop = conditions.update(self, &step);
            self.stop_conditions.observations.clear();
            let reached_until = outcome == RunOutcome::Done && target >= until;
            done = must_stop || reached_until || self.finished();
        }
        conditions.evaluated_at = Some(self.cursor());
        self.stop_conditions = conditions;
        Advance { reached_ns: self.now(), done }
    }
}
