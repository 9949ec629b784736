//! Decides whether faults, actions or the network's own settings break the assumptions of a promise.

use netsplit_sim::declare::{Condition, Promise, Settings, Value};
use netsplit_sim::network::{Profile, Transport};

use crate::run::experiment::Experiment;
use crate::run::setup::system_setup;
use crate::run::timeline::faults::{FaultBlock, cuts_power};
use crate::run::timeline::recovery::assumed_timeout;

/// The 99.9th percentile, as the argument of a distribution's `sample`.
const TAIL: u64 = u64::MAX / 1000 * 999;

/// Whether a link between two servers breaks one of these conditions.
pub(crate) fn is_broken_by_network(x: &Experiment, assuming: &[Condition]) -> bool {
    let core = x.simulation.core();
    let is_bad = |link: &Profile| assuming.iter().any(|condition| link_breaks(x, link, *condition));
    let servers = || (0u32..).zip(core.meta.iter()).filter(|(_, meta)| meta.role == 0);
    // Profiles are few, so the usual case does not look at every pair of servers.
    core.network.profiles.iter().any(is_bad)
        && servers().any(|(a, from)| {
            servers().any(|(b, to)| a != b && is_bad(core.network.profile(a, b, from.zone, to.zone)))
        })
}

fn link_breaks(x: &Experiment, link: &Profile, condition: Condition) -> bool {
    let is_datagram = link.transport == Transport::Datagram;
    if condition == Condition::DelaysBounded {
        // A system's `timeout` is the bound that it assumes for a round trip.
        let timeout = x.instance().settings().duration("timeout");
        let reordering = if is_datagram && link.reorder > 0.0 { link.reorder_by } else { 0 };
        return timeout > 0 && link.latency.sample(TAIL).saturating_add(reordering) > timeout / 2;
    }
    // A lossy link is a `loss` fault that never ends. Streams retransmit what it drops.
    is_datagram && link.loss > 0.0 && condition.broken_by().contains(&"loss")
}

/// Whether the document's own network and disks are slower than the promise takes for granted; the median of a law is
/// its delay.
pub(crate) fn is_network_too_slow(x: &Experiment, promise: &Promise) -> bool {
    const MIDDLE: u64 = 1 << 63;
    if is_broken_by_network(x, promise.assuming) {
        return true;
    }
    let Some(least) = assumed_timeout(x, promise.assuming) else { return false };
    let sync =
        if let Some(Value::Law(law)) = x.instance().settings().get("sync") { law.sample(MIDDLE) } else { 0 };
    let core = x.simulation.core();
    let servers = || (0..core.nodes.len()).filter(|at| core.meta[*at].role == 0);
    servers().any(|a| {
        servers().filter(|b| *b != a).any(|b| {
            let link = core.network.profile(a as u32, b as u32, core.meta[a].zone, core.meta[b].zone);
            link.latency.sample(MIDDLE).saturating_add(sync).saturating_mul(10) > least
        })
    })
}

/// Whether the promise needs working backends and the settings (`error_from`) have made one answer errors by now.
pub(crate) fn has_failing_backend(x: &Experiment, promise: &Promise) -> bool {
    let needs_backends =
        |condition: &Condition| matches!(condition, Condition::BackendsWork | Condition::OthersCarry);
    let errs = |settings: &Settings| (1..=x.now()).contains(&settings.duration("error_from"));
    let overridden =
        || system_setup(&x.scenario, x.instance().algorithm()).overrides.iter().any(|(_, own)| errs(own));
    promise.assuming.iter().any(needs_backends) && (errs(x.instance().settings()) || overridden())
}

/// Whether a fault breaks one of these conditions.
pub(crate) fn fault_breaks(x: &Experiment, fault: &FaultBlock, assuming: &[Condition]) -> bool {
    let only_kills = || {
        let written = x.scenario.faults.get(fault.index).cloned();
        let drawn = || x.chaos_faults().into_iter().nth(fault.index - x.scenario.faults.len());
        fault.kind == "crash" && !written.or_else(drawn).is_some_and(|fault| cuts_power(&fault))
    };
    let stays_down = fault.kind == "crash" && fault.to >= x.duration();
    let breaks = |condition: &Condition| {
        condition.broken_by().contains(&fault.kind.as_str())
            && !(*condition == Condition::NoRestart && stays_down)
            && !(condition.survives_process_kill() && only_kills())
    };
    !fault.no_effect && assuming.iter().any(breaks)
}

/// Whether a fault before this instant broke one of these conditions.
pub(crate) fn is_broken_at(x: &Experiment, assuming: &[Condition], time: u64) -> bool {
    broken_since(x, assuming).is_some_and(|since| since <= time)
}

/// When a fault, an action or the document's own network first breaks one of these conditions (ns), if any does.
pub(crate) fn broken_since(x: &Experiment, assuming: &[Condition]) -> Option<u64> {
    if is_broken_by_network(x, assuming) {
        return Some(0);
    }
    let faults =
        x.faults().into_iter().filter(|fault| fault_breaks(x, fault, assuming)).map(|fault| fault.from);
    let breaks = |kind: &str| assuming.iter().any(|condition| condition.broken_by_actions().contains(&kind));
    let actions = x.scenario.actions.iter().filter(|action| breaks(&action.kind));
    faults.chain(actions.map(|action| action.at.0)).min()
}
