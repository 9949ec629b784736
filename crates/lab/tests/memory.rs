//! How much memory long runs take. A program of its own: its allocator counts, which slows every test in it.

use netsplit_lab::batch::sweep;
use netsplit_lab::check::promises;
use netsplit_lab::present::report;
use netsplit_lab::scenario::{Duration, Mode};
use netsplit_lab::{Experiment, default_scenario};

const SECOND: u64 = 1_000_000_000;

/// The most bytes that were taken at once on the way to the end of a run.
fn most_bytes(run: impl FnOnce()) -> u64 {
    allocation_counter::measure(run).bytes_max
}

#[test]
fn a_sweep_forgets_what_it_has_counted() {
    let mut scenario = default_scenario("load_balancing", "round_robin");
    scenario.workload.mode = Mode::Open;
    (scenario.duration, scenario.workload.rate) = (Duration::from_secs(100), 1000.0);
    let bytes = most_bytes(|| drop(sweep::run_seed(&scenario, 1)));
    assert!(bytes < 4 << 20, "{bytes} bytes for 100,000 requests");
}

#[test]
fn who_only_goes_forward_keeps_no_old_worlds() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(100);
    (scenario.workload.mode, scenario.workload.read_share) = (Mode::Open, 0.0);
    let mut x = Experiment::open(&scenario).expect("valid");
    x.disable_snapshots();
    let bytes = most_bytes(|| x.seek(100 * SECOND));
    assert!(bytes < 10 << 20, "{bytes} bytes for 10,000 replicated writes");
    // Going back works all the same.
    let report = x.report();
    x.seek(3 * SECOND);
    x.seek(100 * SECOND);
    assert_eq!(x.report(), report);
}

#[test]
fn a_long_run_is_judged_in_little_memory() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(5);
    (scenario.workload.mode, scenario.workload.read_share) = (Mode::Open, 0.0);
    scenario.workload.rate = 2000.0;
    let mut x = Experiment::open(&scenario).expect("valid");
    x.disable_snapshots();
    x.seek(5 * SECOND);
    let mut verdicts = Vec::new();
    let bytes = most_bytes(|| verdicts = report::all_verdicts(&x, promises::DEFAULT_STEP_BUDGET));
    println!("{bytes} bytes");
    assert!(bytes < 10 << 20, "{bytes} bytes for 10,000 replicated writes");
    // Whoever can be explained in real time can be explained without it.
    let kept = |id: &str| verdicts.iter().any(|verdict| verdict.promise == id && verdict.verdict == "kept");
    assert!(kept("linearizable") && kept("sequential") && kept("read_your_writes"));
}
