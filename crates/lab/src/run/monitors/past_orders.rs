//! Keeps the order of each key's versions as it was before each fault or action.
//!
//! Stale reads, lost updates and session guarantees are defined by that order. A fault can destroy the log that it comes
//! from, but that does not undo what the clients had seen by then.

use crate::run::monitors::survivors::{VersionLists, contains_all};
use crate::run::time_travel::Position;

/// The most orders to keep. Each can be as long as the history.
const MAX_ORDERS: usize = 8;

/// An order that only grew from one position to the next, so that its final state serves for all of them.
#[derive(Clone, Debug)]
struct PastOrder {
    versions: VersionLists,
    positions: Vec<Position>,
}

/// The orders up to the frontier, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct PastOrders(Vec<PastOrder>);

impl PastOrders {
    /// Forgets the orders that were recorded after `position`.
    pub(crate) fn rewind(&mut self, position: Position) {
        for order in &mut self.0 {
            order.positions.retain(|recorded| position.has_reached(*recorded));
        }
        self.0.retain(|order| !order.positions.is_empty());
    }

    /// The event number at which the latest order was recorded, or 0.
    pub(crate) fn last_event(&self) -> u64 {
        self.0.last().and_then(|order| order.positions.last()).map_or(0, |position| position.events)
    }

    /// Records the versions at the frontier, which must be sorted by key.
    pub(crate) fn record(&mut self, frontier: Position, versions: VersionLists) {
        match self.0.last_mut().filter(|last| contains_all(&versions, &last.versions)) {
            Some(last) => {
                last.versions = versions;
                last.positions.push(frontier);
            }
            None => self.0.push(PastOrder { versions, positions: vec![frontier] }),
        }
        if self.0.len() > MAX_ORDERS {
            // The first order stays, because it dates the earliest violations.
            self.0.remove(1);
        }
    }

    /// The orders up to `cursor` that the `current` versions do not contain, each with the last event number at which it
    /// was valid. `current` must be sorted by key.
    pub(crate) fn superseded<'a>(
        &'a self,
        cursor: Position,
        current: Option<&VersionLists>,
    ) -> Vec<(u64, &'a VersionLists)> {
        let at_cursor = |order: &'a PastOrder| {
            let position = order.positions.iter().rfind(|position| cursor.has_reached(**position))?;
            let is_contained = current.is_some_and(|current| contains_all(current, &order.versions));
            (!is_contained).then_some((position.events, &order.versions))
        };
        self.0.iter().filter_map(at_cursor).collect()
    }
}
