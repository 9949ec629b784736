//! The JournalNode, which stores the shared edit log. It rejects writes from epochs below the one that it has
//! promised, which fences off a former active NameNode.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, Storage};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView};

use super::message::Hdfs;
use super::storage::{Disk, Write};
use super::{Member, Plan, Timer, view};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

#[derive(Clone, Debug)]
pub struct JournalNode {
    plan: Arc<Plan>,
    /// The stored journal, including writes that are not yet synced.
    pub(crate) storage: Disk,
    disk: Durable<(NodeId, Hdfs), Write>,
}

impl JournalNode {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        Self { plan, storage: Disk::default(), disk: Durable::default() }
    }

    fn write(&mut self, write: Write, ctx: &mut Ctx<'_, Member>) {
        self.storage.apply(write.clone());
        self.disk.write(write, ctx);
    }

    /// Sends a reply once all earlier writes are durable.
    fn reply_when_durable(&mut self, to: NodeId, message: Hdfs, ctx: &mut Ctx<'_, Member>) {
        if let Some((to, message)) = self.disk.when_durable((to, message), ctx) {
            ctx.send(to, Envelope::Server(message));
        }
    }
}

impl Role<Member> for JournalNode {
    fn start(&mut self, disk: &Disk, _: &mut Ctx<'_, Member>) {
        self.storage = disk.clone();
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.storage = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Hdfs>, ctx: &mut Ctx<'_, Member>) {
        let Envelope::Server(message) = message else { return };
        let promised = self.storage.journal.promised;
        match message {
            Hdfs::GetJournalState(attempt) => {
                self.reply_when_durable(from, Hdfs::GetJournalStateResponse(attempt, promised), ctx)
            }
            Hdfs::NewEpoch(epoch) if epoch <= promised => {
                self.reply_when_durable(from, Hdfs::Fenced(promised), ctx)
            }
            Hdfs::PrepareRecovery(epoch)
            | Hdfs::AcceptRecovery(epoch, _)
            | Hdfs::FinalizeLogSegment(epoch)
            | Hdfs::StartLogSegment(epoch, _)
            | Hdfs::Journal(epoch, ..)
                if epoch < promised =>
            {
                self.reply_when_durable(from, Hdfs::Fenced(promised), ctx);
            }
            Hdfs::NewEpoch(epoch)
            | Hdfs::AcceptRecovery(epoch, _)
            | Hdfs::StartLogSegment(epoch, _)
            | Hdfs::Journal(epoch, ..)
                if ctx.disk_is_full() =>
            {
                self.reply_when_durable(from, Hdfs::JournalFailed(epoch), ctx);
            }
            Hdfs::NewEpoch(epoch) => {
                self.write(Write::Promise(epoch), ctx);
                self.reply_when_durable(
                    from,
                    Hdfs::NewEpochResponse(epoch, !self.storage.journal.edits.is_empty()),
                    ctx,
                );
            }
            Hdfs::PrepareRecovery(epoch) => {
                let edits = self.storage.journal.edits.slice(0, usize::MAX);
                let reply = Hdfs::PrepareRecoveryResponse(epoch, self.storage.journal.writer, edits.into());
                self.reply_when_durable(from, reply, ctx);
            }
            Hdfs::AcceptRecovery(epoch, edits) => {
                self.write(Write::Promise(epoch), ctx);
                // This avoids `Self::write`, which would copy the whole log once more.
                self.storage.journal.replace(epoch, &edits);
                self.disk.write(Write::Edits(epoch, edits.to_vec()), ctx);
                self.reply_when_durable(from, Hdfs::JournalAck(epoch, edits.len() as u64), ctx);
            }
            Hdfs::FinalizeLogSegment(epoch) => {
                self.reply_when_durable(from, Hdfs::LogSegmentResponse(epoch, false), ctx)
            }
            Hdfs::StartLogSegment(epoch, after) => {
                // An empty log starts in this epoch. A JournalNode that missed earlier edits catches up at
                // the next edit.
                if after == 0 && self.storage.journal.edits.is_empty() {
                    self.write(Write::Edits(epoch, Vec::new()), ctx);
                }
                self.reply_when_durable(from, Hdfs::LogSegmentResponse(epoch, true), ctx);
            }
            Hdfs::Journal(epoch, number, edit) => {
                let edit_count = self.storage.journal.edits.len() as u64;
                if number == edit_count + 1 && epoch == self.storage.journal.writer {
                    self.write(Write::Edit(epoch, edit), ctx);
                }
                // The reply carries the edit count, from which the NameNode detects a gap.
                let edit_count = if epoch == self.storage.journal.writer {
                    self.storage.journal.edits.len() as u64
                } else {
                    0
                };
                self.reply_when_durable(from, Hdfs::JournalAck(epoch, edit_count), ctx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, _: Timer, _: &mut Ctx<'_, Member>) {}

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        for (to, message) in self.disk.synced(ticket) {
            ctx.send(to, Envelope::Server(message));
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Hdfs>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let journal = &self.storage.journal;
        let last = journal.edits.iter().next_back().map_or(0, digest::hashed);
        Digest::new()
            .add(journal.promised)
            .add(journal.writer)
            .add(journal.edits.len() as u64)
            .add(last)
            .end()
    }

    fn heap_bytes(&self) -> usize {
        2 * self.storage.journal.edits.heap_bytes() + 1_024
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::journal(self, detail)
    }
}
