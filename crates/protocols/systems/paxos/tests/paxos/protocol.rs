//! Single-decree Paxos: invariants under random faults, exact latencies and message counts, planted bugs, and
//! dueling proposers.

use netsplit_parts::host::Hosted;
use netsplit_parts::paxos::Command;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::watch::Watch as _;
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_paxos::{self as paxos, PAXOS, Server, Watch};
use netsplit_testkit::schedules::mixed::{self, Observer, Schedule};
use netsplit_testkit::{ClientHistory, engine, faults, requested_seed, seeds, with_param};

#[derive(Default)]
struct Run {
    watch: Watch,
    clients: ClientHistory,
    refused: u64,
}

impl Observer<Hosted<Server>> for Run {
    fn after_event(
        &mut self,
        sim: &Cluster<Hosted<Server>>,
        node_id: NodeId,
        up: &[bool],
    ) -> Result<(), String> {
        if let Some(violation) = self.watch.after(sim.nodes(), node_id, up) {
            return Err(format!("{violation:?}"));
        }
        Ok(())
    }
    fn observe(&mut self, observations: &[Observation]) -> Result<(), String> {
        self.clients.record(observations);
        self.refused += observations
            .iter()
            .filter(|observation| matches!(&observation.kind, ObservationKind::Note { text, .. } if text.id == "decree-refused"))
            .count() as u64;
        Ok(())
    }
}

fn run_schedule(seed: u64, bug: &'static str) -> Result<Run, String> {
    let nodes = 3 + 2 * (seed % 2) as u32;
    let mut setup = mixed::baseline(&PAXOS).seed(seed).nodes(nodes).rate(15.0).planted_bug(bug).build();
    // Endless duels produce many events, so few schedules allow them.
    let backoff = ["random", "fixed", "random", "random", "random", "none", "random", "random"];
    setup = with_param(setup, "backoff", Value::Choice(backoff[seed as usize / 2 % 8]));
    let mut sim = paxos::cluster(&setup);
    sim.record_details(true);
    let mut run = Run::default();
    // Target the server that has promised the highest ballot for an open decree.
    let pick_target = |nodes: &[Hosted<Server>]| {
        let open =
            |node: &Hosted<Server>| node.server().and_then(|server| server.open.values().last().copied());
        (0..3).max_by_key(|index| open(&nodes[*index]).map_or(0, |acceptor| acceptor.promised))
    };
    let schedule = Schedule { seed, servers: nodes, duration: 5 * SECOND, max_gap: 300 * MILLISECOND };
    schedule.run(&mut sim, |_| true, pick_target, &mut run)?;
    run.clients.check_linearizable()?;
    Ok(run)
}

fn reproduce(seed: u64, error: &str) -> String {
    format!(
        "{error}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols paxos::protocol::one_schedule"
    )
}

