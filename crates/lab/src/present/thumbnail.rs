//! The moment that shows in one still picture what a run is about.

use crate::present::frame::Frame;
use crate::run::experiment::Experiment;
use crate::run::experiment::bookmark::{default_opening_time, first_scheduled_time};

/// After the first thing that happens it is looked for from here … (ns)
const AFTER: u64 = 200_000_000;
/// … for so long (ns), at so many instants.
const WITHIN: u64 = 1_000_000_000;
const LOOKS: u64 = 40;
/// More messages than this under way do not tell more.
const MANY: usize = 12;

impl Experiment {
    /// Goes on to it and gives its picture: soon after the first fault or action, when most is under way.
    pub fn seek_to_thumbnail(&mut self) -> Frame {
        let from = first_scheduled_time(&self.scenario)
            .map_or(default_opening_time(&self.scenario), |first| first + AFTER);
        let from = from.min(self.duration().saturating_sub(WITHIN));
        let mut best = Frame::default();
        for look in 0..LOOKS {
            while !self.advance(from + WITHIN * look / LOOKS, 1 << 20).done {}
            let frame = self.frame();
            if look == 0 || frame.messages.len().min(MANY) > best.messages.len().min(MANY) {
                best = frame;
            }
        }
        best
    }
}
