//! The DataNode, which stores replicas, forwards packets along write pipelines and runs the NameNode's
//! commands.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Block, Hdfs, Order, Pipe};
use super::space::{Disk, Replica, Write};
use super::{Member, Mistake, Plan, Timer, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

const BEAT: Purpose = Purpose::named("hdfs.beat");

/// A DataNode's state in one write pipeline.
#[derive(Clone, Debug)]
pub(super) struct Relay {
    block: Block,
    value: u64,
    /// The upstream node: the client or the previous DataNode.
    up: NodeId,
    /// The next DataNode, and the number of DataNodes after that one.
    next: Option<(NodeId, usize)>,
    /// The highest packet number received.
    got: u32,
    /// The highest packet number that is stored locally and ready to acknowledge.
    own: u32,
    /// The highest packet number acknowledged from downstream.
    down: u32,
    /// The highest packet number acknowledged to upstream.
    told: u32,
    /// Whether this is a recovered pipeline that only has to finalize the block.
    close: bool,
}

/// The step to take when a disk sync completes.
#[derive(Clone, Copy, Debug)]
enum Effect {
    /// Mark all of the block's packets as ready to acknowledge.
    Data(Block),
    /// Report the replica as finalized.
    Whole(Block),
    /// Nothing, because the sync is a background write-back.
    Nothing,
}

/// A DataNode.
#[derive(Clone, Debug)]
pub struct DataNode {
    plan: Arc<Plan>,
    /// The stored replicas, including writes that are not yet synced.
    pub held: Disk,
    disk: Durable<Effect, Write>,
    pub(super) relays: Map<u64, Relay>,
    /// Transfers to replacement DataNodes, by block ID: the client that asked, and the target.
    transfers: Map<u64, (NodeId, NodeId)>,
    /// The highest NameNode epoch from which it has accepted commands.
    epoch: u64,
    /// The replica that the latest event deleted.
    pub(super) deleted: Option<Block>,
    /// When each replica was last written (ns of elapsed time), unless a sync has completed since.
    unsynced: DisplayOnly<Map<u64, Nanos>>,
}

impl DataNode {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        let (held, disk) = (Disk::default(), Durable::default());
        let (relays, transfers, unsynced) = (Map::new(), Map::new(), DisplayOnly(Map::new()));
        Self { plan, held, disk, relays, transfers, epoch: 0, deleted: None, unsynced }
    }

    /// Returns whether a replica is only in the page cache, so that a power failure would erase it.
    pub(super) fn is_unsynced(&self, block_id: u64, elapsed: Nanos) -> bool {
        self.unsynced
            .0
            .get(&block_id)
            .is_some_and(|written| elapsed < written + self.plan.config.write_back())
    }

    /// Returns the finalized replica of this generation of a block, if there is one.
    #[must_use]
    pub fn whole(&self, block: Block) -> Option<&Replica> {
        self.held.replicas.get(&block.id).filter(|replica| replica.whole && replica.stamp == block.stamp)
    }

    fn write(&mut self, write: Write, ctx: &mut Ctx<'_, Member>) {
        match write {
            Write::Replica(id, _) => self.unsynced.0.insert(id, ctx.elapsed()),
            Write::Delete(id) => self.unsynced.0.remove(&id),
            _ => None,
        };
        self.held.apply(write.clone());
        self.disk.write(write, ctx);
    }

    fn say(to: NodeId, message: Hdfs, ctx: &mut Ctx<'_, Member>) {
        ctx.send(to, Envelope::Server(message));
    }

    fn report(&self, message: &Hdfs, ctx: &mut Ctx<'_, Member>) {
        ctx.send_all(self.plan.namenodes.iter().copied(), &Envelope::Server(message.clone()));
    }

    fn all(&self) -> Hdfs {
        let whole = self.held.replicas.iter().filter(|(_, replica)| replica.whole);
        Hdfs::Report(whole.map(|(id, replica)| Block { id: *id, stamp: replica.stamp }).collect())
    }

    /// Joins a write pipeline at position `at`.
    fn join(&mut self, up: NodeId, pipe: &Arc<Pipe>, at: u32, ctx: &mut Ctx<'_, Member>) {
        let (block, value, from) = (pipe.block, pipe.value, pipe.from);
        let has = self.held.replicas.get(&block.id).map_or(0, |replica| replica.packets);
        if has < from || ctx.disk_is_full() {
            // A power failure took the packets that it had, or it cannot create the replica.
            return Self::say(up, Hdfs::Broken(block, ctx.me()), ctx);
        }
        let replica = Replica { stamp: block.stamp, packets: from, whole: false, value };
        self.write(Write::Replica(block.id, replica), ctx);
        let behind = pipe.nodes.len() - 1 - at as usize;
        let next = pipe.nodes.get(at as usize + 1).map(|next| (*next, behind - 1));
        let early = self.plan.config.broken == Mistake::Early;
        let down = if next.is_none() || early { u32::MAX } else { from };
        let close = pipe.close;
        let got = if close { self.last() } else { from };
        self.relays
            .insert(block.id, Relay { block, value, up, next, got, own: from, down, told: from, close });
        if let Some((next, _)) = next {
            Self::say(next, Hdfs::Write(Arc::clone(pipe), at + 1), ctx);
            ctx.set_timer(self.plan.config.silence(behind), Timer::Relay(block, from));
        }
        if close {
            self.can(block, self.last(), ctx);
        } else if next.is_none() {
            Self::say(up, Hdfs::Stands(block), ctx);
        }
    }

    /// The number of the empty packet that ends a block.
    fn last(&self) -> u32 {
        self.plan.config.packets + 1
    }

    /// Returns the pipeline state for this generation of a block.
    fn relay(&mut self, block: Block) -> Option<&mut Relay> {
        self.relays.get_mut(&block.id).filter(|relay| relay.block == block)
    }

    fn packet(&mut self, block: Block, number: u32, ctx: &mut Ctx<'_, Member>) {
        let (last, hsync) = (self.last(), self.plan.config.hsync);
        let Some(relay) = self.relay(block).filter(|relay| number == relay.got + 1) else { return };
        relay.got = number;
        let (value, next) = (relay.value, relay.next);
        if ctx.disk_is_full() {
            return self.broken(block, ctx.me(), ctx);
        }
        if let Some((next, _)) = next {
            Self::say(next, Hdfs::Packet(block, number), ctx);
        }
        if number < last {
            let replica = Replica { stamp: block.stamp, packets: number, whole: false, value };
            self.write(Write::Replica(block.id, replica), ctx);
        } else if hsync && self.disk.when_durable(Effect::Data(block), ctx).is_none() {
            return;
        }
        self.can(block, number, ctx);
    }

    /// Marks the packets up to `number` as ready to acknowledge.
    fn can(&mut self, block: Block, number: u32, ctx: &mut Ctx<'_, Member>) {
        if let Some(relay) = self.relay(block) {
            relay.own = number;
            self.progress(block, ctx);
        }
    }

    /// Acknowledges the packets that this DataNode and all those downstream have. Finalizes the replica
    /// before it acknowledges the last packet.
    fn progress(&mut self, block: Block, ctx: &mut Ctx<'_, Member>) {
        let (last, packets) = (self.last(), self.plan.config.packets);
        let Some(relay) = self.relay(block) else { return };
        let (up, from, ready, value) = (relay.up, relay.told + 1, relay.own.min(relay.down), relay.value);
        relay.told = ready.max(relay.told);
        for number in from..=ready.min(packets) {
            Self::say(up, Hdfs::Ack(block, number), ctx);
        }
        if ready < last || from > last {
            return;
        }
        if ctx.disk_is_full() {
            return self.broken(block, ctx.me(), ctx);
        }
        self.write(
            Write::Replica(block.id, Replica { stamp: block.stamp, packets, whole: true, value }),
            ctx,
        );
        if !self.plan.config.hsync || self.disk.when_durable(Effect::Whole(block), ctx).is_some() {
            self.whole_now(block, ctx);
        }
    }

    /// Reports a finalized replica to the NameNodes, and then acknowledges it upstream.
    fn whole_now(&mut self, block: Block, ctx: &mut Ctx<'_, Member>) {
        let last = self.last();
        let Some((up, close)) = self.relay(block).map(|relay| (relay.up, relay.close)) else { return };
        self.relays.remove(&block.id);
        self.report(&Hdfs::Received(block), ctx);
        Self::say(up, if close { Hdfs::Stands(block) } else { Hdfs::Ack(block, last) }, ctx);
    }

    /// This DataNode or one downstream has failed. Reports that upstream and leaves the pipeline.
    fn broken(&mut self, block: Block, bad: NodeId, ctx: &mut Ctx<'_, Member>) {
        if let Some(up) = self.relay(block).map(|relay| relay.up) {
            self.relays.remove(&block.id);
            Self::say(up, Hdfs::Broken(block, bad), ctx);
        }
    }

    /// Tells the writer if `bad` was the target of its transfer.
    fn transfer_failed(&mut self, block: Block, bad: NodeId, ctx: &mut Ctx<'_, Member>) {
        if let Some((writer, _)) = self.transfers.get(&block.id).copied().filter(|(_, to)| *to == bad) {
            self.transfers.remove(&block.id);
            Self::say(writer, Hdfs::Broken(block, bad), ctx);
        }
    }

    /// Sends a replica to the first node in `to`, which forwards it to the rest.
    fn copy(block: Block, value: u64, to: &[NodeId], ctx: &mut Ctx<'_, Member>) {
        if let [first, others @ ..] = to {
            Self::say(*first, Hdfs::Copy(block, value, others.to_vec()), ctx);
        }
    }

    fn obey(&mut self, from: NodeId, order: Order, ctx: &mut Ctx<'_, Member>) {
        match order {
            Order::Register => Self::say(from, self.all(), ctx),
            Order::Copy(block, to) => {
                if let Some(replica) = self.whole(block) {
                    Self::copy(block, replica.value, &to, ctx);
                }
            }
            Order::Delete(block) => {
                if self.held.replicas.get(&block.id).is_some_and(|replica| replica.stamp <= block.stamp) {
                    self.deleted = Some(block);
                    self.write(Write::Delete(block.id), ctx);
                }
            }
        }
    }
}

