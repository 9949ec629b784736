//! Connects a lesson to the app: opens each step's run, checks its goal and restricts the tools.
//!
//! A *tool* is a kind of fault or action that the learner may use, or "heal" or "settings". The *host page*
//! is the page that embeds the app, if there is one.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{self, Solution};
use serde_json::{Value, json};
use web_sys::Element;

use super::model::{ActiveLesson, LessonMsg};
use super::progress::{PROGRESS_STORAGE_KEY, Progress, Score};
use super::view::{FEEDBACK_ID, HINTS_ID, TAKEAWAY_ID};
use crate::app::App;
use crate::app::msg::Msg;
use crate::browser;
use crate::embed::protocol;
use crate::playback::model::PlaybackMsg;
use crate::run::actions::RunMsg;
use crate::run::session::document::LinkTarget;
use crate::stage::model::StageMsg;
use crate::stage::render::{Overlay, Renderer};

/// Starts the lesson in `document`, if it has one, at the first step that the learner has not completed.
pub fn resume_lesson(document: &Scenario) -> Option<ActiveLesson> {
    let progress = Progress::parse(&browser::storage_get(PROGRESS_STORAGE_KEY).unwrap_or_default());
    ActiveLesson::new(document, progress.record_for(&document.title).steps_completed)
}

impl App {
    /// Starts the lesson in `scenario`, or ends the current lesson if it has none. Returns the scenario to run.
    pub fn enter_lesson(&mut self, scenario: Scenario) -> Scenario {
        self.ui.lesson = resume_lesson(&scenario).map(Box::new);
        self.ui.lesson.as_ref().map_or(scenario, |active| active.entry_scenario())
    }

    /// Attaches the current step to the open run: records its starting point and watches for its goal.
    pub fn begin_lesson_step(&mut self) {
        if let (Some(active), Some(session)) = (self.ui.lesson.as_deref_mut(), self.run.session.as_mut()) {
            active.step_start.get_or_insert_with(|| session.experiment().scenario());
            session.wait_for(active.pending_conditions());
            if active.blocks_playback() {
                session.playback.set_playing(false);
            }
        }
    }

    /// Handles a lesson message.
    pub fn update_lesson(&mut self, msg: &LessonMsg) {
        let Some(active) = self.ui.lesson.as_deref_mut() else { return };
        match *msg {
            LessonMsg::SelectAnswer(answer) => active.select_answer(answer),
            LessonMsg::SubmitAnswer => {
                let Some((answer_index, is_correct)) = active.submit_answer() else { return };
                // Start playing only if the learner has nothing to do but watch.
                let watch_only = active.goal().is_some_and(|goal| goal.solution == Solution::default());
                let should_play = watch_only && !active.goal_satisfied();
                let step_number = active.step_index + 1;
                self.send_lesson_event(
                    "answer",
                    json!({ "step": step_number, "chosen": answer_index + 1, "right": is_correct }),
                );
                if let Some(session) = self.run.session.as_mut().filter(|_| should_play) {
                    session.playback.set_playing(true);
                }
                self.focus.scroll_to_id = Some(FEEDBACK_ID);
                self.save_lesson_progress();
            }
            LessonMsg::ShowHint => {
                active.hints_shown += 1;
                self.focus.scroll_to_id = Some(HINTS_ID);
            }
            LessonMsg::ShowSolution => {
                if let Some(solved) = active.solution_scenario() {
                    self.open_playing(solved);
                    self.reset_pace();
                }
            }
            LessonMsg::TogglePreview => {
                active.toggle_preview();
                self.needs_redraw = true;
            }
            LessonMsg::GoToStep(step) => self.go_to_lesson_step(step),
            LessonMsg::CopyLink => {
                self.copy_text(&(browser::base_url() + &self.run_link(LinkTarget::Cursor)))
            }
        }
    }

    fn go_to_lesson_step(&mut self, step: usize) {
        let Some(active) = self.ui.lesson.as_deref_mut() else { return };
        let is_restart = step == active.step_index;
        let is_next = step == active.step_index + 1;
        active.go_to_step(step);
        // Only the next step can continue the open run. Any other step needs its run rebuilt.
        let scenario = if is_next {
            active.step_scenario()
        } else if is_restart {
            Some(active.step_start.clone().unwrap_or_else(|| active.entry_scenario()))
        } else {
            Some(active.step_scenario().unwrap_or_else(|| active.entry_scenario()))
        };
        match scenario {
            Some(scenario) => drop(self.open_paused(scenario)),
            // The step continues the open run.
            None => {
                // Deselect the previous step's tool, as opening a run would.
                self.stage.tool = None;
                self.begin_lesson_step();
                self.save_run_to_history();
            }
        }
        self.reset_pace();
        // Move the focus to the step's heading in the lesson panel.
        self.focus.pending_selector = Some(".taught .rail h2");
    }

