//! Drives the lookahead, which finds the run's automatic speed and the moments of its story.

use super::Session;
use crate::story::lookahead::Lookahead;

impl Session {
    /// Whether somebody is to go ahead: for the run's own pace, or for its story. Nobody does where the engine has enough to do.
    pub fn needs_lookahead(&self) -> bool {
        let wanted = self.playback.auto_speed || !self.scenario.moments.is_empty();
        wanted
            && !self.playback.lagging
            && self.lookahead.as_ref().is_none_or(|lookahead| !lookahead.complete)
    }

    /// Goes ahead for so long (ms). True where more is known.
    pub fn advance_lookahead(&mut self, budget_ms: f64, clock: impl Fn() -> f64) -> bool {
        if self.lookahead.is_none() {
            self.lookahead = Lookahead::new(self.branches.current().document(), &self.wait_condition, None);
        }
        self.lookahead.as_mut().is_some_and(|lookahead| lookahead.advance(budget_ms, &clock))
    }

    /// Another course of events may be shown: what is known of it is known anew.
    pub fn refresh_lookahead(&mut self) {
        let document = self.branches.current().document();
        if self.lookahead.as_ref().is_some_and(|lookahead| !lookahead.matches(document, &self.wait_condition))
        {
            self.lookahead = Lookahead::new(document, &self.wait_condition, self.lookahead.take());
        }
    }

    /// To where the story opens, if it takes no longer than this (ms) to find that out. A first moment that has an instant is
    /// near already.
    pub fn seek_to_story_start(&mut self, budget_ms: f64, clock: impl Fn() -> f64) {
        let mut lookahead = Lookahead::new(self.branches.current().document(), &self.wait_condition, None);
        let timed = self.scenario.moments.first().is_some_and(|moment| moment.at.is_some());
        let search = lookahead.as_mut().filter(|_| !timed);
        if let Some(opens) = search.and_then(|lookahead| lookahead.find_start(budget_ms, &clock)) {
            self.seek(opens);
        }
        self.lookahead = lookahead;
    }

    /// To the story's next moment, or the one before; where there is no story, to the next thing worth seeing.
    pub fn jump_to_moment(&mut self, forward: bool) {
        let (now, end) = (self.seek_target.unwrap_or(self.now()), self.duration());
        let story = self.lookahead.as_ref().filter(|lookahead| lookahead.next_moment(now).is_some());
        match story.map(|lookahead| lookahead.seek_target(now, forward, end)) {
            Some(to) => self.seek(to),
            None => self.jump_to_landmark(forward),
        }
    }

    /// The speed that the run's own pace has here is the one that is shown.
    pub fn sync_auto_speed(&mut self) {
        let speed = self.lookahead.as_ref().and_then(|lookahead| lookahead.speed_at(self.now()));
        if let Some(speed) = speed.filter(|_| self.playback.auto_speed) {
            self.playback.display_auto_speed(speed);
        }
    }
}
