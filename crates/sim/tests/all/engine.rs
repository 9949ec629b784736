//! Tests for the engine's guarantees: determinism, draws, streams, disks, clocks and faults.

use crate::common::{Behavior, cluster, constant_link, uniform_link};
use netsplit_sim::NodeId;
use netsplit_sim::Simulation;
use netsplit_sim::cluster::Stop;
use netsplit_sim::core::{KeepaliveTimeout, WriteCounts};
use netsplit_sim::distribution::{Distribution, MixtureComponent};
use netsplit_sim::draw;
use netsplit_sim::fault::{Fault, FaultKind, MessageName, Selector};
use netsplit_sim::history::ObservationKind;
use netsplit_sim::network::Transport::{Datagram, Stream};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

fn fault(at_ms: u64, duration_ms: Option<u64>, kind: FaultKind, node: u32) -> Fault {
    Fault {
        at: at_ms * MILLISECOND,
        duration: duration_ms.map(|ms| ms * MILLISECOND),
        kind,
        from: vec![Selector::Node(NodeId(node))],
        to: Vec::new(),
        message: None,
        directed: false,
    }
}

#[test]
fn draws_match_known_answers() {
    assert_eq!(draw::mix(0), 0);
    assert_eq!(draw::mix(1), 0x5692_161d_100b_05e5);
    // The first output of SplitMix64 from state 0 is the finalizer applied to its increment.
    assert_eq!(draw::mix(0x9e37_79b9_7f4a_7c15), 0xe220_a839_7b1d_cdaf);
    assert_eq!(draw::below(u64::MAX, 10), 9);
    assert_eq!(draw::below(0, 10), 0);
}

#[test]
fn sample_means_match_the_formulas() {
    let ms = MILLISECOND;
    let distributions = [
        Distribution::Constant(5 * ms),
        Distribution::Uniform { min: ms, max: 9 * ms },
        Distribution::Normal { mean: 50 * ms, sd: 5 * ms },
        Distribution::LogNormal { median: 5 * ms, sigma: 0.5 },
        Distribution::Exponential { mean: 5 * ms },
        Distribution::Pareto { scale: ms, shape: 4.0 },
        Distribution::Erlang { mean: 5 * ms, phases: 2 },
        Distribution::Mixture(vec![
            MixtureComponent { weight: 0.9, distribution: Distribution::Constant(ms) },
            MixtureComponent { weight: 0.1, distribution: Distribution::Exponential { mean: 9 * ms } },
        ]),
        Distribution::Empirical(vec![ms, 2 * ms, 9 * ms]),
    ];
    for distribution in distributions {
        let count = 200_000u64;
        let sum: f64 = (0..count).map(|index| distribution.sample(draw::keyed(7, index)) as f64).sum();
        let mean = sum / count as f64;
        let expected = distribution.mean();
        assert!((mean / expected - 1.0).abs() < 0.015, "{distribution:?}: {mean}, expected {expected}");
    }
}

#[test]
fn runs_and_forks_are_deterministic() {
    let behaviors = vec![Behavior::Forward(16); 16];
    let mut whole = cluster(1, uniform_link(Datagram), &behaviors);
    let mut batched = cluster(1, uniform_link(Datagram), &behaviors);
    whole.run(SECOND, u64::MAX);
    // The batch size must not affect the run.
    while batched.run(SECOND, 777) == Stop::Events {}
    assert_eq!((whole.events(), whole.trace_hash()), (batched.events(), batched.trace_hash()));
    let mut fork = whole.fork();
    whole.run(3 * SECOND, u64::MAX);
    fork.run(3 * SECOND, u64::MAX);
    assert_eq!(whole.trace_hash(), fork.trace_hash());
    let mut other_seed = cluster(2, uniform_link(Datagram), &behaviors);
    other_seed.run(3 * SECOND, u64::MAX);
    assert_ne!(whole.trace_hash(), other_seed.trace_hash());
}

/// A uniform distribution over a single value behaves like a constant, but bypasses the fast path.
#[test]
fn the_constant_latency_fast_path_matches_the_general_path() {
    let run = |latency| {
        let mut profile = uniform_link(Datagram);
        profile.latency = latency;
        // Forwarding nodes often send several messages at the same time, to others and to themselves.
        let mut sim = cluster(1, profile, &vec![Behavior::Forward(6); 6]);
        sim.schedule_fault(fault(300, Some(50), FaultKind::Pause, 1));
        let mut names = Vec::new();
        for step in 1..100 {
            sim.run(step * 10 * MILLISECOND, u64::MAX);
            names.extend(
                sim.core()
                    .in_flight()
                    .map(|message| (message.from, message.to, message.sent, message.arrives, message.count)),
            );
        }
        (sim.trace_hash(), names)
    };
    let fixed = run(Distribution::Constant(MILLISECOND));
    assert!(fixed.1.iter().any(|(.., count)| *count > 0));
    assert!(fixed == run(Distribution::Uniform { min: MILLISECOND, max: MILLISECOND }));
}

