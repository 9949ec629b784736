//! The amount of traffic from users.

use super::samples::median;
use crate::span::Micros;

const MIN_TRACES: usize = 10;
const MIN_PAUSE: Micros = 60_000_000;

/// Returns the seconds that sorted arrivals cover, without pauses such as those between two recordings.
pub(super) fn period(arrivals: &[Micros]) -> Option<f64> {
    let mut gaps: Vec<Micros> = arrivals.windows(2).map(|pair| pair[1] - pair[0]).collect();
    let pause = (100 * median(gaps.clone())?).max(MIN_PAUSE);
    gaps.retain(|gap| *gap < pause);
    let mean_gap = gaps.iter().sum::<Micros>() as f64 / gaps.len() as f64 / 1e6;
    (arrivals.len() >= MIN_TRACES && mean_gap > 0.0).then_some(mean_gap * arrivals.len() as f64)
}
