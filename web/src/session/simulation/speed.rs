//! The range of playback speeds and the logarithmic scale of the speed slider.
//!
//! A speed is in simulated seconds per wall-clock second, so 1 is real time.

use crate::ui::util::math;

const MIN_SPEED: f64 = 0.001;
const MAX_SPEED: f64 = 100.0;
/// The relative difference below which two speeds count as equal.
const TOLERANCE: f64 = 1e-6;
/// The distance, in decades, within which the slider snaps to a round speed.
const SNAP_DISTANCE: f64 = 0.035;
/// The factor by which the range of speeds shifts for a system whose runs last hours or weeks.
pub const SLOW_SYSTEM_SCALE: f64 = 1000.0;
/// The slider's maximum position.
pub const SLIDER_STEPS: f64 = 1000.0;

/// Limits a speed to the supported range. NaN and infinity become real time.
pub fn clamp_speed(speed: f64) -> f64 {
    if speed.is_finite() { speed.clamp(MIN_SPEED, MAX_SPEED) } else { 1.0 }
}

/// Returns the round speeds in ascending order: 0.001, 0.002, 0.005, 0.01 and so on.
pub fn round_speeds() -> impl Iterator<Item = f64> {
    (-3..=2)
        .flat_map(|decade| [1.0, 2.0, 5.0].map(|step| step * math::pow(10.0, f64::from(decade))))
        .filter(|speed| *speed <= MAX_SPEED)
}

pub fn next_faster(speed: f64) -> f64 {
    round_speeds().find(|round| *round > speed * (1.0 + TOLERANCE)).unwrap_or(MAX_SPEED)
}

pub fn next_slower(speed: f64) -> f64 {
    round_speeds().filter(|round| *round < speed * (1.0 - TOLERANCE)).last().unwrap_or(MIN_SPEED)
}

/// Converts a speed to a slider position from 0 to [`SLIDER_STEPS`].
pub fn to_slider(speed: f64) -> f64 {
    math::log10(clamp_speed(speed) / MIN_SPEED) / math::log10(MAX_SPEED / MIN_SPEED) * SLIDER_STEPS
}

/// Converts a slider position to a nearby round speed, or else to a speed with two significant digits.
pub fn from_slider(position: f64) -> f64 {
    let exact = MIN_SPEED * math::pow(MAX_SPEED / MIN_SPEED, (position / SLIDER_STEPS).clamp(0.0, 1.0));
    round_speeds().find(|round| math::log10(exact / round).abs() < SNAP_DISTANCE).unwrap_or_else(|| {
        let precision = math::pow(10.0, math::log10(exact).floor() - 1.0);
        (exact / precision).round() * precision
    })
}

/// Returns a round speed at which a message with this latency is on screen for about 200 ms or more, long
/// enough to follow.
pub fn default_for_latency(latency_ns: u64) -> f64 {
    let on_screen_ns = 200e6;
    let exact = latency_ns as f64 / on_screen_ns;
    // Allow 2% of slack, so that a result just below a round speed does not drop to the next slower one.
    round_speeds().filter(|round| *round <= exact * 1.02).last().unwrap_or(MIN_SPEED).clamp(0.005, 1.0)
}
