//! What a server keeps on its disk. The same is in its memory, where writes count at once.

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{NodeId, Storage};
use netsplit_sim::small::{Map, Set};

use super::message::{Held, Update};
use netsplit_parts::chunked::Chunked;

/// One write.
#[derive(Clone, Copy, Debug)]
pub enum Change {
    /// A version has come.
    Kept(Update),
    /// This server has now itself what was kept of this key in its place.
    Returned(u64, NodeId),
}

/// The newest versions.
#[derive(Clone, Debug, Default)]
pub struct Copies {
    /// By key.
    pub held: Map<u64, Held>,
    /// Keys that are kept for other servers.
    pub hints: Set<(u64, NodeId)>,
    /// All versions that ever came, for observers.
    pub told: Chunked<(u64, Held)>,
}

impl Storage for Copies {
    type Write = Change;

    fn apply(&mut self, write: Change) {
        match write {
            Change::Kept(Update { key, held, home }) => {
                let newest = self.held.get_or_insert_with(key, || held);
                *newest = held.max(*newest);
                self.told.push((key, held));
                if let Some(home) = home {
                    self.hints.add((key, home));
                }
            }
            Change::Returned(key, home) => {
                self.hints.remove(&(key, home));
                if !self.hints.keys().any(|(other, _)| *other == key) {
                    self.held.remove(&key);
                }
            }
        }
    }
}

impl Copies {
    /// Digest of the whole state.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let hints = self.hints.keys().flat_map(|(key, home)| [*key, u64::from(home.0)]);
        let held = self.held.iter().flat_map(|(key, held)| {
            [*key, held.tag.time, u64::from(held.tag.writer), held.tag.operation, held.value]
        });
        Digest::new().all(held).all(hints).add(self.told.len() as u64).end()
    }

    /// About how many bytes a copy takes.
    #[must_use]
    pub fn heap(&self) -> usize {
        self.held.len() * size_of::<(u64, Held)>()
            + self.hints.len() * size_of::<(u64, NodeId)>()
            + self.told.heap()
    }
}
