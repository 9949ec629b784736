//! Percentiles and distributions of measured times.

use crate::span::Micros;
use netsplit_scenario::{Distribution, Duration, MixturePart};

/// The longest work or query that a design accepts: an hour.
const MAX_TIME: Micros = 3_600_000_000;
/// The number of intervals between the quantiles of one band.
const INTERVALS: usize = 18;

/// Statistics of some calls. The percentiles cover the successful ones, unless all failed.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Latency {
    pub count: usize,
    pub errors: usize,
    pub total_seconds: f64,
    pub p50: Duration,
    pub p99: Duration,
    pub max: Duration,
}

impl Latency {
    /// Takes the duration of each call, and whether it failed.
    pub(super) fn of(calls: impl Iterator<Item = (Micros, bool)>) -> Self {
        let calls: Vec<_> = calls.collect();
        let (count, errors) = (calls.len(), calls.iter().filter(|(_, failed)| *failed).count());
        let mut times: Vec<Micros> =
            calls.iter().filter(|(_, failed)| !failed || errors == count).map(|(time, _)| *time).collect();
        times.sort_unstable();
        let [p50, p99, max] = [50, 99, 100].map(|percent| {
            let rank = (times.len() * percent).div_ceil(100).saturating_sub(1);
            Duration::from_micros(times.get(rank).map_or(0, |time| *time as u64))
        });
        Self {
            count,
            errors,
            total_seconds: calls.iter().map(|(time, _)| *time as f64 / 1e6).sum(),
            p50,
            p99,
            max,
        }
    }
}

pub(super) fn median(mut times: Vec<Micros>) -> Option<Micros> {
    times.sort_unstable();
    times.get(times.len() / 2).copied()
}

pub(super) fn mean_and_variance(values: &[f64]) -> (f64, f64) {
    let count = values.len().max(1) as f64;
    let mean = values.iter().sum::<f64>() / count;
    (mean, values.iter().map(|value| (value - mean) * (value - mean)).sum::<f64>() / count)
}

/// Rounds to three significant digits.
pub(crate) fn rounded(value: f64) -> f64 {
    format!("{value:.2e}").parse().unwrap_or(value)
}

/// Fits a distribution that has the mean and the tail of the samples.
///
/// Evenly spaced quantiles would spread one outlier over their whole last interval. So the fastest 90% of the
/// samples form one band, 90% of the rest form the next, and so on.
pub(super) fn distribution(mut times: Vec<Micros>) -> Distribution {
    times.iter_mut().for_each(|time| *time = (*time).clamp(1, MAX_TIME));
    times.sort_unstable();
    let (mut rest, mut parts) = (&times[..], Vec::new());
    while !rest.is_empty() {
        let is_last = rest.len() <= INTERVALS || rest.first() == rest.last();
        let (band, tail) = rest.split_at(if is_last { rest.len() } else { rest.len() * 9 / 10 });
        parts.push(MixturePart { weight: band.len() as f64, of: fit_band(band) });
        rest = tail;
    }
    if parts.len() > 1 { Distribution::Mixture { parts } } else { parts.pop().unwrap_or_default().of }
}

/// Puts each quantile midway between the means of two equal slices, so that linear interpolation keeps the mean.
fn fit_band(times: &[Micros]) -> Distribution {
    let duration = |micros: f64| Duration::from_micros(rounded(micros).round() as u64);
    if times.first() == times.last() {
        return Distribution::Constant(duration(times[0] as f64));
    }
    let (count, slices) = (times.len(), times.len().min(INTERVALS));
    let mean = |slice: usize| {
        (slice * count..(slice + 1) * count).map(|index| times[index / slices] as f64).sum::<f64>()
            / count as f64
    };
    let means: Vec<f64> = (0..slices).map(mean).collect();
    let quantile =
        |index: usize| duration(means[index.saturating_sub(1)].midpoint(means[index.min(slices - 1)]));
    Distribution::Empirical { quantiles: (0..=slices).map(quantile).collect() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outlier_keeps_its_size_and_its_share_of_the_mean() {
        let times: Vec<Micros> = (1000..1999).chain([5_000_000]).collect();
        let Distribution::Mixture { parts } = distribution(times.clone()) else { panic!("one band") };
        let (mut total, mut maxima) = (0.0, Vec::new());
        for part in parts {
            let Distribution::Empirical { quantiles } = part.of else { panic!("a constant") };
            let sum: u64 = quantiles.windows(2).map(|pair| (pair[0].0 + pair[1].0) / 2000).sum();
            total += part.weight * sum as f64 / (quantiles.len() - 1) as f64;
            maxima.extend(quantiles.last().map(|max| max.0 / 1000));
        }
        assert!((total / times.iter().sum::<Micros>() as f64 - 1.0).abs() < 0.005);
        assert_eq!(maxima, [1870, 1990, 5_000_000]);
    }
}
