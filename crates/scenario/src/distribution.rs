//! Probability distributions of durations, such as latencies and think times.

use crate::Duration;
use crate::record::{self, Field, FieldVisitor, ReadError, Record, impl_serde};
use serde_json::Value;

/// The values of a distribution's `kind` field. A constant has no kind: it is written as a plain duration.
pub const KINDS: [&str; 7] =
    ["uniform", "normal", "log_normal", "exponential", "pareto", "mixture", "empirical"];

/// The field with the median, in the shorthand for a log-normal distribution.
pub(crate) const MEDIAN: &str = "p50";
/// The percentiles of which that shorthand has one, each with its quantile of the standard normal distribution.
pub(crate) const TAILS: [(&str, f64); 5] =
    [("p75", 0.674_490), ("p90", 1.281_552), ("p95", 1.644_854), ("p99", 2.326_348), ("p99.9", 3.090_232)];

/// Describes the accepted syntax in error messages.
pub(crate) const ACCEPTED: &str = "a duration such as \"5ms\", or an object such as {\"kind\":\"uniform\",\"min\":\"5ms\",\"max\":\"15ms\"}";

/// A probability distribution of durations. Negative samples are clamped to zero.
///
/// In JSON, a constant is a duration string, and every other distribution is an object with a `kind`.
#[derive(Clone, Debug, PartialEq)]
pub enum Distribution {
    /// The uniform distribution between `min` and `max`.
    Uniform { min: Duration, max: Duration },
    /// The normal distribution, clamped at zero.
    Normal {
        /// The mean before clamping.
        mean: Duration,
        /// The standard deviation before clamping.
        sd: Duration,
    },
    /// The log-normal distribution: `median · e^(sigma · z)` for a standard normal `z`. Its 99th percentile
    /// is `median · e^(2.326 · sigma)`.
    LogNormal {
        /// The 50th percentile.
        median: Duration,
        /// The standard deviation of the logarithm, 0 to 5.
        sigma: f64,
    },
    /// The exponential distribution, which models the gaps in a Poisson process.
    Exponential { mean: Duration },
    /// The heavy-tailed Pareto distribution: a sample exceeds `x` with probability `(scale / x)^shape`.
    Pareto {
        /// The minimum value.
        scale: Duration,
        /// The tail index, 0.1 to 100. The mean is infinite if this is 1 or less.
        shape: f64,
    },
    /// A weighted mixture of other distributions.
    Mixture {
        /// The components, of which each sample picks one.
        parts: Vec<MixturePart>,
    },
    /// A measured distribution, interpolated linearly between quantiles.
    Empirical {
        /// Two or more evenly spaced quantiles in nondecreasing order, from the minimum to the maximum.
        quantiles: Vec<Duration>,
    },
    /// A fixed duration.
    Constant(Duration),
}

/// One component of a [`Distribution::Mixture`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MixturePart {
    /// The component's weight, relative to the sum of all weights.
    pub weight: f64,
    pub of: Distribution,
}

impl Record for MixturePart {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("weight", &mut self.weight);
        visitor.required("of", &mut self.of);
    }
}

impl Default for Distribution {
    fn default() -> Self {
        Self::Constant(Duration::ZERO)
    }
}

impl Distribution {
    /// Returns the `kind` used in JSON, or an empty string for a constant.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Uniform { .. } => "uniform",
            Self::Normal { .. } => "normal",
            Self::LogNormal { .. } => "log_normal",
            Self::Exponential { .. } => "exponential",
            Self::Pareto { .. } => "pareto",
            Self::Mixture { .. } => "mixture",
            Self::Empirical { .. } => "empirical",
            Self::Constant(_) => "",
        }
    }

    /// Returns a zeroed distribution of the given kind, for deserialization to fill in.
    fn zeroed(kind: &str) -> Option<Self> {
        let zero = Duration::ZERO;
        Some(match kind {
            "uniform" => Self::Uniform { min: zero, max: zero },
            "normal" => Self::Normal { mean: zero, sd: zero },
            "log_normal" => Self::LogNormal { median: zero, sigma: 0.0 },
            "exponential" => Self::Exponential { mean: zero },
            "pareto" => Self::Pareto { scale: zero, shape: 0.0 },
            "mixture" => Self::Mixture { parts: Vec::new() },
            "empirical" => Self::Empirical { quantiles: Vec::new() },
            _ => return None,
        })
    }
}

/// Adapts a distribution to [`Record`]. `Distribution` cannot be a record itself, because a constant is a
/// string.
struct ObjectForm<'d>(&'d mut Distribution);

/// Returns the field names of a distribution kind, starting with `kind`.
pub(crate) fn fields_of_kind(kind: &str) -> Vec<&'static str> {
    let mut distribution = Distribution::zeroed(kind).unwrap_or_default();
    record::field_names_of(&mut ObjectForm(&mut distribution))
}

impl Record for ObjectForm<'_> {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.always("kind", &mut self.0.kind().to_owned());
        match self.0 {
            Distribution::Uniform { min, max } => {
                visitor.required("min", min);
                visitor.required("max", max);
            }
            Distribution::Normal { mean, sd } => {
                visitor.required("mean", mean);
                visitor.required("sd", sd);
            }
            Distribution::LogNormal { median, sigma } => {
                visitor.required("median", median);
                visitor.required("sigma", sigma);
            }
            Distribution::Exponential { mean } => visitor.required("mean", mean),
            Distribution::Pareto { scale, shape } => {
                visitor.required("scale", scale);
                visitor.required("shape", shape);
            }
            Distribution::Mixture { parts } => visitor.required("parts", parts),
            Distribution::Empirical { quantiles } => visitor.required("quantiles", quantiles),
            Distribution::Constant(_) => {}
        }
    }
}

impl Field for Distribution {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        if value.is_string() {
            *self = Self::Constant(record::from_value(value)?);
            return Ok(());
        }
        let kind = value.get("kind").and_then(Value::as_str);
        *self = kind.and_then(Self::zeroed).ok_or(ReadError::TYPE)?;
        record::read(&mut ObjectForm(self), value)
    }

    fn write(&mut self) -> Value {
        match self {
            Self::Constant(duration) => duration.write(),
            _ => Value::Object(record::write(&mut ObjectForm(self))),
        }
    }
}

impl_serde!(Distribution, MixturePart);
