//! Unit tests: the cost of a search, published tail latencies, and correct results under random faults.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::chaos;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::MixtureComponent;
use netsplit_sim::draw;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::history::{Cause, Observation, ObservationKind, Outcome};
use netsplit_sim::small::Map;
use netsplit_sim::trace::Kind;
use netsplit_sim::watch::Violation;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

use super::*;

const LATENCY: Nanos = 2 * MILLISECOND;

/// A cluster with constant latency, and two clients with a long timeout.
fn baseline() -> SetupBuilder {
    let workload = Workload { clients: 2, timeout: 5 * SECOND, ..Workload::default() };
    SetupBuilder::new(&SEARCH).constant_latency(LATENCY).workload(workload)
}

/// A service time of 1 s for one query in `one_in`, and 10 ms for the rest.
fn slow(one_in: f64) -> Value {
    let (usual, long) = (Distribution::Constant(10 * MILLISECOND), Distribution::Constant(SECOND));
    Value::Distribution(Distribution::Mixture(vec![
        MixtureComponent { weight: 1.0 - 1.0 / one_in, distribution: usual },
        MixtureComponent { weight: 1.0 / one_in, distribution: long },
    ]))
}

fn crash(leaves: &[u32], host: bool) -> Fault {
    let from = leaves.iter().map(|leaf| Selector::Node(Plan::node(*leaf))).collect();
    let kind = FaultKind::Crash { host };
    faults::on(SECOND, None, kind, from)
}

/// The latency and outcome of every search.
fn completions(observations: Vec<Observation>) -> Vec<(Nanos, Outcome)> {
    let mut open = Map::new();
    let mut results = Vec::new();
    for observation in observations {
        match observation.kind {
            ObservationKind::Invoke { operation, .. } => {
                open.insert((observation.node, operation.number), observation.time);
            }
            ObservationKind::Complete { number, outcome, .. } => {
                results.push((
                    observation.time - open.remove(&(observation.node, number)).expect("begun"),
                    outcome,
                ));
            }
            _ => {}
        }
    }
    results
}

fn run(setup: &Setup, faults: Vec<Fault>, until: Nanos) -> (Cluster<Hosted<Member>>, Vec<Observation>) {
    let mut sim = cluster(setup);
    sim.watch_invariants(true);
    for fault in faults {
        sim.schedule_fault(fault);
    }
    sim.run(until, u64::MAX);
    let observations = engine::observations(&mut sim);
    (sim, observations)
}

fn root(sim: &Cluster<Hosted<Member>>) -> &Root {
    sim.nodes()[0].server().and_then(Member::root).expect("the first node")
}

#[test]
fn a_search_takes_four_hops_and_two_messages_per_shard() {
    let work = Value::Distribution(Distribution::Constant(7 * MILLISECOND));
    let mut setup = baseline().nodes(8).rate(0.0).params(&[("service", work)]).build();
    let think = Distribution::Constant(100 * MILLISECOND);
    setup.workload = Workload { clients: 1, arrivals: Arrivals::Closed, think, ..setup.workload };
    let (sim, observations) = run(&setup, Vec::new(), 10 * SECOND + 50 * MILLISECOND);
    let results = completions(observations);
    assert!(
        results.len() > 80 && results.iter().all(|(latency, _)| *latency == 4 * LATENCY + 7 * MILLISECOND),
        "{results:?}"
    );
    let arrived = sim
        .core()
        .trace
        .iter()
        .filter(|record| record.kind == Kind::Arrive && record.node != record.peer)
        .count();
    assert_eq!(arrived, results.len() * (2 + 2 * 4));
}

/// Reproduces the share of searches that take a second in "The Tail at Scale". It is 63% with 100 shards and
/// one slow response in 100, and nearly 20% with 2,000 shards and one in 10,000.
#[test]
fn tail_latency_matches_the_tail_at_scale() {
    for (one_in, shards, seconds, published) in
        [(100.0, 1, 100, 0.01), (100.0, 10, 100, 0.096), (100.0, 100, 60, 0.634), (10_000.0, 2000, 12, 0.181)]
    {
        let params = [("replicas", Value::Int(1)), ("service", slow(one_in)), ("workers", Value::Int(1000))];
        let (_, observations) = run(
            &baseline().seed(7).nodes(shards).rate(50.0).params(&params).build(),
            Vec::new(),
            seconds * SECOND,
        );
        let results = completions(observations);
        let late = results.iter().filter(|(latency, _)| *latency >= SECOND).count() as f64;
        let (share, count) = (late / results.len() as f64, results.len() as f64);
        let error = (published * (1.0 - published) / count).sqrt();
        println!("one in {one_in}, {shards} shards: {share:.3} of {count} searches, published {published}");
        assert!((share - published).abs() < 3.0 * error, "{share} is not {published} ± {error}");
    }
}

