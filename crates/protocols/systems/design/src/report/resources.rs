//! The load of every resource of a part, where [`Run::stats`] has only the busiest one.

use super::{Resource, Run};

/// The load of one resource on one node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ResourceLoad {
    pub resource: Resource,
    pub node: u32,
    /// The database that a connection pool leads to.
    pub store: Option<usize>,
    /// The fraction of the last second for which it was busy.
    pub load: f64,
}

impl Run<'_> {
    /// Iterates over the limited resources of a part's running nodes.
    pub fn resource_loads(&self, part: usize) -> impl Iterator<Item = ResourceLoad> {
        let usages = self.usages(part).into_iter();
        usages.map(|it| ResourceLoad { resource: it.resource, node: it.node, store: it.store, load: it.load })
    }

    /// Returns true if syncs are piling up at a disk of a database or a queue.
    pub fn has_disk_backlog(&self, part: usize) -> bool {
        self.nodes(part).any(|node| self.disk_times(part, node).is_some_and(|disk| disk.backlog > 0))
    }
}
