//! The periods in which a system is not expected to answer requests.
//!
//! A fault excuses unanswered requests if it breaks one of the liveness promise's conditions on a node that the
//! promise depends on, and only until the system has had time to recover. Overload, a wait for an operator and the
//! loss of too many disks excuse them too.

use netsplit_sim::NodeId;
use netsplit_sim::declare::Condition;
use netsplit_sim::fault::{FaultKind, FaultType};
use netsplit_sim::small::{self, Set};

use crate::check::byzantine;
use crate::check::clocks::{clocks_wrong_from, slow_timer_periods};
use crate::check::disruptions::{Disruption, Group, Roles, disks_lost_at, disruptions, groups};
use crate::check::period::Period;
use crate::check::remedy::operator_waits;
use crate::run::experiment::Experiment;
use crate::run::timeline::recovery::{aftermath, recovery_time};
use crate::run::timeline::spans::{NEVER, effective_actions};

/// A server with at least this many items of work has a backlog.
const MIN_BACKLOG: u32 = 2;
/// The fewest consecutive samples with a backlog that count as overload.
const MIN_OVERLOAD_SAMPLES: u64 = 5;

/// A period in which the system need not answer.
#[derive(Clone, Copy, Debug)]
pub(super) struct Excuse {
    pub period: Period,
    /// The time (ns) by which the system should have recovered from it.
    pub recovered_by: u64,
}

impl Excuse {
    pub(super) fn new(from: u64, to: u64, recovery_time: u64) -> Self {
        Self { period: Period { from, to }, recovered_by: to.saturating_add(recovery_time) }
    }

    pub(super) fn covers(&self, time: u64) -> bool {
        self.overlaps(Period { from: time, to: time })
    }

    fn overlaps(&self, period: Period) -> bool {
        self.period.from <= period.to && period.from <= self.recovered_by
    }
}

/// The kind of failure that needs an excuse.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Failure {
    /// No request succeeds. A crash that the system is built to survive excuses this only while it fails over.
    Stall,
    /// Some requests fail, which any crashed server can cause.
    SomeRequests,
}

/// The crash of one node in a group that a promise depends on.
struct Crash {
    node: NodeId,
    /// The time (ns) that the system needs to recover after the crash, and again after the restart.
    recovery_time: u64,
    excuse: Excuse,
}

/// Whether a fault on a client can leave its requests unanswered. A client that crashes has no requests left.
fn hinders_clients(kind: &FaultKind) -> bool {
    matches!(kind, FaultKind::Pause | FaultKind::Slow(_))
}

/// The roles whose requests are in the history, such as the clients and the applications that contend for a lock.
fn requesters(experiment: &Experiment) -> Roles {
    let owners = experiment.recorder.process_owners.iter();
    owners
        .fold(Roles::clients(experiment), |roles, node| roles.and(Roles::of_node(experiment, NodeId(*node))))
}

/// The excuses that faults and actions give under these conditions, in no particular order.
pub(super) fn fault_excuses(
    experiment: &Experiment,
    conditions: &[Condition],
    failure: Failure,
) -> Vec<Excuse> {
    let disruptions = disruptions(experiment);
    let recovery_time = recovery_time(experiment);
    // Any action can upset the system. For example, a failed handover deposes the leader, and the next election waits
    // for its timeout.
    let mut excuses: Vec<Excuse> =
        effective_actions(experiment).map(|(at, _)| Excuse::new(at, at, recovery_time)).collect();
    if disruptions.is_empty() {
        return excuses;
    }
    let action_count = excuses.len();
    excuses.extend(byzantine::exceeded_since(experiment).map(|since| Excuse::new(since, NEVER, 0)));
    // A lost disk is never healed. A system must recover from losing one, unless it has no other.
    for group in groups(experiment, Condition::NoDiskLost, false) {
        let since = disks_lost_at(experiment, &disruptions, &group, usize::from(group.size > 1));
        excuses.extend(since.map(|since| Excuse::new(since, NEVER, 0)));
    }

    let clients = requesters(experiment);
    // Every system needs its timers to fire, whatever else it assumes about clocks.
    let slow_timers =
        slow_timer_periods(experiment, &disruptions, serving_roles(experiment, conditions).and(clients));
    excuses.extend(slow_timers.into_iter().map(|Period { from, to }| Excuse::new(from, to, recovery_time)));
    let mut crashes_by_group: Vec<(Vec<Crash>, usize)> = Vec::new();
    for condition in conditions {
        let groups = groups(experiment, *condition, true);
        let excuse = |disruption: &Disruption, end: u64, extra_recovery: u64| {
            let recovery = recovery_time.saturating_add(extra_recovery);
            Excuse::new(
                disruption.span.fault.at,
                end,
                recovery.saturating_add(aftermath(experiment, &disruption.span)),
            )
        };
        let wrong_from = clocks_wrong_from(experiment, &disruptions, *condition, Roles::of(&groups));
        let is_large_enough =
            |it: &&Disruption| !it.is_on_clocks() || wrong_from.is_some_and(|since| since <= it.span.end);
        let listed = disruptions.iter().filter(|it| !it.is_crash() && condition.is_broken_by(it.kind));
        for disruption in listed.filter(is_large_enough) {
            let is_on_nodes = disruption.is_on_nodes();
            let hit = |group: &&Group| !is_on_nodes || disruption.touches(experiment, group.roles);
            let affects_clients = !is_on_nodes || hinders_clients(&disruption.span.fault.kind);
            let roles = Roles::of(&groups).and(if affects_clients { clients } else { Roles::default() });
            if disruption.touches(experiment, roles) {
                let extra_recovery = groups.iter().filter(hit).map(|group| group.extra_recovery).max();
                excuses.push(excuse(disruption, disruption.span.end, extra_recovery.unwrap_or(0)));
            }
        }
        // A condition that is only about clocks says nothing about crashes.
        if !condition.is_broken_by(FaultType::Pause) && !condition.is_broken_by(FaultType::Crash) {
            continue;
        }
        for group in &groups {
            let mut crashes = Vec::new();
            for crash in disruptions.iter().filter(|it| it.is_crash()) {
                for node in crash.victims(experiment, group.roles) {
                    let recovery_time = recovery_time.saturating_add(group.extra_recovery);
                    crashes.push(Crash {
                        node: experiment.simulation.core().identity(node),
                        recovery_time,
                        excuse: excuse(crash, crash.span.end_on(node), group.extra_recovery),
                    });
                }
            }
            let tolerated = match failure {
                Failure::SomeRequests => 0,
                Failure::Stall if condition.is_broken_by(FaultType::Crash) => group.tolerated,
                Failure::Stall => group.size.saturating_sub(1),
            };
            if tolerated == 0 {
                excuses.extend(crashes.iter().map(|crash| crash.excuse));
            } else {
                crashes_by_group.push((crashes, tolerated));
            }
        }
    }

    let other_faults = action_count..excuses.len();
    for (crashes, tolerated) in crashes_by_group {
        for Crash { excuse, recovery_time, .. } in &crashes {
            // Another fault can keep the other nodes from taking over.
            let Period { from, to } = excuse.period;
            let failover = Period { from, to: from.saturating_add(*recovery_time) };
            let is_weakened = excuses[other_faults.clone()].iter().any(|other| other.overlaps(failover));
            if is_weakened || nodes_down(&crashes, failover) > tolerated {
                excuses.push(*excuse);
            } else {
                excuses.extend([from, to].map(|time| Excuse::new(time, time, *recovery_time)));
            }
        }
    }
    excuses
}

