//! What lies ahead of the playback: the run's own pace, and the moments of its story. A copy of the run goes ahead of the one
//! that is shown, a little for each picture.

use std::rc::Rc;

use netsplit_lab::scenario::document::View;
use netsplit_lab::scenario::{BreakpointSpec, Scenario};
use netsplit_lab::story::{Ahead, Ending, Falls, Plan};

/// Events between two looks at the clock.
const CHUNK: u64 = 1_024;
/// A run with more events is known so far only: it takes memory as long as somebody goes through it.
const EVENTS: u64 = 1_000_000;
/// The plan is made anew when so many times as much of the run is known.
const MORE: u64 = 2;
/// A tab that was hidden does not leap (ms).
const LONGEST_FRAME_MS: f64 = 100.0;
/// One goes to a moment so long before it happens, and from so long after that to the one before (s).
const BEFORE: f64 = 2.0;
const AFTER: f64 = 1.0;
/// Where one goes to a moment, it is told of: a rounding more or less does not matter (s).
const NEAR: f64 = 0.05;

/// What a run is watched for, and since when (ns).
#[derive(Clone, Default, PartialEq)]
pub struct WaitCondition {
    pub since: u64,
    pub conditions: Vec<BreakpointSpec>,
}

/// A moment of the story, seen from the cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MomentCue {
    /// The index in the scenario's `moments`.
    pub index: usize,
    /// Whether the moment is still ahead of the cursor.
    pub upcoming: bool,
}

impl MomentCue {
    fn upcoming(index: usize) -> Self {
        Self { index, upcoming: true }
    }

    fn passed(index: usize) -> Self {
        Self { index, upcoming: false }
    }
}

/// Somebody who has seen the run already.
pub struct Lookahead {
    ahead: Ahead,
    /// The document of its run, without what somebody looks at.
    scenario: Scenario,
    wait_condition: WaitCondition,
    /// How the run is played, as far as that is known.
    pub plan: Rc<Plan>,
    /// When each moment of the document falls.
    pub moment_times: Vec<Falls>,
    /// How much of the run was known when the plan was made (ns).
    planned_until: u64,
    /// All is known that will be.
    pub complete: bool,
}

/// A document without what differs between two who look at the same run.
fn bare(document: &Scenario) -> Scenario {
    Scenario { semantics: None, view: View::default(), ..document.clone() }
}

impl Lookahead {
    /// For a run that is watched for this; until more is known it says what the one before it said of another course of events.
    pub fn new(document: &Scenario, awaited: &WaitCondition, before: Option<Self>) -> Option<Self> {
        let of = bare(document);
        let ahead = Ahead::new(&of).ok()?.waiting_for(awaited.since, &awaited.conditions);
        let (plan, falls) =
            before.filter(|before| before.moment_times.len() == of.moments.len()).map_or_else(
                || (Rc::default(), ahead.moments().to_vec()),
                |before| (before.plan, before.moment_times),
            );
        Some(Self {
            ahead,
            scenario: of,
            wait_condition: awaited.clone(),
            plan,
            moment_times: falls,
            planned_until: 0,
            complete: false,
        })
    }

    /// Whether it is about the run of this document, watched for this.
    pub fn matches(&self, document: &Scenario, awaited: &WaitCondition) -> bool {
        self.wait_condition == *awaited && self.scenario == bare(document)
    }

    /// Goes on for so long (ms). True where it knows more.
    pub fn advance(&mut self, budget_ms: f64, clock: &dyn Fn() -> f64) -> bool {
        let start = clock();
        let mut done = self.complete;
        while !done && clock() - start < budget_ms {
            done = self.ahead.work(CHUNK);
        }
        let (now, events) = self.ahead.reached().unwrap_or((u64::MAX, 0));
        if events > EVENTS {
            self.ahead.stop();
            done = true;
        }
        let found = self.ahead.moments();
        let more = found.iter().zip(&self.moment_times).any(|(new, old)| *new != Falls::Ahead && new != old);
        if more {
            let merged = found.iter().zip(&self.moment_times);
            self.moment_times =
                merged.map(|(new, old)| if *new == Falls::Ahead { *old } else { *new }).collect();
        }
        if done == self.complete && !more && now / MORE <= self.planned_until {
            return false;
        }
        (self.planned_until, self.complete) = (now, done);
        self.plan = Rc::new(self.ahead.plan());
        true
    }

