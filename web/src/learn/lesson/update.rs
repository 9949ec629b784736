//! Handles lesson messages: opens each step's run, checks its goal and saves the progress.
//!
//! The *host page* is the page that embeds the app, if there is one.

use serde_json::json;
use web_sys::Element;

use super::model::LessonMsg;
use super::report::{report_completion, send_lesson_event};
use super::result::copy_result_link;
use super::view::{FEEDBACK_ID, HINTS_ID, TAKEAWAY_ID};
use crate::session::context::{Command, Context};
use crate::session::course::result::ResultCard;
use crate::session::course::store;
use crate::session::intent::overlay::{Drawer, Tab};
use crate::session::intent::playback::PlaybackMsg;
use crate::session::navigation::history::save_run_to_history;
use crate::session::navigation::lesson::{begin_lesson_step, suggest_next_lessons};
use crate::session::navigation::open::{open_paused, open_playing};
use crate::session::run::undo::UndoHistory;
use crate::session::simulation::Session;
use crate::ui::browser;
use crate::workbench::stage::model::StageState;
use crate::workbench::stage::render::{Overlay, Renderer};
use crate::workbench::stage::surfaces::Surfaces;

/// The lesson panel's heading, which gets the focus when the panel's content changes.
const HEADING_SELECTOR: &str = ".taught .rail h2";

pub fn update_lesson(cx: &mut Context, msg: &LessonMsg) {
    let Some(active) = cx.ui.lesson.as_deref_mut() else { return };
    match *msg {
        LessonMsg::SelectAnswer(answer) => active.select_answer(answer),
        LessonMsg::SubmitAnswer => {
            store::refresh(active);
            let Some((answer_index, is_correct)) = active.submit_answer() else { return };
            let should_play = active.plays_on_submit();
            let step_number = active.step_index + 1;
            send_lesson_event(
                cx,
                "answer",
                json!({ "step": step_number, "chosen": answer_index + 1, "right": is_correct }),
            );
            if should_play && let Some(session) = cx.run.session.as_mut() {
                session.playback.set_playing(true);
            }
            cx.focus.scroll_to_id = Some(FEEDBACK_ID);
            save_lesson_progress(cx);
        }
        LessonMsg::ShowHint => {
            active.hints_shown += 1;
            cx.focus.scroll_to_id = Some(HINTS_ID);
        }
        LessonMsg::ShowSolution => {
            if let Some(solved) = active.solution_scenario() {
                store::refresh(active);
                active.record_solution_shown();
                save_lesson_progress(cx);
                open_playing(cx, solved);
                reset_pace(cx);
            }
        }
        LessonMsg::TogglePreview => {
            active.toggle_preview();
            cx.ui.needs_redraw = true;
        }
        LessonMsg::GoToStep(step) => go_to_lesson_step(cx, step),
        LessonMsg::StartOver => start_over(cx),
        LessonMsg::ShowResult => show_lesson_result(cx),
        LessonMsg::SetName(ref name) => active.set_result_name(name),
        LessonMsg::CopyResultLink => copy_result_link(active.create_result_link(&browser::base_url()), cx),
    }
}

fn go_to_lesson_step(cx: &mut Context, step: usize) {
    let is_next = cx.ui.lesson.as_ref().is_some_and(|active| step == active.step_index + 1);
    if is_next {
        save_reading_step(cx);
    }
    let Some(active) = cx.ui.lesson.as_deref_mut() else { return };
    let is_restart = step == active.step_index;
    let current = cx.run.session.as_ref().map(Session::experiment).filter(|_| is_next);
    let continued_run = current.and_then(|current| active.run_to_continue(current));
    active.go_to_step(step);
    // Only the next step can continue the learner's run. Any other step needs its run rebuilt.
    let scenario = if let Some((run, current)) = continued_run.zip(current) {
        active.step_scenario().or_else(|| (run != current.scenario()).then_some(run))
    } else if is_restart {
        Some(active.step_start.clone().unwrap_or_else(|| active.entry_scenario()))
    } else {
        Some(active.step_scenario().unwrap_or_else(|| active.entry_scenario()))
    };
    match scenario {
        Some(scenario) => {
            // Undo must not bring back the run of another step.
            if !is_restart {
                cx.run.history = UndoHistory::default();
            }
            open_paused(cx, scenario);
        }
        // The step continues the open run.
        None => {
            // Stop drawing a partition, as opening a run would.
            cx.request(Command::CancelPartition);
            begin_lesson_step(cx);
            save_run_to_history(cx);
        }
    }
    show_step(cx, is_restart);
}

