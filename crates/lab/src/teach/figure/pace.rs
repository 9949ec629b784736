//! Chooses how fast a figure plays.
//!
//! A message takes half a second to cross, and the pauses between messages are skipped. A run without such pauses, a story,
//! and the time from a fault to its effect follow the [plan](PlaybackPlan) of a lookahead instead, which hurries from one
//! notable event to the next.

use netsplit_scenario::{Problems, Scenario};
use netsplit_sim::time::Nanos;
use netsplit_sim::{math, small};

use super::parcels::Parcels;
use crate::catalog::defaults::step_interval;
use crate::run::experiment::Experiment;
use crate::teach::story::{Lookahead, PlaybackPlan, typical_message_delay};

/// The time that a typical message is on screen (s).
const FLIGHT_SECONDS: f64 = 0.5;
/// In a pause between messages, the speed doubles this often (s). So a long pause takes only a little longer than a short one.
const DOUBLING_SECONDS: f64 = 0.1;
/// After this long without a pause, the run counts as busy (s).
const BUSY_SECONDS: f64 = 5.0;
/// The reader waits at most about this long for the effect of a fault or an action (s).
const EFFECT_SECONDS: f64 = 6.0;
/// The run then plays slowly for this long, before it hurries to the next effect (s).
const DWELL_SECONDS: f64 = 3.0;
/// The most steps and events in one frame.
const MAX_STEPS: usize = 1_000;
const FRAME_EVENTS: u64 = 10_000;
/// The lookahead simulates this many slices of that many events at most.
const LOOKAHEAD_SLICES: usize = 60;

pub(super) struct Pace {
    pub lookahead: Lookahead,
    plan: PlaybackPlan,
    /// The time at which the effect of the last fault or action shows, unless there is none.
    pub last_effect: Option<Nanos>,
    /// The time of the first fault or action, and those at which the effect of each start and end shows, in order.
    stops: Vec<Nanos>,
    /// The viewing time for which the run still lingers after such an effect (s).
    dwell_seconds: f64,
    /// The latency of a typical message.
    pub delay: Nanos,
    fixed_speed: Option<f64>,
    /// The latest speed, in simulated seconds per second.
    pub speed: f64,
    /// The viewing time since a message was last on screen, and since none was (s).
    quiet_seconds: f64,
    busy_seconds: f64,
}

impl Pace {
    /// `min_speed` is for a picture that shows no single messages.
    pub(super) fn new(run: &Experiment, min_speed: Option<f64>) -> Result<Self, Problems> {
        let scenario: &Scenario = run.document();
        let mut lookahead = Lookahead::new(scenario)?;
        // Without these, there is nothing to hurry to.
        let is_eventful =
            !(scenario.moments.is_empty() && scenario.faults.is_empty() && scenario.actions.is_empty());
        if !is_eventful || !(0..LOOKAHEAD_SLICES).any(|_| lookahead.advance(FRAME_EVENTS)) {
            lookahead.stop();
        }
        let step_speed = Some(step_interval(scenario) as f64 / 1e9).filter(|speed| *speed > 0.0);
        let delay = typical_message_delay(run);
        let faults = scenario.faults.iter();
        let is_during_run = |time: &u64| (1..run.duration()).contains(time);
        let starts = faults.clone().map(|it| it.at.0).chain(scenario.actions.iter().map(|it| it.at.0));
        let starts = starts.filter(is_during_run);
        let ends = faults.filter_map(|it| Some(it.at.0 + it.lasts?.0)).filter(is_during_run);
        let effect = |time: u64| lookahead.telling_time(time).unwrap_or(time);
        let mut stops = Vec::from_iter(starts.clone().chain(ends).map(effect).chain(starts.clone().min()));
        small::sort_by_key(&mut stops, |time| *time);
        Ok(Self {
            last_effect: starts.max().map(effect),
            stops,
            dwell_seconds: 0.0,
            plan: lookahead.plan(),
            lookahead,
            delay,
            fixed_speed: scenario
                .view
                .speed
                .or(step_speed.or(min_speed).filter(|_| scenario.moments.is_empty())),
            speed: delay as f64 / 1e9 / FLIGHT_SECONDS,
            quiet_seconds: 0.0,
            busy_seconds: 0.0,
        })
    }

