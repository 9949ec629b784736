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
use super::view::{self, clock_arg, signed};
use super::{Config, PlantedBug};
use netsplit_parts::messages;

/// The number of exchanges in the clock filter.
const FILTER_SIZE: usize = 8;

messages! {
    pub enum PingMessage {
        /// A ping's number, and its send time by the sender's clock.
        Ping(u64, Nanos): Client Circle (heartbeat),
        /// The ping's number and send time, then its receive time and the reply's send time by the
        /// responder's clock.
        Pong(u64, Nanos, Nanos, Nanos): Client HollowCircle (heartbeat),
    } by hand
}

impl Message for PingMessage {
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Time for the next ping.
    NextPing,
    /// Time to reply to a ping, as (sender, number, send time, receive time).
    SendPong(NodeId, u64, Nanos, Nanos),
    /// The ping with this number has timed out.
    PingTimeout(u64),
}

/// The clock samples from one peer.
#[derive(Clone, Debug, Default)]
pub struct Peer {
    /// The last exchanges, newest last.
    pub exchanges: Vec<Exchange>,
}

/// A machine's clocks at its latest event.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ClockReading {
    pub(super) incarnation: u32,
    /// The monotonic time since this incarnation started.
    pub(super) elapsed: Nanos,
    /// The wall clock.
    pub(super) clock: Nanos,
}

impl ClockReading {
    fn of(ctx: &Ctx<'_, Machine>) -> Self {
        Self { incarnation: ctx.incarnation(), elapsed: ctx.elapsed(), clock: ctx.clock() }
    }
}

#[derive(Clone, Debug)]
pub struct Machine {
    pub(super) config: Arc<Config>,
    machines: u32,
    pub(super) now: ClockReading,
    sent: u64,
    /// When it sent the last pings, by its own clock.
    last_ping_time: Nanos,
    /// Unanswered pings by number, with their destinations.
    pub(super) unanswered: Map<u64, NodeId>,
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
        let (unanswered, peers, warned) = (Map::new(), Map::new(), Map::new());
        let last_pings = DisplayOnly::new(Map::new());
        Self {
            config,
            machines,
            now: ClockReading::default(),
            sent: 0,
            last_ping_time: 0,
            unanswered,
            peers,
            impossible: 0,
            warned,
            last_pings,
        }
    }

    /// The samples from a peer.
    pub fn peer(&self, node: NodeId) -> Option<&Peer> {
        self.peers.get(&node.0)
    }

    /// Cristian's estimate from the last exchange with a peer.
    pub fn cristian(&self, node: NodeId) -> Option<Estimate> {
        let last = self.peer(node)?.exchanges.last()?;
        Some(last.cristian(self.config.least, self.config.drift))
    }

    /// NTP's estimate from the last exchange with a peer.
    pub fn ntp(&self, node: NodeId) -> Option<Estimate> {
        self.peer(node)?.exchanges.last().map(|last| last.ntp(self.config.drift))
    }

    /// NTP's estimate from the exchange with the lowest delay. The error bound includes possible drift up to
    /// the local time `now`.
    pub fn filtered(&self, node: NodeId, now: Nanos) -> Option<Estimate> {
        let best = self.peer(node)?.exchanges.iter().min_by_key(|exchange| exchange.delay())?;
        let estimate = best.ntp(self.config.drift);
        let age = u128::from(now.saturating_sub(best.t4));
        let drift_error = (2 * age * u128::from(self.config.drift)).div_ceil(1_000_000) as Nanos;
        Some(Estimate { error: estimate.error.saturating_add(drift_error), ..estimate })
    }

    fn ping_all(&mut self, ctx: &mut Ctx<'_, Self>) {
        let me = ctx.me();
        self.last_ping_time = ctx.clock();
        for peer in (0..self.machines).map(NodeId).filter(|peer| *peer != me) {
            // Unique across incarnations, and distinct from the numbers of manual operations.
            let number = (u64::from(ctx.incarnation() & 0x3ff) << 20) | (self.sent & 0xf_ffff);
            self.sent += 1;
            self.unanswered.insert(number, peer);
            let operation = Operation { number, function: Function::Call, key: 0, value: 0, expected: 0 };
            ctx.invoke(operation, ctx.elapsed());
            let clock = ctx.clock();
            ctx.note(|| {
                Text::new("ping-sent")
                    .with("peer", peer)
                    .with("number", number)
                    .with("clock", clock_arg(clock))
            });
            ctx.send(peer, PingMessage::Ping(number, clock));
            ctx.set_timer(self.config.timeout, Timer::PingTimeout(number));
        }
        ctx.set_timer(self.config.interval, Timer::NextPing);
    }

    fn handle_ping(&mut self, from: NodeId, number: u64, t1: Nanos, ctx: &mut Ctx<'_, Self>) {
        let t2 = ctx.clock();
        self.last_pings.insert(from.0, (t1, t2));
        let text = |id| {
            let text = Text::new(id).with("peer", from).with("number", number).with("clock", clock_arg(t2));
            text.with("early", Arg::Time(t1.saturating_sub(t2)))
        };
        if t2 < t1 {
            self.impossible += 1;
            ctx.count_for_scene(crate::scene::IMPOSSIBLE_ORDERS);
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
            ctx.send(from, PingMessage::Pong(number, t1, t2, t2));
        } else {
            ctx.set_timer(self.config.turnaround, Timer::SendPong(from, number, t1, t2));
        }
    }

    fn handle_pong(&mut self, from: NodeId, number: u64, mut times: Exchange, ctx: &mut Ctx<'_, Self>) {
        // Ignore late and duplicate replies.
        if self.unanswered.get(&number) != Some(&from) {
            return;
        }
        self.unanswered.remove(&number);
        if self.config.broken == PlantedBug::NoOriginCheck {
            times.t1 = self.last_ping_time;
        }
        let peer = self.peers.get_or_insert_with(from.0, Peer::default);
        if peer.exchanges.len() == FILTER_SIZE {
            peer.exchanges.remove(0);
        }
        peer.exchanges.push(times);
        let ntp = times.ntp(self.config.drift);
        ctx.note(|| {
            let text = Text::new("ping-answered").with("peer", from).with("number", number);
            let text = text.with("clock", clock_arg(times.t4)).with("offset", signed(ntp.offset));
            text.with("error", Arg::Time(ntp.error))
        });
        ctx.complete(number, Outcome::Ok(None), 1);
    }
}

