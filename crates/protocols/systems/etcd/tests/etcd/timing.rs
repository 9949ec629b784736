//! Exact latencies, message counts and timeouts of etcd.

use netsplit_parts::raft::Role;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_etcd::{self as etcd, ETCD, LOCK, Step};
use netsplit_testkit::{engine, faults};

use crate::etcd::harness::{Etcd, baseline, servers, sessions};

/// Builds a cluster with 5 ms links, 2 ms syncs and one idle client. n1 leads from about 150 ms on.
fn idle_cluster(nodes: u32, reads: &'static str, params: &[(&str, Value)]) -> Etcd {
    idle_cluster_with_timeout(nodes, reads, params, 2 * SECOND)
}

/// Like [`idle_cluster`], with a different election timeout for the followers.
fn idle_cluster_with_timeout(
    nodes: u32,
    reads: &'static str,
    params: &[(&str, Value)],
    election: Nanos,
) -> Etcd {
    let mut setup = baseline().nodes(nodes).build();
    setup.workload.clients = 1;
    setup.workload.timeout = 10 * SECOND;
    setup.workload.start = 3600 * SECOND;
    setup.network =
        Network::uniform(Profile::new(Distribution::Constant(5 * MILLISECOND), Transport::Stream));
    let mut set = |id: &str, value: Value| setup.settings.set(id, value).expect("declared");
    set("service", Value::Duration(0));
    set("sync", Value::Distribution(Distribution::Constant(2 * MILLISECOND)));
    set("heartbeat", Value::Duration(50 * MILLISECOND));
    set("election", Value::Duration(election));
    set("reads", Value::Choice(reads));
    set("watchers", Value::Int(0));
    set("contenders", Value::Int(0));
    for (id, value) in params {
        set(id, value.clone());
    }
    let mut first = setup.settings.clone();
    first.set("election", Value::Duration(150 * MILLISECOND)).expect("declared");
    setup.overrides.push(("n1".to_owned(), first));
    let mut sim = etcd::cluster(&setup);
    sim.watch_invariants(true);
    sim.run(2 * SECOND, u64::MAX);
    assert!(servers(&sim)[0].replica.has_committed_in_term());
    sim
}

/// Sends an operation to a member (function 0 is a read, 1 a write, 2 a compare-and-set). Returns its
/// latency, the number of messages it caused between members, and its result.
fn run_operation(
    sim: &mut Etcd,
    member: u64,
    function: u64,
    value: u64,
    expected: u64,
) -> (Nanos, usize, Option<u64>) {
    let client = NodeId(sim.nodes().len() as u32 - 1);
    let start = sim.now() + 7 * MILLISECOND;
    // A control run without the operation gives the number of heartbeats to subtract.
    let mut control = sim.fork();
    control.run(start + 150 * MILLISECOND, u64::MAX);
    let before = sim.events();
    let args = vec![function, 3, value, expected, member + 1];
    sim.schedule_action(start, Action { id: "operation".to_owned(), node: Some(client), args });
    sim.run(start + 150 * MILLISECOND, u64::MAX);
    let members = servers(sim).len() as u32;
    let between = |record: &&netsplit_sim::trace::Record| {
        record.event > before && record.kind == Kind::Arrive && record.node < members && record.peer < members
    };
    let count = |sim: &dyn Simulation| sim.core().trace.iter().filter(between).count();
    let messages = count(sim) - count(control.as_ref());
    let observations = engine::observations(sim);
    let found = observations.iter().find_map(|observation| match observation.kind {
        ObservationKind::Complete { outcome: Outcome::Ok(answer), .. } if observation.time >= start => {
            Some((observation.time - start, answer))
        }
        _ => None,
    });
    let (latency, answer) = found.expect("answered");
    (latency, messages, answer)
}

