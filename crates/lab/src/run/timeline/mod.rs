//! The timeline of a run: the scenario's faults, actions and operations, in the order in which they happen.
//!
//! Each of them becomes an [`Entry`], which is scheduled in the simulation only when the run is about to reach its time.
//! Entries are ordered by time, then by kind, then by their position in the document. A fault that is injected 1 ns after
//! the cursor therefore takes the same place as it would in a document, and a recorded session replays exactly.
//!
//! The *cursor* is the run's current position, and the *frontier* is the furthest position simulated so far.
//! A *chaos entry* is an item in the scenario's fault list that generates random faults.

pub(crate) mod entry;
pub(crate) mod faults;
pub(crate) mod functions;
pub(crate) mod leader;
pub(crate) mod recovery;
pub(crate) mod resolve;
pub(crate) mod spans;

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use entry::{Entry, EntryKind, Origin};
pub use faults::{FaultBlock, expanded_scenario};
use resolve::{Resolver, resolve_entries};

/// The scheduled inputs of a run, and how many of them the simulator has received.
#[derive(Clone)]
pub(crate) struct Timeline {
    pub entries: Vec<Entry>,
    /// The number of entries that have been scheduled in the simulation at the cursor.
    pub scheduled: usize,
    /// The nodes that the faults on a leader have hit up to the frontier.
    pub leader_hits: Vec<LeaderHit>,
    /// The names of the servers that exist from the start. Chaos entries pick their targets among them.
    pub servers: Vec<String>,
}

impl Timeline {
    pub(super) fn new(resolver: &Resolver<'_>) -> Self {
        let servers = resolver.servers();
        Self { entries: resolve_entries(resolver, &servers), scheduled: 0, leader_hits: Vec::new(), servers }
    }

    /// Resolves the entries again after a change to the scenario. The entries already scheduled must be
    /// unchanged.
    pub(super) fn rebuild(&mut self, resolver: &Resolver<'_>) {
        self.entries = resolve_entries(resolver, &self.servers);
    }

    /// The time of the first entry that has not been scheduled yet.
    pub(super) fn next_time(&self) -> Option<Nanos> {
        self.entries.get(self.scheduled).map(|entry| entry.at)
    }

    /// Counts the next entry as scheduled. `leaders` are the nodes that it hit, if it targets any leaders.
    pub(super) fn mark_scheduled(&mut self, leaders: &[NodeId]) {
        // After a rewind, the entry is scheduled again, but its hits are already recorded.
        if self.leaders_hit(self.scheduled).is_empty() {
            self.leader_hits
                .extend(leaders.iter().map(|leader| LeaderHit { entry: self.scheduled, node: *leader }));
        }
        self.scheduled += 1;
    }

    /// Forgets the leaders hit by entries that are no longer scheduled, because a changed run may elect
    /// others.
    pub(super) fn forget_unscheduled_hits(&mut self) {
        self.leader_hits.retain(|hit| hit.entry < self.scheduled);
    }

    /// The leaders that the entry with this index hit, once the run has reached it. Only in a design can there be
    /// more than one.
    fn leaders_hit(&self, entry: usize) -> Vec<NodeId> {
        self.leader_hits.iter().filter(|hit| hit.entry == entry).map(|hit| hit.node).collect()
    }

    /// The number of faults so far that targeted a leader while there was none.
    pub(crate) fn faults_without_leader(&self) -> usize {
        let has_missed = |index: &usize| {
            matches!(self.entries[*index].kind, EntryKind::OnLeader(_)) && self.leaders_hit(*index).is_empty()
        };
        (0..self.scheduled).filter(has_missed).count()
    }

    /// Whether the entry with this index only completes the previous one, because their fault takes several entries.
    pub(crate) fn continues_fault(&self, entry: u32) -> bool {
        let origin = self.origin(entry);
        matches!(origin, Some(Origin::Fault(_) | Origin::Chaos(_)))
            && entry > 0
            && self.origin(entry - 1) == origin
    }

    /// The part of the scenario that the entry with this index came from.
    pub(crate) fn origin(&self, entry: u32) -> Option<Origin> {
        self.entries.get(entry as usize).map(|entry| entry.origin)
    }
}

/// The node that a fault on the leader has hit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LeaderHit {
    /// The fault's index in the timeline.
    pub entry: usize,
    pub node: NodeId,
}
