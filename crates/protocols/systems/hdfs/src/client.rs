//! The client library (`DFSClient`), which calls the NameNode and reads blocks from DataNodes.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, TimerId};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Body, Detail, NodeView, Text};

use super::message::{Block, Call, Hdfs, Return};
use super::storage::Disk;
use super::{Member, Plan, RETRY_DELAY, Timer};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The number of times that a reader looks up a block before it reports the block as missing.
const MAX_BLOCK_LOOKUPS: u32 = 3;
/// ipc.client.connect.timeout: how long a client waits for a silent NameNode before it tries the other one.
pub(crate) const NAMENODE_TIMEOUT: Nanos = 20 * SECOND;

/// The reply that an operation is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    /// The NameNode's reply to a call.
    Called,
    /// Confirmation that a new pipeline is set up.
    Opening,
    /// Confirmation that the pipeline is set up again after a failure.
    Reopening,
    /// Acknowledgements.
    Streaming,
    /// Confirmation that this replacement DataNode has received the data written so far.
    Replacing(NodeId),
    /// A block's content.
    Reading,
}

/// An operation in progress.
#[derive(Clone, Debug)]
pub(super) struct Op {
    pub(super) request: Request,
    pub(super) deadline: Nanos,
    pub(super) stage: Stage,
    /// The latest call to the NameNode.
    pub(super) call: Call,
    /// Identifies the pending call or timeout.
    pub(super) number: u64,
    pub(super) block: Block,
    pub(super) nodes: Vec<NodeId>,
    pub(super) failed: Vec<NodeId>,
    /// The number of packets that the whole pipeline has acknowledged.
    pub(super) acked: u32,
    /// Whether the empty packet that ends the block has been sent.
    pub(super) closing: bool,
    pub(super) tries: u32,
    /// The number of times that the NameNode has deferred the current call, for exponential backoff.
    pub(super) deferrals: u32,
}

/// The HDFS library inside a client. It handles both reads and writes.
#[derive(Clone, Debug)]
pub struct Writer {
    pub(super) plan: Arc<Plan>,
    /// The index of the NameNode that the client believes is active.
    pub(crate) active: usize,
    /// The timeout that runs from a call to that NameNode until its next reply.
    namenode_timer: Option<TimerId>,
    pub(super) last_number: u64,
    pub(super) pending: Map<u64, Op>,
    /// The block whose write was acknowledged in the latest event, and its pipeline. Read by the invariant
    /// checker.
    pub(super) acked_block: Option<(Block, Vec<NodeId>)>,
}

