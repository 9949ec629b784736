//! Faults that target `"leader"`, or in a design the leader of a part, such as `"db.leader"`.
//!
//! The leader is looked up when the fault is scheduled. At that point, exactly the events before the fault's
//! time have run, so a replay, a fork and a sweep all find the same node.

use netsplit_protocols::registry::{Algorithm, Hues, Leader};
use netsplit_scenario::{Fault, LEADER, Target};
use netsplit_sim::fault::{self, FaultKind};
use netsplit_sim::view::{Detail, Mark, NodeView};
use netsplit_sim::{NodeId, Simulation};

use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::setup::part_name;
use crate::run::timeline::entry::{Entry, EntryKind, Origin};
use crate::run::timeline::faults::names_mut;
use crate::run::timeline::resolve;

/// The key whose leader is targeted if each partition has its own. It is the workload's most popular key.
const LEADER_KEY: &str = "k0";

/// Whether a node with this view considers itself the leader.
fn claims_leadership(view: &NodeView, role: u8, algorithm: &Algorithm) -> bool {
    let role = algorithm.roles.get(usize::from(role));
    match algorithm.leader {
        Leader::Marked(id) => view.mark == Mark::Leader && role.is_some_and(|role| role.id == id),
        Leader::InState(states) => states.contains(&view.role),
        Leader::None | Leader::OfKey => false,
    }
}

/// The number of running nodes that consider themselves the leader, if the system is meant to have only one.
pub(crate) fn leader_count(simulation: &dyn Simulation, algorithm: &Algorithm) -> Option<usize> {
    let core = simulation.core();
    let is_leading = |index: &usize| {
        let view = || simulation.observe(NodeId(*index as u32), Detail::Dot);
        let node = &core.nodes[*index];
        node.up && !node.paused() && claims_leadership(&view(), core.meta[*index].role, algorithm)
    };
    let has_one_leader = matches!(algorithm.leader, Leader::Marked(_)) && algorithm.hues == Hues::Terms;
    has_one_leader.then(|| (0..core.nodes.len()).filter(is_leading).count())
}

/// The current leader, if there is one and its process is running or paused.
pub(crate) fn current_leader(simulation: &dyn Simulation, algorithm: &Algorithm) -> Option<NodeId> {
    let core = simulation.core();
    let is_up = |node: &NodeId| core.nodes.get(node.index()).is_some_and(|state| state.up);
    // Returns a sort key for a node that considers itself the leader. The smallest key wins.
    let leader_rank = |node: NodeId| {
        let view = simulation.observe(node, Detail::Dot);
        // A node's `hue` (its color) is its term or its shard. A deposed leader may not know it yet, so the
        // highest term wins. Among shards, the first one wins. Ties go to a node that is not paused, and then
        // to the lowest index.
        let rank = if algorithm.hues == Hues::Terms { u32::MAX - view.hue } else { view.hue };
        claims_leadership(&view, core.meta[node.index()].role, algorithm).then_some((
            rank,
            core.nodes[node.index()].paused(),
            node.0,
        ))
    };
    match algorithm.leader {
        Leader::None => None,
        // Each key has its own leader.
        Leader::OfKey => simulation.locate_key(LEADER_KEY)?.owner.map(NodeId).filter(is_up),
        Leader::Marked(_) | Leader::InState(_) => {
            let nodes = (0..core.nodes.len() as u32).map(NodeId).filter(is_up);
            nodes.filter_map(leader_rank).min().map(|(.., node)| NodeId(node))
        }
    }
}

/// The leader that a fault beginning at `time` hits.
pub(crate) fn leader_at(time: u64, simulation: &dyn Simulation, algorithm: &Algorithm) -> Option<NodeId> {
    if time > 0 || matches!(algorithm.leader, Leader::None) {
        return current_leader(simulation, algorithm);
    }
    // Faults at time 0 are scheduled before the nodes start, so start a copy to find the initial leader.
    let mut started = simulation.fork();
    started.run(0, u64::MAX);
    current_leader(started.as_ref(), algorithm)
}

