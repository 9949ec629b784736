//! Invariants of load balancing under random settings and faults: each request ends exactly once, each
//! attempt is counted once, and an ejected backend is never chosen. The same checks must catch the planted
//! bugs.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::{Kind, Param, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{Fault, FaultKind};
use netsplit_sim::history::{Cause, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_load_balancing::rule::Make;
use netsplit_system_load_balancing::{
    Balancer, Tier, bounded_hash, cluster, cluster_with, join_idle_queue, least_connections,
    least_response_time, maglev, peak_ewma, random, round_robin, smooth_weighted, source_hash, two_choices,
    weighted_random,
};
use netsplit_testkit::{SetupBuilder, faults, seeds};

use crate::load_balancing::algorithm;

const RULES: [(&str, Make); 12] = [
    ("round_robin", round_robin::make),
    ("least_connections", least_connections::make),
    ("two_choices", two_choices::make),
    ("smooth_weighted", smooth_weighted::make),
    ("random", random::make),
    ("weighted_random", weighted_random::make),
    ("least_response_time", least_response_time::make),
    ("peak_ewma", peak_ewma::make),
    ("join_idle_queue", join_idle_queue::make),
    ("source_hash", source_hash::make),
    ("bounded_hash", bounded_hash::make),
    ("maglev", maglev::make),
];

/// A random number generator for one test case.
struct Rng(u64);

impl Rng {
    fn next_u64(&mut self) -> u64 {
        self.0 = draw::mix(self.0.wrapping_add(0x9e37_79b9_7f4a_7c15));
        self.0
    }
    fn below(&mut self, bound: u32) -> u32 {
        let random = self.next_u64();
        draw::below(random, bound)
    }
    fn choose<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.below(of.len() as u32) as usize]
    }
    fn chance(&mut self, percent: u32) -> bool {
        self.below(100) < percent
    }
}

/// Picks a parameter value that is suitable for a run of a few seconds.
fn value(param: &Param, rng: &mut Rng) -> Value {
    let ms = MILLISECOND;
    match (param.id, param.kind) {
        ("balancers", _) => Value::Int(i64::from(1 + rng.below(3))),
        ("routers", _) => Value::Int(i64::from(rng.below(3))),
        ("response_timeout" | "request_timeout" | "connect_timeout", _) => {
            Value::Duration(rng.choose(&[20 * ms, 80 * ms, 300 * ms, 1000 * ms]))
        }
        ("queue_limit", _) => Value::Int(rng.choose(&[0, 1, 4, 20])),
        ("maxconn" | "queue_max" | "max_open" | "retry_open", _) => Value::Int(rng.choose(&[1, 2, 5, 20])),
        ("max_fails" | "outlier_errors", _) => Value::Int(rng.choose(&[1, 2, 3, 5])),
        ("outlier_max_percent", _) => Value::Int(rng.choose(&[10, 50, 100])),
        ("fan_out", _) => Value::Int(rng.choose(&[1, 2, 5])),
        ("retries", _) => Value::Int(rng.choose(&[1, 2, 3])),
        ("workers" | "database_workers", _) => Value::Int(rng.choose(&[1, 2, 4])),
        ("error_from", _) => Value::Duration(rng.choose(&[0, SECOND])),
        ("service", _) => Value::Distribution(Distribution::Exponential { mean: 20 * ms }),
        ("database_service", _) => Value::Distribution(Distribution::Exponential { mean: 4 * ms }),
        (_, Kind::Bool(_)) => Value::Bool(rng.chance(50)),
        (_, Kind::Choice(options)) => Value::Choice(rng.choose(options)),
        (_, Kind::Int { min: least, max: most, .. }) => {
            Value::Int(least + i64::from(rng.below((most - least).min(100) as u32 + 1)))
        }
        (_, Kind::Duration { .. }) => Value::Duration(rng.choose(&[5 * ms, 30 * ms, 100 * ms, 500 * ms])),
        (_, Kind::Real { min: least, .. }) => Value::Real(least + f64::from(rng.below(5))),
        (_, Kind::Distribution { default: distribution, .. }) => {
            Value::Distribution(distribution.distribution())
        }
    }
}

