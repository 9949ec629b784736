//! Pauses playback at violations, breakpoints, lesson goals and console replies.
//!
//! Only the first violation of each *finding id* pauses playback. That id names the violated invariant or
//! the anomaly, and `reported_kinds` lists the ids seen so far. [`ViolationKind`] is coarser: it only tells
//! consistency violations from invariant violations.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::breakpoints::{Breakpoint, set_goal};
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::scenario::BreakpointSpec;
use netsplit_lab::{Experiment, Grade, capabilities_of};

use super::Session;
use super::code::crash_since;
use super::lookahead::WaitCondition;
use super::panels::ViolationKind;

/// The checker's step budget per animation frame.
pub(super) const CHECKER_STEPS_PER_FRAME: u64 = 4_096;

/// The most violations of each [`ViolationKind`] that one frame examines.
const MAX_FINDINGS_PER_FRAME: usize = 64;

/// A violation that pauses playback because it is the first with its finding id.
#[derive(Clone, Copy)]
pub struct StopReason {
    pub(super) time: u64,
    pub(super) kind: ViolationKind,
    /// The index among the run's violations of that `kind`.
    pub(super) index: usize,
    /// The id of the violated invariant, or of the kind of anomaly that clients observed.
    pub(super) finding_id: Option<&'static str>,
}

impl StopReason {
    /// Finds the first violation in `(from, to]` whose finding id has not been reported. Skips violations of
    /// guarantees that the system never made.
    pub(super) fn first_between(
        experiment: &Experiment,
        reported_kinds: &[&'static str],
        from: u64,
        to: u64,
    ) -> Option<Self> {
        let mut first: Option<Self> = None;
        for kind in [ViolationKind::Consistency, ViolationKind::Invariant] {
            let marks = match kind {
                ViolationKind::Consistency => experiment.checks().violations(),
                ViolationKind::Invariant => experiment.checks().invariant_violation_marks(),
            };
            let start = marks.partition_point(|mark| mark.time <= from);
            if start == marks.len() {
                continue;
            }
            let grades = match kind {
                ViolationKind::Consistency => experiment.checks().violation_grades(),
                ViolationKind::Invariant => experiment.checks().invariant_violation_grades(),
            };
            for (index, EventMark { time, .. }) in
                marks.into_iter().enumerate().skip(start).take(MAX_FINDINGS_PER_FRAME)
            {
                let finding_id = match kind {
                    ViolationKind::Consistency => experiment.checks().finding_kind(index),
                    ViolationKind::Invariant => experiment.checks().violated_invariant(index),
                };
                let has_earlier_match = first.is_some_and(|first| first.time <= time);
                if time > to || has_earlier_match {
                    break;
                }
                let was_promised = grades.get(index).is_none_or(|grade| *grade != Grade::NeverPromised);
                if was_promised && finding_id.is_some_and(|id| !reported_kinds.contains(&id)) {
                    first = Some(Self { time, kind, index, finding_id });
                }
            }
        }
        first
    }

    /// Describes the violation for the user.
    pub(super) fn describe(&self, experiment: &Experiment) -> Option<String> {
        let checks = experiment.checks();
        if self.kind == ViolationKind::Invariant {
            checks.invariant_violation(self.index).map(|violation| violation.sentence)
        } else {
            checks.finding(self.index).map(|finding| format!("{}: {}", finding.title, finding.sentence))
        }
    }
}

impl Session {
    /// Makes the run pause once all `conditions` hold at the same time. An empty list clears the goal.
    pub fn wait_for(&mut self, conditions: &[BreakpointSpec]) {
        set_goal(self.branches.current_mut(), conditions);
        self.wait_condition = WaitCondition { since: self.now(), conditions: conditions.to_vec() };
        self.condition_met_at = None;
        self.refresh_lookahead();
    }

    /// Pauses if the goal has just been met. Unlike a breakpoint, a goal also interrupts a seek.
    pub(super) fn pause_when_condition_met(&mut self) {
        let met_at = self.branches.current().stop_conditions().goal_met_at();
        if met_at.is_some() && met_at != self.condition_met_at {
            self.playback.set_playing(false);
            self.cancel_seek();
        }
        self.condition_met_at = met_at;
    }

    /// Pauses at a crash of the user's code after this event, unless a story is narrated. Returns whether it did.
    pub(super) fn pause_at_crash(&mut self, time: u64, event: u64) -> bool {
        // The nodes start before playback does, so a syntax error is already in the past.
        let event = if time == 0 && self.crash_time.is_none() { 0 } else { event };
        let Some(crash) = crash_since(self.experiment(), event) else { return false };
        if self.narration.is_visible {
            return false;
        }
        self.playback.set_playing(false);
        self.seek(crash.time);
        self.crash_time = Some(crash.time);
        // The crash also violates an invariant, which must not pause playback again.
        self.reported_kinds.push(crash.invariant);
        self.stop_message = Some(translate("stop-here", &[("what", crash.description)]));
        true
    }

