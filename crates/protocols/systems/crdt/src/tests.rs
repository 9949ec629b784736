//! Unit tests: the cost of an update in each replication mode, convergence after random faults, and the
//! updates that non-CRDT types lose.

use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Bench;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{ObservationKind, Operation};
use netsplit_sim::network::{Network, Profile};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind as Event;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, seeds};

use super::replica::Tick;
use super::*;

const TRIP: Nanos = 7 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;
const EVERY: Nanos = 500 * MILLISECOND;

type Choice = (&'static str, &'static str);

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline(algorithm: &Algorithm) -> SetupBuilder {
    SetupBuilder::new(algorithm).no_service_time().sync_time(SYNC).constant_latency(TRIP).datagrams()
}

/// A workload in which one client makes a single update.
fn once() -> Workload {
    let think = Distribution::Constant(SECOND);
    let arrivals = Arrivals::Closed;
    Workload { clients: 1, arrivals, think, read_share: 0.0, stop: SECOND, ..Workload::default() }
}

fn arrived(sim: &Cluster<Hosted<Replica>>) -> usize {
    sim.core().trace.iter().filter(|record| record.kind == Event::Arrive).count()
}

fn replicas(sim: &Cluster<Hosted<Replica>>) -> impl Iterator<Item = &Replica> {
    sim.nodes().iter().filter_map(Hosted::server)
}

fn having(sim: &Cluster<Hosted<Replica>>) -> usize {
    replicas(sim).filter(|replica| !replica.kept.state.objects.is_empty()).count()
}

#[test]
fn a_client_waits_for_its_own_site_alone() {
    for by in ["state", "delta", "operations"] {
        let mut sim = cluster(
            &baseline(&COUNTER).nodes(5).choices(&[("type", "g"), ("by", by)]).workload(once()).build(),
        );
        sim.listen(true);
        sim.run(2 * SECOND, u64::MAX);
        let seen = engine::observations(&mut sim);
        let done =
            seen.iter().find(|seen| matches!(seen.what, ObservationKind::Complete(..))).expect("answered");
        assert_eq!(done.time, SECOND + 2 * TRIP + SYNC, "{by}");
    }
}

#[test]
fn an_operation_goes_to_each_other_site_once() {
    for sites in 2..=6_u32 {
        let mut sim = cluster(
            &baseline(&COUNTER)
                .nodes(sites)
                .choices(&[("type", "g"), ("by", "operations")])
                .workload(once())
                .build(),
        );
        sim.listen(true);
        let there = SECOND + TRIP + SYNC + TRIP;
        sim.run(there - 1, u64::MAX);
        assert_eq!(having(&sim), 1);
        sim.run(there, u64::MAX);
        assert_eq!(having(&sim), sites as usize);
        sim.run(20 * SECOND, u64::MAX);
        // Expect the client's request and response, one operation and one acknowledgment per peer, and
        // nothing else.
        assert_eq!(arrived(&sim), 2 + 2 * (sites as usize - 1));
    }
}

#[test]
fn each_site_sends_its_state_once_a_round() {
    for sites in 2..=6_u32 {
        let mut sim = cluster(
            &baseline(&COUNTER)
                .nodes(sites)
                .choices(&[("type", "g"), ("by", "state")])
                .workload(once())
                .build(),
        );
        sim.listen(true);
        // Each replica starts at a random phase within the first interval.
        sim.run(40 * EVERY + TRIP - 1, u64::MAX);
        let sent = arrived(&sim) - 2;
        let on_the_way = 40 * sites as usize - sent;
        assert!(on_the_way <= sites as usize, "{sites} sites: {sent}");
        assert_eq!(having(&sim), sites as usize);
    }
}

#[test]
fn a_delta_goes_from_each_to_each_once_and_then_nobody_speaks() {
    for sites in 2..=6_u32 {
        let mut sim = cluster(
            &baseline(&COUNTER)
                .nodes(sites)
                .choices(&[("type", "g"), ("by", "delta")])
                .workload(once())
                .build(),
        );
        sim.listen(true);
        sim.run(100 * SECOND, u64::MAX);
        let pairs = (sites * (sites - 1)) as usize;
        assert_eq!((arrived(&sim), having(&sim)), (2 + 2 * pairs, sites as usize));
    }
}

