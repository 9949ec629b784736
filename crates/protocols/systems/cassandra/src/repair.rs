//! Anti-entropy repair: replicas build Merkle trees of the ranges that they share, and exchange the rows
//! under the leaves that differ.
//!
//! This models a parallel `nodetool repair --full` of one node's ranges.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::{Text, TreeRow};

use super::message::{Cassandra, Repair};
use super::moves::StreamReason;
use super::ring::ring_position;
use super::server::{Server, Timer};
use netsplit_parts::merkle::{LEAVES, RingRange, contains, diff_trees, leaf_index, leaf_range};

/// Ranges with the same replicas.
#[derive(Clone, Debug)]
struct CommonRanges {
    nodes: Vec<NodeId>,
    ranges: Arc<[RingRange]>,
}

/// The coordinator's state for a repair.
#[derive(Clone, Debug, Default)]
pub struct RepairJob {
    /// The repair's id, or 0 if none is running.
    number: u64,
    /// The groups of ranges left to repair. The last one is in progress.
    ranges: Vec<CommonRanges>,
    /// The number of outstanding responses to `Prepare`.
    pending_prepares: usize,
    trees: Vec<(NodeId, Arc<[u64]>)>,
    pending_syncs: usize,
    /// A progress counter, which a timer checks to detect a stuck repair.
    progress: u64,
    /// The most recent tree branch that differed, for display.
    pub branch: Vec<TreeRow>,
    /// The number of differing leaves found so far.
    pub differed: u64,
}

impl RepairJob {
    pub(super) fn is_running(&self) -> bool {
        self.number > 0
    }
}

/// An exchange of rows between two replicas: its open streams, and the coordinator to notify if that is
/// another node.
#[derive(Clone, Debug)]
pub(crate) struct SyncTask {
    streams: u32,
    coordinator: Option<(NodeId, u64)>,
}

impl Server {
    /// Starts a repair of this node's ranges, unless a replica is down or a repair is already running.
    pub(super) fn start_repair(&mut self, ctx: &mut Ctx<'_, Self>) -> bool {
        if self.job.is_running() {
            return false;
        }
        let ring = Arc::clone(&self.ring);
        let mut common: Map<u64, (Vec<NodeId>, Vec<RingRange>)> = Map::new();
        for (index, (range, _)) in ring.current.spans().enumerate() {
            let mut nodes: Vec<NodeId> = ring.current.replicas_at(index).collect();
            if nodes.contains(&self.me) && nodes.len() > 1 {
                netsplit_sim::small::sort(&mut nodes);
                common.get_or_insert_with(digest::hashed(&nodes), || (nodes, Vec::new())).1.push(range);
            }
        }
        let down_node =
            common.values().flat_map(|(nodes, _)| nodes).find(|node| !self.is_up(**node)).copied();
        if let Some(node) = down_node {
            ctx.notable(|| Text::new("cassandra-no-repair").with("node", node));
            return true;
        }
        let mut others: Vec<NodeId> = Vec::new();
        for node in common.values().flat_map(|(nodes, _)| nodes).filter(|node| **node != self.me) {
            if !others.contains(node) {
                others.push(*node);
            }
        }
        if others.is_empty() {
            return false;
        }
        self.last_job_number += 1;
        let number = u64::from(ctx.incarnation()) << 32 | self.last_job_number;
        let ranges = common
            .into_iter()
            .map(|(_, (nodes, token_ranges))| CommonRanges { nodes, ranges: token_ranges.into() });
        let progress = self.job.progress + 1;
        self.job = RepairJob {
            number,
            ranges: ranges.collect(),
            pending_prepares: others.len(),
            progress,
            ..RepairJob::default()
        };
        ctx.notable(|| Text::new("cassandra-repairs").with("count", self.job.ranges.len() as u64));
        ctx.set_timer(self.config.ring_delay(), Timer::Repair(progress));
        for node in others {
            self.send(node, Cassandra::Repair(number, Repair::Prepare), ctx);
        }
        true
    }

    /// Fails the repair if it has made no progress since the timer was set.
    pub(super) fn check_repair_progress(&mut self, progress: u64, ctx: &mut Ctx<'_, Self>) {
        if !self.job.is_running() {
            return;
        }
        if self.job.progress == progress {
            self.job.number = 0;
            return ctx.notable(|| Text::new("cassandra-repair-fails"));
        }
        ctx.set_timer(self.config.ring_delay(), Timer::Repair(self.job.progress));
    }

    /// The concatenated Merkle leaves of these ranges. Purgeable tombstones are excluded.
    fn merkle_leaves(&self, ranges: &[RingRange]) -> Arc<[u64]> {
        let mut leaves = vec![0_u64; ranges.len() * LEAVES];
        for row in self.store.cells.iter().filter(|(_, cell)| !self.is_purgeable(cell)) {
            let position = ring_position(*row.0);
            if let Some(number) = ranges.iter().position(|range| contains(range, position)) {
                leaves[number * LEAVES + leaf_index(&ranges[number], position)] ^= digest::hashed(&row);
            }
        }
        leaves.into()
    }

