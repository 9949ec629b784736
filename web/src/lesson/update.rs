//! A lesson has the page: its steps open runs, or go on with the one that is there, and the run is watched for what is to happen.

use netsplit_lab::lesson;
use netsplit_lab::lesson::Solution;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::text::say;
use serde_json::{Value, json};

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
use crate::stage::render::{Layers, Overlay, Renderer};

/// The lesson that a document has, at the step where somebody has left it.
pub fn resume_lesson(file: &Scenario) -> Option<ActiveLesson> {
    let progress = Progress::parse(&browser::storage_get(PROGRESS_STORAGE_KEY).unwrap_or_default());
    ActiveLesson::new(file, progress.record_for(&file.title).steps_completed)
}

impl App {
    /// What is opened may be a lesson: then its step's run is. Anything else ends the lesson that was there.
    pub fn enter_lesson(&mut self, scenario: Scenario) -> Scenario {
        self.ui.lesson = resume_lesson(&scenario).map(Box::new);
        self.ui.lesson.as_ref().map_or(scenario, |active_lesson| active_lesson.entry_scenario())
    }

    /// A run is open: its step begins with it, if it has not begun.
    pub fn begin_lesson_step(&mut self) {
        if let (Some(active_lesson), Some(session)) =
            (self.ui.lesson.as_deref_mut(), self.run.session.as_mut())
        {
            active_lesson.step_start.get_or_insert_with(|| session.experiment().scenario());
            session.wait_for(active_lesson.pending_conditions());
            if active_lesson.blocks_playback() {
                session.playback.set_playing(false);
            }
        }
    }

    /// Something in the lesson.
    pub fn update_lesson(&mut self, msg: &LessonMsg) {
        let Some(active_lesson) = self.ui.lesson.as_deref_mut() else { return };
        match *msg {
            LessonMsg::SelectAnswer(answer) => active_lesson.select_answer(answer),
            LessonMsg::SubmitAnswer => {
                let Some((chosen, right)) = active_lesson.submit_answer() else { return };
                // Where hands have something to do, time waits for them.
                let watches = active_lesson.goal().is_some_and(|goal| goal.solution == Solution::default());
                let (step, runs) = (active_lesson.step_index + 1, watches && !active_lesson.goal_satisfied());
                self.send_lesson_event(
                    "answer",
                    json!({ "step": step, "chosen": chosen + 1, "right": right }),
                );
                if let Some(session) = self.run.session.as_mut().filter(|_| runs) {
                    session.playback.set_playing(true);
                }
                self.focus.scroll_to_id = Some(FEEDBACK_ID);
                self.save_lesson_progress();
            }
            LessonMsg::ShowHint => {
                active_lesson.hints_shown += 1;
                self.focus.scroll_to_id = Some(HINTS_ID);
            }
            LessonMsg::ShowSolution => {
                if let Some(solved) = active_lesson.solution_scenario() {
                    self.open_playing(solved);
                    self.reset_pace();
                }
            }
            LessonMsg::TogglePreview => {
                active_lesson.toggle_preview();
                self.needs_redraw = true;
            }
            LessonMsg::GoToStep(step) => self.go_to_lesson_step(step),
            LessonMsg::CopyLink => {
                self.copy_text(&(browser::base_url() + &self.run_link(LinkTarget::Cursor)))
            }
        }
    }

    fn go_to_lesson_step(&mut self, step: usize) {
        let Some(active_lesson) = self.ui.lesson.as_deref_mut() else { return };
        let (again, next) = (step == active_lesson.step_index, step == active_lesson.step_index + 1);
        active_lesson.go_to_step(step);
        let run = if again { active_lesson.step_start.clone() } else { active_lesson.step_scenario() };
        // Whoever goes back finds the run as it is after the steps before.
        let run = if next { run } else { run.or_else(|| Some(active_lesson.entry_scenario())) };
        match run {
            Some(run) => drop(self.open_paused(run)),
            None => {
                // The tool of the step before is put away, as it is where a run is opened.
                self.stage.tool = None;
                self.begin_lesson_step();
                self.save_run_to_history();
            }
        }
        self.reset_pace();
        self.focus.pending_selector = Some(".taught .rail h2");
    }

    /// A step has its own pace, whatever a hand has chosen in the one before; a speed that the address says holds in each.
    fn reset_pace(&mut self) {
        if let Some(session) = self.run.session.as_mut() {
            session.playback.auto_speed = true;
            self.ui.options.speed.into_iter().for_each(|speed| session.playback.set_speed(speed));
        }
    }

