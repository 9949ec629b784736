//! Unit tests: the share of the ring that two failures leave without a quorum.

use netsplit_sim::declare::Value;
use netsplit_testkit::{SetupBuilder, engine};

use super::*;

/// Fails every pair of nodes. Returns the mean share of the ring without a quorum, and the share of pairs
/// that cost no range its quorum.
fn fail_every_pair(tokens: i64, allocated: bool) -> (f64, f64) {
    let params = [("num_tokens", Value::Int(tokens)), ("allocate_tokens", Value::Bool(allocated))];
    let sim = engine::monitored(cluster(&SetupBuilder::new(&CASSANDRA).nodes(12).params(&params).build()));
    let ring = &sim.nodes()[0].server().expect("a node").ring;
    let (mut sum, mut harmless, mut pairs) = (0.0, 0, 0);
    for a in 0..12 {
        for b in 0..a {
            let up: Vec<bool> = (0..12).map(|node| node != a && node != b).collect();
            let share = view::share_without_quorum(ring, 2, &up);
            (sum, harmless, pairs) = (sum + share, harmless + u32::from(share < 1e-12), pairs + 1);
        }
    }
    (sum / f64::from(pairs), f64::from(harmless) / f64::from(pairs))
}

#[test]
fn two_failures_cost_the_same_mean_share_with_1_or_256_tokens_but_not_as_often() {
    for (tokens, allocated, least, most) in
        [(1, true, 0.63, 0.65), (16, true, 0.0, 0.1), (256, false, 0.0, 0.0)]
    {
        let (mean, harmless) = fail_every_pair(tokens, allocated);
        println!(
            "{tokens} tokens: {:.4} of the ring without a quorum, {harmless:.4} of the pairs harmless",
            mean
        );
        // Of the 66 pairs, 3 consist of two replicas of a given row.
        assert!((mean - 3.0 / 66.0).abs() < 1e-9, "{mean}");
        assert!((least..=most).contains(&harmless), "{harmless}");
    }
}
