//! The state that lets an experiment revisit its past.
//!
//! Because runs are deterministic, any earlier moment can be reproduced by restoring one of the [`snapshots`]
//! and simulating forward. A [`replay`] does so on a separate copy, which leaves the experiment's cursor in
//! place.
//!
//! Replaying is slow if the nodes run the user's JavaScript, so such a run also keeps [`waypoints`] and a [`step_log`].

pub(crate) mod replay;
pub(crate) mod snapshots;
mod step_log;
mod waypoints;

use netsplit_sim::Simulation;
use netsplit_sim::time::Nanos;

use crate::run::recording::recorder::Checkpoint;
use snapshots::{MEMORY_BUDGET, Snapshot, Snapshots};
use step_log::StepLog;
use waypoints::Waypoints;

/// A position in a run. Time alone is not enough, because several events can happen at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Position {
    /// The number of events processed.
    pub events: u64,
    /// The simulated time.
    pub now: Nanos,
}

impl Position {
    pub(crate) fn of(simulation: &dyn Simulation) -> Self {
        Self { events: simulation.events(), now: simulation.now() }
    }

    /// Whether this position is at or after `other`.
    pub(crate) fn has_reached(self, other: Self) -> bool {
        self.events >= other.events && self.now >= other.now
    }
}

/// How far a run has been simulated, and the snapshots that lead back from there.
#[derive(Clone)]
pub(crate) struct TimeTravel {
    pub snapshots: Snapshots,
    /// Temporary copies of the simulation from shortly before the cursor. They are nearer than the latest snapshot.
    pub waypoints: Waypoints,
    /// The trace of the most recent events, so that showing them needs no replay.
    pub step_log: StepLog,
    /// A recently visited time, and the number of events before it. It saves a replay.
    pub instant_start: Option<Position>,
    /// The furthest position that has been simulated and recorded.
    pub frontier: Position,
    /// The resource limit that ended the run at the frontier, if any.
    pub limit: Option<&'static str>,
    /// The memory that the snapshots and the recording may use together (bytes).
    pub budget: usize,
}

impl TimeTravel {
    /// Starts with a snapshot of the simulation at time 0.
    pub(super) fn new(simulation: &dyn Simulation, checkpoint: Checkpoint) -> Self {
        Self {
            snapshots: Snapshots::new(simulation, checkpoint),
            waypoints: Waypoints::default(),
            step_log: StepLog::new(),
            instant_start: None,
            frontier: Position { events: 0, now: 0 },
            limit: None,
            budget: MEMORY_BUDGET,
        }
    }

    /// The latest snapshot or waypoint that satisfies `condition`, with its number of scheduled timeline
    /// entries. The condition must also hold for all earlier positions.
    pub(crate) fn starting_point(&self, condition: &dyn Fn(Position) -> bool) -> (&dyn Simulation, usize) {
        self.start_before(&|simulation| condition(Position::of(simulation)))
    }

    /// Like [`Self::starting_point`], with a condition on the whole simulation.
    pub(crate) fn start_before(
        &self,
        condition: &dyn Fn(&dyn Simulation) -> bool,
    ) -> (&dyn Simulation, usize) {
        let snapshot = self.snapshots.latest(|snapshot| condition(&*snapshot.simulation));
        match self.waypoints.latest(|waypoint| waypoint.events() > snapshot.events && condition(waypoint)) {
            Some(waypoint) => (&*waypoint.simulation, waypoint.scheduled),
            None => (&*snapshot.simulation, snapshot.scheduled),
        }
    }

    /// Estimates how long the user's JavaScript runs in a replay that ends with this event (µs).
    pub(crate) fn work_to_replay(&self, event: u64) -> u64 {
        let (start, _) = self.starting_point(&|position| position.events < event);
        match self.step_log.steps(start.events() + 1, event) {
            Some(steps) => steps.map(|step| step.work).sum(),
            None => event.saturating_sub(start.events()) * self.snapshots.work_per_event_near(event),
        }
    }

    /// Moves the frontier back to `snapshot`, and drops all later snapshots.
    pub(super) fn truncate(&mut self, snapshot: &Snapshot) {
        self.snapshots.truncate(snapshot);
        self.frontier = Position { events: snapshot.events, now: snapshot.now };
        self.step_log.truncate(snapshot.events);
        self.limit = None;
        self.waypoints = Waypoints::default();
        self.instant_start = None;
    }

    /// Gives the snapshots the part of the budget that the recording leaves free.
    pub(super) fn rebalance(&mut self, recording_bytes: usize) {
        self.snapshots.set_budget(self.budget.saturating_sub(recording_bytes));
    }
}
