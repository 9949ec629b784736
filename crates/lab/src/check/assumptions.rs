//! Decides whether faults, actions or the network's own settings break the assumptions of a promise.
//!
//! Each assumption is a [`Condition`], such as "no disk is lost". A condition lists the kinds of fault and
//! action that break it, and a fault must also touch the nodes that the condition is about. For a safety promise, a
//! broken condition stays broken. [`super::excuses`] has the rules for liveness, `clocks` those for clock faults, and
//! `delays` those for faults that only cause a delay.

use netsplit_checker::{Call, Event};
use netsplit_protocols::parts::common_params::sync_time;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Condition, Promise};
use netsplit_sim::fault::{FaultKind, FaultType};
use netsplit_sim::network::{Profile, Transport};
use netsplit_sim::time::Nanos;

use crate::check::clocks::clocks_wrong_from;
use crate::check::delays::{added_delay, tolerance};
use crate::check::disruptions::{Disruption, Roles, disks_lost_at, disruptions, safety_pools};
use crate::check::grade::Grade;
use crate::check::promises::CheckResult;
use crate::check::{byzantine, watched};
use crate::i18n::numbers::format_time;
use crate::i18n::text::{condition_name, translate};
use crate::run::experiment::Experiment;
use crate::run::setup::system_setup;
use crate::run::timeline::faults::FaultBlock;
use crate::run::timeline::recovery::{assumed_timeout, fault_model, recovery_time};
use crate::run::timeline::spans::{FaultSpan, effective_actions};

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
    loses_messages && condition.is_broken_by(FaultType::Loss)
}

/// Whether the slowest messages on a link (the 99.9th percentile) take longer than the system assumes.
fn exceeds_delay_bound(experiment: &Experiment, link: &Profile) -> bool {
    let Some(param) = fault_model(experiment).reply_timeout else { return false };
    // A timeout of 0 means that the system assumes no bound.
    let round_trip_bound = experiment.instance().settings().duration(param);
    round_trip_bound > 0 && longest_delay(link) > round_trip_bound / 2
}

/// The one-way delay of the slowest messages on a link.
pub(super) fn longest_delay(link: &Profile) -> Nanos {
    let reorders_messages = link.transport == Transport::Datagram && link.reorder > 0.0;
    let reorder_delay = if reorders_messages { link.reorder_by } else { 0 };
    link.latency.sample(P999_DRAW).saturating_add(reorder_delay)
}

/// Whether the scenario's network and disks are too slow or lossy for the promise, even without faults.
pub(crate) fn is_too_slow_or_lossy(experiment: &Experiment, promise: &Promise) -> bool {
    if is_broken_by_network(experiment, promise.assuming) {
        return true;
    }
    let Some(timeout) = assumed_timeout(experiment) else { return false };
    let sync_delay = sync_time(experiment.instance().settings()).sample(MEDIAN_DRAW);
    any_server_link(experiment, &|link| {
        let delay = link.latency.sample(MEDIAN_DRAW).saturating_add(sync_delay);
        delay.saturating_mul(MIN_TIMEOUT_TO_DELAY_RATIO) > timeout
    })
}

/// The time from which a setting makes a backend return errors, if the promise needs working
/// backends.
pub(crate) fn backend_fails_from(experiment: &Experiment, promise: &Promise) -> Option<Nanos> {
    let instance = experiment.instance();
    let errors_from = fault_model(experiment).errors_from?;
    // `OthersCarry` assumes that the remaining backends can carry the whole load.
    let needs_backends =
        |condition: &Condition| matches!(condition, Condition::BackendsWork | Condition::OthersHaveCapacity);
    if !promise.assuming.iter().any(needs_backends) {
        return None;
    }
    let setup = system_setup(&experiment.scenario, instance.algorithm());
    let all_settings = setup.overrides.iter().map(|(_, settings)| settings).chain([instance.settings()]);
    all_settings.map(|settings| settings.duration(errors_from)).filter(|time| *time > 0).min()
}

