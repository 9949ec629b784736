//! The cost of a write, pipeline recovery, power failures, NameNode fencing, and random schedules.

use netsplit_parts::client::REQUESTS;
use netsplit_parts::host::Hosted;
use netsplit_parts::record::NodeZone;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Action, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Cluster, Simulation, chaos};
use netsplit_system_hdfs::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

const HOP: Nanos = 10 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

/// DataNodes with constant delays in two racks: the odd-numbered ones in one, and the even-numbered in the other.
fn two_racks(nodes: u32) -> SetupBuilder {
    let racks =
        (0..nodes).map(|index| NodeZone { node: format!("n{}", index + 1), zone: 1 + (index % 2) as u16 });
    SetupBuilder::new(&HDFS).no_service_time().sync_time(SYNC).constant_latency(HOP).nodes(nodes).zones(racks)
}

fn one_request_per_second(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, keys: 2, ..Workload::default() }
}

/// Returns each operation's latency and success, the notable events and the violated invariants.
fn summarize(
    sim: &mut Cluster<Hosted<Member>>,
) -> (Vec<(Nanos, bool)>, Vec<&'static str>, Vec<&'static str>) {
    let (mut all, mut began, mut latencies) = (Vec::new(), Vec::new(), Vec::new());
    let (mut notes, mut violations) = (Vec::new(), Vec::new());
    sim.drain(&mut all);
    for Observation { time, node, kind, .. } in all {
        match kind {
            ObservationKind::Invoke { operation, .. } => began.push((node, operation.number, time)),
            ObservationKind::Complete { number, outcome, .. } => {
                let invocation = began.iter().find(|(client, other, _)| (*client, *other) == (node, number));
                latencies.push((time - invocation.expect("begun").2, matches!(outcome, Outcome::Ok(_))));
            }
            ObservationKind::Note { text, is_notable: true } => notes.push(text.id),
            ObservationKind::Violation(violation) => violations.push(violation.invariant),
            _ => {}
        }
    }
    (latencies, notes, violations)
}

#[test]
fn a_write_takes_four_edits_and_three_pipeline_round_trips() {
    // With hsync, the last DataNode syncs the data, and then each DataNode in turn syncs the finalization.
    for (hsync, more) in [(false, 0), (true, 4 * SYNC)] {
        let mut sim = engine::run_with_faults(
            cluster(
                &two_racks(6)
                    .params(&[("hsync", Value::Bool(hsync))])
                    .workload(one_request_per_second(0.0))
                    .build(),
            ),
            &[],
            9 * SECOND,
        );
        // Each edit goes to the NameNode, to its journal and back; the pipeline has three DataNodes.
        let write = 4 * (4 * HOP + SYNC) + 3 * 6 * HOP + more;
        let (latencies, _, violations) = summarize(&mut sim);
        println!("{} writes: {latencies:?}", latencies.len());
        assert!(
            latencies.len() > 5
                && latencies.iter().all(|latencies| *latencies == (write, true))
                && violations.is_empty()
        );
        let first = REQUESTS.len() as u8;
        let periodic = ["Heartbeat", "Heartbeat answer", "Block report"];
        let is_counted =
            |label: u8| label < first || !periodic.contains(&Hdfs::KINDS[usize::from(label - first)].label);
        let arrived =
            sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive && is_counted(record.label));
        // Count the client's request and reply, four edits, pipeline setup, four data packets, the last
        // packet and six block reports. The initial takeover adds three rounds with three JournalNodes.
        let messages_per_write = 2 + 4 * (2 + 6) + 6 * (1 + 4 + 1) + 6;
        assert_eq!(arrived.count(), latencies.len() * messages_per_write + 3 * 6);
    }
    let (latencies, ..) = summarize(&mut engine::run_with_faults(
        cluster(&two_racks(6).workload(one_request_per_second(1.0)).build()),
        &[],
        9 * SECOND,
    ));
    assert!(
        latencies.len() > 5 && latencies.iter().all(|latencies| *latencies == (2 * HOP, true)),
        "{latencies:?}"
    );
    let (latencies, ..) = summarize(&mut engine::run_with_faults(
        cluster(&two_racks(6).workload(one_request_per_second(0.5)).build()),
        &[],
        30 * SECOND,
    ));
    assert!(latencies.contains(&(4 * HOP, true)), "where there is a file, its block is read");
}

#[test]
fn replicas_are_in_two_racks_and_the_first_is_the_writers() {
    let sim = engine::run_with_faults(
        cluster(&two_racks(6).workload(one_request_per_second(0.0)).build()),
        &[],
        30 * SECOND,
    );
    let nodes = sim.nodes();
    let namenode = nodes.iter().find_map(|node| node.server()?.namenode()).expect("there");
    assert!(namenode.is_active() && namenode.namespace.files.len() == 2);
    for id in namenode.namespace.files.values() {
        let mut on: Vec<u32> =
            namenode.replicas(namenode.namespace.block(*id).expect("known")).map(|node| node.0).collect();
        on.sort_unstable();
        assert_eq!(on[0], 0, "c1 runs on n1");
        assert!(on.len() == 3 && on[1] % 2 == 1 && on[2] % 2 == 1, "the others share another rack: {on:?}");
    }
}

