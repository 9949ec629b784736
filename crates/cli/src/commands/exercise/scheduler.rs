//! Lets submissions that run in real time share the computer.
//!
//! Nodes mostly wait, so many runs fit side by side. Each run takes a [`Turn`], which starts only if the computer has
//! a core to spare, and which tells afterward whether other runs may have delayed it.

#![allow(clippy::disallowed_types, reason = "the load is measured in wall-clock time")]

use std::io::Write as _;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{panic, thread};

use super::overload;

/// Limits the memory that nodes use.
const PROCESSES_PER_CORE: usize = 25;
const PROBE_INTERVAL: Duration = Duration::from_millis(80);
const PROBE_TIME: Duration = Duration::from_millis(20);
/// A probe that gets this share of a core has found a spare one.
const SPARE_SHARE: f64 = 0.75;
/// The probes in a row that must find a spare core before a turn joins others. This also spreads out their starts.
const PROBES_PER_START: u32 = 3;
/// A longer time without a spare core is congestion. It is well below the clients' timeouts.
const MAX_BUSY_TIME: Duration = Duration::from_millis(350);

/// Hands out turns. Exclusive ones go first, so that the shared ones that wait meanwhile can all start together.
#[derive(Default)]
pub(super) struct Scheduler {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Default)]
struct State {
    waiting_exclusive_turns: usize,
    started_turns: u64,
    running_turns: usize,
    /// Whether the turn that started last must be alone.
    is_exclusive: bool,
    /// The probes in a row that have found a spare core, since the last turn started.
    spare_probes: u32,
    last_spare_time: Option<Instant>,
    /// The number of periods of congestion that have ended.
    congestions: u64,
}

impl State {
    fn is_congested(&self) -> bool {
        self.last_spare_time.is_none_or(|time| time.elapsed() > MAX_BUSY_TIME)
    }

    fn admits_shared_turn(&self) -> bool {
        let has_room = !self.is_exclusive && self.spare_probes >= PROBES_PER_START;
        self.waiting_exclusive_turns == 0 && (self.running_turns == 0 || has_room)
    }
}

impl Scheduler {
    /// Calls `work` for several items at a time. Each call takes its own turns, for up to `process_count` processes.
    pub(super) fn map<T: Sync, R: Send>(
        &self,
        items: &[T],
        process_count: usize,
        work: impl Fn(&T) -> R + Sync,
    ) -> Vec<R> {
        // Rayon would let a thread that holds a turn pick up another item, and then wait for itself.
        let queue = Mutex::new(items.iter().enumerate());
        let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
        let worker = || std::iter::from_fn(next).map(|(index, item)| (index, work(item))).collect::<Vec<_>>();
        let worker_count = (max_processes() / process_count).max(1).min(items.len());
        let mut results: Vec<_> = thread::scope(|scope| {
            let (_working, finished) = mpsc::channel();
            if worker_count > 1 {
                scope.spawn(move || self.watch_load(&finished));
            }
            let workers: Vec<_> = (0..worker_count).map(|_| scope.spawn(worker)).collect();
            let results = workers.into_iter().map(thread::ScopedJoinHandle::join);
            results.flat_map(|results| results.unwrap_or_else(|panic| panic::resume_unwind(panic))).collect()
        });
        results.sort_by_key(|(index, _)| *index);
        results.into_iter().map(|(_, result)| result).collect()
    }

    /// Waits until a core is spare or no other turn is running.
    pub(super) fn shared_turn(&self) -> Turn<'_> {
        let state = self.changed.wait_while(self.state(), |state| !state.admits_shared_turn());
        self.start_turn(&mut state.unwrap_or_else(PoisonError::into_inner), false)
    }

    /// Waits until no other turn is running. No other turn starts until this one ends.
    pub(super) fn exclusive_turn(&self) -> Turn<'_> {
        self.state().waiting_exclusive_turns += 1;
        let state = self.changed.wait_while(self.state(), |state| state.running_turns > 0);
        let mut state = state.unwrap_or_else(PoisonError::into_inner);
        state.waiting_exclusive_turns -= 1;
        self.start_turn(&mut state, true)
    }

    fn start_turn(&self, state: &mut State, is_exclusive: bool) -> Turn<'_> {
        if state.running_turns == 0 {
            // Earlier congestion does not concern this turn, and there are no probes during an exclusive one.
            state.last_spare_time = Some(Instant::now());
        }
        state.started_turns += 1;
        state.running_turns += 1;
        state.is_exclusive = is_exclusive;
        state.spare_probes = 0;
        Turn {
            scheduler: self,
            number: state.started_turns,
            joined_others: state.running_turns > 1,
            congestions: state.congestions,
        }
    }

    /// Probes the load until the sender of `finished` is dropped.
    fn watch_load(&self, finished: &Receiver<()>) {
        let mut file = tempfile::tempfile().ok();
        while finished.recv_timeout(PROBE_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            if self.state().is_exclusive {
                continue;
            }
            // A busy disk delays this probe, as it does a node that syncs.
            if let Some(file) = &mut file {
                let _ = file.write_all(b".").and_then(|()| file.sync_data());
            }
            let is_spare = overload::core_share(PROBE_TIME) >= SPARE_SHARE;
            let mut state = self.state();
            if is_spare {
                if state.is_congested() {
                    state.congestions += 1;
                }
                state.last_spare_time = Some(Instant::now());
                state.spare_probes += 1;
                self.changed.notify_all();
            } else {
                state.spare_probes = 0;
            }
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The permission to use the computer, until this value is dropped.
pub(super) struct Turn<'a> {
    scheduler: &'a Scheduler,
    number: u64,
    joined_others: bool,
    /// The scheduler's count when the turn started.
    congestions: u64,
}

impl Turn<'_> {
    /// Whether another turn has overlapped with this one so far.
    pub(super) fn has_overlapped(&self) -> bool {
        self.joined_others || self.scheduler.state().started_turns > self.number
    }

    /// Whether the computer has been congested at some time during this turn.
    pub(super) fn was_congested(&self) -> bool {
        let state = self.scheduler.state();
        state.congestions > self.congestions || state.is_congested()
    }
}

impl Drop for Turn<'_> {
    fn drop(&mut self) {
        self.scheduler.state().running_turns -= 1;
        self.scheduler.changed.notify_all();
    }
}

/// The number of nodes that may exist at the same time.
fn max_processes() -> usize {
    let limit = PROCESSES_PER_CORE * thread::available_parallelism().map_or(1, usize::from);
    #[cfg(unix)]
    if let Some(open_files) = rustix::process::getrlimit(rustix::process::Resource::Nofile).current {
        // A node needs five file descriptors, and the rest are for unpacking and recording.
        return limit.min(open_files as usize / 8);
    }
    limit
}
