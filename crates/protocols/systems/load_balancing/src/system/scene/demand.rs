//! Shows the things that add to the load or hide it: retries, requests that clients hold back, and a past slowdown.

use netsplit_sim::fault::{Entry, Fault, FaultKind, Selector};
use netsplit_sim::scene::duration;
use netsplit_sim::text;

use super::pool::Pool;
use netsplit_parts::client::{Client, ScheduleBacklog};

/// A slowdown of more nodes than this is not described.
const MAX_NAMED_NODES: usize = 6;

/// The requests that differ from the workload's plain schedule.
pub(super) struct Demand {
    /// The open requests that a client or a balancer has retried, or `None` if neither ever retries.
    pub retries: Option<u64>,
    /// The requests that paced clients should have sent by now, or `None` if the clients are not paced.
    pub overdue: Option<u64>,
}

impl Demand {
    pub(super) fn new(pool: &Pool<'_>, clients: &[(usize, &Client)]) -> Self {
        let clients = || clients.iter().filter(|(node, _)| pool.context.is_up(*node as u32));
        let by_clients = clients().map(|(_, client)| client.retries_in_flight()).sum::<Option<u64>>();
        let by_balancers = (pool.config.settings.retries > 0)
            .then(|| pool.balancers.iter().map(|(_, balancer)| balancer.retries_in_flight()).sum());
        let overdue = clients().map(|(node, client)| {
            client
                .schedule_backlog(pool.context.status(*node as u32).elapsed)
                .map(|ScheduleBacklog { overdue, .. }| overdue)
        });
        // Both may be retrying the same request, so the counts cannot be added.
        Self { retries: by_clients.max(by_balancers), overdue: overdue.sum() }
    }

    /// Describes the last slowdown that has ended, while requests are still being retried. The map shows only
    /// current faults, but retries can keep an overload going long after its trigger.
    pub(super) fn past_slowdown(&self, pool: &Pool<'_>) -> Option<String> {
        if self.retries? == 0 {
            return None;
        }
        pool.context.core.entries.iter().rev().find_map(|entry| match entry {
            Entry::Fault(fault) => describe_slowdown(pool, fault),
            _ => None,
        })
    }
}

fn describe_slowdown(pool: &Pool<'_>, fault: &Fault) -> Option<String> {
    let FaultKind::Slow(_) = fault.kind else { return None };
    let end = fault.at.saturating_add(fault.duration?);
    if end > pool.context.now() || fault.from.len() > MAX_NAMED_NODES {
        return None;
    }
    let name = |selector: &Selector| match selector {
        Selector::Node(node) => Some(pool.context.name(node.0)),
        _ => None,
    };
    let nodes = fault.from.iter().map(name).collect::<Option<Vec<_>>>()?.join(", ");
    let length = duration(end - fault.at);
    let ago = duration(pool.context.now() - end);
    Some(text!("scene-lb-past-slowdown", nodes = nodes, length = length, ago = ago))
}
