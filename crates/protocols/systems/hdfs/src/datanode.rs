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

use super::message::{Block, DatanodeCommand, Hdfs, Pipeline};
use super::storage::{Disk, Replica, Write};
use super::{Member, Plan, PlantedBug, Timer, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

const HEARTBEAT_PHASE: Purpose = Purpose::named("hdfs.beat");

/// A DataNode's state in one write pipeline.
#[derive(Clone, Debug)]
pub(super) struct BlockReceiver {
    block: Block,
    value: u64,
    /// The upstream node: the client or the previous DataNode.
    upstream: NodeId,
    /// The next DataNode, and the number of DataNodes after that one.
    downstream: Option<(NodeId, usize)>,
    /// The highest packet number received.
    received: u32,
    /// The highest packet number that is stored locally and ready to acknowledge.
    stored: u32,
    /// The highest packet number acknowledged from downstream.
    acked_by_downstream: u32,
    /// The highest packet number acknowledged to upstream.
    acked_to_upstream: u32,
    /// Whether this is a recovered pipeline that only has to finalize the block.
    only_finalizes: bool,
}

/// The step to take when a disk sync completes.
#[derive(Clone, Copy, Debug)]
enum AfterSync {
    /// Mark all of the block's packets as ready to acknowledge.
    Data(Block),
    /// Report the replica as finalized.
    Finalized(Block),
    /// Nothing, because the sync is a background write-back.
    Nothing,
}

#[derive(Clone, Debug)]
pub struct DataNode {
    plan: Arc<Plan>,
    /// The stored replicas, including writes that are not yet synced.
    pub(crate) storage: Disk,
    disk: Durable<AfterSync, Write>,
    pub(super) receivers: Map<u64, BlockReceiver>,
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
        let (storage, disk) = (Disk::default(), Durable::default());
        let (receivers, transfers, unsynced) = (Map::new(), Map::new(), DisplayOnly::new(Map::new()));
        Self { plan, storage, disk, receivers, transfers, epoch: 0, deleted: None, unsynced }
    }

    /// Returns whether a replica is only in the page cache, so that a power failure would erase it.
    pub(super) fn is_unsynced(&self, block_id: u64, elapsed: Nanos) -> bool {
        let last_write = self.unsynced.get(&block_id);
        last_write.is_some_and(|written| elapsed < written + self.plan.config.write_back_delay())
    }

    /// Returns the finalized replica of this generation of a block, if there is one.
    pub(crate) fn finalized_replica(&self, block: Block) -> Option<&Replica> {
        self.storage
            .replicas
            .get(&block.id)
            .filter(|replica| replica.is_finalized && replica.stamp == block.stamp)
    }

    fn write(&mut self, write: Write, ctx: &mut Ctx<'_, Member>) {
        match write {
            Write::Replica(id, _) => self.unsynced.insert(id, ctx.elapsed()),
            Write::Delete(id) => self.unsynced.remove(&id),
            _ => None,
        };
        self.storage.apply(write.clone());
        self.disk.write(write, ctx);
    }

    fn send(to: NodeId, message: Hdfs, ctx: &mut Ctx<'_, Member>) {
        ctx.send(to, Envelope::Server(message));
    }

    fn send_to_namenodes(&self, message: &Hdfs, ctx: &mut Ctx<'_, Member>) {
        ctx.send_all(self.plan.namenodes.iter().copied(), &Envelope::Server(message.clone()));
    }

    fn block_report(&self) -> Hdfs {
        let finalized = self.storage.replicas.iter().filter(|(_, replica)| replica.is_finalized);
        Hdfs::BlockReport(finalized.map(|(id, replica)| Block { id: *id, stamp: replica.stamp }).collect())
    }

    /// Joins a write pipeline at this position.
    fn join_pipeline(
        &mut self,
        upstream: NodeId,
        pipeline: &Arc<Pipeline>,
        position: u32,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let (block, value, from) = (pipeline.block, pipeline.value, pipeline.from);
        let stored_packets = self.storage.replicas.get(&block.id).map_or(0, |replica| replica.packets);
        if stored_packets < from || ctx.disk_is_full() {
            // A power failure took the packets that it had, or it cannot create the replica.
            return Self::send(upstream, Hdfs::ErrorAck(block, ctx.me()), ctx);
        }
        let replica = Replica { stamp: block.stamp, packets: from, is_finalized: false, value };
        self.write(Write::Replica(block.id, replica), ctx);
        let downstream_count = pipeline.nodes.len() - 1 - position as usize;
        let next = pipeline.nodes.get(position as usize + 1).map(|next| (*next, downstream_count - 1));
        let acks_early = self.plan.config.broken == PlantedBug::AckBeforeDownstream;
        // A DataNode that waits for no other treats every packet as acknowledged from downstream.
        let acked_by_downstream = if next.is_none() || acks_early { u32::MAX } else { from };
        let only_finalizes = pipeline.close;
        let received = if only_finalizes { self.last_packet() } else { from };
        self.receivers.insert(
            block.id,
            BlockReceiver {
                block,
                value,
                upstream,
                downstream: next,
                received,
                stored: from,
                acked_by_downstream,
                acked_to_upstream: from,
                only_finalizes,
            },
        );
        if let Some((next, _)) = next {
            Self::send(next, Hdfs::WriteBlock(Arc::clone(pipeline), position + 1), ctx);
            ctx.set_timer(
                self.plan.config.socket_timeout(downstream_count),
                Timer::CheckDownstream(block, from),
            );
        }
        if only_finalizes {
            self.mark_stored(block, self.last_packet(), ctx);
        } else if next.is_none() {
            Self::send(upstream, Hdfs::PipelineReady(block), ctx);
        }
    }

    /// The number of the empty packet that ends a block.
    fn last_packet(&self) -> u32 {
        self.plan.config.packets + 1
    }

    /// Returns the pipeline state for this generation of a block.
    fn receiver_mut(&mut self, block: Block) -> Option<&mut BlockReceiver> {
        self.receivers.get_mut(&block.id).filter(|receiver| receiver.block == block)
    }

    fn receive_packet(&mut self, block: Block, number: u32, ctx: &mut Ctx<'_, Member>) {
        let (last, hsync) = (self.last_packet(), self.plan.config.hsync);
        let Some(receiver) = self.receiver_mut(block).filter(|receiver| number == receiver.received + 1)
        else {
            return;
        };
        receiver.received = number;
        let (value, next) = (receiver.value, receiver.downstream);
        if ctx.disk_is_full() {
            return self.abort_pipeline(block, ctx.me(), ctx);
        }
        if let Some((next, _)) = next {
            Self::send(next, Hdfs::Packet(block, number), ctx);
        }
        if number < last {
            let replica = Replica { stamp: block.stamp, packets: number, is_finalized: false, value };
            self.write(Write::Replica(block.id, replica), ctx);
        } else if hsync && self.disk.when_durable(AfterSync::Data(block), ctx).is_none() {
            return;
        }
        self.mark_stored(block, number, ctx);
    }

    /// Marks the packets up to `number` as ready to acknowledge.
    fn mark_stored(&mut self, block: Block, number: u32, ctx: &mut Ctx<'_, Member>) {
        if let Some(receiver) = self.receiver_mut(block) {
            receiver.stored = number;
            self.send_acks(block, ctx);
        }
    }

    /// Acknowledges the packets that this DataNode and all those downstream have. Finalizes the replica
    /// before it acknowledges the last packet.
    fn send_acks(&mut self, block: Block, ctx: &mut Ctx<'_, Member>) {
        let (last, packets) = (self.last_packet(), self.plan.config.packets);
        let Some(receiver) = self.receiver_mut(block) else { return };
        let BlockReceiver { upstream, value, .. } = *receiver;
        let first_unacked = receiver.acked_to_upstream + 1;
        let ackable = receiver.stored.min(receiver.acked_by_downstream);
        receiver.acked_to_upstream = ackable.max(receiver.acked_to_upstream);
        for number in first_unacked..=ackable.min(packets) {
            Self::send(upstream, Hdfs::Ack(block, number), ctx);
        }
        if ackable < last || first_unacked > last {
            return;
        }
        if ctx.disk_is_full() {
            return self.abort_pipeline(block, ctx.me(), ctx);
        }
        let replica = Replica { stamp: block.stamp, packets, is_finalized: true, value };
        self.write(Write::Replica(block.id, replica), ctx);
        if !self.plan.config.hsync || self.disk.when_durable(AfterSync::Finalized(block), ctx).is_some() {
            self.on_finalized(block, ctx);
        }
    }

    /// Reports a finalized replica to the NameNodes, and then acknowledges it upstream.
    fn on_finalized(&mut self, block: Block, ctx: &mut Ctx<'_, Member>) {
        let last = self.last_packet();
        let Some((upstream, only_finalizes)) =
            self.receiver_mut(block).map(|receiver| (receiver.upstream, receiver.only_finalizes))
        else {
            return;
        };
        self.receivers.remove(&block.id);
        self.send_to_namenodes(&Hdfs::BlockReceived(block), ctx);
        Self::send(
            upstream,
            if only_finalizes { Hdfs::PipelineReady(block) } else { Hdfs::Ack(block, last) },
            ctx,
        );
    }

    /// Leaves a pipeline, and reports upstream that this DataNode or one downstream has failed.
    fn abort_pipeline(&mut self, block: Block, failed_node: NodeId, ctx: &mut Ctx<'_, Member>) {
        if let Some(upstream) = self.receiver_mut(block).map(|receiver| receiver.upstream) {
            self.receivers.remove(&block.id);
            Self::send(upstream, Hdfs::ErrorAck(block, failed_node), ctx);
        }
    }

    /// Tells the writer if `failed_node` was the target of its transfer.
    fn transfer_failed(&mut self, block: Block, failed_node: NodeId, ctx: &mut Ctx<'_, Member>) {
        if let Some((writer, _)) = self.transfers.get(&block.id).copied().filter(|(_, to)| *to == failed_node)
        {
            self.transfers.remove(&block.id);
            Self::send(writer, Hdfs::ErrorAck(block, failed_node), ctx);
        }
    }

    /// Sends a replica to the first node in `to`, which forwards it to the rest.
    fn forward_copy(block: Block, value: u64, to: &[NodeId], ctx: &mut Ctx<'_, Member>) {
        if let [first, others @ ..] = to {
            Self::send(*first, Hdfs::CopyBlock(block, value, others.to_vec()), ctx);
        }
    }

    fn run_command(&mut self, from: NodeId, command: DatanodeCommand, ctx: &mut Ctx<'_, Member>) {
        match command {
            DatanodeCommand::Register => Self::send(from, self.block_report(), ctx),
            DatanodeCommand::Transfer(block, to) => {
                if let Some(replica) = self.finalized_replica(block) {
                    Self::forward_copy(block, replica.value, &to, ctx);
                }
            }
            DatanodeCommand::Invalidate(block) => {
                if self.storage.replicas.get(&block.id).is_some_and(|replica| replica.stamp <= block.stamp) {
                    self.deleted = Some(block);
                    self.write(Write::Delete(block.id), ctx);
                }
            }
        }
    }
}

