//! Costs of transactions, leases and locks, and random schedules.

use std::collections::BTreeMap;

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Action, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Cluster, Simulation, chaos};
use netsplit_system_spanner::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

const MS: Nanos = MILLISECOND;

/// A cluster with a latency of 10 ms and this clock uncertainty. The client sends only what the test schedules.
fn idle_setup(uncertainty: Nanos, nodes: u32) -> Setup {
    let idle = Workload { clients: 1, stop: 0, arrivals: Arrivals::Closed, ..Workload::default() };
    SetupBuilder::new(&SPANNER)
        .no_service_time()
        .constant_latency(10 * MS)
        .nodes(nodes)
        .param("drift", Value::Int(0))
        .duration("master", uncertainty)
        .workload(idle)
        .build()
}

/// A transaction with the steps (key, element), where element 0 means a read.
fn transaction(client: u32, steps: &[(u64, u64)]) -> Action {
    let mut args = vec![Function::Transact as u64, 0, 0, 0, 0];
    args.extend(steps.iter().flat_map(|(key, element)| [*key, *element]));
    Action { id: "operation".to_owned(), node: Some(NodeId(client)), args }
}

/// The cost of one transaction at 2 s: its latency (ns) and its message counts by kind.
fn cost(setup: &Setup, steps: &[(u64, u64)]) -> (Nanos, BTreeMap<&'static str, usize>) {
    let mut sim = cluster(setup);
    sim.schedule_action(2 * SECOND, transaction(setup.nodes, steps));
    sim.run(2 * SECOND - 1, u64::MAX);
    let before = sim.core().trace.iter().count();
    sim.run(2 * SECOND + 900 * MS, u64::MAX);
    let observations = engine::observations(&mut sim);
    let completion = observations
        .iter()
        .find(|event| matches!(event.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. }));
    let latency = completion.expect("answered").time - 2 * SECOND;
    let mut messages = BTreeMap::new();
    for record in sim.core().trace.iter().skip(before).filter(|record| record.kind == Kind::Arrive) {
        if record.peer == record.node {
            // Skip messages between a client and its own library.
            continue;
        }
        *messages.entry(SPANNER.messages[record.label as usize].label).or_insert(0) += 1;
    }
    (latency, messages)
}

/// The counts of the protocol's own messages, sorted by name.
fn format_counts(messages: &BTreeMap<&'static str, usize>) -> String {
    let counts = messages.iter().filter(|(name, _)| **name != "Heartbeat");
    counts.map(|(name, count)| format!("{count} {name}")).collect::<Vec<_>>().join(", ")
}

/// The one-way latency.
const HOP: Nanos = 10 * MS;
/// One Paxos round: a round trip plus a disk write.
const ROUND: Nanos = 2 * HOP + MS;

#[test]
fn a_commit_takes_one_paxos_round_in_one_group_and_two_across_groups() {
    let (latency, messages) = cost(&idle_setup(MS, 3), &[(0, 5)]);
    assert_eq!(
        (latency, format_counts(&messages).as_str()),
        (2 * HOP + ROUND, "2 Accept, 2 Accepted, 1 Commit, 1 Committed")
    );
    // The prepare, the commit and later the outcome each take one Paxos round.
    let (latency, messages) = cost(&idle_setup(MS, 3), &[(0, 5), (1, 6)]);
    let expected = "6 Accept, 6 Accepted, 2 Commit, 2 Committed, 1 Prepared";
    assert_eq!((latency, format_counts(&messages).as_str()), (3 * HOP + 2 * ROUND, expected));
    // A read before the commit adds to the latency.
    let (latency, messages) = cost(&idle_setup(MS, 3), &[(0, 0), (1, 6)]);
    assert_eq!((latency, messages["Locking read"]), (5 * HOP + 2 * ROUND, 1));
    // More replicas mean more messages, but the same latency.
    let (latency, messages) = cost(&idle_setup(MS, 5), &[(0, 5)]);
    assert_eq!((latency, messages["Accepted"]), (2 * HOP + ROUND, 4));
}

