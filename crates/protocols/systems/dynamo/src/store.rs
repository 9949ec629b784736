//! What a node has on its disk.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::ring::{Issue, place};
use super::version::{Versions, digest_of};

/// An object that a node has.
#[derive(Clone, Debug)]
pub struct Held {
    /// Its place on the ring.
    pub place: u64,
    /// Its versions.
    pub versions: Versions,
}

/// One write. What is written of an object is all that is left of it.
#[derive(Clone, Debug)]
pub enum Change {
    /// An object of this node's own.
    Object(u64, Versions),
    /// One that it has for another node.
    Hinted(u32, u64, Versions),
    /// The last pair that this node gave an object: birth and counter.
    Gave(u64, u32, u32),
    /// Somebody joined or left.
    Issue(Issue),
    /// The life in which the disk was empty.
    Born(u32),
}

/// The local store, and the one for hinted replicas.
#[derive(Clone, Debug, Default)]
pub struct Store {
    /// Objects by their keys.
    pub objects: Map<u64, Held>,
    /// Hinted replicas, by whom they are for and their keys.
    pub hints: Map<(u32, u64), Versions>,
    /// By key: birth and counter of the last pair that this node gave.
    pub gave: Map<u64, (u32, u32)>,
    /// Who joined and left, by the time of issue.
    pub history: Vec<Issue>,
    /// The life in which it was empty.
    pub born: Option<u32>,
}

impl Storage for Store {
    type Write = Change;

    fn apply(&mut self, write: Change) {
        match write {
            Change::Object(key, versions) if versions.is_empty() => {
                self.objects.remove(&key);
            }
            Change::Object(key, versions) => {
                let held = self
                    .objects
                    .get_or_insert_with(key, || Held { place: place(key), versions: Versions::default() });
                held.versions = versions;
            }
            Change::Hinted(home, key, versions) if versions.is_empty() => {
                self.hints.remove(&(home, key));
            }
            Change::Hinted(home, key, versions) => {
                self.hints.insert((home, key), versions);
            }
            Change::Gave(key, birth, counter) => {
                self.gave.insert(key, (birth, counter));
            }
            Change::Issue(issue) => {
                let at = self.history.partition_point(|known| *known < issue);
                if self.history.get(at) != Some(&issue) {
                    self.history.insert(at, issue);
                }
            }
            Change::Born(life) => self.born = Some(life),
        }
    }
}

impl Store {
    /// The versions of an object of this node's own.
    #[must_use]
    pub fn versions(&self, key: u64) -> Versions {
        self.objects.get(&key).map_or_else(Versions::default, |held| Arc::clone(&held.versions))
    }

    /// Digest of the whole state.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let objects = self.objects.iter().map(|(key, held)| digest::of(&[*key, digest_of(&held.versions)]));
        let hints = self.hints.iter().map(|(of, versions)| digest::hashed(of) ^ digest_of(versions));
        let history = self.history.iter().map(digest::hashed);
        Digest::new().all(objects).all(hints).all(history).add(self.gave.len() as u64).end()
    }

    /// About how many bytes a copy takes: versions are shared.
    #[must_use]
    pub fn heap(&self) -> usize {
        self.objects.len() * size_of::<(u64, Held)>()
            + self.hints.len() * size_of::<((u32, u64), Versions)>()
            + self.gave.len() * size_of::<(u64, (u32, u32))>()
            + self.history.len() * size_of::<Issue>()
    }
}
