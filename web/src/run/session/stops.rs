//! Pauses playback at violations, breakpoints and lesson goals.

use netsplit_lab::breakpoints::Breakpoint;
use netsplit_lab::scenario::BreakpointSpec;
use netsplit_lab::text::say;
use netsplit_lab::{Experiment, Grade};

use super::Session;
use crate::story::lookahead::WaitCondition;

/// Steps of the verdict in a picture.
pub(super) const CHECKER_STEPS_PER_FRAME: u64 = 4_096;

/// Violations and breaches of one picture whose kind is looked at.
const MAX_FINDINGS_PER_FRAME: usize = 64;

/// A violation, or the breach of an invariant, of a kind that was not met before.
#[derive(Clone, Copy)]
pub struct StopReason {
    pub(super) time: u64,
    pub(super) index: usize,
    pub(super) kind: Option<&'static str>,
    pub(super) is_breach: bool,
}

impl StopReason {
    /// The first one of a run after an instant, and up to another, that is worth a stop: what nobody promised is not.
    pub(super) fn first_between(x: &Experiment, met: &[&'static str], from: u64, to: u64) -> Option<Self> {
        let mut first: Option<Self> = None;
        for breach in [false, true] {
            let marks = if breach { x.breach_marks() } else { x.violations() };
            let start = marks.partition_point(|(_, time)| *time <= from);
            if start == marks.len() {
                continue;
            }
            let grades = if breach { x.breach_grades() } else { x.violation_grades() };
            for (index, (_, time)) in marks.into_iter().enumerate().skip(start).take(MAX_FINDINGS_PER_FRAME) {
                let kind = if breach { x.breach_kind(index) } else { x.finding_kind(index) };
                if time > to || first.is_some_and(|first| first.time <= time) {
                    break;
                }
                let owed = grades.get(index).is_none_or(|grade| *grade != Grade::NeverPromised);
                if owed && kind.is_some_and(|kind| !met.contains(&kind)) {
                    first = Some(Self { time, index, kind, is_breach: breach });
                }
            }
        }
        first
    }

    /// What it is.
    pub(super) fn describe(&self, x: &Experiment) -> Option<String> {
        match self.is_breach {
            true => x.breach(self.index).map(|breach| breach.sentence),
            false => x.finding(self.index).map(|found| format!("{}: {}", found.title, found.sentence)),
        }
    }
}

impl Session {
    /// Has the run stop once all of this holds at the same instant; without anything it waits for nothing.
    pub fn wait_for(&mut self, all: &[BreakpointSpec]) {
        self.branches.current_mut().wait_for(all);
        self.wait_condition = WaitCondition { since: self.now(), conditions: all.to_vec() };
        self.condition_met_at = None;
        self.refresh_lookahead();
    }

    /// What was waited for has come true: whoever has asked for an instant beyond it stops there as well.
    pub(super) fn pause_when_condition_met(&mut self) {
        let came = self.branches.current().came();
        if came.is_some() && came != self.condition_met_at {
            self.playback.set_playing(false);
            (self.seek_target, self.landmark_search_from) = (None, None);
        }
        self.condition_met_at = came;
    }

    /// Goes on with the verdict; at the first violation of a kind that it meets, and at the first breach of an
    /// invariant, the playback stops, in whichever run that is. Who has asked for an instant gets there, whatever lies on
    /// the way; so does what waits for something else.
    pub(super) fn run_checker(&mut self, before: u64, played: bool) {
        let played = played && self.branches.current().waits().is_empty();
        let done = self.branches.current_mut().judge(CHECKER_STEPS_PER_FRAME);
        // The panels have shown a verdict that was not up to date.
        self.checker_caught_up = self.checker_behind && done;
        self.checker_behind &= !done;
        let x = self.branches.current();
        let own =
            if played { StopReason::first_between(x, &self.reported_kinds, before, x.now()) } else { None };
        let other = if self.second_run.is_some() { self.check_second_run(before, played) } else { None };
        let sooner = own.is_none_or(|own| other.is_some_and(|other| other.time < own.time));
        let met = if sooner { other } else { own };
        let Some(met) = met else { return };
        self.playback.set_playing(false);
        self.branches.current_mut().seek(met.time);
        if sooner {
            self.stop_message = self.second_run_stop_message(&met);
        } else {
            self.reported_kinds.extend(met.kind);
            self.stop_message =
                met.describe(self.branches.current()).map(|words| say("stop-here", &[("what", words)]));
        }
        self.sync_second_run();
    }

    /// Breakpoints stop what plays: who has asked for an instant gets there.
    pub(super) fn sync_breakpoints(&mut self, played: bool) {
        let wanted = if played { self.breakpoints.as_slice() } else { &[] };
        let of = |point: &Breakpoint| (point.at.clone(), point.on);
        if !self.branches.current().breakpoints().iter().map(of).eq(wanted.iter().map(of)) {
            let wanted = wanted.to_vec();
            self.branches.current_mut().set_breakpoints(wanted);
        }
    }

    /// One event on; a breakpoint that it hits is kept.
    pub(super) fn step_with_breakpoints(&mut self) {
        if self.branches.current().breakpoints().is_empty() && self.branches.current().waits().is_empty() {
            self.branches.current_mut().step();
            return;
        }
        let (before, end) = (self.branches.current().events(), self.branches.current().duration());
        while self.branches.current().events() == before && !self.branches.current_mut().advance(end, 1).done
        {
        }
    }

    /// The breakpoint at which the playback has just stopped, by its place in the list.
    pub fn take_breakpoint_hit(&mut self) -> Option<usize> {
        self.hit_breakpoint.take()
    }

    /// Whether the verdict has just come to the frontier after the panels had to show an older one.
    pub fn checker_caught_up(&self) -> bool {
        self.checker_caught_up
    }

    /// What is to be said about the violation at which the playback has just stopped.
    pub fn take_stop_message(&mut self) -> Option<String> {
        self.stop_message.take()
    }
}
