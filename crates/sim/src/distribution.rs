//! Distributions of spans, each sampled by inversion from one word.

use crate::draw;
use crate::math;
use crate::time::{Nanos, nanos_from_f64};

/// A law for a span of time. All parameters are in nanoseconds unless said otherwise.
#[derive(Clone, Debug, PartialEq)]
pub enum Distribution {
    /// Always the same span.
    Constant(Nanos),
    /// Every span from `min` to `max` equally likely.
    Uniform {
        /// Shortest span.
        min: Nanos,
        /// Longest span.
        max: Nanos,
    },
    /// Normal, cut at zero.
    Normal {
        /// Mean.
        mean: Nanos,
        /// Standard deviation.
        sd: Nanos,
    },
    /// Log-normal: the logarithm is normal with standard deviation `sigma`.
    LogNormal {
        /// Median.
        median: Nanos,
        /// Standard deviation of the logarithm (no unit).
        sigma: f64,
    },
    /// Exponential.
    Exponential {
        /// Mean.
        mean: Nanos,
    },
    /// Pareto: P(X > x) = (scale / x)^shape.
    Pareto {
        /// Least span.
        scale: Nanos,
        /// Tail index (no unit, above 0).
        shape: f64,
    },
    /// Erlang with an integer number of phases is a sum and needs several words; two suffice in practice.
    Erlang {
        /// Mean of the sum.
        mean: Nanos,
        /// Number of exponential phases, 1 to 16.
        phases: u32,
    },
    /// One of several laws, chosen with probability proportional to its weight.
    Mixture(Vec<(f64, Distribution)>),
    /// Observed quantiles at equal steps, lowest first, interpolated linearly.
    Empirical(Vec<Nanos>),
}

/// On its own, as nearly every arrival and service time is one.
///
/// Only whole nanoseconds count, so the quick logarithm gives the same span as the exact one unless the span is close to
/// where rounding tips. Those cases, one in 1,024, and means above four seconds take the exact one.
fn exponential(mean: Nanos, word: u64) -> Nanos {
    /// Parts of a nanosecond. The error stays below half of one.
    const PARTS: u64 = 1024;
    const _: () = assert!(u32::MAX as f64 * math::QUICK_LN_ERROR * (PARTS as f64) < 0.5);
    /// Added to a number below 2⁵², it leaves the nearest whole one in the low bits of the sum.
    const WHOLE: f64 = (1u64 << 52) as f64;
    if mean <= u32::MAX.into() {
        let scale = (mean as i64 * -(PARTS as i64)) as f64;
        let sum = scale * math::quick_ln(draw::unit(word)) + (WHOLE + (PARTS / 2) as f64);
        let parts = sum.to_bits() - WHOLE.to_bits();
        if !parts.is_multiple_of(PARTS) {
            return parts / PARTS;
        }
    }
    exact_exponential(mean, word)
}

#[inline(never)]
fn exact_exponential(mean: Nanos, word: u64) -> Nanos {
    nanos_from_f64(-(mean as f64) * math::ln(draw::unit(word)))
}

impl Distribution {
    /// The span that `word` stands for.
    #[must_use]
    #[inline]
    pub fn sample(&self, word: u64) -> Nanos {
        match self {
            Self::Constant(span) => *span,
            Self::Uniform { min, max } => {
                let width = max.saturating_sub(*min);
                min + ((u128::from(word) * (u128::from(width) + 1)) >> 64) as Nanos
            }
            Self::Exponential { mean } => exponential(*mean, word),
            _ => self.sample_curve(word),
        }
    }

    fn sample_curve(&self, word: u64) -> Nanos {
        match self {
            Self::Constant(_) | Self::Uniform { .. } | Self::Exponential { .. } => self.sample(word),
            Self::Normal { mean, sd } => {
                nanos_from_f64(*mean as f64 + *sd as f64 * math::normal_quantile(draw::unit(word)))
            }
            Self::LogNormal { median, sigma } => {
                nanos_from_f64(*median as f64 * math::exp(sigma * math::normal_quantile(draw::unit(word))))
            }
            Self::Pareto { scale, shape } => {
                nanos_from_f64(*scale as f64 * math::pow(draw::unit(word), -1.0 / shape))
            }
            Self::Erlang { mean, phases } => {
                let phases = (*phases).clamp(1, 16);
                let sum: f64 =
                    (0..phases).map(|i| -math::ln(draw::unit(draw::word(word, u64::from(i))))).sum();
                nanos_from_f64(*mean as f64 * sum / f64::from(phases))
            }
            Self::Mixture(parts) => {
                let total: f64 = parts.iter().map(|(weight, _)| weight).sum();
                let mut at = draw::unit(word) * total;
                for (weight, part) in parts {
                    if at < *weight {
                        // A fresh word: the choice must not correlate with the span.
                        return part.sample(draw::word(word, 1));
                    }
                    at -= weight;
                }
                parts.last().map_or(0, |(_, part)| part.sample(draw::word(word, 1)))
            }
            Self::Empirical(quantiles) => match quantiles.as_slice() {
                [] => 0,
                [only] => *only,
                many => {
                    let at = draw::unit(word) * (many.len() - 1) as f64;
                    let low = at as usize;
                    let (a, b) = (many[low] as f64, many[(low + 1).min(many.len() - 1)] as f64);
                    nanos_from_f64(a + (b - a) * (at - low as f64))
                }
            },
        }
    }

    /// Mean in nanoseconds, in closed form; infinite for a Pareto law with shape 1 or less.
    #[must_use]
    pub fn mean(&self) -> f64 {
        match self {
            Self::Constant(span) => *span as f64,
            Self::Uniform { min, max } => (*min as f64 + *max as f64) / 2.0,
            Self::Normal { mean, .. } | Self::Exponential { mean } | Self::Erlang { mean, .. } => {
                *mean as f64
            }
            Self::LogNormal { median, sigma } => *median as f64 * math::exp(sigma * sigma / 2.0),
            Self::Pareto { scale, shape } if *shape > 1.0 => *scale as f64 * shape / (shape - 1.0),
            Self::Pareto { .. } => f64::INFINITY,
            Self::Mixture(parts) => {
                let total: f64 = parts.iter().map(|(weight, _)| weight).sum();
                parts.iter().map(|(weight, part)| weight * part.mean()).sum::<f64>()
                    / total.max(f64::MIN_POSITIVE)
            }
            Self::Empirical(quantiles) => {
                let steps = quantiles.len().saturating_sub(1).max(1) as f64;
                quantiles.windows(2).map(|w| (w[0] as f64 + w[1] as f64) / 2.0).sum::<f64>() / steps
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_quick_logarithm_changes_no_span() {
        // Words of every size, from both ends, so that the longest and the shortest spans are among them.
        let small = (0..500_000).map(|at| draw::word(1, at) >> (at % 64));
        let any = (0..1_000_000).map(|at| draw::word(2, at));
        for word in small.flat_map(|word| [word, !word]).chain(any) {
            let x = draw::unit(word);
            assert!((math::quick_ln(x) - math::ln(x)).abs() < math::QUICK_LN_ERROR, "{x}");
            for mean in [0, 1, 900_000, 1_000_000_000, u64::from(u32::MAX), 1 << 32, u64::MAX] {
                assert_eq!(exponential(mean, word), exact_exponential(mean, word), "{mean} {word}");
            }
        }
    }
}