/// The node that a name such as `db.leader` stands for at `time`. A plain `leader` is that of the main instance.
pub(crate) fn named_leader(
    instances: &[Instance],
    simulation: &dyn Simulation,
    name: &str,
    time: u64,
) -> Option<NodeId> {
    let is_meant = |instance: &&Instance| {
        if instance.numbering.is_nested() { instance.name() == part_name(name) } else { name == LEADER }
    };
    let instance = instances.iter().find(is_meant)?;
    let leader = leader_at(time, instance.numbering.simulation_in(simulation), instance.algorithm())?;
    Some(NodeId(instance.numbering.node(leader.0)))
}

/// Whether a name is `leader`, or a part's leader such as `db.leader`.
pub(crate) fn is_leader_name(name: &str) -> bool {
    name.strip_suffix(LEADER).is_some_and(|part| part.is_empty() || part.ends_with('.'))
}

/// The names in a target that stand for a leader.
pub(super) fn leader_names(target: &Target) -> Vec<String> {
    let mut target = target.clone();
    names_mut(&mut target).into_iter().filter(|name| is_leader_name(name)).map(std::mem::take).collect()
}

/// The leaders that a fault hits. `simulation` must have run all events before the fault's time.
pub(super) fn targeted_leaders(
    experiment: &Experiment,
    simulation: &dyn Simulation,
    fault: &Fault,
) -> Vec<NodeId> {
    let find = |name: &String| named_leader(experiment.instances(), simulation, name, fault.at.0);
    leader_names(&fault.target).iter().filter_map(find).collect()
}

/// Replaces each leader in a fault's target with the node's name. Returns `None` if a leader is missing, or if no
/// valid target remains.
fn substitute_leaders(experiment: &Experiment, fault: &Fault, leaders: &[NodeId]) -> Option<Fault> {
    let mut target = fault.target.clone();
    for leader in leaders {
        // `with_leader` replaces only the plain name `leader`, so first shorten `db.leader` to that.
        let node = experiment.node_name(leader.0);
        for name in names_mut(&mut target) {
            if is_leader_name(name) && part_name(name) == part_name(&node) {
                LEADER.clone_into(name);
            }
        }
        target = target.with_leader(&node)?;
    }
    leader_names(&target).is_empty().then(|| Fault { target, ..fault.clone() })
}

/// Converts a fault on the leader to the simulator's form. Without a leader, the result selects no node, and
/// the simulator reports that it had no effect.
pub(crate) fn engine_fault(
    experiment: &Experiment,
    entry: &Entry,
    fault: &Fault,
    leaders: &[NodeId],
) -> fault::Fault {
    let resolver = resolve::resolver(experiment);
    let resolved =
        substitute_leaders(experiment, fault, leaders).and_then(|fault| resolver.fault(&fault, entry.origin));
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

/// The fault with `"leader"` replaced by the node that it hit. It is unchanged if it has not hit a
/// leader.
pub(crate) fn with_leader_resolved(experiment: &Experiment, fault: &Fault, origin: Origin) -> Fault {
    let mut hits = experiment.timeline.leader_hits.iter();
    let hit = hits.find(|hit| experiment.timeline.origin(hit.entry as u32) == Some(origin));
    hit.and_then(|hit| substitute_leaders(experiment, fault, &experiment.timeline.leaders_hit(hit.entry)))
        .unwrap_or_else(|| fault.clone())
}

/// The timeline's faults in the simulator's form. A fault on the leader selects no node until the run has
/// reached it.
pub(crate) fn engine_faults(experiment: &Experiment) -> impl Iterator<Item = fault::Fault> {
    experiment.timeline.entries.iter().enumerate().filter_map(|(index, entry)| match &entry.kind {
        EntryKind::Fault(fault) => Some(fault.clone()),
        EntryKind::OnLeader(fault) => {
            Some(engine_fault(experiment, entry, fault, &experiment.timeline.leaders_hit(index)))
        }
        EntryKind::Action(_) => None,
    })
}
