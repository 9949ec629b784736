//! Starts a lesson when its scenario opens, and restricts the tools that the learner may use.
//!
//! A *tool* is a kind of fault or action, or a built-in tool such as "heal".

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson;
use netsplit_on_demand::{on_demand, part};

use super::model::ActiveLesson;
use super::store;
use crate::browser::iframe;
use crate::context::{Command, Context};
use crate::loading::parts::once_loaded;
use crate::msg::Msg;
use crate::pages::course::suggestions_after;
use crate::playback::model::PlaybackMsg;
use crate::run::actions::RunMsg;
use crate::search::model::SearchMsg;
use crate::shell::mode::Mode;
use crate::stage::model::StageMsg;

pub use super::position::position_label;
pub(crate) use super::store::{is_finished, is_hosted};
/// Returns whether a document may have an interactive lesson, whose code is in the workbench's part.
pub fn has_lesson(document: &Scenario) -> bool {
    document
        .lesson
        .as_ref()
        .is_some_and(|lesson| lesson["steps"].get(0).is_some_and(|step| !step.is_string()))
}

/// Returns the scenario that a document opens with. For a lesson, that is the scenario of its current step.
pub fn first_scenario(document: &Scenario) -> Scenario {
    let of_lesson = || on_demand!(part::WORKBENCH, Some(resume_lesson(document)?.first_scenario()));
    has_lesson(document).then(of_lesson).flatten().unwrap_or_else(|| document.clone())
}

/// Starts the lesson in `document`, if it has one, where the learner left off.
pub fn resume_lesson(document: &Scenario) -> Option<ActiveLesson> {
    let mut active = ActiveLesson::new(document)?;
    let steps_completed = store::load(&mut active);
    // Any other host page learns of answers and goals only as they happen, so its lesson starts over.
    let reopens_result = store::is_hosted() || !iframe::is_framed();
    active.resume(document.view.step, steps_completed, reopens_result);
    Some(active)
}

/// Adds the next lessons to the learner's own result card. An embed offers none.
pub fn suggest_next_lessons(active: &mut ActiveLesson, mode: Mode) {
    let card = active.result.as_mut().filter(|card| card.shared.is_none() && mode != Mode::Embed);
    if let Some(card) = card
        && let Some(id) = lesson::built_in_id(&active.document, &active.lesson)
    {
        card.suggestions = once_loaded!(part::PAGES, suggestions_after(id)).unwrap_or_default();
    }
}

/// Starts the lesson in `scenario`, or ends the current lesson if it has none. Returns the scenario to run.
pub fn enter_lesson(cx: &mut Context, scenario: Scenario) -> Scenario {
    // The user has moved on to another scenario.
    cx.run.suspended.clear();
    cx.ui.lesson = None;
    if has_lesson(&scenario) { on_demand!(part::WORKBENCH, start_lesson(cx, scenario)) } else { scenario }
}

fn start_lesson(cx: &mut Context, scenario: Scenario) -> Scenario {
    cx.ui.lesson = resume_lesson(&scenario).map(Box::new);
    let Some(active) = cx.ui.lesson.as_deref_mut() else { return scenario };
    suggest_next_lessons(active, cx.ui.mode);
    let scenario = active.entry_scenario();
    cx.request(Command::ResetBoard);
    scenario
}

/// Attaches the current step to the open run: records its starting point and watches for its goal.
pub fn begin_lesson_step(cx: &mut Context) {
    if let (Some(active), Some(session)) = (cx.ui.lesson.as_deref_mut(), cx.run.session.as_mut()) {
        active.step_start.get_or_insert_with(|| session.experiment().scenario());
        active.conditions = active.pending_conditions(session.experiment().document());
        session.wait_for(&active.conditions);
        if active.blocks_playback() {
            session.playback.set_playing(false);
        }
    }
}

/// Returns the reason why the current step forbids `msg`, or `None` if it is allowed.
pub fn lesson_refusal(cx: &Context, msg: &Msg) -> Option<String> {
    let active = cx.ui.lesson.as_deref()?;
    let has_tool = |kind: &str| active.has_tool(kind);
    let allowed = match msg {
        Msg::Playback(
            PlaybackMsg::SetSpeed(_)
            | PlaybackMsg::StepSpeed { .. }
            | PlaybackMsg::SetAutoSpeed(_)
            | PlaybackMsg::SetScrubbing(_),
        ) => true,
        Msg::Playback(_)
        | Msg::Stage(StageMsg::TogglePartition | StageMsg::Shortcut(_))
        | Msg::Run(RunMsg::InjectFault(_))
        | Msg::Search(_)
            if active.blocks_playback() =>
        {
            return Some(translate("lesson-answer-first", &[]));
        }
        Msg::Stage(StageMsg::TogglePartition) => has_tool("partition"),
        Msg::Stage(StageMsg::Shortcut(kind)) => has_tool(kind),
        Msg::Run(RunMsg::InjectFault(fault)) => has_tool(&fault.kind),
        Msg::Run(RunMsg::PerformAction(action)) => has_tool(&action.kind),
        Msg::Run(RunMsg::HealFault(_) | RunMsg::HealAll) => has_tool("heal"),
        Msg::Search(SearchMsg::Open) => has_tool("search"),
        Msg::Search(SearchMsg::Simplify) => has_tool("simplify"),
        Msg::Setup(_) => has_tool("settings"),
        _ => true,
    };
    (!allowed).then(|| translate("lesson-later", &[]))
}
