//! How long a system may take to recover after a fault has ended. Each system declares this in its [`FaultModel`].

use netsplit_protocols::parts::fault_model::FaultModel;
use netsplit_protocols::registry;
use netsplit_sim::declare::Settings;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::time::Nanos;

use crate::run::experiment::Experiment;
use crate::run::timeline::spans::FaultSpan;

/// The minimum time that a system is given to start up, or to recover after a fault.
pub(crate) const MIN_RECOVERY_TIME: Nanos = 10_000_000_000;

pub(crate) fn fault_model(experiment: &Experiment) -> &'static FaultModel {
    registry::fault_model(experiment.instance().algorithm())
}

/// The system's failure detection timeout, if it has one.
pub(crate) fn assumed_timeout(experiment: &Experiment) -> Option<Nanos> {
    failure_timeout(fault_model(experiment), experiment.instance().settings())
}

fn failure_timeout(model: &FaultModel, settings: &Settings) -> Option<Nanos> {
    // A parameter that the algorithm lacks reads as 0.
    model.failure_timeout.iter().map(|id| settings.duration(id)).find(|timeout| *timeout > 0)
}

/// The longest duration that recovery may have to wait for. The clients' timeout counts too, because a client waits
/// that long before it tries another server.
pub(crate) fn longest_timer(experiment: &Experiment) -> Nanos {
    let model = fault_model(experiment);
    let longest = largest_on_any_node(experiment, &|settings| {
        let timers = model.timers.iter().map(|id| settings.duration(id));
        timers.chain(failure_timeout(model, settings)).max().unwrap_or(0)
    });
    longest.max(experiment.scenario.workload.timeout.0)
}

/// The largest duration that follows from the common settings or from a single node's.
pub(crate) fn largest_on_any_node(experiment: &Experiment, duration: &dyn Fn(&Settings) -> Nanos) -> Nanos {
    let instance = experiment.instance();
    instance.node_settings.iter().map(duration).fold(duration(instance.settings()), Nanos::max)
}

/// The time that the system is given to recover from any fault.
///
/// It covers at least three timeouts, because detecting a failure takes one, and starting an election can
/// take another.
pub(crate) fn recovery_time(experiment: &Experiment) -> Nanos {
    // A process that exited just before the fault ended is down until its supervisor restarts it.
    MIN_RECOVERY_TIME
        .max(longest_timer(experiment).saturating_mul(3))
        .saturating_add(experiment.scenario.system.restart_time.0)
        .saturating_add(experiment.simulation.core().longest_supervisor_delay())
}

/// The [`recovery_time`], plus the most that a fault on particular nodes adds to it.
pub(crate) fn longest_recovery_time(experiment: &Experiment) -> Nanos {
    let dependencies = fault_model(experiment).dependencies.iter();
    let extras = dependencies.map(|dependency| largest_on_any_node(experiment, &dependency.extra_recovery));
    recovery_time(experiment).saturating_add(extras.max().unwrap_or(0))
}

/// How long a fault's own effects can outlast it. Delayed or queued messages are still on their way, a timestamp from a
/// wrong clock is still in the future, or a client is still backing off.
pub(crate) fn aftermath(experiment: &Experiment, span: &FaultSpan) -> Nanos {
    let length = span.end - span.fault.at;
    let effect = match span.fault.kind {
        FaultKind::DelayMessage(delay) | FaultKind::Latency(delay) | FaultKind::Reorder { delay, .. } => {
            delay
        }
        FaultKind::Bandwidth(_) => experiment.simulation.core().links_drained_at().saturating_sub(span.end),
        FaultKind::ClockOffset(error) | FaultKind::ClockJump(error) => error.unsigned_abs(),
        FaultKind::ClockDrift(ppm) => (length as f64 * ppm.abs() / 1e6) as u64,
        _ => 0,
    };
    // The backoff doubles with each retry, so it is never much longer than the outage so far.
    let workload = &experiment.scenario.workload;
    let longest_backoff = workload.backoff.0.saturating_mul((1_u64 << workload.retries.min(32)) / 2);
    effect.saturating_add(longest_backoff.min(length))
}
