//! Saves the cursor position in a scenario, and picks the position at which a scenario opens.

use netsplit_scenario::document::{Cursor, Semantics, TraceHash};
use netsplit_scenario::{Duration, Scenario};

use crate::catalog::declarations::ENGINE_SEMANTICS;
use crate::run::experiment::Experiment;
use crate::run::experiment::event_loop::RunOutcome;

/// A scenario without a cursor opens so far into its run (ns) …
const WARM: u64 = 2_000_000_000;
/// … but so long before its first fault (ns), and after at most so many events. A story opens so long before its first moment.
pub(crate) const OPENING_LEAD: u64 = 1_000_000_000;
const WARM_EVENTS: u64 = 100_000;
/// Most events beyond a link's cursor that are made again before anything is shown.
const AHEAD_EVENTS: u64 = 1_000_000;

/// When the first thing happens that the scenario says (ns), if anything does. Faults at the very start are part of the
/// set-up.
pub(crate) fn first_scheduled_time(scenario: &Scenario) -> Option<u64> {
    let faults = scenario.faults.iter().map(|fault| fault.at.nanos());
    let actions = scenario.actions.iter().map(|action| action.at.nanos());
    let operations = scenario.operations.iter().map(|operation| operation.at.nanos());
    faults.chain(actions).chain(operations).filter(|at| *at > 0).min()
}

/// Where a scenario without a cursor opens: in full swing, and before anything goes wrong (ns).
pub(crate) fn default_opening_time(scenario: &Scenario) -> u64 {
    let first = first_scheduled_time(scenario).unwrap_or(u64::MAX);
    WARM.min(scenario.duration.nanos() / 8).min(first.saturating_sub(OPENING_LEAD))
}

impl Experiment {
    /// Moves to where the opened scenario is shown first. That is its own cursor, with what lay ahead of it when the link
    /// was made; without one it opens warm, for nobody wants to see a cluster that has not found itself. A story opens
    /// shortly before its first moment, where that has an instant.
    pub fn seek_to_opening(&mut self) {
        if self.saved_cursor().is_none() {
            if let Some(first) = self.scenario.moments.first().and_then(|moment| moment.at) {
                self.advance(first.0.saturating_sub(OPENING_LEAD), AHEAD_EVENTS);
                return;
            }
            self.advance(default_opening_time(&self.scenario), WARM_EVENTS);
            return;
        }
        if let Some(reached) = self.scenario.view.reached {
            self.advance(reached.0, AHEAD_EVENTS);
        }
        self.seek_saved_cursor();
    }
}

impl Experiment {
    /// The scenario with what was injected by hand, the cursor, and 32 bits of the trace hash there.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.semantics =
            Some(Semantics { engine: ENGINE_SEMANTICS, algorithm: self.instance().algorithm().semantics });
        let (time, events) = (Duration(self.now()), self.events_at_current_time());
        scenario.view.cursor = (self.events() > 0).then_some(Cursor { time, events });
        let hash = TraceHash((self.simulation.trace_hash() >> 96) as u32);
        scenario.view.trace_hash = scenario.view.cursor.map(|_| hash);
        scenario.view.reached = (self.frontier() > self.now()).then_some(Duration(self.frontier()));
        scenario
    }

    /// Where the opened scenario's own cursor stands (ns), if it has one.
    #[must_use]
    pub fn saved_cursor(&self) -> Option<u64> {
        self.scenario.view.cursor.map(|cursor| cursor.time.0)
    }

    /// Moves to the opened scenario's cursor, to the event. Nothing happens where it has none.
    pub fn seek_saved_cursor(&mut self) {
        let Some(cursor) = self.scenario.view.cursor else { return };
        let time = cursor.time.0.min(self.duration());
        if time == 0 {
            self.restore_snapshot(|snapshot| snapshot.events == 0);
        } else {
            self.seek(time - 1);
        }
        let target = self.events().saturating_add(cursor.events);
        while self.events() < target && self.run_until(time, 1) == RunOutcome::OutOfBudget {}
        if cursor.events == 0 {
            self.seek_forward(time);
        }
    }

    /// Whether the hash in the opened scenario is that of this moment, to which [`Self::begin`] leads; `None` where it has
    /// none, or its cursor stands at another instant.
    #[must_use]
    pub fn matches_saved_hash(&self) -> Option<bool> {
        let said = self.scenario.view.trace_hash?;
        self.saved_cursor()
            .is_none_or(|at| at == self.now())
            .then(|| said.0 == (self.simulation.trace_hash() >> 96) as u32)
    }
}
