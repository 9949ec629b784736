//! The sweep sheet: a histogram of one metric across seeds, and each promise's grades. Every bar opens a run.

use netsplit_lab::Grade;
use netsplit_lab::batch::sweep::{
    ConfidenceInterval, Histogram, Rate, SeedResult, Spread, check_title, is_sample_count, metric_names,
    rate_of, round_histogram, seeds_by_outcome, spread_of,
};
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::breakpoint_choices::metric_choices;
use yew::prelude::*;

use super::model::{
    DEFAULT_SEED_COUNT, SEED_COUNTS, SweepMsg, SweepProgress, SweepSheet, SweepStatus, default_metric,
    metric_label,
};
use super::variation_view::{value_table, variation_fields};
use crate::inspect::sheets::model::SheetMsg;
use crate::inspect::sheets::view::{sheet_toolbar, side_header};
use crate::session::intent::Intent;
use crate::session::intent::overlay::Sheet;
use crate::session::run::model::Run;
use crate::session::run::title::{RunTitle, run_title};
use crate::ui::util::format;
use crate::ui::widgets::controls::{dropdown, input_value, option};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The approximate number of histogram bars in the normal and the compact layout.
const BAR_COUNT: usize = 24;
const COMPACT_BAR_COUNT: usize = 10;
/// The maximum width of a bar (px).
const MAX_BAR_WIDTH: usize = 96;
/// The approximate number of labels on the histogram's axis.
const TICK_COUNT: usize = 6;
/// The maximum number of links in a list of seeds.
const MAX_SEED_LINKS: usize = 12;

// The CSS classes of the markers in the histogram.
const MEDIAN_MARKER: &str = "m0";
const MEAN_MARKER: &str = "m1";
const P90_MARKER: &str = "m2";

/// The label and icon of a grade.
struct GradeStyle {
    label_id: &'static str,
    icon_id: &'static str,
    icon_class: &'static str,
}

impl GradeStyle {
    fn for_outcome(outcome: Option<Grade>) -> Self {
        let (label_id, icon_id, icon_class) = match outcome {
            Some(Grade::Kept) => ("grade-kept", "i-ok", "i16 c-ok"),
            Some(Grade::Broken) => ("grade-broken", "i-bad", "i16 c-bad"),
            Some(Grade::NeverPromised) => ("grade-never", "i-warn", "i16 c-warn"),
            Some(Grade::AssumptionBroken) => ("grade-excused", "i-warn", "i16 c-warn"),
            Some(Grade::Undecided) => ("grade-undecided", "i-unsure", "i16"),
            None => ("grade-unpromised", "i-never", "i16"),
        };
        Self { label_id, icon_id, icon_class }
    }
}

/// A histogram of the selected metric.
struct MetricHistogram {
    /// The metric's display name.
    name: String,
    histogram: Histogram,
    /// Whether all values are integers.
    is_integer: bool,
}

impl MetricHistogram {
    /// Returns whether each bar stands for a single integer instead of a range.
    fn has_one_value_per_bar(&self) -> bool {
        self.is_integer && (self.histogram.width - 1.0).abs() < 1e-9
    }

    /// Returns the lower bound of a bar.
    fn bar_start(&self, index: usize) -> f64 {
        self.histogram.from + self.histogram.width * index as f64
    }

    /// Describes the value or range of values in a bar.
    fn bar_label(&self, index: usize) -> String {
        let start = self.bar_start(index);
        let is_range = self.histogram.width > 0.0 && !self.has_one_value_per_bar();
        if is_range { format_range(start, start + self.histogram.width) } else { format::number(start) }
    }
}

fn sweep_dropdown(
    dispatch: &Callback<Intent>,
    label_id: &'static str,
    to_msg: fn(String) -> SweepMsg,
    options: Vec<El>,
) -> El {
    let on_change = dispatch.reform(move |event: Event| to_msg(input_value(&event)).into());
    dropdown(
        "pick",
        el("select")
            .class("select sm")
            .attr("aria-label", raw_message(label_id))
            .on_change(on_change)
            .children(options),
    )
}

