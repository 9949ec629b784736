//! Heartbeats, and the view of the other members that they provide (`TopologyCoordinator`).

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::deadline::Deadline;
use super::message::{HeartbeatRequest, HeartbeatResponse, Mongo, State};
use super::oplog::OpTime;
use super::server::{Server, ServerCtx, Timer};

/// The number of retries before a heartbeat fails (`kMaxHeartbeatRetries`).
const MAX_RETRIES: u32 = 2;

/// A member's view of another member.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Peer {
    pub node: NodeId,
    /// Whether it answered the last heartbeat.
    pub up: bool,
    /// The state that it reported.
    pub state: State,
    pub term: u64,
    pub source: Option<NodeId>,
    pub electable: bool,
    /// Its last applied entry, according to its last heartbeat response.
    pub heartbeat_optime: OpTime,
    /// Its last applied entry, according to heartbeats or position updates.
    pub applied: OpTime,
    pub durable: OpTime,
    /// The moving average of the round-trip time.
    pub ping: Nanos,
    /// The number of heartbeats that it has answered.
    pub pings: u32,
    /// When it was last known to be alive, directly or through a forwarded position.
    pub(crate) last_contact: Nanos,
    /// Whether the primary has had no contact with it for the election timeout.
    pub(crate) stale: bool,
    /// Whether a heartbeat to it has completed or failed since heartbeats were restarted.
    pub(super) updated_since_restart: bool,
    pub(super) number: u32,
    /// When the pending heartbeat was first sent, and when it was last retried.
    pub(crate) pending_heartbeat: Option<(Nanos, Nanos)>,
    retries: u32,
    timer: Deadline,
}

impl Peer {
    /// Creates the view of a member that has not been contacted yet.
    pub(crate) fn new(node: NodeId) -> Self {
        Self {
            node,
            up: false,
            state: State::Unknown,
            term: 0,
            source: None,
            electable: false,
            heartbeat_optime: OpTime::default(),
            applied: OpTime::default(),
            durable: OpTime::default(),
            ping: 0,
            pings: 0,
            last_contact: 0,
            stale: false,
            updated_since_restart: false,
            number: 0,
            pending_heartbeat: None,
            retries: 0,
            timer: Deadline::default(),
        }
    }

    /// Records the member's progress. Returns whether it advanced.
    fn advance(&mut self, applied: OpTime, durable: OpTime) -> bool {
        let before = (self.applied, self.durable);
        (self.applied, self.durable) = (self.applied.max(applied), self.durable.max(durable));
        before != (self.applied, self.durable)
    }
}

impl Server {
    pub(super) fn peer_mut(&mut self, node: NodeId) -> Option<&mut Peer> {
        self.peers.iter_mut().find(|peer| peer.node == node)
    }

    /// This member's view of `node`.
    pub(crate) fn peer(&self, node: NodeId) -> Option<&Peer> {
        self.peers.iter().find(|peer| peer.node == node)
    }

    /// Sends a heartbeat. If one is pending, this counts as a retry.
    pub(super) fn send_heartbeat(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let (now, timeout) = (ctx.elapsed(), self.config.silence);
        let (term, primary) = (self.term, self.primary);
        let Some(peer) = self.peer_mut(to) else { return };
        let first_sent_at = peer
            .pending_heartbeat
            .map(|(first_sent_at, _)| first_sent_at)
            .filter(|first_sent_at| first_sent_at + timeout > now)
            .unwrap_or(now);
        peer.pending_heartbeat = Some((first_sent_at, now));
        peer.number += 1;
        peer.timer.set(first_sent_at + timeout, Timer::Heartbeat(to.0), ctx);
        Self::send(to, Mongo::Heartbeat(HeartbeatRequest { number: peer.number, term, primary }), ctx);
    }

