//! Finds the nodes of a part that are down or unreachable, or whose disks do not work.

use netsplit_sim::{NodeId, Simulation};

use crate::report::Run;
use crate::spec::Category;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OutageKind {
    Crashed,
    Paused,
    /// The nodes are separated from the users, or from other nodes of their part.
    CutOff,
    /// The nodes are separated from this part, which uses them.
    CutFrom(usize),
    DiskStalled,
    DiskFull,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Outage {
    pub kind: OutageKind,
    /// The number of nodes that it affects.
    pub affected: u32,
    /// The number of the part's nodes.
    pub nodes: u32,
    /// Whether it ended a short time ago.
    pub is_over: bool,
}

impl Outage {
    /// Returns true if no node is running.
    pub(super) fn has_stopped_part(self) -> bool {
        matches!(self.kind, OutageKind::Crashed | OutageKind::Paused)
            && self.affected == self.nodes
            && !self.is_over
    }

    /// Returns true if the nodes' own calls hang, which makes the parts that they call look slow.
    pub(super) fn strands_calls(self) -> bool {
        matches!(self.kind, OutageKind::Paused | OutageKind::CutOff)
    }
}

impl Run<'_> {
    /// Returns a part's current outage, or the most serious one if it has several.
    pub(super) fn outage(&self, part: usize) -> Option<Outage> {
        let (core, parts) = (self.composite.core(), &self.design().parts);
        let nodes = self.present_nodes(part).count() as u32;
        let outage = |kind: OutageKind, is_affected: &dyn Fn(u32) -> bool| {
            let affected = self.present_nodes(part).filter(|(node, _)| is_affected(*node)).count() as u32;
            (affected > 0).then_some(Outage { kind, affected, nodes, is_over: false })
        };
        let state = |node: u32| &core.nodes[node as usize];
        let affected = self.present_nodes(part).filter(|(_, is_running)| !is_running).count() as u32;
        if affected > 0 {
            let is_paused = self.nodes(part).any(|node| state(node).paused());
            let kind = if is_paused { OutageKind::Paused } else { OutageKind::Crashed };
            return Some(Outage { kind, affected, nodes, is_over: false });
        }
        // Links and disks fail only through faults, so this saves the checks below.
        if core.active.is_empty() {
            return None;
        }
        let is_cut = |a: u32, b: u32| core.is_cut(NodeId(a), NodeId(b)) || core.is_cut(NodeId(b), NodeId(a));
        let users = parts.iter().position(|part| part.category == Category::Users);
        let is_cut_off = |node: u32| users.is_some_and(|users| is_cut(self.nodes(users).start, node));
        let is_cut_from =
            |peer: usize, node: u32| self.nodes(peer).any(|other| is_cut(other, node) && !is_cut_off(other));
        let cut_from_user_part = |peer: usize| {
            let is_user = parts[peer].dependencies().any(|dependency| dependency == part);
            is_user.then(|| outage(OutageKind::CutFrom(peer), &|node| is_cut_from(peer, node)))?
        };
        let is_member = self.member(part).is_some();
        let has_disk = is_member || parts[part].category == Category::Api;
        outage(OutageKind::CutOff, &is_cut_off)
            .or_else(|| (0..parts.len()).find_map(cut_from_user_part))
            .or_else(|| outage(OutageKind::CutOff, &|node| is_member && is_cut_from(part, node)))
            .or_else(|| outage(OutageKind::DiskStalled, &|node| is_member && state(node).stalled))
            .or_else(|| outage(OutageKind::DiskFull, &|node| has_disk && state(node).full))
    }
}