/// Renders the sheet that replaces the stage: the toolbar, the progress and the results.
pub fn sweep_main(run: &Run, sweep_sheet: Option<&SweepSheet>, dispatch: &Callback<Intent>) -> El {
    let Some(sweep_sheet) = sweep_sheet.as_ref() else { return fragment() };
    let (status, SweepProgress { done, total }) = sweep_sheet.progress();
    let count_options = SEED_COUNTS.map(|count| {
        option(count.to_string(), translate_count("count-seeds", count), count == sweep_sheet.seed_count)
    });
    let (class, msg, label) = match status {
        SweepStatus::Idle => ("btn solid sm sweepgo", SweepMsg::Start, raw_message("sweep-run")),
        SweepStatus::Running => ("btn line sm sweepgo", SweepMsg::Cancel, raw_message("button-cancel")),
        SweepStatus::Canceled | SweepStatus::Done => {
            ("btn line sm sweepgo", SweepMsg::Start, raw_message("sweep-again"))
        }
    };
    let start_button = el("button").class(class).emit_on_click(dispatch, msg).child(label);
    let executor = || match sweep_sheet.worker_count {
        0 => raw_message("sweep-own-thread").to_owned(),
        workers => translate_count("sweep-workers", workers as u64),
    };
    let args = [("count", done.to_string()), ("all", total.to_string()), ("where", executor())];
    let status_text = match status {
        SweepStatus::Idle => String::new(),
        SweepStatus::Running => translate("sweep-running", &args),
        SweepStatus::Canceled => translate("sweep-cancelled", &args),
        SweepStatus::Done => translate("sweep-done", &args),
    };
    let toolbar = sheet_toolbar(dispatch)
        .child(el("h2").child(raw_message("sweep-title")))
        .child(sweep_dropdown(
            dispatch,
            "sweep-count",
            |text| SweepMsg::SetSeedCount(text.parse().unwrap_or(DEFAULT_SEED_COUNT)),
            count_options.into(),
        ))
        .child(start_button);
    let status_line = el("p").class("told").attr("role", "status").child(status_text);
    let progress = (status == SweepStatus::Running).then(|| {
        el("progress")
            .class("sweepbar")
            .attr("max", total.to_string())
            .attr("value", done.to_string())
            .attr("aria-label", raw_message("sweep-progress"))
    });
    let body = match done {
        0 => el("p").class("empty").child(match status {
            SweepStatus::Idle => raw_message("sweep-about"),
            _ => raw_message("sweep-first"),
        }),
        _ => sweep_sheet.with_sweep(|sweep| results_view(run, dispatch, sweep_sheet, &sweep.results)),
    };
    let sheet = el("div")
        .class("ops sweep")
        .attr("tabindex", "0")
        .attr("role", "region")
        .attr("aria-label", raw_message("sweep-name"));
    let fields = variation_fields(&run.scenario, &sweep_sheet.variation, dispatch);
    fragment().child(toolbar).child(sheet.child(progress).child(fields).child(status_line).child(body))
}

/// The metrics that any value has, so that selecting another value keeps the metric.
fn all_metrics(sweep_sheet: &SweepSheet) -> Vec<String> {
    let mut metrics = Vec::new();
    for sweep in sweep_sheet.sweeps.borrow().iter() {
        let mut names = metric_names(&sweep.results);
        names.retain(|name| !metrics.contains(name) && !is_sample_count(&sweep.results, name));
        metrics.extend(names);
    }
    metrics
}

/// Returns the metric to display: the user's choice if the results include it, or else the default.
fn selected_metric(run: &Run, sweep_sheet: &SweepSheet, metrics: &[String]) -> String {
    if metrics.contains(&sweep_sheet.metric) {
        return sweep_sheet.metric.clone();
    }
    // Prefer a rate, because a single run cannot show one. Take the last, because the rates of attacks sort after the
    // fork rate, which every run has.
    let sweeps = sweep_sheet.sweeps.borrow();
    let rate = metrics.iter().rfind(|metric| sweeps.iter().any(|it| rate_of(&it.results, metric).is_some()));
    rate.cloned().unwrap_or_else(|| default_metric(metrics, &run.scenario.notes))
}

