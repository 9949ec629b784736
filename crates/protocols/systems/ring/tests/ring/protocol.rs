//! Ring election under random crashes, its exact message counts, and its planted bug.

use netsplit_parts::host::Hosted;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::watch::Watch as _;
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_ring::{self as ring, RING, Server, Watch};
use netsplit_testkit::schedules::crashes::{self, Observer, Schedule};
use netsplit_testkit::{engine, faults, requested_seed, seeds};

/// The time from the last crash or restart until all nodes must agree. It covers one timeout per skipped
/// node, resending a lost ID, and two laps of the ring.
const SETTLE: u64 = 6_500 * MILLISECOND;

#[derive(Default)]
struct Run {
    watch: Watch,
    settled: u64,
    jobs: u64,
}

impl Observer<Hosted<Server>> for Run {
    fn after_event(&mut self, nodes: &[Hosted<Server>], node_id: NodeId, up: &[bool]) -> Result<(), String> {
        self.watch.after(nodes, node_id, up).map_or(Ok(()), |violation| Err(format!("{violation:?}")))
    }
    fn settled(&mut self, nodes: &[Hosted<Server>], up: &[bool]) -> Result<(), String> {
        self.settled += 1;
        let live: Vec<(usize, &Server)> = nodes
            .iter()
            .enumerate()
            .filter(|(index, _)| up[*index])
            .filter_map(|(index, n)| Some((index, n.server()?)))
            .collect();
        let highest =
            live.iter().max_by_key(|(_, server)| server.number()).map(|(index, _)| NodeId(*index as u32));
        match live.iter().find(|(_, server)| server.coordinator != highest || server.is_participant) {
            Some((index, server)) => Err(format!(
                "one coordinator: n{} follows {:?}, the highest is {highest:?}",
                index + 1,
                server.coordinator
            )),
            None => Ok(()),
        }
    }
}

fn run_schedule(seed: u64, bug: &'static str) -> Result<Run, String> {
    let nodes = 2 + (seed % 6) as u32;
    let mut sim =
        ring::cluster(&crashes::baseline(&RING).seed(seed).nodes(nodes).rate(4.0).planted_bug(bug).build());
    let mut run = Run::default();
    let pick_target = |nodes: &[Hosted<Server>]| {
        nodes.iter().position(|node| node.server().is_some_and(Server::is_coordinator))
    };
    let schedule = Schedule { seed, servers: nodes, duration: 30 * SECOND, settle_time: SETTLE };
    schedule.run(&mut sim, pick_target, &mut run)?;
    let observations = engine::observations(&mut sim);
    run.jobs = observations
        .iter()
        .filter(|observation| {
            matches!(observation.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. })
        })
        .count() as u64;
    Ok(run)
}

fn reproduce(seed: u64, error: &str) -> String {
    format!(
        "{error}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols ring::protocol::one_schedule"
    )
}

#[test]
fn the_highest_id_wins_under_random_crashes() {
    let seeds = seeds(250, 1000);
    let (mut elected, mut settled, mut jobs) = (0, 0, 0);
    for seed in seeds {
        let run = run_schedule(seed, "none").unwrap_or_else(|error| panic!("{}", reproduce(seed, &error)));
        elected += run.watch.elected;
        settled += run.settled;
        jobs += run.jobs;
    }
    println!("ring: {elected} coordinators, all agreed {settled} times, {jobs} jobs done");
    assert!(
        elected > seeds.scale(8_000) && settled > seeds.scale(3_000) && jobs > seeds.scale(40_000),
        "{elected} {settled} {jobs}"
    );
}

#[test]
fn one_schedule() {
    if let Some(seed) = requested_seed()
        && let Err(error) = run_schedule(seed, "none")
    {
        panic!("{error}");
    }
}

#[test]
fn the_planted_bug_is_caught() {
    let caught: Vec<String> =
        (0..200).filter_map(|seed| run_schedule(seed, "passes_all").err()).take(20).collect();
    println!("ring, passes_all: stopped after {} hits, first: {:?}", caught.len(), caught.first());
    assert!(caught.len() >= 20, "{}", caught.len());
}

/// Uses bursts of crashes, up to ten nodes, and round trips that barely fit the 200 ms timeout.
#[test]
fn all_agree_after_many_crashes_at_once() {
    let mut agreed = 0;
    for seed in seeds(72, 300) {
        let random = |purpose: u64, k: u64| draw::keyed(draw::join(draw::mix(seed), purpose), k);
        let nodes = 2 + (seed % 9) as u32;
        let mut setup = crashes::baseline(&RING).seed(seed).nodes(nodes).rate(0.5).build();
        let latency = Distribution::Uniform { min: MILLISECOND, max: 97 * MILLISECOND };
        setup.network = Network::uniform(Profile::new(latency, Transport::Datagram));
        let mut sim = ring::cluster(&setup);
        sim.watch_invariants(true);
        for k in 0..12 {
            for crash in 0..=random(1, k) % u64::from(nodes) {
                let at = sim.now() + 1 + random(2 + crash, k) % (700 * MILLISECOND);
                let from = vec![Selector::Node(NodeId(draw::below(random(20 + crash, k), nodes)))];
                let kind = FaultKind::Crash { host: random(40 + crash, k) & 1 == 0 };
                let duration = Some(1 + random(60 + crash, k) % (900 * MILLISECOND));
                sim.schedule_fault(faults::on(at, duration, kind, from));
            }
            sim.run(sim.now() + 14 * SECOND, u64::MAX);
            let live: Vec<(usize, &Server)> =
                sim.nodes().iter().enumerate().filter_map(|(index, n)| Some((index, n.server()?))).collect();
            let highest =
                live.iter().max_by_key(|(_, server)| server.number()).map(|(index, _)| NodeId(*index as u32));
            assert!(live.iter().all(|(_, server)| server.coordinator == highest), "seed {seed}, {k}");
            agreed += live.len();
        }
        let observations = engine::observations(&mut sim);
        let violation =
            observations.iter().find(|observation| matches!(observation.kind, ObservationKind::Violation(_)));
        assert!(violation.is_none(), "seed {seed}: {violation:?}");
    }
    println!("ring: {agreed} times a node followed the highest");
}

