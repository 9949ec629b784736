//! The cluster bus. Nodes ping each other and gossip to detect failures (PFAIL, then FAIL) and to spread slot
//! ownership. If two masters claim a slot, the higher config epoch wins.

use std::sync::Arc;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Header, Redis, Rumour};
use super::server::{Peer, Server, ServerCtx, State, Then};
use super::slots::Span;
use netsplit_parts::host::Envelope;

const PICK: Purpose = Purpose::named("redis.pick");
const GOSSIP: Purpose = Purpose::named("redis.gossip");

impl Server {
    /// Sends a message on the cluster bus. It is dropped if the connection is unavailable for half the node
    /// timeout.
    pub(super) fn tell(&self, to: u32, message: Redis, ctx: &mut ServerCtx<'_>) {
        let patience = (self.plan.config.timeout / 2).max(1);
        ctx.send_within(NodeId(to), Envelope::Server(message), patience);
    }

    /// Builds a gossip section: three random nodes, or a tenth of the cluster if that is more, plus all PFAIL
    /// nodes.
    fn rumours(&mut self, to: u32, ctx: &ServerCtx<'_>) -> Arc<[Rumour]> {
        let now = ctx.elapsed();
        let all: Vec<u32> = self.peers.keys().copied().chain([self.me]).collect();
        let wanted = (all.len() / 10).max(3).min(all.len().saturating_sub(2));
        self.pings += 1;
        let mut told: Vec<u32> = Vec::new();
        for turn in 0..3 * wanted as u64 {
            let word = ctx.draw(GOSSIP, self.pings << 8 | turn);
            let node = all[draw::below(word, all.len() as u32) as usize];
            let suspected = self.peers.get(&node).is_none_or(|peer| peer.state == State::Suspected);
            if told.len() < wanted && node != to && !suspected && !told.contains(&node) {
                told.push(node);
            }
        }
        let suspected = self.peers.iter().filter(|(_, peer)| peer.state == State::Suspected);
        told.extend(suspected.map(|(node, _)| *node));
        let rumour = |node: u32| {
            let peer = self.peers.get(&node)?;
            Some(Rumour { node, state: peer.state, ago: now.saturating_sub(peer.ponged) })
        };
        told.into_iter().filter_map(rumour).collect()
    }

    fn ping(&mut self, to: u32, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let message = Redis::Ping(self.header(), self.rumours(to, ctx));
        if let Some(peer) = self.peers.get_mut(&to) {
            peer.tried = now;
            peer.pinged.get_or_insert(now);
        }
        self.tell(to, message, ctx);
    }

    fn pong(&mut self, to: u32, answers: bool, ctx: &mut ServerCtx<'_>) {
        let message = Redis::Pong(self.header(), self.rumours(to, ctx), answers);
        self.tell(to, message, ctx);
    }

    /// Broadcasts this node's configuration in a PONG.
    pub(super) fn publish(&mut self, ctx: &mut ServerCtx<'_>) {
        for peer in self.peers.keys().copied().collect::<Vec<_>>() {
            self.pong(peer, false, ctx);
        }
    }

    /// Sends this replica's replication offset to the other replicas of its master.
    pub(super) fn tell_siblings(&mut self, ctx: &mut ServerCtx<'_>) {
        let siblings = self.peers.iter().filter(|(_, peer)| peer.master == self.own.master);
        for sibling in siblings.map(|(node, _)| *node).collect::<Vec<_>>() {
            self.pong(sibling, false, ctx);
        }
    }

    /// Sends the pings that are due and flags unresponsive nodes as PFAIL. Returns true if it flagged one.
    pub(super) fn look_around(&mut self, ctx: &mut ServerCtx<'_>) -> bool {
        let (now, timeout) = (ctx.elapsed(), self.plan.config.timeout);
        if self.turns.is_multiple_of(10) {
            self.ping_one_of_five(ctx);
        }
        let mut changed = false;
        for node in self.peers.keys().copied().collect::<Vec<_>>() {
            let Some(peer) = self.peers.get_mut(&node) else { continue };
            let Some(pinged) = peer.pinged else {
                if now.saturating_sub(peer.ponged) > timeout / 2 {
                    self.ping(node, ctx);
                }
                continue;
            };
            let (waits, silent) = (now.saturating_sub(pinged), now.saturating_sub(peer.heard));
            let tried = now.saturating_sub(peer.tried);
            if waits.min(silent) > timeout && peer.state == State::Fine {
                peer.state = State::Suspected;
                changed = true;
                ctx.note(|| Text::new("redis-suspects").with("peer", NodeId(node)));
                if self.leads() && self.size().0 == 1 {
                    self.fail_if_agreed(node, ctx);
                }
            }
            // A PING on a broken connection is lost, so send another, as Redis does when it reconnects.
            if waits > timeout / 2 && tried >= SECOND {
                self.ping(node, ctx);
            }
        }
        changed
    }

