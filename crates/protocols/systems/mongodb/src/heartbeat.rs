//! Heartbeats, and the view of the other members that they provide (`TopologyCoordinator`).

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::later::Later;
use super::message::{Beat, Mongo, Pulse, State};
use super::oplog::OpTime;
use super::server::{Server, ServerCtx, Timer};

/// The number of retries before a heartbeat fails (`kMaxHeartbeatRetries`).
const RETRIES: u32 = 2;

/// A member's view of another member.
#[derive(Clone, Copy, Debug)]
pub struct Peer {
    /// The other member.
    pub node: NodeId,
    /// Whether it answered the last heartbeat.
    pub up: bool,
    /// The state that it reported.
    pub state: State,
    /// Its term.
    pub term: u64,
    /// Its sync source.
    pub source: Option<NodeId>,
    /// Whether it can stand for election.
    pub electable: bool,
    /// Its last applied entry, according to its last heartbeat response.
    pub beat: OpTime,
    /// Its last applied entry, according to heartbeats or position updates.
    pub applied: OpTime,
    /// Its last durable entry.
    pub durable: OpTime,
    /// The moving average of the round-trip time (ns).
    pub ping: Nanos,
    /// The number of heartbeats that it has answered.
    pub pings: u32,
    /// When it was last known to be alive, directly or through a forwarded position.
    heard: Nanos,
    stale: bool,
    /// Whether a heartbeat to it has completed or failed since heartbeats were restarted.
    pub(super) fresh: bool,
    pub(super) number: u32,
    /// When the pending heartbeat was first sent, and when it was last retried.
    asked: Option<(Nanos, Nanos)>,
    missed: u32,
    timer: Later,
}

