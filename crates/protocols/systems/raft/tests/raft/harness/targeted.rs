//! Schedules for the planted bugs that random schedules rarely expose.

use super::random::{inject, present_servers};
use super::*;

/// Runs the schedule that exposes the bug `name`, with `bug` planted. Latencies, timeouts and client
/// operations still depend on the seed.
pub fn run_targeted_schedule(seed: u64, name: &str, bug: &'static str) -> Result<Stats, String> {
    let rng = &mut Rng { key: draw::mix(seed ^ 0x5ce), count: 0 };
    let node = |n: u32| Selector::Node(NodeId(n));
    let variant = variant(if name == "early_change" { "one at a time" } else { "leases" });
    // n1 has the shortest election timeout, so it becomes the first leader.
    let timeout = |max| {
        [
            ("election_min", Duration(200 * MILLISECOND)),
            ("election_max", Duration(max * MILLISECOND)),
            ("drift", Real(1000.0)),
        ]
    };
    let (quick, slow) = (timeout(200), timeout(300));
    let mut sim = build_cluster_with(seed, variant, bug, &slow, &quick, 200 * MILLISECOND);
    let mut observer = Observer::default();
    observer.run(&mut sim, SECOND + rng.duration_below_ms(100), |_| false);
    let act = |id: &str, n: u32| Action { id: id.to_owned(), node: Some(NodeId(n)), args: Vec::new() };
    let servers: Vec<u32> = present_servers(&sim).iter().map(|node| node.0).filter(|n| *n != 0).collect();
    let others = || servers.iter().map(|n| node(*n)).collect::<Vec<_>>();
    if name == "early_change" {
        // n1 can no longer send, and is asked to remove n2. The next leader is asked to remove n3.
        inject(&mut sim, Some(2 * SECOND), FaultKind::OneWay, vec![node(0)], others());
        let at = sim.now() + 1 + rng.duration_below_ms(50);
        sim.schedule_action(at, act("remove_node", 1));
        let at = sim.now() + 1 + rng.duration_below_ms(100);
        sim.schedule_action(at, act("remove_node", 2));
    } else if name == "lease_kept" {
        // n1 transfers its leadership, and is partitioned away before it learns of its successor.
        sim.schedule_action(2 * SECOND, Action { node: None, ..act("transfer_leadership", 0) });
        observer.run(&mut sim, 2 * SECOND + rng.duration_below_ms(30), |_| false);
        inject(&mut sim, Some(SECOND), FaultKind::Cut, vec![node(0)], others());
    } else {
        // Messages to n1 are delayed, and then its own messages are dropped.
        inject(
            &mut sim,
            Some(3 * SECOND),
            FaultKind::Latency(100 * MILLISECOND + rng.duration_below_ms(50)),
            others(),
            vec![node(0)],
        );
        observer.run(&mut sim, 2 * SECOND, |_| false);
        inject(&mut sim, Some(2 * SECOND), FaultKind::OneWay, vec![node(0)], others());
    }
    observer.run(&mut sim, 4 * SECOND, |_| false);
    observer.check()?;
    Ok(observer.stats(&sim))
}
