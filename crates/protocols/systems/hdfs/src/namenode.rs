//! The NameNode. It builds the namespace from the edit log, and learns block locations from block reports.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{self, Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::block_manager::PendingReconstruction;
use super::message::{Block, Call, DatanodeCommand, Edit, Hdfs, Return};
use super::storage::{Disk, Namespace, Write};
use super::takeover::{QUORUM_TIMEOUT, State, StepReplies};
use super::{Member, Plan, Timer, operator, view};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The NameNode's record of a DataNode.
#[derive(Clone, Debug, Default)]
pub(crate) struct DatanodeDescriptor {
    /// Its last heartbeat (ns of elapsed time).
    pub last_heartbeat: Nanos,
    /// Whether it has sent a block report and is not marked as dead.
    pub is_live: bool,
    /// Its last heartbeat reported a full disk.
    pub(super) is_disk_full: bool,
    /// The commands to send in the next heartbeat reply.
    pub(super) commands: Vec<DatanodeCommand>,
}

/// A client call that is waiting for its edit to commit.
#[derive(Clone, Debug)]
pub(super) struct PendingCall {
    pub(super) edit: u64,
    pub(super) client: NodeId,
    pub(super) call: u64,
    /// The time at which the call arrived (ns of elapsed time).
    pub(super) arrived_at: Nanos,
    /// For `addBlock`, the DataNodes to exclude.
    excluded: Option<Vec<NodeId>>,
    /// For `updateBlockForPipeline`, the ID of the block that gets the new stamp.
    restamped_block: Option<u64>,
}

#[derive(Clone, Debug)]
pub struct NameNode {
    pub(super) plan: Arc<Plan>,
    /// Whether it becomes active by itself when the cluster starts.
    starts_active: bool,
    /// Its high-availability state.
    pub state: State,
    /// The epoch that it last claimed.
    pub epoch: u64,
    /// A counter of takeover steps, used to recognize stale replies and timers.
    pub(super) step_number: u64,
    pub(super) replies: StepReplies,
    /// JournalNodes that have rejected it because they promised a higher epoch.
    pub(super) fenced_by: Set<NodeId>,
    /// JournalNodes whose latest write failed.
    pub(super) failing_journals: Vec<NodeId>,
    /// Edits whose local copy is being synced, oldest first.
    pub(super) syncing: VecDeque<u64>,
    /// Whether the timer for the journal quorum is running.
    pub(super) is_quorum_timer_set: bool,
    pub(super) log: Chunked<Edit>,
    /// How many edits each JournalNode has.
    pub(super) journaled: Map<NodeId, u64>,
    /// The JournalNodes whose reply to a resent log may still be on its way.
    pub(super) resent: Set<NodeId>,
    /// The length of the log when the periodic monitor last ran.
    pub(super) log_len_at_last_check: u64,
    pub(super) applied: u64,
    pub(super) pending_calls: VecDeque<PendingCall>,
    /// The namespace that results from the committed edits.
    pub namespace: Namespace,
    pub(crate) nodes: Map<NodeId, DatanodeDescriptor>,
    /// For each block ID, the DataNodes with a finalized replica and that replica's generation stamp.
    pub(crate) holders: Map<u64, Vec<(NodeId, u64)>>,
    /// Blocks that a DataNode was told to copy.
    pub(super) reconstructions: Map<u64, PendingReconstruction>,
    /// It is in safe mode, after a restart or because its disk was full.
    pub(crate) in_safe_mode: bool,
    /// It entered safe mode because its disk was full, and no check has found space since.
    pub(super) ran_out_of_space: bool,
    /// The edits on its local disk, shown while it is down.
    pub(super) recalled_edits: u64,
    /// The time of the latest full block report (ns of elapsed time).
    pub(super) last_block_report: Nanos,
    pub(super) draws: u64,
    /// The replicas that each DataNode had before it last died or registered again, as block IDs.
    pub(super) former_replicas: DisplayOnly<Map<NodeId, Vec<u64>>>,
    /// The number of committed edits, and their namespace, in the last incarnation that had any.
    pub(super) committed_before_crash: DisplayOnly<(u64, Arc<Namespace>)>,
    rejected_before_crash: DisplayOnly<u64>,
}

