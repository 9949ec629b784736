//! Computes a fault's new interval when the user moves or resizes its block on the timeline.

use netsplit_lab::Nanos;

use crate::session::intent::edit::DragHandle;

/// How a fault ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultEnd {
    /// The fault has a fixed duration, which may be zero.
    Fixed,
    /// The fault lasts until the end of the run.
    Open,
}

const MILLISECOND_NS: u64 = 1_000_000;
/// Resizing cannot make a fault shorter than this.
const MIN_DURATION_NS: u64 = MILLISECOND_NS;

/// A drag in progress.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultDrag {
    /// The fault's index in the document.
    pub fault_index: usize,
    pub handle: DragHandle,
    /// The pointer's x coordinate when the drag started (px).
    pub start_x: f64,
    /// The scale of the timeline.
    pub ns_per_px: f64,
    /// The fault's start and end before the drag.
    pub original: (Nanos, Nanos),
    /// The fault's start and end at the pointer's current position.
    pub current: (Nanos, Nanos),
}

/// Adjusts `delta_ns` so that moving `edge` by it ends on a whole millisecond.
pub fn snap_to_millisecond(edge: Nanos, delta_ns: i64) -> i64 {
    let moved = edge.saturating_add_signed(delta_ns);
    let rounded = moved.saturating_add(MILLISECOND_NS / 2) / MILLISECOND_NS * MILLISECOND_NS;
    rounded as i64 - edge as i64
}

/// Returns a fault's start and end after `handle` is dragged by `delta_ns`, staying within the run.
///
/// An open-ended fault lasts until the end of the run, so moving it changes only its start.
pub fn dragged_interval(
    (from, to): (u64, u64),
    handle: DragHandle,
    delta_ns: i64,
    end: FaultEnd,
    run_end: u64,
) -> (u64, u64) {
    let length = to.saturating_sub(from);
    match handle {
        DragHandle::Start => {
            // A fault that is already shorter than the minimum may keep its length.
            let latest_start = to.saturating_sub(MIN_DURATION_NS.min(length));
            (from.saturating_add_signed(delta_ns).min(latest_start), to)
        }
        DragHandle::End => {
            let earliest_end = (from + MIN_DURATION_NS).min(run_end);
            (from, to.saturating_add_signed(delta_ns).clamp(earliest_end, run_end))
        }
        DragHandle::Whole if end == FaultEnd::Open => {
            (from.saturating_add_signed(delta_ns).min(run_end.saturating_sub(MIN_DURATION_NS)), to)
        }
        DragHandle::Whole => {
            let new_from = from.saturating_add_signed(delta_ns).min(run_end.saturating_sub(length));
            (new_from, new_from + length)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: u64 = 1_000_000;

    #[test]
    fn blocks_move_and_stretch_within_the_run() {
        let run_end = 1000 * MS;
        let ms_to_ns = |ms: i64| ms * MS as i64;
        let drag = |interval_ms: (u64, u64), handle, ms, end| {
            let (from, to) = dragged_interval(
                (interval_ms.0 * MS, interval_ms.1 * MS),
                handle,
                ms_to_ns(ms),
                end,
                run_end,
            );
            (from / MS, to / MS)
        };
        assert_eq!(drag((100, 300), DragHandle::Whole, 50, FaultEnd::Fixed), (150, 350));
        assert_eq!(drag((100, 300), DragHandle::Whole, -500, FaultEnd::Fixed), (0, 200));
        assert_eq!(drag((100, 300), DragHandle::Whole, 5000, FaultEnd::Fixed), (800, 1000));
        assert_eq!(drag((100, 1000), DragHandle::Whole, 50, FaultEnd::Open), (150, 1000));
        assert_eq!(drag((100, 300), DragHandle::Start, 500, FaultEnd::Fixed), (299, 300));
        assert_eq!(drag((100, 300), DragHandle::End, -500, FaultEnd::Fixed), (100, 101));
        assert_eq!(drag((100, 300), DragHandle::End, 5000, FaultEnd::Fixed), (100, 1000));
        assert_eq!(snap_to_millisecond(2_000_000_001, 1_472_911_392), 1_472_999_999);
        assert_eq!((snap_to_millisecond(5, -50), snap_to_millisecond(3 * MS, 0)), (-5, 0));
        // An instantaneous fault stays instantaneous.
        assert_eq!(drag((100, 100), DragHandle::Whole, 50, FaultEnd::Fixed), (150, 150));
    }
}
