//! Checks that estimates of clock offsets always stay within their published error bounds.

use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_ping::{self as ping, Machine};
use netsplit_testkit::{SetupBuilder, faults, seeds};

/// How far one clock is ahead of another now.
fn true_offset(sim: &Cluster<Machine>, of: NodeId, to: NodeId) -> i64 {
    sim.core().clock(of) as i64 - sim.core().clock(to) as i64
}

/// Runs to the end and checks each estimate as it is made. Returns the number of estimates, and how many
/// missed the true offset for Cristian's algorithm, NTP and the filter.
fn check_estimates(sim: &mut Cluster<Machine>, end: Nanos) -> (u64, [u64; 3]) {
    let (mut checked, mut misses) = (0, [0; 3]);
    let mut last_replies: Map<(u32, u32), Nanos> = Map::new();
    let nodes = sim.nodes().len() as u32;
    while sim.now() < end {
        sim.run(end, 1);
        for (me, other) in (0..nodes).flat_map(|a| (0..nodes).map(move |b| (a, b))) {
            let machine = &sim.nodes()[me as usize];
            let Some(last) = machine.peer(NodeId(other)).and_then(|peer| peer.exchanges.last()) else {
                continue;
            };
            if last_replies.insert((me, other), last.t4) == Some(last.t4) {
                continue;
            }
            let offset = true_offset(sim, NodeId(other), NodeId(me));
            let now = sim.core().clock(NodeId(me));
            let estimates = [
                machine.cristian(NodeId(other)),
                machine.ntp(NodeId(other)),
                machine.filtered(NodeId(other), now),
            ];
            checked += 1;
            for (estimate, misses) in estimates.iter().zip(&mut misses) {
                *misses += u64::from(!estimate.expect("there was an exchange").allows(offset));
            }
        }
    }
    (checked, misses)
}

/// Gives each direction of each link its own latency distribution.
fn network(seed: u64, nodes: u32) -> (Network, Nanos) {
    let random = |purpose| draw::keyed(draw::mix(seed), purpose);
    let min_delay = random(1) % (3 * MILLISECOND);
    let mut network =
        Network::uniform(Profile::new(Distribution::Constant(MILLISECOND), Transport::Datagram));
    for (from, to) in (0..nodes).flat_map(|a| (0..nodes).map(move |b| (a, b))) {
        let (kind, size) =
            (random(u64::from(from * 64 + to) + 10) % 4, random(u64::from(from * 64 + to) + 5000));
        let max = MICROSECOND + size % (40 * MILLISECOND);
        let latency = match kind {
            0 => Distribution::Constant(min_delay + max),
            1 => Distribution::Uniform { min: min_delay, max: min_delay + max },
            2 => Distribution::Uniform { min: min_delay + max / 2, max: min_delay + 5 * max },
            _ => Distribution::Pareto { scale: min_delay + max, shape: 1.5 },
        };
        let mut profile = Profile::new(latency, Transport::Datagram);
        (profile.loss, profile.reorder) = (0.03, 0.05);
        network.profiles.push(profile);
        network.by_link.insert(DirectedLink { from, to }, network.profiles.len() as u16 - 1);
    }
    (network, min_delay)
}

#[test]
fn no_estimate_is_off_by_more_than_its_bound() {
    let seeds = seeds(48, 150);
    let mut checked = 0;
    for seed in seeds {
        let random = |purpose| draw::keyed(draw::mix(seed ^ 0xc10c), purpose);
        let nodes = 2 + (seed % 3) as u32;
        let (network, min_delay) = network(seed, nodes);
        let drift = random(0) % 2_000;
        let values = [
            ("least", Value::Duration(min_delay)),
            ("drift", Value::Int(drift as i64)),
            ("turnaround", Value::Duration(random(1) % (20 * MILLISECOND) * (seed % 2))),
            ("interval", Value::Duration(30 * MILLISECOND + random(2) % (200 * MILLISECOND))),
        ];
        let mut sim = ping::cluster(
            &SetupBuilder::new(&ping::PING).seed(seed).nodes(nodes).network(network).params(&values).build(),
        );
        for node in 0..nodes {
            let signed = |purpose: u64, max: u64| {
                (random(purpose + u64::from(node)) % (2 * max + 1)) as i64 - max as i64
            };
            // A clock cannot go below 0, so all offsets are positive, but they differ.
            let ahead = 300 * MILLISECOND as i64 + signed(100, 300 * MILLISECOND);
            sim.schedule_fault(faults::on_nodes(0, None, FaultKind::ClockOffset(ahead), &[node]));
            sim.schedule_fault(faults::on_nodes(
                0,
                None,
                FaultKind::ClockDrift(signed(200, drift) as f64),
                &[node],
            ));
        }
        let (count, misses) = check_estimates(&mut sim, 8 * SECOND);
        assert_eq!(misses, [0; 3], "seed {seed}");
        checked += count;
    }
    assert!(checked > seeds.scale(20_000), "{checked}");
}