/// Whether a crash is over before an operator starts the first migration. A crash after a migration is not harmless,
/// because the replica that takes over may have missed a part of it.
fn precedes_migrations(experiment: &Experiment, crash: &FaultSpan) -> bool {
    let back_at = crash.end.saturating_add(experiment.scenario.system.restart_time.0);
    // A node that has been replaced needs time to learn that it no longer owns its keys.
    let may_fail_over = assumed_timeout(experiment)
        .is_some_and(|timeout| back_at - crash.fault.at > timeout / MIN_TIMEOUT_TO_DELAY_RATIO);
    let recovered_at = back_at.saturating_add(if may_fail_over { recovery_time(experiment) } else { 0 });
    effective_actions(experiment).all(|(at, _)| recovered_at < at)
}

/// Whether the run has shown that a crash lost no unsynced data on the nodes with these roles.
fn lost_no_writes(experiment: &Experiment, crash: &Disruption, roles: Roles) -> bool {
    let at = crash.span.fault.at;
    let mut records = experiment.instance().history().records().iter();
    let first_write =
        records.find(|it| matches!(&it.entry, Event::Invoke(call) if !matches!(call, Call::Read { .. })));
    // Before the first write and the first action, there is nothing to lose.
    let precedes_data = first_write.is_some_and(|write| at < write.time)
        && effective_actions(experiment).all(|(action_at, _)| at < action_at);
    let lost_on = |node: &NodeId| {
        let changes = experiment.recorder.lifecycle.iter().filter(|it| (it.time, it.node) == (at, node.0));
        changes.filter_map(|it| it.crash_lost_writes).max()
    };
    // There is no record of a future crash, or of one on a machine whose process was already down.
    precedes_data || crash.victims(experiment, roles).iter().all(|node| lost_on(node) == Some(0))
}

/// The time of the first message that a fault on links has cut off or lost, or its start if that is unknown.
fn blocks_messages_from(experiment: &Experiment, span: &FaultSpan) -> Option<Nanos> {
    let recorder = &experiment.recorder;
    let fault = &span.fault;
    // A cut also blocks resets, which the engine does not send as messages. They follow a crash, a restart, or a
    // message to a dead process, which passes the cut only if that is one-way.
    let is_one_way = fault.directed || fault.kind == FaultKind::OneWay;
    let has_crash = recorder.lifecycle.iter().any(|it| it.is_crash() && it.time <= span.end);
    let overlaps_change = recorder.lifecycle.iter().any(|it| (fault.at..=span.end).contains(&it.time));
    let may_block_reset =
        has_crash && (is_one_way || overlaps_change) && !matches!(fault.kind, FaultKind::Loss(_));
    if may_block_reset || experiment.frontier() <= fault.at {
        return Some(fault.at);
    }
    recorder.first_blocked_times.iter().copied().find(|time| (fault.at..=span.end).contains(time))
}

/// The time from which a disruption breaks a condition about the nodes with these roles, if it does.
fn breaks_from(
    experiment: &Experiment,
    disruption: &Disruption,
    condition: Condition,
    roles: Roles,
) -> Option<Nanos> {
    let span = &disruption.span;
    if disruption.is_orderly || !condition.is_broken_by(disruption.kind) {
        return None;
    }
    let is_harmless_crash = || match condition {
        Condition::NoCrashInMove => precedes_migrations(experiment, span),
        Condition::SyncedInTime => lost_no_writes(experiment, disruption, roles),
        _ => false,
    };
    match span.fault.kind {
        FaultKind::Crash { .. } | FaultKind::LoseUnsynced if is_harmless_crash() => None,
        FaultKind::Crash { host: false } if condition.survives_process_kill() => None,
        FaultKind::Crash { .. } if condition == Condition::NoRestart => {
            let restarts = disruption.victims(experiment, roles).into_iter().map(|node| span.end_on(node));
            restarts.min().filter(|time| *time < experiment.duration())
        }
        // A restart only ends a crash or a pause, and the condition is about those.
        FaultKind::Restart => None,
        _ if !disruption.touches(experiment, roles) => None,
        FaultKind::Partition(_)
        | FaultKind::Cut
        | FaultKind::OneWay
        | FaultKind::Flap(_)
        | FaultKind::Loss(_) => blocks_messages_from(experiment, span),
        _ => Some(span.fault.at),
    }
}

