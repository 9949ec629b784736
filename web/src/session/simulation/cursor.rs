//! Moves the cursor: playing, stepping and seeking.
//!
//! The *cursor* is the simulated time on display (ns). The *lookahead* is a copy of the run that simulates
//! ahead of it, to choose the automatic speed. The *second run* is the other run of a comparison.

use netsplit_lab::run::experiment::bookmark::matches_saved_hash;
use netsplit_lab::run::experiment::pacing::position_before;
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::{SeekTarget, capabilities_of};

use super::playback::Direction;
use super::{EVENTS_PER_CHUNK, EVENTS_PER_EDIT, EVENTS_PER_SEEK, Session};

/// A time budget that lets the simulation run until it reaches its target.
const UNLIMITED_BUDGET_MS: f64 = f64::MAX;
/// The time that user-written code gets to reach the next still frame.
const CODE_STILL_BUDGET_MS: f64 = 200.0;

impl Session {
    /// Advances playback or a pending seek by one animation frame, and returns whether the cursor moved.
    ///
    /// `wall_ms` is the time since the previous frame. The simulation may run for about `budget_ms`, or twice
    /// that while seeking, as measured by `clock`.
    pub fn tick(&mut self, wall_ms: f64, budget_ms: f64, clock: impl Fn() -> f64) -> bool {
        let (start_time, start_events) = (self.now(), self.event_count());
        let is_playing = self.playback.playing && self.seek_target.is_none();
        self.sync_breakpoints(is_playing);
        let is_starting = self.continue_starting_second_run();
        let second_run_is_behind = is_starting || self.catch_up_second_run(budget_ms * 2.0, &clock);
        if second_run_is_behind {
            // The main run waits until the second run has caught up.
        } else if let Some(target) = self.seek_target {
            self.continue_seek(target, budget_ms * 2.0, &clock);
        } else if self.playback.playing && !self.rest_at_moment(wall_ms) {
            self.play_frame(wall_ms, budget_ms, &clock);
        }
        self.pause_when_condition_met();
        self.pause_at_awaited_reply();
        self.sync_second_run();
        let has_crashed = is_playing && self.pause_at_crash(start_time, start_events);
        self.run_checker(start_time, is_playing && !has_crashed);
        self.viewed_until = self.viewed_until.max(self.now());
        is_starting || (start_time, start_events) != (self.now(), self.event_count())
    }

    /// Plays for one frame, and pauses at a breakpoint or at the end of the run.
    fn play_frame(&mut self, wall_ms: f64, budget_ms: f64, clock: &impl Fn() -> f64) {
        let start = self.now();
        let lookahead = self.lookahead.as_ref().filter(|_| self.playback.auto_speed);
        if self.playback.reduced_motion {
            let next_still = lookahead.map(|lookahead| lookahead.next_still_frame(start));
            self.play_without_motion(next_still, wall_ms, clock);
        } else {
            let auto_target = lookahead.and_then(|lookahead| lookahead.next_cursor(start, wall_ms));
            let end = self.duration();
            let target = auto_target.unwrap_or_else(|| self.playback.next_cursor(start, wall_ms, end));
            let target = self.limit_to_next_moment(target);
            self.advance_to(target, budget_ms, clock);
            let achieved = self.now().saturating_sub(start);
            self.playback.record_frame(target.saturating_sub(start), achieved, wall_ms);
        }
        self.hit_breakpoint = self.branches.current_mut().stop_conditions_mut().take_hit();
        if self.finished() || self.hit_breakpoint.is_some() {
            self.playback.set_playing(false);
        }
    }

    /// Instead of animating, jumps to the next still frame when that is due, or to the next event if there is none.
    fn play_without_motion(&mut self, planned_still: Option<u64>, wall_ms: f64, clock: &impl Fn() -> f64) {
        // A run that plays in real time has far too many events to show each.
        let is_real_time = capabilities_of(&self.scenario).plays_in_real_time;
        let next_still =
            planned_still.or(is_real_time.then(|| self.playback.next_still(self.now(), self.duration())));
        let is_due = self.playback.step_due(wall_ms, next_still.is_some());
        if !is_due {
            return;
        }
        let Some(time) = next_still else { return self.step_with_breakpoints() };
        let has_slow_events = capabilities_of(&self.scenario).has_slow_events;
        let budget_ms = if has_slow_events { CODE_STILL_BUDGET_MS } else { UNLIMITED_BUDGET_MS };
        self.advance_to(self.limit_to_next_moment(time), budget_ms, clock);
    }

    /// Simulates toward `target` until it is reached or the budget is spent.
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

    /// Continues a pending seek. A landmark search ends early, at the first landmark that it finds.
    fn continue_seek(&mut self, target: u64, budget_ms: f64, clock: &impl Fn() -> f64) {
        if let Some(exact_target) = self.interrupted_seek {
            let start = clock();
            while !self.seek_toward(exact_target, target, EVENTS_PER_CHUNK) && clock() - start < budget_ms {}
            return;
        }
        self.advance_to(target, budget_ms, clock);
        if let Some(from) = self.landmark_search_from
            && let Some(found) = self.landmarks().into_iter().find(|mark| *mark > from)
        {
            self.seek(found);
        } else if self.branches.current().now() >= target || self.branches.current().finished() {
            self.cancel_seek();
        }
    }

