//! Finds the *grace periods* of a run, in which a system is not expected to answer requests.
//!
//! A fault starts a grace period if it breaks one of the liveness promise's conditions on a node that the promise depends
//! on. The period ends once the system has had time to recover. Overload, a wait for an operator and the loss of too many
//! disks give grace periods too.

use netsplit_sim::NodeId;
use netsplit_sim::declare::Condition;
use netsplit_sim::fault::{FaultKind, FaultType};
use netsplit_sim::small::{self, Set};
use netsplit_sim::time::Nanos;

use crate::check::byzantine;
use crate::check::clocks::{clocks_wrong_from, slow_timer_periods};
use crate::check::disruptions::{
    Disruption, Pool, Roles, disks_lost_at, disruptions, liveness_pools, safety_pools,
};
use crate::check::remedy::operator_waits;
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::timeline::recovery::{aftermath, recovery_time};
use crate::run::timeline::spans::{NEVER, effective_actions};

/// A server with at least this many items of work has a backlog.
const MIN_BACKLOG: u32 = 2;
/// The fewest consecutive samples with a backlog that count as overload.
const MIN_OVERLOAD_SAMPLES: u64 = 5;

/// A disturbance and the recovery from it, during which the system need not answer.
#[derive(Clone, Copy, Debug)]
pub(super) struct GracePeriod {
    /// The disturbance itself.
    pub period: Period,
    /// The time by which the system should have recovered from it.
    pub recovered_by: Nanos,
}

impl GracePeriod {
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

/// The clients' observations.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Failure {
    /// No request succeeds. A crash that the system is built to survive excuses this only while it fails over.
    Stall,
    /// Some requests fail, which any crashed server can cause.
    SomeRequests,
}

/// The crash of one node in a pool that a promise depends on.
struct Crash {
    node: NodeId,
    /// The grace period if the system cannot do without the node, which covers all of its downtime.
    grace: GracePeriod,
}

/// The crashes in one pool.
struct PoolCrashes {
    crashes: Vec<Crash>,
    /// The number of nodes that may be down without an effect on the clients, once the others have taken over.
    tolerated: usize,
    /// The time that the system needs to recover after a crash, and again after the restart.
    recovery_time: Nanos,
}

/// Whether a fault on a client can leave its requests unanswered. A client that crashes has no requests left.
fn hinders_clients(kind: &FaultKind) -> bool {
    matches!(kind, FaultKind::Pause | FaultKind::Slow(_))
}

/// The roles whose requests are in the history, such as the clients and the applications that contend for a lock.
fn requesters(experiment: &Experiment) -> Roles {
    let owners = experiment.recorder.process_owners.iter();
    owners.fold(Roles::clients(experiment), |roles, node| {
        roles.union(Roles::of_node(experiment, NodeId(*node)))
    })
}

/// The grace periods that faults and actions give under these conditions, in no particular order.
pub(super) fn fault_grace_periods(
    experiment: &Experiment,
    conditions: &[Condition],
    failure: Failure,
) -> Vec<GracePeriod> {
    let disruptions = disruptions(experiment);
    let recovery_time = recovery_time(experiment);
    // Any action can upset the system. For example, a failed handover deposes the leader, and the next election waits
    // for its timeout.
    let mut grace_periods: Vec<GracePeriod> =
        effective_actions(experiment).map(|(at, _)| GracePeriod::new(at, at, recovery_time)).collect();
    if disruptions.is_empty() {
        return grace_periods;
    }
    let action_count = grace_periods.len();
    grace_periods
        .extend(byzantine::exceeded_since(experiment).map(|since| GracePeriod::new(since, NEVER, 0)));
    // A lost disk is never healed. A system must recover from losing one, unless it has no other.
    for pool in safety_pools(experiment, Condition::NoDiskLost) {
        let survivable_losses = if pool.size > 1 { 1 } else { 0 };
        let since = disks_lost_at(experiment, &disruptions, &pool, survivable_losses);
        grace_periods.extend(since.map(|since| GracePeriod::new(since, NEVER, 0)));
    }

    let clients = requesters(experiment);
    // Every system needs its timers to fire, whatever else it assumes about clocks.
    let slow_timers =
        slow_timer_periods(experiment, &disruptions, serving_roles(experiment, conditions).union(clients));
    grace_periods
        .extend(slow_timers.into_iter().map(|Period { from, to }| GracePeriod::new(from, to, recovery_time)));
    let mut tolerant_pools = Vec::new();
    for condition in conditions {
        let pools = liveness_pools(experiment, *condition);
        grace_periods.extend(non_crash_grace_periods(experiment, &disruptions, *condition, &pools, clients));

        // A condition that is only about clocks says nothing about crashes.
        if !condition.is_broken_by(FaultType::Pause) && !condition.is_broken_by(FaultType::Crash) {
            continue;
        }
        for pool in &pools {
            let tolerated = match failure {
                Failure::SomeRequests => 0,
                Failure::Stall if condition.is_broken_by(FaultType::Crash) => pool.tolerated,
                // The promise holds despite crashes, as long as one node is left.
                Failure::Stall => pool.size.saturating_sub(1),
            };
            let crashes = crashes_in(experiment, &disruptions, pool);
            if tolerated == 0 {
                grace_periods.extend(crashes.iter().map(|crash| crash.grace));
            } else {
                let recovery_time = recovery_time.saturating_add(pool.extra_recovery);
                tolerant_pools.push(PoolCrashes { crashes, tolerated, recovery_time });
            }
        }
    }

    // A crash that the system tolerates gives it time only to fail over, and to take the node back. It must answer in
    // between, unless further crashes or another fault keep the other nodes from taking over.
    let other_faults = action_count..grace_periods.len();
    for PoolCrashes { crashes, tolerated, recovery_time } in tolerant_pools {
        for crash in &crashes {
            let Period { from, to } = crash.grace.period;
            let failover = Period { from, to: from.saturating_add(recovery_time) };
            let has_other_fault =
                grace_periods[other_faults.clone()].iter().any(|other| other.overlaps(failover));
            if has_other_fault || nodes_down(&crashes, failover) > tolerated {
                grace_periods.push(crash.grace);
            } else {
                grace_periods.extend([from, to].map(|time| GracePeriod::new(time, time, recovery_time)));
            }
        }
    }
    grace_periods
}

