//! Two measures against each other, beside what theory says of them.

use netsplit_lab::Plot;
use netsplit_lab::text::plain;

use crate::util::{format, math};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{path, px, svg_text};

/// Left and right edge of the plot in a box 344 wide, its upper and its lower edge.
const PLOT: (f64, f64, f64, f64) = (48.0, 326.0, 26.0, 146.0);
/// Shares from 1 down to this are drawn.
const LEAST: f64 = 1e-4;

/// A plot with shares on a logarithmic axis.
pub(super) fn theory_plot(plot: &Plot) -> El {
    let (left, right, top, foot) = PLOT;
    let end = plot.expected.last().map_or(1.0, |(along, _)| *along).max(1e-9);
    let x = |along: f64| left + (right - left) * (along / end).min(1.0);
    let y = |share: f64| top + (foot - top) * math::log10(share.clamp(LEAST, 1.0)) / math::log10(LEAST);
    let line = |points: &[(f64, f64)]| {
        let mut d = String::new();
        // Nobody is left: that is no share of a logarithmic axis.
        for (along, share) in points.iter().filter(|(_, share)| *share >= LEAST) {
            d.push_str(&format!("{}{:.1} {:.1}", if d.is_empty() { 'M' } else { 'L' }, x(*along), y(*share)));
        }
        d
    };
    let tick = |(share, words): (f64, &'static str)| {
        let at = y(share).round() + 0.5;
        let label = svg_text("ax", "42".to_owned(), px(at + 3.5)).attr("text-anchor", "end").child(words);
        fragment().child(path("gridl", format!("M{left} {at}H{right}"))).child(label)
    };
    let foots = (0..=4).map(|part| {
        let along = end * f64::from(part) / 4.0;
        let label = svg_text("ax", px(x(along)), px(foot + 14.0)).attr("text-anchor", "middle");
        label.child(format::number(along))
    });
    let now = plot.run.last().copied();
    let words = now.map_or_else(
        || plain("label-no-values").to_owned(),
        |(along, share)| {
            format!("{} %, {} {}", format::number(100.0 * share), format::number(along), plot.along)
        },
    );
    let dot = now.filter(|(_, share)| *share >= LEAST).map(|(along, share)| {
        el("circle").class("readdot").attr("cx", px(x(along))).attr("cy", px(y(share))).attr("r", "4")
    });
    // The theory is named above its line.
    let named = plot.expected.get(plot.expected.len() / 3).map(|(along, share)| {
        svg_text("lnlab soft", px(x(*along) + 6.0), px(y(*share) - 4.0)).child(&plot.theory)
    });
    let value = |(_, share): (f64, f64)| {
        let number = el("tspan").attr("fill", "var(--ink)").attr("font-weight", "600");
        let number = number.child(format!("{} %", format::number(100.0 * share)));
        svg_text("tv", "328".to_owned(), "13".to_owned()).attr("text-anchor", "end").child(number)
    };
    let middle = svg_text("ax", px((left + right) / 2.0), px(foot + 30.0)).attr("text-anchor", "middle");
    let drawing = el("svg")
        .attr("viewBox", format!("0 0 344 {:.0}", foot + 36.0))
        .attr("role", "img")
        .attr("aria-label", format!("{}: {words}", plot.label))
        .attr("data-plot", &plot.id)
        .child(svg_text("tt", "16".to_owned(), "13".to_owned()).child(&plot.label))
        .child(now.map(value))
        .children([(1.0, "100 %"), (0.1, "10 %"), (0.01, "1 %"), (1e-3, "0.1 %"), (1e-4, "0.01 %")].map(tick))
        .children(foots)
        .child(middle.child(&plot.along))
        .child(path("ln soft", line(&plot.expected)))
        .child(named)
        .child(path("ln", line(&plot.run)))
        .child(dot);
    el("div").class("chart").child(drawing)
}
