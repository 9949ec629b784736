//! Connects a lesson to the app: opens each step's run, checks its goal and restricts the tools.
//!
//! A *tool* is a kind of fault or action that the learner may use, or a built-in tool such as "heal". The
//! *host page* is the page that embeds the app, if there is one.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{self, Submission};
use serde_json::{Value, json};
use web_sys::Element;

use super::model::{ActiveLesson, LessonMsg};
use super::result::model::ResultCard;
use super::store;
use super::view::{FEEDBACK_ID, HINTS_ID, TAKEAWAY_ID};
use crate::app::App;
use crate::app::msg::Msg;
use crate::browser::{self, iframe};
use crate::embed::protocol;
use crate::pages::course::suggestions_after;
use crate::playback::model::PlaybackMsg;
use crate::run::actions::RunMsg;
use crate::run::session::Session;
use crate::run::undo::UndoHistory;
use crate::search::model::SearchMsg;
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, ShellMsg, Tab};
use crate::stage::model::StageMsg;
use crate::stage::render::{Overlay, Renderer};

/// The lesson panel's heading, which gets the focus when the panel's content changes.
const HEADING_SELECTOR: &str = ".taught .rail h2";

/// Matches a screen with no room for a step's text, the map and the board together. `lesson.css` has it too.
const SHORT_PHONE_QUERY: &str = "(max-width:599px) and (max-height:699px)";

/// The maximum length of the state in a `progress` message. It is the limit of `cmi.suspend_data` in SCORM 1.2.
const MAX_HOSTED_STATE_CHARS: usize = 4096;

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
fn suggest_next_lessons(active: &mut ActiveLesson, mode: Mode) {
    let card = active.result.as_mut().filter(|card| card.shared.is_none() && mode != Mode::Embed);
    if let Some(card) = card
        && let Some(id) = lesson::built_in_id(&active.document, &active.lesson)
    {
        card.suggestions = suggestions_after(id);
    }
}

impl App {
    /// Starts the lesson in `scenario`, or ends the current lesson if it has none. Returns the scenario to run.
    pub fn enter_lesson(&mut self, scenario: Scenario) -> Scenario {
        // The user has moved on to another scenario.
        self.run.suspended.clear();
        self.ui.lesson = resume_lesson(&scenario).map(Box::new);
        let Some(active) = self.ui.lesson.as_deref_mut() else { return scenario };
        suggest_next_lessons(active, self.ui.mode);
        self.stage.board.is_folded = browser::media_matches(SHORT_PHONE_QUERY);
        active.entry_scenario()
    }

    /// Attaches the current step to the open run: records its starting point and watches for its goal.
    pub fn begin_lesson_step(&mut self) {
        if let (Some(active), Some(session)) = (self.ui.lesson.as_deref_mut(), self.run.session.as_mut()) {
            active.step_start.get_or_insert_with(|| session.experiment().scenario());
            session.wait_for(&active.pending_conditions());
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
                let should_play = active.plays_on_submit();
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
            LessonMsg::ShowTab(tab) => self.show_lesson_tab(tab),
            LessonMsg::ShowHint => {
                active.hints_shown += 1;
                self.focus.scroll_to_id = Some(HINTS_ID);
            }
            LessonMsg::ShowSolution => {
                if let Some(solved) = active.solution_scenario() {
                    active.record_solution_shown();
                    self.save_lesson_progress();
                    self.open_playing(solved);
                    self.reset_pace();
                }
            }
            LessonMsg::TogglePreview => {
                active.toggle_preview();
                self.needs_redraw = true;
            }
            LessonMsg::GoToStep(step) => self.go_to_lesson_step(step),
            LessonMsg::ShowResult => self.show_lesson_result(),
            LessonMsg::SetName(ref name) => {
                if let Some(card) = active.result.as_mut() {
                    card.name.clone_from(name);
                    card.copied_link = None;
                }
            }
            LessonMsg::CopyResultLink => self.copy_result_link(),
        }
    }

    fn show_lesson_tab(&mut self, tab: Option<Tab>) {
        self.update_shell(ShellMsg::SelectTab(tab.unwrap_or_default()));
        // The space-time diagram takes the place of the map, so the drawer would only cover it.
        let opens_drawer = tab.is_some_and(|tab| tab != Tab::SpaceTime);
        self.ui.drawer = if opens_drawer { Drawer::Analysis } else { Drawer::Closed };
    }

