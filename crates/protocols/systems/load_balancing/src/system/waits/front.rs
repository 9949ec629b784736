//! The waits between the clients and the balancers.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::{Arg, Text};

use super::Tiers;
use crate::system::router::{MAX_MISSED_PROBES, Router};

pub(super) fn waits(tiers: &Tiers<'_>) -> Vec<Reason> {
    let routers = tiers.routers.iter().filter(|(node, _)| has_clients(tiers, *node));
    let router_wait = routers.filter_map(|(node, router)| router_wait(tiers, *node, router)).next();
    entry_wait(tiers).into_iter().chain(router_wait).collect()
}

/// Returns whether requests can get to a balancer.
pub(super) fn gets_requests(tiers: &Tiers<'_>, balancer: u32) -> bool {
    let forwards = |router: u32| has_clients(tiers, router) && tiers.context.can_reach(router, balancer);
    if tiers.routers.is_empty() {
        has_clients(tiers, balancer)
    } else {
        tiers.routers.iter().any(|(router, _)| forwards(*router))
    }
}

/// Returns whether a node is running, and not cut off from all running clients.
fn has_clients(tiers: &Tiers<'_>, node: u32) -> bool {
    let context = tiers.context;
    let mut clients = tiers.clients.iter().filter(|client| context.is_running(**client)).peekable();
    context.is_running(node)
        && (clients.peek().is_none() || clients.any(|client| context.can_reach(*client, node)))
}

/// Reports the nodes that clients send their requests to, but cannot reach.
fn entry_wait(tiers: &Tiers<'_>) -> Option<Reason> {
    let mut entries = Vec::from_iter(tiers.routers.iter().map(|(node, _)| *node));
    if entries.is_empty() {
        entries.extend(tiers.balancers.iter().map(|(node, _)| *node));
    }
    if tiers.workload.is_some_and(|workload| workload.sticky) {
        // Each client stays with one entry point, so some may be unused.
        entries.truncate(tiers.clients.len());
    }
    let missing = Vec::from_iter(entries.iter().copied().filter(|node| !has_clients(tiers, *node)));
    let wait = match missing.len() {
        0 => return None,
        count if count == entries.len() => Reason::blocking(Text::new("why-lb-no-entry")),
        _ => Reason::degrading(Text::new("why-lb-entry-missing")),
    };
    let wait = wait.awaiting(missing);
    Some(match (tiers.routers.len(), tiers.balancers.len()) {
        (0, 1) => wait.vary_together(["routers", "balancers"]),
        (0, _) => wait.vary("routers"),
        _ => wait.setting("routers"),
    })
}

/// Says what a router does about the balancers that do not answer it.
fn router_wait(tiers: &Tiers<'_>, node: u32, router: &Router) -> Option<Reason> {
    let balancers = tiers.balancers.iter().map(|(balancer, _)| *balancer);
    let silent = Vec::from_iter(balancers.filter(|balancer| !tiers.context.are_connected(node, *balancer)));
    let is_in_use = |balancer: &u32| router.missed[*balancer as usize] < MAX_MISSED_PROBES;
    let in_use = Vec::from_iter(silent.iter().copied().filter(is_in_use));
    let wait = if silent.is_empty() {
        return None;
    } else if silent.len() == tiers.balancers.len() {
        Reason::blocking(Text::new("why-lb-no-balancer")).awaiting(silent).vary("balancers")
    } else if in_use.is_empty() {
        Reason::tolerated(Text::new("why-lb-balancer-bypassed")).awaiting(silent)
    } else {
        let wait = Reason::degrading(Text::new("why-lb-balancer-unnoticed")).awaiting(in_use);
        wait.with("probes", MAX_MISSED_PROBES - 1).adjustable("front_check")
    };
    let wait = wait.by([node]).with("interval", Arg::Time(tiers.config.tiers.front_check));
    Some(if tiers.routers.len() > 1 { wait.at_most_degrading() } else { wait })
}
