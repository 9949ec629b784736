//! Compares individual balancing algorithms and features with results from papers and vendors.

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::Workload;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::{Distribution, MixtureComponent};
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{ObservationKind, Outcome};
use netsplit_sim::math;
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_load_balancing::rule::Make;
use netsplit_system_load_balancing::{
    Ledger, Tier, bounded_hash, cluster, least_connections, round_robin, smooth_weighted, two_choices,
};
use netsplit_testkit::{SetupBuilder, faults};

use crate::load_balancing::{algorithm, balancer};

/// A balancing algorithm on a network without latency.
fn baseline(id: &str) -> SetupBuilder {
    SetupBuilder::new(algorithm(id)).seed(3).constant_latency(0)
}

fn weighted(mut setup: Setup, weights: &[i64]) -> Setup {
    for (at, weight) in weights.iter().enumerate() {
        let mut overrides = setup.settings.clone();
        overrides.set("weight", Value::Int(*weight)).unwrap();
        setup.overrides.push((format!("b{}", at + 1), overrides));
    }
    setup
}

fn load(rate: f64) -> Workload {
    Workload { clients: 1, rate, timeout: 3600 * SECOND, ..Workload::default() }
}

/// Backends of the first requests, in order.
fn sequence(setup: &Setup, make: Make, count: usize) -> String {
    let mut sim = cluster(setup, make);
    let tries = |sim: &Cluster<Hosted<Tier>>| -> Vec<u64> {
        balancer(sim).peers().iter().map(|peer| peer.tries).collect()
    };
    let mut letters = String::new();
    while letters.len() < count {
        let before = tries(&sim);
        sim.run(Nanos::MAX, 1);
        let chosen = before.iter().zip(tries(&sim)).position(|(old, new)| new > *old);
        letters.extend(chosen.map(|at| (b'a' + at as u8) as char));
    }
    letters
}

#[test]
fn smooth_weighted_round_robin_as_nginx_documents_it() {
    // The example from the NGINX commit: weights 5, 1, 1.
    let setup = weighted(baseline("smooth_weighted").nodes(3).workload(load(10.0)).build(), &[5, 1, 1]);
    assert_eq!(sequence(&setup, smooth_weighted::make, 21), "aabacaa".repeat(3));
}

#[test]
fn smooth_weighted_shares_are_the_weights() {
    let setup = weighted(baseline("smooth_weighted").nodes(4).workload(load(10.0)).build(), &[7, 3, 2, 1]);
    let letters = sequence(&setup, smooth_weighted::make, 130);
    for (letter, weight) in ['a', 'b', 'c', 'd'].into_iter().zip([7, 3, 2, 1]) {
        assert_eq!(letters.matches(letter).count(), weight * 10);
    }
}

#[test]
fn no_backend_gets_more_than_its_bound() {
    // Skewed keys make the ring as uneven as it gets.
    for (percent, weights) in [(100, [1; 10]), (125, [1; 10]), (150, [4, 1, 1, 1, 1, 1, 1, 1, 1, 1])] {
        let workload = Workload { keys: 50, skew: 1.2, ..load(180.0) };
        let values = [
            ("load_bound", Value::Int(percent)),
            ("queue_limit", Value::Int(0)),
            ("service", Value::Distribution(Distribution::Exponential { mean: 50 * MILLISECOND })),
        ];
        let setup =
            weighted(baseline("bounded_hash").nodes(10).workload(workload).params(&values).build(), &weights);
        let mut sim = cluster(&setup, bounded_hash::make);
        let mut at_bound = 0;
        let total: u32 = balancer(&sim).peers().iter().map(|peer| peer.weight).sum();
        for _ in 0..60_000 {
            let before: Vec<u64> = balancer(&sim).peers().iter().map(|peer| peer.tries).collect();
            sim.run(Nanos::MAX, 1);
            let peers = balancer(&sim).peers();
            let open: u32 = peers.iter().map(|peer| peer.open).sum();
            for (peer, before) in peers.iter().zip(before) {
                if peer.tries > before {
                    // The bound is ceil(c m w / W), where m includes this request.
                    let share = f64::from(open) * f64::from(peer.weight) / f64::from(total);
                    let bound = (share * percent as f64 / 100.0 - 1e-9).ceil() as u32;
                    assert!(peer.open <= bound, "{} open, bound {bound}", peer.open);
                    at_bound += u32::from(peer.open == bound);
                }
            }
        }
        assert!(at_bound > 1000, "the bound must bind: {at_bound}");
    }
}

