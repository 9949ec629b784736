//! A fault's block on the time line, moved and stretched by hand.

/// Which part of it a hand has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DragHandle {
    /// All of it.
    Whole,
    /// Its beginning.
    Start,
    /// Its end.
    End,
}

/// Nothing is made shorter than this (ns).
const MIN_DURATION_NS: u64 = 1_000_000;

/// A block in a hand.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultDrag {
    /// The fault's index.
    pub fault_index: usize,
    /// What of it.
    pub handle: DragHandle,
    /// Where it was taken (px).
    pub start_x: f64,
    /// Time in a pixel (ns).
    pub ns_per_px: f64,
    /// From and until when it was (ns).
    pub original: (u64, u64),
    /// And is now.
    pub current: (u64, u64),
}

/// What moves an edge about so far, and to a whole millisecond (ns).
pub fn snap_to_millisecond(edge: u64, by: i64) -> i64 {
    let to = edge.saturating_add_signed(by);
    (to.saturating_add(MIN_DURATION_NS / 2) / MIN_DURATION_NS * MIN_DURATION_NS) as i64 - edge as i64
}

/// From and until when it is after `by` (ns); `open` where nothing ends it before the run's end.
pub fn dragged_interval(
    (from, to): (u64, u64),
    part: DragHandle,
    by: i64,
    open: bool,
    end: u64,
) -> (u64, u64) {
    let length = to.saturating_sub(from);
    match part {
        DragHandle::Start => {
            (from.saturating_add_signed(by).min(to.saturating_sub(MIN_DURATION_NS.min(length))), to)
        }
        DragHandle::End => (from, to.saturating_add_signed(by).clamp((from + MIN_DURATION_NS).min(end), end)),
        DragHandle::Whole if open => {
            (from.saturating_add_signed(by).min(end.saturating_sub(MIN_DURATION_NS)), to)
        }
        DragHandle::Whole => {
            let from = from.saturating_add_signed(by).min(end.saturating_sub(length));
            (from, from + length)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: u64 = 1_000_000;

    #[test]
    fn blocks_move_and_stretch_within_the_run() {
        let end = 1000 * MS;
        let by = |ms: i64| ms * MS as i64;
        let of = |was: (u64, u64), part, ms, open| {
            let (from, to) = dragged_interval((was.0 * MS, was.1 * MS), part, by(ms), open, end);
            (from / MS, to / MS)
        };
        assert_eq!(of((100, 300), DragHandle::Whole, 50, false), (150, 350));
        assert_eq!(of((100, 300), DragHandle::Whole, -500, false), (0, 200));
        assert_eq!(of((100, 300), DragHandle::Whole, 5000, false), (800, 1000));
        assert_eq!(of((100, 1000), DragHandle::Whole, 50, true), (150, 1000));
        assert_eq!(of((100, 300), DragHandle::Start, 500, false), (299, 300));
        assert_eq!(of((100, 300), DragHandle::End, -500, false), (100, 101));
        assert_eq!(of((100, 300), DragHandle::End, 5000, false), (100, 1000));
        assert_eq!(snap_to_millisecond(2_000_000_001, 1_472_911_392), 1_472_999_999);
        assert_eq!((snap_to_millisecond(5, -50), snap_to_millisecond(3 * MS, 0)), (-5, 0));
        // What happens at once has no length.
        assert_eq!(of((100, 100), DragHandle::Whole, 50, false), (150, 150));
    }
}
