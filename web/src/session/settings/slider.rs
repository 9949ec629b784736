//! Maps parameter values to slider positions and back.

use netsplit_lab::scenario::catalogue::{Control, ParamDecl, ParamKind};
use serde_json::Value;

use super::params::{from_number, to_number};
use crate::ui::util::math;

/// The position at the right end of a slider. The left end is 0.
pub const STEP_COUNT: f64 = 1000.0;

/// The values that a slider covers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SliderRange {
    pub min: f64,
    pub max: f64,
    pub logarithmic: bool,
}

/// Chooses the range of a parameter's slider, which includes `value` unless that is 0 or less on a
/// logarithmic scale.
///
/// Declared bounds can be too wide to drag through usefully, so the slider covers a range around the default:
/// a factor of 50 either way if it is logarithmic. The text field next to it accepts any allowed value.
pub fn range(decl: &ParamDecl, value: f64) -> SliderRange {
    let logarithmic = matches!(decl.control, Control::Slider { log: true });
    let (min, max) = bounds(decl);
    let default = to_number(decl, &decl.default).unwrap_or(min);
    let dwarfs_default = min >= 0.0 && default > 0.0 && max > default * 50.0;
    let is_very_wide = max - min > 1000.0 || dwarfs_default;
    let (mut low, mut high) = (min, max);
    if logarithmic {
        let center = if default > 0.0 { default } else { (max * 1e-3).max(1.0) };
        low = min.max(center / 50.0);
        high = max.min(center * 50.0);
    } else if is_very_wide {
        // A very wide linear range is cut off at about ten times the default.
        high = max.min(default.max(min + 1.0) * 10.0);
    }
    if value > high {
        high = value;
    }
    let fits_scale = !logarithmic || value > 0.0;
    if value < low && fits_scale {
        low = value;
    }
    SliderRange { min: low, max: high.max(low + f64::EPSILON), logarithmic: logarithmic && low > 0.0 }
}

/// Returns the declared minimum and maximum, in nanoseconds for a duration.
fn bounds(decl: &ParamDecl) -> (f64, f64) {
    match &decl.kind {
        ParamKind::Int { min, max } => (*min as f64, *max as f64),
        ParamKind::Real { min, max } => (*min, *max),
        ParamKind::Duration { min, max } => (min.nanos() as f64, max.nanos() as f64),
        _ => (0.0, 1.0),
    }
}

/// Returns 0 if that is the parameter's minimum, and `f64::MAX` otherwise. A logarithmic scale cannot reach
/// 0, so the slider's left end takes the smaller of this and the range's minimum.
pub fn lowest_value(decl: &ParamDecl) -> f64 {
    let (min, _) = bounds(decl);
    if min == 0.0 { 0.0 } else { f64::MAX }
}

/// Returns the slider position for `value`, from 0 to [`STEP_COUNT`].
pub fn position_in(SliderRange { min, max, logarithmic }: SliderRange, value: f64) -> f64 {
    if value <= min {
        return 0.0;
    }
    let share = if logarithmic {
        math::log10(value / min) / math::log10(max / min)
    } else {
        (value - min) / (max - min)
    };
    share.clamp(0.0, 1.0) * STEP_COUNT
}

/// Returns the rounded value at a slider position. `current` is the value that determines the range.
pub fn value_at(decl: &ParamDecl, current: f64, position: f64) -> Value {
    let SliderRange { min, max, logarithmic } = range(decl, current);
    let share = (position / STEP_COUNT).clamp(0.0, 1.0);
    let exact = if logarithmic { min * math::pow(max / min, share) } else { min + (max - min) * share };
    let value = if share <= 0.0 {
        // The left end of a logarithmic slider means 0, if the parameter allows that.
        if logarithmic { lowest_value(decl).min(min) } else { min }
    } else if share >= 1.0 {
        max
    } else {
        round_to_two_digits(exact, if logarithmic { exact } else { max - min })
    };
    from_number(decl, value.min(max))
}

/// Returns the value to which a slider is set when it moves to `position`. An arrow key moves it by one position, which
/// seldom changes the rounded value, so that leads to the next value instead.
pub fn value_after_move(decl: &ParamDecl, current: f64, position: f64) -> Value {
    let step = position - position_in(range(decl, current), current).round();
    let is_arrow_key = (step.abs() - 1.0).abs() < 0.01;
    let positions = if is_arrow_key { STEP_COUNT as u32 } else { 0 };
    let mut further = (0..positions).map(|index| value_at(decl, current, position + step * f64::from(index)));
    let is_beyond =
        |value: &Value| to_number(decl, value).is_some_and(|number| (number - current) * step > 0.0);
    further.find(is_beyond).unwrap_or_else(|| value_at(decl, current, position))
}

/// Rounds `value` to the precision of the second significant digit of `magnitude`.
fn round_to_two_digits(value: f64, magnitude: f64) -> f64 {
    let step = math::pow(10.0, math::log10(magnitude.abs().max(1e-12)).floor() - 1.0);
    (value / step).round() * step
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;

    use super::*;

    #[test]
    fn an_arrow_key_leads_to_the_next_value() {
        let decl = catalog().workload.iter().find(|decl| decl.id == "clients").expect("a parameter");
        let position = position_in(range(decl, 5.0), 5.0).round();
        let after = |step: f64| to_number(decl, &value_after_move(decl, 5.0, position + step));
        assert_eq!([-1.0, 0.0, 1.0].map(after), [Some(4.0), Some(5.0), Some(6.0)]);
    }
}
