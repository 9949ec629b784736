//! ZooKeeper's sessions and the lock built on them: expiry, moves between servers, and the client's choice of
//! server.

use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_zookeeper::{self as zookeeper, Role, Step, ZOOKEEPER};
use netsplit_testkit::faults;

use crate::zookeeper::ensemble;
use crate::zookeeper::ensemble::{Ensemble, baseline, contenders, servers};

/// Builds an ensemble with 5 ms links, 1 s ticks and no clients other than contenders. The last server leads.
/// The first contender is connected to n2, because n1 refused it during the election.
fn connected_ensemble(
    nodes: u32,
    contenders: i64,
    session: Nanos,
    hold: Nanos,
    stream_timeout: Nanos,
) -> Ensemble {
    let candidates = (0..100).map(|seed| {
        let mut sim = build_ensemble(seed, nodes, contenders, session, hold, stream_timeout);
        run_until(&mut sim, 20 * SECOND, |sim| ensemble::contenders(sim)[0].connected());
        sim
    });
    let has_expected_layout = |sim: &Ensemble| {
        let last_server_leads = servers(sim).last().is_some_and(|server| server.established());
        last_server_leads && ensemble::contenders(sim)[0].server() == NodeId(1)
    };
    candidates.into_iter().find(has_expected_layout).expect("some seed")
}

fn build_ensemble(
    seed: u64,
    nodes: u32,
    contenders: i64,
    session: Nanos,
    hold: Nanos,
    stream_timeout: Nanos,
) -> Ensemble {
    let mut setup = baseline().seed(seed).nodes(nodes).build();
    setup.workload.clients = 0;
    let mut set = |id: &str, value: Value| setup.settings.set(id, value).expect("declared");
    set("contenders", Value::Int(contenders));
    set("tick", Value::Duration(SECOND));
    set("sync_limit", Value::Int(20));
    set("session", Value::Duration(session));
    set("hold", Value::Duration(hold));
    setup.network =
        Network::uniform(Profile::new(Distribution::Constant(5 * MILLISECOND), Transport::Stream));
    setup.network.stall_timeout = stream_timeout;
    zookeeper::cluster(&setup)
}

/// Runs until the condition holds, and returns the time.
fn run_until(sim: &mut Ensemble, limit: Nanos, condition: impl Fn(&Ensemble) -> bool) -> Nanos {
    while !condition(sim) {
        assert!(sim.now() < limit, "not within {limit} ns");
        sim.run(sim.now() + MILLISECOND, u64::MAX);
    }
    sim.now()
}

fn count_arrivals(sim: &Ensemble, label: &str, since: Nanos) -> usize {
    let kind = ZOOKEEPER.messages.iter().position(|kind| kind.label == label).expect("known") as u8;
    let records = sim.core().trace.iter();
    records
        .filter(|record| record.time >= since && record.kind == Kind::Arrive && record.label == kind)
        .count()
}

/// p1 sends a delete through n2, which has a slow link to the leader n3, and then reconnects to n3. The
/// delete arrives after the session has moved and is refused, so p1 keeps the lock, as it believes.
#[test]
fn a_request_through_the_server_that_a_session_has_left_is_refused() {
    let mut sim = connected_ensemble(3, 2, 6 * SECOND, 10 * SECOND, 300 * MILLISECOND);
    let released_at = run_until(&mut sim, 40 * SECOND, |sim| contenders(sim)[0].step == Step::Releasing);
    sim.schedule_fault(faults::on_link(sim.now() + 1, SECOND, FaultKind::Latency(5 * SECOND), 1, 2));
    sim.run(released_at + 6 * MILLISECOND, u64::MAX);
    sim.schedule_fault(faults::on_link(sim.now() + 1, 20 * SECOND, FaultKind::Cut, 3, 1));
    let reacquired_at = run_until(&mut sim, released_at + 4 * SECOND, |sim| contenders(sim)[0].holds);
    assert_eq!(
        (contenders(&sim)[0].server(), count_arrivals(&sim, "SESSIONMOVED", released_at)),
        (NodeId(2), 0)
    );
    while sim.now() < reacquired_at + 9 * SECOND {
        sim.run(sim.now() + MILLISECOND, u64::MAX);
        let holders = contenders(&sim).iter().filter(|client| client.holds).count();
        assert!(holders == 1 && contenders(&sim)[0].holds, "at {}", sim.now());
    }
    assert_eq!(count_arrivals(&sim, "SESSIONMOVED", released_at), 1, "the deletion has come, too late");
    run_until(&mut sim, reacquired_at + 11 * SECOND, |sim| contenders(sim)[1].holds);
}

