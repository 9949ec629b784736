//! Bootstrap, node replacement and decommission.
//!
//! A node announces its move by gossip, waits for the ring delay so that coordinators send writes to the
//! pending replicas, and then streams the affected ranges. Clients are served throughout.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::cells::{Cell, Change};
use super::gossip::{Peer, Status};
use super::halt::Halt;
use super::message::{Cassandra, Stream};
use super::ring::{RingRange, Tokens, changes, contains, place};
use super::server::{Server, Timer};

/// The number of rows per stream chunk.
const PART: usize = 64;

/// The stage of a bootstrap or decommission.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// No move is in progress.
    #[default]
    Settled,
    /// Learning the ring through gossip.
    Listens,
    /// Has announced its tokens, and waits for the ring delay.
    Announced,
    /// Streaming rows from other nodes.
    Copies,
    /// Has announced that it is leaving, and waits for the ring delay.
    Leaves,
    /// Streaming its rows to other nodes.
    Unloads,
}

/// An incoming stream.
#[derive(Clone, Debug)]
struct Fetch {
    session: u64,
    /// When the last chunk arrived (ns of elapsed time).
    heard: Nanos,
}

/// The reason for an outgoing stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// The receiver requested it.
    Asked,
    /// This node is leaving the ring.
    Leaves,
    /// It belongs to the repair exchange with this number.
    Repair(u64),
}

/// An outgoing stream.
#[derive(Clone, Debug)]
struct Sending {
    spans: Arc<[RingRange]>,
    /// The first key of the chunk in flight, and that of the next chunk.
    keys: (u64, u64),
    part: u32,
    last: bool,
    why: Why,
}

/// A node's streaming state.
#[derive(Clone, Debug, Default)]
pub struct Moves {
    /// The stage of its own bootstrap or decommission.
    pub stage: Stage,
    fetches: Map<u32, Fetch>,
    /// The total number of nodes that it streams from.
    sources: usize,
    sends: Map<(u32, u64), Sending>,
    /// The repair exchange that each incoming stream belongs to, by session.
    pulls: Map<u64, u64>,
    sessions: u64,
    /// The number of rows received.
    pub received: u64,
}

impl Moves {
    /// The share of source nodes whose streams are complete, in thousandths.
    #[must_use]
    pub fn progress(&self) -> u16 {
        ((self.sources - self.fetches.len()) * 1_000 / self.sources.max(1)) as u16
    }

    pub(super) fn digest(&self) -> u64 {
        digest::of(&[self.stage as u64, self.fetches.len() as u64, self.sends.len() as u64, self.received])
    }
}

impl Server {
    /// Starts up as a member, as a member that has lost its disk, or as a new node.
    pub(super) fn enter(&mut self, ctx: &mut Ctx<'_, Self>) {
        let member = self.me.0 < self.plan.members;
        match (self.store.owns, ctx.incarnation()) {
            (None, 0) if member => {
                self.own.status = Status::Normal;
                self.meet(true, ctx);
                // The initial members share one ring, and save their tokens immediately.
                return self.settle(Some(self.me.0), ctx);
            }
            (Some(Some(tokens)), _) => (self.own.status, self.own.tokens) = (Status::Normal, tokens),
            (Some(None), _) => self.own.status = Status::Left,
            (None, _) => {
                self.own.status = if member { Status::Rebuilds } else { Status::New };
                self.stage_in(Stage::Listens, ctx);
            }
        }
        if member || self.store.owns.is_some() {
            self.meet(false, ctx);
        }
        self.reshape();
    }

    fn stage_in(&mut self, stage: Stage, ctx: &mut Ctx<'_, Self>) {
        self.moves.stage = stage;
        ctx.set_timer(self.config.ring_delay(), Timer::Stage);
    }

    /// Ends a move, and saves token ownership to disk.
    fn settle(&mut self, owns: Option<u32>, ctx: &mut Ctx<'_, Self>) {
        self.moves.stage = Stage::Settled;
        self.change(Change::Owns(owns), ctx);
        self.confirm_synced(self.me, Cassandra::Stream(0, Stream::Received(0)), ctx);
    }