impl NameNode {
    pub(super) fn new(plan: Arc<Plan>, starts_active: bool) -> Self {
        Self {
            plan,
            starts_active,
            state: State::Standby,
            epoch: 0,
            step_number: 0,
            replies: StepReplies::default(),
            fenced_by: Set::new(),
            failing_journals: Vec::new(),
            syncing: VecDeque::new(),
            is_quorum_timer_set: false,
            log: Chunked::default(),
            journaled: Map::new(),
            resent: Set::new(),
            log_len_at_last_check: 0,
            applied: 0,
            pending_calls: VecDeque::new(),
            namespace: Namespace::default(),
            nodes: Map::new(),
            holders: Map::new(),
            reconstructions: Map::new(),
            in_safe_mode: false,
            ran_out_of_space: false,
            recalled_edits: 0,
            last_block_report: 0,
            draws: 0,
            former_replicas: DisplayOnly::new(Map::new()),
            committed_before_crash: DisplayOnly::default(),
            rejected_before_crash: DisplayOnly::new(0),
        }
    }

    /// The number of edits that were uncommitted when it aborted, in all incarnations.
    pub(super) fn rejected_edits(&self) -> u64 {
        let uncommitted = (self.log.len() as u64).saturating_sub(self.applied);
        *self.rejected_before_crash + if self.state == State::Aborted { uncommitted } else { 0 }
    }

    /// Whether it answers clients.
    pub fn is_active(&self) -> bool {
        matches!(self.state, State::Active)
    }

