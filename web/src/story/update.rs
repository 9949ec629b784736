//! The run's own pace, and a story that has the page to itself.

use super::App;
use crate::browser;
use crate::model::face::Face;
use crate::model::guide::Guide;
use crate::model::opening::Opening;
use crate::model::session::Session;

/// How long somebody may go ahead of the run for one picture, while it plays and while it stands still (ms).
const AHEAD: (f64, f64) = (3.0, 8.0);
/// How long it may take to find out where a story opens (ms).
const OPENS: f64 = 250.0;
/// Says that somebody wants the workbench around stories.
const WORKBENCH: &str = "netsplit-workbench";

/// Whether somebody has asked for the workbench around stories.
pub fn workbench() -> bool {
    browser::stored(WORKBENCH).as_deref() == Some("1")
}

/// Whether an address opens a story, and not a moment that somebody has chosen.
pub fn opens(opening: &Opening) -> bool {
    matches!(opening, Opening::Scenario(scenario) if !scenario.moments.is_empty() && scenario.view.cursor.is_none())
}

impl App {
    /// A run is opened: a story begins shortly before its first moment.
    pub(super) fn story(&mut self, session: &mut Session) {
        let tells = !session.scenario.moments.is_empty();
        if tells && session.scenario.view.cursor.is_none() {
            session.open_story(OPENS, browser::wall);
        }
        if self.ui.face == Face::Story && !tells {
            self.ui.face = Face::Full;
        }
    }

    /// Whoever opens a story is told it, unless they have asked for the workbench.
    pub(super) fn tell(&mut self, story: bool) {
        if matches!(self.ui.face, Face::Full | Face::Story) {
            let alone = story && self.ui.wishes.tells(Face::Full, workbench());
            self.ui.face = if alone { Face::Story } else { Face::Full };
            self.ui.slim = self.is_slim();
        }
    }

    /// Nothing but the story, or the workbench around it.
    pub(super) fn turn_story(&mut self, alone: bool) {
        let (from, to) = if alone { (Face::Full, Face::Story) } else { (Face::Story, Face::Full) };
        if self.ui.face != from {
            return;
        }
        self.ui.face = to;
        browser::store(WORKBENCH, if alone { "0" } else { "1" });
        self.focus.goal = Some(".play");
        self.ui.slim = self.is_slim();
    }

    /// Lets somebody go ahead of the run, who then knows its pace and its moments. A picture is `stretch` times as long as
    /// usual. True where more is known.
    pub(super) fn go_ahead(&mut self, stretch: f64) -> bool {
        let crowd = self.crowd();
        let Some(session) = self.run.session.as_mut().filter(|session| session.wants_guide()) else {
            return false;
        };
        // A crowd leaves no time for it.
        if crowd && session.scenario.moments.is_empty() {
            return false;
        }
        // At a speed by hand the workbench has use for the moments only: more of a long run would take memory.
        let told = session.playback.own || self.ui.face == Face::Story;
        if !told && session.guide.as_ref().is_some_and(Guide::found) {
            return false;
        }
        session.go_ahead(if session.playback.playing { AHEAD.0 } else { AHEAD.1 * stretch }, browser::wall)
    }
}
