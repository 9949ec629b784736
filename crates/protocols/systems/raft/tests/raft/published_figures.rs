//! Reproduces figure 16 of the Raft paper, and the split-vote probabilities in chapter 9 of Ongaro's
//! dissertation.

use std::collections::BTreeSet;

use Setting::{Duration, Int};
use netsplit_parts::raft::Role;
use netsplit_parts::record::Setup;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_raft as raft;
use netsplit_testkit::{faults, quick_or_soak, sample, seeds};

use crate::raft::harness::{Raft, Setting, baseline, replicas, set};

/// When the leader crashes.
const CRASH: Nanos = 2 * SECOND;

/// The times from which n1 no longer hears n2, n3 and n4. This gives the followers logs of different lengths.
const CUT_OFF_AT: [Nanos; 3] = [1000 * MILLISECOND, 1200 * MILLISECOND, 1400 * MILLISECOND];

struct Row {
    /// The minimum election timeout of n1.
    first: Nanos,
    min: Nanos,
    max: Nanos,
    /// The one-way latency.
    latency: Nanos,
    /// The disk sync time.
    sync: Nanos,
}

/// Builds five servers whose leader, n1, crashes at 2 s. Its election timeout, and so the phase of its
/// heartbeats, is uniform over one heartbeat interval.
fn crashing_cluster(row: &Row, seed: u64, has_uneven_logs: bool) -> Raft {
    let mut setup: Setup =
        baseline().seed(seed).nodes(5).rate(if has_uneven_logs { 40.0 } else { 0.001 }).build();
    setup.workload.stop = CRASH - row.min.max(50 * MILLISECOND);
    setup.workload.read_share = 0.0;
    let latency = Distribution::Constant(row.latency);
    setup.network = Network::uniform(Profile::new(latency, Transport::Datagram));
    let heartbeat = row.min / 2;
    let settings = [
        ("election_min", Duration(row.min)),
        ("election_max", Duration(row.max)),
        ("heartbeat", Duration(heartbeat)),
        ("service", Duration(0)),
        ("max_entries", Int(1)),
        ("inflight", Int(1)),
        ("measure_from", Duration(CRASH)),
    ];
    for (id, value) in settings {
        set(&mut setup.settings, id, value);
    }
    setup.settings.set("sync", Value::Distribution(Distribution::Constant(row.sync))).expect("declared");
    let mut overrides = setup.settings.clone();
    set(&mut overrides, "election_min", Duration(row.first));
    set(&mut overrides, "election_max", Duration(row.first + heartbeat));
    setup.overrides.push(("n1".to_owned(), overrides));
    let mut sim = raft::cluster(&setup);
    let node = |n: u32| Selector::Node(NodeId(n));
    let mut fault = |at, duration, kind, from, to: Option<u32>| {
        let (from, to) = (vec![node(from)], to.map(node).into_iter().collect());
        sim.schedule_fault(faults::between(at, duration, kind, from, to));
    };
    // The followers start out disconnected from each other, so that only n1 can be elected.
    for (a, b) in [(1, 2), (1, 3), (1, 4), (2, 3), (2, 4), (3, 4)] {
        fault(0, Some(900 * MILLISECOND), FaultKind::Cut, a, Some(b));
    }
    if has_uneven_logs {
        (1..).zip(CUT_OFF_AT).for_each(|(n, at)| fault(at, None, FaultKind::OneWay, n, Some(0)));
    }
    fault(CRASH, None, FaultKind::Crash { host: true }, 0, None);
    sim
}

/// The results of a series of trials.
struct Trials {
    /// The time without a leader in each trial (ms), in ascending order.
    times: Vec<f64>,
    /// The number of trials that had a term without a leader.
    split: u64,
    /// The number of trials decided in the first term that had an electable candidate.
    first: u64,
}