#[test]
fn commit_wait_is_twice_the_uncertainty_and_overlaps_with_paxos() {
    for uncertainty in [0, 5 * MS, 10 * MS + 500_000, 10 * MS + 500_001, 20 * MS, 50 * MS] {
        let wait = |rounds: Nanos| rounds.max(2 * uncertainty);
        let (one, _) = cost(&idle_setup(uncertainty, 3), &[(0, 5)]);
        let (two, _) = cost(&idle_setup(uncertainty, 3), &[(0, 5), (1, 6)]);
        println!("uncertainty {uncertainty} ns: {one} ns in one group, {two} ns in two");
        assert_eq!((one, two), (2 * HOP + wait(ROUND), 2 * HOP + wait(2 * ROUND + HOP)));
    }
}

#[test]
fn a_snapshot_read_takes_no_locks_and_writes_no_log_record() {
    let (latency, messages) = cost(&idle_setup(MS, 3), &[(0, 0)]);
    assert_eq!((latency, format_counts(&messages).as_str()), (2 * HOP, "1 Snapshot read, 1 Values"));
    // n1 has replicas of both groups, and asks the other group's leader for its safe time.
    let (latency, messages) = cost(&idle_setup(MS, 3), &[(0, 0), (1, 0)]);
    let expected = "1 Ask for safe time, 1 Safe time, 2 Snapshot read, 2 Values";
    assert_eq!((latency, format_counts(&messages).as_str()), (4 * HOP, expected));
}

#[test]
fn safe_time_of_an_idle_group_lags_up_to_eight_seconds_without_requests() {
    let mut setup = idle_setup(MS, 3);
    setup.settings.set("on_demand", Value::Bool(false)).expect("declared");
    setup.settings.set("patience", Value::Duration(20 * SECOND)).expect("declared");
    setup.workload.timeout = 20 * SECOND;
    let mut sim = cluster(&setup);
    sim.schedule_action(9 * SECOND, transaction(3, &[(0, 0), (1, 0)]));
    sim.run(30 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    let completion = observations
        .iter()
        .find(|event| matches!(event.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. }));
    let latency = completion.expect("answered").time - 9 * SECOND;
    println!("it waited for {latency} ns");
    assert!((6 * SECOND..8 * SECOND).contains(&latency), "{latency}");
}

/// A group's leader.
fn leader(sim: &Cluster<Hosted<Member>>, group: usize) -> Option<usize> {
    let leads = |node: &Hosted<Member>| {
        node.server()
            .and_then(Member::spanserver)
            .is_some_and(|server| server.replicas[group].leader_state.is_some())
    };
    sim.nodes().iter().position(leads)
}

#[test]
fn a_leader_that_is_cut_off_is_replaced_once_its_lease_has_ended() {
    let mut setup = idle_setup(MS, 3);
    setup.workload.timeout = 60 * SECOND;
    let mut sim = cluster(&setup);
    // The last write before the partition extends the lease to 10 s after that write.
    sim.schedule_action(5 * SECOND, transaction(3, &[(0, 5)]));
    sim.schedule_fault(faults::on_nodes(5 * SECOND + 100 * MS, 30 * SECOND, FaultKind::Cut, &[0]));
    sim.schedule_action(6 * SECOND, transaction(3, &[(0, 6)]));
    let mut gap = None;
    let mut at = 5 * SECOND;
    while at < 20 * SECOND {
        at += 10 * MS;
        sim.run(at, u64::MAX);
        match leader(&sim, 0) {
            None => gap = gap.or(Some(at)),
            Some(1) => break,
            Some(_) => {}
        }
    }
    let gap = gap.expect("two leaders at once");
    println!("n1 led until {gap} ns, n2 from {at} ns on");
    assert!(
        (15 * SECOND..15 * SECOND + 100 * MS).contains(&gap) && at < 15 * SECOND + 300 * MS,
        "{gap} {at}"
    );
    sim.run(at + 2 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    let completion = observations
        .iter()
        .filter(|event| matches!(event.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. }));
    assert_eq!(completion.count(), 2, "the client is cut off from n1 alone, and is answered by n2");
}

/// The times of the replies, and the ids of the event notes.
fn replies_and_notes(sim: &mut Cluster<Hosted<Member>>) -> (Vec<Nanos>, Vec<&'static str>) {
    let (mut observations, mut answers, mut notes) = (Vec::new(), Vec::new(), Vec::new());
    sim.drain(&mut observations);
    for Observation { time, kind, .. } in observations {
        match kind {
            ObservationKind::Complete { outcome: Outcome::Ok(_), .. } => answers.push(time),
            ObservationKind::Note { text, .. } => notes.push(text.id),
            _ => {}
        }
    }
    (answers, notes)
}