/// n3 revalidates p1's session only after p1 has moved on to n4, so the leader has the wrong owner. p1's
/// request at n4 is refused, and it reconnects instead of waiting forever (ZOOKEEPER-710).
#[test]
fn a_client_reconnects_after_a_late_revalidation_elsewhere() {
    let mut sim = connected_ensemble(5, 2, 12 * SECOND, 20 * SECOND, 300 * MILLISECOND);
    run_until(&mut sim, 40 * SECOND, |sim| contenders(sim)[0].step == Step::Holding);
    let start = sim.now();
    sim.schedule_fault(faults::on_link(sim.now() + 1, 8 * SECOND, FaultKind::Latency(8 * SECOND), 2, 4));
    sim.schedule_fault(faults::on_link(sim.now() + 1, 100 * SECOND, FaultKind::Cut, 5, 1));
    let reconnected_at = run_until(&mut sim, start + 11 * SECOND, |sim| {
        let client = contenders(sim)[0];
        client.connected() && client.server() == NodeId(3)
    });
    // n4's request and its reply have arrived, while n3's request is still in flight.
    assert_eq!(count_arrivals(&sim, "REVALIDATE", start), 2);
    run_until(&mut sim, reconnected_at + 40 * SECOND, |sim| count_arrivals(sim, "SESSIONMOVED", start) > 0);
    run_until(&mut sim, reconnected_at + 60 * SECOND, |sim| contenders(sim)[1].holds);
    assert_eq!(contenders(&sim)[0].expired, 0);
}

/// A client stops claiming the lock when it sends the release, however late the reply is.
#[test]
fn slow_replies_never_give_the_lock_two_holders() {
    let mut sim = connected_ensemble(3, 2, 6 * SECOND, 500 * MILLISECOND, SECOND);
    sim.run(SECOND, u64::MAX);
    for server in 0..3 {
        sim.schedule_fault(faults::on_link(
            sim.now() + 1,
            3600 * SECOND,
            FaultKind::Latency(300 * MILLISECOND),
            server,
            3,
        ));
    }
    while sim.now() < 20 * SECOND {
        sim.run(sim.now() + MILLISECOND, u64::MAX);
        let holders = contenders(&sim).iter().filter(|client| client.holds).count();
        assert!(holders <= 1, "{holders} at {}", sim.now());
    }
    assert!(contenders(&sim).iter().all(|client| client.acquisitions > 5));
}

/// A client abandons a connection attempt after the session timeout divided by the number of servers, and
/// tries the next server within a second.
#[test]
fn a_connection_attempt_times_out_after_its_share_of_the_session_timeout() {
    for nodes in [3, 5] {
        let session = 15 * SECOND;
        let mut sim = connected_ensemble(nodes, 1, session, 0, 3600 * SECOND);
        for server in 1..3 {
            sim.schedule_fault(faults::on_link(sim.now() + 1, 3600 * SECOND, FaultKind::Cut, nodes, server));
        }
        let at = |server| move |sim: &Ensemble| contenders(sim)[0].server() == NodeId(server);
        let left = run_until(&mut sim, 40 * SECOND, at(2));
        let share = session / u64::from(nodes);
        let tried = run_until(&mut sim, 40 * SECOND, at(3 % nodes)) - left;
        assert!(tried >= share && tried <= share + SECOND + MILLISECOND, "{tried} ns for {share} ns");
    }
}

/// A client leaves a silent server after 2/3 of the session timeout, which leaves time to resume the session elsewhere.
#[test]
fn a_session_survives_the_loss_of_its_server() {
    let session = 6 * SECOND;
    let mut sim = connected_ensemble(3, 1, session, 0, 3600 * SECOND);
    let cut_at = run_until(&mut sim, 20 * SECOND, |sim| count_arrivals(sim, "Session ping", 0) == 2);
    sim.schedule_fault(faults::on_link(cut_at + 1, 3600 * SECOND, FaultKind::Cut, 3, 1));
    let waited = run_until(&mut sim, 40 * SECOND, |sim| !contenders(sim)[0].connected()) - cut_at;
    assert!(waited.abs_diff(session * 2 / 3) <= 2 * MILLISECOND, "{waited} ns");
    sim.run(cut_at + 3 * session, u64::MAX);
    assert!(contenders(&sim)[0].holds && contenders(&sim)[0].expired == 0);
}

/// A server without a quorum still accepts TCP connections, so the client keeps its session until there is a leader.
#[test]
fn a_session_outlasts_the_loss_of_the_quorum() {
    let mut sim = connected_ensemble(3, 1, 6 * SECOND, 0, SECOND);
    let start = run_until(&mut sim, 20 * SECOND, |sim| contenders(sim)[0].holds);
    for (a, b) in [(0, 1), (0, 2), (1, 2)] {
        sim.schedule_fault(faults::on_link(start + 1, 30 * SECOND, FaultKind::Cut, a, b));
    }
    sim.run(start + 29 * SECOND, u64::MAX);
    assert!(!contenders(&sim)[0].connected());
    run_until(&mut sim, start + 120 * SECOND, |sim| contenders(sim)[0].connected());
    assert!(contenders(&sim)[0].holds && contenders(&sim)[0].expired == 0);
}