    pub(super) fn handle_repair(
        &mut self,
        from: NodeId,
        number: u64,
        message: Repair,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let response = |repair: Repair| Cassandra::Repair(number, repair);
        let is_current_job = self.job.number == number;
        if is_current_job {
            self.job.progress += 1;
        }
        match message {
            Repair::Prepare => self.send(from, response(Repair::Prepared), ctx),
            Repair::Prepared if is_current_job && self.job.pending_prepares > 0 => {
                self.job.pending_prepares -= 1;
                if self.job.pending_prepares == 0 {
                    self.request_next_trees(ctx);
                }
            }
            Repair::ValidationRequest(ranges) => {
                let trees = self.merkle_leaves(&ranges);
                self.send(from, response(Repair::ValidationResponse(trees)), ctx);
            }
            Repair::ValidationResponse(trees) if is_current_job => {
                self.job.trees.push((from, trees));
                let replica_count = self.job.ranges.last().map_or(0, |common| common.nodes.len());
                if self.job.trees.len() == replica_count {
                    self.compare_trees(ctx);
                }
            }
            Repair::SyncRequest(other, ranges) => self.start_sync(other, &ranges, Some((from, number)), ctx),
            Repair::SyncResponse if is_current_job => self.on_sync_done(ctx),
            Repair::Prepared | Repair::ValidationResponse(_) | Repair::SyncResponse => {}
        }
    }

    /// Asks the replicas of the next ranges for their trees.
    fn request_next_trees(&mut self, ctx: &mut Ctx<'_, Self>) {
        let (number, me) = (self.job.number, self.me);
        self.job.trees = Vec::new();
        let Some(common) = self.job.ranges.last() else {
            let differed = self.job.differed;
            self.job.number = 0;
            return ctx.notable(|| Text::new("cassandra-repaired").with("count", differed));
        };
        let (nodes, ranges) = (common.nodes.clone(), Arc::clone(&common.ranges));
        for node in nodes.into_iter().filter(|node| *node != me).chain([me]) {
            self.send(node, Cassandra::Repair(number, Repair::ValidationRequest(Arc::clone(&ranges))), ctx);
        }
    }

    /// Compares the trees pairwise, and starts an exchange for each pair that differs.
    fn compare_trees(&mut self, ctx: &mut Ctx<'_, Self>) {
        let Some(common) = self.job.ranges.last() else { return };
        let (ranges, trees) = (Arc::clone(&common.ranges), self.job.trees.clone());
        let mut pairs: Vec<(NodeId, NodeId, Vec<RingRange>)> = Vec::new();
        for (index, (a, one)) in trees.iter().enumerate() {
            for (b, other) in &trees[index + 1..] {
                let differing_leaves = (0..one.len()).filter(|leaf| one[*leaf] != other[*leaf]);
                let differing_leaves: Vec<usize> = differing_leaves.collect();
                let Some(first) = differing_leaves.first().map(|leaf| leaf / LEAVES) else { continue };
                let differing_ranges =
                    differing_leaves.iter().map(|leaf| leaf_range(&ranges[leaf / LEAVES], leaf % LEAVES));
                pairs.push((*a, *b, differing_ranges.collect()));
                let tree = first * LEAVES..(first + 1) * LEAVES;
                self.job.branch = Vec::new();
                diff_trees(ranges[first], 0, [&one[tree.clone()], &other[tree]], &mut self.job.branch);
                self.job.differed += differing_leaves.len() as u64;
            }
        }
        // Count one extra, so that the job cannot advance before all exchanges have started.
        self.job.pending_syncs = pairs.len() + 1;
        for (a, b, differing_ranges) in pairs {
            ctx.note(|| {
                Text::new("cassandra-differ")
                    .with("a", a)
                    .with("b", b)
                    .with("count", differing_ranges.len() as u64)
            });
            if a == self.me || b == self.me {
                self.start_sync(if a == self.me { b } else { a }, &differing_ranges.into(), None, ctx);
            } else {
                self.send(
                    a,
                    Cassandra::Repair(self.job.number, Repair::SyncRequest(b, differing_ranges.into())),
                    ctx,
                );
            }
        }
        self.on_sync_done(ctx);
    }

    /// Streams these ranges to another replica, and requests the same ranges from it.
    fn start_sync(
        &mut self,
        other: NodeId,
        ranges: &Arc<[RingRange]>,
        coordinator: Option<(NodeId, u64)>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        self.last_job_number += 1;
        let sync = self.last_job_number;
        self.sync_tasks.insert(sync, SyncTask { streams: 2, coordinator });
        self.request_stream(other, Arc::clone(ranges), sync, ctx);
        self.start_stream(other, Arc::clone(ranges), StreamReason::Repair(sync), ctx);
    }

    /// Records that one of an exchange's two streams is complete.
    pub(super) fn on_sync_stream_done(&mut self, sync: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(task) = self.sync_tasks.get_mut(&sync) else { return };
        task.streams -= 1;
        if task.streams > 0 {
            return;
        }
        match self.sync_tasks.remove(&sync).and_then(|sync| sync.coordinator) {
            Some((node, number)) => self.send(node, Cassandra::Repair(number, Repair::SyncResponse), ctx),
            None => self.on_sync_done(ctx),
        }
    }

    fn on_sync_done(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.job.progress += 1;
        self.job.pending_syncs = self.job.pending_syncs.saturating_sub(1);
        if self.job.pending_syncs == 0 && self.job.is_running() {
            self.job.ranges.pop();
            self.request_next_trees(ctx);
        }
    }
}
