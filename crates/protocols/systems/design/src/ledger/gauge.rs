//! Averages the number of busy cores and connections over time. The engine does the same for workers.

use std::collections::VecDeque;

use netsplit_sim::time::Nanos;

use super::WINDOW;

/// The step by which the window slides.
const SLICE: Nanos = WINDOW / 10;

/// One resource of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gauged {
    Cores,
    /// Its connections to this part.
    Connections(usize),
}

#[derive(Clone, Debug, Default)]
struct Gauge {
    busy: u32,
    changed_at: Nanos,
    /// The busy time of all slots up to `changed_at`.
    busy_time: Nanos,
    /// The same at the start of each recent slice, as `(time, busy time)`.
    marks: VecDeque<(Nanos, Nanos)>,
}

fn window_start(now: Nanos) -> Nanos {
    (now / SLICE * SLICE + SLICE).saturating_sub(WINDOW)
}

impl Gauge {
    /// Returns the busy time up to the start of a recent slice, or up to any time since the last change.
    fn busy_time_at(&self, time: Nanos) -> Nanos {
        match time.checked_sub(self.changed_at) {
            Some(passed) => self.busy_time + passed * u64::from(self.busy),
            None => self.marks.iter().find(|(at, _)| *at == time).map_or(0, |(_, busy_time)| *busy_time),
        }
    }

    fn set(&mut self, busy: u32, now: Nanos) {
        while self.marks.pop_front_if(|(at, _)| *at < window_start(now)).is_some() {}
        for slice in (self.changed_at / SLICE + 1).max(window_start(now) / SLICE)..=now / SLICE {
            self.marks.push_back((slice * SLICE, self.busy_time_at(slice * SLICE)));
        }
        (self.busy_time, self.changed_at, self.busy) = (self.busy_time_at(now), now, busy);
    }
}

/// The gauges of one node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gauges(Vec<(Gauged, Gauge)>);

impl Gauges {
    pub(super) fn set(&mut self, resource: Gauged, busy: u32, now: Nanos) {
        match self.0.iter_mut().find(|(other, _)| *other == resource) {
            Some((_, gauge)) => gauge.set(busy, now),
            None => self.0.push_mut((resource, Gauge::default())).1.set(busy, now),
        }
    }

    pub(super) fn set_idle(&mut self, now: Nanos) {
        self.0.iter_mut().for_each(|(_, gauge)| gauge.set(0, now));
    }

    /// Iterates over the resources that have been used, each with its mean number of busy slots in the last second.
    pub(crate) fn averages(&self, now: Nanos) -> impl Iterator<Item = (Gauged, f64)> {
        let start = window_start(now);
        self.0.iter().map(move |(resource, gauge)| {
            let busy_time = gauge.busy_time_at(now) - gauge.busy_time_at(start);
            (*resource, busy_time as f64 / (now - start).max(1) as f64)
        })
    }
}
