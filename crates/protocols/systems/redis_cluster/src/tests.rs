//! Unit tests: commands, slot migration, failover, the writes that an isolated master loses, and random
//! schedules.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::chaos;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{Fault, FaultKind};
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

use super::*;

const ONE_WAY: Nanos = 10 * MILLISECOND;

/// Six servers and two spares, with constant latency and no service time.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&REDIS_CLUSTER).no_service_time().constant_latency(ONE_WAY).nodes(6).spares(2)
}

fn one_client(keys: u64) -> Workload {
    let think = Distribution::Constant(100 * MILLISECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, keys, ..Workload::default() }
}

fn act(id: &str, node: u32) -> Action {
    Action { id: id.to_owned(), node: Some(NodeId(node)), args: Vec::new() }
}

fn run(
    setup: &Setup,
    faults: &[Fault],
    actions: &[(Nanos, Action)],
    until: Nanos,
) -> (Cluster<Hosted<Server>>, Vec<Observation>) {
    let mut sim = engine::monitored(cluster(setup));
    for fault in faults {
        sim.schedule_fault(fault.clone());
    }
    for (at, action) in actions {
        sim.schedule_action(*at, action.clone());
    }
    sim.run(until, u64::MAX);
    let observations = engine::observations(&mut sim);
    (sim, observations)
}

fn redis(sim: &Cluster<Hosted<Server>>, node: u32) -> &Server {
    sim.nodes()[node as usize].server().expect("a server")
}

/// The time and node of each note with this ID.
fn notes_with_id(observations: &[Observation], id: &str) -> Vec<(Nanos, u32)> {
    let has_id = |kind: &ObservationKind| matches!(kind, ObservationKind::Note { text, .. } if text.id == id);
    observations
        .iter()
        .filter(|observation| has_id(&observation.kind))
        .map(|observation| (observation.time, observation.node.0))
        .collect()
}

/// A write that was acknowledged to its client.
struct AckedWrite {
    key: u64,
    value: u64,
    at: Nanos,
}

fn acknowledged(observations: &[Observation]) -> Vec<AckedWrite> {
    let mut open = Vec::new();
    let mut acked = Vec::new();
    for observation in observations {
        match &observation.kind {
            ObservationKind::Invoke { operation, .. } => open.push((observation.node, *operation)),
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                let invocation = open
                    .iter()
                    .find(|(client, operation)| *client == observation.node && operation.number == *number);
                let (_, operation) = invocation.expect("begun");
                acked.extend((operation.function == Function::Write).then_some(AckedWrite {
                    key: operation.key,
                    value: operation.value,
                    at: observation.time,
                }));
            }
            _ => {}
        }
    }
    acked
}

#[test]
fn a_command_takes_one_round_trip_once_the_client_knows_the_slot() {
    let (sim, observations) = run(&baseline().workload(one_client(3)).build(), &[], &[], 20 * SECOND);
    let mut started = 0;
    let mut latencies = Vec::new();
    for observation in &observations {
        match observation.kind {
            ObservationKind::Invoke { .. } => started = observation.time,
            ObservationKind::Complete { .. } => latencies.push(observation.time - started),
            _ => {}
        }
    }
    // A command that is sent before the slot map arrives may be redirected with MOVED.
    let redirected = latencies.iter().filter(|latency| **latency == 4 * ONE_WAY).count() as u64;
    assert!(
        latencies.iter().all(|latency| *latency == 2 * ONE_WAY || *latency == 4 * ONE_WAY),
        "{latencies:?}"
    );
    assert_eq!(redirected, (0..6).map(|node| redis(&sim, node).redirected).sum::<u64>());
    assert!(redirected <= 1 && latencies.len() > 100, "{redirected} of {}", latencies.len());
    let writes = acknowledged(&observations).len();
    let first = REQUESTS.len() as u8;
    let label = |kind: u8| Redis::KINDS.get(usize::from(kind.wrapping_sub(first))).map(|kind| kind.label);
    let sent = |name: &str| {
        let arrived = sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive);
        arrived.filter(|record| label(record.label) == Some(name)).count()
    };
    // Each master has one replica, which acknowledges its offset every second. Writes do not wait for it.
    assert_eq!(sent("Replicated command"), writes);
    assert!((3 * 18..=3 * 20).contains(&sent("REPLCONF ACK")), "{}", sent("REPLCONF ACK"));
    println!("{} commands, {redirected} redirected, {writes} writes", latencies.len());
}

