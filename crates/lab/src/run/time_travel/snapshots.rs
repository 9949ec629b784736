//! Snapshots of the simulation, which make seeking fast.
//!
//! A snapshot is taken after every few milliseconds of computation. When there are too many, or they
//! exceed their memory budget, the one whose neighbors are closest together is dropped, so the rest stay
//! evenly spread over the run. Sizes are estimated by `Simulation::footprint`, which relies on each system's
//! `Node::heap_bytes`.
//!
//! *Work* is the JavaScript interpreter's estimate of its own time (µs). It is 0 without the user's code.

use std::ops::Range;
use std::rc::Rc;

use netsplit_sim::Simulation;

use crate::run::recording::recorder::Checkpoint;

/// The memory for the snapshots and recordings of all branches together (bytes).
pub(crate) const MEMORY_BUDGET: usize = 64 << 20;
/// The memory that snapshots may use however large the recording grows (bytes).
const MIN_BUDGET: usize = MEMORY_BUDGET / 8;
const MAX_SNAPSHOTS: usize = 64;
/// The number of snapshots that are kept even if they exceed the budget.
const MIN_SNAPSHOTS: usize = 3;
/// The snapshot sizes that are worth preallocating (bytes). Smaller ones are fast anyway, and larger ones
/// would tie up too much memory.
const PREALLOCATED_SIZES: Range<usize> = 1 << 19..1 << 23;
/// The least work of the interpreter between two snapshots. See [`pacing`](crate::run::experiment::pacing).
const MIN_WORK_SPACING: u64 = 40_000;
/// Two snapshots are at least `size / BYTES_PER_WORK` units of work apart, so that copying takes little of the time.
const BYTES_PER_WORK: u64 = 100;

/// The minimum number of events between two snapshots.
///
/// Copying a large cluster takes milliseconds. At 100,000 events per second, the widest spacing delays only
/// one frame in thirty, and replaying it after a seek takes two or three frames.
fn min_spacing(node_count: usize) -> u64 {
    match node_count {
        0..=16 => 2_048,
        17..=100 => 8_192,
        _ => 49_152,
    }
}

/// Everything needed to resume a run from one position. Clones share the data, so forks are cheap.
#[derive(Clone)]
pub(crate) struct Snapshot {
    pub events: u64,
    pub now: u64,
    /// The number of timeline entries that had been scheduled.
    pub scheduled: usize,
    /// The state of the recorder.
    pub checkpoint: Rc<Checkpoint>,
    pub(super) simulation: Rc<dyn Simulation>,
    /// The interpreter's work from the start of the run.
    work: u64,
    /// The estimated size.
    bytes: usize,
}

impl Snapshot {
    /// A new simulation that continues from this snapshot.
    pub(crate) fn restore(&self) -> Box<dyn Simulation> {
        self.simulation.fork()
    }

    fn shares_data_with(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.checkpoint, &other.checkpoint)
    }
}

/// The snapshots of one run, oldest first. The one at time 0 is always kept.
#[derive(Clone)]
pub(crate) struct Snapshots {
    list: Vec<Snapshot>,
    /// The estimated size of all snapshots.
    bytes: usize,
    min_spacing: u64,
    /// The interpreter's work from the start of the run to the frontier.
    pub work: u64,
    /// The limit for `bytes`.
    budget: usize,
    reserve: MemoryReserve,
}

/// Memory that has been touched in advance. See [`Snapshots::preallocate`]. A clone starts out empty.
#[derive(Default)]
struct MemoryReserve(Vec<u8>);

impl Clone for MemoryReserve {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl Snapshots {
    /// Takes the first snapshot, of a simulation at time 0.
    pub(crate) fn new(simulation: &dyn Simulation, checkpoint: Checkpoint) -> Self {
        let mut snapshots = Self {
            list: Vec::new(),
            bytes: 0,
            min_spacing: min_spacing(simulation.core().nodes.len()),
            work: 0,
            budget: MEMORY_BUDGET,
            reserve: MemoryReserve::default(),
        };
        snapshots.capture(simulation, 0, checkpoint);
        snapshots
    }

    /// Sets the memory budget, and drops snapshots to meet it.
    pub(crate) fn set_budget(&mut self, bytes: usize) {
        self.budget = bytes.max(MIN_BUDGET);
        self.enforce_limits();
    }

    fn enforce_limits(&mut self) {
        while self.list.len() > MIN_SNAPSHOTS && (self.list.len() > MAX_SNAPSHOTS || self.bytes > self.budget)
        {
            self.drop_most_redundant();
        }
    }

    /// Drops the snapshot whose neighbors are closest together. Never drops the first or the last.
    fn drop_most_redundant(&mut self) {
        // An event takes about a microsecond, so this estimates the time to replay up to a snapshot.
        let cost = |index: usize| self.list[index].events + self.list[index].work;
        let gap_without = |index: &usize| cost(index + 1) - cost(index - 1);
        if let Some(index) = (1..self.list.len() - 1).min_by_key(gap_without) {
            self.bytes -= self.list.remove(index).bytes;
        }
    }

