//! Finds the nodes of a part that are down or unreachable, or whose disks do not work.

use netsplit_sim::view::{Detail, Mark};
use netsplit_sim::{NodeId, Simulation};

use crate::report::Run;
use crate::report::load::{Resource, Usage, server_of};
use crate::spec::Category;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OutageKind {
    Crashed,
    Paused,
    /// The nodes are separated from the users, and from the neighboring parts that have a bit in this number.
    CutOff(u64),
    /// The nodes are separated from this part, which uses them.
    CutFrom(usize),
    /// The nodes are separated from other nodes of their own part.
    CutInside,
    DiskStalled,
    DiskFull,
    /// The servers exited by themselves when their disks were full, and have not restarted.
    ShutDown,
}

impl OutageKind {
    /// Returns the name of the variant that stands for it in messages.
    pub(super) const fn variant(self) -> &'static str {
        match self {
            Self::Crashed => "crash",
            Self::Paused => "pause",
            Self::CutOff(_) | Self::CutFrom(_) | Self::CutInside => "partition",
            Self::DiskStalled => "stall",
            Self::DiskFull | Self::ShutDown => "full",
        }
    }
}

/// Another problem of a part, which explains its symptoms as well as its outage does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rival {
    Outage(OutageKind),
    SlowNetwork,
    Overload,
}

impl Rival {
    /// Returns the name of the variant that stands for it in messages.
    pub(super) const fn variant(self) -> &'static str {
        match self {
            Self::Outage(kind) => kind.variant(),
            Self::SlowNetwork => "delay",
            Self::Overload => "overload",
        }
    }
}

/// A set of one part's nodes, with a bit for each. In a part with more than 128 nodes, some share a bit.
pub(super) type NodeSet = u128;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Outage {
    pub kind: OutageKind,
    /// The nodes that it affects.
    pub set: NodeSet,
    /// Their number.
    pub affected: u32,
    /// The number of the part's nodes.
    pub nodes: u32,
    /// Whether it ended a short time ago.
    pub is_over: bool,
    /// Whether it is over, but has left the part without a leader for longer than an election usually takes.
    pub is_leaderless: bool,
    pub rival: Option<Rival>,
}

impl Outage {
    /// Returns true if it is still going on, and its nodes are not running.
    pub(super) fn has_stopped_nodes(self) -> bool {
        matches!(self.kind, OutageKind::Crashed | OutageKind::Paused | OutageKind::ShutDown) && !self.is_over
    }

    /// Returns true if no node of the part is running.
    pub(super) fn has_stopped_part(self) -> bool {
        self.has_stopped_nodes() && self.affected == self.nodes
    }

    /// Returns true if it affects at most half of the nodes.
    pub(super) const fn is_partial(self) -> bool {
        2 * self.affected <= self.nodes
    }

    /// Returns true if the nodes' own calls hang, which makes the parts that they call look slow.
    pub(super) fn strands_calls(self) -> bool {
        matches!(self.kind, OutageKind::Paused | OutageKind::CutOff(_) | OutageKind::CutInside)
    }
}

