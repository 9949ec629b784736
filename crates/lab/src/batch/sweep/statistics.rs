//! Summary statistics and histograms over the results of a sweep.

use serde::Serialize;
use serde_tuple::Serialize_tuple;

use crate::batch::sweep::{SeedResult, rate_of};
use crate::check::grade::Grade;

/// The distribution of one metric over the seeds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Spread {
    /// The number of seeds that have a value for the metric.
    pub count: u64,
    /// The arithmetic mean. For a [rate](crate::batch::sweep::Rate), each seed is weighted by its number of trials.
    pub mean: f64,
    /// The smallest value.
    pub min: f64,
    /// The middle value, or the mean of the two middle values.
    pub median: f64,
    /// The 90th percentile (nearest rank).
    pub p90: f64,
    /// The 99th percentile (nearest rank).
    pub p99: f64,
    /// The 99.9th percentile (nearest rank).
    pub p999: f64,
    /// The largest value.
    pub max: f64,
    /// A confidence interval of at least 95% for the median. It is based on order
    /// statistics, so it assumes nothing about the distribution. Fewer than six seeds cannot reach 95%, and
    /// give `(min, max)`.
    pub median_ci95: ConfidenceInterval,
}

/// The bounds of an estimate.
#[derive(Clone, Copy, Debug, PartialEq, Default, Serialize_tuple)]
pub struct ConfidenceInterval {
    pub low: f64,
    pub high: f64,
}

/// A histogram of one metric, with bars of equal width.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Histogram {
    /// The lower edge of the first bar.
    pub from: f64,
    /// The width of each bar, or 0 if all values are equal.
    pub width: f64,
    /// The seeds that fall into each bar, so that a frontend can open one of those runs.
    pub bars: Vec<Vec<u64>>,
}

/// The names of all metrics in the results, in order of first appearance.
pub fn metric_names(results: &[SeedResult]) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for name in results.iter().flat_map(|result| result.values.keys()) {
        if !names.contains(name) {
            names.push(name.clone());
        }
    }
    names
}

/// The values of one metric. Never empty.
struct Samples {
    values_by_seed: Vec<(u64, f64)>,
    min: f64,
    max: f64,
}

impl Samples {
    fn collect(results: &[SeedResult], metric: &str) -> Option<Self> {
        let values_by_seed: Vec<(u64, f64)> =
            results.iter().filter_map(|result| Some((result.seed, *result.values.get(metric)?))).collect();
        let min = values_by_seed.iter().map(|(_, value)| *value).fold(f64::INFINITY, f64::min);
        let max = values_by_seed.iter().map(|(_, value)| *value).fold(f64::NEG_INFINITY, f64::max);
        (!values_by_seed.is_empty()).then_some(Self { values_by_seed, min, max })
    }

    fn to_histogram(&self, from: f64, width: f64, bar_count: usize) -> Histogram {
        let mut bars = vec![Vec::new(); if width > 0.0 { bar_count } else { 1 }];
        let last_bar = bars.len() - 1;
        for (seed, value) in &self.values_by_seed {
            let bar = if width > 0.0 { ((value - from) / width) as usize } else { 0 };
            bars[bar.min(last_bar)].push(*seed);
        }
        Histogram { from, width, bars }
    }
}

/// Divides the range of a metric into bars whose edges are round numbers, which can take one bar more than `max_bars`.
/// The histogram is empty if no seed has the metric.
///
/// The width is 1, 2 or 5 times a power of ten, and at least 1 if all values are integers.
pub fn round_histogram(results: &[SeedResult], metric: &str, max_bars: usize) -> Histogram {
    let (Some(samples), 1..) = (Samples::collect(results, metric), max_bars) else {
        return Histogram::default();
    };
    let range = samples.max - samples.min;
    if range.is_nan() || range <= 0.0 {
        return samples.to_histogram(samples.min, 0.0, 1);
    }
    let mut width = round_bar_width(range, max_bars as f64);
    if samples.values_by_seed.iter().all(|(_, value)| value.fract() == 0.0) {
        width = width.max(1.0);
    }
    let from = (samples.min / width).floor() * width;
    let bar_count = ((samples.max - from) / width) as usize + 1;
    samples.to_histogram(from, width, bar_count)
}

