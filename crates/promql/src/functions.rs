//! The names and signatures of all functions and aggregation operators.

use std::f64::consts::PI;

use crate::ValueType::{self, Matrix, Scalar, String, Vector};
use crate::math::{self, Date};
use crate::window::Window;

/// Functions of Prometheus that are experimental, meant for native histograms, or only in version 2.
pub(crate) const UNSUPPORTED: &str = "double_exponential_smoothing end histogram_fraction histogram_quantiles \
    holt_winters info max_of min_of range sort_by_label sort_by_label_desc start step";

/// The types of a function's parameters.
pub(crate) struct Signature {
    /// The last type also applies to any further arguments.
    pub types: &'static [ValueType],
    pub min_args: usize,
    pub max_args: Option<usize>,
}

impl Signature {
    fn exactly(types: &'static [ValueType]) -> Self {
        Self { types, min_args: types.len(), max_args: Some(types.len()) }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Function {
    /// Transforms each value of an instant vector.
    Map(fn(f64) -> f64),
    /// Interprets each value as a Unix time.
    Calendar(fn(Date) -> i64),
    /// Reduces the values of each series in a range vector.
    OverTime(fn(&[f64]) -> f64),
    /// Like `OverTime`, but also uses the timestamps.
    OverWindow(fn(&Window<'_>) -> Option<f64>),
    /// Like `OverWindow`, for the functions that compare two or more samples.
    OverChange(fn(&Window<'_>) -> Option<f64>),
    /// Like `OverChange`, for the functions that detect counter resets.
    OverCounter(fn(&Window<'_>) -> Option<f64>),
    FirstOverTime,
    LastOverTime,
    QuantileOverTime,
    PredictLinear,
    Absent,
    AbsentOverTime,
    Clamp,
    /// Limits each value on one side.
    Bound(fn(f64, f64) -> f64),
    Round,
    HistogramQuantile,
    /// Reads a statistic of native histograms, and ignores float samples.
    NativeHistogram,
    LabelJoin,
    LabelReplace,
    Sort {
        descending: bool,
    },
    Timestamp,
    ToScalar,
    ToVector,
    Time,
    Pi,
}

impl Function {
    pub(crate) fn named(name: &str) -> Option<Self> {
        if let Some(prefix) = name.strip_suffix("_over_time") {
            return Self::over_time(prefix);
        }
        Some(match name {
            "rate" => Self::OverCounter(|window| window.rate()),
            "increase" => Self::OverCounter(|window| window.increase()),
            "delta" => Self::OverChange(|window| window.delta()),
            "irate" => Self::OverCounter(|window| window.instant_rate()),
            "idelta" => Self::OverChange(|window| window.values.last_chunk().map(|[old, new]| new - old)),
            "deriv" => Self::OverChange(|window| Some(window.regression(window.times[0])?.0)),
            "predict_linear" => Self::PredictLinear,
            "resets" => Self::OverCounter(|window| Some(math::resets(window.values))),
            "changes" => Self::OverTime(math::changes),
            "absent" => Self::Absent,
            "clamp" => Self::Clamp,
            "clamp_min" => Self::Bound(math::at_least),
            "clamp_max" => Self::Bound(math::at_most),
            "round" => Self::Round,
            "histogram_quantile" => Self::HistogramQuantile,
            "histogram_avg" | "histogram_count" | "histogram_stddev" | "histogram_stdvar"
            | "histogram_sum" => Self::NativeHistogram,
            "label_join" => Self::LabelJoin,
            "label_replace" => Self::LabelReplace,
            "sort" => Self::Sort { descending: false },
            "sort_desc" => Self::Sort { descending: true },
            "timestamp" => Self::Timestamp,
            "scalar" => Self::ToScalar,
            "vector" => Self::ToVector,
            "time" => Self::Time,
            "pi" => Self::Pi,
            "minute" => Self::Calendar(|date| date.second_of_day / 60 % 60),
            "hour" => Self::Calendar(|date| date.second_of_day / 3600),
            "day_of_week" => Self::Calendar(|date| date.day_of_week),
            "day_of_month" => Self::Calendar(|date| date.day_of_month),
            "day_of_year" => Self::Calendar(|date| date.day_of_year),
            "days_in_month" => Self::Calendar(|date| date.days_in_month),
            "month" => Self::Calendar(|date| date.month),
            "year" => Self::Calendar(|date| date.year),
            _ => Self::Map(math_function(name)?),
        })
    }

    fn over_time(prefix: &str) -> Option<Self> {
        Some(match prefix {
            "absent" => Self::AbsentOverTime,
            "first" => Self::FirstOverTime,
            "last" => Self::LastOverTime,
            "quantile" => Self::QuantileOverTime,
            "present" => Self::OverTime(|_| 1.0),
            "mad" => Self::OverTime(math::median_absolute_deviation),
            "ts_of_first" => Self::OverWindow(|window| window.times.first().copied().map(math::seconds)),
            "ts_of_last" => Self::OverWindow(|window| window.times.last().copied().map(math::seconds)),
            "ts_of_min" => Self::OverWindow(|window| window.last_time_of(math::min(window.values))),
            "ts_of_max" => Self::OverWindow(|window| window.last_time_of(math::max(window.values))),
            _ => Self::OverTime(statistic(prefix)?),
        })
    }

    pub(crate) fn signature(self) -> Signature {
        Signature::exactly(match self {
            Self::Map(_)
            | Self::Absent
            | Self::NativeHistogram
            | Self::Sort { .. }
            | Self::Timestamp
            | Self::ToScalar => &[Vector],
            Self::OverTime(_)
            | Self::OverWindow(_)
            | Self::OverChange(_)
            | Self::OverCounter(_)
            | Self::FirstOverTime
            | Self::LastOverTime
            | Self::AbsentOverTime => &[Matrix],
            Self::QuantileOverTime => &[Scalar, Matrix],
            Self::PredictLinear => &[Matrix, Scalar],
            Self::Clamp => &[Vector, Scalar, Scalar],
            Self::Bound(_) => &[Vector, Scalar],
            Self::HistogramQuantile => &[Scalar, Vector],
            Self::LabelReplace => &[Vector, String, String, String, String],
            Self::ToVector => &[Scalar],
            Self::Time | Self::Pi => &[],
            Self::Calendar(_) => return Signature { types: &[Vector], min_args: 0, max_args: Some(1) },
            Self::Round => return Signature { types: &[Vector, Scalar], min_args: 1, max_args: Some(2) },
            Self::LabelJoin => return Signature { types: &[Vector, String], min_args: 3, max_args: None },
        })
    }

    pub(crate) fn result_type(self) -> ValueType {
        if matches!(self, Self::ToScalar | Self::Time | Self::Pi) { Scalar } else { Vector }
    }
}

fn math_function(name: &str) -> Option<fn(f64) -> f64> {
    Some(match name {
        "abs" => |x| x.abs(),
        "ceil" => |x| x.ceil(),
        "floor" => |x| x.floor(),
        "sqrt" => |x| x.sqrt(),
        "sgn" => |x| if x == 0.0 { x } else { x.signum() },
        "deg" => |x| x * 180.0 / PI,
        "rad" => |x| x * PI / 180.0,
        "exp" => libm::exp,
        "ln" => libm::log,
        "log2" => libm::log2,
        "log10" => libm::log10,
        "sin" => libm::sin,
        "cos" => libm::cos,
        "tan" => libm::tan,
        "asin" => libm::asin,
        "acos" => libm::acos,
        "atan" => libm::atan,
        "sinh" => libm::sinh,
        "cosh" => libm::cosh,
        "tanh" => libm::tanh,
        "asinh" => libm::asinh,
        "acosh" => libm::acosh,
        "atanh" => libm::atanh,
        _ => return None,
    })
}

/// Looks up a statistic that exists both as an aggregation operator and as an `_over_time` function.
fn statistic(name: &str) -> Option<fn(&[f64]) -> f64> {
    Some(match name {
        "sum" => math::sum,
        "avg" => math::mean,
        "min" => math::min,
        "max" => math::max,
        "count" => |values| values.len() as f64,
        "stdvar" => math::variance,
        "stddev" => |values| math::variance(values).sqrt(),
        _ => return None,
    })
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Aggregator {
    Reduce(fn(&[f64]) -> f64),
    Quantile,
    CountValues,
    TopK,
    BottomK,
    LimitK,
    LimitRatio,
}

impl Aggregator {
    /// Looks up an operator. Unlike functions, operators are case-insensitive.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Some(match name.to_ascii_lowercase().as_str() {
            "group" => Self::Reduce(|_| 1.0),
            "quantile" => Self::Quantile,
            "count_values" => Self::CountValues,
            "topk" => Self::TopK,
            "bottomk" => Self::BottomK,
            "limitk" => Self::LimitK,
            "limit_ratio" => Self::LimitRatio,
            name => Self::Reduce(statistic(name)?),
        })
    }

    pub(crate) fn signature(self) -> Signature {
        Signature::exactly(match self {
            Self::Reduce(_) => &[Vector],
            Self::CountValues => &[String, Vector],
            _ => &[Scalar, Vector],
        })
    }
}
