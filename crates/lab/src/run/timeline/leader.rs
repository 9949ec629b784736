//! Faults that target `"leader"`.
//!
//! The leader is looked up when the fault is scheduled. At that point, exactly the events before the fault's
//! time have run, so a replay, a fork and a sweep all find the same node.

use netsplit_protocols::registry::{Algorithm, Hues, Leader};
use netsplit_scenario::Fault;
use netsplit_sim::fault::{self, FaultKind};
use netsplit_sim::view::{Detail, Mark};
use netsplit_sim::{NodeId, Simulation};

use crate::run::experiment::Experiment;
use crate::run::timeline::entry::{Entry, EntryKind, Origin};
use crate::run::timeline::resolve::Resolver;

/// The key whose leader is targeted if each partition has its own. It is the workload's most popular key.
const LEADER_KEY: &str = "k0";

/// The current leader, if there is one and its process is running or paused.
fn current_leader(simulation: &dyn Simulation, algorithm: &Algorithm) -> Option<NodeId> {
    let core = simulation.core();
    let is_up = |node: &NodeId| core.nodes.get(node.index()).is_some_and(|state| state.up);
    // Returns a sort key for a node that considers itself the leader. The smallest key wins.
    let leader_rank = |node: NodeId| {
        let view = simulation.observe(node, Detail::Dot);
        let role = algorithm.roles.get(usize::from(core.meta[node.index()].role));
        let claims_leadership = match algorithm.leader {
            Leader::Marked(id) => view.mark == Mark::Leader && role.is_some_and(|role| role.id == id),
            Leader::InState(states) => states.contains(&view.role),
            Leader::None | Leader::OfKey => false,
        };
        // A node's `hue` (its color) is its term or its shard. A deposed leader may not know it yet, so the
        // highest term wins. Among shards, the first one wins. Ties go to a node that is not paused, and then
        // to the lowest index.
        let rank = if algorithm.hues == Hues::Terms { u32::MAX - view.hue } else { view.hue };
        claims_leadership.then_some((rank, core.nodes[node.index()].paused(), node.0))
    };
    match algorithm.leader {
        Leader::None => None,
        // Each key has its own leader.
        Leader::OfKey => simulation.find(LEADER_KEY)?.owner.map(NodeId).filter(is_up),
        Leader::Marked(_) | Leader::InState(_) => {
            let nodes = (0..core.nodes.len() as u32).map(NodeId).filter(is_up);
            nodes.filter_map(leader_rank).min().map(|(.., node)| NodeId(node))
        }
    }
}

/// The leader that a fault beginning at `time` hits.
pub(crate) fn leader_at(time: u64, simulation: &dyn Simulation, algorithm: &Algorithm) -> Option<NodeId> {
    if time > 0 {
        return current_leader(simulation, algorithm);
    }
    // Faults at time 0 are scheduled before the nodes start, so start a copy to find the initial leader.
    let mut started = simulation.fork();
    started.run(0, u64::MAX);
    current_leader(started.as_ref(), algorithm)
}

/// Replaces `"leader"` in a fault's target with the node's name. Returns `None` if no valid target remains.
fn substitute_leader(experiment: &Experiment, fault: &Fault, leader: NodeId) -> Option<Fault> {
    Some(Fault { target: fault.target.with_leader(&experiment.node_name(leader.0))?, ..fault.clone() })
}

/// Converts a fault on the leader to the simulator's form. Without a leader, the result selects no node, and
/// the simulator reports that it had no effect.
pub(crate) fn engine_fault(
    experiment: &Experiment,
    entry: &Entry,
    fault: &Fault,
    leader: Option<NodeId>,
) -> fault::Fault {
    let resolver = Resolver {
        simulation: experiment.simulation.as_ref(),
        algorithm: experiment.instance().algorithm(),
        scenario: &experiment.scenario,
    };
    let resolved = leader
        .and_then(|leader| resolver.fault(&substitute_leader(experiment, fault, leader)?, entry.origin));
    match resolved.map(|entry| entry.kind) {
        Some(EntryKind::Fault(fault)) => fault,
        _ => fault::Fault {
            at: entry.at,
            duration: None,
            // The kind is a placeholder, because the fault selects no node.
            kind: FaultKind::Restart,
            from: Vec::new(),
            to: Vec::new(),
            message: None,
            directed: false,
        },
    }
}

impl Experiment {
    /// The node that a fault on `"leader"` would hit if it began now.
    #[must_use]
    pub fn leader(&self) -> Option<String> {
        current_leader(self.simulation.as_ref(), self.instance().algorithm())
            .map(|node| self.node_name(node.0))
    }

    /// The fault with `"leader"` replaced by the node that it hit. It is unchanged if it has not hit a
    /// leader.
    pub(crate) fn with_leader_resolved(&self, fault: &Fault, origin: Origin) -> Fault {
        let hit = self
            .timeline
            .leader_hits
            .iter()
            .find(|(index, _)| self.timeline.origin(*index as u32) == Some(origin));
        hit.and_then(|(_, node)| substitute_leader(self, fault, *node)).unwrap_or_else(|| fault.clone())
    }

    /// The timeline's faults in the simulator's form. A fault on the leader selects no node until the run has
    /// reached it.
    pub(crate) fn engine_faults(&self) -> impl Iterator<Item = fault::Fault> {
        self.timeline.entries.iter().enumerate().filter_map(|(index, entry)| match &entry.kind {
            EntryKind::Fault(fault) => Some(fault.clone()),
            EntryKind::OnLeader(fault) => {
                Some(engine_fault(self, entry, fault, self.timeline.leader_hit(index)))
            }
            EntryKind::Action(_) => None,
        })
    }
}
