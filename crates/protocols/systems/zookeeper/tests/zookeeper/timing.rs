//! Exact latencies and message counts of ZooKeeper: commits, quorums, recovery of a follower, and lock
//! notifications.

use netsplit_parts::record::Setup;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_zookeeper::{self as zookeeper, Step, ZOOKEEPER, counter};
use netsplit_testkit::{engine, faults};

use crate::zookeeper::ensemble::{Ensemble, baseline, contenders, servers};

const WARM_UP: Nanos = 5 * SECOND;

/// Builds a setup with one idle client and 5 ms links, except for `one_way` ms between the last server and
/// each other one. Server k syncs in k ms. Histories are equal, so the last server wins the election by its
/// id.
fn idle_setup(one_way: &[u64]) -> Setup {
    let nodes = one_way.len() as u32 + 1;
    let mut setup = baseline().nodes(nodes).build();
    setup.workload.clients = 1;
    setup.workload.think = Distribution::Constant(3600 * SECOND);
    setup.workload.timeout = 10 * SECOND;
    // Make pings rare enough not to interfere.
    setup.settings.set("tick", Value::Duration(4 * SECOND)).unwrap();
    setup.settings.set("service", Value::Duration(0)).unwrap();
    setup.overrides = (1..=u64::from(nodes))
        .map(|n| {
            let mut settings = setup.settings.clone();
            settings.set("sync", Value::Distribution(Distribution::Constant(n * MILLISECOND))).unwrap();
            (format!("n{n}"), settings)
        })
        .collect();
    let profile = |ms: u64| Profile::new(Distribution::Constant(ms * MILLISECOND), Transport::Stream);
    setup.network = Network::uniform(profile(5));
    for (follower, ms) in (0u32..).zip(one_way) {
        setup.network.profiles.push(profile(*ms));
        let index = follower as u16 + 1;
        setup.network.by_link.insert(DirectedLink { from: nodes - 1, to: follower }, index);
        setup.network.by_link.insert(DirectedLink { from: follower, to: nodes - 1 }, index);
    }
    setup
}

/// Sends one write to a server and returns its latency.
fn write(sim: &mut Ensemble, at: Nanos, server: u32, value: u64) -> Nanos {
    let client = sim.nodes().len() as u32 - 1;
    let args = vec![1, 3, value, 0, u64::from(server) + 1];
    let action = Action { id: "operation".to_owned(), node: Some(NodeId(client)), args };
    sim.schedule_action(at, action);
    sim.run(at + SECOND, u64::MAX);
    let observations = engine::observations(sim);
    let done = observations.iter().find(|observation| {
        matches!(observation.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. })
            && observation.time > at
    });
    done.expect("it is answered").time - at
}

/// A write takes the client's two hops plus the commit. The leader's sync runs in parallel with the round
/// trip and sync of the floor(n/2)-th fastest follower. A write at a follower adds a hop to the leader and
/// the COMMIT's hop back.
#[test]
fn write_latency_matches_the_formula() {
    for slowest in [40, 400] {
        // The one-way latencies of the followers n1 to n4. The leader n5 syncs in 5 ms.
        let one_way = [3, 7, slowest, 12];
        let mut sim = zookeeper::cluster(&idle_setup(&one_way));
        sim.run(WARM_UP, u64::MAX);
        assert!(servers(&sim)[4].established(), "the highest id leads");
        // 2·3+1, 2·7+2, 2·12+4, … : the second fastest, 16 ms.
        let quorum = 16;
        assert_eq!(write(&mut sim, WARM_UP + 1, 4, 7), (5 + quorum + 5) * MILLISECOND);
        for (at, follower) in [(2, 0), (4, 1)] {
            let hop = one_way[follower as usize];
            let latency = write(&mut sim, WARM_UP + at * SECOND, follower, 8 + at);
            assert_eq!(latency, (5 + hop + quorum + hop + 5) * MILLISECOND, "at n{}", follower + 1);
        }
    }
}

