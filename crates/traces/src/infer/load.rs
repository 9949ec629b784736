//! Measures concurrency, and detects traces that include time in a queue.

use super::samples::mean_and_variance;
use crate::span::Micros;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The time that a request spent on an instance.
pub(super) struct Visit {
    pub instance: u32,
    pub start: Micros,
    pub end: Micros,
}

/// Returns the number of requests that each request found on its instance.
fn concurrency(visits: &[Visit]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..visits.len()).collect();
    order.sort_by_key(|index| (visits[*index].instance, visits[*index].start));
    let (mut found, mut running) = (vec![0; visits.len()], BinaryHeap::new());
    for index in order {
        let Visit { instance, start, end } = visits[index];
        while running.peek().is_some_and(|Reverse(first)| *first <= (instance, start)) {
            running.pop();
        }
        found[index] = running.len();
        running.push(Reverse((instance, end)));
    }
    found
}

pub(super) fn peak(visits: impl Iterator<Item = Visit>) -> usize {
    concurrency(&visits.collect::<Vec<_>>()).into_iter().max().map_or(0, |others| others + 1)
}

/// Returns whether the third of the requests that found their instance busiest was clearly slower than the third
/// that found it idlest. `excess` is each request's own time minus its endpoint's mean.
pub(super) fn is_queueing(visits: &[Visit], excess: &[f64]) -> bool {
    let found = concurrency(visits);
    let mut order: Vec<usize> = (0..visits.len()).collect();
    order.sort_by_key(|index| found[*index]);
    let third = order.len() / 3;
    if third < 20 || found[order[order.len() - third]] == 0 {
        return false;
    }
    let [(idle, idle_variance), (busy, busy_variance)] = [&order[..third], &order[order.len() - third..]]
        .map(|group| mean_and_variance(&group.iter().map(|index| excess[*index]).collect::<Vec<_>>()));
    let standard_error = ((idle_variance + busy_variance) / third as f64).sqrt();
    let mean_duration =
        visits.iter().map(|visit| (visit.end - visit.start) as f64).sum::<f64>() / visits.len() as f64;
    busy - idle > (4.0 * standard_error).max(0.15 * mean_duration)
}
