//! The numbers that a figure can show in its bar.

use netsplit_scenario::Problem;
use netsplit_scenario::figure::Number;
use netsplit_scenario::validate::unknown_name;

use crate::catalog::ids::StringId;
use crate::i18n::labels;
use crate::i18n::numbers::format_number;
use crate::i18n::text::translate;
use crate::present::charts::current::CurrentValues;
use crate::run::checker::FindingKind;
use crate::run::experiment::Experiment;
use crate::run::experiment::statistics::overall_latency;
use crate::run::monitors::lost_writes::{
    DROPPED_WRITES_SERIES, LOST_WRITES_SERIES, count_if_cheap, values_for_picture,
};
use crate::run::monitors::overtaken_writes;
use crate::run::roles::request_counts;

/// The quantity that a [`Common`] number measures.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Quantity {
    Count,
    /// A count of which any value above 0 is bad news.
    Harm,
    Milliseconds,
    /// One server's fraction of all keys or requests, which is shown as a percentage.
    Share,
}

/// A number that does not depend on the system's own series.
struct Common {
    id: &'static str,
    label: &'static str,
    quantity: Quantity,
    value: fn(&Experiment) -> Option<f64>,
}

const COMMON: [Common; 10] = [
    Common { id: "answered", label: "figure-answered", quantity: Quantity::Count, value: answered },
    Common { id: "failed", label: "figure-failed", quantity: Quantity::Harm, value: failed },
    Common {
        id: LOST_WRITES_SERIES,
        label: "figure-lost-writes",
        quantity: Quantity::Harm,
        value: lost_writes,
    },
    Common { id: "stale_reads", label: "figure-stale-reads", quantity: Quantity::Harm, value: stale_reads },
    Common { id: "ok", label: "figure-ok", quantity: Quantity::Count, value: success_rate },
    Common {
        id: "p50",
        label: "figure-p50",
        quantity: Quantity::Milliseconds,
        value: |run| run.last_second().p50,
    },
    Common {
        id: "p99",
        label: "figure-p99",
        quantity: Quantity::Milliseconds,
        value: |run| run.last_second().p99,
    },
    Common { id: "mean", label: "figure-mean", quantity: Quantity::Milliseconds, value: mean_latency },
    Common {
        id: "largest_share",
        label: "figure-largest-share",
        quantity: Quantity::Share,
        value: largest_key_share,
    },
    Common {
        id: "busiest_share",
        label: "figure-busiest-share",
        quantity: Quantity::Share,
        value: largest_request_share,
    },
];

fn answered(run: &Experiment) -> Option<f64> {
    Some(run.operation_counts().ok as f64)
}

fn failed(run: &Experiment) -> Option<f64> {
    Some(run.operation_counts().failed as f64)
}

fn success_rate(run: &Experiment) -> Option<f64> {
    let second = run.last_second();
    Some(second.rate(second.ok))
}

fn mean_latency(run: &Experiment) -> Option<f64> {
    Some(overall_latency(run)?.mean)
}

fn largest_key_share(run: &Experiment) -> Option<f64> {
    largest_share(&Vec::from_iter(run.simulation.overview().partitioning.shares.iter().map(|it| it.keys)))
}

fn largest_request_share(run: &Experiment) -> Option<f64> {
    largest_share(&Vec::from_iter(request_counts(run).into_iter().map(|count| count.requests)))
}

fn largest_share(counts: &[u64]) -> Option<f64> {
    let largest = counts.iter().max().filter(|largest| **largest > 0)?;
    Some(*largest as f64 / counts.iter().sum::<u64>() as f64)
}

/// As on the workbench's counter, these are the overwritten writes in a system whose writes can conflict.
fn lost_writes(run: &Experiment) -> Option<f64> {
    match run.instance().algorithm().series.iter().position(|series| series.id == DROPPED_WRITES_SERIES) {
        Some(index) => CurrentValues::new(run).of_series(index),
        None => {
            let missing = count_if_cheap(run).unwrap_or_else(|| values_for_picture(run).len() as u64);
            let discarded = run.simulation.discarded_writes().unwrap_or_else(|| overtaken_writes::count(run));
            Some((missing + discarded) as f64)
        }
    }
}