    /// Plays `seconds` of viewing time, but not beyond the time `limit`. While the reader `is_reading`, a pause is not
    /// skipped.
    pub(super) fn play(
        &mut self,
        run: &mut Experiment,
        parcels: &mut Parcels,
        seconds: f64,
        limit: Nanos,
        is_reading: bool,
    ) {
        let start = run.now();
        let slow = self.delay as f64 / 1e9 / FLIGHT_SECONDS;
        let at_speed = |speed: f64| start + (seconds * speed * 1e9).ceil() as u64;
        if let Some(speed) = self.fixed_speed {
            run.advance(at_speed(speed).min(limit), FRAME_EVENTS);
        } else if !run.document().moments.is_empty() {
            run.advance(
                self.plan.time_after(start, seconds).max(at_speed(slow / 8.0)).min(limit),
                FRAME_EVENTS,
            );
        } else if let Some(&[from, to]) = self.leg(start).filter(|_| self.dwell_seconds <= 0.0) {
            let haste = (self.plan.viewing_seconds(from, to) / EFFECT_SECONDS).max(1.0);
            let planned = self.plan.time_after(start, seconds * haste).max(at_speed(slow));
            run.advance(planned.min(to).min(limit), FRAME_EVENTS);
        } else if self.busy_seconds > BUSY_SECONDS && parcels.shortest_flight(run, self.delay).is_some() {
            // The plan's usual speed is a little too high for a figure, so only its fast-forwarding counts.
            let planned = self.plan.time_after(start, seconds);
            let is_hurrying = planned > at_speed(3.0 * slow) && !is_reading;
            run.advance(if is_hurrying { planned } else { at_speed(slow) }.min(limit), FRAME_EVENTS);
        } else {
            self.follow_messages(run, parcels, seconds, limit, is_reading);
        }
        let has_arrived = self.leg(start).is_some_and(|[_, to]| run.now() >= *to);
        self.dwell_seconds = if has_arrived { DWELL_SECONDS } else { self.dwell_seconds - seconds };
        if seconds > 0.0 && run.now() < limit {
            self.speed = (run.now() - start) as f64 / 1e9 / seconds;
        }
    }

    /// Returns whether the latest call of [`Self::play`] has reached an effect.
    pub(super) fn has_arrived(&self) -> bool {
        self.dwell_seconds >= DWELL_SECONDS
    }

    /// Returns the stops before and after a time.
    fn leg(&self, time: u64) -> Option<&[u64; 2]> {
        self.stops.array_windows().find(|[from, to]| (*from..*to).contains(&time))
    }

    /// Advances in steps that are too short to miss a message.
    fn follow_messages(
        &mut self,
        run: &mut Experiment,
        parcels: &mut Parcels,
        seconds: f64,
        limit: u64,
        is_reading: bool,
    ) {
        let mut seconds_left = seconds;
        let first_event = run.events();
        for _ in 0..MAX_STEPS {
            let flight = parcels.shortest_flight(run, self.delay);
            // A message on a much slower link takes twice the usual time.
            let pace = flight.map_or(self.delay, |flight| self.delay.max(flight / 2)) as f64 / FLIGHT_SECONDS;
            let nanos_per_second =
                pace * math::exp(self.quiet_seconds / DOUBLING_SECONDS * std::f64::consts::LN_2);
            let nanos_per_second = if flight.is_some() { pace } else { nanos_per_second };
            let step = (seconds_left * nanos_per_second).min(self.delay as f64 / 5.0);
            run.advance((run.now() + step.ceil() as u64).min(limit), FRAME_EVENTS);
            let spent = step / nanos_per_second;
            (self.quiet_seconds, self.busy_seconds) = match flight {
                Some(_) => (0.0, self.busy_seconds + spent),
                None if is_reading => (self.quiet_seconds.min(DOUBLING_SECONDS), 0.0),
                None => (
                    self.quiet_seconds + spent,
                    if self.quiet_seconds > DOUBLING_SECONDS { 0.0 } else { self.busy_seconds },
                ),
            };
            seconds_left -= spent;
            if seconds_left < 1e-6 || run.now() >= limit || run.events() - first_event > FRAME_EVENTS {
                return;
            }
        }
    }
}
