//! The range of an axis, and round values for its ticks.

use netsplit_sim::math::ln;

/// The values that an axis covers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scale {
    min: f64,
    max: f64,
    is_logarithmic: bool,
}

impl Scale {
    pub fn linear(min: f64, max: f64) -> Self {
        Self { min, max, is_logarithmic: false }
    }

    /// Creates a linear scale from the first of the `ticks` to the last.
    pub fn spanning(ticks: &[f64]) -> Self {
        Self::linear(ticks.first().copied().unwrap_or(0.0), ticks.last().copied().unwrap_or(1.0))
    }

    /// Makes the scale logarithmic. Its values must be positive.
    #[must_use]
    pub fn logarithmic(self) -> Self {
        Self { is_logarithmic: true, ..self }
    }

    /// Returns how far along the axis a value is, where 0 is its start and 1 its end.
    pub(super) fn share(self, value: f64) -> f64 {
        match self {
            Self { min, max, .. } if max <= min => 0.0,
            Self { min, max, is_logarithmic: true } => ln(value.max(min) / min) / ln(max / min),
            Self { min, max, .. } => (value - min) / (max - min),
        }
    }
}

/// Returns the largest power of ten that is at most `value`, which must be positive and finite.
fn decade_below(value: f64) -> f64 {
    // Whole powers are exact, whereas repeated division would accumulate errors.
    let mut power = 1.0;
    while power * 10.0 <= value || 1.0 / power > value {
        power *= 10.0;
    }
    if value >= 1.0 { power } else { 1.0 / power }
}

/// Returns the smallest step of 1, 2 or 5 times a power of ten that covers `range` in at most `max_steps` steps.
pub fn round_step(range: f64, max_steps: usize) -> f64 {
    if !(range.is_normal() && range > 0.0) {
        return 1.0;
    }
    let min_step = range / max_steps.max(1) as f64;
    let decade = decade_below(min_step);
    // The 0.999_999 keeps a rounding error from selecting the next larger step.
    let factor = [1.0, 2.0, 5.0].into_iter().find(|factor| factor * decade >= min_step * 0.999_999);
    factor.unwrap_or(10.0) * decade
}

/// Returns at least two evenly spaced round values that enclose `min` and `max`, which in turn enclose zero.
pub fn linear_ticks(min: f64, max: f64, max_steps: usize) -> Vec<f64> {
    // A user's query can return any number, and the range must neither overflow nor vanish.
    let (min, max) = if max - min < 1e-9 { (0.0, 1.0) } else { (min.max(-1e300), max.min(1e300)) };
    let step = round_step(max - min, max_steps);
    // The 1e-9 keeps a rounding error from adding a tick.
    let (first, last) = ((min / step).floor() as i32, (max / step - 1e-9).ceil() as i32);
    (first..=last.max(first + 1)).map(|index| f64::from(index) * step).collect()
}

/// Returns at least two powers of ten that enclose the range from `min` to `max`.
pub fn log_ticks(min: f64, max: f64) -> Vec<f64> {
    let mut ticks = vec![decade_below(min.clamp(1e-9, 1e300))];
    while let Some(&last) = ticks.last().filter(|last| ticks.len() < 2 || **last < max.min(1e300)) {
        ticks.push(decade_below(last * 11.0));
    }
    ticks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round() {
        assert_eq!(linear_ticks(0.0, 120.0, 3), [0.0, 50.0, 100.0, 150.0]);
        assert_eq!(linear_ticks(-3.0, 4.0, 4), [-4.0, -2.0, 0.0, 2.0, 4.0]);
        assert_eq!(log_ticks(12.0, 800.0), [10.0, 100.0, 1000.0]);
        assert_eq!(log_ticks(0.003, 0.1), [0.001, 0.01, 0.1]);
    }

    #[test]
    fn an_axis_has_a_few_finite_ticks_for_any_values() {
        for (min, max) in [(0.0, 0.0), (0.0, 5e-324), (f64::MIN, f64::MAX), (-1.0, 0.0)] {
            let ticks = linear_ticks(min, max, 4);
            assert!((2..8).contains(&ticks.len()) && ticks.iter().all(|tick| tick.is_finite()), "{ticks:?}");
        }
    }
}