/// Runs simultaneous compare-and-sets on key 3, each given as (expected, new, server). Returns their results,
/// and the znode's final data and version.
fn run_concurrent_cas(broken: &'static str, all: &[(u64, u64, u32)]) -> (Vec<Option<u64>>, (u64, u32)) {
    let mut setup = idle_setup(&[5, 5]);
    for (_, settings) in &mut setup.overrides {
        settings.set("broken", Value::Choice(broken)).unwrap();
    }
    let mut sim = zookeeper::cluster(&setup);
    let client = Some(NodeId(sim.nodes().len() as u32 - 1));
    sim.run(WARM_UP, u64::MAX);
    write(&mut sim, WARM_UP + 1, 2, 7);
    for (expected, value, server) in all {
        let args = vec![2, 3, *value, *expected, u64::from(*server) + 1];
        sim.schedule_action(WARM_UP + 2 * SECOND, Action { id: "operation".to_owned(), node: client, args });
    }
    sim.run(WARM_UP + 4 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    let answers = observations.iter().filter_map(|observation| match observation.kind {
        ObservationKind::Complete { number, outcome: Outcome::Ok(answer), .. } => Some((number, answer)),
        _ => None,
    });
    let mut answers: Vec<_> = answers.collect();
    answers.sort_unstable();
    let states: Vec<_> = servers(&sim).iter().map(|server| server.tree.data_and_version(3)).collect();
    assert!(states.iter().all(|one| *one == states[0]), "{states:?}");
    (answers.into_iter().map(|(_, answer)| answer).collect(), states[0])
}

/// A compare-and-set with the wrong expected value writes nothing. If two read the same version on different
/// servers, the second fails with BadVersion.
#[test]
fn a_compare_and_set_succeeds_once_per_version() {
    assert_eq!(run_concurrent_cas("none", &[(7, 8, 0)]), (vec![Some(1)], (8, 2)));
    assert_eq!(run_concurrent_cas("none", &[(6, 8, 0)]), (vec![Some(0)], (7, 1)));
    assert_eq!(run_concurrent_cas("none", &[(0, 8, 0)]), (vec![Some(0)], (7, 1)));
    let (answers, (value, version)) = run_concurrent_cas("none", &[(7, 8, 0), (7, 9, 1)]);
    assert_eq!((answers.iter().flatten().sum::<u64>(), version), (1, 2), "{answers:?}");
    assert_eq!(answers, if value == 8 { [Some(1), Some(0)] } else { [Some(0), Some(1)] });
    // With version -1, both succeed.
    assert_eq!(run_concurrent_cas("no_version", &[(7, 8, 0), (7, 9, 1)]).0, [Some(1), Some(1)]);
}

/// A commit costs 2(n-1) messages for PROPOSAL and ACK, plus n-1 because COMMIT is a separate message.
#[test]
fn a_commit_costs_three_messages_a_follower() {
    for nodes in 3..=7u64 {
        let mut sim = zookeeper::cluster(&idle_setup(&vec![5; nodes as usize - 1]));
        sim.run(WARM_UP, u64::MAX);
        // A forwarded write costs one more.
        for (round, server, forwarded) in [(1, nodes as u32 - 1, 0), (3, 0, 1)] {
            write(&mut sim, WARM_UP + round * SECOND, server, 9);
            let count = |label: &str| {
                let kind =
                    ZOOKEEPER.messages.iter().position(|kind| kind.label == label).expect("known") as u8;
                let since = WARM_UP + round * SECOND;
                let arrived = |record: &&netsplit_sim::trace::Record| {
                    record.time >= since && record.kind == Kind::Arrive && record.label == kind
                };
                sim.core().trace.iter().filter(arrived).count() as u64
            };
            assert_eq!(count("PROPOSAL"), nodes - 1);
            assert_eq!(count("ACK"), nodes - 1);
            assert_eq!(count("COMMIT"), nodes - 1);
            assert_eq!(count("REQUEST"), forwarded);
        }
    }
}

#[test]
fn progress_if_and_only_if_a_majority_is_up() {
    for nodes in 3..=7 {
        for up in 0..1u32 << nodes {
            let mut sim = zookeeper::cluster(&baseline().seed(7).nodes(nodes).build());
            let down = (0..nodes).filter(|n| up & (1 << n) == 0).map(|n| Selector::Node(NodeId(n))).collect();
            let kind = FaultKind::Crash { host: true };
            sim.schedule_fault(faults::on(0, None, kind, down));
            sim.run(4 * SECOND, u64::MAX);
            let committed = servers(&sim).iter().any(|server| counter(server.tree.zxid) > 1);
            assert_eq!(committed, up.count_ones() * 2 > nodes, "up: {up:b} of {nodes}");
        }
    }
}

/// If all contenders watch the holder, a release wakes them all. If each watches its predecessor, it wakes
/// one.
#[test]
fn a_release_wakes_the_herd_or_one() {
    for (recipe, woken) in [("holder", 9), ("predecessor", 1)] {
        let mut setup = baseline().seed(3).nodes(3).build();
        setup.workload.clients = 0;
        setup.settings.set("contenders", Value::Int(10)).unwrap();
        setup.settings.set("recipe", Value::Choice(recipe)).unwrap();
        let mut sim = zookeeper::cluster(&setup);
        let counts = |sim: &Ensemble| {
            let all = contenders(sim);
            let events: u64 = all.iter().map(|client| client.events).sum();
            let holds = all.iter().filter(|client| client.holds).count();
            assert!(holds <= 1, "{holds} hold the lock");
            (events, all.iter().map(|client| client.acquisitions).sum::<u64>())
        };
        let mut at = 3 * SECOND;
        // Measure between two moments at which one client holds the lock and all others are waiting.
        let mut settled = |sim: &mut Ensemble| loop {
            at += MILLISECOND;
            sim.run(at, u64::MAX);
            let waiting = contenders(sim).iter().filter(|client| client.step == Step::Waiting).count();
            if waiting == 9 && contenders(sim).iter().any(|client| client.step == Step::Holding) {
                return counts(sim);
            }
        };
        let (events, acquisitions) = settled(&mut sim);
        for _ in 0..2000 {
            settled(&mut sim);
        }
        let (later_events, later_acquisitions) = settled(&mut sim);
        println!(
            "{recipe}: {} events for {} releases",
            later_events - events,
            later_acquisitions - acquisitions
        );
        assert!(later_acquisitions - acquisitions > 10);
        assert_eq!(later_events - events, woken * (later_acquisitions - acquisitions));
    }
}

/// The leader n3 crashes with a transaction that only it has logged, and returns under a new leader. Returns
/// the synchronization messages that it receives.
fn sync_messages_on_return(others_write: bool) -> Vec<&'static str> {
    let mut setup = idle_setup(&[5, 5]);
    for (_, settings) in &mut setup.overrides {
        settings.set("tick", Value::Duration(500 * MILLISECOND)).unwrap();
    }
    let mut sim = zookeeper::cluster(&setup);
    sim.run(WARM_UP, u64::MAX);
    assert!(servers(&sim)[2].established());
    write(&mut sim, WARM_UP + 1, 2, 7);
    let fault = |sim: &mut Ensemble, at: Nanos, kind: FaultKind, from: u32, to: Vec<u32>, span: Nanos| {
        let node = |n: u32| Selector::Node(NodeId(n));
        let (from, to) = (vec![node(from)], to.into_iter().map(node).collect());
        sim.schedule_fault(faults::between(at, span, kind, from, to));
    };
    let cut = WARM_UP + 2 * SECOND;
    fault(&mut sim, cut, FaultKind::Cut, 2, vec![0, 1], 5 * SECOND);
    fault(&mut sim, cut + SECOND, FaultKind::Crash { host: false }, 2, Vec::new(), 20 * SECOND);
    let client = NodeId(sim.nodes().len() as u32 - 1);
    let action = Action { id: "operation".to_owned(), node: Some(client), args: vec![1, 3, 8, 0, 3] };
    sim.schedule_action(cut + MILLISECOND, action);
    sim.run(cut + 15 * SECOND, u64::MAX);
    assert!(servers(&sim)[1].established(), "the next id leads");
    if others_write {
        write(&mut sim, cut + 16 * SECOND, 1, 9);
    }
    sim.run(cut + 30 * SECOND, u64::MAX);
    assert_eq!(servers(&sim)[2].tree, servers(&sim)[1].tree);
    let has_arrived = |label: &&str| {
        let kind = ZOOKEEPER.messages.iter().position(|kind| kind.label == *label).expect("known") as u8;
        let since = cut + 20 * SECOND;
        sim.core().trace.iter().any(|record| {
            record.time >= since && record.node == 2 && record.kind == Kind::Arrive && record.label == kind
        })
    };
    ["DIFF", "TRUNC", "SNAP"].into_iter().filter(has_arrived).collect()
}

