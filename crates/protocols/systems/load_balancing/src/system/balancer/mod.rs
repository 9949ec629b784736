//! A load balancer picks a backend for each request, waits for the response, retries failures and tracks
//! backend health. It sees only its own traffic and the messages that it receives.
//!
//! Each request becomes a *call*. A call is either waiting or has one attempt in flight, or two if it is
//! hedged.

mod attempt;
mod call;
mod handshake;
mod limits;
pub(super) mod outlier;
mod passive;
mod peers;
mod probe;
mod status;
mod timeouts;
pub(super) mod view;

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeStatus};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::super::rule::Rule;
use super::message::{Hop, Wire};
use super::params::{Abandoned, Balancing, Sticky, Tiers};
use super::rate::Rate;
use super::tier::{Tier, TierTimer};
pub use call::Ledger;
use call::{Call, End, Gather};
use limits::LimitCounts;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::deadlines::Deadlines;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::slab::Slab;
pub use peers::Peer;
use peers::Peers;

/// The approximate size of a rule's state per backend, in bytes.
const RULE: usize = 16;

/// The configuration that all balancers share.
#[derive(Debug)]
pub struct BalancerConfig {
    pub set: Balancing,
    pub tiers: Tiers,
    pub abandoned: Abandoned,
    pub retries_non_idempotent: bool,
    /// All balancers.
    pub balancers: Arc<[NodeId]>,
    /// The node id of the first backend.
    pub first: u32,
    /// The number of initial backends.
    pub present: u32,
    /// The weight of each backend.
    pub weights: Vec<u32>,
    /// The hash of each client, in node order from `first_client`.
    pub flows: Arc<Vec<u64>>,
    pub first_client: u32,
    /// How long clients wait for each attempt. Only the scene uses it, to tell which work is wasted.
    pub client_timeout: Nanos,
    /// Whether the metrics include the [counts of the limits](limits).
    pub reports_limits: bool,
}

/// A balancer's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BalancerTimer {
    /// The earliest connect timeout is due.
    Connect,
    /// The earliest response timeout is due.
    Response,
    /// The earliest hedge delay has passed.
    Hedge,
    /// The earliest queue timeout is due.
    Queue,
    /// The earliest overall request timeout is due.
    Request,
    /// This call's retry backoff has ended.
    Retry(u64),
    /// The connection with this ticket is due to retransmit its SYN. The number counts the SYNs sent before.
    Syn(u64, u8),
    /// This backend's next health check is due, or its current one needs a SYN retransmission or has timed
    /// out.
    Check(u32),
    /// The next outlier detection sweep is due.
    Sweep,
    /// It is time to send load counts to the other balancers.
    Share,
}

/// A load balancer.
#[derive(Clone, Debug)]
pub struct Balancer {
    config: Arc<BalancerConfig>,
    rule: Box<dyn Rule>,
    peers: Peers,
    calls: Slab<Call>,
    gathers: Slab<Gather>,
    serial: u64,
    /// Calls queued for a backend, oldest first. Some may have ended already.
    waiting: VecDeque<u64>,
    /// The number of calls in `waiting` that have not ended.
    waits: u32,
    retries_open: u32,
    connects: Deadlines,
    responses: Deadlines,
    hedges: Deadlines,
    queued: Deadlines,
    requests: Deadlines,
    probes: u64,
    /// The active requests that each balancer last reported, per backend.
    heard: Vec<Arc<[u32]>>,
    /// Each client's backend under sticky sessions.
    stuck: Vec<u32>,
    /// A scratch list of the eligible backends that a call has not tried.
    untried: Vec<u32>,
    ledger: Ledger,
    limits: LimitCounts,
    /// The clock time of the last pick, with the client and backend if a sticky session decided it.
    latest: Option<(Nanos, Option<(NodeId, u32)>)>,
    /// The elapsed time of the last event, for rendering views.
    seen: Nanos,
}

impl Balancer {
    pub(super) fn new(config: Arc<BalancerConfig>, rule: Box<dyn Rule>) -> Self {
        let mut peers = Peers::new(&config);
        peers.refresh(0, &config);
        let stuck =
            if config.set.sticky == Sticky::Client { vec![u32::MAX; config.flows.len()] } else { Vec::new() };
        let heard = vec![Arc::default(); if config.tiers.view_sync > 0 { config.balancers.len() } else { 0 }];
        Self {
            config,
            rule,
            peers,
            calls: Slab::default(),
            gathers: Slab::default(),
            serial: 0,
            waiting: VecDeque::new(),
            waits: 0,
            retries_open: 0,
            connects: Deadlines::default(),
            responses: Deadlines::default(),
            hedges: Deadlines::default(),
            queued: Deadlines::default(),
            requests: Deadlines::default(),
            probes: 0,
            heard,
            stuck,
            untried: Vec::new(),
            ledger: Ledger::default(),
            limits: LimitCounts::default(),
            latest: None,
            seen: 0,
        }
    }

    /// Returns the balancer's counters.
    #[must_use]
    pub fn ledger(&self) -> Ledger {
        Ledger { open: u64::from(self.calls.len()), waiting: u64::from(self.waits), ..self.ledger }
    }

