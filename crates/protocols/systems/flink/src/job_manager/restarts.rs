//! The restart strategies.

use std::collections::VecDeque;

use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{draw, math};

use crate::params::{Config, RestartStrategy};

/// A restart takes some time even without a delay. Otherwise, deployments that fail at once would stop the clock.
const MIN_DELAY: Nanos = 10 * MILLISECOND;

/// The failures that the restart strategy still holds against the job.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Failures {
    count: u32,
    /// When the last restart was due.
    restart_at: Nanos,
    /// The times of the failures within the failure rate's interval.
    recent: VecDeque<Nanos>,
}

impl Failures {
    /// Records a failure. Returns the delay before the restart, or `None` if the job has failed for good.
    pub(crate) fn restart_delay(&mut self, config: &Config, now: Nanos, bits: u64) -> Option<Nanos> {
        let delay = match config.strategy() {
            RestartStrategy::ExponentialDelay => self.backoff(config, now, bits),
            RestartStrategy::FailureRate => {
                self.recent.retain(|at| now - at <= config.failure_interval);
                self.count = self.recent.len() as u32;
                self.recent.push_back(now);
                config.first_delay()
            }
            _ => config.first_delay(),
        };
        self.count += 1;
        (self.count <= config.restart_limit()).then_some(delay.max(MIN_DELAY))
    }

    /// The jitter applies before both limits, so it never shortens the first delay (`calculateActualBackoffTime`).
    fn backoff(&mut self, config: &Config, now: Nanos, bits: u64) -> Nanos {
        if now >= self.restart_at + config.backoff_reset {
            self.count = 0;
        }
        let initial = config.first_delay();
        let delay = initial as f64 * math::pow(config.backoff_multiplier, f64::from(self.count));
        let jitter = config.backoff_jitter * (2.0 * draw::unit(bits) - 1.0);
        let delay = ((delay * (1.0 + jitter)).round() as Nanos).min(config.max_backoff).max(initial);
        self.restart_at = now + delay;
        delay
    }
}
