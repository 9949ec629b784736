//! A lesson: its step at the left of the stage, and what is to happen where the verdict is otherwise.

use netsplit_lab::breakpoints;
use netsplit_lab::lesson::{Answer, Solution};
use netsplit_lab::text::say;
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::icons::icon;
use super::term::worded;
use crate::app::{Msg, Refs};
use crate::model::breaks::condition;
use crate::model::face::Face;
use crate::model::format;
use crate::model::lesson::{Deed, Play};
use crate::model::run::{Run, TimeDeed};
use crate::model::ui::Ui;

/// What a step says later, by id: hints, what an answer overlooks, and what to remember.
pub const HINTS: &str = "lesson-hints";
/// See [`HINTS`].
pub const TOLD: &str = "lesson-told";
/// See [`HINTS`].
pub const TAKEAWAY: &str = "lesson-takeaway";

/// The step that is played, with what it lets one set up.
pub fn panel(run: &Run, ui: &Ui, play: &Play, settings: Option<El>, refs: &Refs, on: &Callback<Msg>) -> El {
    let (step, count) = (play.here(), play.lesson.steps.len());
    let part = |at: usize| el("i").class(if at == play.step { "now" } else { "on" });
    let parts = (0..count).map(|at| if at > play.step { el("i") } else { part(at) });
    let args = [("step", (play.step + 1).to_string()), ("of", count.to_string())];
    let topic = if play.lesson.topic.is_empty() { &play.file.title } else { &play.lesson.topic };
    let head = el("header")
        .with(icon(if play.lesson.after.is_some() { "i-flag" } else { "i-book" }, ""))
        .with(el("span").class("grow").with(topic))
        .with((count > 1).then(|| el("span").class("parts").set("aria-hidden", true).each(parts)))
        .with((count > 1).then(|| el("b").with(say("lesson-place", &args))));
    let goal = play.goal().map(|goal| {
        let words = el("p").with(el("small").with(say("lesson-goal", &[]))).with(el("b").with(&goal.text));
        el("div").class("goal").with(icon("i-flag", "")).with(words)
    });
    let title = if step.title.is_empty() { &play.file.title } else { &step.title };
    let hint = |hint: &String| el("li").with(hint);
    let hints = el("ul")
        .class("hints")
        .set("id", HINTS)
        .set("role", "status")
        .each(step.hints.iter().take(play.hints).map(hint));
    let done = play.done();
    let keep = (done && !step.takeaway.is_empty()).then(|| {
        el("p")
            .class("keep")
            .set("id", TAKEAWAY)
            .set("role", "status")
            .with(icon("i-ok", "c-ok"))
            .with(el("b").with(&step.takeaway))
    });
    let body = el("div")
        .class("scroll")
        .set("tabindex", "0")
        .with(goal)
        .with(aim(play, refs, on))
        .with(el("h2").set("tabindex", "-1").with(title))
        .each(step.text.split("\n\n").map(|words| el("p").with(worded(words))))
        .with(settings)
        .with(question(play, on))
        .with(trouble(run, play))
        .with((play.hints > 0).then_some(hints))
        .with(keep);
    fragment().with(head).with(body).with(foot(run, ui, play, on))
}

/// What is asked, with what an answer overlooks once that can be seen.
fn question(play: &Play, on: &Callback<Msg>) -> Option<El> {
    let question = play.here().question.as_ref()?;
    let answer = |(at, answer): (usize, &Answer)| {
        let chosen = play.chosen == Some(at);
        let on = on.clone();
        let input = el("input")
            .set("type", "radio")
            .set("name", format!("answer-{}", play.step))
            .checked(chosen)
            .flag("disabled", play.kept)
            .on_change(Callback::from(move |_| on.emit(Deed::Choose(at).into())));
        el("label").class(if chosen { "on" } else { "" }).with(input).with(el("span").with(&answer.text))
    };
    let told = play.told.and_then(|at| question.answers.get(at)).map(|answer| {
        let (sign, colour, id) =
            if answer.right { ("i-ok", "c-ok", "lesson-right") } else { ("i-eye", "", "lesson-overlooks") };
        let why = el("span").with(el("b").with(say(id, &[]))).with(" ").with(worded(&answer.why));
        el("p").class("why").set("id", TOLD).set("role", "status").with(icon(sign, colour)).with(why)
    });
    let seen = play.told.is_some() && play.asks();
    let note = if seen { "lesson-again" } else { "lesson-free" };
    let fields = el("fieldset")
        .with(el("legend").with(&question.text))
        .each(question.answers.iter().enumerate().map(answer))
        .with(told)
        .with(play.asks().then(|| el("p").class("muted").with(say(note, &[]))));
    Some(fields)
}

/// Why the step stays open, where something went another way.
fn trouble(run: &Run, play: &Play) -> Option<El> {
    let over = run.session.as_ref().is_some_and(|session| session.finished());
    let over = (over && !play.happened()).then(|| say("lesson-over", &[]));
    let words = play.objection.clone().or(over)?;
    Some(
        el("p").class("why").set("role", "alert").with(icon("i-warn", "c-warn")).with(el("span").with(words)),
    )
}

