//! The client's side of a write pipeline (`DataStreamer`): streaming packets, and recovery when a DataNode
//! fails.

use std::sync::Arc;

use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::view::Text;

use super::client::{Stage, Writer};
use super::message::{Block, Call, Hdfs, Pipeline};
use super::{Member, Timer};
use netsplit_parts::client::Answer;
use netsplit_parts::host::Envelope;

/// The maximum number of replacements to try for a failed DataNode.
const MAX_REPLACEMENTS: u32 = 3;
/// dfs.client.block.write.retries: how often it asks for another block after a pipeline could not be set up.
const BLOCK_RETRIES: usize = 3;

impl Writer {
    pub(super) fn set_up_pipeline(&mut self, id: u64, stage: Stage, ctx: &mut Ctx<'_, Member>) {
        let packets = self.plan.config.packets;
        let Some(op) = self.pending.get_mut(&id) else { return };
        op.stage = stage;
        let (nodes, value) = (op.nodes.clone(), op.request.operation.value);
        let pipeline =
            Pipeline { block: op.block, nodes, from: op.acked.min(packets), value, close: op.closing };
        ctx.send(op.nodes[0], Envelope::Server(Hdfs::WriteBlock(Arc::new(pipeline), 0)));
        self.arm_datanode_timeout(id, ctx);
    }

    /// Starts the timeout for a reply from the first DataNode.
    pub(super) fn arm_datanode_timeout(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        self.last_number += 1;
        if let Some(op) = self.pending.get_mut(&id) {
            op.number = self.last_number;
            let timeout = self.plan.config.socket_timeout(op.nodes.len());
            ctx.set_timer(timeout, Timer::DataNodeTimeout(id, self.last_number));
        }
    }

    /// Sends the unacknowledged packets, or the empty last packet once all others are acknowledged.
    pub(super) fn send_packets(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let packets = self.plan.config.packets;
        let Some(op) = self.pending.get_mut(&id) else { return };
        op.stage = Stage::Streaming;
        op.acked = op.acked.min(packets);
        op.closing = op.acked == packets;
        let last_packet = if op.closing { packets + 1 } else { packets };
        for number in op.acked + 1..=last_packet {
            ctx.send(op.nodes[0], Envelope::Server(Hdfs::Packet(op.block, number)));
        }
        self.arm_datanode_timeout(id, ctx);
    }

    pub(super) fn handle_ack(&mut self, block: Block, number: u32, ctx: &mut Ctx<'_, Member>) {
        let packets = self.plan.config.packets;
        let Some(id) = self.find_writer(block) else { return };
        let Some(op) = self.pending.get_mut(&id) else { return };
        op.acked = number;
        if number == packets + 1 {
            self.acked_block = Some((block, op.nodes.clone()));
            self.call(id, Call::Complete(block), ctx);
        } else if number == packets {
            self.send_packets(id, ctx);
        }
    }

    /// Handles a failed DataNode by removing or replacing it. If the pipeline was never set up, the client
    /// asks for a new block instead.
    pub(super) fn handle_datanode_failure(
        &mut self,
        id: u64,
        failed_node: NodeId,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let (replication, uses_hsync) = (self.plan.config.replication as usize, self.plan.config.hsync);
        let Some(op) = self.pending.get_mut(&id) else { return };
        if op.stage == Stage::Replacing(failed_node) {
            // The replacement has failed too.
            op.failed.push(failed_node);
            op.tries += 1;
            return if op.tries == MAX_REPLACEMENTS {
                self.give_up(id, ctx)
            } else {
                self.request_replacement(id, ctx)
            };
        }
        if !op.nodes.contains(&failed_node) {
            return;
        }
        op.failed.push(failed_node);
        let block = op.block;
        if op.stage == Stage::Opening {
            if op.failed.len() > BLOCK_RETRIES {
                return self.give_up(id, ctx);
            }
            ctx.note(|| Text::new("hdfs-abandons").with("block", block.id).with("node", failed_node));
            let call = Call::AddBlock(op.failed.clone());
            return self.call(id, call, ctx);
        }
        op.nodes.retain(|node| *node != failed_node);
        if op.nodes.is_empty() {
            return self.finish(id, Answer::Refused(Cause::Unavailable), ctx);
        }
        let remaining = op.nodes.len();
        ctx.notable(|| {
            Text::new("hdfs-recovers")
                .with("block", block.id)
                .with("node", failed_node)
                .with("left", remaining as u64)
        });
        // dfs.client.block.write.replace-datanode-on-failure.policy is DEFAULT (`ReplaceDatanodeOnFailure`). A block that
        // is only being closed needs no replacement, because the NameNode replicates it later.
        if (uses_hsync || remaining <= replication / 2) && !op.closing {
            op.tries = 0;
            return self.request_replacement(id, ctx);
        }
        self.call(id, Call::UpdateBlockForPipeline(block), ctx);
    }

    /// Asks for another DataNode for the pipeline.
    fn request_replacement(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(op) = self.pending.get(&id) {
            let call = Call::GetAdditionalDatanode(op.block, op.nodes.clone(), op.failed.clone());
            self.call(id, call, ctx);
        }
    }

    /// Fails the write because no usable DataNode is left.
    pub(super) fn give_up(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(block) = self.pending.get(&id).map(|op| op.block) {
            ctx.notable(|| Text::new("hdfs-gives-up").with("block", block.id));
            self.finish(id, Answer::Refused(Cause::Unavailable), ctx);
        }
    }

    /// Asks a DataNode in the pipeline to copy its partial replica to the replacement `to`.
    pub(super) fn transfer(&mut self, id: u64, to: NodeId, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.pending.get_mut(&id) else { return };
        op.stage = Stage::Replacing(to);
        let (from, block) = (op.nodes[op.tries as usize % op.nodes.len()], op.block);
        self.arm_datanode_timeout(id, ctx);
        ctx.send(from, Envelope::Server(Hdfs::TransferBlock(block, to)));
    }

    /// Adds the replacement DataNode to the pipeline once it has the partial replica.
    pub(super) fn on_transfer_done(&mut self, block: Block, ctx: &mut Ctx<'_, Member>) {
        let Some(id) = self.find_writer(block) else { return };
        let Some(op) = self.pending.get_mut(&id) else { return };
        if let Stage::Replacing(node) = op.stage {
            op.nodes.push(node);
            ctx.notable(|| Text::new("hdfs-replaces").with("block", block.id).with("node", node));
            self.call(id, Call::UpdateBlockForPipeline(block), ctx);
        }
    }
}
