//! The state that a replica keeps on disk, so that it never contradicts itself after a restart.

use std::sync::Arc;

use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use crate::message::{Checkpoint, NewView, Proposal, Snapshot, ViewChange};

/// The latest proposal to reach each phase at one sequence number.
#[derive(Clone, Copy, Default, Hash)]
pub(crate) struct Slot {
    /// Only ever a proposal of the last view that the replica entered.
    pub accepted: Option<Proposal>,
    pub prepared: Option<Proposal>,
    pub committed: Option<Proposal>,
}

/// A replica's durable state.
#[derive(Clone, Default, Hash)]
pub(crate) struct Log {
    pub view: u64,
    /// Whether the replica has asked for `view`, but not entered it yet.
    pub is_changing_view: bool,
    /// The start of the last view that it entered, unless that is view 0.
    pub new_view: Option<Arc<NewView>>,
    /// The latest stable checkpoint. Its sequence number is the low watermark.
    pub stable: Checkpoint,
    /// The state at `stable`, or at an earlier stable checkpoint until that state has been fetched.
    pub snapshot: Arc<Snapshot>,
    /// The sequence numbers after `stable`.
    pub slots: Map<u64, Slot>,
}

#[derive(Clone)]
pub(crate) enum Record {
    Accepted(Proposal),
    Prepared(Proposal),
    Committed(Proposal),
    /// A stable checkpoint, with its state if the replica has it.
    StableCheckpoint(Checkpoint, Option<Arc<Snapshot>>),
    ViewChange(u64),
    /// Enters a view and accepts its proposals in one write, so that a crash cannot leave their numbers free.
    NewView(Arc<NewView>),
}

impl Log {
    pub(crate) fn is_active_in(&self, view: u64) -> bool {
        self.view == view && !self.is_changing_view
    }

    /// Returns the last view that the replica has entered.
    pub(crate) fn entered_view(&self) -> u64 {
        self.new_view.as_ref().map_or(0, |new_view| new_view.view)
    }

    pub(crate) fn accepted(&self, sequence: u64) -> Option<Proposal> {
        self.slots.get(&sequence)?.accepted
    }

    /// Returns the highest sequence number that the current view has used.
    pub(crate) fn last_assigned(&self) -> u64 {
        let last = self.slots.values().rev().find_map(|slot| slot.accepted);
        last.map_or(self.stable.sequence, |proposal| proposal.sequence)
    }

    /// Iterates over the sequence numbers that have committed in the current view.
    pub(crate) fn committed_in_view(&self) -> impl Iterator<Item = u64> {
        let committed = self.slots.values().filter_map(|slot| slot.committed.as_ref());
        committed.filter(|proposal| proposal.view == self.view).map(|proposal| proposal.sequence)
    }

    pub(crate) fn view_change(&self) -> Arc<ViewChange> {
        let prepared = self.slots.values().filter_map(|slot| slot.prepared).collect();
        Arc::new(ViewChange { view: self.view, stable: self.stable, prepared })
    }

    fn slot(&mut self, sequence: u64) -> &mut Slot {
        self.slots.get_or_insert_with(sequence, Slot::default)
    }

    fn enter_view(&mut self, new_view: Arc<NewView>) {
        (self.view, self.is_changing_view) = (new_view.view, false);
        for (_, slot) in self.slots.iter_mut() {
            slot.accepted = None;
        }
        for proposal in new_view.proposals() {
            if proposal.sequence > self.stable.sequence {
                self.slot(proposal.sequence).accepted = Some(proposal);
            }
        }
        self.new_view = Some(new_view);
    }
}

impl Storage for Log {
    const COUNTS_WHILE_DOWN: bool = true;

    type Write = Record;

    fn apply(&mut self, record: Record) {
        match record {
            Record::Accepted(proposal) => self.slot(proposal.sequence).accepted = Some(proposal),
            Record::Prepared(proposal) => self.slot(proposal.sequence).prepared = Some(proposal),
            Record::Committed(proposal) => self.slot(proposal.sequence).committed = Some(proposal),
            Record::StableCheckpoint(checkpoint, snapshot) => {
                self.stable = checkpoint;
                self.slots.retain(|sequence, _| *sequence > checkpoint.sequence);
                if let Some(snapshot) = snapshot {
                    self.snapshot = snapshot;
                }
            }
            Record::ViewChange(view) => (self.view, self.is_changing_view) = (view, true),
            Record::NewView(new_view) => self.enter_view(new_view),
        }
    }

    fn recovery_syncs(&self) -> bool {
        true
    }
}