/// Renders the metric dropdown, the metric's statistics and histogram, and the grades of each promise.
fn results_view(
    run: &Run,
    dispatch: &Callback<Intent>,
    sweep_sheet: &SweepSheet,
    results: &[SeedResult],
) -> El {
    let system_metrics =
        run.session.as_ref().map_or_else(Vec::new, |session| metric_choices(session.experiment()));
    let metrics = all_metrics(sweep_sheet);
    let metric = selected_metric(run, sweep_sheet, &metrics);
    let rate = rate_of(results, &metric);
    let to_option = |id: &String| option(id.clone(), metric_label(id, &system_metrics), *id == metric);
    let table_toggle = el("button")
        .class("btn sm")
        .emit_on_click(dispatch, SweepMsg::ToggleTable)
        .attr("aria-pressed", sweep_sheet.as_table)
        .child(icon("i-list", "i16"))
        .child(raw_message("button-table"));
    let header = el("div")
        .class("sweephead")
        .child(sweep_dropdown(
            dispatch,
            "label-metric",
            SweepMsg::SelectMetric,
            metrics.iter().map(to_option).collect(),
        ))
        .child(table_toggle);
    let header = fragment().child(header).child(value_table(sweep_sheet, &metric, dispatch));

    let Some(mut spread) = spread_of(results, &metric) else { return header };
    let data = MetricHistogram {
        name: metric_label(&metric, &system_metrics),
        histogram: round_histogram(
            results,
            &metric,
            if crate::ui::browser::is_phone() { COMPACT_BAR_COUNT } else { BAR_COUNT },
        ),
        is_integer: results
            .iter()
            .filter_map(|result| result.values.get(&metric))
            .all(|value| value.fract() == 0.0),
    };
    // A fraction makes no sense for a system's integer metric, such as a Raft term, so hide the mean.
    // The views below skip a mean that is NaN.
    if data.is_integer && rate.is_none() && system_metrics.iter().any(|labeled| labeled.value == metric) {
        spread.median = spread.median.floor();
        spread.mean = f64::NAN;
    }
    let distribution = if sweep_sheet.as_table {
        histogram_table(dispatch, &data)
    } else {
        histogram_chart(dispatch, &data, &spread, results)
    };

    let promise_grades = |promise: &String| {
        let title = run
            .session
            .as_ref()
            .map_or_else(String::new, |session| check_title(session.experiment(), promise));
        let title = format::sentence_case(&title);
        let seeds_by_grade = seeds_by_outcome(results, promise);
        if sweep_sheet.as_table {
            grade_table(dispatch, title, &seeds_by_grade)
        } else {
            grade_bar(dispatch, title, &seeds_by_grade)
        }
    };
    fragment()
        .child(header)
        .child(statistics(&spread, rate))
        .child(distribution)
        .child(el("h3").child(raw_message("sweep-promises")))
        .children(checked_promises(results).iter().map(promise_grades))
}

pub(super) fn format_range(from: f64, to: f64) -> String {
    translate("label-range", &[("from", format::number(from)), ("to", format::number(to))])
}

pub(super) fn format_rate(rate: Rate) -> String {
    let percent =
        |fraction: f64| translate("share-in-percent", &[("percent", format::number(fraction * 100.0))]);
    let error = rate.standard_error.map(|error| format!(" ± {}", percent(error)));
    percent(rate.mean) + &error.unwrap_or_default()
}

/// Lists the metric's summary statistics. Those that are marked in the histogram repeat their marker here.
fn statistics(spread: &Spread, rate: Option<Rate>) -> El {
    let statistic = |marker_class: &'static str, label_id: &'static str, value: String| {
        let marker = (!marker_class.is_empty()).then(|| el("i").class(marker_class));
        el("div").child(el("dt").child(marker).child(raw_message(label_id))).child(el("dd").child(value))
    };
    let ConfidenceInterval { low: ci_low, high: ci_high } = spread.median_ci95;
    let mean = || statistic(MEAN_MARKER, "sweep-mean", format::number(spread.mean));
    el("dl")
        .class("figures")
        .child(rate.map(|rate| statistic("", "sweep-rate", format_rate(rate))))
        .child(statistic(MEDIAN_MARKER, "sweep-median", format::number(spread.median)))
        .child(spread.mean.is_finite().then(mean))
        .child(statistic(P90_MARKER, "sweep-p90", format::number(spread.p90)))
        .child(statistic("", "sweep-range", format_range(spread.min, spread.max)))
        .child(statistic("", "sweep-median-range", format_range(ci_low, ci_high)))
        .child(statistic("", "sweep-runs", format::count(spread.count)))
}

