//! Plays a copy of a story through its storyboard, and then the replay with its fix, and draws each image.

use netsplit_lab::scenario::{Problems, Scenario};

use super::slide::Composer;
use super::storyboard::{FRAMES_PER_SECOND, Shot};
use crate::session::simulation::Session;
use crate::session::simulation::lookahead::Lookahead;

pub struct Reel {
    /// The story, and its replay if it has one.
    acts: Vec<Act>,
    composer: Composer,
    storyboard: fn(&Session, &Lookahead) -> Vec<Shot>,
    /// The number of shots that have been drawn, in all acts.
    drawn_shots: usize,
    is_seeking: bool,
}

struct Act {
    session: Session,
    /// Empty until the lookahead has found the moments.
    shots: Vec<Shot>,
}

impl Act {
    fn open(mut story: Scenario) -> Result<Self, Problems> {
        story.view.clear_cursor();
        story.view.breakpoints.clear();
        Ok(Self { session: Session::open(story)?, shots: Vec::new() })
    }
}

impl Reel {
    pub fn new(
        story: &Scenario,
        title: String,
        storyboard: fn(&Session, &Lookahead) -> Vec<Shot>,
    ) -> Result<Self, Problems> {
        let mut acts = vec![Act::open(story.clone())?];
        if let Some(replay) = story.with_fix() {
            acts.push_mut(Act::open(replay)?).session.original_story = Some(Box::new(story.clone()));
        }
        Ok(Self { acts, composer: Composer::new(title), storyboard, drawn_shots: 0, is_seeking: false })
    }

    pub fn title(&self) -> &str {
        &self.composer.title
    }

    pub fn is_finished(&self) -> bool {
        self.percent() == 100
    }

    pub fn percent(&self) -> usize {
        100 * self.drawn_shots / self.acts.iter().map(|act| act.shots.len()).sum::<usize>().max(1)
    }

    /// Returns the number of moments that are left out, because they never occur.
    pub fn missing_moments(&self) -> usize {
        let lookaheads = self.acts.iter().filter_map(|act| act.session.lookahead.as_ref());
        lookaheads.filter(|it| it.complete).map(|it| it.moment_times.len() - it.moments().count()).sum()
    }

    /// Simulates for about `budget_ms`. Returns the next image as an SVG document, if that was enough to reach it.
    pub fn advance(&mut self, budget_ms: f64, clock: fn() -> f64) -> Option<(Shot, String)> {
        for Act { session, shots } in self.acts.iter_mut().filter(|act| act.shots.is_empty()) {
            session.advance_lookahead(budget_ms, clock);
            *shots = (self.storyboard)(session, session.lookahead.as_ref().filter(|it| it.complete)?);
        }
        let (act, index) = match self.drawn_shots.checked_sub(self.acts[0].shots.len()) {
            Some(index) => (self.acts.get_mut(1)?, index),
            None => (&mut self.acts[0], self.drawn_shots),
        };
        let (shot, session) = (*act.shots.get(index)?, &mut act.session);
        if !self.is_seeking {
            session.seek(shot.time);
        }
        session.tick(0.0, budget_ms, clock);
        self.is_seeking = session.seek_target.is_some() || session.is_catching_up();
        if self.is_seeking {
            return None;
        }
        if index == 0 {
            self.composer.panes = Default::default();
        }
        // A held shot counts as one frame, so that a design's calls resume where they stopped.
        let viewing_ms = index as f64 * 1e3 / f64::from(FRAMES_PER_SECOND);
        self.drawn_shots += 1;
        self.composer.capture(session, shot.content, viewing_ms);
        let shot = Shot { is_replay: session.original_story.is_some(), ..shot };
        Some((shot, self.composer.compose(session, shot.content, shot.answered)))
    }
}
