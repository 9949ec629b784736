//! A server's persistent state. It also keeps a copy in memory, where writes take effect immediately.

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{NodeId, Storage};
use netsplit_sim::small::{Map, Set};

use super::message::{TaggedValue, Update};
use netsplit_parts::chunked::Chunked;

#[derive(Clone, Copy, Debug)]
pub enum Change {
    /// Stores a version, unless the key has a newer one.
    Store(Update),
    /// Deletes the hint for this key and server after a handoff.
    HandedOff(u64, NodeId),
}

/// A server's versions and hints.
#[derive(Clone, Debug, Default)]
pub struct Copies {
    /// The newest version of each key.
    pub(crate) versions: Map<u64, TaggedValue>,
    /// The keys that await handoff, with their intended servers.
    pub(crate) hints: Set<(u64, NodeId)>,
    /// Every version ever stored, for the checkers.
    pub(crate) history: Chunked<(u64, TaggedValue)>,
}

impl Storage for Copies {
    const COUNTS_WHILE_DOWN: bool = true;
    type Write = Change;

    fn apply(&mut self, write: Change) {
        match write {
            Change::Store(Update { key, tagged, home }) => {
                let newest = self.versions.get_or_insert_with(key, || tagged);
                *newest = tagged.max(*newest);
                self.history.push((key, tagged));
                if let Some(home) = home {
                    self.hints.add((key, home));
                }
            }
            Change::HandedOff(key, home) => {
                self.hints.remove(&(key, home));
                if !self.hints.keys().any(|(other, _)| *other == key) {
                    self.versions.remove(&key);
                }
            }
        }
    }
}

impl Copies {
    pub(crate) fn digest(&self) -> u64 {
        let hints = self.hints.keys().flat_map(|(key, home)| [*key, u64::from(home.0)]);
        let tagged = self.versions.iter().flat_map(|(key, tagged)| {
            [*key, tagged.tag.time, u64::from(tagged.tag.writer), tagged.tag.operation, tagged.value]
        });
        Digest::new().all(tagged).all(hints).add(self.history.len() as u64).end()
    }

    /// The approximate size of a clone, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.versions.len() * size_of::<(u64, TaggedValue)>()
            + self.hints.len() * size_of::<(u64, NodeId)>()
            + self.history.heap_bytes()
    }
}
