//! The client library (`DFSClient`), which calls the NameNode and reads blocks from DataNodes.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, TimerId};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Body, Detail, NodeView, Text};

use super::message::{Block, Call, Hdfs, Return};
use super::space::Disk;
use super::{Member, PAUSE, Plan, Timer};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The number of times that a reader looks up a block before it reports the block as missing.
const TRIES: u32 = 3;
/// ipc.client.connect.timeout: how long a client waits for a silent NameNode before it tries the other one.
const NAMENODE_TIMEOUT: Nanos = 20 * SECOND;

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
    pub(super) until: Nanos,
    pub(super) stage: Stage,
    /// The latest call to the NameNode. `number` identifies the pending call or timeout.
    pub(super) call: Call,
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
    pub(super) waits: u32,
}

/// The HDFS library inside a client. It handles both reads and writes.
#[derive(Clone, Debug)]
pub struct Writer {
    pub(super) plan: Arc<Plan>,
    /// The index of the NameNode that the client believes is active.
    active: usize,
    /// The timeout that runs from a call to that NameNode until its next reply.
    unanswered: Option<TimerId>,
    pub(super) steps: u64,
    pub(super) open: Map<u64, Op>,
    /// The block whose write was acknowledged in the latest event, and its pipeline. Read by the invariant
    /// checker.
    pub(super) written: Option<(Block, Vec<NodeId>)>,
}

impl Writer {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        Self { plan, active: 0, unanswered: None, steps: 0, open: Map::new(), written: None }
    }

    fn begin(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let asked = request.operation;
        let call = match asked.function {
            Function::Read => Call::Locate(asked.key),
            Function::Write => Call::Create(asked.key),
            _ => return reply(&request, Answer::Refused(Cause::Error), ctx),
        };
        let now = ctx.elapsed();
        self.open.retain(|_, op| op.until > now);
        self.steps += 1;
        let until = if request.patience == 0 { Nanos::MAX } else { now.saturating_add(request.patience) };
        let op = Op {
            request,
            until,
            stage: Stage::Called,
            call: call.clone(),
            number: 0,
            block: Block::default(),
            nodes: Vec::new(),
            failed: Vec::new(),
            acked: 0,
            closing: false,
            tries: 0,
            waits: 0,
        };
        let id = self.steps;
        self.open.insert(id, op);
        self.call(id, call, ctx);
    }

    pub(super) fn call(&mut self, id: u64, call: Call, ctx: &mut Ctx<'_, Member>) {
        self.steps += 1;
        let Some(op) = self.open.get_mut(&id) else { return };
        if op.call != call {
            op.waits = 0;
        }
        (op.stage, op.number, op.call) = (Stage::Called, self.steps, call.clone());
        ctx.send(self.plan.namenodes[self.active], Envelope::Server(Hdfs::Call(self.steps, call)));
        self.unanswered.get_or_insert_with(|| ctx.set_timer(NAMENODE_TIMEOUT, Timer::Unanswered));
    }

    fn stop_waiting(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(timer) = self.unanswered.take() {
            ctx.cancel(timer);
        }
    }

    /// Gives up on the NameNode, and repeats the open calls at the other one.
    fn fail_over(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.stop_waiting(ctx);
        self.active = (self.active + 1) % self.plan.namenodes.len();
        for op in self.open.values().filter(|op| op.stage == Stage::Called) {
            ctx.set_timer(PAUSE, Timer::Again(op.number));
        }
    }

    pub(super) fn end(&mut self, id: u64, answer: Answer, ctx: &mut Ctx<'_, Member>) {
        if let Some(op) = self.open.remove(&id) {
            reply(&op.request, answer, ctx);
        }
    }

    /// Finds the operation in `stage` that is waiting for the reply with this number.
    fn with(&self, number: u64, stage: Stage) -> Option<u64> {
        self.open.iter().find(|(_, op)| op.number == number && op.stage == stage).map(|(id, _)| *id)
    }

    /// Finds the operation that is writing this generation of a block.
    pub(super) fn writes(&self, block: Block) -> Option<u64> {
        let streams = |stage: Stage| !matches!(stage, Stage::Called | Stage::Reading);
        self.open.iter().find(|(_, op)| op.block == block && streams(op.stage)).map(|(id, _)| *id)
    }

    fn returned(&mut self, from: NodeId, number: u64, said: Return, ctx: &mut Ctx<'_, Member>) {
        if self.plan.namenodes[self.active] == from {
            self.stop_waiting(ctx);
        }
        let Some(id) = self.with(number, Stage::Called) else { return };
        let Some(op) = self.open.get_mut(&id) else { return };
        let (value, key) = (op.request.operation.value, op.request.operation.key);
        match (&op.call, said) {
            (_, Return::Standby) => {
                if self.plan.namenodes[self.active] == from {
                    self.active = (self.active + 1) % self.plan.namenodes.len();
                }
                ctx.set_timer(PAUSE, Timer::Again(number));
            }
            (_, Return::NotYet | Return::SafeMode) => {
                // Exponential backoff, starting at
                // dfs.client.block.write.locateFollowingBlock.initial.delay.ms.
                ctx.set_timer(PAUSE << op.waits.min(7), Timer::Again(number));
                op.waits += 1;
            }
            (Call::Create(_), _) => self.call(id, Call::AddBlock(Vec::new()), ctx),
            (Call::AddBlock(_), Return::Located(_, nodes)) if nodes.is_empty() => {
                ctx.note(|| Text::new("hdfs-no-datanode"));
                self.end(id, Answer::Refused(Cause::Unavailable), ctx);
            }
            (Call::AddBlock(_), Return::Located(block, nodes)) => {
                (op.block, op.nodes, op.acked) = (block, nodes, 0);
                self.pipeline(id, Stage::Opening, ctx);
            }
            (Call::Another(..), Return::Located(_, nodes)) => match nodes.first() {
                Some(node) => self.transfer(id, *node, ctx),
                None => self.give_up(id, ctx),
            },
            (Call::NewStamp(_), Return::Located(block, _)) => {
                op.block = block;
                self.pipeline(id, Stage::Reopening, ctx);
            }
            (Call::Update(block), _) if op.closing => {
                let call = Call::Complete(*block);
                self.call(id, call, ctx);
            }
            (Call::Update(_), _) => self.stream(id, ctx),
            (Call::Complete(block), _) => {
                let call = Call::Rename(*block, key, value);
                self.call(id, call, ctx);
            }
            (Call::Rename(..), _) => self.end(id, Answer::Ok(None), ctx),
            (Call::Locate(_), Return::Located(block, nodes)) => {
                (op.block, op.nodes) = (block, nodes);
                self.read(id, ctx);
            }
            (Call::Locate(_), _) => self.end(id, Answer::Ok(None), ctx),
            _ => {}
        }
    }

    fn read(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.open.get_mut(&id) else { return };
        op.stage = Stage::Reading;
        let Some(node) = op.nodes.first().copied() else {
            op.tries += 1;
            if op.tries == TRIES {
                ctx.note(|| Text::new("hdfs-missing").with("block", op.block.id));
                return self.end(id, Answer::Refused(Cause::Error), ctx);
            }
            // Look the file up again, because it may have been overwritten with a new block.
            let call = op.call.clone();
            return self.call(id, call, ctx);
        };
        let block = op.block;
        self.watch_out(id, ctx);
        ctx.send(node, Envelope::Server(Hdfs::Read(self.steps, block)));
    }

    /// Tries the next replica, because the current DataNode lacks the block or does not respond.
    fn elsewhere(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(op) = self.open.get_mut(&id) {
            op.nodes.remove(0);
            self.read(id, ctx);
        }
    }
}

