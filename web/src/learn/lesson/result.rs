//! The result card, and its buttons at the bottom of the lesson panel.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::teach::lesson::{FirstTryScore, Step, StepRecord};
use netsplit_practice::{KINDS, Kind};
use yew::prelude::*;

use super::model::LessonMsg;
use crate::learn::practice::progress;
use crate::session::context::Context;
use crate::session::course::model::ActiveLesson;
use crate::session::course::result::{ResultCard, Suggestion};
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::ui::browser::is_one_file;
use crate::ui::util::format;
use crate::ui::widgets::controls::{input_value, select_all_text};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Renders the result card, or returns `None` if a step is open.
pub fn result_card(active: &ActiveLesson, mode: Mode, dispatch: &Callback<Intent>) -> Option<El> {
    let card = active.result.as_ref()?;
    let is_own = card.shared.is_none();
    let steps = active.lesson.steps.iter().zip(&active.displayed_attempt().steps).enumerate();
    let step_rows =
        steps.map(|(index, (step, record))| step_row(index, step, record, is_own.then_some(dispatch)));
    let has_several_steps = active.lesson.steps.len() > 1;
    let body = el("div")
        .class("scroll lesson-result")
        .attr("tabindex", "0")
        .child(el("h2").attr("tabindex", "-1").child(heading(active, card)))
        .child(totals(active))
        .child(has_several_steps.then(|| el("ol").class("result-steps").children(step_rows)));
    if !is_own {
        return Some(body.child(el("p").class("muted").child(translate("result-unverified", &[]))));
    }
    let suggestions = card.suggestions.iter().map(|suggestion| suggestion_link(suggestion, dispatch));
    let form = hand_in_form(
        card,
        |name| LessonMsg::SetName(name).into(),
        LessonMsg::CopyResultLink.into(),
        dispatch,
    );
    let form = form.child(el("p").class("muted").child(translate("result-link-help", &[])));
    Some(body.children(practice_links(active, mode)).child(form).children(suggestions))
}

fn heading(active: &ActiveLesson, card: &ResultCard) -> String {
    let id = match &card.shared {
        Some(shared) if shared.name.is_empty() => "result-shared",
        Some(shared) => return translate("result-of", &[("name", shared.name.clone())]),
        None if active.attempt.steps.iter().any(|step| !step.done) => "result-so-far",
        None if active.is_challenge() => "result-challenge-solved",
        None => "result-lesson-complete",
    };
    translate(id, &[])
}

/// Renders the figures that apply to this lesson.
fn totals(active: &ActiveLesson) -> El {
    let attempt = active.displayed_attempt();
    let total = |label_id: &str, value: String| {
        el("div").child(el("dt").child(translate(label_id, &[]))).child(el("dd").child(value))
    };
    let share = |label_id: &str, count: usize, of: usize| {
        let value = translate("result-share", &[("count", count.to_string()), ("of", of.to_string())]);
        (of > 0).then(|| total(label_id, value))
    };
    let FirstTryScore { right, questions } = attempt.first_try_score(&active.lesson);
    let goals = active.lesson.steps.iter().filter(|step| step.goal.is_some()).count();
    let records = active.lesson.steps.iter().zip(&attempt.steps);
    let unaided =
        records.filter(|(step, record)| step.goal.is_some() && record.done && !record.solution_shown);
    let solution = attempt.steps.last().filter(|record| active.is_challenge() && record.end.is_some());
    el("dl")
        .class("result-totals")
        .announced()
        .child(share("result-first-try", right, questions))
        .child(solution.map(|record| total("result-faults", record.faults.to_string())))
        .child(solution.map(|record| total("result-time", format::duration(record.time))))
        .child(share("result-unaided", unaided.count(), goals))
}

/// Renders a step's outcome. With `dispatch`, its title opens the step.
fn step_row(index: usize, step: &Step, record: &StepRecord, dispatch: Option<&Callback<Intent>>) -> El {
    let notes = [
        (!record.done, "result-step-open"),
        (record.was_right(step) == Some(false), "result-step-wrong"),
        (record.solution_shown, "result-step-shown"),
    ];
    let notes: Vec<String> =
        notes.iter().filter(|(applies, _)| *applies).map(|(_, id)| translate(id, &[])).collect();
    let status = if notes.is_empty() { icon("i-check", "i16 c-ok") } else { icon("i-warn", "i16 c-warn") };
    let title = if step.title.is_empty() {
        translate("result-step", &[("step", (index + 1).to_string())])
    } else {
        step.title.clone()
    };
    let label = match dispatch {
        Some(dispatch) => el("button").emit_on_click(dispatch, LessonMsg::GoToStep(index)),
        None => el("span"),
    };
    let notes = (!notes.is_empty()).then(|| el("small").child(notes.join(" · ")));
    el("li").child(status).child(label.child(title).child(notes))
}

