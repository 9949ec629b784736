//! Puts the figures of a run into words, and compares them with those of another.

use netsplit_protocols::parts::narration::{Cost as SeriesCost, Progress};

use super::Cost;
use super::assessment::Assessment;
use crate::i18n::labels;
use crate::i18n::numbers::{format_count, format_decimal};
use crate::i18n::text::translate;
use crate::present::harm::{Figures, Harm, HarmKind, Operations, series_id};
use crate::present::narration::statement::format_digits;

/// A figure is worth a row if it differs by this factor.
const NOTABLE_RATIO: f64 = 1.25;
const SLOWEST: &str = "slowest";
pub(super) const FAILED: &str = "failed";
const SLOW: &str = "slow";
const OUTAGE: &str = "outage";
const LOST_WRITES: &str = "lost_writes";
const TIME_STALLED: &str = "time_stalled";
const TIME_STUCK: &str = "time_stuck";
const FINISHED_AT: &str = "finished_at";

/// One figure of one run.
pub(super) struct Row {
    pub id: &'static str,
    label: String,
    value: f64,
    pub text: String,
    is_higher_better: bool,
    /// Whether it is shown even if the fault has not changed it.
    is_always_shown: bool,
}

impl Row {
    fn new(id: &'static str, value: u64, text: String) -> Self {
        let label = translate(&format!("report-cost-{}", id.replace('_', "-")), &[]);
        Self { id, label, value: value as f64, text, is_higher_better: false, is_always_shown: false }
    }

    fn time(id: &'static str, nanos: u64, digits: u32) -> Self {
        Self::new(id, nanos, if nanos == 0 { format_count(0) } else { format_digits(nanos, digits) })
    }

    fn always_shown(self) -> Self {
        Self { is_always_shown: true, ..self }
    }

    /// Whether this is clearly better than the same figure of another run.
    pub(super) fn is_better_than(&self, other: &Self) -> bool {
        let (low, high) =
            if self.is_higher_better { (other.value, self.value) } else { (self.value, other.value) };
        high > low * NOTABLE_RATIO && self.text != other.text
    }

    pub(super) fn is_zero(&self) -> bool {
        self.value == 0.0
    }

    /// Says that this figure takes the place of `old`.
    pub(super) fn instead_of(&self, old: &Self) -> String {
        let args = [("name", self.label.clone()), ("new", self.text.clone()), ("old", old.text.clone())];
        translate("report-if-figure", &args)
    }

    /// Whether this is the figure by which a harm is measured.
    pub(super) fn measures(&self, harm: &Harm) -> bool {
        match (harm.kind, harm.operations == Operations::Work) {
            _ if harm.promise.is_some() => harm.counts_lost_writes() && self.id == LOST_WRITES,
            (HarmKind::Outage, false) => self.id == OUTAGE,
            (HarmKind::Outage, true) => self.id == TIME_STALLED,
            (HarmKind::Failures, false) => self.id == FAILED,
            (HarmKind::Failures, true) => self.id == TIME_STUCK,
            (_, false) => self.id == SLOW,
            (_, true) => self.id == FINISHED_AT || self.is_higher_better,
        }
    }
}

/// Returns each of `figures` together with the same one of `other`.
pub(super) fn paired_rows(assessment: &Assessment, figures: &Figures, other: &Figures) -> Vec<(Row, Row)> {
    let mut others = rows(assessment, other);
    let pair = |row: Row| Some((others.remove(others.iter().position(|it| it.label == row.label)?), row));
    rows(assessment, figures).into_iter().filter_map(pair).map(|(other, row)| (row, other)).collect()
}

fn rows_with_usual(assessment: &Assessment) -> Vec<(Row, Row)> {
    let usual = assessment.standard.usual.as_ref();
    usual.map(|usual| paired_rows(assessment, &assessment.account.figures, usual)).unwrap_or_default()
}

