//! Multi-Paxos: invariants under random faults, exact latencies and message counts, planted bugs, and the
//! loss of primary order.

use netsplit_parts::host::Hosted;
use netsplit_parts::paxos::{self, Command, Role};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::watch::Watch as _;
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_multi_paxos::{self as multi_paxos, MULTI_PAXOS, Server, Watch};
use netsplit_testkit::schedules::mixed::{self, Observer, Schedule};
use netsplit_testkit::{ClientHistory, engine, faults, requested_seed, seeds, with_param};

#[derive(Default)]
struct Run {
    watch: Watch,
    clients: ClientHistory,
    order_lost: u64,
    /// Whether several proposals may be outstanding, in which case primary order is not guaranteed.
    outstanding: bool,
    /// The number of primary order violations.
    order_violations: u64,
    checked: usize,
}

impl Observer<Hosted<Server>> for Run {
    fn after_event(
        &mut self,
        sim: &Cluster<Hosted<Server>>,
        node_id: NodeId,
        up: &[bool],
    ) -> Result<(), String> {
        let nodes = sim.nodes();
        match self.watch.after(nodes, node_id, up) {
            Some(violation) if violation.invariant == "primary_order" && self.outstanding => {
                self.order_violations += 1
            }
            Some(violation) => return Err(format!("{violation:?}")),
            None => {}
        }
        // Only a command that a client requested may be decided.
        for value in &self.watch.log.decided[self.checked..] {
            if let Command::Client(client, operation) = value.command
                && self.clients.invoked.get(&(client.0, operation.number)) != Some(&operation)
            {
                return Err(format!("validity: nobody asked for {operation:?}"));
            }
        }
        self.checked = self.watch.log.decided.len();
        Ok(())
    }
    fn observe(&mut self, observations: &[Observation]) -> Result<(), String> {
        self.clients.record(observations);
        Ok(())
    }
}

fn run_schedule(seed: u64, bug: &'static str) -> Result<Run, String> {
    run_with_window(seed, bug, 16)
}

/// Runs with at most `window` outstanding proposals.
fn run_with_window(seed: u64, bug: &'static str, window: i64) -> Result<Run, String> {
    let nodes = 3 + 2 * (seed % 2) as u32;
    let setup = mixed::baseline(&MULTI_PAXOS).seed(seed).nodes(nodes).rate(40.0).planted_bug(bug).build();
    let mut sim = multi_paxos::cluster(&with_param(setup, "window", Value::Int(window)));
    let mut run = Run { outstanding: window > 1, ..Run::default() };
    // Target the leader with the highest ballot.
    let pick_target = |nodes: &[Hosted<Server>]| {
        let leads = |index: &usize| {
            nodes[*index]
                .server()
                .filter(|server| server.core.role == Role::Leading)
                .map(|server| server.core.ballot)
        };
        (0..nodes.len()).filter(|index| leads(index).is_some()).max_by_key(leads)
    };
    let schedule = Schedule { seed, servers: nodes, duration: 10 * SECOND, max_gap: 300 * MILLISECOND };
    schedule.run(&mut sim, |_| true, pick_target, &mut run)?;
    run.clients.check_linearizable()?;
    // Acknowledged writes are accepted on a majority's disks.
    for (key, value) in &run.clients.acked_writes {
        let is_write = |v: &paxos::Value| matches!(v.command, Command::Client(_, op) if (op.key, op.value) == (*key, *value));
        let holds = |node: &u32| {
            let disk = sim.disk(NodeId(*node));
            disk.chosen.iter().any(is_write) || disk.accepted.values().any(|(_, v)| is_write(v))
        };
        let copies = (0..nodes).filter(holds).count() as u32;
        if copies * 2 <= nodes {
            return Err(format!("durability: acknowledged value {value:x} is on {copies} of {nodes} disks"));
        }
    }
    run.order_lost = sim
        .nodes()
        .iter()
        .filter_map(Hosted::server)
        .map(|server| server.core.skipped_commands)
        .max()
        .unwrap_or(0);
    Ok(run)
}

