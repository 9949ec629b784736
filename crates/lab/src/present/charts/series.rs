//! Builds charts and plots from the recorder's buckets and samples.
//!
//! The recorder divides the run into equal time *buckets*, and *samples* the system's state several times in
//! each. A *series* is a value that the system declares for sampling: either a counter or a gauge.

use netsplit_protocols::registry;
use netsplit_sim::declare::Layout;

use crate::i18n::{labels, text};
use crate::present::charts::{Chart, ChartLine, LATENCY_BY_OUTCOME, Plot};
use crate::run::experiment::Experiment;
use crate::run::recording::metrics::Bucket;
use crate::run::recording::recorder::SAMPLES_PER_BUCKET;
use crate::run::recording::records::Sample;

/// With more servers than this, the queue chart shows the mean and maximum instead of one line per server.
const MAX_QUEUE_LINES: usize = 12;
/// The number of line segments in a theoretical curve.
const THEORY_SEGMENTS: u32 = 48;

pub(crate) fn charts(experiment: &Experiment) -> Vec<Chart> {
    let metrics = experiment.recorder.metrics();
    let bucket = metrics.bucket_width;
    // Omit the partial last bucket, except at the end of the run.
    let frontier = experiment.time_travel.frontier.now;
    let mut bucket_count = (frontier / bucket) as usize;
    if frontier >= experiment.duration() && !frontier.is_multiple_of(bucket) {
        bucket_count += 1;
    }
    // A system without clients has no requests to chart.
    if !experiment.instance().has_clients() {
        return algorithm_charts(experiment, bucket, bucket_count);
    }
    let series = |value: &dyn Fn(Option<&Bucket>) -> Option<f64>| -> Vec<Option<f64>> {
        (0..bucket_count).map(|index| value(metrics.buckets.get(index).map(AsRef::as_ref))).collect()
    };
    let rate = |counter: fn(&Bucket) -> u64| -> Vec<Option<f64>> {
        let per_second = |index: usize| {
            // The run may end inside its last bucket.
            let width = bucket.min(frontier - index as u64 * bucket);
            Some(metrics.buckets.get(index).map_or(0, |bucket| counter(bucket)) as f64 * 1e9 / width as f64)
        };
        (0..bucket_count).map(per_second).collect()
    };
    let label = |id: &str| text::translate(&format!("chart-{id}"), &[]);
    let p50 = series(&|bucket| bucket?.latencies.all.quantile(0.5));
    let p99: Vec<Option<f64>> =
        (0..bucket_count).map(|index| experiment.recorder.p99(index..index + 1)).collect();
    let intended_line = intended_line(&p99, &series(&|bucket| bucket?.latencies.intended()?.quantile(0.99)));
    let mut latency = vec![
        ChartLine { label: "p50".to_owned(), values: p50 },
        ChartLine { label: "p99".to_owned(), values: p99 },
    ];
    latency.extend(intended_line.map(|values| ChartLine { label: label("intended"), values }));
    let mut charts = vec![
        Chart {
            id: "throughput".to_owned(),
            label: label("throughput"),
            unit: "/s".to_owned(),
            bucket,
            lines: vec![
                ChartLine { label: label("ok"), values: rate(|bucket| bucket.ok) },
                ChartLine { label: label("failed"), values: rate(|bucket| bucket.failed) },
                ChartLine { label: label("timed-out"), values: rate(|bucket| bucket.timed_out) },
            ],
            log: false,
        },
        Chart {
            id: "latency".to_owned(),
            label: label("latency"),
            unit: "ms".to_owned(),
            bucket,
            lines: latency,
            log: true,
        },
    ];
    // In a tiered system, the backends' queues matter most, so they come first.
    if experiment.instance().algorithm().layout == Layout::Tiers {
        charts.extend(queue_chart(experiment, bucket, bucket_count));
        charts.extend(algorithm_charts(experiment, bucket, bucket_count));
    } else {
        charts.extend(algorithm_charts(experiment, bucket, bucket_count));
        charts.extend(queue_chart(experiment, bucket, bucket_count));
    }
    // This chart appears with the first failure. It comes last, so that the others keep their places.
    let failed_p99 = series(&|bucket| bucket?.latencies.failures()?.quantile(0.99));
    if failed_p99.iter().any(Option::is_some) {
        let ok_p99 = series(&|bucket| bucket?.latencies.successes().quantile(0.99));
        charts.push(Chart {
            id: LATENCY_BY_OUTCOME.to_owned(),
            label: label("latency-by-outcome"),
            unit: "ms".to_owned(),
            bucket,
            lines: vec![
                ChartLine { label: label("ok"), values: ok_p99 },
                ChartLine { label: label("failed"), values: failed_p99 },
            ],
            log: true,
        });
    }
    charts
}

