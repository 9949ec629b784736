//! The charts of latency and goodput against load, their figures, and the order in which the parts saturate.

use netsplit_lab::batch::review::{Chart, EndpointPoint, LoadPoint, Saturation, Spread};
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use web_sys::Element;
use yew::prelude::*;

use super::{View, column_heading, header, meter, row_heading, text};
use crate::build::review::entry::{ResultId, ReviewMsg};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};

const NO_VALUE: &str = "–";

pub fn capacity(view: &View<'_>) -> El {
    let report = &view.job.report;
    let legend = el("div")
        .class("review-legend")
        .child(text("span", "review-page-median"))
        .child(el("span").child(translate_count("review-page-range", report.seeds)));
    let charts = view.job.review.charts(report).map(|chart| figure(view, chart));
    el("section")
        .child(header("review-capacity", &report.capacity.summary).child(legend))
        .child(
            el("div").class("review-capacity").children(charts).child(saturation_table(&report.saturation)),
        )
        .child(el("p").class("review-note").child(report.capacity.notes.join(" ")))
        .child(load_table(view))
        .child(endpoint_table(&report.capacity.endpoints))
}

fn figure(view: &View<'_>, chart: Chart) -> El {
    let loads: Vec<f64> = view.job.report.capacity.points.iter().map(|point| point.load).collect();
    let watch_point = view.dispatch.filter_reform(move |event: MouseEvent| {
        let index: usize = event.target_dyn_into::<Element>()?.get_attribute("data-point")?.parse().ok()?;
        Some(ReviewMsg::Watch(ResultId::Load(*loads.get(index)?)).into())
    });
    el("figure")
        .on_click(Callback::from(move |event| _ = watch_point.emit(event)))
        .child(el("h3").child(chart.title).child(" ").child(el("small").child(chart.subtitle)))
        // The lab has escaped the chart's texts.
        .child(el("div").child(Html::from_html_unchecked(chart.svg.into())))
}

fn rate(load: f64) -> String {
    format!("{}/s", format::number(load))
}

fn saturation_table(rows: &[Saturation]) -> El {
    let headings = el("tr")
        .child(column_heading("review-part"))
        .child(column_heading("review-load-today").attr("colspan", "2"))
        .child(column_heading("review-saturates-at"));
    let row = |row: &Saturation| {
        let no_estimate =
            if row.is_saturated { translate("review-saturated", &[]) } else { NO_VALUE.to_owned() };
        el("tr")
            .child(row_heading().child(&row.label))
            .child(el("td").child(meter(row.utilization)))
            .child(el("td").child(format::percent((row.utilization * 100.0).round() / 100.0)))
            .child(el("td").child(row.saturates_at.map_or(no_estimate, rate)))
    };
    let table =
        el("table").child(el("thead").child(headings)).child(el("tbody").children(rows.iter().map(row)));
    el("div")
        .class("review-saturation")
        .child(text("h3", "review-saturation").attr("title", raw_message("review-saturation-summary")))
        .child(el("div").attr("tabindex", "0").child(table))
}

/// Lists the charts' points, which makes them available to keyboards and screen readers.
fn load_table(view: &View<'_>) -> El {
    let report = &view.job.report;
    let spread = |spread: Spread, unit: &str| {
        let [min, median, max] = [spread.min, spread.median, spread.max].map(format::number);
        if min == max { median + unit } else { format!("{median}{unit} ({min}–{max})") }
    };
    let row = |point: &LoadPoint| {
        let cells = [
            point.p99_ms.map_or(NO_VALUE.to_owned(), |p99| spread(p99, " ms")),
            spread(point.goodput, "/s"),
            spread(point.error_percent, &translate("share-in-percent", &[("percent", String::new())])),
            point.verdict.clone(),
        ];
        el("tr")
            .child(row_heading().child(rate(point.load)))
            .children(cells.map(|cell| el("td").child(cell)))
            .child(el("td").child(view.watch_button(ResultId::Load(point.load), &rate(point.load))))
    };
    let headings = ["review-load", "review-p99", "review-goodput", "review-errors", "review-objectives"];
    let table = el("table")
        .child(el("thead").child(el("tr").children(headings.map(column_heading)).child(el("td"))))
        .child(el("tbody").children(report.capacity.points.iter().map(row)));
    el("details")
        .class("review-loads")
        .bool_attr("open", matches!(view.watched, Some(ResultId::Load(_))))
        .child(text("summary", "review-page-loads"))
        .child(el("div").child(table))
        .child(text("p", "review-spread").class("review-note"))
}

fn endpoint_table(points: &[EndpointPoint]) -> Option<El> {
    let row = |point: &EndpointPoint| {
        let figures = point.cells().into_iter().skip(1).map(|cell| el("td").child(cell));
        el("tr").child(row_heading().child(&point.name)).children(figures)
    };
    (!points.is_empty()).then(|| {
        let headings = el("tr").children(EndpointPoint::COLUMNS.iter().copied().map(column_heading));
        let table = el("table")
            .child(el("thead").child(headings))
            .child(el("tbody").children(points.iter().map(row)));
        el("details")
            .class("review-loads")
            .child(text("summary", "review-endpoints"))
            .child(el("div").attr("tabindex", "0").child(table))
            .child(text("p", "review-endpoints-summary").class("review-note"))
    })
}
