//! Two measures against each other, beside what theory says of them.

use netsplit_lab::Plot;
use netsplit_lab::text::plain;

use super::dom::{El, el, fragment};
use super::timeline::{path, px, text};
use crate::model::{format, math};

/// Left and right edge of the plot in a box 344 wide, its upper and its lower edge.
const PLOT: (f64, f64, f64, f64) = (48.0, 326.0, 26.0, 146.0);
/// Shares from 1 down to this are drawn.
const LEAST: f64 = 1e-4;

/// A plot with shares on a logarithmic axis.
pub(super) fn plot(plot: &Plot) -> El {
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
        let label = text("ax", "42".to_owned(), px(at + 3.5)).set("text-anchor", "end").with(words);
        fragment().with(path("gridl", format!("M{left} {at}H{right}"))).with(label)
    };
    let foots = (0..=4).map(|part| {
        let along = end * f64::from(part) / 4.0;
        let label = text("ax", px(x(along)), px(foot + 14.0)).set("text-anchor", "middle");
        label.with(format::short(along))
    });
    let now = plot.run.last().copied();
    let words = now.map_or_else(
        || plain("label-no-values").to_owned(),
        |(along, share)| {
            format!("{} %, {} {}", format::short(100.0 * share), format::short(along), plot.along)
        },
    );
    let dot = now.filter(|(_, share)| *share >= LEAST).map(|(along, share)| {
        el("circle").class("readdot").set("cx", px(x(along))).set("cy", px(y(share))).set("r", "4")
    });
    // The theory is named above its line.
    let named = plot.expected.get(plot.expected.len() / 3).map(|(along, share)| {
        text("lnlab soft", px(x(*along) + 6.0), px(y(*share) - 4.0)).with(&plot.theory)
    });
    let value = |(_, share): (f64, f64)| {
        let number = el("tspan").set("fill", "var(--ink)").set("font-weight", "600");
        let number = number.with(format!("{} %", format::short(100.0 * share)));
        text("tv", "328".to_owned(), "13".to_owned()).set("text-anchor", "end").with(number)
    };
    let middle = text("ax", px((left + right) / 2.0), px(foot + 30.0)).set("text-anchor", "middle");
    let drawing = el("svg")
        .set("viewBox", format!("0 0 344 {:.0}", foot + 36.0))
        .set("role", "img")
        .set("aria-label", format!("{}: {words}", plot.label))
        .set("data-plot", &plot.id)
        .with(text("tt", "16".to_owned(), "13".to_owned()).with(&plot.label))
        .with(now.map(value))
        .each([(1.0, "100 %"), (0.1, "10 %"), (0.01, "1 %"), (1e-3, "0.1 %"), (1e-4, "0.01 %")].map(tick))
        .each(foots)
        .with(middle.with(&plot.along))
        .with(path("ln soft", line(&plot.expected)))
        .with(named)
        .with(path("ln", line(&plot.run)))
        .with(dot);
    el("div").class("chart").with(drawing)
}
