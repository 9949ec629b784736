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
use super::moves::Why;
use super::ring::place;
use super::server::{Server, Timer};
use netsplit_parts::merkle::{LEAVES, RingRange, contains, diff_trees, leaf_index, leaf_range};

/// Ranges with the same replicas.
#[derive(Clone, Debug)]
struct Common {
    nodes: Vec<NodeId>,
    spans: Arc<[RingRange]>,
}

/// The coordinator's state for a repair.
#[derive(Clone, Debug, Default)]
pub struct Job {
    /// The repair's id, or 0 if none is running.
    number: u64,
    /// The groups of ranges left to repair. The last one is in progress.
    ranges: Vec<Common>,
    /// The number of outstanding responses to `Prepare`.
    prepares: usize,
    trees: Vec<(NodeId, Arc<[u64]>)>,
    /// The number of exchanges in progress.
    syncs: usize,
    /// A progress counter, which a timer checks to detect a stuck repair.
    steps: u64,
    /// The most recent tree branch that differed, for display.
    pub branch: Vec<TreeRow>,
    /// The number of differing leaves found so far.
    pub differed: u64,
}

impl Job {
    /// Whether a repair is in progress.
    pub(super) fn is_running(&self) -> bool {
        self.number > 0
    }
}

/// An exchange of rows between two replicas: its open streams, and the coordinator to notify if that is
/// another node.
#[derive(Clone, Debug)]
pub struct Sync {
    streams: u32,
    asked: Option<(NodeId, u64)>,
}