/// Copies a result link, and selects it in its field, because an embed may be denied the clipboard.
pub(crate) fn copy_result_link(link: Option<String>, cx: &mut Context) {
    let Some(link) = link else { return };
    cx.copy_text_or_say(&link, "result-link-selected");
    cx.focus.pending_selector = Some(".result-link");
}

/// Renders the name field, the button that copies the result link, and the link once it has been copied.
pub fn hand_in_form(
    card: &ResultCard,
    set_name: fn(String) -> Intent,
    copy_link: Intent,
    dispatch: &Callback<Intent>,
) -> El {
    let on_input = dispatch.reform(move |event: InputEvent| set_name(input_value(&event)));
    let name = el("input")
        .class("field")
        .attr("autocomplete", "name")
        .attr("maxlength", "100")
        .value(&card.name)
        .on_input(on_input);
    let copy = el("button")
        .class("btn line")
        .emit_on_click(dispatch, copy_link)
        .child(icon("i-copy", "i16"))
        .child(translate("result-copy", &[]));
    let link = card.copied_link.as_ref().map(|link| {
        let field =
            el("input").class("field result-link").bool_attr("readonly", true).on_focus(select_all_text());
        field.attr("aria-label", translate("result-link", &[])).value(link)
    });
    el("div")
        .class("result-form")
        .child(el("label").child(translate("result-name", &[])).child(name))
        .child(copy)
        .child(link)
}

/// Renders a link to each kind of problem that a lesson of the course teaches. An embed keeps its reader instead, and a
/// saved file has no problems.
fn practice_links(active: &ActiveLesson, mode: Mode) -> impl Iterator<Item = El> {
    let link = |kind: &Kind| {
        let text = el("span").child(el("small").child(translate("practice-title", &[]))).child(kind.name());
        el("a").class("result-next").attr("href", progress::link(kind)).child(icon("i-edit", "")).child(text)
    };
    let lesson_id = active.document.view.story.as_deref().filter(|_| mode != Mode::Embed && !is_one_file());
    KINDS.iter().filter(move |kind| lesson_id == Some(kind.lesson())).map(link)
}

fn suggestion_link(suggestion: &Suggestion, dispatch: &Callback<Intent>) -> El {
    let (icon_id, kind_id) = if suggestion.is_challenge {
        ("i-flag", "result-challenge")
    } else {
        ("i-book", "result-next-lesson")
    };
    el("button")
        .class("result-next")
        .emit_on_click(dispatch, Intent::OpenGalleryScenario(suggestion.id.to_owned()))
        .child(icon(icon_id, ""))
        .child(el("span").child(el("small").child(translate(kind_id, &[]))).child(suggestion.title))
}

/// Renders the buttons below the card. In an embed, none of them leaves the lesson.
pub fn result_footer(card: &ResultCard, mode: Mode, dispatch: &Callback<Intent>) -> El {
    let button = |class: &'static str, label_id: &str, msg: Intent| {
        el("button").class(class).emit_on_click(dispatch, msg).child(translate(label_id, &[]))
    };
    let repeat_id = if card.shared.is_some() { "result-try-yourself" } else { "result-repeat" };
    let repeat = button("btn line", repeat_id, LessonMsg::GoToStep(0).into());
    let primary = (mode != Mode::Embed && card.shared.is_none()).then(|| match card.suggestions.first() {
        Some(next) => {
            let label_id = if next.is_challenge { "result-try-challenge" } else { "result-next-lesson" };
            button("btn solid", label_id, Intent::OpenGalleryScenario(next.id.to_owned()))
        }
        None => el("a").class("btn solid").attr("href", "#course").child(translate("lesson-course", &[])),
    });
    el("footer").child(repeat).child(el("span").class("grow")).child(primary)
}