#[test]
fn hedging_adds_queries_for_the_share_above_the_quantile() {
    for quantile in [0.9, 0.95, 0.99] {
        let params = [
            ("hedge", Value::Choice("hedged")),
            ("quantile", Value::Real(quantile)),
            ("workers", Value::Int(100)),
        ];
        let (sim, observations) =
            run(&baseline().seed(3).nodes(20).rate(200.0).params(&params).build(), Vec::new(), 60 * SECOND);
        let Root { counts, .. } = root(&sim);
        let extra_share = counts.copies as f64 / (counts.queries - counts.copies) as f64;
        println!(
            "{quantile}: {extra_share:.4} more questions for {} searches",
            completions(observations).len()
        );
        assert!((extra_share / (1.0 - quantile) - 1.0).abs() < 0.1, "{extra_share}");
    }
}

/// The 99th percentile of search latency.
fn p99(observations: Vec<Observation>) -> Nanos {
    let mut latency: Vec<Nanos> = completions(observations).into_iter().map(|(latency, _)| latency).collect();
    netsplit_sim::small::sort(&mut latency);
    latency[latency.len() * 99 / 100]
}

#[test]
fn hedged_and_tied_requests_cut_the_tail() {
    let tail = |hedge, service, workers| {
        let params =
            [("hedge", Value::Choice(hedge)), ("service", service), ("workers", Value::Int(workers))];
        let (sim, observations) =
            run(&baseline().seed(5).nodes(20).rate(40.0).params(&params).build(), Vec::new(), 40 * SECOND);
        let served: u64 = sim.nodes().iter().filter_map(|node| Some(node.server()?.leaf()?.served)).sum();
        let searches = root(&sim).counts.complete;
        println!(
            "{hedge}: p99 {} ms, {served} questions for {searches} searches",
            p99(observations.clone()) / MILLISECOND
        );
        (p99(observations), served as f64 / searches as f64 / 10.0)
    };
    // If service is occasionally slow, the hedged copy is usually fast.
    let (off, _) = tail("off", slow(100.0), 100);
    let (hedged, work) = tail("hedged", slow(100.0), 100);
    assert!(off > SECOND && hedged < 60 * MILLISECOND && work < 1.1, "{off} {hedged} {work}");
    // With queueing, only the leaf that is free first does the work.
    let [short, long] = [10, 200].map(|ms| Distribution::Constant(ms * MILLISECOND));
    let busy = || {
        Value::Distribution(Distribution::Mixture(vec![
            MixtureComponent { weight: 0.95, distribution: short.clone() },
            MixtureComponent { weight: 0.05, distribution: long.clone() },
        ]))
    };
    let (off, _) = tail("off", busy(), 1);
    let (tied, work) = tail("tied", busy(), 1);
    assert!((tied as f64) < 0.9 * off as f64 && work < 1.1, "{off} {tied} {work}");
}

#[test]
fn a_refusing_leaf_fails_over_and_a_silent_shard_causes_timeouts_partial_results_or_errors() {
    let outcome = |params: &[(&str, Value)], leaves: &[u32], host| {
        let mut setup = baseline().seed(2).nodes(8).rate(20.0).params(params).build();
        setup.workload.timeout = SECOND;
        let (_, observations) = run(&setup, vec![crash(leaves, host)], 10 * SECOND);
        let missing_hits = observations
            .iter()
            .filter(|observation| matches!(&observation.kind, ObservationKind::Violation(it) if it.invariant == "all_hits"));
        let missing_hits = missing_hits.count();
        let has_wrong_hits = observations
            .iter()
            .any(|observation| matches!(&observation.kind, ObservationKind::Violation(it) if it.invariant == "best_hits"));
        assert!(!has_wrong_hits);
        let results = completions(observations);
        let count_outcomes =
            |is_match: fn(&Outcome) -> bool| results.iter().filter(|(_, end)| is_match(end)).count();
        let answered = count_outcomes(|end| matches!(end, Outcome::Ok(_)));
        let errors = count_outcomes(|end| matches!(end, Outcome::Fail(Cause::Unavailable)));
        let late = count_outcomes(|end| matches!(end, Outcome::Fail(Cause::Timeout)));
        println!("{answered} answered, {missing_hits} of them without a hit, {errors} errors, {late} late");
        (answered, missing_hits, errors, late)
    };
    let after = [("timeout", Value::Duration(100 * MILLISECOND))];
    let never = [after[0].clone(), ("enough", Value::Int(100))];
    let (answered, missing_hits, errors, late) = outcome(&[], &[2], false);
    assert!(answered > 150 && (missing_hits, errors, late) == (0, 0, 0));
    // Shard 2 is n3 and n4.
    let (answered, missing_hits, errors, late) = outcome(&[], &[2, 3], true);
    assert!(answered < 40 && late > 120 && (missing_hits, errors) == (0, 0));
    let (answered, missing_hits, errors, late) = outcome(&after, &[2, 3], true);
    assert!(answered > 150 && missing_hits > 120 && (errors, late) == (0, 0));
    let (answered, missing_hits, errors, late) = outcome(&never, &[2, 3], true);
    assert!(answered < 40 && errors > 120 && (missing_hits, late) == (0, 0));
}

