//! Replays part of a run on a separate simulation, without moving the cursor or recording anything.
//!
//! The simulator keeps only its latest trace records, in a ring buffer. Features that need older ones, such
//! as the space-time diagram, exports and comparisons, restore a snapshot and read the buffer while they
//! replay.
//!
//! The *cursor* is the experiment's current position. A replay schedules the same timeline *entries* (faults,
//! actions and operations) as the original run.

use netsplit_sim::Simulation;
use netsplit_sim::cluster::Stop;
use netsplit_sim::history::Observation;

use crate::run::experiment::Experiment;
use crate::run::numbering::has_run;
use crate::run::recording::recorder::OperationCounter;
use crate::run::trace::{TraceRecord, drain_nested, event_counts, instant_end, read_trace};

/// The number of events to run between two reads of the trace. Their records must fit in its ring buffer.
const EVENTS_PER_SLICE: u64 = 1_024;

/// A simulation restored from a snapshot, which follows the timeline of the experiment that it came from.
pub(crate) struct Replay {
    pub simulation: Box<dyn Simulation>,
    /// The number of timeline entries that have been scheduled in `simulation`.
    pub scheduled: usize,
}

impl Replay {
    /// Starts from the latest snapshot or waypoint before an event of any instance.
    pub(crate) fn before_event(experiment: &Experiment, event: u64) -> Self {
        let (start, scheduled) =
            experiment.time_travel.start_before(&|start| !has_run(experiment, start, event));
        Self { simulation: start.fork(), scheduled }
    }

    /// Starts from the latest snapshot or waypoint before `time`.
    pub(crate) fn before_time(experiment: &Experiment, time: u64) -> Self {
        let (start, scheduled) = experiment.time_travel.starting_point(&|position| position.now < time);
        Self { simulation: start.fork(), scheduled }
    }

    /// Runs the events that are due up to time `until`, but at most `budget` of them, plus the rest of the step
    /// that the last one belongs to. Returns true if it has finished, by reaching `until` or a resource limit, and
    /// false if the budget ran out first.
    pub(crate) fn run(&mut self, experiment: &Experiment, until: u64, budget: u64) -> bool {
        let last_event = self.simulation.events().saturating_add(budget);
        loop {
            self.schedule_entries_up_to(experiment, self.simulation.now());
            let remaining = last_event.saturating_sub(self.simulation.events());
            if remaining == 0 {
                return false;
            }
            let next_entry = experiment.timeline.entries.get(self.scheduled);
            let next_entry_time = next_entry.map(|entry| entry.at).filter(|time| *time <= until);
            // Stop just before the next entry, which is scheduled only when all earlier events have run.
            let batch_end = next_entry_time.map_or(until, |time| time - 1);
            match self.simulation.run(batch_end, experiment.steps_within(remaining)) {
                // A resource limit has ended the run.
                Stop::Limit => return true,
                // The next pass continues, or reports that the budget is used up.
                Stop::Events => {}
                // Every event up to `batch_end` has run.
                Stop::Time | Stop::Idle => match next_entry_time {
                    Some(time) => self.schedule_entries_up_to(experiment, time),
                    None => return true,
                },
            }
        }
    }

    /// Runs to the end of the step that contains event number `event`, or until time `until`.
    pub(crate) fn run_to_event(&mut self, experiment: &Experiment, event: u64, until: u64) {
        if self.simulation.events() < event {
            self.run(experiment, until, event - self.simulation.events());
        }
    }

    /// Runs up to the experiment's cursor, and passes all observations until then to `counter`.
    pub(crate) fn count_operations(&mut self, experiment: &Experiment, counter: &mut OperationCounter) {
        let event = experiment.events();
        let mut observations = Vec::new();
        // Discard the snapshot's pending observations, which its checkpoint already counts.
        self.simulation.drain(&mut observations);
        // Turn off the optional observations, such as notes. Operations are always observed.
        self.simulation.record_details(false);
        let mut done = false;
        while self.simulation.events() < event && !done {
            observations.clear();
            let budget = EVENTS_PER_SLICE.min(event - self.simulation.events());
            done = self.run(experiment, experiment.now(), budget);
            self.simulation.drain(&mut observations);
            for observation in &observations {
                counter.observe(observation, &self.simulation.core().lists);
            }
        }
    }

    /// Runs until the step that contains `event` has ended, or until time `until`, and appends the trace to `records` and
    /// the observations to `observations`. The event may belong to any instance.
    pub(crate) fn run_traced(
        &mut self,
        experiment: &Experiment,
        event: u64,
        until: u64,
        records: &mut Vec<TraceRecord>,
        mut observations: Option<&mut Vec<Observation>>,
    ) {
        let mut done = false;
        while !done && !has_run(experiment, self.simulation.as_ref(), event) {
            let budget = event.saturating_sub(self.simulation.events());
            done = self.trace_slice(experiment, until, budget, records, observations.as_deref_mut());
        }
    }

    /// Like [`Self::run_traced`], but runs only as many events as the engine's trace can hold, and at most `budget`.
    /// Returns true if it stopped at time `until` or at a resource limit.
    pub(crate) fn trace_slice(
        &mut self,
        experiment: &Experiment,
        until: u64,
        budget: u64,
        records: &mut Vec<TraceRecord>,
        observations: Option<&mut Vec<Observation>>,
    ) -> bool {
        // The optional observations, such as notes, are needed only if the caller collects them.
        self.simulation.record_details(observations.is_some());
        let counts = event_counts(experiment, self.simulation.as_ref());
        let slice_end = instant_end(self.simulation.as_mut(), until);
        let budget = if experiment.has_nested_instances() { 1 } else { budget.min(EVENTS_PER_SLICE) };
        let has_arrived = self.run(experiment, slice_end, budget);
        read_trace(experiment, self.simulation.as_ref(), &counts, records);
        if let Some(observations) = observations {
            let nested = drain_nested(self.simulation.as_mut(), experiment.instances());
            observations.extend(nested.into_iter().map(|entry| entry.observation));
            self.simulation.drain(observations);
        }
        has_arrived && slice_end == until
    }

    fn schedule_entries_up_to(&mut self, experiment: &Experiment, time: u64) {
        while let Some(entry) =
            experiment.timeline.entries.get(self.scheduled).filter(|entry| entry.at <= time)
        {
            entry.prepare(experiment, self.simulation.as_ref()).schedule(self.simulation.as_mut());
            self.scheduled += 1;
        }
    }
}