/// Redirects a client's request to the HDFS library in that same client.
fn by_itself(request: &Request, ctx: &mut Ctx<'_, Member>) {
    let answer = Answer::Redirect(Some(request.client));
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Role<Member> for DataNode {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.held = disk.clone();
        self.report(&self.all(), ctx);
        ctx.set_timer(ctx.draw(BEAT, 0) % self.plan.config.heartbeat(), Timer::Beat);
        if self.plan.config.scale > 1 {
            ctx.set_timer(self.plan.config.write_back(), Timer::WriteBack);
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.held = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Hdfs>, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        self.disk.retry(ctx);
        let message = match message {
            Envelope::Server(message) => message,
            Envelope::Client(ClientMessage::Request(request)) => return by_itself(&request, ctx),
            Envelope::Client(_) => return,
        };
        match message {
            Hdfs::Write(pipe, at) => self.join(from, &pipe, at, ctx),
            Hdfs::Stands(block) => {
                let last = self.last();
                let Some(relay) = self.relay(block) else { return };
                if relay.close {
                    relay.down = last;
                    self.progress(block, ctx);
                } else {
                    Self::say(relay.up, Hdfs::Stands(block), ctx);
                }
            }
            Hdfs::Packet(block, number) => self.packet(block, number, ctx),
            Hdfs::Ack(block, number) => {
                if let Some(relay) = self.relay(block) {
                    relay.down = relay.down.max(number);
                    self.progress(block, ctx);
                }
            }
            Hdfs::Broken(block, bad) => {
                self.transfer_failed(block, bad, ctx);
                self.broken(block, bad, ctx);
            }
            Hdfs::Read(number, block) => {
                let value = self.whole(block).map(|replica| replica.value);
                Self::say(from, Hdfs::Content(number, value), ctx);
            }
            // The NameNode orders the copy again when it times out.
            Hdfs::Copy(..) if ctx.disk_is_full() => {}
            Hdfs::Part(block, ..) if ctx.disk_is_full() => {
                Self::say(from, Hdfs::Broken(block, ctx.me()), ctx)
            }
            Hdfs::Copy(block, value, others) => {
                Self::copy(block, value, &others, ctx);
                let replica =
                    Replica { stamp: block.stamp, packets: self.plan.config.packets, whole: true, value };
                self.write(Write::Replica(block.id, replica), ctx);
                self.report(&Hdfs::Received(block), ctx);
            }
            Hdfs::Transfer(block, to) => {
                let has = self.held.replicas.get(&block.id).filter(|replica| replica.stamp == block.stamp);
                if let Some(replica) = has.copied() {
                    self.transfers.insert(block.id, (from, to));
                    Self::say(to, Hdfs::Part(block, replica.value, replica.packets), ctx);
                }
            }
            Hdfs::Part(block, value, packets) => {
                let replica = Replica { stamp: block.stamp, packets, whole: false, value };
                self.write(Write::Replica(block.id, replica), ctx);
                Self::say(from, Hdfs::Copied(block), ctx);
            }
            Hdfs::Copied(block) => {
                if let Some((writer, _)) = self.transfers.remove(&block.id) {
                    Self::say(writer, Hdfs::Copied(block), ctx);
                }
            }
            Hdfs::Orders(epoch, orders) if epoch == 0 || epoch >= self.epoch => {
                self.epoch = epoch.max(self.epoch);
                orders.into_iter().for_each(|order| self.obey(from, order, ctx));
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        self.disk.retry(ctx);
        match timer {
            Timer::Beat => {
                self.report(&if ctx.disk_is_full() { Hdfs::HeartbeatFull } else { Hdfs::Heartbeat }, ctx);
                ctx.set_timer(self.plan.config.heartbeat(), Timer::Beat);
            }
            Timer::WriteBack => {
                // This is a background write-back, so nothing waits for it.
                let _ = self.disk.when_durable(Effect::Nothing, ctx);
                ctx.set_timer(self.plan.config.write_back(), Timer::WriteBack);
            }
            Timer::Relay(block, told) => {
                let Some(relay) = self.relay(block) else { return };
                let (now, Some((next, behind))) = (relay.told, relay.next) else { return };
                if now == told && relay.down < relay.got.max(1) {
                    ctx.notable(|| Text::new("hdfs-silent").with("node", next).with("block", block.id));
                    self.broken(block, next, ctx);
                } else {
                    ctx.set_timer(self.plan.config.silence(behind + 1), Timer::Relay(block, now));
                }
            }
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        self.disk.retry(ctx);
        self.unsynced.0.clear();
        for effect in self.disk.synced(ticket) {
            match effect {
                Effect::Data(block) => self.can(block, self.last(), ctx),
                Effect::Whole(block) => self.whole_now(block, ctx),
                Effect::Nothing => {}
            }
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        let next = |relay: &Relay| relay.next.is_some_and(|(next, _)| next == peer);
        let lost: Vec<Block> =
            self.relays.values().filter(|relay| next(relay)).map(|relay| relay.block).collect();
        lost.into_iter().for_each(|block| self.broken(block, peer, ctx));
        self.relays.retain(|_, relay| relay.up != peer);
        let failed: Vec<u64> =
            self.transfers.iter().filter(|(_, (_, to))| *to == peer).map(|(id, _)| *id).collect();
        for id in failed {
            let stamp = self.held.replicas.get(&id).map_or(0, |replica| replica.stamp);
            self.transfer_failed(Block { id, stamp }, peer, ctx);
        }
    }

    fn demand(&self, _: NodeId, message: &Envelope<Hdfs>) -> Nanos {
        if let Envelope::Server(Hdfs::Orders(..)) = message { 0 } else { self.plan.config.service }
    }

    fn digest(&self) -> u64 {
        let replicas = self.held.replicas.iter().flat_map(|(id, replica)| {
            [*id, replica.stamp, u64::from(replica.packets) << 1 | u64::from(replica.whole), replica.value]
        });
        let relays =
            self.relays.iter().flat_map(|(id, relay)| [*id, u64::from(relay.told), u64::from(relay.got)]);
        Digest::new().all(replicas).all(relays).add(self.transfers.len() as u64).add(self.epoch).end()
    }

    fn heap(&self) -> usize {
        2 * 48 * self.held.replicas.len() + 96 * self.relays.len() + 1_024
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::datanode(self, look, detail)
    }
}
