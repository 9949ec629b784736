//! Runs every algorithm under random faults. An ordinary test run tries four seeds each;
//! `cargo xtask soak SECONDS` keeps going for that long per algorithm.

use std::collections::BTreeMap;

use netsplit_parts::record::ServerCount;
use netsplit_protocols::parts::workload::{Arrivals, Workload};
use netsplit_protocols::registry::{self, Algorithm, Setup};
use netsplit_sim::chaos;
use netsplit_sim::declare::Condition;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::FaultType;
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Detail;
use netsplit_sim::{NodeId, draw};
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, for_each_in_parallel, requested_seed, soak_seeds};

/// All faults have healed by this time.
const FAULTS_END: Nanos = 10 * SECOND;
/// From this time on, clients must get answers again.
const RECOVERED: Nanos = 16 * SECOND;
const END: Nanos = 24 * SECOND;
/// The number of runs per algorithm outside a soak.
const MIN_RUNS: u64 = 4;

/// Draws the number of servers, the network and the workload for a seed.
fn random_setup(algorithm: &Algorithm, seed: u64) -> Setup {
    let bits = |purpose| draw::keyed(draw::mix(seed), purpose);
    let ServerCount { min: min_nodes, max: max_nodes, default: default_nodes } = algorithm.nodes;
    let spread = (max_nodes - min_nodes + 1).min(default_nodes + 2);
    // An algorithm that tolerates datagrams also runs over streams in a quarter of the runs.
    let datagrams = algorithm.transport == Transport::Datagram && bits(1) % 4 > 0;
    let transport = if datagrams { Transport::Datagram } else { Transport::Stream };
    let latency = Distribution::Uniform { min: MILLISECOND, max: (2 + bits(2) % 30) * MILLISECOND };
    let workload = Workload {
        clients: 3,
        arrivals: if bits(4) & 1 == 0 { Arrivals::Open } else { Arrivals::Closed },
        rate: 12.0,
        retries: draw::below(bits(5), 4),
        ..Workload::default()
    };
    // Docker's default is never to restart a container, so it could not recover.
    let choices: &[_] = if algorithm.id == "docker" { &[("restart", "always")] } else { &[] };
    SetupBuilder::new(algorithm)
        .choices(choices)
        .seed(seed)
        .nodes(min_nodes + draw::below(bits(3), spread))
        .spares(algorithm.spares)
        .network(Network::uniform(Profile::new(latency, transport)))
        .workload(workload)
        .build()
}

/// Counts the clients' operations, and checks that each begins and ends at most once.
#[derive(Default)]
struct Tally {
    open: BTreeMap<(u32, u64), Nanos>,
    answered: u64,
    failed: u64,
    answered_after_recovery: u64,
}