    /// The estimated size of all snapshots.
    pub(crate) fn bytes(&self) -> usize {
        self.bytes
    }

    /// The event count at which the next snapshot is due.
    pub(crate) fn next_due_event(&self) -> u64 {
        let Some(last) = self.list.last() else { return 0 };
        // Use the spacing that would spread the affordable number of snapshots evenly over the run so far.
        let affordable = (self.budget / last.bytes.max(1)).clamp(MIN_SNAPSHOTS, MAX_SNAPSHOTS) as u64;
        last.events + self.min_spacing.max(last.events / affordable)
    }

    /// The interpreter's work after which another copy of the simulation is worthwhile.
    pub(crate) fn work_spacing(&self) -> u64 {
        MIN_WORK_SPACING.max(self.list.last().map_or(0, |last| last.bytes as u64 / BYTES_PER_WORK))
    }

    /// Whether a snapshot is due, now that the frontier is at `events`.
    pub(crate) fn is_due(&self, events: u64) -> bool {
        events >= self.next_due_event()
            || self.list.last().is_some_and(|last| self.work - last.work >= self.work_spacing())
    }

    /// The average work per event between the snapshots around `event`, or 0 after the last snapshot.
    pub(super) fn work_per_event_near(&self, event: u64) -> u64 {
        let pair = self.list.windows(2).find(|pair| event <= pair[1].events);
        pair.map_or(0, |pair| (pair[1].work - pair[0].work) / (pair[1].events - pair[0].events).max(1))
    }

    /// Takes a snapshot. `scheduled` is the number of timeline entries that the simulation has received.
    pub(crate) fn capture(&mut self, simulation: &dyn Simulation, scheduled: usize, checkpoint: Checkpoint) {
        let previous_events = self.list.last().map_or(0, |last| last.events);
        assert!(simulation.events() >= previous_events, "snapshots must be taken in order");
        let bytes = simulation.footprint() + checkpoint.bytes();
        // Free the reserve first, so that the allocator reuses its pages for the copy.
        self.reserve = MemoryReserve::default();
        let copy = simulation.fork().into();
        self.bytes += bytes;
        self.list.push(Snapshot {
            events: simulation.events(),
            now: simulation.now(),
            scheduled,
            checkpoint: checkpoint.into(),
            simulation: copy,
            work: self.work,
            bytes,
        });
        self.enforce_limits();
    }

    /// Touches the memory for the next snapshot gradually, as the run approaches it.
    ///
    /// Touching fresh memory takes twice as long as the copy itself, so doing both at once would make one
    /// frame stutter.
    pub(crate) fn preallocate(&mut self, events: u64) {
        let Some(last) = self.list.last().filter(|last| PREALLOCATED_SIZES.contains(&last.bytes)) else {
            return;
        };
        // Allow for 25% growth since the last snapshot.
        let expected_bytes = last.bytes + last.bytes / 4;
        // At a limit, dropped snapshots leave enough memory behind. It is scattered, so each reserve would grow the heap.
        if self.list.len() == MAX_SNAPSHOTS || self.bytes + 2 * expected_bytes > self.budget {
            return;
        }
        let interval = self.next_due_event().saturating_sub(last.events).max(1);
        let elapsed = events.saturating_sub(last.events).min(interval);
        let target_len = (expected_bytes as u64 * elapsed / interval) as usize;
        let MemoryReserve(buffer) = &mut self.reserve;
        if buffer.capacity() == 0 {
            buffer.reserve_exact(expected_bytes);
        }
        if (buffer.len()..buffer.capacity()).contains(&target_len) {
            buffer.resize(target_len, 0);
        }
    }

    /// The latest snapshot that satisfies `condition`, or the first if none does. The condition must also
    /// hold for all earlier snapshots.
    pub(crate) fn latest(&self, condition: impl Fn(&Snapshot) -> bool) -> &Snapshot {
        let matching = self.list.partition_point(condition);
        &self.list[matching.saturating_sub(1)]
    }

    /// Drops all snapshots after `last`.
    pub(crate) fn truncate(&mut self, last: &Snapshot) {
        assert!(self.contains(last), "the snapshot must belong to this run");
        let is_kept = |snapshot: &Snapshot| snapshot.events <= last.events && snapshot.now <= last.now;
        let len = self.list.partition_point(is_kept).max(1);
        self.bytes -= self.list[len..].iter().map(|snapshot| snapshot.bytes).sum::<usize>();
        self.list.truncate(len);
        self.work = self.list[len - 1].work;
    }

    /// The size of the snapshots that are not shared with any of `others`.
    pub(crate) fn unshared_bytes<'a>(&self, others: impl Iterator<Item = &'a Self> + Clone) -> usize {
        let is_shared = |snapshot: &Snapshot| others.clone().any(|other| other.contains(snapshot));
        self.list.iter().filter(|snapshot| !is_shared(snapshot)).map(|snapshot| snapshot.bytes).sum()
    }

