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
use super::halt::HaltReason;
use super::message::{Cassandra, Stream};
use super::ring::{RingRange, Tokens, changed_ranges, contains, ring_position};
use super::server::{Server, Timer};

const ROWS_PER_CHUNK: usize = 64;

/// The stage of a bootstrap or decommission.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Stage {
    /// No move is in progress.
    #[default]
    Settled,
    LearningRing,
    /// Has announced its tokens, and waits for the ring delay.
    JoinAnnounced,
    /// Streaming rows from other nodes.
    StreamingIn,
    /// Has announced that it is leaving, and waits for the ring delay.
    LeaveAnnounced,
    /// Streaming its rows to other nodes.
    StreamingOut,
}

#[derive(Clone, Debug)]
struct IncomingStream {
    session: u64,
    /// When the last chunk arrived (ns of elapsed time).
    last_chunk_at: Nanos,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StreamReason {
    Requested,
    /// This node is leaving the ring.
    Decommission,
    /// It belongs to the repair exchange with this number.
    Repair(u64),
}

#[derive(Clone, Debug)]
struct OutgoingStream {
    ranges: Arc<[RingRange]>,
    /// The first key of the chunk in flight.
    first_key: u64,
    next_key: u64,
    chunk: u32,
    is_last_chunk: bool,
    reason: StreamReason,
}

impl OutgoingStream {
    fn new(ranges: Arc<[RingRange]>, reason: StreamReason) -> Self {
        Self { ranges, first_key: 0, next_key: 0, chunk: 0, is_last_chunk: false, reason }
    }
}

/// A node's streaming state.
#[derive(Clone, Debug, Default)]
pub struct Moves {
    /// The stage of its own bootstrap or decommission.
    pub(crate) stage: Stage,
    incoming: Map<u32, IncomingStream>,
    /// The total number of nodes that it streams from.
    source_count: usize,
    /// By `(receiver, session)`.
    outgoing: Map<(u32, u64), OutgoingStream>,
    /// The repair exchange that each incoming stream belongs to, by session.
    repair_sessions: Map<u64, u64>,
    last_session: u64,
    /// The number of rows received.
    pub received: u64,
}

impl Moves {
    /// The share of source nodes whose streams are complete, in thousandths.
    pub(crate) fn progress(&self) -> u16 {
        ((self.source_count - self.incoming.len()) * 1_000 / self.source_count.max(1)) as u16
    }

    pub(super) fn digest(&self) -> u64 {
        digest::of(&[
            self.stage as u64,
            self.incoming.len() as u64,
            self.outgoing.len() as u64,
            self.received,
        ])
    }
}

impl Server {
    /// Starts up as a member, as a member that has lost its disk, or as a new node.
    pub(super) fn init_membership(&mut self, ctx: &mut Ctx<'_, Self>) {
        let is_initial_member = self.me.0 < self.plan.members;
        match (self.store.token_owner, ctx.incarnation()) {
            (None, 0) if is_initial_member => {
                self.own.status = Status::Normal;
                self.load_peers(true, ctx);
                // The initial members share one ring, and save their tokens immediately.
                return self.finish_move(Some(self.me.0), ctx);
            }
            (Some(Some(tokens)), _) => (self.own.status, self.own.tokens) = (Status::Normal, tokens),
            (Some(None), _) => self.own.status = Status::Left,
            (None, _) => {
                self.own.status = if is_initial_member { Status::Rebuilding } else { Status::New };
                self.enter_stage(Stage::LearningRing, ctx);
            }
        }
        if is_initial_member || self.store.token_owner.is_some() {
            self.load_peers(false, ctx);
        }
        self.rebuild_ring();
    }

    fn enter_stage(&mut self, stage: Stage, ctx: &mut Ctx<'_, Self>) {
        self.moves.stage = stage;
        ctx.set_timer(self.config.ring_delay(), Timer::Stage);
    }

    /// Ends a move, and saves token ownership to disk.
    fn finish_move(&mut self, owns: Option<u32>, ctx: &mut Ctx<'_, Self>) {
        self.moves.stage = Stage::Settled;
        self.apply_change(Change::LocalTokens(owns), ctx);
        // This message belongs to no stream. It only asks for the sync.
        self.send_after_sync(self.me, Cassandra::Stream(0, Stream::Received(0)), ctx);
    }

