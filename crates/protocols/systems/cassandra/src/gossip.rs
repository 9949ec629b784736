//! Gossip and the phi accrual failure detector.
//!
//! Every second, a node increments its heartbeat and exchanges membership state with a random peer. Each node
//! decides for itself that a peer is down once that peer's heartbeat has stalled for improbably long.

use netsplit_sim::digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use super::cells::Change;
use super::message::{Cassandra, Gossip};
use super::params::Config;
use super::ring::Ring;
use super::server::Server;

const PARTNER: Purpose = Purpose::named("cassandra.gossip");

/// The number of seed nodes, which are the first nodes of the cluster.
const SEEDS: u32 = 2;
/// The number of heartbeat intervals in the failure detector's window.
const SAMPLES: u64 = 1_000;
/// ln 10, in millionths.
const LN_10: u128 = 2_302_585;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// Just started, and owns no tokens.
    New,
    /// Bootstrapping: streams its future ranges, and receives writes as a pending replica.
    Joining,
    /// Owns its tokens.
    Normal,
    /// Owns its tokens but has lost its disk. It replaces itself at the same address, so it hibernates: peers keep it
    /// marked as down, and store hints for it (`StorageService.isReplacingSameAddress`, CASSANDRA-8523).
    Rebuilding,
    /// Decommissioning: owns its tokens until its rows have been streamed to other nodes.
    Leaving,
    Left,
}

/// The gossiped state of a node. States are ordered by generation, then by heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// Increases at every start.
    pub(crate) generation: u32,
    /// The heartbeat, which increases in every gossip round.
    pub(crate) heartbeat: u32,
    pub status: Status,
    /// The node whose tokens it holds: itself, or the node that it replaces.
    pub tokens: u32,
}

/// A node's view of one peer.
#[derive(Clone, Debug)]
pub(crate) struct Peer {
    /// The peer's latest gossiped state.
    pub state: State,
    pub alive: bool,
    /// When the peer was marked as down (ns of elapsed time).
    pub down_since: Nanos,
    /// When its heartbeat last increased.
    pub(super) last_heartbeat: Nanos,
    /// The number and the sum of the intervals between heartbeats in the window.
    interval_count: u64,
    interval_sum: Nanos,
}

impl Peer {
    fn new(state: State, alive: bool, now: Nanos, config: &Config) -> Self {
        // Start with a generous estimate of the interval.
        Self {
            state,
            alive,
            down_since: now,
            last_heartbeat: now,
            interval_count: 1,
            interval_sum: 2 * config.gossip_interval(),
        }
    }

    fn record_heartbeat(&mut self, now: Nanos, config: &Config) {
        let interval = now.saturating_sub(self.last_heartbeat);
        self.last_heartbeat = now;
        // Longer intervals come from failures, and would skew the mean.
        if interval > 2 * config.gossip_interval() {
            return;
        }
        if self.interval_count == SAMPLES {
            self.interval_sum -= self.interval_sum / SAMPLES;
        } else {
            self.interval_count += 1;
        }
        self.interval_sum += interval;
    }

    /// Whether phi exceeds the threshold. Phi is -log10 of the probability of a silence this long, assuming
    /// exponentially distributed intervals.
    fn is_convicted(&self, now: Nanos, config: &Config) -> bool {
        let silence =
            u128::from(now.saturating_sub(self.last_heartbeat)) * u128::from(self.interval_count) * 1_000_000;
        silence > u128::from(config.phi_convict_threshold) * LN_10 * u128::from(self.interval_sum.max(1))
    }

    /// The silence after which phi exceeds the threshold.
    pub(super) fn tolerated_silence(&self, config: &Config) -> Nanos {
        let scaled_sum = u128::from(config.phi_convict_threshold) * LN_10 * u128::from(self.interval_sum);
        (scaled_sum / (u128::from(self.interval_count) * 1_000_000)) as Nanos
    }

    pub(super) fn digest(&self) -> u64 {
        digest::of(&[
            digest::hashed(&self.state),
            u64::from(self.alive),
            self.last_heartbeat,
            self.interval_sum,
        ])
    }
}

