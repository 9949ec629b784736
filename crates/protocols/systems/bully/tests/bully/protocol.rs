//! The bully algorithm under random crashes, its exact message counts, and its planted bug.

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::watch::Watch as _;
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_bully::{self as bully, BULLY, Server, Watch};
use netsplit_testkit::schedules::crashes::{self, Observer, Schedule};
use netsplit_testkit::{engine, faults, requested_seed, seeds};

/// The time from the last crash or restart until all nodes must agree. It covers detecting the failure,
/// repeating an interrupted election, and the coordinator's next check.
const SETTLE: u64 = 3_500 * MILLISECOND;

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
        let highest = live.iter().map(|(index, _)| NodeId(*index as u32)).max();
        match live.iter().find(|(_, server)| server.coordinator != highest) {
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
        bully::cluster(&crashes::baseline(&BULLY).seed(seed).nodes(nodes).rate(4.0).planted_bug(bug).build());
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
        "{error}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols bully::protocol::one_schedule"
    )
}

#[test]
fn the_highest_node_wins_under_random_crashes() {
    let seeds = seeds(250, 1000);
    let (mut announced, mut settled, mut jobs) = (0, 0, 0);
    for seed in seeds {
        let run = run_schedule(seed, "none").unwrap_or_else(|error| panic!("{}", reproduce(seed, &error)));
        announced += run.watch.announced;
        settled += run.settled;
        jobs += run.jobs;
    }
    println!("bully: {announced} coordinators, all agreed {settled} times, {jobs} jobs done");
    assert!(
        announced > seeds.scale(10_000) && settled > seeds.scale(4_000) && jobs > seeds.scale(40_000),
        "{announced} {settled} {jobs}"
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
        (0..200).filter_map(|seed| run_schedule(seed, "no_wait").err()).take(20).collect();
    println!("bully, no_wait: stopped after {} hits, first: {:?}", caught.len(), caught.first());
    assert!(caught.len() >= 20, "{}", caught.len());
}

/// Uses bursts of crashes, up to ten nodes, and round trips that barely fit the 200 ms timeout.
#[test]
fn all_agree_after_many_crashes_at_once() {
    let mut agreed = 0;
    for seed in seeds(72, 300) {
        let random = |purpose: u64, k: u64| draw::keyed(draw::join(draw::mix(seed), purpose), k);
        let nodes = 2 + (seed % 9) as u32;
        let mut setup = crashes::baseline(&BULLY).seed(seed).nodes(nodes).rate(0.5).build();
        let latency = Distribution::Uniform { min: MILLISECOND, max: 97 * MILLISECOND };
        setup.network = Network::uniform(Profile::new(latency, Transport::Datagram));
        let mut sim = bully::cluster(&setup);
        sim.watch_invariants(true);
        for k in 0..12 {
            for crash in 0..=random(1, k) % u64::from(nodes) {
                let at = sim.now() + 1 + random(2 + crash, k) % (700 * MILLISECOND);
                let from = vec![Selector::Node(NodeId(draw::below(random(20 + crash, k), nodes)))];
                let kind = FaultKind::Crash { host: random(40 + crash, k) & 1 == 0 };
                let duration = Some(1 + random(60 + crash, k) % (900 * MILLISECOND));
                sim.schedule_fault(faults::on(at, duration, kind, from));
            }
            sim.run(sim.now() + 8 * SECOND, u64::MAX);
            let live: Vec<(usize, &Server)> =
                sim.nodes().iter().enumerate().filter_map(|(index, n)| Some((index, n.server()?))).collect();
            let highest = live.iter().map(|(index, _)| NodeId(*index as u32)).max();
            assert!(live.iter().all(|(_, server)| server.coordinator == highest), "seed {seed}, {k}");
            agreed += live.len();
        }
        let observations = engine::observations(&mut sim);
        let violation =
            observations.iter().find(|observation| matches!(observation.kind, ObservationKind::Violation(_)));
        assert!(violation.is_none(), "seed {seed}: {violation:?}");
    }
    println!("bully: {agreed} times a node followed the highest");
}

/// The checker reports a node with the wrong coordinator exactly once. No planted bug causes this, so the
/// test edits the node directly.
#[test]
fn a_wrong_coordinator_is_reported_once() {
    let mut sim = bully::cluster(&crashes::baseline(&BULLY).seed(5).nodes(5).rate(4.0).build());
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
    sim.run(sim.now() + 400 * MILLISECOND, u64::MAX);
    assert_eq!(violations(&mut sim), ["all_follow"]);
}

/// Counts messages among `count` nodes with constant, unequal delays. Node `first` times out on the
/// coordinator long before the others.
fn count_messages(count: u32, first: u32) -> [u64; 3] {
    let mut setup: Setup = crashes::baseline(&BULLY).seed(2).nodes(count).rate(0.01).build();
    setup.workload.clients = 1;
    setup.network = Network::uniform(Profile::new(Distribution::Constant(MILLISECOND), Transport::Datagram));
    for from in 0..count {
        for to in 0..count {
            let span = (2 + u64::from(from * 7 + to * 3) % 23) * MILLISECOND;
            setup.network.profiles.push(Profile::new(Distribution::Constant(span), Transport::Datagram));
            setup.network.by_link.insert(DirectedLink { from, to }, setup.network.profiles.len() as u16 - 1);
        }
    }
    setup.overrides = (0..count)
        .map(|node| {
            let mut overrides = setup.settings.clone();
            let timeout = if node == first { SECOND } else { 60 * SECOND };
            overrides.set("patience", Value::Duration(timeout)).expect("declared");
            (format!("n{}", node + 1), overrides)
        })
        .collect();
    let mut sim = bully::cluster(&setup);
    sim.run(5 * SECOND, u64::MAX);
    let sent = |sim: &netsplit_sim::Cluster<Hosted<Server>>| {
        let servers = || sim.nodes().iter().filter_map(Hosted::server).take(count as usize - 1);
        [0, 1, 2].map(|kind| servers().map(|server| server.sent[kind]).sum::<u64>())
    };
    let before = sent(&sim);
    let elections: Vec<u64> = sim.nodes().iter().filter_map(Hosted::server).map(|s| s.elections).collect();
    let from = vec![Selector::Node(NodeId(count - 1))];
    let kind = FaultKind::Crash { host: true };
    sim.schedule_fault(faults::on(sim.now() + 1, None, kind, from));
    sim.run(15 * SECOND, u64::MAX);
    for (server, before) in
        sim.nodes().iter().filter_map(Hosted::server).take(count as usize - 1).zip(elections)
    {
        assert_eq!(server.coordinator, Some(NodeId(count - 2)));
        assert!(server.elections <= before + 1, "each node starts at most one election");
    }
    let after = sent(&sim);
    [0, 1, 2].map(|kind| after[kind] - before[kind])
}

/// Election, answer and coordinator messages when the highest of n has crashed.
#[test]
fn the_numbers_of_messages_are_exact() {
    for n in 3..=12u64 {
        let lowest = count_messages(n as u32, 0);
        assert_eq!(lowest, [n * (n - 1) / 2, (n - 1) * (n - 2) / 2, n - 2], "the lowest of {n} notices");
        let next = count_messages(n as u32, n as u32 - 2);
        assert_eq!(next, [0, 0, n - 2], "the next-highest of {n} notices, and knows that it is");
    }
}
