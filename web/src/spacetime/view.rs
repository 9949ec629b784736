//! The space-time diagram over the stage, and in the right panel why the selected event happened.

use netsplit_lab::causes::Step;
use netsplit_lab::text;
use netsplit_lab::text::{counted, plain, say};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::icons::{glyph, icon, picture};
use crate::app::{Msg, Refs};
use crate::model::format;
use crate::model::run::Run;
use crate::model::spacetime::{Deed, Diagram, LEFT, RIGHT, Round, rounds};

/// Kinds of file, and the ids of their names.
const FILES: [(&str, &str); 8] = [
    ("svg", "save-diagram-svg"),
    ("png", "save-diagram-png"),
    ("stage-svg", "save-stage-svg"),
    ("stage-png", "save-stage-png"),
    ("jsonl", "save-trace"),
    ("shiviz", "save-shiviz-log"),
    ("csv", "save-charts"),
    ("prometheus", "save-numbers"),
];

/// The diagram.
pub fn diagram(diagram: &Diagram, refs: &Refs, on: &Callback<Msg>) -> El {
    let tool = |id: &str, label: &'static str, deed: Deed| {
        let button =
            el("button").class("btn sq sm").set("aria-label", plain(label)).set("title", plain(label));
        button.sends(on, deed).with(icon(id, "i16"))
    };
    let (down, moved, up) = pointer(diagram, refs, on);
    let events = diagram.data.events.len() as u64;
    let args = [("events", events.to_string()), ("time", format::instant(diagram.from))];
    el("div")
        .class("spacetime")
        .set("role", "application")
        .set("tabindex", "0")
        .set("aria-label", say("spacetime-name", &args))
        .set("data-shown", events)
        .set("data-lasting", diagram.data.lanes.iter().map(|lane| lane.spans.len() as u64).sum::<u64>())
        .maybe("data-event", diagram.selected())
        .on_key(keys(on))
        .on_pointer(down, moved, up)
        .with(el("canvas").at(&refs.diagram).set("aria-hidden", true))
        .with(el("div").class("now").at(&refs.now).set("aria-hidden", true))
        .with(
            el("div")
                .class("look")
                .set("role", "group")
                .set("aria-label", plain("spacetime-view"))
                .with(tool("i-left", "spacetime-earlier", Deed::Pan(-0.5)))
                .with(tool("i-minus", "spacetime-more", Deed::Zoom(false, 0.5)))
                .with(tool("i-plus", "spacetime-less", Deed::Zoom(true, 0.5)))
                .with(tool("i-right", "spacetime-later", Deed::Pan(0.5))),
        )
        .with(diagram.data.cut.then(|| el("p").class("slow").with(plain("spacetime-cut"))))
}

fn keys(on: &Callback<Msg>) -> Callback<KeyboardEvent> {
    let on = on.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let deed = match event.key().as_str() {
            "ArrowLeft" if event.shift_key() => Deed::Pan(-0.25),
            "ArrowRight" if event.shift_key() => Deed::Pan(0.25),
            "ArrowLeft" => Deed::Along(false),
            "ArrowRight" => Deed::Along(true),
            "ArrowUp" => Deed::Across(false),
            "ArrowDown" => Deed::Across(true),
            "+" | "=" => Deed::Zoom(true, 0.5),
            "-" => Deed::Zoom(false, 0.5),
            "Enter" => Deed::Go,
            "Escape" => Deed::Drop,
            _ => return,
        };
        // The buttons on it have keys of their own.
        let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
        if target.is_some_and(|target| target.tag_name() == "BUTTON") && event.key() == "Enter" {
            return;
        }
        event.prevent_default();
        on.emit(deed.into());
    })
}

type Heard = Callback<PointerEvent>;