#[test]
fn an_older_transaction_waits_for_one_that_is_about_to_end() {
    let mut setup = idle_setup(MS, 3);
    setup.workload.clients = 2;
    let mut sim = cluster(&setup);
    sim.record_details(true);
    // c1 reads k2 first, and meanwhile c2 has told both groups to commit.
    sim.schedule_action(2 * SECOND, transaction(3, &[(2, 0), (1, 7)]));
    sim.schedule_action(2 * SECOND + 5 * MS, transaction(4, &[(0, 8), (1, 9)]));
    sim.run(3 * SECOND, u64::MAX);
    let (reply_times, notes) = replies_and_notes(&mut sim);
    assert!(reply_times.len() == 2 && !notes.contains(&"spanner-again"), "{reply_times:?} {notes:?}");
}

#[test]
fn a_client_that_times_out_releases_its_locks() {
    let mut setup = idle_setup(MS, 3);
    setup.workload.timeout = SECOND;
    let mut sim = cluster(&setup);
    sim.record_details(true);
    // n2 coordinates, and never hears from n1.
    sim.schedule_fault(faults::on_nodes(2 * SECOND, 30 * SECOND, FaultKind::Cut, &[0]));
    sim.schedule_action(3 * SECOND, transaction(3, &[(1, 5), (0, 5)]));
    sim.schedule_action(5 * SECOND, transaction(3, &[(1, 6)]));
    sim.run(6 * SECOND, u64::MAX);
    let (answers, notes) = replies_and_notes(&mut sim);
    assert_eq!(answers, [5 * SECOND + 2 * HOP + ROUND], "{notes:?}");
}

/// Under any faults except clock faults, no invariant is violated. Afterward no transaction is in doubt, and
/// clients get replies.
#[test]
fn transactions_survive_random_faults() {
    let seeds = seeds(18, 60);
    let runs = seeds.count;
    let (mut answered, mut late_answers, mut leader_terms) = (0, 0, 0);
    for seed in seeds {
        let mut setup = idle_setup(MS, 3 + (seed % 3) as u32);
        setup.seed = seed;
        setup.settings = Settings::defaults(Config::TABLE);
        setup.settings.set("lease", Value::Duration(2 * SECOND)).expect("declared");
        let latency = Distribution::Uniform { min: MS, max: 20 * MS };
        setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
        setup.workload =
            Workload { clients: 4, rate: 15.0, keys: 9, stop: 18 * SECOND, ..Workload::default() };
        let mut sim = engine::monitored(cluster(&setup));
        let kinds: Vec<&str> =
            chaos::KINDS.iter().copied().filter(|kind| !kind.starts_with("clock")).collect();
        let storm = RandomFaults { kinds: &kinds, rate: 1.5, max_at_once: 2, period: SECOND..12 * SECOND };
        for fault in storm.generate_bounded(seed, 0..setup.nodes) {
            sim.schedule_fault(fault);
        }
        sim.run(28 * SECOND, u64::MAX);
        let observations = engine::observations(&mut sim);
        for Observation { time, kind: what, .. } in observations {
            match what {
                ObservationKind::Violation(violation) => panic!("seed {seed}, at {time} ns: {violation:?}"),
                ObservationKind::Complete { outcome: Outcome::Ok(_), .. } => {
                    answered += 1;
                    late_answers += u64::from(time > 16 * SECOND);
                }
                ObservationKind::Note { text, .. } => leader_terms += u64::from(text.id == "spanner-leads"),
                _ => {}
            }
        }
        for group in 0..3 {
            let leader =
                leader(&sim, group).unwrap_or_else(|| panic!("seed {seed}: nobody leads group {group}"));
            let Some(server) = sim.nodes()[leader].server().and_then(Member::spanserver) else { continue };
            let replica = &server.replicas[group];
            let open = replica.leader_state.as_ref().map_or(0, |state| state.active.len());
            assert_eq!(
                (open, replica.store.prepared.len()),
                (0, 0),
                "seed {seed}, group {group}: still in doubt"
            );
        }
    }
    println!("{answered} answers in {runs} storms, {late_answers} of them afterwards; {leader_terms} reigns");
    assert!(
        answered > seeds.scale(60 * 120)
            && late_answers > seeds.scale(60 * 20)
            && leader_terms > seeds.scale(60 * 4),
        "{answered} {late_answers} {leader_terms}"
    );
}