    /// Draws what the run looks like once the goal is reached, where that is shown.
    pub fn draw_goal_preview(&mut self, wall: f64) {
        /// Size of the picture (px), and how much smaller than on the stage all of it is.
        const SIZE: (f64, f64) = (272.0, 150.0);
        const SMALLER: f64 = 0.5;
        let (Some(active_lesson), Some(session)) = (self.ui.lesson.as_ref(), self.run.session.as_ref())
        else {
            return;
        };
        let Some(frame) = active_lesson.goal_preview.as_deref() else { return };
        let (size, ratio) = ((SIZE.0 / SMALLER, SIZE.1 / SMALLER), self.surfaces.pixel_ratio * SMALLER);
        let canvases = (&self.refs.preview_lower, &self.refs.preview_upper);
        let Some((below, above)) = self.surfaces.preview.contexts(canvases, size, ratio) else { return };
        let mut stage = Renderer::default();
        stage.set_theme(self.stage.renderer.theme().clone());
        stage.update_layout(frame, size.0, size.1);
        let over = Overlay {
            reduced_motion: true,
            hues_are_shards: self.stage.overlay.hues_are_shards,
            wall_ms: wall,
            ..Overlay::default()
        };
        let layers = Layers { lower: below, upper: above, width: size.0, height: size.1, pixel_ratio: ratio };
        stage.draw(&layers, frame, &session.legend, &over);
    }

    /// Looks whether what is to happen has happened.
    pub fn check_lesson_goal(&mut self) {
        let (Some(active_lesson), Some(session)) = (self.ui.lesson.as_deref_mut(), self.run.session.as_ref())
        else {
            return;
        };
        if active_lesson.check_goal(session.experiment()) {
            let step = active_lesson.step_index + 1;
            self.focus.scroll_to_id = Some(TAKEAWAY_ID);
            self.send_lesson_event("goal", json!({ "id": step, "reached": true }));
            self.save_lesson_progress();
        }
    }

    /// A step that is done is kept for the next visit.
    fn save_lesson_progress(&mut self) {
        let Some(active_lesson) =
            self.ui.lesson.as_deref().filter(|active_lesson| active_lesson.is_step_complete())
        else {
            return;
        };
        let began = active_lesson
            .step_start
            .as_ref()
            .and_then(|begun| begun.view.cursor)
            .map_or(0, |cursor| cursor.time.0);
        let result = active_lesson
            .goal_reached_at
            .map(|at| Score { faults: active_lesson.fault_count, time: at.saturating_sub(began) });
        let mut progress = Progress::parse(&browser::storage_get(PROGRESS_STORAGE_KEY).unwrap_or_default());
        progress.record(
            &active_lesson.document.title,
            active_lesson.step_index + 1,
            result.filter(|_| active_lesson.lesson.after.is_some()),
        );
        browser::storage_set(PROGRESS_STORAGE_KEY, &progress.serialize());
        if active_lesson.is_last_step() {
            self.send_lesson_event("goal", json!({ "id": "lesson", "reached": true }));
        }
    }

    fn send_lesson_event(&self, kind: &str, fields: Value) {
        if let Some(host) = &self.host {
            host.send(&protocol::encode_message(kind, fields));
        }
    }

    /// Why something is not done in this step; nothing where it may be.
    pub fn lesson_refusal(&self, msg: &Msg) -> Option<String> {
        let active_lesson = self.ui.lesson.as_deref()?;
        let tools = lesson::tools(&active_lesson.lesson, active_lesson.step_index).0;
        let may = |kind: &str| tools.contains(&kind);
        let allowed = match msg {
            Msg::Playback(
                PlaybackMsg::SetSpeed(_)
                | PlaybackMsg::StepSpeed { .. }
                | PlaybackMsg::SetAutoSpeed(_)
                | PlaybackMsg::SetScrubbing(_),
            ) => true,
            Msg::Playback(_) if active_lesson.blocks_playback() => {
                return Some(say("lesson-answer-first", &[]));
            }
            Msg::Stage(StageMsg::SelectTool(Some(kind))) => may(kind),
            Msg::Run(RunMsg::InjectFault(fault)) => may(&fault.kind),
            Msg::Run(RunMsg::PerformAction(action)) => may(&action.kind),
            Msg::Run(RunMsg::HealFault(_) | RunMsg::HealAll) => may("heal"),
            Msg::Setup(_) => may("settings"),
            _ => true,
        };
        (!allowed).then(|| say("lesson-later", &[]))
    }
}
