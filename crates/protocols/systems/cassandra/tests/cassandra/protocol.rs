//! Costs of reads and writes, replica placement, each repair mechanism, membership changes, and random schedules.

use netsplit_parts::client::REQUESTS;
use netsplit_parts::host::Hosted;
use netsplit_parts::merkle::RingRange;
use netsplit_parts::record::NodeZone;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::history::{Cause, Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::{Action, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Cluster, Simulation, chaos};
use netsplit_system_cassandra::*;
use netsplit_testkit::engine::Summary;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds, with_node_param};

const SYNC: Nanos = 2 * MILLISECOND;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&CASSANDRA)
        .no_service_time()
        .sync_time(SYNC)
        .constant_latency(5 * MILLISECOND)
        .spares(2)
}

fn levels(read: &'static str, write: &'static str) -> Vec<(&'static str, Value)> {
    vec![("read", Value::Choice(read)), ("write", Value::Choice(write))]
}

fn one_request_per_second(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, keys: 1, ..Workload::default() }
}

/// A workload with scripted operations only.
fn scripted_only() -> Workload {
    Workload { start: 3600 * SECOND, timeout: 10 * SECOND, ..one_request_per_second(0.0) }
}

/// A scripted operation on k0, from the first client to the node `coordinator`.
fn scripted_operation(function: Function, value: u64, coordinator: u32, nodes: u32) -> Action {
    let args = vec![function as u64, 0, value, 0, u64::from(coordinator) + 1];
    Action { id: "operation".to_owned(), node: Some(NodeId(nodes + 2)), args }
}

fn server(sim: &Cluster<Hosted<Server>>, node: u32) -> &Server {
    sim.nodes()[node as usize].server().expect("a node")
}

/// The replicas of k0, its owner first.
fn replicas_of_k0(sim: &Cluster<Hosted<Server>>) -> Vec<u32> {
    server(sim, 0).ring.current.replicas(ring_position(0)).map(|node| node.0).collect()
}

fn value_on(sim: &Cluster<Hosted<Server>>, node: u32) -> Option<u64> {
    server(sim, node).store.cells.get(&0).and_then(Cell::live_value)
}

/// A one-way delay that is different for each link.
fn link_delay(from: u32, to: u32) -> Nanos {
    Nanos::from(3 + (from * 7 + to * 13) % 17) * MILLISECOND + Nanos::from(from * 11 + to)
}

#[test]
fn latency_follows_the_responses_that_the_consistency_level_needs() {
    const NODES: u32 = 5;
    let client = NODES + 2;
    for (level, block_for) in [("one", 1), ("quorum", 2), ("all", 3)] {
        for (log, disk) in [("periodic", 0), ("batch", SYNC)] {
            for share in [0.0, 1.0] {
                let mut params = levels(level, level);
                params.push(("commitlog_sync", Value::Choice(log)));
                let mut setup =
                    baseline().nodes(NODES).params(&params).workload(one_request_per_second(share)).build();
                for from in 0..=client {
                    for to in 0..=client {
                        let latency = Distribution::Constant(link_delay(from, to));
                        setup.network.profiles.push(Profile::new(latency, Transport::Stream));
                        setup
                            .network
                            .by_link
                            .insert(DirectedLink { from, to }, setup.network.profiles.len() as u16 - 1);
                    }
                }
                let mut sim = engine::monitored(cluster(&setup));
                sim.run(19 * SECOND + SECOND / 2, u64::MAX);
                let replicas = replicas_of_k0(&sim);
                let round_trip =
                    |node: u32| if node == 0 { 0 } else { link_delay(0, node) + link_delay(node, 0) };
                // A write goes to all replicas, and the fastest responses count. A read contacts only as many
                // as it needs: the coordinator itself if it is a replica, then the others in ring order.
                let mut writes: Vec<Nanos> = replicas.iter().map(|node| round_trip(*node) + disk).collect();
                writes.sort_unstable();
                let mut contacted = replicas.clone();
                contacted.sort_by_key(|node| *node != 0);
                let reads = contacted[..block_for].iter().map(|node| round_trip(*node)).max().expect("some");
                let inner = if share > 0.5 { reads } else { writes[block_for - 1] };
                let expected_latency = link_delay(client, 0) + inner + link_delay(0, client);
                let all = Summary::drain(&mut sim).completed;
                assert!(all.len() > 15, "{all:?}");
                let exact = |(_, outcome, time): &&(Function, Outcome, Nanos)| {
                    matches!(outcome, Outcome::Ok(_)) && *time == expected_latency
                };
                assert_eq!(
                    all.iter().filter(exact).count(),
                    all.len(),
                    "{level} {log}: {expected_latency}, {all:?}"
                );
                let gossip = REQUESTS.len()..REQUESTS.len() + Gossip::KINDS.len();
                let is_counted = |label: u8| !gossip.contains(&usize::from(label));
                let arrived = sim
                    .core()
                    .trace
                    .iter()
                    .filter(|record| record.kind == Kind::Arrive && is_counted(record.label));
                let others = |nodes: &[u32]| nodes.iter().filter(|node| **node != 0).count();
                let messages_per_request =
                    2 + 2 * others(if share > 0.5 { &contacted[..block_for] } else { &replicas });
                assert_eq!(arrived.count(), all.len() * messages_per_request, "{level} {share}");
            }
        }
    }
}

