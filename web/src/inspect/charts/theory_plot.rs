//! Plots a measured curve next to the curve that theory predicts, with shares on a logarithmic y axis.

use netsplit_lab::Plot;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::stage::chart::{Axes, Labels, Scale, TICK_FONT, log_ticks};
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{Align, Color, Rect, bold, point, rect};

use super::window::{PLOT_LEFT, PLOT_RIGHT};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::shapes::shape_group;

/// The plot area, in a drawing that is 344 units wide.
const AREA: Rect = rect(PLOT_LEFT, 26.0, PLOT_RIGHT - PLOT_LEFT, 120.0);
/// The y axis runs from 1 at the top down to this share.
const MIN_SHARE: f64 = 1e-4;

/// Renders `plot`. Each of its points is a value on the x axis and a share from 0 to 1.
pub(super) fn theory_plot(plot: &Plot) -> El {
    let percent = |share: f64| format!("{} %", format::number(100.0 * share));
    let max_x = plot.expected.last().map_or(1.0, |(x, _)| *x).max(1e-9);
    let axes = Axes::new(AREA, Scale::linear(0.0, max_x), Scale::linear(MIN_SHARE, 1.0).logarithmic());
    let mut drawing = Drawing::default();
    drawing.text(point(16.0, 9.0), Align::Left, bold(12.0), Color::INK, &plot.label);
    axes.draw_grid(&mut drawing, &log_ticks(MIN_SHARE, 1.0), &percent);
    for x in (0..=4).map(|quarter| max_x * f64::from(quarter) / 4.0) {
        axes.draw_x_label(&mut drawing, x, Align::Center, &format::number(x));
    }
    axes.draw_x_title(&mut drawing, &plot.x_label);

    let mut labels = Labels::new(AREA, Color::SURFACE);
    for (samples, color) in [(&plot.expected, Color::FAINT), (&plot.measured, Color::INK)] {
        // A logarithmic axis cannot show a share of zero.
        let visible = samples.iter().copied().filter(|(_, share)| *share >= MIN_SHARE).collect();
        labels.avoid(&axes.draw_curve(&mut drawing, &[visible], color.stroke(1.5)));
    }
    // The theory's name goes beside its line, from a third of the way along.
    let places: Vec<_> = plot.expected[plot.expected.len() / 3..].iter().map(|it| axes.point(*it)).collect();
    labels.draw(&mut drawing, &places, (TICK_FONT, Color::MUTED), &plot.theory, true);

    let mut description = raw_message("label-no-values").to_owned();
    if let Some(&(x, share)) = plot.measured.last() {
        description = format!("{}, {} {}", percent(share), format::number(x), plot.x_label);
        drawing.text(point(328.0, 9.0), Align::Right, bold(12.0), Color::INK, &percent(share));
        drawing.dots((share >= MIN_SHARE).then(|| axes.point((x, share))).as_slice(), 4.0, Color::INK.into());
    }
    let svg = el("svg")
        .attr("viewBox", format!("0 0 344 {:.0}", AREA.bottom() + 36.0))
        .attr("role", "img")
        .attr("aria-label", format!("{}: {description}", plot.label))
        .attr("data-plot", &plot.id)
        .child(shape_group(drawing.shapes()));
    el("div").class("chart").child(svg)
}