#[test]
fn a_pipeline_recovers_from_a_failed_datanode() {
    let (mut recovered, mut replaced) = (0, 0);
    for at in 0..40 {
        // The first write begins at 1 s, and takes a third of a second.
        let crash = FaultKind::Crash { host: false };
        let mut setup =
            two_racks(6).params(&[("scale", Value::Int(100))]).workload(one_request_per_second(0.0)).build();
        setup.seed = at;
        let at = SECOND + at * 10 * MILLISECOND;
        let faults = [faults::on_nodes(at, None, crash, &[1, 3])];
        let mut sim = engine::run_with_faults(cluster(&setup), &faults, 20 * SECOND);
        let (latencies, notes, violations) = summarize(&mut sim);
        assert!(
            latencies.len() > 10 && latencies.iter().all(|(_, ok)| *ok) && violations.is_empty(),
            "{at}: {latencies:?} {violations:?}"
        );
        recovered += usize::from(notes.contains(&"hdfs-recovers"));
        replaced += usize::from(notes.contains(&"hdfs-replaces"));
        assert!(notes.contains(&"hdfs-dead"), "{notes:?}");
        let overview = sim.overview();
        assert!(overview.values.contains(&("lacking", 0.0)), "{at}: {:?}", overview.values);
    }
    println!(
        "{recovered} of 40 crashes met a pipeline; of {replaced} only one DataNode was left, and got another one"
    );
    assert!(recovered > 3 && replaced > 0, "{recovered} {replaced}");
}

/// Cuts power to all nodes just after a reply. Returns the number of acknowledged files lost, and the total.
fn power_cut(hsync: bool) -> (usize, usize) {
    let workload = Workload { clients: 4, rate: 20.0, keys: 50, read_share: 0.0, ..Workload::default() };
    let faults = [faults::on_nodes(5 * SECOND, None, FaultKind::LoseUnsynced, &[0, 1, 2, 3, 4, 5])];
    let mut sim = engine::run_with_faults(
        cluster(&two_racks(6).params(&[("hsync", Value::Bool(hsync))]).workload(workload).build()),
        &faults,
        7 * SECOND,
    );
    let all = engine::observations(&mut sim);
    let (mut open, mut done) = (Vec::new(), Vec::new());
    for Observation { node, kind, .. } in all {
        match kind {
            ObservationKind::Invoke { operation, .. } if operation.function == Function::Write => {
                open.push((node, operation))
            }
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                let invocation =
                    open.iter().find(|(client, operation)| (*client, operation.number) == (node, number));
                done.extend(invocation.map(|(_, operation)| (operation.key, operation.value)));
            }
            _ => {}
        }
    }
    let versions = sim.data().versions.expect("a NameNode is active");
    let is_stored =
        |(key, value): &(u64, u64)| versions.iter().any(|(other, all)| other == key && all.contains(value));
    (done.iter().filter(|write| !is_stored(write)).count(), done.len())
}

#[test]
fn a_power_failure_loses_flushed_but_unsynced_blocks() {
    let (flushed, synced) = (power_cut(false), power_cut(true));
    println!("hflush: {} of {} gone; hsync: {} of {}", flushed.0, flushed.1, synced.0, synced.1);
    assert!(flushed.0 > 10 && synced.0 == 0 && synced.1 > 50);
}

#[test]
fn an_old_namenode_is_fenced_by_the_journal() {
    // nn1 never receives the step-down request, so it stays active until the JournalNodes reject its next
    // edit.
    let (nn1, nn2) = (NodeId(6), NodeId(7));
    let workload = Workload { clients: 4, rate: 20.0, ..Workload::default() };
    let setup = two_racks(6).workload(workload).build();
    let mut sim = engine::monitored(cluster(&setup));
    let mut cut = faults::on_nodes(3 * SECOND, 20 * SECOND, FaultKind::Cut, &[nn1.0]);
    cut.to = vec![Selector::Node(nn2)];
    sim.schedule_fault(cut);
    sim.schedule_action(4 * SECOND, Action { id: "failover".to_owned(), node: Some(nn2), args: Vec::new() });
    sim.run(12 * SECOND, u64::MAX);
    let (latencies, notes, violations) = summarize(&mut sim);
    assert_eq!(notes, ["hdfs-active", "hdfs-fenced", "hdfs-active"]);
    assert_eq!(
        sim.nodes()[nn1.index()].server().and_then(Member::namenode).map(|it| &it.state),
        Some(&State::Aborted)
    );
    assert!(violations.is_empty());
    let namenode =
        |node: NodeId| sim.nodes()[node.index()].server().and_then(Member::namenode).expect("it is one");
    assert!(!namenode(nn1).is_active() && namenode(nn2).is_active() && namenode(nn2).epoch == 2);
    assert!(latencies.iter().filter(|(_, ok)| *ok).count() > 100, "{}", latencies.len());
}