    /// Runs after each ring delay: advances to the next stage, or restarts stuck streams.
    pub(super) fn advance_move(&mut self, ctx: &mut Ctx<'_, Self>) {
        match self.moves.stage {
            Stage::Settled => {}
            Stage::LearningRing if self.own.status == Status::Rebuilding => self.request_ranges(ctx),
            Stage::LearningRing => self.join(ctx),
            Stage::JoinAnnounced => self.request_ranges(ctx),
            Stage::StreamingIn => {
                let (now, timeout) = (ctx.elapsed(), self.config.ring_delay());
                let is_stuck =
                    |incoming: &IncomingStream| now.saturating_sub(incoming.last_chunk_at) >= timeout;
                if self.moves.incoming.is_empty() || self.moves.incoming.values().any(is_stuck) {
                    return self.request_ranges(ctx);
                }
                self.enter_stage(Stage::StreamingIn, ctx);
            }
            Stage::LeaveAnnounced => self.stream_to_new_replicas(ctx),
            Stage::StreamingOut => {
                let leaving_streams = self
                    .moves
                    .outgoing
                    .iter()
                    .filter(|(_, outgoing)| outgoing.reason == StreamReason::Decommission);
                let leaving_streams: Vec<(u32, u64)> =
                    leaving_streams.map(|(stream_id, _)| *stream_id).collect();
                for stream_id in leaving_streams {
                    self.send_chunk(stream_id, true, ctx);
                }
                self.enter_stage(Stage::StreamingOut, ctx);
            }
        }
    }

    /// Aborts the startup of a new node while another node joins or leaves, as `cassandra.consistent.rangemovement` demands.
    ///
    /// `StorageService` checks when the node starts and again after the ring delay. Any move outlasts that delay, so checking
    /// throughout it refuses the same nodes.
    pub(super) fn refuse_concurrent_join(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.own.status != Status::New || self.moves.stage != Stage::LearningRing {
            return;
        }
        let is_moving =
            |peer: &Peer| peer.alive && matches!(peer.state.status, Status::Joining | Status::Leaving);
        let mover = self.peers.iter().find(|(_, peer)| is_moving(peer)).map(|(node, _)| NodeId(*node));
        if let Some(node) = mover {
            self.moves.stage = Stage::Settled;
            self.halt(HaltReason::JoinRefused(node), ctx);
        }
    }

    /// Announces its own tokens, or those of the dead node that it replaces.
    fn join(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.refuse_concurrent_join(ctx);
        if self.halted.is_some() {
            return;
        }
        if self.ring.current.is_empty() {
            // No seed has answered.
            return self.enter_stage(Stage::LearningRing, ctx);
        }
        if self.config.replace {
            let is_dead = |peer: &Peer| !peer.alive && peer.state.status == Status::Normal;
            let Some(dead_node) = self.peers.iter().find(|(_, peer)| is_dead(peer)).map(|(node, _)| *node)
            else {
                self.moves.stage = Stage::Settled;
                return ctx.notable(|| Text::new("cassandra-nobody-dead"));
            };
            self.own.tokens = self.peers.get(&dead_node).map_or(dead_node, |peer| peer.state.tokens);
            ctx.notable(|| Text::new("cassandra-replaces").with("node", NodeId(dead_node)));
        } else {
            ctx.notable(|| Text::new("cassandra-joins").with("tokens", self.config.num_tokens));
        }
        self.own.status = Status::Joining;
        self.rebuild_ring();
        self.enter_stage(Stage::JoinAnnounced, ctx);
    }

