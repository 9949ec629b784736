//! A service's connection pools: one for each instance and each database that it uses.
//!
//! A pool only counts the connections in use. [`Sessions`](super::sessions::Sessions) has the open ones, if those matter.

use netsplit_sim::time::Nanos;

use super::Io;
use super::slots::{Occupancy, Slots};
use crate::ledger::{Gauged, Report};

/// Identifies a pool within a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PoolId {
    pub container: Option<u64>,
    pub store: usize,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Connections {
    /// The connections in each pool, or 0 for no limit.
    pub size: u32,
    /// The longest wait for a connection, or 0 for no limit.
    pub timeout: Nanos,
    /// The pools that have been used. Their queues hold the spans of the waits.
    pools: Vec<(PoolId, Slots<u64>)>,
}

impl Connections {
    pub(crate) fn new(size: u32, timeout: Nanos) -> Self {
        Self { size, timeout, pools: Vec::new() }
    }

    fn find(&mut self, id: PoolId) -> Option<&mut Slots<u64>> {
        self.pools.iter_mut().find(|(other, _)| *other == id).map(|(_, pool)| pool)
    }

    pub(crate) fn try_acquire(&mut self, id: PoolId, io: &mut Io<'_, '_>) -> bool {
        if self.size == 0 {
            return true;
        }
        if self.find(id).is_none() {
            self.pools.push((id, Slots::new(self.size)));
        }
        let is_acquired = self.find(id).is_some_and(Slots::try_acquire);
        self.report(id.store, io);
        is_acquired
    }

    pub(crate) fn enqueue(&mut self, id: PoolId, wait: u64) {
        self.find(id).into_iter().for_each(|pool| pool.queue.push_back(wait));
    }

    pub(crate) fn withdraw(&mut self, wait: u64) {
        self.pools.iter_mut().find_map(|(_, pool)| pool.withdraw(|other| *other == wait));
    }

    /// Returns a connection to its pool, and returns the wait that gets it.
    pub(crate) fn release(&mut self, id: PoolId, io: &mut Io<'_, '_>) -> Option<u64> {
        let next = self.find(id)?.release();
        self.report(id.store, io);
        next
    }

    /// Closes the pools of a container that has exited.
    pub(crate) fn close(&mut self, container: u64, io: &mut Io<'_, '_>) {
        while let Some(index) = self.pools.iter().position(|(id, _)| id.container == Some(container)) {
            let (id, _) = self.pools.remove(index);
            self.report(id.store, io);
        }
    }

    pub(crate) fn occupancy(&self, id: PoolId) -> Occupancy {
        let pool = self.pools.iter().find(|(other, _)| *other == id);
        pool.map_or(Occupancy { total: self.size, busy: 0, waiting: 0 }, |(_, pool)| pool.occupancy())
    }

    fn report(&self, store: usize, io: &mut Io<'_, '_>) {
        let pools = self.pools.iter().filter(|(id, _)| id.store == store);
        let busy = pools.map(|(_, pool)| pool.occupancy().busy).sum();
        io.report(Report::Busy(Gauged::Connections(store), busy));
    }
}
