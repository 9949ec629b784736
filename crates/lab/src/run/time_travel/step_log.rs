//! The recent trace of a run of user-written code.
//!
//! Other runs recreate their trace by replay, which would block the page for seconds here. A *step* is one call of
//! `Simulation::run` with a budget of one event. A fault can produce several events in one step.

use netsplit_sim::Simulation;
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::trace::Record;

use super::Position;
use crate::run::recording::chunked_list::ChunkedList;

/// The capacity of the log. The oldest steps are dropped first.
const MAX_STEPS: usize = 150_000;
/// The estimated size of a step with one record.
const STEP_BYTES: usize = 100;

/// What happened in one step, apart from the messages that it sent and lost, of which there can be thousands.
#[derive(Clone)]
pub(crate) struct Step {
    events_before: u64,
    pub end: Position,
    /// The interpreter's work in this step.
    pub work: u64,
    pub records: Box<[Record]>,
    pub observations: Box<[Observation]>,
}

/// The latest steps up to the frontier. It stays empty in runs without user-written code.
#[derive(Clone)]
pub(crate) struct StepLog(ChunkedList<Step>);

impl StepLog {
    pub(super) fn new() -> Self {
        Self(ChunkedList::new())
    }

    /// Adds the step that `simulation` has just run.
    pub(crate) fn push(
        &mut self,
        simulation: &dyn Simulation,
        events_before: u64,
        work: u64,
        observations: &[Observation],
    ) {
        assert!(simulation.events() > events_before, "a step must contain an event");
        let newest_first =
            simulation.core().trace.iter().rev().take_while(|record| record.event > events_before);
        let mut records: Vec<_> = newest_first.copied().collect();
        records.reverse();
        records.dedup_by_key(|record| record.event);
        let records = records.as_slice().into();
        let is_kept = |observation: &&Observation| !matches!(observation.kind, ObservationKind::Lost { .. });
        let observations = observations.iter().filter(is_kept).cloned().collect();
        if self.0.len() == MAX_STEPS {
            self.0.pop_front();
        }
        self.0.push(Step { events_before, end: Position::of(simulation), work, records, observations });
    }

    /// The steps that contain the events `from..=to`, or `None` if the log does not reach back that far.
    pub(crate) fn steps(&self, from: u64, to: u64) -> Option<impl Iterator<Item = &Step>> {
        let start = self.0.partition_point(|step| step.end.events < from);
        let end = self.0.partition_point(|step| step.events_before < to);
        (self.0.get(0)?.events_before < from).then(|| self.0.range(start, end))
    }

    /// The step before the one that contains `event`.
    pub(crate) fn step_before(&self, event: u64) -> Option<&Step> {
        self.0.get(self.0.partition_point(|step| step.end.events < event).checked_sub(1)?)
    }

    /// Drops the steps after `event`.
    pub(crate) fn truncate(&mut self, event: u64) {
        self.0.truncate(self.0.partition_point(|step| step.end.events <= event));
    }

    /// The estimated size of the steps that are not shared with any of `others`.
    pub(crate) fn unshared_bytes<'a>(&'a self, others: impl Iterator<Item = &'a Self> + Clone) -> usize {
        self.0.unshared_len(others.map(|other| &other.0)) * STEP_BYTES
    }
}