#[test]
fn slots_move_in_the_order_of_redis_cli() {
    let params = [("slots_at_once", Value::Int(16_384)), ("tags", Value::Bool(true))];
    let actions = [(5 * SECOND, act("drain", 0))];
    let mut setup = baseline()
        .seed(2)
        .params(&params)
        .workload(Workload { clients: 3, rate: 60.0, keys: 60, ..Workload::default() })
        .build();
    setup.settings.set("replicas", Value::Int(0)).expect("declared");
    setup.nodes = 3;
    let (sim, observations) = run(&setup, &[], &actions, 20 * SECOND);
    let first = REQUESTS.len() as u8;
    let (set, keys, migrate) = ("CLUSTER SETSLOT", "CLUSTER GETKEYSINSLOT", "MIGRATE");
    // redis-cli runs on the machine of n1.
    let from_cli = sim
        .core()
        .trace
        .iter()
        .filter(|record| record.kind == Kind::Arrive && record.peer == 0 && record.label >= first);
    let named =
        from_cli.map(|record| (record.node + 1, Redis::KINDS[usize::from(record.label - first)].label));
    let order: Vec<(u32, &str)> =
        named.filter(|(_, label)| ["CLUSTER NODES", set, keys, migrate].contains(label)).collect();
    println!("{order:?}");
    let mut expected = vec![(1, "CLUSTER NODES")];
    for (target, other) in [(2, 3), (3, 2)] {
        expected.extend([(target, set), (1, set), (1, keys)]);
        let at = expected.len();
        let batches =
            order[at.min(order.len())..].iter().take_while(|(_, label)| *label == keys || *label == migrate);
        for batch in batches.copied().collect::<Vec<_>>() {
            expected.push(batch);
        }
        expected.extend([(target, set), (1, set), (other, set)]);
    }
    assert_eq!(order, expected);
    assert!(order.iter().any(|(_, label)| *label == migrate), "no key moved");
    // n1 has no slots left, so it becomes a replica of the master that took the last ones.
    assert_eq!((redis(&sim, 0).leads(), redis(&sim, 1).slots.count(0)), (false, 0));
    assert_eq!(redis(&sim, 1).slots.count(1) + redis(&sim, 1).slots.count(2), 16_384);
    assert!(redis(&sim, 0).redirected > 0 && notes_with_id(&observations, "redis-cli-done").len() == 1);
    let lost = acknowledged(&observations).into_iter().filter(|AckedWrite { key, value, .. }| {
        let is_stored_on =
            |node| redis(&sim, node).data.items.get(key).is_some_and(|values| values.contains(value));
        !is_stored_on(1) && !is_stored_on(2)
    });
    assert_eq!(lost.count(), 0);
    assert!(
        !observations.iter().any(|observation| matches!(observation.kind, ObservationKind::Violation(_)))
    );
}

#[test]
fn a_new_server_gets_its_share() {
    // redis-cli stops at a master that has not heard of the new one yet.
    let actions = [(2 * SECOND, act("add_node", 6)), (20 * SECOND, act("reshard", 6))];
    let params = [("slots_at_once", Value::Int(512))];
    let (sim, _) =
        run(&baseline().params(&params).workload(one_client(50)).build(), &[], &actions, 40 * SECOND);
    for node in 0..7 {
        let counts = [0, 1, 2, 6].map(|master| redis(&sim, node).slots.count(master));
        assert!(counts.iter().all(|count| (4096..=4100).contains(count)), "n{}: {counts:?}", node + 1);
    }
}

#[test]
fn a_replica_takes_over_within_the_timeout_and_a_few_seconds() {
    let mut failover_times = Vec::new();
    for seed in 0..30 {
        let at = 20 * SECOND + seed * 370 * MILLISECOND;
        let crash = faults::on_nodes(at, None, FaultKind::Crash { host: true }, &[0]);
        let (sim, observations) =
            run(&baseline().seed(seed).workload(one_client(5)).build(), &[crash], &[], 60 * SECOND);
        let first = |id: &str| {
            notes_with_id(&observations, id).first().copied().unwrap_or_else(|| panic!("{seed}: no {id}"))
        };
        let steps = [
            "redis-suspects",
            "redis-fails",
            "redis-will-stand",
            "redis-stands",
            "redis-votes",
            "redis-takes-over",
        ];
        let times = steps.map(|id| first(id).0);
        assert!(times.windows(2).all(|pair| pair[0] <= pair[1]), "{seed}: {times:?}");
        // The delay is 0.5 s plus up to 0.5 s of jitter, rounded up to the next 100 ms tick.
        let delay = times[3] - times[2];
        assert!((500 * MILLISECOND..=1100 * MILLISECOND).contains(&delay), "{seed}: {delay}");
        assert_eq!(first("redis-takes-over").1, 3);
        for node in 1..6 {
            assert_eq!((redis(&sim, node).slots.count(3), redis(&sim, node).config_epoch(3)), (5461, 7));
        }
        failover_times.push((times[5] - at) / MILLISECOND);
    }
    failover_times.sort_unstable();
    println!(
        "a replica takes over after {} to {} ms, median {}",
        failover_times[0], failover_times[29], failover_times[15]
    );
    assert!(failover_times[0] > 15_000 && failover_times[29] < 25_000 && failover_times[15] < 21_500);
}

