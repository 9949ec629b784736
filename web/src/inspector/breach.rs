//! An invariant that was broken: what happened, the nodes whose states contradict it, and what these states are.

use netsplit_lab::text::{plain, say};
use netsplit_lab::{Grade, text};
use yew::prelude::*;

use super::{row, title};
use crate::app::Msg;
use crate::model::run::Run;
use crate::model::scene::StageDeed;
use crate::model::sheets::SheetDeed;
use crate::model::tool::Hit;
use crate::model::{format, summary};
use crate::view::dom::{El, el};
use crate::view::icons::icon;

/// Why it is one.
pub fn breach(run: &Run, on: &Callback<Msg>, index: usize) -> El {
    let Some(session) = run.session.as_ref() else { return el("p") };
    let Some(found) = session.breach(index) else {
        return el("p").class("empty").with(plain("breach-none"));
    };
    let node = |name: &String| {
        let node = run.frame.nodes.iter().find(|node| node.name == *name)?;
        let go = el("button").class("link").sends(on, StageDeed::Hit(Some(Hit::Node(name.clone()))));
        let facts = session.inspect(node.id).facts;
        let words: Vec<String> =
            facts.into_iter().take(3).map(|(label, value)| format!("{label} {value}")).collect();
        let state = if words.is_empty() { node.name_in_words.clone() } else { words.join(", ") };
        Some(row(go.with(name), format!("{}. {state}", node.state).trim_start_matches(". ").to_owned()))
    };
    let here = run.panels.now == found.time;
    // As the verdict under the stage has it.
    let (tone, mark) = summary::look(found.grade, true);
    let grade = match found.grade {
        Grade::AssumptionBroken => {
            let all: Vec<String> = found.assuming.iter().copied().map(text::condition).collect();
            Some(say("breach-excused", &[("what", all.join(", "))]))
        }
        Grade::NeverPromised => Some(say(summary::graded(Grade::NeverPromised), &[])),
        _ => None,
    };
    let jump = el("button").class("btn line sm").sends(on, SheetDeed::Breach(index, found.time));
    let args = [("number", (index + 1).to_string()), ("all", run.panels.breaches.len().to_string())];
    let of = say("label-of", &args);
    let head = el("section")
        .class("why")
        .with(title(plain("breach-title"), of))
        .with(
            el("p").class("strong").with(icon(mark, &format!("i16 {}", tone.class()))).with(&found.sentence),
        )
        .with(row(plain("breach-invariant"), format::sentence_case(&text::invariant(found.invariant))))
        .with(grade.map(|words| row(plain("label-verdict"), words)))
        .with(row(plain("label-at"), format::exact(found.time)))
        .with(row(plain("label-event"), format::count(found.event)))
        .with(
            el("div")
                .class("acts")
                .with(jump.with(say("button-jump", &[("time", format::exact(found.time))]))),
        );
    let when = if here { plain("breach-then") } else { plain("breach-now") };
    let states = el("section").class("states").with(title(plain("breach-states"), when.to_owned()));
    el("div").class("ins").with(head).with(states.each(found.nodes.iter().filter_map(node)))
}
