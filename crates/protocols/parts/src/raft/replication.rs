//! Log replication with AppendEntries (paper, section 5.3), including pipelining and batching (dissertation,
//! section 10.2).
//!
//! The leader tracks each follower in a [`Progress`], whose fields are described there. A *flush* sends and
//! writes the entries appended since the previous one. A *planted bug* is a deliberate
//! mistake for learners to find.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::config::PlantedBug;
use super::message::{Append, Entry, Payload, Raft};
use super::persistence::Effect;
use super::replica::{LOG_CLEAN, Progress, RaftCtx, Replica, Role, Timer};
use super::scene::Truncation;
use crate::raft::SnapshotProgress;

/// A follower's reply to AppendEntries.
pub(super) enum AppendResult {
    /// Its log matches the leader's up to this index.
    Matched(u64),
    /// Its log does not match at index `previous`. The leader should retry with the entries after `hint`.
    Rejected { hint: u64, previous: u64 },
}

impl Progress {
    /// Creates the progress of a follower whose log is assumed to match up to `assumed_match`.
    pub(super) fn new(assumed_match: u64, heard_at: Nanos) -> Self {
        let next = assumed_match + 1;
        Self { next, next_at_heartbeat: next, window_start: assumed_match, heard_at, ..Self::default() }
    }

    /// Continues replication after `index`, and forgets about entries in flight.
    pub(super) fn resume_after(&mut self, index: u64) {
        self.next = index + 1;
        self.window_start = index;
    }

    /// Runs on each heartbeat. If entries sent before the previous heartbeat are still unacknowledged and the
    /// follower has made no progress since, arranges for them to be sent again.
    fn rewind_if_stalled(&mut self) {
        let SnapshotProgress { acknowledged_bytes: snapshot_bytes, .. } = self.chunk;
        let snapshot_advanced = snapshot_bytes > 0 && self.chunk != self.chunk_at_heartbeat;
        let is_stalled = self.matched == self.matched_at_heartbeat && !snapshot_advanced;
        let has_old_unacked_entries = self.matched + 1 < self.next_at_heartbeat;
        if has_old_unacked_entries && is_stalled {
            self.resume_after(self.matched);
            self.snapshot = 0;
        }
        self.next_at_heartbeat = self.next;
        self.matched_at_heartbeat = self.matched;
        self.chunk_at_heartbeat = self.chunk;
    }
}

impl Replica {
    /// Appends an entry to the leader's log, starts replicating it, and returns its index.
    pub fn propose(&mut self, payload: Payload, ctx: &mut RaftCtx<'_>) -> u64 {
        let index = self.append(payload, ctx);
        self.schedule_flush(ctx);
        index
    }

    /// Flushes now, or after the batching delay if there is one.
    pub(super) fn schedule_flush(&mut self, ctx: &mut RaftCtx<'_>) {
        if self.config.batch_delay == 0 {
            self.flush(ctx);
        } else if !self.flush_scheduled {
            self.flush_scheduled = true;
            ctx.set_timer(self.config.batch_delay, Timer::Flush);
        }
    }

    pub(super) fn append(&mut self, payload: Payload, ctx: &mut RaftCtx<'_>) -> u64 {
        self.mark_log_changed(self.log.last_index());
        self.log.push(Entry { term: self.term, payload });
        let index = self.log.last_index();
        if let Payload::Members(members) = payload {
            self.activate_members(members, index, ctx);
        }
        index
    }

    /// Sends the leader's new entries to its followers while also writing them to its own disk.
    pub(super) fn flush(&mut self, ctx: &mut RaftCtx<'_>) {
        self.flush_scheduled = false;
        if self.role != Role::Leader {
            return;
        }
        let starts_round = std::mem::take(&mut self.needs_read_round);
        if starts_round {
            self.start_heartbeat_round(ctx);
        }
        for peer in self.peers() {
            self.replicate(peer, starts_round, ctx);
        }
        if self.log_dirty_after != LOG_CLEAN {
            let effect = Effect::OwnLog { term: self.term, index: self.log.last_index() };
            self.when_durable(effect, ctx);
        }
        // In a single-node cluster, the leader confirms the round by itself.
        self.process_round_acks(ctx);
    }

    /// Sends the entries that a follower lacks, or a heartbeat if no entries can be sent.
    pub(super) fn replicate_or_heartbeat(&mut self, to: NodeId, ctx: &mut RaftCtx<'_>) {
        let must_send = true;
        self.replicate(to, must_send, ctx);
    }

