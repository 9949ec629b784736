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
    /// For each node, a ring of slices.
    slices: Vec<[Slice; SLICES as usize]>,
}

fn ring_index(time: Nanos) -> usize {
    (time / SLICE % SLICES) as usize
}

impl Utilization {
    pub(super) fn new(core: &Core) -> Self {
        Self { measured_until: 0, slices: vec![[Slice::default(); SLICES as usize]; core.nodes.len()] }
    }

    /// Accounts for the time up to `until`, during which no node's load has changed.
    pub(super) fn advance(&mut self, core: &Core, until: Nanos) {
        while self.measured_until < until {
            let next_slice = (self.measured_until / SLICE + 1) * SLICE;
            let (index, end) = (ring_index(self.measured_until), until.min(next_slice));
            for ((ring, node), machine) in self.slices.iter_mut().zip(&core.nodes).zip(&core.machines) {
                ring[index].workers += u64::from(node.busy) * (end - self.measured_until);
                ring[index].disk += machine.disk.busy_until().min(end).saturating_sub(self.measured_until);
            }
            if end == next_slice {
                self.slices.iter_mut().for_each(|ring| ring[ring_index(end)] = Slice::default());
            }
            self.measured_until = end;
        }
    }

    /// Returns the node's average number of busy workers. During the first second, it covers the time so far.
    #[must_use]
    pub fn busy_workers(&self, node: usize) -> f64 {
        self.average(self.slices[node].iter().map(|slice| slice.workers).sum())
    }

    /// Returns the fraction of the time in which the node's disk was writing or syncing, like `%util` in iostat.
    #[must_use]
    pub fn disk_load(&self, node: usize) -> f64 {
        self.average(self.slices[node].iter().map(|slice| slice.disk).sum())
    }

    fn average(&self, busy_time: Nanos) -> f64 {
        let window = self.measured_until.min((SLICES - 1) * SLICE + self.measured_until % SLICE);
        busy_time as f64 / window.max(1) as f64
    }
}