fn settings(table: &'static [Param], rng: &mut Rng) -> Settings {
    let mut settings = Settings::defaults(table);
    for param in table.iter().filter(|param| param.id != "broken") {
        let always = matches!(param.id, "service" | "response_timeout" | "database_service");
        if always || rng.chance(25) {
            let value = value(param, rng);
            settings.set(param.id, value).expect("declared");
        }
    }
    settings
}

fn random_setup(seed: u64) -> (Setup, Make, &'static str, Vec<Fault>) {
    let mut rng = Rng(seed);
    let (id, make) = rng.choose(&RULES);
    let table = algorithm(id).params;
    let shared = settings(table, &mut rng);
    let nodes = 1 + rng.below(6);
    let mut overrides = Vec::new();
    if rng.chance(40) {
        let mut b1_settings = shared.clone();
        b1_settings.set("weight", Value::Int(i64::from(1 + rng.below(5)))).unwrap();
        b1_settings.set("error_from", Value::Duration(SECOND)).unwrap();
        overrides.push(("b1".to_owned(), b1_settings));
    }
    let transport = if rng.chance(70) { Transport::Stream } else { Transport::Datagram };
    let mut profile = Profile::new(Distribution::Uniform { min: 0, max: 4 * MILLISECOND }, transport);
    if rng.chance(40) {
        (profile.loss, profile.duplicate, profile.reorder) = (0.03, 0.03, 0.03);
    }
    let workload = Workload {
        clients: 1 + rng.below(6),
        arrivals: rng.choose(&[Arrivals::Open, Arrivals::Open, Arrivals::Closed, Arrivals::Paced]),
        rate: rng.choose(&[20.0, 100.0, 300.0]),
        timeout: rng.choose(&[0, 50, 200, 1000]) * MILLISECOND,
        retries: rng.below(3),
        ..Workload::default()
    };
    let setup = Setup {
        seed,
        nodes,
        spares: rng.below(2),
        settings: shared,
        overrides,
        network: Network::uniform(profile),
        zones: Vec::new(),
        workload,
    };
    let servers = 3 + nodes;
    let faults = (0..rng.below(5)).map(|_| {
        let kind = match rng.below(6) {
            0 => FaultKind::Crash { host: false },
            1 => FaultKind::Crash { host: true },
            2 => FaultKind::Pause,
            3 => FaultKind::Slow(8.0),
            4 => FaultKind::Cut,
            _ => FaultKind::TrafficSpike(3.0),
        };
        faults::on_nodes(
            u64::from(rng.below(2500)) * MILLISECOND,
            u64::from(100 + rng.below(1500)) * MILLISECOND,
            kind,
            &[rng.below(servers)],
        )
    });
    let faults: Vec<Fault> = faults.collect();
    (setup, make, id, faults)
}

type Sim = Cluster<Hosted<Tier>>;

fn balancers(sim: &Sim) -> impl Iterator<Item = (NodeId, &Balancer)> {
    sim.nodes().iter().enumerate().filter_map(|(at, node)| match node.server() {
        Some(Tier::Balancer(balancer)) => Some((NodeId(at as u32), balancer)),
        _ => None,
    })
}

/// Checks that every request and every attempt is counted exactly once.
fn check_conservation(sim: &Sim) -> Result<(), String> {
    for (_, balancer) in balancers(sim) {
        let ledger = balancer.ledger();
        let ended = ledger.answered + ledger.all_failed() + ledger.cancelled;
        if ledger.requests != ended + ledger.open {
            return Err(format!("requests do not add up: {ledger:?}"));
        }
        let mut live: BTreeMap<u32, u32> = BTreeMap::new();
        for (backend, _) in balancer.tries() {
            *live.entry(backend).or_default() += 1;
        }
        let in_flight: u32 = live.values().sum();
        let ended = ledger.tries_answered + ledger.tries_failed + ledger.tries_given_up;
        if ledger.tries != ended + u64::from(in_flight) {
            return Err(format!("tries do not add up: {ledger:?} and {in_flight} under way"));
        }
        if ledger.tries - ledger.retries - ledger.hedges > ledger.requests {
            return Err(format!("more first tries than requests: {ledger:?}"));
        }
        for (at, peer) in balancer.peers().iter().enumerate() {
            let here = live.get(&(at as u32)).copied().unwrap_or(0);
            if peer.open != here {
                return Err(format!("b{} counts {} open and has {here}", at + 1, peer.open));
            }
        }
        let tries: u64 = balancer.peers().iter().map(|peer| peer.tries).sum();
        if tries != ledger.tries {
            return Err(format!("{tries} tries by backend, {} in all", ledger.tries));
        }
    }
    Ok(())
}

