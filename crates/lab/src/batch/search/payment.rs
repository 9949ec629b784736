//! Makes Alice pay in each run of a search that tries to undo a Bitcoin payment.
//!
//! Faults alone cannot undo a payment that nobody makes. They also rarely undo one that has already reached every miner,
//! so the payment follows the run's first fault.

use netsplit_protocols::systems::bitcoin::{PAY, PAYMENT_FINAL};
use netsplit_scenario::{Action, Duration, Scenario, limits};
use netsplit_sim::time::SECOND;

use super::Query;
use crate::catalog::defaults::step_interval;

/// The block intervals that a run needs for a minority to confirm a payment and then lose it.
const MIN_INTERVALS: u64 = 144;

/// Makes room in the search's scenario for a payment after `from` (ns), and returns whether each run needs one.
pub(super) fn prepare(base: &mut Scenario, query: &Query, from: u64) -> bool {
    if query.promise.as_deref() != Some(PAYMENT_FINAL) {
        return false;
    }
    // The later actions were timed for the later faults, which the search has dropped.
    if query.from.is_some() {
        base.actions.retain(|action| from > 0 && action.at.0 <= from);
    }
    if base.actions.iter().any(|action| action.kind == PAY) {
        return false;
    }
    let needed = Duration(from + MIN_INTERVALS * step_interval(base));
    base.duration = base.duration.max(needed).min(limits::max_duration(&base.system.algorithm));
    true
}

/// Returns a payment shortly after `time` (ns).
pub(super) fn after(time: u64) -> Action {
    Action {
        at: Duration((time + SECOND).next_multiple_of(SECOND)),
        kind: PAY.to_owned(),
        ..Action::default()
    }
}