/// At the leader, a put takes the client's two hops, a round trip and a sync. Each follower exchanges
/// AppendEntries twice: for the entry and for the commit index. At a follower, the put also needs a hop to
/// the leader and a hop back with the commit index.
#[test]
fn a_put_costs_one_round_and_a_forwarded_one_a_message_more() {
    for nodes in [3, 5] {
        let (latency, messages, _) = run_operation(&mut idle_cluster(nodes, "linearizable", &[]), 0, 1, 9, 0);
        let round = 2 * (nodes as usize - 1);
        assert_eq!((latency, messages), ((5 + 12 + 5) * MILLISECOND, 2 * round));
        let (latency, messages, _) = run_operation(&mut idle_cluster(nodes, "linearizable", &[]), 1, 1, 9, 0);
        assert_eq!((latency, messages), ((5 + 5 + 12 + 5 + 5) * MILLISECOND, 2 * round + 1));
    }
}

#[test]
fn a_linearizable_read_costs_one_round_of_heartbeats_and_a_serializable_one_nothing() {
    for nodes in [3, 5] {
        let round = 2 * (nodes as usize - 1);
        let (latency, messages, _) = run_operation(&mut idle_cluster(nodes, "linearizable", &[]), 0, 0, 0, 0);
        assert_eq!((latency, messages), ((5 + 10 + 5) * MILLISECOND, round));
        // A follower requests the read index from its leader.
        let (latency, messages, _) = run_operation(&mut idle_cluster(nodes, "linearizable", &[]), 1, 0, 0, 0);
        assert_eq!((latency, messages), ((5 + 5 + 10 + 5 + 5) * MILLISECOND, round + 2));
        for member in 0..u64::from(nodes) {
            let (latency, messages, _) =
                run_operation(&mut idle_cluster(nodes, "serializable", &[]), member, 0, 0, 0);
            assert_eq!((latency, messages), (10 * MILLISECOND, 0));
        }
    }
}

#[test]
fn a_transaction_writes_only_if_its_comparison_holds() {
    let mut sim = idle_cluster(3, "linearizable", &[]);
    // Expect an absent key twice and then the old value twice. Only the first of each pair succeeds.
    for (value, expected, succeeds) in [(7, 0, 1), (8, 0, 0), (8, 7, 1), (9, 7, 0)] {
        assert_eq!(run_operation(&mut sim, 0, 2, value, expected).2, Some(succeeds));
        let current_value =
            if succeeds == 1 { value } else { run_operation(&mut sim, 1, 0, 0, 0).2.unwrap_or(0) };
        assert_eq!(run_operation(&mut sim, 2, 0, 0, 0).2, Some(current_value));
    }
    let store = &servers(&sim)[0].store;
    let entry = store.keys.iter().next().map(|(_, entry)| *entry).expect("a key");
    // An empty store is at revision 1, and a failed comparison creates no revision.
    assert_eq!((store.revision, entry.create_revision, entry.mod_revision, entry.version), (3, 2, 3, 2));
}

/// A lease lasts for its TTL after the last keep-alive, plus the time until the leader's next 500 ms check.
#[test]
fn a_lease_lasts_its_ttl_and_a_new_leader_restarts_it() {
    for crash in [false, true] {
        let params = [
            ("contenders", Value::Int(1)),
            ("ttl", Value::Duration(3 * SECOND)),
            ("hold", Value::Duration(0)),
        ];
        let mut sim = idle_cluster(3, "linearizable", &params);
        sim.run(3 * SECOND, u64::MAX);
        assert!(sessions(&sim)[0].holds);
        let fault = |sim: &mut Etcd, node: u32| {
            let (at, kind) = (sim.now() + 1, FaultKind::Crash { host: true });
            let from = vec![Selector::Node(NodeId(node))];
            sim.schedule_fault(faults::on(at, None, kind, from));
        };
        let last = servers(&sim)[0].lessor.expiry.values().copied().max().expect("a lease");
        fault(&mut sim, 3);
        sim.run(sim.now() + 2, u64::MAX);
        assert_eq!(servers(&sim)[0].lessor.expiry.values().copied().max(), Some(last));
        let has_expired =
            |sim: &Etcd| servers(sim).iter().skip(1).all(|server| server.store.leases.is_empty());
        let (mut earliest, mut latest) = (last, last + 500 * MILLISECOND + 100 * MILLISECOND);
        if crash {
            fault(&mut sim, 0);
            // An election starts after 2 to 4 s, and the new leader grants the full TTL plus one election
            // timeout.
            earliest = sim.now() + 2 * SECOND + 3 * SECOND + 2 * SECOND;
            latest = sim.now() + 4 * SECOND + 3 * SECOND + 2 * SECOND + SECOND;
        }
        while !has_expired(&sim) {
            sim.run(sim.now() + MILLISECOND, u64::MAX);
            assert!(sim.now() <= latest, "late");
        }
        assert!(sim.now() >= earliest, "early: {} instead of {earliest}", sim.now());
    }
}