impl Tally {
    fn record(
        &mut self,
        observations: &mut Vec<Observation>,
        excused: impl Fn(&str) -> bool,
    ) -> Result<(), String> {
        for observation in observations.drain(..) {
            match observation.kind {
                ObservationKind::Invoke { operation, .. } => {
                    let before = self.open.insert((observation.node.0, operation.number), observation.time);
                    if before.is_some() {
                        return Err(format!(
                            "operation {} of client {} began twice",
                            operation.number, observation.node.0
                        ));
                    }
                }
                ObservationKind::Complete { number, outcome, .. } => {
                    if self.open.remove(&(observation.node.0, number)).is_none() {
                        return Err(format!(
                            "operation {number} of client {} ended without having begun",
                            observation.node.0
                        ));
                    }
                    let ok = matches!(outcome, Outcome::Ok(_));
                    self.answered += u64::from(ok);
                    self.failed += u64::from(!ok);
                    self.answered_after_recovery += u64::from(ok && observation.time >= RECOVERED);
                }
                ObservationKind::Violation(breach) if excused(breach.invariant) => {}
                ObservationKind::Violation(breach) => {
                    return Err(format!("at {} ns: {breach:?}", observation.time));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

/// Runs one seed. Checks the invariants, and that a fork made halfway through produces the same trace.
fn run_one(algorithm: &Algorithm, seed: u64) -> Result<Tally, String> {
    let setup = random_setup(algorithm, seed);
    let mut sim = (algorithm.build)(&setup);
    sim.record_details(true);
    // Random faults put no bound on delays, so invariants that assume one are tested elsewhere.
    let promises = (algorithm.promises)(&setup.settings);
    sim.watch_invariants(
        !promises.iter().any(|promise| promise.assuming.contains(&Condition::DelaysBounded)),
    );
    let random_faults =
        RandomFaults { kinds: chaos::KINDS, rate: 1.5, max_at_once: 3, period: SECOND..FAULTS_END };
    for fault in random_faults.generate_bounded(seed, 0..setup.nodes) {
        sim.schedule_fault(fault);
    }
    let mut tally = Tally::default();
    let mut observations = Vec::new();
    sim.run(FAULTS_END / 2 + draw::keyed(draw::mix(seed), 9) % SECOND, u64::MAX);
    // Breakpoints on a node's role use `Detail::Dot`, so the role must not depend on the level of detail.
    for node in (0..sim.core().nodes.len() as u32).map(NodeId) {
        let roles = [Detail::Dot, Detail::Full].map(|detail| sim.observe(node, detail).role);
        if roles[0] != roles[1] {
            return Err(format!("node {} has the roles {roles:?}, depending on the level of detail", node.0));
        }
    }
    let mut copy = sim.fork();
    sim.run(END, u64::MAX);
    copy.run(END, u64::MAX);
    if sim.trace_hash() != copy.trace_hash() {
        return Err("a copy of the run diverged".into());
    }
    sim.drain(&mut observations);
    // Excuse a violation if its promise was not made, or rests on an assumption that the faults can break.
    let breaks = |condition: &Condition| {
        chaos::KINDS.iter().filter_map(|id| FaultType::from_id(id)).any(|kind| condition.is_broken_by(kind))
    };
    let excused = |invariant: &str| {
        let declared = algorithm.invariants.iter().find(|declared| declared.id == invariant);
        let promise_id = declared.map_or(invariant, |declared| declared.promise);
        let promise = promises.iter().find(|promise| promise.id == promise_id);
        promise.is_some_and(|promise| !promise.promised || promise.assuming.iter().any(breaks))
    };
    tally.record(&mut observations, excused)?;
    Ok(tally)
}

/// Runs an algorithm on consecutive seeds, and checks that it also got work done.
fn assert_survives(algorithm: &Algorithm) {
    let (mut runs, mut total) = (0, Tally::default());
    for seed in soak_seeds(requested_seed().unwrap_or(0), MIN_RUNS) {
        let tally = run_one(algorithm, seed).unwrap_or_else(|error| {
            panic!("{}: {error}\n  reproduce: NETSPLIT_SEED={seed} cargo xtask soak 0", algorithm.id)
        });
        runs += 1;
        total.answered += tally.answered;
        total.failed += tally.failed;
        total.answered_after_recovery += tally.answered_after_recovery;
    }
    println!(
        "{:24} {runs:>6} runs: {} answered, {} failed, {} answered after the faults",
        algorithm.id, total.answered, total.failed, total.answered_after_recovery
    );
    // A system without operations has its own tests of progress.
    if algorithm.operations.is_empty() {
        return;
    }
    // An algorithm that does nothing would violate no invariant either.
    assert!(total.answered > 100 * runs, "{}: {} answered", algorithm.id, total.answered);
    assert!(total.answered_after_recovery > 40 * runs, "{}: no answers after the faults", algorithm.id);
}

#[test]
fn every_algorithm_survives_chaos() {
    // This leaves out the record of designs, which has no nodes of its own.
    for_each_in_parallel(registry::PATTERNS.iter().flat_map(registry::algorithms_of), assert_survives);
}