#[test]
fn safety_under_random_schedules() {
    let seeds = seeds(256, 1000);
    let (mut decided, mut compared, mut refused, mut writes, mut reads) = (0, 0, 0, 0, 0);
    for seed in seeds {
        let run = run_schedule(seed, "none").unwrap_or_else(|error| panic!("{}", reproduce(seed, &error)));
        decided += run.watch.decided.len();
        compared += run.watch.compared;
        refused += run.refused;
        writes += run.clients.acked_writes.len();
        reads += run.clients.reads;
    }
    println!(
        "single decree: {decided} decided and asked for, {compared} times compared, {refused} ballots refused, {writes} writes, {reads} reads"
    );
    assert!(compared > seeds.scale(40_000), "{compared}");
    assert!(
        decided > seeds.scale(20_000)
            && refused > seeds.scale(10_000)
            && writes > seeds.scale(10_000)
            && reads > seeds.scale(10_000)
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
fn planted_bugs_are_caught() {
    for bug in ["acceptor_forgets", "adopts_any"] {
        let caught: Vec<String> =
            (0..200).filter_map(|seed| run_schedule(seed, bug).err()).take(20).collect();
        let count_of = |text: &str| caught.iter().filter(|error| error.contains(text)).count();
        println!(
            "single decree, {bug}: stopped after {} hits: promise {}, chosen {}, agreement {}, clients {}",
            caught.len(),
            count_of("paxos_promise"),
            count_of("paxos_chosen"),
            count_of("paxos_agreement"),
            count_of("linearizable")
        );
        assert!(caught.len() >= 20, "{bug}: {}", caught.len());
    }
}

/// Corrupts a server's state to check that the monitor detects each violation.
#[test]
fn an_unrequested_decision_is_reported_once() {
    let mut sim = paxos::cluster(&mixed::baseline(&PAXOS).seed(1).nodes(3).rate(15.0).build());
    let mut watch = Watch::default();
    let mut violations = Vec::new();
    for events in 0..20_000 {
        sim.run(20 * SECOND, 1);
        let index = sim.core().trace.last().map_or(0, |record| record.node);
        if events == 2_000 {
            // n2 learns a decree that was never decided, and the others learn it from n2.
            let Hosted::Server(server) = sim.node_mut(NodeId(1)) else { panic!("a server") };
            let mut value = *server.decided.get(0).expect("something is decided");
            let Command::Client(_, operation) = &mut value.command else { panic!("of a client") };
            operation.value += 1;
            server.decided.push(value);
        }
        violations
            .extend(watch.after(sim.nodes(), NodeId(index), &[true; 5]).map(|violation| violation.invariant));
    }
    assert!(violations.contains(&"paxos_validity"), "{violations:?}");
    assert_eq!(
        violations.iter().filter(|invariant| **invariant == "paxos_validity").count(),
        1,
        "{violations:?}"
    );
}

fn most_decided(sim: &Cluster<Hosted<Server>>) -> usize {
    sim.nodes().iter().filter_map(Hosted::server).map(|server| server.decided.len()).max().unwrap_or(0)
}

/// All disks, or a majority of them, are full for 200 ms. No request from that period is decided, and the
/// cluster recovers afterward.
#[test]
fn a_full_disk_blocks_progress_only_while_it_is_full() {
    let seeds = seeds(32, 100);
    let mut after = 0;
    for seed in seeds {
        let nodes = 3 + 2 * (seed % 2) as u32;
        let mut sim = paxos::cluster(&mixed::baseline(&PAXOS).seed(seed).nodes(nodes).rate(15.0).build());
        let at = 3 * SECOND + seed * 37 % 500 * MILLISECOND;
        let first = if seed % 4 < 2 { 0 } else { nodes / 2 };
        sim.schedule_fault(faults::full_disks(at, 200 * MILLISECOND, first..nodes));
        // Let the requests in flight finish.
        sim.run(at + 40 * MILLISECOND, u64::MAX);
        let before = most_decided(&sim);
        sim.run(at + 200 * MILLISECOND, u64::MAX);
        let full = most_decided(&sim);
        assert_eq!(full, before, "seed {seed}");
        sim.run(at + 3_200 * MILLISECOND, u64::MAX);
        assert!(most_decided(&sim) > full + 10, "seed {seed}: {full}, then {}", most_decided(&sim));
        after += most_decided(&sim) - full;
    }
    println!("single decree: {after} decided in three seconds after the disks had room");
    assert!(after > seeds.scale(3_000), "{after}");
}

/// A server and its client are cut off for a minute. Afterward the timed-out requests are not proposed, the
/// server catches up in batches, and the client gets replies again.
#[test]
fn a_server_that_was_cut_off_soon_serves_again() {
    for seed in 0..6 {
        let mut sim = paxos::cluster(&mixed::baseline(&PAXOS).seed(seed).nodes(3).rate(30.0).build());
        let side = vec![Selector::Node(NodeId(0)), Selector::Node(NodeId(3))];
        let (kind, duration) = (FaultKind::Partition(vec![side]), Some(60 * SECOND));
        let (from, to) = (Vec::new(), Vec::new());
        sim.schedule_fault(faults::between(5 * SECOND, duration, kind, from, to));
        let mut answers = |until: Nanos| {
            sim.run(until, u64::MAX);
            let observations = engine::observations(&mut sim);
            let ok = |observation: &&Observation| {
                observation.node == NodeId(3)
                    && matches!(observation.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. })
            };
            observations.iter().filter(ok).count()
        };
        answers(7 * SECOND);
        assert_eq!(answers(65 * SECOND), 0);
        // Pauses between attempts have grown to 3.2 s.
        answers(69 * SECOND);
        let after = answers(79 * SECOND);
        assert!(after > 75, "seed {seed}: {after} in ten seconds");
    }
}

/// The time from the end of all faults until every client gets a reply (ms).
fn recovery(seed: u64) -> u64 {
    let nodes = [1, 2, 3, 5, 7][seed as usize % 5];
    let mut sim = paxos::cluster(&mixed::baseline(&PAXOS).seed(seed).nodes(nodes).rate(15.0).build());
    let schedule = Schedule { seed, servers: nodes, duration: 2 * SECOND, max_gap: 150 * MILLISECOND };
    schedule.run(&mut sim, |_| true, |_| None, &mut Run::default()).unwrap_or_else(|error| panic!("{error}"));
    let stop = sim.now() + 1;
    for index in 0..sim.core().entries.len() {
        sim.end_fault(index, stop);
    }
    sim.run(stop, u64::MAX);
    let mut observations = engine::observations(&mut sim);
    let mut waiting = vec![NodeId(nodes), NodeId(nodes + 1)];
    (1..=1000)
        .find(|round| {
            observations.clear();
            sim.run(stop + round * 100 * MILLISECOND, u64::MAX);
            sim.drain(&mut observations);
            let ok = |client: &NodeId| {
                let is_success = |observation: &Observation| {
                    observation.node == *client
                        && matches!(
                            observation.kind,
                            ObservationKind::Complete { outcome: Outcome::Ok(_), .. }
                        )
                };
                observations.iter().any(is_success)
            };
            waiting.retain(|client| !ok(client));
            waiting.is_empty()
        })
        .map_or(u64::MAX, |round| round * 100)
}

/// After the faults, only the backoff remains, which is at most 64 times 50 ms.
#[test]
fn every_client_is_answered_soon_after_the_faults() {
    let mut recovery_times: Vec<u64> = seeds(250, 1000).range().map(recovery).collect();
    recovery_times.sort_unstable();
    let last = recovery_times.len() - 1;
    println!(
        "single decree: until all are answered: median {} ms, second most {}, most {}",
        recovery_times[last / 2],
        recovery_times[last - 1],
        recovery_times[last]
    );
    assert!(
        recovery_times[last - 1] <= 10_000 && recovery_times[last] < 100_000,
        "{:?}",
        &recovery_times[last - 9..]
    );
}

fn schedule_write(sim: &mut Cluster<Hosted<Server>>, at: Nanos, client: u32, value: u64) {
    let action = Action { id: "operation".to_owned(), node: Some(NodeId(client)), args: vec![1, 3, value] };
    sim.schedule_action(at, action);
}

fn answered(sim: &mut Cluster<Hosted<Server>>) -> Vec<Nanos> {
    let observations = engine::observations(sim);
    let ok = observations.iter().filter(|observation| {
        matches!(observation.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. })
    });
    ok.map(|observation| observation.time).collect()
}

