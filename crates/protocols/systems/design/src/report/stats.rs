//! Each part's load, latency and errors.

use std::ops::Range;

use netsplit_sim::Simulation;
use netsplit_sim::scene::{Machine, SceneContext};
use netsplit_sim::time::{Nanos, SECOND};

use super::load::{Resource, busiest};
use super::{Occupancy, Run};
use crate::ledger::span::{Ending, Span};
use crate::ledger::{Meter, Totals, WINDOW, is_metered};
use crate::node::Role;
use crate::spec::Category;

/// A part's statistics. Rates, latencies and errors cover the last second, as the part's callers saw it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PartStats {
    /// The calls that started per second, counting each attempt.
    pub rate: f64,
    /// The calls that succeeded per second.
    pub goodput: f64,
    /// The fraction of the time for which the busiest resource of its busiest running node was busy. It is `None` if
    /// the part has no limited resource, like users and load balancers, or no running node.
    pub load: Option<f64>,
    pub resource: Option<Resource>,
    /// The 99th percentile of the latency, including failed calls, or `None` if no call ended.
    pub p99: Option<Nanos>,
    /// Whether over 1% of the calls timed out, so that the part itself may take longer than `p99`.
    pub is_p99_cut_off: bool,
    /// The fraction of calls that failed, or `None` if no call ended.
    pub errors: Option<f64>,
    /// The fraction of lookups that were hits, for a cache or a CDN.
    pub hit_rate: Option<f64>,
    /// The number of calls that are waiting for a worker, a core or a connection. A queue adds
    /// the messages that wait for its slowest consumer, and a stream processor has its unread records.
    pub queued: u32,
    /// The number of its nodes that are running and not paused.
    pub nodes_up: u32,
    pub nodes_paused: u32,
    pub nodes: u32,
    /// The number of messages in a Kafka topic that its consumers have moved past without processing them. With
    /// several consumer groups, it is the largest of their numbers.
    pub skipped_messages: u32,
    /// The counts since the start of the run.
    pub totals: Totals,
}

/// The current activity of the workers in a part's running nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Workers {
    /// The number of instances that they belong to. For a service on Kubernetes, these are its running pods.
    pub instances: u32,
    pub total: u32,
    /// The number that hold a request.
    pub busy: u32,
    /// The number of requests that are waiting for a worker.
    pub queued: u32,
    /// For each step of a service, the number that are waiting in it. The other busy ones do their own work.
    pub in_step: Vec<u32>,
}

impl PartStats {
    /// The time that rates, latencies and errors cover.
    pub const WINDOW: Nanos = WINDOW;
}