#[test]
fn streams_keep_order_and_lose_nothing_under_loss_and_a_cut() {
    let mut profile = uniform_link(Stream);
    profile.loss = 0.3;
    let mut sim = cluster(3, profile, &[Behavior::SendSequence, Behavior::Collect]);
    sim.schedule_fault(fault(
        500,
        Some(2000),
        FaultKind::Partition(vec![vec![Selector::Node(NodeId(0))]]),
        0,
    ));
    sim.run(10 * SECOND, u64::MAX);
    let received = &sim.nodes()[1].received;
    assert!(received.len() > 5_000, "{}", received.len());
    assert!(received.iter().enumerate().all(|(index, number)| index as u64 == *number));
}

#[test]
fn streams_break_when_the_process_dies_and_when_nothing_gets_through() {
    let mut sim = cluster(3, constant_link(10, Stream), &[Behavior::SendSequence, Behavior::Collect]);
    sim.schedule_fault(fault(500, Some(100), FaultKind::Crash { host: false }, 1));
    sim.run(SECOND, u64::MAX);
    assert!(!sim.nodes()[0].lost_peers.is_empty());
    assert!(!sim.nodes()[1].received.is_empty(), "a new connection works after the restart");

    // A cut goes unnoticed until the kernel times out: after 131 s while connecting, or 924.6 s once
    // connected.
    for (cut_at_ms, timeout) in [(0, 131 * SECOND), (500, 925 * SECOND)] {
        let mut sim = cluster(3, constant_link(10, Stream), &[Behavior::Echo, Behavior::Echo]);
        sim.schedule_fault(fault(cut_at_ms, None, FaultKind::Cut, 1));
        sim.run(timeout - SECOND, u64::MAX);
        assert!(sim.nodes().iter().all(|node| node.lost_peers.is_empty()), "{cut_at_ms}");
        sim.run(timeout + SECOND, u64::MAX);
        assert!(sim.nodes().iter().all(|node| node.lost_peers.len() == 1), "{cut_at_ms}");
    }
}

/// Builds two echoing nodes that have this keepalive timeout.
fn keepalive_cluster(timeout: u64) -> netsplit_sim::Cluster<crate::common::TestNode> {
    crate::common::cluster_with(3, constant_link(10, Stream), &[Behavior::Echo, Behavior::Echo], |meta| {
        meta.keepalive_timeouts = vec![KeepaliveTimeout { peer_role: 0, timeout }];
    })
}

#[test]
fn a_keepalive_timeout_closes_a_silent_connection() {
    for kind in [FaultKind::Cut, FaultKind::Crash { host: true }] {
        let mut sim = keepalive_cluster(5 * SECOND);
        sim.schedule_fault(fault(500, None, kind.clone(), 1));
        sim.run(5_400 * MILLISECOND, u64::MAX);
        assert!(sim.nodes()[0].lost_peers.is_empty(), "{kind:?}");
        sim.run(60 * SECOND, u64::MAX);
        assert_eq!(sim.nodes()[0].lost_peers, [1], "{kind:?}: must be notified once");
    }
    // A cut that is shorter than the timeout does not break the connection.
    let mut sim = keepalive_cluster(5 * SECOND);
    sim.schedule_fault(fault(500, Some(4_000), FaultKind::Cut, 1));
    sim.run(60 * SECOND, u64::MAX);
    assert!(sim.nodes()[0].lost_peers.is_empty());
}