impl Peer {
    /// Creates the view of a member that has not been contacted yet.
    #[must_use]
    pub fn new(node: NodeId) -> Self {
        Self {
            node,
            up: false,
            state: State::Unknown,
            term: 0,
            source: None,
            electable: false,
            beat: OpTime::default(),
            applied: OpTime::default(),
            durable: OpTime::default(),
            ping: 0,
            pings: 0,
            heard: 0,
            stale: false,
            fresh: false,
            number: 0,
            asked: None,
            missed: 0,
            timer: Later::default(),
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
    pub(super) fn peer(&mut self, node: NodeId) -> Option<&mut Peer> {
        self.peers.iter_mut().find(|peer| peer.node == node)
    }

    /// This member's view of `node`.
    #[must_use]
    pub fn knows(&self, node: NodeId) -> Option<&Peer> {
        self.peers.iter().find(|peer| peer.node == node)
    }

    /// Sends a heartbeat. If one is pending, this counts as a retry.
    pub(super) fn beat(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let (now, silence) = (ctx.elapsed(), self.config.silence);
        let (term, primary) = (self.term, self.primary);
        let Some(peer) = self.peer(to) else { return };
        let began = peer.asked.map(|(began, _)| began).filter(|began| began + silence > now).unwrap_or(now);
        peer.asked = Some((began, now));
        peer.number += 1;
        peer.timer.at(began + silence, Timer::Beat(to.0), ctx);
        Self::say(to, Mongo::Heartbeat(Beat { number: peer.number, term, primary }), ctx);
    }

    /// Sends heartbeats to all members now, to announce a new primary or to learn about one.
    pub(super) fn beat_all(&mut self, anew: bool, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        for at in 0..self.peers.len() {
            let peer = &mut self.peers[at];
            if anew || peer.asked.is_none() {
                (peer.fresh, peer.heard, peer.stale) = (false, now, false);
                let node = peer.node;
                self.beat(node, ctx);
            }
        }
    }

    /// The interval until the next heartbeat. It is shorter while the member has no sync source.
    fn pace(&self) -> Nanos {
        let (usual, half) = (self.config.heartbeat, self.config.election / 2);
        match self.state {
            State::Arbiter => usual.min(half),
            State::Primary => usual,
            _ if self.fetcher.source.is_none() => (usual / 4).min(half),
            _ => usual,
        }
    }

    pub(super) fn beat_timer(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let Some(peer) = self.peer(to) else { return };
        if !peer.timer.fired(Timer::Beat(to.0), ctx) {
            return;
        }
        if peer.asked.is_some() { self.silent(to, ctx) } else { self.beat(to, ctx) }
    }

    /// Retries the pending heartbeat, up to twice, after a refused or reset connection.
    pub(super) fn beat_lost(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let Some(peer) = self.peer(to) else { return };
        if peer.asked.is_none() {
            return;
        }
        peer.missed += 1;
        if peer.missed > RETRIES { self.silent(to, ctx) } else { self.beat(to, ctx) }
    }

    /// Marks a member as down after its heartbeat failed.
    fn silent(&mut self, node: NodeId, ctx: &mut ServerCtx<'_>) {
        let next = ctx.elapsed() + self.pace();
        let Some(peer) = self.peer(node) else { return };
        if peer.up {
            ctx.note(|| Text::new("mongodb-down").with("member", node));
        }
        (peer.up, peer.state, peer.beat, peer.electable) = (false, State::Unknown, OpTime::default(), false);
        (peer.asked, peer.missed, peer.fresh) = (None, 0, true);
        peer.timer.at(next.max(ctx.elapsed() + 1), Timer::Beat(node.0), ctx);
        self.find_primary();
        self.catch_up(ctx);
    }

    /// Answers another member's heartbeat.
    pub(super) fn heartbeat(&mut self, from: NodeId, beat: Beat, ctx: &mut ServerCtx<'_>) {
        self.heard(from, ctx);
        let pulse = Pulse {
            number: beat.number,
            term: self.term,
            state: self.state,
            // A member in initial sync does not count toward any write concern.
            applied: if self.state == State::Startup2 { OpTime::default() } else { self.applied() },
            durable: if self.state == State::Startup2 { OpTime::default() } else { self.durable },
            committed: self.committed,
            source: self.fetcher.source,
            electable: self.hindrance(None, ctx.elapsed()).is_none(),
        };
        Self::say(from, Mongo::Pulse(pulse), ctx);
        // A new primary has announced itself. Send heartbeats now to learn its state.
        if beat.primary == Some(from) && self.primary != Some(from) && beat.term >= self.term {
            self.beat_all(false, ctx);
        }
    }

    /// Handles a heartbeat response.
    pub(super) fn pulse(&mut self, from: NodeId, pulse: Pulse, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let Some(peer) = self.peer(from) else { return };
        let Some((_, sent)) = peer.asked.filter(|_| peer.number == pulse.number) else { return };
        let trip = now - sent;
        peer.ping = if peer.pings == 0 { trip } else { (4 * peer.ping + trip) / 5 };
        (peer.pings, peer.asked, peer.missed, peer.fresh) = (peer.pings + 1, None, 0, true);
        (peer.up, peer.state, peer.term) = (true, pulse.state, pulse.term);
        (peer.source, peer.electable, peer.beat) = (pulse.source, pulse.electable, pulse.applied);
        let news = peer.advance(pulse.applied, pulse.durable);
        self.heard(from, ctx);
        if !matches!(self.state, State::Startup2 | State::Rollback) {
            self.commit(pulse.committed, false);
        }
        self.hear_term(pulse.term, ctx);
        self.find_primary();
        if pulse.state == State::Primary && pulse.term == self.term {
            self.postpone_election(ctx);
            self.consider_takeover(from, ctx);
        } else if news {
            self.count();
        }
        self.catch_up(ctx);
        let next = now + self.pace();
        if let Some(peer) = self.peer(from) {
            peer.timer.at(next, Timer::Beat(from.0), ctx);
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
    pub(super) fn heard(&mut self, from: NodeId, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let Some(peer) = self.peer(from) else { return };
        peer.heard = now;
        if std::mem::take(&mut peer.stale) {
            self.watch_liveness(ctx);
        }
    }

    /// Records a member's reported position. Returns whether it advanced.
    pub(super) fn advanced(
        &mut self,
        (node, applied, durable): (NodeId, OpTime, OpTime),
        ctx: &mut ServerCtx<'_>,
    ) -> bool {
        self.heard(node, ctx);
        self.peer(node).is_some_and(|peer| peer.advance(applied, durable))
    }

    /// Schedules the primary's check for members that have been silent for the election timeout.
    pub(super) fn watch_liveness(&mut self, ctx: &mut ServerCtx<'_>) {
        let heard = self.peers.iter().filter(|peer| !peer.stale).map(|peer| peer.heard).min();
        if let (State::Primary, Some(heard)) = (self.state, heard) {
            let due = (heard + self.config.election).max(ctx.elapsed() + 1);
            self.liveness.at(due, Timer::Liveness, ctx);
        }
    }

    pub(super) fn liveness_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.liveness.fired(Timer::Liveness, ctx) || self.state != State::Primary {
            return;
        }
        let (now, patience) = (ctx.elapsed(), self.config.election);
        let mut gone = false;
        for peer in self.peers.iter_mut().filter(|peer| !peer.stale && now - peer.heard >= patience) {
            (peer.stale, peer.up, peer.state, gone) = (true, false, State::Unknown, true);
        }
        if gone && !self.sees_majority() {
            ctx.notable(|| Text::new("mongodb-no-majority"));
            self.step_down(ctx);
        } else {
            self.watch_liveness(ctx);
        }
    }

    /// Whether the members that are up have a majority of the votes.
    pub(super) fn sees_majority(&self) -> bool {
        let votes = |node: NodeId| self.set.seat(node).is_some_and(|seat| seat.votes);
        let others = self.peers.iter().filter(|peer| peer.up && votes(peer.node)).count();
        others + usize::from(votes(self.me)) >= self.set.majority()
    }

    /// The live members with a known position, which is forwarded to the sync source.
    pub(super) fn live(&self) -> impl Iterator<Item = &Peer> {
        self.peers.iter().filter(|peer| !peer.stale && peer.applied != OpTime::default())
    }
}
