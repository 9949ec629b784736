//! What machines say to each other, and what each of them does.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Function, Operation, Outcome};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, ClusterView, Detail, NodeView, Text};

use super::estimate::{Estimate, Exchange};
use super::view::{self, own, signed};
use super::{Config, Mistake};
use netsplit_parts::messages;

/// Exchanges that the filter looks at.
const FILTER: usize = 8;

messages! {
    /// What machines say to each other.
    pub enum Say {
        /// Number and when it was sent, by the sender's clock.
        Ping(u64, Nanos): Client Circle,
        /// The ping's number and time, when it was received and when this was sent, by the answering machine's clock.
        Pong(u64, Nanos, Nanos, Nanos): Client HollowCircle,
    } by hand
}

impl Message for Say {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// As runs had it before messages had digests by themselves.
    fn digest(&self) -> u64 {
        match self {
            Self::Ping(number, t1) => digest::of(&[0, *number, *t1]),
            Self::Pong(number, t1, t2, t3) => digest::of(&[1, *number, *t1, *t2, *t3]),
        }
    }
}

/// What a machine waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Time for the next ping.
    Next,
    /// The answer to a ping that was received then is due.
    Answer(NodeId, u64, Nanos, Nanos),
    /// A ping of this number counts as lost.
    Lost(u64),
}

/// What a machine knows of another one's clock.
#[derive(Clone, Debug, Default)]
pub struct Peer {
    /// The last exchanges, newest last.
    pub exchanges: Vec<Exchange>,
}

/// A machine's clocks at its latest event.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Now {
    pub(super) life: u32,
    /// Since this life began (ns): it never jumps.
    pub(super) elapsed: Nanos,
    /// The wall clock (ns).
    pub(super) clock: Nanos,
}

impl Now {
    fn of(ctx: &Ctx<'_, Machine>) -> Self {
        Self { life: ctx.incarnation(), elapsed: ctx.elapsed(), clock: ctx.clock() }
    }
}

/// A machine.
#[derive(Clone, Debug)]
pub struct Machine {
    pub(super) config: Arc<Config>,
    machines: u32,
    pub(super) now: Now,
    sent: u64,
    /// When it sent the last pings, by its own clock.
    latest: Nanos,
    /// Number of a ping that is not answered yet, to whom.
    pub(super) open: Map<u64, NodeId>,
    pub(super) peers: Map<u32, Peer>,
    /// Pings that came before they were sent, by the logs.
    pub(super) impossible: u64,
    /// From whom such pings came.
    warned: Map<u32, ()>,
}

impl Machine {
    pub(super) fn new(config: Arc<Config>, machines: u32) -> Self {
        let (open, peers, warned) = (Map::new(), Map::new(), Map::new());
        Self { config, machines, now: Now::default(), sent: 0, latest: 0, open, peers, impossible: 0, warned }
    }

    /// What it knows of another one, by its number.
    #[must_use]
    pub fn peer(&self, node: NodeId) -> Option<&Peer> {
        self.peers.get(&node.0)
    }

    /// Cristian's estimate by the last exchange with another machine.
    #[must_use]
    pub fn cristian(&self, node: NodeId) -> Option<Estimate> {
        let last = self.peer(node)?.exchanges.last()?;
        Some(last.cristian(self.config.least, self.config.drift))
    }

    /// NTP's estimate by the last exchange.
    #[must_use]
    pub fn ntp(&self, node: NodeId) -> Option<Estimate> {
        self.peer(node)?.exchanges.last().map(|last| last.ntp(self.config.drift))
    }

    /// NTP's estimate by the exchange of the filter that it believes, as of the reading `now` of its own clock: both clocks
    /// may have drifted since.
    #[must_use]
    pub fn filtered(&self, node: NodeId, now: Nanos) -> Option<Estimate> {
        let best = self.peer(node)?.exchanges.iter().min_by_key(|exchange| exchange.delay())?;
        let estimate = best.ntp(self.config.drift);
        let age = u128::from(now.saturating_sub(best.t4));
        let aged = (2 * age * u128::from(self.config.drift)).div_ceil(1_000_000) as Nanos;
        Some(Estimate { error: estimate.error.saturating_add(aged), ..estimate })
    }