/// Sequence numbers start at 0 and are never reused.
#[test]
fn the_first_sequential_child_is_number_0() {
    let mut sim = connected_ensemble(3, 1, 6 * SECOND, 100 * MILLISECOND, SECOND);
    for child in 0..3 {
        run_until(&mut sim, 20 * SECOND, |sim| {
            contenders(sim)[0].holds && contenders(sim)[0].child == Some(child)
        });
    }
}

/// n1 answers pings but its disk hangs, so the leader disconnects it once a proposal has waited for syncLimit
/// ticks.
#[test]
fn a_follower_that_acknowledges_nothing_is_disconnected() {
    let mut sim = connected_ensemble(3, 1, 6 * SECOND, 300 * MILLISECOND, SECOND);
    sim.run(5 * SECOND, u64::MAX);
    let stalled = sim.now();
    sim.schedule_fault(faults::on_link(sim.now() + 1, 30 * SECOND, FaultKind::StallDisk, 0, 0));
    sim.run(stalled + 20 * SECOND, u64::MAX);
    assert!(servers(&sim).iter().all(|server| server.serving), "syncLimit is 20 ticks");
    run_until(&mut sim, stalled + 22 * SECOND, |sim| servers(sim)[0].role != Role::Following);
    assert!(servers(&sim)[1].serving && servers(&sim)[2].established());
    run_until(&mut sim, stalled + 40 * SECOND, |sim| servers(sim).iter().all(|server| server.serving));
}

/// A disconnected client keeps its ephemeral znode until the leader expires its session. It gives up the lock
/// only after 4/3 of the session timeout.
#[test]
fn a_session_expires_at_the_leader_first() {
    let mut setup = baseline().seed(5).nodes(3).build();
    setup.workload.clients = 0;
    setup.settings.set("contenders", Value::Int(2)).unwrap();
    setup.settings.set("hold", Value::Duration(0)).unwrap();
    let timeout = 600 * MILLISECOND;
    let mut sim = zookeeper::cluster(&setup);
    sim.run(2 * SECOND, u64::MAX);
    let holder = contenders(&sim).iter().position(|client| client.holds).expect("one holds it");
    let from = vec![Selector::Node(NodeId(3 + holder as u32))];
    let cut = faults::on(2 * SECOND, 2 * SECOND, FaultKind::Partition(vec![from.clone()]), Vec::new());
    sim.schedule_fault(cut);
    // The session lasts a full timeout from its last ping, which was at most a third of the timeout before
    // the cut.
    sim.run(2 * SECOND + timeout * 2 / 3 - 60 * MILLISECOND, u64::MAX);
    assert_eq!(servers(&sim).iter().map(|server| server.tree.expired).max(), Some(0));
    run_until(&mut sim, 3 * SECOND, |sim| contenders(sim)[1 - holder].holds);
    let both: Vec<bool> = contenders(&sim).iter().map(|client| client.holds).collect();
    assert_eq!(both, [true, true], "the old holder cannot know");
    assert!(!contenders(&sim)[holder].connected());
    assert_eq!(contenders(&sim)[holder].expired, 0);
    assert!(servers(&sim).iter().all(|server| server.tree.expired == 1 && server.tree.sessions.len() == 1));
    let gave_up = run_until(&mut sim, 4 * SECOND, |sim| !contenders(sim)[holder].holds) - 2 * SECOND;
    assert!((timeout..=timeout * 4 / 3).contains(&gave_up), "{gave_up} ns after the cut");
    sim.run(7 * SECOND, u64::MAX);
    assert_eq!(contenders(&sim)[holder].expired, 1);
    assert_eq!(contenders(&sim).iter().filter(|client| client.holds).count(), 1);
    assert!(servers(&sim).iter().all(|server| server.tree.sessions.len() == 2));
}

/// Closing a session deletes its ephemeral znode immediately, without waiting for expiry.
#[test]
fn a_closed_session_gives_the_lock_back_at_once() {
    let mut setup = baseline().seed(5).nodes(3).build();
    setup.workload.clients = 0;
    setup.settings.set("contenders", Value::Int(2)).unwrap();
    setup.settings.set("hold", Value::Duration(0)).unwrap();
    let mut sim = zookeeper::cluster(&setup);
    sim.run(2 * SECOND, u64::MAX);
    let holder = contenders(&sim).iter().position(|client| client.holds).expect("one holds it");
    let node = Some(NodeId(3 + holder as u32));
    sim.schedule_action(2 * SECOND, Action { id: "close_session".to_owned(), node, args: Vec::new() });
    sim.run(2 * SECOND + 100 * MILLISECOND, u64::MAX);
    assert!(contenders(&sim)[1 - holder].holds && !contenders(&sim)[holder].holds);
    sim.run(5 * SECOND, u64::MAX);
    assert!(servers(&sim).iter().all(|server| server.tree.expired == 0 && server.tree.sessions.len() == 2));
    assert!(contenders(&sim)[1 - holder].holds && contenders(&sim)[holder].step == Step::Waiting);
}