#[test]
fn progress_if_and_only_if_a_majority_is_up() {
    for nodes in 1..=7 {
        for up in 0..1u32 << nodes {
            let mut sim = paxos::cluster(&mixed::baseline(&PAXOS).seed(7).nodes(nodes).rate(50.0).build());
            let from = (0..nodes).filter(|n| up & (1 << n) == 0).map(|n| Selector::Node(NodeId(n))).collect();
            let (kind, to) = (FaultKind::Crash { host: true }, Vec::new());
            sim.schedule_fault(faults::between(0, None, kind, from, to));
            sim.run(4 * SECOND, u64::MAX);
            // Only servers with a client count, because a client stays with its server.
            let latest_request = up & 0b11 > 0;
            let decides = latest_request && up.count_ones() * 2 > nodes;
            assert_eq!(most_decided(&sim) > 1, decides, "up: {up:b} of {nodes}");
        }
    }
}

/// Without contention, a decree takes the client's round trip, the proposer's sync of its ballot, and twice
/// the second fastest peer's round trip and sync. It needs 4(n-1) messages to decide and n-1 to announce.
#[test]
fn decree_latency_and_message_count_match_the_formula() {
    for slowest in [40, 400] {
        let mut setup = mixed::baseline(&PAXOS).seed(1).nodes(5).rate(0.001).build();
        (setup.workload.clients, setup.workload.timeout) = (1, 10 * SECOND);
        setup.workload.start = 3000 * SECOND;
        setup = with_param(setup, "service", Value::Duration(0));
        setup = with_param(setup, "timeout", Value::Duration(5 * SECOND));
        setup.overrides = (1..=5)
            .map(|n| {
                let sync = Value::Distribution(Distribution::Constant(n * MILLISECOND));
                (format!("n{n}"), with_param(setup.clone(), "sync", sync).settings)
            })
            .collect();
        let constant = |ms| Profile::new(Distribution::Constant(ms * MILLISECOND), Transport::Datagram);
        setup.network = Network::uniform(constant(5));
        for (index, ms) in [3, 7, 12, slowest].into_iter().enumerate() {
            setup.network.profiles.push(constant(ms));
            let (follower, index) = (index as u32 + 1, index as u16 + 1);
            setup.network.by_link.insert(DirectedLink { from: 0, to: follower }, index);
            setup.network.by_link.insert(DirectedLink { from: follower, to: 0 }, index);
        }
        let mut sim = paxos::cluster(&setup);
        schedule_write(&mut sim, SECOND, 5, 9);
        sim.run(4 * SECOND, u64::MAX);
        let end = answered(&mut sim);
        assert_eq!(end, [SECOND + (5 + 1 + 17 + 17 + 5) * MILLISECOND]);
        let arrived = |label: u8| {
            sim.core().trace.iter().filter(|r| r.kind == Kind::Arrive && r.label == label).count()
        };
        // Prepare, Promise, Accept, Accepted, Refused, Decided.
        assert_eq!([2, 3, 4, 5, 6, 7].map(arrived), [4, 4, 4, 4, 0, 4]);
    }
}