    /// Requests each of its future ranges from the replica that will lose it, so that a write that was on a
    /// quorum stays on a quorum. When it replaces a dead node, any other replica will do.
    fn request_ranges(&mut self, ctx: &mut Ctx<'_, Self>) {
        let ring = Arc::clone(&self.ring);
        let me = self.me;
        let mut ranges_by_source: Map<u32, Vec<RingRange>> = Map::new();
        let mut missing = None;
        let mut assign_source =
            |range: RingRange, source: Option<NodeId>, down_node: Option<NodeId>| match source {
                Some(source) => ranges_by_source.get_or_insert_with(source.0, Vec::new).push(range),
                None => missing = missing.or(down_node),
            };
        if let Some((_, after)) = ring.joins.iter().find(|(node, _)| *node == me.0) {
            let is_replacement = self.own.tokens != me.0;
            for (range, old, new) in changed_ranges(&ring.current, after) {
                if old.contains(&me) || !new.contains(&me) {
                    continue;
                }
                let losing_replica =
                    if is_replacement { None } else { old.iter().copied().find(|node| !new.contains(node)) };
                let source = match losing_replica {
                    Some(node) => self.serves_reads(node).then_some(node),
                    None => old.iter().copied().find(|node| self.serves_reads(*node)),
                };
                assign_source(range, source, losing_replica.or(old.first().copied()));
            }
        } else {
            // A member that has lost its disk fetches the ranges that it already replicates.
            for (range, _) in ring.current.spans() {
                let replicas = ring.current.replicas(range.end);
                if replicas.clone().any(|node| node == me) {
                    assign_source(
                        range,
                        replicas.clone().find(|node| *node != me && self.serves_reads(*node)),
                        None,
                    );
                }
            }
        }
        if let Some(down_node) = missing {
            ctx.notable(|| Text::new("cassandra-source-away").with("node", down_node));
            return self.enter_stage(Stage::JoinAnnounced, ctx);
        }
        self.moves.incoming = Map::new();
        self.moves.source_count = ranges_by_source.len();
        for (source, ranges) in ranges_by_source {
            let session = self.next_session(ctx);
            self.moves.incoming.insert(source, IncomingStream { session, last_chunk_at: ctx.elapsed() });
            self.send(NodeId(source), Cassandra::Stream(session, Stream::Request(ranges.into())), ctx);
        }
        self.enter_stage(Stage::StreamingIn, ctx);
        self.finish_join_if_streamed(ctx);
    }

    /// Becomes a normal member once all streams are complete.
    fn finish_join_if_streamed(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.moves.stage != Stage::StreamingIn || !self.moves.incoming.is_empty() {
            return;
        }
        self.own.status = Status::Normal;
        self.finish_move(Some(self.own.tokens), ctx);
        self.rebuild_ring();
        ctx.notable(|| Text::new("cassandra-joined").with("count", self.moves.received));
    }

    /// Starts to decommission, if enough nodes remain for the replication factor.
    pub(super) fn start_decommission(&mut self, ctx: &mut Ctx<'_, Self>) -> bool {
        let local_datacenter = self.plan.datacenter(self.me);
        let remains = |(node, peer): &(&u32, &Peer)| {
            peer.state.status == Status::Normal && self.plan.datacenter(NodeId(**node)) == local_datacenter
        };
        let others = self.peers.iter().filter(remains).count();
        let busy = self.moves.stage != Stage::Settled || self.own.status != Status::Normal;
        if busy || others < self.plan.config.replication as usize {
            return false;
        }
        self.own.status = Status::Leaving;
        self.rebuild_ring();
        self.enter_stage(Stage::LeaveAnnounced, ctx);
        ctx.notable(|| Text::new("cassandra-leaves"));
        true
    }

    /// Streams its rows to their new replicas.
    fn stream_to_new_replicas(&mut self, ctx: &mut Ctx<'_, Self>) {
        let ring = Arc::clone(&self.ring);
        let empty = Tokens::default();
        let mut ranges_by_target: Map<u32, Vec<RingRange>> = Map::new();
        for (range, old, new) in changed_ranges(&ring.current, ring.after_leaves.as_ref().unwrap_or(&empty)) {
            if old.contains(&self.me) {
                for new_replica in new.iter().filter(|node| !old.contains(node)) {
                    ranges_by_target.get_or_insert_with(new_replica.0, Vec::new).push(range);
                }
            }
        }
        self.enter_stage(Stage::StreamingOut, ctx);
        for (new_replica, ranges) in ranges_by_target {
            self.start_stream(NodeId(new_replica), ranges.into(), StreamReason::Decommission, ctx);
        }
        self.finish_leave_if_streamed(ctx);
    }

    fn next_session(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.moves.last_session += 1;
        u64::from(ctx.incarnation()) << 48 | u64::from(self.me.0) << 32 | self.moves.last_session
    }

    pub(super) fn start_stream(
        &mut self,
        to: NodeId,
        ranges: Arc<[RingRange]>,
        reason: StreamReason,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let stream_id = (to.0, self.next_session(ctx));
        self.moves.outgoing.insert(stream_id, OutgoingStream::new(ranges, reason));
        self.send_chunk(stream_id, false, ctx);
    }

