//! The time window that all charts share, and its mapping to x coordinates.

use netsplit_lab::{FaultBlock, Nanos, small};

// The edges of the plot area, in a drawing that is 344 units wide.
pub const PLOT_LEFT: f64 = 48.0;
pub const PLOT_RIGHT: f64 = 326.0;

/// At most this many faults are shaded.
const MAX_FAULTS: usize = 60;

/// The range of time that the charts show, and the points of interest in it.
pub struct TimeWindow {
    pub from: Nanos,
    pub to: Nanos,
    /// The time of the playhead.
    pub now: Nanos,
    /// The time of the readout, the line at which the user is reading values, if there is one.
    pub readout_time: Option<Nanos>,
    /// The end of the warm-up. The metrics exclude operations that started earlier.
    pub warm_up: Nanos,
}

/// A stretch of the x axis during which at least one fault is active.
pub struct FaultSpan<'a> {
    pub left: f64,
    pub right: f64,
    pub fault_count: usize,
    pub first_fault: &'a FaultBlock,
}

impl TimeWindow {
    /// Returns the x coordinate of `time`, clamped to the plot area.
    pub fn x(&self, time: u64) -> f64 {
        let share = (time as f64 - self.from as f64) / (self.to - self.from).max(1) as f64;
        PLOT_LEFT + (PLOT_RIGHT - PLOT_LEFT) * share.clamp(0.0, 1.0)
    }

    /// Returns the x coordinate of the readout, or of the playhead if there is no readout.
    pub fn readout_x(&self) -> f64 {
        self.x(self.readout_time.unwrap_or(self.now))
    }

    /// Merges the visible faults into non-overlapping spans. No-op faults and future faults are left out.
    pub fn fault_spans<'a>(&self, faults: &'a [FaultBlock]) -> Vec<FaultSpan<'a>> {
        let is_visible = |fault: &&FaultBlock| {
            !fault.no_effect && fault.to >= self.from && fault.from <= self.to.min(self.now)
        };
        let mut visible_faults: Vec<&FaultBlock> =
            faults.iter().filter(is_visible).take(MAX_FAULTS).collect();
        small::sort_by_key(&mut visible_faults, |fault| fault.from);
        let mut spans: Vec<FaultSpan> = Vec::new();
        for fault in visible_faults {
            let left = self.x(fault.from.max(self.from));
            let right = self.x(fault.to.min(self.to));
            match spans.last_mut() {
                Some(span) if left <= span.right => {
                    span.right = span.right.max(right);
                    span.fault_count += 1;
                }
                _ => spans.push(FaultSpan { left, right, fault_count: 1, first_fault: fault }),
            }
        }
        spans
    }
}
