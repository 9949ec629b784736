//! A lesson: its step at the left of the stage, and what is to happen where the verdict is otherwise.

use netsplit_lab::breakpoints;
use netsplit_lab::lesson::{Answer, Solution};
use netsplit_lab::text::say;
use yew::prelude::*;

use super::model::{ActiveLesson, LessonMsg};
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::breakpoints::model::describe_goal_condition;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::shell::mode::Mode;
use crate::shell::model::Ui;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::terms::link_first_term;

/// What a step says later, by id: hints, what an answer overlooks, and what to remember.
pub const HINTS_ID: &str = "lesson-hints";
/// See [`HINTS_ID`].
pub const FEEDBACK_ID: &str = "lesson-told";
/// See [`HINTS_ID`].
pub const TAKEAWAY_ID: &str = "lesson-takeaway";

/// The step that is played, with what it lets one set up.
pub fn lesson_panel(
    run: &Run,
    ui: &Ui,
    active_lesson: &ActiveLesson,
    settings: Option<El>,
    refs: &Refs,
    dispatch: &Callback<Msg>,
) -> El {
    let (step, count) = (active_lesson.step(), active_lesson.lesson.steps.len());
    let part = |at: usize| el("i").class(if at == active_lesson.step_index { "now" } else { "on" });
    let parts = (0..count).map(|at| if at > active_lesson.step_index { el("i") } else { part(at) });
    let args = [("step", (active_lesson.step_index + 1).to_string()), ("of", count.to_string())];
    let topic = if active_lesson.lesson.topic.is_empty() {
        &active_lesson.document.title
    } else {
        &active_lesson.lesson.topic
    };
    let head = el("header")
        .child(icon(if active_lesson.lesson.after.is_some() { "i-flag" } else { "i-book" }, ""))
        .child(el("span").class("grow").child(topic))
        .child((count > 1).then(|| el("span").class("parts").attr("aria-hidden", true).children(parts)))
        .child((count > 1).then(|| el("b").child(say("lesson-place", &args))));
    let goal = active_lesson.goal().map(|goal| {
        let words =
            el("p").child(el("small").child(say("lesson-goal", &[]))).child(el("b").child(&goal.text));
        el("div").class("goal").child(icon("i-flag", "")).child(words)
    });
    let title = if step.title.is_empty() { &active_lesson.document.title } else { &step.title };
    let hint = |hint: &String| el("li").child(hint);
    let hints = el("ul")
        .class("hints")
        .attr("id", HINTS_ID)
        .attr("role", "status")
        .children(step.hints.iter().take(active_lesson.hints_shown).map(hint));
    let done = active_lesson.is_step_complete();
    let keep = (done && !step.takeaway.is_empty()).then(|| {
        el("p")
            .class("keep")
            .attr("id", TAKEAWAY_ID)
            .attr("role", "status")
            .child(icon("i-ok", "c-ok"))
            .child(el("b").child(&step.takeaway))
    });
    let body = el("div")
        .class("scroll")
        .attr("tabindex", "0")
        .child(goal)
        .child(goal_preview(active_lesson, refs, dispatch))
        .child(el("h2").attr("tabindex", "-1").child(title))
        .children(step.text.split("\n\n").map(|words| el("p").child(link_first_term(words))))
        .child(settings)
        .child(question(active_lesson, dispatch))
        .child(trouble(run, active_lesson))
        .child((active_lesson.hints_shown > 0).then_some(hints))
        .child(keep);
    fragment().child(head).child(body).child(foot(run, ui, active_lesson, dispatch))
}

