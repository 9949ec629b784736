//! The follower: stores the leader's entries, reports its position, and optionally answers reads.

use std::cmp::Reverse;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::leader::MAX_BATCH;
use super::message::{AppendPosition, Entry, LeaderPosition, ReplicationMessage};
use super::server::{AfterSync, Server, parse_session_token};
use super::{Confirm, Fencing, PlantedBug, Reads};
use netsplit_parts::client::Request;
use netsplit_parts::host::Envelope;

impl Server {
    /// Handles entries or a heartbeat from a server that claims to be the leader.
    pub(super) fn handle_leader_message(
        &mut self,
        from: NodeId,
        position: AppendPosition,
        entries: &[Entry],
        ctx: &mut Ctx<'_, Self>,
    ) {
        // If two leaders share an epoch, the lower node id wins. This is a fixed tiebreak, not consensus.
        let sender_rank = (position.epoch, Reverse(from.0));
        let leader_rank = (self.epoch, Reverse(self.leader.map_or(u32::MAX, |leader| leader.0)));
        let has_fencing = self.rules.fencing != Fencing::Nothing;
        if sender_rank < leader_rank {
            if has_fencing {
                // Tell the old leader that it has been replaced.
                let ack = ReplicationMessage::Ack { epoch: self.epoch, stored: 0, gap: true, has: 0 };
                ctx.send(from, Envelope::Server(ack));
            }
            return;
        }
        if self.leads() && !has_fencing {
            return;
        }
        if sender_rank > leader_rank {
            self.follow(from, position.epoch, ctx);
        }
        self.append_entries(from, position, entries, ctx);
        if self.matched >= position.total {
            self.record_caught_up(position.sent_at, ctx);
        }
        if self.excess_lag.is_some() {
            self.excess_lag = self.lag_over_limit(ctx.clock());
        }
    }

    fn follow(&mut self, leader: NodeId, epoch: u64, ctx: &mut Ctx<'_, Self>) {
        if self.leads() {
            ctx.notable(|| Text::new("sl-steps-down").with("leader", leader).with("epoch", epoch));
        }
        self.epoch = epoch;
        self.leader = Some(leader);
        self.was_leader = false;
        self.poll = None;
        self.matched = 0;
        self.followers.clear();
        self.pending_writes.clear();
        self.canceled.clear();
    }

    /// Appends entries from the current leader. A heartbeat has no entries.
    fn append_entries(
        &mut self,
        from: NodeId,
        position: AppendPosition,
        entries: &[Entry],
        ctx: &mut Ctx<'_, Self>,
    ) {
        let AppendPosition { after, after_epoch, total, .. } = position;
        self.learn_leader_position(LeaderPosition { epoch: position.epoch, length: total });
        self.last_leader_contact = ctx.elapsed();
        *self.last_heartbeat = ctx.elapsed();
        if !self.rules.is_classic {
            // The leader is not silent, and new entries would outdate the position that this server has reported.
            self.poll.take_if(|poll| !poll.is_manual);
        }
        let log_length = self.log.len() as u64;
        let prefix_matches = after == 0
            || self.rules.broken == PlantedBug::NoLogMatchCheck
            || (after <= log_length
                && self.log.get(after as usize - 1).map_or(0, |entry| entry.epoch) == after_epoch);
        if !prefix_matches {
            // Ask the leader to step back by half a batch, or to the end of this log if that is earlier.
            let stored = log_length.min(after.saturating_sub(MAX_BATCH as u64 / 2));
            let ack = ReplicationMessage::Ack { epoch: self.epoch, stored, gap: true, has: stored };
            return ctx.send(from, Envelope::Server(ack));
        }
        let already_stored =
            entries.iter().enumerate().take_while(|(i, e)| self.log.get(after as usize + i) == Some(e));
        let keep = after + already_stored.count() as u64;
        let new_entries = &entries[(keep - after) as usize..];
        let end = after + entries.len() as u64;
        // Discard old entries beyond the end of the new leader's log. Entries from the current epoch stay,
        // because a delayed message can report a shorter log.
        let has_stale_tail = end == total
            && log_length > end
            && self.log.get(end as usize).is_some_and(|entry| entry.epoch < self.epoch);
        let is_classic = self.rules.is_classic;
        let action = if is_classic {
            AfterSync::Ack { to: from, epoch: self.epoch, stored: end }
        } else {
            AfterSync::FollowerDurable { epoch: self.epoch, index: end }
        };
        if new_entries.is_empty() && !has_stale_tail {
            if !is_classic {
                self.matched = self.matched.max(end);
                self.send_ack(ctx);
            } else if self.is_fully_synced() {
                self.run_after_sync(action, ctx);
            } else {
                self.after_sync(action, ctx);
            }
            return;
        }
        if !self.save(keep, new_entries, action, ctx) {
            // The disk is full. The leader will resend the entries.
            return;
        }
        self.truncate_log(keep, ctx);
        self.log.extend(new_entries);
        if is_classic {
            return self.make_visible(self.log.len() as u64);
        }
        self.matched = self.matched.max(end);
        if self.rules.acks_after(Confirm::Received) {
            self.send_ack(ctx);
        }
    }

    /// Reports this follower's position to the leader.
    pub(super) fn send_ack(&self, ctx: &mut Ctx<'_, Self>) {
        let Some(leader) = self.leader else { return };
        if leader == self.me || self.rules.acks_only_gaps() {
            return;
        }
        let stored = match self.rules.confirm {
            Confirm::Received => self.matched,
            Confirm::Durable => self.durable.min(self.matched),
            Confirm::Applied => self.applied.min(self.matched),
        };
        let ack = ReplicationMessage::Ack { epoch: self.epoch, stored, gap: false, has: self.matched };
        ctx.send(leader, Envelope::Server(ack));
    }

    /// Answers a read from local data. With `reads: position`, first waits until the client's last write is
    /// applied.
    pub(super) fn serve_follower_read(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let (_, index) = parse_session_token(request.session);
        if self.rules.reads == Reads::Position && self.applied < index {
            ctx.note(|| Text::new("sl-read-waits").with("client", request.client).with("number", index));
            let deadline = if request.timeout == 0 { Nanos::MAX } else { ctx.elapsed() + request.timeout };
            return self.waiting_reads.push((request, deadline));
        }
        if self.applied < index {
            *self.stale_read = Some((request.client, request.operation.number));
        }
        self.answer_read(&request, ctx);
    }

    /// Answers the waiting reads whose write has now been applied.
    pub(super) fn serve_waiting_reads(&mut self, ctx: &mut Ctx<'_, Self>) {
        for (request, deadline) in std::mem::take(&mut self.waiting_reads) {
            if parse_session_token(request.session).1 <= self.applied {
                self.serve_follower_read(request, ctx);
            } else {
                self.waiting_reads.push((request, deadline));
            }
        }
    }
}