fn reproduce(seed: u64, error: &str) -> String {
    format!(
        "{error}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols multi_paxos::protocol::one_schedule"
    )
}

#[test]
fn safety_under_random_schedules() {
    let seeds = seeds(250, 1000);
    let (mut decided, mut compared, mut ballots, mut writes, mut reads, mut lost) = (0, 0, 0, 0, 0, 0);
    for seed in seeds {
        let run = run_schedule(seed, "none").unwrap_or_else(|error| panic!("{}", reproduce(seed, &error)));
        decided += run.watch.log.decided.len();
        compared += run.watch.log.compared;
        ballots += run.watch.log.ballots;
        writes += run.clients.acked_writes.len();
        reads += run.clients.reads;
        // The converse does not hold, because the server that saw the loss may be down at the end.
        assert!(run.order_violations > 0 || run.order_lost == 0, "seed {seed}");
        lost += run.order_lost;
    }
    println!(
        "paxos: {decided} decided, {compared} times compared, {ballots} leaders, {writes} writes, {reads} reads, {lost} lost before later ones"
    );
    assert!(decided > seeds.scale(80_000) && ballots > seeds.scale(2_500), "{decided} {ballots}");
    assert!(compared > seeds.scale(200_000), "{compared}");
    assert!(writes > seeds.scale(40_000) && reads > seeds.scale(40_000), "{writes} {reads}");
    assert!(lost > seeds.scale(500), "several proposals outstanding keep no order");
}

#[test]
fn one_outstanding_proposal_preserves_primary_order() {
    let seeds = seeds(80, 300);
    let mut decided = 0;
    for seed in seeds {
        let run = run_with_window(seed, "none", 1)
            .unwrap_or_else(|error| panic!("seed {seed}, one outstanding: {error}"));
        assert_eq!(run.order_lost, 0, "seed {seed}");
        decided += run.watch.log.decided.len();
    }
    println!("paxos, one outstanding: {decided} decided");
    assert!(decided > seeds.scale(10_000), "{decided}");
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
            "paxos, {bug}: stopped after {} hits: promise {}, chosen {}, agreement {}, validity {}, clients {}, durability {}",
            caught.len(),
            count_of("paxos_promise"),
            count_of("paxos_chosen"),
            count_of("paxos_agreement"),
            count_of("paxos_validity"),
            count_of("linearizable"),
            count_of("durability")
        );
        assert!(caught.len() >= 20, "{bug}: {}", caught.len());
    }
}

/// Makes a node learn a decision that was never made.
#[test]
fn an_unproposed_decision_is_reported_once() {
    let mut sim = multi_paxos::cluster(&mixed::baseline(&MULTI_PAXOS).seed(1).nodes(3).rate(40.0).build());
    let (mut watch, mut violations) = (Watch::default(), Vec::new());
    for events in 0..10_000 {
        sim.run(20 * SECOND, 1);
        let mut index = sim.core().trace.last().map_or(0, |record| record.node);
        if events == 5_000 {
            assert!(violations.is_empty(), "{violations:?}");
            let knows = |index: &u32| {
                let server = sim.nodes()[*index as usize].server();
                server.is_some_and(|server| server.core.decided() == watch.log.decided.len() as u64)
            };
            let first = (0..3).find(knows).expect("whoever knew the last one first");
            let Hosted::Server(server) = sim.node_mut(NodeId(first)) else { panic!("a server") };
            let mut value = *watch.log.decided.last().expect("something is decided");
            value.serial += 1_000_000;
            server.core.chosen.push(value);
            index = first;
        }
        violations
            .extend(watch.after(sim.nodes(), NodeId(index), &[true; 5]).map(|violation| violation.invariant));
    }
    assert_eq!(
        violations.iter().filter(|invariant| **invariant == "paxos_validity").count(),
        1,
        "{violations:?}"
    );
}

fn most_decided(sim: &Cluster<Hosted<Server>>) -> u64 {
    sim.nodes().iter().filter_map(Hosted::server).map(|server| server.core.decided()).max().unwrap_or(0)
}

