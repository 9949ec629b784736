//! Switches between story mode, the workbench and a story's replay, and gives the lookahead its share of each
//! frame.
//!
//! The *workbench* is the full interface with all panels. The *lookahead* is a hidden copy of the run that
//! finds the story's moments and plans the playback speed.

use netsplit_lab::gallery;
use netsplit_lab::scenario::Scenario;

use super::link::{opens_as_story, remember_mode};
use super::lookahead::Lookahead;
use crate::app::App;
use crate::browser;
use crate::navigation::request::{self, OpenRequest};
use crate::run::session::Session;
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, Selection, Tab, Toast};

/// The lookahead's time budget per frame during playback and while paused (ms).
const PLAYING_BUDGET_MS: f64 = 3.0;
const PAUSED_BUDGET_MS: f64 = 8.0;
/// The time budget for finding the start of a story when it opens (ms).
const FIND_START_BUDGET_MS: f64 = 250.0;
/// How long a tutorial's last caption stays on screen after the workbench has opened (ms).
const TURN_NOTICE_MS: f64 = 10_000.0;

/// A choice on a story's end card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryMsg {
    /// Plays the story again with its fix.
    ReplayWithFix,
    /// Returns from the replay to the original story.
    BackToOriginal,
    /// Opens the workbench at the start of the story, before its first fault.
    TryIt,
}

impl StoryMsg {
    /// Returns the scenario that this message opens in place of the session's.
    pub fn scenario(self, session: &Session) -> Option<Scenario> {
        match self {
            Self::ReplayWithFix => session.scenario.with_fix(),
            Self::BackToOriginal => session.original_story.as_deref().cloned(),
            Self::TryIt => None,
        }
    }
}

/// Returns the gallery story that `scenario` replays with its fix, if it is such a replay.
fn original_in_gallery(scenario: &Scenario) -> Option<Box<Scenario>> {
    scenario.ending().filter(|ending| !ending.has_replay)?;
    let id = scenario.view.story.as_deref()?;
    // Searching the text avoids validating the story a second time.
    gallery::document(id).filter(|document| document.contains("\"replay\":"))?;
    let OpenRequest::Scenario(original) = request::from_gallery(id) else { return None };
    Some(original)
}

impl App {
    /// Handles a choice on the end card.
    pub fn update_story(&mut self, msg: StoryMsg) {
        let Some(session) = self.run.session.as_mut() else { return };
        if msg == StoryMsg::TryIt {
            session.rewind_before_faults();
            return self.set_story_mode(false);
        }
        let Some(scenario) = msg.scenario(session) else { return };
        let mut previous = session.scenario.clone();
        previous.view.clear_cursor();
        // An embed's history belongs to its host page.
        if self.ui.mode != Mode::Embed {
            browser::save_cursor();
            browser::push_run_url();
            self.history_id = browser::new_history_id();
            self.clear_run_url();
        }
        if !self.open_playing(scenario) {
            return self.show_open_error();
        }
        if let Some(session) = self.run.session.as_mut().filter(|_| msg == StoryMsg::ReplayWithFix) {
            session.original_story = Some(Box::new(previous));
        }
    }

    /// Gives the user the console when a tutorial reaches its last moment. Returns whether it did.
    pub fn offer_turn(&mut self) -> bool {
        // Dragging the playhead across the moment does not count.
        let session = self.run.session.as_mut().filter(|_| !self.run.timeline_frozen);
        if !session.is_some_and(Session::take_turn) {
            return false;
        }
        if self.ui.presenting || !self.ui.options.editable {
            return true;
        }
        if self.ui.mode == Mode::Embed {
            self.ui.options.panel.get_or_insert(Tab::Inspector);
        } else {
            self.set_story_mode(false);
            // The workbench shows no captions.
            let caption = self.run.scenario.moments.last().map(|moment| moment.text.clone());
            let notice = Toast::notice(caption.unwrap_or_default(), TURN_NOTICE_MS);
            // The caption asks the user to pick a tool, so it must not cover the toolbar.
            self.show_toast(Toast { at_bottom: true, ..notice });
            self.focus.pending_selector = Some("#console");
        }
        if let Some(server) = self.run.frame.nodes.iter().find(|node| !node.client && node.is_present()) {
            self.ui.inspect(Selection::Node(server.id));
            self.ui.drawer = Drawer::Analysis;
        }
        true
    }

    /// Seeks a newly opened story to just before its first moment. Leaves story mode if the run is not a story.
    pub fn prepare_story(&mut self, session: &mut Session) {
        let has_moments = !session.scenario.moments.is_empty();
        if has_moments && session.scenario.view.cursor.is_none() {
            session.seek_to_story_start(FIND_START_BUDGET_MS, browser::now_ms);
        }
        session.original_story = original_in_gallery(&session.scenario);
        session.detect_changed_story();
        if self.ui.mode == Mode::Story && !has_moments {
            self.ui.mode = Mode::Workbench;
        }
    }

    /// Picks the mode for a scenario that is about to be opened from `link`. A lesson needs the workbench.
    pub fn choose_story_mode(&mut self, link: &str, scenario: &Scenario) {
        if matches!(self.ui.mode, Mode::Workbench | Mode::Story) {
            let story_mode = self.ui.lesson.is_none() && opens_as_story(link, scenario, &self.ui.options);
            self.ui.mode = if story_mode { Mode::Story } else { Mode::Workbench };
            self.ui.compact = self.is_compact();
        }
    }

    /// Switches between story mode and the workbench.
    pub fn set_story_mode(&mut self, story_mode: bool) {
        let (from, to) =
            if story_mode { (Mode::Workbench, Mode::Story) } else { (Mode::Story, Mode::Workbench) };
        if self.ui.mode != from {
            return;
        }
        self.ui.mode = to;
        if story_mode {
            // A story has no toolbar, and an active tool's options would replace the legend.
            self.stage.tool = None;
        }
        self.save_run_to_history();
        // Move the focus to the play button, which exists in both modes.
        self.focus.pending_selector = Some(".play");
        self.ui.compact = self.is_compact();
    }

    /// Switches to story mode or the workbench at the user's request, and remembers the choice.
    pub fn choose_mode(&mut self, mode: Mode) {
        if self.ui.mode != mode {
            remember_mode(mode == Mode::Story);
            self.set_story_mode(mode == Mode::Story);
        }
    }

    /// Advances the lookahead for one frame, and returns whether its plan changed. `budget_factor` is the
    /// frame's length relative to a normal frame. It scales the time budget while the run is paused.
    pub fn advance_lookahead(&mut self, budget_factor: f64) -> bool {
        let is_crowded = self.is_crowded();
        let Some(session) = self.run.session.as_mut().filter(|session| session.needs_lookahead()) else {
            return false;
        };
        // A very large cluster leaves no time in a frame, so skip the lookahead unless a story depends on it.
        if is_crowded && session.scenario.moments.is_empty() {
            return false;
        }
        // At a manual speed, the workbench needs only the moments. Simulating further would waste memory.
        let needs_pace = session.playback.auto_speed || session.narration.is_visible;
        if !needs_pace && session.lookahead.as_ref().is_some_and(Lookahead::all_moments_resolved) {
            return false;
        }
        let budget_ms =
            if session.playback.playing { PLAYING_BUDGET_MS } else { PAUSED_BUDGET_MS * budget_factor };
        let has_new_plan = session.advance_lookahead(budget_ms, browser::now_ms);
        // The plan is the axis of the story's timeline, so the playhead moves with it.
        self.needs_redraw |= has_new_plan && session.narration.is_visible;
        has_new_plan
    }
}
