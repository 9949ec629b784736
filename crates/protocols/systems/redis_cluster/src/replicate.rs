//! Asynchronous replication. A master streams changes to its replicas without waiting for them. A replica
//! that reconnects catches up from the backlog (PSYNC), or else loads a full snapshot.

use std::sync::Arc;

use netsplit_sim::history::Cause;
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::backlog::Backlog;
use super::disk::{self, Items, Write};
use super::failover::REPLICA_PING_PERIOD;
use super::message::{Change, Dump, Redis};
use super::server::{Server, ServerCtx};
use super::slots::Span;
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::host::Envelope;

/// `repl-timeout`.
const REPL_TIMEOUT: Nanos = 60 * SECOND;

/// A replica's connection to its master.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Link {
    /// Disconnected.
    Down,
    /// PSYNC was sent at this time and is unanswered.
    AwaitingPsync(Nanos),
    /// Connected and receiving changes.
    Up,
}

/// A replica's latest acknowledgment, or else its PSYNC.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ReplicaProgress {
    offset: u64,
    pub(super) acked_at: Nanos,
}

/// The data and its replication state.
#[derive(Clone, Debug)]
pub(crate) struct Dataset {
    pub(super) items: Items,
    /// The replication offset, counted in changes.
    pub(super) offset: u64,
    /// The replication ID. Datasets with the same ID and offset are identical.
    replication_id: u64,
    /// The previous replication ID, and the offset up to which it is valid.
    previous_replication: (u64, u64),
    pub(super) backlog: Backlog,
    /// On a master, the connected replicas.
    pub(super) replicas: Map<u32, ReplicaProgress>,
    pub(super) link: Link,
    /// On a replica, the time of the last message from its master or of the disconnection.
    pub(super) last_contact: Nanos,
    /// Whether it has synchronized with a master since it started or last was a master. Until then its data counts as infinitely old
    /// (`repl_down_since` is 0).
    pub(super) has_synced: bool,
}

impl Dataset {
    /// Creates an empty dataset with the replicas already connected.
    pub(super) fn new(master: u32, replicas: impl Iterator<Item = u32>) -> Self {
        Self {
            items: Items::new(),
            offset: 0,
            replication_id: u64::from(master + 1) << 40,
            previous_replication: (0, 0),
            backlog: Backlog::default(),
            replicas: replicas.map(|replica| (replica, ReplicaProgress::default())).collect(),
            link: Link::Up,
            last_contact: 0,
            has_synced: true,
        }
    }

    /// Resets replication after a restart, with a new replication ID.
    pub(super) fn reset_replication(&mut self, id: u64) {
        self.replication_id = id;
        self.link = Link::Down;
        self.has_synced = false;
        self.replicas.clear();
    }

    /// The connection to the master is gone.
    pub(super) fn disconnect(&mut self, now: Nanos) {
        if self.link == Link::Up {
            self.last_contact = now;
        }
        self.link = Link::Down;
    }

    /// Switches to a new replication ID when a replica is promoted, and remembers the old one for partial
    /// resyncs.
    pub(super) fn promote(&mut self, id: u64) {
        self.previous_replication = (self.replication_id, self.offset);
        self.replication_id = id;
        self.replicas.clear();
    }

    /// The changes after this replication ID and offset, if the backlog still has them.
    fn changes_since(&self, id: u64, offset: u64) -> Option<Arc<[Change]>> {
        let is_same_history = id == self.replication_id && offset <= self.offset
            || id == self.previous_replication.0 && offset <= self.previous_replication.1;
        let behind = self.offset.checked_sub(offset)? as usize;
        if is_same_history { self.backlog.last(behind) } else { None }
    }
}

/// A write that waits for replicas.
#[derive(Clone, Debug)]
pub(crate) struct WaitingWrite {
    offset: u64,
    request: Request,
    deadline: Nanos,
}