#[test]
fn probation_and_adaptive_selection_avoid_a_slow_leaf() {
    let late = |choice| {
        let params = [("choice", Value::Choice(choice)), ("workers", Value::Int(100))];
        let mut fault = crash(&[4], false);
        (fault.kind, fault.duration) = (FaultKind::Slow(20.0), Some(30 * SECOND));
        let (sim, observations) =
            run(&baseline().seed(4).nodes(16).rate(40.0).params(&params).build(), vec![fault], 60 * SECOND);
        assert!(root(&sim).selector.stats.iter().all(|stats| !stats.on_probation), "it is well again");
        let results = completions(observations);
        results.iter().filter(|(latency, _)| *latency > 100 * MILLISECOND).count() as f64
            / (results.len() as f64 / 2.0)
    };
    let (turn, adaptive, probation) = (late("turn"), late("adaptive"), late("probation"));
    println!(
        "late while a leaf is slow: {turn:.3} in turn, {adaptive:.3} adaptive, {probation:.3} on probation"
    );
    assert!((0.4..0.6).contains(&turn) && adaptive < 0.15 && probation < 0.05);
}

/// Runs with crashed, paused, slow and unreachable leaves, and reports any invariant violation.
fn run_with_faults(seed: u64, bug: &'static str) -> (usize, Option<Violation>) {
    let random = |purpose: u64| draw::keyed(draw::mix(seed), purpose);
    let one_of =
        |ids: &[&'static str], purpose| Value::Choice(ids[(random(purpose) % ids.len() as u64) as usize]);
    let params = [
        ("replicas", Value::Int(1 + (random(0) % 3) as i64)),
        ("choice", one_of(&["turn", "adaptive", "probation"], 1)),
        ("hedge", one_of(&["off", "hedged", "tied"], 2)),
        ("quantile", Value::Real(0.6)),
        ("documents", Value::Int(300)),
        ("timeout", Value::Duration(random(3) % 2 * 60 * MILLISECOND)),
        ("enough", Value::Int([1, 60, 100][(random(4) % 3) as usize])),
        ("workers", Value::Int(1 + (random(5) % 4) as i64)),
        ("broken", Value::Choice(bug)),
    ];
    let mut setup =
        baseline().seed(seed).nodes(2 + (random(6) % 9) as u32).rate(30.0).params(&params).build();
    setup.workload.timeout = SECOND;
    let chaos = RandomFaults { kinds: chaos::KINDS, rate: 1.0, max_at_once: 2, period: SECOND..8 * SECOND };
    let faults = chaos.generate_bounded(seed, 0..=setup.nodes);
    let (_, mut observations) = run(&setup, faults, 12 * SECOND);
    let allows_partial = Config::of(&setup.settings).enough < 100;
    let violation = observations.iter().find_map(|observation| match &observation.kind {
        ObservationKind::Violation(violation) if violation.invariant != "all_hits" || !allows_partial => {
            Some(violation.clone())
        }
        _ => None,
    });
    observations.retain(|observation| !matches!(observation.kind, ObservationKind::Violation(_)));
    (completions(observations).iter().filter(|(_, end)| matches!(end, Outcome::Ok(_))).count(), violation)
}

#[test]
fn results_are_correct_under_random_faults_unless_the_bug_is_planted() {
    let seeds = seeds(30, 100);
    let mut answered = 0;
    for seed in seeds {
        let (ok, violation) = run_with_faults(seed, "none");
        assert_eq!(violation, None, "seed {seed}");
        answered += ok;
    }
    println!("{answered} searches answered");
    assert!(answered > seeds.scale(100 * 100));
    let found = (0..200).find(|seed| run_with_faults(*seed, "counts_answers").1.is_some());
    println!("answers are counted: found with seed {found:?}");
    assert!(found.is_some());
}