/// The outcome of a ten-second run with random faults.
#[derive(Debug, Default)]
struct Storm {
    updates: u64,
    equal: bool,
    broken: Vec<&'static str>,
}

const STORM: [&str; 10] = [
    "crash",
    "pause",
    "unsynced_lost",
    "disk_stalled",
    "partition",
    "one_way",
    "cut",
    "loss",
    "duplicate",
    "reorder",
];

/// Runs ten seconds of updates and nine of faults, then lets the replicas converge. The network loses,
/// duplicates and delays messages throughout.
fn storm(record: &Algorithm, seed: u64, chosen: &[Choice]) -> Storm {
    let workload = Workload { clients: 4, rate: 25.0, keys: 3, stop: 10 * SECOND, ..Workload::default() };
    let mut setup = baseline(record).nodes(2 + (seed % 4) as u32).choices(chosen).workload(workload).build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 90 * MILLISECOND };
    let (loss, duplicate, reorder) = (0.1, 0.1, 0.1);
    let profile = Profile { loss, duplicate, reorder, ..Profile::new(latency, Transport::Datagram) };
    setup.network = Network::uniform(profile);
    let mut sim = engine::monitored(cluster(&setup));
    let kinds = &STORM;
    let storm = RandomFaults { kinds, rate: 1.5, max_at_once: 3, period: SECOND..9 * SECOND };
    for fault in storm.generate(seed, 0..setup.nodes) {
        sim.schedule_fault(fault);
    }
    sim.run(45 * SECOND, u64::MAX);
    let seen = engine::observations(&mut sim);
    let breach = |what: ObservationKind| {
        if let ObservationKind::Breach(breach) = what { Some(breach.invariant) } else { None }
    };
    let all: Vec<&Replica> = replicas(&sim).collect();
    let shown = |replica: &Replica| -> Vec<(u64, Value)> {
        replica.kept.state.objects.keys().map(|key| (*key, replica.value(*key))).collect()
    };
    Storm {
        updates: all[0].kept.state.seen.vector().iter().sum(),
        equal: all.iter().all(|replica| shown(replica) == shown(all[0])),
        broken: seen.into_iter().filter_map(|seen| breach(seen.what)).collect(),
    }
}

const WAYS: [(&str, By); 3] = [("state", By::State), ("delta", By::Delta), ("operations", By::Operations)];

/// The data types that an algorithm offers, with their ids.
fn types(record: &Algorithm) -> Vec<(&'static str, Kind)> {
    let netsplit_sim::declare::Kind::Choice(options) = record.params[0].kind else { panic!("a choice") };
    options.iter().map(|(id, _)| (*id, Kind::named(id).expect("a type"))).collect()
}

#[test]
fn whatever_breaks_replicas_agree_in_the_end_and_show_what_updates_say() {
    let seeds = seeds(8, 25);
    let runs = seeds.count;
    for record in RECORDS {
        for (id, kind) in types(record).into_iter().filter(|(_, kind)| !kind.is_plain()) {
            for (by, _) in WAYS {
                let mut updates = 0;
                for seed in seeds {
                    let storm = storm(record, seed, &[("type", id), ("by", by)]);
                    assert!(storm.equal, "{kind:?} by {by}, seed {seed}: {storm:?}");
                    let only_late = storm.broken.iter().all(|broken| *broken == "latest_seen");
                    assert!(only_late, "{kind:?} by {by}, seed {seed}: {storm:?}");
                    updates += storm.updates;
                }
                println!("{kind:?} by {by}: {runs} storms, {updates} updates");
                assert!(updates > seeds.scale(25 * 50), "{kind:?} by {by}: {updates} updates");
            }
        }
    }
}

