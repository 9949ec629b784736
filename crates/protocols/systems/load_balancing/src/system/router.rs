//! A router sits in front of the balancers and forwards each client's packets by the client's hash, without
//! looking at requests. Balancers respond directly to clients.
//!
//! With ECMP, a flow is hashed over the live next hops, so most flows move when that set changes (RFC 2992,
//! modulo hashing). With Maglev, the router uses the table in [`netsplit_parts::maglev`]. Each client is one
//! long-lived flow. A flow that moves reaches a balancer with no state for it, but the connection reset that
//! this would cause is not modeled.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Hop, Wire};
use super::params::Check;
use super::tier::{Tier, TierTimer};
use super::view;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::maglev;
use netsplit_parts::maglev::WeightedBackend;

const MAGLEV_TABLE_SIZE: u32 = 65_537;
/// The number of unanswered probes at which a balancer is removed. It includes the probe just sent, so 3
/// means two consecutive misses.
pub(super) const MAX_MISSED_PROBES: u32 = 3;

/// The configuration that all routers share.
#[derive(Debug)]
pub(crate) struct RouterConfig {
    pub(super) balancers: Arc<[NodeId]>,
    pub(super) maglev: bool,
    pub(super) check: Nanos,
    /// The hash of each client, in node order from `first_client`.
    pub(super) flows: Arc<Vec<u64>>,
    pub(super) first_client: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RouterTimer {
    /// It is time to probe the balancers.
    HealthCheck,
}

#[derive(Clone, Debug)]
pub struct Router {
    pub(super) config: Arc<RouterConfig>,
    /// The number of consecutive unanswered probes for each balancer.
    pub(super) missed: Vec<u32>,
    live: Vec<u32>,
    table: Arc<Vec<u32>>,
    probes: u64,
    pub(super) forwarded: u64,
    /// The total number of flows that have moved to another balancer.
    pub(super) moved: u64,
    /// The balancer of each flow before the last change.
    pub(super) previous_balancers: DisplayOnly<Arc<[Option<u32>]>>,
}

impl Router {
    pub(super) fn new(config: Arc<RouterConfig>) -> Self {
        let missed = vec![0; config.balancers.len()];
        let mut router = Self {
            config,
            missed,
            live: Vec::new(),
            table: Arc::default(),
            probes: 0,
            forwarded: 0,
            moved: 0,
            previous_balancers: DisplayOnly::default(),
        };
        router.refresh();
        router
    }

    /// Recomputes the live balancers, and returns whether they changed.
    fn refresh(&mut self) -> bool {
        let up = |index: &u32| self.missed[*index as usize] < MAX_MISSED_PROBES;
        let live: Vec<u32> = (0..self.missed.len() as u32).filter(up).collect();
        if live == self.live {
            return false;
        }
        let before: Vec<Option<u32>> = self.config.flows.iter().map(|flow| self.balancer(*flow)).collect();
        self.live = live;
        if self.config.maglev {
            let all: Vec<_> =
                self.live.iter().map(|index| WeightedBackend { number: *index, weight: 1 }).collect();
            self.table = Arc::new(maglev::table(&all, |index| format!("lb{}", index + 1), MAGLEV_TABLE_SIZE));
        }
        let after = self.config.flows.iter().map(|flow| self.balancer(*flow));
        self.moved += before.iter().zip(after).filter(|(a, b)| a.is_some() && *a != b).count() as u64;
        *self.previous_balancers = before.into();
        true
    }

    pub(super) fn balancer(&self, flow: u64) -> Option<u32> {
        if self.config.maglev {
            return self.table.get((flow % u64::from(MAGLEV_TABLE_SIZE)) as usize).copied();
        }
        let count = self.live.len() as u64;
        (count > 0).then(|| self.live[(flow % count) as usize])
    }

    fn refresh_and_report(&mut self, ctx: &mut Ctx<'_, Tier>) {
        let before = self.moved;
        if self.refresh() {
            let live = self.live.len() as u64;
            let moved = self.moved - before;
            let me = ctx.me();
            let all = self.config.flows.len() as u64;
            ctx.notable(|| {
                let text = Text::new("lb-front-changed").with("node", me).with("live", live);
                text.with("moved", moved).with("all", all)
            });
        }
    }
}

impl Role<Tier> for Router {
    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Tier>) {
        // An answer to a probe from before a restart must not match a new probe.
        self.probes = u64::from(ctx.incarnation()) << 32;
        ctx.set_timer(self.config.check, TierTimer::Router(RouterTimer::HealthCheck));
    }
    fn receive(&mut self, from: NodeId, message: Wire, ctx: &mut Ctx<'_, Tier>) {
        match message {
            Envelope::Client(message) => {
                let client = match message {
                    ClientMessage::Request(request) => request.client,
                    ClientMessage::Cancel { client, .. } => client,
                    ClientMessage::Reply(_) => return,
                };
                let flow = client.0.checked_sub(self.config.first_client);
                let flow = flow.and_then(|index| self.config.flows.get(index as usize)).copied().unwrap_or(0);
                if let Some(balancer) = self.balancer(flow) {
                    self.forwarded += 1;
                    let to = self.config.balancers[balancer as usize];
                    ctx.send(to, Envelope::Client(message));
                }
            }
            Envelope::Server(Hop::ProbeResponse(number, _)) => {
                if let Some(index) = self.config.balancers.iter().position(|balancer| *balancer == from)
                    && number == self.probes
                {
                    self.missed[index] = 0;
                    self.refresh_and_report(ctx);
                }
            }
            _ => {}
        }
    }
    fn timer(&mut self, _: TierTimer, ctx: &mut Ctx<'_, Tier>) {
        self.missed.iter_mut().for_each(|missed| *missed = (*missed + 1).min(MAX_MISSED_PROBES));
        self.probes += 1;
        let probe = Envelope::Server(Hop::Probe(self.probes, Check::Shallow, 0));
        ctx.send_all(self.config.balancers.iter().copied(), &probe);
        self.refresh_and_report(ctx);
        ctx.set_timer(self.config.check, TierTimer::Router(RouterTimer::HealthCheck));
    }
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Tier>) {
        if let Some(index) = self.config.balancers.iter().position(|balancer| *balancer == peer) {
            self.missed[index] = MAX_MISSED_PROBES;
            self.refresh_and_report(ctx);
        }
    }
    fn digest(&self) -> u64 {
        let digest = Digest::new().add(self.probes).add(self.forwarded).add(self.moved);
        digest.all(self.missed.iter().map(|missed| u64::from(*missed))).end()
    }
    fn heap_bytes(&self) -> usize {
        size_of_val(&self.missed[..]) + size_of_val(&self.live[..])
    }
    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::router(self, detail)
    }
}