/// A client that falls behind sends requests later than intended, which hides part of their latency. Returns a line for
/// the latency from the intended start, if it ever exceeds `p99` by more than the histograms' 1% resolution.
fn intended_line(p99: &[Option<f64>], intended_p99: &[Option<f64>]) -> Option<Vec<Option<f64>>> {
    let pairs = || p99.iter().zip(intended_p99);
    let differs = pairs().any(|pair| matches!(pair, (Some(p99), Some(intended)) if *intended > p99 * 1.01));
    differs.then(|| {
        pairs().map(|(p99, intended)| (*intended).into_iter().chain(*p99).reduce(f64::max)).collect()
    })
}

/// Reduces a gauge to one value per bucket. Uses the last sample if all of the bucket's samples are integers,
/// because a mean such as term 1.4 would be meaningless, and the mean otherwise.
fn gauge_per_bucket(
    experiment: &Experiment,
    bucket_count: usize,
    value: impl Fn(&Sample) -> Option<f64>,
) -> Vec<Option<f64>> {
    let mut last_integers = experiment.recorder.samples.chunks(SAMPLES_PER_BUCKET as usize).map(|bucket| {
        let all_integers = bucket.iter().filter_map(&value).all(|value| value.fract() == 0.0);
        bucket.iter().rev().find_map(&value).filter(|_| all_integers)
    });
    let mut values = mean_per_bucket(experiment, bucket_count, &value);
    for mean in &mut values {
        if let Some(last_integer) = last_integers.next().flatten() {
            *mean = Some(last_integer);
        }
    }
    values
}