/// Whether any figure is clearly worse than without the fault. A single slow request may be chance.
pub(super) fn is_costly(assessment: &Assessment) -> bool {
    rows_with_usual(assessment).iter().any(|(row, usual)| row.id != SLOWEST && usual.is_better_than(row))
}

pub(super) fn costs(assessment: &Assessment) -> Vec<Cost> {
    let mut pairs = rows_with_usual(assessment);
    let is_harm = |row: &Row| assessment.account.harms.iter().any(|harm| row.measures(harm));
    pairs.retain(|(row, usual)| {
        row.is_always_shown || usual.is_better_than(row) || (is_harm(row) && row.text != usual.text)
    });
    let to_cost = |(row, usual): (Row, Row)| Cost {
        id: row.id.to_owned(),
        label: row.label,
        value: row.value,
        text: row.text,
        value_without_fault: usual.value,
        text_without_fault: usual.text,
    };
    pairs.into_iter().map(to_cost).collect()
}

/// Returns the rows of some figures, the most telling first.
fn rows(assessment: &Assessment, figures: &Figures) -> Vec<Row> {
    let count = |id, count: u64| Row::new(id, count, format_count(count));
    let outage = assessment.account.harms.iter().find(|harm| harm.kind == HarmKind::Outage);
    let mut rows = vec![count(LOST_WRITES, figures.lost_writes())];
    if let Some(work) = &figures.work {
        rows.extend(outage.map(|_| Row::time(TIME_STALLED, work.stalled.total, 2)));
        rows.push(Row::time(TIME_STUCK, work.stuck.total, 2).always_shown());
        rows.push(match work.state {
            Progress::Finished => Row::time(FINISHED_AT, work.since, 3).always_shown(),
            _ => Row {
                value: f64::INFINITY,
                ..Row::new(FINISHED_AT, 0, translate("report-cost-unfinished", &[]))
            },
        });
    } else if let Some(outage) = outage {
        let label = outage.translate("report-cost-outage", &[]);
        rows.push(Row { label, ..Row::time(OUTAGE, figures.longest_gaps.of(outage), 3) });
    }
    if figures.requests > 0 {
        let share = |id, part: u64| {
            let args = [("count", part.to_string()), ("all", figures.requests.to_string())];
            Row::new(id, part, translate("report-cost-share", &args)).always_shown()
        };
        let label =
            translate("report-cost-slow", &[("time", format_digits(assessment.standard.slow_after, 3))]);
        rows.push(share(FAILED, figures.failed));
        rows.push(Row { label, ..share(SLOW, figures.slow) });
        rows.push(Row::time(SLOWEST, figures.slowest, 3).always_shown());
        rows.extend(figures.median.map(|median| Row::time("median", median, 3)));
        rows.push(Row { is_higher_better: true, ..count("succeeded", figures.succeeded) });
    }
    rows.push(count("anomalies", figures.anomalies));
    rows.extend(figures.costs.iter().filter_map(|(cost, value)| series_row(assessment, *cost, *value)));
    rows
}

fn series_row(assessment: &Assessment, cost: SeriesCost, value: f64) -> Option<Row> {
    let id = series_id(cost);
    let algorithm = assessment.actual.run.instance().algorithm();
    let series = algorithm.series.iter().find(|series| series.id == id)?;
    let form =
        if matches!(cost, SeriesCost::Increase(_) | SeriesCost::Output(_)) { "increase" } else { "worst" };
    let unit = if series.is_counter { String::new() } else { labels::series_unit(algorithm, series) };
    let number = format_decimal(value, u32::from(value.fract() != 0.0 && value.abs() < 100.0));
    Some(Row {
        id,
        label: translate(&format!("report-cost-{form}"), &[("name", labels::series(algorithm, series))]),
        value,
        text: format!("{number} {unit}").trim_end().to_owned(),
        is_higher_better: matches!(cost, SeriesCost::Lowest(_) | SeriesCost::Output(_)),
        is_always_shown: false,
    })
}
