//! The faults and harmful actions of a run, and whether they touch the nodes that a condition is about.
//!
//! Each system declares those nodes as the [`Dependency`] entries of its fault model, such as "a majority of the
//! controllers". A [`Pool`] is the set of nodes that such a dependency stands for in one run.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::fault_model::{Dependency, Harm};
use netsplit_sim::NodeId;
use netsplit_sim::declare::Condition;
use netsplit_sim::fault::{Fault, FaultKind, FaultType, Selector, TargetKind};
use netsplit_sim::small::{self, Set};
use netsplit_sim::time::Nanos;

use crate::check::byzantine;
use crate::run::experiment::Experiment;
use crate::run::timeline::faults::effective_faults;
use crate::run::timeline::recovery::{fault_model, largest_on_any_node};
use crate::run::timeline::spans::{FaultSpan, effective_actions, selected};
use crate::run::twins::has_twins;

/// The [`FaultSpan::index`] of a disruption that is not one of the scenario's faults.
const NO_FAULT_INDEX: usize = usize::MAX;

/// A fault that can do harm, or the fault that an operator's action amounts to.
pub(super) struct Disruption {
    /// The fault's type in the document.
    pub kind: FaultType,
    pub span: FaultSpan,
    /// Whether this is a node's orderly departure, which loses no data.
    pub is_orderly: bool,
}

/// Whether a fault makes anything worse. Its parameters can also make a node faster, or the traffic lighter.
fn can_harm(kind: &FaultKind) -> bool {
    match *kind {
        FaultKind::Slow(factor) | FaultKind::TrafficSpike(factor) => factor > 1.0,
        FaultKind::Loss(probability) | FaultKind::Reorder { probability, .. } => probability > 0.0,
        _ => true,
    }
}

/// Lists the disruptions of the whole run, including those after the cursor.
pub(super) fn disruptions(experiment: &Experiment) -> Vec<Disruption> {
    let faults = effective_faults(experiment).into_iter().filter(|(_, span)| can_harm(&span.fault.kind));
    let mut all: Vec<Disruption> =
        faults.map(|(kind, span)| Disruption { kind, span, is_orderly: false }).collect();
    let fault_count = all.len();
    let core = experiment.simulation.core();
    for (at, action) in effective_actions(experiment) {
        let mut declared = fault_model(experiment).actions.iter();
        let harmful =
            declared.find(|it| it.id == action.id && (it.applies)(experiment.instance().settings()));
        let has_failed_node = || all[..fault_count].iter().any(|fault| fault.span.end > at);
        // Removing a node is like an orderly crash. Any other harmful action is like losing the node's disk.
        let kind = match harmful.map(|harmful| harmful.harm) {
            Some(Harm::Removes) => FaultKind::Crash { host: false },
            Some(Harm::Replaces) if !has_failed_node() => continue,
            Some(_) => FaultKind::LoseDisk,
            None => continue,
        };
        // An action that names no node adds a spare one.
        let node =
            action.node.or_else(|| Some(NodeId(core.meta.iter().position(|meta| meta.absent)? as u32)));
        let span = permanent_fault(experiment, at, kind, node);
        let kind = span.fault.kind.fault_type();
        all.push(Disruption { kind, span, is_orderly: kind == FaultType::Crash });
    }
    if has_twins(experiment) {
        on_demand!(part::TWINS, add_byzantine_servers(experiment, &mut all));
    }
    all
}

/// Adds a permanent crash for each Byzantine server, because the others cannot count on its help.
fn add_byzantine_servers(experiment: &Experiment, all: &mut Vec<Disruption>) {
    for (at, server) in byzantine::onsets(experiment) {
        let span = permanent_fault(experiment, at, FaultKind::Crash { host: false }, Some(server));
        all.push(Disruption { kind: FaultType::Byzantine, span, is_orderly: true });
    }
}

fn permanent_fault(experiment: &Experiment, at: u64, kind: FaultKind, node: Option<NodeId>) -> FaultSpan {
    let from = node.into_iter().map(Selector::Node).collect();
    let fault = Fault { at, duration: None, kind, from, to: Vec::new(), message: None, directed: false };
    FaultSpan::new(experiment.simulation.core(), NO_FAULT_INDEX, fault)
}

impl Disruption {
    pub(super) fn is_crash(&self) -> bool {
        matches!(self.span.fault.kind, FaultKind::Crash { .. })
    }

    pub(super) fn is_on_clocks(&self) -> bool {
        matches!(
            self.span.fault.kind,
            FaultKind::ClockOffset(_) | FaultKind::ClockDrift(_) | FaultKind::ClockJump(_)
        )
    }

    pub(super) fn is_on_nodes(&self) -> bool {
        self.kind.target() == TargetKind::Node
    }

    /// The nodes with these roles that a fault on nodes hits. Empty for any other fault.
    pub(super) fn victims(&self, experiment: &Experiment, roles: Roles) -> Vec<NodeId> {
        if self.is_on_nodes() { roles.select(experiment, &self.span.fault.from) } else { Vec::new() }
    }

    /// Whether it hits a node with one of these roles, or a link between two such nodes. A change in traffic
    /// touches every node.
    pub(super) fn touches(&self, experiment: &Experiment, roles: Roles) -> bool {
        let fault = &self.span.fault;
        let select = |selectors: &[Selector]| roles.select(experiment, selectors);
        match (self.kind.target(), &fault.kind, fault.message) {
            (TargetKind::Traffic, ..) => true,
            (TargetKind::Node, ..) => !select(&fault.from).is_empty(),
            (.., Some(message)) => roles.has(experiment, message.from) && roles.has(experiment, message.to),
            // A partition separates these nodes if one of its sides has some of them, but not all.
            (_, FaultKind::Partition(sides), _) => {
                let count = select(&[Selector::All]).len();
                sides.iter().any(|side| (1..count).contains(&select(side).len()))
            }
            _ => {
                // A fault without receivers affects the links to all nodes.
                let receivers = select(if fault.to.is_empty() { &[Selector::All] } else { &fault.to });
                // Clients never send messages to each other.
                let clients = Roles::clients(experiment);
                let is_used =
                    |from, to| from != to && !(clients.has(experiment, from) && clients.has(experiment, to));
                select(&fault.from).iter().any(|from| receivers.iter().any(|to| is_used(*from, *to)))
            }
        }
    }
}

