//! Decides whether faults that only delay a node or its messages are large enough to break an assumption.
//!
//! Their delays are added up over the whole run, and they count once the total is more than a small part of the time that the
//! system's timeouts have to spare.

use netsplit_protocols::parts::common_params::service_time;
use netsplit_sim::declare::Condition;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::time::{MILLISECOND, Nanos};

use crate::check::assumptions::longest_delay;
use crate::check::clocks::half_shortest_delay;
use crate::check::disruptions::Disruption;
use crate::run::experiment::Experiment;
use crate::run::setup::system_setup;
use crate::run::timeline::recovery::{assumed_timeout, fault_model};

/// The limit for any system, because some have timeouts that are not settings.
const MAX_TOLERANCE: u64 = 5 * MILLISECOND;
/// The tolerance is at most the spare time of the shortest timeout, divided by this.
const SPARE_TIME_DIVISOR: u64 = 10;

/// The total delay that breaks none of the conditions.
pub(super) fn tolerance(experiment: &Experiment, conditions: &[Condition]) -> Nanos {
    let settings = experiment.instance().settings();
    let model = fault_model(experiment);
    // A parameter that the algorithm lacks reads as 0.
    let timers = model.timers.iter().chain(&model.reply_timeout).map(|id| settings.duration(id));
    let heartbeat = model.heartbeat.map_or(0, |id| settings.duration(id));
    let detection = assumed_timeout(experiment).map(|it| it.saturating_sub(heartbeat));
    let timeouts = timers.filter(|timer| *timer > 0).chain(detection);
    let shortest = timeouts.fold(experiment.scenario.workload.timeout.0, u64::min);
    let links = experiment.simulation.core().network.profiles.iter();
    let round_trip = links.map(longest_delay).fold(0, u64::max).saturating_mul(2);
    let tolerance = MAX_TOLERANCE.min(shortest.saturating_sub(round_trip) / SPARE_TIME_DIVISOR);
    // However long a lease is, its holder's timer is ahead of the grantor's only by the delay of a message.
    let is_lease = conditions.contains(&Condition::NoPauses) && conditions.contains(&Condition::SameRate);
    if is_lease { tolerance.min(half_shortest_delay(experiment)) } else { tolerance }
}

/// The most time that a fault adds to any exchange of messages. Returns `None` if it can do more than delay them.
pub(super) fn added_delay(experiment: &Experiment, disruption: &Disruption) -> Option<Nanos> {
    let span = &disruption.span;
    let length = span.end - span.fault.at;
    match span.fault.kind {
        FaultKind::Pause | FaultKind::StallDisk => Some(length),
        FaultKind::DelayMessage(delay) => Some(delay),
        FaultKind::Latency(delay) | FaultKind::Reorder { delay, .. } => {
            // An exchange can pass through every node and back, but only the messages sent during the fault are delayed.
            let hops = 2 * experiment.simulation.core().nodes.len() as u64;
            Some(delay.saturating_mul(hops).min(length.saturating_add(delay)))
        }
        // Work that starts during the fault stays slow until it is done.
        FaultKind::Slow(factor) => {
            Some(length.saturating_add((longest_service_time(experiment)? as f64 * factor) as u64))
        }
        _ => None,
    }
}

/// The longest time that a node takes to handle a message, if the system has a setting for it.
fn longest_service_time(experiment: &Experiment) -> Option<Nanos> {
    let instance = experiment.instance();
    let setup = system_setup(&experiment.scenario, instance.algorithm());
    let all_settings = setup.overrides.iter().map(|(_, settings)| settings).chain([instance.settings()]);
    all_settings.map(service_time).max().filter(|time| *time > 0)
}
