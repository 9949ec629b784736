//! The lesson panel to the left of the stage, or below it on a phone.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::teach::lesson::{Answer, opening_step};
use yew::prelude::*;

use super::fault_hint::{fault_hint, is_hint_in_panel};
use super::footer::footer;
use super::model::LessonMsg;
use super::result::result_card;
use super::tracker::{are_conditions_in_panel, condition_items, unmet_conditions};
use crate::play::verdict::notices::operator_notices;
use crate::session::context::ui::Ui;
use crate::session::course::model::ActiveLesson;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::run::model::Run;
use crate::ui::browser;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::terms::link_first_term;
use crate::workbench::stage::surfaces::Refs;

/// The DOM id of the hints. This and the next two elements are scrolled into view when they appear.
pub const HINTS_ID: &str = "lesson-hints";
/// The DOM id of the feedback on an answer.
pub const FEEDBACK_ID: &str = "lesson-told";
/// The DOM id of the takeaway of a completed step.
pub const TAKEAWAY_ID: &str = "lesson-takeaway";
/// Matches a window whose lesson panel has room for a step's text, question and feedback together.
const TALL_PANEL_QUERY: &str = "(min-width:1180px) and (min-height:760px)";

/// Renders the current step. `settings` holds the controls for any settings that the learner has to change.
pub fn lesson_panel(
    run: &Run,
    ui: &Ui,
    active: &ActiveLesson,
    settings: Option<El>,
    refs: &Refs,
    dispatch: &Callback<Intent>,
) -> El {
    let step = active.step();
    let hint_item = |hint: &String| el("li").announced().child(hint);
    let hints = el("ul")
        .class("hints")
        .attr("id", HINTS_ID)
        .children(step.hints.iter().take(active.hints_shown).map(hint_item));
    let is_complete = active.is_step_complete();
    let takeaway = (is_complete && !step.takeaway.is_empty()).then(|| {
        el("p")
            .class("keep")
            .attr("id", TAKEAWAY_ID)
            .announced()
            .child(icon("i-ok", "c-ok"))
            .child(el("b").child(&step.takeaway))
    });
    // The goal and the means to reach it would give the answer away.
    let has_task = !active.blocks_playback() && !active.goal_satisfied();
    let goal = has_task.then(|| fragment().child(stuck_notice(run, active)).child(goal_card(active)));
    let aids = has_task.then(|| {
        fragment()
            .child(settings)
            .child(
                are_conditions_in_panel(ui)
                    .then(|| el("ul").class("slots").children(condition_items(run, active))),
            )
            .child((active.hints_shown > 0).then_some(hints))
            .child(goal_preview(active, refs, dispatch))
    });
    let body = el("div")
        .class("scroll")
        .attr("tabindex", "0")
        .child(browser::is_phone().then(|| jump_notice(run, active)).flatten())
        .child(step_text(ui, active))
        .child(question_form(active, dispatch))
        .child(goal)
        .child(is_hint_in_panel(ui).then(|| fault_hint(run, ui, active)).flatten())
        .child(aids)
        .child(takeaway)
        .child(browser::is_phone().then(|| operator_notices(run, ui, dispatch)));
    let body = result_card(active, ui.mode, dispatch).unwrap_or(body);
    fragment().child(body).child(footer(run, ui, active, dispatch))
}

/// Renders the step's title and text. If space is short, the text folds away once the learner has moved on,
/// so that the goal and the feedback are visible without scrolling.
fn step_text(ui: &Ui, active: &ActiveLesson) -> El {
    let step = active.step();
    // The run's bar has the lesson's title already, so that is the last choice.
    let titles = [&step.title, &active.lesson.topic];
    let title = titles.into_iter().find(|title| !title.is_empty()).unwrap_or(&active.document.title);
    let heading = el("h2").attr("tabindex", "-1").child(title);
    let paragraphs = step.text.split("\n\n").map(|text| el("p").child(link_first_term(text)));
    let has_moved_on =
        active.answer_submitted || active.explained_answer.is_some() || active.goal_reached_at.is_some();
    if has_moved_on && (ui.mode == Mode::Embed || !browser::media_matches(TALL_PANEL_QUERY)) {
        let summary = el("summary").child(heading).child(icon("i-down", "i16"));
        el("details").class("reading").child(summary).children(paragraphs)
    } else {
        el("div").class("reading").child(heading).children(paragraphs)
    }
}

/// Says that the stage does not continue from where it was: the step has opened a new run, or gone back to its evidence.
pub fn jump_notice(run: &Run, active: &ActiveLesson) -> Option<El> {
    let start = active.step_start.as_ref()?.view.cursor.map_or(0, |cursor| cursor.time.0);
    let opens_run =
        active.step_index > 0 && opening_step(&active.lesson, active.step_index) == active.step_index;
    let (id, time) = match active.goal_reached_at.and(active.step().evidence_time()) {
        Some(time) if time.0 == run.panels.now => ("lesson-rewound", time.0),
        Some(_) => return None,
        None => ("lesson-new-run", opens_run.then_some(start)?),
    };
    let text = translate(id, &[("time", format::time(time))]);
    active
        .result
        .is_none()
        .then(|| el("p").class("lesson-jump").announced().child(icon("i-undo", "i16")).child(text))
}