    fn ping_all(&mut self, ctx: &mut Ctx<'_, Self>) {
        let me = ctx.me();
        self.latest = ctx.clock();
        for peer in (0..self.machines).map(NodeId).filter(|peer| *peer != me) {
            // Unique over lives, and not among the numbers of operations by hand.
            let number = (u64::from(ctx.incarnation() & 0x3ff) << 20) | (self.sent & 0xf_ffff);
            self.sent += 1;
            self.open.insert(number, peer);
            let operation = Operation { number, function: Function::Call, key: 0, value: 0, expected: 0 };
            ctx.invoke(operation, ctx.elapsed());
            let clock = ctx.clock();
            ctx.note(|| {
                Text::new("ping-sent").with("peer", peer).with("number", number).with("clock", own(clock))
            });
            ctx.send(peer, Say::Ping(number, clock));
            ctx.set_timer(self.config.timeout, Wait::Lost(number));
        }
        ctx.set_timer(self.config.interval, Wait::Next);
    }

    fn pinged(&mut self, from: NodeId, number: u64, t1: Nanos, ctx: &mut Ctx<'_, Self>) {
        let t2 = ctx.clock();
        let text = |id| {
            let text = Text::new(id).with("peer", from).with("number", number).with("clock", own(t2));
            text.with("early", Arg::Time(t1.saturating_sub(t2)))
        };
        if t2 < t1 {
            self.impossible += 1;
            // One is worth a stop; the others say the same.
            if self.warned.add(from.0) {
                ctx.notable(|| text("ping-impossible"));
            } else {
                ctx.note(|| text("ping-impossible"));
            }
        } else {
            ctx.note(|| text("ping-received"));
        }
        if self.config.turnaround == 0 {
            ctx.send(from, Say::Pong(number, t1, t2, t2));
        } else {
            ctx.set_timer(self.config.turnaround, Wait::Answer(from, number, t1, t2));
        }
    }

    fn answered(&mut self, from: NodeId, number: u64, mut times: Exchange, ctx: &mut Ctx<'_, Self>) {
        // A late or second answer says nothing that is asked for.
        if self.open.get(&number) != Some(&from) {
            return;
        }
        self.open.remove(&number);
        if self.config.broken == Mistake::AnyAnswer {
            times.t1 = self.latest;
        }
        let peer = self.peers.get_or_insert_with(from.0, Peer::default);
        if peer.exchanges.len() == FILTER {
            peer.exchanges.remove(0);
        }
        peer.exchanges.push(times);
        let ntp = times.ntp(self.config.drift);
        ctx.note(|| {
            let text = Text::new("ping-answered").with("peer", from).with("number", number);
            let text = text.with("clock", own(times.t4)).with("offset", signed(ntp.offset));
            text.with("error", Arg::Time(ntp.error))
        });
        ctx.complete(number, Outcome::Ok(None), 1);
    }
}

impl Node for Machine {
    type Message = Say;
    type Timer = Wait;
    type Disk = ();
    type Watch = super::watch::Watch;

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        self.now = Now::of(ctx);
        // Not all at once: each by its place in the first interval.
        let machines = u64::from(self.machines.max(1));
        ctx.set_timer(self.config.interval / machines * u64::from(ctx.me().0), Wait::Next);
    }

    fn receive(&mut self, from: NodeId, message: Say, ctx: &mut Ctx<'_, Self>) {
        self.now = Now::of(ctx);
        match message {
            Say::Ping(number, t1) => self.pinged(from, number, t1, ctx),
            Say::Pong(number, t1, t2, t3) => {
                self.answered(from, number, Exchange { t1, t2, t3, t4: ctx.clock() }, ctx);
            }
        }
    }

    fn timer(&mut self, timer: Wait, ctx: &mut Ctx<'_, Self>) {
        self.now = Now::of(ctx);
        match timer {
            Wait::Next => self.ping_all(ctx),
            Wait::Answer(to, number, t1, t2) => ctx.send(to, Say::Pong(number, t1, t2, ctx.clock())),
            Wait::Lost(number) => {
                if let Some(peer) = self.open.remove(&number) {
                    ctx.note(|| Text::new("ping-lost").with("peer", peer).with("number", number));
                    ctx.complete(number, Outcome::Unknown(Cause::Timeout), 1);
                }
            }
        }
    }

    fn digest(&self) -> u64 {
        let peers = self.peers.iter().flat_map(|(node, peer)| {
            let times = peer.exchanges.iter().flat_map(|e| [e.t1, e.t2, e.t3, e.t4]);
            std::iter::once(u64::from(*node)).chain(times)
        });
        let open = self.open.iter().map(|(number, _)| *number);
        Digest::new().all([self.sent, self.impossible]).all(open).all(peers).end()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::machine(self, look, detail)
    }

    fn overview(nodes: &[Self], up: &[bool]) -> ClusterView {
        view::all(nodes, up)
    }
}