/// Returns the mean of `value` over the samples of each bucket.
fn mean_per_bucket(
    experiment: &Experiment,
    bucket_count: usize,
    value: impl Fn(&Sample) -> Option<f64>,
) -> Vec<Option<f64>> {
    let samples = &experiment.recorder.samples;
    (0..bucket_count)
        .map(|index| {
            let from = (index * SAMPLES_PER_BUCKET as usize).min(samples.len());
            let to = (from + SAMPLES_PER_BUCKET as usize).min(samples.len());
            let values: Vec<f64> = samples[from..to].iter().filter_map(&value).collect();
            (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
        })
        .collect()
}

/// Converts the samples of a counter that starts at 0 into its increase per second in each bucket. A
/// decrease, which happens when a node restarts, counts as no change.
fn rate_per_bucket(samples: &[Option<f64>], sample_seconds: f64, bucket_count: usize) -> Vec<Option<f64>> {
    let mut previous = 0.0;
    let mut chunk = samples.chunks(SAMPLES_PER_BUCKET as usize);
    (0..bucket_count)
        .map(|_| {
            let chunk = chunk.next()?;
            let (mut increase, mut has_samples) = (0.0, false);
            for total in chunk.iter().flatten() {
                increase += (total - previous).max(0.0);
                (previous, has_samples) = (*total, true);
            }
            // The last bucket of a run may have fewer samples.
            has_samples.then(|| increase / (sample_seconds * chunk.len() as f64))
        })
        .collect()
}

/// Charts the series that the algorithm declares. Series with the same `chart` id share a chart.
fn algorithm_charts(experiment: &Experiment, bucket: u64, bucket_count: usize) -> Vec<Chart> {
    let mut charts: Vec<Chart> = Vec::new();
    for (index, series) in experiment.instance().algorithm().series.iter().enumerate() {
        let value = |sample: &Sample| sample.values.get(index).copied().flatten();
        let values = if series.is_counter {
            let totals: Vec<Option<f64>> = experiment.recorder.samples.iter().map(value).collect();
            rate_per_bucket(&totals, experiment.recorder.sample_interval as f64 / 1e9, bucket_count)
        } else {
            gauge_per_bucket(experiment, bucket_count, value)
        };
        let line = ChartLine { label: labels::series(experiment.instance().algorithm(), series), values };
        if let Some(chart) = charts.iter_mut().find(|chart| chart.id == series.chart) {
            chart.lines.push(line);
            continue;
        }
        let has_own_chart = series.chart.is_empty();
        let id = if has_own_chart { series.id } else { series.chart };
        charts.push(Chart {
            id: id.to_owned(),
            label: if has_own_chart {
                labels::series(experiment.instance().algorithm(), series)
            } else {
                text::translate(&format!("chart-{id}"), &[])
            },
            unit: format!(
                "{}{}",
                labels::series_unit(experiment.instance().algorithm(), series),
                if series.is_counter { "/s" } else { "" }
            ),
            bucket,
            lines: vec![line],
            log: false,
        });
    }
    charts
}

/// Charts the load of the nodes that have workers. Returns `None` if there are none.
fn queue_chart(experiment: &Experiment, bucket: u64, bucket_count: usize) -> Option<Chart> {
    let core = experiment.simulation.core();
    let has_workers = |id: &usize| core.meta[*id].workers > 0 && !core.nodes[*id].absent;
    let workers: Vec<usize> = (0..core.meta.len()).filter(has_workers).collect();
    if workers.is_empty() {
        return None;
    }
    let load = |sample: &Sample, id: usize| sample.load.get(id).map(|load| f64::from(*load));
    let lines = if workers.len() <= MAX_QUEUE_LINES {
        let line = |id: &usize| ChartLine {
            label: experiment.node_name(*id as u32),
            values: mean_per_bucket(experiment, bucket_count, |sample| load(sample, *id)),
        };
        workers.iter().map(line).collect()
    } else {
        let loads = |sample: &Sample| workers.iter().filter_map(|id| load(sample, *id)).collect::<Vec<_>>();
        let mean = mean_per_bucket(experiment, bucket_count, |sample| {
            let loads = loads(sample);
            Some(loads.iter().sum::<f64>() / loads.len().max(1) as f64)
        });
        let max =
            mean_per_bucket(experiment, bucket_count, |sample| loads(sample).into_iter().reduce(f64::max));
        vec![
            ChartLine { label: text::translate("chart-mean", &[]), values: mean },
            ChartLine { label: text::translate("chart-most", &[]), values: max },
        ]
    };
    let label = text::translate("chart-queues", &[]);
    Some(Chart { id: "queues".to_owned(), label, unit: String::new(), bucket, lines, log: false })
}

/// Builds the algorithm's plots against theory, up to the cursor.
pub(crate) fn plots(experiment: &Experiment) -> Vec<Plot> {
    let samples = &experiment.recorder.samples;
    let samples =
        &samples[..samples.len().min((experiment.now() / experiment.recorder.sample_interval) as usize)];
    let plot = |plot: &registry::Plot| {
        let series =
            |id: &str| experiment.instance().algorithm().series.iter().position(|series| series.id == id);
        let x_id = plot.x_series;
        let y_id = plot.y_series;
        let (x_series, y_series) = (series(x_id)?, series(y_id)?);
        let value = |sample: &Sample, index: usize| sample.values.get(index).copied().flatten();
        let point = |sample| Some((value(sample, x_series)?, (plot.y_fraction)(value(sample, y_series)?)));
        let mut measured: Vec<(f64, f64)> = samples.iter().filter_map(point).collect();
        measured.dedup();
        // Round the right edge up to an even number of at least 4, so that the axis rarely changes.
        let right = (measured.last().map_or(0.0, |(x, _)| *x) / 2.0).ceil().max(2.0) * 2.0;
        let x_values =
            (0..=THEORY_SEGMENTS).map(|index| right * f64::from(index) / f64::from(THEORY_SEGMENTS));
        let expected = x_values.map(|x| (x, (plot.theory)(x))).collect();
        let [label, x_label, theory] = labels::plot(experiment.instance().algorithm(), plot.id);
        Some(Plot { id: plot.id.to_owned(), label, x_label, theory, measured, expected })
    };
    experiment.instance().algorithm().plots.iter().filter_map(plot).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    use netsplit_protocols::registry::PATTERNS;
    use netsplit_scenario::{Duration, Fault, Scenario, Target};

    #[test]
    fn a_counter_is_charted_as_its_rate() {
        // A bucket is 500 ms long and has a sample every 100 ms.
        let rates = |totals: &[f64], bucket_count| {
            rate_per_bucket(&totals.iter().map(|total| Some(*total)).collect::<Vec<_>>(), 0.1, bucket_count)
        };
        assert_eq!(rates(&[1.0, 2.0, 3.0, 4.0, 5.0, 5.0, 5.0, 5.0, 5.0, 7.0], 2), [Some(10.0), Some(4.0)]);
        // A restart resets the node's share of the counter. Later increases still count.
        assert_eq!(rates(&[9.0, 9.0, 9.0, 9.0, 9.0, 2.0, 2.0, 2.0, 2.0, 2.0], 2), [Some(18.0), Some(0.0)]);
        assert_eq!(rates(&[9.0, 9.0, 9.0, 9.0, 9.0, 2.0, 2.0, 2.0, 2.0, 3.0], 2), [Some(18.0), Some(2.0)]);
        // The run ends inside a bucket, or exactly at the start of one.
        assert_eq!(rates(&[0.0, 0.0, 0.0, 0.0, 0.0, 1.0, 2.0], 2), [Some(0.0), Some(10.0)]);
        assert_eq!(rates(&[0.0, 0.0, 0.0, 0.0, 5.0], 2), [Some(10.0), None]);
        assert_eq!(rate_per_bucket(&[None; 5], 0.1, 1), [None]);
        let late = [None, Some(3.0), None, None, Some(4.0)];
        assert_eq!(rate_per_bucket(&late, 0.1, 1), [Some(8.0)]);
    }

    #[test]
    fn series_that_share_a_chart_are_compatible() {
        for algorithm in PATTERNS.iter().flat_map(registry::algorithms_of) {
            for series in algorithm.series {
                let is_builtin =
                    |id: &str| ["throughput", "latency", LATENCY_BY_OUTCOME, "queues"].contains(&id);
                assert!(
                    !is_builtin(series.id) && !is_builtin(series.chart),
                    "{}: {}",
                    algorithm.id,
                    series.id
                );
                if series.chart.is_empty() {
                    continue;
                }
                assert!(text::has_message(&format!("chart-{}", series.chart)), "chart-{}", series.chart);
                for other in algorithm.series {
                    assert_ne!(
                        other.id, series.chart,
                        "{}: a series has the same id as a chart",
                        algorithm.id
                    );
                    let same_chart = other.chart == series.chart;
                    let unit = |series| labels::series_unit(algorithm, series);
                    let same_unit = (unit(other), other.is_counter) == (unit(series), series.is_counter);
                    assert!(!same_chart || same_unit, "{}: {} and {}", algorithm.id, series.id, other.id);
                }
            }
        }
    }

    #[test]
    fn lanes_show_queue_lengths_and_failures() {
        let mut scenario = Scenario::new("load_balancing", "round_robin");
        scenario.duration = Duration::from_secs(10);
        let mut crash = Fault::new(Duration::from_secs(4), "crash");
        (crash.lasts, crash.target) = (Some(Duration::from_secs(2)), Target::Role("backend".to_owned()));
        scenario.faults.push(crash);
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.seek(scenario.duration.0);
        let lanes = experiment.time_series().amounts();
        let [queues, failures] = &lanes[..] else { panic!("{lanes:?}") };
        assert_eq!((queues.lane.as_str(), failures.lane.as_str()), ("queues", "failures"));
        let (first, last) =
            (4_000_000_000 / failures.bucket as usize, 8_000_000_000 / failures.bucket as usize);
        let failed = |range: std::ops::Range<usize>| failures.values[range].iter().sum::<u64>();
        assert!(failed(0..first) == 0 && failed(first..last) > 0, "{failures:?}");
        let report = experiment.report().metrics.operations;
        assert_eq!(failures.values.iter().sum::<u64>(), report.failed + report.timed_out);
        // The lane excludes jobs in service, so it stays below the total load.
        let total_load = |sample: &Sample| u64::from(sample.load.iter().sum::<u32>());
        let samples = experiment.recorder.samples.chunks(SAMPLES_PER_BUCKET as usize);
        for (max_waiting, samples) in queues.values.iter().zip(samples) {
            assert!(*max_waiting < samples.iter().map(total_load).max().unwrap_or(0).max(1), "{max_waiting}");
        }
    }
}
