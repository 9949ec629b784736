//! Tests of the `prometheus` system, and of monitoring that is added to other systems.

mod attached;
mod pictures;
mod rule_files;
mod stories;
mod warnings;

use netsplit_lab::Experiment;
use netsplit_lab::present::monitoring;
use netsplit_sim::time::{MILLISECOND, SECOND};

/// Returns the value of a query's only series at a whole second, rounded to four decimals.
fn value(run: &Experiment, query: &str, second: u64) -> Option<f64> {
    let lines = monitoring::dashboard(run)
        .unwrap()
        .query_range(query, second * SECOND, second * SECOND, SECOND)
        .unwrap();
    assert!(lines.len() <= 1, "{lines:?}");
    Some((lines.first()?.points[0].1 * 1e4).round() / 1e4)
}

/// Returns each notification as `(milliseconds, number of firing alerts)`.
fn notifications(run: &Experiment) -> Vec<(u64, u32)> {
    monitoring::dashboard(run)
        .unwrap()
        .notifications()
        .iter()
        .map(|sent| (sent.at / MILLISECOND, sent.firing))
        .collect()
}