/// What is asked, with what an answer overlooks once that can be seen.
fn question(active_lesson: &ActiveLesson, dispatch: &Callback<Msg>) -> Option<El> {
    let question = active_lesson.step().question.as_ref()?;
    let answer = |(at, answer): (usize, &Answer)| {
        let chosen = active_lesson.selected_answer == Some(at);
        let dispatch = dispatch.clone();
        let input = el("input")
            .attr("type", "radio")
            .attr("name", format!("answer-{}", active_lesson.step_index))
            .checked(chosen)
            .bool_attr("disabled", active_lesson.answer_submitted)
            .on_change(Callback::from(move |_| dispatch.emit(LessonMsg::SelectAnswer(at).into())));
        el("label").class(if chosen { "on" } else { "" }).child(input).child(el("span").child(&answer.text))
    };
    let feedback = active_lesson.explained_answer.and_then(|at| question.answers.get(at)).map(|answer| {
        let (sign, color, id) =
            if answer.right { ("i-ok", "c-ok", "lesson-right") } else { ("i-eye", "", "lesson-overlooks") };
        let why =
            el("span").child(el("b").child(say(id, &[]))).child(" ").child(link_first_term(&answer.why));
        el("p")
            .class("why")
            .attr("id", FEEDBACK_ID)
            .attr("role", "status")
            .child(icon(sign, color))
            .child(why)
    });
    let seen = active_lesson.explained_answer.is_some() && active_lesson.awaits_answer();
    let note = if seen { "lesson-again" } else { "lesson-free" };
    let fields = el("fieldset")
        .child(el("legend").child(&question.text))
        .children(question.answers.iter().enumerate().map(answer))
        .child(feedback)
        .child(active_lesson.awaits_answer().then(|| el("p").class("muted").child(say(note, &[]))));
    Some(fields)
}

/// Why the step stays open, where something went another way.
fn trouble(run: &Run, active_lesson: &ActiveLesson) -> Option<El> {
    let over = run.session.as_ref().is_some_and(|session| session.finished());
    let over = (over && !active_lesson.goal_satisfied()).then(|| say("lesson-over", &[]));
    let words = active_lesson.rejection_reason.clone().or(over)?;
    Some(
        el("p")
            .class("why")
            .attr("role", "alert")
            .child(icon("i-warn", "c-warn"))
            .child(el("span").child(words)),
    )
}

/// The way on, and back.
fn foot(run: &Run, ui: &Ui, active_lesson: &ActiveLesson, dispatch: &Callback<Msg>) -> El {
    let button = |class: &'static str, id: &str, msg: Msg| {
        el("button").class(class).emit_on_click(dispatch, msg).child(say(id, &[]))
    };
    let playing = run.session.as_ref().is_some_and(|session| session.playback.playing);
    let again = || button("btn line", "lesson-restart", LessonMsg::GoToStep(active_lesson.step_index).into());
    let watches = active_lesson.goal().is_some_and(|goal| goal.solution == Solution::default());
    let stuck = trouble(run, active_lesson).is_some();
    let (side, main) = match () {
        () if stuck => (
            None,
            Some(button("btn solid", "lesson-restart", LessonMsg::GoToStep(active_lesson.step_index).into())),
        ),
        () if active_lesson.awaits_answer() => {
            let id =
                if watches && !active_lesson.goal_satisfied() { "lesson-keep-run" } else { "lesson-keep" };
            let keep = button("btn solid", id, LessonMsg::SubmitAnswer.into());
            (None, Some(keep.bool_attr("disabled", active_lesson.selected_answer.is_none())))
        }
        () if !active_lesson.is_step_complete() => {
            let id = if playing { "lesson-pause" } else { "lesson-run" };
            // Where something is to be broken first, the run is not the next thing to do.
            let breaks = active_lesson.goal().is_some_and(|goal| !goal.solution.faults.is_empty());
            let class =
                if breaks && active_lesson.fault_count == 0 && !playing { "btn line" } else { "btn solid" };
            (Some(again()), Some(button(class, id, PlaybackMsg::TogglePlay.into())))
        }
        () if !active_lesson.is_last_step() => (
            None,
            Some(button(
                "btn solid",
                "lesson-next",
                LessonMsg::GoToStep(active_lesson.step_index + 1).into(),
            )),
        ),
        () if ui.mode == Mode::Embed => (None, Some(again())),
        () => {
            let course_link =
                el("a").class("btn solid").attr("href", "#course").child(say("lesson-course", &[]));
            (Some(button("btn line", "lesson-hand", LessonMsg::CopyLink.into())), Some(course_link))
        }
    };
    let back = (active_lesson.step_index > 0).then(|| {
        let name = say("lesson-back", &[("step", active_lesson.step_index.to_string())]);
        let button = el("button")
            .class("btn")
            .emit_on_click(dispatch, LessonMsg::GoToStep(active_lesson.step_index - 1));
        button.child(icon("i-left", "i16")).child(name)
    });
    el("footer").child(back).child(el("span").class("grow")).child(side).child(main)
}

