//! Simulates a copy of the run ahead of the cursor, a little in each animation frame.
//!
//! The copy reveals when the story's moments occur, and yields a playback plan that slows down for the
//! interesting parts. Two kinds of time appear here: simulated time (ns), and *viewing time*, the number of
//! seconds that it takes to watch a part of the run at the planned speed.

use std::rc::Rc;

use netsplit_lab::check::client_impact::ClientImpact;
use netsplit_lab::scenario::{BreakpointSpec, Moment, Scenario};
use netsplit_lab::teach::story::{self, MomentTime, PlaybackPlan, Reached};
use netsplit_lab::{Nanos, capabilities_of};

/// The number of events to simulate between checks of the time budget.
const EVENTS_PER_SLICE: u64 = 1_024;
/// The lookahead stops after this many events, to limit its memory use.
const MAX_EVENTS: u64 = 1_000_000;
/// The plan is rebuilt whenever the simulated time has grown by this factor.
const REPLAN_FACTOR: u64 = 2;
/// The cap on one frame's duration, so that playback does not jump after the tab was hidden (ms).
const LONGEST_FRAME_MS: f64 = 100.0;

/// The goal that a lesson is waiting for: conditions that must hold together at or after `since`.
#[derive(Clone, Default, PartialEq)]
pub struct WaitCondition {
    pub since: Nanos,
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

/// A simulation that runs ahead of the open run, and the playback plan derived from it.
pub struct Lookahead {
    simulation: story::Lookahead,
    /// The scenario being simulated, stripped by [`without_view`].
    scenario: Scenario,
    wait_condition: WaitCondition,
    /// The playback speeds for the part of the run that has been simulated.
    pub plan: Rc<PlaybackPlan>,
    /// The time of each of the scenario's moments.
    pub moment_times: Vec<MomentTime>,
    /// The number of moments that the simulation had resolved when `plan` was built.
    planned_moments: usize,
    /// How far the simulation had advanced when `plan` was built.
    planned_until: Nanos,
    /// Whether the simulation has finished or reached its limit.
    pub complete: bool,
}

/// Strips the fields that do not affect the run's events, so that scenarios can be compared.
fn without_view(document: &Scenario) -> Scenario {
    Scenario { semantics: None, view: document.view.cleared(), ..document.clone() }
}

impl Lookahead {
    /// Starts a lookahead, or returns `None` if the scenario is invalid.
    ///
    /// It inherits the plan and the moment times of `previous` until it has its own, so that playback stays
    /// smooth when the user edits the run.
    pub fn new(document: &Scenario, wait_condition: &WaitCondition, previous: Option<Self>) -> Option<Self> {
        let scenario = without_view(document);
        let simulation = story::Lookahead::new(&scenario)
            .ok()?
            .with_goal(wait_condition.since, &wait_condition.conditions);
        let fixed_time = |moment: &Moment| {
            let time = moment.at.filter(|time| *time <= scenario.duration);
            time.map_or(MomentTime::Ahead, |time| MomentTime::At(time.nanos()))
        };
        let (plan, moment_times) = match previous {
            Some(previous) if previous.moment_times.len() == scenario.moments.len() => {
                (previous.plan, previous.moment_times)
            }
            _ => (Rc::default(), scenario.moments.iter().map(fixed_time).collect()),
        };
        Some(Self {
            simulation,
            scenario,
            wait_condition: wait_condition.clone(),
            plan,
            moment_times,
            planned_moments: 0,
            planned_until: 0,
            complete: false,
        })
    }

    /// Returns whether this lookahead is still valid for the scenario and goal.
    pub fn matches(&self, document: &Scenario, wait_condition: &WaitCondition) -> bool {
        self.wait_condition == *wait_condition && self.scenario == without_view(document)
    }

    /// Simulates for up to `budget_ms`, as measured by `clock`. Returns `true` if the plan was rebuilt.
    pub fn advance(&mut self, budget_ms: f64, clock: &dyn Fn() -> f64) -> bool {
        let start = clock();
        let mut done = self.complete;
        while !done && clock() - start < budget_ms {
            done = self.simulation.advance(EVENTS_PER_SLICE);
        }
        self.collect_results(done)
    }