/// The checker reports a node with the wrong coordinator exactly once. No planted bug causes this, so the
/// test edits the node directly.
#[test]
fn a_wrong_coordinator_is_reported_once() {
    let mut sim = ring::cluster(&crashes::baseline(&RING).seed(5).nodes(5).rate(4.0).build());
    sim.watch_invariants(true);
    let violations = |sim: &mut netsplit_sim::Cluster<Hosted<Server>>| -> Vec<&'static str> {
        let observations = engine::observations(sim);
        let violation = |observation: Observation| {
            if let ObservationKind::Violation(violation) = observation.kind {
                Some(violation.invariant)
            } else {
                None
            }
        };
        observations.into_iter().filter_map(violation).collect()
    };
    sim.run(20 * SECOND, u64::MAX);
    assert!(violations(&mut sim).is_empty());
    let Hosted::Server(server) = sim.node_mut(NodeId(1)) else { panic!("a server") };
    server.coordinator = Some(NodeId(0));
    sim.run(sim.now() + 100 * MILLISECOND, u64::MAX);
    assert_eq!(violations(&mut sim), ["all_follow"]);
}

/// The winner crashes while its announcement is circulating, and its predecessor skips it before the
/// announcement arrives. No node may keep following it.
#[test]
fn a_winner_that_crashes_during_its_announcement_is_not_followed() {
    for (count, from) in [3u32, 5, 8, 12].into_iter().flat_map(|n| (0..30).map(move |from| (n, from))) {
        let mut setup = crashes::baseline(&RING).seed(from).nodes(count).rate(0.5).build();
        // A round trip barely fits the neighbor timeout.
        let (delay, lap) = (90 * MILLISECOND, u64::from(count) * 90 * MILLISECOND);
        setup.network = Network::uniform(Profile::new(Distribution::Constant(delay), Transport::Datagram));
        for (id, value) in [("order", Value::Choice("rising")), ("retry", Value::Duration(2 * lap + SECOND))]
        {
            setup.settings.set(id, value).expect("declared");
        }
        let mut sim = ring::cluster(&setup);
        let at = lap + from * 40 * MILLISECOND;
        let (kind, from) = (FaultKind::Crash { host: true }, vec![Selector::Node(NodeId(count - 1))]);
        sim.schedule_fault(faults::on(at, None, kind, from));
        sim.run(at + 20 * SECOND, u64::MAX);
        let live = sim.nodes().iter().filter_map(Hosted::server).take(count as usize - 1);
        for server in live {
            assert_eq!(server.coordinator, Some(NodeId(count - 2)), "{count} nodes, crash at {at}");
        }
    }
}

/// Counts election messages and announcements when all nodes start an election.
fn count_messages(seed: u64, count: u32, order: &'static str) -> (u64, u64) {
    let mut setup = crashes::baseline(&RING).seed(seed).nodes(count).rate(0.01).build();
    setup.settings.set("order", Value::Choice(order)).expect("declared");
    // The paper assumes FIFO links. An ID that the result overtakes would start another election.
    setup.network.profiles[0].transport = Transport::Stream;
    let mut sim = ring::cluster(&setup);
    sim.run(8 * SECOND, u64::MAX);
    let servers = || sim.nodes().iter().filter_map(Hosted::server);
    let highest = servers().position(|server| server.number() == count).map(|index| NodeId(index as u32));
    assert!(servers().all(|server| server.coordinator == highest));
    (servers().map(|server| server.sent[0]).sum(), servers().map(|server| server.sent[1]).sum())
}

#[test]
fn the_numbers_of_messages_are_exact() {
    for n in 1..=20u64 {
        // The counts must not depend on the delays, which vary by link and by seed.
        for seed in 0..4 {
            assert_eq!(count_messages(seed, n as u32, "rising"), (2 * n - 1, n), "best order of {n}");
            assert_eq!(count_messages(seed, n as u32, "falling"), (n * (n + 1) / 2, n), "worst order of {n}");
        }
    }
}

/// The mean over all orders is n(1 + 1/2 + … + 1/n).
#[test]
fn the_mean_number_of_messages_is_that_of_the_paper() {
    let (n, runs) = (12u64, 3000u64);
    let counts: Vec<f64> =
        (0..runs).map(|seed| count_messages(seed, n as u32, "shuffled").0 as f64).collect();
    let mean = counts.iter().sum::<f64>() / runs as f64;
    let deviation = (counts.iter().map(|c| (c - mean) * (c - mean)).sum::<f64>() / (runs - 1) as f64).sqrt();
    let expected: f64 = (1..=n).map(|k| n as f64 / k as f64).sum();
    println!("ring of {n}: {mean:.3} election messages on average, {expected:.3} expected");
    assert!((mean - expected).abs() < 3.0 * deviation / (runs as f64).sqrt(), "{mean} {expected}");
}