fn reply(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Member>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Role<Member> for Writer {
    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Member>) {
        // An answer to a call from before a restart must not match a new call.
        self.steps = u64::from(ctx.incarnation()) << 32;
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Hdfs>, ctx: &mut Ctx<'_, Member>) {
        self.written = None;
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.begin(request, ctx),
            Envelope::Server(Hdfs::Return(number, said)) => self.returned(from, number, said, ctx),
            Envelope::Server(Hdfs::Stands(block)) => {
                let Some(id) = self.writes(block) else { return };
                match self.open.get(&id).map(|op| op.stage) {
                    Some(Stage::Reopening) => {
                        self.written =
                            self.open.get(&id).filter(|op| op.closing).map(|op| (block, op.nodes.clone()));
                        self.call(id, Call::Update(block), ctx);
                    }
                    Some(Stage::Opening) => self.stream(id, ctx),
                    _ => {}
                }
            }
            Envelope::Server(Hdfs::Ack(block, number)) => self.acknowledged(block, number, ctx),
            Envelope::Server(Hdfs::Copied(block)) => self.copied(block, ctx),
            Envelope::Server(Hdfs::Broken(block, bad)) => {
                if let Some(id) = self.writes(block) {
                    self.fails(id, bad, ctx);
                }
            }
            Envelope::Server(Hdfs::Content(number, value)) => {
                match (self.with(number, Stage::Reading), value) {
                    (Some(id), Some(value)) => self.end(id, Answer::Ok(Some(value)), ctx),
                    (Some(id), None) => self.elsewhere(id, ctx),
                    (None, _) => {}
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.written = None;
        match timer {
            Timer::Again(number) => {
                if let Some(id) = self.with(number, Stage::Called) {
                    let call = self.open.get(&id).map(|op| op.call.clone());
                    call.into_iter().for_each(|call| self.call(id, call, ctx));
                }
            }
            Timer::Unanswered => self.fail_over(ctx),
            Timer::Silent(id, number) => {
                let Some(op) = self.open.get(&id).filter(|op| op.number == number) else { return };
                match (op.stage, op.nodes.first().copied()) {
                    (Stage::Called, _) | (_, None) => {}
                    (Stage::Reading, _) => self.elsewhere(id, ctx),
                    (Stage::Replacing(node), _) => self.fails(id, node, ctx),
                    (_, Some(first)) => self.fails(id, first, ctx),
                }
            }
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.written = None;
        if self.plan.namenodes[self.active] == peer {
            self.fail_over(ctx);
        }
        let first = |op: &Op| op.stage != Stage::Called && op.nodes.first() == Some(&peer);
        let lost: Vec<u64> = self.open.iter().filter(|(_, op)| first(op)).map(|(id, _)| *id).collect();
        for id in lost {
            if self.open.get(&id).is_some_and(|op| op.stage == Stage::Reading) {
                self.elsewhere(id, ctx);
            } else {
                self.fails(id, peer, ctx);
            }
        }
    }

    fn digest(&self) -> u64 {
        let open =
            self.open.iter().flat_map(|(id, op)| [*id, op.number, op.block.stamp, u64::from(op.acked)]);
        Digest::new().all(open).add(self.steps).add(self.active as u64).end()
    }

    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Client, "role-client")
    }
}