/// A press that moves drags the picture; one that does not selects.
fn pointer(diagram: &Diagram, refs: &Refs, on: &Callback<Msg>) -> (Heard, Heard, Heard) {
    let canvas = refs.diagram.clone();
    let place = move |event: &PointerEvent| {
        let rect = canvas.cast::<Element>().map(|canvas| canvas.get_bounding_client_rect())?;
        let at = (f64::from(event.client_x()) - rect.left(), f64::from(event.client_y()) - rect.top());
        Some((at, rect.width().max(1.0)))
    };
    let (held, fingers) = (diagram.held.clone(), diagram.fingers.clone());
    let down = {
        let (held, place, fingers) = (held.clone(), place.clone(), fingers.clone());
        Callback::from(move |event: PointerEvent| {
            let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
            let Some(target) = target.filter(|target| target.tag_name() == "CANVAS") else { return };
            if event.button() == 0 {
                let _ = target.set_pointer_capture(event.pointer_id());
                let at = place(&event);
                held.set(at.map(|((x, y), _)| (x, y, false)));
                let mut fingers = fingers.borrow_mut();
                fingers.retain(|(id, _)| *id != event.pointer_id());
                fingers.extend(at.map(|((x, _), _)| (event.pointer_id(), x)));
                if fingers.len() > 1 {
                    // Two fingers neither select nor drag.
                    held.set(None);
                }
            }
        })
    };
    let moved = {
        let (on, held, place, fingers) = (on.clone(), held.clone(), place.clone(), fingers.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some(((x, _), width)) = place(&event)
                && let Some((deed, moved)) = pinched(&mut fingers.borrow_mut(), event.pointer_id(), x, width)
            {
                on.emit(deed.into());
                on.emit(moved.into());
                return;
            }
            let (Some((from, y, dragged)), Some(((x, _), width))) = (held.get(), place(&event)) else {
                return;
            };
            if dragged || (x - from).abs() > 4.0 {
                held.set(Some((x, y, true)));
                on.emit(Deed::Pan((from - x) / width).into());
            }
        })
    };
    let on = on.clone();
    let up = Callback::from(move |event: PointerEvent| {
        fingers.borrow_mut().retain(|(id, _)| *id != event.pointer_id());
        if let (Some((_, _, false)), Some(((x, y), _))) = (held.take(), place(&event)) {
            on.emit(Deed::Click(x, y).into());
        }
    });
    (down, moved, up)
}

/// One of two fingers moved to a place: how the picture grows around their middle, and goes with it.
fn pinched(fingers: &mut [(i32, f64)], id: i32, x: f64, width: f64) -> Option<(Deed, Deed)> {
    let [a, b] = fingers else { return None };
    let before = (a.1, b.1);
    match id {
        known if known == a.0 => a.1 = x,
        known if known == b.0 => b.1 = x,
        _ => return None,
    }
    let apart = |(a, b): (f64, f64)| (a - b).abs().max(24.0);
    let middle = |(a, b): (f64, f64)| (a + b) / 2.0;
    let now = (a.1, b.1);
    let grown = Deed::Scale(apart(now) / apart(before), Diagram::share(middle(before), width));
    Some((grown, Deed::Pan((middle(before) - middle(now)) / (width - LEFT - RIGHT).max(1.0))))
}

/// Why the selected event happened.
pub fn why(run: &Run, diagram: &Diagram, on: &Callback<Msg>) -> El {
    let Some((past, step)) = diagram.past.as_ref().zip(diagram.step()) else {
        return fragment()
            .with(el("p").class("empty").with(plain("why-none")))
            .with(key(diagram))
            .with(files(on));
    };
    let others = past.of - past.events.len();
    let about = say(
        "why-past",
        &[
            ("number", past.events.len().to_string()),
            ("events", past.of.to_string()),
            ("others", others.to_string()),
        ],
    );
    let row = |(at, step): (usize, &Step)| {
        let kind = step.message.and_then(|kind| run.session.as_ref()?.legend.get(usize::from(kind)).cloned());
        let mark = match &kind {
            Some(kind) => glyph(&kind.role, &kind.shape),
            None => icon(if step.kind == "fault" { "i-bolt" } else { "i-message" }, "i16"),
        };
        el("li").key(step.event.to_string()).with(
            el("button")
                .set("aria-current", if step.event == past.event { "true" } else { "false" })
                .sends(on, Deed::Pick(step.event))
                .with(el("i").with((at + 1).to_string()))
                .with(mark)
                .with(el("span").with(el("b").with(step.name.clone())).with(" ").with(step.sentence.clone()))
                .with(el("time").with(format::instant(step.time))),
        )
    };
    // What comes again and again is told once; the rest is there on demand.
    let round = |(at, long, times): Round| {
        let steps = |from: usize, to: usize| (from..to).map(|at| row((at, &past.chain[at])));
        let again = || {
            let (steps_, count) = (counted("count-steps", long as u64), times.to_string());
            let words = text::say("causes-again", &[("steps", steps_), ("times", count)]);
            let rest = el("ol").each(steps(at + long, at + long * (times + 1)));
            let key = format!("again {}", past.chain[at].event);
            el("li").key(key).with(el("details").with(el("summary").with(words)).with(rest))
        };
        fragment().each(steps(at, at + long)).with((times > 0).then(again))
    };
    let clock = diagram.data.logical(past.event).map(|clock| {
        let name = |node: u32| {
            let lane = diagram.data.lanes.iter().find(|lane| lane.node == node);
            lane.map_or(plain("why-faults"), |lane| lane.name.as_str())
        };
        let vector: Vec<String> =
            clock.vector.iter().map(|(node, count)| format!("{} {count}", name(*node))).collect();
        el("dl")
            .class("clocks")
            .with(el("dt").with(plain("why-lamport")))
            .with(el("dd").with(clock.lamport.to_string()))
            .with(el("dt").with(plain("why-vector")))
            .with(el("dd").with(vector.join(", ")))
            .with(el("dt").with(plain("why-own")))
            .with(el("dd").with(own_clock(diagram, step)))
            .with(had(diagram, step))
    });
    let args = [("who", step.name.clone()), ("what", step.sentence.clone())];
    let act =
        |label: &'static str, deed: Deed| el("button").class("btn sm").sends(on, deed).with(plain(label));
    el("div")
        .class("because")
        .with(el("h3").set("aria-live", "polite").with(say("why-event", &args).trim_end().to_owned()))
        .with(el("p").with(about))
        .with((past.older > 0).then(|| act("why-older", Deed::Older)))
        .with(
            el("ol")
                .class("causes")
                .set("aria-label", plain("why-causes"))
                .each(rounds(&past.chain).into_iter().map(round)),
        )
        .with(el("div").class("row").with(act("why-here", Deed::Go)).with(act("why-all", Deed::Drop)))
        .with(clock)
        .with(el("p").class("small").with(plain("why-clocks")))
        .with(key(diagram))
        .with(files(on))
}

