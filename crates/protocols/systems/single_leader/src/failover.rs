//! Failover: automatic after the leader times out, or manual by an operator.

use std::cmp::Reverse;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::Successor;
use super::message::{Copy, Standing};
use super::server::{Follower, Server, Sync};
use netsplit_parts::host::Envelope;

/// A poll in which a server collects the other servers' log positions.
#[derive(Clone, Debug)]
pub struct Poll {
    /// When the poll began (elapsed ns).
    since: Nanos,
    pub(super) by_hand: bool,
    /// The second round, in which the server has claimed its new epoch.
    claimed: bool,
    /// The number of answers that ends the poll early.
    expected: usize,
    answers: Map<u32, Standing>,
}

impl Server {
    /// Becomes the leader in a new epoch.
    pub(super) fn promote(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.epoch = self.next_epoch();
        self.take_over(ctx);
    }

    fn next_epoch(&self) -> u64 {
        if self.rules.classic && !self.rules.claims_epoch {
            return self.epoch + 1;
        }
        // Each server uses its own set of epoch numbers, so two leaders never share an epoch.
        let (all, own) = (self.peers.len() as u64 + 1, u64::from(self.me.0));
        self.epoch + 1 + (own + all - self.epoch % all) % all
    }

    fn take_over(&mut self, ctx: &mut Ctx<'_, Self>) {
        let epoch = self.epoch;
        ctx.notable(|| Text::new("sl-takes-over").with("epoch", epoch));
        self.lead(ctx);
    }

    /// Starts leading in the current epoch.
    pub(super) fn lead(&mut self, ctx: &mut Ctx<'_, Self>) {
        let classic = self.rules.classic;
        self.leader = Some(self.me);
        (self.led, self.waits, self.poll) = (true, true, None);
        self.durable = self.log.len() as u64;
        let next = self.durable + 1;
        let follower = Follower { next, sent: if classic { next } else { 0 }, ..Follower::default() };
        self.followers = self.peers.iter().map(|peer| (peer.0, follower)).collect();
        let (epoch, keep) = (self.epoch, self.durable);
        self.save(keep, &[], Sync::Own(epoch, keep), ctx);
        self.beat(ctx);
        if !classic {
            (self.inherited, self.open) = (keep, keep);
            self.apply(ctx);
        }
    }

    /// Steps down after seeing a higher epoch whose leader is still unknown.
    pub(super) fn give_way(&mut self, epoch: u64, ctx: &mut Ctx<'_, Self>) {
        if self.leads() {
            ctx.notable(|| Text::new("sl-gives-way").with("epoch", epoch));
        }
        self.epoch = epoch;
        self.stop_leading(ctx);
    }

    fn stop_leading(&mut self, ctx: &Ctx<'_, Self>) {
        (self.leader, self.led, self.matched) = (None, false, 0);
        self.heard = ctx.elapsed();
        self.followers.clear();
        self.waiting.clear();
        self.canceled.clear();
    }

    /// Steps down for a manual switchover, and discards the entries that were never sent to a follower.
    fn make_way(&mut self, ctx: &mut Ctx<'_, Self>) {
        ctx.notable(|| Text::new("sl-makes-way"));
        if !self.rules.own_disk {
            self.send_remaining(ctx);
        }
        let keep = self.durable;
        self.stop_leading(ctx);
        self.cut(keep, ctx);
        self.save(keep, &[], Sync::Kept(self.epoch, keep), ctx);
    }

    /// Handles an operator's `promote` or `demote` action. Returns whether it applied.
    pub(super) fn by_hand(&mut self, action: &str, ctx: &mut Ctx<'_, Self>) -> bool {
        match (action, self.leads(), self.rules.successor) {
            ("demote", true, _) => self.make_way(ctx),
            ("promote", false, Successor::Any) => self.promote(ctx),
            ("promote", false, Successor::MostAdvanced) => self.ask(true, ctx),
            _ => return false,
        }
        true
    }

    pub(super) fn standing(&self) -> Standing {
        let last = self.log.iter().next_back().map_or(0, |entry| entry.epoch);
        Standing { epoch: self.epoch, last, length: self.log.len() as u64, leads: self.leads() }
    }

    /// Polls all other servers for their log positions.
    pub(super) fn ask(&mut self, by_hand: bool, ctx: &mut Ctx<'_, Self>) {
        self.start_poll(by_hand, false, self.peers.len(), ctx);
    }

    fn start_poll(&mut self, by_hand: bool, claimed: bool, expected: usize, ctx: &mut Ctx<'_, Self>) {
        self.poll = Some(Poll { since: ctx.elapsed(), by_hand, claimed, expected, answers: Map::new() });
        let ask = Envelope::Server(Copy::Ask(self.standing(), by_hand));
        ctx.send_all(self.peers.iter().copied(), &ask);
        if expected == 0 {
            self.decide(ctx);
        }
    }