    /// Updates the moment times and the plan from the simulation. Returns `true` if the plan was rebuilt.
    fn collect_results(&mut self, mut done: bool) -> bool {
        // A finished simulation has no position, and counts as having covered all of time.
        let Reached { time: simulated_until, events } =
            self.simulation.reached().unwrap_or(Reached { time: u64::MAX, events: 0 });
        if events > MAX_EVENTS {
            self.simulation.stop();
            done = true;
        }
        let found_times = self.simulation.moments();
        let resolved_count = found_times.iter().filter(|time| **time != MomentTime::Ahead).count();
        let has_new_times = resolved_count != self.planned_moments;
        if has_new_times {
            self.planned_moments = resolved_count;
            // Keep the inherited time of each moment that the simulation has not reached yet.
            let merged = found_times.iter().zip(&self.moment_times);
            self.moment_times =
                merged.map(|(new, old)| if *new == MomentTime::Ahead { *old } else { *new }).collect();
        }
        let just_finished = done != self.complete;
        let has_outgrown_plan = simulated_until / REPLAN_FACTOR > self.planned_until;
        let needs_new_plan = just_finished || has_new_times || has_outgrown_plan;
        if !needs_new_plan {
            return false;
        }
        self.planned_until = simulated_until;
        self.complete = done;
        self.plan = Rc::new(self.simulation.plan());
        true
    }

    /// Simulates for up to `budget_ms` to find the time at which the story starts.
    pub fn find_start(&mut self, budget_ms: f64, clock: &dyn Fn() -> f64) -> Option<Nanos> {
        let start = clock();
        let mut done = false;
        while !done && self.simulation.opening_time().is_none() && clock() - start < budget_ms {
            done = self.simulation.advance(EVENTS_PER_SLICE);
        }
        self.collect_results(self.complete);
        self.simulation.opening_time()
    }

    /// Returns the cursor after a frame that lasted `wall_ms`, or `None` if the plan does not cover `now`.
    pub fn next_cursor(&self, now: Nanos, wall_ms: f64) -> Option<Nanos> {
        self.plan.speed(now)?;
        Some(self.plan.time_after(now, wall_ms.clamp(0.0, LONGEST_FRAME_MS) / 1e3))
    }

    /// Returns the next time to show with reduced motion, which plays the run as a series of stills.
    pub fn next_still_frame(&self, now: Nanos) -> Nanos {
        self.plan.next_still(now)
    }

    /// Returns the planned speed, if the plan covers `now`.
    pub fn speed_at(&self, now: u64) -> Option<f64> {
        self.plan.speed(now)
    }

    /// Returns whether every moment has either occurred or is known not to occur.
    pub fn all_moments_resolved(&self) -> bool {
        self.planned_moments == self.moment_times.len()
    }

    /// Returns the moments that occur, each as its index in the scenario and its time.
    pub fn moments(&self) -> impl DoubleEndedIterator<Item = (usize, Nanos)> {
        self.moment_times.iter().enumerate().filter_map(|(index, time)| Some((index, time.at()?)))
    }

    /// Returns the moment to narrate: the most recent one, or the first one until it occurs.
    pub fn current_moment(&self, now: u64) -> Option<MomentCue> {
        let latest = self.moments().rfind(|(_, time)| *time <= now);
        let (index, time) = latest.or_else(|| self.moments().next())?;
        Some(MomentCue { index, upcoming: time > now })
    }

    /// Returns the time of the last moment before `now`.
    pub fn moment_before(&self, now: Nanos) -> Option<u64> {
        self.moments().map(|(_, time)| time).rfind(|time| *time < now)
    }

    /// Returns the time of the first known moment after `now`.
    pub fn moment_after(&self, now: Nanos) -> Option<u64> {
        self.moments().map(|(_, time)| time).find(|time| *time > now)
    }

