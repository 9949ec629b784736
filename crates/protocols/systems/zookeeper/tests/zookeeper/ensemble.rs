//! Builds a small ensemble, and gives access to its nodes.

use netsplit_parts::host::Hosted;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Cluster;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_system_zookeeper::{Contender, Member, Server, ZOOKEEPER};
use netsplit_testkit::SetupBuilder;

pub type Ensemble = Cluster<Hosted<Member>>;

/// A cluster with short timeouts, so that a few seconds contain many elections.
pub fn baseline() -> SetupBuilder {
    let workload = Workload {
        clients: 3,
        arrivals: Arrivals::Closed,
        think: Distribution::Exponential { mean: 40 * MILLISECOND },
        keys: 4,
        timeout: 400 * MILLISECOND,
        ..Workload::default()
    };
    SetupBuilder::new(&ZOOKEEPER)
        .duration("tick", 60 * MILLISECOND)
        .duration("session", 600 * MILLISECOND)
        .duration("hold", 100 * MILLISECOND)
        .latency(Distribution::Uniform { min: MILLISECOND, max: 6 * MILLISECOND })
        .stream_timeout(SECOND)
        .workload(workload)
}

pub fn servers(sim: &Ensemble) -> Vec<&Server> {
    sim.nodes().iter().filter_map(Hosted::server).filter_map(Member::server).collect()
}

pub fn contenders(sim: &Ensemble) -> Vec<&Contender> {
    sim.nodes().iter().filter_map(Hosted::server).filter_map(Member::contender).collect()
}
