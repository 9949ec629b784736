//! Decides whether faults, actions or the network's own settings break the assumptions of a promise.
//!
//! Each assumption is a [`Condition`], such as "no disk is lost". A condition lists the kinds of fault and
//! action that break it.

use netsplit_sim::declare::{Condition, Promise, Settings, Value};
use netsplit_sim::network::{Profile, Transport};

use crate::check::design::threat_to_part;
use crate::run::design::on_demand;
use crate::run::experiment::Experiment;
use crate::run::setup::system_setup;
use crate::run::timeline::faults::{FaultBlock, cuts_power, hits_only_monitoring};
use crate::run::timeline::recovery::assumed_timeout;

// A distribution's `sample` maps a uniform `u64` to the corresponding quantile, so a fixed draw selects a
// percentile.
const MEDIAN_DRAW: u64 = 1 << 63;
const P999_DRAW: u64 = u64::MAX / 1000 * 999;

/// A promise that relies on a timeout assumes that the timeout is at least this many times the typical delay.
const MIN_TIMEOUT_TO_DELAY_RATIO: u64 = 10;

/// Whether any link between two servers satisfies `predicate`.
fn any_server_link(experiment: &Experiment, predicate: &dyn Fn(&Profile) -> bool) -> bool {
    let core = experiment.simulation.core();
    // Servers have the system's first role.
    let servers = || (0u32..).zip(core.meta.iter()).filter(|(_, meta)| meta.role == 0);
    servers().any(|(from, from_meta)| {
        servers().any(|(to, to_meta)| {
            from != to && predicate(core.network.profile(from, to, from_meta.zone, to_meta.zone))
        })
    })
}

/// Whether a link between two servers breaks one of the conditions, even without faults.
fn is_broken_by_network(experiment: &Experiment, conditions: &[Condition]) -> bool {
    let breaks =
        |link: &Profile| conditions.iter().any(|condition| link_breaks(experiment, link, *condition));
    // There are few profiles, so checking them first usually avoids visiting every pair of servers.
    experiment.simulation.core().network.profiles.iter().any(breaks) && any_server_link(experiment, &breaks)
}

/// Whether a link's own latency or loss rate breaks the condition.
fn link_breaks(experiment: &Experiment, link: &Profile, condition: Condition) -> bool {
    if condition == Condition::DelaysBounded {
        return exceeds_delay_bound(experiment, link);
    }
    // A lossy link counts as a permanent `loss` fault, unless a stream transport retransmits what it drops.
    let loses_messages = link.transport == Transport::Datagram && link.loss > 0.0;
    loses_messages && condition.broken_by().contains(&"loss")
}

/// Whether the slowest messages on a link (the 99.9th percentile) take longer than the system assumes.
fn exceeds_delay_bound(experiment: &Experiment, link: &Profile) -> bool {
    // A system's `timeout` is the bound that it assumes for a round trip, or 0 if it assumes none.
    let round_trip_bound = experiment.instance().settings().duration("timeout");
    if round_trip_bound == 0 {
        return false;
    }
    let reorders_messages = link.transport == Transport::Datagram && link.reorder > 0.0;
    let reorder_delay = if reorders_messages { link.reorder_by } else { 0 };
    let one_way_delay = link.latency.sample(P999_DRAW).saturating_add(reorder_delay);
    one_way_delay > round_trip_bound / 2
}

/// Whether the scenario's network and disks are too slow or lossy for the promise, even without faults.
pub(crate) fn is_too_slow_or_lossy(experiment: &Experiment, promise: &Promise) -> bool {
    if is_broken_by_network(experiment, promise.assuming) {
        return true;
    }
    let Some(timeout) = assumed_timeout(experiment, promise.assuming) else { return false };
    // The median time of a disk sync. `Value::Law` holds a distribution.
    let sync_delay = match experiment.instance().settings().get("sync") {
        Some(Value::Law(distribution)) => distribution.sample(MEDIAN_DRAW),
        _ => 0,
    };
    any_server_link(experiment, &|link| {
        let delay = link.latency.sample(MEDIAN_DRAW).saturating_add(sync_delay);
        delay.saturating_mul(MIN_TIMEOUT_TO_DELAY_RATIO) > timeout
    })
}

