//! The [waits and decisions](crate::narration) of the host, which are the same for every textbook algorithm.

use netsplit_sim::NodeId;
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::view::Text;

use crate::narration::{Decision, NarrationContext, Progress, Reason};

/// Returns the decision that one of the host's notes reports.
pub fn decide(note: &Text) -> Option<Reason> {
    match note.id {
        "process-disk-full" => Some(Reason::decision(Decision::Refuse)),
        "process-state-lost" => Some(Reason::decision(Decision::Discard)),
        _ => None,
    }
}

/// The processes of a run, and the faults that keep them from working together.
#[derive(Clone, Copy)]
pub struct Group<'a>(&'a NarrationContext<'a>);

impl<'a> Group<'a> {
    /// Observes all nodes of a [`cluster`](super::cluster).
    pub fn new(context: &'a NarrationContext<'a>) -> Self {
        Self(context)
    }

    /// Iterates over all nodes.
    pub fn nodes(self) -> std::ops::Range<u32> {
        0..self.0.core.nodes.len() as u32
    }

    /// Returns whether a process handles its inputs, which it has to log first.
    pub fn is_working(self, node: u32) -> bool {
        self.outage(node).is_none()
    }

    /// Returns the processes that handle their inputs.
    pub fn working(self) -> Vec<u32> {
        self.nodes().filter(|node| self.is_working(*node)).collect()
    }

    /// Returns the processes that handle no inputs.
    pub fn stopped(self) -> Vec<u32> {
        self.nodes().filter(|node| !self.is_working(*node)).collect()
    }

    /// Returns whether both processes are working, and the link from one to the other is not cut.
    pub fn can_send(self, from: u32, to: u32) -> bool {
        self.is_working(from) && self.is_working(to) && !self.0.core.is_cut(NodeId(from), NodeId(to))
    }

    /// Returns the working process with the most cut links.
    pub fn worst_cut(self) -> Option<CutLinks> {
        let working = self.working();
        let cut_links = |&node: &u32| {
            let is_cut = |peer: &u32| !self.can_send(node, *peer) || !self.can_send(*peer, node);
            CutLinks { node, peers: Vec::from_iter(working.iter().copied().filter(is_cut)) }
        };
        let worst = working.iter().rev().map(cut_links).max_by_key(|links| links.peers.len());
        worst.filter(|links| !links.peers.is_empty())
    }

    /// Explains why each stopped process handles no inputs, and what becomes of its messages.
    pub fn node_waits(self) -> Vec<Reason> {
        let mut waits: Vec<Reason> = Vec::new();
        for (node, id) in self.nodes().filter_map(|node| Some((node, self.outage(node)?))) {
            match waits.iter_mut().find(|wait| wait.text.id == id) {
                Some(wait) => wait.nodes.push(node),
                None => waits.push(Reason::degrading(Text::new(id)).by([node])),
            }
        }
        waits
    }

    /// Explains what becomes of the messages on cut links, or else of those that a fault drops or duplicates.
    pub fn link_wait(self) -> Option<Reason> {
        self.about_cut(Reason::degrading(Text::new("why-process-cut"))).or_else(|| self.unreliable_link())
    }

    /// Names the ends of the [worst cut](Self::worst_cut), if there is one. Messages from `$node` do not reach
    /// `$awaited`, and `$direction` is `both` if the reverse holds too, or else `one`.
    pub fn about_cut(self, reason: Reason) -> Option<Reason> {
        let CutLinks { node, peers } = self.worst_cut()?;
        let deaf = Vec::from_iter(peers.iter().copied().filter(|peer| !self.can_send(node, *peer)));
        let unheard = Vec::from_iter(peers.iter().copied().filter(|peer| !self.can_send(*peer, node)));
        let reason = reason.with("direction", if deaf == unheard { "both" } else { "one" });
        Some(if deaf.len() >= unheard.len() {
            reason.by([node]).awaiting(deaf)
        } else {
            reason.by(unheard).awaiting([node])
        })
    }

    /// Explains how the links hide lost or duplicated messages from the processes.
    fn unreliable_link(self) -> Option<Reason> {
        let core = self.0.core;
        let id = core.active.iter().find_map(|index| {
            let Entry::Fault(fault) = &core.entries[*index as usize] else { return None };
            match fault.kind {
                FaultKind::Loss(_) => Some("why-process-loss"),
                FaultKind::Duplicate(_) => Some("why-process-duplicates"),
                _ => None,
            }
        })?;
        Some(Reason::tolerated(Text::new(id)))
    }

    /// Returns the progress of an algorithm in which no process depends on another. `running` describes it
    /// without a fault.
    pub fn progress(self, running: Text) -> Reason {
        let (working, all) = (self.working().len() as u64, self.nodes().len() as u64);
        if working < all {
            let progress = if working == 0 { Progress::Stalled } else { Progress::Impaired };
            Reason::progress(
                progress,
                Text::new("why-process-working").with("count", working).with("all", all),
            )
        } else if self.worst_cut().is_some() {
            Reason::progress(Progress::Impaired, Text::new("why-process-delayed"))
        } else {
            Reason::progress(Progress::Running, running)
        }
    }

    /// Returns the message that says why a process handles no inputs.
    fn outage(self, node: u32) -> Option<&'static str> {
        let state = &self.0.core.nodes[node as usize];
        let outages = [
            (!state.up && self.has_lost_disk(node), "why-process-gone"),
            (!state.up, "why-process-down"),
            (!self.0.is_running(node), "why-process-paused"),
            (state.is_disk_full, "why-process-full"),
            (state.is_disk_stalled, "why-process-stalled"),
        ];
        // At time 0, the nodes have yet to start.
        outages.into_iter().find(|(applies, _)| *applies && self.0.now() > 0).map(|(_, id)| id)
    }

    fn has_lost_disk(self, node: u32) -> bool {
        let core = self.0.core;
        core.entries.iter().any(|entry| {
            matches!(entry, Entry::Fault(fault) if matches!(fault.kind, FaultKind::LoseDisk)
                && fault.at <= core.now
                && core.selected(&fault.from).contains(&NodeId(node)))
        })
    }
}

/// The cut links of one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CutLinks {
    pub node: u32,
    /// The working peers at their other ends.
    pub peers: Vec<u32>,
}