#[test]
fn a_node_with_more_tokens_owns_more_of_the_ring() {
    let setup = baseline().nodes(4).workload(scripted_only()).build();
    let sim = cluster(&with_node_param(setup, "n4", "num_tokens", Value::Int(48)));
    let ranges: Vec<_> = server(&sim, 0).ring.current.spans().filter(|(_, owner)| *owner == 3).collect();
    let size: f64 = ranges.iter().map(|(RingRange { start, end }, _)| end.wrapping_sub(*start) as f64).sum();
    let share = size / u64::MAX as f64;
    // n4 has half of the 96 tokens.
    assert!(ranges.len() == 48 && (0.45..0.55).contains(&share), "{} ranges, {share}", ranges.len());
}

#[test]
fn replicas_are_in_different_racks_and_ownership_is_balanced() {
    for strategy in ["network_topology", "simple"] {
        let params = [("strategy", Value::Choice(strategy))];
        let mut setup = baseline().nodes(9).params(&params).workload(scripted_only()).build();
        setup.zones =
            (0..9).map(|at| NodeZone { node: format!("n{}", at + 1), zone: 1 + (at / 3) as u16 }).collect();
        let sim = engine::monitored(cluster(&setup));
        let ring = &server(&sim, 0).ring.current;
        let mut racks = 0;
        let mut owned = [0.0; 9];
        for (range, owner) in ring.spans() {
            let replicas: Vec<u32> = ring.replicas(range.end).map(|node| node.0).collect();
            assert_eq!((replicas.len(), replicas[0]), (3, owner));
            let mut all: Vec<u32> = replicas.iter().map(|node| node / 3).collect();
            all.sort_unstable();
            all.dedup();
            racks += usize::from(all.len() == 3);
            owned[owner as usize] += range.end.wrapping_sub(range.start) as f64 / (1u128 << 64) as f64;
        }
        println!("{strategy}: {racks} of {} ranges in three racks, owned {owned:.3?}", ring.len());
        assert_eq!(racks == ring.len(), strategy == "network_topology");
        assert!(owned.iter().all(|share| (share * 9.0 - 1.0).abs() < 0.35), "{owned:?}");
    }
}

#[test]
fn local_quorum_works_while_datacenters_are_partitioned() {
    let mut params = levels("local_quorum", "local_quorum");
    params.push(("zones", Value::Choice("datacenters")));
    let mut setup = baseline().nodes(6).params(&params).workload(scripted_only()).build();
    setup.zones =
        (0..6).map(|at| NodeZone { node: format!("n{}", at + 1), zone: 1 + (at % 2) as u16 }).collect();
    let mut sim = engine::monitored(cluster(&setup));
    let groups =
        [[0, 2, 4, 8], [1, 3, 5, 9]].map(|group| group.map(|node| Selector::Node(NodeId(node))).to_vec());
    let partition = FaultKind::Partition(groups.to_vec());
    sim.schedule_fault(Fault {
        from: Vec::new(),
        ..faults::on_nodes(4 * SECOND, 4 * SECOND, partition, &[])
    });
    for (at, function, value) in [(1, Function::Write, 7), (5, Function::Write, 8), (6, Function::Read, 0)] {
        sim.schedule_action(at * SECOND, scripted_operation(function, value, 0, 6));
    }
    sim.run(3 * SECOND, u64::MAX);
    assert_eq!((0..6).filter_map(|node| value_on(&sim, node)).collect::<Vec<_>>(), [7; 6]);
    sim.run(7 * SECOND, u64::MAX);
    assert_eq!((value_on(&sim, 4), value_on(&sim, 5)), (Some(8), Some(7)));
    let done = Summary::drain(&mut sim).completed;
    assert!(done.iter().all(|(_, outcome, _)| matches!(outcome, Outcome::Ok(_))), "{done:?}");
}