#[test]
fn plain_data_keeps_what_is_promised_of_it_and_breaks_the_rest() {
    for record in RECORDS {
        for (id, kind) in types(record).into_iter().filter(|(_, kind)| kind.is_plain()) {
            for (by, way) in WAYS {
                let promised = keeps(kind, way);
                let mut kept = (true, true, true);
                for seed in 0..200 {
                    let storm = storm(record, seed, &[("type", id), ("by", by)]);
                    let holds = |invariant: &str| !storm.broken.contains(&invariant);
                    kept.0 &= storm.equal;
                    kept.1 &= holds("same_updates_same_value");
                    kept.2 &= holds("as_updates_say");
                    // A text that is edited by position has no specification.
                    let said = (promised.0, promised.1, promised.2 || kind == Kind::Index);
                    assert!(
                        (kept.0 || !said.0) && (kept.1 || !said.1) && (kept.2 || !promised.2),
                        "{kind:?} by {by}, seed {seed}: {storm:?}"
                    );
                    if kept == said && seed >= 12 {
                        break;
                    }
                }
                let said = (promised.0, promised.1, promised.2 || kind == Kind::Index);
                println!("{kind:?} by {by}: {kept:?}");
                assert_eq!(kept, said, "{kind:?} by {by}");
            }
        }
    }
}

fn replica(record: &Algorithm, me: u32, chosen: &[Choice]) -> Replica {
    let settings = baseline(record).nodes(3).choices(chosen).build().settings;
    Replica::new(Config::of(&settings), Rules::of(&settings), settings.bool("check"), NodeId(me), 3)
}

fn ask(function: Function, value: u64) -> Envelope<Gossip> {
    let operation = Operation { number: 0, function, key: 0, value, expected: 0 };
    let (client, attempt, work, session, patience) = (NodeId(2), 0, 0, 0, 0);
    Envelope::Client(ClientMessage::Request(Request { client, operation, attempt, work, session, patience }))
}

#[test]
fn after_a_crash_a_neighbour_gets_the_whole_state() {
    let (mut bench, _) = Bench::new(&replica(&SET, 0, &[("by", "delta")]), NodeId(0), 3);
    for thing in [5, 6] {
        bench.receive(NodeId(2), ask(Function::Add, thing));
        bench.sync();
    }
    let sent = |bench: &mut Bench<Replica>| {
        let done = bench.fire(EVERY, Tick);
        match &done.sent[..] {
            [(to, Envelope::Server(Gossip::Delta(delta, number)))] => (*to, delta.clone(), *number),
            other => panic!("{other:?}"),
        }
    };
    let (to, both, number) = sent(&mut bench);
    assert_eq!((number, both.value(0, Kind::AddWins)), (2, Value::Things(vec![5, 6])));
    bench.receive(to, Envelope::Server(Gossip::Ack(1)));
    let (_, rest, _) = (0..20).map(|_| sent(&mut bench)).find(|sent| sent.0 == to).expect("drawn");
    assert_eq!(rest.value(0, Kind::AddWins), Value::Things(vec![6]));
    bench.restart();
    let (_, all, number) = sent(&mut bench);
    assert_eq!((number, &*all), (2, &*bench.node().kept.state));
}

#[test]
fn an_operation_waits_for_the_one_before_it() {
    let other = |me: u32| replica(&COUNTER, me, &[("by", "operations")]);
    let (mut source, _) = Bench::new(&other(1), NodeId(1), 3);
    let mut updates = Vec::new();
    for _ in 0..2 {
        source.receive(NodeId(2), ask(Function::Add, 1));
        let sent = source.sync().expect("it writes").sent;
        let to_first = sent
            .into_iter()
            .find(|sent| matches!(sent, (NodeId(0), Envelope::Server(Gossip::Operations(_)))));
        updates.push(to_first.expect("sent").1);
    }
    let (mut bench, _) = Bench::new(&other(0), NodeId(0), 3);
    bench.receive(NodeId(1), updates[1].clone());
    assert_eq!(bench.node().value(0), Value::Number(0));
    bench.receive(NodeId(1), updates[0].clone());
    assert_eq!(bench.node().value(0), Value::Number(2));
    // Deliver a duplicate.
    bench.receive(NodeId(1), updates[0].clone());
    assert_eq!(bench.node().value(0), Value::Number(2));
}