/// A set of a system's roles, with one bit for each index in `Algorithm::roles`.
#[derive(Clone, Copy, Default)]
pub(super) struct Roles(u64);

impl Roles {
    fn matching(experiment: &Experiment, matches: &dyn Fn(&str, bool) -> bool) -> Self {
        let roles = (0..u64::BITS).zip(experiment.instance().algorithm().roles);
        Self(roles.filter(|(_, role)| matches(role.id, role.client)).map(|(index, _)| 1 << index).sum())
    }

    pub(super) fn clients(experiment: &Experiment) -> Self {
        Self::matching(experiment, &|_, is_client| is_client)
    }

    pub(super) fn of_node(experiment: &Experiment, node: NodeId) -> Self {
        Self(experiment.simulation.core().meta.get(node.index()).map_or(0, |meta| 1 << meta.role))
    }

    pub(super) fn of(pools: &[Pool]) -> Self {
        pools.iter().fold(Self::default(), |all, pool| all.union(pool.roles))
    }

    pub(super) fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Whether a node has one of the roles. The nodes that monitoring adds have none.
    pub(super) fn has(self, experiment: &Experiment, node: NodeId) -> bool {
        self.0 & Self::of_node(experiment, node).0 != 0
    }

    pub(super) fn select(self, experiment: &Experiment, selectors: &[Selector]) -> Vec<NodeId> {
        let mut nodes = selected(experiment.simulation.core(), selectors);
        nodes.retain(|node| self.has(experiment, *node));
        nodes
    }
}

/// A [`Dependency`] with the values that it has in one run.
pub(super) struct Pool {
    pub roles: Roles,
    /// The number of its nodes at the start of the run.
    pub size: usize,
    /// The number of its nodes that may fail.
    pub tolerated: usize,
    /// The time that a fault on one of its nodes adds to the system's recovery time.
    pub extra_recovery: Nanos,
}

/// The pools that a condition of a safety promise is about: those whose dependencies name it, or else all servers.
pub(super) fn safety_pools(experiment: &Experiment, condition: Condition) -> Vec<Pool> {
    pools(experiment, &|dependency| dependency.conditions.contains(&condition))
}

/// Like [`safety_pools`], but a condition that no dependency names is about the dependencies that name no condition.
pub(super) fn liveness_pools(experiment: &Experiment, condition: Condition) -> Vec<Pool> {
    if fault_model(experiment)
        .dependencies
        .iter()
        .any(|dependency| dependency.conditions.contains(&condition))
    {
        safety_pools(experiment, condition)
    } else {
        pools(experiment, &|dependency| dependency.conditions.is_empty())
    }
}

/// The pools of the dependencies that apply, or one pool of all servers if none does.
fn pools(experiment: &Experiment, applies: &dyn Fn(&Dependency) -> bool) -> Vec<Pool> {
    let declared = fault_model(experiment).dependencies;
    let settings = experiment.instance().settings();
    let meta = &experiment.simulation.core().meta;
    // A node with settings of its own, such as an arbiter, may be unable to stand in for another.
    let has_equal_nodes =
        !experiment.scenario.system.overrides.keys().any(|name| meta.iter().any(|it| it.name == *name));
    let to_pool = |dependency: &Dependency, roles: Roles| {
        let size = meta.iter().filter(|meta| !meta.absent && roles.0 & (1 << meta.role) != 0).count();
        let can_tolerate = size > 0 && has_equal_nodes;
        let tolerated = if can_tolerate { (dependency.tolerated)(settings, size as u32) as usize } else { 0 };
        Pool {
            roles,
            size,
            tolerated,
            extra_recovery: largest_on_any_node(experiment, &dependency.extra_recovery),
        }
    };
    let with_roles =
        |it: &Dependency| to_pool(it, Roles::matching(experiment, &|id, _| it.roles.contains(&id)));
    let mut pools: Vec<Pool> = declared.iter().filter(|it| applies(it)).map(with_roles).collect();
    if pools.is_empty() {
        let servers = Roles::matching(experiment, &|_, is_client| !is_client);
        pools.push(to_pool(&Dependency::liveness(&[]), servers));
    }
    pools
}

/// The time by which more than `limit` nodes of a pool have lost their disks. Once one has, Byzantine servers
/// count too, because they can also forget what they have stored.
pub(super) fn disks_lost_at(
    experiment: &Experiment,
    disruptions: &[Disruption],
    pool: &Pool,
    limit: usize,
) -> Option<Nanos> {
    let mut losses: Vec<&Disruption> = disruptions
        .iter()
        .filter(|it| matches!(it.kind, FaultType::DiskLost | FaultType::Byzantine))
        .collect();
    small::sort_by_key(&mut losses, |loss| loss.span.fault.at);
    let mut lost = Set::new();
    let mut has_lost_disk = false;
    for loss in losses {
        for node in loss.victims(experiment, pool.roles) {
            lost.add(experiment.simulation.core().identity(node).0);
            has_lost_disk |= loss.kind == FaultType::DiskLost;
        }
        if has_lost_disk && lost.len() > limit {
            return Some(loss.span.fault.at);
        }
    }
    None
}