/// Writes k0 while its last replica is partitioned away, from 2 s to 6 s. Returns the cluster and the three
/// replicas.
fn cluster_with_stale_replica(params: &[(&str, Value)]) -> (Cluster<Hosted<Server>>, [u32; 3]) {
    let mut sim =
        engine::monitored(cluster(&baseline().nodes(5).params(params).workload(scripted_only()).build()));
    let replicas: [u32; 3] = replicas_of_k0(&sim).try_into().expect("three");
    sim.schedule_fault(faults::on_nodes(
        2 * SECOND,
        4 * SECOND,
        FaultKind::Partition(vec![vec![Selector::Node(NodeId(replicas[2]))]]),
        &[],
    ));
    sim.schedule_action(SECOND, scripted_operation(Function::Write, 7, replicas[0], 5));
    sim.schedule_action(3 * SECOND, scripted_operation(Function::Write, 8, replicas[0], 5));
    sim.run(7 * SECOND, u64::MAX);
    assert_eq!(replicas.map(|node| value_on(&sim, node)), [Some(8), Some(8), Some(7)]);
    (sim, replicas)
}

#[test]
fn hinted_handoff_alone_updates_a_stale_replica() {
    for (hints, expected) in [(true, 8), (false, 7)] {
        let mut params = levels("one", "quorum");
        params.push(("hinted_handoff", Value::Bool(hints)));
        let (mut sim, replicas) = cluster_with_stale_replica(&params);
        sim.run(30 * SECOND, u64::MAX);
        assert_eq!(value_on(&sim, replicas[2]), Some(expected));
        let notes = Summary::drain(&mut sim).notes;
        assert_eq!(notes.contains(&"cassandra-replays"), hints, "{notes:?}");
        assert_eq!(server(&sim, replicas[0]).store.hint_count(), 0);
    }
}

#[test]
fn read_repair_alone_updates_a_stale_replica_before_the_response() {
    for (repair, expected) in [("blocking", 8), ("none", 7)] {
        let mut params = levels("quorum", "quorum");
        params.extend([("hinted_handoff", Value::Bool(false)), ("read_repair", Value::Choice(repair))]);
        let (mut sim, replicas) = cluster_with_stale_replica(&params);
        // Use the stale replica as the coordinator, so that it reads its own copy.
        sim.schedule_action(8 * SECOND, scripted_operation(Function::Read, 0, replicas[2], 5));
        sim.run(9 * SECOND, u64::MAX);
        assert_eq!(value_on(&sim, replicas[2]), Some(expected));
        let (_, outcome, latency) = *Summary::drain(&mut sim).completed.last().expect("read");
        // Three round trips: client, digest and data. The repair is local.
        assert_eq!((outcome, latency), (Outcome::Ok(Some(8)), 30 * MILLISECOND), "{repair}");
    }
}

#[test]
fn a_write_times_out_until_dead_replicas_are_detected_and_is_then_refused() {
    let mut sim = engine::monitored(cluster(
        &baseline().nodes(5).params(&levels("quorum", "quorum")).workload(scripted_only()).build(),
    ));
    let replicas = replicas_of_k0(&sim);
    let crash = FaultKind::Crash { host: true };
    sim.schedule_fault(faults::on_nodes(2 * SECOND, None, crash, &replicas[1..]));
    sim.schedule_action(3 * SECOND, scripted_operation(Function::Write, 8, replicas[0], 5));
    sim.schedule_action(60 * SECOND, scripted_operation(Function::Write, 9, replicas[0], 5));
    sim.run(70 * SECOND, u64::MAX);
    let done = Summary::drain(&mut sim).completed;
    let outcomes: Vec<(Outcome, Nanos)> =
        done.iter().map(|(_, outcome, latency)| (*outcome, *latency)).collect();
    let (unknown, refused) = (Outcome::Unknown(Cause::Timeout), Outcome::Fail(Cause::Unavailable));
    assert_eq!(outcomes, [(unknown, 2_010 * MILLISECOND), (refused, 10 * MILLISECOND)]);
    // Nothing is rolled back.
    assert_eq!(value_on(&sim, replicas[0]), Some(8));
}