#[test]
fn a_failover_waits_until_the_old_namenode_is_a_standby() {
    let nn2 = NodeId(7);
    let workload = Workload { clients: 4, rate: 20.0, ..Workload::default() };
    let mut sim = cluster(&two_racks(6).workload(workload).build());
    sim.record_details(true);
    sim.schedule_action(4 * SECOND, Action { id: "failover".to_owned(), node: Some(nn2), args: Vec::new() });
    sim.run(10 * SECOND, u64::MAX);
    let (latencies, notes, _) = summarize(&mut sim);
    assert_eq!(notes, ["hdfs-active", "hdfs-steps-down", "hdfs-active"]);
    assert!(latencies.iter().filter(|(_, ok)| *ok).count() > 150, "{}", latencies.len());
    // One round trip to the other NameNode, then six to the JournalNodes, two of which sync to disk.
    let trace = sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive && record.node == nn2.0);
    let label = |name: &str| {
        let place = Hdfs::KINDS.iter().position(|kind| kind.label == name).expect("there");
        REQUESTS.len() as u8 + place as u8
    };
    let ready = trace.filter(|record| record.label == label("JournalNode reply") && record.time > 4 * SECOND);
    let second = ready.map(|record| record.time).nth(4).expect("a majority has begun the new journal");
    assert_eq!(second, 4 * SECOND + 14 * HOP + 2 * SYNC);
}

#[test]
fn a_namenode_aborts_without_a_journal_quorum() {
    let workload = Workload { clients: 2, rate: 5.0, ..Workload::default() };
    let setup = two_racks(6).workload(workload).build();
    let side = [8, 9, 10].map(|node| Selector::Node(NodeId(node))).to_vec();
    let mut cut = faults::on_nodes(3 * SECOND, None, FaultKind::Partition(vec![side]), &[]);
    cut.from = Vec::new();
    let mut sim = engine::run_with_faults(cluster(&setup), &[cut], 26 * SECOND);
    let (_, notes, _) = summarize(&mut sim);
    assert_eq!(notes, ["hdfs-active", "hdfs-no-quorum"]);
}

/// Runs random DataNode crashes, partitions and pauses with timeouts divided by 100. Checks that no invariant
/// is violated and that every file ends up fully replicated. Returns the number of answered operations.
fn run_with_random_faults(seed: u64, broken: &'static str) -> Result<usize, String> {
    let workload = Workload { clients: 4, rate: 40.0, keys: 8, stop: 11 * SECOND, ..Workload::default() };
    let params = [
        ("scale", Value::Int(100)),
        ("hsync", Value::Bool(seed.is_multiple_of(2))),
        ("broken", Value::Choice(broken)),
    ];
    let mut setup = two_racks(4 + (seed % 5) as u32).params(&params).workload(workload).build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 15 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let kinds = chaos::KINDS;
    let storm = RandomFaults { kinds, rate: 1.5, max_at_once: 2, period: SECOND..10 * SECOND };
    let faults = storm.generate_bounded(seed, 0..setup.nodes);
    let mut sim = engine::run_with_faults(cluster(&setup), &faults, 20 * SECOND);
    let (latencies, notes, violations) = summarize(&mut sim);
    if let Some(violation) = violations.first() {
        return Err(format!("seed {seed}: {violation}, after {notes:?}"));
    }
    let values = sim.overview().values;
    let value = |id: &str| values.iter().find(|(other, _)| *other == id).map(|(_, value)| *value);
    if value("lacking") != value("missing") || value("alive") != Some(f64::from(setup.nodes)) {
        return Err(format!("seed {seed}: {values:?} in the end"));
    }
    Ok(latencies.iter().filter(|(_, ok)| *ok).count())
}

#[test]
fn blocks_are_fully_replicated_after_random_faults() {
    let seeds = seeds(10, 24);
    let count = seeds.count;
    let runs: Vec<Result<usize, String>> =
        seeds.range().map(|seed| run_with_random_faults(seed, "none")).collect();
    let failures: Vec<&String> = runs.iter().filter_map(|run| run.as_ref().err()).collect();
    let answered: usize = runs.iter().flatten().sum();
    println!("{count} storms: {answered} answers");
    assert!(
        failures.is_empty(),
        "{} of {count}, first {:?}",
        failures.len(),
        &failures[..failures.len().min(3)]
    );
    assert!(answered > seeds.scale(24 * 200), "{answered}");
    let first = (0..200).find(|seed| {
        run_with_random_faults(*seed, "early").is_err_and(|error| error.contains("pipeline_full"))
    });
    println!("acknowledged too early: found with seed {first:?}");
    assert!(first.is_some());
}