/// Draws the histogram. Each bar opens its first seed and highlights its runs that have a violation.
fn histogram_chart(
    dispatch: &Callback<Intent>,
    data: &MetricHistogram,
    spread: &Spread,
    results: &[SeedResult],
) -> El {
    let histogram = &data.histogram;
    let max_runs = histogram.bars.iter().map(Vec::len).max().unwrap_or(0).max(1);
    let has_violation = |seed: &u64| {
        // The results are sorted by seed.
        let index = results.partition_point(|result| result.seed < *seed);
        results.get(index).is_some_and(SeedResult::has_violation)
    };
    // Only the first bar that has runs is a tab stop.
    let first_filled = histogram.bars.iter().position(|seeds| !seeds.is_empty()).unwrap_or(0);
    let height_css = |runs: usize| format!("height:{:.1}%", runs as f64 / max_runs as f64 * 100.0);
    let bar = |(index, seeds): (usize, &Vec<u64>)| {
        let Some(seed) = seeds.first().copied() else { return el("span").class("hbar") };
        let violations = seeds.iter().filter(|seed| has_violation(seed)).count();
        let description = translate(
            if violations > 0 { "sweep-bar-against" } else { "sweep-bar" },
            &[
                ("what", data.bar_label(index)),
                ("runs", translate_count("count-runs", seeds.len() as u64)),
                ("count", violations.to_string()),
                ("seed", seed.to_string()),
            ],
        );
        el("button")
            .class("hbar")
            .emit_on_click(dispatch, SweepMsg::OpenSeed(seed))
            .attr("tabindex", if index == first_filled { "0" } else { "-1" })
            .attr("aria-label", description.clone())
            .attr("title", description)
            .child(el("i").attr("data-css", height_css(seeds.len())))
            .child((violations > 0).then(|| el("i").class("odd").attr("data-css", height_css(violations))))
    };
    let bars = el("div")
        .class("hbars")
        .attr("role", "toolbar")
        .attr("aria-label", translate("sweep-bars", &[("what", data.name.clone())]))
        .children(histogram.bars.iter().enumerate().map(bar));

    // Ticks are at the edges of the bars, except that a bar for a single integer is labeled at its center.
    let is_centered = data.has_one_value_per_bar();
    let offset = if is_centered { 0.5 } else { 0.0 };
    let bar_count = histogram.bars.len();
    let axis_span = histogram.width * bar_count as f64;
    let left_percent = |value: f64| {
        if axis_span > 0.0 { (value - histogram.from + offset) / axis_span * 100.0 } else { 50.0 }
    };
    let marker = |class: &'static str, value: f64| {
        el("i").class(class).attr("data-css", format!("left:{:.2}%", left_percent(value)))
    };
    let markers = el("div")
        .class("hmarks")
        .attr("aria-hidden", true)
        .child(marker(MEDIAN_MARKER, spread.median))
        .child(spread.mean.is_finite().then(|| marker(MEAN_MARKER, spread.mean)))
        .child(marker(P90_MARKER, spread.p90));
    let tick = |index: usize| {
        let value = data.bar_start(index);
        el("span").attr("data-css", format!("left:{:.1}%", left_percent(value))).child(format::number(value))
    };
    let max_tick = if is_centered { bar_count - 1 } else { bar_count };
    let tick_step = bar_count.div_ceil(TICK_COUNT).max(1);
    // An axis without any extent gets a single tick, in the middle.
    let last_tick = if axis_span > 0.0 { max_tick } else { 0 };
    let tick_indices = (0..=last_tick).step_by(tick_step);

    el("div")
        .class(if is_centered || axis_span == 0.0 { "histogram middle" } else { "histogram" })
        .attr("data-css", format!("max-width:{}px", bar_count * MAX_BAR_WIDTH))
        .child(
            el("span")
                .class("hmost")
                .attr("aria-hidden", true)
                .child(translate_count("count-runs", max_runs as u64)),
        )
        .child(bars)
        .child(markers)
        .child(el("div").class("hticks").attr("aria-hidden", true).children(tick_indices.map(tick)))
}