/// Two proposers start at the same moment with equal delays. Without backoff neither ever wins, and with
/// random backoff both soon finish.
#[test]
fn a_duel_ends_with_a_random_pause_and_never_without_one() {
    let duel = |backoff: &'static str, seed: u64| {
        let mut setup = mixed::baseline(&PAXOS)
            .seed(seed)
            .nodes(5)
            .rate(0.001)
            .param("backoff", Value::Choice(backoff))
            .build();
        (setup.workload.clients, setup.workload.timeout, setup.workload.retries) = (2, 60 * SECOND, 0);
        setup.workload.start = 3000 * SECOND;
        setup.network =
            Network::uniform(Profile::new(Distribution::Constant(10 * MILLISECOND), Transport::Datagram));
        let mut sim = paxos::cluster(&setup);
        schedule_write(&mut sim, SECOND, 5, 1);
        schedule_write(&mut sim, SECOND + 5 * MILLISECOND, 6, 2);
        sim.run(30 * SECOND, u64::MAX);
        let refused: u64 = sim.nodes().iter().filter_map(Hosted::server).map(|server| server.preempted).sum();
        (answered(&mut sim), refused)
    };
    for seed in 0..20 {
        let (none, refused) = duel("none", seed);
        assert!(none.is_empty() && refused > 300, "{none:?}, {refused} refused");
    }
    let mut worst = 0;
    for seed in 0..200 {
        let (random, _) = duel("random", seed);
        assert_eq!(random.len(), 2, "seed {seed}");
        worst = worst.max(random[1] - SECOND);
    }
    println!("duels of 200 seeds with a random pause: the longest took {} ms", worst / MILLISECOND);
    assert!(worst < 3 * SECOND, "{worst}");
}