/// Each event costs one message per watch on any member, and events arrive in order.
#[test]
fn a_watch_receives_each_change_once() {
    let mut sim = idle_cluster(3, "linearizable", &[("watchers", Value::Int(3))]);
    let revision = servers(&sim)[0].store.revision;
    for value in 1..=20 {
        run_operation(&mut sim, value % 3, 1, value, 0);
    }
    sim.run(sim.now() + SECOND, u64::MAX);
    for session in sessions(&sim) {
        assert_eq!((session.events, session.revision), (20, revision + 20));
    }
}

/// A request for 100 ms is granted a TTL of 1 s, so the lease survives a shorter disconnection.
#[test]
fn a_client_uses_the_granted_ttl() {
    let params = [
        ("contenders", Value::Int(1)),
        ("ttl", Value::Duration(100 * MILLISECOND)),
        ("hold", Value::Duration(0)),
    ];
    let mut sim = idle_cluster(3, "linearizable", &params);
    sim.run(4 * SECOND, u64::MAX);
    assert_eq!(servers(&sim)[0].store.leases.values().copied().collect::<Vec<_>>(), [SECOND]);
    // The reply takes 5 ms to arrive.
    let counted =
        sessions(&sim)[0].deadline - servers(&sim)[0].lessor.expiry.values().copied().max().unwrap();
    assert_eq!(counted, 5 * MILLISECOND);
    sim.schedule_fault(faults::on_link(sim.now() + 1, 500 * MILLISECOND, FaultKind::Cut, 3, 0));
    sim.run(12 * SECOND, u64::MAX);
    let session = sessions(&sim)[0];
    assert!(session.holds && (session.held, session.lost) == (1, 0), "{} lost", session.lost);
}

/// If a lock key is created manually without a lease, all contenders wait for its deletion and create no new
/// leases.
#[test]
fn a_key_without_a_lease_is_waited_for() {
    let mut sim = idle_cluster(3, "linearizable", &[("contenders", Value::Int(2))]);
    let client = NodeId(sim.nodes().len() as u32 - 1);
    let args = vec![1, LOCK, 9, 0, 1];
    sim.schedule_action(3 * SECOND, Action { id: "operation".to_owned(), node: Some(client), args });
    sim.run(5 * SECOND, u64::MAX);
    let leases: Vec<u64> = servers(&sim)[0].store.leases.keys().copied().collect();
    assert_eq!(leases.len(), 2);
    sim.run(30 * SECOND, u64::MAX);
    assert!(sessions(&sim).iter().all(|session| session.step == Step::Waiting && !session.holds));
    assert_eq!(servers(&sim)[0].store.leases.keys().copied().collect::<Vec<_>>(), leases);
    assert_eq!(servers(&sim)[0].store.get(LOCK), Some(9));
}

/// A client stops claiming the lock when it sends the release, however late the reply is.
#[test]
fn slow_replies_never_give_the_lock_two_holders() {
    let mut sim =
        idle_cluster(3, "linearizable", &[("contenders", Value::Int(2)), ("hold", Value::Duration(SECOND))]);
    for member in 0..3 {
        sim.schedule_fault(faults::on_link(
            sim.now() + 1,
            3600 * SECOND,
            FaultKind::Latency(300 * MILLISECOND),
            member,
            3,
        ));
    }
    while sim.now() < 40 * SECOND {
        sim.run(sim.now() + MILLISECOND, u64::MAX);
        let holders = sessions(&sim).iter().filter(|session| session.holds).count();
        assert!(holders <= 1, "{holders} at {}", sim.now());
    }
    let held: Vec<u64> = sessions(&sim).iter().map(|session| session.held).collect();
    assert!(held.iter().all(|held| *held > 5), "{held:?}");
}