fn open_seed_label(seed: u64) -> String {
    translate("sweep-open", &[("seed", seed.to_string())])
}

/// Renders links to the first few seeds, followed by the number of remaining ones.
fn seed_links(dispatch: &Callback<Intent>, seeds: &[u64]) -> El {
    let link = |seed: &u64| {
        el("button")
            .class("link")
            .emit_on_click(dispatch, SweepMsg::OpenSeed(*seed))
            .attr("aria-label", open_seed_label(*seed))
            .child(seed.to_string())
    };
    let remaining = seeds.len().saturating_sub(MAX_SEED_LINKS);
    let links = el("span").class("seeds").children(seeds.iter().take(MAX_SEED_LINKS).map(link));
    links.child((remaining > 0).then(|| el("small").child(translate_count("sweep-more", remaining as u64))))
}

/// Renders a table with a row for each group of seeds: its label, its number of runs and links to them.
fn seed_table<'a>(
    dispatch: &Callback<Intent>,
    caption: &str,
    first_heading_id: &'static str,
    groups: impl Iterator<Item = (String, &'a Vec<u64>)>,
) -> El {
    let heading = |label_id: &'static str| el("th").attr("scope", "col").child(raw_message(label_id));
    let row = |(label, seeds): (String, &Vec<u64>)| {
        el("tr")
            .child(el("th").attr("scope", "row").child(label))
            .child(el("td").child(format::count(seeds.len() as u64)))
            .child(el("td").child(seed_links(dispatch, seeds)))
    };
    let header =
        el("tr").child(heading(first_heading_id)).child(heading("sweep-runs")).child(heading("sweep-seeds"));
    el("table")
        .class("sweeprows")
        .child(el("caption").class("sr").child(caption.to_owned()))
        .child(el("thead").child(header))
        .child(el("tbody").children(groups.map(row)))
}

fn histogram_table(dispatch: &Callback<Intent>, data: &MetricHistogram) -> El {
    let filled_bars = data.histogram.bars.iter().enumerate().filter(|(_, seeds)| !seeds.is_empty());
    let groups = filled_bars.map(|(index, seeds)| (data.bar_label(index), seeds));
    seed_table(dispatch, &data.name, "sweep-part", groups)
}

/// Returns the ids of the promises that were checked in any run, in order of first appearance.
fn checked_promises(results: &[SeedResult]) -> Vec<String> {
    let mut promises: Vec<String> = Vec::new();
    for promise in results.iter().flat_map(|result| result.verdicts.keys()) {
        if !promises.contains(promise) {
            promises.push(promise.clone());
        }
    }
    promises
}

/// Renders one promise's grades as a table.
fn grade_table(
    dispatch: &Callback<Intent>,
    title: String,
    seeds_by_grade: &[(Option<Grade>, Vec<u64>)],
) -> El {
    let groups = seeds_by_grade
        .iter()
        .map(|(outcome, seeds)| (raw_message(GradeStyle::for_outcome(*outcome).label_id).to_owned(), seeds));
    let table = seed_table(dispatch, &title, "label-verdict", groups);
    fragment().child(el("h4").child(title)).child(table)
}