/// Redirects a client's request to the HDFS library in that same client.
fn redirect_to_library(request: &Request, ctx: &mut Ctx<'_, Member>) {
    let answer = Answer::Redirect(Some(request.client));
    request.reply(answer, ctx);
}

impl Role<Member> for DataNode {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.storage = disk.clone();
        self.send_to_namenodes(&self.block_report(), ctx);
        ctx.set_timer(ctx.draw(HEARTBEAT_PHASE, 0) % self.plan.config.heartbeat_interval(), Timer::Heartbeat);
        if self.plan.config.scale > 1 {
            ctx.set_timer(self.plan.config.write_back_delay(), Timer::WriteBack);
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.storage = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Hdfs>, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        self.disk.retry(ctx);
        let message = match message {
            Envelope::Server(message) => message,
            Envelope::Client(ClientMessage::Request(request)) => return redirect_to_library(&request, ctx),
            Envelope::Client(_) => return,
        };
        match message {
            Hdfs::WriteBlock(pipeline, position) => self.join_pipeline(from, &pipeline, position, ctx),
            Hdfs::PipelineReady(block) => {
                let last = self.last_packet();
                let Some(receiver) = self.receiver_mut(block) else { return };
                if receiver.only_finalizes {
                    receiver.acked_by_downstream = last;
                    self.send_acks(block, ctx);
                } else {
                    Self::send(receiver.upstream, Hdfs::PipelineReady(block), ctx);
                }
            }
            Hdfs::Packet(block, number) => self.receive_packet(block, number, ctx),
            Hdfs::Ack(block, number) => {
                if let Some(receiver) = self.receiver_mut(block) {
                    receiver.acked_by_downstream = receiver.acked_by_downstream.max(number);
                    self.send_acks(block, ctx);
                }
            }
            Hdfs::ErrorAck(block, failed_node) => {
                self.transfer_failed(block, failed_node, ctx);
                self.abort_pipeline(block, failed_node, ctx);
            }
            Hdfs::ReadBlock(number, block) => {
                let value = self.finalized_replica(block).map(|replica| replica.value);
                Self::send(from, Hdfs::BlockData(number, value), ctx);
            }
            // The NameNode orders the copy again when it times out.
            Hdfs::CopyBlock(..) if ctx.disk_is_full() => {}
            Hdfs::PartialReplica(block, ..) if ctx.disk_is_full() => {
                Self::send(from, Hdfs::ErrorAck(block, ctx.me()), ctx)
            }
            Hdfs::CopyBlock(block, value, others) => {
                Self::forward_copy(block, value, &others, ctx);
                let replica = Replica {
                    stamp: block.stamp,
                    packets: self.plan.config.packets,
                    is_finalized: true,
                    value,
                };
                self.write(Write::Replica(block.id, replica), ctx);
                self.send_to_namenodes(&Hdfs::BlockReceived(block), ctx);
            }
            Hdfs::TransferBlock(block, to) => {
                let partial =
                    self.storage.replicas.get(&block.id).filter(|replica| replica.stamp == block.stamp);
                if let Some(replica) = partial.copied() {
                    self.transfers.insert(block.id, (from, to));
                    Self::send(to, Hdfs::PartialReplica(block, replica.value, replica.packets), ctx);
                }
            }
            Hdfs::PartialReplica(block, value, packets) => {
                let replica = Replica { stamp: block.stamp, packets, is_finalized: false, value };
                self.write(Write::Replica(block.id, replica), ctx);
                Self::send(from, Hdfs::TransferAck(block), ctx);
            }
            Hdfs::TransferAck(block) => {
                if let Some((writer, _)) = self.transfers.remove(&block.id) {
                    Self::send(writer, Hdfs::TransferAck(block), ctx);
                }
            }
            Hdfs::HeartbeatResponse(epoch, commands) if epoch == 0 || epoch >= self.epoch => {
                self.epoch = epoch.max(self.epoch);
                commands.into_iter().for_each(|command| self.run_command(from, command, ctx));
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        self.disk.retry(ctx);
        match timer {
            Timer::Heartbeat => {
                let heartbeat = if ctx.disk_is_full() { Hdfs::HeartbeatDiskFull } else { Hdfs::Heartbeat };
                self.send_to_namenodes(&heartbeat, ctx);
                ctx.set_timer(self.plan.config.heartbeat_interval(), Timer::Heartbeat);
            }
            Timer::WriteBack => {
                // This is a background write-back, so nothing waits for it.
                let _ = self.disk.when_durable(AfterSync::Nothing, ctx);
                ctx.set_timer(self.plan.config.write_back_delay(), Timer::WriteBack);
            }
            Timer::CheckDownstream(block, previously_acked) => {
                let Some(receiver) = self.receiver_mut(block) else { return };
                let (acked, Some((next, downstream_count))) =
                    (receiver.acked_to_upstream, receiver.downstream)
                else {
                    return;
                };
                if acked == previously_acked && receiver.acked_by_downstream < receiver.received.max(1) {
                    ctx.notable(|| Text::new("hdfs-silent").with("node", next).with("block", block.id));
                    self.abort_pipeline(block, next, ctx);
                } else {
                    let timeout = self.plan.config.socket_timeout(downstream_count + 1);
                    ctx.set_timer(timeout, Timer::CheckDownstream(block, acked));
                }
            }
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        self.disk.retry(ctx);
        self.unsynced.clear();
        for effect in self.disk.synced(ticket) {
            match effect {
                AfterSync::Data(block) => self.mark_stored(block, self.last_packet(), ctx),
                AfterSync::Finalized(block) => self.on_finalized(block, ctx),
                AfterSync::Nothing => {}
            }
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        let feeds_peer =
            |receiver: &&BlockReceiver| receiver.downstream.is_some_and(|(node, _)| node == peer);
        let lost: Vec<Block> = self.receivers.values().filter(feeds_peer).map(|it| it.block).collect();
        lost.into_iter().for_each(|block| self.abort_pipeline(block, peer, ctx));
        self.receivers.retain(|_, receiver| receiver.upstream != peer);
        let failed: Vec<u64> =
            self.transfers.iter().filter(|(_, (_, to))| *to == peer).map(|(id, _)| *id).collect();
        for id in failed {
            let stamp = self.storage.replicas.get(&id).map_or(0, |replica| replica.stamp);
            self.transfer_failed(Block { id, stamp }, peer, ctx);
        }
    }

    fn demand(&self, _: NodeId, message: &Envelope<Hdfs>) -> Nanos {
        if let Envelope::Server(Hdfs::HeartbeatResponse(..)) = message { 0 } else { self.plan.config.service }
    }

    fn digest(&self) -> u64 {
        let replicas = self.storage.replicas.iter().flat_map(|(id, replica)| {
            [
                *id,
                replica.stamp,
                u64::from(replica.packets) << 1 | u64::from(replica.is_finalized),
                replica.value,
            ]
        });
        let receivers = self.receivers.iter().flat_map(|(id, receiver)| {
            [*id, u64::from(receiver.acked_to_upstream), u64::from(receiver.received)]
        });
        Digest::new().all(replicas).all(receivers).add(self.transfers.len() as u64).add(self.epoch).end()
    }

    fn heap_bytes(&self) -> usize {
        2 * 48 * self.storage.replicas.len() + 96 * self.receivers.len() + 1_024
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::datanode(self, status, detail)
    }
}
