//! Probability distributions of durations, such as latencies and service times.
//!
//! Each sample is a pure function of one [`draw`], a pseudorandom `u64` called `bits`. It is computed by
//! inverse transform sampling.

use crate::draw;
use crate::math;
use crate::time::{Nanos, nanos_from_f64};

/// A probability distribution of durations.
#[derive(Clone, Debug, PartialEq)]
pub enum Distribution {
    /// A fixed duration.
    Constant(Nanos),
    /// A uniform distribution from `min` to `max`, inclusive.
    Uniform {
        /// The shortest duration.
        min: Nanos,
        /// The longest duration.
        max: Nanos,
    },
    /// A normal distribution. Negative samples become 0.
    Normal {
        /// The mean, before negative samples are clamped.
        mean: Nanos,
        /// The standard deviation.
        sd: Nanos,
    },
    LogNormal {
        median: Nanos,
        /// The standard deviation of the logarithm. It has no unit.
        sigma: f64,
    },
    Exponential {
        mean: Nanos,
    },
    /// A Pareto distribution, with P(X > x) = (scale / x)^shape.
    Pareto {
        /// The shortest duration.
        scale: Nanos,
        /// The tail index, which must be positive. Smaller values give a heavier tail.
        shape: f64,
    },
    /// An Erlang distribution: the sum of several independent exponential phases.
    Erlang {
        /// The mean of the sum.
        mean: Nanos,
        /// The number of phases, clamped to between 1 and 16.
        phases: u32,
    },
    /// A mixture of distributions.
    Mixture(Vec<MixtureComponent>),
    /// Evenly spaced quantiles of measured data, in ascending order. Samples interpolate linearly between
    /// them.
    Empirical(Vec<Nanos>),
}

/// One distribution of a [mixture](Distribution::Mixture).
#[derive(Clone, Debug, PartialEq)]
pub struct MixtureComponent {
    /// The component is chosen in proportion to this.
    pub weight: f64,
    pub distribution: Distribution,
}

/// Samples an exponential distribution. This has a fast path because most arrival and service times use it.
///
/// The result is rounded to whole nanoseconds, so [`math::quick_ln`] gives the same result as the exact
/// logarithm except near a rounding boundary. Those cases (1 in 1,024) and means above about 4 s fall back to
/// the exact one.
fn exponential(mean: Nanos, bits: u64) -> Nanos {
    /// The fixed-point resolution. The assertion shows that the error of `quick_ln` is below half a unit.
    const UNITS_PER_NANO: u64 = 1024;
    const _: () = assert!(u32::MAX as f64 * math::QUICK_LN_ERROR * (UNITS_PER_NANO as f64) < 0.5);
    /// Adding this to a float below 2^52 leaves the nearest integer in the low bits of the sum.
    const ROUNDING_BIAS: f64 = (1u64 << 52) as f64;
    if mean <= u32::MAX.into() {
        // Compute `-mean * ln(u)` in units. Adding half a nanosecond makes the division below round.
        let scale = (mean as i64 * -(UNITS_PER_NANO as i64)) as f64;
        let sum = scale * math::quick_ln(draw::unit(bits)) + (ROUNDING_BIAS + (UNITS_PER_NANO / 2) as f64);
        let units = sum.to_bits() - ROUNDING_BIAS.to_bits();
        // A multiple is exactly at a rounding boundary, where the error could change the result.
        if !units.is_multiple_of(UNITS_PER_NANO) {
            return units / UNITS_PER_NANO;
        }
    }
    exact_exponential(mean, bits)
}

#[inline(never)]
fn exact_exponential(mean: Nanos, bits: u64) -> Nanos {
    nanos_from_f64(-(mean as f64) * math::ln(draw::unit(bits)))
}

impl Distribution {
    /// Converts a draw to a duration.
    #[inline]
    pub fn sample(&self, bits: u64) -> Nanos {
        match self {
            Self::Constant(duration) => *duration,
            Self::Uniform { min, max } => {
                let width = max.saturating_sub(*min);
                // Scale the draw, as a fraction of 2^64, to `0..=width`.
                min + ((u128::from(bits) * (u128::from(width) + 1)) >> 64) as Nanos
            }
            Self::Exponential { mean } => exponential(*mean, bits),
            _ => self.sample_uncommon(bits),
        }
    }