impl Run<'_> {
    pub fn stats(&self, part: usize) -> PartStats {
        self.stats_of(part, &self.ledger().meters[part])
    }

    pub(super) fn stats_of(&self, part: usize, meter: &Meter) -> PartStats {
        let now = self.now();
        let per_second = |count: usize| count as f64 * SECOND as f64 / now.clamp(1, WINDOW) as f64;
        let share = |count: usize, total: usize| (total > 0).then(|| count as f64 / total as f64);
        let ended = meter.recent_ends(now);
        let count = |ending: Ending| ended.clone().filter(|sample| sample.ending == ending).count();
        let failed = ended.clone().filter(|sample| sample.ending.is_failure()).count();
        let mut latencies: Vec<Nanos> = ended.clone().map(|sample| sample.latency).collect();
        let p99_rank = (latencies.len() * 99).div_ceil(100).checked_sub(1);
        let usages = self.usages(part);
        let busiest = busiest(&usages);
        let nodes_up = self.running_nodes(part).count() as u32;
        let nodes = self.present_nodes(part).count() as u32;
        let states = &self.composite.core().nodes;
        let is_paused =
            |(node, _): &(u32, bool)| states[*node as usize].up && states[*node as usize].paused();
        // A running edge fails only the requests that it could not answer from its cache.
        let is_running_cdn = self.design().parts[part].category == Category::Cdn && nodes_up == nodes;
        let misses = count(Ending::Miss) + if is_running_cdn { failed } else { 0 };
        PartStats {
            rate: per_second(meter.recent_starts(now)),
            goodput: per_second(latencies.len() - failed),
            load: busiest.map(|usage| usage.load),
            resource: busiest.map(|usage| usage.resource),
            p99: p99_rank.map(|rank| *latencies.select_nth_unstable(rank).1),
            is_p99_cut_off: (count(Ending::Timeout) + count(Ending::DeadlineExceeded)) * 100
                > latencies.len()
                && self.design().parts[part].category != Category::Users,
            errors: share(failed, latencies.len()),
            hit_rate: share(count(Ending::Hit), count(Ending::Hit) + misses),
            queued: self.waiting_calls(part, &usages) + self.backlog(part),
            nodes_up,
            nodes_paused: self.present_nodes(part).filter(is_paused).count() as u32,
            nodes,
            skipped_messages: self.ledger().backlogs.skipped(part),
            totals: meter.measured,
        }
    }

    /// Iterates over the latencies of the calls to a part that ended in the last second.
    pub fn recent_latencies(&self, part: usize) -> impl Iterator<Item = Nanos> {
        self.ledger().meters[part].recent_ends(self.now()).map(|sample| sample.latency)
    }

    /// Iterates over the calls to a part that have not ended. For users, these are their requests.
    pub fn open_calls(&self, part: usize) -> impl Iterator<Item = Span> {
        self.open_spans().filter(move |span| usize::from(span.target) == part && is_metered(span))
    }

    /// Returns what a part's workers are doing. Users and existing systems have none.
    pub fn workers(&self, part: usize) -> Workers {
        self.workers_of(part, self.nodes_in_service(part))
    }

    /// Like [`Self::workers`], but for only some of the part's nodes.
    pub fn workers_of(&self, part: usize, nodes: Range<u32>) -> Workers {
        let mut workers =
            Workers { in_step: vec![0; self.design().parts[part].steps.len()], ..Workers::default() };
        for node in nodes.filter(|node| self.composite.core().nodes[*node as usize].up) {
            let role = self.role(node);
            if let Some(pool) = role.pool() {
                workers.instances += pool.instances();
                workers.total += pool.workers();
                workers.busy += pool.busy();
                workers.queued += pool.queued();
            }
            if let Role::Service(service) = role {
                service.current_steps().for_each(|step| workers.in_step[step] += 1);
            }
        }
        workers
    }

    /// Returns the pool of connections to `store` in each running instance of a service, if the service has pools.
    pub fn connection_pools(&self, service: usize, store: usize) -> Vec<Occupancy> {
        let nodes =
            self.present_nodes(service).filter(|(node, _)| self.composite.core().nodes[*node as usize].up);
        nodes.flat_map(|(node, _)| self.role(node).connection_pools(store)).collect()
    }

    /// Returns true if a running edge of a global balancer considers the region with this index unhealthy.
    pub fn is_region_unhealthy(&self, balancer: usize, region: usize) -> bool {
        self.running_nodes(balancer).any(|node| match self.role(node) {
            Role::GlobalBalancer(edge) => edge.regions.get(region).is_some_and(|it| !it.is_healthy),
            _ => false,
        })
    }

    /// Returns a service's worker nodes with their pods, or `None` if it is not deployed on Kubernetes.
    pub fn machines(&self, service: usize) -> Option<Vec<Machine>> {
        let member = self.member(self.design().cluster_of(service)?)?;
        let cluster = member.simulation();
        let mut machines = cluster.scene(&SceneContext::new(cluster.core())).machines;
        for machine in &mut machines {
            machine.node = member.wiring().hosts[machine.node as usize].0;
        }
        Some(machines)
    }

    /// Returns the number of a service's instances in which a step's circuit breaker is open.
    pub fn open_breakers(&self, part: usize, step: usize) -> usize {
        let is_open = |node: &u32| match self.role(*node) {
            Role::Service(service) => {
                service.caller.routes.get(step).is_some_and(|route| route.breaker.is_open())
            }
            _ => false,
        };
        self.nodes_in_service(part).filter(is_open).count()
    }
}