/// All disks, or a majority of them, are full for 200 ms. No request from that period is decided, and the
/// cluster recovers afterward.
#[test]
fn a_full_disk_blocks_progress_only_while_it_is_full() {
    let seeds = seeds(32, 100);
    let (mut during, mut after) = (0, 0);
    for seed in seeds {
        let nodes = 3 + 2 * (seed % 2) as u32;
        let mut sim =
            multi_paxos::cluster(&mixed::baseline(&MULTI_PAXOS).seed(seed).nodes(nodes).rate(40.0).build());
        let at = 3 * SECOND + seed * 37 % 500 * MILLISECOND;
        let first = if seed % 4 < 2 { 0 } else { nodes / 2 };
        sim.schedule_fault(faults::full_disks(at, 200 * MILLISECOND, first..nodes));
        // Let the requests in flight finish.
        sim.run(at + 40 * MILLISECOND, u64::MAX);
        let before = most_decided(&sim);
        sim.run(at + 200 * MILLISECOND, u64::MAX);
        let full = most_decided(&sim);
        assert_eq!(full, before, "seed {seed}");
        sim.run(at + 240 * MILLISECOND, u64::MAX);
        during += most_decided(&sim) - full;
        sim.run(at + 2_200 * MILLISECOND, u64::MAX);
        assert!(most_decided(&sim) > full + 40, "seed {seed}: {full}, then {}", most_decided(&sim));
        assert!(
            sim.nodes().iter().filter_map(Hosted::server).all(|server| server.core.refused_writes() == 0),
            "seed {seed}"
        );
        after += most_decided(&sim) - full;
    }
    println!("paxos: {during} slots that had waited for room, {after} in two seconds after it");
    assert!(during > seeds.scale(500) && after > seeds.scale(8_000), "{during} {after}");
}

