//! Picks the frame that best represents a run in a thumbnail.

use netsplit_sim::time::Nanos;

use crate::present::frame::Frame;
use crate::run::experiment::Experiment;
use crate::run::experiment::bookmark::{default_opening_time, first_scheduled_time};

/// The delay from the first fault or action to the start of the search.
const SEARCH_DELAY: Nanos = 200_000_000;
/// The length of the search.
const SEARCH_DURATION: Nanos = 1_000_000_000;
/// The number of evenly spaced frames to consider.
const CANDIDATES: u64 = 40;
/// Messages in flight beyond this number do not make a frame better.
const ENOUGH_MESSAGES: usize = 12;
/// The number of events to simulate in one call.
const EVENT_BUDGET: u64 = 1 << 20;

/// Returns the frame with the most messages in flight shortly after the first fault or action. Leaves the
/// cursor at the end of the searched period.
pub(crate) fn seek_to_thumbnail(experiment: &mut Experiment) -> Frame {
    let from = first_scheduled_time(&experiment.scenario)
        .map_or(default_opening_time(&experiment.scenario), |first| first + SEARCH_DELAY);
    let from = from.min(experiment.duration().saturating_sub(SEARCH_DURATION));
    let mut best = Frame::default();
    for candidate in 0..CANDIDATES {
        while !experiment.advance(from + SEARCH_DURATION * candidate / CANDIDATES, EVENT_BUDGET).done {}
        let frame = experiment.frame();
        let score = |frame: &Frame| frame.messages.len().min(ENOUGH_MESSAGES);
        if candidate == 0 || score(&frame) > score(&best) {
            best = frame;
        }
    }
    best
}