    /// Runs after each ring delay: advances to the next stage, or restarts stuck streams.
    pub(super) fn step(&mut self, ctx: &mut Ctx<'_, Self>) {
        match self.moves.stage {
            Stage::Settled => {}
            Stage::Listens if self.own.status == Status::Rebuilds => self.fetch(ctx),
            Stage::Listens => self.join(ctx),
            Stage::Announced => self.fetch(ctx),
            Stage::Copies => {
                let (now, patience) = (ctx.elapsed(), self.config.ring_delay());
                let stuck = |fetch: &Fetch| now.saturating_sub(fetch.heard) >= patience;
                if self.moves.fetches.is_empty() || self.moves.fetches.values().any(stuck) {
                    return self.fetch(ctx);
                }
                self.stage_in(Stage::Copies, ctx);
            }
            Stage::Leaves => self.unload(ctx),
            Stage::Unloads => {
                let own = self.moves.sends.iter().filter(|(_, sending)| sending.why == Why::Leaves);
                let own: Vec<(u32, u64)> = own.map(|(name, _)| *name).collect();
                for name in own {
                    self.part(name, true, ctx);
                }
                self.stage_in(Stage::Unloads, ctx);
            }
        }
    }

    /// Aborts the startup of a new node while another node joins or leaves, as `cassandra.consistent.rangemovement` demands.
    ///
    /// `StorageService` checks when the node starts and again after the ring delay. Any move outlasts that delay, so checking
    /// throughout it refuses the same nodes.
    pub(super) fn refuse_concurrent_join(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.own.status != Status::New || self.moves.stage != Stage::Listens {
            return;
        }
        let moves =
            |peer: &Peer| peer.alive && matches!(peer.state.status, Status::Joining | Status::Leaving);
        let mover = self.peers.iter().find(|(_, peer)| moves(peer)).map(|(node, _)| NodeId(*node));
        if let Some(node) = mover {
            self.moves.stage = Stage::Settled;
            self.halt(Halt::JoinRefused(node), ctx);
        }
    }

    /// Announces its own tokens, or those of the dead node that it replaces.
    fn join(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.refuse_concurrent_join(ctx);
        if self.halted.is_some() {
            return;
        }
        if self.ring.now.is_empty() {
            // No seed has answered.
            return self.stage_in(Stage::Listens, ctx);
        }
        if self.config.replace {
            let dead = |peer: &Peer| !peer.alive && peer.state.status == Status::Normal;
            let Some(gone) = self.peers.iter().find(|(_, peer)| dead(peer)).map(|(node, _)| *node) else {
                self.moves.stage = Stage::Settled;
                return ctx.notable(|| Text::new("cassandra-nobody-dead"));
            };
            self.own.tokens = self.peers.get(&gone).map_or(gone, |peer| peer.state.tokens);
            ctx.notable(|| Text::new("cassandra-replaces").with("node", NodeId(gone)));
        } else {
            ctx.notable(|| Text::new("cassandra-joins").with("tokens", self.config.num_tokens));
        }
        self.own.status = Status::Joining;
        self.reshape();
        self.stage_in(Stage::Announced, ctx);
    }

