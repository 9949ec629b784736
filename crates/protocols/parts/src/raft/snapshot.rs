//! Log compaction and InstallSnapshot (paper, section 7 and figure 13; dissertation, chapter 5).
//!
//! A leader sends a snapshot one chunk at a time. If it takes a newer snapshot in the meantime, it starts
//! over with that one.
//!
//! The *host* is the node that embeds the replica. It owns the state machine that a snapshot copies. The
//! log's *base* is its last discarded entry. A `round` numbers the leader's heartbeats, and replies echo it
//! so that the leader can confirm reads.

use std::any::Any;
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use super::message::{Raft, Snapshot};
use super::persistence::Effect;
use super::replica::{LOG_CLEAN, RaftCtx, Replica, Role};
use crate::raft::SnapshotProgress;

/// A snapshot that a follower has only partly received.
#[derive(Clone, Copy, Debug)]
pub(super) struct PartialSnapshot {
    index: u64,
    term: u64,
    /// The number of contiguous bytes received from the start.
    received_bytes: u32,
}

impl Replica {
    /// Returns whether the host, which has applied the log up to index `applied`, should call
    /// [`Self::compact`].
    pub fn wants_snapshot(&self, applied: u64) -> bool {
        let snapshot_index = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
        let interval = self.config.snapshot_interval;
        // An interval of 0 disables snapshots. The last condition ensures that an entry would be discarded.
        interval > 0
            && applied >= snapshot_index + interval
            && applied > self.log.base_index() + self.config.catch_up_entries
    }

    /// Stores the host's `state` as a snapshot at `index`, and discards the entries that are no longer
    /// needed. `digest` and `bytes` are the state's hash and simulated size.
    pub fn compact(
        &mut self,
        index: u64,
        digest: u64,
        bytes: u32,
        state: Arc<dyn Any + Send + Sync>,
        ctx: &mut RaftCtx<'_>,
    ) {
        if index > self.commit || index <= self.log.base_index() {
            return;
        }
        let term = self.log.term_at(index);
        let members = self.members_at(index);
        // Some entries stay in the log, so that a slightly lagging follower needs no snapshot.
        let new_base = index.saturating_sub(self.config.catch_up_entries).max(self.log.base_index());
        let new_base_term = self.log.term_at(new_base);
        self.snapshot = Some(Arc::new(Snapshot { index, term, members, digest, bytes, state }));
        self.log.compact(new_base, new_base_term);
        self.unwritten_snapshot = Some((new_base, new_base_term));
        self.persist(ctx);
        ctx.note(|| Text::new("raft-snapshot").with("index", index));
    }

    /// Sends a follower the first chunk of the latest snapshot that it has not acknowledged.
    pub(super) fn send_snapshot(&mut self, to: NodeId, ctx: &mut RaftCtx<'_>) {
        let (Some(snapshot), Some(progress)) = (&self.snapshot, self.progress.get_mut(&to.0)) else { return };
        // Mark the snapshot as in flight. Ordinary replication continues with the entries after it.
        progress.snapshot = snapshot.index;
        progress.resume_after(snapshot.index);
        let SnapshotProgress { index: transfer_index, acknowledged_bytes: acked_bytes } = progress.chunk;
        let offset = if transfer_index == snapshot.index { acked_bytes } else { 0 };
        progress.chunk = SnapshotProgress { index: snapshot.index, acknowledged_bytes: offset };
        let length = snapshot.bytes.saturating_sub(offset).min(self.config.chunk_bytes);
        let term = self.term;
        let round = self.round;
        ctx.send(to, Raft::InstallSnapshot { term, snapshot: snapshot.clone(), offset, length, round });
    }

    /// Sends the next chunk to a follower that has `offset` bytes of a snapshot. The offset decreases if the
    /// follower has restarted.
    pub(super) fn handle_chunk_ack(
        &mut self,
        from: NodeId,
        index: u64,
        offset: u32,
        round: u64,
        ctx: &mut RaftCtx<'_>,
    ) {
        let now = ctx.elapsed();
        if self.role != Role::Leader {
            return;
        }
        let Some(progress) = self.progress.get_mut(&from.0) else { return };
        progress.heard_at = now;
        progress.round = progress.round.max(round);
        let is_in_flight = progress.snapshot == index;
        let is_duplicate_ack = progress.chunk == SnapshotProgress { index, acknowledged_bytes: offset };
        if is_in_flight && !is_duplicate_ack {
            progress.chunk = SnapshotProgress { index, acknowledged_bytes: offset };
            self.send_snapshot(from, ctx);
        }
        self.process_round_acks(ctx);
    }

    /// Receives one chunk on a follower, and installs the snapshot once all chunks have arrived. Every
    /// message carries the whole `snapshot`; `offset` and `length` only simulate the transfer.
    pub(super) fn handle_install_snapshot(
        &mut self,
        from: NodeId,
        snapshot: Arc<Snapshot>,
        offset: u32,
        length: u32,
        round: u64,
        ctx: &mut RaftCtx<'_>,
    ) {
        assert!(self.role == Role::Follower, "only a follower installs a snapshot");
        let index = snapshot.index;
        let term = snapshot.term;
        // A snapshot of entries that are already committed here adds nothing, so it is only acknowledged.
        if index > self.commit {
            // Progress on a different snapshot does not count.
            let partial =
                self.incoming_snapshot.filter(|partial| (partial.index, partial.term) == (index, term));
            let mut received_bytes = partial.map_or(0, |partial| partial.received_bytes);
            // A chunk that would leave a gap is ignored.
            if offset <= received_bytes {
                received_bytes = received_bytes.max(offset.saturating_add(length));
            }
            if received_bytes < snapshot.bytes {
                self.incoming_snapshot = Some(PartialSnapshot { index, term, received_bytes });
                let reply =
                    Raft::InstallSnapshotResponse { term: self.term, index, offset: received_bytes, round };
                self.when_durable(Effect::Send(from, reply), ctx);
                return;
            }
            self.incoming_snapshot = None;
            // Entries after the snapshot survive only if the log matches the snapshot's last entry.
            let keeps_suffix = self.log.last_index() > index && self.log.term_at(index) == term;
            self.log.compact(index, term);
            if !keeps_suffix {
                // The discarded entries no longer count as durable.
                self.mark_log_changed(index);
                // That call also asks for a log write. None is needed, because writing the snapshot discards
                // the same entries on disk.
                self.log_dirty_after = LOG_CLEAN;
            }
            self.snapshot = Some(snapshot.clone());
            self.snapshot_to_load = Some(snapshot);
            self.unwritten_snapshot = Some((index, term));
            self.reload_members();
            self.snapshots_installed += 1; // Counts snapshots for metrics.
            ctx.note(|| Text::new("raft-installs").with("index", index).with("leader", from));
            self.commit_to(index, ctx);
        }
        let reply =
            Raft::AppendEntriesResponse { term: self.term, success: true, index, round, previous: index };
        self.when_durable(Effect::Send(from, reply), ctx);
    }
}