#[test]
fn a_rebooted_machine_resets_its_old_connections() {
    for keepalive in [None, Some(5 * SECOND)] {
        let mut sim = crate::common::cluster_with(
            3,
            constant_link(10, Stream),
            &[Behavior::SendSequence, Behavior::Collect],
            |meta| {
                meta.keepalive_timeouts
                    .extend(keepalive.map(|timeout| KeepaliveTimeout { peer_role: 0, timeout }));
            },
        );
        sim.schedule_fault(fault(500, Some(2_000), FaultKind::Crash { host: true }, 1));
        sim.run(2_499 * MILLISECOND, u64::MAX);
        assert!(sim.nodes()[0].lost_peers.is_empty(), "a dead machine is silent");
        sim.run(1_000 * SECOND, u64::MAX);
        assert_eq!(sim.nodes()[0].lost_peers, [1], "the sender is notified once");
        // The messages that were sent during the outage never reach the new process.
        let received = &sim.nodes()[1].received;
        assert!(received[0].abs_diff(2_499) < 20, "{}", received[0]);
        assert!(received.windows(2).all(|pair| pair[1] == pair[0] + 1), "in order, and nothing is missing");
    }
}

#[test]
fn timed_out_messages_do_not_arrive_after_a_cut_heals() {
    for kind in [FaultKind::Cut, FaultKind::Crash { host: true }] {
        let mut sim =
            cluster(3, constant_link(10, Stream), &[Behavior::SendWithTimeout(SECOND), Behavior::Collect]);
        sim.schedule_fault(fault(500, Some(20_000), kind.clone(), 1));
        sim.run(30 * SECOND, u64::MAX);
        let received = &sim.nodes()[1].received;
        let after = received.iter().position(|packet| *packet > 1_000).expect("the link is back");
        // Only messages that had not timed out when the link healed arrive, followed by all later ones.
        assert!((19_499..20_501).contains(&received[after]), "{kind:?}: {}", received[after]);
        assert!(received[after..].windows(2).all(|pair| pair[1] == pair[0] + 1));
        assert!(sim.nodes()[0].lost_peers.is_empty(), "{kind:?}");
    }
}

#[test]
fn datagrams_survive_their_sender_but_not_a_receiver_that_is_down() {
    let mut sim = cluster(3, constant_link(10, Datagram), &[Behavior::SendSequence, Behavior::Collect]);
    sim.schedule_fault(fault(100, None, FaultKind::Crash { host: true }, 0));
    sim.run(SECOND, u64::MAX);
    // Messages are sent at 1 to 99 ms. The crash at 100 ms runs before the timer at that time.
    assert_eq!(sim.nodes()[1].received.len(), 99);
    assert_eq!(sim.nodes()[1].received.last(), Some(&98));

    let mut sim = cluster(3, constant_link(10, Datagram), &[Behavior::SendSequence, Behavior::Collect]);
    sim.schedule_fault(fault(100, Some(5), FaultKind::Crash { host: true }, 1));
    sim.run(200 * MILLISECOND, u64::MAX);
    let received = &sim.nodes()[1].received;
    // The node restarts at 105 ms, and so receives only the messages sent from 95 ms on.
    assert_eq!(received.first(), Some(&94));
}

#[test]
fn a_machine_without_power_retransmits_nothing() {
    let received = |host: bool| {
        let mut sim = cluster(3, constant_link(1, Stream), &[Behavior::SendSequence, Behavior::Collect]);
        sim.schedule_fault(fault(100, Some(2000), FaultKind::Cut, 0));
        sim.schedule_fault(fault(200, None, FaultKind::Crash { host }, 0));
        sim.run(10 * SECOND, u64::MAX);
        sim.nodes()[1].received.len()
    };
    // The kernel of a killed process still delivers the data in its send buffer.
    assert_eq!((received(false), received(true)), (199, 98));
}

#[test]
fn a_power_cut_between_write_and_sync_loses_the_write() {
    let mut sim = cluster(3, constant_link(1, Datagram), &[Behavior::SendSequence, Behavior::Persist]);
    // Writes arrive every millisecond from 2 ms on, and take 1 ms to sync. The crash at 10.5 ms interrupts a
    // sync.
    let mut crash = fault(10, Some(100), FaultKind::Crash { host: true }, 1);
    crash.at += MILLISECOND / 2;
    sim.schedule_fault(crash);
    sim.run(10 * MILLISECOND, u64::MAX);
    assert_eq!(sim.core().write_counts(NodeId(1)), WriteCounts { total: 9, at_risk: 1 });
    assert_eq!(sim.core().next_sync(NodeId(1)), Some(11 * MILLISECOND));
    sim.record_details(true);
    sim.run(100 * MILLISECOND, u64::MAX);
    assert_eq!(
        (sim.core().write_counts(NodeId(1)), sim.core().next_sync(NodeId(1))),
        (WriteCounts { total: 9, at_risk: 0 }, None)
    );
    let mut observations = Vec::new();
    sim.drain(&mut observations);
    assert!(
        observations.iter().any(
            |observation| observation.node == NodeId(1) && observation.kind == ObservationKind::Exited(1)
        )
    );
    let durable = sim.disk(NodeId(1)).0.clone();
    assert_eq!(durable, (0..=7).collect::<Vec<_>>());
    sim.run(120 * MILLISECOND, u64::MAX);
    assert_eq!(sim.nodes()[1].disk_at_start, durable, "the node restarts with its durable writes");
}

