//! The recent values of a replica's only object, which the stage shows over time. Replication never reads them.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::time::Nanos;

use super::clock::Vector;
use super::state::{Object, State};

/// The number of revisions that a replica remembers.
const CAPACITY: usize = 6;

/// The cause of a revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    Edit,
    /// A message from this peer that contained new updates.
    Merge(u32),
    /// A message from this peer that changed the value although it contained no new updates.
    Remerge(u32),
    /// A restart.
    Disk,
}

/// The object after one change.
#[derive(Clone, Debug)]
pub(crate) struct Revision {
    /// The time of the change. A replica records its elapsed time.
    pub at: Nanos,
    pub source: Source,
    /// The replica's version vector after the change.
    pub seen: Vector,
    pub object: Arc<Object>,
}

/// A replica's latest revisions, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    pub revisions: VecDeque<Revision>,
}

impl History {
    /// Records the state after a change, unless it has several objects.
    pub(crate) fn record(&mut self, state: &State, source: Source, at: Nanos) {
        let mut objects = state.objects.values();
        let (Some(object), None) = (objects.next(), objects.next()) else {
            return self.revisions.clear();
        };
        if self.revisions.len() == CAPACITY {
            self.revisions.pop_front();
        }
        let object = Arc::new(object.clone());
        self.revisions.push_back(Revision { at, source, seen: *state.seen.vector(), object });
    }

    /// Converts the history to true time, given the time at which the replica started.
    pub(crate) fn in_true_time(&self, started: Nanos) -> Self {
        let shift = |revision: &Revision| Revision { at: started + revision.at, ..revision.clone() };
        Self { revisions: self.revisions.iter().map(shift).collect() }
    }

    /// Returns the time from which the history is complete, given the replica's current state.
    pub(crate) fn known_since(&self, state: &State) -> Nanos {
        match self.revisions.front() {
            Some(first) if first.source == Source::Disk || self.revisions.len() == CAPACITY => first.at,
            // A crash has erased the history.
            None if !state.objects.is_empty() => Nanos::MAX,
            _ => 0,
        }
    }

    /// Returns the object as it was at this time.
    pub(crate) fn object_at(&self, time: Nanos) -> Option<&Object> {
        self.revisions.iter().rfind(|revision| revision.at <= time).map(|revision| &*revision.object)
    }
}
