//! The side panel with the selected event's causal chain and logical clocks.

use netsplit_lab::causes::Step;
use netsplit_lab::text;
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::model::{CauseGroup, Diagram, DiagramMsg, group_repeated_causes};
use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::{decorative_svg, icon, message_glyph};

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

/// Why the selected event happened.
pub fn causes_panel(run: &Run, diagram: &Diagram, dispatch: &Callback<Msg>) -> El {
    let Some((past, step)) = diagram.causal_past.as_ref().zip(diagram.selected_step()) else {
        return fragment()
            .child(el("p").class("empty").child(plain("why-none")))
            .child(key(diagram))
            .child(files(dispatch));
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
            Some(kind) => message_glyph(&kind.role, &kind.shape),
            None => icon(if step.kind == "fault" { "i-bolt" } else { "i-message" }, "i16"),
        };
        el("li").key(step.event.to_string()).child(
            el("button")
                .attr("aria-current", if step.event == past.event { "true" } else { "false" })
                .emit_on_click(dispatch, DiagramMsg::SelectEvent(step.event))
                .child(el("i").child((at + 1).to_string()))
                .child(mark)
                .child(
                    el("span")
                        .child(el("b").child(step.name.clone()))
                        .child(" ")
                        .child(step.sentence.clone()),
                )
                .child(el("time").child(format::time(step.time))),
        )
    };
    // What comes again and again is told once; the rest is there on demand.
    let round = |CauseGroup { start: at, len: long, repeats: times }| {
        let steps = |from: usize, to: usize| (from..to).map(|at| row((at, &past.chain[at])));
        let again = || {
            let (steps_, count) = (counted("count-steps", long as u64), times.to_string());
            let words = text::say("causes-again", &[("steps", steps_), ("times", count)]);
            let rest = el("ol").children(steps(at + long, at + long * (times + 1)));
            let key = format!("again {}", past.chain[at].event);
            el("li").key(key).child(el("details").child(el("summary").child(words)).child(rest))
        };
        fragment().children(steps(at, at + long)).child((times > 0).then(again))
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
            .child(el("dt").child(plain("why-lamport")))
            .child(el("dd").child(clock.lamport.to_string()))
            .child(el("dt").child(plain("why-vector")))
            .child(el("dd").child(vector.join(", ")))
            .child(el("dt").child(plain("why-own")))
            .child(el("dd").child(own_clock(diagram, step)))
            .child(had(diagram, step))
    });
    let args = [("who", step.name.clone()), ("what", step.sentence.clone())];
    let act = |label: &'static str, msg: DiagramMsg| {
        el("button").class("btn sm").emit_on_click(dispatch, msg).child(plain(label))
    };
    el("div")
        .class("because")
        .child(el("h3").attr("aria-live", "polite").child(say("why-event", &args).trim_end().to_owned()))
        .child(el("p").child(about))
        .child((past.older > 0).then(|| act("why-older", DiagramMsg::LoadOlderCauses)))
        .child(
            el("ol")
                .class("causes")
                .attr("aria-label", plain("why-causes"))
                .children(group_repeated_causes(&past.chain).into_iter().map(round)),
        )
        .child(
            el("div")
                .class("row")
                .child(act("why-here", DiagramMsg::GoToSelected))
                .child(act("why-all", DiagramMsg::ClearSelection)),
        )
        .child(clock)
        .child(el("p").class("small").child(plain("why-clocks")))
        .child(key(diagram))
        .child(files(dispatch))
}

/// What the node's own wall clock showed, between the readings of its lane.
fn own_clock(diagram: &Diagram, step: &Step) -> String {
    let lane = diagram.data.lanes.iter().find(|lane| lane.node == step.node);
    let readings = lane.map_or(&[][..], |lane| &lane.clock);
    let after = readings.partition_point(|(at, _)| *at <= step.time);
    match (after.checked_sub(1).and_then(|at| readings.get(at)), readings.get(after)) {
        (Some((a, own_a)), Some((b, own_b))) if b > a => {
            let share = (step.time - a) as f64 / (b - a) as f64;
            format::time((*own_a as f64 + (*own_b as f64 - *own_a as f64) * share) as u64)
        }
        (Some((at, own)), None) if *at == step.time => format::time(*own),
        _ => plain("why-unknown").to_owned(),
    }
}

/// What the node had for a time when that happened.
fn had(diagram: &Diagram, step: &Step) -> Option<El> {
    let lane = diagram.data.lanes.iter().find(|lane| lane.node == step.node)?;
    let spans = lane.spans.iter().filter(|span| (span.from..=span.to).contains(&step.time));
    let words: Vec<&str> = spans.map(|span| span.label.as_str()).collect();
    let row = || {
        let name = el("dt").child(text::say("lasting-had", &[]));
        fragment().child(name).child(el("dd").class("had").child(words.join(", ")))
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
        let drawing = decorative_svg("0 0 24 14", format!("on-{form}")).child(el("path").attr("d", d));
        el("li").child(drawing).child(text::say(&format!("lasting-{form}"), &[]))
    };
    let name = text::say("lasting-key", &[]);
    let list =
        || el("ul").class("lasting").attr("aria-label", name).children(forms.iter().map(|form| row(form)));
    (!forms.is_empty()).then(list)
}

fn files(dispatch: &Callback<Msg>) -> El {
    let file = |(id, name): (&'static str, &'static str)| {
        el("button")
            .class("btn sm")
            .attr("data-save", id)
            .emit_on_click(dispatch, DiagramMsg::Export(id))
            .child(plain(name))
    };
    el("div")
        .class("files")
        .attr("role", "group")
        .attr("aria-label", plain("button-save"))
        .child(el("h4").child(plain("button-save")))
        .children(FILES.map(file))
}