/// `syncFollower` of LearnerHandler.java, since 3.5.0.
#[test]
fn trunc_is_used_only_within_an_epoch() {
    assert_eq!(sync_messages_on_return(false), ["TRUNC"]);
    assert_eq!(sync_messages_on_return(true), ["SNAP"]);
}

/// Followers and their leader close a silent connection after syncLimit ticks, long before the kernel does.
#[test]
fn a_silent_connection_is_closed_after_the_sync_limit() {
    let mut setup = idle_setup(&[5, 5]);
    for (_, settings) in &mut setup.overrides {
        settings.set("tick", Value::Duration(SECOND)).unwrap();
        settings.set("sync_limit", Value::Int(3)).unwrap();
    }
    let mut sim = zookeeper::cluster(&setup);
    sim.run(WARM_UP, u64::MAX);
    let (from, to) = (vec![Selector::Node(NodeId(0))], vec![Selector::Node(NodeId(2))]);
    let (duration, kind) = (Some(60 * SECOND), FaultKind::Cut);
    sim.schedule_fault(faults::between(WARM_UP + 1, duration, kind, from, to));
    sim.run(WARM_UP + 20 * SECOND, u64::MAX);
    let broken = sim
        .core()
        .trace
        .iter()
        .find(|record| record.kind == Kind::ConnectionLost && record.node == 2)
        .map(|record| record.time);
    assert!(broken.is_some_and(|at| (3 * SECOND..5 * SECOND).contains(&(at - WARM_UP))), "{broken:?}");
}