fn two_machines(out: Nanos, back: Nanos, values: &[(&str, Value)]) -> Cluster<Machine> {
    let mut network = Network::uniform(Profile::new(Distribution::Constant(out), Transport::Datagram));
    network.profiles.push(Profile::new(Distribution::Constant(back), Transport::Datagram));
    network.by_link.insert(DirectedLink { from: 1, to: 0 }, 1);
    ping::cluster(&SetupBuilder::new(&ping::PING).seed(1).nodes(2).network(network).params(values).build())
}

#[test]
fn asymmetric_delay_shifts_the_estimate_by_half_the_difference() {
    // 5 ms out and 45 ms back. NTP assumes 25 ms each way, so its error is 20 ms, within its bound of 25 ms.
    let mut sim = two_machines(5 * MILLISECOND, 45 * MILLISECOND, &[("drift", Value::Int(0))]);
    sim.schedule_fault(faults::on_nodes(0, None, FaultKind::ClockOffset(80_000_000), &[1]));
    assert_eq!(check_estimates(&mut sim, 2 * SECOND).1, [0; 3]);
    let (me, other) = (&sim.nodes()[0], NodeId(1));
    let ntp = me.ntp(other).expect("there were exchanges");
    assert_eq!((ntp.offset, ntp.error), (60_000_000, 25_000_002));
    assert_eq!(true_offset(&sim, other, NodeId(0)), 80_000_000);
    // The other side sees the same exchange from the other end.
    assert_eq!(sim.nodes()[1].ntp(NodeId(0)).map(|e| e.offset), Some(-60_000_000));
    // With a known minimum delay of 5 ms, the true offset lies exactly on the bound, so the bound is tight.
    let mut sim = two_machines(
        5 * MILLISECOND,
        45 * MILLISECOND,
        &[("drift", Value::Int(0)), ("least", Value::Duration(5_000_000))],
    );
    sim.schedule_fault(faults::on_nodes(0, None, FaultKind::ClockOffset(80_000_000), &[1]));
    assert_eq!(check_estimates(&mut sim, 2 * SECOND).1, [0; 3]);
    let cristian = sim.nodes()[0].cristian(other).expect("there were exchanges");
    assert_eq!((80_000_000 - cristian.offset, cristian.error), (20_000_000, 20_000_002));
    // With a wrong minimum delay, the true offset is outside the bound.
    let mut sim = two_machines(
        5 * MILLISECOND,
        45 * MILLISECOND,
        &[("drift", Value::Int(0)), ("least", Value::Duration(6_000_000))],
    );
    let (checked, misses) = check_estimates(&mut sim, 2 * SECOND);
    assert_eq!(misses, [checked, 0, 0]);
}

#[test]
fn only_ntp_subtracts_the_turnaround_time() {
    let values = [("drift", Value::Int(0)), ("turnaround", Value::Duration(30 * MILLISECOND))];
    let mut sim = two_machines(10 * MILLISECOND, 10 * MILLISECOND, &values);
    assert_eq!(check_estimates(&mut sim, 2 * SECOND).1, [0; 3]);
    let me = &sim.nodes()[0];
    assert_eq!(me.ntp(NodeId(1)).map(|e| (e.offset, e.error)), Some((0, 10_000_002)));
    assert_eq!(me.cristian(NodeId(1)).map(|e| (e.offset, e.error)), Some((15_000_000, 25_000_002)));
}

#[test]
fn a_clock_jump_or_excessive_drift_violates_the_bound() {
    // The filter still uses exchanges from before the jump.
    let mut sim = two_machines(10 * MILLISECOND, 10 * MILLISECOND, &[]);
    sim.schedule_fault(faults::on_nodes(SECOND, None, FaultKind::ClockJump(500_000_000), &[1]));
    let (_, misses) = check_estimates(&mut sim, 10 * SECOND);
    assert!(misses[2] > 0, "{misses:?}");
    let mut sim = two_machines(MICROSECOND, MICROSECOND, &[("drift", Value::Int(10))]);
    sim.schedule_fault(faults::on_nodes(0, None, FaultKind::ClockDrift(5_000.0), &[1]));
    let (_, misses) = check_estimates(&mut sim, 10 * SECOND);
    assert!(misses[2] > 0, "{misses:?}");
}

#[test]
fn logs_are_out_of_order_exactly_if_the_offset_exceeds_the_delay() {
    for (behind, impossible) in [(9, false), (10, false), (11, true), (80, true)] {
        let mut sim = two_machines(10 * MILLISECOND, 10 * MILLISECOND, &[]);
        sim.schedule_fault(faults::on_nodes(
            0,
            None,
            FaultKind::ClockOffset(-behind * MILLISECOND as i64),
            &[1],
        ));
        sim.run(SECOND, u64::MAX);
        // Run for a while first, because a clock cannot jump below 0.
        sim.run(4 * SECOND, u64::MAX);
        let of = |sim: &Cluster<Machine>| {
            sim.overview().values.iter().find(|(id, _)| *id == "impossible").map(|v| v.1)
        };
        let before = of(&sim).unwrap_or_default();
        sim.run(6 * SECOND, u64::MAX);
        let more = of(&sim).unwrap_or_default() - before;
        assert_eq!(more > 0.0, impossible, "{behind} ms");
    }
}
