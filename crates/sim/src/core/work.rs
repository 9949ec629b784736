//! Jobs that nodes start themselves, with [`Context::start_work`](crate::Context::start_work).
//!
//! A job on a dedicated core is simply an event at its completion time. Jobs on shared cores follow the
//! *processor sharing* model, in which all of them advance at the same rate. A single counter, `progress`,
//! therefore tracks them all: a job completes when the counter has grown by the job's demand. Only the
//! earliest completion has an event in the queue.
//!
//! A job's *demand* is the CPU time that it needs at normal speed. Each pending event occupies a numbered
//! *slot* in the core.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::{Core, Event, EventKind, NONE, SlowedWork};
use crate::node::{NodeId, WorkId};
use crate::queue::SLOT_BITS;
use crate::time::Nanos;

/// Progress is a fixed-point number of nanoseconds with this many fractional bits.
const FRACTION_BITS: u32 = 32;
/// Slowdown factors are written in decimal, so they are converted to exact fractions with up to six decimal
/// places.
const MAX_DENOMINATOR: u32 = 1_000_000;
/// Each update rounds the progress down slightly. To compensate, a completion that falls within 2^-12 ns
/// after a whole nanosecond is rounded down instead of up.
const TOLERANCE_BITS: u32 = 12;

/// A job on shared cores. Jobs are ordered by when they complete, then by when they started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Job {
    /// The value of `SharedCores::progress` at which the job completes.
    finish: u128,
    /// The job's start order in the high bits, and its slot in the low `SLOT_BITS`.
    order: u64,
}

impl Job {
    const fn slot(&self) -> u32 {
        (self.order as u32) & ((1 << SLOT_BITS) - 1)
    }
}

/// A job advances by `progress` units every `nanos` nanoseconds.
struct Rate {
    progress: u128,
    nanos: u128,
}

/// The jobs that share a node's cores.
#[derive(Clone, Debug)]
pub(crate) struct SharedCores {
    /// A min-heap. A stopped job stays in it until it reaches the top.
    jobs: BinaryHeap<Reverse<Job>>,
    /// The number of jobs that have not been stopped.
    running: u32,
    /// The number of jobs started since the node was last idle.
    started: u64,
    progress: u128,
    /// The time at which `progress` was last updated.
    updated_at: Nanos,
    /// The slot of the event for the next completion, or `NONE`.
    due_slot: u32,
    /// The time of that event.
    due_at: Nanos,
}

impl SharedCores {
    const fn new() -> Self {
        Self {
            jobs: BinaryHeap::new(),
            running: 0,
            started: 0,
            progress: 0,
            updated_at: 0,
            due_slot: NONE,
            due_at: 0,
        }
    }

    /// Returns the rate at which each job currently advances.
    fn rate(&self, cores: u32, slowdown: f64) -> Rate {
        // Use the smallest power of ten that represents the factor, because small numbers divide faster.
        let mut denominator = 1;
        let is_too_coarse = |denominator: f64| {
            let is_below_one_step = slowdown < 1.0 / denominator;
            is_below_one_step || (slowdown * denominator).fract() != 0.0
        };
        while denominator < MAX_DENOMINATOR && is_too_coarse(f64::from(denominator)) {
            denominator *= 10;
        }
        let numerator = ((slowdown * f64::from(denominator) + 0.5) as u64).clamp(1, 1 << 48);
        let full_speed =
            Rate { progress: u128::from(denominator) << FRACTION_BITS, nanos: u128::from(numerator) };
        if self.running <= cores {
            full_speed
        } else {
            Rate {
                progress: full_speed.progress * u128::from(cores),
                nanos: full_speed.nanos * u128::from(self.running),
            }
        }
    }

    fn advance(&mut self, now: Nanos, cores: u32, slowdown: f64) {
        let duration = u128::from(now - self.updated_at);
        self.updated_at = now;
        if duration > 0 && self.running > 0 {
            let rate = self.rate(cores, slowdown);
            self.progress += duration.saturating_mul(rate.progress) / rate.nanos;
        }
    }

    /// Returns the time at which the progress reaches `finish`, at the current rate.
    fn completion_time(&self, finish: u128, cores: u32, slowdown: f64) -> Nanos {
        let rate = self.rate(cores, slowdown);
        let remaining = finish.saturating_sub(self.progress);
        let round_up = rate.progress - 1 - (rate.progress >> TOLERANCE_BITS);
        let duration = remaining.saturating_mul(rate.nanos).saturating_add(round_up) / rate.progress;
        self.updated_at.saturating_add(Nanos::try_from(duration).unwrap_or(Nanos::MAX))
    }
}

impl Core {
    /// Starts a job. The caller stores its timer value under the returned slot.
    #[inline(never)]
    pub(crate) fn start_work(&mut self, node: NodeId, demand: Nanos) -> WorkId {
        let slot = self.allocate();
        let event = Event { aux: demand, ..self.local_event(EventKind::JobDone, node) };
        let cores = self.meta[node.index()].cores;
        self.machines[node.index()].count_job(&self.nodes[node.index()], demand);
        // With 0 cores configured, every job gets a dedicated one.
        if cores == 0 {
            let end = self.now.saturating_add(self.work_duration(node, demand));
            self.enqueue(slot, end, event);
        } else {
            self.fill(slot, Nanos::MAX, Event { kind: EventKind::SharedJob, ..event });
            let machine = &mut self.machines[node.index()];
            let shared = machine.shared_cores.get_or_insert_with(|| Box::new(SharedCores::new()));
            shared.advance(self.now, cores, machine.slowdown);
            let finish = shared.progress + (u128::from(demand) << FRACTION_BITS);
            let order = (shared.started << SLOT_BITS) | u64::from(slot);
            shared.jobs.push(Reverse(Job { finish, order }));
            shared.started += 1;
            shared.running += 1;
            self.reschedule_completion(node.0);
        }
        WorkId { slot, generation: self.slots[slot as usize].generation }
    }

