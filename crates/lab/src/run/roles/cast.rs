//! The roles that a scorecard's faults can name in place of nodes: `leader`, `follower`, `follower2` and so on, and `busiest`.

use netsplit_scenario::names::split_node;
use netsplit_scenario::{Duration, Fault, LEADER, Scenario, Target};
use netsplit_sim::fault::FaultType;
use netsplit_sim::view::RequestCount;

use super::{join_largest_side, servers_and_helpers, walk};
use crate::run::experiment::Experiment;
use crate::run::timeline::faults::names_mut;

const FOLLOWER: &str = "follower";
const BUSIEST: &str = "busiest";
/// In any system, `n2` is the second server.
const SERVER_PREFIX: &str = "n";

/// The nodes that have the roles at one moment.
pub(crate) struct Cast {
    servers: Vec<String>,
    helpers: Vec<String>,
    /// The servers that can be followers, the running ones first.
    candidates: Vec<String>,
    leader: Option<String>,
    busiest: Option<String>,
}

/// The number of requests that each server has received so far, by node. Empty if the system does not say.
pub(crate) fn request_counts(run: &Experiment) -> Vec<RequestCount> {
    let view = run.simulation.overview();
    view.partitioning
        .shares
        .iter()
        .map(|it| RequestCount { node: it.node, requests: it.requests })
        .chain(view.routed_requests)
        .collect()
}

impl Cast {
    /// The cast before the run is known, in which the first server is the leader and the busiest.
    pub(crate) fn provisional(scenario: &Scenario) -> Self {
        let (servers, helpers) = servers_and_helpers(scenario);
        Self { candidates: servers.clone(), servers, helpers, leader: None, busiest: None }
    }

    /// The cast at the run's cursor.
    pub(crate) fn of(run: &Experiment, leader: Option<String>) -> Self {
        let mut cast = Self::provisional(run.document());
        let core = run.simulation.core();
        let down =
            Vec::from_iter(core.meta.iter().zip(&core.nodes).filter(|(_, node)| !node.up || node.paused()));
        netsplit_sim::small::sort_by_key(&mut cast.candidates, |name| {
            u64::from(down.iter().any(|(meta, _)| meta.name == *name))
        });
        let busiest = request_counts(run).into_iter().rev().max_by_key(|count| count.requests);
        Self { leader, busiest: busiest.map(|RequestCount { node, .. }| run.node_name(node)), ..cast }
    }

    /// The node that `leader` stands for. Without a leader, a running server stands in.
    pub(crate) fn leader(&self) -> Option<&String> {
        self.leader.as_ref().or(self.candidates.first())
    }

    /// This system's name for the server that a column calls `n1`, `n2` and so on.
    pub(crate) fn server(&self, name: &str) -> Option<&String> {
        let (SERVER_PREFIX, number) = split_node(name)? else { return None };
        let is_known = self.servers.iter().chain(&self.helpers).any(|it| it == name);
        self.servers.get(number as usize - 1).filter(|_| !is_known)
    }

    /// Replaces the roles in a target with nodes. A role that no node can take stays, and validation reports it.
    pub(crate) fn aim(&self, target: &Target) -> Target {
        let mut target = target.clone();
        let mut names = names_mut(&mut target);
        for name in &mut names {
            let node = match name.as_str() {
                LEADER => self.leader(),
                BUSIEST => self.busiest.as_ref().or(self.leader()),
                _ => self.server(name),
            };
            **name = node.unwrap_or(name).clone();
        }
        let is_free = |it: &&String| Some(*it) != self.leader() && names.iter().all(|name| *name != *it);
        let followers = Vec::from_iter(self.candidates.iter().filter(is_free));
        for name in names {
            if let Some(node) = follower_number(name).and_then(|number| followers.get(number - 1)) {
                name.clone_from(node);
            }
        }
        if let Target::Groups(sides) = &mut target {
            // The leader may also be named as itself, and a node can be on only one side.
            let mut seen = Vec::new();
            for side in sides.iter_mut() {
                side.retain(|name| !seen.contains(name));
                seen.extend(side.iter().cloned());
            }
            sides.retain(|side| !side.is_empty());
        }
        join_largest_side(&mut target, &self.servers, &self.helpers);
        target
    }
}

fn follower_number(name: &str) -> Option<usize> {
    match split_node(name) {
        Some((FOLLOWER, number)) => Some(number as usize),
        _ => (name == FOLLOWER).then_some(1),
    }
}

/// Returns a run's faults with roles in place of its servers, for a scorecard's column. A restart becomes the end of its
/// crash, because a node that is down has no role.
pub fn faults_by_role(scenario: &Scenario) -> Vec<Fault> {
    let mut faults = scenario.faults.clone();
    walk(scenario.clone(), &mut |index, _, run, leader| {
        let cast = Cast::of(run, leader);
        if let Target::Groups(sides) = &mut faults[index].target {
            sides.iter_mut().for_each(|side| side.retain(|name| !cast.helpers.contains(name)));
            sides.retain(|side| !side.is_empty());
        }
        let followers = Vec::from_iter(cast.candidates.iter().filter(|it| Some(*it) != cast.leader.as_ref()));
        for name in names_mut(&mut faults[index].target) {
            let Some(position) = cast.servers.iter().position(|it| it == name) else { continue };
            *name = match followers.iter().position(|it| *it == name) {
                _ if cast.leader.is_none() => format!("{SERVER_PREFIX}{}", position + 1),
                None => LEADER.to_owned(),
                Some(0) => FOLLOWER.to_owned(),
                Some(rank) => format!("{FOLLOWER}{}", rank + 1),
            };
        }
    });
    let mut is_kept = vec![true; faults.len()];
    let is = |fault: &Fault, types: &[FaultType]| types.iter().any(|it| it.id() == fault.kind);
    for (index, restart) in scenario.faults.iter().enumerate().filter(|(_, it)| is(it, &[FaultType::Restart]))
    {
        for (original, fault) in scenario.faults.iter().zip(&mut faults) {
            let elapsed = restart.at.0.checked_sub(fault.at.0).map(Duration);
            if let Some(elapsed) = elapsed.filter(|it| fault.lasts.is_none_or(|lasts| lasts > *it))
                && original.target == restart.target
                && is(fault, &[FaultType::Crash, FaultType::Pause])
            {
                fault.lasts = Some(elapsed);
                is_kept[index] = false;
            }
        }
    }
    faults.into_iter().zip(is_kept).filter_map(|(fault, is_kept)| is_kept.then_some(fault)).collect()
}