    fn go_to_lesson_step(&mut self, step: usize) {
        let is_next = self.ui.lesson.as_ref().is_some_and(|active| step == active.step_index + 1);
        if is_next {
            self.save_reading_step();
        }
        let Some(active) = self.ui.lesson.as_deref_mut() else { return };
        let is_restart = step == active.step_index;
        let current = self.run.session.as_ref().map(Session::experiment).filter(|_| is_next);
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
                    self.run.history = UndoHistory::default();
                }
                self.open_paused(scenario);
            }
            // The step continues the open run.
            None => {
                // Deselect the previous step's tool, as opening a run would.
                self.stage.tool = None;
                self.begin_lesson_step();
                self.save_run_to_history();
            }
        }
        // A step starts with its question, its map and its tools uncovered.
        self.ui.drawer = Drawer::Closed;
        if self.ui.shows_diagram() && !is_restart {
            self.show_lesson_tab(None);
        }
        self.reset_pace();
        self.focus.pending_selector = Some(HEADING_SELECTOR);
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
            // The tool's instructions would take the room of the outcome.
            self.stage.tool = None;
            self.focus.scroll_to_id = Some(TAKEAWAY_ID);
            self.send_lesson_event("goal", json!({ "id": step, "reached": true }));
            self.save_lesson_progress();
        }
    }

    /// Records the current step if it is complete, saves the attempt, and reports it to the host page.
    fn save_lesson_progress(&mut self) {
        let Some(active) = self.ui.lesson.as_deref_mut() else { return };
        let is_step_complete = active.is_step_complete();
        if is_step_complete {
            active.record_completed_step();
        }
        store::save(active);
        let finishes_lesson = is_step_complete && active.is_last_step();
        if store::is_hosted() {
            let (right, questions) = active.attempt.first_try_score(&active.lesson);
            let fields = json!({
                "state": active.attempt.encode_within(MAX_HOSTED_STATE_CHARS),
                "completed": active.attempt.steps.iter().all(|step| step.done),
                "right": right,
                "questions": questions,
            });
            self.send_lesson_event("progress", fields);
        }
        if finishes_lesson {
            self.send_lesson_event("goal", json!({ "id": "lesson", "reached": true }));
        }
    }

    /// Saves a step that has only text. Nothing else completes such a step, so call this when leaving it.
    fn save_reading_step(&mut self) {
        let step = self.ui.lesson.as_deref().map(ActiveLesson::step);
        if step.is_some_and(|step| step.question.is_none() && step.goal.is_none()) {
            self.save_lesson_progress();
        }
    }

    fn show_lesson_result(&mut self) {
        self.save_reading_step();
        let Some(active) = self.ui.lesson.as_deref_mut() else { return };
        active.result = Some(ResultCard::default());
        suggest_next_lessons(active, self.ui.mode);
        self.stage.tool = None;
        self.focus.pending_selector = Some(HEADING_SELECTOR);
    }

    fn copy_result_link(&mut self) {
        let Some(active) = self.ui.lesson.as_deref_mut() else { return };
        let Some(card) = active.result.as_mut() else { return };
        let submission =
            Submission::new(&card.name, &active.document, &active.lesson, active.attempt.clone());
        let link = browser::base_url() + &submission.link(&active.document);
        card.copied_link = Some(link.clone());
        self.copy_text(&link);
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
        let has_tool = |kind: &str| active.has_tool(kind);
        let allowed = match msg {
            Msg::Playback(
                PlaybackMsg::SetSpeed(_)
                | PlaybackMsg::StepSpeed { .. }
                | PlaybackMsg::SetAutoSpeed(_)
                | PlaybackMsg::SetScrubbing(_),
            ) => true,
            Msg::Playback(_)
            | Msg::Stage(StageMsg::SelectTool(Some(_)))
            | Msg::Run(RunMsg::InjectFault(_))
            | Msg::Search(_)
                if active.blocks_playback() =>
            {
                return Some(translate("lesson-answer-first", &[]));
            }
            Msg::Stage(StageMsg::SelectTool(Some(kind))) => has_tool(kind),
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
}