impl Server {
    /// Starts a repair of this node's ranges, unless a replica is down or a repair is already running.
    pub(super) fn repair(&mut self, ctx: &mut Ctx<'_, Self>) -> bool {
        if self.job.is_running() {
            return false;
        }
        let ring = Arc::clone(&self.ring);
        let mut common: Map<u64, (Vec<NodeId>, Vec<RingRange>)> = Map::new();
        for (at, (span, _)) in ring.now.spans().enumerate() {
            let mut nodes: Vec<NodeId> = ring.now.replicas_at(at).collect();
            if nodes.contains(&self.me) && nodes.len() > 1 {
                netsplit_sim::small::sort(&mut nodes);
                common.get_or_insert_with(digest::hashed(&nodes), || (nodes, Vec::new())).1.push(span);
            }
        }
        let away = common.values().flat_map(|(nodes, _)| nodes).find(|node| !self.is_up(**node)).copied();
        if let Some(node) = away {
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
        self.jobs += 1;
        let number = u64::from(ctx.incarnation()) << 32 | self.jobs;
        let ranges = common.into_iter().map(|(_, (nodes, spans))| Common { nodes, spans: spans.into() });
        let steps = self.job.steps + 1;
        self.job = Job { number, ranges: ranges.collect(), prepares: others.len(), steps, ..Job::default() };
        ctx.notable(|| Text::new("cassandra-repairs").with("count", self.job.ranges.len() as u64));
        ctx.set_timer(self.config.ring_delay(), Timer::Repair(steps));
        for node in others {
            self.say(node, Cassandra::Repair(number, Repair::Prepare), ctx);
        }
        true
    }

    /// Fails the repair if it has made no progress since the timer was set.
    pub(super) fn stuck(&mut self, steps: u64, ctx: &mut Ctx<'_, Self>) {
        if self.job.number == 0 {
            return;
        }
        if self.job.steps == steps {
            self.job.number = 0;
            return ctx.notable(|| Text::new("cassandra-repair-fails"));
        }
        ctx.set_timer(self.config.ring_delay(), Timer::Repair(self.job.steps));
    }

    /// The concatenated Merkle leaves of these ranges. Purgeable tombstones are excluded.
    fn trees(&self, spans: &[RingRange]) -> Arc<[u64]> {
        let mut leaves = vec![0_u64; spans.len() * LEAVES];
        for row in self.store.cells.iter().filter(|(_, cell)| !self.is_purged(cell)) {
            let at = place(*row.0);
            if let Some(number) = spans.iter().position(|span| contains(span, at)) {
                leaves[number * LEAVES + leaf_index(&spans[number], at)] ^= digest::hashed(&row);
            }
        }
        leaves.into()
    }

    /// Handles a repair message.
    pub(super) fn mend(&mut self, from: NodeId, number: u64, message: Repair, ctx: &mut Ctx<'_, Self>) {
        let answer = |repair: Repair| Cassandra::Repair(number, repair);
        let own = self.job.number == number;
        self.job.steps += u64::from(own);
        match message {
            Repair::Prepare => self.say(from, answer(Repair::Prepared), ctx),
            Repair::Prepared if own && self.job.prepares > 0 => {
                self.job.prepares -= 1;
                if self.job.prepares == 0 {
                    self.validate(ctx);
                }
            }
            Repair::Validate(spans) => {
                let trees = self.trees(&spans);
                self.say(from, answer(Repair::Trees(trees)), ctx);
            }
            Repair::Trees(trees) if own => {
                self.job.trees.push((from, trees));
                let all = self.job.ranges.last().map_or(0, |common| common.nodes.len());
                if self.job.trees.len() == all {
                    self.compare(ctx);
                }
            }
            Repair::Sync(other, spans) => self.exchange(other, &spans, Some((from, number)), ctx),
            Repair::Synced if own => self.exchanged(ctx),
            Repair::Prepared | Repair::Trees(_) | Repair::Synced => {}
        }
    }

    /// Asks the replicas of the next ranges for their trees.
    fn validate(&mut self, ctx: &mut Ctx<'_, Self>) {
        let (number, me) = (self.job.number, self.me);
        self.job.trees = Vec::new();
        let Some(common) = self.job.ranges.last() else {
            let differed = self.job.differed;
            self.job.number = 0;
            return ctx.notable(|| Text::new("cassandra-repaired").with("count", differed));
        };
        let (nodes, spans) = (common.nodes.clone(), Arc::clone(&common.spans));
        for node in nodes.into_iter().filter(|node| *node != me).chain([me]) {
            self.say(node, Cassandra::Repair(number, Repair::Validate(Arc::clone(&spans))), ctx);
        }
    }

    /// Compares the trees pairwise, and starts an exchange for each pair that differs.
    fn compare(&mut self, ctx: &mut Ctx<'_, Self>) {
        let Some(common) = self.job.ranges.last() else { return };
        let (spans, trees) = (Arc::clone(&common.spans), self.job.trees.clone());
        let mut pairs: Vec<(NodeId, NodeId, Vec<RingRange>)> = Vec::new();
        for (at, (a, one)) in trees.iter().enumerate() {
            for (b, other) in &trees[at + 1..] {
                let differ = (0..one.len()).filter(|leaf| one[*leaf] != other[*leaf]);
                let differ: Vec<usize> = differ.collect();
                let Some(first) = differ.first().map(|leaf| leaf / LEAVES) else { continue };
                let parts = differ.iter().map(|leaf| leaf_range(&spans[leaf / LEAVES], leaf % LEAVES));
                pairs.push((*a, *b, parts.collect()));
                let tree = first * LEAVES..(first + 1) * LEAVES;
                self.job.branch = Vec::new();
                diff_trees(spans[first], 0, [&one[tree.clone()], &other[tree]], &mut self.job.branch);
                self.job.differed += differ.len() as u64;
            }
        }
        // Count one extra, so that the job cannot advance before all exchanges have started.
        self.job.syncs = pairs.len() + 1;
        for (a, b, parts) in pairs {
            ctx.note(|| {
                Text::new("cassandra-differ").with("a", a).with("b", b).with("count", parts.len() as u64)
            });
            if a == self.me || b == self.me {
                self.exchange(if a == self.me { b } else { a }, &parts.into(), None, ctx);
            } else {
                self.say(a, Cassandra::Repair(self.job.number, Repair::Sync(b, parts.into())), ctx);
            }
        }
        self.exchanged(ctx);
    }

    /// Streams these ranges to another replica, and requests the same ranges from it.
    fn exchange(
        &mut self,
        other: NodeId,
        spans: &Arc<[RingRange]>,
        asked: Option<(NodeId, u64)>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        self.jobs += 1;
        let sync = self.jobs;
        self.syncs.insert(sync, Sync { streams: 2, asked });
        self.pull(other, Arc::clone(spans), sync, ctx);
        self.push(other, Arc::clone(spans), Why::Repair(sync), ctx);
    }

    /// Records that one of an exchange's two streams is complete.
    pub(super) fn streamed(&mut self, sync: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(of) = self.syncs.get_mut(&sync) else { return };
        of.streams -= 1;
        if of.streams > 0 {
            return;
        }
        match self.syncs.remove(&sync).and_then(|sync| sync.asked) {
            Some((node, number)) => self.say(node, Cassandra::Repair(number, Repair::Synced), ctx),
            None => self.exchanged(ctx),
        }
    }

    fn exchanged(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.job.steps += 1;
        self.job.syncs = self.job.syncs.saturating_sub(1);
        if self.job.syncs == 0 && self.job.number > 0 {
            self.job.ranges.pop();
            self.validate(ctx);
        }
    }
}
