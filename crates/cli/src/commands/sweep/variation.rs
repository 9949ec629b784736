//! The option `--vary`, and the tables with a row for each of its values.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use netsplit_lab::batch::sweep::{self, EndpointMetric, SeedResult, Sweep};
use netsplit_lab::scenario::Scenario;
use serde::{Deserialize, Serialize};

use super::format_grades;
use crate::Failure;

const MAX_VALUES: usize = 100;
/// The number of metrics in each table of a system without clients.
const METRICS_PER_TABLE: usize = 4;
const REQUEST_HEADINGS: [&str; 4] = ["goodput (/s)", "errors (%)", "p50 (ms)", "p99 (ms)"];

/// A setting, and its values as the user wrote them.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Variation {
    pub name: String,
    pub values: Vec<String>,
}

impl Variation {
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let (name, list) =
            text.split_once('=').ok_or("expected NAME=V1,V2,…, such as shop.workers=8,16,32")?;
        let values = sweep::split_values(list, ',').into_iter().map(str::to_owned).collect();
        let variation = Self { name: name.trim().to_owned(), values };
        variation.check_count().map(|()| variation)
    }

    pub(super) fn check_count(&self) -> Result<(), String> {
        if (2..=MAX_VALUES).contains(&self.values.len()) {
            Ok(())
        } else {
            Err(format!("expected 2 to {MAX_VALUES} values, separated by commas"))
        }
    }

    /// `NAME=VALUE` for the value with this index.
    pub(super) fn assignment(&self, index: usize) -> String {
        format!("{}={}", self.name, self.values[index])
    }

    /// Returns a valid scenario for each value.
    pub(super) fn apply(&self, scenario: &Scenario) -> Result<Vec<Scenario>, Failure> {
        let mut variants = Vec::new();
        for (index, value) in self.values.iter().enumerate() {
            let source = format!("--vary {}", self.assignment(index));
            let variant = sweep::variant(scenario, &self.name, sweep::parse_value(value))
                .map_err(|problems| Failure::invalid_scenario(&source, &problems))?;
            if self.values[..index].contains(value) {
                return Err(Failure::with_context(source, "this value is listed twice"));
            }
            variants.push(variant);
        }
        Ok(variants)
    }

    /// Formats the main metrics and the grades. `summaries` has one sweep per value.
    pub(super) fn format(&self, summaries: &[Sweep]) -> String {
        let mut out = format!("seeds {}..{} for each value\n", summaries[0].from, summaries[0].to);
        let metrics: BTreeSet<&str> =
            summaries.iter().flat_map(|it| it.spreads.keys()).map(String::as_str).collect();
        let mut table = |title: &str, headings: &[&str], row: &dyn Fn(&Sweep) -> Vec<Option<f64>>| {
            let _ = write!(out, "\n{title}\n{}", self.format_rows(headings, summaries.iter().map(row)));
        };
        if metrics.contains("goodput_per_s") {
            table(
                "All requests (medians over the seeds; latency of successes)",
                &REQUEST_HEADINGS,
                &|summary| {
                    let latency = |which| typical(summary, &format!("latency_by_outcome_ms.ok.{which}"));
                    vec![
                        typical(summary, "goodput_per_s"),
                        median_error_percent(summary),
                        latency("p50"),
                        latency("p99"),
                    ]
                },
            );
        } else {
            let is_result = |id: &&str| !summaries.iter().any(|it| sweep::is_sample_count(&it.seeds, id));
            let ids: Vec<&str> = metrics.iter().copied().filter(is_result).collect();
            for ids in ids.chunks(METRICS_PER_TABLE) {
                table("Medians over the seeds, or means for rates", ids, &|summary| {
                    ids.iter().map(|id| typical(summary, id)).collect()
                });
            }
        }
        let endpoints: BTreeSet<&str> =
            metrics.iter().filter_map(|id| Some(EndpointMetric::from_id(id)?.endpoint)).collect();
        for endpoint in endpoints {
            table(endpoint, &REQUEST_HEADINGS, &|summary| {
                EndpointMetric::all(endpoint).map(|metric| typical(summary, &metric.id())).into()
            });
        }
        out + "\n" + &self.format_verdicts(summaries)
    }

    fn format_rows(&self, headings: &[&str], rows: impl Iterator<Item = Vec<Option<f64>>>) -> String {
        let width =
            self.values.iter().chain([&self.name]).map(|text| text.chars().count()).max().unwrap_or(0);
        let mut out = String::new();
        let mut add_line = |label: &str, cells: Vec<String>| {
            let _ = write!(out, "  {label:<width$}");
            for (cell, heading) in cells.iter().zip(headings) {
                let _ = write!(out, "  {cell:>0$}", heading.len().max(12));
            }
            out.push('\n');
        };
        add_line(&self.name, headings.iter().copied().map(str::to_owned).collect());
        let cell =
            |number: Option<f64>| number.map_or_else(|| "-".to_owned(), |number| format!("{number:.3}"));
        for (value, row) in self.values.iter().zip(rows) {
            add_line(value, row.into_iter().map(cell).collect());
        }
        out
    }

    /// Formats one line for a promise whose grades are the same for all values, and otherwise one line per value.
    fn format_verdicts(&self, summaries: &[Sweep]) -> String {
        let mut out = String::new();
        for promise in summaries.iter().flat_map(|it| it.verdicts.keys()).collect::<BTreeSet<_>>() {
            let lines: Vec<String> =
                summaries.iter().map(|summary| format_grades(summary, promise)).collect();
            if lines.iter().all(|line| *line == lines[0]) {
                let _ = writeln!(out, "{promise}: {} for each value", lines[0]);
                continue;
            }
            let _ = writeln!(out, "{promise}:");
            for (index, line) in lines.iter().enumerate() {
                let _ = writeln!(out, "  {}: {line}", self.assignment(index));
            }
        }
        out
    }
}

/// A metric's median or, for a rate, its pooled mean.
fn typical(summary: &Sweep, metric: &str) -> Option<f64> {
    let median = summary.spreads.get(metric)?.median;
    Some(sweep::rate_of(&summary.seeds, metric).map_or(median, |rate| rate.mean))
}

fn median_error_percent(summary: &Sweep) -> Option<f64> {
    let percent = |result: &SeedResult| {
        let errors = result.values.get("operations.failed")? + result.values.get("operations.timed_out")?;
        let total = errors + result.values.get("operations.ok")?;
        (total > 0.0).then(|| 100.0 * errors / total)
    };
    let mut values: Vec<f64> = summary.seeds.iter().filter_map(percent).collect();
    values.sort_by(f64::total_cmp);
    Some(values.get(values.len() / 2)?.midpoint(values[(values.len() - 1) / 2]))
}