/// The way on, and back.
fn foot(run: &Run, ui: &Ui, play: &Play, on: &Callback<Msg>) -> El {
    let button =
        |class: &'static str, id: &str, msg: Msg| el("button").class(class).sends(on, msg).with(say(id, &[]));
    let playing = run.session.as_ref().is_some_and(|session| session.playback.playing);
    let again = || button("btn line", "lesson-restart", Deed::Go(play.step).into());
    let watches = play.goal().is_some_and(|goal| goal.solution == Solution::default());
    let stuck = trouble(run, play).is_some();
    let (side, main) = match () {
        () if stuck => (None, Some(button("btn solid", "lesson-restart", Deed::Go(play.step).into()))),
        () if play.asks() => {
            let id = if watches && !play.happened() { "lesson-keep-run" } else { "lesson-keep" };
            let keep = button("btn solid", id, Deed::Keep.into());
            (None, Some(keep.flag("disabled", play.chosen.is_none())))
        }
        () if !play.done() => {
            let id = if playing { "lesson-pause" } else { "lesson-run" };
            // Where something is to be broken first, the run is not the next thing to do.
            let breaks = play.goal().is_some_and(|goal| !goal.solution.faults.is_empty());
            let class = if breaks && play.faults == 0 && !playing { "btn line" } else { "btn solid" };
            (Some(again()), Some(button(class, id, TimeDeed::Toggle.into())))
        }
        () if !play.last() => {
            (None, Some(button("btn solid", "lesson-next", Deed::Go(play.step + 1).into())))
        }
        () if ui.face == Face::Embed => (None, Some(again())),
        () => {
            let course = el("a").class("btn solid").set("href", "#course").with(say("lesson-course", &[]));
            (Some(button("btn line", "lesson-hand", Deed::Hand.into())), Some(course))
        }
    };
    let back = (play.step > 0).then(|| {
        let name = say("lesson-back", &[("step", play.step.to_string())]);
        let button = el("button").class("btn").sends(on, Deed::Go(play.step - 1));
        button.with(icon("i-left", "i16")).with(name)
    });
    el("footer").with(back).with(el("span").class("grow")).with(side).with(main)
}

/// What the run looks like once the goal is reached, for who wants to see it.
fn aim(play: &Play, refs: &Refs, on: &Callback<Msg>) -> Option<El> {
    play.goal().filter(|_| !play.happened())?;
    let open = play.picture.is_some();
    let fold = el("button")
        .set("aria-expanded", open)
        .sends(on, Deed::Picture)
        .with(icon("i-eye", "i16"))
        .with(say("lesson-picture", &[]))
        .with(icon(if open { "i-up" } else { "i-down" }, "i16"));
    let canvas = |at| el("canvas").at(at).set("aria-hidden", true);
    let picture = play.picture.as_deref().map(|frame| {
        // What is seen is said as well.
        let nodes = frame.nodes.iter().filter(|node| !node.client && node.status != "absent");
        let words: Vec<&str> = nodes.map(|node| node.name_in_words.as_str()).collect();
        let stage = el("div").class("small").set("role", "img").set("aria-label", words.join("; "));
        stage.with(canvas(&refs.aim)).with(canvas(&refs.aim_above))
    });
    Some(el("section").class("aims-at").with(fold).with(picture))
}

/// What is to happen, how far that is, and a hint.
pub fn tracker(run: &Run, play: &Play, on: &Callback<Msg>) -> El {
    let section = el("section").class("verdict tracker").set("aria-label", say("lesson-tracker", &[]));
    let Some(goal) = play.goal() else {
        let (sign, class, words) =
            if play.done() { ("i-ok", "c-ok", "lesson-done") } else { ("i-flag", "", "lesson-think") };
        return section.with(icon(sign, class)).with(el("b").with(say(words, &[])));
    };
    let state = match play.reached {
        Some(at) => say("lesson-reached", &[("time", format::instant(at))]),
        None => say("lesson-not-yet", &[]),
    };
    let title = el("b").set("role", "status").with(&goal.text).with(": ").with(state);
    let x = run.session.as_ref().map(|session| session.experiment());
    let slot = |(at, words): (usize, String)| {
        let held = play.reached.is_some() || play.held.get(at) == Some(&true);
        el("li").class(if held { "on" } else { "" }).with(held.then(|| icon("i-check", "i16"))).with(words)
    };
    // They would give the answer away.
    let slots: Vec<El> = x.filter(|_| !play.locked()).map_or_else(Vec::new, |x| {
        let legend = run.session.as_ref().map_or(&[][..], |session| &session.legend);
        let all = breakpoints::of_specs(x, &goal.when);
        all.iter().map(|point| condition(&point.at, x, legend)).enumerate().map(slot).collect()
    });
    let faults = goal.faults.map(|most| {
        let args = [("count", play.faults.to_string()), ("most", most.to_string())];
        el("li")
            .class(if play.faults > most as usize { "off" } else { "on" })
            .with(say("lesson-faults", &args))
    });
    let hints = play.here().hints.len();
    let hint = (play.reached.is_none() && !play.locked()).then(|| {
        let args = [("hint", (play.hints + 1).to_string()), ("of", hints.to_string())];
        match () {
            () if play.hints < hints => {
                Some(el("button").class("btn line").sends(on, Deed::Hint).with(say("lesson-hint", &args)))
            }
            () if goal.solution != Solution::default() => {
                Some(el("button").class("btn line").sends(on, Deed::Show).with(say("lesson-show", &[])))
            }
            () => None,
        }
    });
    section
        .with(icon(
            if play.reached.is_some() { "i-ok" } else { "i-flag" },
            if play.reached.is_some() { "c-ok" } else { "" },
        ))
        .with(title)
        .with(el("ul").class("slots").each(slots).with(faults))
        .with(hint.flatten())
}
