//! Unit tests: costs of requests, each repair mechanism, membership changes, and random schedules.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::chaos;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_testkit::engine::Summary;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, quick_or_soak, seeds};

use super::*;
use crate::ring::{MembershipChange, ring_position};
use crate::version::{union, visible_items};

const SYNC: Nanos = 2 * MILLISECOND;
const NODES: u32 = 5;

type ParamValue<'a> = (&'a str, Value);

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&DYNAMO)
        .no_service_time()
        .sync_time(SYNC)
        .constant_latency(5 * MILLISECOND)
        .spares(DYNAMO.spares)
}

fn one_request_per_second(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, keys: 1, ..Workload::default() }
}

/// A workload with scripted operations only.
fn scripted_only(clients: u32) -> Workload {
    Workload { clients, start: 3600 * SECOND, timeout: 5 * SECOND, ..one_request_per_second(0.0) }
}

fn server(sim: &Cluster<Hosted<Server>>, node: u32) -> &Server {
    sim.nodes()[node as usize].server().expect("a node")
}

/// The home replicas of k0, in preference order.
fn homes(sim: &Cluster<Hosted<Server>>) -> Vec<u32> {
    let ring = &server(sim, 0).ring;
    ring.homes(ring.partition(ring_position(0))).to_vec()
}

/// The items of k0 at a node.
fn items_on(sim: &Cluster<Hosted<Server>>, node: u32) -> Vec<u64> {
    union(&server(sim, node).store.versions(0))
}

/// A scripted operation on k0, optionally sent to a specific node.
fn cart_operation(client: u32, function: Function, value: u64, target: Option<u32>) -> Action {
    let target = target.map_or(0, |node| u64::from(node) + 1);
    let node = Some(NodeId(NODES + DYNAMO.spares + client));
    Action { id: "operation".to_owned(), node, args: vec![function as u64, 0, value, 0, target] }
}

#[test]
fn tokens_stay_balanced_across_joins_and_leaves() {
    let setup = baseline().nodes(6).workload(scripted_only(1)).build();
    let sim = engine::monitored(cluster(&setup));
    let plan = &server(&sim, 0).plan;
    let mut history = Vec::new();
    for (time, node, joins) in [(5, 6, true), (6, 7, true), (7, 2, false), (8, 6, false), (9, 2, true)] {
        let before = Ring::of(plan, &history);
        history.push(MembershipChange { time, node, joins });
        let ring = Ring::of(plan, &history);
        let tokens: Vec<usize> = ring.members.iter().map(|node| ring.tokens(*node)).collect();
        let moved = before.owners.iter().zip(&ring.owners).filter(|(old, new)| old != new).count();
        println!("{:?} {tokens:?}, {moved} of 64 moved", ring.members);
        assert!(tokens.iter().max() <= tokens.iter().min().map(|least| least + 2).as_ref(), "{tokens:?}");
        assert_eq!(moved, if joins { ring.tokens(node) } else { before.tokens(node) });
        for partition in 0..64 {
            let mut list = ring.list(partition).to_vec();
            assert_eq!((list[0], ring.homes(partition).len()), (ring.owners[partition as usize], 3));
            list.sort_unstable();
            assert_eq!(list, ring.members);
        }
    }
}

/// A one-way delay that is different for each link.
fn link_delay(from: u32, to: u32) -> Nanos {
    if from == to {
        return 0;
    }
    Nanos::from(3 + (from * 7 + to * 13) % 17) * MILLISECOND + Nanos::from(from * 11 + to)
}

/// The n-th smallest value, or 0 for n = 0.
fn nth(mut all: Vec<Nanos>, n: usize) -> Nanos {
    all.sort_unstable();
    n.checked_sub(1).map_or(0, |at| all[at])
}