impl Server {
    fn apply(&mut self, change: &Change, ctx: &mut ServerCtx<'_>) {
        disk::apply_change(&mut self.data.items, change);
        self.data.offset += 1;
        self.data.backlog.push(change.clone());
        self.append_to_aof(Write::AppendAof(change.clone()), ctx);
    }

    /// Applies a change on a master and sends it to the replicas.
    pub(super) fn execute(&mut self, change: Change, ctx: &mut ServerCtx<'_>) {
        self.apply(&change, ctx);
        let message = Envelope::Server(Redis::Replicate(self.data.offset, change));
        ctx.send_all(self.data.replicas.keys().copied().map(NodeId), &message);
    }

    /// Deletes the keys in slots that this master has lost.
    pub(super) fn delete_keys_in(&mut self, lost: &[Span], ctx: &mut ServerCtx<'_>) {
        let is_lost = |key: &&u64| lost.iter().any(|span| span.contains(self.plan.slot_of(**key)));
        let keys: Vec<u64> = self.data.items.keys().filter(is_lost).copied().collect();
        for key in keys {
            self.execute(Change::Delete(key), ctx);
        }
    }

    /// Runs once a second. A replica acknowledges its offset or reconnects, and a master pings its replicas
    /// every 10 s.
    pub(super) fn replication_cron(&mut self, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let Some(master) = self.myself.master else {
            if self.cron_count.is_multiple_of(REPLICA_PING_PERIOD / super::server::CRON_INTERVAL) {
                let replicas = self.data.replicas.keys().copied().map(NodeId);
                ctx.send_all(replicas, &Envelope::Server(Redis::ReplicationPing));
            }
            return;
        };
        if self.data.link == Link::Up && now.saturating_sub(self.data.last_contact) > REPL_TIMEOUT {
            self.data.disconnect(now);
        }
        let message = match self.data.link {
            Link::Up => Redis::ReplconfAck(self.data.offset),
            Link::AwaitingPsync(at) if now.saturating_sub(at) < REPL_TIMEOUT => return,
            Link::AwaitingPsync(_) | Link::Down => {
                self.data.link = Link::AwaitingPsync(now);
                Redis::Psync(self.data.replication_id, self.data.offset)
            }
        };
        ctx.send(NodeId(master), Envelope::Server(message));
    }

    /// Answers a replica's PSYNC with a partial or full resynchronization.
    pub(super) fn handle_psync(&mut self, from: u32, id: u64, offset: u64, ctx: &mut ServerCtx<'_>) {
        if !self.leads() {
            return ctx.send(NodeId(from), Envelope::Server(Redis::NoMasterLink));
        }
        let missing = self.data.changes_since(id, offset);
        // After a full resynchronization, the replica's old offset says nothing about this data.
        let acked_offset = if missing.is_some() { offset } else { 0 };
        let message = match missing {
            Some(changes) => Redis::Continue(self.data.replication_id, changes),
            None => {
                let items = self.data.items.iter().map(|(key, values)| (*key, values.clone())).collect();
                Redis::FullResync(Arc::new(Dump {
                    id: self.data.replication_id,
                    offset: self.data.offset,
                    items,
                }))
            }
        };
        self.data.replicas.insert(from, ReplicaProgress { offset: acked_offset, acked_at: ctx.elapsed() });
        ctx.send(NodeId(from), Envelope::Server(message));
    }

    /// Whether this server is replicating from `from`. If so, records the time of the contact.
    fn record_master_contact(&mut self, from: u32, ctx: &ServerCtx<'_>) -> bool {
        let is_replicating = self.myself.master == Some(from) && self.data.link != Link::Down;
        if is_replicating {
            self.data.last_contact = ctx.elapsed();
        }
        is_replicating
    }