    /// Sends the entries that a follower lacks, up to the pipelining limit. With `must_send`, it sends at
    /// least a heartbeat.
    fn replicate(&mut self, to: NodeId, mut must_send: bool, ctx: &mut RaftCtx<'_>) {
        let last = self.log.last_index();
        while let Some(progress) = self.progress.get_mut(&to.0) {
            // The window fits `max_in_flight - 1` full messages and the first entry of one more.
            let max_in_flight = if progress.probing { 1 } else { u64::from(self.config.max_inflight) };
            let window = (max_in_flight - 1) * self.config.max_entries as u64 + 1;
            let can_send_entries = progress.next <= last && progress.next <= progress.window_start + window;
            if !can_send_entries && !must_send {
                return;
            }
            // The entries that the follower needs have been compacted, so it needs a snapshot.
            if progress.next <= self.log.base_index() {
                if progress.snapshot < self.log.base_index() {
                    self.send_snapshot(to, ctx);
                    return;
                }
                // A snapshot is already in flight, so continue after it.
                progress.resume_after(progress.snapshot);
                continue;
            }
            let previous = progress.next - 1;
            let until =
                if can_send_entries { last.min(previous + self.config.max_entries as u64) } else { previous };
            progress.next = until + 1;
            self.send_entries(to, previous, until, ctx);
            must_send = false;
        }
    }

    fn send_entries(&self, to: NodeId, previous: u64, until: u64, ctx: &mut RaftCtx<'_>) {
        assert!(previous >= self.log.base_index(), "the entries must not be compacted");
        let message = Append {
            term: self.term,
            previous,
            previous_term: self.log.term_at(previous),
            entries: Arc::from(self.log.slice(previous, until)),
            commit: self.commit,
            round: self.round,
        };
        ctx.send(to, Raft::AppendEntries(message));
    }

    pub(super) fn heartbeat(&mut self, ctx: &mut RaftCtx<'_>) {
        if self.role != Role::Leader {
            return;
        }
        let now = ctx.elapsed();
        let is_active =
            |progress: &Progress| now.saturating_sub(progress.heard_at) <= self.config.election_max;
        let active_peers = self.progress.iter().filter(|(_, progress)| is_active(progress));
        let active = active_peers
            .fold(self.roster.bit(self.me), |set, (peer, _)| set | self.roster.bit(NodeId(*peer)));
        // With the host's failure detector, idle followers get no heartbeats, so their silence means nothing.
        self.in_doubt = !self.uses_detector && !self.members.is_quorum(active);
        if self.in_doubt && self.config.check_quorum {
            let term = self.term;
            ctx.notable(|| Text::new("raft-quorum-lost").with("term", term));
            self.step_down(ctx);
            return;
        }
        if self.log_dirty_after != LOG_CLEAN && !self.flush_scheduled {
            // Retry a write that a full disk refused, because no other event may trigger it.
            self.when_durable(Effect::OwnLog { term: self.term, index: self.log.last_index() }, ctx);
        }
        self.last_heartbeat = now;
        if !self.uses_detector {
            self.start_heartbeat_round(ctx);
        }
        for peer in self.peers() {
            if let Some(progress) = self.progress.get_mut(&peer.0) {
                progress.rewind_if_stalled();
            }
            let is_behind = self.progress.get(&peer.0).is_some_and(|progress| self.is_behind(progress));
            let must_send = is_behind || !self.uses_detector;
            self.replicate(peer, must_send, ctx);
        }
        self.advance_transfer(ctx);
        self.advance_membership_changes(ctx);
        self.heartbeat_timer = Some(ctx.set_timer(self.config.heartbeat, Timer::Heartbeat));
    }

    pub(super) fn handle_append_entries(&mut self, from: NodeId, append: &Append, ctx: &mut RaftCtx<'_>) {
        assert!(append.term == self.term, "a follower must be in its leader's term");
        self.retry_leave_request(ctx);
        let round = append.round;
        let base = self.log.base_index();
        let mut previous = append.previous;
        let mut previous_term = append.previous_term;
        let mut entries = &append.entries[..];
        // Skip the entries that the snapshot covers. They are committed, so they must match.
        let covered = (base.saturating_sub(previous) as usize).min(entries.len());
        if covered > 0 {
            previous_term = entries[covered - 1].term;
            entries = &entries[covered..];
            previous += covered as u64;
        }
        let previous_is_compacted = previous < base;
        let log_matches = previous_is_compacted
            || (previous <= self.log.last_index() && self.log.term_at(previous) == previous_term);
        if !log_matches {
            let index = self.retry_hint(previous);
            let reply = Raft::AppendEntriesResponse {
                term: self.term,
                success: false,
                index,
                round,
                previous: append.previous,
            };
            self.when_durable(Effect::Send(from, reply), ctx);
            return;
        }
        let verified = previous + entries.len() as u64;
        // Skip the entries that the log already has, so that a delayed message cannot truncate it.
        let mut index = previous;
        while let Some(entry) = entries.first()
            && index < self.log.last_index()
            && self.log.term_at(index + 1) == entry.term
        {
            index += 1;
            entries = &entries[1..];
        }
        if self.config.planted_bug == PlantedBug::TruncateAlways && previous >= base {
            index = previous;
            entries = &append.entries[append.entries.len() - (verified - previous) as usize..];
            self.replace_entries(from, index, entries, ctx);
        } else if !entries.is_empty() {
            self.replace_entries(from, index, entries, ctx);
        }
        let commit_limit = if self.config.planted_bug == PlantedBug::UnboundedFollowerCommit {
            self.log.last_index()
        } else {
            verified
        };
        self.commit_to(append.commit.min(commit_limit), ctx);
        let reply = Raft::AppendEntriesResponse {
            term: self.term,
            success: true,
            index: verified,
            round,
            previous: append.previous,
        };
        self.when_durable(Effect::Send(from, reply), ctx);
    }

