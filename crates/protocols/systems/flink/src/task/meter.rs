//! Measures how much of its recent time a task was busy or backpressured.

use netsplit_sim::math;
use netsplit_sim::time::{Nanos, SECOND};

/// The time constant of the moving average.
const MEMORY: Nanos = SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Activity {
    Busy,
    Backpressured,
    Idle,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Meter {
    activity: Activity,
    since: Nanos,
    /// The busy and the backpressured fraction at `since`.
    fractions: [f64; 2],
}

impl Meter {
    pub(super) fn new(now: Nanos) -> Self {
        Self { activity: Activity::Idle, since: now, fractions: [0.0; 2] }
    }

    pub(super) fn record(&mut self, activity: Activity, now: Nanos) {
        if activity != self.activity {
            *self = Self { activity, since: now, fractions: self.fractions_at(now) };
        }
    }

    fn fractions_at(&self, now: Nanos) -> [f64; 2] {
        let kept = math::exp(-(now.saturating_sub(self.since) as f64) / MEMORY as f64);
        [Activity::Busy, Activity::Backpressured].map(|activity| {
            self.fractions[activity as usize] * kept
                + if activity == self.activity { 1.0 - kept } else { 0.0 }
        })
    }

    /// Returns `[busy, backpressured]`.
    pub(crate) fn percentages(&self, now: Nanos) -> [u8; 2] {
        self.fractions_at(now).map(|fraction| (fraction * 100.0).round() as u8)
    }
}
