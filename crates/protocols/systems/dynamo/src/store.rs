//! A node's persistent state.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::ring::{MembershipChange, ring_position};
use super::version::{Versions, digest_of};

#[derive(Clone, Debug)]
pub(crate) struct StoredObject {
    pub position: u64,
    pub versions: Versions,
}

/// A disk write. It replaces all versions of an object, and an empty list deletes the object.
#[derive(Clone, Debug)]
pub enum StoreWrite {
    /// Sets the versions of a key in the local store.
    Object(u64, Versions),
    /// Sets a hinted replica: intended node, key and versions.
    HintedReplica(u32, u64, Versions),
    /// Records the last pair that this node assigned: key, birth and counter.
    LastAssigned(u64, u32, u32),
    /// Records a membership change.
    Membership(MembershipChange),
    /// Records the incarnation that started with an empty disk.
    FirstIncarnation(u32),
}

/// The local store, and the one for hinted replicas.
#[derive(Clone, Debug, Default)]
pub struct Store {
    pub(crate) objects: Map<u64, StoredObject>,
    /// Hinted replicas, by intended node and key.
    pub(crate) hints: Map<(u32, u64), Versions>,
    /// The birth and counter of the last pair that this node assigned, by key.
    pub(crate) last_assigned: Map<u64, (u32, u32)>,
    /// The membership changes, in order of issue time.
    pub(crate) history: Vec<MembershipChange>,
    /// The incarnation that started with an empty disk.
    pub(crate) born: Option<u32>,
}

impl Storage for Store {
    type Write = StoreWrite;

    fn apply(&mut self, write: StoreWrite) {
        match write {
            StoreWrite::Object(key, versions) if versions.is_empty() => {
                self.objects.remove(&key);
            }
            StoreWrite::Object(key, versions) => {
                let object = self.objects.get_or_insert_with(key, || StoredObject {
                    position: ring_position(key),
                    versions: Versions::default(),
                });
                object.versions = versions;
            }
            StoreWrite::HintedReplica(home, key, versions) if versions.is_empty() => {
                self.hints.remove(&(home, key));
            }
            StoreWrite::HintedReplica(home, key, versions) => {
                self.hints.insert((home, key), versions);
            }
            StoreWrite::LastAssigned(key, birth, counter) => {
                self.last_assigned.insert(key, (birth, counter));
            }
            StoreWrite::Membership(change) => {
                let index = self.history.partition_point(|earlier| *earlier < change);
                if self.history.get(index) != Some(&change) {
                    self.history.insert(index, change);
                }
            }
            StoreWrite::FirstIncarnation(incarnation) => self.born = Some(incarnation),
        }
    }
}

impl Store {
    /// An object's versions, excluding hinted replicas.
    pub fn versions(&self, key: u64) -> Versions {
        self.objects.get(&key).map_or_else(Versions::default, |object| Arc::clone(&object.versions))
    }

    pub(crate) fn digest(&self) -> u64 {
        let objects =
            self.objects.iter().map(|(key, object)| digest::of(&[*key, digest_of(&object.versions)]));
        let hints =
            self.hints.iter().map(|(hint_key, versions)| digest::hashed(hint_key) ^ digest_of(versions));
        let history = self.history.iter().map(digest::hashed);
        Digest::new().all(objects).all(hints).all(history).add(self.last_assigned.len() as u64).end()
    }

    /// The approximate size of a clone, in bytes. Versions are shared, so they don't count.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.objects.len() * size_of::<(u64, StoredObject)>()
            + self.hints.len() * size_of::<((u32, u64), Versions)>()
            + self.last_assigned.len() * size_of::<(u64, (u32, u32))>()
            + self.history.len() * size_of::<MembershipChange>()
    }
}
