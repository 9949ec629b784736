//! Checks that the M/M/1 workload behaves like an M/M/1 queue.

use netsplit_bench::{Run, Workload, bare, netsplit};

/// At a utilization of 0.9, the mean number of customers is 9 over time, but 10 just after an arrival. The
/// test samples after events, a third of which are arrivals, so it accepts a range around both.
#[test]
fn the_mean_queue_length_matches_queueing_theory() {
    for start in [netsplit::start as fn(Workload) -> Box<dyn Run>, bare::start] {
        let mut run = start(Workload::Queue);
        let samples = 60_000;
        let sum: usize = (0..samples)
            .map(|_| {
                run.advance(100);
                run.in_system()
            })
            .sum();
        let mean = sum as f64 / f64::from(samples);
        assert!((8.4..10.3).contains(&mean), "{mean}");
    }
}