    /// Like [`Self::moment_after`], but first simulates until no unresolved moment can come earlier.
    pub fn find_moment_after(&mut self, now: u64) -> Option<u64> {
        let is_candidate = |time: &&MomentTime| **time == MomentTime::Ahead || time.at() > Some(now);
        while self.moment_times.iter().find(is_candidate) == Some(&MomentTime::Ahead) && !self.complete {
            let done = self.simulation.advance(EVENTS_PER_SLICE);
            self.collect_results(done);
            // User-written code can take arbitrarily long, so later frames continue the search.
            if capabilities_of(&self.scenario).has_slow_events {
                break;
            }
        }
        self.moment_after(now)
    }

    /// Returns the impact on clients, once the simulation has finished.
    pub fn ending(&self) -> Option<&ClientImpact> {
        self.simulation.client_impact()
    }

    /// Returns the time at which the story starts, or 0 if it is not known yet.
    pub fn start_time(&self) -> Nanos {
        let fixed_start = || Some(story::opening_time(self.moment_times.first()?.at()?));
        self.simulation.opening_time().or_else(fixed_start).unwrap_or(0)
    }

    /// Returns the fraction of the story's viewing time that has elapsed at `now`.
    pub fn progress_at(&self, now: u64) -> f64 {
        let (start, plan) = (self.start_time(), &self.plan);
        let end_of_plan = u64::MAX;
        let total_secs = plan.viewing_seconds(start, end_of_plan);
        if total_secs > 0.0 {
            (plan.viewing_seconds(start, now.max(start)) / total_secs).min(1.0)
        } else {
            0.0
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::Duration;

    use crate::session::navigation::request::{OpenRequest, from_gallery};
    use crate::session::simulation::Session;
    use crate::session::simulation::document::LinkTarget;

    /// The duration of a frame at 60 Hz (ms).
    const FRAME_MS: f64 = 1000.0 / 60.0;
    /// A time budget that never runs out (ms).
    const UNLIMITED_MS: f64 = f64::MAX;

    fn open_story(id: &str) -> Session {
        let OpenRequest::Scenario(scenario) = from_gallery(id) else { panic!("{id} is not in the gallery") };
        let mut session = Session::open(*scenario).expect("valid");
        session.seek_to_story_start(UNLIMITED_MS, || 0.0);
        while session.needs_lookahead() {
            session.advance_lookahead(1.0, fake_clock());
        }
        session
    }

    /// Returns a clock that advances by 0.1 ms each time it is read.
    fn fake_clock() -> impl Fn() -> f64 {
        let now = std::cell::Cell::new(0.0);
        move || now.replace(now.get() + 0.1)
    }

    /// Ticks until a pending seek has finished.
    fn finish_seek(session: &mut Session) {
        while session.seek_target.is_some() {
            session.tick(FRAME_MS, UNLIMITED_MS, || 0.0);
        }
    }

    /// Plays until the time `until`, resuming after any pause, and returns the viewing time (s).
    fn play_until(session: &mut Session, until: u64) -> f64 {
        let mut frames = 0;
        while session.now() < until && !session.finished() {
            if !session.playback.playing {
                session.playback.set_playing(true);
            }
            session.tick(FRAME_MS, UNLIMITED_MS, || 0.0);
            frames += 1;
        }
        f64::from(frames) * FRAME_MS / 1e3
    }

    #[test]
    fn story_starts_before_its_first_moment_and_plays_at_auto_speed() {
        let mut session = open_story("leader-crash");
        let moments: Vec<u64> =
            session.lookahead.as_ref().expect("a lookahead").moments().map(|(_, time)| time).collect();
        assert!(
            session.now() < moments[0] && session.now() + 2_000_000_000 > moments[0],
            "{}",
            session.now()
        );
        assert!(session.playback.auto_speed);
        let intro_secs = play_until(&mut session, moments[0]);
        let rest_secs = play_until(&mut session, moments[moments.len() - 1]);
        assert!(intro_secs <= 5.0 && intro_secs + rest_secs <= 90.0, "{intro_secs} {rest_secs}");
        play_until(&mut session, u64::MAX);
        assert!(
            session.finished()
                && session.lookahead.as_ref().is_some_and(|lookahead| lookahead.ending().is_some())
        );
        // Pacing affects only the display, not the simulation.
        let mut unpaced = open_story("leader-crash");
        unpaced.seek(unpaced.duration());
        finish_seek(&mut unpaced);
        assert_eq!(session.trace_hash(), unpaced.trace_hash());
        // Replaying starts at the story's opening, not at time 0.
        session.toggle_play();
        assert!(session.now() < moments[0] && session.now() > 0);
    }

    #[test]
    fn manual_speed_holds_until_auto_speed_is_restored() {
        let mut session = open_story("leader-crash");
        assert!(
            !netsplit_lab::link(session.link_document(LinkTarget::Start, None, 0)).is_empty()
                && session.playback.auto_speed
        );
        session.playback.set_speed(0.5);
        let before = session.now();
        session.playback.set_playing(true);
        session.tick(20.0, UNLIMITED_MS, || 0.0);
        assert_eq!(session.now() - before, 10_000_000);
        session.sync_auto_speed();
        assert!((session.playback.speed - 0.5).abs() < 1e-9);
        session.playback.auto_speed = true;
        session.seek(4_000_000_000);
        finish_seek(&mut session);
        session.sync_auto_speed();
        assert!(session.playback.speed < 0.03, "{}", session.playback.speed);
    }

    #[test]
    fn reduced_motion_plays_a_series_of_stills() {
        let mut session = open_story("leader-crash");
        session.playback.reduced_motion = true;
        session.playback.set_playing(true);
        let mut stills = vec![session.now()];
        while !session.finished() {
            session.playback.set_playing(true);
            session.tick(100.0, UNLIMITED_MS, || 0.0);
            if stills.last() != Some(&session.now()) {
                stills.push(session.now());
            }
        }
        assert!((10..150).contains(&stills.len()), "{}", stills.len());
    }

    #[test]
    fn election_after_a_crash_is_slow_enough_to_follow() {
        let mut session = open_story("five-servers");
        let mut crash = netsplit_lab::scenario::Fault::new(Duration::ZERO, "crash");
        crash.target = netsplit_lab::scenario::Target::Node("n4".to_owned());
        crash.lasts = Some(Duration::from_secs(5));
        session.seek(2_000_000_000);
        finish_seek(&mut session);
        session.inject(crash).expect("valid fault");
        session.refresh_lookahead();
        while session.needs_lookahead() {
            session.advance_lookahead(1.0, fake_clock());
        }
        session.playback.auto_speed = true;
        let has_leader =
            |session: &Session| session.experiment().frame().nodes.iter().any(|node| node.state == "Leader");
        let has_candidate = |session: &Session| {
            session.experiment().frame().nodes.iter().any(|node| node.state == "Candidate")
        };
        let (mut other_frames, mut election_frames) = (0, 0);
        while !has_leader(&session) || election_frames == 0 {
            session.playback.set_playing(true);
            session.tick(FRAME_MS, UNLIMITED_MS, || 0.0);
            if has_candidate(&session) {
                election_frames += 1;
            } else {
                other_frames += 1;
            }
            assert!(other_frames + election_frames < 3_000, "{other_frames} {election_frames}");
        }
        let seconds = |frames: i32| f64::from(frames) * FRAME_MS / 1e3;
        assert!(
            seconds(other_frames) < 10.0 && seconds(election_frames) > 0.5,
            "{} {}",
            seconds(other_frames),
            seconds(election_frames)
        );
    }

    #[test]
    fn lookahead_includes_injected_faults() {
        let mut session = open_story("leader-crash");
        let before = session.lookahead.as_ref().map(|lookahead| lookahead.plan.clone()).expect("a lookahead");
        let mut fault = netsplit_lab::scenario::Fault::new(Duration::ZERO, "crash");
        fault.target = netsplit_lab::scenario::Target::Node("n3".to_owned());
        session.inject(fault).expect("valid fault");
        session.refresh_lookahead();
        // The old plan stays in effect until the new lookahead has advanced.
        assert_eq!(session.lookahead.as_ref().map(|lookahead| lookahead.plan.clone()), Some(before.clone()));
        while session.needs_lookahead() {
            session.advance_lookahead(1.0, fake_clock());
        }
        assert!(session.lookahead.as_ref().is_some_and(|lookahead| lookahead.plan != before));
    }
}
