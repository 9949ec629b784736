//! What becomes of results when consumers and brokers fail, with transactions and without.

use super::*;

/// Consumers that write results, and a reader of them.
fn pipeline(said: &[(&'static str, Value)]) -> Setup {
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
    let said: Vec<_> = all.into_iter().chain(said.iter().cloned()).collect();
    setup(3, &said, Workload { keys: 100, ..steady(60.0) })
}

/// Three brokers, three controllers, and the consumers after them.
const CONSUMERS: [u32; 3] = [6, 7, 8];

/// Invariants that random faults break, and results read before the end, after it, and twice.
fn storm(seed: u64, commits: &'static str) -> (Vec<&'static str>, f64, f64, f64) {
    let mut setup = pipeline(&[("commits", Value::Choice(commits))]);
    setup.seed = seed;
    let chaos = |kinds: &[&str], nodes: &[u32], rate: f64| {
        let kinds = kinds.iter().map(|kind| (*kind).to_owned()).collect();
        let chaos = Chaos { kinds, rate, max_at_once: 2, from: 4 * SECOND, until: 30 * SECOND, place: 0 };
        chaos::expand(seed, &chaos, &nodes.iter().map(|node| NodeId(*node)).collect::<Vec<_>>())
    };
    let mut faults = chaos(&["crash", "pause", "cut"], &CONSUMERS, 0.4);
    faults.extend(chaos(&["pause", "cut", "latency"], &[0, 1, 2, 6, 7, 8], 0.4));
    let mut sim = run(&setup, &faults, 40 * SECOND);
    let before = value(&sim, "results");
    sim.run(60 * SECOND, u64::MAX);
    let (.., breaches) = seen(&mut sim);
    (breaches, before, value(&sim, "results") - before, value(&sim, "results_again"))
}

#[test]
fn with_transactions_each_record_has_one_result_and_otherwise_some_have_two() {
    let (mut results, mut twice) = (0.0, 0);
    for seed in 0..30 {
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
    let said = [
        ("commits", Value::Choice("transaction")),
        ("sharing", Value::Choice("assigned")),
        ("consumers", Value::Int(1)),
        ("transaction", Value::Duration(60 * SECOND)),
        ("processing", Value::Duration(10 * MILLISECOND)),
    ];
    let mut held = Vec::new();
    for seed in 0..8 {
        let mut setup = pipeline(&said);
        setup.seed = seed;
        let crash = fault(
            8 * SECOND + seed * 31 * MILLISECOND,
            None,
            FaultKind::Crash { host: true },
            &CONSUMERS[..1],
        );
        let mut sim = run(&setup, &[crash], 9 * SECOND);
        let (open, read) = (value(&sim, "undecided"), value(&sim, "results"));
        let mut until = 9;
        while value(&sim, "undecided") > 0.0 && until < 200 {
            until += 1;
            sim.run(until * SECOND, u64::MAX);
        }
        assert!(
            (value(&sim, "results") - read).abs() < 0.5,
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
    let said = [
        ("commits", Value::Choice("transaction")),
        ("sharing", Value::Choice("assigned")),
        ("consumers", Value::Int(1)),
    ];
    for (isolation, broken) in
        [("read_committed", &["all_at_once"][..]), ("read_uncommitted", &["read_committed", "all_at_once"])]
    {
        let said: Vec<_> = said.iter().cloned().chain([("isolation", Value::Choice(isolation))]).collect();
        let mut setup = pipeline(&said);
        // The coordinator is far from one of the leaders, whose marker comes late.
        let far = Profile::new(Distribution::Constant(20 * TRIP), Transport::Stream);
        setup.network.profiles.push(far);
        for way in [(1, 2), (2, 1)] {
            setup.network.by_link.insert(way, 1);
        }
        let mut sim = run(&setup, &[], 20 * SECOND);
        let (.., breaches) = seen(&mut sim);
        println!("{isolation}: {breaches:?}, {} results", value(&sim, "results"));
        assert!(value(&sim, "results") > 100.0 && breaches.iter().all(|breach| broken.contains(breach)));
        assert!(breaches.contains(&broken[0]), "{isolation}: {breaches:?}");
    }
}
