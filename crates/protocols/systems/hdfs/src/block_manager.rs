//! The NameNode's block management: DataNode liveness, replica placement, re-replication and deletion.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::message::{Block, DatanodeCommand, Hdfs};
use super::namenode::{DatanodeDescriptor, NameNode};
use super::{Member, Timer};
use netsplit_parts::host::Envelope;

const PLACEMENT: Purpose = Purpose::named("hdfs.where");

/// The kind of repair that a block needs, the most urgent first (`LowRedundancyBlocks`).
#[derive(Clone, Copy, PartialEq)]
enum Repair {
    LastReplica,
    VeryFewReplicas,
    TooFewReplicas,
    SingleRack,
    TooManyReplicas,
}

/// A re-replication in progress.
#[derive(Clone, Debug)]
pub(crate) struct PendingReconstruction {
    /// The DataNode that sends the replica.
    source: NodeId,
    /// The targets that have not yet reported the block.
    targets: Vec<NodeId>,
    /// The time at which the copy times out (ns of elapsed time).
    deadline: Nanos,
    /// The DataNode that forwards the replica now: the source, or the latest target to report it.
    sender: DisplayOnly<NodeId>,
}

impl PendingReconstruction {
    /// Returns the sender and the receiver of the transfer that is under way.
    pub(super) fn current_hop(&self) -> Option<(NodeId, NodeId)> {
        Some((*self.sender, *self.targets.first()?))
    }
}

impl NameNode {
    fn rack(&self, node: NodeId) -> u16 {
        self.plan.racks[node.index()]
    }

    fn live_datanodes(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.nodes.iter().filter(|(_, descriptor)| descriptor.is_live).map(|(node, _)| *node)
    }

    /// How many racks have a live DataNode.
    fn live_rack_count(&self) -> usize {
        let mut racks: Vec<u16> = self.live_datanodes().map(|node| self.rack(node)).collect();
        small::sort(&mut racks);
        racks.dedup();
        racks.len()
    }

    /// The maximum number of replicas in one rack, out of `total` (`getMaxNodesPerRack`).
    fn max_nodes_per_rack(&self, total: usize) -> usize {
        let (total, racks) = (total.min(self.live_datanodes().count()), self.live_rack_count());
        if racks <= 1 || total <= 1 {
            return total;
        }
        let limit = (total - 1) / racks + 2;
        if limit == total { limit - 1 } else { limit }
    }

    /// Chooses up to `count` more DataNodes for a block, excluding those in `existing` and `excluded`.
    ///
    /// For a new block, the first replica goes on the writer's machine (`writer_node`), the second in another
    /// rack, and the third in the same rack as the second. For an existing block, the third goes in the rack
    /// of `writer_node`, which is the source. Further replicas are placed at random.
    pub(super) fn choose_targets(
        &mut self,
        existing: &[NodeId],
        writer_node: Option<NodeId>,
        excluded: &[NodeId],
        count: usize,
        ctx: &Ctx<'_, Member>,
    ) -> Vec<NodeId> {
        let per_rack = self.max_nodes_per_rack(existing.len() + count);
        let mut chosen = existing.to_vec();
        while chosen.len() < existing.len() + count {
            let rack_has_room = |node: NodeId| {
                let same_rack = chosen.iter().filter(|other| self.rack(**other) == self.rack(node));
                same_rack.count() < per_rack
            };
            // `chooseStorage4Block` skips a DataNode without room for a block.
            let has_space =
                |node: &NodeId| self.nodes.get(node).is_some_and(|descriptor| !descriptor.is_disk_full);
            let is_eligible = |node: &NodeId| {
                !chosen.contains(node) && !excluded.contains(node) && rack_has_room(*node) && has_space(node)
            };
            let candidates: Vec<NodeId> = self.live_datanodes().filter(is_eligible).collect();
            let rack_anchor =
                |second: NodeId| if existing.is_empty() { second } else { writer_node.unwrap_or(second) };
            let is_preferred = |node: &NodeId| match chosen[..] {
                [] => Some(*node) == writer_node,
                [first] => self.rack(*node) != self.rack(first),
                [first, second] if self.rack(first) != self.rack(second) => {
                    self.rack(*node) == self.rack(rack_anchor(second))
                }
                [first, _] => self.rack(*node) != self.rack(first),
                _ => true,
            };
            let preferred: Vec<NodeId> = candidates.iter().copied().filter(is_preferred).collect();
            let pool = if preferred.is_empty() { candidates } else { preferred };
            if pool.is_empty() {
                break;
            }
            self.draws += 1;
            chosen.push(pool[draw::below(ctx.draw(PLACEMENT, self.draws), pool.len() as u32) as usize]);
        }
        chosen.split_off(existing.len())
    }

    pub(super) fn add_replica(&mut self, node: NodeId, block: Block) {
        let holders = self.holders.get_or_insert_with(block.id, Vec::new);
        holders.retain(|(other, _)| *other != node);
        holders.push((node, block.stamp));
        if let Some(reconstruction) = self.reconstructions.get_mut(&block.id) {
            *reconstruction.sender = node;
            reconstruction.targets.retain(|other| *other != node);
            if reconstruction.targets.is_empty() {
                self.reconstructions.remove(&block.id);
            }
        }
    }

