//! Adds a system's one-time action, such as a payment, to each run of a search for faults that undo it.
//!
//! Faults alone cannot undo an action that never happens. They also rarely undo one that has already reached every node,
//! so the action follows the run's first fault.

use netsplit_scenario::{Action, Duration, Scenario};
use netsplit_sim::time::{Nanos, SECOND};

use super::Query;
use crate::catalog::declarations::capabilities_of;
use crate::catalog::defaults::step_interval;

/// Makes room in the search's scenario for the action after `from`, and returns its id if each run needs it.
pub(super) fn prepare(base: &mut Scenario, query: &Query, from: Nanos) -> Option<&'static str> {
    let capabilities = capabilities_of(base);
    let one_time =
        capabilities.one_time_action.filter(|action| query.promise.as_deref() == Some(action.promise))?;
    // The later actions were timed for the later faults, which the search has dropped.
    if query.from.is_some() {
        base.actions.retain(|action| from > 0 && action.at.0 <= from);
    }
    if base.actions.iter().any(|action| action.kind == one_time.id) {
        return None;
    }
    let needed = Duration(from + one_time.steps_to_violate * step_interval(base));
    base.duration = base.duration.max(needed).min(Duration(capabilities.max_duration));
    Some(one_time.id)
}

/// Returns an action shortly after `time`.
pub(super) fn after(kind: &str, time: Nanos) -> Action {
    Action {
        at: Duration((time + SECOND).next_multiple_of(SECOND)),
        kind: kind.to_owned(),
        ..Action::default()
    }
}
