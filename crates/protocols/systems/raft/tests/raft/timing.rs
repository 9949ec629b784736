//! Exact latencies and message counts of Raft.

use Setting::{Choice, Duration, Int};
use netsplit_parts::raft::Replica;
use netsplit_parts::record::Setup;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_raft as raft;
use netsplit_testkit::{engine, faults};

use crate::raft::harness::{Raft, Setting, baseline, replicas, set};

/// Builds a cluster that n1 leads from about 100 ms on. Follower k syncs in `syncs[k]` ms and is
/// `latencies[k - 1]` ms from n1. The only client is 5 ms from every server.
fn cluster_with_delays(syncs: &[u64], latencies: &[u64], settings: &[(&str, Setting)]) -> Raft {
    let nodes = syncs.len() as u32;
    let mut setup: Setup = baseline().nodes(nodes).rate(0.01).build();
    setup.workload.clients = 1;
    setup.workload.timeout = 10 * SECOND;
    set(&mut setup.settings, "service", Duration(0));
    set(&mut setup.settings, "heartbeat", Duration(30 * MILLISECOND));
    for (id, value) in settings {
        set(&mut setup.settings, id, *value);
    }
    setup.overrides = (1..=nodes)
        .map(|n| {
            let mut overrides = setup.settings.clone();
            // n1 times out first.
            let (min, max) = if n == 1 { (100, 100) } else { (3_000, 4_000) };
            set(&mut overrides, "election_min", Duration(min * MILLISECOND));
            set(&mut overrides, "election_max", Duration(max * MILLISECOND));
            let sync = Distribution::Constant(syncs[n as usize - 1] * MILLISECOND);
            overrides.set("sync", Value::Distribution(sync)).expect("declared");
            (format!("n{n}"), overrides)
        })
        .collect();
    let constant = |ms: u64| Profile::new(Distribution::Constant(ms * MILLISECOND), Transport::Datagram);
    setup.network = Network::uniform(constant(5));
    for (follower, latency) in (1u32..).zip(latencies) {
        setup.network.profiles.push(constant(*latency));
        let index = setup.network.profiles.len() as u16 - 1;
        setup.network.by_link.insert(DirectedLink { from: 0, to: follower }, index);
        setup.network.by_link.insert(DirectedLink { from: follower, to: 0 }, index);
    }
    let mut sim = raft::cluster(&setup);
    sim.run(2 * SECOND, u64::MAX);
    assert!(replicas(&sim).next().is_some_and(|n1| n1.has_committed_in_term()));
    sim
}

fn client(sim: &Raft) -> NodeId {
    NodeId(sim.nodes().iter().position(|node| node.server().is_none()).expect("a client") as u32)
}

/// Issues an operation just after 2 s (function 0 is a read, 1 a write). Returns its latency and the number
/// of messages it caused between servers.
fn measure_operation(sim: &mut Raft, function: u64) -> (Nanos, usize) {
    let client = client(sim);
    let start = sim.now() + 10 * MILLISECOND;
    // A control run without the operation gives the number of heartbeats to subtract.
    let mut quiet = sim.fork();
    quiet.run(start + 150 * MILLISECOND, u64::MAX);
    let before = sim.events();
    let action = Action { id: "operation".to_owned(), node: Some(client), args: vec![function, 3, 9, 0, 1] };
    sim.schedule_action(start, action);
    sim.run(start + 150 * MILLISECOND, u64::MAX);
    let servers = client.0;
    let between = |r: &&netsplit_sim::trace::Record| {
        r.event > before && r.kind == Kind::Arrive && r.node < servers && r.peer < servers
    };
    let count = |sim: &dyn Simulation| sim.core().trace.iter().filter(between).count();
    let messages = count(sim) - count(quiet.as_ref());
    let observations = engine::observations(sim);
    let done =
        |kind: &ObservationKind| matches!(kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. });
    let end = observations
        .iter()
        .find(|observation| done(&observation.kind) && observation.time >= start)
        .expect("answered");
    (end.time - start, messages)
}

/// A write takes the client's two hops plus the commit. The leader's sync runs in parallel with the round
/// trip and sync of the follower that completes the majority.
#[test]
fn write_latency_matches_the_formula() {
    let cases: [(&[u64], &[u64]); 5] = [
        (&[1, 2, 3], &[3, 7]),
        (&[30, 2, 3], &[3, 7]),
        (&[1, 2, 3, 4, 5], &[3, 7, 12, 20]),
        (&[1, 9, 3, 1, 5], &[3, 7, 4, 20]),
        (&[1, 2, 3, 4, 5, 6, 7], &[3, 7, 12, 20, 5, 6]),
    ];
    for (syncs, latencies) in cases {
        // The majority need not include the leader if its disk is the slowest (dissertation, 10.2.1).
        let mut rounds: Vec<u64> =
            latencies.iter().zip(&syncs[1..]).map(|(latency, sync)| 2 * latency + sync).collect();
        rounds.push(syncs[0]);
        rounds.sort_unstable();
        let expected = (5 + rounds[syncs.len() / 2] + 5) * MILLISECOND;
        let (latency, messages) = measure_operation(&mut cluster_with_delays(syncs, latencies, &[]), 1);
        assert_eq!(latency, expected, "{syncs:?} {latencies:?}");
        // AppendEntries to each follower and its answer.
        assert_eq!(messages, 2 * (syncs.len() - 1), "{syncs:?}");
    }
}