    fn sample_uncommon(&self, bits: u64) -> Nanos {
        match self {
            Self::Constant(_) | Self::Uniform { .. } | Self::Exponential { .. } => self.sample(bits),
            Self::Normal { mean, sd } => {
                nanos_from_f64(*mean as f64 + *sd as f64 * math::normal_quantile(draw::unit(bits)))
            }
            Self::LogNormal { median, sigma } => {
                nanos_from_f64(*median as f64 * math::exp(sigma * math::normal_quantile(draw::unit(bits))))
            }
            Self::Pareto { scale, shape } => {
                nanos_from_f64(*scale as f64 * math::pow(draw::unit(bits), -1.0 / shape))
            }
            Self::Erlang { mean, phases } => {
                let phases = (*phases).clamp(1, 16);
                let sum: f64 =
                    (0..phases).map(|phase| -math::ln(draw::unit(draw::keyed(bits, u64::from(phase))))).sum();
                nanos_from_f64(*mean as f64 * sum / f64::from(phases))
            }
            Self::Mixture(components) => {
                let total: f64 = components.iter().map(|MixtureComponent { weight, .. }| weight).sum();
                let mut remaining = draw::unit(bits) * total;
                for MixtureComponent { weight, distribution: component } in components {
                    if remaining < *weight {
                        // A second draw keeps the sample independent of the choice of component.
                        return component.sample(draw::keyed(bits, 1));
                    }
                    remaining -= weight;
                }
                components.last().map_or(0, |component| component.distribution.sample(draw::keyed(bits, 1)))
            }
            Self::Empirical(quantiles) => match quantiles.as_slice() {
                [] => 0,
                [only] => *only,
                many => {
                    let position = draw::unit(bits) * (many.len() - 1) as f64;
                    let index = position as usize;
                    let low = many[index] as f64;
                    let high = many[(index + 1).min(many.len() - 1)] as f64;
                    nanos_from_f64(low + (high - low) * (position - index as f64))
                }
            },
        }
    }

    /// Returns the mean in nanoseconds. It is infinite for a Pareto distribution with a shape of 1 or less.
    pub fn mean(&self) -> f64 {
        match self {
            Self::Constant(duration) => *duration as f64,
            Self::Uniform { min, max } => (*min as f64 + *max as f64) / 2.0,
            Self::Normal { mean, .. } | Self::Exponential { mean } | Self::Erlang { mean, .. } => {
                *mean as f64
            }
            Self::LogNormal { median, sigma } => *median as f64 * math::exp(sigma * sigma / 2.0),
            Self::Pareto { scale, shape } if *shape > 1.0 => *scale as f64 * shape / (shape - 1.0),
            Self::Pareto { .. } => f64::INFINITY,
            Self::Mixture(components) => {
                let total: f64 = components.iter().map(|MixtureComponent { weight, .. }| weight).sum();
                components
                    .iter()
                    .map(|MixtureComponent { weight, distribution: component }| weight * component.mean())
                    .sum::<f64>()
                    / total.max(f64::MIN_POSITIVE)
            }
            Self::Empirical(quantiles) => {
                let steps = quantiles.len().saturating_sub(1).max(1) as f64;
                quantiles.windows(2).map(|pair| (pair[0] as f64 + pair[1] as f64) / 2.0).sum::<f64>() / steps
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fast_logarithm_gives_the_same_samples() {
        // Include draws near 0 and near the maximum, which give the longest and the shortest durations.
        let extreme = (0..500_000).map(|index| draw::keyed(1, index) >> (index % 64));
        let uniform = (0..1_000_000).map(|index| draw::keyed(2, index));
        for bits in extreme.flat_map(|bits| [bits, !bits]).chain(uniform) {
            let x = draw::unit(bits);
            assert!((math::quick_ln(x) - math::ln(x)).abs() < math::QUICK_LN_ERROR, "{x}");
            for mean in [0, 1, 900_000, 1_000_000_000, u64::from(u32::MAX), 1 << 32, u64::MAX] {
                assert_eq!(exponential(mean, bits), exact_exponential(mean, bits), "{mean} {bits}");
            }
        }
    }
}