/// Whether the promise needs working backends, but the `error_from` setting has already made one return
/// errors.
pub(crate) fn has_failing_backend(experiment: &Experiment, promise: &Promise) -> bool {
    let instance = experiment.instance();
    // `OthersCarry` assumes that the remaining backends can carry the whole load.
    let needs_backends =
        |condition: &Condition| matches!(condition, Condition::BackendsWork | Condition::OthersCarry);
    // An `error_from` of 0 means never.
    let is_failing = |settings: &Settings| (1..=experiment.now()).contains(&settings.duration("error_from"));
    let any_override_is_failing = || {
        let setup = system_setup(&experiment.scenario, instance.algorithm());
        setup.overrides.iter().any(|(_, settings)| is_failing(settings))
    };
    promise.assuming.iter().any(needs_backends)
        && (is_failing(instance.settings()) || any_override_is_failing())
}

/// The most that a fault can do to a system, and so the guarantees whose violation it can excuse.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Threat {
    None,
    /// It can keep requests from being answered.
    Liveness,
    /// It can also lose or corrupt data.
    Safety,
}

fn threat(experiment: &Experiment, fault: &FaultBlock) -> Threat {
    let scripted = experiment.scenario.faults.get(fault.index);
    match &experiment.wiring {
        Some(wiring) => on_demand!(threat_to_part(experiment, wiring, fault.index)),
        None if scripted.is_some_and(|fault| hits_only_monitoring(experiment, fault)) => Threat::None,
        None => Threat::Safety,
    }
}

/// Whether a fault breaks one of the conditions.
pub(crate) fn fault_breaks(experiment: &Experiment, fault: &FaultBlock, conditions: &[Condition]) -> bool {
    if fault.no_effect || threat(experiment, fault) == Threat::None {
        return false;
    }
    conditions.iter().any(|condition| {
        let is_listed = condition.broken_by().contains(&fault.kind.as_str());
        is_listed && !is_tolerated_crash(experiment, fault, *condition)
    })
}

/// Whether the fault is a kind of crash that the condition allows, although other crashes break it.
fn is_tolerated_crash(experiment: &Experiment, fault: &FaultBlock, condition: Condition) -> bool {
    if fault.kind != "crash" {
        return false;
    }
    let stays_down = fault.to >= experiment.duration();
    if condition == Condition::NoRestart && stays_down {
        return true;
    }
    condition.survives_process_kill() && keeps_power_on(experiment, fault)
}

/// Whether a crash kills only the process, and leaves its machine running.
fn keeps_power_on(experiment: &Experiment, crash: &FaultBlock) -> bool {
    // A `FaultBlock` has no parameters, so look up the original. Chaos faults are numbered after the
    // scenario's own.
    let scripted_faults = &experiment.scenario.faults;
    let scripted = scripted_faults.get(crash.index).cloned();
    let from_chaos = || experiment.chaos_faults().into_iter().nth(crash.index - scripted_faults.len());
    scripted.or_else(from_chaos).is_none_or(|original| !cuts_power(&original))
}

/// Whether one of the conditions was broken at or before `time` (ns).
pub(crate) fn is_broken_at(experiment: &Experiment, conditions: &[Condition], time: u64) -> bool {
    broken_since(experiment, conditions).is_some_and(|since| since <= time)
}

/// The time (ns) at which a fault, an action or the network itself first breaks one of the conditions.
pub(crate) fn broken_since(experiment: &Experiment, conditions: &[Condition]) -> Option<u64> {
    if is_broken_by_network(experiment, conditions) {
        return Some(0);
    }
    // A fault that only threatens liveness excuses the stall that it overlaps, and nothing later.
    let faults = experiment.faults().into_iter().filter(|fault| {
        fault_breaks(experiment, fault, conditions) && threat(experiment, fault) == Threat::Safety
    });
    let action_breaks =
        |kind: &str| conditions.iter().any(|condition| condition.broken_by_actions().contains(&kind));
    let actions = experiment.scenario.actions.iter().filter(|action| action_breaks(&action.kind));
    faults.map(|fault| fault.from).chain(actions.map(|action| action.at.0)).min()
}
