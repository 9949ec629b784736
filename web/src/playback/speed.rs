//! The range of playback speeds and the logarithmic scale of the speed slider.

use crate::util::math;

/// The slowest and the fastest speed.
pub const SPEED_RANGE: (f64, f64) = (0.001, 100.0);
/// Steps of a speed slider.
pub const SLIDER_STEPS: f64 = 1000.0;

pub(super) fn clamp_speed(speed: f64) -> f64 {
    if speed.is_finite() { speed.clamp(SPEED_RANGE.0, SPEED_RANGE.1) } else { 1.0 }
}

/// All round speeds: 1, 2, 5 in each decade.
pub fn round_speeds() -> impl Iterator<Item = f64> {
    (-3..=2)
        .flat_map(|decade| [1.0, 2.0, 5.0].map(|step| step * math::pow(10.0, f64::from(decade))))
        .filter(|s| *s <= SPEED_RANGE.1)
}

pub(super) fn next_speed(speed: f64, up: bool) -> f64 {
    let near = 1e-6;
    if up {
        round_speeds().find(|s| *s > speed * (1.0 + near)).unwrap_or(SPEED_RANGE.1)
    } else {
        round_speeds().filter(|s| *s < speed * (1.0 - near)).last().unwrap_or(SPEED_RANGE.0)
    }
}

/// A slider's place (0 to [`SLIDER_STEPS`]) for a speed.
pub fn to_slider(speed: f64) -> f64 {
    math::log10(clamp_speed(speed) / SPEED_RANGE.0) / math::log10(SPEED_RANGE.1 / SPEED_RANGE.0)
        * SLIDER_STEPS
}

/// The speed at a slider's place; near a round one it is that one.
pub fn from_slider(place: f64) -> f64 {
    let raw =
        SPEED_RANGE.0 * math::pow(SPEED_RANGE.1 / SPEED_RANGE.0, (place / SLIDER_STEPS).clamp(0.0, 1.0));
    round_speeds().find(|s| math::log10(raw / s).abs() < 0.035).unwrap_or_else(|| {
        let size = math::pow(10.0, math::log10(raw).floor() - 1.0);
        (raw / size).round() * size
    })
}

/// A speed at which a message that takes `latency_ns` can be followed by eye.
pub fn default_for_latency(latency_ns: u64) -> f64 {
    let raw = latency_ns as f64 / 200e6;
    round_speeds().filter(|s| *s <= raw * 1.02).last().unwrap_or(SPEED_RANGE.0).clamp(0.005, 1.0)
}