    /// Returns the balancer's state for each backend.
    #[must_use]
    pub fn peers(&self) -> &[Peer] {
        &self.peers.all
    }

    /// The backend and ticket of each attempt in flight.
    pub fn tries(&self) -> impl Iterator<Item = (u32, u64)> {
        self.calls.iter().flat_map(|(_, call)| call.live()).map(|live| (live.backend, live.ticket))
    }

    /// Whether a health check excludes this backend at elapsed time `now`. Panic mode excludes none.
    #[must_use]
    pub fn leaves_out(&self, backend: u32, now: Nanos) -> bool {
        let all = self.peers.members().count();
        let out = |peer: &Peer| peer.is_out(now, all == 1, &self.config);
        let well = self.peers.members().filter(|(_, peer)| !out(peer)).count();
        let panic = well * 100 < all * self.config.set.panic_threshold as usize;
        !panic && out(&self.peers.all[backend as usize])
    }

    /// How often the rotation has been recomputed, or `None` while it is stale.
    pub(super) fn lists(&self) -> Option<u64> {
        self.peers.lists()
    }

    /// Finds a backend that is in rotation although a health check excludes it.
    pub(super) fn used_though_out(&self) -> Option<u32> {
        self.peers.used_though_out(&self.config)
    }

    pub(super) fn node(&self, backend: u32) -> NodeId {
        NodeId(self.config.first + backend)
    }

    fn backend(&self, node: NodeId) -> Option<u32> {
        node.0.checked_sub(self.config.first).filter(|at| (*at as usize) < self.peers.all.len())
    }

    fn hear(&mut self, from: NodeId, hop: Hop, ctx: &mut Ctx<'_, Tier>) {
        self.seen = ctx.elapsed();
        match hop {
            Hop::Response(ticket, Some(answer)) => self.response(ticket, answer, ctx),
            Hop::Response(ticket, None) => self.dropped(ticket, ctx),
            Hop::Accepted(ticket) => self.accepted(ticket, ctx),
            Hop::Register(joins, incarnation) => self.register(from, joins, incarnation, ctx),
            Hop::Probe(number, ..) => ctx.send(from, Envelope::Server(Hop::Well(number, true))),
            Hop::Well(number, well) => {
                if let Some(backend) = self.backend(from) {
                    self.probed(backend, number, well, ctx);
                }
            }
            Hop::Idle => {
                if let Some(backend) = self.backend(from) {
                    self.rule.idle(backend);
                }
            }
            Hop::View(open) => self.told(from, open),
            Hop::Cancel(..) | Hop::Forward(_) | Hop::Connect(_) => {}
        }
    }

    fn register(&mut self, from: NodeId, joins: bool, incarnation: u32, ctx: &mut Ctx<'_, Tier>) {
        let Some(backend) = self.backend(from) else { return };
        let peer = &mut self.peers.all[backend as usize];
        let was = std::mem::replace(&mut peer.member, joins);
        let restarted = std::mem::replace(&mut peer.incarnation, incarnation) != incarnation;
        if was == joins && !restarted {
            return;
        }
        self.peers.changed();
        if joins {
            self.start_checks(backend, ctx);
            self.peers.returns(backend, ctx.elapsed());
        }
        if was != joins {
            let id = if joins { Text::new("lb-joined") } else { Text::new("lb-left") };
            ctx.notable(|| id.with("node", from));
        }
        self.serve_waiting(ctx);
    }

    /// Runs outlier detection: restores backends whose ejection has expired, and ejects those with low
    /// success rates.
    fn sweep(&mut self, ctx: &mut Ctx<'_, Tier>) {
        let now = ctx.elapsed();
        let config = Arc::clone(&self.config);
        let members: Vec<u32> = self.peers.members().map(|(backend, _)| backend).collect();
        let mut rates: Vec<(u32, f64)> = Vec::new();
        for backend in &members {
            let outlier = &mut self.peers.all[*backend as usize].outlier;
            let was_out = outlier.is_out();
            if outlier.sweep(now, config.set.outlier_ejection) {
                self.peers.returns(*backend, now);
                let node = self.node(*backend);
                ctx.notable(|| Text::new("lb-back-in").with("node", node));
            }
            let rate = self.peers.all[*backend as usize].outlier.rate();
            if let (Some(rate), false) = (rate, was_out) {
                rates.push((*backend, rate));
            }
        }
        let all: Vec<f64> = rates.iter().map(|(_, rate)| *rate).collect();
        if let Some(least) = outlier::threshold(&all, config.set.outlier_success) {
            for (backend, rate) in rates.into_iter().filter(|(_, rate)| *rate < least) {
                if self.eject(backend, now) {
                    let node = self.node(backend);
                    let (rate, least) = ((rate * 100.0) as u64, (least * 100.0) as u64);
                    ctx.notable(|| {
                        let text = Text::new("lb-outlier-rate").with("node", node);
                        text.with("rate", rate).with("least", least)
                    });
                }
            }
        }
        ctx.set_timer(config.set.outlier_interval, TierTimer::Balancer(BalancerTimer::Sweep));
        self.serve_waiting(ctx);
    }