/// Runs one trial per seed.
fn trials(row: &Row, count: u64, has_uneven_logs: bool) -> Trials {
    let (mut split, mut first) = (0, 0);
    let mut times: Vec<f64> = (0..count)
        .map(|seed| {
            let mut sim = crashing_cluster(row, seed, has_uneven_logs);
            sim.run(CRASH - 1, u64::MAX);
            let n1 = replicas(&sim).next().expect("n1");
            assert!(n1.role == Role::Leader, "n1 does not lead");
            let ends: Vec<u64> = replicas(&sim).take(5).map(|r| r.log.last_index()).collect();
            if has_uneven_logs {
                assert!(ends[1] < ends[2] && ends[2] < ends[3] && ends[3] < ends[4], "{ends:?}");
            }
            // Run until there is a new leader and the others know it.
            let value = |sim: &Raft, id: &str| {
                sim.overview().values.iter().find(|(name, _)| *name == id).expect("declared").1
            };
            sim.run(CRASH, u64::MAX);
            let mut candidate_terms = BTreeSet::new();
            while value(&sim, "leaders") < 1.0 {
                let next = sim.now() + 100 * MILLISECOND;
                sim.run(next, 1);
                // With logs of different lengths, only n4 and n5 can get two other votes.
                let electable = replicas(&sim).take(5).skip(if has_uneven_logs { 3 } else { 1 });
                candidate_terms.extend(electable.filter(|r| r.role == Role::Candidate).map(|r| r.term));
            }
            first += u64::from(candidate_terms.len() == 1);
            let settled = sim.now() + 50 * MILLISECOND;
            sim.run(settled, u64::MAX);
            split += u64::from(value(&sim, "split_terms") > 0.0);
            value(&sim, "without_leader")
        })
        .collect();
    times.sort_by(f64::total_cmp);
    Trials { times, split, first }
}

#[test]
fn figure_16() {
    // One network round trip with a disk write takes 15 ms, or 10 ms where timeouts are short.
    let row = |min: u64, max: u64| Row {
        // Short enough for n1 to time out first, and long enough for the votes to return.
        first: if min > 100 { min * MILLISECOND / 8 } else { 10_500_000 },
        min: min * MILLISECOND,
        max: max * MILLISECOND,
        latency: 2_250_000,
        sync: if min > 100 { 10_500_000 } else { 5_500_000 },
    };
    // The figure's median, mean and 90th percentile (ms), with a tolerance for each.
    for (min, max, published) in sample([
        (150, 151, None),
        (150, 155, Some(([287.0, 345.0, 609.0], [0.35, 1.0, 1.0]))),
        (150, 175, None),
        (150, 200, None),
        (150, 300, Some(([171.0, 180.0, 244.0], [0.10, 0.10, 0.15]))),
        (12, 15, None),
        (12, 18, None),
        (12, 24, Some(([30.1, 34.7, 53.0], [0.15, 0.15, 0.15]))),
    ]) {
        // Rows without published values run only for inspection.
        let count = if published.is_some() { 1000 } else { quick_or_soak(1, 60) };
        let Trials { times, first, .. } = trials(&row(min, max), count, true);
        let at = |q: f64| times[(q * count as f64) as usize];
        let mean = times.iter().sum::<f64>() / count as f64;
        println!(
            "{min}-{max}: p10 {:.1} p25 {:.1} median {:.1} p75 {:.1} p90 {:.1} mean {mean:.1} longest {:.0}, \
             first term {:.1} %",
            at(0.1),
            at(0.25),
            at(0.5),
            at(0.75),
            at(0.9),
            times[times.len() - 1],
            first as f64 * 100.0 / count as f64
        );
        let Some((numbers, tolerances)) = published else { continue };
        for ((measured, published), tolerance) in [at(0.5), mean, at(0.9)].iter().zip(numbers).zip(tolerances)
        {
            let off = (measured / published - 1.0).abs();
            assert!(off <= tolerance, "{min}-{max}: {measured} where the paper has {published}");
        }
    }
}

/// The probability of a split vote with `s` eligible candidates among `n` servers, if all timers start
/// together and the latency is a fraction `l` of the timeout range.
fn split_probability(n: u64, s: u64, l: f64) -> f64 {
    let c = s - n / 2 + 1;
    let choose = |k: u64| (0..k).fold(1.0, |product, i| product * (s - i) as f64 / (i + 1) as f64);
    let power = |x: f64, k: u64| (0..k).fold(1.0, |product, _| product * x);
    (c - 1..=s).map(|k| choose(k) * power(l, k) * power(1.0 - l, s - k)).sum()
}

#[test]
fn split_votes() {
    for (latency, published) in [(1, 0.0006), (10, 0.052), (20, 0.181)] {
        let first = 20 * MILLISECOND;
        let row = Row {
            first,
            min: 150 * MILLISECOND,
            max: 250 * MILLISECOND,
            latency: latency * MILLISECOND,
            sync: 0,
        };
        let count = seeds(1000, 4000).count;
        let split = trials(&row, count, false).split;
        let p = split_probability(5, 4, latency as f64 / 100.0);
        let share = split as f64 / count as f64;
        let error = (p * (1.0 - p) / count as f64).sqrt();
        println!("{latency} ms: {share:.4}, formula {p:.4}, published {published}");
        assert!((p - published).abs() < 0.0006 && (share - p).abs() < 3.0 * error, "{latency} ms: {share}");
    }
}