    /// The DataNodes that have a finalized replica of this generation of a block.
    pub fn replicas(&self, block: Block) -> impl Iterator<Item = NodeId> + '_ {
        let locations = self.holders.get(&block.id).into_iter().flatten();
        locations.filter(move |(_, stamp)| *stamp == block.stamp).map(|(node, _)| *node)
    }

    pub(super) fn reply_to_call(&mut self, pending: PendingCall, block: Block, ctx: &mut Ctx<'_, Member>) {
        let response = match (pending.excluded, pending.restamped_block) {
            (Some(excluded), _) => {
                let local_node = self.plan.local_datanode(pending.client);
                let count = self.plan.config.replication as usize;
                Return::LocatedBlock(block, self.choose_targets(&[], local_node, &excluded, count, ctx))
            }
            (None, Some(id)) => Return::LocatedBlock(Block { id, stamp: block.stamp }, Vec::new()),
            (None, None) => Return::Done,
        };
        ctx.send(pending.client, Envelope::Server(Hdfs::NameNodeReply(pending.call, response)));
    }

    fn handle_call(&mut self, from: NodeId, call: u64, rpc: Call, ctx: &mut Ctx<'_, Member>) {
        let mut reply =
            |response: Return| ctx.send(from, Envelope::Server(Hdfs::NameNodeReply(call, response)));
        if !self.is_active() {
            return reply(Return::Standby);
        }
        if let Call::GetBlockLocations(file) = rpc {
            let block = self.namespace.files.get(&file).and_then(|id| self.namespace.block(*id));
            let Some(block) = block else { return reply(Return::FileNotFound) };
            let mut nodes: Vec<NodeId> = self.replicas(block).collect();
            if self.in_safe_mode && nodes.is_empty() && !self.ran_out_of_space {
                // The block's DataNodes may not have reported yet.
                return reply(Return::SafeMode);
            }
            let local_node = self.plan.local_datanode(from);
            let rack = |node: NodeId| self.plan.racks[node.index()];
            let distance = |node: &NodeId| match local_node {
                Some(local_node) if local_node == *node => 0,
                Some(local_node) if rack(local_node) == rack(*node) => 1,
                _ => 2,
            };
            small::sort_by_key(&mut nodes, distance);
            return reply(Return::LocatedBlock(block, nodes));
        }
        if self.in_safe_mode {
            return reply(Return::SafeMode);
        }
        if let Call::GetAdditionalDatanode(block, existing, failed) = rpc {
            let local_node = self.plan.local_datanode(from);
            let replacement = self.choose_targets(&existing, local_node, &failed, 1, ctx);
            return ctx.send(
                from,
                Envelope::Server(Hdfs::NameNodeReply(call, Return::LocatedBlock(block, replacement))),
            );
        }
        let (mut excluded, mut restamped_block) = (None, None);
        let edit = match rpc {
            Call::Create(file) => Edit::Create(file),
            Call::AddBlock(failed) => {
                excluded = Some(failed);
                Edit::AddBlock
            }
            Call::UpdateBlockForPipeline(block) => {
                restamped_block = Some(block.id);
                Edit::SetGenerationStamp
            }
            Call::UpdatePipeline(block) => Edit::UpdateBlock(block),
            Call::Complete(block) => match self.namespace.blocks.get(&block.id) {
                Some(info) if info.closed => return reply(Return::Done),
                Some(_) if self.replicas(block).next().is_none() => return reply(Return::NotReplicatedYet),
                _ => Edit::Close(block),
            },
            // The client is retrying a rename that has already been applied.
            Call::Rename(block, ..) if self.namespace.blocks.get(&block.id).is_none_or(|info| info.named) => {
                return reply(Return::Done);
            }
            Call::Rename(block, file, value) => Edit::Rename(file, block.id, value),
            Call::GetBlockLocations(_) | Call::GetAdditionalDatanode(..) => return,
        };
        self.log.push(edit);
        let number = self.log.len() as u64;
        self.pending_calls.push_back(PendingCall {
            edit: number,
            client: from,
            call,
            arrived_at: ctx.elapsed(),
            excluded,
            restamped_block,
        });
        self.arm_quorum_timer(QUORUM_TIMEOUT, ctx);
        self.send_to_journals(&Hdfs::Journal(self.epoch, number, edit), ctx);
        // Only the shared journal is required, so an edit goes on without its local copy if the disk is full.
        if ctx.write(Write::LocalEdit).is_ok() {
            self.syncing.push_back(number);
            ctx.sync(number);
        }
    }

    /// Keeps the active NameNode in safe mode while its disk is full (`NameNodeResourceMonitor`). Leaving it also
    /// ends the safe mode of a restart, as in Hadoop 3.4 (HDFS-17231, HDFS-17402).
    fn check_resources(&mut self, ctx: &mut Ctx<'_, Member>) {
        let is_full = ctx.disk_is_full();
        if is_full && self.is_active() && !self.ran_out_of_space {
            (self.in_safe_mode, self.ran_out_of_space) = (true, true);
            ctx.notable(|| Text::new("hdfs-out-of-space"));
        } else if !is_full && self.ran_out_of_space {
            (self.in_safe_mode, self.ran_out_of_space) = (false, false);
            ctx.notable(|| Text::new("hdfs-has-space"));
        }
        ctx.set_timer(self.plan.config.resource_check_interval(), Timer::ResourceCheck);
    }
}