fn ledger_after(sim: &mut Cluster<Hosted<Tier>>, seconds: u64) -> Ledger {
    sim.run(seconds * SECOND, u64::MAX);
    balancer(sim).ledger()
}

#[test]
fn hedging_adds_requests_for_the_share_above_the_quantile() {
    // Exponential service of 10 ms without queueing: the quantile q is reached after -ln(1 - q) times that.
    for quantile in [0.5f64, 0.9, 0.95, 0.99] {
        let after = (-math::ln(1.0 - quantile) * 10.0 * MILLISECOND as f64) as Nanos;
        let values = [
            ("hedge", Value::Choice("hedged")),
            ("hedge_after", Value::Duration(after)),
            ("workers", Value::Int(1000)),
            ("service", Value::Distribution(Distribution::Exponential { mean: 10 * MILLISECOND })),
        ];
        let setup = baseline("two_choices").nodes(10).workload(load(500.0)).params(&values).build();
        let ledger = ledger_after(&mut cluster(&setup, two_choices::make), 200);
        let share = ledger.hedges as f64 / ledger.requests as f64;
        println!("hedged after {quantile}: {share:.4} more requests");
        assert!((share / (1.0 - quantile) - 1.0).abs() < 0.1, "{share}");
    }
}

/// Latencies of all answers.
fn latencies(sim: &mut Cluster<Hosted<Tier>>, seconds: u64) -> Vec<Nanos> {
    sim.run(seconds * SECOND, u64::MAX);
    let (mut observations, mut open) = (Vec::new(), std::collections::BTreeMap::new());
    sim.drain(&mut observations);
    let mut spans = Vec::new();
    for observation in observations {
        match observation.kind {
            ObservationKind::Invoke { operation, .. } => {
                open.insert((observation.node, operation.number), observation.time);
            }
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                spans.push(observation.time - open[&(observation.node, number)])
            }
            _ => {}
        }
    }
    spans
}