    /// Moves toward `target`, which is at `time`. Returns whether it arrived, and otherwise leaves the seek pending.
    pub(super) fn seek_toward(&mut self, target: SeekTarget, time: u64, budget_events: u64) -> bool {
        let has_arrived = self.branches.current_mut().seek_toward(target, budget_events);
        self.seek_target = (!has_arrived).then_some(time);
        self.interrupted_seek = (!has_arrived).then_some(target);
        if has_arrived {
            if target == SeekTarget::SavedCursor {
                self.hash_mismatch = matches_saved_hash(self.experiment()) == Some(false);
            }
            self.sync_second_run();
        }
        has_arrived
    }

    /// Abandons any pending seek or landmark search.
    pub(super) fn cancel_seek(&mut self) {
        self.seek_target = None;
        self.interrupted_seek = None;
        self.landmark_search_from = None;
    }

    /// Seeks, and spends up to `budget_ms` on it right away. A typical run arrives before the next frame, so
    /// its start never flashes on screen.
    pub fn seek_eagerly(&mut self, time: u64, budget_ms: f64, clock: impl Fn() -> f64) {
        self.seek(time);
        if let Some(target) = self.seek_target {
            self.continue_seek(target, budget_ms, &clock);
        }
    }

    /// Plays or pauses. At the end of the run, playback restarts from the beginning.
    pub fn toggle_play(&mut self) {
        if !self.playback.playing && self.branches.current().finished() {
            self.rewind_story();
        } else {
            self.skip_rest();
        }
        self.cancel_seek();
        self.playback.set_playing(!self.playback.playing);
    }

    /// Pauses and jumps to the next or previous landmark. If no later landmark is known yet, this simulates
    /// ahead to find one.
    pub fn jump_to_landmark(&mut self, direction: Direction) {
        self.playback.set_playing(false);
        let now = self.now();
        let landmarks = self.landmarks();
        let forward = direction == Direction::Forward;
        let nearest = if forward {
            landmarks.iter().find(|time| **time > now)
        } else {
            landmarks.iter().rfind(|time| **time < now)
        };
        match nearest {
            Some(time) => self.seek(*time),
            None if forward => {
                self.seek(self.duration());
                // If that seek is still pending, make it stop at the first landmark after `now`.
                self.landmark_search_from = self.seek_target.map(|_| now);
            }
            None => self.seek(0),
        }
    }

    /// Returns the sorted times of the landmarks simulated so far: notable events, faults, violations and the
    /// start of each burst of failed operations. Includes the second run's violations.
    pub(super) fn landmarks(&self) -> Vec<u64> {
        let mut times = self.branches.current().event_log().landmarks();
        if let Some(second_run) = &self.second_run {
            let checks = second_run.experiment().checks();
            times.extend(
                [checks.violations(), checks.invariant_violation_marks()]
                    .iter()
                    .flatten()
                    .map(|mark| mark.time),
            );
            netsplit_lab::small::sort_by_key(&mut times, |time| *time);
            times.dedup();
        }
        times
    }

    /// Moves the cursor to `time`. Beyond the simulated part of the run, or if user-written code is slow to
    /// replay, [`Self::tick`] completes the seek over several frames.
    pub fn seek(&mut self, time: u64) {
        self.cancel_seek();
        let time = time.min(self.branches.current().duration());
        if time > self.branches.current().frontier() {
            self.seek_target = Some(time);
        } else {
            self.seek_toward(SeekTarget::Time(time), time, EVENTS_PER_SEEK);
        }
    }

    /// Pauses and moves by one event.
    pub fn step(&mut self, direction: Direction) {
        self.playback.set_playing(false);
        // An earlier step through user-written code may still be replaying.
        let pending = match self.interrupted_seek {
            Some(SeekTarget::Event(event)) => Some((event, self.edit_time())),
            _ => None,
        };
        let target = if direction == Direction::Backward {
            position_before(self.experiment(), pending.map_or(self.event_count(), |(event, _)| event))
        } else {
            pending.map(|(event, time)| EventMark { event: event + 1, time })
        };
        self.cancel_seek();
        if let Some(EventMark { event, time }) = target {
            self.seek_toward(SeekTarget::Event(event), time, EVENTS_PER_EDIT);
        } else if direction == Direction::Backward {
            self.branches.current_mut().step_back();
        } else if !self.branches.current().stop_conditions().goal_progress().is_empty() {
            // A lesson goal is set, and a plain step would not evaluate it.
            self.step_with_breakpoints();
        } else {
            self.branches.current_mut().step();
        }
        self.sync_second_run();
    }

    /// Pauses and moves the cursor to the event with this number, which happens at `time`.
    pub fn go_to_event(&mut self, event: u64, time: u64) {
        self.playback.set_playing(false);
        self.cancel_seek();
        if capabilities_of(&self.scenario).has_slow_events {
            self.seek_toward(SeekTarget::Event(event), time, EVENTS_PER_SEEK);
            return;
        }
        // Several events can share one time, so stop just before it and step to the exact event.
        self.branches.current_mut().seek(time.saturating_sub(1));
        self.branches.current_mut().run_to_event(event);
        self.sync_second_run();
    }
}
