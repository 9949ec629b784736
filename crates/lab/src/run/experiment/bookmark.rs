//! Saves the cursor position in a scenario, and picks the position at which a scenario opens.
//!
//! The *cursor* is the run's current position, and the *frontier* is the furthest position simulated so far.
//! A scenario saves them as `view.cursor` and `view.reached`.

use netsplit_scenario::document::{Cursor, Semantics, TraceHash};
use netsplit_scenario::{Duration, Scenario, to_value};
use netsplit_sim::time::Nanos;

use crate::catalog::declarations::ENGINE_SEMANTICS;
use crate::catalog::redaction::shared_document;
use crate::run::experiment::Experiment;
use crate::run::experiment::pacing::SeekTarget;

/// The longest that a scenario without a cursor runs before it is first displayed.
const MAX_WARM_UP: Nanos = 2_000_000_000;
/// The event budget for that warm-up.
const WARM_UP_EVENTS: u64 = 100_000;
/// How long before its first fault, or a story's first moment, a scenario opens.
pub(crate) const OPENING_LEAD: Nanos = 1_000_000_000;
/// The event budget for reaching a story's first moment or a saved frontier.
const CATCH_UP_EVENTS: u64 = 1_000_000;

/// The time of the scenario's first fault, action or operation. Those at time 0 count as setup and are
/// ignored.
pub(crate) fn first_scheduled_time(scenario: &Scenario) -> Option<Nanos> {
    let faults = scenario.faults.iter().map(|fault| fault.at.nanos());
    let actions = scenario.actions.iter().map(|action| action.at.nanos());
    let operations = scenario.operations.iter().map(|operation| operation.at.nanos());
    faults.chain(actions).chain(operations).filter(|time| *time > 0).min()
}

/// The time at which a scenario without a cursor opens: after the cluster has started up, but before the
/// first fault.
pub(crate) fn default_opening_time(scenario: &Scenario) -> Nanos {
    let first = first_scheduled_time(scenario).unwrap_or(u64::MAX);
    MAX_WARM_UP.min(scenario.duration.nanos() / 8).min(first.saturating_sub(OPENING_LEAD))
}

impl Experiment {
    /// Moves the cursor to the position that a frontend should display first. That is the first of these that
    /// applies:
    ///
    /// 1. The saved cursor. The run is first simulated up to its saved frontier.
    /// 2. Shortly before a story's first moment, if that moment has a fixed time.
    /// 3. The end of a short warm-up, so that the user sees a working cluster.
    pub fn seek_to_opening(&mut self) {
        if saved_cursor(self).is_some() {
            if let Some(frontier) = self.scenario.view.reached {
                self.advance(frontier.0, CATCH_UP_EVENTS);
            }
            self.seek_toward(SeekTarget::SavedCursor, u64::MAX);
        } else if let Some(first_moment) = self.scenario.moments.first().and_then(|moment| moment.at) {
            let budget = if self.capabilities.has_slow_events { WARM_UP_EVENTS } else { CATCH_UP_EVENTS };
            self.advance(first_moment.0.saturating_sub(OPENING_LEAD), budget);
        } else {
            self.advance(default_opening_time(&self.scenario), WARM_UP_EVENTS);
        }
    }

    /// The scenario for saving or sharing this position: [`Self::document`] plus the cursor, the frontier,
    /// the semantics versions and a short trace hash.
    pub fn scenario(&self) -> Scenario {
        let mut scenario = self.document().clone();
        scenario.semantics =
            Some(Semantics { engine: ENGINE_SEMANTICS, algorithm: self.instance().algorithm().semantics });
        let cursor = Cursor { time: Duration(self.now()), events: self.events_at_current_time() };
        scenario.view.cursor = (self.events() > 0).then_some(cursor);
        scenario.view.trace_hash = scenario.view.cursor.map(|_| TraceHash(short_trace_hash(self)));
        scenario.view.reached = (self.frontier() > self.now()).then_some(Duration(self.frontier()));
        scenario
    }
}

/// The time of the cursor that was saved in the scenario, if any.
pub fn saved_cursor(experiment: &Experiment) -> Option<Nanos> {
    experiment.scenario.view.cursor.map(|cursor| cursor.time.0)
}

/// Whether the trace hash saved in the scenario matches this run. Call it after
/// [`Experiment::seek_to_opening`].
///
/// Returns `None` if the scenario has no hash, or if its cursor was saved at a different time. A hash that differs
/// also says nothing if the scenario is not redacted, because older links hashed the values that are now hidden.
pub fn matches_saved_hash(experiment: &Experiment) -> Option<bool> {
    let saved_hash = experiment.scenario.view.trace_hash?;
    let is_comparable = saved_cursor(experiment).is_none_or(|time| time == experiment.now());
    let is_redacted = || shared_document(&experiment.scenario) == to_value(&experiment.scenario);
    is_comparable
        .then(|| saved_hash.0 == short_trace_hash(experiment))
        .filter(|is_same| *is_same || is_redacted())
}

/// The top 32 bits of the trace hash at the cursor.
fn short_trace_hash(experiment: &Experiment) -> u32 {
    (experiment.simulation.trace_hash() >> 96) as u32
}
