//! The past made again: a world apart from the experiment's own, from the copy before a moment on. It records nothing;
//! what it passes can be looked at.
//!
//! Causes, the space-time diagram, changes of a node, exports and comparisons read the past this way, so that the cursor
//! stays where it is. No trace is stored beyond a ring of the last records; `window` reads that ring while the replay
//! runs.

use netsplit_sim::Simulation;
use netsplit_sim::cluster::Stop;
use netsplit_sim::history::Observation;
use netsplit_sim::trace::Record;

use crate::run::experiment::Experiment;
use crate::run::recording::recorder::OperationCounter;

/// Events between two looks at the trace: it holds more records than these can make.
const SLICE: u64 = 1_024;

/// A world on its way through the time line of the run that it came from.
pub(crate) struct Replay {
    pub simulation: Box<dyn Simulation>,
    scheduled: usize,
}

impl Replay {
    /// From the latest copy at which fewer than so many events had run.
    pub(crate) fn before_event(x: &Experiment, event: u64) -> Self {
        let snapshot = x.time_travel.snapshots.latest(|snapshot| snapshot.events < event);
        Self { simulation: snapshot.restore(), scheduled: snapshot.scheduled }
    }

    /// From the latest copy before an instant.
    pub(crate) fn before_time(x: &Experiment, instant: u64) -> Self {
        let snapshot = x.time_travel.snapshots.latest(|snapshot| snapshot.now < instant);
        Self { simulation: snapshot.restore(), scheduled: snapshot.scheduled }
    }

    /// Runs what is due up to an instant, but at most so many events; false where these were used up first.
    pub(crate) fn run(&mut self, x: &Experiment, until: u64, budget: u64) -> bool {
        let last = self.simulation.events().saturating_add(budget);
        loop {
            while x.timeline.entries.get(self.scheduled).is_some_and(|item| item.at <= self.simulation.now())
            {
                self.push(x);
            }
            let left = last.saturating_sub(self.simulation.events());
            if left == 0 {
                return false;
            }
            let entry = x.timeline.entries.get(self.scheduled).map(|item| item.at).filter(|at| *at <= until);
            let stop = self.simulation.run(entry.map_or(until, |at| at - 1), left);
            if stop == Stop::Limit {
                return true;
            }
            if stop == Stop::Events {
                continue;
            }
            let Some(at) = entry else { return true };
            while x.timeline.entries.get(self.scheduled).is_some_and(|item| item.at == at) {
                self.push(x);
            }
        }
    }

    /// Runs on until so many events have run in all.
    pub(crate) fn run_to_event(&mut self, x: &Experiment, event: u64, end: u64) {
        let mut done = false;
        while self.simulation.events() < event && !done {
            done = self.run(x, end, event - self.simulation.events());
        }
    }

    /// Counts operations on the way until so many events have run in all.
    pub(crate) fn count_operations(&mut self, x: &Experiment, event: u64, counting: &mut OperationCounter) {
        let (mut done, mut heard) = (false, Vec::new());
        // What a copy still had to say was counted before it was taken.
        self.simulation.drain(&mut heard);
        self.simulation.listen(false);
        while self.simulation.events() < event && !done {
            heard.clear();
            done = self.run(x, x.frontier(), SLICE.min(event - self.simulation.events()));
            self.simulation.drain(&mut heard);
            heard.iter().for_each(|seen| counting.observe(seen, &self.simulation.core().lists));
        }
    }

    /// The same with every record of the trace on the way, and what was observed; true once the instant is reached.
    pub(crate) fn run_traced(
        &mut self,
        x: &Experiment,
        event: u64,
        until: u64,
        see: &mut Vec<Record>,
        mut hear: Option<&mut Vec<Observation>>,
    ) -> bool {
        self.simulation.listen(hear.is_some());
        let (mut done, mut seen) = (false, self.simulation.events());
        while self.simulation.events() < event && !done {
            done = self.run(x, until, SLICE.min(event - self.simulation.events()));
            let from = see.len();
            see.extend(self.simulation.core().trace.iter().rev().take_while(|record| record.event > seen));
            see[from..].reverse();
            seen = self.simulation.events();
            if let Some(hear) = hear.as_deref_mut() {
                self.simulation.drain(hear);
            }
        }
        done
    }

    fn push(&mut self, x: &Experiment) {
        x.timeline.entries[self.scheduled]
            .prepare(x, self.simulation.as_ref())
            .schedule(self.simulation.as_mut());
        self.scheduled += 1;
    }
}