    /// Requests a stream of these ranges for a repair exchange.
    pub(super) fn request_stream(
        &mut self,
        from: NodeId,
        ranges: Arc<[RingRange]>,
        sync: u64,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let session = self.next_session(ctx);
        self.moves.repair_sessions.insert(session, sync);
        self.send(from, Cassandra::Stream(session, Stream::Request(ranges)), ctx);
    }

    /// Leaves the ring once all of its rows have been streamed.
    fn finish_leave_if_streamed(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.moves.stage != Stage::StreamingOut
            || self.moves.outgoing.values().any(|outgoing| outgoing.reason == StreamReason::Decommission)
        {
            return;
        }
        self.own.status = Status::Left;
        self.finish_move(None, ctx);
        self.rebuild_ring();
        ctx.notable(|| Text::new("cassandra-left"));
    }

    /// Sends the next chunk of a stream, or resends the current one.
    fn send_chunk(&mut self, stream_id: (u32, u64), is_retry: bool, ctx: &mut Ctx<'_, Self>) {
        let Some(outgoing) = self.moves.outgoing.get_mut(&stream_id) else { return };
        if !is_retry {
            outgoing.first_key = outgoing.next_key;
        }
        let is_wanted = |key: u64| {
            let position = ring_position(key);
            outgoing.ranges.iter().any(|range| contains(range, position))
        };
        let rows = self.store.cells.range_from(&outgoing.first_key).filter(|(key, _)| is_wanted(**key));
        let mut rows: Vec<(u64, Cell)> =
            rows.map(|(key, cell)| (*key, *cell)).take(ROWS_PER_CHUNK + 1).collect();
        let next = rows.get(ROWS_PER_CHUNK).map(|(key, _)| *key);
        rows.truncate(ROWS_PER_CHUNK);
        outgoing.is_last_chunk = next.is_none();
        outgoing.next_key = next.unwrap_or(outgoing.first_key);
        let message = Stream::Rows(outgoing.chunk, rows.into(), outgoing.is_last_chunk);
        self.send(NodeId(stream_id.0), Cassandra::Stream(stream_id.1, message), ctx);
    }

    pub(super) fn handle_stream(
        &mut self,
        from: NodeId,
        session: u64,
        message: Stream,
        ctx: &mut Ctx<'_, Self>,
    ) {
        match message {
            Stream::Request(ranges) => {
                let outgoing = OutgoingStream::new(ranges, StreamReason::Requested);
                self.moves.outgoing.insert((from.0, session), outgoing);
                self.send_chunk((from.0, session), false, ctx);
            }
            Stream::Rows(chunk, rows, is_last) => {
                for (key, cell) in rows.iter() {
                    self.store_cell(*key, *cell, ctx);
                }
                self.moves.received += rows.len() as u64;
                let now = ctx.elapsed();
                let incoming =
                    self.moves.incoming.get_mut(&from.0).filter(|incoming| incoming.session == session);
                let is_wanted = incoming.is_some() || self.moves.repair_sessions.contains_key(&session);
                if let Some(incoming) = incoming {
                    incoming.last_chunk_at = now;
                }
                if is_wanted && is_last {
                    // The stream is complete only once its rows are on disk.
                    self.send_after_sync(self.me, Cassandra::Stream(session, Stream::Received(chunk)), ctx);
                }
                self.send_after_sync(from, Cassandra::Stream(session, Stream::Received(chunk)), ctx);
            }
            Stream::Received(_) if from == self.me => {
                let before = self.moves.incoming.len();
                self.moves.incoming.retain(|_, incoming| incoming.session != session);
                if self.moves.incoming.len() < before {
                    self.finish_join_if_streamed(ctx);
                }
                if let Some(sync) = self.moves.repair_sessions.remove(&session) {
                    self.on_sync_stream_done(sync, ctx);
                }
            }
            Stream::Received(chunk) => {
                let stream_id = (from.0, session);
                let Some(outgoing) =
                    self.moves.outgoing.get_mut(&stream_id).filter(|outgoing| outgoing.chunk == chunk)
                else {
                    return;
                };
                if !outgoing.is_last_chunk {
                    outgoing.chunk += 1;
                    return self.send_chunk(stream_id, false, ctx);
                }
                match self.moves.outgoing.remove(&stream_id).map(|outgoing| outgoing.reason) {
                    Some(StreamReason::Repair(sync)) => self.on_sync_stream_done(sync, ctx),
                    _ => self.finish_leave_if_streamed(ctx),
                }
            }
        }
    }
}
