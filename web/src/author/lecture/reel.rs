//! Plays a copy of a story through its storyboard, a slice at a time, and draws each image.

use netsplit_lab::scenario::{Problems, Scenario};

use super::slide::Composer;
use super::storyboard::{FRAMES_PER_SECOND, Shot};
use crate::session::simulation::Session;
use crate::session::simulation::lookahead::Lookahead;

pub struct Reel {
    session: Session,
    composer: Composer,
    storyboard: fn(&Session, &Lookahead) -> Vec<Shot>,
    /// Empty until the lookahead has found the moments.
    shots: Vec<Shot>,
    drawn_shots: usize,
    is_seeking: bool,
}

impl Reel {
    pub fn new(
        story: &Scenario,
        title: String,
        storyboard: fn(&Session, &Lookahead) -> Vec<Shot>,
    ) -> Result<Self, Problems> {
        let mut story = story.clone();
        story.view.clear_cursor();
        story.view.breakpoints.clear();
        let (session, composer) = (Session::open(story)?, Composer::new(title));
        Ok(Self { session, composer, storyboard, shots: Vec::new(), drawn_shots: 0, is_seeking: false })
    }

    pub fn title(&self) -> &str {
        &self.composer.title
    }

    pub fn is_finished(&self) -> bool {
        self.percent() == 100
    }

    pub fn percent(&self) -> usize {
        100 * self.drawn_shots / self.shots.len().max(1)
    }

    /// Returns the number of moments that are left out, because they never occur.
    pub fn missing_moments(&self) -> usize {
        let lookahead = self.session.lookahead.as_ref().filter(|it| it.complete);
        lookahead.map_or(0, |it| it.moment_times.len() - it.moments().count())
    }

    /// Simulates for about `budget_ms`. Returns the next image as an SVG document, if that was enough to reach it.
    pub fn advance(&mut self, budget_ms: f64, clock: fn() -> f64) -> Option<(Shot, String)> {
        let session = &mut self.session;
        if self.shots.is_empty() {
            session.advance_lookahead(budget_ms, clock);
            self.shots = (self.storyboard)(session, session.lookahead.as_ref().filter(|it| it.complete)?);
        }
        let shot = *self.shots.get(self.drawn_shots)?;
        if !self.is_seeking {
            session.seek(shot.time);
        }
        session.tick(0.0, budget_ms, clock);
        self.is_seeking = session.seek_target.is_some() || session.is_catching_up();
        if self.is_seeking {
            return None;
        }
        // Rests do not count, so a design's calls resume where they have stopped.
        let viewing_ms = self.drawn_shots as f64 * 1e3 / f64::from(FRAMES_PER_SECOND);
        self.drawn_shots += 1;
        self.composer.capture(session, shot.content, viewing_ms);
        Some((shot, self.composer.compose(session, shot.content, shot.answered)))
    }
}
