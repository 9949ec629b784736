//! Unit tests: the cost of a write, pipeline recovery, power failures, NameNode fencing, and random
//! schedules.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::chaos;
use netsplit_sim::declare::Value;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::trace::Kind;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

use super::*;

const TRIP: Nanos = 10 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

/// DataNodes with constant delays in two racks: the odd-numbered ones in one, and the even-numbered in the other.
fn two_racks(nodes: u32) -> SetupBuilder {
    let racks = (0..nodes).map(|index| (format!("n{}", index + 1), 1 + (index % 2) as u16));
    SetupBuilder::new(&HDFS)
        .no_service_time()
        .sync_time(SYNC)
        .constant_latency(TRIP)
        .nodes(nodes)
        .zones(racks)
}

fn calm(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, keys: 2, ..Workload::default() }
}

/// Returns each operation's latency and success, the notable events and the violated invariants.
fn seen(sim: &mut Cluster<Hosted<Member>>) -> (Vec<(Nanos, bool)>, Vec<&'static str>, Vec<&'static str>) {
    let (mut all, mut began, mut took) = (Vec::new(), Vec::new(), Vec::new());
    let (mut notes, mut breaches) = (Vec::new(), Vec::new());
    sim.drain(&mut all);
    for Observation { time, node, what, .. } in all {
        match what {
            ObservationKind::Invoke(operation, _) => began.push((node, operation.number, time)),
            ObservationKind::Complete(number, outcome, _) => {
                let of = began.iter().find(|(client, known, _)| (*client, *known) == (node, number));
                took.push((time - of.expect("begun").2, matches!(outcome, Outcome::Ok(_))));
            }
            ObservationKind::Note(text, true) => notes.push(text.id),
            ObservationKind::Breach(breach) => breaches.push(breach.invariant),
            _ => {}
        }
    }
    (took, notes, breaches)
}

#[test]
fn a_write_takes_four_edits_and_three_ways_down_the_pipeline() {
    // With hsync, the last DataNode syncs the data, and then each DataNode in turn syncs the finalization.
    for (hsync, more) in [(false, 0), (true, 4 * SYNC)] {
        let mut sim = engine::run_with_faults(
            cluster(&two_racks(6).params(&[("hsync", Value::Bool(hsync))]).workload(calm(0.0)).build()),
            &[],
            9 * SECOND,
        );
        // Each edit goes to the NameNode, to its journal and back; the pipeline has three DataNodes.
        let write = 4 * (4 * TRIP + SYNC) + 3 * 6 * TRIP + more;
        let (took, _, breaches) = seen(&mut sim);
        println!("{} writes: {took:?}", took.len());
        assert!(took.len() > 5 && took.iter().all(|took| *took == (write, true)) && breaches.is_empty());
        let first = REQUESTS.len() as u8;
        let beats = ["Heartbeat", "Heartbeat answer", "Block report"];
        let counts =
            |label: u8| label < first || !beats.contains(&Hdfs::KINDS[usize::from(label - first)].label);
        let arrived =
            sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive && counts(record.label));
        // Count the client's request and reply, four edits, pipeline setup, four data packets, the last
        // packet and six block reports. The initial takeover adds three rounds with three JournalNodes.
        let each = 2 + 4 * (2 + 6) + 6 * (1 + 4 + 1) + 6;
        assert_eq!(arrived.count(), took.len() * each + 3 * 6);
    }
    let (took, ..) = seen(&mut engine::run_with_faults(
        cluster(&two_racks(6).workload(calm(1.0)).build()),
        &[],
        9 * SECOND,
    ));
    assert!(took.len() > 5 && took.iter().all(|took| *took == (2 * TRIP, true)), "{took:?}");
    let (took, ..) = seen(&mut engine::run_with_faults(
        cluster(&two_racks(6).workload(calm(0.5)).build()),
        &[],
        30 * SECOND,
    ));
    assert!(took.contains(&(4 * TRIP, true)), "where there is a file, its block is read");
}