/// For every set of running members, writes and linearizable reads need a majority. Serializable reads need
/// only the member that receives them.
#[test]
fn without_a_majority_only_serializable_reads_are_answered() {
    for (nodes, up) in (1..=5).flat_map(|nodes| (0..1u32 << nodes).map(move |up| (nodes, up))) {
        for (reads, function) in [("linearizable", 0), ("linearizable", 1), ("serializable", 0)] {
            let mut sim = idle_cluster_with_timeout(nodes, reads, &[], 300 * MILLISECOND);
            let from = (0..nodes).filter(|n| up & (1 << n) == 0).map(|n| Selector::Node(NodeId(n))).collect();
            let (at, kind) = (sim.now() + 1, FaultKind::Crash { host: true });
            sim.schedule_fault(faults::on(at, None, kind, from));
            let client = NodeId(nodes);
            let target = up.trailing_zeros().min(nodes - 1);
            let args = vec![function, 3, 9, 0, u64::from(target) + 1];
            let at = sim.now() + 3 * SECOND;
            sim.schedule_action(at, Action { id: "operation".to_owned(), node: Some(client), args });
            sim.run(at + 5 * SECOND, u64::MAX);
            let observations = engine::observations(&mut sim);
            let answered = observations.iter().any(|observation| {
                matches!(observation.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. })
            });
            let expected = if reads == "serializable" { up > 0 } else { up.count_ones() * 2 > nodes };
            assert_eq!(answered, expected, "{reads}, function {function}, up {up:b} of {nodes}");
        }
    }
}

/// A leader that was replaced during a pause receives a keep-alive before it learns of its successor. It must
/// not renew the lease unconfirmed (`ensureLeadership` in `server/etcdserver/v3_server.go`), because the
/// successor's timer started earlier.
#[test]
fn a_change_of_leader_shortens_no_lease() {
    for pause in (2..30).map(|step| step * 100 * MILLISECOND) {
        let (hold, ttl) = (Value::Duration(0), Value::Duration(10 * SECOND));
        let params = [("contenders", Value::Int(1)), ("hold", hold), ("ttl", ttl)];
        let mut sim = idle_cluster_with_timeout(3, "linearizable", &params, 500 * MILLISECOND);
        assert!(sessions(&sim)[0].holds);
        // Run until a keep-alive is about to reach the leader.
        let before = sessions(&sim)[0].deadline;
        let ttl = servers(&sim)[0].store.leases.values().copied().max().expect("a lease");
        let next = before - ttl + ttl / 3;
        sim.run(next + 2 * MILLISECOND, u64::MAX);
        let fault = |sim: &mut Etcd, node: u32, kind: FaultKind, duration: Nanos| {
            let (at, from) = (sim.now() + 1, vec![Selector::Node(NodeId(node))]);
            sim.schedule_fault(faults::on(at, duration, kind, from));
        };
        fault(&mut sim, 0, FaultKind::Pause, pause);
        sim.run(sim.now() + pause + 20 * MILLISECOND, u64::MAX);
        // The client is disconnected from here on, and its clock is accurate.
        let until = sessions(&sim)[0].deadline;
        fault(&mut sim, 3, FaultKind::Cut, 60 * SECOND);
        sim.run(until - MILLISECOND, u64::MAX);
        let kept = servers(&sim).iter().all(|server| !server.store.leases.is_empty());
        assert!(
            kept,
            "paused for {pause}: the client was told that it has the lease until {until}, from {before}"
        );
    }
}

/// Sends a put through the given member.
fn put(sim: &mut Etcd, member: u64, value: u64) {
    let client = NodeId(sim.nodes().len() as u32 - 1);
    let args = vec![1, 3, value, 0, member + 1];
    sim.schedule_action(sim.now() + 1, Action { id: "operation".to_owned(), node: Some(client), args });
}

