//! The ping messages, and each machine's behavior.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Function, Operation, Outcome};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus};
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, ClusterView, Detail, NodeView, Text};

use super::estimate::{Estimate, Exchange};
use super::view::{self, own, signed};
use super::{Config, Mistake};
use netsplit_parts::messages;

/// The number of exchanges in the clock filter.
const FILTER: usize = 8;

messages! {
    /// Messages between machines.
    pub enum Say {
        /// A ping's number, and its send time by the sender's clock.
        Ping(u64, Nanos): Client Circle,
        /// The ping's number and send time, then its receive time and the reply's send time by the
        /// responder's clock.
        Pong(u64, Nanos, Nanos, Nanos): Client HollowCircle,
    } by hand
}

impl Message for Say {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// Written out by hand to keep the trace hashes of existing runs.
    fn digest(&self) -> u64 {
        match self {
            Self::Ping(number, t1) => digest::of(&[0, *number, *t1]),
            Self::Pong(number, t1, t2, t3) => digest::of(&[1, *number, *t1, *t2, *t3]),
        }
    }
}

/// A machine's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Time for the next ping.
    Next,
    /// Time to reply to a ping, as (sender, number, send time, receive time).
    Answer(NodeId, u64, Nanos, Nanos),
    /// The ping with this number has timed out.
    Lost(u64),
}

/// The clock samples from one peer.
#[derive(Clone, Debug, Default)]
pub struct Peer {
    /// The last exchanges, newest last.
    pub exchanges: Vec<Exchange>,
}

/// A machine's clocks at its latest event.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Now {
    pub(super) life: u32,
    /// The monotonic time since this incarnation started (ns).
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
    /// Unanswered pings by number, with their destinations.
    pub(super) open: Map<u64, NodeId>,
    pub(super) peers: Map<u32, Peer>,
    /// The number of pings whose receive time precedes their send time.
    pub(super) impossible: u64,
    /// The peers that sent such a ping.
    warned: Map<u32, ()>,
    /// The send time and the receive time of the last ping from each peer.
    pub(super) last_pings: DisplayOnly<Map<u32, (Nanos, Nanos)>>,
}

impl Machine {
    pub(super) fn new(config: Arc<Config>, machines: u32) -> Self {
        let (open, peers, warned) = (Map::new(), Map::new(), Map::new());
        let last_pings = DisplayOnly(Map::new());
        Self {
            config,
            machines,
            now: Now::default(),
            sent: 0,
            latest: 0,
            open,
            peers,
            impossible: 0,
            warned,
            last_pings,
        }
    }

    /// The samples from a peer.
    #[must_use]
    pub fn peer(&self, node: NodeId) -> Option<&Peer> {
        self.peers.get(&node.0)
    }

    /// Cristian's estimate from the last exchange with a peer.
    #[must_use]
    pub fn cristian(&self, node: NodeId) -> Option<Estimate> {
        let last = self.peer(node)?.exchanges.last()?;
        Some(last.cristian(self.config.least, self.config.drift))
    }

    /// NTP's estimate from the last exchange with a peer.
    #[must_use]
    pub fn ntp(&self, node: NodeId) -> Option<Estimate> {
        self.peer(node)?.exchanges.last().map(|last| last.ntp(self.config.drift))
    }

    /// NTP's estimate from the exchange with the lowest delay. The error bound includes possible drift up to
    /// the local time `now`.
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
            // Unique across incarnations, and distinct from the numbers of manual operations.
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
        self.last_pings.0.insert(from.0, (t1, t2));
        let text = |id| {
            let text = Text::new(id).with("peer", from).with("number", number).with("clock", own(t2));
            text.with("early", Arg::Time(t1.saturating_sub(t2)))
        };
        if t2 < t1 {
            self.impossible += 1;
            // Only the first one from each peer is a notable event.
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
        // Ignore late and duplicate replies.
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
        // Stagger the machines' pings across the interval.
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

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        super::scene::scene(nodes, context)
    }
}