    pub(super) fn remove_replicas_of(&mut self, node: NodeId) {
        let mut former = Vec::new();
        for (id, holders) in self.holders.iter_mut() {
            if holders.iter().any(|(other, _)| *other == node) {
                former.push(*id);
            }
            holders.retain(|(other, _)| *other != node);
        }
        if !former.is_empty() {
            self.former_replicas.insert(node, former);
        }
    }

    pub(super) fn handle_heartbeat(&mut self, from: NodeId, full: bool, ctx: &mut Ctx<'_, Member>) {
        let (now, active) = (ctx.elapsed(), self.is_active());
        let descriptor = self.nodes.get_or_insert_with(from, DatanodeDescriptor::default);
        (descriptor.last_heartbeat, descriptor.is_disk_full) = (now, full);
        let commands = match descriptor.is_live {
            false => vec![DatanodeCommand::Register],
            true if active => std::mem::take(&mut descriptor.commands),
            true => Vec::new(),
        };
        let epoch = if active { self.epoch } else { 0 };
        ctx.send(from, Envelope::Server(Hdfs::HeartbeatResponse(epoch, commands)));
    }

    /// Marks DataNodes without recent heartbeats as dead, except in safe mode. Detection takes the timeout
    /// plus up to one recheck interval.
    pub(super) fn check_heartbeats(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, dead_interval) = (ctx.elapsed(), self.plan.config.dead_interval());
        let may_mark_dead = !self.in_safe_mode;
        let is_expired = |(_, descriptor): &(&NodeId, &DatanodeDescriptor)| {
            may_mark_dead
                && descriptor.is_live
                && now.saturating_sub(descriptor.last_heartbeat) > dead_interval
        };
        let removed: Vec<NodeId> = self.nodes.iter().filter(is_expired).map(|(node, _)| *node).collect();
        for node in removed {
            ctx.notable(|| Text::new("hdfs-dead").with("node", node));
            self.nodes.insert(node, DatanodeDescriptor::default());
            self.remove_replicas_of(node);
        }
        ctx.set_timer(self.plan.config.recheck_interval(), Timer::HeartbeatRecheck);
    }

    /// The number of blocks that must have a replica before safe mode ends (`dfs.namenode.safemode.threshold-pct`, 0.999).
    fn block_threshold(&self) -> usize {
        self.namespace.files.len() * 999 / 1000
    }

    /// Whether the DataNodes have reported that many blocks.
    pub(super) fn has_enough_blocks(&self) -> bool {
        let blocks = self.namespace.files.values().filter_map(|id| self.namespace.block(*id));
        blocks.filter(|block| self.replicas(*block).next().is_some()).count() >= self.block_threshold()
    }

    /// Safe mode ends at once if no blocks are needed, and otherwise some time after the last block report.
    fn may_leave_safe_mode(&self, now: Nanos) -> bool {
        let extended = now >= self.last_block_report + self.plan.config.safe_mode_extension();
        !self.ran_out_of_space && (self.block_threshold() == 0 || extended && self.has_enough_blocks())
    }

    /// Runs the periodic checks for leaving safe mode, obsolete replicas, under-replicated blocks and lagging
    /// JournalNodes.
    pub(super) fn run_redundancy_monitor(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.is_active() {
            let files = self.namespace.files.values().filter_map(|id| self.namespace.block(*id));
            let mut blocks: Vec<Block> = files.collect();
            if self.in_safe_mode && self.may_leave_safe_mode(ctx.elapsed()) {
                self.in_safe_mode = false;
                ctx.notable(|| Text::new("hdfs-leaves-safe-mode"));
            }
            if !self.in_safe_mode {
                self.invalidate_obsolete_replicas();
                blocks.retain(|block| self.needed_repair(*block).is_some());
                small::sort_by_key(&mut blocks, |block| self.needed_repair(*block).map_or(0, |it| it as u64));
                self.schedule_reconstruction(blocks, ctx);
            }
            // Edits since the last check may simply be in flight, so only older ones are resent.
            let overdue = std::mem::replace(&mut self.log_len_at_last_check, self.log.len() as u64);
            if self.applied < self.log.len() as u64 {
                let edit_count = |journal: &NodeId| self.journaled.get(journal).copied().unwrap_or(0);
                let behind: Vec<NodeId> =
                    self.plan.journals.iter().filter(|node| edit_count(node) < overdue).copied().collect();
                behind.into_iter().for_each(|journal| self.resend_log(journal, ctx));
            }
        }
        ctx.set_timer(self.plan.config.redundancy_interval(), Timer::RedundancyMonitor);
    }

    /// Returns `None` if a block needs no repair, or has no replica to copy.
    fn needed_repair(&self, block: Block) -> Option<Repair> {
        let existing: Vec<NodeId> = self.replicas(block).collect();
        let is_in_one_rack = self.in_fullest_rack(&existing).len() == existing.len();
        match existing.len() {
            0 => None,
            1 if self.replication_factor() > 1 => Some(Repair::LastReplica),
            count if count * 3 < self.replication_factor() => Some(Repair::VeryFewReplicas),
            count if count < self.replication_factor() => Some(Repair::TooFewReplicas),
            // There are enough replicas, but the block needs repair if they share a rack and another rack is
            // available.
            count if count == self.replication_factor() => {
                (count > 1 && is_in_one_rack && self.max_nodes_per_rack(count) < count)
                    .then_some(Repair::SingleRack)
            }
            _ => Some(Repair::TooManyReplicas),
        }
    }

    /// Returns the replicas in the rack that holds the most.
    fn in_fullest_rack(&self, existing: &[NodeId]) -> Vec<NodeId> {
        let same_rack =
            |node: NodeId| existing.iter().copied().filter(move |other| self.rack(*other) == self.rack(node));
        let in_fullest = existing.iter().copied().max_by_key(|node| same_rack(*node).count());
        in_fullest.map_or_else(Vec::new, |in_fullest| same_rack(in_fullest).collect())
    }

    fn queue_command(&mut self, node: NodeId, command: DatanodeCommand) {
        if let Some(descriptor) =
            self.nodes.get_mut(&node).filter(|descriptor| !descriptor.commands.contains(&command))
        {
            descriptor.commands.push(command);
        }
    }

    /// Orders the deletion of replicas whose block was deleted or has a newer generation stamp.
    fn invalidate_obsolete_replicas(&mut self) {
        let mut obsolete: Vec<(NodeId, Block)> = Vec::new();
        for (id, holders) in self.holders.iter_mut() {
            let info = self.namespace.blocks.get(id);
            let is_current = |stamp: u64| info.is_some_and(|info| !info.closed || info.stamp == stamp);
            let removed = holders.iter().filter(|(_, stamp)| !is_current(*stamp));
            obsolete.extend(removed.map(|(node, stamp)| (*node, Block { id: *id, stamp: *stamp })));
            holders.retain(|(_, stamp)| is_current(*stamp));
        }
        self.holders.retain(|_, holders| !holders.is_empty());
        obsolete
            .into_iter()
            .for_each(|(node, block)| self.queue_command(node, DatanodeCommand::Invalidate(block)));
    }

    /// Re-replicates under-replicated blocks and deletes excess replicas.
    fn schedule_reconstruction(&mut self, blocks: Vec<Block>, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        self.reconstructions.retain(|_, reconstruction| reconstruction.deadline > now);
        // dfs.namenode.replication.work.multiplier.per.iteration: 2.
        let mut work_budget = 2 * self.live_datanodes().count();
        for block in blocks {
            let mut existing: Vec<NodeId> = self.replicas(block).collect();
            while existing.len() > self.replication_factor() {
                // Delete from the rack with the most replicas. In a tie, any of those racks will do.
                let Some(excess) = self.in_fullest_rack(&existing).pop() else { break };
                self.queue_command(excess, DatanodeCommand::Invalidate(block));
                self.holders.get_or_insert_with(block.id, Vec::new).retain(|(node, _)| *node != excess);
                existing.retain(|node| *node != excess);
            }
            let missing_count = if self.needed_repair(block) == Some(Repair::SingleRack) {
                1
            } else {
                self.replication_factor() - existing.len()
            };
            if missing_count == 0 || work_budget == 0 || self.reconstructions.contains_key(&block.id) {
                continue;
            }
            // A block with only one replica gets twice the limit
            // (dfs.namenode.replication.max-streams-hard-limit).
            let streams = self.plan.config.streams as usize * if existing.len() == 1 { 2 } else { 1 };
            let active_streams = |node: &NodeId| {
                self.reconstructions.values().filter(|reconstruction| reconstruction.source == *node).count()
            };
            let Some(source) = existing.iter().copied().find(|node| active_streams(node) < streams) else {
                continue;
            };
            let to = self.choose_targets(&existing, Some(source), &[], missing_count, ctx);
            if to.is_empty() {
                continue;
            }
            work_budget -= 1;
            for to in &to {
                ctx.notable(|| {
                    Text::new("hdfs-copies").with("block", block.id).with("node", source).with("to", *to)
                });
            }
            let deadline = now + self.plan.config.reconstruction_timeout();
            let copy = PendingReconstruction {
                source,
                targets: to.clone(),
                deadline,
                sender: DisplayOnly::new(source),
            };
            self.reconstructions.insert(block.id, copy);
            self.queue_command(source, DatanodeCommand::Transfer(block, to));
        }
    }

    /// Whether a DataNode has been silent for long enough to be called stale.
    pub(crate) fn is_stale(&self, descriptor: &DatanodeDescriptor, now: Nanos) -> bool {
        descriptor.is_live
            && now.saturating_sub(descriptor.last_heartbeat) > self.plan.config.stale_interval()
    }

    /// How many replicas a block should have.
    pub(crate) fn replication_factor(&self) -> usize {
        self.plan.config.replication as usize
    }
}