    /// Replaces this replica's data with its master's snapshot.
    pub(super) fn handle_full_resync(&mut self, from: u32, dump: &Arc<Dump>, ctx: &mut ServerCtx<'_>) {
        if !self.record_master_contact(from, ctx) {
            return;
        }
        if ctx.disk_is_full() {
            // A replica stores the snapshot on disk before it loads it (`repl-diskless-load disabled`).
            ctx.note(|| Text::new("redis-resync-failed").with("master", NodeId(from)));
            return self.data.disconnect(ctx.elapsed());
        }
        let new_items: Items = dump.items.iter().cloned().collect();
        let discarded = self.data.items.iter().flat_map(|(key, values)| {
            let kept = new_items.get(key).map_or(&[][..], Vec::as_slice);
            values.iter().filter(|value| !kept.contains(value))
        });
        let count = discarded.count() as u64;
        *self.discarded += count;
        if count > 0 {
            ctx.notable(|| Text::new("redis-discards").with("master", NodeId(from)).with("count", count));
        }
        self.data.items = new_items;
        self.data.replication_id = dump.id;
        self.data.offset = dump.offset;
        self.data.previous_replication = (0, 0);
        self.data.backlog = Backlog::default();
        self.data.link = Link::Up;
        self.data.has_synced = true;
        self.append_to_aof(Write::RewriteAof(Arc::clone(dump)), ctx);
    }

    /// Applies the changes of a partial resynchronization.
    pub(super) fn handle_partial_resync(
        &mut self,
        from: u32,
        id: u64,
        changes: &[Change],
        ctx: &mut ServerCtx<'_>,
    ) {
        if self.record_master_contact(from, ctx) {
            changes.iter().for_each(|change| self.apply(change, ctx));
            self.data.replication_id = id;
            self.data.link = Link::Up;
            self.data.has_synced = true;
        }
    }

    /// Applies one replicated change, or disconnects if there is a gap before it.
    pub(super) fn handle_replicated_change(
        &mut self,
        from: u32,
        offset: u64,
        change: &Change,
        ctx: &mut ServerCtx<'_>,
    ) {
        if self.data.link != Link::Up || !self.record_master_contact(from, ctx) || offset <= self.data.offset
        {
            return;
        }
        if offset == self.data.offset + 1 {
            self.apply(change, ctx)
        } else {
            self.data.disconnect(ctx.elapsed())
        }
    }

    pub(super) fn handle_master_ping(&mut self, from: u32, ctx: &ServerCtx<'_>) {
        self.record_master_contact(from, ctx);
    }

    /// WAIT: delays the reply until enough replicas have acknowledged the write.
    pub(super) fn wait_for_replicas(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        let deadline = ctx.elapsed() + SECOND;
        self.waiting_writes.push(WaitingWrite { offset: self.data.offset, request, deadline });
        let replicas = self.data.replicas.keys().copied().map(NodeId);
        ctx.send_all(replicas, &Envelope::Server(Redis::ReplconfGetAck));
    }

    pub(super) fn handle_ack(&mut self, from: u32, offset: u64, ctx: &mut ServerCtx<'_>) {
        let Some(progress) = self.data.replicas.get_mut(&from) else {
            // The replica is using a connection that this server has closed or lost in a restart. TCP would reset it.
            return ctx.send(NodeId(from), Envelope::Server(Redis::NoMasterLink));
        };
        *progress = ReplicaProgress { offset: offset.max(progress.offset), acked_at: ctx.elapsed() };
        let acks: Vec<u64> = self.data.replicas.values().map(|replica| replica.offset).collect();
        let is_satisfied = |write: &WaitingWrite| {
            acks.iter().filter(|offset| **offset >= write.offset).count() >= self.plan.config.wait as usize
        };
        for write in self.waiting_writes.extract_if(.., |write| is_satisfied(write)) {
            write.request.reply(Answer::Ok(None), ctx);
        }
    }

    /// Ends the WAITs that have timed out, or all of them. The outcome of those writes is unknown.
    pub(super) fn expire_waits(&mut self, expire_all: bool, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        for write in self.waiting_writes.extract_if(.., |write| expire_all || write.deadline <= now) {
            write.request.reply(Answer::Unknown(Cause::Timeout), ctx);
        }
    }
}
