//! An edge of a global load balancer, which passes each request on to a healthy region.
//!
//! The defaults are those of Google Cloud's health checks and backend services: `check-interval` and `timeout` of
//! 5 s, `healthy-threshold` and `unhealthy-threshold` of 2, and a backend timeout of 30 s. If no region is healthy, it
//! treats all of them as healthy, as Route 53 does. A check passes through the region's own load balancer to an
//! instance, which answers without running any steps.

use std::sync::Arc;

use netsplit_parts::proxy::Header;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, composite};

use super::caller::{Caller, Ended};
use super::pool::Pool;
use super::route::{Destination, Route};
use super::task::Task;
use super::{Io, Timer};
use crate::ledger::span::Ending;
use crate::message::{Answer, Wire};
use crate::params::{GlobalBalancerConfig, Routing};

/// The requests that an edge can have open, which is meant to be no limit.
const CONNECTIONS: u32 = 10_000_000;

#[derive(Clone, Debug)]
pub(crate) struct Region {
    title: Arc<str>,
    /// A copy of the requests' route, so that checks take their own turns among the instances.
    pub route: Route,
    /// Whether it has a node in the edge's zone.
    is_near: bool,
    pub is_healthy: bool,
    /// The number of consecutive checks that contradict `is_healthy`.
    streak: u32,
    /// The ticket and destination of each check that has no result yet, oldest first.
    checks: Vec<(u64, Destination)>,
}

impl Region {
    pub(crate) fn new(title: &str, route: Route, is_near: bool) -> Self {
        Self { title: title.into(), route, is_near, is_healthy: true, streak: 0, checks: Vec::new() }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct GlobalBalancer {
    config: GlobalBalancerConfig,
    pub regions: Vec<Region>,
    pub pool: Pool,
    /// It has one route for each region.
    pub caller: Caller,
    requests: usize,
}

impl GlobalBalancer {
    pub(crate) fn new(config: GlobalBalancerConfig, regions: Vec<Region>) -> Self {
        let caller = Caller::new(regions.iter().map(|region| region.route.clone()).collect());
        let pool = Pool::new(CONNECTIONS, 0, Distribution::Constant(0));
        Self { config, regions, pool, caller, requests: 0 }
    }

    pub(crate) fn check_regions(&mut self, io: &mut Io<'_, '_>) {
        for region in &mut self.regions {
            let ticket = io.next_span_id();
            let destination = region.route.pick(false, 0, io.ctx.me(), io.ctx.elapsed());
            match destination {
                Destination::Node(node) => io.ctx.send(node, Wire::HealthCheck(ticket)),
                Destination::Member(member) => {
                    let (function, key) = (Function::Call, Header::new(0, false).encode());
                    io.ctx.call(composite::Call { member, ticket, function, key, body: None, server: None });
                }
            }
            region.checks.push((ticket, destination));
            io.ctx.set_timer(self.config.check_timeout, Timer::HealthCheckTimeout(ticket));
        }
        io.ctx.set_timer(self.config.check_interval, Timer::HealthCheck);
    }

    /// Records a result, if the ticket is that of a check. It supersedes the region's older checks.
    pub(crate) fn checked(&mut self, ticket: u64, has_passed: bool, io: &mut Io<'_, '_>) {
        let has_ticket = |region: &&mut Region| region.checks.iter().any(|(other, _)| *other == ticket);
        let Some(region) = self.regions.iter_mut().find(has_ticket) else { return };
        region.checks.retain(|(other, _)| *other > ticket);
        region.streak = if has_passed == region.is_healthy { 0 } else { region.streak + 1 };
        let threshold =
            if has_passed { self.config.healthy_threshold } else { self.config.unhealthy_threshold };
        if region.streak >= threshold {
            (region.is_healthy, region.streak) = (has_passed, 0);
            let id = if has_passed { "design-region-healthy" } else { "design-region-unhealthy" };
            io.ctx
                .notable(|| Text::new(id).with("region", region.title.to_string()).with("count", threshold));
        }
    }

    /// Fails the checks whose connection `peer` has refused or reset.
    pub(crate) fn connection_lost(&mut self, peer: NodeId, io: &mut Io<'_, '_>) {
        let checks = self.regions.iter().flat_map(|region| &region.checks);
        let lost = checks.filter(|(_, destination)| *destination == Destination::Node(peer));
        for ticket in lost.map(|(ticket, _)| *ticket).collect::<Vec<_>>() {
            self.checked(ticket, false, io);
        }
    }

    fn choose_region(&self) -> Option<usize> {
        let is_any_healthy = self.regions.iter().any(|region| region.is_healthy);
        let mut usable =
            (0..self.regions.len()).filter(|index| self.regions[*index].is_healthy || !is_any_healthy);
        match self.config.routing {
            Routing::Failover => usable.next(),
            Routing::Nearest => usable.min_by_key(|index| !self.regions[*index].is_near),
            Routing::RoundRobin => usable.nth(self.requests.checked_rem(usable.clone().count())?),
        }
    }

    pub(crate) fn serve(&mut self, task: Task, io: &mut Io<'_, '_>) {
        self.requests += 1;
        match self.choose_region() {
            Some(region) => self.caller.start(task.forward(region), io),
            None => self.pool.finish(task.span, Answer::Failed(Cause::Unavailable), Ending::Error, io),
        }
    }

    pub(crate) fn call_ended(&mut self, ended: &Ended, io: &mut Io<'_, '_>) {
        let answer = if ended.answer.is_ok() { Answer::Done } else { Answer::Failed(Cause::Error) };
        self.pool.finish(ended.call.order.parent, answer, Ending::of(answer), io);
    }
}