    /// Requests each of its future ranges from the replica that will lose it, so that a write that was on a
    /// quorum stays on a quorum. When it replaces a dead node, any other replica will do.
    fn fetch(&mut self, ctx: &mut Ctx<'_, Self>) {
        let ring = Arc::clone(&self.ring);
        let me = self.me;
        let mut from: Map<u32, Vec<RingRange>> = Map::new();
        let mut missing = None;
        let mut take = |span: RingRange, source: Option<NodeId>, away: Option<NodeId>| match source {
            Some(source) => from.get_or_insert_with(source.0, Vec::new).push(span),
            None => missing = missing.or(away),
        };
        if let Some((_, after)) = ring.joins.iter().find(|(node, _)| *node == me.0) {
            let strict = self.own.tokens == me.0;
            for (span, old, new) in changes(&ring.now, after) {
                if old.contains(&me) || !new.contains(&me) {
                    continue;
                }
                let loses = old.iter().copied().find(|node| !new.contains(node)).filter(|_| strict);
                let any = || old.iter().copied().find(|node| self.is_read(*node));
                let source = loses.map_or_else(any, |node| Some(node).filter(|node| self.is_read(*node)));
                take(span, source, loses.or(old.first().copied()));
            }
        } else {
            for (span, _) in ring.now.spans() {
                let all = ring.now.replicas(span.1);
                if all.clone().any(|node| node == me) {
                    take(span, all.clone().find(|node| *node != me && self.is_read(*node)), None);
                }
            }
        }
        if let Some(away) = missing {
            ctx.notable(|| Text::new("cassandra-source-away").with("node", away));
            return self.stage_in(Stage::Announced, ctx);
        }
        self.moves.fetches = Map::new();
        self.moves.sources = from.len();
        for (source, spans) in from {
            let session = self.session(ctx);
            self.moves.fetches.insert(source, Fetch { session, heard: ctx.elapsed() });
            self.say(NodeId(source), Cassandra::Stream(session, Stream::Request(spans.into())), ctx);
        }
        self.stage_in(Stage::Copies, ctx);
        self.joined(ctx);
    }

    /// Becomes a normal member once all streams are complete.
    fn joined(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.moves.stage != Stage::Copies || !self.moves.fetches.is_empty() {
            return;
        }
        self.own.status = Status::Normal;
        self.settle(Some(self.own.tokens), ctx);
        self.reshape();
        ctx.notable(|| Text::new("cassandra-joined").with("count", self.moves.received));
    }

    /// Starts to decommission, if enough nodes remain for the replication factor.
    pub(super) fn leave(&mut self, ctx: &mut Ctx<'_, Self>) -> bool {
        let home = self.plan.location(self.me).0;
        let stays = |(node, peer): &(&u32, &Peer)| {
            peer.state.status == Status::Normal && self.plan.location(NodeId(**node)).0 == home
        };
        let others = self.peers.iter().filter(stays).count();
        let busy = self.moves.stage != Stage::Settled || self.own.status != Status::Normal;
        if busy || others < self.plan.config.replication as usize {
            return false;
        }
        self.own.status = Status::Leaving;
        self.reshape();
        self.stage_in(Stage::Leaves, ctx);
        ctx.notable(|| Text::new("cassandra-leaves"));
        true
    }

    /// Streams its rows to their new replicas.
    fn unload(&mut self, ctx: &mut Ctx<'_, Self>) {
        let ring = Arc::clone(&self.ring);
        let empty = Tokens::default();
        let mut to: Map<u32, Vec<RingRange>> = Map::new();
        for (span, old, new) in changes(&ring.now, ring.after.as_ref().unwrap_or(&empty)) {
            if old.contains(&self.me) {
                for heir in new.iter().filter(|node| !old.contains(node)) {
                    to.get_or_insert_with(heir.0, Vec::new).push(span);
                }
            }
        }
        self.stage_in(Stage::Unloads, ctx);
        for (heir, spans) in to {
            self.push(NodeId(heir), spans.into(), Why::Leaves, ctx);
        }
        self.left(ctx);
    }

    fn session(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.moves.sessions += 1;
        u64::from(ctx.incarnation()) << 48 | u64::from(self.me.0) << 32 | self.moves.sessions
    }

    /// Starts an outgoing stream of these ranges.
    pub(super) fn push(&mut self, to: NodeId, spans: Arc<[RingRange]>, why: Why, ctx: &mut Ctx<'_, Self>) {
        let name = (to.0, self.session(ctx));
        self.moves.sends.insert(name, Sending { spans, keys: (0, 0), part: 0, last: false, why });
        self.part(name, false, ctx);
    }

