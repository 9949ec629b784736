//! A load balancer picks a backend for each request, waits for the response, retries failures and tracks
//! backend health. It sees only its own traffic and the messages that it receives.
//!
//! Each request becomes a *call*. A call is either waiting or has one attempt in flight, or two if it is
//! hedged. A *ticket* identifies an attempt: the call number, followed by the attempt number in the low bits. A *tied* copy is a
//! second attempt that is canceled as soon as the other one starts to run; each is the other's *twin*.

pub(super) mod assignment;
mod attempt;
mod backups;
mod call;
mod handshake;
pub(super) mod health;
mod limits;
pub(super) mod outlier;
mod passive;
mod peers;
mod probe;
pub(super) mod retry_target;
mod server_options;
mod status;
mod streaks;
mod timeouts;
pub(super) mod view;

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::composite::Signal;
use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::super::rule::Rule;
use super::message::{Hop, Wire};
use super::params::{Abandoned, BalancerSettings, Sticky, TierSettings};
use super::rate::Rate;
use super::tier::{Tier, TierTimer};
use assignment::Assignment;
pub use call::Ledger;
use call::{AttemptOutcome, Call, FanOut};
use limits::LimitCounts;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::deadlines::Deadlines;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Notice;
use netsplit_parts::slab::Slab;
pub use peers::Peer;
use peers::Peers;
pub(super) use server_options::ServerOptions;

/// The approximate size of a rule's state per backend, in bytes.
const RULE_BYTES_PER_BACKEND: usize = 16;

/// The configuration that all balancers share.
#[derive(Debug)]
pub(crate) struct BalancerConfig {
    pub settings: BalancerSettings,
    pub tiers: TierSettings,
    pub abandoned: Abandoned,
    pub retries_non_idempotent: bool,
    pub balancers: Arc<[NodeId]>,
    /// The node id of the first backend.
    pub first: u32,
    /// The number of initial backends.
    pub present: u32,
    /// The options of each backend, including the spares.
    pub servers: Vec<ServerOptions>,
    /// The hash of each client, in node order from `first_client`.
    pub flows: Arc<Vec<u64>>,
    pub first_client: u32,
    /// How long clients wait for each attempt. Only the scene uses it, to tell which work is wasted.
    pub client_timeout: Nanos,
    /// Whether the metrics include the [counts of the limits](limits).
    pub reports_limits: bool,
}

impl BalancerConfig {
    /// Whether any backend has a connection limit, so that requests can queue in the balancer.
    pub(crate) fn limits_connections(&self) -> bool {
        self.servers.iter().any(|server| server.maxconn > 0)
    }

    /// The interval of the first backend that has active health checks.
    pub(crate) fn check_interval(&self) -> Option<Nanos> {
        self.servers.iter().map(|server| server.check_interval).find(|interval| *interval > 0)
    }

    pub(crate) fn has_passive_checks(&self) -> bool {
        self.servers.iter().any(|server| server.max_fails > 0)
    }