#[test]
fn requests_take_as_long_as_their_quorum() {
    let client = NODES + DYNAMO.spares;
    let round_trip = |a: u32, b: u32| link_delay(a, b) + link_delay(b, a);
    let (mut forwarded_cases, mut cases) = (0, 0);
    for seed in 1..=4 {
        for (coordination, needs) in
            [("client", 1), ("client", 2), ("client", 3), ("server", 1), ("server", 2), ("server", 3)]
        {
            for read_share in [0.0, 1.0] {
                let params = [
                    ("coordination", Value::Choice(coordination)),
                    ("affinity", Value::Bool(true)),
                    ("read", Value::Int(needs)),
                    ("write", Value::Int(needs)),
                    ("anti_entropy", Value::Bool(false)),
                ];
                let mut setup = baseline()
                    .nodes(NODES)
                    .params(&params)
                    .workload(Workload { stop: 18 * SECOND, ..one_request_per_second(read_share) })
                    .build();
                setup.seed = seed;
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
                let homes = homes(&sim);
                // The load balancer sends the first client to n1, which forwards the request unless it is a
                // replica.
                let is_client_coordinated = coordination == "client";
                let reader = match homes.contains(&0) {
                    _ if is_client_coordinated => client,
                    true => 0,
                    false => homes[0],
                };
                let answers: Vec<Nanos> = homes.iter().map(|home| round_trip(reader, *home)).collect();
                let writer = *homes.iter().min_by_key(|home| round_trip(reader, **home)).expect("some");
                let others = homes.iter().filter(|home| **home != writer);
                let written = others.map(|home| round_trip(writer, *home) + SYNC).collect();
                let routing_delay =
                    if is_client_coordinated { 0 } else { round_trip(client, 0) + round_trip(0, reader) };
                let get = routing_delay + nth(answers, needs as usize);
                let put = if is_client_coordinated { round_trip(client, writer) } else { routing_delay }
                    + SYNC
                    + nth(written, needs as usize - 1);
                let expected_latency = if read_share > 0.5 { get } else { get + put };
                let completed = Summary::drain(&mut sim).completed;
                assert!(completed.len() > 12, "{completed:?}");
                let exact = |(_, outcome, time): &(Function, Outcome, Nanos)| {
                    matches!(outcome, Outcome::Ok(_)) && *time == expected_latency
                };
                assert!(
                    completed.iter().all(exact),
                    "{coordination} {needs} {read_share}: {expected_latency}, {completed:?}"
                );
                // Count the messages to the load balancer's node, to the coordinator, and to the other
                // replicas.
                let forwards = usize::from(!is_client_coordinated && reader != 0);
                let get_messages = if is_client_coordinated { 6 } else { 2 + 2 * forwards + 4 };
                let put_messages = if is_client_coordinated { 2 + 4 } else { 2 + 2 * forwards + 4 };
                let messages_per_request =
                    if read_share > 0.5 { get_messages } else { get_messages + put_messages };
                let request_labels = REQUESTS.len()..REQUESTS.len() + 9;
                let is_counted = |label: u8| request_labels.contains(&usize::from(label));
                let trace = &sim.core().trace;
                let arrived = trace
                    .iter()
                    .filter(|record| record.kind == Kind::Arrive && is_counted(record.label))
                    .count();
                assert_eq!(
                    arrived,
                    completed.len() * messages_per_request,
                    "{coordination} {needs} {read_share}"
                );
                (forwarded_cases, cases) = (forwarded_cases + forwards, cases + 1);
            }
        }
    }
    println!("{cases} cases exact, {forwarded_cases} of them with a node in between");
    assert!(forwarded_cases > 0);
}