/// Runs one random configuration and counts the outcomes.
fn check(seed: u64) -> Result<[u64; 4], String> {
    let (setup, make, id, faults) = random_setup(seed);
    let mut sim = cluster_with(&setup, make, id == "join_idle_queue");
    let mut rng = Rng(!seed);
    for fault in faults {
        sim.schedule_fault(fault);
    }
    let mut observations = Vec::new();
    while sim.now() < 4 * SECOND {
        let slice = u64::from(1 + rng.below(400));
        sim.run(4 * SECOND, slice);
        check_conservation(&sim).map_err(|error| format!("{id}: {error}"))?;
    }
    sim.drain(&mut observations);
    let mut open = BTreeSet::new();
    let [mut ok, mut timed_out, mut shed, mut failed] = [0u64; 4];
    for observation in &observations {
        match observation.kind {
            ObservationKind::Invoke { operation, .. } => {
                let new = open.insert((observation.node.0, operation.number));
                new.then_some(()).ok_or_else(|| format!("{id}: an operation began twice"))?;
            }
            ObservationKind::Complete { number, outcome, .. } => {
                if !open.remove(&(observation.node.0, number)) {
                    return Err(format!("{id}: an operation ended twice"));
                }
                match outcome {
                    Outcome::Ok(_) => ok += 1,
                    Outcome::Fail(Cause::Timeout) | Outcome::Unknown(Cause::Timeout) => timed_out += 1,
                    Outcome::Fail(Cause::Overload) => shed += 1,
                    _ => failed += 1,
                }
            }
            _ => {}
        }
    }
    Ok([ok, timed_out, shed, failed])
}

#[test]
fn every_request_ends_once_under_random_settings() {
    let seeds = seeds(750, 3000);
    let mut sums = [0u64; 4];
    for seed in seeds {
        match check(seed) {
            Ok(outcomes) => outcomes.iter().zip(&mut sums).for_each(|(end, sum)| *sum += end),
            Err(error) => panic!("seed {seed}: {error}"),
        }
    }
    println!("answered, timed out, shed, failed otherwise: {sums:?}");
    // Guard against configurations in which nothing happens.
    assert!(sums.iter().all(|sum| *sum > seeds.scale(10_000)), "{sums:?}");
}

/// Adds a planted bug to the settings.
fn with<'a>(values: &[(&'a str, Value)], bug: &'static str) -> Vec<(&'a str, Value)> {
    values.iter().cloned().chain([("broken", Value::Choice(bug))]).collect()
}

/// Two random choices over backends with exponential service times, under a constant open-loop load.
fn steady(values: &[(&str, Value)], nodes: u32, rate: f64, timeout: Nanos) -> Setup {
    SetupBuilder::new(algorithm("two_choices"))
        .seed(11)
        .nodes(nodes)
        .param("service", Value::Distribution(Distribution::Exponential { mean: 20 * MILLISECOND }))
        .params(values)
        .workload(Workload { rate, timeout, ..Workload::default() })
        .build()
}

/// Finds the first violation of conservation within 200 seeds.
fn caught(values: &[(&str, Value)], bug: &'static str) -> Option<(u64, String)> {
    (0..200).find_map(|seed| {
        let setup = Setup { seed, ..steady(&with(values, bug), 4, 150.0, SECOND) };
        let mut sim = cluster(&setup, two_choices::make);
        (0..40).find_map(|_| {
            sim.run(Nanos::MAX, 100);
            check_conservation(&sim).err().map(|error| (seed, error))
        })
    })
}

const RETRYING: [(&str, Value); 3] = [
    ("retries", Value::Int(2)),
    ("retry_on", Value::Choice("error")),
    ("response_timeout", Value::Duration(30 * MILLISECOND)),
];

#[test]
fn planted_a_retry_counted_twice() {
    assert_eq!(caught(&RETRYING, "none"), None);
    let (seed, error) = caught(&RETRYING, "counted_twice").expect("caught");
    println!("seed {seed}: {error}");
}

#[test]
fn planted_a_connection_count_that_leaks_on_timeout() {
    let (seed, error) = caught(&RETRYING, "leak").expect("caught");
    println!("seed {seed}: {error}");
}

