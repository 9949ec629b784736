//! The story's time line: as wide as it takes to watch, thicker where it is slower, with its moments. And those moments on the
//! time line of the workbench.

use std::rc::Rc;

use netsplit_lab::story::Stretch;
use netsplit_lab::text::say;
use yew::prelude::*;

use super::super::dom::{El, el, fragment};
use super::super::timeline::{Axis, drag, path, px, rect, slider, text, wide};
use super::known;
use crate::app::{Msg, Refs};
use crate::model::format;
use crate::model::guide::Guide;
use crate::model::run::{Run, TimeDeed};
use crate::model::ui::Ui;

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
            self.0 = x + wide(words) + 10.0;
        }
        fits
    }
}

/// The line.
pub fn line(run: &Run, ui: &Ui, refs: &Refs, on: &Callback<Msg>) -> El {
    let Some((session, guide)) = known(run) else {
        return el("div").class("line-area sline").at(&refs.lanes);
    };
    let whole = if ui.lanes.0 > 10.0 { ui.lanes.0 } else { 1200.0 };
    let narrow = whole < 600.0;
    let x = |at: u64| EDGE + (whole - 2.0 * EDGE) * guide.share(at);
    let (now, begins) = (session.now(), guide.begins());
    let slowest = guide.plan.stretches().iter().map(|part| part.speed).fold(f64::MAX, f64::min);
    let mut reasons = Row(0.0);
    let part = |part: &Stretch| {
        let thick = match part.slow {
            false => THICK[0],
            true if part.speed > slowest * SLOWEST => THICK[1],
            true => THICK[2],
        };
        let (from, to) = (x(part.from.max(begins)), x(part.to));
        let bar = |class: &'static str, to: f64| {
            rect(class, from, MIDDLE - thick / 2.0, (to - from - 1.5).max(0.5), px(thick)).set("rx", "2")
        };
        let here = (part.from..part.to).contains(&now);
        let room = to - from > wide(&part.why);
        let said = (room && !narrow && reasons.takes(from, &part.why)).then(|| {
            text(if here { "ax on" } else { "ax" }, px(from), "14".to_owned()).with(part.why.clone())
        });
        fragment()
            .with(bar("spart", to))
            .with((now > part.from).then(|| bar("spart on", x(now.min(part.to)))))
            .with(said)
    };
    let parts: Vec<El> = guide.plan.stretches().iter().filter(|part| part.to > begins).map(part).collect();
    let mut labels = Row(0.0);
    let moment = |(number, (index, at)): (usize, (usize, u64))| {
        let (label, x) = (run.scenario.moments.get(index).map_or("", |moment| moment.label.as_str()), x(at));
        let class = if at <= now { "smark on" } else { "smark" };
        let left = (x - wide(label) / 2.0).clamp(0.0, (whole - wide(label)).max(0.0));
        let said = (!narrow && labels.takes(left, label)).then(|| {
            let place = |y: &str| text("ax", px(left), y.to_owned());
            fragment().with(place("66").with(label.to_owned())).with(place("82").with(format::instant(at)))
        });
        el("g")
            .class(class)
            .with(el("title").with(format!("{label}, {}", format::instant(at))))
            .with(el("circle").set("cx", px(x)).set("cy", px(MIDDLE)).set("r", "9"))
            .with(text("", px(x), px(MIDDLE + 4.0)).with((number + 1).to_string()))
            .with(said)
    };
    let height = if narrow { HEIGHT.1 } else { HEIGHT.0 };
    let drawing = slider(run, on, session.duration())
        .set("viewBox", format!("0 0 {whole:.0} {height:.0}"))
        .set("preserveAspectRatio", "none")
        .each(parts)
        .each(guide.moments().enumerate().map(moment));
    let plan = guide.plan.clone();
    let seconds = plan.watched(begins, u64::MAX);
    // A press on a moment leads to where it is told, just before it happens.
    let marks: Vec<(f64, u64)> = guide.moments().map(|(_, at)| guide.share(at)).zip(guide.stops()).collect();
    let reach = MARK / (whole - 2.0 * EDGE);
    let to = Rc::new(move |share: f64| {
        let mark = marks.iter().find(|(mark, _)| (share - mark).abs() < reach);
        mark.map_or_else(|| plan.after(begins, share * seconds), |(_, stop)| *stop)
    });
    let (down, moved) = drag(refs, on, (EDGE, EDGE), to);
    let up = {
        let on = on.clone();
        Callback::from(move |_: PointerEvent| on.emit(TimeDeed::Hold(false).into()))
    };
    el("div")
        .class("line-area sline")
        .at(&refs.lanes)
        .set("data-css", format!("--lanes-h:{height}px"))
        .on_pointer(down, moved, up)
        .with(drawing)
        .with(el("div").class("head").at(&refs.head).set("aria-hidden", true))
}

/// The moments on the ruler of the workbench's time line.
pub(in crate::view) fn marks(run: &Run, axis: &Axis) -> El {
    let Some((session, guide)) = known(run) else { return fragment() };
    let now = session.now();
    let mark = |(number, (index, at)): (usize, (usize, u64))| {
        let label = run.scenario.moments.get(index).map_or("", |moment| moment.label.as_str());
        let name = say(
            "story-moment-at",
            &[
                ("number", (number + 1).to_string()),
                ("what", label.to_owned()),
                ("time", format::instant(at)),
            ],
        );
        let x = axis.x(at);
        el("g")
            .class(if at <= now { "smark on" } else { "smark" })
            .with(el("title").with(name))
            .with(path("", format!("M{:.1} 1.500h11v7l-5.500 5-5.500-5z", x - 5.5)))
            .with(text("", px(x), "9.5".to_owned()).with((number + 1).to_string()))
    };
    fragment().each(guide.moments().enumerate().map(mark))
}

/// Where the playhead stands on the story's line (px), of a line so wide.
pub fn head(guide: &Guide, now: u64, width: f64) -> f64 {
    EDGE + (width - 2.0 * EDGE) * guide.share(now)
}
