//! The results of queries.

use crate::Labels;

/// One series of an instant vector.
#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    pub labels: Labels,
    /// Its value at the time of the query.
    pub value: f64,
}

/// One series of a range vector or a range query.
#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    pub labels: Labels,
    /// Its `(time, value)` pairs, oldest first.
    pub points: Vec<(i64, f64)>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Value {
    Scalar(f64),
    /// An instant vector.
    Vector(Vec<Sample>),
    /// A range vector.
    Matrix(Vec<Series>),
    String(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueType {
    Scalar,
    /// An instant vector.
    Vector,
    /// A range vector.
    Matrix,
    String,
}

/// Formats a value as Prometheus does: with the fewest digits that identify it, or as `+Inf`, `-Inf` or `NaN`.
pub(crate) fn format_value(value: f64) -> String {
    match value {
        f64::INFINITY => "+Inf".to_owned(),
        f64::NEG_INFINITY => "-Inf".to_owned(),
        _ => value.to_string(),
    }
}

/// Formats the value of the label `le` or `quantile` as Prometheus 3 stores it, which is `1.0` for 1.
pub fn format_bound(value: f64) -> String {
    let text = format_general(value, None);
    if value.is_finite() && !text.contains(['.', 'e']) { text + ".0" } else { text }
}

/// Formats a value like Go's `%g`, with this many significant digits or else with the fewest that identify it.
pub(crate) fn format_general(value: f64, digits: Option<usize>) -> String {
    let digits = digits.map(|digits| digits.max(1));
    let rounded = digits.map_or(value, |digits| format!("{value:.*e}", digits - 1).parse().unwrap_or(value));
    let scientific = format!("{rounded:e}");
    match split_exponent(&scientific) {
        Some((mantissa, exponent)) if exponent < -4 || exponent >= digits.unwrap_or(6) as i32 => {
            format!("{mantissa}e{exponent:+03}")
        }
        _ => format_value(rounded),
    }
}

/// Formats a value like Go's `%e`.
pub(crate) fn format_exponential(value: f64, decimals: usize) -> String {
    split_exponent(&format!("{value:.decimals$e}"))
        .map_or_else(|| format_value(value), |(mantissa, exponent)| format!("{mantissa}e{exponent:+03}"))
}

fn split_exponent(scientific: &str) -> Option<(&str, i32)> {
    let (mantissa, exponent) = scientific.split_once('e')?;
    Some((mantissa, exponent.parse().ok()?))
}