/// Steps through the events to find the first pick of an excluded backend.
fn chosen_though_left_out(bug: &'static str, values: &[(&str, Value)]) -> Option<String> {
    let mut setup = steady(&with(values, bug), 4, 150.0, SECOND);
    let mut broken = setup.settings.clone();
    broken.set("error_from", Value::Duration(SECOND)).unwrap();
    setup.overrides.push(("b2".to_owned(), broken));
    let mut sim = cluster(&setup, two_choices::make);
    let state = |sim: &Sim| balancers(sim).map(|(_, one)| one.clone()).collect::<Vec<_>>();
    let mut ejected = false;
    while sim.now() < 20 * SECOND {
        let before = state(&sim);
        sim.run(20 * SECOND, 1);
        // There is one balancer, and its clock matches the simulation time.
        let now = sim.now();
        for (old, new) in before.iter().zip(state(&sim)) {
            for backend in 0..4 {
                let left_out = old.leaves_out(backend, now) && new.leaves_out(backend, now);
                ejected |= left_out;
                let tried = new.peers()[backend as usize].tries > old.peers()[backend as usize].tries;
                if left_out && tried {
                    return Some(format!("b{} at {now} ns", backend + 1));
                }
            }
        }
    }
    assert!(ejected, "somebody must be left out for this to say anything");
    None
}

#[test]
fn planted_an_ejected_backend_still_chosen() {
    for values in [
        // NGINX's passive checks see the errors of requests that are passed on.
        vec![
            ("max_fails", Value::Int(2)),
            ("fail_timeout", Value::Duration(2 * SECOND)),
            ("retries", Value::Int(1)),
            ("retry_on", Value::Choice("error")),
        ],
        vec![("outlier_errors", Value::Int(3)), ("outlier_max_percent", Value::Int(50))],
        vec![("check_interval", Value::Duration(SECOND / 2)), ("check_kind", Value::Choice("deep"))],
    ] {
        assert_eq!(chosen_though_left_out("none", &values), None);
        let error = chosen_though_left_out("left_out_chosen", &values).expect("caught");
        println!("{}: {error}", values[0].0);
    }
}

/// Longest time for which a backend had a request that its balancer no longer waited for.
fn longest_orphan(bug: &'static str, hedge: &'static str) -> (Nanos, u64) {
    let values = [("hedge", Value::Choice(hedge)), ("hedge_after", Value::Duration(30 * MILLISECOND))];
    let mut sim = cluster(&steady(&with(&values, bug), 4, 120.0, 0), two_choices::make);
    let mut since: BTreeMap<(usize, u64), Nanos> = BTreeMap::new();
    let mut longest = 0;
    while sim.now() < 20 * SECOND {
        sim.run(20 * SECOND, 1);
        let awaited: Vec<u64> = balancers(&sim).flat_map(|(_, one)| one.tries()).map(|t| t.1).collect();
        let mut now = BTreeMap::new();
        for (at, node) in sim.nodes().iter().enumerate() {
            let Some(Tier::Backend(backend)) = node.server() else { continue };
            for (_, ticket) in backend.tickets().filter(|(_, ticket)| !awaited.contains(ticket)) {
                let began = since.get(&(at, ticket)).copied().unwrap_or(sim.now());
                longest = longest.max(sim.now() - began);
                now.insert((at, ticket), began);
            }
        }
        since = now;
    }
    let hedges = balancers(&sim).map(|(_, one)| one.ledger().hedges).sum();
    (longest, hedges)
}

#[test]
fn planted_a_hedge_whose_loser_is_not_cancelled() {
    let (longest, hedges) = longest_orphan("none", "hedged");
    println!("{hedges} second copies; an orphan lives for {longest} ns at most");
    // The cancellation takes one network hop of 1 ms.
    assert!(hedges > 200 && longest <= MILLISECOND, "{longest}");
    let (longest, _) = longest_orphan("loser_runs", "hedged");
    assert!(longest > 20 * MILLISECOND, "{longest}");
    let (longest, hedges) = longest_orphan("none", "tied");
    println!("tied: {hedges} second copies; an orphan lives for {longest} ns at most");
    assert!(hedges > 200 && longest <= MILLISECOND, "{longest}");
}
