//! Pools a rate over the seeds of a sweep, and estimates its standard error.
//!
//! A metric is a *rate* if the system also reports `NAME_samples`, the number of trials behind each run's value. The
//! mean of the runs' own rates would be biased, because a run's rate and its number of trials are often correlated.

use serde::Serialize;

use crate::batch::sweep::SeedResult;

const SAMPLES_SUFFIX: &str = "_samples";

/// A rate over all trials of all seeds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Rate {
    /// The sum of the outcomes, divided by the number of trials.
    pub mean: f64,
    /// The standard error of `mean`, from the variation between seeds. It needs at least two seeds.
    pub standard_error: Option<f64>,
    /// The number of trials.
    pub samples: u64,
}

/// Pools a metric over the seeds. Returns `None` if it is not a rate, or if there were no trials.
pub fn rate_of(results: &[SeedResult], metric: &str) -> Option<Rate> {
    let samples_name = format!("{metric}{SAMPLES_SUFFIX}");
    let runs =
        || results.iter().filter_map(|run| Some((run.values.get(metric)?, run.values.get(&samples_name)?)));
    let total: f64 = runs().map(|(_, samples)| samples).sum();
    if total <= 0.0 {
        return None;
    }
    let mean = runs().map(|(rate, samples)| rate * samples).sum::<f64>() / total;
    // The trials within a run may depend on each other, so each run counts as one observation of a ratio estimator.
    let squares: f64 = runs().map(|(rate, samples)| (rate - mean) * samples).map(|error| error * error).sum();
    let count = runs().count() as f64;
    let standard_error = (count > 1.0).then(|| (squares * count / (count - 1.0)).sqrt() / total);
    Some(Rate { mean, standard_error, samples: total as u64 })
}

/// Returns whether a metric only counts the trials of a rate.
pub fn is_sample_count(results: &[SeedResult], metric: &str) -> bool {
    metric.strip_suffix(SAMPLES_SUFFIX).is_some_and(|rate| rate_of(results, rate).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn runs(rates_and_samples: &[(f64, f64)]) -> Vec<SeedResult> {
        let run = |&(rate, samples): &(f64, f64)| SeedResult {
            seed: 0,
            trace_hash: String::new(),
            events: 0,
            values: [("wins".to_owned(), rate), ("wins_samples".to_owned(), samples)].into(),
            verdicts: [].into(),
            violated: Vec::new(),
        };
        rates_and_samples.iter().map(run).collect()
    }

    #[test]
    fn runs_count_in_proportion_to_their_trials() {
        let results = runs(&[(1.0, 1.0), (0.0, 3.0)]);
        assert_eq!(
            rate_of(&results, "wins"),
            Some(Rate { mean: 0.25, standard_error: Some(0.375), samples: 4 })
        );
        assert_eq!(rate_of(&results, "wins_samples"), None);
        assert!(is_sample_count(&results, "wins_samples") && !is_sample_count(&results, "wins"));
        assert_eq!(rate_of(&results[..1], "wins").and_then(|rate| rate.standard_error), None);
    }
}
