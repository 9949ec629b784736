//! Drives the lookahead, which finds the run's automatic speed and the moments of its story.
//!
//! The *lookahead* is a copy of the run that simulates ahead of the cursor. `budget_ms` is always wall-clock
//! time, as measured by `clock`.

use netsplit_lab::scenario::Scenario;

use super::Session;
use super::lookahead::Lookahead;

impl Session {
    /// Returns whether automatic speed or the story needs more lookahead. It is suspended while playback
    /// lags.
    pub fn needs_lookahead(&self) -> bool {
        let wanted = self.playback.auto_speed || !self.scenario.moments.is_empty();
        wanted
            && !self.playback.lagging
            && self.lookahead.as_ref().is_none_or(|lookahead| !lookahead.complete)
    }

    /// Runs the lookahead for up to `budget_ms`. Returns whether it has new results.
    pub fn advance_lookahead(&mut self, budget_ms: f64, clock: impl Fn() -> f64) -> bool {
        if self.lookahead.is_none() {
            self.lookahead = Lookahead::new(self.branches.current().document(), &self.wait_condition, None);
        }
        self.lookahead.as_mut().is_some_and(|lookahead| lookahead.advance(budget_ms, &clock))
    }

    /// Replaces the story of a run that has no branches, without restarting it.
    pub fn set_story(&mut self, story: &Scenario) {
        let (old, new) = (&self.scenario.moments, &story.moments);
        let has_same_times =
            old.iter().map(|it| (it.at, &it.when)).eq(new.iter().map(|it| (it.at, &it.when)));
        self.branches.current_mut().set_story(story);
        self.scenario.clone_from(story);
        if !has_same_times {
            self.lookahead = Lookahead::new(story, &self.wait_condition, None);
        }
    }

    /// Restarts the lookahead if the scenario or the goal has changed.
    pub fn refresh_lookahead(&mut self) {
        let document = self.branches.current().document();
        if self.lookahead.as_ref().is_some_and(|lookahead| !lookahead.matches(document, &self.wait_condition))
        {
            self.lookahead = Lookahead::new(document, &self.wait_condition, self.lookahead.take());
        }
    }

    /// Seeks to the start of the story, if the lookahead finds it within `budget_ms`. No search is needed if
    /// the first moment has a fixed time.
    pub fn seek_to_story_start(&mut self, budget_ms: f64, clock: impl Fn() -> f64) {
        let mut lookahead = Lookahead::new(self.branches.current().document(), &self.wait_condition, None);
        let has_fixed_time = self.scenario.moments.first().is_some_and(|moment| moment.at.is_some());
        if !has_fixed_time
            && let Some(start) = lookahead.as_mut().and_then(|it| it.find_start(budget_ms, &clock))
        {
            self.seek(start);
        }
        self.lookahead = lookahead;
    }

    /// Updates the displayed speed to the automatic speed at the cursor.
    pub fn sync_auto_speed(&mut self) {
        let speed = self.lookahead.as_ref().and_then(|lookahead| lookahead.speed_at(self.now()));
        if self.playback.auto_speed
            && let Some(speed) = speed
        {
            self.playback.set_rounded_auto_speed(speed);
        }
    }
}
