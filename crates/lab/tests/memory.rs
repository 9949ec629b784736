//! Limits the memory that long runs use. This is a separate test program because its counting allocator is
//! slow.

use netsplit_lab::batch::sweep;
use netsplit_lab::check::promises;
use netsplit_lab::present::report;
use netsplit_lab::scenario::{Duration, Mode};
use netsplit_lab::{Experiment, Grade, default_scenario};

const SECOND: u64 = 1_000_000_000;

/// Returns the peak number of bytes allocated during `run`.
fn peak_bytes(run: impl FnOnce()) -> u64 {
    allocation_counter::measure(run).bytes_max
}

#[test]
fn a_sweep_does_not_retain_completed_operations() {
    let mut scenario = default_scenario("load_balancing", "round_robin");
    scenario.workload.mode = Mode::Open;
    // The first run in a process fills shared tables, which must not count just because this test came first.
    drop(sweep::run_seed(&scenario, 1));
    (scenario.duration, scenario.workload.rate) = (Duration::from_secs(100), 1000.0);
    // With 6 backends, requests stall, and the verdict needs a second run with samples of the load.
    for (backends, limit) in [(50, 4 << 20), (6, 14 << 20)] {
        scenario.system.nodes = Some(backends);
        let bytes = peak_bytes(|| drop(sweep::run_seed(&scenario, 1)));
        assert!(bytes < limit, "{bytes} bytes for 100,000 requests to {backends} backends");
    }
}

#[test]
fn a_run_without_snapshots_uses_little_memory() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(100);
    (scenario.workload.mode, scenario.workload.read_share) = (Mode::Open, 0.0);
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.disable_snapshots();
    let bytes = peak_bytes(|| experiment.seek(100 * SECOND));
    assert!(bytes < 10 << 20, "{bytes} bytes for 10,000 replicated writes");
    // Seeking back still works, by replaying from the start.
    let report = experiment.report();
    experiment.seek(3 * SECOND);
    experiment.seek(100 * SECOND);
    assert_eq!(experiment.report(), report);
}

#[test]
fn checking_a_long_run_uses_little_memory() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(5);
    // The session guarantees need a few reads.
    (scenario.workload.mode, scenario.workload.read_share) = (Mode::Open, 0.001);
    scenario.workload.rate = 2000.0;
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.disable_snapshots();
    experiment.seek(5 * SECOND);
    let mut verdicts = Vec::new();
    let bytes = peak_bytes(|| verdicts = report::all_verdicts(&experiment, promises::DEFAULT_STEP_BUDGET));
    println!("{bytes} bytes");
    assert!(bytes < 10 << 20, "{bytes} bytes for 10,000 replicated writes");
    // Linearizability implies the weaker models, so they need no search.
    let kept =
        |id: &str| verdicts.iter().any(|verdict| verdict.promise == id && verdict.verdict == Grade::Kept);
    assert!(kept("linearizable") && kept("sequential") && kept("read_your_writes"));
}
