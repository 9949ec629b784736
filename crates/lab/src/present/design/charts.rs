//! Charts with one line for each endpoint of a design. Each value covers the second before the end of its bucket.

use crate::i18n::text::translate;
use crate::present::charts::{Chart, ChartLine};
use crate::run::design::endpoints::{EndpointSample, compared_endpoints, sample_endpoints};
use crate::run::experiment::Experiment;
use crate::run::recording::recorder::SAMPLES_PER_BUCKET;

type Figure = fn(&EndpointSample) -> Option<f64>;

/// The id, the unit and the figure of each chart.
const CHARTS: [(&str, &str, Figure); 3] = [
    ("endpoint_goodput", "/s", |sample| Some(sample.goodput)),
    ("endpoint_errors", "%", |sample| sample.error_percent),
    ("endpoint_latency", "ms", |sample| sample.p99_ms),
];

pub(crate) fn by_endpoint(experiment: &Experiment) -> Vec<(Chart, Vec<Option<f64>>)> {
    let names = experiment.design().map(compared_endpoints).unwrap_or_default();
    if names.is_empty() {
        return Vec::new();
    }
    let (recorder, current) = (&experiment.recorder, sample_endpoints(experiment));
    let chart = |(id, unit, figure): (&str, &str, Figure)| {
        let line = |(index, name): (usize, &&str)| {
            let buckets = recorder.samples.as_chunks::<{ SAMPLES_PER_BUCKET as usize }>().0.iter();
            ChartLine {
                label: (*name).to_owned(),
                values: buckets.map(|bucket| figure(bucket.last()?.endpoints.get(index)?)).collect(),
            }
        };
        let chart = Chart {
            id: id.to_owned(),
            label: translate(&format!("chart-{}", id.replace('_', "-")), &[]),
            unit: unit.to_owned(),
            bucket: recorder.metrics().bucket_width,
            lines: names.iter().enumerate().map(line).collect(),
            log: unit == "ms",
        };
        (chart, current.iter().map(figure).collect())
    };
    CHARTS.map(chart).into()
}
