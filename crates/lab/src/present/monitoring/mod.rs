//! A monitored run's dashboard at the cursor: queries, alerts and notifications. Times are in nanoseconds.

mod removal;
mod report;
mod truth;

use std::ops::Deref;

pub use netsplit_protocols::systems::prometheus::monitoring::promql::Error as QueryError;
pub use netsplit_protocols::systems::prometheus::monitoring::{
    AlertPeriod, Line, Monitor, Notification, Scrape,
};
use netsplit_scenario::monitoring::Monitoring;
pub use removal::remove_monitoring;
pub(crate) use report::report;
pub use report::{AlertEvent, MonitoringReport};

use crate::run::experiment::Experiment;
pub use crate::run::monitoring::{RuleWarning, explain_query_error};

/// The state of Prometheus at the cursor, and the true series to compare it with. [`Monitor`] has the queries.
pub struct Dashboard<'a> {
    experiment: &'a Experiment,
    monitor: Monitor<'a>,
}

impl Experiment {
    /// Returns the dashboard, or `None` if the scenario has no monitoring.
    #[must_use]
    pub fn monitoring(&self) -> Option<Dashboard<'_>> {
        Some(Dashboard { experiment: self, monitor: Monitor::of(self.simulation.as_ref())? })
    }
}

impl<'a> Deref for Dashboard<'a> {
    type Target = Monitor<'a>;

    fn deref(&self) -> &Monitor<'a> {
        &self.monitor
    }
}

impl Dashboard<'_> {
    /// Returns the scenario's monitoring settings.
    #[must_use]
    pub fn config(&self) -> Monitoring {
        self.experiment.scenario.monitoring().unwrap_or_default()
    }

    /// Returns the step for a panel that does not set one.
    #[must_use]
    pub fn auto_step(&self, from: u64, to: u64) -> u64 {
        self.settings().auto_step(from, to)
    }

    /// Returns the value of `$__rate_interval` for a step.
    #[must_use]
    pub fn rate_interval(&self, step: u64) -> u64 {
        self.settings().rate_interval(step)
    }
}
