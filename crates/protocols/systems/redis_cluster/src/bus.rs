//! The cluster bus. Nodes ping each other and gossip to detect failures (PFAIL, then FAIL) and to spread slot
//! ownership. PFAIL is one node's suspicion, and FAIL is the verdict of a majority of the masters. If two masters claim a slot,
//! the higher config epoch wins.
//!
//! A node learns a master's slots only from that shard's own messages. It therefore pings each node as soon as it connects, which is
//! in the first `clusterCron` after it has heard of that node or has restarted (`clusterLinkConnectHandler`).

use std::sync::Arc;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{GossipEntry, Header, Redis};
use super::server::{AfterSync, Peer, Server, ServerCtx, State};
use super::slots::Span;
use netsplit_parts::host::Envelope;

const PING_SAMPLE: Purpose = Purpose::named("redis.pick");
const GOSSIP: Purpose = Purpose::named("redis.gossip");

impl Server {
    /// Sends a message on the cluster bus. It is dropped if the connection is unavailable for half the node
    /// timeout.
    pub(super) fn send_on_bus(&self, to: u32, message: Redis, ctx: &mut ServerCtx<'_>) {
        let timeout = (self.plan.config.timeout / 2).max(1);
        ctx.send_within(NodeId(to), Envelope::Server(message), timeout);
    }

    /// Builds a gossip section: three random nodes, or a tenth of the cluster if that is more, plus all PFAIL
    /// nodes.
    fn build_gossip(&mut self, to: u32, ctx: &ServerCtx<'_>) -> Arc<[GossipEntry]> {
        let now = ctx.elapsed();
        let nodes: Vec<u32> = self.peers.keys().copied().chain([self.id]).collect();
        let wanted = (nodes.len() / 10).max(3).min(nodes.len().saturating_sub(2));
        self.gossip_count += 1;
        let mut chosen: Vec<u32> = Vec::new();
        for attempt in 0..3 * wanted as u64 {
            let random = ctx.draw(GOSSIP, self.gossip_count << 8 | attempt);
            let node = nodes[draw::below(random, nodes.len() as u32) as usize];
            let is_excluded = self.peers.get(&node).is_none_or(|peer| peer.state == State::Suspected);
            if chosen.len() < wanted && node != to && !is_excluded && !chosen.contains(&node) {
                chosen.push(node);
            }
        }
        let suspected = self.peers.iter().filter(|(_, peer)| peer.state == State::Suspected);
        chosen.extend(suspected.map(|(node, _)| *node));
        let entry_for = |node: u32| {
            let peer = self.peers.get(&node)?;
            Some(GossipEntry { node, state: peer.state, ago: now.saturating_sub(peer.pong_received) })
        };
        chosen.into_iter().filter_map(entry_for).collect()
    }

    fn ping(&mut self, to: u32, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let message = Redis::Ping(self.header(), self.build_gossip(to, ctx));
        if let Some(peer) = self.peers.get_mut(&to) {
            peer.has_link = true;
            peer.last_ping = now;
            peer.ping_sent.get_or_insert(now);
        }
        self.send_on_bus(to, message, ctx);
    }

    fn pong(&mut self, to: u32, is_reply: bool, ctx: &mut ServerCtx<'_>) {
        let message = Redis::Pong(self.header(), self.build_gossip(to, ctx), is_reply);
        self.send_on_bus(to, message, ctx);
    }

    /// Broadcasts this node's configuration in a PONG.
    pub(super) fn broadcast_config(&mut self, ctx: &mut ServerCtx<'_>) {
        for peer in self.peers.keys().copied().collect::<Vec<_>>() {
            self.pong(peer, false, ctx);
        }
    }

    /// Sends this replica's replication offset to the other replicas of its master.
    pub(super) fn pong_siblings(&mut self, ctx: &mut ServerCtx<'_>) {
        let siblings = self.peers.iter().filter(|(_, peer)| peer.master == self.myself.master);
        for sibling in siblings.map(|(node, _)| *node).collect::<Vec<_>>() {
            self.pong(sibling, false, ctx);
        }
    }