/// n1 leads, and its followers have different latencies and sync times.
fn idle_cluster(slowest: u64) -> Cluster<Hosted<Server>> {
    let mut setup = mixed::baseline(&MULTI_PAXOS).seed(1).nodes(5).rate(0.01).build();
    setup.workload.clients = 1;
    setup.workload.timeout = 10 * SECOND;
    setup.settings.set("service", Value::Duration(0)).unwrap();
    setup.overrides = (1..=5)
        .map(|n| {
            let mut overrides = setup.settings.clone();
            let (min, max) = if n == 1 { (100, 100) } else { (3_000, 4_000) };
            overrides.set("election_min", Value::Duration(min * MILLISECOND)).unwrap();
            overrides.set("election_max", Value::Duration(max * MILLISECOND)).unwrap();
            overrides.set("sync", Value::Distribution(Distribution::Constant(n * MILLISECOND))).unwrap();
            (format!("n{n}"), overrides)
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
    let mut sim = multi_paxos::cluster(&setup);
    // Just after a heartbeat at a whole tenth of a second and the leader's sync of its promise.
    sim.run(2 * SECOND + 10 * MILLISECOND, u64::MAX);
    sim
}

/// A commit takes the client's round trip, plus the longer of the leader's sync and the second fastest
/// follower's round trip and sync. Without batching it needs 2(n-1) messages between servers.
#[test]
fn write_latency_and_message_count_match_the_formula() {
    for slowest in [40, 45] {
        let mut sim = idle_cluster(slowest);
        let start = sim.now();
        let action = Action { id: "operation".to_owned(), node: Some(NodeId(5)), args: vec![1, 3, 9] };
        sim.schedule_action(start + 1, action);
        let events = sim.events();
        sim.run(start + SECOND, u64::MAX);
        let observations = engine::observations(&mut sim);
        let end = observations.iter().find(|observation| {
            matches!(observation.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. })
                && observation.time > start
        });
        assert_eq!(end.map(|observation| observation.time - start - 1), Some((5 + 17 + 5) * MILLISECOND));
        let arrived = |label: u8| {
            let trace = sim.core().trace.iter();
            let messages = trace.filter(|r| {
                r.event > events && r.kind == netsplit_sim::trace::Kind::Arrive && r.label == label
            });
            messages.count()
        };
        assert_eq!((arrived(4), arrived(5)), (4, 4), "Accept and Accepted");
    }
}

#[test]
fn progress_if_and_only_if_a_majority_is_up() {
    for nodes in 3..=7u32 {
        for up in 0..1u32 << nodes {
            let mut sim =
                multi_paxos::cluster(&mixed::baseline(&MULTI_PAXOS).seed(7).nodes(nodes).rate(50.0).build());
            let from = (0..nodes).filter(|n| up & (1 << n) == 0).map(|n| Selector::Node(NodeId(n))).collect();
            let kind = FaultKind::Crash { host: true };
            sim.schedule_fault(faults::on(0, None, kind, from));
            sim.run(5 * SECOND, u64::MAX);
            let decided =
                sim.nodes().iter().filter_map(Hosted::server).any(|server| server.core.decided() > 1);
            assert_eq!(decided, up.count_ones() * 2 > nodes, "up: {up:b} of {nodes}");
        }
    }
}

/// The leader proposes two commands and crashes, and only the second reaches any follower.
fn first_lost(window: i64) -> (u64, Vec<u64>) {
    let mut setup =
        mixed::baseline(&MULTI_PAXOS).seed(1).nodes(3).rate(0.01).param("window", Value::Int(window)).build();
    setup.workload.clients = 1;
    setup.workload.timeout = 20 * SECOND;
    setup.overrides = (1..=3)
        .map(|n| {
            let mut overrides = setup.settings.clone();
            for id in ["election_min", "election_max"] {
                overrides.set(id, Value::Duration(n * 500 * MILLISECOND)).unwrap();
            }
            (format!("n{n}"), overrides)
        })
        .collect();
    setup.network =
        Network::uniform(Profile::new(Distribution::Constant(2 * MILLISECOND), Transport::Datagram));
    let mut sim = multi_paxos::cluster(&setup);
    let start = 2 * SECOND + 30 * MILLISECOND;
    for (after, value) in [(0, 1), (10, 2)] {
        let action =
            Action { id: "operation".to_owned(), node: Some(NodeId(3)), args: vec![1, value, value] };
        sim.schedule_action(start + after * MILLISECOND, action);
    }
    let mut fault = |at, length, kind| {
        let (from, to) = (vec![Selector::Node(NodeId(0))], Vec::new());
        sim.schedule_fault(faults::between(at, length, kind, from, to));
    };
    // The first proposal's messages are lost, its answers as well; then the leader crashes for three seconds.
    let cut = FaultKind::Partition(vec![vec![Selector::Node(NodeId(0)), Selector::Node(NodeId(3))]]);
    fault(start + MILLISECOND, 6 * MILLISECOND, cut);
    fault(start + 20 * MILLISECOND, 3 * SECOND, FaultKind::Crash { host: true });
    sim.run(10 * SECOND, u64::MAX);
    let server = sim.nodes()[1].server().expect("n2");
    let keys = server.core.chosen.iter().filter_map(|value| match value.command {
        Command::Client(_, operation) => Some(operation.key),
        Command::Noop | Command::Members(_) => None,
    });
    (server.core.skipped_commands, keys.collect())
}

#[test]
fn pipelining_can_lose_a_proposal_and_decide_a_later_one() {
    let (lost, keys) = first_lost(16);
    assert_eq!((lost, keys.first()), (1, Some(&2)), "{keys:?}");
    let (lost, keys) = first_lost(1);
    assert_eq!((lost, keys.contains(&2) && !keys.contains(&1)), (0, false), "{keys:?}");
}

/// A retried command is not applied twice, even after its reply has left the deduplication cache.
#[test]
fn a_late_retry_is_applied_once() {
    for seed in 0..12 {
        let mut setup = mixed::baseline(&MULTI_PAXOS).seed(seed).nodes(3).rate(20.0).build();
        (setup.workload.timeout, setup.workload.retries) = (300 * MILLISECOND, 5);
        let mut sim = multi_paxos::cluster(&setup);
        let mut fault = |at, length, kind, from| {
            let (at, duration, to) = (at * SECOND, Some(length * SECOND), Vec::new());
            sim.schedule_fault(faults::between(at, duration, kind, from, to));
        };
        fault(1, 20, FaultKind::TrafficSpike(3.0), Vec::new());
        fault(15, 10, FaultKind::Loss(0.1), vec![Selector::All]);
        let (mut clients, mut observations) = (ClientHistory::default(), Vec::new());
        sim.run(30 * SECOND, u64::MAX);
        sim.drain(&mut observations);
        clients.record(&observations);
        assert!(clients.acked_writes.len() > 500, "{}", clients.acked_writes.len());
        clients.check_linearizable().unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    }
}

/// The time from the end of all faults until a leader decides a slot in its own ballot, in maximum election
/// timeouts. All servers are up, and delays are below a tenth of the timeout.
fn recovery(seed: u64) -> u64 {
    let nodes = [1, 2, 3, 5, 7, 15][seed as usize % 6];
    let mut sim =
        multi_paxos::cluster(&mixed::baseline(&MULTI_PAXOS).seed(seed).nodes(nodes).rate(40.0).build());
    let pick_target = |nodes: &[Hosted<Server>]| {
        nodes.iter().position(|node| node.server().is_some_and(|server| server.core.role == Role::Leading))
    };
    let schedule = Schedule { seed, servers: nodes, duration: 2 * SECOND, max_gap: 150 * MILLISECOND };
    schedule
        .run(&mut sim, |_| true, pick_target, &mut Run { outstanding: true, ..Run::default() })
        .unwrap_or_else(|error| panic!("{error}"));
    let stop = sim.now() + 1;
    for index in 0..sim.core().entries.len() {
        sim.end_fault(index, stop);
    }
    sim.run(stop, u64::MAX);
    let highest = highest_leader_ballot(&sim);
    (1..=200)
        .find(|round| {
            sim.run(stop + round * 600 * MILLISECOND, u64::MAX);
            let leads = |core: &paxos::Replica| {
                let has_decided =
                    core.chosen.iter().next_back().is_some_and(|value| value.origin == core.ballot);
                core.role == Role::Leading && core.ballot >= highest && has_decided
            };
            sim.nodes().iter().filter_map(Hosted::server).any(|server| leads(&server.core))
        })
        .unwrap_or(u64::MAX)
}

/// The highest ballot of any leader.
fn highest_leader_ballot(sim: &Cluster<Hosted<Server>>) -> u64 {
    let servers = sim.nodes().iter().filter_map(Hosted::server);
    servers
        .map(|server| if server.core.role == Role::Leading { server.core.ballot } else { 0 })
        .max()
        .unwrap_or(0)
}

#[test]
fn a_leader_is_elected_soon_after_the_faults() {
    let mut rounds: Vec<u64> = seeds(250, 1000).range().map(recovery).collect();
    rounds.sort_unstable();
    let last = rounds.len() - 1;
    println!(
        "paxos: timeouts until a leader stands: median {}, second most {}, most {}",
        rounds[last / 2],
        rounds[last - 1],
        rounds[last]
    );
    assert!(rounds[last - 1] <= 20 && rounds[last] <= 200, "{:?}", &rounds[last - 9..]);
}

/// A fast clock counts a nanosecond in less than one real nanosecond, so its timers must round up.
#[test]
fn a_client_whose_clock_drifts_does_not_stop_time() {
    for ppm in (-20..=20).map(|step| f64::from(step) * 9_973.0) {
        let mut sim =
            multi_paxos::cluster(&mixed::baseline(&MULTI_PAXOS).seed(3).nodes(3).rate(40.0).build());
        let kind = FaultKind::ClockDrift(ppm);
        let from = vec![Selector::Role(1)];
        sim.schedule_fault(faults::on(1, None, kind, from));
        let kind = FaultKind::Crash { host: true };
        let from = vec![Selector::Role(0)];
        let duration = Some(2 * SECOND);
        sim.schedule_fault(faults::on(SECOND, duration, kind, from));
        sim.run(10 * SECOND, 100_000);
        assert_eq!(sim.now(), 10 * SECOND, "{ppm}");
    }
}
