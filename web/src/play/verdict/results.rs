//! The charts, table and status line that compare two runs.

use netsplit_lab::batch::compare::{MetricComparison, VerdictComparison};
use netsplit_lab::batch::sweep::check_title;
use netsplit_lab::check::failures;
use netsplit_lab::i18n::labels;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::{Chart, Grade};
use yew::prelude::*;

use super::availability::availability;
use super::comparison::{RUN_LETTERS, comparison_status};
use super::latency_chart::latency_chart;
use super::view::{faults_part, line, result_part, status_icon, summary_button};
use crate::inspect::charts::time_series::PLOT_HEIGHT;
use crate::inspect::charts::view::{TimeAxis, comparison_chart};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::run::guarantees::Status;
use crate::session::run::model::Run;
use crate::session::simulation::panels::operation_counts;
use crate::session::simulation::second_run::ComparisonResults;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::run_marker_icon;
use crate::workbench::compare::model::{CompareMsg, Comparison};
use crate::workbench::compare::view::shows_two_runs;

/// The place on the page where the results appear.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ResultsLocation {
    BelowStages,
    MetricsPanel,
}

/// Renders the results: the latency distributions, the time series and the table.
pub fn comparison_results(run: &Run, comparison: &Comparison, location: ResultsLocation) -> Option<El> {
    let results = comparison.results.as_deref()?;
    // Below the stages, the charts are flatter and share the time axis of the last one.
    let plot_height = |chart: &Chart| match (location, chart.id.as_str()) {
        (ResultsLocation::MetricsPanel, _) => PLOT_HEIGHT,
        (ResultsLocation::BelowStages, "p99") => 44.0,
        (ResultsLocation::BelowStages, _) => 22.0,
    };
    let last_index = results.charts.len().saturating_sub(1);
    let charts = results.charts.iter().enumerate().map(|(index, chart)| {
        let needs_axis = location == ResultsLocation::MetricsPanel || index == last_index;
        let axis = if needs_axis { TimeAxis::Visible } else { TimeAxis::Hidden };
        comparison_chart(run, chart, &results.chart_values[index], plot_height(chart), axis)
    });
    let mut notes: Vec<String> = results.missed_faults.iter().flatten().cloned().collect();
    if notes.is_empty() {
        notes.push(format!("{}.", raw_message("label-same")));
    }
    notes.extend_from_slice(&results.dropped_settings);
    let second_run = run.session.as_ref()?.second_run()?.experiment();
    let ignored = second_run.diagnostics().ignored_settings();
    notes.extend(ignored.into_iter().map(|what| translate("compare-run-b", &[("what", what)])));
    let numbers = el("div")
        .class("numbers")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("compare-numbers"))
        .child(results_table(run, results))
        .children(notes.into_iter().map(|note| el("p").class("hint").child(note)));
    let period = el("p").class("hint period").child(raw_message("compare-period"));
    let time_series = el("div").class("over").child(period).children(charts);
    let latency = results.charts.iter().any(|chart| chart.id == "p99").then(|| latency_chart(results));
    let class = if latency.is_some() { "res" } else { "res clientless" };
    Some(el("div").class(class).child(latency).child(time_series).child(numbers))
}

/// Formats a metric with its unit, or as a dash if it has no value.
pub fn format_value(value: Option<f64>, unit: &str) -> String {
    match (value, unit) {
        (None, _) => "–".to_owned(),
        (Some(ms), "ms") => format::duration(to_rounded_ns(ms)),
        (Some(value), unit) => format!("{}{unit}", format::number(value)),
    }
}

/// Converts milliseconds to nanoseconds, rounded to three significant digits.
pub(super) fn to_rounded_ns(ms: f64) -> u64 {
    let ns = (ms * 1e6).max(0.0) as u64;
    let third_digit_place = 10u64.pow(ns.max(1).ilog10().saturating_sub(2));
    (ns + third_digit_place / 2) / third_digit_place * third_digit_place
}

