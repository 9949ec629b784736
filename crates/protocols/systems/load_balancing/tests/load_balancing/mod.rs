//! Integration tests of load balancing.

mod basics;
mod directives;
mod explanations;
mod fault_cases;
mod features;
mod figures;
mod invariants;
mod products;
mod queueing;
mod retries;
mod stories;

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Algorithm;
use netsplit_sim::Cluster;
use netsplit_system_load_balancing::{Balancer, SYSTEM, Tier};

/// Finds a balancing algorithm by its id.
fn algorithm(id: &str) -> &'static Algorithm {
    SYSTEM.records.iter().find(|algorithm| algorithm.id == id).expect("a balancing algorithm")
}

/// Returns the cluster's first balancer.
fn balancer(sim: &Cluster<Hosted<Tier>>) -> &Balancer {
    match sim.nodes()[0].server() {
        Some(Tier::Balancer(balancer)) => balancer,
        _ => panic!("the first node is a balancer"),
    }
}
