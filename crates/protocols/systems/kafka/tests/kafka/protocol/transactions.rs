//! Exactly-once processing under consumer and broker failures, with and without transactions.

use netsplit_sim::network::DirectedLink;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{engine, faults, seeds};

use super::*;

/// Consumers that write results, and one reader of those results.
fn pipeline(params: &[(&'static str, Value)]) -> Setup {
    let defaults = [
        ("consumers", Value::Int(3)),
        ("sharing", Value::Choice("eager")),
        ("member_session", Value::Duration(2 * SECOND)),
        ("member_heartbeat", Value::Duration(2 * SECOND / 15)),
        ("processing", Value::Duration(4 * MILLISECOND)),
        ("write_back", Value::Duration(100 * MILLISECOND)),
        ("transaction", Value::Duration(5 * SECOND)),
        ("readers", Value::Int(1)),
        ("isolation", Value::Choice("read_committed")),
    ];
    let params: Vec<_> = defaults.into_iter().chain(params.iter().cloned()).collect();
    baseline().nodes(3).params(&params).workload(Workload { keys: 100, ..steady(60.0) }).build()
}

/// The consumers' node ids, which follow three brokers and three controllers.
const CONSUMERS: [u32; 3] = [6, 7, 8];

/// The violated invariants of a run with random faults, and how many results were read.
struct FaultyRun {
    violations: Vec<&'static str>,
    /// Results read in the first 40 s.
    early_results: f64,
    /// Results read in the next 20 s.
    late_results: f64,
    duplicates: f64,
}

fn run_random_faults(seed: u64, commits: &'static str) -> FaultyRun {
    let mut setup = pipeline(&[("commits", Value::Choice(commits))]);
    setup.seed = seed;
    let chaos = |kinds: &[&str], nodes: &[u32], rate: f64| {
        let chaos = RandomFaults { kinds, rate, max_at_once: 2, period: 4 * SECOND..30 * SECOND };
        chaos.generate(seed, nodes.iter().copied())
    };
    let mut faults = chaos(&["crash", "pause", "cut"], &CONSUMERS, 0.4);
    faults.extend(chaos(&["pause", "cut", "latency"], &[0, 1, 2, 6, 7, 8], 0.4));
    let mut sim = engine::run_with_faults(cluster(&setup), &faults, 40 * SECOND);
    let early_results = engine::metric(&sim, "results");
    sim.run(60 * SECOND, u64::MAX);
    let violations = summarize(&mut sim).violations;
    FaultyRun {
        violations,
        early_results,
        late_results: engine::metric(&sim, "results") - early_results,
        duplicates: engine::metric(&sim, "results_again"),
    }
}

#[test]
fn results_are_duplicated_only_without_transactions() {
    let (mut results, mut runs_with_duplicates) = (0.0, 0);
    for seed in seeds(8, 30) {
        let FaultyRun { violations, early_results, late_results, duplicates } =
            run_random_faults(seed, "transaction");
        let has_unexpected_violation = violations.iter().any(|violation| *violation != "all_at_once");
        assert!(!has_unexpected_violation && duplicates == 0.0, "{seed}: {violations:?}, {duplicates} twice");
        assert!(late_results > 500.0, "{seed}: {early_results} results, {late_results} after the storm");
        results += early_results + late_results;
    }
    for seed in 0..10 {
        let FaultyRun { violations, late_results, duplicates, .. } = run_random_faults(seed, "after");
        assert!(late_results > 500.0, "{seed}: {late_results} after the storm");
        runs_with_duplicates += u32::from(violations.contains(&"exactly_once") && duplicates > 0.0);
    }
    println!(
        "{results} results once; without transactions {runs_with_duplicates} of 10 runs have some twice"
    );
    assert!(runs_with_duplicates > 2);
}

#[test]
fn a_crashed_writer_blocks_readers_until_its_transaction_is_aborted() {
    let params = [
        ("commits", Value::Choice("transaction")),
        ("sharing", Value::Choice("assigned")),
        ("consumers", Value::Int(1)),
        ("transaction", Value::Duration(60 * SECOND)),
        ("processing", Value::Duration(10 * MILLISECOND)),
    ];
    let mut delays = Vec::new();
    for seed in 0..8 {
        let mut setup = pipeline(&params);
        setup.seed = seed;
        let crash = faults::on_nodes(
            8 * SECOND + seed * 31 * MILLISECOND,
            None,
            FaultKind::Crash { host: true },
            &CONSUMERS[..1],
        );
        let mut sim = engine::run_with_faults(cluster(&setup), &[crash], 9 * SECOND);
        let (open, read) = (engine::metric(&sim, "undecided"), engine::metric(&sim, "results"));
        let mut until = 9;
        while engine::metric(&sim, "undecided") > 0.0 && until < 200 {
            until += 1;
            sim.run(until * SECOND, u64::MAX);
        }
        assert!(
            (engine::metric(&sim, "results") - read).abs() < 0.5,
            "{seed}: nothing of an aborted transaction is read"
        );
        if open > 0.0 {
            delays.push(until - 8);
        }
    }
    println!("held up for {delays:?} s");
    assert!(delays.len() > 2 && delays.iter().all(|span| (60..=71).contains(span)), "{delays:?}");
}

#[test]
fn read_committed_hides_open_transactions_but_is_not_atomic_across_partitions() {
    let params = [
        ("commits", Value::Choice("transaction")),
        ("sharing", Value::Choice("assigned")),
        ("consumers", Value::Int(1)),
    ];
    for (isolation, expected_violations) in
        [("read_committed", &["all_at_once"][..]), ("read_uncommitted", &["read_committed", "all_at_once"])]
    {
        let params: Vec<_> =
            params.iter().cloned().chain([("isolation", Value::Choice(isolation))]).collect();
        let mut setup = pipeline(&params);
        // The coordinator is far from one of the leaders, so that leader's marker arrives late.
        let far = Profile::new(Distribution::Constant(20 * ONE_WAY), Transport::Stream);
        setup.network.profiles.push(far);
        for link in [DirectedLink::new(1, 2), DirectedLink::new(2, 1)] {
            setup.network.by_link.insert(link, 1);
        }
        let mut sim = engine::run_with_faults(cluster(&setup), &[], 20 * SECOND);
        let violations = summarize(&mut sim).violations;
        println!("{isolation}: {violations:?}, {} results", engine::metric(&sim, "results"));
        assert!(
            engine::metric(&sim, "results") > 100.0
                && violations.iter().all(|violation| expected_violations.contains(violation))
        );
        assert!(violations.contains(&expected_violations[0]), "{isolation}: {violations:?}");
    }
}
