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

/// The unit of a share, whose value is a fraction until it is shown.
const PERCENT: &str = "%";

/// A number that does not depend on the system's own series.
struct Common {
    id: &'static str,
    label: &'static str,
    unit: &'static str,
    /// Whether any value above 0 is bad news.
    is_harm: bool,
    value: fn(&Experiment) -> Option<f64>,
}

const fn count(
    id: &'static str,
    label: &'static str,
    is_harm: bool,
    value: fn(&Experiment) -> Option<f64>,
) -> Common {
    Common { id, label, unit: "", is_harm, value }
}

const COMMON: [Common; 10] = [
    count("answered", "figure-answered", false, |run| Some(run.operation_counts().0 as f64)),
    count("failed", "figure-failed", true, |run| Some(run.operation_counts().1 as f64)),
    count(LOST_WRITES_SERIES, "figure-lost-writes", true, lost_writes),
    count("stale_reads", "figure-stale-reads", true, stale_reads),
    count("ok", "figure-ok", false, |run| Some(run.last_second()).map(|second| second.rate(second.ok))),
    Common { unit: "ms", ..count("p50", "figure-p50", false, |run| run.last_second().p50) },
    Common { unit: "ms", ..count("p99", "figure-p99", false, |run| run.last_second().p99) },
    Common { unit: "ms", ..count("mean", "figure-mean", false, |run| Some(overall_latency(run)?.mean)) },
    Common { unit: PERCENT, ..count("largest_share", "figure-largest-share", false, largest_key_share) },
    Common { unit: PERCENT, ..count("busiest_share", "figure-busiest-share", false, largest_request_share) },
];

fn largest_key_share(run: &Experiment) -> Option<f64> {
    largest_share(&Vec::from_iter(run.simulation.overview().partitioning.shares.iter().map(|it| it.keys)))
}

fn largest_request_share(run: &Experiment) -> Option<f64> {
    largest_share(&Vec::from_iter(request_counts(run).into_iter().map(|(_, count)| count)))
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
    let applies =
        move |it: &&Common| (can_lose || it.id != LOST_WRITES_SERIES) && (has_shares || it.unit != PERCENT);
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
    let applies = |it: &Common| it.unit == PERCENT || ids(run).any(|id| id == it.id);
    let common = COMMON.iter().find(|it| it.id == number.of && applies(it));
    let (label, unit, is_share, value) = if let Some(common) = common {
        (translate(common.label, &[]), common.unit.to_owned(), common.unit == PERCENT, (common.value)(run))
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
    let (scale, unit) = if is_share { (100.0, PERCENT.to_owned()) } else { (1.0, unit) };
    let text = value.map(|value| with_unit(&rounded(scale * value), &or(&number.unit, unit)));
    let limit = number.limit.or(common.is_some_and(|it| it.is_harm).then_some(0.0));
    Ok(Reading {
        label: or(&number.label, label),
        is_bad: value.zip(limit).is_some_and(|(value, limit)| value > limit),
        text: text.unwrap_or_else(|| "–".to_owned()),
        value,
    })
}
