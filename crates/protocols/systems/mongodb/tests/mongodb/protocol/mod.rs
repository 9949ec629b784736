//! Costs of reads and writes, two replica sets in one cluster, and special members.

use std::sync::Arc;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Cluster, Simulation};
use netsplit_system_mongodb::*;
use netsplit_testkit::{SetupBuilder, faults};

mod members;

/// The one-way network delay.
const ONE_WAY: Nanos = 7 * MILLISECOND;

/// A replica set with constant delays, and one client that waits a second between operations.
fn baseline([write_concern, read_concern]: [&'static str; 2], read_share: f64) -> SetupBuilder {
    let think = Distribution::Constant(SECOND);
    let workload =
        Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, ..Workload::default() };
    SetupBuilder::new(&MONGODB)
        .no_service_time()
        .constant_latency(ONE_WAY)
        .choice("write_concern", write_concern)
        .choice("read_concern", read_concern)
        .workload(workload)
}

/// Returns each operation's latency and message count, excluding heartbeats and their responses.
fn costs(setup: &Setup) -> Vec<(Nanos, usize)> {
    let mut sim = cluster(setup);
    sim.record_details(true);
    sim.run(9 * SECOND, u64::MAX);
    let (mut observations, mut started, mut spans) = (Vec::new(), 0, Vec::new());
    sim.drain(&mut observations);
    for Observation { time, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { .. } => started = time,
            ObservationKind::Complete { outcome, .. } => {
                assert!(matches!(outcome, Outcome::Ok(_)), "{outcome:?}");
                spans.push((started, time - started));
            }
            _ => {}
        }
    }
    assert!(spans.len() >= 7, "{spans:?}");
    let heartbeat_kinds = [REQUESTS.len() as u8, REQUESTS.len() as u8 + 1];
    // Skip the first operation, whose cursors have only just opened, and the last, whose messages are still
    // in flight.
    let counted = &spans[1..spans.len() - 1];
    let messages = |from: Nanos| {
        let belongs_to_operation = |record: &&netsplit_sim::trace::Record| {
            record.kind == Kind::Arrive
                && !heartbeat_kinds.contains(&record.label)
                && (from..from + SECOND).contains(&record.sent)
        };
        sim.core().trace.iter().filter(belongs_to_operation).count()
    };
    counted.iter().map(|(started, latency)| (*latency, messages(*started))).collect()
}

#[test]
fn a_majority_costs_two_round_trips_more_than_one_member() {
    for cost in costs(&baseline(["1", "local"], 0.0).nodes(3).sync_time(2 * MILLISECOND).build()) {
        assert_eq!(cost.0, 2 * ONE_WAY);
    }
    for nodes in [3, 5, 7] {
        for sync in [2 * MILLISECOND, 40 * MILLISECOND] {
            // A secondary reports "durable" only after its sync and after the reply to its "applied" report.
            let latency = 4 * ONE_WAY + sync.max(2 * ONE_WAY);
            // Each secondary needs the entry, two position updates with their replies, and the new commit
            // point.
            let messages = 2 + 6 * (nodes as usize - 1);
            for cost in costs(&baseline(["majority", "local"], 0.0).nodes(nodes).sync_time(sync).build()) {
                assert_eq!(cost, (latency, messages), "{nodes} members, sync {sync} ns");
            }
        }
    }
}

#[test]
fn a_linearizable_read_costs_as_much_as_a_write() {
    // Idle cursors send keepalives between these reads, so only the latency is checked.
    for concern in ["local", "majority"] {
        let costs = costs(&baseline(["majority", concern], 1.0).nodes(3).sync_time(MILLISECOND).build());
        assert!(costs.iter().all(|cost| cost.0 == 2 * ONE_WAY), "{concern}: {costs:?}");
    }
    for cost in costs(&baseline(["majority", "linearizable"], 1.0).nodes(3).sync_time(MILLISECOND).build()) {
        assert_eq!(cost, (6 * ONE_WAY, 14));
    }
}

/// Each shard is its own replica set, so a failover in one does not affect the other.
#[test]
fn two_replica_sets_in_one_cluster_fail_over_independently() {
    let mut setup = baseline(["majority", "local"], 0.0).nodes(6).sync_time(MILLISECOND).build();
    setup.workload.think = Distribution::Constant(50 * MILLISECOND);
    let config = Arc::new(Config::of(&setup.settings));
    let mut servers = Vec::new();
    for first in [0, 3] {
        let member_config =
            |index| MemberConfig { node: NodeId(index), priority: 1, votes: true, arbiter: false };
        let set = Arc::new(ReplicaSet((first..first + 3).map(member_config).collect()));
        for index in first..first + 3 {
            let server = Server::new(NodeId(index), Arc::clone(&config), Arc::clone(&set));
            servers.push((setup.meta(format!("n{}", index + 1), 0), server));
        }
    }
    let targets = (3..6).map(NodeId).collect();
    let clients =
        ClientConfig::new(setup.workload.clone(), targets, Route::Leader).with_objects(MONGODB.operations);
    let mut sim = hosted_cluster(&setup, servers, clients, 1);
    let (kind, from) = (FaultKind::Crash { host: false }, vec![Selector::Node(NodeId(0))]);
    let duration = Some(60 * SECOND);
    sim.schedule_fault(faults::on(SECOND, duration, kind, from));
    sim.run(30 * SECOND, u64::MAX);
    let servers: Vec<&Server> = sim.nodes().iter().filter_map(Hosted::server).collect();
    let terms: Vec<u64> = servers.iter().skip(1).map(|server| server.term).collect();
    assert_eq!(terms, [2, 2, 1, 1, 1]);
    let writes: Vec<usize> = servers.iter().map(|server| server.newest.iter().count()).collect();
    assert_eq!(writes, [0, 0, 0, 8, 8, 8]);
}