fn goal_card(active: &ActiveLesson) -> Option<El> {
    let label = el("small").child(translate("lesson-goal", &[]));
    let text = el("p").announced().child(label).child(el("b").child(&active.goal()?.text));
    Some(el("div").class("goal").child(icon("i-flag", "")).child(text))
}

/// Renders the step's question and, once an answer has been graded, its explanation.
fn question_form(active: &ActiveLesson, dispatch: &Callback<Intent>) -> Option<El> {
    let question = active.step().question.as_ref()?;
    let answer_option = |(index, answer): (usize, &Answer)| {
        let is_selected = active.selected_answer == Some(index);
        let dispatch = dispatch.clone();
        let input = el("input")
            .attr("type", "radio")
            .attr("name", format!("answer-{}", active.step_index))
            .checked(is_selected)
            .bool_attr("disabled", active.answer_submitted)
            .on_change(Callback::from(move |_| dispatch.emit(LessonMsg::SelectAnswer(index).into())));
        el("label")
            .key(index.to_string())
            .class(if is_selected { "on" } else { "" })
            .child(input)
            .child(el("span").child(&answer.text))
    };
    let feedback = active.explained_answer.and_then(|index| question.answers.get(index)).map(|answer| {
        let (icon_id, icon_class, heading_id) =
            if answer.right { ("i-ok", "c-ok", "lesson-right") } else { ("i-eye", "", "lesson-overlooks") };
        let explanation = el("span")
            .child(el("b").child(translate(heading_id, &[])))
            .child(" ")
            .child(link_first_term(&answer.why));
        el("p")
            .class("why")
            .attr("id", FEEDBACK_ID)
            .announced()
            .child(icon(icon_id, icon_class))
            .child(explanation)
    });
    let is_retry = active.explained_answer.is_some() && active.awaits_answer();
    let note_id = if is_retry { "lesson-again" } else { "lesson-free" };
    // A submitted answer stands alone, which leaves room for the goal and the feedback.
    let is_offered =
        |(index, _): &(usize, &Answer)| !active.answer_submitted || active.selected_answer == Some(*index);
    let fieldset = el("fieldset")
        .class(if active.answer_submitted { "submitted" } else { "" })
        .child(el("legend").child(&question.text))
        .children(question.answers.iter().enumerate().filter(is_offered).map(answer_option))
        .child(feedback)
        .child(active.awaits_answer().then(|| {
            el("p")
                .class("muted")
                .bool_attr(browser::ANNOUNCE_ATTRIBUTE, is_retry)
                .child(translate(note_id, &[]))
        }));
    Some(fieldset)
}

/// Explains why the attempt failed: it broke a rule, or the run ended before the goal was reached.
pub fn stuck_notice(run: &Run, active: &ActiveLesson) -> Option<El> {
    let run_ended = run.session.as_ref().is_some_and(|session| session.finished());
    let out_of_time = (run_ended && !active.goal_satisfied()).then(|| {
        let id = if active.awaits_fault() {
            "lesson-over-without-fault"
        } else if run.screen_layout.accepts_statements {
            "script-goal-unmet"
        } else {
            "lesson-over"
        };
        translate(id, &[("conditions", unmet_conditions(run, active).join("; "))])
    });
    let reason = active.rejection_reason.clone().or(out_of_time)?;
    Some(
        el("p")
            .class("why")
            .attr("role", "alert")
            .child(icon("i-warn", "c-warn"))
            .child(el("span").child(reason)),
    )
}

/// Renders the collapsible preview of the stage with the goal reached.
fn goal_preview(active: &ActiveLesson, refs: &Refs, dispatch: &Callback<Intent>) -> Option<El> {
    active.goal().filter(|_| !active.goal_satisfied())?;
    let is_open = active.goal_preview.is_some();
    let toggle = el("button")
        .attr("aria-expanded", is_open)
        .emit_on_click(dispatch, LessonMsg::TogglePreview)
        .child(icon("i-eye", "i16"))
        .child(translate("lesson-picture", &[]))
        .child(icon(if is_open { "i-up" } else { "i-down" }, "i16"));
    let canvas = |node_ref| el("canvas").node_ref(node_ref).attr("aria-hidden", true);
    let preview = active.goal_preview.as_deref().map(|(frame, _)| {
        // Describe the nodes for screen readers.
        let nodes = frame.nodes.iter().filter(|node| !node.client && node.is_present());
        let descriptions: Vec<&str> = nodes.map(|node| node.name_in_words.as_str()).collect();
        let stage = el("div").class("small").attr("role", "img").attr("aria-label", descriptions.join("; "));
        stage.child(canvas(&refs.preview_lower)).child(canvas(&refs.preview_upper))
    });
    Some(el("section").class("aims-at").child(toggle).child(preview))
}