    /// Stops one of the node's jobs. Returns false if there is no such job.
    #[inline(never)]
    pub(crate) fn stop_work(&mut self, node: NodeId, work: WorkId) -> bool {
        let machine = &mut self.machines[node.index()];
        let event = &mut self.slots[work.slot as usize];
        let incarnation = self.nodes[node.index()].incarnation;
        let is_current =
            event.generation == work.generation && event.node == node.0 && event.incarnation == incarnation;
        if !is_current || !matches!(event.kind, EventKind::JobDone | EventKind::SharedJob) {
            return false;
        }
        let was_shared = std::mem::replace(&mut event.kind, EventKind::Canceled) == EventKind::SharedJob;
        if was_shared && let Some(shared) = &mut machine.shared_cores {
            shared.advance(self.now, self.meta[node.index()].cores, machine.slowdown);
            shared.running = shared.running.saturating_sub(1);
            self.reschedule_completion(node.0);
        }
        true
    }

    /// Handles a `SharedJobDue` event. Turns the job that completed into a `JobDone` event, and returns its
    /// slot.
    #[inline(never)]
    pub(crate) fn complete_shared_job(&mut self, due_slot: u32, node: u32) -> Option<u32> {
        self.release(due_slot);
        let machine = &mut self.machines[node as usize];
        let shared = machine.shared_cores.as_mut()?;
        shared.due_slot = NONE;
        shared.advance(self.now, self.meta[node as usize].cores, machine.slowdown);
        let Reverse(job) = shared.jobs.pop()?;
        shared.running = shared.running.saturating_sub(1);
        let slot = job.slot();
        self.slots[slot as usize].kind = EventKind::JobDone;
        // Do this before the node's handler runs, so that simultaneous completions precede the events that it
        // schedules.
        self.reschedule_completion(node);
        Some(slot)
    }

    /// Sets the node's slowdown factor, which also affects the shared jobs that are already running.
    pub(crate) fn set_slowdown(&mut self, node: u32, slowdown: f64) {
        let machine = &mut self.machines[node as usize];
        let old_slowdown = std::mem::replace(&mut machine.slowdown, slowdown);
        #[expect(clippy::float_cmp, reason = "the same faults give exactly the same factor")]
        if old_slowdown == slowdown {
            return;
        }
        machine.slowed_work = SlowedWork::default();
        if let Some(mut shared) = machine.shared_cores.take() {
            shared.advance(self.now, self.meta[node as usize].cores, old_slowdown);
            for Reverse(job) in &shared.jobs {
                let remaining = job.finish.saturating_sub(shared.progress) >> FRACTION_BITS;
                machine.count_slowed_job(&self.nodes[node as usize], remaining as Nanos);
            }
            machine.shared_cores = Some(shared);
            self.reschedule_completion(node);
        }
    }

    /// Discards the shared jobs of a process that has ended. Jobs on dedicated cores are discarded when they
    /// come due.
    pub(crate) fn drop_shared_jobs(&mut self, node: u32) {
        let Some(mut shared) = self.machines[node as usize].shared_cores.take() else { return };
        for Reverse(job) in shared.jobs.drain() {
            self.release(job.slot());
        }
        if shared.due_slot != NONE {
            self.slots[shared.due_slot as usize].kind = EventKind::Canceled;
        }
        // Keep the heap's allocation.
        *shared = SharedCores { jobs: shared.jobs, ..SharedCores::new() };
        self.machines[node as usize].shared_cores = Some(shared);
    }

    /// Updates the `SharedJobDue` event after the set of jobs or their rate has changed.
    fn reschedule_completion(&mut self, node: u32) {
        let machine = &mut self.machines[node as usize];
        let slowdown = machine.slowdown;
        let cores = self.meta[node as usize].cores;
        // Take the jobs out for now, so that `self` can be borrowed mutably below.
        let Some(mut shared) = machine.shared_cores.take() else { return };
        let mut next_completion = None;
        while let Some(Reverse(job)) = shared.jobs.peek() {
            let slot = job.slot();
            if self.slots[slot as usize].kind != EventKind::Canceled {
                next_completion = Some(shared.completion_time(job.finish, cores, slowdown));
                break;
            }
            self.release(slot);
            shared.jobs.pop();
        }
        if shared.due_slot != NONE && next_completion != Some(shared.due_at) {
            self.slots[shared.due_slot as usize].kind = EventKind::Canceled;
            shared.due_slot = NONE;
        }
        match next_completion {
            None => {
                // The node is idle, so the counters can start over.
                shared.progress = 0;
                shared.started = 0;
            }
            Some(at) if shared.due_slot == NONE => {
                shared.due_slot = self.allocate();
                shared.due_at = at;
                self.enqueue(
                    shared.due_slot,
                    at,
                    Event { kind: EventKind::SharedJobDue, node, ..Event::BLANK },
                );
            }
            Some(_) => {}
        }
        self.machines[node as usize].shared_cores = Some(shared);
    }
}
