//! Costs of reads and writes, and random schedules.

use netsplit_parts::client::REQUESTS;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_system_chain::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, seeds};

/// The one-way network delay.
const LATENCY: Nanos = 7 * MILLISECOND;
/// How long a sync takes.
const SYNC: Nanos = 2 * MILLISECOND;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&CHAIN).no_service_time().sync_time(SYNC).constant_latency(LATENCY)
}

/// A single client that waits one second between operations.
fn single_client(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, ..Workload::default() }
}

/// Returns each operation's latency and message count, excluding heartbeats and their replies.
fn costs(setup: &Setup) -> Vec<(Nanos, usize)> {
    let mut sim = cluster(setup);
    sim.record_details(true);
    sim.run(10 * SECOND + SECOND / 2, u64::MAX);
    let (mut observations, mut began, mut spans) = (Vec::new(), 0, Vec::new());
    sim.drain(&mut observations);
    for Observation { time, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { .. } => began = time,
            ObservationKind::Complete { outcome, .. } => {
                assert!(matches!(outcome, Outcome::Ok(_)), "{outcome:?}");
                spans.push((began, time - began));
            }
            _ => {}
        }
    }
    assert!(spans.len() >= 9, "{spans:?}");
    let heartbeat_kinds = [REQUESTS.len() as u8, REQUESTS.len() as u8 + 1];
    let messages = |from: Nanos| {
        let belongs_to_operation = |record: &&netsplit_sim::trace::Record| {
            record.kind == Kind::Arrive
                && !heartbeat_kinds.contains(&record.label)
                && (from..from + SECOND).contains(&record.sent)
        };
        sim.core().trace.iter().filter(belongs_to_operation).count()
    };
    spans.into_iter().map(|(began, latency)| (latency, messages(began))).collect()
}

#[test]
fn write_latency_grows_with_the_chain_length() {
    for nodes in 1..=7 {
        // Client to head, down the chain, and tail to client. Every server syncs before it forwards the
        // write.
        let expected_latency = Nanos::from(nodes + 1) * LATENCY + Nanos::from(nodes) * SYNC;
        // The acknowledgments add one message per link, from the tail back to the head.
        let messages = 2 * nodes as usize;
        for cost in
            costs(&baseline().nodes(nodes).choice("reads", "tail").workload(single_client(0.0)).build())
        {
            assert_eq!(cost, (expected_latency, messages), "{nodes} servers");
        }
    }
}

#[test]
fn a_read_is_forwarded_to_the_tail_or_answered_locally() {
    for cost in costs(&baseline().nodes(4).choice("reads", "tail").workload(single_client(1.0)).build()) {
        assert_eq!(cost, (3 * LATENCY, 3));
    }
    for cost in costs(&baseline().nodes(4).choice("reads", "any").workload(single_client(1.0)).build()) {
        assert_eq!(cost, (2 * LATENCY, 2));
    }
}

/// Injects crashes, partitions and pauses for ten seconds, on the master too, and checks the invariants and
/// recovery. Returns the number of removed servers and the number of successful operations afterward.
fn run_with_faults(seed: u64) -> Result<(usize, usize), String> {
    let workload = Workload { rate: 60.0, retries: 2, keys: 3, ..Workload::default() };
    let mut setup = baseline()
        .nodes(2 + (seed % 4) as u32)
        .choice("reads", if seed & 1 == 0 { "tail" } else { "any" })
        .workload(workload)
        .build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 20 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let mut sim = engine::monitored(cluster(&setup));
    let kinds = &["crash", "pause", "unsynced_lost", "partition", "one_way", "cut", "latency"];
    let chaos = RandomFaults { kinds, rate: 2.0, max_at_once: 3, period: SECOND..10 * SECOND };
    for fault in chaos.generate(seed, 0..=setup.nodes) {
        sim.schedule_fault(fault);
    }
    sim.run(18 * SECOND, u64::MAX);
    let (mut observations, mut notes, mut answered) = (Vec::new(), Vec::new(), 0);
    sim.drain(&mut observations);
    for Observation { time, node, kind, .. } in observations {
        match kind {
            ObservationKind::Violation(violation) => {
                return Err(format!("seed {seed}: {notes:#?}, at {time} ns {violation:?}"));
            }
            ObservationKind::Complete { outcome: Outcome::Ok(_), .. } => {
                answered += usize::from(time > 15 * SECOND)
            }
            ObservationKind::Note { text, is_notable: true } => {
                notes.push((time / MILLISECOND, node.0, text.id))
            }
            _ => {}
        }
    }
    if answered < 100 {
        return Err(format!("seed {seed}: {answered} answers after {notes:#?}"));
    }
    Ok((notes.iter().filter(|note| ["chain-silent", "chain-restarted"].contains(&note.2)).count(), answered))
}

#[test]
fn the_chain_survives_schedules_of_crashes_and_cuts() {
    let runs: Vec<Result<(usize, usize), String>> = seeds(80, 300).range().map(run_with_faults).collect();
    let failures: Vec<&String> = runs.iter().filter_map(|run| run.as_ref().err()).collect();
    assert!(failures.is_empty(), "{} of {}, first {}", failures.len(), runs.len(), failures[0]);
    let (removed, answered) = runs.iter().flatten().fold((0, 0), |sum, run| (sum.0 + run.0, sum.1 + run.1));
    println!("{} schedules: {removed} servers taken out, {answered} answers afterwards", runs.len());
    assert!(removed > runs.len(), "{removed}");
}