    /// Samples five random nodes and pings the one with the oldest PONG.
    fn ping_one_of_five(&mut self, ctx: &mut ServerCtx<'_>) {
        let all: Vec<u32> = self.peers.keys().copied().chain([self.me]).collect();
        let mut oldest: Option<(Nanos, u32)> = None;
        for turn in 0..5 {
            let word = ctx.draw(PICK, self.turns << 3 | turn);
            let node = all[draw::below(word, all.len() as u32) as usize];
            let Some(peer) = self.peers.get(&node).filter(|peer| peer.pinged.is_none()) else { continue };
            if oldest.is_none_or(|(ponged, _)| peer.ponged < ponged) {
                oldest = Some((peer.ponged, node));
            }
        }
        if let Some((_, node)) = oldest {
            self.ping(node, ctx);
        }
    }

    /// Handles a message from the cluster bus.
    pub(super) fn hear(&mut self, from: u32, message: Redis, ctx: &mut ServerCtx<'_>) {
        let header = match &message {
            Redis::Ping(header, _)
            | Redis::Pong(header, ..)
            | Redis::Meet(header, _)
            | Redis::Fail(header, _)
            | Redis::AuthRequest(header)
            | Redis::AuthAck(header)
            | Redis::Update(header, ..) => Arc::clone(header),
            _ => return,
        };
        let now = ctx.elapsed();
        if matches!(message, Redis::Meet(..)) && !self.peers.contains_key(&from) {
            self.peers.insert(from, Peer::new(header.master, header.shard, header.config_epoch, now));
        }
        let Some(peer) = self.peers.get_mut(&from) else {
            // Answer a PING even from an unknown node.
            if matches!(message, Redis::Ping(..)) {
                self.pong(from, true, ctx);
            }
            return;
        };
        (peer.heard, peer.offset) = (now, header.offset);
        peer.config_epoch = peer.config_epoch.max(header.config_epoch);
        self.epoch = self.epoch.max(header.epoch);
        match message {
            Redis::Ping(_, rumours) | Redis::Meet(_, rumours) => {
                self.pong(from, true, ctx);
                self.learn_of(from, &header, ctx);
                self.hear_rumours(from, &rumours, ctx);
            }
            Redis::Pong(_, rumours, answers) => {
                if answers {
                    self.answered(from, ctx);
                }
                self.learn_of(from, &header, ctx);
                self.hear_rumours(from, &rumours, ctx);
            }
            Redis::Fail(_, node) => {
                if let Some(peer) = self.peers.get_mut(&node).filter(|peer| peer.state != State::Failed) {
                    (peer.state, peer.since) = (State::Failed, now);
                    self.judge(ctx);
                }
            }
            Redis::AuthRequest(_) => self.vote_on(from, &header, ctx),
            Redis::AuthAck(_) => self.voted(from, &header, ctx),
            Redis::Update(_, node, epoch, slots) => {
                let Some(peer) = self.peers.get_mut(&node).filter(|peer| peer.config_epoch < epoch) else {
                    return;
                };
                (peer.master, peer.config_epoch) = (None, epoch);
                self.claim(node, epoch, &slots, ctx);
            }
            _ => {}
        }
    }

    fn answered(&mut self, from: u32, ctx: &mut ServerCtx<'_>) {
        let (now, slots) = (ctx.elapsed(), self.slots.count(from));
        let undo = 2 * self.plan.config.timeout;
        let Some(peer) = self.peers.get_mut(&from) else { return };
        (peer.ponged, peer.pinged) = (now, None);
        let back = match peer.state {
            State::Fine => return,
            State::Suspected => true,
            // A master that still owns slots stays FAIL for two node timeouts, to give its replicas time to
            // take over.
            State::Failed => peer.master.is_some() || slots == 0 || now.saturating_sub(peer.since) > undo,
        };
        if back {
            peer.state = State::Fine;
            self.judge(ctx);
        }
    }

    fn hear_rumours(&mut self, from: u32, rumours: &[Rumour], ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let (counts, me) = (self.is_master(from), self.me);
        for rumour in rumours.iter().filter(|rumour| rumour.node != me) {
            let valid = now.saturating_sub(2 * self.plan.config.timeout);
            let Some(peer) = self.peers.get_mut(&rumour.node) else {
                self.peers.insert(rumour.node, Peer::new(None, rumour.node, 0, now));
                continue;
            };
            peer.reports.retain(|_, since| *since >= valid);
            if rumour.state == State::Fine {
                if counts {
                    peer.reports.remove(&from);
                }
                if peer.pinged.is_none() && peer.reports.is_empty() {
                    peer.ponged = peer.ponged.max(now.saturating_sub(rumour.ago));
                }
            } else if counts {
                peer.reports.insert(from, now);
                self.fail_if_agreed(rumour.node, ctx);
            }
        }
    }

