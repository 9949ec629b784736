//! Costs of requests, failover and repair, throughput limits, and random schedules.

use std::collections::BTreeMap;
use std::slice::from_ref;

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{Function, Observation, ObservationKind, Operation, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::{Action, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Cluster, Simulation, chaos};
use netsplit_system_dynamodb::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults};

const MS: Nanos = MILLISECOND;
/// The one-way latency.
const HOP: Nanos = 10 * MS;
/// The duration of a disk write.
const SYNC: Nanos = 3 * MS;

/// One partition on three nodes, with constant delays. The client sends only what the test schedules.
fn idle_setup(params: &[(&'static str, Value)]) -> Setup {
    let idle = Workload { clients: 1, stop: 0, arrivals: Arrivals::Closed, ..Workload::default() };
    SetupBuilder::new(&DYNAMODB)
        .no_service_time()
        .sync_time(SYNC)
        .constant_latency(HOP)
        .nodes(3)
        .param("partitions", Value::Int(1))
        .params(params)
        .workload(idle)
        .build()
}

fn strong() -> (&'static str, Value) {
    ("reads", Value::Choice("strong"))
}

/// An operation on k0 by the first client.
fn operation(sim: &Cluster<Hosted<Member>>, function: Function) -> Action {
    let first = sim.nodes().iter().position(|node| node.client().is_some()).expect("a client");
    Action {
        id: "operation".to_owned(),
        node: Some(NodeId(first as u32)),
        args: vec![function as u64, 0, 0, 0, 0],
    }
}

/// Periodic messages, which are sent even without requests.
const PERIODIC_MESSAGES: [&str; 5] =
    ["Heartbeat", "Lease extended", "Membership", "Consumed units", "Tokens"];

/// The cost of an operation at 3 s: its latency and the messages sent within the next second.
fn cost(setup: &Setup, function: Function, warm: bool) -> (Nanos, String) {
    let mut sim = cluster(setup);
    if warm {
        sim.schedule_action(2 * SECOND, operation(&sim, Function::Write));
    }
    sim.schedule_action(3 * SECOND, operation(&sim, function));
    sim.run(3 * SECOND - 1, u64::MAX);
    let before = sim.core().trace.iter().count();
    sim.run(4 * SECOND - 1, u64::MAX);
    let observations = engine::observations(&mut sim);
    let completion = observations
        .iter()
        .rfind(|event| matches!(event.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. }));
    let mut messages = BTreeMap::new();
    for record in sim.core().trace.iter().skip(before).filter(|record| record.kind == Kind::Arrive) {
        let label = DYNAMODB.messages[record.label as usize].label;
        if !PERIODIC_MESSAGES.contains(&label) {
            *messages.entry(label).or_insert(0) += 1;
        }
    }
    let messages: Vec<String> = messages.iter().map(|(name, count)| format!("{count} {name}")).collect();
    (completion.expect("answered").time - 3 * SECOND, messages.join(", "))
}

#[test]
fn a_write_takes_one_paxos_round_and_a_read_takes_none() {
    let map = "1 Client request, 1 Lookup, 1 Map entry, 2 Reply, 1 Routed request";
    let write = format!("2 Accept, 2 Accepted, {map}");
    assert_eq!(cost(&idle_setup(&[]), Function::Write, true), (6 * HOP + SYNC, write.clone()));
    assert_eq!(cost(&idle_setup(&[strong()]), Function::Read, true), (4 * HOP, map.to_owned()));
    assert_eq!(cost(&idle_setup(&[]), Function::Read, true), (4 * HOP, map.to_owned()));
    // A router that does not know the partition waits for MemDS.
    assert_eq!(cost(&idle_setup(&[strong()]), Function::Read, false).0, 6 * HOP);
    // Two of three logs are a quorum, so the third one's distance does not matter.
    let mut far = idle_setup(&[]);
    far.network.profiles.push(Profile::new(Distribution::Constant(90 * MS), Transport::Stream));
    for other in 0..2 {
        far.network.by_link.insert(DirectedLink { from: 2, to: other }, 1);
        far.network.by_link.insert(DirectedLink { from: other, to: 2 }, 1);
    }
    assert_eq!(cost(&far, Function::Write, true), (6 * HOP + SYNC, write));
    // The write also reaches the index, which has its own logs.
    let (latency, messages) = cost(&idle_setup(&[("index", Value::Bool(true))]), Function::Write, true);
    assert_eq!((latency, messages.contains("4 Accept, 4 Accepted")), (6 * HOP + SYNC, true), "{messages}");
    assert!(messages.contains("1 Changes, 1 Changes taken"), "{messages}");
}

fn storage(sim: &Cluster<Hosted<Member>>, node: usize) -> &Server {
    sim.nodes()[node].server().and_then(Member::storage).expect("a storage node")
}

/// The node that serves the first partition.
fn serving_node(sim: &Cluster<Hosted<Member>>) -> Option<usize> {
    let serves = |node: &usize| {
        let replica = storage(sim, *node).replica(0);
        replica.and_then(|replica| replica.leader_state.as_ref()).is_some_and(|state| state.serves)
    };
    (0..3).find(serves)
}

const HOST_CRASH: FaultKind = FaultKind::Crash { host: true };

/// The event notes and their times.
fn notes(sim: &mut Cluster<Hosted<Member>>) -> Vec<(&'static str, Nanos)> {
    let observations = engine::observations(sim);
    let note = |observation: Observation| match observation.kind {
        ObservationKind::Note { text, .. } => Some((text.id, observation.time)),
        ObservationKind::Violation(violation) => panic!("{violation:?}"),
        _ => None,
    };
    observations.into_iter().filter_map(note).collect()
}

fn first_note_after(notes: &[(&'static str, Nanos)], id: &str, after: Nanos) -> Nanos {
    let found = notes.iter().find(|(other, at)| *other == id && *at > after);
    found.unwrap_or_else(|| panic!("no {id} after {after}: {notes:?}")).1
}

#[test]
fn a_new_leader_waits_for_the_earlier_lease() {
    let mut sim = engine::monitored(cluster(&idle_setup(&[strong()])));
    sim.schedule_fault(faults::on_nodes(5 * SECOND, None, HOST_CRASH, &[0]));
    sim.run(9 * SECOND, u64::MAX);
    assert_eq!(serving_node(&sim), Some(1));
    let notes = notes(&mut sim);
    let (suspected_at, elected_at) =
        (first_note_after(&notes, "dynamodb-doubts", 0), first_note_after(&notes, "dynamodb-waits", 0));
    let serves = first_note_after(&notes, "dynamodb-serves", 5 * SECOND);
    println!("n1 dies at 5 s: doubts at {suspected_at}, elected at {elected_at}, serves at {serves} ns");
    // After a second of silence: one round trip to ask the other replicas, and one for promises with a sync
    // at each end.
    assert_eq!(elected_at - suspected_at, 4 * HOP + 2 * SYNC);
    // The last heartbeat that arrived was sent at most 250 ms before the crash: the lease lasts 2 s from its arrival.
    assert!((6 * SECOND + 750 * MS..=7 * SECOND + 2 * HOP).contains(&serves), "{serves}");
}

#[test]
fn one_follower_that_cannot_reach_the_leader_starts_no_election() {
    let mut sim = cluster(&idle_setup(&[]));
    sim.record_details(true);
    sim.schedule_fault(faults::on_link(3 * SECOND, 10 * SECOND, FaultKind::Cut, 0, 1));
    sim.run(12 * SECOND, u64::MAX);
    let notes = notes(&mut sim);
    let drops = notes.iter().filter(|(id, _)| *id == "dynamodb-drops").count();
    let elections = notes.iter().filter(|(id, _)| *id == "paxos-prepares").count();
    assert_eq!((serving_node(&sim), elections), (Some(0), 1), "{notes:?}");
    assert!(drops > 3, "{drops}");
}

#[test]
fn a_log_replica_restores_the_quorum_until_a_full_copy_is_back() {
    for (logs, writes) in [(1, true), (0, false)] {
        let mut sim = engine::monitored(cluster(&idle_setup(&[("log_nodes", Value::Int(logs))])));
        // n3 crashes, and later n2.
        sim.schedule_fault(faults::on_nodes(3 * SECOND, 17 * SECOND, HOST_CRASH, &[2]));
        sim.schedule_fault(faults::on_nodes(12 * SECOND, 4 * SECOND, HOST_CRASH, &[1]));
        sim.schedule_action(14 * SECOND, operation(&sim, Function::Write));
        sim.run(15 * SECOND, u64::MAX);
        let observations = engine::observations(&mut sim);
        let completion = observations
            .iter()
            .any(|event| matches!(event.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. }));
        assert_eq!(completion, writes, "{logs} log nodes");
        let joined = observations.iter().find(
            |event| matches!(&event.kind, ObservationKind::Note { text, .. } if text.id == "dynamodb-log-replica"),
        );
        if let Some(joined) = joined {
            println!("n3 is silent from 3 s on, and a log replica votes after {} ns", joined.time);
            assert!((7 * SECOND..8 * SECOND).contains(&joined.time));
            sim.run(24 * SECOND, u64::MAX);
            first_note_after(&notes(&mut sim), "dynamodb-returns", 20 * SECOND);
            let members = storage(&sim, 0).replica(0).expect("a replica").core.members();
            assert_eq!(members, 0b111);
        }
    }
}

#[test]
fn another_node_in_the_zone_replaces_one_that_stays_down() {
    let mut setup = idle_setup(&[("full_copy", Value::Duration(5 * SECOND))]);
    setup.nodes = 6;
    let mut sim = engine::monitored(cluster(&setup));
    sim.schedule_action(2 * SECOND, operation(&sim, Function::Write));
    sim.schedule_fault(faults::on_nodes(3 * SECOND, None, HOST_CRASH, &[2]));
    sim.run(12 * SECOND, u64::MAX);
    let notes = notes(&mut sim);
    println!("{notes:?}");
    assert!(
        first_note_after(&notes, "dynamodb-log-replica", 0)
            < first_note_after(&notes, "dynamodb-new-copy", 0)
    );
    // n1, n2 and n6, which is in n3's zone.
    assert_eq!(storage(&sim, 0).replica(0).expect("a replica").core.members(), 0b10_0011);
    assert_eq!(storage(&sim, 5).replica(0).expect("a replica").table.items.len(), 1);
}

#[test]
fn a_replica_that_lost_its_disk_votes_again_after_a_full_copy() {
    let mut sim =
        cluster(&idle_setup(&[("full_copy", Value::Duration(5 * SECOND)), ("log_nodes", Value::Int(0))]));
    sim.record_details(true);
    sim.schedule_action(2 * SECOND, operation(&sim, Function::Write));
    sim.schedule_fault(faults::on_nodes(3 * SECOND, None, FaultKind::LoseDisk, &[2]));
    sim.run(7 * SECOND, u64::MAX);
    assert_eq!(storage(&sim, 2).replica(0).expect("a replica").status, MemberStatus::Copying);
    sim.run(10 * SECOND, u64::MAX);
    first_note_after(&notes(&mut sim), "dynamodb-votes-again", 8 * SECOND);
    let replica = storage(&sim, 2).replica(0).expect("a replica");
    assert_eq!((replica.status, replica.table.items.len()), (MemberStatus::Voting, 1));
}

/// The number of requests served in ten seconds, at `rate` requests per second.
fn answered(setup: &mut Setup, rate: f64, read_share: f64) -> u64 {
    setup.workload = Workload {
        clients: 2,
        rate,
        read_share,
        keys: 1,
        stop: 11 * SECOND,
        start: SECOND,
        ..Workload::default()
    };
    let mut sim = cluster(setup);
    sim.run(12 * SECOND, u64::MAX);
    sim.core().tally.ok
}

#[test]
fn a_partition_is_throttled_even_if_the_table_has_capacity() {
    // 100 KB costs 100 write units, or 25 read units (half for an eventual read). That allows 10 writes, 120
    // strong reads or 240 eventual reads per second.
    let item = ("item", Value::Int(100));
    let (writes, reads) = (
        answered(&mut idle_setup(from_ref(&item)), 40.0, 0.0),
        answered(&mut idle_setup(&[strong(), item.clone()]), 300.0, 1.0),
    );
    // The table has four times the capacity that one partition can use.
    println!("of 400 writes {writes} are answered, of 3,000 strong reads {reads}");
    assert!((105..=112).contains(&writes) && (1_300..=1_330).contains(&reads), "{writes} {reads}");
    // Here the table is the limit.
    let table = answered(&mut idle_setup(&[item, ("write_units", Value::Int(500))]), 40.0, 0.0);
    println!("with 500 write units a second for the table {table}");
    assert!((45..=70).contains(&table), "{table}");
}

/// The client history: each operation with its start time, end time and result.
type History = Vec<(Operation, Nanos, Option<(Nanos, Option<u64>)>)>;

fn client_history(observations: &[Observation]) -> History {
    let mut open: BTreeMap<(u32, u64), usize> = BTreeMap::new();
    let mut history: History = Vec::new();
    for observation in observations {
        match &observation.kind {
            ObservationKind::Invoke { operation, .. } => {
                open.insert((observation.node.0, operation.number), history.len());
                history.push((*operation, observation.time, None));
            }
            ObservationKind::Complete { number, outcome: Outcome::Ok(value), .. } => {
                if let Some(at) = open.get(&(observation.node.0, *number)) {
                    history[*at].2 = Some((observation.time, *value));
                }
            }
            _ => {}
        }
    }
    history
}

/// The number of reads that returned a value that was overwritten before they began.
fn stale_reads(history: &History) -> usize {
    let writes: Vec<_> = history.iter().filter(|(op, ..)| op.function == Function::Write).collect();
    let is_stale = |(read, began, completion): &&(Operation, Nanos, Option<(Nanos, Option<u64>)>)| {
        let Some((_, value)) = completion.filter(|_| read.function == Function::Read) else { return false };
        let of_key = || writes.iter().filter(|(op, ..)| op.key == read.key);
        let ended = match value {
            Some(value) => of_key()
                .find(|(op, ..)| op.value == value)
                .and_then(|(.., completion)| Some((*completion)?.0)),
            None => Some(0),
        };
        let Some(ended) = ended else { return false };
        of_key().any(|(_, from, completion)| *from > ended && completion.is_some_and(|(at, _)| at < *began))
    };
    history.iter().filter(is_stale).count()
}

/// Each weaker read mode, and a second region, violates the guarantee of the stronger setup.
#[test]
fn weaker_settings_break_stronger_promises() {
    for (params, expects_stale_read) in [
        (vec![strong()], false),
        (vec![("reads", Value::Choice("eventual"))], true),
        (vec![("reads", Value::Choice("index"))], true),
        (vec![strong(), ("regions", Value::Int(2))], true),
    ] {
        let found = (0..20).find(|seed| {
            let mut setup = idle_setup(&params);
            (setup.nodes, setup.seed) = (6, *seed);
            // The link between the two regions, n1 to n3 and n4 to n6.
            setup.network.profiles.push(Profile::new(Distribution::Constant(80 * MS), Transport::Stream));
            for (one, other) in (0..3).flat_map(|one| (3..6).map(move |other| (one, other))) {
                setup.network.by_link.insert(DirectedLink { from: one, to: other }, 1);
                setup.network.by_link.insert(DirectedLink { from: other, to: one }, 1);
            }
            setup.workload =
                Workload { clients: 4, rate: 60.0, keys: 2, stop: 6 * SECOND, ..Workload::default() };
            let mut sim = cluster(&setup);
            sim.record_details(true);
            sim.run(8 * SECOND, u64::MAX);
            let observations = engine::observations(&mut sim);
            stale_reads(&client_history(&observations)) > 0
        });
        println!("{params:?}: a stale read with seed {found:?}");
        assert_eq!(found.is_some(), expects_stale_read, "{params:?}");
    }
}

/// Under any faults except disk faults, no invariant is violated. Afterward clients get replies and all
/// replicas converge.
#[test]
fn guarantees_hold_under_random_faults() {
    let (mut answered, mut late_answers, mut leader_terms, mut changes, mut dropped) = (0, 0, 0, 0, 0);
    let seeds = std::env::var("SEEDS").ok().and_then(|text| text.parse().ok()).unwrap_or(24);
    for seed in 0..seeds {
        let regions = 1 + i64::from(seed % 3 == 2);
        let mut setup =
            idle_setup(&[strong(), ("regions", Value::Int(regions)), ("index", Value::Bool(seed % 2 == 1))]);
        setup.settings.set("partitions", Value::Int(2)).expect("declared");
        setup.settings.set("log_copy", Value::Duration(SECOND)).expect("declared");
        setup.settings.set("log_nodes", Value::Int(2)).expect("declared");
        (setup.seed, setup.nodes) = (seed, 3 * regions as u32 + (seed % 2) as u32);
        let latency = Distribution::Uniform { min: MS, max: 20 * MS };
        setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
        setup.workload =
            Workload { clients: 4, rate: 30.0, keys: 6, stop: 20 * SECOND, ..Workload::default() };
        let mut sim = engine::monitored(cluster(&setup));
        let storm =
            RandomFaults { kinds: chaos::KINDS, rate: 1.2, max_at_once: 2, period: SECOND..12 * SECOND };
        for fault in storm.generate_bounded(seed, 0..setup.nodes + 4) {
            sim.schedule_fault(fault);
        }
        sim.run(30 * SECOND, u64::MAX);
        let observations = engine::observations(&mut sim);
        for Observation { time, kind, .. } in observations {
            match kind {
                ObservationKind::Violation(violation) if violation.invariant == "no_write_dropped" => {
                    dropped += 1
                }
                ObservationKind::Violation(violation) => panic!("seed {seed}, at {time} ns: {violation:?}"),
                ObservationKind::Complete { outcome: Outcome::Ok(_), .. } => {
                    answered += 1;
                    late_answers += u64::from(time > 16 * SECOND);
                }
                ObservationKind::Note { text, .. } => {
                    leader_terms += u64::from(text.id == "dynamodb-serves");
                    changes += u64::from(text.id == "dynamodb-log-replica" || text.id == "dynamodb-returns");
                }
                _ => {}
            }
        }
        let replicas = sim.data().replicas;
        assert!(
            replicas.len() >= 3 && replicas.iter().all(|contents| *contents == replicas[0]),
            "seed {seed}: {replicas:?}"
        );
    }
    println!(
        "{answered} answers in {seeds} storms, {late_answers} of them afterwards; {leader_terms} reigns, {changes} changes of members, {dropped} writes dropped between regions"
    );
    assert!(
        answered > seeds * 200
            && late_answers > seeds * 50
            && leader_terms > seeds * 3
            && changes > seeds / 4
    );
}
