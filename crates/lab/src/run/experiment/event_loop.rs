//! The loop that drives the simulation and records its observations, and the restoring of snapshots.
//!
//! The *cursor* is the run's current position, and the *frontier* is the furthest position simulated so far.
//! At the frontier the loop records what happens, and behind it the loop only replays. Events run in batches,
//! which stop before each timeline *entry* (a fault, action or operation) so that it can be scheduled.

use netsplit_interpreter::work_done;
use netsplit_sim::Simulation;
use netsplit_sim::cluster::Stop;
use netsplit_sim::history::ObservationKind;

use super::MAIN_INSTANCE;
use crate::run::experiment::Experiment;
use crate::run::experiment::pacing::WorkLimit;
use crate::run::experiment::record::record_batch;
use crate::run::experiment::stepping::MAX_EVENTS;
use crate::run::time_travel::Position;
use crate::run::time_travel::replay::Replay;
use crate::run::time_travel::snapshots::Snapshot;
use crate::run::timeline::entry::Origin;
use crate::run::trace::{NestedEntry, drain_nested};

/// The most events to run before their observations are recorded. This bounds the size of the simulation's
/// buffer.
const MAX_EVENTS_PER_BATCH: u64 = 1 << 12;

/// The reason why [`Experiment::run_until`] returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RunOutcome {
    /// Every event that was due has run.
    Done,
    /// The event budget is used up.
    OutOfBudget,
}

/// How far one call of `Simulation::run` may go.
struct BatchLimits {
    until: u64,
    max_events: u64,
}

impl Experiment {
    /// Prepares for a change at `time`: moves the cursor and the frontier to the latest snapshot before it, and
    /// discards everything recorded after that snapshot.
    pub(in crate::run) fn truncate_before(&mut self, time: u64) {
        let snapshot = self.restore_snapshot(|snapshot| snapshot.now < time);
        self.recorder.rewind(&snapshot.checkpoint);
        self.instances[MAIN_INSTANCE]
            .rewind(snapshot.checkpoint.history_len, Position { events: snapshot.events, now: snapshot.now });
        self.timeline.forget_unscheduled_hits();
        self.caches.clear_findings();
        self.time_travel.truncate(&snapshot);
        for part in self.instances.iter_mut().filter_map(|instance| instance.standalone.as_mut()) {
            part.invalidate_from(time);
        }
    }

    /// Moves the cursor to the latest snapshot that satisfies `condition`, which must hold for all earlier
    /// snapshots too.
    pub(in crate::run) fn restore_snapshot(&mut self, condition: impl Fn(&Snapshot) -> bool) -> Snapshot {
        let snapshot = self.time_travel.snapshots.latest(condition).clone();
        self.resume_from(snapshot.restore(), snapshot.scheduled);
        assert!(self.events() == snapshot.events, "a snapshot must resume where it was taken");
        snapshot
    }

    /// Moves the cursor to the latest snapshot or waypoint that satisfies `condition`, unless the cursor
    /// satisfies it too and is at least as far.
    pub(super) fn restore_if_closer(&mut self, condition: impl Fn(Position) -> bool) {
        let (start, scheduled) = self.time_travel.starting_point(&condition);
        if !condition(self.cursor()) || start.events() > self.events() {
            self.resume_from(start.fork(), scheduled);
        }
    }

    fn resume_from(&mut self, simulation: Box<dyn Simulation>, scheduled: usize) {
        self.simulation = simulation;
        self.timeline.scheduled = scheduled;
        self.time_travel.waypoints.work = 0;
        // Discard the snapshot's pending observations, which are already recorded.
        self.simulation.drain(&mut self.observation_buffer);
        self.observation_buffer.clear();
    }

    pub(super) fn is_at_frontier(&self) -> bool {
        self.cursor().has_reached(self.time_travel.frontier)
    }

    /// Runs the events that are due up to time `until`, but at most `budget` of them.
    pub(super) fn run_until(&mut self, until: u64, budget: u64) -> RunOutcome {
        self.run_within(until, budget, WorkLimit::NONE)
    }

