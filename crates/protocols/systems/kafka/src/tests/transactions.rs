//! Exactly-once processing under consumer and broker failures, with and without transactions.

use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{engine, faults, seeds};

use super::*;

/// Consumers that write results, and one reader of those results.
fn pipeline(params: &[(&'static str, Value)]) -> Setup {
    let all = [
        ("consumers", Value::Int(3)),
        ("sharing", Value::Choice("eager")),
        ("member_session", Value::Duration(2 * SECOND)),
        ("processing", Value::Duration(4 * MILLISECOND)),
        ("write_back", Value::Duration(100 * MILLISECOND)),
        ("transaction", Value::Duration(5 * SECOND)),
        ("readers", Value::Int(1)),
        ("isolation", Value::Choice("read_committed")),
    ];
    let params: Vec<_> = all.into_iter().chain(params.iter().cloned()).collect();
    baseline().nodes(3).params(&params).workload(Workload { keys: 100, ..steady(60.0) }).build()
}

/// The consumers' node ids, which follow three brokers and three controllers.
const CONSUMERS: [u32; 3] = [6, 7, 8];

/// Runs random faults. Returns the violated invariants, and the results read in the first 40 s, in the next
/// 20 s, and twice.
fn storm(seed: u64, commits: &'static str) -> (Vec<&'static str>, f64, f64, f64) {
    let mut setup = pipeline(&[("commits", Value::Choice(commits))]);
    setup.seed = seed;
    let chaos = |kinds: &[&str], nodes: &[u32], rate: f64| {
        let chaos = RandomFaults { kinds, rate, max_at_once: 2, period: 4 * SECOND..30 * SECOND };
        chaos.generate(seed, nodes.iter().copied())
    };
    let mut faults = chaos(&["crash", "pause", "cut"], &CONSUMERS, 0.4);
    faults.extend(chaos(&["pause", "cut", "latency"], &[0, 1, 2, 6, 7, 8], 0.4));
    let mut sim = engine::run_with_faults(cluster(&setup), &faults, 40 * SECOND);
    let before = engine::metric(&sim, "results");
    sim.run(60 * SECOND, u64::MAX);
    let (.., breaches) = seen(&mut sim);
    (breaches, before, engine::metric(&sim, "results") - before, engine::metric(&sim, "results_again"))
}

#[test]
fn with_transactions_each_record_has_one_result_and_otherwise_some_have_two() {
    let (mut results, mut twice) = (0.0, 0);
    for seed in seeds(8, 30) {
        let (breaches, before, after, again) = storm(seed, "transaction");
        let wrong = breaches.iter().any(|breach| *breach != "all_at_once");
        assert!(!wrong && again == 0.0, "{seed}: {breaches:?}, {again} twice");
        assert!(after > 500.0, "{seed}: {before} results, {after} after the storm");
        results += before + after;
    }
    for seed in 0..10 {
        let (breaches, _, after, again) = storm(seed, "after");
        assert!(after > 500.0, "{seed}: {after} after the storm");
        twice += u32::from(breaches.contains(&"exactly_once") && again > 0.0);
    }
    println!("{results} results once; without transactions {twice} of 10 runs have some twice");
    assert!(twice > 2);
}

#[test]
fn a_writer_that_dies_in_a_transaction_holds_readers_up_until_it_is_aborted() {
    let params = [
        ("commits", Value::Choice("transaction")),
        ("sharing", Value::Choice("assigned")),
        ("consumers", Value::Int(1)),
        ("transaction", Value::Duration(60 * SECOND)),
        ("processing", Value::Duration(10 * MILLISECOND)),
    ];
    let mut held = Vec::new();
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
            held.push(until - 8);
        }
    }
    println!("held up for {held:?} s");
    assert!(held.len() > 2 && held.iter().all(|span| (60..=71).contains(span)), "{held:?}");
}

#[test]
fn a_reader_gets_committed_results_only_and_may_get_a_part_of_them_first() {
    let params = [
        ("commits", Value::Choice("transaction")),
        ("sharing", Value::Choice("assigned")),
        ("consumers", Value::Int(1)),
    ];
    for (isolation, broken) in
        [("read_committed", &["all_at_once"][..]), ("read_uncommitted", &["read_committed", "all_at_once"])]
    {
        let params: Vec<_> =
            params.iter().cloned().chain([("isolation", Value::Choice(isolation))]).collect();
        let mut setup = pipeline(&params);
        // The coordinator is far from one of the leaders, so that leader's marker arrives late.
        let far = Profile::new(Distribution::Constant(20 * TRIP), Transport::Stream);
        setup.network.profiles.push(far);
        for way in [(1, 2), (2, 1)] {
            setup.network.by_link.insert(way, 1);
        }
        let mut sim = engine::run_with_faults(cluster(&setup), &[], 20 * SECOND);
        let (.., breaches) = seen(&mut sim);
        println!("{isolation}: {breaches:?}, {} results", engine::metric(&sim, "results"));
        assert!(
            engine::metric(&sim, "results") > 100.0 && breaches.iter().all(|breach| broken.contains(breach))
        );
        assert!(breaches.contains(&broken[0]), "{isolation}: {breaches:?}");
    }
}