/// What the node's own wall clock showed, between the readings of its lane.
fn own_clock(diagram: &Diagram, step: &Step) -> String {
    let lane = diagram.data.lanes.iter().find(|lane| lane.node == step.node);
    let readings = lane.map_or(&[][..], |lane| &lane.clock);
    let after = readings.partition_point(|(at, _)| *at <= step.time);
    match (after.checked_sub(1).and_then(|at| readings.get(at)), readings.get(after)) {
        (Some((a, own_a)), Some((b, own_b))) if b > a => {
            let share = (step.time - a) as f64 / (b - a) as f64;
            format::instant((*own_a as f64 + (*own_b as f64 - *own_a as f64) * share) as u64)
        }
        (Some((at, own)), None) if *at == step.time => format::instant(*own),
        _ => plain("why-unknown").to_owned(),
    }
}

/// What the node had for a time when that happened.
fn had(diagram: &Diagram, step: &Step) -> Option<El> {
    let lane = diagram.data.lanes.iter().find(|lane| lane.node == step.node)?;
    let spans = lane.spans.iter().filter(|span| (span.from..=span.to).contains(&step.time));
    let words: Vec<&str> = spans.map(|span| span.label.as_str()).collect();
    let row = || {
        let name = el("dt").with(text::say("lasting-had", &[]));
        fragment().with(name).with(el("dd").class("had").with(words.join(", ")))
    };
    (!words.is_empty()).then(row)
}

/// What stands on the lines, where anything does.
fn key(diagram: &Diagram) -> Option<El> {
    let lanes = &diagram.data.lanes;
    let drawn = |form: &&str| match *form {
        "clock" => lanes.iter().any(|lane| !lane.readings.is_empty()),
        form => lanes.iter().flat_map(|lane| &lane.spans).any(|span| span.form == form),
    };
    let forms: Vec<&str> = ["lease", "lock", "wait", "clock"].into_iter().filter(drawn).collect();
    let row = |form: &str| {
        let d = match form {
            "lease" => "M1 2H23V12H1Z",
            "lock" => "M1 7H23",
            "wait" => "M1 2H23V12H1ZM7 2 1 8M13 2 3 12M19 2 9 12M23 4 15 12",
            _ => "M1 3v8M23 3v8M1 7H8M14 7H23M8 7a3 3 0 1 0 6 0a3 3 0 1 0-6 0",
        };
        let drawing = picture("0 0 24 14", format!("on-{form}")).with(el("path").set("d", d));
        el("li").with(drawing).with(text::say(&format!("lasting-{form}"), &[]))
    };
    let name = text::say("lasting-key", &[]);
    let list = || el("ul").class("lasting").set("aria-label", name).each(forms.iter().map(|form| row(form)));
    (!forms.is_empty()).then(list)
}

fn files(on: &Callback<Msg>) -> El {
    let file = |(id, name): (&'static str, &'static str)| {
        el("button").class("btn sm").set("data-save", id).sends(on, Deed::Save(id)).with(plain(name))
    };
    el("div")
        .class("files")
        .set("role", "group")
        .set("aria-label", plain("button-save"))
        .with(el("h4").with(plain("button-save")))
        .each(FILES.map(file))
}
