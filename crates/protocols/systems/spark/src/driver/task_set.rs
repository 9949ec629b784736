//! The tasks of one stage attempt: which are waiting, how often they have failed, and which deserve a copy.

use std::collections::VecDeque;

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use crate::params::Config;

/// A task is inefficient below this share of the average rate (`spark.speculation.efficiency.processRateMultiplier`).
const INEFFICIENT_RATE: f64 = 0.75;
/// An efficient task is copied anyway after this many thresholds (`spark.speculation.efficiency.longRunTaskFactor`).
const LONG_RUN_FACTOR: f64 = 2.0;

#[derive(Clone, Copy, Debug, Default)]
struct TaskState {
    is_done: bool,
    failures: u32,
    running_attempts: u32,
    /// One bit for each host that has had an attempt.
    hosts: u128,
}

const _: () = assert!(crate::MAX_HOSTS <= u128::BITS);

#[derive(Clone, Debug, Default)]
pub(super) struct TaskSet {
    pub epoch: u32,
    tasks: Map<u32, TaskState>,
    done: usize,
    /// The partitions that wait for a core. Retries go first.
    pending: VecDeque<u32>,
    /// The partitions whose copy waits for a core.
    speculatable: Vec<u32>,
    /// The durations of the successful attempts, in ascending order.
    durations: Vec<Nanos>,
    total_rows: u64,
    total_duration: Nanos,
}

impl TaskSet {
    pub(crate) fn new(epoch: u32, partitions: impl Iterator<Item = u32>) -> Self {
        let pending: VecDeque<u32> = partitions.collect();
        let tasks = pending.iter().map(|partition| (*partition, TaskState::default())).collect();
        Self { epoch, tasks, pending, ..Self::default() }
    }

    pub(crate) fn is_done(&self) -> bool {
        self.done == self.tasks.len()
    }

    pub(crate) fn has_waiting_tasks(&self) -> bool {
        !self.pending.is_empty() || !self.speculatable.is_empty()
    }

    fn state(&self, partition: u32) -> TaskState {
        self.tasks.get(&partition).copied().unwrap_or_default()
    }

    /// Picks a partition for a free core. Also returns whether the attempt is a speculative copy.
    pub(crate) fn dequeue(&mut self, host: NodeId) -> Option<(u32, bool)> {
        let host_bit = 1 << host.0;
        let (partition, is_copy) = match self.pending.pop_front() {
            Some(partition) => (partition, false),
            None => {
                let is_new_host = |partition: &u32| self.state(*partition).hosts & host_bit == 0;
                let index = self.speculatable.iter().position(is_new_host)?;
                (self.speculatable.remove(index), true)
            }
        };
        let task = self.tasks.get_mut(&partition)?;
        task.running_attempts += 1;
        task.hosts |= host_bit;
        Some((partition, is_copy))
    }

    /// Records a result, which may come from an earlier attempt of the stage.
    pub(crate) fn mark_done(&mut self, partition: u32) {
        if let Some(task) = self.tasks.get_mut(&partition).filter(|task| !task.is_done) {
            task.is_done = true;
            self.done += 1;
            if task.running_attempts == 0 {
                self.pending.retain(|pending| *pending != partition);
            }
            self.speculatable.retain(|slow| *slow != partition);
        }
    }

    /// Schedules a finished task again, because its output is gone.
    pub(crate) fn requeue(&mut self, partition: u32) {
        if let Some(task) = self.tasks.get_mut(&partition).filter(|task| task.is_done) {
            task.is_done = false;
            self.done -= 1;
            if task.running_attempts == 0 {
                self.pending.push_front(partition);
            }
        }
    }

    /// Records the success of one of this set's own attempts.
    pub(crate) fn succeed(&mut self, partition: u32, rows: u32, duration: Nanos) {
        self.mark_done(partition);
        if let Some(task) = self.tasks.get_mut(&partition) {
            task.running_attempts -= 1;
            task.failures = 0;
        }
        self.durations.insert(self.durations.partition_point(|shorter| *shorter <= duration), duration);
        self.total_rows += u64::from(rows);
        self.total_duration += duration;
    }

    /// Records that an attempt ended without a result, and returns how often the task has failed.
    pub(crate) fn fail(&mut self, partition: u32, counts_as_failure: bool) -> u32 {
        let Some(task) = self.tasks.get_mut(&partition) else { return 0 };
        task.running_attempts -= 1;
        task.failures += u32::from(counts_as_failure && !task.is_done);
        if !task.is_done && task.running_attempts == 0 {
            self.speculatable.retain(|slow| *slow != partition);
            self.pending.push_front(partition);
        }
        task.failures
    }

    /// Queues a copy of a running task if it is slow enough. Returns the threshold that it has exceeded.
    pub(crate) fn speculate(
        &mut self,
        partition: u32,
        runtime: Nanos,
        rows_per_nano: f64,
        config: &Config,
    ) -> Option<Nanos> {
        let needed = ((config.speculation_quantile * self.tasks.len() as f64) as usize).max(1);
        let task = self.state(partition);
        if self.durations.len() < needed || task.is_done || task.running_attempts != 1 {
            return None;
        }
        let median = self.durations[self.durations.len() / 2] as f64;
        let threshold = (config.speculation_multiplier * median).max(config.speculation_min_runtime as f64);
        // A task that merely has more rows than the others would be no faster elsewhere.
        let average_rate = self.total_rows as f64 / self.total_duration.max(1) as f64;
        let is_efficient = config.speculation_efficiency && rows_per_nano >= INEFFICIENT_RATE * average_rate;
        let threshold = (threshold * if is_efficient { LONG_RUN_FACTOR } else { 1.0 }) as Nanos;
        if runtime <= threshold || self.speculatable.contains(&partition) {
            return None;
        }
        self.speculatable.push(partition);
        Some(threshold)
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.tasks.len() * (size_of::<(u32, TaskState)>() + size_of::<Nanos>())
    }
}