impl Node for Machine {
    type Message = PingMessage;
    type Timer = Timer;
    type Disk = ();
    type Watch = super::watch::Watch;

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        self.now = ClockReading::of(ctx);
        // Stagger the machines' pings across the interval.
        let machines = u64::from(self.machines.max(1));
        ctx.set_timer(self.config.interval / machines * u64::from(ctx.me().0), Timer::NextPing);
    }

    fn receive(&mut self, from: NodeId, message: PingMessage, ctx: &mut Ctx<'_, Self>) {
        self.now = ClockReading::of(ctx);
        match message {
            PingMessage::Ping(number, t1) => self.handle_ping(from, number, t1, ctx),
            PingMessage::Pong(number, t1, t2, t3) => {
                self.handle_pong(from, number, Exchange { t1, t2, t3, t4: ctx.clock() }, ctx);
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.now = ClockReading::of(ctx);
        match timer {
            Timer::NextPing => self.ping_all(ctx),
            Timer::SendPong(to, number, t1, t2) => {
                ctx.send(to, PingMessage::Pong(number, t1, t2, ctx.clock()))
            }
            Timer::PingTimeout(number) => {
                if let Some(peer) = self.unanswered.remove(&number) {
                    ctx.note(|| Text::new("ping-lost").with("peer", peer).with("number", number));
                    ctx.complete(number, Outcome::Unknown(Cause::Timeout), 1);
                }
            }
        }
    }

    fn digest(&self) -> u64 {
        let peers = self.peers.iter().flat_map(|(node, peer)| {
            let times = peer
                .exchanges
                .iter()
                .flat_map(|exchange| [exchange.t1, exchange.t2, exchange.t3, exchange.t4]);
            std::iter::once(u64::from(*node)).chain(times)
        });
        let unanswered = self.unanswered.iter().map(|(number, _)| *number);
        Digest::new().all([self.sent, self.impossible]).all(unanswered).all(peers).end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::machine(self, status, detail)
    }

    fn overview(nodes: &[Self], up: &[bool]) -> ClusterView {
        view::cluster(nodes, up)
    }

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        super::scene::scene(nodes, context)
    }
}