/// Whether a fault breaks one of the conditions.
pub(crate) fn fault_breaks(experiment: &Experiment, fault: &FaultBlock, conditions: &[Condition]) -> bool {
    let breaks = |disruption: &Disruption, condition: Condition| {
        let roles = Roles::of(&safety_pools(experiment, condition));
        breaks_from(experiment, disruption, condition, roles).is_some()
    };
    let mut disruptions = disruptions(experiment).into_iter().filter(|it| it.span.index == fault.index);
    disruptions.any(|disruption| conditions.iter().any(|condition| breaks(&disruption, *condition)))
}

/// Whether one of the conditions was broken at or before `time`.
pub(crate) fn is_broken_at(experiment: &Experiment, conditions: &[Condition], time: Nanos) -> bool {
    broken_since(experiment, conditions).is_some_and(|since| since <= time)
}

/// Says which assumption of an excused safety result was broken first, and when.
pub(crate) fn describe_unmet_assumption(experiment: &Experiment, result: &CheckResult) -> Option<String> {
    if result.grade != Grade::AssumptionBroken || result.aspect() == Some(Aspect::Liveness) {
        return None;
    }
    if watched::explains_itself(experiment, &result.id) {
        return None;
    }
    let broken = result.conditions_in_order().filter_map(|condition| {
        let since =
            conditions_broken_since(experiment, &[condition]).filter(|since| *since <= experiment.now())?;
        Some((since, condition_name(condition)))
    });
    let (since, name) =
        broken.chain(byzantine::unmet_by(experiment, experiment.now())).min_by_key(|(since, _)| *since)?;
    Some(translate("judged-unmet", &[("condition", name), ("time", format_time(since))]))
}

/// The time from which a safety promise with these conditions is excused, by one of them or by Byzantine servers.
pub(crate) fn broken_since(experiment: &Experiment, conditions: &[Condition]) -> Option<Nanos> {
    [conditions_broken_since(experiment, conditions), byzantine::exceeded_since(experiment)]
        .into_iter()
        .flatten()
        .min()
}

/// The time at which a fault, an action or the network itself first breaks one of a safety promise's conditions.
pub(crate) fn conditions_broken_since(experiment: &Experiment, conditions: &[Condition]) -> Option<Nanos> {
    if is_broken_by_network(experiment, conditions) {
        return Some(0);
    }
    let disruptions = disruptions(experiment);
    let mut times = Vec::new();
    // For each disruption that only causes a delay, its size (ns) if it goes against one of the conditions.
    let mut delays = vec![0; disruptions.len()];
    for condition in conditions {
        let pools = safety_pools(experiment, *condition);
        if condition.is_watched() {
            times.extend(watched::first_excused(experiment));
        } else if *condition == Condition::FewDisksLost {
            times.extend(
                pools.iter().filter_map(|it| disks_lost_at(experiment, &disruptions, it, it.tolerated)),
            );
        } else {
            let roles = Roles::of(&pools);
            for (disruption, delay) in
                disruptions.iter().zip(&mut delays).filter(|(it, _)| !it.is_on_clocks())
            {
                let Some(time) = breaks_from(experiment, disruption, *condition, roles) else { continue };
                match added_delay(experiment, disruption) {
                    Some(added) => *delay = added,
                    None => times.push(time),
                }
            }
            times.extend(clocks_wrong_from(experiment, &disruptions, *condition, roles));
        }
        let actions = effective_actions(experiment);
        let breaking =
            actions.filter(|(_, action)| condition.broken_by_actions().contains(&action.id.as_str()));
        times.extend(breaking.map(|(at, _)| at));
    }
    // Delays break a condition once they add up to more than the tolerance. Faults are in the order of their starts.
    let tolerance = tolerance(experiment, conditions);
    let mut total = 0_u64;
    for (disruption, delay) in disruptions.iter().zip(delays) {
        total = total.saturating_add(delay);
        if total > tolerance {
            times.push(disruption.span.fault.at);
            break;
        }
    }
    times.into_iter().min()
}