#[test]
fn a_stalled_disk_syncs_late_and_a_paused_node_answers_late() {
    let mut sim = cluster(3, constant_link(1, Datagram), &[Behavior::SendSequence, Behavior::Persist]);
    sim.schedule_fault(fault(10, Some(50), FaultKind::StallDisk, 1));
    sim.run(59 * MILLISECOND, u64::MAX);
    assert!(sim.nodes()[1].synced.len() < 10);
    sim.run(62 * MILLISECOND, u64::MAX);
    assert!(sim.nodes()[1].synced.len() > 50);

    let mut sim = cluster(3, constant_link(1, Datagram), &[Behavior::SendSequence, Behavior::Collect]);
    sim.schedule_fault(fault(10, Some(50), FaultKind::Pause, 1));
    sim.run(59 * MILLISECOND, u64::MAX);
    assert!(sim.nodes()[1].received.len() < 10);
    sim.run(61 * MILLISECOND, u64::MAX);
    assert_eq!(sim.nodes()[1].received, (0..60).collect::<Vec<_>>());
}

#[test]
fn a_slow_worker_builds_up_a_queue() {
    let run = |slow: Option<f64>| {
        let mut sim = cluster(3, constant_link(1, Datagram), &[Behavior::SendSequence, Behavior::Collect]);
        sim.set_workers(NodeId(1), 1, 0);
        sim.node_mut(NodeId(1)).demand = MILLISECOND * 9 / 10;
        if let Some(factor) = slow {
            sim.schedule_fault(fault(0, None, FaultKind::Slow(factor), 1));
        }
        sim.run(SECOND, u64::MAX);
        (sim.nodes()[1].received.len(), sim.core().nodes[1].queued)
    };
    assert_eq!(run(None), (998, 0));
    let (received, queued) = run(Some(2.0));
    assert!((553..=556).contains(&received), "{received}");
    assert!(queued > 400, "{queued}");
}

#[test]
fn each_node_has_its_own_clocks() {
    let mut sim = cluster(3, constant_link(1, Datagram), &[Behavior::SendSequence, Behavior::Collect]);
    sim.schedule_fault(fault(0, None, FaultKind::ClockDrift(100_000.0), 0));
    sim.schedule_fault(fault(0, None, FaultKind::ClockOffset(-250_000_000), 1));
    sim.schedule_fault(fault(500, None, FaultKind::ClockJump(3_000_000_000), 1));
    sim.run(SECOND, u64::MAX);
    assert_eq!(sim.core().clock(NodeId(0)), 1_100_000_000);
    assert_eq!(sim.core().clock(NodeId(1)), 3_750_000_000);
    assert_eq!(sim.core().elapsed(NodeId(1)), SECOND);
    // A clock that runs 10% fast fires about 1,100 one-millisecond timers per second.
    let sent = sim.nodes()[0].counter;
    assert!((1098..=1101).contains(&sent), "{sent}");
}

#[test]
fn a_clock_keeps_its_error_after_it_stops_drifting() {
    let mut sim = cluster(3, constant_link(1, Datagram), &[Behavior::SendSequence, Behavior::Collect]);
    sim.schedule_fault(fault(0, Some(500), FaultKind::ClockDrift(100_000.0), 0));
    sim.run(SECOND, u64::MAX);
    assert_eq!(sim.core().clock(NodeId(0)), 1_050_000_000);
}

#[test]
fn a_fault_on_one_direction_spares_the_other() {
    let received = |kind: &FaultKind, from: u32, directed: bool| {
        let mut sim = cluster(3, constant_link(10, Datagram), &[Behavior::SendSequence, Behavior::Collect]);
        let to = vec![Selector::Node(NodeId(1 - from))];
        sim.schedule_fault(Fault { to, directed, ..fault(0, None, kind.clone(), from) });
        sim.run(SECOND, u64::MAX);
        sim.nodes()[1].received.len()
    };
    let baseline = received(&FaultKind::Loss(0.0), 0, false);
    let cases = [
        (FaultKind::Loss(1.0), 0),
        (FaultKind::Latency(100 * MILLISECOND), baseline - 100),
        (FaultKind::Flap(2 * SECOND), 0),
        (FaultKind::Cut, 0),
        (FaultKind::Reorder { probability: 1.0, delay: 100 * MILLISECOND }, baseline - 100),
    ];
    for (kind, affected) in cases {
        let counts = [(0, true), (1, true), (0, false), (1, false)]
            .map(|(from, directed)| received(&kind, from, directed));
        assert_eq!(counts, [affected, baseline, affected, affected], "{kind:?}");
    }
}

