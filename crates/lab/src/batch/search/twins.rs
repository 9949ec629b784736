//! Adds Byzantine servers to the runs of a search, as in Bano et al., "Twins: BFT Systems Made Robust", OPODIS 2021.
//!
//! The paper picks a partition and a leader for each round of the protocol. The search knows nothing about a protocol's
//! rounds, so here a *round* is a period of about the system's timeouts. A long one makes a side elect another leader.
//!
//! A Byzantine server is modeled by running a second copy of it, its *twin*, under the same identity. A partition then lets
//! each copy tell a different side something else.

use netsplit_scenario::twins::{BYZANTINE, twin_name};
use netsplit_scenario::{Duration, Fault, Scenario, Target};
use netsplit_sim::fault::FaultType;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::dice::Dice;
use super::random_fault::{clients, sample_all, whole_millis};
use crate::catalog::declarations::capabilities_of;
use crate::catalog::twins::tolerated;
use crate::run::experiment::Experiment;
use crate::run::timeline::recovery::{assumed_timeout, longest_timer};
use crate::run::twins::byzantine_servers;

/// In a query, this kind allows one more Byzantine server than the system tolerates.
const TOO_MANY_BYZANTINE: &str = "too_many_byzantine";
/// The kinds of fault in a query that this module handles.
pub(super) const KINDS: [&str; 2] = [BYZANTINE, TOO_MANY_BYZANTINE];

const MAX_ROUNDS: u64 = 5;

/// The [`KINDS`] that apply to a scenario. The last one breaks the assumptions.
pub(super) fn kinds(scenario: &Scenario) -> &'static [&'static str] {
    match capabilities_of(scenario).allows_twins {
        false => &[],
        true if tolerated(scenario) == 0 => &KINDS[..1],
        true => &KINDS,
    }
}

/// Whether this kind of fault makes more servers Byzantine than the system tolerates.
pub(super) fn is_excessive(scenario: &Scenario, kind: &str) -> bool {
    KINDS.contains(&kind) && kinds(scenario).last() == Some(&kind)
}

/// The kind of fault by which the scenario's own twins break the assumptions, if they do.
pub(super) fn own_excess(scenario: &Scenario) -> Option<&'static str> {
    kinds(scenario).last().copied().filter(|_| byzantine_servers(scenario).iter().len() > tolerated(scenario))
}

/// The most Byzantine servers that a run may have if these kinds are allowed, including the scenario's own.
pub(super) fn limit(scenario: &Scenario, allowed: &[&str]) -> usize {
    let limits = allowed.iter().map(|kind| tolerated(scenario) + usize::from(is_excessive(scenario, kind)));
    limits.fold(byzantine_servers(scenario).iter().len(), usize::max)
}

/// Returns the run's scenario with up to `limit` Byzantine servers, and with rounds between `start` and `end`. The
/// cursor must be just before `start`.
pub(super) fn attack(
    experiment: &Experiment,
    limit: usize,
    (start, end): (Nanos, Nanos),
    dice: &mut Dice,
) -> Scenario {
    let mut scenario = experiment.document().clone();
    let mut byzantine: Vec<String> = byzantine_servers(&scenario).iter().cloned().collect();
    let mut correct = experiment.timeline.servers.clone();
    correct.retain(|server| !byzantine.contains(server));
    let count = if dice.chance(80) { limit } else { 1 + dice.index(limit) };
    while byzantine.len() < count && !correct.is_empty() {
        let leader =
            experiment.leader().and_then(|leader| correct.iter().position(|server| *server == leader));
        let index = leader.filter(|_| dice.chance(40)).unwrap_or_else(|| dice.index(correct.len()));
        scenario.faults.push(Fault::byzantine(Duration(start), &correct[index]));
        byzantine.push(correct.remove(index));
    }

    // A client has to time out before the servers notice a failure.
    let failover = longest_timer(experiment) + assumed_timeout(experiment).unwrap_or(0);
    // The scenario's own twins may start later.
    let onsets = scenario.faults.iter().filter(|fault| fault.kind == BYZANTINE).map(|fault| fault.at.0);
    let clients = clients(experiment);
    let mut at = onsets.filter(|at| *at < end).fold(start, u64::max);
    for _ in 0..=dice.below(MAX_ROUNDS) {
        let shortest = if dice.chance(50) { failover } else { failover / 16 };
        let length = whole_millis(dice.log_uniform(shortest, 2 * failover)).0.min(end.saturating_sub(at));
        // In the other rounds, every node hears both copies.
        if length >= MILLISECOND && dice.chance(85) {
            let target = Target::Groups(vec![pick_side(&byzantine, [&correct, &clients], dice)]);
            scenario.faults.push(Fault {
                lasts: Some(Duration(length)),
                target,
                ..Fault::new(Duration(at), FaultType::Partition.id())
            });
        }
        at += length;
    }
    scenario
}

/// Picks one side of a partition: one copy of each Byzantine server, and usually about half of each list of other nodes.
fn pick_side(byzantine: &[String], others: [&[String]; 2], dice: &mut Dice) -> Vec<String> {
    let pick_copy = |server: &String| if dice.chance(75) { twin_name(server) } else { server.clone() };
    let mut side: Vec<String> = byzantine.iter().map(pick_copy).collect();
    for names in others {
        let count =
            if dice.chance(75) { names.len().midpoint(dice.index(2)) } else { dice.index(names.len() + 1) };
        side.extend(sample_all(names, count, dice));
    }
    side
}
