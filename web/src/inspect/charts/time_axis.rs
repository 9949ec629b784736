//! Draws the two strips that all charts share: the fault names above them, and the time axis below.
//!
//! Lengths are in SVG units, and a strip is 344 units wide. The CSS calls a fault's shading a "wash".

use netsplit_lab::i18n::text::translate;

use super::window::{FaultSpan, PLOT_RIGHT, TimeWindow};
use crate::session::run::model::Run;
use crate::ui::util::{format, scale};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{px, rect, svg_text};

/// The estimated width of a character in a fault's name.
const CHAR_WIDTH: f64 = 6.0;

/// Draws a labeled bar for each span of faults, under a note about the warm-up if that is in the window.
pub fn fault_strip(run: &Run, window: &TimeWindow) -> El {
    let mut previous_label_end = f64::MIN;
    let labeled_bar = |FaultSpan { left, right, fault_count, first_fault }: FaultSpan| {
        let mut name = first_fault.name();
        if fault_count > 1 {
            name = format!("{name} +{}", fault_count - 1);
        }
        let label_width = name.chars().count() as f64 * CHAR_WIDTH;
        let label_x = left.min(PLOT_RIGHT - label_width);
        let label_fits = label_x > previous_label_end;
        if label_fits {
            previous_label_end = label_x + label_width + 6.0;
        }
        let bar = el("rect")
            .class("washbar")
            .attr("x", px(left))
            .attr("y", "12")
            .attr("width", px((right - left).max(2.0)))
            .attr("height", "4")
            .attr("rx", "1");
        fragment()
            .child(bar)
            .child(label_fits.then(|| svg_text("washlab", px(label_x), "8".to_owned()).child(name)))
    };
    let bars = window.fault_spans(&run.panels.faults).into_iter().map(labeled_bar);
    let drawing = el("svg").attr("viewBox", "0 0 344 16").attr("aria-hidden", true).children(bars);
    let warm_up_note = (window.warm_up > window.from).then(|| {
        let text = translate("charts-warm-up", &[("time", format::time(window.warm_up))]);
        el("div").class("subhead").child(el("span").child(text))
    });
    el("div").class("chart").child(warm_up_note).child(drawing)
}

/// Draws the tick labels, and a flag with the time of the playhead and of the readout, which is the time
/// that the user is pointing at.
pub fn time_axis(window: &TimeWindow) -> El {
    let flag_positions = [window.x(window.now), window.readout_x()];
    let avoids_flags =
        |tick: &u64| flag_positions.iter().all(|flag_x| (window.x(*tick) - flag_x).abs() > 30.0);
    let tick_label = |tick: u64| {
        svg_text("ax", px(window.x(tick)), "12".to_owned())
            .attr("text-anchor", "middle")
            .child(format::time_tick(tick))
    };
    let flag = |class: &'static str, time: u64| {
        let x = window.x(time);
        // The flag is centered on its time, but stops short of the right edge.
        let background = rect("back", (x - 24.0).min(293.0), 0.0, 48.0, px(17.0)).attr("rx", "4");
        let label = svg_text("", px(x.min(317.0)), px(12.5)).attr("text-anchor", "middle");
        el("g").class(class).child(background).child(label.child(format::short_time(time, 2)))
    };
    let ticks = scale::time_ticks(window.from, window.to, 5);
    let drawing = el("svg")
        .attr("viewBox", "0 0 344 20")
        .attr("aria-hidden", true)
        .children(ticks.into_iter().filter(avoids_flags).map(tick_label))
        .child(flag("flag", window.now))
        .child(window.readout_time.map(|time| flag("flag read", time)));
    el("div").class("chart axis").child(drawing)
}