/// The number of nodes that are down, or may still be recovering, at some time in a period.
fn nodes_down(crashes: &[Crash], period: Period) -> usize {
    let mut nodes = Set::new();
    crashes.iter().filter(|crash| crash.excuse.overlaps(period) && nodes.add(crash.node.0)).count()
}

/// Whether a fault or an action that breaks this condition excuses a stall at `time` (ns).
pub(crate) fn is_excused_by(experiment: &Experiment, condition: Condition, time: u64) -> bool {
    fault_excuses(experiment, &[condition], Failure::Stall).iter().any(|excuse| excuse.covers(time))
}

/// The periods up to the cursor in which every server was down, which also happens if their processes exit.
fn all_servers_down_periods(experiment: &Experiment) -> Vec<Period> {
    let clients = Roles::clients(experiment);
    let mut periods = Vec::new();
    let mut running_count = 0_usize;
    let mut all_down_since = None;
    let changes = experiment.recorder.lifecycle.iter().filter(|change| change.event <= experiment.events());
    for change in changes.filter(|change| !clients.has(experiment, NodeId(change.node))) {
        let is_crash = change.crash_lost_writes.is_some();
        if is_crash {
            running_count = running_count.saturating_sub(1);
            all_down_since = (running_count == 0).then_some(change.time);
        } else {
            running_count += 1;
            periods.extend(all_down_since.take().map(|from| Period { from, to: change.time }));
        }
    }
    periods.extend(all_down_since.map(|from| Period { from, to: experiment.now() }));
    periods
}

/// Every excuse except overload, sorted by start time.
pub(super) fn excuses(experiment: &Experiment, conditions: &[Condition], failure: Failure) -> Vec<Excuse> {
    let recovery_time = recovery_time(experiment);
    let mut excuses = fault_excuses(experiment, conditions, failure);
    let periods = operator_waits(experiment).into_iter().chain(all_servers_down_periods(experiment));
    excuses.extend(periods.map(|Period { from, to }| Excuse::new(from, to, recovery_time)));
    small::sort_by_key(&mut excuses, |excuse| excuse.period.from);
    excuses
}

/// The roles that a liveness promise with these conditions depends on.
pub(super) fn serving_roles(experiment: &Experiment, conditions: &[Condition]) -> Roles {
    let of_condition = |condition: &Condition| Roles::of(&groups(experiment, *condition, true));
    conditions.iter().map(of_condition).fold(Roles::default(), Roles::and)
}

/// The overloads within a period, each with its server. A server is overloaded if it has a backlog without
/// interruption for as long as a client waits for a response.
pub(super) fn overloads(experiment: &Experiment, roles: Roles, period: Period) -> Vec<(NodeId, Excuse)> {
    let recorder = &experiment.recorder;
    let interval = recorder.sample_interval;
    let window =
        experiment.scenario.workload.timeout.0.div_ceil(interval).max(MIN_OVERLOAD_SAMPLES) * interval;
    let recovery_time = recovery_time(experiment);
    let mut overloads = Vec::new();
    let mut to = period.to / interval * interval;
    while to >= window && to > period.from {
        let samples = recorder.samples_between(to - window, to);
        let has_backlog = |node: &NodeId| {
            samples
                .iter()
                .all(|sample| sample.load.get(node.index()).is_some_and(|load| *load >= MIN_BACKLOG))
        };
        let nodes = (0..samples.last().map_or(0, |sample| sample.load.len() as u32)).map(NodeId);
        let server = nodes.filter(has_backlog).find(|node| roles.has(experiment, *node));
        overloads.extend(server.map(|server| (server, Excuse::new(to - window, to, recovery_time))));
        to -= window;
    }
    overloads
}