/// Asserts that every replica has the newest cell of each row, and returns the number of rows.
fn assert_replicas_converged(sim: &Cluster<Hosted<Server>>, nodes: u32) -> usize {
    let all = || (0..nodes).map(|node| server(sim, node));
    let ring = &all().find(|node| node.own.status == Status::Normal).expect("a member").ring.current;
    let mut keys: Vec<u64> = all().flat_map(|node| node.store.cells.keys().copied()).collect();
    keys.sort_unstable();
    keys.dedup();
    for key in &keys {
        let newest = all().filter_map(|node| node.store.cells.get(key)).max();
        for home in ring.replicas(ring_position(*key)) {
            assert_eq!(server(sim, home.0).store.cells.get(key), newest, "k{key} at {home:?}");
        }
    }
    keys.len()
}

#[test]
fn nodes_join_are_replaced_and_leave_under_load() {
    for change in ["join", "replace", "leave"] {
        let mut params = levels("quorum", "quorum");
        params.extend([("scale", Value::Int(20)), ("replace", Value::Bool(change == "replace"))]);
        let workload = Workload {
            clients: 4,
            rate: 200.0,
            keys: 300,
            read_share: 0.3,
            timeout: 3 * SECOND,
            stop: 20 * SECOND,
            ..Workload::default()
        };
        let mut sim =
            engine::monitored(cluster(&baseline().nodes(6).params(&params).workload(workload).build()));
        let act = |id: &str, node| Action { id: id.to_owned(), node, args: Vec::new() };
        match change {
            "leave" => sim.schedule_action(5 * SECOND, act("decommission", Some(NodeId(2)))),
            _ => sim.schedule_action(8 * SECOND, act("add_node", None)),
        };
        if change == "replace" {
            sim.schedule_fault(faults::on_nodes(5 * SECOND, None, FaultKind::Crash { host: true }, &[3]));
        }
        sim.run(40 * SECOND, u64::MAX);
        let summary = Summary::drain(&mut sim);
        let failed =
            summary.completed.iter().filter(|(_, outcome, _)| !matches!(outcome, Outcome::Ok(_))).count();
        let (new, leaver) = (server(&sim, 6), server(&sim, 2));
        println!(
            "{change}: {} done, {failed} failed, {} rows came to n7",
            summary.completed.len(),
            new.moves.received
        );
        assert!(summary.violations.is_empty(), "{change}: {:?}", summary.violations);
        assert_eq!(new.own.status == Status::Normal, change != "leave");
        assert_eq!(leaver.own.status == Status::Left, change == "leave");
        assert_eq!(new.own.tokens, if change == "replace" { 3 } else { 6 });
        // Requests to the dead node wait until the client times out.
        assert!(
            summary.completed.len() > 3_500 && failed <= if change == "replace" { 200 } else { 0 },
            "{change}: {failed}"
        );
        if change != "replace" {
            assert_eq!(assert_replicas_converged(&sim, 7), 300);
        }
        let share = new.ring.current.spans().filter(|(_, owner)| *owner == 6).count();
        assert_eq!(share, if change == "leave" { 0 } else { 16 });
    }
}

/// The result of a run under random faults.
struct RunSummary {
    violations: Vec<&'static str>,
    lost_writes: usize,
    successes: usize,
    diverged_replicas: usize,
}