/// The grace period of a disruption that ends at `end`.
fn grace_period_of(
    experiment: &Experiment,
    disruption: &Disruption,
    end: Nanos,
    extra_recovery: u64,
) -> GracePeriod {
    let recovery = recovery_time(experiment).saturating_add(extra_recovery);
    GracePeriod::new(
        disruption.span.fault.at,
        end,
        recovery.saturating_add(aftermath(experiment, &disruption.span)),
    )
}

/// The grace periods of the disruptions, other than crashes, that break a condition on its `pools` or on the `clients`.
fn non_crash_grace_periods(
    experiment: &Experiment,
    disruptions: &[Disruption],
    condition: Condition,
    pools: &[Pool],
    clients: Roles,
) -> Vec<GracePeriod> {
    let servers = Roles::of(pools);
    let wrong_from = clocks_wrong_from(experiment, disruptions, condition, servers);
    let mut periods = Vec::new();
    for disruption in disruptions.iter().filter(|it| !it.is_crash() && condition.is_broken_by(it.kind)) {
        let is_small_clock_error =
            disruption.is_on_clocks() && wrong_from.is_none_or(|since| since > disruption.span.end);
        let is_on_nodes = disruption.is_on_nodes();
        let affects_clients = !is_on_nodes || hinders_clients(&disruption.span.fault.kind);
        let roles = if affects_clients { servers.union(clients) } else { servers };
        if is_small_clock_error || !disruption.touches(experiment, roles) {
            continue;
        }
        let affected = pools.iter().filter(|pool| !is_on_nodes || disruption.touches(experiment, pool.roles));
        let extra_recovery = affected.map(|pool| pool.extra_recovery).max().unwrap_or(0);
        periods.push(grace_period_of(experiment, disruption, disruption.span.end, extra_recovery));
    }
    periods
}

fn crashes_in(experiment: &Experiment, disruptions: &[Disruption], pool: &Pool) -> Vec<Crash> {
    let mut crashes = Vec::new();
    for crash in disruptions.iter().filter(|it| it.is_crash()) {
        for node in crash.victims(experiment, pool.roles) {
            let grace = grace_period_of(experiment, crash, crash.span.end_on(node), pool.extra_recovery);
            crashes.push(Crash { node: experiment.simulation.core().identity(node), grace });
        }
    }
    crashes
}

/// The number of nodes that are down, or may still be recovering, at some time in a period.
fn nodes_down(crashes: &[Crash], period: Period) -> usize {
    let mut nodes = Set::new();
    for crash in crashes.iter().filter(|crash| crash.grace.overlaps(period)) {
        nodes.add(crash.node.0);
    }
    nodes.len()
}

/// Whether a fault or an action that breaks this condition excuses a stall at `time`.
pub(crate) fn is_excused_by(experiment: &Experiment, condition: Condition, time: Nanos) -> bool {
    fault_grace_periods(experiment, &[condition], Failure::Stall).iter().any(|grace| grace.covers(time))
}

/// The periods up to the cursor in which every server was down, which also happens if their processes exit.
fn all_servers_down_periods(experiment: &Experiment) -> Vec<Period> {
    let clients = Roles::clients(experiment);
    let mut periods = Vec::new();
    let mut running_count = 0_usize;
    let mut all_down_since = None;
    let changes = experiment.recorder.lifecycle.iter().filter(|change| change.event <= experiment.events());
    for change in changes.filter(|change| !clients.has(experiment, NodeId(change.node))) {
        if change.is_crash() {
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

/// All grace periods except those of overload, sorted by start time.
pub(super) fn grace_periods(
    experiment: &Experiment,
    conditions: &[Condition],
    failure: Failure,
) -> Vec<GracePeriod> {
    let recovery_time = recovery_time(experiment);
    let mut grace_periods = fault_grace_periods(experiment, conditions, failure);
    let periods = operator_waits(experiment).into_iter().chain(all_servers_down_periods(experiment));
    grace_periods.extend(periods.map(|Period { from, to }| GracePeriod::new(from, to, recovery_time)));
    small::sort_by_key(&mut grace_periods, |grace| grace.period.from);
    grace_periods
}

/// The roles that a liveness promise with these conditions depends on.
pub(super) fn serving_roles(experiment: &Experiment, conditions: &[Condition]) -> Roles {
    let of_condition = |condition: &Condition| Roles::of(&liveness_pools(experiment, *condition));
    conditions.iter().map(of_condition).fold(Roles::default(), Roles::union)
}

/// The overloads within a period, each with its server. A server is overloaded if it has a backlog without
/// interruption for as long as a client waits for a response.
pub(super) fn overloads(experiment: &Experiment, roles: Roles, period: Period) -> Vec<(NodeId, GracePeriod)> {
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
        overloads.extend(server.map(|server| (server, GracePeriod::new(to - window, to, recovery_time))));
        to -= window;
    }
    overloads
}