impl Writer {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        Self { plan, active: 0, namenode_timer: None, last_number: 0, pending: Map::new(), acked_block: None }
    }

    fn start_operation(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let operation = request.operation;
        let call = match operation.function {
            Function::Read => Call::GetBlockLocations(operation.key),
            Function::Write => Call::Create(operation.key),
            _ => return request.reply(Answer::Refused(Cause::Error), ctx),
        };
        let now = ctx.elapsed();
        self.pending.retain(|_, op| op.deadline > now);
        self.last_number += 1;
        let deadline = if request.timeout == 0 { Nanos::MAX } else { now.saturating_add(request.timeout) };
        let op = Op {
            request,
            deadline,
            stage: Stage::Called,
            call: call.clone(),
            number: 0,
            block: Block::default(),
            nodes: Vec::new(),
            failed: Vec::new(),
            acked: 0,
            closing: false,
            tries: 0,
            deferrals: 0,
        };
        let id = self.last_number;
        self.pending.insert(id, op);
        self.call(id, call, ctx);
    }

    pub(super) fn call(&mut self, id: u64, call: Call, ctx: &mut Ctx<'_, Member>) {
        self.last_number += 1;
        let Some(op) = self.pending.get_mut(&id) else { return };
        if op.call != call {
            op.deferrals = 0;
        }
        (op.stage, op.number, op.call) = (Stage::Called, self.last_number, call.clone());
        ctx.send(self.plan.namenodes[self.active], Envelope::Server(Hdfs::Call(self.last_number, call)));
        self.namenode_timer.get_or_insert_with(|| ctx.set_timer(NAMENODE_TIMEOUT, Timer::NameNodeTimeout));
    }

    fn stop_waiting(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(timer) = self.namenode_timer.take() {
            ctx.cancel(timer);
        }
    }

    /// Gives up on the NameNode, and repeats the open calls at the other one.
    fn fail_over(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.stop_waiting(ctx);
        self.active = (self.active + 1) % self.plan.namenodes.len();
        for op in self.pending.values().filter(|op| op.stage == Stage::Called) {
            ctx.set_timer(RETRY_DELAY, Timer::RetryCall(op.number));
        }
    }

    pub(super) fn finish(&mut self, id: u64, answer: Answer, ctx: &mut Ctx<'_, Member>) {
        if let Some(op) = self.pending.remove(&id) {
            op.request.reply(answer, ctx);
        }
    }

    /// Finds the operation in `stage` that is waiting for the reply with this number.
    fn find_waiting(&self, number: u64, stage: Stage) -> Option<u64> {
        self.pending.iter().find(|(_, op)| op.number == number && op.stage == stage).map(|(id, _)| *id)
    }

    /// Finds the operation that is writing this generation of a block.
    pub(super) fn find_writer(&self, block: Block) -> Option<u64> {
        let is_streaming = |stage: Stage| !matches!(stage, Stage::Called | Stage::Reading);
        self.pending.iter().find(|(_, op)| op.block == block && is_streaming(op.stage)).map(|(id, _)| *id)
    }

    fn handle_namenode_reply(
        &mut self,
        from: NodeId,
        number: u64,
        response: Return,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if self.plan.namenodes[self.active] == from {
            self.stop_waiting(ctx);
        }
        let Some(id) = self.find_waiting(number, Stage::Called) else { return };
        let Some(op) = self.pending.get_mut(&id) else { return };
        let (value, key) = (op.request.operation.value, op.request.operation.key);
        match (&op.call, response) {
            (_, Return::Standby) => {
                if self.plan.namenodes[self.active] == from {
                    self.active = (self.active + 1) % self.plan.namenodes.len();
                }
                ctx.set_timer(RETRY_DELAY, Timer::RetryCall(number));
            }
            (_, Return::NotReplicatedYet | Return::SafeMode) => {
                // Exponential backoff, starting at
                // dfs.client.block.write.locateFollowingBlock.initial.delay.ms.
                ctx.set_timer(RETRY_DELAY << op.deferrals.min(7), Timer::RetryCall(number));
                op.deferrals += 1;
            }
            (Call::Create(_), _) => self.call(id, Call::AddBlock(Vec::new()), ctx),
            (Call::AddBlock(_), Return::LocatedBlock(_, nodes)) if nodes.is_empty() => {
                ctx.note(|| Text::new("hdfs-no-datanode"));
                self.finish(id, Answer::Refused(Cause::Unavailable), ctx);
            }
            (Call::AddBlock(_), Return::LocatedBlock(block, nodes)) => {
                (op.block, op.nodes, op.acked) = (block, nodes, 0);
                self.set_up_pipeline(id, Stage::Opening, ctx);
            }
            (Call::GetAdditionalDatanode(..), Return::LocatedBlock(_, nodes)) => match nodes.first() {
                Some(node) => self.transfer(id, *node, ctx),
                None => self.give_up(id, ctx),
            },
            (Call::UpdateBlockForPipeline(_), Return::LocatedBlock(block, _)) => {
                op.block = block;
                self.set_up_pipeline(id, Stage::Reopening, ctx);
            }
            (Call::UpdatePipeline(block), _) if op.closing => {
                let call = Call::Complete(*block);
                self.call(id, call, ctx);
            }
            (Call::UpdatePipeline(_), _) => self.send_packets(id, ctx),
            (Call::Complete(block), _) => {
                let call = Call::Rename(*block, key, value);
                self.call(id, call, ctx);
            }
            (Call::Rename(..), _) => self.finish(id, Answer::Ok(None), ctx),
            (Call::GetBlockLocations(_), Return::LocatedBlock(block, nodes)) => {
                (op.block, op.nodes) = (block, nodes);
                self.read_block(id, ctx);
            }
            (Call::GetBlockLocations(_), _) => self.finish(id, Answer::Ok(None), ctx),
            _ => {}
        }
    }

    fn read_block(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.pending.get_mut(&id) else { return };
        op.stage = Stage::Reading;
        let Some(node) = op.nodes.first().copied() else {
            op.tries += 1;
            if op.tries == MAX_BLOCK_LOOKUPS {
                ctx.note(|| Text::new("hdfs-missing").with("block", op.block.id));
                return self.finish(id, Answer::Refused(Cause::Error), ctx);
            }
            // Look the file up again, because it may have been overwritten with a new block.
            let call = op.call.clone();
            return self.call(id, call, ctx);
        };
        let block = op.block;
        self.arm_datanode_timeout(id, ctx);
        ctx.send(node, Envelope::Server(Hdfs::ReadBlock(self.last_number, block)));
    }

    /// Tries the next replica, because the current DataNode lacks the block or does not respond.
    fn try_next_replica(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(op) = self.pending.get_mut(&id) {
            op.nodes.remove(0);
            self.read_block(id, ctx);
        }
    }
}