    /// Sends the pings that are due and flags unresponsive nodes as PFAIL. Returns true if it flagged one.
    pub(super) fn check_peers(&mut self, ctx: &mut ServerCtx<'_>) -> bool {
        let now = ctx.elapsed();
        let timeout = self.plan.config.timeout;
        if self.cron_count.is_multiple_of(10) {
            self.ping_random_peer(ctx);
        }
        let mut has_flagged = false;
        for node in self.peers.keys().copied().collect::<Vec<_>>() {
            let Some(peer) = self.peers.get_mut(&node) else { continue };
            let Some(ping_sent) = peer.ping_sent else {
                if !peer.has_link || now.saturating_sub(peer.pong_received) > timeout / 2 {
                    self.ping(node, ctx);
                }
                continue;
            };
            let ping_age = now.saturating_sub(ping_sent);
            let silence = now.saturating_sub(peer.data_received);
            let since_last_ping = now.saturating_sub(peer.last_ping);
            if ping_age.min(silence) > timeout && peer.state == State::Reachable {
                peer.state = State::Suspected;
                has_flagged = true;
                ctx.note(|| Text::new("redis-suspects").with("peer", NodeId(node)));
                if self.leads() && self.master_count() == 1 {
                    self.fail_if_agreed(node, ctx);
                }
            }
            // A PING on a broken connection is lost, so send another, as Redis does when it reconnects.
            if ping_age > timeout / 2 && since_last_ping >= SECOND {
                self.ping(node, ctx);
            }
        }
        has_flagged
    }

    /// Samples five random nodes and pings the one with the oldest PONG.
    fn ping_random_peer(&mut self, ctx: &mut ServerCtx<'_>) {
        let nodes: Vec<u32> = self.peers.keys().copied().chain([self.id]).collect();
        let mut oldest: Option<(Nanos, u32)> = None;
        for attempt in 0..5 {
            let random = ctx.draw(PING_SAMPLE, self.cron_count << 3 | attempt);
            let node = nodes[draw::below(random, nodes.len() as u32) as usize];
            let Some(peer) = self.peers.get(&node).filter(|peer| peer.ping_sent.is_none()) else { continue };
            if oldest.is_none_or(|(ponged, _)| peer.pong_received < ponged) {
                oldest = Some((peer.pong_received, node));
            }
        }
        if let Some((_, node)) = oldest {
            self.ping(node, ctx);
        }
    }