    /// Requests a stream of these ranges for a repair exchange.
    pub(super) fn pull(&mut self, from: NodeId, spans: Arc<[RingRange]>, sync: u64, ctx: &mut Ctx<'_, Self>) {
        let session = self.session(ctx);
        self.moves.pulls.insert(session, sync);
        self.say(from, Cassandra::Stream(session, Stream::Request(spans)), ctx);
    }

    /// Leaves the ring once all of its rows have been streamed.
    fn left(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.moves.stage != Stage::Unloads
            || self.moves.sends.values().any(|sending| sending.why == Why::Leaves)
        {
            return;
        }
        self.own.status = Status::Left;
        self.settle(None, ctx);
        self.reshape();
        ctx.notable(|| Text::new("cassandra-left"));
    }

    /// Sends the next chunk of a stream, or resends the current one.
    fn part(&mut self, name: (u32, u64), again: bool, ctx: &mut Ctx<'_, Self>) {
        let Some(sending) = self.moves.sends.get_mut(&name) else { return };
        if !again {
            sending.keys.0 = sending.keys.1;
        }
        let wanted = |key: u64| {
            let at = place(key);
            sending.spans.iter().any(|span| contains(span, at))
        };
        let rows = self.store.cells.range_from(&sending.keys.0).filter(|(key, _)| wanted(**key));
        let mut rows: Vec<(u64, Cell)> = rows.map(|(key, cell)| (*key, *cell)).take(PART + 1).collect();
        let next = rows.get(PART).map(|(key, _)| *key);
        rows.truncate(PART);
        sending.last = next.is_none();
        sending.keys.1 = next.unwrap_or(sending.keys.0);
        let message = Stream::Rows(sending.part, rows.into(), sending.last);
        self.say(NodeId(name.0), Cassandra::Stream(name.1, message), ctx);
    }

    /// Handles a streaming message.
    pub(super) fn stream(&mut self, from: NodeId, session: u64, message: Stream, ctx: &mut Ctx<'_, Self>) {
        match message {
            Stream::Request(spans) => {
                let sending = Sending { spans, keys: (0, 0), part: 0, last: false, why: Why::Asked };
                self.moves.sends.insert((from.0, session), sending);
                self.part((from.0, session), false, ctx);
            }
            Stream::Rows(part, rows, last) => {
                for (key, cell) in rows.iter() {
                    self.keep(*key, *cell, ctx);
                }
                self.moves.received += rows.len() as u64;
                let now = ctx.elapsed();
                let fetch = self.moves.fetches.get_mut(&from.0).filter(|fetch| fetch.session == session);
                let wanted = fetch.is_some() || self.moves.pulls.contains_key(&session);
                fetch.into_iter().for_each(|fetch| fetch.heard = now);
                if wanted && last {
                    // The stream is complete only once its rows are on disk.
                    self.confirm_synced(self.me, Cassandra::Stream(session, Stream::Received(part)), ctx);
                }
                self.confirm_synced(from, Cassandra::Stream(session, Stream::Received(part)), ctx);
            }
            Stream::Received(_) if from == self.me => {
                let before = self.moves.fetches.len();
                self.moves.fetches.retain(|_, fetch| fetch.session != session);
                if self.moves.fetches.len() < before {
                    self.joined(ctx);
                }
                if let Some(sync) = self.moves.pulls.remove(&session) {
                    self.streamed(sync, ctx);
                }
            }
            Stream::Received(part) => {
                let name = (from.0, session);
                let Some(sending) = self.moves.sends.get_mut(&name).filter(|sending| sending.part == part)
                else {
                    return;
                };
                if !sending.last {
                    sending.part += 1;
                    return self.part(name, false, ctx);
                }
                match self.moves.sends.remove(&name).map(|sending| sending.why) {
                    Some(Why::Repair(sync)) => self.streamed(sync, ctx),
                    _ => self.left(ctx),
                }
            }
        }
    }
}