fn run_with_random_faults(seed: u64, params: &[(&str, Value)], kinds: &[&str]) -> RunSummary {
    // Concurrent transactions on one row contend, so use a lighter load.
    let lwt = params.iter().any(|(id, _)| *id == "lwt");
    let (rate, keys) = if lwt { (40.0, 16) } else { (120.0, 2) };
    let workload =
        Workload { clients: 4, rate, keys, stop: 6 * SECOND, timeout: 3 * SECOND, ..Workload::default() };
    let mut all = vec![("scale", Value::Int(20)), ("commitlog_sync", Value::Choice("batch"))];
    all.extend(params.iter().map(|(id, value)| (*id, value.clone())));
    let mut setup = baseline().nodes(3 + 2 * (seed % 2) as u32).params(&all).workload(workload).build();
    setup.seed = seed;
    setup.network = Network::uniform(Profile::new(
        Distribution::Uniform { min: MILLISECOND, max: 40 * MILLISECOND },
        Transport::Stream,
    ));
    let mut sim = engine::monitored(cluster(&setup));
    let chaos = RandomFaults { kinds, rate: 2.0, max_at_once: 2, period: SECOND / 2..6 * SECOND };
    for fault in chaos.generate(seed, 0..setup.nodes) {
        sim.schedule_fault(fault);
    }
    sim.run(25 * SECOND, u64::MAX);
    let (mut observed, mut open, mut written, mut violations, mut answers) =
        (Vec::new(), Vec::new(), Vec::new(), Vec::new(), 0);
    sim.drain(&mut observed);
    for Observation { node, kind, .. } in observed {
        match kind {
            ObservationKind::Violation(violation) => violations.push(violation.invariant),
            ObservationKind::Invoke { operation, .. } => open.push((node, operation)),
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                answers += 1;
                let invocation =
                    open.iter().find(|(client, operation)| (*client, operation.number) == (node, number));
                written.extend(
                    invocation
                        .filter(|(_, operation)| operation.function == Function::Write)
                        .map(|(_, operation)| (operation.key, operation.value)),
                );
            }
            _ => {}
        }
    }
    let data = sim.data();
    let versions = data.versions.unwrap_or_default();
    let is_stored = |(key, value): &&(u64, u64)| {
        versions.iter().any(|(other, values)| other == key && values.contains(value))
    };
    let diverged = data.replicas.iter().filter(|replica| **replica != data.replicas[0]).count();
    let lost_writes = written.iter().filter(|write| !is_stored(write)).count();
    RunSummary { violations, lost_writes, successes: answers, diverged_replicas: diverged }
}