/// Renders one row per metric and one per promise, with a column for each run.
fn results_table(run: &Run, results: &ComparisonResults) -> El {
    let promise_title = |id: &str| {
        let title =
            run.session.as_ref().map_or_else(String::new, |session| check_title(session.experiment(), id));
        // The title of a part's property starts with the part's name.
        if id.contains('.') { title } else { format::sentence_case(&title) }
    };
    let run_heading = |run_index: usize, title: &String| {
        let label = el("span").class("keyed").child(run_marker_icon(run_index)).child(RUN_LETTERS[run_index]);
        el("th").attr("scope", "col").attr("title", title).child(label)
    };
    let period = translate("compare-reached", &[("time", format::time(results.compared_until))]);
    let head = el("tr")
        .child(el("th").attr("scope", "col").child(period))
        .child(run_heading(0, &results.titles.a))
        .child(run_heading(1, &results.titles.b))
        .child(el("th").attr("scope", "col").child(raw_message("compare-against")));
    // `difference` is B relative to A, such as "16.2× lower".
    let table_row = |label: String, a: El, b: El, difference: &str| {
        let (b, difference) = if results.is_pending { (el("td").child("…"), "") } else { (b, difference) };
        el("tr")
            .child(el("th").attr("scope", "row").child(label))
            .child(a)
            .child(b)
            .child(el("td").class("d").child(difference.to_owned()))
    };
    let metric_row = |row: &MetricComparison| {
        let cell = |value| el("td").child(format_value(value, row.unit));
        table_row(metric_label(run, row), cell(row.a), cell(row.b), &row.relative_change)
    };
    let promise_row = |(verdict, [outcome_a, outcome_b]): &(VerdictComparison, [Option<Grade>; 2])| {
        let is_same = verdict.a == verdict.b && outcome_a == outcome_b;
        let (a, b) = (grade_cell(verdict.a, *outcome_a), grade_cell(verdict.b, *outcome_b));
        table_row(
            promise_title(&verdict.promise),
            a,
            b,
            if is_same { raw_message("compare-same") } else { "" },
        )
    };
    let (gauges, totals): (Vec<_>, Vec<_>) =
        results.rows.iter().partition(|row| gauge_unit(run, row).is_some());
    let whole_run = el("tbody")
        .children(totals.into_iter().map(metric_row))
        .children(results.verdicts.iter().map(promise_row));
    let current = (!gauges.is_empty()).then(|| {
        let title = translate("compare-current", &[("time", format::time(results.compared_until))]);
        let heading = el("th").attr("scope", "rowgroup").attr("colspan", "4").child(title);
        el("tbody").child(el("tr").class("group").child(heading)).children(gauges.into_iter().map(metric_row))
    });
    el("table").class("cmp").child(el("thead").child(head)).child(whole_run).child(current)
}

/// Returns the unit of a metric that has its value at the playhead, or `None` if the metric covers the whole run.
fn gauge_unit(run: &Run, row: &MetricComparison) -> Option<String> {
    let algorithm = run.session.as_ref()?.experiment().instance().algorithm();
    let gauge = algorithm.series.iter().find(|series| series.id == row.id && !series.is_counter)?;
    Some(labels::series_unit(algorithm, gauge))
}

fn metric_label(run: &Run, row: &MetricComparison) -> String {
    match gauge_unit(run, row).filter(|unit| !unit.is_empty() && !row.label.ends_with(')')) {
        Some(unit) => format!("{} ({})", row.label, unit.trim()),
        None => row.label.clone(),
    }
}

/// Renders one run's grade for a promise. `grade` is `None` if that run does not make the promise.
fn grade_cell(grade: Option<Grade>, outcome: Option<Grade>) -> El {
    let (Some(grade), Some(outcome)) = (grade, outcome) else {
        return el("td").child(el("small").child(raw_message("compare-no-promise")));
    };
    let (label_id, icon_id, icon_class) = match outcome {
        Grade::Kept if grade == Grade::NeverPromised => ("compare-no-violation", "i-ok", "i16 c-ink"),
        Grade::Kept => ("grade-kept", "i-ok", "i16 c-ok"),
        Grade::Broken => ("grade-broken", "i-bad", "i16 c-bad"),
        Grade::Undecided => ("grade-undecided", "i-unsure", "i16 c-ink"),
        Grade::NeverPromised => ("grade-never", "i-never", "i16 c-warn"),
        Grade::AssumptionBroken => ("grade-assumption", "i-warn", "i16 c-warn"),
    };
    el("td").child(icon(icon_id, icon_class)).child(el("small").child(raw_message(label_id)))
}

/// Renders the status line of a comparison: how the outcomes differ, the faults, and a link to where the runs diverge.
pub fn comparison_verdict(
    run: &Run,
    ui: &Ui,
    comparison: &Comparison,
    dispatch: &Callback<Intent>,
) -> Option<El> {
    let results = comparison.results.as_deref().filter(|_| shows_two_runs(run, ui))?;
    let second = run.session.as_ref()?.second_run()?.experiment();
    let requests = [run.panels.operations, operation_counts(second, failures::startup(second))]
        .map(|it| availability(&it));
    let mut status = comparison_status(&run.guarantees, requests, &results.missed_faults);
    let p99_row = results.rows.iter().find(|row| row.id == "latency_ms.p99" && row.a.and(row.b).is_some());
    if results.is_pending {
        status = Status::new(Grade::Undecided, translate("compare-catching", &[]));
    } else if status.detail.is_empty()
        && let Some(row) = p99_row
    {
        status.detail = translate(
            "versus-latency",
            &[("a", format_value(row.a, "ms")), ("b", format_value(row.b, "ms"))],
        );
    }
    let sentences = el("span")
        .class("status-runs")
        .child(el("b").child(&status.text))
        .child(el("small").child(&status.detail));
    let divergence = el("button")
        .class("btn sm status-extra")
        .emit_on_click(dispatch, CompareMsg::GoToDivergence)
        .child(icon("i-fork", "i16"))
        .child(raw_message("compare-part"));
    let result =
        result_part(&status).child(summary_button(ui, dispatch, status_icon(&status).child(sentences)));
    Some(line().child(result).child(faults_part(run, ui, None, false, dispatch)).child(divergence))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_latency_is_rounded_like_the_one_on_a_card() {
        assert_eq!([999.99, 4_846.0].map(|ms| format_value(Some(ms), "ms")), ["1 s", "4.85 s"]);
    }
}