    /// Returns the index after which the leader should retry when the logs differ at `mismatch`. That is the
    /// end of a log that is too short, or else the last entry before the conflicting term.
    fn retry_hint(&self, mismatch: u64) -> u64 {
        if mismatch > self.log.last_index() {
            return self.log.last_index();
        }
        let conflict_term = self.log.term_at(mismatch);
        let mut index = mismatch.saturating_sub(1);
        while index > self.commit && self.log.term_at(index) == conflict_term {
            index -= 1;
        }
        index
    }

    /// Replaces everything after index `keep` with the leader's entries.
    fn replace_entries(&mut self, from: NodeId, keep: u64, entries: &[Entry], ctx: &mut RaftCtx<'_>) {
        assert!(keep <= self.log.last_index(), "the log must not have a gap");
        assert!(keep >= self.log.base_index(), "the entries must not be compacted");
        let discarded = self.log.last_index() - keep;
        if discarded > 0 {
            self.truncated += discarded;
            let last = self.log.last_index();
            let first = self.log.get(keep + 1).copied();
            *self.last_truncation = Some(Truncation { keep, last, at: ctx.elapsed(), first });
            ctx.note(|| Text::new("raft-truncates").with("count", discarded).with("leader", from));
        }
        self.mark_log_changed(keep);
        self.log.replace(keep, entries);
        let has_configuration = entries.iter().any(|entry| matches!(entry.payload, Payload::Members(_)));
        if has_configuration || self.members_index > keep {
            self.reload_members();
        }
    }

    pub(super) fn handle_append_reply(
        &mut self,
        from: NodeId,
        result: AppendResult,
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
        match result {
            AppendResult::Matched(index) => {
                if index > progress.matched {
                    progress.matched = index;
                    // Remember the round, to tell later rejections from earlier ones.
                    progress.matched_in_round = self.round;
                }
                progress.next = progress.next.max(progress.matched + 1);
                // Probing ends once the follower confirms the position that was probed.
                if index >= progress.window_start {
                    progress.probing = false;
                }
                progress.window_start = progress.window_start.max(progress.matched);
                if progress.matched >= progress.snapshot {
                    progress.snapshot = 0;
                }
                self.advance_commit(ctx);
            }
            AppendResult::Rejected { hint, previous }
                if previous <= progress.matched && round > progress.matched_in_round =>
            {
                // The follower acknowledged this entry before the rejected message was sent, so it has lost
                // part of its log. Probe it from scratch.
                let assumed_match = hint.min(previous.saturating_sub(1));
                *progress = Progress { round, probing: true, ..Progress::new(assumed_match, now) };
                ctx.notable(|| Text::new("raft-lost").with("server", from));
            }
            AppendResult::Rejected { hint, previous } => {
                // Rejections of messages sent before the leader last backed up carry no new information.
                let is_stale = if progress.probing {
                    previous != progress.window_start
                } else {
                    previous <= progress.matched
                };
                let matched = progress.matched;
                let is_fresh = !is_stale && progress.snapshot == 0;
                let gap_already_resent = progress.matched_at_resend == matched;
                if is_fresh && (matched == 0 || progress.probing) {
                    // The point at which the logs match is still unknown, so probe further back.
                    progress.resume_after(hint.max(matched).min(previous.saturating_sub(1)));
                    progress.probing = true;
                } else if is_fresh && !gap_already_resent && matched >= self.log.base_index() {
                    // The log matches up to `matched`, so a message was lost or reordered. Resend the gap
                    // once.
                    progress.matched_at_resend = matched;
                    let until = self.log.last_index().min(matched + self.config.max_entries as u64);
                    self.send_entries(from, matched, until, ctx);
                }
            }
        }
        self.process_round_acks(ctx);
        if !self.timeout_now_sent {
            self.advance_transfer(ctx);
        }
        self.advance_membership_changes(ctx);
        let must_send = false;
        self.replicate(from, must_send, ctx);
    }
}