    fn contains(&self, snapshot: &Snapshot) -> bool {
        let start = self.list.partition_point(|candidate| candidate.events < snapshot.events);
        self.list[start..]
            .iter()
            .take_while(|candidate| candidate.events == snapshot.events)
            .any(|candidate| candidate.shares_data_with(snapshot))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::defaults::default_scenario;
    use crate::run::experiment::Experiment;

    #[test]
    fn snapshots_stay_evenly_spaced() {
        let mut scenario = default_scenario("load_balancing", "two_choices");
        scenario.duration = netsplit_scenario::Duration::from_secs(3600);
        scenario.workload.mode = netsplit_scenario::Mode::Open;
        scenario.workload.rate = 400.0;
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.run_to_event(1_000_000);
        let list = &experiment.time_travel.snapshots.list;
        assert!(list.len() > MAX_SNAPSHOTS / 2 && list.len() <= MAX_SNAPSHOTS, "{}", list.len());
        let widest_gap = list.windows(2).map(|pair| pair[1].events - pair[0].events).max().unwrap_or(0);
        // Dropping a snapshot doubles a gap. Allow twice that, because the gaps at the ends are irregular.
        assert!(widest_gap <= 4 * 1_000_000 / list.len() as u64, "{widest_gap}");
        assert_eq!(
            experiment.time_travel.snapshots.bytes,
            list.iter().map(|snapshot| snapshot.bytes).sum::<usize>()
        );
    }

    #[test]
    fn size_estimates_match_actual_allocations() {
        let defaults = netsplit_protocols::registry::PATTERNS.iter().flat_map(|pattern| {
            netsplit_protocols::registry::algorithms_of(pattern)
                .map(|algorithm| default_scenario(pattern.id, algorithm.id))
        });
        // Large clusters, with thousands of requests in flight.
        let large_clusters = ["two_choices", "maglev", "least_connections"].map(|algorithm| {
            let mut scenario = default_scenario("load_balancing", algorithm);
            scenario.system.nodes = Some(1_000);
            scenario.workload.mode = netsplit_scenario::Mode::Open;
            scenario.workload.rate = 40_000.0;
            scenario
        });
        let mut errors = Vec::new();
        for scenario in defaults.chain(large_clusters) {
            let mut experiment = Experiment::open(&scenario).expect("valid");
            experiment.run_to_event(150_000);
            let estimate = experiment.simulation.footprint()
                + experiment.recorder.checkpoint(experiment.instance().history()).bytes();
            let info = allocation_counter::measure(|| {
                let copy = (
                    experiment.simulation.fork(),
                    experiment.recorder.checkpoint(experiment.instance().history()),
                );
                std::hint::black_box(&copy);
            });
            let actual = info.bytes_max as usize;
            // A copy can also outlive the data that it shares with the run.
            let copy = (
                experiment.simulation.fork(),
                experiment.recorder.checkpoint(experiment.instance().history()),
            );
            drop(experiment);
            let kept = allocation_counter::measure(|| drop(copy)).bytes_current.unsigned_abs() as usize;
            // An underestimate breaks the budget, and an overestimate wastes it.
            if actual > estimate + estimate / 2 + 49_152 || estimate > 2 * kept + 49_152 {
                errors.push(format!(
                    "{}: {actual} to {kept} bytes, estimated {estimate}",
                    scenario.system.algorithm
                ));
            }
        }
        assert!(errors.is_empty(), "`Node::heap` must estimate the size of a node and its disk: {errors:?}");
    }

    #[test]
    fn an_estimate_includes_shared_data_that_the_run_will_discard() {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = netsplit_scenario::Duration::from_secs(3600);
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.run_to_event(150_000);
        let copy = experiment.simulation.fork();
        drop(experiment);
        let estimate = copy.footprint() as u64;
        let actual = allocation_counter::measure(|| drop(copy)).bytes_current.unsigned_abs();
        assert!(actual < estimate + estimate / 4, "{actual} bytes, estimated {estimate}");
    }

    #[test]
    fn large_snapshots_are_dropped_to_meet_the_budget() {
        let scenario = default_scenario("load_balancing", "random");
        let experiment = Experiment::open(&scenario).expect("valid");
        let mut snapshots = Snapshots::new(
            experiment.simulation.as_ref(),
            experiment.recorder.checkpoint(experiment.instance().history()),
        );
        let snapshot_bytes = 5 << 20;
        for events in 1..200 {
            let first = snapshots.list[0].clone();
            snapshots.bytes += snapshot_bytes;
            snapshots.list.push(Snapshot { events: events * 10_000, bytes: snapshot_bytes, ..first });
            snapshots.enforce_limits();
        }
        assert!(
            snapshots.bytes <= MEMORY_BUDGET && snapshots.list.len() >= MIN_SNAPSHOTS,
            "{}",
            snapshots.bytes
        );
        assert_eq!(
            (snapshots.list[0].events, snapshots.list.last().map(|snapshot| snapshot.events)),
            (0, Some(1_990_000))
        );
    }
}
