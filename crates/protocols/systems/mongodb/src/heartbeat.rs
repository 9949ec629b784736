//! Heartbeats, and what a member knows of the others by them (`TopologyCoordinator`).

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::later::Later;
use super::message::{Beat, Mongo, Pulse, State};
use super::oplog::OpTime;
use super::server::{Server, ServerCtx, Timer};

/// Refused connections after which a heartbeat has failed (`kMaxHeartbeatRetries`).
const RETRIES: u32 = 2;

/// What a member knows of another one.
#[derive(Clone, Copy, Debug)]
pub struct Peer {
    /// Who.
    pub node: NodeId,
    /// It has answered the last heartbeat.
    pub up: bool,
    /// What it was then.
    pub state: State,
    /// Its term.
    pub term: u64,
    /// From whom it copied.
    pub source: Option<NodeId>,
    /// It would stand for election.
    pub electable: bool,
    /// The last entry that it had by its heartbeat.
    pub beat: OpTime,
    /// The last entry that it is known to have applied, by whatever way.
    pub applied: OpTime,
    /// The last one that is known to be on its disk.
    pub durable: OpTime,
    /// A mean round trip (ns), and how many there were.
    pub ping: Nanos,
    /// How many heartbeats it has answered.
    pub pings: u32,
    /// When it was last heard of, also through others.
    heard: Nanos,
    stale: bool,
    /// Heard of since heartbeats began anew.
    pub(super) fresh: bool,
    pub(super) number: u32,
    /// Since when a heartbeat to it is under way, retries included; and when the last try was sent.
    asked: Option<(Nanos, Nanos)>,
    missed: u32,
    timer: Later,
}

impl Peer {
    /// One of whom nothing is known.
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

    /// Takes note of how far it has got; whether that is news.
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

    /// What is known of another member.
    #[must_use]
    pub fn knows(&self, node: NodeId) -> Option<&Peer> {
        self.peers.iter().find(|peer| peer.node == node)
    }

    /// Sends a heartbeat; one that is under way goes on as another try.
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

    /// To all, at once: a new primary tells of itself, or somebody wants to know who is the primary.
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

    /// How long until the next heartbeat: who looks for a sync source asks more often.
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

    /// A connection was refused, or broke: the heartbeat on it is tried again, twice.
    pub(super) fn beat_lost(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let Some(peer) = self.peer(to) else { return };
        if peer.asked.is_none() {
            return;
        }
        peer.missed += 1;
        if peer.missed > RETRIES { self.silent(to, ctx) } else { self.beat(to, ctx) }
    }

    /// A heartbeat has failed: that member is down.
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

    /// Somebody else's heartbeat.
    pub(super) fn heartbeat(&mut self, from: NodeId, beat: Beat, ctx: &mut ServerCtx<'_>) {
        self.heard(from, ctx);
        let pulse = Pulse {
            number: beat.number,
            term: self.term,
            state: self.state,
            // Who copies everything does not count for any write.
            applied: if self.state == State::Startup2 { OpTime::default() } else { self.applied() },
            durable: if self.state == State::Startup2 { OpTime::default() } else { self.durable },
            committed: self.committed,
            source: self.fetcher.source,
            electable: self.hindrance(None, ctx.elapsed()).is_none(),
        };
        Self::say(from, Mongo::Pulse(pulse), ctx);
        // A new primary told of itself: its own answer to a heartbeat will say the rest.
        if beat.primary == Some(from) && self.primary != Some(from) && beat.term >= self.term {
            self.beat_all(false, ctx);
        }
    }

    /// The answer to a heartbeat.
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

    /// Who is the primary, by what the others said of themselves.
    fn find_primary(&mut self) {
        if self.state != State::Primary {
            let primaries = self.peers.iter().filter(|peer| peer.up && peer.state == State::Primary);
            self.primary = primaries.max_by_key(|peer| peer.term).map(|peer| peer.node);
        }
    }

    /// A sign of life, directly or through others.
    pub(super) fn heard(&mut self, from: NodeId, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        let Some(peer) = self.peer(from) else { return };
        peer.heard = now;
        if std::mem::take(&mut peer.stale) {
            self.watch_liveness(ctx);
        }
    }

    /// How far somebody has got, by whatever way; whether that is news.
    pub(super) fn advanced(
        &mut self,
        (node, applied, durable): (NodeId, OpTime, OpTime),
        ctx: &mut ServerCtx<'_>,
    ) -> bool {
        self.heard(node, ctx);
        self.peer(node).is_some_and(|peer| peer.advance(applied, durable))
    }

    /// A primary looks for members that were silent for the election timeout.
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

    /// Whether those that are up have a majority of the votes.
    pub(super) fn sees_majority(&self) -> bool {
        let votes = |node: NodeId| self.set.seat(node).is_some_and(|seat| seat.votes);
        let others = self.peers.iter().filter(|peer| peer.up && votes(peer.node)).count();
        others + usize::from(votes(self.me)) >= self.set.majority()
    }

    /// Those who are not known to be silent, with how far they have got: for the sync source.
    pub(super) fn live(&self) -> impl Iterator<Item = &Peer> {
        self.peers.iter().filter(|peer| !peer.stale && peer.applied != OpTime::default())
    }
}
