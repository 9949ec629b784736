//! Marks the breakpoints and a story's moments on the timeline.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::breakpoints::StopCondition;

use super::axis::Axis;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{path, px, svg_text};
use crate::workbench::breakpoints::view::describe;

/// Draws a numbered flag for each time breakpoint, and for any other breakpoint where it last stopped the run.
/// Each flag's line extends down to `bottom`.
pub fn breakpoint_markers(run: &Run, axis: &Axis, bottom: f64) -> El {
    let marker = |index: usize, time: u64, class: &'static str| {
        let x = axis.x(time);
        let number = (index + 1).to_string();
        let description = run.breakpoints.list.get(index).map(|breakpoint| describe(run, &breakpoint.at));
        let args = [
            ("number", number.clone()),
            ("what", description.unwrap_or_default()),
            ("time", format::time(time)),
        ];
        el("g")
            .class(class)
            .child(el("title").child(translate("breaks-one-at", &args)))
            .child(path("brkl", format!("M{x:.1} 17V{bottom:.0}")))
            .child(path("brkb", format!("M{:.1} 3h13v8l-6.500 6-6.500-6z", x - 6.5)))
            .child(svg_text("brkn", px(x), "12".to_owned()).child(number))
    };
    let mut markers = fragment();
    // The latest stop needs its own flag, unless it was at a time breakpoint, which already has one.
    let mut unmarked_hit = run.breakpoints.hit;
    for (index, breakpoint) in run.breakpoints.list.iter().enumerate() {
        if let StopCondition::At(time) = breakpoint.at {
            markers =
                markers.child(marker(index, time, if breakpoint.is_enabled { "brk" } else { "brk off" }));
            unmarked_hit = unmarked_hit.filter(|hit| hit.index != index);
        }
    }
    markers.child(unmarked_hit.map(|hit| marker(hit.index, hit.time, "brk")))
}

/// Draws a numbered marker for each moment on the ruler of the workbench's timeline.
pub fn moment_markers(run: &Run, axis: &Axis) -> El {
    let Some(session) = &run.session else { return fragment() };
    let Some(lookahead) = &session.lookahead else { return fragment() };
    let now = session.now();
    let marker = |(index, time): (usize, u64)| {
        let label = run.scenario.moments.get(index).map_or("", |moment| moment.label.as_str());
        let tooltip = translate(
            "story-moment-at",
            &[("number", (index + 1).to_string()), ("what", label.to_owned()), ("time", format::time(time))],
        );
        let x = axis.x(time);
        el("g")
            .class(if time <= now { "smark on" } else { "smark" })
            .child(el("title").child(tooltip))
            .child(path("", format!("M{:.1} 1.500h11v7l-5.500 5-5.500-5z", x - 5.5)))
            .child(svg_text("", px(x), "9.5".to_owned()).child((index + 1).to_string()))
    };
    fragment().children(lookahead.moments().map(marker))
}