/// The smallest round width at which `bar_count` bars cover `range`.
fn round_bar_width(range: f64, bar_count: f64) -> f64 {
    // Loops replace `log10`, whose result can differ between platforms.
    let mut power_of_ten = 1.0;
    while power_of_ten * bar_count > range {
        power_of_ten /= 10.0;
    }
    while power_of_ten * 10.0 * bar_count <= range {
        power_of_ten *= 10.0;
    }
    let widths = [1.0, 2.0, 5.0].map(|factor| factor * power_of_ten);
    widths.into_iter().find(|width| width * bar_count >= range).unwrap_or(10.0 * power_of_ten)
}

/// The distribution of a metric, or `None` if no seed has it.
pub fn spread_of(results: &[SeedResult], metric: &str) -> Option<Spread> {
    let values: Vec<f64> = results.iter().filter_map(|result| result.values.get(metric).copied()).collect();
    let spread = (!values.is_empty()).then(|| compute_spread(values))?;
    Some(Spread { mean: rate_of(results, metric).map_or(spread.mean, |rate| rate.mean), ..spread })
}

/// Groups the seeds by their [`SeedResult::outcome`] for one promise, in order of first appearance.
pub fn seeds_by_outcome(results: &[SeedResult], promise: &str) -> Vec<(Option<Grade>, Vec<u64>)> {
    let mut groups: Vec<(Option<Grade>, Vec<u64>)> = Vec::new();
    for result in results.iter().filter(|result| result.verdicts.contains_key(promise)) {
        let outcome = result.outcome(promise);
        match groups.iter_mut().find(|(grade, _)| *grade == outcome) {
            Some((_, seeds)) => seeds.push(result.seed),
            None => groups.push((outcome, vec![result.seed])),
        }
    }
    groups
}

/// Summarizes `values`, which must not be empty.
fn compute_spread(mut values: Vec<f64>) -> Spread {
    // Floating-point addition is not associative. Sum in seed order, before sorting.
    let sum: f64 = values.iter().sum();
    values.sort_by(f64::total_cmp);
    let n = values.len();
    let median = if n % 2 == 1 { values[n / 2] } else { (values[n / 2 - 1] + values[n / 2]) / 2.0 };
    let quantile = |permille: usize| values[(n * permille).div_ceil(1000).max(1) - 1];
    let ci_index = median_ci_index(n);
    Spread {
        count: n as u64,
        mean: sum / n as f64,
        min: values[0],
        median,
        p90: quantile(900),
        p99: quantile(990),
        p999: quantile(999),
        max: values[n - 1],
        median_ci95: ConfidenceInterval { low: values[ci_index], high: values[n - 1 - ci_index] },
    }
}

/// The index k for which `sorted[k]..=sorted[n - 1 - k]` is a 95% confidence interval for the median.
///
/// Each sample is below the true median with probability 1/2, so k is the largest index with
/// P(Binomial(n, 1/2) <= k) <= 2.5%, or 0 if there is none.
fn median_ci_index(n: usize) -> usize {
    if n > 1000 {
        // 2^-n would soon underflow, so use the normal approximation, widened by one. The standard deviation
        // is sqrt(n) / 2, and 1.96 / 2 = 0.98.
        let approximate_index = n as f64 / 2.0 - 0.98 * (n as f64).sqrt();
        return (approximate_index as usize).saturating_sub(1);
    }
    // P(X = 0) is 2^-n. Each further term follows from the previous one.
    let mut probability = (0..n).fold(1.0, |product, _| product / 2.0);
    let mut cumulative = probability;
    let mut k = 0;
    while k < n / 2 {
        probability = probability * (n - k) as f64 / (k + 1) as f64;
        cumulative += probability;
        if cumulative > 0.025 {
            break;
        }
        k += 1;
    }
    k
}

#[cfg(test)]
mod tests {
    use super::*;

    use crate::batch::sweep::{self, SweepRunner, run_seed, with_seed};
    use crate::catalog::defaults::default_scenario;
    use crate::run::experiment::Experiment;

    /// A result whose only metric is `x`.
    fn result(seed: u64, value: f64) -> SeedResult {
        SeedResult {
            seed,
            trace_hash: String::new(),
            events: seed,
            values: [("x".to_owned(), value)].into(),
            verdicts: [("linearizable".to_owned(), Grade::Kept)].into(),
            violated: Vec::new(),
        }
    }

    fn bar_heights(histogram: &Histogram) -> Vec<usize> {
        histogram.bars.iter().map(Vec::len).collect()
    }

    fn seed_count(histogram: &Histogram) -> usize {
        bar_heights(histogram).iter().sum()
    }

