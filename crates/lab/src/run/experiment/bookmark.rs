//! Where a reader begins, and the link that brings others there.

use netsplit_scenario::{Scenario, encode};

use super::Experiment;
use crate::{declared, gallery};

/// A scenario without a cursor opens so far into its run (ns) …
const WARM: u64 = 2_000_000_000;
/// … but so long before its first fault (ns), and after at most so many events. A story opens so long before its first moment.
pub(crate) const LEAD: u64 = 1_000_000_000;
const WARM_EVENTS: u64 = 100_000;
/// Most events beyond a link's cursor that are made again before anything is shown.
const AHEAD_EVENTS: u64 = 1_000_000;

/// When the first thing happens that the scenario says (ns), if anything does. Faults at the very start are part of the
/// set-up.
pub(super) fn first(scenario: &Scenario) -> Option<u64> {
    let faults = scenario.faults.iter().map(|fault| fault.at.nanos());
    let actions = scenario.actions.iter().map(|action| action.at.nanos());
    let operations = scenario.operations.iter().map(|operation| operation.at.nanos());
    faults.chain(actions).chain(operations).filter(|at| *at > 0).min()
}

/// Where a scenario without a cursor opens: in full swing, and before anything goes wrong (ns).
pub(crate) fn warm(scenario: &Scenario) -> u64 {
    let first = first(scenario).unwrap_or(u64::MAX);
    WARM.min(scenario.duration.nanos() / 8).min(first.saturating_sub(LEAD))
}

impl Experiment {
    /// Moves to where the opened scenario is shown first. That is its own cursor, with what lay ahead of it when the link
    /// was made; without one it opens warm, for nobody wants to see a cluster that has not found itself. A story opens
    /// shortly before its first moment, where that has an instant.
    pub fn begin(&mut self) {
        if self.saved_cursor().is_none() {
            if let Some(first) = self.scenario.moments.first().and_then(|moment| moment.at) {
                self.advance(first.0.saturating_sub(LEAD), AHEAD_EVENTS);
                return;
            }
            self.advance(warm(&self.scenario), WARM_EVENTS);
            return;
        }
        if let Some(reached) = self.scenario.view.reached {
            self.advance(reached.0, AHEAD_EVENTS);
        }
        self.seek_saved_cursor();
    }
}

/// What follows a page's address to come to the moment that a scenario is the record of: `#s=1.…`.
#[must_use]
pub fn link(mut scenario: Scenario) -> String {
    // Who has written other texts means them.
    if scenario.view.story.is_some() && !gallery::is_told(&scenario) {
        scenario.view.story = None;
    }
    declared::shared().leave_out_defaults(&mut scenario);
    format!("#s={}", encode(&scenario))
}