fn start_over(cx: &mut Context) {
    let Some(active) = cx.ui.lesson.as_deref_mut() else { return };
    store::forget(active);
    active.reset_to_step(active.first_step);
    let scenario = active.entry_scenario();
    cx.run.history = UndoHistory::default();
    open_paused(cx, scenario);
    show_step(cx, false);
}

/// Uncovers the question, the picture and the tools of a step that has just opened.
fn show_step(cx: &mut Context, is_restart: bool) {
    cx.ui.drawer = Drawer::Closed;
    if cx.ui.shows_diagram() && !is_restart {
        cx.ui.tab = Tab::Events;
    }
    reset_pace(cx);
    cx.focus.pending_selector = Some(HEADING_SELECTOR);
}

/// Discards the speed that the learner chose in the previous step. A speed in the URL still applies.
fn reset_pace(cx: &mut Context) {
    if let Some(session) = cx.run.session.as_mut() {
        session.playback.auto_speed = true;
        if let Some(speed) = cx.ui.options.speed {
            session.playback.set_speed(speed);
        }
    }
}

/// Draws the goal preview if it is open.
pub fn draw_goal_preview(stage: &StageState, surfaces: &mut Surfaces, cx: &Context, wall_ms: f64) {
    let (Some(active), Some(session)) = (cx.ui.lesson.as_ref(), cx.run.session.as_ref()) else {
        return;
    };
    let Some((frame, snapshot)) = active.goal_preview.as_deref() else { return };
    let Some(canvas) = surfaces.refs.preview_lower.cast::<Element>() else { return };
    let (width, height) = (f64::from(canvas.client_width()), f64::from(canvas.client_height()));
    if width < 2.0 {
        // The preview is hidden by a style sheet.
        return;
    }
    let pixel_ratio = surfaces.pixel_ratio;
    let canvases = (&surfaces.refs.preview_lower, &surfaces.refs.preview_upper);
    let mut renderer = Renderer::default();
    let Some(layers) = surfaces.preview.layers(canvases, (width, height), pixel_ratio, &mut renderer) else {
        return;
    };
    let overlay = Overlay {
        reduced_motion: true,
        hues_are_shards: stage.overlay.hues_are_shards,
        wall_ms,
        ..Overlay::default()
    };
    renderer.set_theme(stage.renderer.theme().clone());
    renderer.set_snapshot(snapshot.clone());
    renderer.update_layout(frame, &overlay, (width, height));
    // The previous renderer's messages are still on the canvas.
    layers.upper.clear_rect(0.0, 0.0, width, height);
    renderer.draw(&layers, frame, &session.legend, &overlay);
}

/// Checks the goal. When it is reached, saves the progress and notifies the host page.
pub fn check_lesson_goal(cx: &mut Context) {
    let (Some(active), Some(session)) = (cx.ui.lesson.as_deref_mut(), cx.run.session.as_ref()) else {
        return;
    };
    if active.check_goal(session.experiment()) {
        store::refresh(active);
        let step = active.step_index + 1;
        let outcome_id = if active.explained_answer.is_some() { FEEDBACK_ID } else { TAKEAWAY_ID };
        if let Some(time) = active.step().evidence_time() {
            cx.dispatch.emit(PlaybackMsg::PauseAt(time.0).into());
        }
        cx.request(Command::CancelPartition);
        cx.focus.scroll_to_id = Some(outcome_id);
        send_lesson_event(cx, "goal", json!({ "id": step, "reached": true }));
        save_lesson_progress(cx);
    }
}

/// Records the current step if it is complete, saves the attempt, and reports it to the host page.
fn save_lesson_progress(cx: &mut Context) {
    let Some(active) = cx.ui.lesson.as_deref_mut() else { return };
    let is_step_complete = active.is_step_complete();
    if is_step_complete {
        active.record_completed_step();
    }
    store::save(active);
    let finishes_lesson = is_step_complete && active.is_last_step();
    if let Some(fields) = store::hosted_progress(active) {
        send_lesson_event(cx, "progress", fields);
    }
    save_run_to_history(cx);
    if finishes_lesson {
        report_completion(cx);
    }
}

/// Saves a step that has only text. Nothing else completes such a step, so call this when leaving it.
fn save_reading_step(cx: &mut Context) {
    let Some(active) = cx.ui.lesson.as_deref_mut() else { return };
    if active.step().question.is_none() && active.step().goal.is_none() {
        store::refresh(active);
        save_lesson_progress(cx);
    }
}

fn show_lesson_result(cx: &mut Context) {
    save_reading_step(cx);
    let Some(active) = cx.ui.lesson.as_deref_mut() else { return };
    active.result = Some(ResultCard::default());
    suggest_next_lessons(active, cx.ui.mode);
    cx.request(Command::CancelPartition);
    cx.focus.pending_selector = Some(HEADING_SELECTOR);
}