    #[test]
    fn confidence_intervals_match_published_tables() {
        // Conover, Practical Nonparametric Statistics: n = 6 gives (1st, 6th), n = 20 gives (6th, 15th), and
        // n = 50 gives (18th, 33rd).
        assert_eq!(median_ci_index(6), 0);
        assert_eq!(median_ci_index(20), 5);
        assert_eq!(median_ci_index(50), 17);
        assert!(median_ci_index(1) == 0 && median_ci_index(2) == 0);
        // The exact method and the approximation agree at the switchover.
        assert!(median_ci_index(1000).abs_diff(median_ci_index(1001)) <= 2);
    }

    #[test]
    fn spread_of_1_to_100() {
        let spread = compute_spread((1..=100).rev().map(f64::from).collect());
        assert!((spread.median - 50.5).abs() < 1e-12 && (spread.mean - 50.5).abs() < 1e-12);
        assert!((spread.p90 - 90.0).abs() < 1e-12 && (spread.p99 - 99.0).abs() < 1e-12);
        assert!(spread.median_ci95.low < 50.5 && spread.median_ci95.high > 50.5);
    }

    #[test]
    fn aggregation_does_not_depend_on_input_order() {
        let results = (0..50).map(|seed| result(seed, 0.1 * seed as f64));
        assert_eq!(sweep::aggregate(results.clone().collect()), sweep::aggregate(results.rev().collect()));
    }

    #[test]
    fn an_incremental_sweep_matches_uninterrupted_runs() {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = netsplit_scenario::Duration::from_secs(3);
        let expected: Vec<SeedResult> =
            (5..12).map(|seed| run_seed(&scenario, seed).expect("the scenario is valid")).collect();
        let mut runner = SweepRunner::new(&scenario, 5, 12).expect("the scenario is valid");
        let mut calls = 0;
        while !runner.advance(700) {
            calls += 1;
        }
        assert!(calls > 7);
        assert_eq!(runner.results(), expected);

        // Opening a seed from a histogram reproduces its run.
        let successes = round_histogram(&expected, "operations.ok", 4);
        assert_eq!(seed_count(&successes), 7);
        let seed = successes.bars.iter().flatten().next().copied().expect("the histogram has seeds");
        let mut experiment = Experiment::open(&with_seed(&scenario, seed)).expect("the scenario is valid");
        experiment.seek(3_000_000_000);
        let seed_result = expected.iter().find(|result| result.seed == seed).expect("the seed was run");
        assert_eq!(experiment.trace_hash(), seed_result.trace_hash);

        assert_eq!(seeds_by_outcome(&expected, "linearizable"), [(Some(Grade::Kept), (5..12).collect())]);
        assert!(metric_names(&expected).contains(&"latency_ms.p99".to_owned()));
        assert!(SweepRunner::new(&scenario, 3, 3).expect("the scenario is valid").advance(1));
    }

    #[test]
    fn every_seed_falls_into_exactly_one_bar() {
        let digits: Vec<SeedResult> = (0..100).map(|seed| result(seed, (seed % 10) as f64)).collect();
        let rounded = round_histogram(&digits, "x", 20);
        assert_eq!((rounded.from, rounded.width), (0.0, 1.0));
        assert_eq!(bar_heights(&rounded), [10; 10]);
        assert_eq!(round_histogram(&digits, "missing", 3), Histogram::default());

        let irregular: Vec<SeedResult> =
            (0..500).map(|seed| result(seed, 99.9 + (seed * seed % 437) as f64)).collect();
        let rounded = round_histogram(&irregular, "x", 24);
        assert_eq!((rounded.from, rounded.width, rounded.bars.len()), (80.0, 20.0, 23));
        assert_eq!(seed_count(&rounded), 500);

        for scale in [1e-7, 1e-3, 1.0, 1e6] {
            let scaled: Vec<SeedResult> =
                (0..90).map(|seed| result(seed, seed as f64 * 1.37 * scale)).collect();
            let rounded = round_histogram(&scaled, "x", 24);
            assert!((9..=25).contains(&rounded.bars.len()), "{} bars at scale {scale}", rounded.bars.len());
            assert_eq!(seed_count(&rounded), 90);
        }
    }

    #[test]
    fn equal_values_share_one_bar() {
        let results = [result(4, 2.0), result(9, 2.0)];
        let one_bar = Histogram { from: 2.0, width: 0.0, bars: vec![vec![4, 9]] };
        assert_eq!(round_histogram(&results, "x", 9), one_bar);
    }
}