impl Run<'_> {
    /// Returns the set that has only this node of a part, or the empty set if the node belongs to another part.
    pub(super) fn set_of(&self, part: usize, node: u32) -> NodeSet {
        let nodes = self.nodes(part);
        if nodes.contains(&node) { 1 << ((node - nodes.start) % NodeSet::BITS) } else { 0 }
    }

    /// Returns an outage of the nodes that meet a condition, if there are any.
    pub(super) fn outage_where(
        &self,
        part: usize,
        kind: OutageKind,
        is_affected: &dyn Fn(u32) -> bool,
    ) -> Option<Outage> {
        let mut outage =
            Outage { kind, set: 0, affected: 0, nodes: 0, is_over: false, is_leaderless: false, rival: None };
        for (node, _) in self.present_nodes(part) {
            outage.nodes += 1;
            if is_affected(node) {
                outage.set |= self.set_of(part, node);
                outage.affected += 1;
            }
        }
        (outage.affected > 0).then_some(outage)
    }

    /// Returns a part's current outages. `filled` has the nodes whose disks were full when they were last seen running.
    pub(super) fn outages(&self, part: usize, filled: NodeSet) -> Vec<Outage> {
        let (core, parts) = (self.composite.core(), &self.design().parts);
        let stopped: Vec<u32> =
            self.present_nodes(part).filter(|(_, is_running)| !is_running).map(|(node, _)| node).collect();
        // Links and disks fail only through faults, so this saves the checks below.
        if stopped.is_empty() && core.active.is_empty() {
            return Vec::new();
        }
        let outage = |kind, is_affected: &dyn Fn(u32) -> bool| self.outage_where(part, kind, is_affected);
        let state = |node: u32| &core.nodes[node as usize];
        let why_stopped = |node: u32| match state(node) {
            _ if !stopped.contains(&node) => None,
            state if state.paused() => Some(OutageKind::Paused),
            state if state.up && (state.is_disk_full || filled & self.set_of(part, node) != 0) => {
                Some(OutageKind::ShutDown)
            }
            _ => Some(OutageKind::Crashed),
        };
        let kinds = [OutageKind::Crashed, OutageKind::Paused, OutageKind::ShutDown].into_iter();
        let mut outages: Vec<Outage> =
            kinds.filter_map(|kind| outage(kind, &|node| why_stopped(node) == Some(kind))).collect();
        // If all nodes have stopped, but for different reasons, that counts as one crash of the whole part.
        if outages.len() > 1 && stopped.len() as u32 == outages[0].nodes {
            return Vec::from_iter(outage(OutageKind::Crashed, &|_| true));
        }

        let cut = self.network_outage(part);
        let is_member = self.member(part).is_some();
        let has_disk = is_member || parts[part].category == Category::Api;
        let stalled = outage(OutageKind::DiskStalled, &|node| is_member && state(node).is_disk_stalled);
        let full = outage(OutageKind::DiskFull, &|node| {
            has_disk && state(node).is_disk_full && !stopped.contains(&node)
        });
        outages.extend([cut, stalled, full].into_iter().flatten());
        outages
    }

    /// Returns the partition that separates some of a part's nodes from the users, or else from a part that uses
    /// them, or else from each other.
    fn network_outage(&self, part: usize) -> Option<Outage> {
        let (core, parts) = (self.composite.core(), &self.design().parts);
        let outage = |kind, is_affected: &dyn Fn(u32) -> bool| self.outage_where(part, kind, is_affected);
        let is_cut = |a: u32, b: u32| core.is_cut(NodeId(a), NodeId(b)) || core.is_cut(NodeId(b), NodeId(a));
        let users = self.design().parts_in(Category::Users).next();
        let is_cut_off = |node: u32| users.is_some_and(|users| is_cut(self.nodes(users).start, node));
        let is_cut_from = |peer: usize, node: u32| {
            self.nodes_in_service(peer).any(|other| is_cut(other, node) && !is_cut_off(other))
        };
        let uses = |user: usize, used: usize| parts[user].dependencies().any(|other| other == used);

        if let Some(outage) = outage(OutageKind::CutOff(0), &is_cut_off) {
            let is_lost = |peer: &usize| {
                let mut nodes = self.nodes_in_service(part).filter(|node| is_cut_off(*node));
                (uses(*peer, part) || uses(part, *peer))
                    && nodes.any(|node| self.nodes_in_service(*peer).any(|other| is_cut(other, node)))
            };
            let peers = (0..parts.len()).filter(is_lost).map(|peer| 1 << peer).reduce(|a, b| a | b);
            return Some(Outage {
                kind: OutageKind::CutOff(peers.unwrap_or(1 << users.unwrap_or(0))),
                ..outage
            });
        }
        let mut clients = (0..parts.len()).filter(|peer| uses(*peer, part));
        let is_member = self.member(part).is_some();
        clients
            .find_map(|peer| outage(OutageKind::CutFrom(peer), &|node| is_cut_from(peer, node)))
            .or_else(|| outage(OutageKind::CutInside, &|node| is_member && is_cut_from(part, node)))
    }

    /// Returns true if an outage is a stall of disks that have had nothing to do for the last second.
    pub(super) fn stalls_idle_disks(&self, part: usize, outage: Outage) -> bool {
        let is_in_use = |usage: &Usage| {
            usage.resource == Resource::Disk
                && usage.load > 0.0
                && self.set_of(part, usage.node) & outage.set != 0
        };
        outage.kind == OutageKind::DiskStalled && !self.usages(part).iter().any(is_in_use)
    }

    /// Returns the running nodes of a database or a queue that lead it, or one of its partitions.
    pub(super) fn leaders(&self, part: usize) -> NodeSet {
        let Some(member) = self.member(part).filter(|_| self.stores_data(part)) else { return 0 };
        let leads = |node: u32| {
            server_of(member, node)
                .is_some_and(|server| member.simulation().observe(server, Detail::Dot).mark == Mark::Leader)
        };
        self.running_nodes(part)
            .filter(|node| leads(*node))
            .fold(0, |set, node| set | self.set_of(part, node))
    }

    /// Iterates over a database's nodes, and says for each whether it is running and leads.
    pub(crate) fn server_roles(&self, part: usize) -> impl Iterator<Item = (u32, bool)> {
        let leaders = self.leaders(part);
        self.nodes(part).map(move |node| (node, leaders & self.set_of(part, node) != 0))
    }

    pub(crate) fn stores_data(&self, part: usize) -> bool {
        matches!(self.design().parts[part].category, Category::Store | Category::Queue)
    }
}
