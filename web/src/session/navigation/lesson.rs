//! Starts a lesson when its scenario opens.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::url_params::parameter;
use netsplit_lab::teach::lesson;
use netsplit_on_demand::{on_demand, part};

use crate::session::context::{Command, Context};
use crate::session::course::model::ActiveLesson;
use crate::session::course::outline::suggestions_after;
use crate::session::course::{settings, store};
use crate::session::intent::mode::Mode;
use crate::session::loading::parts::once_loaded;
use crate::session::work::device;
use crate::ui::browser::{self, iframe};

/// Returns whether a document may have an interactive lesson, whose code is in the workbench's part.
pub fn has_lesson(document: &Scenario) -> bool {
    let first_step = document.lesson.as_ref().and_then(|lesson| lesson["steps"].get(0));
    first_step.is_some_and(|step| !step.is_string())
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
    // An embed's link is the same on every visit, so its step is only where the learner begins.
    let step = document.view.step.map(|linked_step| {
        if device::is_embedded() { active.first_open_step(steps_completed) } else { linked_step }
    });
    active.resume(step, steps_completed, !may_be_early_package(document));
    Some(active)
}

/// Returns whether the frame has the address of a SCORM package from before `progress=`. Such a package learns of
/// answers and goals only as they happen, so a finished lesson has to start at its first step.
fn may_be_early_package(document: &Scenario) -> bool {
    let has_no_options =
        ["theme", "scenario", "src"].iter().all(|name| parameter(&browser::url_suffix(), name).is_none());
    iframe::is_framed() && !store::is_hosted() && document.view.step.is_none() && has_no_options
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
    let entry = active.entry_scenario();
    let scenario = settings::restore(active, &entry).unwrap_or(entry);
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
