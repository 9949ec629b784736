//! Maps parameter values to slider positions and back.

use netsplit_scenario::catalogue::{Control, ParamDecl, ParamKind};
use serde_json::Value;

use super::params::{from_number, to_number};
use crate::util::math;

/// Steps of a slider.
pub const STEP_COUNT: f64 = 1000.0;

/// The values that a slider covers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SliderRange {
    pub min: f64,
    pub max: f64,
    pub logarithmic: bool,
}

/// The numbers that a slider spans: least, most, and whether its steps are factors. Declared bounds may be far
/// wider than anybody wants to drag through: the slider keeps near the default, the field beside it takes all.
pub fn range(decl: &ParamDecl, value: f64) -> SliderRange {
    let log = matches!(decl.control, Control::Slider { log: true });
    let (min, max) = bounds(decl);
    let usual = to_number(decl, &decl.default).unwrap_or(min);
    let (mut low, mut high) = (min, max);
    if log {
        let center = if usual > 0.0 { usual } else { (max * 1e-3).max(1.0) };
        low = min.max(center / 50.0);
        high = max.min(center * 50.0);
    } else if max - min > 1000.0 || (min >= 0.0 && usual > 0.0 && max > usual * 50.0) {
        high = max.min(usual.max(min + 1.0) * 10.0);
    }
    if value > high {
        high = value;
    }
    if value < low && (!log || value > 0.0) {
        low = value;
    }
    SliderRange { min: low, max: high.max(low + f64::EPSILON), logarithmic: log && low > 0.0 }
}

fn bounds(decl: &ParamDecl) -> (f64, f64) {
    match &decl.kind {
        ParamKind::Int { min, max } => (*min as f64, *max as f64),
        ParamKind::Real { min, max } => (*min, *max),
        ParamKind::Duration { min, max } => (min.0 as f64, max.0 as f64),
        _ => (0.0, 1.0),
    }
}

pub(super) fn lowest_value(decl: &ParamDecl) -> f64 {
    let (min, _) = bounds(decl);
    if min == 0.0 { 0.0 } else { f64::MAX }
}

/// A slider's place for a value between these ends.
pub fn position_in(SliderRange { min: low, max: high, logarithmic: log }: SliderRange, value: f64) -> f64 {
    if value <= low {
        return 0.0;
    }
    let share =
        if log { math::log10(value / low) / math::log10(high / low) } else { (value - low) / (high - low) };
    share.clamp(0.0, 1.0) * STEP_COUNT
}

/// The value at a slider's place, rounded to what a person would say.
pub fn value_at(decl: &ParamDecl, current: f64, place: f64) -> Value {
    let SliderRange { min: low, max: high, logarithmic: log } = range(decl, current);
    let share = (place / STEP_COUNT).clamp(0.0, 1.0);
    let raw = if log { low * math::pow(high / low, share) } else { low + (high - low) * share };
    let value = if share <= 0.0 {
        // The far left of a slider of factors is the least there is: nothing at all, where that is allowed.
        if log { lowest_value(decl).min(low) } else { low }
    } else if share >= 1.0 {
        high
    } else {
        round(raw, if log { raw } else { high - low })
    };
    from_number(decl, value.min(high))
}

fn round(value: f64, of: f64) -> f64 {
    let size = math::pow(10.0, math::log10(of.abs().max(1e-12)).floor() - 1.0);
    (value / size).round() * size
}
