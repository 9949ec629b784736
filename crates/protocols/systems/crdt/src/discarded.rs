//! Finds the writes that a register discards in favor of a concurrent write.

use netsplit_sim::small::Map;

use super::clock::{Dot, Vector};
use super::replica::Replica;
use super::update::{Effect, Update};
use super::value::Value;

/// A register at one site.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    key: u64,
    site: u32,
}

#[derive(Clone, Copy, Debug)]
struct Write {
    dot: Dot,
    value: u64,
}

/// Judges each write at the site that accepted it.
#[derive(Clone, Debug, Default)]
pub(super) struct DiscardedWrites {
    /// Each site's last write to a register, until that is overwritten or discarded.
    standing: Map<Place, Write>,
    discarded: Vec<Dot>,
}

impl DiscardedWrites {
    /// Records a new update. It overwrites the writes that its site has seen, which does not lose them.
    pub(super) fn record(&mut self, update: &Update, sites: u32) {
        let Effect::Put(value, _) = update.effect else { return };
        for site in 0..sites {
            let place = Place { key: update.key, site };
            if self.standing.get(&place).is_some_and(|write| write.dot.is_in(&update.after)) {
                self.standing.remove(&place);
            }
        }
        self.standing
            .insert(Place { key: update.key, site: update.dot.site }, Write { dot: update.dot, value });
    }

    /// Checks whether the latest event has removed one of the replica's own writes.
    pub(super) fn check(&mut self, replica: &Replica) {
        for key in &replica.latest_event.changed {
            let place = Place { key: *key, site: replica.me };
            let Some(write) = self.standing.get(&place).copied() else { continue };
            if matches!(replica.value(*key), Value::Versions(values) if !values.contains(&write.value)) {
                self.standing.remove(&place);
                self.discarded.push(write.dot);
            }
        }
    }

    /// Forgets a site's updates from `first` on, which a crash has lost before they were acknowledged.
    pub(super) fn forget(&mut self, first: Dot) {
        self.discarded.retain(|dot| dot.site != first.site || dot.number < first.number);
    }

    pub(super) fn count(&self, acknowledged: &Vector) -> u64 {
        self.discarded.iter().filter(|dot| dot.is_in(acknowledged)).count() as u64
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.standing.len() * size_of::<(Place, Write)>() + self.discarded.len() * size_of::<Dot>()
    }
}
