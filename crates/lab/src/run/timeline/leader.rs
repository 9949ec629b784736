//! Faults that target `"leader"`.
//!
//! The leader is looked up when a fault is handed to the engine. By then everything before the fault's instant has run, however
//! the run got there, so a replay, a fork and a sweep all find the same node.

use netsplit_protocols::registry::{Algorithm, Hues, Leader};
use netsplit_scenario::Fault;
use netsplit_sim::fault::{self, FaultKind};
use netsplit_sim::view::{Detail, Mark};
use netsplit_sim::{NodeId, Simulation};

use crate::run::experiment::Experiment;
use crate::run::timeline::entry::{Entry, EntryKind, Origin};
use crate::run::timeline::resolve::Resolver;

/// The key whose leader counts in a system that has one for each partition. It is the workload's first and most popular key.
const KEY: &str = "k0";

/// The node that leads now, if there is one and its process is running or paused.
fn current(world: &dyn Simulation, algorithm: &Algorithm) -> Option<NodeId> {
    let core = world.core();
    let is_up = |node: &NodeId| core.nodes.get(node.index()).is_some_and(|state| state.up);
    let leads = |node: NodeId| {
        let view = world.observe(node, Detail::Dot);
        let role = algorithm.roles.get(usize::from(core.meta[node.index()].role));
        let leads = match algorithm.leader {
            Leader::Marked(id) => view.mark == Mark::Leader && role.is_some_and(|role| role.id == id),
            Leader::InState(states) => states.contains(&view.role),
            Leader::None | Leader::OfKey => false,
        };
        // A deposed leader may not know it yet, so the highest term wins. Among shards, the first one wins.
        let rank = if algorithm.hues == Hues::Terms { u32::MAX - view.hue } else { view.hue };
        leads.then_some((rank, core.nodes[node.index()].paused(), node.0))
    };
    match algorithm.leader {
        Leader::None => None,
        Leader::OfKey => world.find(KEY)?.owner.map(NodeId).filter(is_up),
        Leader::Marked(_) | Leader::InState(_) => {
            let nodes = (0..core.nodes.len() as u32).map(NodeId).filter(is_up);
            nodes.filter_map(leads).min().map(|(.., node)| NodeId(node))
        }
    }
}

/// The node that a fault beginning at `at` hits.
pub(crate) fn leader_at(at: u64, world: &dyn Simulation, algorithm: &Algorithm) -> Option<NodeId> {
    if at > 0 {
        return current(world, algorithm);
    }
    // Faults at time zero come before the nodes start, so a copy has to show which node starts as the leader.
    let mut started = world.fork();
    started.run(0, u64::MAX);
    current(started.as_ref(), algorithm)
}

/// The document's fault with this node in the leader's place; `None` if that leaves nothing to hit.
fn aimed(x: &Experiment, fault: &Fault, leader: NodeId) -> Option<Fault> {
    Some(Fault { target: fault.target.with_leader(&x.node_name(leader.0))?, ..fault.clone() })
}

/// The engine's fault for a fault on the leader. Without a leader it selects no node, so the engine reports it as having no
/// effect.
pub(crate) fn engine_fault(
    x: &Experiment,
    item: &Entry,
    fault: &Fault,
    leader: Option<NodeId>,
) -> fault::Fault {
    let resolver = Resolver {
        simulation: x.simulation.as_ref(),
        algorithm: x.instance().algorithm(),
        scenario: &x.scenario,
    };
    let resolved = leader.and_then(|leader| resolver.fault(&aimed(x, fault, leader)?, item.origin));
    match resolved.map(|item| item.kind) {
        Some(EntryKind::Fault(fault)) => fault,
        _ => fault::Fault {
            at: item.at,
            duration: None,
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
        current(self.simulation.as_ref(), self.instance().algorithm()).map(|node| self.node_name(node.0))
    }

    /// A fault of the document, with the node that it hit in the leader's place once that is known.
    pub(crate) fn with_leader_resolved(&self, fault: &Fault, origin: Origin) -> Fault {
        let is_this = |(entry, _): &&(usize, NodeId)| self.timeline.origin(*entry as u32) == Some(origin);
        let hit =
            self.timeline.leader_hits.iter().find(is_this).and_then(|(_, node)| aimed(self, fault, *node));
        hit.unwrap_or_else(|| fault.clone())
    }

    /// The timeline's faults as the engine gets them. A fault on the leader selects no node until the run has reached it.
    pub(crate) fn engine_faults(&self) -> impl Iterator<Item = fault::Fault> {
        self.timeline.entries.iter().enumerate().filter_map(|(entry, item)| match &item.kind {
            EntryKind::Fault(fault) => Some(fault.clone()),
            EntryKind::OnLeader(fault) => {
                Some(engine_fault(self, item, fault, self.timeline.leader_hit(entry)))
            }
            EntryKind::Action(_) => None,
        })
    }
}
