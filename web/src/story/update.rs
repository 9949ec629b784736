//! The run's own pace, and a story that has the page to itself.

use super::lookahead::Lookahead;
use crate::app::App;
use crate::browser;
use crate::navigation::request::OpenRequest;
use crate::run::session::Session;
use crate::shell::mode::Mode;

/// How long somebody may go ahead of the run for one picture, while it plays and while it stands still (ms).
const AHEAD: (f64, f64) = (3.0, 8.0);
/// How long it may take to find out where a story opens (ms).
const OPENS: f64 = 250.0;
/// Says that somebody wants the workbench around stories.
const WORKBENCH_STORAGE_KEY: &str = "netsplit-workbench";

/// Whether somebody has asked for the workbench around stories.
pub fn prefers_workbench() -> bool {
    browser::storage_get(WORKBENCH_STORAGE_KEY).as_deref() == Some("1")
}

/// Whether an address opens a story, and not a moment that somebody has chosen.
pub fn opens_story(opening: &OpenRequest) -> bool {
    matches!(opening, OpenRequest::Scenario(scenario) if !scenario.moments.is_empty() && scenario.view.cursor.is_none())
}

impl App {
    /// A run is opened: a story begins shortly before its first moment.
    pub fn prepare_story(&mut self, session: &mut Session) {
        let has_moments = !session.scenario.moments.is_empty();
        if has_moments && session.scenario.view.cursor.is_none() {
            session.seek_to_story_start(OPENS, browser::now_ms);
        }
        if self.ui.mode == Mode::Story && !has_moments {
            self.ui.mode = Mode::Workbench;
        }
    }

    /// Whoever opens a story is told it, unless they have asked for the workbench.
    pub fn choose_story_mode(&mut self, story: bool) {
        if matches!(self.ui.mode, Mode::Workbench | Mode::Story) {
            let alone = story && self.ui.options.allows_story_mode(Mode::Workbench, prefers_workbench());
            self.ui.mode = if alone { Mode::Story } else { Mode::Workbench };
            self.ui.compact = self.is_compact();
        }
    }

    /// Nothing but the story, or the workbench around it.
    pub fn set_story_mode(&mut self, alone: bool) {
        let (from, to) = if alone { (Mode::Workbench, Mode::Story) } else { (Mode::Story, Mode::Workbench) };
        if self.ui.mode != from {
            return;
        }
        self.ui.mode = to;
        browser::storage_set(WORKBENCH_STORAGE_KEY, if alone { "0" } else { "1" });
        self.focus.pending_selector = Some(".play");
        self.ui.compact = self.is_compact();
    }

    /// Lets somebody go ahead of the run, who then knows its pace and its moments. A picture is `stretch` times as long as
    /// usual. True where more is known.
    pub fn advance_lookahead(&mut self, stretch: f64) -> bool {
        let crowd = self.is_crowded();
        let Some(session) = self.run.session.as_mut().filter(|session| session.needs_lookahead()) else {
            return false;
        };
        // A crowd leaves no time for it.
        if crowd && session.scenario.moments.is_empty() {
            return false;
        }
        // At a speed by hand the workbench has use for the moments only: more of a long run would take memory.
        let needs_pace = session.playback.auto_speed || self.ui.mode == Mode::Story;
        if !needs_pace && session.lookahead.as_ref().is_some_and(Lookahead::all_moments_resolved) {
            return false;
        }
        session.advance_lookahead(
            if session.playback.playing { AHEAD.0 } else { AHEAD.1 * stretch },
            browser::now_ms,
        )
    }
}