fn leaders(sim: &Etcd) -> Vec<usize> {
    let all = servers(sim).into_iter().enumerate();
    all.filter(|(_, server)| server.replica.role == Role::Leader).map(|(at, _)| at).collect()
}

/// As in the loop in `server/etcdserver/raft.go`, a leader that cannot save sends nothing and counts no
/// ticks.
#[test]
fn a_leader_whose_disk_hangs_is_replaced_and_does_not_know() {
    let mut sim = idle_cluster_with_timeout(3, "linearizable", &[], 500 * MILLISECOND);
    sim.schedule_fault(faults::on_nodes(sim.now() + 1, 10 * SECOND, FaultKind::StallDisk, &[0]));
    // It stays the leader as long as it has nothing to save.
    sim.run(sim.now() + 3 * SECOND, u64::MAX);
    assert_eq!(leaders(&sim), [0]);
    put(&mut sim, 0, 9);
    sim.run(sim.now() + 3 * SECOND, u64::MAX);
    let both = leaders(&sim);
    assert!(both.len() == 2 && both[0] == 0, "{both:?}");
    // The write in its last message survives.
    let value = |sim: &Etcd, member: usize| servers(sim)[member].store.get(3);
    assert_eq!((value(&sim, 0), value(&sim, both[1])), (None, Some(9)));
    sim.run(sim.now() + 6 * SECOND, u64::MAX);
    assert_eq!((leaders(&sim), value(&sim, 0)), (vec![both[1]], Some(9)));
}

/// A leadership transfer requested during a save happens after that save.
#[test]
fn a_transfer_waits_for_the_disk() {
    let mut sim = idle_cluster(3, "linearizable", &[]);
    sim.schedule_fault(faults::on_nodes(sim.now() + 1, 300 * MILLISECOND, FaultKind::StallDisk, &[0]));
    put(&mut sim, 0, 1);
    sim.run(sim.now() + 100 * MILLISECOND, u64::MAX);
    assert!(servers(&sim)[0].replica.is_syncing());
    let transfer = Action { id: "transfer_leadership".to_owned(), node: Some(NodeId(0)), args: Vec::new() };
    sim.schedule_action(sim.now() + 1, transfer);
    sim.run(sim.now() + 100 * MILLISECOND, u64::MAX);
    assert_eq!(leaders(&sim), [0]);
    sim.run(sim.now() + 400 * MILLISECOND, u64::MAX);
    assert!(leaders(&sim).len() == 1 && leaders(&sim) != [0], "{:?}", leaders(&sim));
}

#[test]
fn a_short_stall_or_one_of_a_follower_changes_no_leader() {
    for (node, duration) in [(0, 300 * MILLISECOND), (1, 10 * SECOND)] {
        let mut sim = idle_cluster_with_timeout(3, "linearizable", &[], 500 * MILLISECOND);
        let term = servers(&sim)[0].replica.term;
        sim.schedule_fault(faults::on_nodes(sim.now() + 1, duration, FaultKind::StallDisk, &[node]));
        put(&mut sim, 0, 9);
        sim.run(sim.now() + 15 * SECOND, u64::MAX);
        assert_eq!((leaders(&sim), servers(&sim)[0].replica.term), (vec![0], term));
        assert!(servers(&sim).iter().all(|server| server.store.get(3) == Some(9)));
    }
}

/// As in 3.6, the log is compacted every 100 entries and keeps 5,000.
#[test]
fn the_log_is_compacted_every_hundred_entries_and_keeps_five_thousand() {
    let mut setup = baseline().nodes(3).build();
    setup.workload.clients = 60;
    setup.workload.read_share = 0.0;
    setup.workload.think = Distribution::Constant(0);
    setup.workload.stop = 60 * SECOND;
    setup.settings.set("contenders", Value::Int(0)).expect("declared");
    let mut sim = etcd::cluster(&setup);
    let log =
        |sim: &Etcd| (servers(sim)[0].replica.log.base_index(), servers(sim)[0].replica.log.last_index());
    while log(&sim).1 < 5_050 {
        sim.run(sim.now() + 10 * MILLISECOND, u64::MAX);
    }
    let (first, _) = log(&sim);
    while log(&sim).1 < 5_900 {
        sim.run(sim.now() + 10 * MILLISECOND, u64::MAX);
        let (base, last) = log(&sim);
        // Some are not applied yet.
        assert!(last - base < 5_300, "{base} {last}");
    }
    assert!(first < 100 && log(&sim).0 >= 600, "{first} {:?}", log(&sim));
}