    /// Goes on for so long (ms) at most until it is known where the story opens (ns).
    pub fn find_start(&mut self, budget_ms: f64, clock: &dyn Fn() -> f64) -> Option<u64> {
        let start = clock();
        while self.ahead.begins().is_none() && clock() - start < budget_ms && !self.ahead.work(CHUNK) {}
        self.advance(0.0, clock);
        self.ahead.begins()
    }

    /// Where the cursor should be after a picture (ns); nothing where no pace is known.
    pub fn next_cursor(&self, now: u64, wall_ms: f64) -> Option<u64> {
        self.plan.speed(now)?;
        Some(self.plan.after(now, wall_ms.clamp(0.0, LONGEST_FRAME_MS) / 1e3))
    }

    /// The next still picture (ns).
    pub fn next_still_frame(&self, now: u64) -> u64 {
        self.plan.step(now)
    }

    /// The speed at an instant, where one is known.
    pub fn speed_at(&self, now: u64) -> Option<f64> {
        self.plan.speed(now)
    }

    /// Whether it is known of each moment when it comes.
    pub fn all_moments_resolved(&self) -> bool {
        self.moment_times.iter().all(|falls| *falls != Falls::Ahead)
    }

    /// The moments that come, as places in the document's list, with their instants (ns).
    pub fn moments(&self) -> impl DoubleEndedIterator<Item = (usize, u64)> {
        self.moment_times.iter().enumerate().filter_map(|(at, falls)| Some((at, falls.at()?)))
    }

    /// Which moment comes next, and whether it is yet to come: the last one stays the last.
    pub fn next_moment(&self, now: u64) -> Option<MomentCue> {
        let next = self.moments().find(|(_, at)| *at > now).map(|(at, _)| MomentCue::upcoming(at));
        next.or_else(|| self.moments().next_back().map(|(at, _)| MomentCue::passed(at)))
    }

    /// Which moment is told of, and whether it is yet to come: the latest one, until the next is near.
    pub fn current_moment(&self, now: u64) -> Option<MomentCue> {
        let passed = self.moments().take_while(|(_, at)| *at <= now).last();
        let near = |at: u64| passed.is_none() || self.plan.watched(now, at) <= BEFORE + NEAR;
        let next = self.moments().find(|(_, at)| *at > now).filter(|(_, at)| near(*at));
        next.map(|(at, _)| MomentCue::upcoming(at)).or(passed.map(|(at, _)| MomentCue::passed(at)))
    }

    /// Where to go for each moment (ns): to where somebody can still read what is about to happen.
    pub fn seek_targets(&self) -> Vec<u64> {
        let mut before = 0;
        let stops = self.moments().map(|(_, at)| {
            let stop = self.plan.before(at, BEFORE).max(before);
            before = at;
            stop
        });
        stops.collect()
    }

    /// Where to go for the next moment or the previous one (ns). After the last one comes the end.
    pub fn seek_target(&self, now: u64, forward: bool, end: u64) -> u64 {
        let stops = self.seek_targets();
        if forward {
            // What is told of already is skipped.
            let ahead = self.current_moment(now).is_some_and(|cue| cue.upcoming);
            let later = self.moments().filter(|(_, at)| *at <= now).count() + usize::from(ahead);
            let before = now < self.start_time();
            return if before { self.start_time() } else { stops.get(later).copied().unwrap_or(end) };
        }
        let passed = |stop: &u64| *stop < now && self.plan.watched(*stop, now) > AFTER;
        stops.into_iter().rev().find(passed).or_else(|| self.ahead.begins()).unwrap_or(0)
    }

    /// What clients lived through, once that is known.
    pub fn ending(&self) -> Option<&Ending> {
        self.ahead.ending()
    }

    /// Where the story opens (ns).
    pub fn start_time(&self) -> u64 {
        self.ahead.begins().unwrap_or(0)
    }