/// One answer in 100 is slow.
fn slow_tail(values: &[(&'static str, Value)]) -> Vec<(&'static str, Value)> {
    let fast = Distribution::Uniform { min: 5 * MILLISECOND, max: 10 * MILLISECOND };
    let distribution = Distribution::Mixture(vec![
        MixtureComponent { weight: 0.99, distribution: fast },
        MixtureComponent { weight: 0.01, distribution: Distribution::Constant(SECOND) },
    ]);
    let mut all = vec![("service", Value::Distribution(distribution)), ("workers", Value::Int(10_000))];
    all.extend(values.iter().cloned());
    all
}

#[test]
fn the_tail_at_scale() {
    // Dean and Barroso 2013: with n subrequests, a fraction 1 - 0.99^n of the requests has a slow one.
    for parts in [1, 10, 100] {
        let values = slow_tail(&[("fan_out", Value::Int(parts))]);
        let setup = baseline("round_robin").nodes(100).workload(load(50.0)).params(&values).build();
        let spans = latencies(&mut cluster(&setup, round_robin::make), 200);
        let slow = spans.iter().filter(|span| **span >= SECOND).count() as f64 / spans.len() as f64;
        let published = 1.0 - math::pow(0.99, parts as f64);
        let error = (published * (1.0 - published) / spans.len() as f64).sqrt();
        println!("{parts} parts: {:.1} % slow, published {:.1} %", slow * 100.0, published * 100.0);
        assert!((slow - published).abs() < 3.0 * error, "{parts}: {slow} {published}");
    }
    // Hedging after 10 ms removes the tail at the cost of 1% more requests.
    let values = slow_tail(&[
        ("fan_out", Value::Int(100)),
        ("hedge", Value::Choice("hedged")),
        ("hedge_after", Value::Duration(10 * MILLISECOND)),
    ]);
    let setup = baseline("round_robin").nodes(100).workload(load(50.0)).params(&values).build();
    let mut sim = cluster(&setup, round_robin::make);
    let spans = latencies(&mut sim, 200);
    let slow = spans.iter().filter(|span| **span >= SECOND).count() as f64 / spans.len() as f64;
    let ledger = balancer(&sim).ledger();
    let more = ledger.hedges as f64 / ledger.requests as f64;
    println!("hedged: {:.1} % slow, {:.2} % more requests", slow * 100.0, more * 100.0);
    assert!(slow < 0.02 && (more - 0.01).abs() < 0.001, "{slow} {more}");
}

#[test]
fn tied_requests_shorten_the_wait_in_queues() {
    let mean = |hedge| {
        let values = [
            ("hedge", Value::Choice(hedge)),
            ("hedge_after", Value::Duration(MILLISECOND)),
            ("service", Value::Distribution(Distribution::Exponential { mean: 10 * MILLISECOND })),
        ];
        let mut setup = baseline("random").nodes(10).workload(load(500.0)).params(&values).build();
        setup.network =
            Network::uniform(Profile::new(Distribution::Constant(MILLISECOND / 4), Transport::Stream));
        let mut sim = cluster(&setup, netsplit_system_load_balancing::random::make);
        let spans = latencies(&mut sim, 100);
        spans.iter().sum::<u64>() as f64 / spans.len() as f64 / MILLISECOND as f64
    };
    let (plain, tied) = (mean("off"), mean("tied"));
    println!("mean: {plain:.1} ms, tied {tied:.1} ms");
    // Random placement at 50% load takes 20 ms. A tied request starts in whichever of two queues reaches it
    // first.
    assert!(tied < plain * 0.75, "{plain} {tied}");
}

#[test]
fn non_idempotent_requests_are_not_resent() {
    let retries = |percent, resends| {
        let values = [
            ("retry_non_idempotent", Value::Bool(resends)),
            ("retries", Value::Int(1)),
            ("retry_on", Value::Choice("error")),
            ("non_idempotent", Value::Int(percent)),
            ("error_from", Value::Duration(MILLISECOND)),
        ];
        let setup = baseline("round_robin").nodes(4).workload(load(100.0)).params(&values).build();
        let ledger = ledger_after(&mut cluster(&setup, round_robin::make), 50);
        ledger.retries as f64 / ledger.requests as f64
    };
    assert!((retries(0, false) - 1.0).abs() < 0.01);
    assert!((retries(30, false) - 0.7).abs() < 0.03);
    assert!(retries(100, false) < 1e-9);
    assert!((retries(100, true) - 1.0).abs() < 0.01);
}

#[test]
fn a_budget_limits_retries() {
    let values = [
        ("retries", Value::Int(3)),
        ("retry_on", Value::Choice("error")),
        ("error_from", Value::Duration(MILLISECOND)),
        ("error_latency", Value::Duration(20 * MILLISECOND)),
        ("workers", Value::Int(1000)),
        ("retry_budget", Value::Int(20)),
        ("retry_open", Value::Int(3)),
    ];
    let setup = baseline("round_robin").nodes(4).workload(load(2000.0)).params(&values).build();
    let ledger = ledger_after(&mut cluster(&setup, round_robin::make), 50);
    let share = ledger.retries as f64 / ledger.requests as f64;
    println!("retries per request under a budget of 20 %: {share:.3}, without 3");
    // Retries can be 20% of the active requests, which is 25% of the first attempts.
    assert!((0.2..0.27).contains(&share), "{share}");
}

#[test]
fn connections_beyond_the_limit_wait_in_the_balancer() {
    let values = [
        ("maxconn", Value::Int(2)),
        ("service", Value::Distribution(Distribution::Constant(10 * MILLISECOND))),
        ("workers", Value::Int(2)),
    ];
    let setup = baseline("least_connections").nodes(2).workload(load(380.0)).params(&values).build();
    let mut sim = cluster(&setup, least_connections::make);
    let mut most_waiting = 0;
    for _ in 0..40_000 {
        sim.run(Nanos::MAX, 1);
        let balancer = balancer(&sim);
        assert!(balancer.peers().iter().all(|peer| peer.open <= 2));
        most_waiting = most_waiting.max(balancer.ledger().waiting);
    }
    // Nothing is lost meanwhile: the queue is in the balancer.
    let ledger = balancer(&sim).ledger();
    println!("{most_waiting} waited at most; {ledger:?}");
    assert!(most_waiting > 3 && ledger.all_failed() == 0);
}

#[test]
fn several_balancers_do_worse_and_sharing_views_helps() {
    let mean = |balancers: i64, sync: Nanos| {
        let values = [
            ("balancers", Value::Int(balancers)),
            ("view_sync", Value::Duration(sync)),
            ("queue_limit", Value::Int(0)),
            ("service", Value::Distribution(Distribution::Exponential { mean: 10 * MILLISECOND })),
        ];
        let workload = Workload { clients: 40, ..load(1800.0) };
        let mut setup = baseline("least_connections").nodes(20).workload(workload).params(&values).build();
        setup.network = Network::uniform(Profile::new(Distribution::Constant(1000), Transport::Stream));
        let spans = latencies(&mut cluster(&setup, least_connections::make), 60);
        spans.iter().sum::<u64>() as f64 / spans.len() as f64 / (10.0 * MILLISECOND as f64)
    };
    let (one, ten) = (mean(1, 0), mean(10, 0));
    let (fresh, stale) = (mean(10, MILLISECOND), mean(10, 200 * MILLISECOND));
    println!("one {one:.2}, ten {ten:.2}, sharing each 1 ms {fresh:.2}, each 200 ms {stale:.2}");
    assert!(one < fresh && fresh < ten && ten < stale, "{one} {fresh} {ten} {stale}");
}

/// How many clients change their balancer when one of ten dies.
fn moved(spread: &'static str) -> u32 {
    let values = [
        ("balancers", Value::Int(10)),
        ("routers", Value::Int(1)),
        ("spread", Value::Choice(spread)),
        ("service", Value::Distribution(Distribution::Constant(MILLISECOND))),
    ];
    let workload = Workload { clients: 400, ..load(2000.0) };
    let mut sim = cluster(
        &baseline("round_robin").nodes(4).workload(workload).params(&values).build(),
        round_robin::make,
    );
    sim.schedule_fault(faults::on_nodes(5 * SECOND, None, FaultKind::Crash { host: true }, &[3]));
    sim.run(15 * SECOND, u64::MAX);
    let router = NodeId(10 + 4);
    let view = sim.observe(router, netsplit_sim::view::Detail::Full);
    let count = view.items.iter().find_map(|item| match item {
        netsplit_sim::view::Item::Fact { label: "lb-flows-moved", value: count } => count.parse().ok(),
        _ => None,
    });
    count.expect("a router counts")
}

#[test]
fn a_dead_balancer_moves_few_clients_by_maglev_and_most_by_ecmp() {
    let (ecmp, maglev) = (moved("ecmp"), moved("maglev"));
    println!("of 400 clients: ECMP moves {ecmp}, Maglev {maglev}");
    // Going from modulo 10 to modulo 9 moves 90% of the clients. Maglev moves the dead balancer's 10% and a
    // few more.
    assert!((330..=385).contains(&ecmp) && (25..=65).contains(&maglev), "{ecmp} {maglev}");
}
