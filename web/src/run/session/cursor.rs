//! Moves the cursor: playing, stepping and seeking.

use super::{EVENTS_PER_CHUNK, Session};
use crate::story::lookahead::Lookahead;

impl Session {
    /// One picture's worth of work: `clock` gives wall milliseconds, `budget_ms` is how long it may take.
    /// True where the cursor moved.
    pub fn tick(&mut self, wall_ms: f64, budget_ms: f64, clock: impl Fn() -> f64) -> bool {
        let before = (self.branches.current().now(), self.branches.current().events());
        let played = self.playback.playing && self.seek_target.is_none();
        self.sync_breakpoints(played);
        if self.catch_up_second_run(budget_ms * 2.0, &clock) {
            // The run beside is being brought up to this one, which waits.
        } else if let Some(goal) = self.seek_target {
            self.continue_seek(goal, budget_ms * 2.0, &clock);
        } else if self.playback.playing {
            let lookahead = self.lookahead.as_ref().filter(|_| self.playback.auto_speed);
            if self.playback.reduced_motion {
                let still = lookahead.map(|lookahead| lookahead.next_still_frame(before.0));
                if self.playback.step_due(wall_ms, still.is_some()) {
                    match still {
                        Some(to) => self.advance_to(to, f64::MAX, &clock),
                        None => self.step_with_breakpoints(),
                    }
                }
            } else {
                let paced = lookahead.and_then(|lookahead| lookahead.next_cursor(before.0, wall_ms));
                let end = self.branches.current().duration();
                let target = paced.unwrap_or_else(|| self.playback.next_cursor(before.0, wall_ms, end));
                self.advance_to(target, budget_ms, &clock);
                let got = self.branches.current().now().saturating_sub(before.0);
                self.playback.record_frame(target.saturating_sub(before.0), got, wall_ms);
            }
            self.hit_breakpoint = self.branches.current_mut().take_stop();
            if self.branches.current().finished() || self.hit_breakpoint.is_some() {
                self.playback.set_playing(false);
            }
        }
        self.pause_when_condition_met();
        self.sync_second_run();
        self.run_checker(before.0, played);
        self.viewed_until = self.viewed_until.max(self.now());
        before != (self.branches.current().now(), self.branches.current().events())
    }

    fn advance_to(&mut self, target: u64, budget_ms: f64, clock: &impl Fn() -> f64) {
        let start = clock();
        loop {
            let step = self.branches.current_mut().advance(target, EVENTS_PER_CHUNK);
            self.sync_second_run();
            if step.done || clock() - start >= budget_ms {
                break;
            }
        }
    }

    /// So much of the way to where the cursor is to be.
    fn continue_seek(&mut self, goal: u64, budget_ms: f64, clock: &impl Fn() -> f64) {
        self.advance_to(goal, budget_ms, clock);
        if let Some(from) = self.landmark_search_from
            && let Some(found) = self.landmarks().into_iter().find(|mark| *mark > from)
        {
            self.seek(found);
        } else if self.branches.current().now() >= goal || self.branches.current().finished() {
            (self.seek_target, self.landmark_search_from) = (None, None);
        }
    }

    /// To an instant, and so much of the way at once: a run of usual size is never seen at its start.
    pub fn seek_eagerly(&mut self, to: u64, budget_ms: f64, clock: impl Fn() -> f64) {
        self.seek(to);
        if let Some(goal) = self.seek_target {
            self.continue_seek(goal, budget_ms, &clock);
        }
    }

    /// Plays or stops; at the end it starts anew.
    pub fn toggle_play(&mut self) {
        if !self.playback.playing && self.branches.current().finished() {
            self.seek(self.lookahead.as_ref().map_or(0, Lookahead::start_time));
        }
        (self.seek_target, self.landmark_search_from) = (None, None);
        self.playback.set_playing(!self.playback.playing);
    }

    /// To the previous or the next thing worth seeing: a violation, a fault, a point of the story; beyond what is simulated
    /// it is looked for.
    pub fn jump_to_landmark(&mut self, forward: bool) {
        self.playback.set_playing(false);
        let (now, marks) = (self.now(), self.landmarks());
        let at = marks.partition_point(|mark| if forward { *mark <= now } else { *mark < now });
        match if forward { marks.get(at) } else { marks[..at].last() } {
            Some(mark) => self.seek(*mark),
            None if forward => {
                self.seek(self.duration());
                self.landmark_search_from = self.seek_target.map(|_| now);
            }
            None => self.seek(0),
        }
    }

    pub(super) fn landmarks(&self) -> Vec<u64> {
        let mut marks = self.branches.current().landmarks();
        if let Some(beside) = &self.second_run {
            let x = beside.experiment();
            marks.extend([x.violations(), x.breach_marks()].iter().flatten().map(|(_, time)| *time));
            netsplit_lab::small::sort_by_key(&mut marks, |mark| *mark);
            marks.dedup();
        }
        marks
    }

    /// To an instant; far ahead it takes several pictures.
    pub fn seek(&mut self, to: u64) {
        self.landmark_search_from = None;
        let to = to.min(self.branches.current().duration());
        if to > self.branches.current().frontier() {
            self.seek_target = Some(to);
        } else {
            self.seek_target = None;
            self.branches.current_mut().seek(to);
            self.sync_second_run();
        }
    }

    /// One event on or back.
    pub fn step(&mut self, forward: bool) {
        self.playback.set_playing(false);
        self.seek_target = None;
        if forward && !self.branches.current().waits().is_empty() {
            self.step_with_breakpoints();
        } else if forward {
            self.branches.current_mut().step();
        } else {
            self.branches.current_mut().step_back();
        }
        self.sync_second_run();
    }

    /// To an event, by its number and instant.
    pub fn go_to_event(&mut self, event: u64, time: u64) {
        self.playback.set_playing(false);
        (self.seek_target, self.landmark_search_from) = (None, None);
        self.branches.current_mut().seek(time.saturating_sub(1));
        self.branches.current_mut().run_to_event(event);
        self.sync_second_run();
    }
}
