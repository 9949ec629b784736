//! The legend of a chart with several series.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{Stroke, point};

use super::drawing::{MAX_SERIES, TRUTH, series_stroke};
use super::plot::Plot;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::shapes::shape_group;

/// Lists each series with its current value.
pub fn legend(plot: &Plot) -> El {
    let entry = |stroke: Stroke, name: String, value: String| {
        let mut sample = Drawing::default();
        sample.line(point(1.0, 4.0), point(17.0, 4.0), stroke);
        let swatch = el("svg").attr("aria-hidden", true).child(shape_group(sample.shapes()));
        el("li").attr("title", &name).child(swatch).child(el("span").child(name)).child(el("b").child(value))
    };
    let truth =
        plot.truth_value().map(|value| entry(TRUTH, raw_message("dashboard-really-whole").to_owned(), value));
    // A short legend scrolls, so the series that have always been zero come last.
    let (idle, active): (Vec<_>, Vec<_>) = plot
        .lines
        .iter()
        .take(MAX_SERIES)
        .enumerate()
        .partition(|(_, line)| line.points.iter().all(|(_, value)| *value == 0.0));
    let lines = active.into_iter().chain(idle).map(|(index, line)| {
        entry(
            series_stroke(index),
            plot.short_name(line),
            plot.format(plot.query_sampling.latest(&line.points)),
        )
    });
    let count = [("total", plot.lines.len().to_string()), ("shown", MAX_SERIES.to_string())];
    let limit = (plot.lines.len() > MAX_SERIES)
        .then(|| el("li").child(translate("dashboard-series-limited", &count)));
    el("ul")
        .class("dashboard-legend")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("dashboard-legend"))
        .child(limit)
        .child(truth)
        .children(lines)
}
