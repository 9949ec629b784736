//! A server's persistent state, and the actions that wait for it to be synced.
//!
//! An I/O error in the thread that writes the transaction log is fatal (`SyncRequestProcessor.run`,
//! `ZooKeeperCriticalThread`), so a server exits on a full disk. The administrator's guide ("Supervision")
//! expects a supervisor to restart it.

use std::sync::Arc;

use netsplit_sim::node::Storage;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Role, Txn, Zab, epoch};
use super::params::PlantedBug;
use super::server::{Server, ZkCtx};
use super::tree::Tree;
use netsplit_parts::chunked::Chunked;

/// How long the supervisor waits before it restarts a server that has exited.
const RESTART_DELAY: Nanos = 5 * SECOND;

#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The last epoch accepted (`acceptedEpoch`, or f.p in the paper).
    pub(crate) accepted_epoch: u64,
    /// The epoch of the last leader that the server synchronized with (`currentEpoch`, or f.a in the paper).
    pub(crate) current_epoch: u64,
    pub snapshot: Arc<Tree>,
    /// The transactions after the snapshot.
    pub log: Chunked<Txn>,
}

#[derive(Clone, Debug)]
pub enum Write {
    /// Sets the accepted and the current epoch.
    Epochs(u64, u64),
    /// Truncates the log to this length, then appends these transactions.
    Log(u32, Arc<[Txn]>),
    /// Replaces the snapshot and the transactions after it.
    Snapshot(Arc<Tree>, Arc<[Txn]>),
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::Epochs(accepted, current) => {
                (self.accepted_epoch, self.current_epoch) = (accepted, current)
            }
            Write::Log(keep, txns) => {
                self.log.truncate(keep as usize);
                self.log.extend(&txns);
            }
            Write::Snapshot(base, txns) => {
                self.snapshot = base;
                self.log = Chunked::default();
                self.log.extend(&txns);
            }
        }
    }
}

/// An action that must wait until all earlier writes are durable.
#[derive(Clone, Copy, Debug)]
pub(super) enum Effect {
    /// Sends ACK to the leader.
    Ack { connection: u64, zxid: u64 },
    /// Sends ACKEPOCH to the leader. `counts` is whether it counts toward the quorum.
    AckEpoch { connection: u64, counts: bool },
    /// Counts the leader's own acceptance of its new epoch.
    OwnEpoch(u64),
    /// Counts the leader's own acknowledgment of NEWLEADER.
    OwnNewLeader(u64),
    /// Counts the leader's own acknowledgment of this zxid.
    OwnAck(u64),
}

/// Effects that wait for syncs.
#[derive(Clone, Debug, Default)]
pub(super) struct PendingEffects {
    /// A write has failed, and the process exits after the current event.
    failed: bool,
    dirty: bool,
    last_ticket: u64,
    synced_ticket: u64,
    waiting: Vec<(u64, Effect)>,
}

impl Server {
    pub(super) fn save_epochs(&mut self, ctx: &mut ZkCtx<'_>) {
        self.save(Write::Epochs(self.accepted_epoch, self.current_epoch), ctx);
    }

    pub(super) fn save_log(&mut self, keep: usize, txns: Arc<[Txn]>, ctx: &mut ZkCtx<'_>) {
        self.save(Write::Log(keep as u32, txns), ctx);
    }

    pub(super) fn save(&mut self, write: Write, ctx: &mut ZkCtx<'_>) {
        if ctx.write(write).is_ok() {
            self.pending.dirty = true;
        } else if !self.pending.failed {
            self.pending.failed = true;
            ctx.notable(|| Text::new("zk-exits-disk-full"));
            ctx.exit(RESTART_DELAY);
        }
    }

    pub(super) fn when_durable(&mut self, effect: Effect, ctx: &mut ZkCtx<'_>) {
        if self.pending.failed {
            return;
        }
        self.sync(ctx);
        let needed = self.pending.last_ticket;
        let acks_before_sync = self.config.broken == PlantedBug::AckBeforeSync;
        if acks_before_sync || needed <= self.pending.synced_ticket {
            self.run_effect(effect, ctx);
        } else {
            self.pending.waiting.push((needed, effect));
        }
    }

    /// Syncs the log. Transactions that queue up during one flush share the next, as in `SyncRequestProcessor`.
    pub(super) fn sync(&mut self, ctx: &mut ZkCtx<'_>) {
        if self.pending.dirty {
            self.pending.dirty = false;
            self.pending.last_ticket += 1;
            ctx.group_sync(self.pending.last_ticket);
        }
    }

    /// Runs the effects that were waiting for the sync with this ticket.
    pub(super) fn handle_synced(&mut self, ticket: u64, ctx: &mut ZkCtx<'_>) {
        self.pending.synced_ticket = self.pending.synced_ticket.max(ticket);
        let ready_count = self.pending.waiting.partition_point(|(needed, _)| *needed <= ticket);
        let ready: Vec<_> = self.pending.waiting.drain(..ready_count).collect();
        for (_, effect) in ready {
            self.run_effect(effect, ctx);
        }
    }

    fn run_effect(&mut self, effect: Effect, ctx: &mut ZkCtx<'_>) {
        match effect {
            Effect::Ack { connection, zxid } if self.is_current_connection(connection) => {
                self.send_to_leader(Zab::Ack(zxid), ctx)
            }
            Effect::AckEpoch { connection, counts } if self.is_current_connection(connection) => {
                self.send_to_leader(Zab::AckEpoch(self.current_epoch, self.last_zxid(), counts), ctx);
            }
            Effect::OwnEpoch(epoch) if self.leads_epoch(epoch) => self.announce_epoch(ctx),
            Effect::OwnNewLeader(epoch) if self.leads_epoch(epoch) => {
                self.leading.has_synced_epoch = true;
                self.establish(ctx);
            }
            Effect::OwnAck(zxid) if self.leads_epoch(epoch(zxid)) => {
                self.leading.durable_zxid = self.leading.durable_zxid.max(zxid);
                self.commit_acknowledged(ctx);
            }
            _ => {}
        }
    }

    fn is_current_connection(&self, connection: u64) -> bool {
        self.role == Role::Following && self.following.connection == connection
    }

    fn leads_epoch(&self, epoch: u64) -> bool {
        self.role == Role::Leading && self.leading.epoch == epoch
    }

    /// Compacts the log by moving all but the last `commitLogCount` committed transactions into the snapshot.
    pub(super) fn compact_log(&mut self, ctx: &mut ZkCtx<'_>) {
        let committed = self.count_up_to(self.tree.zxid);
        let kept = self.config.kept as usize;
        if committed < 2 * kept {
            return;
        }
        let compacted = committed - kept;
        let mut base = (*self.snapshot).clone();
        for txn in self.log.slice(0, compacted) {
            base.apply(&txn);
        }
        let rest = self.log.slice(compacted, self.log.len());
        self.snapshot = Arc::new(base);
        self.log = Chunked::default();
        self.log.extend(&rest);
        self.save(Write::Snapshot(Arc::clone(&self.snapshot), rest.into()), ctx);
    }
}