/// Renders one promise's grades as a stacked bar. Each segment opens its first seed.
fn grade_bar(dispatch: &Callback<Intent>, title: String, seeds_by_grade: &[(Option<Grade>, Vec<u64>)]) -> El {
    let segment = |(index, (outcome, seeds)): (usize, &(Option<Grade>, Vec<u64>))| {
        let style = GradeStyle::for_outcome(*outcome);
        let seed = seeds.first().copied().unwrap_or(0);
        let label = format!("{} {}", format::count(seeds.len() as u64), raw_message(style.label_id));
        let args = [("what", title.clone()), ("runs", label.clone()), ("seed", seed.to_string())];
        let description = translate("sweep-bar", &args);
        el("button")
            .emit_on_click(dispatch, SweepMsg::OpenSeed(seed))
            .attr("tabindex", if index == 0 { "0" } else { "-1" })
            .attr("data-css", format!("flex-grow:{}", seeds.len()))
            .attr("aria-label", description.clone())
            .attr("title", description)
            .child(icon(style.icon_id, style.icon_class))
            .child(label)
    };
    let bar = el("div")
        .class("gparts")
        .attr("role", "toolbar")
        .attr("aria-label", title.clone())
        .children(seeds_by_grade.iter().enumerate().map(segment));
    el("div").class("grow-row").child(el("span").child(title)).child(bar)
}

/// Renders the side panel of the sheet: the scenario's description and links to notable runs.
pub fn sweep_side(run: &Run, sweep_sheet: Option<&SweepSheet>, dispatch: &Callback<Intent>) -> El {
    let RunTitle { title, subtitle, .. } = run_title(run);
    let notes = &run.scenario.notes;
    let about = el("section")
        .class("pad")
        .child(el("h3").child(title))
        .child(el("p").class("muted").child(subtitle))
        .child((!notes.is_empty()).then(|| el("p").class("muted").child(notes)));
    let panel = el("div")
        .class("panel sweepside")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("sweep-side"));
    let Some(sweep_sheet) = sweep_sheet else { return panel };
    let sweep = &sweep_sheet.sweeps.borrow()[sweep_sheet.selected];
    let metric = selected_metric(run, sweep_sheet, &all_metrics(sweep_sheet));
    let opened_note = sweep_sheet.opened_seed.map(|seed| {
        el("p").class("muted pad").child(translate("sweep-opened", &[("seed", seed.to_string())]))
    });
    let body = panel
        .child(about)
        .child(notable_runs(dispatch, &sweep.results, &metric))
        .child(violating_runs(dispatch, &sweep.results))
        .child(opened_note);
    fragment().child(side_header(dispatch, raw_message("sweep-scenario"))).child(body)
}

/// Renders buttons that open the runs closest to the metric's minimum, median and maximum.
fn notable_runs(dispatch: &Callback<Intent>, results: &[SeedResult], metric: &str) -> Option<El> {
    let spread = spread_of(results, metric)?;
    let closest_run = |(label, target): (&'static str, f64)| {
        let measured = results.iter().filter_map(|result| Some((result.seed, *result.values.get(metric)?)));
        let (seed, value) =
            measured.min_by(|(_, a), (_, b)| (a - target).abs().total_cmp(&(b - target).abs()))?;
        let text = format!("{label}, {}", format::number(value));
        let button = el("button").class("btn line sm").emit_on_click(dispatch, SweepMsg::OpenSeed(seed));
        Some(el("div").class("kv").child(el("span").child(text)).child(button.child(open_seed_label(seed))))
    };
    let targets = [
        (raw_message("sweep-least"), spread.min),
        (raw_message("sweep-middle"), spread.median),
        (raw_message("sweep-most"), spread.max),
    ];
    let section = el("section").class("pad").child(el("h3").child(raw_message("sweep-notable")));
    Some(section.children(targets.into_iter().filter_map(closest_run)))
}

/// Renders links to the runs that have a violation, if there are any.
fn violating_runs(dispatch: &Callback<Intent>, results: &[SeedResult]) -> Option<El> {
    let seeds: Vec<u64> =
        results.iter().filter(|result| result.has_violation()).map(|result| result.seed).collect();
    (!seeds.is_empty()).then(|| {
        el("section")
            .class("pad")
            .child(el("h3").child(translate_count("sweep-against", seeds.len() as u64)))
            .child(seed_links(dispatch, &seeds))
    })
}

/// Renders the button next to the seed field that opens the sweep sheet.
pub fn sweep_button(dispatch: &Callback<Intent>) -> El {
    el("button")
        .class("btn line")
        .attr("title", raw_message("sweep-entry"))
        .emit_on_click(dispatch, SheetMsg::Open(Some(Sheet::Sweep)))
        .child(icon("i-seeds", ""))
        .child(raw_message("gallery-seeds"))
}