/// What the run looks like once the goal is reached, for who wants to see it.
fn goal_preview(active_lesson: &ActiveLesson, refs: &Refs, dispatch: &Callback<Msg>) -> Option<El> {
    active_lesson.goal().filter(|_| !active_lesson.goal_satisfied())?;
    let open = active_lesson.goal_preview.is_some();
    let fold = el("button")
        .attr("aria-expanded", open)
        .emit_on_click(dispatch, LessonMsg::TogglePreview)
        .child(icon("i-eye", "i16"))
        .child(say("lesson-picture", &[]))
        .child(icon(if open { "i-up" } else { "i-down" }, "i16"));
    let canvas = |at| el("canvas").node_ref(at).attr("aria-hidden", true);
    let preview = active_lesson.goal_preview.as_deref().map(|frame| {
        // What is seen is said as well.
        let nodes = frame.nodes.iter().filter(|node| !node.client && node.status != "absent");
        let words: Vec<&str> = nodes.map(|node| node.name_in_words.as_str()).collect();
        let stage = el("div").class("small").attr("role", "img").attr("aria-label", words.join("; "));
        stage.child(canvas(&refs.preview_lower)).child(canvas(&refs.preview_upper))
    });
    Some(el("section").class("aims-at").child(fold).child(preview))
}

/// What is to happen, how far that is, and a hint.
pub fn goal_tracker(run: &Run, active_lesson: &ActiveLesson, dispatch: &Callback<Msg>) -> El {
    let section = el("section").class("verdict tracker").attr("aria-label", say("lesson-tracker", &[]));
    let Some(goal) = active_lesson.goal() else {
        let (sign, class, words) = if active_lesson.is_step_complete() {
            ("i-ok", "c-ok", "lesson-done")
        } else {
            ("i-flag", "", "lesson-think")
        };
        return section.child(icon(sign, class)).child(el("b").child(say(words, &[])));
    };
    let state = match active_lesson.goal_reached_at {
        Some(at) => say("lesson-reached", &[("time", format::time(at))]),
        None => say("lesson-not-yet", &[]),
    };
    let title = el("b").attr("role", "status").child(&goal.text).child(": ").child(state);
    let x = run.session.as_ref().map(|session| session.experiment());
    let slot = |(at, words): (usize, String)| {
        let held =
            active_lesson.goal_reached_at.is_some() || active_lesson.conditions_met.get(at) == Some(&true);
        el("li").class(if held { "on" } else { "" }).child(held.then(|| icon("i-check", "i16"))).child(words)
    };
    // They would give the answer away.
    let slots: Vec<El> = x.filter(|_| !active_lesson.blocks_playback()).map_or_else(Vec::new, |x| {
        let legend = run.session.as_ref().map_or(&[][..], |session| &session.legend);
        let all = breakpoints::of_specs(x, &goal.when);
        all.iter().map(|point| describe_goal_condition(&point.at, x, legend)).enumerate().map(slot).collect()
    });
    let faults = goal.faults.map(|most| {
        let args = [("count", active_lesson.fault_count.to_string()), ("most", most.to_string())];
        el("li")
            .class(if active_lesson.fault_count > most as usize { "off" } else { "on" })
            .child(say("lesson-faults", &args))
    });
    let hints = active_lesson.step().hints.len();
    let hint = (active_lesson.goal_reached_at.is_none() && !active_lesson.blocks_playback()).then(|| {
        let args = [("hint", (active_lesson.hints_shown + 1).to_string()), ("of", hints.to_string())];
        match () {
            () if active_lesson.hints_shown < hints => Some(
                el("button")
                    .class("btn line")
                    .emit_on_click(dispatch, LessonMsg::ShowHint)
                    .child(say("lesson-hint", &args)),
            ),
            () if goal.solution != Solution::default() => Some(
                el("button")
                    .class("btn line")
                    .emit_on_click(dispatch, LessonMsg::ShowSolution)
                    .child(say("lesson-show", &[])),
            ),
            () => None,
        }
    });
    section
        .child(icon(
            if active_lesson.goal_reached_at.is_some() { "i-ok" } else { "i-flag" },
            if active_lesson.goal_reached_at.is_some() { "c-ok" } else { "" },
        ))
        .child(title)
        .child(el("ul").class("slots").children(slots).child(faults))
        .child(hint.flatten())
}
