//! Plots a measured curve next to the curve that theory predicts, with shares on a logarithmic y axis.
//!
//! The CSS classes are `tt` (title), `tv` (value), `ax` (axis label), `gridl` (grid line), `ln` (curve) and
//! `lnlab` (a curve's label).

use netsplit_lab::Plot;
use netsplit_lab::i18n::text::raw_message;

use crate::ui::util::{format, math};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{path, px, svg_text};

// The edges of the plot area, in a drawing that is 344 units wide.
const LEFT: f64 = 48.0;
const RIGHT: f64 = 326.0;
const TOP: f64 = 26.0;
const BOTTOM: f64 = 146.0;
/// The y axis runs from 1 at the top down to this share.
const MIN_SHARE: f64 = 1e-4;

/// Renders `plot`. Each of its points is a value on the x axis and a share from 0 to 1.
pub(super) fn theory_plot(plot: &Plot) -> El {
    let Plot { run: measured, along: x_axis_label, .. } = plot;
    let max_x_value = plot.expected.last().map_or(1.0, |(x_value, _)| *x_value).max(1e-9);
    let x = |x_value: f64| LEFT + (RIGHT - LEFT) * (x_value / max_x_value).min(1.0);
    let y =
        |share: f64| TOP + (BOTTOM - TOP) * math::log10(share.clamp(MIN_SHARE, 1.0)) / math::log10(MIN_SHARE);
    let path_data = |points: &[(f64, f64)]| {
        let mut data = String::new();
        // Skip points below the axis. In particular, a logarithmic axis cannot show a share of zero.
        for (x_value, share) in points.iter().filter(|(_, share)| *share >= MIN_SHARE) {
            data.push_str(&format!(
                "{}{:.1} {:.1}",
                if data.is_empty() { 'M' } else { 'L' },
                x(*x_value),
                y(*share)
            ));
        }
        data
    };
    let y_tick = |(share, text): (f64, &'static str)| {
        let tick_y = y(share).round() + 0.5;
        let label = svg_text("ax", "42".to_owned(), px(tick_y + 3.5)).attr("text-anchor", "end").child(text);
        fragment().child(path("gridl", format!("M{LEFT} {tick_y}H{RIGHT}"))).child(label)
    };
    let x_ticks = (0..=4).map(|quarter| {
        let x_value = max_x_value * f64::from(quarter) / 4.0;
        let label = svg_text("ax", px(x(x_value)), px(BOTTOM + 14.0)).attr("text-anchor", "middle");
        label.child(format::number(x_value))
    });
    let latest_point = measured.last().copied();
    let description = latest_point.map_or_else(
        || raw_message("label-no-values").to_owned(),
        |(x_value, share)| {
            format!("{} %, {} {}", format::number(100.0 * share), format::number(x_value), x_axis_label)
        },
    );
    let latest_dot = latest_point.filter(|(_, share)| *share >= MIN_SHARE).map(|(x_value, share)| {
        el("circle").class("readdot").attr("cx", px(x(x_value))).attr("cy", px(y(share))).attr("r", "4")
    });
    // The theory's name goes above its line, a third of the way along.
    let theory_label = plot.expected.get(plot.expected.len() / 3).map(|(x_value, share)| {
        svg_text("lnlab soft", px(x(*x_value) + 6.0), px(y(*share) - 4.0)).child(&plot.theory)
    });
    let latest_share = |(_, share): (f64, f64)| {
        let number = el("tspan").attr("fill", "var(--ink)").attr("font-weight", "600");
        let number = number.child(format!("{} %", format::number(100.0 * share)));
        svg_text("tv", "328".to_owned(), "13".to_owned()).attr("text-anchor", "end").child(number)
    };
    let x_title = svg_text("ax", px((LEFT + RIGHT) / 2.0), px(BOTTOM + 30.0)).attr("text-anchor", "middle");
    let drawing = el("svg")
        .attr("viewBox", format!("0 0 344 {:.0}", BOTTOM + 36.0))
        .attr("role", "img")
        .attr("aria-label", format!("{}: {description}", plot.label))
        .attr("data-plot", &plot.id)
        .child(svg_text("tt", "16".to_owned(), "13".to_owned()).child(&plot.label))
        .child(latest_point.map(latest_share))
        .children(
            [(1.0, "100 %"), (0.1, "10 %"), (0.01, "1 %"), (1e-3, "0.1 %"), (1e-4, "0.01 %")].map(y_tick),
        )
        .children(x_ticks)
        .child(x_title.child(x_axis_label))
        .child(path("ln soft", path_data(&plot.expected)))
        .child(theory_label)
        .child(path("ln", path_data(measured)))
        .child(latest_dot);
    el("div").class("chart").child(drawing)
}
