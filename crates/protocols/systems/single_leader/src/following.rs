//! The follower: stores the leader's entries, reports its position, and optionally answers reads.

use std::cmp::Reverse;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::leading::BATCH;
use super::message::{Copy, Entry, Place};
use super::server::{Server, Sync, remembered};
use super::{Confirm, Fencing, Mistake, Reads};
use netsplit_parts::client::Request;
use netsplit_parts::host::Envelope;

impl Server {
    /// Handles entries or a heartbeat from a server that claims to be the leader.
    pub(super) fn led_by(&mut self, from: NodeId, place: Place, entries: &[Entry], ctx: &mut Ctx<'_, Self>) {
        // If two leaders share an epoch, the lower node id wins. This is a fixed tiebreak, not consensus.
        let theirs = (place.epoch, Reverse(from.0));
        let mine = (self.epoch, Reverse(self.leader.map_or(u32::MAX, |leader| leader.0)));
        let fenced = self.rules.fencing != Fencing::Nothing;
        if theirs < mine {
            if fenced {
                // Tell the old leader that it has been replaced.
                let ack = Copy::Ack { epoch: self.epoch, stored: 0, gap: true, has: 0 };
                ctx.send(from, Envelope::Server(ack));
            }
            return;
        }
        if self.leads() && !fenced {
            return;
        }
        if theirs > mine {
            self.follow(from, place.epoch, ctx);
        }
        self.replicated(from, place, entries, ctx);
    }

    fn follow(&mut self, leader: NodeId, epoch: u64, ctx: &mut Ctx<'_, Self>) {
        if self.leads() {
            ctx.notable(|| Text::new("sl-steps-down").with("leader", leader).with("epoch", epoch));
        }
        self.epoch = epoch;
        self.leader = Some(leader);
        (self.led, self.poll, self.matched) = (false, None, 0);
        self.followers.clear();
        self.waiting.clear();
        self.canceled.clear();
    }

    /// Appends entries from the current leader. A heartbeat has no entries.
    fn replicated(&mut self, from: NodeId, place: Place, entries: &[Entry], ctx: &mut Ctx<'_, Self>) {
        let Place { after, after_epoch, total, .. } = place;
        self.heard = ctx.elapsed();
        if !self.rules.classic {
            // The leader is not silent, and new entries would outdate the position that this server has reported.
            self.poll.take_if(|poll| !poll.by_hand);
        }
        let have = self.log.len() as u64;
        let agrees = after == 0
            || self.rules.broken == Mistake::NoCheck
            || (after <= have
                && self.log.get(after as usize - 1).map_or(0, |entry| entry.epoch) == after_epoch);
        if !agrees {
            let stored = have.min(after.saturating_sub(BATCH as u64 / 2));
            let ack = Copy::Ack { epoch: self.epoch, stored, gap: true, has: stored };
            return ctx.send(from, Envelope::Server(ack));
        }
        let same =
            entries.iter().enumerate().take_while(|(i, e)| self.log.get(after as usize + i) == Some(e));
        let keep = after + same.count() as u64;
        let new = &entries[(keep - after) as usize..];
        let end = after + entries.len() as u64;
        // Discard old entries beyond the end of the new leader's log. Entries from the current epoch stay,
        // because a delayed message can report a shorter log.
        let beyond = end == total
            && have > end
            && self.log.get(end as usize).is_some_and(|entry| entry.epoch < self.epoch);
        let classic = self.rules.classic;
        let then = if classic { Sync::Ack(from, self.epoch, end) } else { Sync::Kept(self.epoch, end) };
        if new.is_empty() && !beyond {
            return match classic {
                true if self.settled() => self.run(then, ctx),
                true => self.after_sync(then, ctx),
                false => {
                    self.matched = self.matched.max(end);
                    self.confirm(ctx);
                }
            };
        }
        if !self.save(keep, new, then, ctx) {
            // The disk is full. The leader will resend the entries.
            return;
        }
        self.cut(keep, ctx);
        self.log.extend(new);
        if classic {
            return self.show(self.log.len() as u64);
        }
        self.matched = self.matched.max(end);
        if self.rules.tells(Confirm::Received) {
            self.confirm(ctx);
        }
    }

    /// Reports this follower's position to the leader.
    pub(super) fn confirm(&self, ctx: &mut Ctx<'_, Self>) {
        let Some(leader) = self.leader.filter(|leader| *leader != self.me && !self.rules.silent()) else {
            return;
        };
        let stored = match self.rules.confirm {
            Confirm::Received => self.matched,
            Confirm::Durable => self.durable.min(self.matched),
            Confirm::Applied => self.applied.min(self.matched),
        };
        let ack = Copy::Ack { epoch: self.epoch, stored, gap: false, has: self.matched };
        ctx.send(leader, Envelope::Server(ack));
    }

    /// Answers a read from local data. With `reads: position`, first waits until the client's last write is
    /// applied.
    pub(super) fn read(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let (_, index) = remembered(request.session);
        if self.rules.reads == Reads::Position && self.applied < index {
            ctx.note(|| Text::new("sl-read-waits").with("client", request.client).with("number", index));
            let until = if request.patience == 0 { Nanos::MAX } else { ctx.elapsed() + request.patience };
            return self.readers.push((request, until));
        }
        let unapplied = (self.applied < index).then_some((request.client, request.operation.number));
        self.stale_read.0 = unapplied.or(self.stale_read.0);
        self.answer_read(&request, ctx);
    }

    /// Answers the waiting reads whose write has now been applied.
    pub(super) fn answer_readers(&mut self, ctx: &mut Ctx<'_, Self>) {
        for (request, until) in std::mem::take(&mut self.readers) {
            if remembered(request.session).1 <= self.applied {
                self.read(request, ctx);
            } else {
                self.readers.push((request, until));
            }
        }
    }
}
