//! Measures how busy the workers and the disk of each node are, averaged over the last second.

use crate::core::Core;
use crate::time::{MILLISECOND, Nanos};

/// The step by which the window slides.
const SLICE: Nanos = 100 * MILLISECOND;
/// The number of slices in the window, including the one that has not ended.
const SLICES: u64 = 10;

/// The time for which a node's resources were busy during one slice.
#[derive(Clone, Copy, Debug, Default)]
struct Slice {
    /// The sum over all workers.
    workers: Nanos,
    disk: Nanos,
}

/// The average use of each node's workers and disk during the last 0.9 to 1 s.
#[derive(Clone, Debug, Default)]
pub struct Utilization {
    measured_until: Nanos,
    /// A ring of slices, each with one entry per node.
    slices: [Vec<Slice>; SLICES as usize],
}

fn ring_index(time: Nanos) -> usize {
    (time / SLICE % SLICES) as usize
}

impl Utilization {
    pub(super) fn new(core: &Core) -> Self {
        Self { measured_until: 0, slices: std::array::from_fn(|_| vec![Slice::default(); core.nodes.len()]) }
    }

    /// Accounts for the time up to `until`, during which no node's load has changed.
    pub(super) fn advance(&mut self, core: &Core, until: Nanos) {
        while self.measured_until < until {
            let next_slice = (self.measured_until / SLICE + 1) * SLICE;
            let (start, end) = (self.measured_until, until.min(next_slice));
            let slices = self.slices[ring_index(start)].iter_mut();
            for ((slice, node), machine) in slices.zip(&core.nodes).zip(&core.machines) {
                slice.workers += u64::from(node.busy) * (end - start);
                slice.disk += machine.disk.busy_until().min(end).saturating_sub(start);
            }
            if end == next_slice {
                self.slices[ring_index(end)].fill(Slice::default());
            }
            self.measured_until = end;
        }
    }

    /// Returns the node's average number of busy workers. During the first second, it covers the time so far.
    pub fn busy_workers(&self, node: usize) -> f64 {
        self.average(self.slices.iter().map(|slices| slices[node].workers).sum())
    }

    /// Returns the fraction of the time in which the node's disk was writing or syncing, like `%util` in iostat.
    pub fn disk_load(&self, node: usize) -> f64 {
        self.average(self.slices.iter().map(|slices| slices[node].disk).sum())
    }

    fn average(&self, busy_time: Nanos) -> f64 {
        let window = self.measured_until.min((SLICES - 1) * SLICE + self.measured_until % SLICE);
        busy_time as f64 / window.max(1) as f64
    }
}
