//! Switches between story mode and the workbench, and gives the lookahead its share of each frame.
//!
//! The *workbench* is the full interface with all panels. The *lookahead* is a hidden copy of the run that
//! finds the story's moments and plans the playback speed.

use super::lookahead::Lookahead;
use crate::app::App;
use crate::browser;
use crate::navigation::request::OpenRequest;
use crate::run::session::Session;
use crate::shell::mode::Mode;

/// The lookahead's time budget per frame during playback and while paused (ms).
const PLAYING_BUDGET_MS: f64 = 3.0;
const PAUSED_BUDGET_MS: f64 = 8.0;
/// The time budget for finding the start of a story when it opens (ms).
const FIND_START_BUDGET_MS: f64 = 250.0;
/// The `localStorage` key that is `"1"` if the user left story mode for the workbench.
const WORKBENCH_STORAGE_KEY: &str = "netsplit-workbench";

/// Returns whether the user prefers to see stories in the workbench.
pub fn prefers_workbench() -> bool {
    browser::storage_get(WORKBENCH_STORAGE_KEY).as_deref() == Some("1")
}

/// Returns whether the request opens a story from its start, as opposed to a link to a specific time.
pub fn opens_story(request: &OpenRequest) -> bool {
    let OpenRequest::Scenario(scenario) = request else { return false };
    !scenario.moments.is_empty() && scenario.view.cursor.is_none()
}

impl App {
    /// Seeks a newly opened story to just before its first moment. Leaves story mode if the run is not a story.
    pub fn prepare_story(&mut self, session: &mut Session) {
        let has_moments = !session.scenario.moments.is_empty();
        if has_moments && session.scenario.view.cursor.is_none() {
            session.seek_to_story_start(FIND_START_BUDGET_MS, browser::now_ms);
        }
        if self.ui.mode == Mode::Story && !has_moments {
            self.ui.mode = Mode::Workbench;
        }
    }

    /// Picks the mode for a newly opened run: story mode for a story, unless the user prefers the workbench.
    pub fn choose_story_mode(&mut self, is_story: bool) {
        if matches!(self.ui.mode, Mode::Workbench | Mode::Story) {
            let story_mode =
                is_story && self.ui.options.allows_story_mode(Mode::Workbench, prefers_workbench());
            self.ui.mode = if story_mode { Mode::Story } else { Mode::Workbench };
            self.ui.compact = self.is_compact();
        }
    }

    /// Switches between story mode and the workbench at the user's request, and remembers the choice.
    pub fn set_story_mode(&mut self, story_mode: bool) {
        let (from, to) =
            if story_mode { (Mode::Workbench, Mode::Story) } else { (Mode::Story, Mode::Workbench) };
        if self.ui.mode != from {
            return;
        }
        self.ui.mode = to;
        browser::storage_set(WORKBENCH_STORAGE_KEY, if story_mode { "0" } else { "1" });
        // Move the focus to the play button, which exists in both modes.
        self.focus.pending_selector = Some(".play");
        self.ui.compact = self.is_compact();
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
        let needs_pace = session.playback.auto_speed || self.ui.mode == Mode::Story;
        if !needs_pace && session.lookahead.as_ref().is_some_and(Lookahead::all_moments_resolved) {
            return false;
        }
        let budget_ms =
            if session.playback.playing { PLAYING_BUDGET_MS } else { PAUSED_BUDGET_MS * budget_factor };
        session.advance_lookahead(budget_ms, browser::now_ms)
    }
}