fn stale_reads(run: &Experiment) -> Option<f64> {
    let checks = run.checks();
    let is_stale = |index: &usize| checks.finding_kind(*index) == Some(FindingKind::StaleRead.id());
    Some((0..checks.violations().len()).filter(is_stale).count() as f64)
}

/// Returns the id of each number that a run has.
pub(super) fn ids(run: &Experiment) -> impl Iterator<Item = &'static str> {
    let own = run.instance().algorithm().series.iter().map(|series| series.id);
    let can_lose = run.instance().lost_writes.is_some()
        || run.simulation.discarded_writes().is_some()
        || own.clone().any(|id| id == DROPPED_WRITES_SERIES);
    let has_shares = !request_counts(run).is_empty();
    let applies = move |it: &&Common| {
        (can_lose || it.id != LOST_WRITES_SERIES) && (has_shares || it.quantity != Quantity::Share)
    };
    let common = COMMON.iter().filter(applies).map(|it| it.id);
    common.chain(own.filter(|id| COMMON.iter().all(|it| it.id != *id)))
}

/// Writes a unit after a formatted number, as in "5 ms", "33%" and "100/s".
pub(super) fn with_unit(number: &str, unit: &str) -> String {
    let space = if unit.is_empty() || unit.starts_with(['%', '/']) { "" } else { " " };
    format!("{number}{space}{unit}")
}

/// A number at the cursor.
#[derive(Clone, Debug, PartialEq)]
pub struct Reading {
    /// The number's name.
    pub label: String,
    /// The value, unless nothing has been measured.
    pub value: Option<f64>,
    /// The value and its unit, as they are shown.
    pub text: String,
    /// Whether the value is bad news.
    pub is_bad: bool,
}

/// Reads a number, or reports that the system has none with its id. `path` is where the author has named it.
pub(super) fn read(run: &Experiment, number: &Number, path: &str) -> Result<Reading, Problem> {
    let algorithm = run.instance().algorithm();
    // A system may have no shares yet, or none while its servers are down.
    let applies = |it: &Common| it.quantity == Quantity::Share || ids(run).any(|id| id == it.id);
    let common = COMMON.iter().find(|it| it.id == number.of && applies(it));
    let (label, unit, is_share, value) = if let Some(common) = common {
        let unit = if common.quantity == Quantity::Milliseconds { "ms" } else { "" };
        (
            translate(common.label, &[]),
            unit.to_owned(),
            common.quantity == Quantity::Share,
            (common.value)(run),
        )
    } else if let Some(index) = algorithm.series.iter().position(|series| series.id == number.of) {
        let series = &algorithm.series[index];
        let unit = labels::series_unit(algorithm, series) + if series.is_counter { "/s" } else { "" };
        (labels::series(algorithm, series), unit, series.is_share, CurrentValues::new(run).of_series(index))
    } else {
        let ids = ids(run);
        return Err(unknown_name("unknown_name", path, "problem-a-number", &number.of, &Vec::from_iter(ids)));
    };
    let or = |own: &String, usual: String| if own.is_empty() { usual } else { own.clone() };
    let rounded = |value: f64| {
        format_number(if value.abs() >= 10.0 { value.round() } else { (value * 10.0).round() / 10.0 })
    };
    let (scale, unit) = if is_share { (100.0, "%".to_owned()) } else { (1.0, unit) };
    let text = value.map(|value| with_unit(&rounded(scale * value), &or(&number.unit, unit)));
    let limit = number.limit.or(common.is_some_and(|it| it.quantity == Quantity::Harm).then_some(0.0));
    Ok(Reading {
        label: or(&number.label, label),
        is_bad: value.zip(limit).is_some_and(|(value, limit)| value > limit),
        text: text.unwrap_or_else(|| "–".to_owned()),
        value,
    })
}