impl Role<Member> for NameNode {
    fn keep_display_state(&mut self, crashed: &Self) {
        *self.rejected_before_crash = crashed.rejected_edits();
        *self.committed_before_crash = match crashed.applied {
            0 => (*crashed.committed_before_crash).clone(),
            edits => (edits, Arc::new(crashed.namespace.clone())),
        };
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.recalled_edits = disk.local_edits;
        disk.local_edits > 0
    }

    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.in_safe_mode = ctx.incarnation() > 0;
        // An answer to an attempt from before a restart must not match a new attempt.
        self.step_number = u64::from(ctx.incarnation()) << 32;
        if self.plan.namenodes.len() == 1 || self.starts_active && ctx.incarnation() == 0 {
            self.claim_epoch(ctx);
        }
        ctx.set_timer(self.plan.config.redundancy_interval(), Timer::RedundancyMonitor);
        ctx.set_timer(self.plan.config.recheck_interval(), Timer::HeartbeatRecheck);
        ctx.set_timer(self.plan.config.resource_check_interval(), Timer::ResourceCheck);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Hdfs>, ctx: &mut Ctx<'_, Member>) {
        let Envelope::Server(message) = message else { return };
        // An aborted NameNode only refuses calls and confirms step-downs, which models a refused connection.
        if self.state == State::Aborted && !matches!(message, Hdfs::Call(..) | Hdfs::TransitionToStandby) {
            return;
        }
        match message {
            Hdfs::Call(number, call) => self.handle_call(from, number, call, ctx),
            Hdfs::Heartbeat => self.handle_heartbeat(from, false, ctx),
            Hdfs::HeartbeatDiskFull => self.handle_heartbeat(from, true, ctx),
            Hdfs::BlockReport(blocks) => {
                if self.is_active() && self.nodes.get(&from).is_some_and(|descriptor| descriptor.is_live) {
                    ctx.note(|| Text::new("hdfs-new-report").with("node", from));
                }
                self.remove_replicas_of(from);
                self.last_block_report = ctx.elapsed();
                let descriptor = self.nodes.get_or_insert_with(from, DatanodeDescriptor::default);
                (descriptor.last_heartbeat, descriptor.is_live) = (ctx.elapsed(), true);
                descriptor.commands.clear();
                blocks.into_iter().for_each(|block| self.add_replica(from, block));
            }
            Hdfs::BlockReceived(block) => self.add_replica(from, block),
            Hdfs::TransitionToStandby => {
                if self.is_active() {
                    ctx.notable(|| Text::new("hdfs-steps-down"));
                }
                let state = if self.state == State::Aborted { State::Aborted } else { State::Standby };
                self.stop(state, ctx);
                ctx.send(from, Envelope::Server(Hdfs::StandbyConfirmed));
            }
            Hdfs::StandbyConfirmed => self.on_standby_confirmed(from, ctx),
            message => self.handle_journal_reply(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::RedundancyMonitor => self.run_redundancy_monitor(ctx),
            Timer::HeartbeatRecheck => self.check_heartbeats(ctx),
            Timer::TakeoverTimeout(step_number) => self.on_claim_timeout(step_number, ctx),
            Timer::ResourceCheck => self.check_resources(ctx),
            Timer::JournalQuorumTimeout => self.on_quorum_timeout(ctx),
            _ => {}
        }
    }

    fn synced(&mut self, _: u64, ctx: &mut Ctx<'_, Member>) {
        self.syncing.pop_front();
        if self.is_active() {
            self.commit(ctx);
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.on_standby_confirmed(peer, ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        match (action.id.as_str(), &self.state) {
            (operator::FAILOVER, State::Standby) => self.take_over(ctx),
            (operator::START, State::Aborted) => ctx.exit(0),
            (operator::LEAVE_SAFE_MODE, State::Active) if self.in_safe_mode => {
                (self.in_safe_mode, self.ran_out_of_space) = (false, false);
                ctx.notable(|| Text::new("hdfs-forced-out-of-safe-mode"));
            }
            _ => return false,
        }
        true
    }

    fn demand(&self, _: NodeId, message: &Envelope<Hdfs>) -> Nanos {
        if let Envelope::Server(Hdfs::Heartbeat | Hdfs::HeartbeatDiskFull) = message {
            0
        } else {
            self.plan.config.service
        }
    }

    fn digest(&self) -> u64 {
        let holders = self.holders.iter().flat_map(|(id, locations)| [*id, locations.len() as u64]);
        let state = self.state.code();
        let counts = [self.epoch, self.step_number, self.log.len() as u64, self.applied, self.draws, state];
        Digest::new()
            .all(counts)
            .all(holders)
            .add(u64::from(self.in_safe_mode))
            .add(self.pending_calls.len() as u64)
            .end()
    }

    fn heap_bytes(&self) -> usize {
        let holders: usize = self.holders.values().map(|locations| 32 + 16 * locations.len()).sum();
        let space = 40 * (self.namespace.files.len() + self.namespace.blocks.len())
            + self.namespace.history.heap_bytes();
        self.log.heap_bytes() + holders + space + 96 * (self.nodes.len() + self.pending_calls.len()) + 2_048
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::namenode(self, status, detail)
    }
}