    /// Like [`Self::run_until`], but also stops once the interpreter has exceeded `work_limit`.
    pub(super) fn run_within(&mut self, until: u64, budget: u64, work_limit: WorkLimit) -> RunOutcome {
        let _names = self.use_names();
        // One slow event can exceed the work limit, so such events run one at a time.
        let runs_singly = self.capabilities.has_slow_events;
        let max_batch = if runs_singly { 1 } else { u64::MAX };
        let mut remaining = budget;
        // Whether every event at the cursor's time has run.
        let mut has_finished_instant = false;
        loop {
            self.schedule_entries_up_to(self.now());
            if remaining == 0 || work_limit.is_exceeded() {
                return RunOutcome::OutOfBudget;
            }
            // A resource limit has ended the run at the frontier.
            if self.time_travel.limit.is_some() && self.is_at_frontier() {
                return RunOutcome::Done;
            }
            // An entry is scheduled at the last possible moment, when everything before its time has run.
            // Until then, the user can still inject something ahead of it.
            if has_finished_instant && self.now() < until {
                self.schedule_entries_up_to(self.now() + 1);
            }
            let next_entry = self.timeline.next_time().filter(|at| *at <= until);
            let is_recording = self.is_at_frontier();
            // `listen` turns on the optional observations, such as notes, and `watch` the invariant checks.
            let wants_notes = is_recording && self.options.record_details;
            self.simulation.record_details(wants_notes || self.stop_conditions.is_collecting);
            self.simulation.watch_invariants(self.options.watch_invariants);

            let limits = if is_recording { self.recording_limits() } else { self.replay_limits() };
            // Stop just before the next entry, so that the next pass can schedule it.
            let target = next_entry.map_or(until, |time| time - 1).min(limits.until);
            let (before, work_before) = (self.cursor(), work_done());
            let counting = is_recording.then(|| self.recorder.naming.enter_counting());
            let stop = self.simulation.run(target, remaining.min(limits.max_events).min(max_batch));
            drop(counting);
            remaining -= (self.events() - before.events).min(remaining);
            if runs_singly && self.now() > before.now {
                self.time_travel.instant_start = Some(Position { events: before.events, now: self.now() });
            }
            let work = work_done() - work_before;
            let nested = self.drain_observations();
            if is_recording {
                self.time_travel.snapshots.work += work;
                if runs_singly && self.options.take_snapshots && self.events() > before.events {
                    self.time_travel.step_log.push(
                        &*self.simulation,
                        before.events,
                        work,
                        &self.observation_buffer,
                    );
                }
                record_batch(self, stop, nested);
            } else {
                self.take_waypoint_if_due(work);
            }
            self.observation_buffer.clear();

            let hit_event_limit = stop == Stop::Events;
            has_finished_instant = !hit_event_limit && self.now() >= target;
            let is_last_batch = target >= until && next_entry.is_none();
            if has_finished_instant && is_last_batch {
                return RunOutcome::Done;
            }
        }
    }

    /// The limits of a batch at the frontier. It ends when the next sample or snapshot is due.
    fn recording_limits(&self) -> BatchLimits {
        let events_until = |event: u64| event.saturating_sub(self.events()).max(1);
        let mut max_events = MAX_EVENTS_PER_BATCH.min(events_until(MAX_EVENTS));
        if self.options.take_snapshots {
            max_events = max_events.min(events_until(self.time_travel.snapshots.next_due_event()));
        }
        let until = if self.options.take_samples { self.recorder.next_sample_time() } else { u64::MAX };
        BatchLimits { until, max_events }
    }

    /// The limits of a batch behind the frontier.
    ///
    /// The frontier can lie between two events with the same time, and one fault can produce several events
    /// at once. The events at the frontier's time therefore run one by one, so that recording resumes at
    /// exactly the right place.
    fn replay_limits(&self) -> BatchLimits {
        let frontier = self.time_travel.frontier.now;
        let just_before = frontier.saturating_sub(1);
        if self.now() < just_before {
            BatchLimits { until: just_before, max_events: u64::MAX }
        } else {
            BatchLimits { until: frontier, max_events: 1 }
        }
    }

    /// Schedules every timeline entry up to and including `time` in the simulation.
    fn schedule_entries_up_to(&mut self, time: u64) {
        // A fault or an action can destroy the evidence of lost writes, so save it first. A replay has already done so.
        let mut must_preserve = self.is_at_frontier();
        while self.timeline.next_time().is_some_and(|at| at <= time) {
            let origin = self.timeline.entries[self.timeline.scheduled].origin;
            if must_preserve && !matches!(origin, Origin::Operation(_)) {
                self.instances[MAIN_INSTANCE].preserve_evidence(self.simulation.as_ref());
                must_preserve = false;
            }
            let prepared =
                self.timeline.entries[self.timeline.scheduled].prepare(self, self.simulation.as_ref());
            self.timeline.mark_scheduled(&prepared.leaders);
            prepared.schedule(self.simulation.as_mut());
        }
    }

    /// Moves the last batch's observations into the buffer, and passes them to the stop conditions. Returns the notes and
    /// lost messages of the nested instances.
    fn drain_observations(&mut self) -> Vec<NestedEntry> {
        let mut nested = Vec::new();
        if self.has_nested_instances() {
            nested = drain_nested(self.simulation.as_mut(), &self.instances);
            nested.retain(|entry| {
                matches!(entry.observation.kind, ObservationKind::Note { .. } | ObservationKind::Lost { .. })
            });
            self.stop_conditions.collect(nested.iter().map(|entry| &entry.observation));
        }
        self.simulation.drain(&mut self.observation_buffer);
        // A partition that must not cut off any client takes several entries. Report only the first, as they are one fault.
        if self.capabilities.has_immune_clients {
            self.observation_buffer.retain(|observation| {
                !matches!(observation.kind, ObservationKind::Fault { entry, .. } if self.timeline.continues_fault(entry))
            });
        }
        self.stop_conditions.collect(self.observation_buffer.iter());
        nested
    }

    fn take_waypoint_if_due(&mut self, work: u64) {
        self.time_travel.waypoints.work += work;
        if self.time_travel.waypoints.work >= self.time_travel.snapshots.work_spacing() {
            self.time_travel.waypoints.capture(self.simulation.as_ref(), self.timeline.scheduled);
        }
    }

    /// The number of events that have run at the cursor's time.
    pub(super) fn events_at_current_time(&self) -> u64 {
        let now = self.now();
        if now == 0 {
            return self.events();
        }
        if let Some(start) = self.time_travel.instant_start.filter(|start| start.now == now) {
            return self.events() - start.events;
        }
        let mut replay = Replay::before_time(self, now);
        replay.run(self, now - 1, u64::MAX);
        self.events() - replay.simulation.events()
    }
}