#[test]
fn single_messages_can_be_dropped_delayed_and_duplicated() {
    let name = |sent: Nanos| MessageName { from: NodeId(0), to: NodeId(1), sent, count: 0, copy: 0 };
    let message_fault = |kind, sent_ms: u64| Fault {
        at: (sent_ms + 1) * MILLISECOND,
        duration: None,
        kind,
        from: Vec::new(),
        to: Vec::new(),
        message: Some(name(sent_ms * MILLISECOND)),
        directed: false,
    };
    let mut sim = cluster(3, constant_link(10, Datagram), &[Behavior::SendSequence, Behavior::Collect]);
    sim.record_details(true);
    sim.schedule_fault(message_fault(FaultKind::DropMessage, 5));
    sim.schedule_fault(message_fault(FaultKind::DelayMessage(2 * MILLISECOND), 8));
    sim.schedule_fault(message_fault(FaultKind::DuplicateMessage(3 * MILLISECOND), 11));
    let last_drop = sim.schedule_fault(message_fault(FaultKind::DropMessage, 300));
    sim.run(SECOND / 4, u64::MAX);
    let received = &sim.nodes()[1].received;
    assert_eq!(&received[..15], &[0, 1, 2, 3, 5, 6, 8, 7, 9, 10, 11, 12, 10, 13, 14]);
    sim.run(SECOND, u64::MAX);
    let mut observations = Vec::new();
    sim.drain(&mut observations);
    assert!(
        !observations
            .iter()
            .any(|observation| observation.kind == ObservationKind::NoEffect(last_drop as u32))
    );
}

#[test]
fn adding_a_fault_mid_run_equals_scheduling_it_in_advance() {
    let behaviors = vec![Behavior::Forward(8); 8];
    for pause_ms in [1, 3, 250, 999] {
        let at = pause_ms * MILLISECOND + 1;
        let mut crash = fault(0, Some(100), FaultKind::Crash { host: false }, 2);
        crash.at = at;
        let mut loss = fault(0, Some(300), FaultKind::Loss(0.1), 3);
        loss.at = at;
        let mut live = cluster(9, uniform_link(Datagram), &behaviors);
        live.run(pause_ms * MILLISECOND, u64::MAX);
        live.schedule_fault(crash.clone());
        let index = live.schedule_fault(loss.clone());
        live.run(at + 50 * MILLISECOND, u64::MAX);
        live.end_fault(index, at + 50 * MILLISECOND + 1);
        live.run(2 * SECOND, u64::MAX);

        let mut replay = cluster(9, uniform_link(Datagram), &behaviors);
        loss.duration = Some(50 * MILLISECOND + 1);
        replay.schedule_fault(crash);
        replay.schedule_fault(loss);
        replay.run(2 * SECOND, u64::MAX);
        assert_eq!((live.events(), live.trace_hash()), (replay.events(), replay.trace_hash()));
    }
}

#[test]
fn adding_a_fault_or_a_node_does_not_affect_unrelated_messages() {
    let base = [Behavior::SendSequence, Behavior::Collect, Behavior::Collect];
    let arrivals = |with_extra_node: bool, with_fault: bool| {
        let mut behaviors = base.to_vec();
        if with_extra_node {
            behaviors.push(Behavior::Forward(4));
        }
        let mut sim = cluster(5, uniform_link(Datagram), &behaviors);
        if with_fault {
            sim.schedule_fault(fault(100, Some(100), FaultKind::Loss(0.5), 2));
        }
        let mut times = Vec::new();
        while sim.now() < SECOND {
            let before = sim.nodes()[1].received.len();
            sim.run(SECOND, 1);
            if sim.nodes()[1].received.len() > before && sim.nodes()[1].received.last() != Some(&0) {
                times.push((sim.now(), *sim.nodes()[1].received.last().unwrap_or(&0)));
            }
        }
        times
    };
    let baseline = arrivals(false, false);
    assert_eq!(baseline, arrivals(false, true));
    assert_eq!(baseline, arrivals(true, false));
}