    /// Promotes a node from PFAIL to FAIL if a majority of the masters cannot reach it, and broadcasts that.
    fn fail_if_agreed(&mut self, node: u32, ctx: &mut ServerCtx<'_>) {
        let (now, quorum, own) = (ctx.elapsed(), self.quorum(), usize::from(self.leads()));
        let Some(peer) = self.peers.get_mut(&node) else { return };
        if peer.state != State::Suspected || peer.reports.len() + own < quorum {
            return;
        }
        (peer.state, peer.since) = (State::Failed, now);
        ctx.notable(|| Text::new("redis-fails").with("peer", NodeId(node)));
        let fail = Redis::Fail(self.header(), node);
        for peer in self.peers.keys() {
            self.tell(*peer, fail.clone(), ctx);
        }
        self.judge(ctx);
    }

    /// Updates the sender's role and slots from a message header, and resolves config epoch collisions.
    fn learn_of(&mut self, from: u32, header: &Header, ctx: &mut ServerCtx<'_>) {
        match header.master {
            None => self.about_mut(from).into_iter().for_each(|peer| peer.master = None),
            Some(master) => self.follows(from, master, header),
        }
        let leader = self.about(from).map_or(from, |peer| peer.master.unwrap_or(from));
        if self.slots.of(leader) != *header.slots {
            if leader == from {
                self.claim(from, header.config_epoch, &header.slots, ctx);
            }
            self.correct(from, header, ctx);
        }
        let same = header.master.is_none() && self.leads() && header.config_epoch == self.own.config_epoch;
        if same && from > self.me {
            self.epoch += 1;
            self.own.config_epoch = self.epoch;
            let epoch = self.epoch;
            ctx.note(|| Text::new("redis-collides").with("peer", NodeId(from)).with("epoch", epoch));
            self.save(Then::Publish, ctx);
        }
    }

    /// Records that `from` is a replica of `master`.
    fn follows(&mut self, from: u32, master: u32, header: &Header) {
        let shard = |server: &Self, node: u32| server.about(node).map(|peer| peer.shard);
        if self.is_master(from) {
            let same = shard(self, master).is_some() && shard(self, master) == shard(self, from);
            if !same || self.config_epoch(from) <= header.config_epoch {
                // A former master's slots go to its successor in the same shard, or else become unassigned.
                let owner = same.then_some(master);
                for span in self.slots.of(from) {
                    self.slots.set(span, owner);
                }
                if let Some(peer) = self.peers.get_mut(&master).filter(|_| same) {
                    (peer.master, peer.config_epoch) = (None, header.config_epoch);
                }
            }
        }
        if let Some(shard) = shard(self, master)
            && let Some(peer) = self.peers.get_mut(&from)
        {
            (peer.master, peer.shard) = (Some(master), shard);
        }
    }

    /// Applies a master's claim to slots. It wins those that are unassigned or whose owner has an older
    /// config epoch.
    fn claim(&mut self, from: u32, epoch: u64, slots: &[Span], ctx: &mut ServerCtx<'_>) {
        let leader = self.leader();
        let (mut changed, mut replaced, mut lost) = (false, false, Vec::new());
        for (part, owner) in slots.iter().flat_map(|span| self.slots.parts(*span)).collect::<Vec<_>>() {
            if owner == Some(from) || owner.is_some_and(|owner| self.config_epoch(owner) >= epoch) {
                continue;
            }
            // Gossip does not reassign a slot that is being imported. Only SETSLOT does.
            for (part, _) in self.importing.parts(part).into_iter().filter(|(_, source)| source.is_none()) {
                self.slots.set(part, Some(from));
                (changed, replaced) = (true, replaced || owner == Some(leader));
                if owner == Some(self.me) {
                    lost.push(part);
                }
            }
        }
        if !changed {
            return;
        }
        if replaced && self.slots.count(leader) == 0 {
            self.follow(from, ctx);
        } else {
            self.forget(&lost, ctx);
            self.save(Then::Nothing, ctx);
        }
        self.judge(ctx);
    }

    /// Sends UPDATE if a node claims a slot that another master owns with a newer config epoch.
    fn correct(&self, to: u32, header: &Header, ctx: &mut ServerCtx<'_>) {
        let claimed = header.slots.iter().flat_map(|span| self.slots.parts(*span));
        let newer = |owner: &u32| *owner != to && self.config_epoch(*owner) > header.config_epoch;
        if let Some(owner) = claimed.filter_map(|(_, owner)| owner).find(newer) {
            let slots = self.slots.of(owner).into();
            self.tell(to, Redis::Update(self.header(), owner, self.config_epoch(owner), slots), ctx);
        }
    }

    /// Becomes a replica of `master`, which has taken the last slots of this node or of its previous master.
    pub(super) fn follow(&mut self, master: u32, ctx: &mut ServerCtx<'_>) {
        let led = self.leads();
        self.own.shard = self.about(master).map_or(master, |peer| peer.shard);
        self.own.master = Some(master);
        (self.migrating, self.importing) = (super::Slots::none(), super::Slots::none());
        (self.candidacy, self.forced_until) = (None, 0);
        self.data.lose(ctx.elapsed());
        self.data.replicas.clear();
        if led {
            self.data.has_synced = false;
            ctx.notable(|| Text::new("redis-steps-down").with("master", NodeId(master)));
        }
        self.release(ctx);
        self.save(Then::Publish, ctx);
    }
}