    pub(super) fn asked(&mut self, from: NodeId, theirs: Standing, by_hand: bool, ctx: &mut Ctx<'_, Self>) {
        if self.rules.claims_epoch && theirs.epoch > self.epoch {
            // From now on this server acknowledges nothing to the old primary, even after a restart.
            self.give_way(theirs.epoch, ctx);
            self.poll = None;
            self.save(self.log.len() as u64, &[], Sync::Tell(from), ctx);
            return;
        }
        if by_hand && self.leads() {
            self.make_way(ctx);
        }
        ctx.send(from, Envelope::Server(Copy::Tell(self.standing())));
        // The request contains the sender's position, so it also counts as an answer to this server's own
        // poll.
        self.told(from, theirs, ctx);
    }

    pub(super) fn told(&mut self, from: NodeId, theirs: Standing, ctx: &mut Ctx<'_, Self>) {
        let Some(poll) = &mut self.poll else { return };
        if poll.claimed && theirs.epoch != self.epoch {
            return;
        }
        poll.answers.insert(from.0, theirs);
        if poll.answers.len() == poll.expected {
            self.decide(ctx);
        }
    }

    /// Whether this many servers may choose a leader: they are most of the followers, and one of them has every confirmed write.
    pub(super) fn is_quorum(&self, servers: usize) -> bool {
        let needed = self.needed();
        2 * servers > self.peers.len() && (needed == 0 || servers + needed > self.peers.len())
    }

    /// Ends a poll. An operator's promotion goes ahead whatever the answers are, as `pg_promote` does.
    fn decide(&mut self, ctx: &mut Ctx<'_, Self>) {
        let Some(Poll { by_hand, claimed, answers, .. }) = self.poll.take() else { return };
        self.heard = ctx.elapsed();
        if !by_hand && !self.wins(&answers, ctx) {
            return;
        }
        if claimed {
            return self.take_over(ctx);
        }
        self.epoch = answers.values().map(|other| other.epoch).fold(self.epoch, u64::max);
        if self.rules.claims_epoch {
            (self.epoch, self.leader) = (self.next_epoch(), None);
            self.start_poll(false, true, answers.len(), ctx);
        } else {
            self.promote(ctx);
        }
    }

    /// Whether no other server leads, a quorum has answered, and no answer shows a more advanced log.
    fn wins(&self, answers: &Map<u32, Standing>, ctx: &mut Ctx<'_, Self>) -> bool {
        if answers.values().any(|other| other.leads && other.epoch >= self.epoch) {
            return false;
        }
        let (here, all) = (answers.len() + 1, self.peers.len() + 1);
        if !self.is_quorum(here) {
            ctx.note(|| Text::new("sl-too-few").with("here", here as u64).with("all", all as u64));
            return false;
        }
        let rank = |node: u32, standing: &Standing| (standing.last, standing.length, Reverse(node));
        let best = answers.iter().map(|(node, other)| rank(*node, other)).max();
        let ahead = best.filter(|best| *best > rank(self.me.0, &self.standing()));
        if let Some((.., Reverse(node))) = ahead {
            ctx.note(|| Text::new("sl-stands-back").with("node", NodeId(node)));
        }
        ahead.is_none()
    }

    /// How long this server waits before it takes over without a poll: one failover timeout for each place in
    /// line.
    fn turn(&self) -> Nanos {
        let line: Vec<NodeId> = {
            let mut all = self.peers.clone();
            all.push(self.me);
            small::sort(&mut all);
            all.into_iter().filter(|node| Some(*node) != self.leader).collect()
        };
        let place = line.iter().position(|node| *node == self.me).unwrap_or(0) as u64;
        self.rules.patience.saturating_mul(place + 1)
    }

    /// The periodic check: drops expired reads, ends an overdue poll, and starts a failover if the leader is
    /// silent.
    pub(super) fn look_after(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        self.readers.retain(|(_, until)| *until > now);
        let silent = now.saturating_sub(self.heard);
        // With `successor: any`, the next follower in line takes over without a poll.
        let any = self.rules.successor == Successor::Any && !self.led;
        match &self.poll {
            _ if self.leads() => {}
            Some(poll) if now - poll.since >= self.rules.heartbeat => self.decide(ctx),
            Some(_) => {}
            None if any && self.rules.by_itself && silent >= self.turn() => self.promote(ctx),
            None if !any && (self.rules.by_itself || self.led) && silent >= self.rules.patience => {
                self.ask(false, ctx);
            }
            None => {}
        }
    }
}
