//! A monitored run's dashboard at the cursor: queries, alerts and notifications. Times are in nanoseconds.

mod removal;
mod report;
mod truth;

use std::ops::Deref;

use netsplit_protocols::systems::prometheus::monitoring::Monitor;
pub use netsplit_protocols::systems::prometheus::monitoring::{AlertPeriod, Line};
use netsplit_scenario::Duration;
use netsplit_scenario::monitoring::Monitoring;
use netsplit_sim::NodeId;
pub use removal::remove_monitoring;
pub use report::MonitoringReport;
pub(crate) use report::report;

use crate::run::experiment::Experiment;
pub use crate::run::monitoring::{RuleWarning, explain_query_error};

/// The state of Prometheus at the cursor, and the true series to compare it with. [`Monitor`] has the queries.
pub struct Dashboard<'a> {
    experiment: &'a Experiment,
    monitor: Monitor<'a>,
}

/// Returns the dashboard, or `None` if the scenario has no monitoring.
pub fn dashboard(experiment: &Experiment) -> Option<Dashboard<'_>> {
    Some(Dashboard { experiment, monitor: Monitor::of(experiment.simulation.as_ref())? })
}

/// Returns monitoring settings that suit the run's length and its network's latency.
pub fn suggested_monitoring(experiment: &Experiment) -> Monitoring {
    let core = experiment.simulation.core();
    // The first node stands in for Prometheus, which the run does not have yet.
    let round_trip = |node| core.median_latency(NodeId(0), node) + core.median_latency(node, NodeId(0));
    let slowest = (1..core.nodes.len() as u32).map(NodeId).map(round_trip).max();
    Monitoring::for_network(experiment.scenario.duration, Duration(slowest.unwrap_or_default()))
}

impl<'a> Deref for Dashboard<'a> {
    type Target = Monitor<'a>;

    fn deref(&self) -> &Monitor<'a> {
        &self.monitor
    }
}

impl Dashboard<'_> {
    /// Returns the scenario's monitoring settings.
    pub fn config(&self) -> Monitoring {
        self.experiment.document().monitoring_settings().into_owned()
    }

    /// Returns the step for a panel that does not set one.
    pub fn auto_step(&self, from: u64, to: u64) -> u64 {
        self.settings().auto_step(from, to)
    }

    /// Returns the value of `$__rate_interval` for a step.
    pub fn rate_interval(&self, step: u64) -> u64 {
        self.settings().rate_interval(step)
    }
}
