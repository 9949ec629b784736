//! Exports metrics as text: the charts as CSV (RFC 4180), and the report in Prometheus' text format (version
//! 0.0.4).

use netsplit_scenario::json;
use serde_json::Value;

use super::csv::csv_field;
use crate::i18n::labels;
use crate::present::charts::ChartLine;
use crate::present::report::Queue;
use crate::run::design::member_names;
use crate::run::experiment::Experiment;
use crate::run::experiment::statistics::latency_by_outcome;
use crate::run::recording::Latency;

/// Formats a number compactly, without a decimal point if it is an integer. Returns an empty string if it is
/// not finite.
fn format_number(value: f64) -> String {
    let is_integer = (value - value.trunc()).abs() <= 0.0;
    // Below 1e15, an `f64` represents every integer exactly.
    if is_integer && value.abs() < 1e15 {
        return (value as i64).to_string();
    }
    serde_json::Number::from_f64(value)
        .map_or_else(String::new, |number| json::compact(&Value::Number(number)))
}

/// Exports all charts as far as the run has been simulated, with a header row, a row per time bucket and a
/// column per line. Missing values are empty. The charts of a design's parts come last, and end at the cursor.
pub fn csv(experiment: &Experiment) -> String {
    let mut charts = experiment.time_series().charts();
    for name in member_names(experiment) {
        while !experiment.advance_part(name, u64::MAX) {}
        for mut chart in experiment.part(name).map_or_else(Vec::new, |part| part.time_series().charts()) {
            chart.label = format!("{name}: {}", chart.label);
            charts.push(chart);
        }
    }
    let mut columns: Vec<(String, &[Option<f64>])> = Vec::new();
    for chart in &charts {
        for ChartLine { label, values } in &chart.lines {
            let unit = if chart.unit.is_empty() { String::new() } else { format!(" ({})", chart.unit) };
            columns.push((format!("{}: {label}{unit}", chart.label), values));
        }
    }
    let rows = columns.iter().map(|(_, values)| values.len()).max().unwrap_or(0);
    let bucket_ns = charts.first().map_or(0, |chart| chart.bucket);
    let mut out = String::from("from_s");
    for (label, _) in &columns {
        out.push(',');
        out.push_str(&csv_field(label));
    }
    out.push_str("\r\n");
    for row in 0..rows {
        out.push_str(&format_number(bucket_ns as f64 * row as f64 / 1e9));
        for (_, values) in &columns {
            out.push(',');
            if let Some(value) = values.get(row).copied().flatten() {
                out.push_str(&format_number(value));
            }
        }
        out.push_str("\r\n");
    }
    out
}

/// Accumulates output in Prometheus' text format.
struct PrometheusWriter(String);

impl PrometheusWriter {
    /// Starts a metric family by writing its `HELP` and `TYPE` lines.
    fn family(&mut self, name: &str, kind: &str, help: &str) {
        self.0.push_str(&format!("# HELP {name} {help}\n# TYPE {name} {kind}\n"));
    }

    /// Writes the samples of one summary.
    fn summary(&mut self, name: &str, labels: &[(&str, &str)], latency: Latency) {
        for (quantile, ms) in
            [("0.5", latency.p50), ("0.9", latency.p90), ("0.99", latency.p99), ("0.999", latency.p999)]
        {
            self.sample(name, &[labels, &[("quantile", quantile)]].concat(), ms / 1e3);
        }
        self.sample(&format!("{name}_sum"), labels, latency.mean * latency.count as f64 / 1e3);
        self.sample(&format!("{name}_count"), labels, latency.count as f64);
    }

    fn sample(&mut self, name: &str, labels: &[(&str, &str)], value: f64) {
        self.0.push_str(name);
        for (index, (label, value)) in labels.iter().enumerate() {
            let value = value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
            self.0.push_str(&format!("{}{label}=\"{value}\"", if index == 0 { '{' } else { ',' }));
        }
        let end = if labels.is_empty() { "" } else { "}" };
        self.0.push_str(&format!("{end} {}\n", format_number(value)));
    }
}

