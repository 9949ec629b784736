//! An invariant that was broken: what happened, the nodes whose states contradict it, and what these states are.

use netsplit_lab::text::{plain, say};
use netsplit_lab::{Grade, text};
use yew::prelude::*;

use super::view::{property_row, section_title};
use crate::app::msg::Msg;
use crate::faults::tool::Hit;
use crate::run::model::Run;
use crate::sheets::model::SheetMsg;
use crate::stage::model::StageMsg;
use crate::util::format;
use crate::verdict::model::{grade_label_id, grade_style};
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// Why it is one.
pub fn view(run: &Run, dispatch: &Callback<Msg>, index: usize) -> El {
    let Some(session) = run.session.as_ref() else { return el("p") };
    let Some(found) = session.breach(index) else {
        return el("p").class("empty").child(plain("breach-none"));
    };
    let node = |name: &String| {
        let node = run.frame.nodes.iter().find(|node| node.name == *name)?;
        let go = el("button")
            .class("link")
            .emit_on_click(dispatch, StageMsg::Click(Some(Hit::Node(name.clone()))));
        let facts = session.inspect_node(node.id).facts;
        let words: Vec<String> =
            facts.into_iter().take(3).map(|(label, value)| format!("{label} {value}")).collect();
        let state = if words.is_empty() { node.name_in_words.clone() } else { words.join(", ") };
        Some(property_row(
            go.child(name),
            format!("{}. {state}", node.state).trim_start_matches(". ").to_owned(),
        ))
    };
    let here = run.panels.now == found.time;
    // As the verdict under the stage has it.
    let (tone, mark) = grade_style(found.grade, true);
    let grade = match found.grade {
        Grade::AssumptionBroken => {
            let all: Vec<String> = found.assuming.iter().copied().map(text::condition).collect();
            Some(say("breach-excused", &[("what", all.join(", "))]))
        }
        Grade::NeverPromised => Some(say(grade_label_id(Grade::NeverPromised), &[])),
        _ => None,
    };
    let jump = el("button")
        .class("btn line sm")
        .emit_on_click(dispatch, SheetMsg::GoToBreach { index, time: found.time });
    let args = [("number", (index + 1).to_string()), ("all", run.panels.breaches.len().to_string())];
    let of = say("label-of", &args);
    let head = el("section")
        .class("why")
        .child(section_title(plain("breach-title"), of))
        .child(
            el("p")
                .class("strong")
                .child(icon(mark, &format!("i16 {}", tone.css_class())))
                .child(&found.sentence),
        )
        .child(property_row(
            plain("breach-invariant"),
            format::sentence_case(&text::invariant(found.invariant)),
        ))
        .child(grade.map(|words| property_row(plain("label-verdict"), words)))
        .child(property_row(plain("label-at"), format::precise_time(found.time)))
        .child(property_row(plain("label-event"), format::count(found.event)))
        .child(
            el("div")
                .class("acts")
                .child(jump.child(say("button-jump", &[("time", format::precise_time(found.time))]))),
        );
    let when = if here { plain("breach-then") } else { plain("breach-now") };
    let states = el("section").class("states").child(section_title(plain("breach-states"), when.to_owned()));
    el("div").class("ins").child(head).child(states.children(found.nodes.iter().filter_map(node)))
}