    /// Ejects a backend if the maximum ejection percentage allows it.
    fn eject(&mut self, backend: u32, now: Nanos) -> bool {
        let members = self.peers.members();
        let (out, all) =
            members.fold((0, 0), |(out, all), (_, peer)| (out + usize::from(peer.outlier.is_out()), all + 1));
        let may = outlier::may_eject(out, all, self.config.set.outlier_max_percent);
        if may {
            self.peers.all[backend as usize].outlier.eject(now);
            self.peers.changed();
        }
        may
    }

    /// Sends this balancer's active request counts to the other balancers.
    fn share(&mut self, ctx: &mut Ctx<'_, Tier>) {
        let open: Arc<[u32]> = self.peers.all.iter().map(|peer| peer.open).collect();
        let me = ctx.me();
        let others = self.config.balancers.iter().copied().filter(|node| *node != me);
        ctx.send_all(others, &Envelope::Server(Hop::View(open)));
        ctx.set_timer(self.config.tiers.view_sync, TierTimer::Balancer(BalancerTimer::Share));
    }

    fn told(&mut self, from: NodeId, open: Arc<[u32]>) {
        let Some(at) = self.config.balancers.iter().position(|node| *node == from) else { return };
        let Some(heard) = self.heard.get_mut(at) else { return };
        *heard = open;
        let all = &self.heard;
        self.peers.others(|backend| all.iter().filter_map(|heard| heard.get(backend)).sum());
    }
}

impl Role<Tier> for Balancer {
    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Tier>) {
        // An answer to a probe from before a restart must not match a new probe.
        self.probes = u64::from(ctx.incarnation()) << 32;
        (0..self.config.present).for_each(|backend| self.start_checks(backend, ctx));
        let config = &self.config;
        let compares = config.set.outlier_errors > 0 || config.set.outlier_success > 0;
        for (interval, timer) in [
            (if compares { config.set.outlier_interval } else { 0 }, BalancerTimer::Sweep),
            (config.tiers.view_sync, BalancerTimer::Share),
        ] {
            if interval > 0 {
                ctx.set_timer(interval, TierTimer::Balancer(timer));
            }
        }
    }
    fn receive(&mut self, from: NodeId, message: Wire, ctx: &mut Ctx<'_, Tier>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Cancel(client, number, attempt)) => {
                self.cancelled(client, number, attempt, ctx);
            }
            Envelope::Client(ClientMessage::Reply(_)) => {}
            Envelope::Server(hop) => self.hear(from, hop, ctx),
        }
    }
    fn timer(&mut self, timer: TierTimer, ctx: &mut Ctx<'_, Tier>) {
        let TierTimer::Balancer(timer) = timer else { return };
        self.seen = ctx.elapsed();
        match timer {
            BalancerTimer::Connect => self.overdue(End::NoConnection, ctx),
            BalancerTimer::Response => self.overdue(End::TimedOut, ctx),
            BalancerTimer::Hedge => self.second_copies(ctx),
            BalancerTimer::Queue => self.waited_too_long(ctx),
            BalancerTimer::Request => self.took_too_long(ctx),
            BalancerTimer::Retry(call) => self.again(call, ctx),
            BalancerTimer::Syn(ticket, earlier) => self.connect(ticket, earlier, ctx),
            BalancerTimer::Check(backend) => self.check(backend, ctx),
            BalancerTimer::Sweep => self.sweep(ctx),
            BalancerTimer::Share => self.share(ctx),
        }
    }
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Tier>) {
        self.lost(peer, ctx);
    }
    fn digest(&self) -> u64 {
        let ledger = &self.ledger;
        let digest = Digest::new().add(ledger.requests).add(ledger.tries).add(ledger.answered);
        let digest = digest.add(self.rule.digest()).add(self.probes).add(u64::from(self.retries_open));
        let digest = digest.add(u64::from(self.gathers.len()));
        let digest = self.peers.all.iter().fold(digest, |digest, peer| {
            let digest = digest.add(peer.word()).add(peer.passive.word());
            digest.add(peer.outlier.word()).add(peer.probed.word())
        });
        let digest = digest.all(self.calls.iter().map(|(number, call)| number ^ call.word()));
        digest.all(self.stuck.iter().map(|backend| u64::from(*backend))).end()
    }
    fn heap(&self) -> usize {
        let deadlines = [&self.connects, &self.responses, &self.hedges, &self.queued, &self.requests];
        let words = self.waiting.len() * 2 + self.heard.len() * 4 + self.stuck.len() + self.untried.len();
        // The rule's state is estimated as a fixed size per backend.
        let each = size_of::<Peer>() + size_of::<Rate>() + 16 + 1 + RULE;
        self.peers.all.len() * each
            + self.calls.heap()
            + self.gathers.heap()
            + deadlines.into_iter().map(Deadlines::heap).sum::<usize>()
            + words * size_of::<u32>()
    }
    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        self.show(look, detail)
    }
}
