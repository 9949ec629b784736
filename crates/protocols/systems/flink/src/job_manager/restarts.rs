//! The restart strategies.

use std::collections::VecDeque;

use netsplit_sim::time::Nanos;
use netsplit_sim::{draw, math};

use crate::params::{Config, RestartStrategy};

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
    pub fn restart_delay(&mut self, config: &Config, now: Nanos, bits: u64) -> Option<Nanos> {
        if config.has_backoff() {
            return Some(self.backoff(config, now, bits));
        }
        match config.restart_strategy {
            RestartStrategy::FixedDelay => self.count += 1,
            RestartStrategy::FailureRate => {
                self.recent.retain(|at| now - at <= config.failure_interval);
                self.recent.push_back(now);
                self.count = self.recent.len() as u32;
            }
            _ => return None,
        }
        (self.count <= config.restart_attempts).then_some(config.restart_delay)
    }

    fn backoff(&mut self, config: &Config, now: Nanos, bits: u64) -> Nanos {
        if now >= self.restart_at + config.backoff_reset {
            self.count = 0;
        }
        let max = config.max_backoff as f64;
        let delay = config.restart_delay as f64 * math::pow(config.backoff_multiplier, f64::from(self.count));
        let jitter = config.backoff_jitter * (2.0 * draw::unit(bits) - 1.0);
        let delay = (delay.min(max) * (1.0 + jitter)).min(max).round() as Nanos;
        self.count += 1;
        self.restart_at = now + delay;
        delay
    }
}
