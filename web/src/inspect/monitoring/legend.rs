//! The legend of a chart with several series, and the style of each series.

use netsplit_lab::i18n::text::{raw_message, translate};

use super::plot::Plot;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::svg::path;

/// The numbers of colors and of dash patterns in `dashboard.css`.
const COLORS: usize = 7;
const DASH_PATTERNS: usize = 3;
/// The most series that the chart and its table show. Each has a style of its own.
pub const MAX_SERIES: usize = 20;
const _: () = assert!(MAX_SERIES <= COLORS * DASH_PATTERNS);

pub fn series_class(index: usize) -> String {
    format!("series-{} dashes-{}", index % COLORS, index / COLORS)
}

/// Lists each series with its current value.
pub fn legend(plot: &Plot) -> El {
    let entry = |class: String, name: String, value: String| {
        let swatch =
            el("svg").class(class).attr("aria-hidden", true).child(path("series-line", "M1 4H17".to_owned()));
        el("li").attr("title", &name).child(swatch).child(el("span").child(name)).child(el("b").child(value))
    };
    let truth = plot.truth_value().map(|value| {
        entry("series-truth".to_owned(), raw_message("dashboard-really-whole").to_owned(), value)
    });
    // A short legend scrolls, so the series that have always been zero come last.
    let (idle, active): (Vec<_>, Vec<_>) = plot
        .lines
        .iter()
        .take(MAX_SERIES)
        .enumerate()
        .partition(|(_, line)| line.points.iter().all(|(_, value)| *value == 0.0));
    let lines = active.into_iter().chain(idle).map(|(index, line)| {
        entry(
            series_class(index),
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