/// `client/v3/concurrency/mutex.go`: each waits for the key just before its own.
#[test]
fn releasing_a_lock_wakes_only_the_next_client() {
    let params = [("contenders", Value::Int(8)), ("hold", Value::Duration(SECOND))];
    let mut sim = idle_cluster(3, "linearizable", &params);
    sim.run(60 * SECOND, u64::MAX);
    let (events, acquisitions): (Vec<u64>, Vec<u64>) =
        sessions(&sim).iter().map(|session| (session.events, session.held)).unzip();
    assert!(acquisitions.iter().all(|count| (6..=8).contains(count)), "{acquisitions:?}");
    // Each client receives only the deletion it waited for, and the first holder waits for none.
    assert!(
        events
            .iter()
            .zip(&acquisitions)
            .all(|(events, acquisitions)| events <= acquisitions && events + 1 >= *acquisitions),
        "{events:?} {acquisitions:?}"
    );
}

/// `client/v3/lease.go`: an unanswered keep-alive is repeated every 500 ms.
#[test]
fn a_keep_alive_is_repeated_until_it_is_answered() {
    let params =
        [("contenders", Value::Int(2)), ("ttl", Value::Duration(6 * SECOND)), ("hold", Value::Duration(0))];
    let mut sim = idle_cluster(3, "linearizable", &params);
    let label = ETCD.messages.iter().position(|kind| kind.label == "Lease keep-alive").expect("known") as u8;
    // The keep-alives that p2 sends to n2.
    let keep_alives = |sim: &Etcd, since: Nanos| -> Vec<Nanos> {
        let arrive = |record: &&netsplit_sim::trace::Record| {
            record.time > since
                && record.kind == Kind::Arrive
                && record.label == label
                && (record.node, record.peer) == (1, 4)
        };
        sim.core().trace.iter().filter(arrive).map(|record| record.time).collect()
    };
    let mut since = sim.now();
    while keep_alives(&sim, since).is_empty() {
        sim.run(sim.now() + 10 * MILLISECOND, u64::MAX);
    }
    since = sim.now();
    sim.run(since + 1_900 * MILLISECOND, u64::MAX);
    assert!(keep_alives(&sim, since).is_empty(), "it was answered, and has a third of its time");
    // n2 cannot reach the leader any more, and does not know it yet.
    sim.schedule_fault(faults::on_link(sim.now() + 1, 20 * SECOND, FaultKind::Cut, 1, 0));
    sim.run(since + 3_900 * MILLISECOND, u64::MAX);
    let times = keep_alives(&sim, since);
    assert!(times.len() >= 3, "{times:?}");
    assert!(times.windows(2).all(|pair| pair[1] - pair[0] == 500 * MILLISECOND), "{times:?}");
}

/// `ConnReadTimeout` of rafthttp.
#[test]
fn members_close_a_silent_connection_after_five_seconds() {
    let mut sim = idle_cluster(3, "linearizable", &[]);
    let start = sim.now();
    sim.schedule_fault(faults::on_link(sim.now() + 1, 60 * SECOND, FaultKind::Cut, 0, 2));
    sim.run(start + 20 * SECOND, u64::MAX);
    let broken = sim
        .core()
        .trace
        .iter()
        .find(|record| record.kind == Kind::ConnectionLost && record.time > start)
        .map(|record| record.time);
    assert!(broken.is_some_and(|at| (5 * SECOND..6 * SECOND).contains(&(at - start))), "{broken:?}");
}