/// Adds items 7 and 8. The cart's last replica misses item 8, because it is partitioned away from 2 s to 6 s.
fn cluster_with_stale_replica(params: &[ParamValue<'_>]) -> (Cluster<Hosted<Server>>, [u32; 3]) {
    let mut sim = engine::monitored(cluster(
        &baseline().nodes(NODES).params(params).workload(scripted_only(1)).build(),
    ));
    let homes: [u32; 3] = homes(&sim).try_into().expect("three");
    sim.schedule_fault(faults::isolate(2 * SECOND, 4 * SECOND, &homes[2..]));
    sim.schedule_action(SECOND, cart_operation(0, Function::Add, 7, Some(homes[0])));
    sim.schedule_action(3 * SECOND, cart_operation(0, Function::Add, 8, Some(homes[0])));
    sim.run(5 * SECOND, u64::MAX);
    assert_eq!(homes.map(|node| items_on(&sim, node)), [vec![7, 8], vec![7, 8], vec![7]]);
    (sim, homes)
}

#[test]
fn each_repair_mechanism_alone_updates_a_stale_replica() {
    const MECHANISMS: [&str; 3] = ["hinted_handoff", "read_repair", "anti_entropy"];
    for mechanism in [None, Some("hinted_handoff"), Some("read_repair"), Some("anti_entropy")] {
        let mut params = vec![("interval", Value::Duration(SECOND))];
        params.extend(MECHANISMS.map(|id| (id, Value::Bool(Some(id) == mechanism))));
        let (mut sim, homes) = cluster_with_stale_replica(&params);
        let hints = |sim: &Cluster<Hosted<Server>>| -> usize {
            (0..NODES).map(|node| server(sim, node).store.hints.len()).sum()
        };
        assert_eq!(hints(&sim), usize::from(mechanism == Some("hinted_handoff")));
        sim.run(9 * SECOND, u64::MAX);
        let before = items_on(&sim, homes[2]);
        sim.schedule_action(10 * SECOND, cart_operation(0, Function::Poll, 0, Some(homes[0])));
        sim.run(20 * SECOND, u64::MAX);
        let is_repaired = mechanism.is_some();
        assert_eq!(items_on(&sim, homes[2]) == [7, 8], is_repaired, "{mechanism:?}");
        // Only read repair has to wait for a read.
        assert_eq!(before == [7, 8], is_repaired && mechanism != Some("read_repair"), "{mechanism:?}");
        let summary = Summary::drain(&mut sim);
        assert!(summary.violations.is_empty() && hints(&sim) == 0, "{mechanism:?}: {summary:?}");
        assert_eq!(summary.notes.contains(&"dynamo-hands-over"), mechanism == Some("hinted_handoff"));
        let tree =
            (0..NODES).map(|node| &server(&sim, node).anti_entropy.branch).find(|tree| !tree.is_empty());
        let depth = tree.and_then(|tree| tree.last()).map(|leaf| (leaf.depth, leaf.label.clone()));
        assert_eq!(depth, (mechanism == Some("anti_entropy")).then(|| (4, "k0".to_owned())), "{mechanism:?}");
    }
}

#[test]
fn an_added_item_stays_and_a_deleted_one_returns() {
    for (versioning, keeps_tombstones) in [("dots", false), ("dots", true), ("last_write", false)] {
        let params =
            [("versioning", Value::Choice(versioning)), ("deletions", Value::Bool(keeps_tombstones))];
        let mut sim = engine::monitored(cluster(
            &baseline().nodes(NODES).params(&params).workload(scripted_only(3)).build(),
        ));
        let homes = homes(&sim);
        let others: Vec<u32> = (0..NODES).filter(|node| !homes[..2].contains(node)).collect();
        sim.schedule_action(SECOND, cart_operation(0, Function::Add, 7, Some(homes[0])));
        sim.schedule_action(SECOND + SECOND / 2, cart_operation(0, Function::Add, 8, Some(homes[0])));
        let clients = NODES + DYNAMO.spares;
        sim.schedule_fault(faults::isolate(2 * SECOND, 4 * SECOND, &[homes[0], homes[1], clients]));
        // One side of the partition deletes an item, and the other side adds one.
        sim.schedule_action(3 * SECOND, cart_operation(0, Function::Remove, 8, Some(homes[0])));
        sim.schedule_action(4 * SECOND, cart_operation(1, Function::Add, 9, Some(others[0])));
        sim.schedule_action(9 * SECOND, cart_operation(2, Function::Poll, 0, Some(homes[1])));
        sim.run(12 * SECOND, u64::MAX);
        let carts: Vec<Vec<u64>> = homes.iter().map(|home| visible_items(&items_on(&sim, *home))).collect();
        // The later version still contains item 8, because its writer never saw the deletion.
        let expected = if keeps_tombstones { vec![7, 9] } else { vec![7, 8, 9] };
        assert!(carts.iter().all(|carts| *carts == expected), "{versioning} {keeps_tombstones}: {carts:?}");
        let summary = Summary::drain(&mut sim);
        println!("{versioning}: {carts:?}, {:?}", summary.completed);
        assert!(
            summary.completed.iter().all(|(_, outcome, _)| matches!(outcome, Outcome::Ok(_))),
            "{:?}",
            summary.completed
        );
        assert_eq!(summary.notes.contains(&"dynamo-merges"), versioning == "dots");
        assert!(summary.violations.is_empty(), "{:?}", summary.violations);
    }
}

/// The result of a run under random faults.
struct RunSummary {
    violations: Vec<&'static str>,
    successes: usize,
    diverged_replicas: usize,
}

/// Runs a cluster under random faults of these kinds.
fn run_with_random_faults(seed: u64, params: &[ParamValue<'_>], kinds: &[&str], rate: f64) -> RunSummary {
    let workload =
        Workload { clients: 4, rate, keys: 3, stop: 6 * SECOND, timeout: 2 * SECOND, ..Workload::default() };
    let mut all =
        vec![("interval", Value::Duration(SECOND / 2)), ("patience", Value::Duration(100 * MILLISECOND))];
    all.extend(params.iter().cloned());
    let count = if seed < 1_000 { 3 + seed % 4 } else { 1 + seed % 2 };
    let mut setup = baseline().nodes(count as u32).params(&all).workload(workload).build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 30 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let mut sim = engine::monitored(cluster(&setup));
    let chaos = RandomFaults { kinds, rate: 2.0, max_at_once: 2, period: SECOND / 2..6 * SECOND };
    for fault in chaos.generate(seed, 0..setup.nodes) {
        sim.schedule_fault(fault);
    }
    if kinds.contains(&"disk_lost") {
        sim.schedule_fault(faults::on_nodes(3 * SECOND, None, FaultKind::LoseDisk, &[(seed % count) as u32]));
    }
    sim.run(20 * SECOND, u64::MAX);
    let summary = Summary::drain(&mut sim);
    let answers =
        summary.completed.iter().filter(|(_, outcome, _)| matches!(outcome, Outcome::Ok(_))).count();
    let data = sim.data();
    let diverged_replicas = data.replicas.iter().filter(|replica| **replica != data.replicas[0]).count();
    RunSummary { violations: summary.violations, successes: answers, diverged_replicas }
}

#[test]
fn the_defaults_keep_their_guarantees_and_weaker_settings_do_not() {
    let seeds = seeds(28, 100);
    let runs = seeds.count;
    let mut answers = 0;
    for seed in seeds {
        let RunSummary { violations, successes, diverged_replicas } =
            run_with_random_faults(seed, &[], chaos::KINDS, 100.0);
        assert!(
            violations.is_empty() && diverged_replicas == 0,
            "seed {seed}: {violations:?}, {diverged_replicas} differ"
        );
        answers += successes;
    }
    println!("{runs} schedules, {answers} answers, and all copies agree after each");
    assert!(answers > seeds.scale(100 * 200), "{answers}");
    // Also test fewer nodes than N, and the loss of one disk, which W = 2 tolerates.
    for seed in (1_000..quick_or_soak(1_006, 1_020)).chain(0..quick_or_soak(12, 40)) {
        let kinds = if seed < 1_000 { &["disk_lost"][..] } else { chaos::KINDS };
        let RunSummary { mut violations, diverged_replicas, .. } =
            run_with_random_faults(seed, &[], kinds, 100.0);
        // The only node in both the read and the write quorum may be the one that lost its disk.
        violations.retain(|violated| *violated != "gets_meet_puts" || seed >= 1_000);
        assert!(
            violations.is_empty() && diverged_replicas == 0,
            "seed {seed}: {violations:?}, {diverged_replicas} differ"
        );
    }
    let one = || vec![("read", Value::Int(1)), ("write", Value::Int(1))];
    let choice = |id, value| vec![(id, Value::Choice(value))];
    let weaker: [(&str, Vec<ParamValue<'_>>, &[&str], &str); 7] = [
        ("plain clocks", choice("versioning", "clocks"), &["latency"], "items_stay"),
        ("timestamps", choice("versioning", "last_write"), &["partition"], "items_stay"),
        ("R = W = 1", one(), &["latency"], "gets_meet_puts"),
        ("W = 1", vec![("write", Value::Int(1))], &["disk_lost"], "acknowledged_there"),
        ("buffers", choice("storage", "buffered"), &["unsynced_lost", "partition"], "acknowledged_there"),
        ("one of several versions", choice("broken", "one_sibling"), &["partition"], "items_stay"),
        ("hints deleted early", choice("broken", "hint_gone"), &["crash"], "hints_arrive"),
    ];
    for (name, params, kinds, invariant) in weaker {
        let first = (0..200).find(|seed| {
            run_with_random_faults(*seed, &params, kinds, 100.0).violations.contains(&invariant)
        });
        println!("{name}: {invariant} broken by seed {first:?}");
        assert!(first.is_some(), "{name}");
    }
    let never = [("anti_entropy", Value::Bool(false)), ("hinted_handoff", Value::Bool(false))];
    let first = (0..200)
        .find(|seed| run_with_random_faults(*seed, &never, &["partition"], 100.0).diverged_replicas > 0);
    println!("reads alone repair: copies differ after seed {first:?}");
    assert!(first.is_some());
}

#[test]
fn nodes_join_and_leave_without_failing_requests() {
    let workload = Workload {
        clients: 4,
        rate: 100.0,
        keys: 60,
        stop: 16 * SECOND,
        timeout: 2 * SECOND,
        ..Workload::default()
    };
    let mut sim = engine::monitored(cluster(
        &baseline().nodes(NODES).params(&[("interval", Value::Duration(SECOND))]).workload(workload).build(),
    ));
    let act = |id: &str, node| Action { id: id.to_owned(), node, args: Vec::new() };
    sim.schedule_action(5 * SECOND, act("add_node", None));
    sim.schedule_action(10 * SECOND, act("decommission", Some(NodeId(1))));
    sim.run(30 * SECOND, u64::MAX);
    let summary = Summary::drain(&mut sim);
    let failed =
        summary.completed.iter().filter(|(_, outcome, _)| !matches!(outcome, Outcome::Ok(_))).count();
    let ring = &server(&sim, 0).ring;
    assert_eq!(ring.members, [0, 2, 3, 4, 5]);
    let carts: Vec<usize> = (0..=NODES).map(|node| server(&sim, node).store.objects.len()).collect();
    println!("{} done, {failed} failed; carts {carts:?}", summary.completed.len());
    assert!(summary.violations.is_empty() && failed == 0, "{failed} failed, {:?}", summary.violations);
    let data = sim.data();
    assert!(data.replicas.iter().all(|replica| *replica == data.replicas[0]));
    // The node that left stores nothing, and each cart has three replicas on the others.
    assert_eq!((carts[1], carts.iter().sum::<usize>()), (0, 3 * data.replicas[0].len()));
}
