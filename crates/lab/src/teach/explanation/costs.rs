//! Compares a run with one that lacks the fault.
//!
//! A *figure* is one measurement of a run, such as its failed requests. The *baseline* is the run without the fault.

use netsplit_protocols::parts::narration::{Cost as SeriesCost, Progress};

use super::Cost;
use super::observed::Observed;
use crate::i18n::labels;
use crate::i18n::numbers::{format_count, format_decimal};
use crate::i18n::text::translate;
use crate::present::narration::reasons::narrator;
use crate::present::narration::statement::format_digits;

/// A figure is worth a row if it differs by this factor.
const NOTABLE_RATIO: f64 = 1.25;
const SLOWEST: &str = "slowest";
pub(super) const LOST_WRITES: &str = "lost_writes";

/// One figure of one run.
pub(super) struct Figure {
    pub id: String,
    pub label: String,
    pub value: f64,
    pub text: String,
    pub is_higher_better: bool,
    /// Whether it is shown even if the fault has not changed it.
    is_always_shown: bool,
}

impl Figure {
    fn new(id: &str, value: u64, text: String) -> Self {
        let label = translate(&format!("report-cost-{}", id.replace('_', "-")), &[]);
        Self {
            id: id.to_owned(),
            label,
            value: value as f64,
            text,
            is_higher_better: false,
            is_always_shown: false,
        }
    }

    fn time(id: &str, nanos: u64) -> Self {
        Self::new(id, nanos, if nanos == 0 { format_count(0) } else { format_digits(nanos, 3) })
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
}

/// Returns each figure of `observed` together with the same figure of `other`.
pub(super) fn paired_figures(observed: &Observed, other: &Observed) -> Vec<(Figure, Figure)> {
    let mut others = figures(other);
    let pair =
        |figure: Figure| Some((others.remove(others.iter().position(|it| it.id == figure.id)?), figure));
    figures(observed).into_iter().filter_map(pair).map(|(other, figure)| (figure, other)).collect()
}

/// Whether any figure is clearly worse than without the fault. A single slow request may be chance.
pub(super) fn is_costly(observed: &Observed, baseline: &Observed) -> bool {
    paired_figures(observed, baseline)
        .iter()
        .any(|(figure, usual)| figure.id != SLOWEST && usual.is_better_than(figure))
}

pub(super) fn costs(observed: &Observed, baseline: &Observed) -> Vec<Cost> {
    let mut pairs = paired_figures(observed, baseline);
    pairs.retain(|(figure, usual)| figure.is_always_shown || usual.is_better_than(figure));
    let to_cost = |(figure, usual): (Figure, Figure)| Cost {
        id: figure.id,
        label: figure.label,
        value: figure.value,
        text: figure.text,
        value_without_fault: usual.value,
        text_without_fault: usual.text,
    };
    pairs.into_iter().map(to_cost).collect()
}

/// Returns the figures of a run, the most telling first.
fn figures(observed: &Observed) -> Vec<Figure> {
    let Observed { run, window, impact, .. } = observed;
    let mut figures = Vec::new();
    let count = |id, count: u64| Figure::new(id, count, format_count(count));
    figures.push(count(LOST_WRITES, observed.lost_writes()));
    if let Some((progress, since)) = impact.progress {
        figures.push(Figure::time("time_stuck", impact.time_stuck).always_shown());
        figures.push(match progress {
            Progress::Finished => Figure::time("finished_at", since).always_shown(),
            _ => Figure::new("finished_at", u64::MAX, translate("report-cost-unfinished", &[])),
        });
    }
    if impact.requests > 0 {
        let share = |id, part: u64| {
            let args = [("count", part.to_string()), ("all", impact.requests.to_string())];
            Figure::new(id, part, translate("report-cost-share", &args)).always_shown()
        };
        let label = translate("report-cost-slow", &[("time", format_digits(impact.slow_after, 3))]);
        figures.push(share("failed", impact.failed));
        figures.push(Figure { label, ..share("slow", impact.slow) });
        figures.push(Figure::time(SLOWEST, impact.slowest).always_shown());
        figures.extend(impact.latencies.quantile(0.5).map(|ms| Figure::time("median", (ms * 1e6) as u64)));
        figures.push(Figure { is_higher_better: true, ..count("succeeded", impact.succeeded) });
    }
    let anomalies = run.checks().violations().iter().filter(|(_, time)| *time >= window.from).count();
    figures.push(count("anomalies", anomalies as u64));
    let declared = narrator(run.instance()).map_or(&[][..], |narrator| narrator.costs);
    figures.extend(declared.iter().filter_map(|cost| series_figure(observed, *cost)));
    figures
}

fn series_figure(Observed { run, window, .. }: &Observed, cost: SeriesCost) -> Option<Figure> {
    let (id, form) = match cost {
        SeriesCost::Peak(id) | SeriesCost::Lowest(id) | SeriesCost::Divergence(id) => (id, "worst"),
        SeriesCost::Increase(id) | SeriesCost::Output(id) => (id, "increase"),
    };
    let algorithm = run.instance().algorithm();
    let index = algorithm.series.iter().position(|series| series.id == id)?;
    let values = |after, until| {
        run.recorder.samples_between(after, until).iter().filter_map(move |it| it.values[index])
    };
    let during = values(window.from, window.until);
    let value = match cost {
        SeriesCost::Peak(_) => during.reduce(f64::max)?,
        SeriesCost::Lowest(_) => during.reduce(f64::min)?,
        // A node forgets its count when it crashes, so only the rises are added up.
        _ => {
            let mut last = values(0, window.from).next_back().unwrap_or(0.0);
            let rises = during.map(|value| {
                let rise = (value - last).max(0.0);
                last = value;
                rise
            });
            rises.sum()
        }
    };
    let series = &algorithm.series[index];
    let unit = if series.is_counter { String::new() } else { labels::series_unit(algorithm, series) };
    let number = format_decimal(value, u32::from(value.fract() != 0.0 && value.abs() < 100.0));
    Some(Figure {
        id: id.to_owned(),
        label: translate(&format!("report-cost-{form}"), &[("name", labels::series(algorithm, series))]),
        value,
        text: format!("{number} {unit}").trim_end().to_owned(),
        is_higher_better: matches!(cost, SeriesCost::Lowest(_)),
        is_always_shown: false,
    })
}
