//! The panel's chart, with its hints. A single series is labeled directly, and several get a legend.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{Align, Color, Rect, point, rect, regular};

use super::drawing::ChartDrawing;
use super::examples::truth_name;
use super::legend::legend;
use super::view::Page;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::shapes::shape_group;

/// A narrower plot has no room for a note beside its labels (px).
const MIN_WIDTH_FOR_NOTE: f64 = 500.0;

pub fn chart(page: &Page<'_>) -> El {
    let plot = &page.state.plot;
    let (width, height) = (page.chart_size.0.max(120.0), page.chart_size.1.max(60.0));
    let truth_name = truth_name(&page.state.panel.query, &page.run.scenario);
    let chart = ChartDrawing::new(plot, page.run.panels.now, rect(0.0, 0.0, width, height), truth_name);
    let has_legend = plot.lines.len() > 1;
    let series = chart.series.iter().zip(&plot.lines);
    let drawing = el("svg")
        .attr("viewBox", format!("0 0 {width:.0} {height:.0}"))
        .attr("role", "img")
        .attr("aria-label", if has_legend { plot.query_value() } else { chart.label_texts.join(". ") })
        .child(shape_group(chart.background.shapes()))
        .children(series.map(|(it, line)| shape_group(it.shapes()).child(el("title").child(&line.name))))
        .child(blind_spot_note(page, chart.plot_area))
        .child(shape_group(chart.labels.shapes()));
    // A lesson asks its reader to work out what is wrong with its own query.
    let is_exercise = page.ui.lesson.is_some() && page.state.panel.query == page.state.config.panel.query;
    let hint = plot.hint.as_ref().filter(|_| !is_exercise);
    let chart = el("div")
        .class("dashboard-chart")
        .node_ref(&page.refs.dashboard_chart)
        .child(drawing)
        .child(hint.map(|text| el("p").class("chart-hint").attr("role", "status").child(text)));
    fragment().child(chart).child(has_legend.then(|| legend(plot)))
}

/// Explains why a query for errors finds none although requests fail, if there is room left of the labels.
fn blind_spot_note(page: &Page<'_>, area: Rect) -> Option<El> {
    // A lesson asks its reader to work this out.
    if page.ui.lesson.is_some() || !page.state.misses_errors() || area.width < MIN_WIDTH_FOR_NOTE {
        return None;
    }
    let mut drawing = Drawing::default();
    for (id, y) in [("dashboard-blind-spot", 11.0), ("dashboard-blind-spot-cause", 26.0)] {
        drawing.text(
            point(area.x + 8.0, area.y + y),
            Align::Left,
            regular(12.0),
            Color::MUTED,
            raw_message(id),
        );
    }
    Some(shape_group(drawing.shapes()))
}