/// Exports the metrics up to the cursor in Prometheus' text format. Names follow its conventions: values are
/// in base units, and counters end in `_total`.
pub fn prometheus(experiment: &Experiment) -> String {
    let report = experiment.report();
    let (metrics, operations) = (&report.metrics, &report.metrics.operations);
    let mut out = PrometheusWriter(String::new());
    out.family("netsplit_simulated_time_seconds", "gauge", "Simulated time so far.");
    out.sample("netsplit_simulated_time_seconds", &[], report.time_ns as f64 / 1e9);
    out.family("netsplit_events_total", "counter", "Events that the simulator has processed.");
    out.sample("netsplit_events_total", &[], report.events as f64);
    let name = "netsplit_operations_total";
    out.family(name, "counter", "Client operations that have finished, by outcome.");
    for (outcome, count) in
        [("ok", operations.ok), ("failed", operations.failed), ("timed_out", operations.timed_out)]
    {
        out.sample(name, &[("outcome", outcome)], count as f64);
    }
    let name = "netsplit_operation_failures_total";
    out.family(name, "counter", "Client operations that did not succeed, by cause.");
    for (cause, count) in &operations.by_cause {
        out.sample(name, &[("cause", cause)], *count as f64);
    }
    let name = "netsplit_operation_retries_total";
    out.family(name, "counter", "Retries of client operations.");
    out.sample(name, &[], operations.retries as f64);
    out.family("netsplit_operations_open", "gauge", "Client operations that are still in progress.");
    out.sample("netsplit_operations_open", &[], operations.open as f64);
    if let Some(latency) = metrics.latency_ms {
        let name = "netsplit_operations_unanswered";
        out.family(
            name,
            "gauge",
            "Client operations that failed, timed out, or have been waiting longer than usual.",
        );
        out.sample(name, &[], latency.unanswered as f64);
        let name = "netsplit_operation_latency_seconds";
        let help = "Latency of client operations. One that is still waiting counts with its age.";
        out.family(name, "summary", help);
        out.summary(name, &[], latency);
        let name = "netsplit_finished_operation_latency_seconds";
        out.family(name, "summary", "Latency of client operations that have finished, by outcome.");
        let by_outcome = latency_by_outcome(experiment);
        for (outcome, latency) in [("ok", by_outcome.ok), ("failed", by_outcome.failed)] {
            if let Some(latency) = latency {
                out.summary(name, &[("outcome", outcome)], latency);
            }
        }
    }
    if !metrics.queues.is_empty() {
        let name = "netsplit_node_work_mean";
        out.family(name, "gauge", "Mean number of tasks running or queued at a node during the run.");
        metrics.queues.iter().for_each(|(node, queue)| out.sample(name, &[("node", node)], queue.mean));
        let name = "netsplit_node_work_most";
        out.family(name, "gauge", "Peak number of tasks running or queued at a node during the run.");
        let max = |queue: &Queue| f64::from(queue.max);
        metrics.queues.iter().for_each(|(node, queue)| out.sample(name, &[("node", node)], max(queue)));
    }
    // The system's own metrics follow the common ones.
    for (id, value) in &metrics.system_series {
        let is_counter = experiment
            .instance()
            .algorithm()
            .series
            .iter()
            .any(|series| series.id == id && series.is_counter);
        // Prometheus reserves these suffixes, so a gauge's name must not end in one.
        let reserved =
            ["_total", "_sum", "_count", "_bucket", "_info"].iter().any(|suffix| id.ends_with(suffix));
        let suffix = if is_counter && !id.ends_with("_total") {
            "_total"
        } else if !is_counter && reserved {
            "_value"
        } else {
            ""
        };
        let name = format!("netsplit_{id}{suffix}");
        let help = format!("{}.", labels::metric(experiment.instance().algorithm(), id));
        out.family(&name, if is_counter { "counter" } else { "gauge" }, &help);
        out.sample(&name, &[], *value);
    }
    let nested = &experiment.instances()[1..];
    if !nested.is_empty() {
        let name = "netsplit_instance_metric";
        out.family(name, "gauge", "A metric of a design's part, or of the Prometheus that monitors the run.");
        for instance in nested {
            for (id, value) in
                instance.numbering.simulation_in(experiment.simulation.as_ref()).overview().values
            {
                out.sample(name, &[("name", instance.name()), ("metric", id)], value);
            }
        }
    }
    out.0
}