#[test]
fn replicas_are_in_two_racks_and_the_first_is_the_writers() {
    let sim = engine::run_with_faults(cluster(&two_racks(6).workload(calm(0.0)).build()), &[], 30 * SECOND);
    let nodes = sim.nodes();
    let namenode = nodes.iter().find_map(|node| node.server()?.namenode()).expect("there");
    assert!(namenode.is_active() && namenode.space.files.len() == 2);
    for id in namenode.space.files.values() {
        let mut on: Vec<u32> =
            namenode.replicas(namenode.space.block(*id).expect("known")).map(|node| node.0).collect();
        on.sort_unstable();
        assert_eq!(on[0], 0, "c1 runs on n1");
        assert!(on.len() == 3 && on[1] % 2 == 1 && on[2] % 2 == 1, "the others share another rack: {on:?}");
    }
}

#[test]
fn a_pipeline_goes_on_without_a_datanode_that_fails() {
    let (mut recovered, mut replaced) = (0, 0);
    for at in 0..40 {
        // The first write begins at 1 s, and takes a third of a second.
        let crash = FaultKind::Crash { host: false };
        let mut setup = two_racks(6).params(&[("scale", Value::Int(100))]).workload(calm(0.0)).build();
        setup.seed = at;
        let at = SECOND + at * 10 * MILLISECOND;
        let faults = [faults::on_nodes(at, None, crash, &[1, 3])];
        let mut sim = engine::run_with_faults(cluster(&setup), &faults, 20 * SECOND);
        let (took, notes, breaches) = seen(&mut sim);
        assert!(
            took.len() > 10 && took.iter().all(|(_, ok)| *ok) && breaches.is_empty(),
            "{at}: {took:?} {breaches:?}"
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
    for Observation { node, what, .. } in all {
        match what {
            ObservationKind::Invoke(operation, _) if operation.function == Function::Write => {
                open.push((node, operation))
            }
            ObservationKind::Complete(number, Outcome::Ok(_), _) => {
                let of =
                    open.iter().find(|(client, operation)| (*client, operation.number) == (node, number));
                done.extend(of.map(|(_, operation)| (operation.key, operation.value)));
            }
            _ => {}
        }
    }
    let versions = sim.data().versions.expect("a NameNode is active");
    let there =
        |(key, value): &(u64, u64)| versions.iter().any(|(known, all)| known == key && all.contains(value));
    (done.iter().filter(|write| !there(write)).count(), done.len())
}

#[test]
fn what_was_only_flushed_is_gone_when_all_lose_power() {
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
    let (took, notes, breaches) = seen(&mut sim);
    assert_eq!(notes, ["hdfs-active", "hdfs-fenced", "hdfs-active"]);
    assert_eq!(
        sim.nodes()[nn1.index()].server().and_then(Member::namenode).map(|it| &it.state),
        Some(&State::Ended)
    );
    assert!(breaches.is_empty());
    let namenode =
        |node: NodeId| sim.nodes()[node.index()].server().and_then(Member::namenode).expect("it is one");
    assert!(!namenode(nn1).is_active() && namenode(nn2).is_active() && namenode(nn2).epoch == 2);
    assert!(took.iter().filter(|(_, ok)| *ok).count() > 100, "{}", took.len());
}

#[test]
fn a_failover_waits_until_the_old_namenode_stands_by() {
    let nn2 = NodeId(7);
    let workload = Workload { clients: 4, rate: 20.0, ..Workload::default() };
    let mut sim = cluster(&two_racks(6).workload(workload).build());
    sim.listen(true);
    sim.schedule_action(4 * SECOND, Action { id: "failover".to_owned(), node: Some(nn2), args: Vec::new() });
    sim.run(10 * SECOND, u64::MAX);
    let (took, notes, _) = seen(&mut sim);
    assert_eq!(notes, ["hdfs-active", "hdfs-steps-down", "hdfs-active"]);
    assert!(took.iter().filter(|(_, ok)| *ok).count() > 150, "{}", took.len());
    // One round trip to the other NameNode, then six to the JournalNodes, two of which sync to disk.
    let trace = sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive && record.node == nn2.0);
    let label = |name: &str| {
        let place = Hdfs::KINDS.iter().position(|kind| kind.label == name).expect("there");
        REQUESTS.len() as u8 + place as u8
    };
    let ready = trace.filter(|record| record.label == label("JournalNode reply") && record.time > 4 * SECOND);
    let second = ready.map(|record| record.time).nth(4).expect("a majority has begun the new journal");
    assert_eq!(second, 4 * SECOND + 14 * TRIP + 2 * SYNC);
}

#[test]
fn a_namenode_without_its_journal_ends() {
    let workload = Workload { clients: 2, rate: 5.0, ..Workload::default() };
    let setup = two_racks(6).workload(workload).build();
    let side = [8, 9, 10].map(|node| Selector::Node(NodeId(node))).to_vec();
    let mut cut = faults::on_nodes(3 * SECOND, None, FaultKind::Partition(vec![side]), &[]);
    cut.from = Vec::new();
    let mut sim = engine::run_with_faults(cluster(&setup), &[cut], 26 * SECOND);
    let (_, notes, _) = seen(&mut sim);
    assert_eq!(notes, ["hdfs-active", "hdfs-no-quorum"]);
}

/// Runs random DataNode crashes, partitions and pauses with timeouts divided by 100. Checks that no invariant
/// is violated and that every file ends up fully replicated. Returns the number of answered operations.
fn storm(seed: u64, broken: &'static str) -> Result<usize, String> {
    let workload = Workload { clients: 4, rate: 40.0, keys: 8, stop: 11 * SECOND, ..Workload::default() };
    let said = [
        ("scale", Value::Int(100)),
        ("hsync", Value::Bool(seed.is_multiple_of(2))),
        ("broken", Value::Choice(broken)),
    ];
    let mut setup = two_racks(4 + (seed % 5) as u32).params(&said).workload(workload).build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 15 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let kinds = chaos::KINDS;
    let storm = RandomFaults { kinds, rate: 1.5, max_at_once: 2, period: SECOND..10 * SECOND };
    let faults = storm.generate_bounded(seed, 0..setup.nodes);
    let mut sim = engine::run_with_faults(cluster(&setup), &faults, 20 * SECOND);
    let (took, notes, breaches) = seen(&mut sim);
    if let Some(breach) = breaches.first() {
        return Err(format!("seed {seed}: {breach}, after {notes:?}"));
    }
    let values = sim.overview().values;
    let value = |id: &str| values.iter().find(|(known, _)| *known == id).map(|(_, value)| *value);
    if value("lacking") != value("missing") || value("alive") != Some(f64::from(setup.nodes)) {
        return Err(format!("seed {seed}: {values:?} in the end"));
    }
    Ok(took.iter().filter(|(_, ok)| *ok).count())
}

#[test]
fn blocks_get_their_replicas_back_after_a_storm() {
    let seeds = seeds(10, 24);
    let count = seeds.count;
    let runs: Vec<Result<usize, String>> = seeds.range().map(|seed| storm(seed, "none")).collect();
    let wrong: Vec<&String> = runs.iter().filter_map(|run| run.as_ref().err()).collect();
    let answered: usize = runs.iter().flatten().sum();
    println!("{count} storms: {answered} answers");
    assert!(wrong.is_empty(), "{} of {count}, first {:?}", wrong.len(), &wrong[..wrong.len().min(3)]);
    assert!(answered > seeds.scale(24 * 200), "{answered}");
    let first = (0..200).find(|seed| storm(*seed, "early").is_err_and(|why| why.contains("pipeline_full")));
    println!("acknowledged too early: found with seed {first:?}");
    assert!(first.is_some());
}