#[test]
fn a_slower_minority_changes_nothing() {
    let fast = measure_operation(&mut cluster_with_delays(&[1, 2, 3, 4, 5], &[3, 7, 12, 13], &[]), 1).0;
    let slow = measure_operation(&mut cluster_with_delays(&[1, 2, 3, 40, 30], &[3, 7, 40, 50], &[]), 1).0;
    assert_eq!(fast, slow);
    let slower_majority =
        measure_operation(&mut cluster_with_delays(&[1, 2, 3, 40, 30], &[3, 8, 40, 50], &[]), 1).0;
    assert_eq!(slower_majority, fast + 2 * MILLISECOND);
}

/// On top of the client's hops, ReadIndex costs one round trip to a majority, a lease costs nothing, and a
/// read through the log costs as much as a write.
#[test]
fn read_latency_matches_the_formula() {
    let (syncs, latencies): (&[u64], &[u64]) = (&[1, 2, 3, 4, 5], &[3, 7, 12, 20]);
    let by =
        |reads| measure_operation(&mut cluster_with_delays(syncs, latencies, &[("reads", Choice(reads))]), 0);
    assert_eq!(by("read_index"), ((5 + 14 + 5) * MILLISECOND, 8));
    assert_eq!(by("lease"), (10 * MILLISECOND, 0));
    assert_eq!(by("leader_local"), (10 * MILLISECOND, 0));
    assert_eq!(by("log"), ((5 + 17 + 5) * MILLISECOND, 8));
}

/// Batched commands wait for the batching delay and go out in one message.
#[test]
fn a_batch_is_one_message() {
    let batch = [("batch", Duration(20 * MILLISECOND)), ("heartbeat", Duration(250 * MILLISECOND))];
    let (latency, messages) = measure_operation(&mut cluster_with_delays(&[1, 2, 3], &[3, 7], &batch), 1);
    assert_eq!((latency, messages), ((5 + 20 + 8 + 5) * MILLISECOND, 4));
    let mut sim = cluster_with_delays(&[1, 2, 3], &[3, 7], &batch);
    let start = sim.now() + 10 * MILLISECOND;
    for n in 0..10 {
        let action =
            Action { id: "operation".to_owned(), node: Some(NodeId(3 + 4)), args: vec![1, n, 7, 0, 1] };
        sim.schedule_action(start + n * MILLISECOND, action);
    }
    // A command that joins a pending batch costs no extra message.
    assert_eq!(measure_operation(&mut sim, 1), ((5 + 20 + 8 + 5) * MILLISECOND, 0));
}

#[test]
fn progress_if_and_only_if_a_majority_is_up() {
    for nodes in 3..=7 {
        for up in 0..1u32 << nodes {
            let mut sim = raft::cluster(&baseline().seed(7).nodes(nodes).rate(50.0).build());
            let down = (0..nodes).filter(|n| up & (1 << n) == 0).map(|n| Selector::Node(NodeId(n))).collect();
            let kind = FaultKind::Crash { host: true };
            sim.schedule_fault(faults::on(0, None, kind, down));
            sim.run(4 * SECOND, u64::MAX);
            let committed = replicas(&sim).any(|replica| replica.commit > 1);
            assert_eq!(committed, up.count_ones() * 2 > nodes, "up: {up:b} of {nodes}");
        }
    }
}

/// A snapshot reaches a follower at one chunk per round trip (figure 13).
#[test]
fn a_snapshot_takes_a_round_trip_a_chunk() {
    let settings = [("snapshot_every", Int(10)), ("snapshot_chunk", Int(64))];
    let mut sim = cluster_with_delays(&[1, 1, 1], &[3, 3], &settings);
    let client = client(&sim);
    let node = |n: u32| Selector::Node(NodeId(n));
    let (cut, healed) = (sim.now() + MILLISECOND, sim.now() + SECOND);
    for other in [0, 1] {
        let duration = Some(healed - cut);
        let (from, to) = (vec![node(2)], vec![node(other)]);
        sim.schedule_fault(faults::between(cut, duration, FaultKind::Cut, from, to));
    }
    for number in 1..=40 {
        let args = vec![1, number % 12, number, 0, 1];
        let action = Action { id: "operation".to_owned(), node: Some(client), args };
        sim.schedule_action(cut + number * 20 * MILLISECOND, action);
    }
    sim.run(healed + SECOND, u64::MAX);
    let all: Vec<&Replica> = replicas(&sim).take(3).collect();
    assert!(all[2].snapshots_installed == 1 && all[2].commit == all[0].commit && all[0].commit > 40);
    let bytes = all[0].snapshot.as_ref().expect("it was taken").bytes;
    let label =
        raft::RAFT.messages.iter().position(|kind| kind.label == "InstallSnapshot").expect("declared");
    let chunks: Vec<Nanos> = sim
        .core()
        .trace
        .iter()
        .filter(|r| r.kind == Kind::Arrive && r.node == 2 && usize::from(r.label) == label)
        .map(|r| r.time)
        .collect();
    assert_eq!(chunks.len() as u32, bytes.div_ceil(64));
    assert!(
        chunks.len() > 3 && chunks.windows(2).all(|pair| pair[1] - pair[0] == 6 * MILLISECOND),
        "{chunks:?}"
    );
}