#[test]
fn quorums_keep_what_they_promise_and_weaker_settings_do_not() {
    let seeds = seeds(40, 150);
    let runs = seeds.count;
    let quorum = levels("quorum", "quorum");
    let (mut answers, mut diverged) = (0, 0);
    for seed in seeds {
        let RunSummary { violations, lost_writes, successes, diverged_replicas } =
            run_with_random_faults(seed, &quorum, chaos::KINDS);
        assert!(violations.is_empty() && lost_writes == 0, "seed {seed}: {violations:?}, {lost_writes} gone");
        answers += successes;
        diverged += usize::from(diverged_replicas > 0);
    }
    println!("QUORUM: {runs} schedules, {answers} answers, copies differ after {diverged} of them");
    assert!(answers > seeds.scale(150 * 200), "{answers}");
    let with = |read, write, more: &[(&'static str, Value)]| [levels(read, write), more.to_vec()].concat();
    let weaker: [(&str, Vec<(&str, Value)>, &[&str], &str); 3] = [
        ("ONE and ONE", with("one", "one", &[]), &["latency", "crash"], "reads_meet_writes"),
        ("ONE and QUORUM", with("one", "quorum", &[]), &["latency", "crash"], "reads_meet_writes"),
        (
            "no read repair",
            with("quorum", "quorum", &[("read_repair", Value::Choice("none"))]),
            &["latency", "partition"],
            "reads_go_on",
        ),
    ];
    for (name, params, kinds, invariant) in weaker {
        let first = (0..200)
            .find(|seed| run_with_random_faults(*seed, &params, kinds).violations.contains(&invariant));
        println!("{name}: broken by seed {first:?}");
        assert!(first.is_some(), "{name}");
    }
    let periodic =
        with("quorum", "one", &[("commitlog_sync", Value::Choice("periodic")), ("scale", Value::Int(1))]);
    let first = (0..200).find(|seed| {
        run_with_random_faults(*seed, &periodic, &["unsynced_lost", "partition"]).lost_writes > 0
    });
    println!("ONE and a periodic commit log: a write is gone with seed {first:?}");
    assert!(first.is_some());
}

/// A second read has to overtake the repair of the first, which takes many readers and delays with a long tail.
#[test]
fn reads_go_back_only_if_they_answer_before_their_repair() {
    let goes_back = |broken: &'static str, seed: u64| {
        let mut params = levels("quorum", "quorum");
        params.extend([("broken", Value::Choice(broken)), ("speculative_retry", Value::Bool(false))]);
        let think = Distribution::Constant(10 * MILLISECOND);
        let mut setup = baseline()
            .nodes(9)
            .params(&params)
            .workload(Workload { clients: 40, think, timeout: 3 * SECOND, ..one_request_per_second(0.9) })
            .build();
        let latency = Distribution::LogNormal { median: 5 * MILLISECOND, sigma: 1.5 };
        (setup.seed, setup.network) = (seed, Network::uniform(Profile::new(latency, Transport::Stream)));
        let mut sim = engine::monitored(cluster(&setup));
        sim.run(10 * SECOND, u64::MAX);
        let observed = engine::observations(&mut sim);
        observed.iter().any(
            |event| matches!(&event.kind, ObservationKind::Violation(violation) if violation.invariant == "reads_go_on"),
        )
    };
    let seed = (0..200).find(|seed| goes_back("early_read", *seed)).expect("a seed that shows the mistake");
    assert!(!goes_back("none", seed));
}

#[test]
fn a_transaction_takes_four_round_trips_and_a_serial_read_three() {
    for share in [0.0, 1.0] {
        let params = [levels("one", "quorum"), vec![("lwt", Value::Bool(true))]].concat();
        let mut sim = engine::monitored(cluster(
            &baseline().nodes(5).params(&params).workload(one_request_per_second(share)).build(),
        ));
        sim.run(19 * SECOND + SECOND / 2, u64::MAX);
        let replicas = replicas_of_k0(&sim);
        let all = Summary::drain(&mut sim).completed;
        let trips = if share > 0.5 { 3 } else { 4 };
        let latency = (1 + trips) * 10 * MILLISECOND;
        let exact = |(_, outcome, time): &(Function, Outcome, Nanos)| {
            matches!(outcome, Outcome::Ok(_)) && *time == latency
        };
        assert!(all.len() > 15 && all.iter().all(exact), "{latency}: {all:?}");
        // Everything but the read goes to all replicas.
        let others = |nodes: &[u32]| nodes.iter().filter(|node| **node != 0).count();
        let mut contacted = replicas.clone();
        contacted.sort_by_key(|node| *node != 0);
        let messages_per_request =
            2 + 2 * (others(&replicas) * (trips as usize - 1) + others(&contacted[..2]));
        let gossip = REQUESTS.len()..REQUESTS.len() + Gossip::KINDS.len();
        let is_counted = |label: u8| !gossip.contains(&usize::from(label));
        let arrived =
            sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive && is_counted(record.label));
        assert_eq!(arrived.count(), all.len() * messages_per_request, "{share}");
    }
}

#[test]
fn only_one_compare_and_set_succeeds() {
    let mut sim = engine::monitored(cluster(
        &baseline().nodes(5).params(&levels("quorum", "quorum")).workload(scripted_only()).build(),
    ));
    for (at, value, coordinator) in [(1_000, 7, 0), (1_000, 8, 1), (3_000, 9, 2)] {
        sim.schedule_action(at * MILLISECOND, scripted_operation(Function::Cas, value, coordinator, 5));
    }
    sim.schedule_action(4 * SECOND, scripted_operation(Function::Read, 0, 3, 5));
    sim.run(5 * SECOND, u64::MAX);
    let outcomes: Vec<Outcome> =
        Summary::drain(&mut sim).completed.iter().map(|(_, outcome, _)| *outcome).collect();
    let applied = outcomes[..3].iter().filter(|outcome| **outcome == Outcome::Ok(Some(1))).count();
    assert_eq!((outcomes.len(), applied, outcomes[2]), (4, 1, Outcome::Ok(Some(0))), "{outcomes:?}");
    assert!(matches!(outcomes[3], Outcome::Ok(Some(7 | 8))), "{outcomes:?}");
}

#[test]
fn transactions_keep_their_order_under_random_faults_and_clock_skew() {
    let seeds = seeds(30, 100);
    let runs = seeds.count;
    let params = [levels("one", "quorum"), vec![("lwt", Value::Bool(true))]].concat();
    let mut answers = 0;
    for seed in seeds {
        let RunSummary { violations, lost_writes, successes, .. } =
            run_with_random_faults(seed, &params, chaos::KINDS);
        assert!(violations.is_empty() && lost_writes == 0, "seed {seed}: {violations:?}, {lost_writes} gone");
        answers += successes;
    }
    println!("transactions: {runs} schedules, {answers} answers");
    assert!(answers > seeds.scale(100 * 60), "{answers}");
}

