//! The story's time line: as wide as it takes to watch, thicker where it is slower, with its moments. And those moments on the
//! time line of the workbench.

use std::rc::Rc;

use netsplit_lab::story::Stretch;
use netsplit_lab::text::say;
use yew::prelude::*;

use super::lookahead::Lookahead;
use super::view::session_and_lookahead;
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::timeline::axis::Axis;
use crate::timeline::scrub::{scrub_handlers_with, time_slider};
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{estimate_text_width, path, px, rect, svg_text};

/// Space at its left and right (px).
const EDGE: f64 = 16.0;
/// Middle of the line, its height with words and without (px).
const MIDDLE: f64 = 36.0;
const HEIGHT: (f64, f64) = (92.0, 64.0);
/// How thick it is: on the way, slow, slowest (px).
const THICK: [f64; 3] = [4.0, 12.0, 20.0];
/// How far from its middle a moment's mark is pressed (px).
const MARK: f64 = 11.0;
/// What is so many times as fast as the slowest part counts as slowest.
const SLOWEST: f64 = 1.5;

/// Where words go that are not to touch: as long as there is room behind those before.
struct Row(f64);

impl Row {
    /// Whether words that begin here fit; then their place is taken.
    fn takes(&mut self, x: f64, words: &str) -> bool {
        let fits = !words.is_empty() && x >= self.0;
        if fits {
            self.0 = x + estimate_text_width(words) + 10.0;
        }
        fits
    }
}

/// The line.
pub fn story_timeline(run: &Run, ui: &Ui, refs: &Refs, dispatch: &Callback<Msg>) -> El {
    let Some((session, lookahead)) = session_and_lookahead(run) else {
        return el("div").class("line-area sline").node_ref(&refs.timeline);
    };
    let whole = if ui.timeline_size.0 > 10.0 { ui.timeline_size.0 } else { 1200.0 };
    let narrow = whole < 600.0;
    let x = |at: u64| EDGE + (whole - 2.0 * EDGE) * lookahead.progress_at(at);
    let (now, begins) = (session.now(), lookahead.start_time());
    let slowest = lookahead.plan.stretches().iter().map(|part| part.speed).fold(f64::MAX, f64::min);
    let mut reasons = Row(0.0);
    let part = |part: &Stretch| {
        let thick = match part.slow {
            false => THICK[0],
            true if part.speed > slowest * SLOWEST => THICK[1],
            true => THICK[2],
        };
        let (from, to) = (x(part.from.max(begins)), x(part.to));
        let bar = |class: &'static str, to: f64| {
            rect(class, from, MIDDLE - thick / 2.0, (to - from - 1.5).max(0.5), px(thick)).attr("rx", "2")
        };
        let here = (part.from..part.to).contains(&now);
        let fits = to - from > estimate_text_width(&part.why);
        let said = (fits && !narrow && reasons.takes(from, &part.why)).then(|| {
            svg_text(if here { "ax on" } else { "ax" }, px(from), "14".to_owned()).child(part.why.clone())
        });
        fragment()
            .child(bar("spart", to))
            .child((now > part.from).then(|| bar("spart on", x(now.min(part.to)))))
            .child(said)
    };
    let parts: Vec<El> =
        lookahead.plan.stretches().iter().filter(|part| part.to > begins).map(part).collect();
    let mut labels = Row(0.0);
    let moment = |(number, (index, at)): (usize, (usize, u64))| {
        let (label, x) = (run.scenario.moments.get(index).map_or("", |moment| moment.label.as_str()), x(at));
        let class = if at <= now { "smark on" } else { "smark" };
        let left =
            (x - estimate_text_width(label) / 2.0).clamp(0.0, (whole - estimate_text_width(label)).max(0.0));
        let said = (!narrow && labels.takes(left, label)).then(|| {
            let place = |y: &str| svg_text("ax", px(left), y.to_owned());
            fragment().child(place("66").child(label.to_owned())).child(place("82").child(format::time(at)))
        });
        el("g")
            .class(class)
            .child(el("title").child(format!("{label}, {}", format::time(at))))
            .child(el("circle").attr("cx", px(x)).attr("cy", px(MIDDLE)).attr("r", "9"))
            .child(svg_text("", px(x), px(MIDDLE + 4.0)).child((number + 1).to_string()))
            .child(said)
    };
    let height = if narrow { HEIGHT.1 } else { HEIGHT.0 };
    let drawing = time_slider(run, dispatch, session.duration())
        .attr("viewBox", format!("0 0 {whole:.0} {height:.0}"))
        .attr("preserveAspectRatio", "none")
        .children(parts)
        .children(lookahead.moments().enumerate().map(moment));
    let plan = lookahead.plan.clone();
    let seconds = plan.watched(begins, u64::MAX);
    // A press on a moment leads to where it is told, just before it happens.
    let marks: Vec<(f64, u64)> =
        lookahead.moments().map(|(_, at)| lookahead.progress_at(at)).zip(lookahead.seek_targets()).collect();
    let reach = MARK / (whole - 2.0 * EDGE);
    let to = Rc::new(move |share: f64| {
        let mark = marks.iter().find(|(mark, _)| (share - mark).abs() < reach);
        mark.map_or_else(|| plan.after(begins, share * seconds), |(_, stop)| *stop)
    });
    let (down, moved) = scrub_handlers_with(refs, dispatch, (EDGE, EDGE), to);
    let up = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: PointerEvent| dispatch.emit(PlaybackMsg::SetScrubbing(false).into()))
    };
    el("div")
        .class("line-area sline")
        .node_ref(&refs.timeline)
        .attr("data-css", format!("--lanes-h:{height}px"))
        .on_pointer(down, moved, up)
        .child(drawing)
        .child(el("div").class("head").node_ref(&refs.playhead).attr("aria-hidden", true))
}

/// The moments on the ruler of the workbench's time line.
pub fn moment_markers(run: &Run, axis: &Axis) -> El {
    let Some((session, lookahead)) = session_and_lookahead(run) else { return fragment() };
    let now = session.now();
    let mark = |(number, (index, at)): (usize, (usize, u64))| {
        let label = run.scenario.moments.get(index).map_or("", |moment| moment.label.as_str());
        let name = say(
            "story-moment-at",
            &[("number", (number + 1).to_string()), ("what", label.to_owned()), ("time", format::time(at))],
        );
        let x = axis.x(at);
        el("g")
            .class(if at <= now { "smark on" } else { "smark" })
            .child(el("title").child(name))
            .child(path("", format!("M{:.1} 1.500h11v7l-5.500 5-5.500-5z", x - 5.5)))
            .child(svg_text("", px(x), "9.5".to_owned()).child((number + 1).to_string()))
    };
    fragment().children(lookahead.moments().enumerate().map(mark))
}

/// Where the playhead stands on the story's line (px), of a line so wide.
pub fn playhead_x(lookahead: &Lookahead, now: u64, width: f64) -> f64 {
    EDGE + (width - 2.0 * EDGE) * lookahead.progress_at(now)
}