impl Server {
    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        node == self.me || self.peers.get(&node.0).is_some_and(|peer| peer.alive)
    }

    /// Whether a node can serve reads: it is up and has its data.
    pub(super) fn serves_reads(&self, node: NodeId) -> bool {
        let state =
            if node == self.me { Some(&self.own) } else { self.peers.get(&node.0).map(|peer| &peer.state) };
        self.is_up(node)
            && state.is_some_and(|state| matches!(state.status, Status::Normal | Status::Leaving))
    }

    /// The known states of all nodes, including this one.
    fn states(&self) -> Vec<(u32, State)> {
        let peers = self.peers.iter().map(|(node, peer)| (*node, peer.state));
        peers.chain([(self.me.0, self.own)]).collect()
    }

    /// Recomputes the ring from the known states.
    pub(super) fn rebuild_ring(&mut self) {
        self.ring = std::sync::Arc::new(Ring::of(&self.plan, &self.states()));
    }

    /// Members know each other at the start of the run. A restarted node loads the ring from its disk, and marks all others as down.
    pub(super) fn load_peers(&mut self, is_initial_start: bool, ctx: &Ctx<'_, Self>) {
        let now = ctx.elapsed();
        let initial_members = (0..self.plan.members).map(|node| (node, Some(node)));
        let saved = self.store.peers.iter().map(|(node, tokens)| (*node, *tokens));
        for (node, tokens) in initial_members.chain(saved).filter(|(node, _)| *node != self.me.0) {
            let status = if tokens.is_some() { Status::Normal } else { Status::Left };
            let state = State {
                generation: u32::from(is_initial_start),
                heartbeat: 0,
                status,
                tokens: tokens.unwrap_or(node),
            };
            self.peers.insert(node, Peer::new(state, is_initial_start, now, &self.config));
        }
    }

    /// Saves the joins and departures that have completed, so that the ring survives a restart.
    fn save_peers(&mut self, ctx: &mut Ctx<'_, Self>) {
        for (node, state) in self.states() {
            let tokens = match state.status {
                Status::Normal if node >= self.plan.members => Some(state.tokens),
                Status::Left => None,
                _ => continue,
            };
            if node != self.me.0 && self.store.peers.get(&node) != Some(&tokens) {
                self.apply_change(Change::PeerTokens(node, tokens), ctx);
                self.sync_commitlog(ctx);
            }
        }
    }

    /// The seeds other than this node. They are the only contacts that a new node has.
    fn seeds(&self) -> Vec<u32> {
        (0..SEEDS.min(self.plan.members)).filter(|node| *node != self.me.0).collect()
    }

    fn digests(&self) -> std::sync::Arc<[(u32, u32, u32)]> {
        let states = self.states().into_iter();
        states.map(|(node, state)| (node, state.generation, state.heartbeat)).collect()
    }

    fn send_gossip(&mut self, to: u32, message: Gossip, ctx: &mut Ctx<'_, Self>) {
        self.send(NodeId(to), Cassandra::Gossip(message), ctx);
    }

    /// Runs one round of gossip and of failure detection.
    pub(super) fn gossip_round(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.own.heartbeat += 1;
        let now = ctx.elapsed();
        let syn = Gossip::Syn(self.digests());
        for node in self.gossip_partners(ctx) {
            self.send_gossip(node, syn.clone(), ctx);
        }
        self.run_failure_detector(now, ctx);
        self.refuse_concurrent_join(ctx);
    }

    /// Picks a live peer, and with some probability also an unreachable peer and a seed.
    fn gossip_partners(&self, ctx: &Ctx<'_, Self>) -> Vec<u32> {
        let (mut live, mut unreachable) = (Vec::new(), Vec::new());
        for (node, peer) in self.peers.iter().filter(|(_, peer)| peer.state.status != Status::Left) {
            if peer.alive { live.push(*node) } else { unreachable.push(*node) }
        }
        let draw_at = |index: u64| ctx.draw(PARTNER, u64::from(self.own.heartbeat) << 3 | index);
        let [live_pick, unreachable_pick, unreachable_chance, seed_chance, seed_pick] =
            [0, 1, 2, 3, 4].map(draw_at);
        let pick = |candidates: &[u32], random: u64| {
            candidates.get(draw::below(random, candidates.len() as u32) as usize).copied()
        };
        let live_partner = pick(&live, live_pick);
        let mut partners = Vec::from_iter(live_partner);
        if draw::unit(unreachable_chance) < unreachable.len() as f64 / (live.len() + 1) as f64 {
            partners.extend(pick(&unreachable, unreachable_pick));
        }
        let (seeds, peer_count) = (self.seeds(), (live.len() + unreachable.len()) as f64);
        let has_reached_seed =
            live_partner.is_some_and(|node| seeds.contains(&node)) && live.len() >= seeds.len();
        let contacts_seed = live.is_empty() || draw::unit(seed_chance) * peer_count <= seeds.len() as f64;
        if !has_reached_seed && contacts_seed {
            partners.extend(pick(&seeds, seed_pick));
        }
        partners
    }

    /// Marks peers as down if they have been silent for too long. A node that was recently paused itself
    /// convicts no peer.
    fn run_failure_detector(&mut self, now: Nanos, ctx: &mut Ctx<'_, Self>) {
        if now.saturating_sub(self.last_detector_run) > self.config.max_local_pause() {
            self.last_local_pause = now;
        }
        self.last_detector_run = now;
        if self.last_local_pause > 0 && now - self.last_local_pause < self.config.max_local_pause() {
            return;
        }
        let config = std::sync::Arc::clone(&self.config);
        for (node, peer) in self.peers.iter_mut().filter(|(_, peer)| peer.alive) {
            if peer.is_convicted(now, &config) {
                (peer.alive, peer.down_since) = (false, now);
                let silence = now.saturating_sub(peer.last_heartbeat);
                ctx.notable(|| {
                    Text::new("cassandra-down")
                        .with("node", NodeId(*node))
                        .with("silence", Arg::Time(silence))
                });
            }
        }
    }

    pub(super) fn handle_gossip(&mut self, from: NodeId, message: Gossip, ctx: &mut Ctx<'_, Self>) {
        match message {
            Gossip::Syn(digests) => {
                let (mut requested, mut newer_states) = (Vec::new(), Vec::new());
                let states = self.states();
                let state_of =
                    |node: u32| states.iter().find(|(other, _)| *other == node).map(|(_, state)| *state);
                for (node, generation, beat) in digests.iter().copied() {
                    match state_of(node) {
                        Some(state) if (state.generation, state.heartbeat) > (generation, beat) => {
                            newer_states.push((node, state))
                        }
                        Some(state) if (state.generation, state.heartbeat) == (generation, beat) => {}
                        Some(state) => requested.push((node, state.generation, state.heartbeat)),
                        None => requested.push((node, 0, 0)),
                    }
                }
                let others =
                    states.iter().filter(|(node, _)| !digests.iter().any(|(other, ..)| other == node));
                newer_states.extend(others.copied());
                self.send_gossip(from.0, Gossip::Ack(requested.into(), newer_states.into()), ctx);
            }
            Gossip::Ack(requested, newer_states) => {
                let states = self.states().into_iter();
                let requested_states: Vec<(u32, State)> =
                    states.filter(|(node, _)| requested.iter().any(|(wanted, ..)| wanted == node)).collect();
                self.apply_states(&newer_states, ctx);
                self.send_gossip(from.0, Gossip::Ack2(requested_states.into()), ctx);
            }
            Gossip::Ack2(newer_states) => self.apply_states(&newer_states, ctx),
            Gossip::Echo => self.send_gossip(from.0, Gossip::EchoResponse, ctx),
            Gossip::Shutdown => {
                if let Some(peer) = self.peers.get_mut(&from.0).filter(|peer| peer.alive) {
                    (peer.alive, peer.down_since) = (false, ctx.elapsed());
                    ctx.note(|| Text::new("cassandra-hears-shutdown").with("node", from));
                }
            }
            Gossip::EchoResponse => {
                let now = ctx.elapsed();
                if let Some(peer) = self.peers.get_mut(&from.0).filter(|peer| !peer.alive) {
                    (peer.alive, peer.last_heartbeat) = (true, now);
                    ctx.notable(|| Text::new("cassandra-up").with("node", from));
                }
            }
        }
    }

    fn apply_states(&mut self, states: &[(u32, State)], ctx: &mut Ctx<'_, Self>) {
        let (now, config) = (ctx.elapsed(), std::sync::Arc::clone(&self.config));
        let (mut echo_targets, mut ring_changed) = (Vec::new(), false);
        for (node, state) in states.iter().filter(|(node, _)| *node != self.me.0) {
            let previous = self.peers.get(node).map(|peer| peer.state);
            if previous.is_some_and(|previous| {
                (previous.generation, previous.heartbeat) >= (state.generation, state.heartbeat)
            }) {
                continue;
            }
            let peer = self.peers.get_or_insert_with(*node, || Peer::new(*state, false, now, &config));
            if previous.is_some_and(|previous| previous.generation < state.generation) && peer.alive {
                (peer.alive, peer.down_since) = (false, now);
            }
            peer.record_heartbeat(now, &config);
            peer.state = *state;
            if matches!(state.status, Status::Left | Status::Rebuilding) {
                peer.alive = false;
            } else if !peer.alive {
                echo_targets.push(*node);
            }
            let before = previous.map(|previous| (previous.status, previous.tokens));
            if before != Some((state.status, state.tokens)) {
                ring_changed = true;
                let id = match state.status {
                    Status::Joining => "cassandra-hears-joins",
                    Status::Leaving => "cassandra-hears-leaves",
                    Status::Left => "cassandra-hears-left",
                    Status::New | Status::Normal | Status::Rebuilding => continue,
                };
                ctx.note(|| Text::new(id).with("node", NodeId(*node)));
            }
        }
        for node in echo_targets {
            self.send_gossip(node, Gossip::Echo, ctx);
        }
        if ring_changed {
            self.rebuild_ring();
            self.save_peers(ctx);
        }
    }

    /// The time after which an undelivered gossip message is dropped.
    pub(super) fn gossip_timeout(&self) -> Nanos {
        (10 * SECOND / self.config.scale.max(1)).max(1)
    }
}