impl Role<Member> for Writer {
    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Member>) {
        // An answer to a call from before a restart must not match a new call.
        self.last_number = u64::from(ctx.incarnation()) << 32;
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Hdfs>, ctx: &mut Ctx<'_, Member>) {
        self.acked_block = None;
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.start_operation(request, ctx),
            Envelope::Server(Hdfs::NameNodeReply(number, response)) => {
                self.handle_namenode_reply(from, number, response, ctx)
            }
            Envelope::Server(Hdfs::PipelineReady(block)) => {
                let Some(id) = self.find_writer(block) else { return };
                match self.pending.get(&id).map(|op| op.stage) {
                    Some(Stage::Reopening) => {
                        self.acked_block =
                            self.pending.get(&id).filter(|op| op.closing).map(|op| (block, op.nodes.clone()));
                        self.call(id, Call::UpdatePipeline(block), ctx);
                    }
                    Some(Stage::Opening) => self.send_packets(id, ctx),
                    _ => {}
                }
            }
            Envelope::Server(Hdfs::Ack(block, number)) => self.handle_ack(block, number, ctx),
            Envelope::Server(Hdfs::TransferAck(block)) => self.on_transfer_done(block, ctx),
            Envelope::Server(Hdfs::ErrorAck(block, failed_node)) => {
                if let Some(id) = self.find_writer(block) {
                    self.handle_datanode_failure(id, failed_node, ctx);
                }
            }
            Envelope::Server(Hdfs::BlockData(number, value)) => {
                match (self.find_waiting(number, Stage::Reading), value) {
                    (Some(id), Some(value)) => self.finish(id, Answer::Ok(Some(value)), ctx),
                    (Some(id), None) => self.try_next_replica(id, ctx),
                    (None, _) => {}
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.acked_block = None;
        match timer {
            Timer::RetryCall(number) => {
                if let Some(id) = self.find_waiting(number, Stage::Called) {
                    let Some(op) = self.pending.get(&id) else { return };
                    self.call(id, op.call.clone(), ctx);
                }
            }
            Timer::NameNodeTimeout => self.fail_over(ctx),
            Timer::DataNodeTimeout(id, number) => {
                let Some(op) = self.pending.get(&id).filter(|op| op.number == number) else { return };
                match (op.stage, op.nodes.first().copied()) {
                    (Stage::Called, _) | (_, None) => {}
                    (Stage::Reading, _) => self.try_next_replica(id, ctx),
                    (Stage::Replacing(node), _) => self.handle_datanode_failure(id, node, ctx),
                    (_, Some(first)) => self.handle_datanode_failure(id, first, ctx),
                }
            }
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.acked_block = None;
        if self.plan.namenodes[self.active] == peer {
            self.fail_over(ctx);
        }
        let starts_at_peer = |op: &Op| op.stage != Stage::Called && op.nodes.first() == Some(&peer);
        let lost: Vec<u64> =
            self.pending.iter().filter(|(_, op)| starts_at_peer(op)).map(|(id, _)| *id).collect();
        for id in lost {
            if self.pending.get(&id).is_some_and(|op| op.stage == Stage::Reading) {
                self.try_next_replica(id, ctx);
            } else {
                self.handle_datanode_failure(id, peer, ctx);
            }
        }
    }

    fn digest(&self) -> u64 {
        let open =
            self.pending.iter().flat_map(|(id, op)| [*id, op.number, op.block.stamp, u64::from(op.acked)]);
        Digest::new().all(open).add(self.last_number).add(self.active as u64).end()
    }

    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Client, "role-client")
    }
}