/// Isolates n1 and one client for 40 s. Returns the number of acknowledged writes lost, and the total.
fn isolate_master(seed: u64, wait: i64) -> (usize, usize) {
    let workload = Workload { clients: 2, rate: 30.0, read_share: 0.3, keys: 20, ..Workload::default() };
    let setup = baseline().seed(seed).params(&[("wait", Value::Int(wait))]).workload(workload).build();
    let (sim, observations) =
        run(&setup, &[faults::isolate(5 * SECOND, 40 * SECOND, &[0, 8])], &[], 70 * SECOND);
    assert!(!redis(&sim, 0).leads() && redis(&sim, 3).leads(), "{seed}");
    let acked = acknowledged(&observations);
    let lost_writes = acked.iter().filter(|AckedWrite { key, value, .. }| {
        let owner = redis(&sim, 3).slots.owner(redis(&sim, 3).plan.slot_of(*key)).expect("covered");
        !redis(&sim, owner).data.items.get(key).is_some_and(|values| values.contains(value))
    });
    let lost_writes: Vec<Nanos> = lost_writes.map(|write| write.at).collect();
    // n1 stops accepting writes within 1.5 node timeouts: half a timeout until it pings, and one more to
    // detect the partition.
    assert!(lost_writes.iter().all(|at| (5 * SECOND..29 * SECOND).contains(at)), "{lost_writes:?}");
    (lost_writes.len(), acked.len())
}

#[test]
fn an_isolated_master_loses_acknowledged_writes_unless_clients_use_wait() {
    let (mut lost, mut kept) = (0, 0);
    for seed in 0..6 {
        lost += isolate_master(seed, 0).0;
        let (lost_writes, acked) = isolate_master(seed, 1);
        assert_eq!(lost_writes, 0, "with one replica, who waits for it loses nothing");
        kept += acked;
    }
    println!("{lost} acknowledged writes lost in 6 runs; with WAIT none of {kept}");
    assert!(lost > 30 && kept > 1000);
}

#[test]
fn an_unserved_slot_stops_the_cluster_only_with_full_coverage() {
    for (full_coverage, keeps_serving) in [(true, false), (false, true)] {
        let crash = |at, node| faults::on_nodes(at, None, FaultKind::Crash { host: false }, &[node]);
        let workload = Workload { clients: 3, rate: 30.0, keys: 30, ..Workload::default() };
        let setup = baseline()
            .seed(4)
            .params(&[("full_coverage", Value::Bool(full_coverage))])
            .workload(workload)
            .build();
        let (_, observations) = run(&setup, &[crash(2 * SECOND, 3), crash(4 * SECOND, 0)], &[], 60 * SECOND);
        let late = acknowledged(&observations).iter().filter(|write| write.at > 40 * SECOND).count();
        assert_eq!(late > 50, keeps_serving, "{late}");
        assert_eq!(notes_with_id(&observations, "redis-down-slots").is_empty(), !full_coverage);
    }
}

/// Runs random crashes, pauses and partitions with a node timeout of 0.3 s. A slot must never have two owners
/// in one epoch, and afterward all servers must agree and serve clients.
#[test]
fn slots_have_one_owner_per_epoch_and_servers_converge() {
    let seeds = seeds(32, 80);
    let runs = seeds.count;
    let (mut failovers, mut answered) = (0, 0);
    for seed in seeds {
        let random = |purpose: u64| draw::keyed(draw::mix(seed), purpose);
        let params = [
            ("timeout", Value::Duration(300 * MILLISECOND)),
            ("replicas", Value::Int((random(0) % 3) as i64)),
            ("appendonly", Value::Choice(["no", "everysec", "always"][(random(1) % 3) as usize])),
        ];
        let mut setup = baseline()
            .seed(seed)
            .params(&params)
            .workload(Workload { clients: 3, rate: 20.0, keys: 30, ..Workload::default() })
            .build();
        setup.nodes = 3 + (random(2) % 7) as u32;
        let kinds = chaos::KINDS;
        let chaos = RandomFaults { kinds, rate: 0.7, max_at_once: 2, period: SECOND..25 * SECOND };
        let faults = chaos.generate_bounded(seed, 0..setup.nodes);
        let (sim, observations) = run(&setup, &faults, &[], 50 * SECOND);
        if let Some(violation) =
            observations.iter().find(|observation| matches!(observation.kind, ObservationKind::Violation(_)))
        {
            panic!("seed {seed}: {violation:?}");
        }
        failovers += notes_with_id(&observations, "redis-takes-over").len();
        answered += acknowledged(&observations).iter().filter(|write| write.at > 42 * SECOND).count();
        let first = redis(&sim, 0).slots.clone();
        assert!(first.runs_in(Span::ALL).iter().all(|(_, owner)| owner.is_some()), "seed {seed}: {first:?}");
        for node in 0..setup.nodes {
            let server = redis(&sim, node);
            assert_eq!(server.slots, first, "seed {seed}: n{} differs", node + 1);
            assert!(server.is_cluster_ok, "seed {seed}: n{} refuses", node + 1);
            assert_eq!(server.leads(), first.count(node) > 0, "seed {seed}: n{}", node + 1);
        }
    }
    println!("{failovers} failovers in {runs} runs, {answered} writes acknowledged after the storm");
    assert!(failovers > seeds.scale(10) && answered > seeds.scale(80 * 40));
}