    /// Sends heartbeats to all members now, to announce a new primary or to learn about one.
    pub(super) fn restart_heartbeats(&mut self, restart_pending: bool, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        for index in 0..self.peers.len() {
            let peer = &mut self.peers[index];
            if restart_pending || peer.pending_heartbeat.is_none() {
                (peer.updated_since_restart, peer.last_contact, peer.stale) = (false, now, false);
                let node = peer.node;
                self.send_heartbeat(node, ctx);
            }
        }
    }

    /// The interval until the next heartbeat. It is shorter while the member has no sync source.
    fn heartbeat_interval(&self) -> Nanos {
        let (usual, half) = (self.config.heartbeat, self.config.election / 2);
        match self.state {
            State::Arbiter => usual.min(half),
            State::Primary => usual,
            _ if self.fetcher.source.is_none() => (usual / 4).min(half),
            _ => usual,
        }
    }

    pub(super) fn heartbeat_timer(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let Some(peer) = self.peer_mut(to) else { return };
        if !peer.timer.fired(Timer::Heartbeat(to.0), ctx) {
            return;
        }
        if peer.pending_heartbeat.is_some() { self.mark_down(to, ctx) } else { self.send_heartbeat(to, ctx) }
    }

    /// Retries the pending heartbeat, up to twice, after a refused or reset connection.
    pub(super) fn retry_heartbeat(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let Some(peer) = self.peer_mut(to) else { return };
        if peer.pending_heartbeat.is_none() {
            return;
        }
        peer.retries += 1;
        if peer.retries > MAX_RETRIES { self.mark_down(to, ctx) } else { self.send_heartbeat(to, ctx) }
    }

    /// Marks a member as down after its heartbeat failed.
    fn mark_down(&mut self, node: NodeId, ctx: &mut ServerCtx<'_>) {
        let next = ctx.elapsed() + self.heartbeat_interval();
        let Some(peer) = self.peer_mut(node) else { return };
        if peer.up {
            ctx.note(|| Text::new("mongodb-down").with("member", node));
        }
        (peer.up, peer.state, peer.heartbeat_optime, peer.electable) =
            (false, State::Unknown, OpTime::default(), false);
        (peer.pending_heartbeat, peer.retries, peer.updated_since_restart) = (None, 0, true);
        peer.timer.set(next.max(ctx.elapsed() + 1), Timer::Heartbeat(node.0), ctx);
        self.find_primary();
        self.catch_up(ctx);
    }

    pub(super) fn handle_heartbeat(
        &mut self,
        from: NodeId,
        heartbeat: HeartbeatRequest,
        ctx: &mut ServerCtx<'_>,
    ) {
        self.record_contact(from, ctx);
        let response = HeartbeatResponse {
            number: heartbeat.number,
            term: self.term,
            state: self.state,
            // A member in initial sync does not count toward any write concern.
            applied: if self.state == State::Startup2 { OpTime::default() } else { self.applied() },
            durable: if self.state == State::Startup2 { OpTime::default() } else { self.durable },
            committed: self.committed,
            source: self.fetcher.source,
            electable: self.reason_not_to_stand(None, ctx.elapsed()).is_none(),
        };
        Self::send(from, Mongo::HeartbeatResponse(response), ctx);
        // A new primary has announced itself. Send heartbeats now to learn its state.
        if heartbeat.primary == Some(from) && self.primary != Some(from) && heartbeat.term >= self.term {
            self.restart_heartbeats(false, ctx);
        }
    }