    /// Returns whether the cursor is at the crash that last paused playback.
    pub fn is_at_crash(&self) -> bool {
        self.crash_time == Some(self.now())
    }

    /// Advances the checker, and pauses playback at the first violation of each finding id in either run.
    ///
    /// Violations do not interrupt a seek, or playback that is waiting for a goal.
    pub(super) fn run_checker(&mut self, tick_start: u64, is_playing: bool) {
        let has_goal = !self.branches.current().stop_conditions().goal_progress().is_empty();
        let may_pause = is_playing && !has_goal;
        let caught_up = self.branches.current_mut().run_checker(CHECKER_STEPS_PER_FRAME);
        self.checker_caught_up = self.checker_behind && caught_up;
        if caught_up {
            self.checker_behind = false;
        }

        let experiment = self.branches.current();
        let in_main_run = if may_pause {
            StopReason::first_between(experiment, &self.reported_kinds, tick_start, experiment.now())
        } else {
            None
        };
        let in_second_run =
            if self.second_run.is_some() { self.check_second_run(tick_start, may_pause) } else { None };
        let second_is_earlier = match (in_main_run, in_second_run) {
            (Some(main), Some(second)) => second.time < main.time,
            (None, Some(_)) => true,
            (_, None) => false,
        };
        let earliest = if second_is_earlier { in_second_run } else { in_main_run };
        let Some(reason) = earliest else { return };

        self.playback.set_playing(false);
        if second_is_earlier {
            self.stop_message = self.second_run_stop_message(&reason);
            self.seek(reason.time);
        } else {
            self.reported_kinds.extend(reason.finding_id);
            // A seek through user-written code may stop short of the violation, where it cannot be described.
            let fallback = capabilities_of(&self.scenario)
                .has_slow_events
                .then(|| reason.describe(self.experiment()))
                .flatten();
            self.seek(reason.time);
            let description =
                if self.seek_target.is_some() { fallback } else { reason.describe(self.experiment()) };
            self.stop_message =
                description.map(|description| translate("stop-here", &[("what", description)]));
        }
        self.pause_reason = self.stop_message.clone().map(|message| (reason.time, message));
        self.sync_second_run();
    }

    /// Returns why playback has paused, for as long as it stays at that violation.
    pub fn pause_reason(&self) -> Option<&str> {
        let (time, message) = self.pause_reason.as_ref()?;
        (*time == self.now() && !self.playback.playing && !self.finished()).then_some(message)
    }

    /// Plays until the next console reply arrives.
    pub(super) fn play_until_reply(&mut self) {
        self.reply_awaited_since = Some(self.now());
        self.playback.set_playing(true);
    }

    /// Pauses once the awaited console reply has arrived. Any other pause ends the wait too.
    pub(super) fn pause_at_awaited_reply(&mut self) {
        let Some(since) = self.reply_awaited_since else { return };
        let has_reply =
            self.console_replies().iter().any(|reply| since < reply.time && reply.time <= self.now());
        if has_reply || !self.playback.playing {
            self.playback.set_playing(false);
            self.reply_awaited_since = None;
        }
    }

    /// Arms the breakpoints during playback and disarms them otherwise, so that they never interrupt a seek.
    pub(super) fn sync_breakpoints(&mut self, is_playing: bool) {
        let wanted = if is_playing { self.breakpoints.as_slice() } else { &[] };
        // Compare only the condition (`at`) and whether it is enabled (`on`), not the last evaluation.
        let key = |breakpoint: &Breakpoint| (breakpoint.at.clone(), breakpoint.is_enabled);
        if !self.branches.current().stop_conditions().breakpoints().iter().map(key).eq(wanted.iter().map(key))
        {
            let wanted = wanted.to_vec();
            self.branches.current_mut().stop_conditions_mut().set_breakpoints(wanted);
        }
    }

    /// Advances by one event, evaluating breakpoints and the goal, which a plain step skips.
    pub(super) fn step_with_breakpoints(&mut self) {
        if self.branches.current().stop_conditions().breakpoints().is_empty()
            && self.branches.current().stop_conditions().goal_progress().is_empty()
        {
            self.branches.current_mut().step();
            return;
        }
        let (events_before, end) = (self.event_count(), self.duration());
        while self.event_count() == events_before {
            if self.branches.current_mut().advance(end, 1).done {
                break;
            }
        }
    }

    /// Takes the index of the breakpoint that has just paused playback.
    pub fn take_breakpoint_hit(&mut self) -> Option<usize> {
        self.hit_breakpoint.take()
    }

    /// Returns whether the checker has just caught up, so that the panels show an outdated verdict.
    pub fn checker_caught_up(&self) -> bool {
        self.checker_caught_up
    }

    /// Takes the explanation of the violation that has just paused playback.
    pub fn take_stop_message(&mut self) -> Option<String> {
        self.stop_message.take()
    }
}
