//! The numbers of messages and delays, counted in the engine's trace.

use std::collections::BTreeMap;

use netsplit_parts::workload::Workload;
use netsplit_sim::Simulation;
use netsplit_sim::declare::Value;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_system_pbft::PBFT;
use netsplit_testkit::engine::{Summary, metric};
use netsplit_testkit::{SetupBuilder, faults};

const DELAY: Nanos = 10 * MILLISECOND;

/// Runs a single request, in a cluster in which only the network takes time.
fn one_request(replicas: u32, checkpoint_interval: i64, crashed: &[u32]) -> Box<dyn Simulation> {
    let setup = SetupBuilder::new(&PBFT)
        .nodes(replicas)
        .constant_latency(DELAY)
        .datagrams()
        .no_service_time()
        .sync_time(0)
        .param("checkpoint_interval", Value::Int(checkpoint_interval))
        .workload(Workload { clients: 1, stop: 0, timeout: 5 * SECOND, ..Workload::default() });
    let mut sim = (PBFT.build)(&setup.build());
    sim.record_details(true);
    for node in crashed {
        sim.schedule_fault(faults::on_nodes(MILLISECOND, None, FaultKind::Crash { host: true }, &[*node]));
    }
    sim.schedule_action(DELAY, Action { id: "operation".to_owned(), node: None, args: Vec::new() });
    sim.run(10 * SECOND, u64::MAX);
    sim
}

fn messages(sim: &dyn Simulation) -> BTreeMap<&'static str, u32> {
    let mut counts = BTreeMap::new();
    for record in sim.core().trace.iter().filter(|record| matches!(record.kind, Kind::Arrive | Kind::Lost)) {
        *counts.entry(PBFT.messages[usize::from(record.label)].label).or_default() += 1;
    }
    counts
}

fn latency(sim: &mut dyn Simulation) -> Nanos {
    Summary::drain(sim).completed[0].2
}

#[test]
fn a_request_takes_29_or_92_messages_and_five_delays() {
    for (n, total) in [(4, 29), (7, 92)] {
        let mut sim = one_request(n, 128, &[]);
        let counts = messages(&*sim);
        let phases = ["Client request", "Pre-prepare", "Prepare", "Commit", "Reply"].map(|kind| counts[kind]);
        assert_eq!(phases, [1, n - 1, (n - 1) * (n - 1), n * (n - 1), n]);
        assert_eq!(counts.values().sum::<u32>(), total);
        assert_eq!(latency(&mut *sim), 5 * DELAY);
    }
}

#[test]
fn a_checkpoint_takes_one_message_per_pair_and_direction() {
    for n in [4, 7] {
        let sim = one_request(n, 1, &[]);
        assert_eq!(messages(&*sim)["Checkpoint"], n * (n - 1));
        assert_eq!(metric(&*sim, "stable_checkpoint") as u64, 1);
    }
}

#[test]
fn replacing_a_crashed_primary_takes_one_multicast_per_backup_and_one_new_view() {
    for n in [4, 7] {
        let counts = messages(&*one_request(n, 128, &[0]));
        assert_eq!((counts["View-change"], counts["New-view"]), ((n - 1) * (n - 1), n - 1), "{counts:?}");
    }
}

#[test]
fn the_timeout_doubles_after_a_view_that_fails() {
    let [one, two, three] =
        [1, 2, 3].map(|crashed| latency(&mut *one_request(10, 128, &[0, 1, 2][..crashed])));
    // Each timer starts when the view-change messages have arrived.
    assert_eq!((two - one, three - two), (DELAY + 500 * MILLISECOND, DELAY + SECOND));
}