#[test]
fn a_plain_write_after_a_transaction_with_a_fast_clock_is_lost() {
    for (lwt, expected) in [(false, 7), (true, 8)] {
        let params = [levels("quorum", "quorum"), vec![("lwt", Value::Bool(lwt))]].concat();
        let mut sim = engine::monitored(cluster(
            &baseline().nodes(5).params(&params).workload(scripted_only()).build(),
        ));
        sim.schedule_fault(faults::on_nodes(0, None, FaultKind::ClockOffset(3_000_000_000), &[0]));
        sim.schedule_action(SECOND, scripted_operation(Function::Cas, 7, 0, 5));
        sim.schedule_action(2 * SECOND, scripted_operation(Function::Write, 8, 1, 5));
        sim.schedule_action(3 * SECOND, scripted_operation(Function::Read, 0, 2, 5));
        sim.run(4 * SECOND, u64::MAX);
        let done = Summary::drain(&mut sim).completed;
        assert_eq!(
            done.iter().filter(|(_, outcome, _)| matches!(outcome, Outcome::Ok(_))).count(),
            3,
            "{done:?}"
        );
        assert_eq!(done[2].1, Outcome::Ok(Some(expected)));
    }
}

#[test]
fn anti_entropy_repair_alone_updates_a_stale_replica() {
    let params = [levels("one", "quorum"), vec![("hinted_handoff", Value::Bool(false))]].concat();
    let (mut sim, replicas) = cluster_with_stale_replica(&params);
    sim.schedule_action(
        20 * SECOND,
        Action { id: "repair".to_owned(), node: Some(NodeId(replicas[1])), args: Vec::new() },
    );
    sim.run(22 * SECOND, u64::MAX);
    assert_eq!(value_on(&sim, replicas[2]), Some(8));
    let job = &server(&sim, replicas[1]).job;
    println!("{} parts differed; {:?}", job.differed, job.branch);
    // The stale replica differs from both of the others.
    assert_eq!(job.differed, 2);
    let leaf = job.branch.iter().max_by_key(|branch| branch.depth).expect("a branch");
    assert!(leaf.depth == 3 && job.branch[0].value == "differs", "{:?}", job.branch);
    assert!(Summary::drain(&mut sim).notes.contains(&"cassandra-repaired"));
}

#[test]
fn deleted_rows_reappear_unless_repaired_before_tombstones_expire() {
    for (back, repaired, expected) in [(12, false, Some(7)), (5, true, None)] {
        let params = [
            ("hinted_handoff", Value::Bool(false)),
            ("gc_grace", Value::Duration(5 * SECOND)),
            ("scale", Value::Int(20)),
        ];
        let params = [levels("quorum", "quorum"), params.to_vec()].concat();
        let mut sim = engine::monitored(cluster(
            &baseline().nodes(5).params(&params).workload(scripted_only()).build(),
        ));
        let replicas = replicas_of_k0(&sim);
        let partition = FaultKind::Partition(vec![vec![Selector::Node(NodeId(replicas[2]))]]);
        sim.schedule_fault(faults::on_nodes(2 * SECOND, (back - 2) * SECOND, partition, &[]));
        sim.schedule_action(SECOND, scripted_operation(Function::Write, 7, replicas[0], 5));
        sim.schedule_action(3 * SECOND, scripted_operation(Function::Delete, 0, replicas[0], 5));
        if repaired {
            let repair =
                Action { id: "repair".to_owned(), node: Some(NodeId(replicas[0])), args: Vec::new() };
            sim.schedule_action(7 * SECOND, repair);
        }
        sim.schedule_action(16 * SECOND, scripted_operation(Function::Read, 0, replicas[2], 5));
        sim.run(18 * SECOND, u64::MAX);
        let summary = Summary::drain(&mut sim);
        assert_eq!(
            summary.completed.last().map(|(_, outcome, _)| *outcome),
            Some(Outcome::Ok(expected)),
            "{summary:?}"
        );
        assert!(summary.notes.contains(&"cassandra-purges") && summary.violations.is_empty());
        assert_eq!(value_on(&sim, replicas[0]), expected, "the read has spread it");
    }
}
