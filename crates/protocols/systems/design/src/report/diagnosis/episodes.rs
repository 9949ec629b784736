//! Joins the episodes of one steady problem.
//!
//! A part that runs close to its capacity or to a timeout crosses the thresholds only in some seconds. In the others,
//! the trouble pauses, or shows only in the caller whose workers wait for that part.

use std::sync::Arc;

use super::Cause;
use super::incidents::Incident;
use super::symptoms::{LONG_QUEUE, RECOVERY};

/// How many times longer a part's timeouts must last than its overload for that to be only a burst.
const BURST_RATIO: u32 = 10;

impl Incident {
    const fn is_overload(&self) -> bool {
        matches!(self.finding.cause, Cause::Saturated(_))
    }

    /// Returns true if its cause comes and goes by chance.
    const fn is_intermittent(&self) -> bool {
        self.is_overload() || matches!(self.finding.cause, Cause::Timeouts)
    }

    const fn waits_for(&self, other: &Self) -> bool {
        self.awaited_parts >> other.finding.part & 1 == 1
    }

    /// Returns true if `other` is a lesser side effect: timeouts or a burst in the same part, or a caller's lack of workers.
    fn accounts_for(&self, other: &Self) -> bool {
        let is_same_part = self.finding.part == other.finding.part;
        let is_side_effect = if other.is_overload() {
            let is_burst = is_same_part && BURST_RATIO * other.seconds <= self.seconds;
            (is_burst || other.waits_for(self)) && (self.is_overload() || other.longest_queue < LONG_QUEUE)
        } else {
            self.is_overload() && is_same_part
        };
        is_side_effect
            && self.from <= other.to
            && other.from <= self.to
            && (self.failed_requests, self.harm) >= (other.failed_requests, other.harm)
            && 2 * self.seconds >= other.seconds
    }
}

/// Joins the episodes among `incidents`, which are and remain sorted by their start.
pub(super) fn join_episodes(incidents: &mut Vec<Incident>) {
    // Side effects are weighed against whole incidents, and can then bridge a longer pause.
    for joins_side_effects in [false, true, false] {
        let mut index = 0;
        while let Some(later) = incidents.get(index) {
            let earlier = &incidents[..index];
            let is_related = |first: &Incident| {
                if joins_side_effects {
                    first.accounts_for(later) || later.accounts_for(first)
                } else {
                    first.has_cause_of(later) && later.from <= first.to + RECOVERY
                }
            };
            let has_trigger = earlier.iter().any(|it| !it.is_intermittent() && later.is_triggered_by(it));
            let first = earlier.iter().rposition(|it| it.is_intermittent() && is_related(it));
            let Some(first) = first.filter(|_| later.is_intermittent() && !has_trigger) else {
                index += 1;
                continue;
            };
            let mut other = incidents.remove(index);
            let whole = &mut incidents[first];
            if !joins_side_effects {
                whole.extend(other);
                continue;
            }
            if !whole.accounts_for(&other) {
                (other.from, other.marks[0]) = (whole.from, Arc::clone(&whole.marks[0]));
                std::mem::swap(whole, &mut other);
            }
            whole.absorb(&other);
        }
    }
    // The sentence about too few workers denies an overload of the part that they wait for.
    for index in 0..incidents.len() {
        let caller = &incidents[index];
        let contradicts = |it: &Incident| {
            it.is_overload() && caller.waits_for(it) && it.from < caller.to && caller.from < it.to
        };
        if caller.sentence.id == "design-few-workers" && incidents.iter().any(contradicts) {
            incidents[index].sentence.id = "design-saturated";
        }
    }
}