    /// An instant as a share of the story: as wide as it takes to watch.
    pub fn progress_at(&self, now: u64) -> f64 {
        let (from, plan) = (self.start_time(), &self.plan);
        let whole = plan.watched(from, u64::MAX);
        if whole > 0.0 { (plan.watched(from, now.max(from)) / whole).min(1.0) } else { 0.0 }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::Duration;

    use super::*;
    use crate::navigation::request::{OpenRequest, from_gallery};
    use crate::run::session::Session;
    use crate::run::session::document::LinkTarget;

    /// A picture (ms).
    const FRAME_MS: f64 = 1000.0 / 60.0;

    fn opened(id: &str) -> Session {
        let OpenRequest::Scenario(scenario) = from_gallery(id) else { panic!("{id}") };
        let mut session = Session::open(*scenario).expect("valid");
        session.seek_to_story_start(f64::MAX, || 0.0);
        while session.needs_lookahead() {
            session.advance_lookahead(1.0, clock());
        }
        session
    }

    /// A clock that goes on whenever somebody looks at it.
    fn clock() -> impl Fn() -> f64 {
        let now = std::cell::Cell::new(0.0);
        move || now.replace(now.get() + 0.1)
    }

    /// Plays until an instant (ns); how many seconds that took, and how often it had to be told to go on.
    fn active_lesson(session: &mut Session, until: u64) -> (f64, u32) {
        let (mut frames, mut stops) = (0, 0);
        while session.now() < until && !session.finished() {
            if !session.playback.playing {
                session.playback.set_playing(true);
                stops += 1;
            }
            session.tick(FRAME_MS, f64::MAX, || 0.0);
            frames += 1;
        }
        (f64::from(frames) * FRAME_MS / 1e3, stops)
    }

    #[test]
    fn a_story_opens_before_its_first_moment_and_is_played_at_its_own_pace() {
        let mut session = opened("leader-crash");
        let moments: Vec<u64> =
            session.lookahead.as_ref().expect("it tells").moments().map(|(_, at)| at).collect();
        assert!(
            session.now() < moments[0] && session.now() + 2_000_000_000 > moments[0],
            "{}",
            session.now()
        );
        assert!(session.playback.auto_speed);
        let (first, _) = active_lesson(&mut session, moments[0]);
        let (rest, _) = active_lesson(&mut session, moments[moments.len() - 1]);
        assert!(first <= 5.0 && first + rest <= 90.0, "{first} {rest}");
        active_lesson(&mut session, u64::MAX);
        assert!(
            session.finished()
                && session.lookahead.as_ref().is_some_and(|lookahead| lookahead.ending().is_some())
        );
        // Only the picture was paced.
        let mut straight = opened("leader-crash");
        straight.seek(straight.duration());
        while straight.seek_target.is_some() {
            straight.tick(FRAME_MS, f64::MAX, || 0.0);
        }
        assert_eq!(session.trace_hash(), straight.trace_hash());
        // Once more, from where it opened.
        session.toggle_play();
        assert!(session.now() < moments[0] && session.now() > 0);
    }

    #[test]
    fn manual_speed_holds_until_auto_speed_is_restored() {
        let mut session = opened("leader-crash");
        assert!(!session.link(LinkTarget::Start, None, 0).is_empty() && session.playback.auto_speed);
        session.playback.set_speed(0.5);
        let before = session.now();
        session.playback.set_playing(true);
        session.tick(20.0, f64::MAX, || 0.0);
        assert_eq!(session.now() - before, 10_000_000);
        session.sync_auto_speed();
        assert!((session.playback.speed - 0.5).abs() < 1e-9);
        session.playback.auto_speed = true;
        session.seek(4_000_000_000);
        while session.seek_target.is_some() {
            session.tick(FRAME_MS, f64::MAX, || 0.0);
        }
        session.sync_auto_speed();
        assert!(session.playback.speed < 0.03, "{}", session.playback.speed);
    }

    #[test]
    fn one_goes_from_moment_to_moment_and_back() {
        let mut session = opened("leader-crash");
        let lookahead = session.lookahead.as_ref().expect("it tells");
        let moments: Vec<u64> = lookahead.moments().map(|(_, at)| at).collect();
        let next = |session: &Session| {
            session.lookahead.as_ref().and_then(|lookahead| lookahead.next_moment(session.now()))
        };
        let settle = |session: &mut Session| {
            while session.seek_target.is_some() {
                session.tick(FRAME_MS, f64::MAX, || 0.0);
            }
        };
        assert_eq!(next(&session), Some(MomentCue::upcoming(0)));
        for at in 1..moments.len() {
            session.jump_to_moment(true);
            settle(&mut session);
            assert_eq!(next(&session), Some(MomentCue::upcoming(at)), "{} of {moments:?}", session.now());
        }
        session.jump_to_moment(true);
        settle(&mut session);
        assert!(session.finished() && next(&session) == Some(MomentCue::passed(moments.len() - 1)));
        for at in (0..moments.len()).rev() {
            session.jump_to_moment(false);
            assert_eq!(next(&session), Some(MomentCue::upcoming(at)), "{} of {moments:?}", session.now());
        }
    }

    #[test]
    fn narration_matches_the_cursor() {
        let session = opened("leader-crash");
        let lookahead = session.lookahead.as_ref().expect("it tells");
        let moments: Vec<u64> = lookahead.moments().map(|(_, at)| at).collect();
        assert_eq!(lookahead.current_moment(lookahead.start_time()), Some(MomentCue::upcoming(0)));
        for (at, moment) in moments.iter().enumerate() {
            let after = lookahead.current_moment(*moment).expect("a moment");
            let close = moments.get(at + 1).is_some_and(|next| lookahead.plan.watched(*moment, *next) < 2.0);
            assert_eq!(
                after,
                if close { MomentCue::upcoming(at + 1) } else { MomentCue::passed(at) },
                "{moment}"
            );
        }
        assert_eq!(lookahead.current_moment(u64::MAX), Some(MomentCue::passed(moments.len() - 1)));
    }

    #[test]
    fn without_motion_the_pace_becomes_steps() {
        let mut session = opened("leader-crash");
        session.playback.reduced_motion = true;
        session.playback.set_playing(true);
        let mut stills = vec![session.now()];
        while !session.finished() {
            session.playback.set_playing(true);
            session.tick(100.0, f64::MAX, || 0.0);
            if stills.last() != Some(&session.now()) {
                stills.push(session.now());
            }
        }
        assert!((10..150).contains(&stills.len()), "{}", stills.len());
    }

    #[test]
    fn the_votes_after_the_first_thing_to_do_can_be_followed() {
        let mut session = opened("five-servers");
        let first = netsplit_lab::first::First::of(&session.experiment().scenario()).expect("a first screen");
        session.seek(2_000_000_000);
        while session.seek_target.is_some() {
            session.tick(FRAME_MS, f64::MAX, || 0.0);
        }
        session.inject(first.fault).expect("it can be done");
        session.refresh_lookahead();
        while session.needs_lookahead() {
            session.advance_lookahead(1.0, clock());
        }
        session.playback.auto_speed = true;
        let leads =
            |session: &Session| session.experiment().frame().nodes.iter().any(|node| node.state == "Leader");
        let asks = |session: &Session| {
            session.experiment().frame().nodes.iter().any(|node| node.state == "Candidate")
        };
        let (mut before, mut election) = (0, 0);
        while !leads(&session) || election == 0 {
            session.playback.set_playing(true);
            session.tick(FRAME_MS, f64::MAX, || 0.0);
            *(if asks(&session) { &mut election } else { &mut before }) += 1;
            assert!(before + election < 3_000, "{before} {election}");
        }
        let seconds = |frames: i32| f64::from(frames) * FRAME_MS / 1e3;
        assert!(
            seconds(before) < 10.0 && seconds(election) > 0.5,
            "{} {}",
            seconds(before),
            seconds(election)
        );
    }

    #[test]
    fn lookahead_includes_injected_faults() {
        let mut session = opened("leader-crash");
        let before = session.lookahead.as_ref().map(|lookahead| lookahead.plan.clone()).expect("it tells");
        let mut fault = netsplit_lab::scenario::Fault::new(Duration::ZERO, "crash");
        fault.target = netsplit_lab::scenario::Target::Node("n3".to_owned());
        session.inject(fault).expect("it can be done");
        session.refresh_lookahead();
        // Until more is known, it is played as it would have been.
        assert_eq!(session.lookahead.as_ref().map(|lookahead| lookahead.plan.clone()), Some(before.clone()));
        while session.needs_lookahead() {
            session.advance_lookahead(1.0, clock());
        }
        assert!(session.lookahead.as_ref().is_some_and(|lookahead| lookahead.plan != before));
    }
}