    /// Discards the speed that the learner chose in the previous step. A speed in the URL still applies.
    fn reset_pace(&mut self) {
        if let Some(session) = self.run.session.as_mut() {
            session.playback.auto_speed = true;
            if let Some(speed) = self.ui.options.speed {
                session.playback.set_speed(speed);
            }
        }
    }

    /// Draws the goal preview if it is open.
    pub fn draw_goal_preview(&mut self, wall_ms: f64) {
        let (Some(active), Some(session)) = (self.ui.lesson.as_ref(), self.run.session.as_ref()) else {
            return;
        };
        let Some((frame, snapshot)) = active.goal_preview.as_deref() else { return };
        let Some(canvas) = self.refs.preview_lower.cast::<Element>() else { return };
        let (width, height) = (f64::from(canvas.client_width()), f64::from(canvas.client_height()));
        if width < 2.0 {
            // The preview is hidden by a style sheet.
            return;
        }
        let pixel_ratio = self.surfaces.pixel_ratio;
        let canvases = (&self.refs.preview_lower, &self.refs.preview_upper);
        let mut renderer = Renderer::default();
        let Some(layers) =
            self.surfaces.preview.layers(canvases, (width, height), pixel_ratio, &mut renderer)
        else {
            return;
        };
        let overlay = Overlay {
            reduced_motion: true,
            hues_are_shards: self.stage.overlay.hues_are_shards,
            wall_ms,
            ..Overlay::default()
        };
        renderer.set_theme(self.stage.renderer.theme().clone());
        renderer.set_snapshot(snapshot.clone());
        renderer.update_layout(frame, &overlay, (width, height));
        // The previous renderer's messages are still on the canvas.
        layers.upper.clear_rect(0.0, 0.0, width, height);
        renderer.draw(&layers, frame, &session.legend, &overlay);
    }

    /// Checks the goal. When it is reached, saves the progress and notifies the host page.
    pub fn check_lesson_goal(&mut self) {
        let (Some(active), Some(session)) = (self.ui.lesson.as_deref_mut(), self.run.session.as_ref()) else {
            return;
        };
        if active.check_goal(session.experiment()) {
            let step = active.step_index + 1;
            self.focus.scroll_to_id = Some(TAKEAWAY_ID);
            self.send_lesson_event("goal", json!({ "id": step, "reached": true }));
            self.save_lesson_progress();
        }
    }

    /// Saves the progress if the current step is complete.
    fn save_lesson_progress(&mut self) {
        let Some(active) = self.ui.lesson.as_deref().filter(|active| active.is_step_complete()) else {
            return;
        };
        let start_time =
            active.step_start.as_ref().and_then(|start| start.view.cursor).map_or(0, |cursor| cursor.time.0);
        let score = active.goal_reached_at.map(|reached_at| Score {
            faults: active.fault_count,
            time: reached_at.saturating_sub(start_time),
        });
        // Only a challenge names a lesson that it comes `after`.
        let is_challenge = active.lesson.after.is_some();
        let mut progress = Progress::parse(&browser::storage_get(PROGRESS_STORAGE_KEY).unwrap_or_default());
        progress.record(&active.document.title, active.step_index + 1, score.filter(|_| is_challenge));
        browser::storage_set(PROGRESS_STORAGE_KEY, &progress.serialize());
        if active.is_last_step() {
            self.send_lesson_event("goal", json!({ "id": "lesson", "reached": true }));
        }
    }

    /// Sends an event to the host page, if the lesson is embedded.
    fn send_lesson_event(&self, kind: &str, fields: Value) {
        if let Some(host) = &self.host {
            host.send(&protocol::encode_message(kind, fields));
        }
    }

    /// Returns the reason why the current step forbids `msg`, or `None` if it is allowed.
    pub fn lesson_refusal(&self, msg: &Msg) -> Option<String> {
        let active = self.ui.lesson.as_deref()?;
        let (tools, _) = lesson::tools(&active.lesson, active.step_index);
        let has_tool = |kind: &str| tools.contains(&kind);
        let allowed = match msg {
            Msg::Playback(
                PlaybackMsg::SetSpeed(_)
                | PlaybackMsg::StepSpeed { .. }
                | PlaybackMsg::SetAutoSpeed(_)
                | PlaybackMsg::SetScrubbing(_),
            ) => true,
            Msg::Playback(_) if active.blocks_playback() => {
                return Some(translate("lesson-answer-first", &[]));
            }
            Msg::Stage(StageMsg::SelectTool(Some(kind))) => has_tool(kind),
            Msg::Run(RunMsg::InjectFault(fault)) => has_tool(&fault.kind),
            Msg::Run(RunMsg::PerformAction(action)) => has_tool(&action.kind),
            Msg::Run(RunMsg::HealFault(_) | RunMsg::HealAll) => has_tool("heal"),
            Msg::Setup(_) => has_tool("settings"),
            _ => true,
        };
        (!allowed).then(|| translate("lesson-later", &[]))
    }
}
