//! Measures whole systems as every frontend runs them: with processors, disks, invariant checks, the trace
//! and the trace hash. The other simulators have no counterpart, so each system has an absolute speed target.

use cpu_time::ProcessTime;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::Workload;
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::Function;
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Action, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Simulation};
use netsplit_system_epidemics::{self as epidemics, Config};

/// A system and its workload.
pub struct System {
    /// Its name in the table.
    pub name: &'static str,
    /// The target speed, in millions of events per CPU second.
    pub min_speed: f64,
    start: fn(u64) -> Box<dyn Simulation>,
    until: Nanos,
}

/// The systems to measure.
pub const SYSTEMS: [System; 2] = [
    System {
        name: "10,000 gossiping nodes",
        min_speed: 2.0,
        start: |seed| gossip(seed, "push"),
        until: 30 * SECOND,
    },
    // The most expensive mode: every node contacts another in each cycle, even if it has no update to spread.
    System {
        name: "10,000 nodes, push and pull",
        min_speed: 2.0,
        start: |seed| gossip(seed, "push_pull"),
        until: 10 * SECOND,
    },
];

const SITES: u32 = 10_000;

/// Builds a run in which one of 10,000 sites receives an update, which spreads as a rumor until no site
/// passes it on. `mode` is the value of the algorithm's `rumors` parameter.
fn gossip(seed: u64, mode: &'static str) -> Box<dyn Simulation> {
    let latency = Distribution::Uniform { min: MILLISECOND, max: 20 * MILLISECOND };
    let mut settings = Settings::defaults(Config::TABLE);
    settings.set("rumors", Value::Choice(mode)).expect("epidemics has this parameter");
    let mut cluster: Cluster<_> = epidemics::cluster(&Setup {
        seed,
        nodes: SITES,
        spares: 0,
        settings,
        overrides: Vec::new(),
        network: Network::uniform(Profile::new(latency, Transport::Datagram)),
        zones: Vec::new(),
        workload: Workload { clients: 1, start: Nanos::MAX, ..Workload::default() },
    });
    let args = vec![Function::Write as u64, 0, 7, 0, 1 + seed % u64::from(SITES)];
    let write = Action { id: "operation".to_owned(), node: Some(NodeId(SITES)), args };
    cluster.schedule_action(100 * MILLISECOND, write);
    cluster.watch_invariants(true);
    Box::new(cluster)
}

impl System {
    /// Returns the best speed of `runs` runs with different seeds, in millions of events per CPU second.
    pub fn speed(&self, runs: u32) -> f64 {
        let measure = |seed| {
            let mut simulation = (self.start)(u64::from(seed));
            let start_time = ProcessTime::now();
            simulation.run(self.until, u64::MAX);
            simulation.events() as f64 / 1e6 / start_time.elapsed().as_secs_f64()
        };
        (1..=runs).map(measure).fold(0.0, f64::max)
    }
}