    /// Whether the outcomes of ordinary requests can take a backend out of rotation.
    pub(crate) fn watches_requests(&self) -> bool {
        self.settings.detects_outliers() || self.has_passive_checks()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BalancerTimer {
    /// The earliest connect timeout is due.
    ConnectTimeout,
    /// The earliest response timeout is due.
    ResponseTimeout,
    /// The earliest hedge delay has passed.
    Hedge,
    /// The earliest queue timeout is due.
    QueueTimeout,
    /// The earliest overall request timeout is due.
    RequestTimeout,
    /// This call's retry backoff has ended.
    Retry(u64),
    /// The connection with this ticket is due to retransmit its SYN. `earlier` counts the SYNs sent before.
    RetransmitSyn { ticket: u64, earlier: u8 },
    /// This backend's next health check is due, or its current one needs a SYN retransmission or has timed
    /// out.
    HealthCheck(u32),
    /// The next outlier detection sweep is due.
    OutlierSweep,
    /// It is time to send load counts to the other balancers.
    ShareLoadCounts,
}

/// A balancer's most recent pick.
#[derive(Clone, Copy, Debug)]
struct LastPick {
    clock: Nanos,
    /// The client and its backend, if a sticky session decided the pick.
    sticky: Option<(NodeId, u32)>,
}

#[derive(Clone, Debug)]
pub struct Balancer {
    config: Arc<BalancerConfig>,
    rule: Box<dyn Rule>,
    peers: Peers,
    calls: Slab<Call>,
    fan_outs: Slab<FanOut>,
    serial: u64,
    /// Calls queued for a backend, oldest first. Some may have ended already.
    waiting: VecDeque<u64>,
    /// Calls queued for one particular backend, in the same form.
    backend_queues: Map<u32, VecDeque<u64>>,
    /// The number of queued calls that have not ended.
    waiting_count: u32,
    retries_open: u32,
    connect_deadlines: Deadlines,
    response_deadlines: Deadlines,
    hedge_deadlines: Deadlines,
    queue_deadlines: Deadlines,
    request_deadlines: Deadlines,
    /// The number of the latest active health check.
    probes: u64,
    /// The active requests that each balancer last reported, per backend.
    reported_loads: Vec<Arc<[u32]>>,
    /// Each client's backend under sticky sessions.
    sticky_backends: Vec<u32>,
    /// A scratch list of the eligible backends that a call's next attempt may go to.
    allowed_backends: Vec<u32>,
    /// Whether the latest success from a backend in rotation came from a backup.
    uses_backups: bool,
    ledger: Ledger,
    limits: LimitCounts,
    last_pick: Option<LastPick>,
    assignment: DisplayOnly<Assignment>,
    /// The elapsed time of the last event, for rendering views.
    last_event_at: Nanos,
    /// The latencies of the requests that ended last.
    pub(in crate::system) latencies: DisplayOnly<VecDeque<Nanos>>,
}

impl Balancer {
    pub(super) fn new(config: Arc<BalancerConfig>, rule: Box<dyn Rule>) -> Self {
        let mut peers = Peers::new(&config);
        peers.refresh(0, &config);
        let sticky_backends = if config.settings.sticky == Sticky::Client {
            vec![call::NO_BACKEND; config.flows.len()]
        } else {
            Vec::new()
        };
        let reported_loads =
            vec![Arc::default(); if config.tiers.view_sync > 0 { config.balancers.len() } else { 0 }];
        Self {
            config,
            rule,
            peers,
            calls: Slab::default(),
            fan_outs: Slab::default(),
            serial: 0,
            waiting: VecDeque::new(),
            backend_queues: Map::new(),
            waiting_count: 0,
            retries_open: 0,
            connect_deadlines: Deadlines::default(),
            response_deadlines: Deadlines::default(),
            hedge_deadlines: Deadlines::default(),
            queue_deadlines: Deadlines::default(),
            request_deadlines: Deadlines::default(),
            probes: 0,
            reported_loads,
            sticky_backends,
            allowed_backends: Vec::new(),
            uses_backups: false,
            ledger: Ledger::default(),
            limits: LimitCounts::default(),
            last_pick: None,
            assignment: DisplayOnly::default(),
            last_event_at: 0,
            latencies: DisplayOnly::default(),
        }
    }

    pub fn ledger(&self) -> Ledger {
        Ledger { open: u64::from(self.calls.len()), waiting: u64::from(self.waiting_count), ..self.ledger }
    }

    /// Returns the balancer's state for each backend.
    pub fn peers(&self) -> &[Peer] {
        &self.peers.all
    }

    /// The backend and ticket of each attempt in flight.
    pub fn tries(&self) -> impl Iterator<Item = (u32, u64)> {
        self.calls
            .iter()
            .flat_map(|(_, call)| call.in_flight())
            .map(|attempt| (attempt.backend, attempt.ticket))
    }

    /// Whether a health check excludes this backend at elapsed time `now`. Panic mode excludes none.
    pub fn leaves_out(&self, backend: u32, now: Nanos) -> bool {
        let member_count = self.peers.members().count();
        let is_excluded = |peer: &Peer| peer.is_out(now, member_count == 1);
        let healthy = self.peers.members().filter(|(_, peer)| !is_excluded(peer)).count();
        let panic = healthy * 100 < member_count * self.config.settings.panic_threshold as usize;
        !panic && is_excluded(&self.peers.all[backend as usize])
    }

    /// How often the rotation has been recomputed, or `None` while it is stale.
    pub(super) fn rotation_version(&self) -> Option<u64> {
        self.peers.rotation_version()
    }

    /// Finds a backend that is in rotation although a health check excludes it.
    pub(super) fn excluded_in_rotation(&self) -> Option<u32> {
        self.peers.excluded_in_rotation()
    }

    pub(super) fn node(&self, backend: u32) -> NodeId {
        NodeId(self.config.first + backend)
    }

    fn backend(&self, node: NodeId) -> Option<u32> {
        node.0.checked_sub(self.config.first).filter(|index| (*index as usize) < self.peers.all.len())
    }

    fn handle_message(&mut self, from: NodeId, hop: Hop, ctx: &mut Ctx<'_, Tier>) {
        self.last_event_at = ctx.elapsed();
        match hop {
            Hop::Response(ticket, Some(answer)) => self.handle_response(ticket, answer, ctx),
            Hop::Response(ticket, None) => self.handle_dropped_copy(ticket, ctx),
            Hop::Accepted(ticket) => self.handle_connected(ticket, ctx),
            Hop::Register(joins, incarnation) => self.register(from, joins, incarnation, ctx),
            Hop::Probe(number, ..) => ctx.send(from, Envelope::Server(Hop::ProbeResponse(number, true))),
            Hop::ProbeResponse(number, is_healthy) => {
                if let Some(backend) = self.backend(from) {
                    self.handle_check_result(backend, number, is_healthy, ctx);
                }
            }
            Hop::Idle => {
                if let Some(backend) = self.backend(from) {
                    self.rule.idle(backend);
                }
            }
            Hop::View(open) => self.handle_load_report(from, open),
            Hop::Cancel(..) | Hop::Forward(_) | Hop::Connect(_) => {}
        }
    }

    fn register(&mut self, from: NodeId, joins: bool, incarnation: u32, ctx: &mut Ctx<'_, Tier>) {
        let Some(backend) = self.backend(from) else { return };
        let peer = &mut self.peers.all[backend as usize];
        let was_member = std::mem::replace(&mut peer.member, joins);
        let restarted = std::mem::replace(&mut peer.incarnation, incarnation) != incarnation;
        if was_member == joins && !restarted {
            return;
        }
        self.peers.invalidate();
        if joins {
            self.start_checks(backend, ctx);
            self.peers.enter_rotation(backend, ctx.elapsed());
        }
        if was_member != joins {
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
            if outlier.sweep(now, config.settings.outlier_ejection) {
                self.peers.enter_rotation(*backend, now);
                let node = self.node(*backend);
                ctx.notable(|| Text::new("lb-back-in").with("node", node));
            }
            let rate = self.peers.all[*backend as usize].outlier.take_success_rate();
            if !was_out && let Some(rate) = rate {
                rates.push((*backend, rate));
            }
        }
        let success_rates: Vec<f64> = rates.iter().map(|(_, rate)| *rate).collect();
        if let Some(threshold) = outlier::threshold(&success_rates, config.settings.outlier_success) {
            for (backend, rate) in rates.into_iter().filter(|(_, rate)| *rate < threshold) {
                if self.eject(backend, now) {
                    let node = self.node(backend);
                    let rate = (rate * 100.0) as u64;
                    let threshold = (threshold * 100.0) as u64;
                    ctx.notable(|| {
                        let text = Text::new("lb-outlier-rate").with("node", node);
                        text.with("rate", rate).with("least", threshold)
                    });
                }
            }
        }
        ctx.set_timer(config.settings.outlier_interval, TierTimer::Balancer(BalancerTimer::OutlierSweep));
        self.serve_waiting(ctx);
    }

    /// Whether the maximum ejection percentage allows another ejection.
    pub(super) fn may_eject(&self) -> bool {
        let ejected = self.peers.members().filter(|(_, peer)| peer.outlier.is_out()).count();
        outlier::may_eject(ejected, self.peers.members().count(), self.config.settings.outlier_max_percent)
    }

    /// Ejects a backend if that is allowed.
    fn eject(&mut self, backend: u32, now: Nanos) -> bool {
        let is_allowed = self.may_eject();
        if is_allowed {
            self.peers.all[backend as usize].outlier.eject(now);
            self.peers.invalidate();
        }
        is_allowed
    }

    /// Sends this balancer's active request counts to the other balancers.
    fn share_load(&mut self, ctx: &mut Ctx<'_, Tier>) {
        let open: Arc<[u32]> = self.peers.all.iter().map(|peer| peer.open).collect();
        let me = ctx.me();
        let others = self.config.balancers.iter().copied().filter(|node| *node != me);
        ctx.send_all(others, &Envelope::Server(Hop::View(open)));
        ctx.set_timer(self.config.tiers.view_sync, TierTimer::Balancer(BalancerTimer::ShareLoadCounts));
    }

    fn handle_load_report(&mut self, from: NodeId, open: Arc<[u32]>) {
        let Some(index) = self.config.balancers.iter().position(|node| *node == from) else { return };
        let Some(reported_loads) = self.reported_loads.get_mut(index) else { return };
        *reported_loads = open;
        let reports = &self.reported_loads;
        self.peers.set_reported_loads(|backend| reports.iter().filter_map(|loads| loads.get(backend)).sum());
    }
}

impl Role<Tier> for Balancer {
    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Tier>) {
        // An answer to a probe from before a restart must not match a new probe.
        self.probes = u64::from(ctx.incarnation()) << 32;
        (0..self.config.present).for_each(|backend| self.start_checks(backend, ctx));
        let config = &self.config;
        if config.settings.detects_outliers() && config.settings.outlier_interval > 0 {
            ctx.set_timer(config.settings.outlier_interval, TierTimer::Balancer(BalancerTimer::OutlierSweep));
        }
        if config.tiers.view_sync > 0 {
            ctx.set_timer(config.tiers.view_sync, TierTimer::Balancer(BalancerTimer::ShareLoadCounts));
        }
    }
    fn receive(&mut self, from: NodeId, message: Wire, ctx: &mut Ctx<'_, Tier>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Cancel { client, number, attempt }) => {
                self.handle_cancel(client, number, attempt, ctx);
            }
            Envelope::Client(ClientMessage::Reply(_)) => {}
            Envelope::Server(hop) => self.handle_message(from, hop, ctx),
        }
    }
    fn timer(&mut self, timer: TierTimer, ctx: &mut Ctx<'_, Tier>) {
        let TierTimer::Balancer(timer) = timer else { return };
        self.last_event_at = ctx.elapsed();
        match timer {
            BalancerTimer::ConnectTimeout => self.expire_attempts(AttemptOutcome::NoConnection, ctx),
            BalancerTimer::ResponseTimeout => self.expire_attempts(AttemptOutcome::TimedOut, ctx),
            BalancerTimer::Hedge => self.send_hedged_copies(ctx),
            BalancerTimer::QueueTimeout => self.expire_queued_calls(ctx),
            BalancerTimer::RequestTimeout => self.expire_calls(ctx),
            BalancerTimer::Retry(call) => self.retry_after_backoff(call, ctx),
            BalancerTimer::RetransmitSyn { ticket, earlier } => self.connect(ticket, earlier, ctx),
            BalancerTimer::HealthCheck(backend) => self.check(backend, ctx),
            BalancerTimer::OutlierSweep => self.sweep(ctx),
            BalancerTimer::ShareLoadCounts => self.share_load(ctx),
        }
    }
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Tier>) {
        self.handle_reset(peer, ctx);
    }
    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Tier>) -> bool {
        let notice = Signal::from_action(action).map(|signal| Notice::decode(signal.words));
        let Some(Notice::InService(count)) = notice else { return false };
        self.last_event_at = ctx.elapsed();
        for backend in self.config.present..self.peers.all.len() as u32 {
            let incarnation = self.peers.all[backend as usize].incarnation;
            self.register(self.node(backend), backend < count, incarnation, ctx);
        }
        true
    }
    fn digest(&self) -> u64 {
        let ledger = &self.ledger;
        let digest = Digest::new().add(ledger.requests).add(ledger.tries).add(ledger.answered);
        let digest = digest.add(self.rule.digest()).add(self.probes).add(u64::from(self.retries_open));
        let digest = digest.add(u64::from(self.fan_outs.len()));
        let digest = self.peers.all.iter().fold(digest, |digest, peer| {
            let digest = digest.add(peer.digest()).add(peer.passive.digest());
            digest.add(peer.outlier.digest()).add(peer.active_check.digest())
        });
        let digest = digest.all(self.calls.iter().map(|(number, call)| number ^ call.digest()));
        digest.all(self.sticky_backends.iter().map(|backend| u64::from(*backend))).end()
    }
    fn heap_bytes(&self) -> usize {
        let deadlines = [
            &self.connect_deadlines,
            &self.response_deadlines,
            &self.hedge_deadlines,
            &self.queue_deadlines,
            &self.request_deadlines,
        ];
        let words = (self.waiting.len()
            + self.backend_queues.values().map(VecDeque::len).sum::<usize>()
            + self.latencies.len())
            * 2
            + self.reported_loads.len() * 4
            + self.sticky_backends.len()
            + self.allowed_backends.len();
        // The rule's state is estimated as a fixed size per backend.
        let bytes_per_backend = size_of::<Peer>()
            + size_of::<Rate>()
            + size_of::<streaks::Streak>()
            + 16
            + 1
            + RULE_BYTES_PER_BACKEND;
        self.peers.all.len() * bytes_per_backend
            + self.calls.heap_bytes()
            + self.fan_outs.heap_bytes()
            + deadlines.into_iter().map(Deadlines::heap_bytes).sum::<usize>()
            + words * size_of::<u32>()
    }
    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        self.node_view(status, detail)
    }
}