    pub(super) fn handle_bus_message(&mut self, from: u32, message: Redis, ctx: &mut ServerCtx<'_>) {
        let header = match &message {
            Redis::Ping(header, _)
            | Redis::Pong(header, ..)
            | Redis::Meet(header, _)
            | Redis::Fail(header, _)
            | Redis::FailoverAuthRequest(header)
            | Redis::FailoverAuthAck(header)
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
        peer.data_received = now;
        peer.offset = header.offset;
        peer.config_epoch = peer.config_epoch.max(header.config_epoch);
        self.current_epoch = self.current_epoch.max(header.epoch);
        match message {
            Redis::Ping(_, gossip) | Redis::Meet(_, gossip) => {
                self.pong(from, true, ctx);
                self.process_header(from, &header, ctx);
                self.process_gossip(from, &gossip, ctx);
            }
            Redis::Pong(_, gossip, is_reply) => {
                if is_reply {
                    self.handle_pong(from, ctx);
                }
                self.process_header(from, &header, ctx);
                self.process_gossip(from, &gossip, ctx);
            }
            Redis::Fail(_, node) => {
                if let Some(peer) = self.peers.get_mut(&node).filter(|peer| peer.state != State::Failed) {
                    peer.state = State::Failed;
                    peer.failed_at = now;
                    self.update_cluster_state(ctx);
                }
            }
            Redis::FailoverAuthRequest(_) => self.handle_vote_request(from, &header, ctx),
            Redis::FailoverAuthAck(_) => self.handle_vote(from, &header, ctx),
            Redis::Update(_, node, epoch, slots) => {
                let Some(peer) = self.peers.get_mut(&node).filter(|peer| peer.config_epoch < epoch) else {
                    return;
                };
                peer.master = None;
                peer.config_epoch = epoch;
                self.apply_slot_claim(node, epoch, &slots, ctx);
            }
            _ => {}
        }
    }

    fn handle_pong(&mut self, from: u32, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let slot_count = self.slots.count(from);
        let fail_undo_time = 2 * self.plan.config.timeout;
        let Some(peer) = self.peers.get_mut(&from) else { return };
        peer.pong_received = now;
        peer.ping_sent = None;
        let is_recovered = match peer.state {
            State::Reachable => return,
            State::Suspected => true,
            // A master that still owns slots stays FAIL for two node timeouts, to give its replicas time to
            // take over.
            State::Failed => {
                peer.master.is_some()
                    || slot_count == 0
                    || now.saturating_sub(peer.failed_at) > fail_undo_time
            }
        };
        if is_recovered {
            peer.state = State::Reachable;
            self.update_cluster_state(ctx);
        }
    }

    fn process_gossip(&mut self, from: u32, gossip: &[GossipEntry], ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let is_from_master = self.is_master(from);
        let own_id = self.id;
        for entry in gossip.iter().filter(|entry| entry.node != own_id) {
            let oldest_valid = now.saturating_sub(2 * self.plan.config.timeout);
            let Some(peer) = self.peers.get_mut(&entry.node) else {
                self.peers.insert(entry.node, Peer::new(None, entry.node, 0, now));
                continue;
            };
            peer.failure_reports.retain(|_, since| *since >= oldest_valid);
            if entry.state == State::Reachable {
                if is_from_master {
                    peer.failure_reports.remove(&from);
                }
                if peer.ping_sent.is_none() && peer.failure_reports.is_empty() {
                    peer.pong_received = peer.pong_received.max(now.saturating_sub(entry.ago));
                }
            } else if is_from_master {
                peer.failure_reports.insert(from, now);
                self.fail_if_agreed(entry.node, ctx);
            }
        }
    }

    /// Promotes a node from PFAIL to FAIL if a majority of the masters cannot reach it, and broadcasts that.
    fn fail_if_agreed(&mut self, node: u32, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let quorum = self.quorum();
        let own_report = usize::from(self.leads());
        let Some(peer) = self.peers.get_mut(&node) else { return };
        if peer.state != State::Suspected || peer.failure_reports.len() + own_report < quorum {
            return;
        }
        peer.state = State::Failed;
        peer.failed_at = now;
        ctx.notable(|| Text::new("redis-fails").with("peer", NodeId(node)));
        let fail = Redis::Fail(self.header(), node);
        for peer in self.peers.keys() {
            self.send_on_bus(*peer, fail.clone(), ctx);
        }
        self.update_cluster_state(ctx);
    }

    /// Updates the sender's role and slots from a message header, and resolves config epoch collisions.
    fn process_header(&mut self, from: u32, header: &Header, ctx: &mut ServerCtx<'_>) {
        match header.master {
            None => self.node_mut(from).into_iter().for_each(|peer| peer.master = None),
            Some(master) => self.record_replica_of(from, master, header),
        }
        let shard_master = self.node(from).map_or(from, |peer| peer.master.unwrap_or(from));
        if self.slots.of(shard_master) != *header.slots {
            if shard_master == from {
                self.apply_slot_claim(from, header.config_epoch, &header.slots, ctx);
            }
            self.send_update_if_stale(from, header, ctx);
        }
        let has_epoch_collision =
            header.master.is_none() && self.leads() && header.config_epoch == self.myself.config_epoch;
        if has_epoch_collision && from > self.id {
            self.current_epoch += 1;
            self.myself.config_epoch = self.current_epoch;
            let epoch = self.current_epoch;
            ctx.note(|| Text::new("redis-collides").with("peer", NodeId(from)).with("epoch", epoch));
            self.save_config(AfterSync::BroadcastConfig, ctx);
        }
    }

    fn record_replica_of(&mut self, from: u32, master: u32, header: &Header) {
        let shard_of = |server: &Self, node: u32| server.node(node).map(|peer| peer.shard);
        if self.is_master(from) {
            let is_same_shard =
                shard_of(self, master).is_some() && shard_of(self, master) == shard_of(self, from);
            if !is_same_shard || self.config_epoch(from) <= header.config_epoch {
                // A former master's slots go to its successor in the same shard, or else become unassigned.
                let owner = is_same_shard.then_some(master);
                for span in self.slots.of(from) {
                    self.slots.set(span, owner);
                }
                if is_same_shard && let Some(peer) = self.peers.get_mut(&master) {
                    peer.master = None;
                    peer.config_epoch = header.config_epoch;
                }
            }
        }
        if let Some(shard) = shard_of(self, master)
            && let Some(peer) = self.peers.get_mut(&from)
        {
            peer.master = Some(master);
            peer.shard = shard;
        }
    }

    /// Applies a master's claim to slots. It wins those that are unassigned or whose owner has an older
    /// config epoch.
    fn apply_slot_claim(&mut self, from: u32, epoch: u64, slots: &[Span], ctx: &mut ServerCtx<'_>) {
        let shard_master = self.shard_master();
        let mut changed = false;
        let mut has_taken_from_shard = false;
        let mut lost_slots = Vec::new();
        for (part, owner) in slots.iter().flat_map(|span| self.slots.runs_in(*span)).collect::<Vec<_>>() {
            if owner == Some(from) || owner.is_some_and(|owner| self.config_epoch(owner) >= epoch) {
                continue;
            }
            // Gossip does not reassign a slot that is being imported. Only SETSLOT does.
            for (part, _) in self.importing.runs_in(part).into_iter().filter(|(_, source)| source.is_none()) {
                self.slots.set(part, Some(from));
                changed = true;
                has_taken_from_shard |= owner == Some(shard_master);
                if owner == Some(self.id) {
                    lost_slots.push(part);
                }
            }
        }
        if !changed {
            return;
        }
        if has_taken_from_shard && self.slots.count(shard_master) == 0 {
            self.become_replica_of(from, ctx);
        } else {
            self.delete_keys_in(&lost_slots, ctx);
            self.save_config(AfterSync::Nothing, ctx);
        }
        self.update_cluster_state(ctx);
    }

    /// Sends UPDATE if a node claims a slot that another master owns with a newer config epoch.
    fn send_update_if_stale(&self, to: u32, header: &Header, ctx: &mut ServerCtx<'_>) {
        let claimed = header.slots.iter().flat_map(|span| self.slots.runs_in(*span));
        let newer = |owner: &u32| *owner != to && self.config_epoch(*owner) > header.config_epoch;
        if let Some(owner) = claimed.filter_map(|(_, owner)| owner).find(newer) {
            let slots = self.slots.of(owner).into();
            self.send_on_bus(to, Redis::Update(self.header(), owner, self.config_epoch(owner), slots), ctx);
        }
    }

    /// Becomes a replica of `master`, which has taken the last slots of this node or of its previous master.
    pub(super) fn become_replica_of(&mut self, master: u32, ctx: &mut ServerCtx<'_>) {
        let was_master = self.leads();
        self.myself.shard = self.node(master).map_or(master, |peer| peer.shard);
        self.myself.master = Some(master);
        self.migrating = super::Slots::none();
        self.importing = super::Slots::none();
        self.candidacy = None;
        self.forced_failover_deadline = 0;
        self.data.disconnect(ctx.elapsed());
        self.data.replicas.clear();
        if was_master {
            self.data.has_synced = false;
            ctx.notable(|| Text::new("redis-steps-down").with("master", NodeId(master)));
        }
        self.unblock_clients(ctx);
        self.save_config(AfterSync::BroadcastConfig, ctx);
    }
}