    pub(super) fn handle_heartbeat_response(
        &mut self,
        from: NodeId,
        response: HeartbeatResponse,
        ctx: &mut ServerCtx<'_>,
    ) {
        let now = ctx.elapsed();
        let Some(peer) = self.peer_mut(from) else { return };
        if peer.number != response.number {
            return;
        }
        let Some((_, sent)) = peer.pending_heartbeat else { return };
        let round_trip = now - sent;
        peer.ping = if peer.pings == 0 { round_trip } else { (4 * peer.ping + round_trip) / 5 };
        peer.pings += 1;
        (peer.pending_heartbeat, peer.retries, peer.updated_since_restart) = (None, 0, true);
        (peer.up, peer.state, peer.term) = (true, response.state, response.term);
        (peer.source, peer.electable, peer.heartbeat_optime) =
            (response.source, response.electable, response.applied);
        let has_advanced = peer.advance(response.applied, response.durable);
        self.record_contact(from, ctx);
        if !matches!(self.state, State::Startup2 | State::Rollback) {
            self.advance_commit_point(response.committed, false);
        }
        self.update_term(response.term, ctx);
        self.find_primary();
        if response.state == State::Primary && response.term == self.term {
            self.reset_election_timeout(ctx);
            self.consider_takeover(from, ctx);
        } else if has_advanced {
            self.update_commit_point();
        }
        self.catch_up(ctx);
        let next = now + self.heartbeat_interval();
        if let Some(peer) = self.peer_mut(from) {
            peer.timer.set(next, Timer::Heartbeat(from.0), ctx);
        }
    }

    /// Determines the primary from the states that the other members reported.
    fn find_primary(&mut self) {
        if self.state != State::Primary {
            let primaries = self.peers.iter().filter(|peer| peer.up && peer.state == State::Primary);
            self.primary = primaries.max_by_key(|peer| peer.term).map(|peer| peer.node);
        }
    }

    /// Records that a member is alive, whether that was learned directly or through another member.
    pub(super) fn record_contact(&mut self, from: NodeId, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let Some(peer) = self.peer_mut(from) else { return };
        peer.last_contact = now;
        if peer.stale {
            peer.stale = false;
            self.watch_liveness(ctx);
        }
    }

    /// Records a member's reported position. Returns whether it advanced.
    pub(super) fn update_position(
        &mut self,
        (node, applied, durable): (NodeId, OpTime, OpTime),
        ctx: &mut ServerCtx<'_>,
    ) -> bool {
        self.record_contact(node, ctx);
        self.peer_mut(node).is_some_and(|peer| peer.advance(applied, durable))
    }

    /// Schedules the primary's check for members that have been silent for the election timeout.
    pub(super) fn watch_liveness(&mut self, ctx: &mut ServerCtx<'_>) {
        let last_contact = self.peers.iter().filter(|peer| !peer.stale).map(|peer| peer.last_contact).min();
        if let (State::Primary, Some(last_contact)) = (self.state, last_contact) {
            let due = (last_contact + self.config.election).max(ctx.elapsed() + 1);
            self.liveness_check.set(due, Timer::Liveness, ctx);
        }
    }

    pub(super) fn liveness_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.liveness_check.fired(Timer::Liveness, ctx) || self.state != State::Primary {
            return;
        }
        let (now, timeout) = (ctx.elapsed(), self.config.election);
        let mut has_lost_member = false;
        for peer in self.peers.iter_mut().filter(|peer| !peer.stale && now - peer.last_contact >= timeout) {
            (peer.stale, peer.up, peer.state) = (true, false, State::Unknown);
            has_lost_member = true;
        }
        if has_lost_member && !self.sees_majority() {
            ctx.notable(|| Text::new("mongodb-no-majority"));
            self.step_down(ctx);
        } else {
            self.watch_liveness(ctx);
        }
    }

    /// Whether the members that are up have a majority of the votes.
    pub(super) fn sees_majority(&self) -> bool {
        let is_voter = |node: NodeId| self.set.member(node).is_some_and(|member| member.votes);
        let others = self.peers.iter().filter(|peer| peer.up && is_voter(peer.node)).count();
        others + usize::from(is_voter(self.id)) >= self.set.majority()
    }

    /// The live members with a known position, which is forwarded to the sync source.
    pub(super) fn live_peers(&self) -> impl Iterator<Item = &Peer> {
        self.peers.iter().filter(|peer| !peer.stale && peer.applied != OpTime::default())
    }
}
