//! The replicated state: keys with their revisions, the history since the last compaction, and the leases.
//!
//! It follows "etcd API" (Key-Value API, Transaction, Lease API) and "Data model" in etcd's documentation.
//! The store has one revision counter, which starts at 1 and increases with each change. A key has a create
//! revision, a mod revision and a version, which starts at 1 and resets after a deletion. All events of a
//! transaction share one revision. Requests are not deduplicated.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::Function;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use crate::chunked::Chunked;
use crate::raft::Command;

/// The `lock/` prefix. A lock key is this bit combined with a lease id, which puts it above the workload's
/// keys and below all named keys.
pub const LOCK: u64 = 1 << 51;

/// Whether `key` has the `lock/` prefix.
pub const fn is_lock_key(key: u64) -> bool {
    key >> 51 == 1
}

/// A key's current state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeyValue {
    pub value: u64,
    /// The revision at which the key was created.
    pub create_revision: u64,
    /// The revision of the key's last change.
    pub mod_revision: u64,
    /// The number of puts since the key was created, including the first.
    pub version: u64,
    /// The attached lease, or 0 for none.
    pub lease: u64,
}

/// A change to one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// The revision of the change.
    pub revision: u64,
    /// The event's position within its transaction.
    pub sub: u32,
    /// True for a put, false for a delete.
    pub put: bool,
    pub key: u64,
    /// The value written.
    pub value: u64,
    /// The attached lease, or 0 for none.
    pub(crate) lease: u64,
}

impl Event {
    pub(crate) fn digest(&self) -> u64 {
        let position_and_kind = u64::from(self.sub) << 1 | u64::from(self.put);
        digest::of(&[self.revision, position_and_kind, self.key, self.value, self.lease])
    }
}

/// The type of a command, stored in the low byte of its tag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A workload operation: a Put, or a Txn that puts if the key's value is `expected` (0 for an absent
    /// key).
    Client,
    /// A Txn that creates the key with the lease `expected` if it is absent, and returns the preceding lock
    /// key.
    Acquire,
    /// A Txn that deletes the key if it has the lease `expected`.
    Release,
    /// `LeaseGrant`, with a time to live of `value` ns.
    Grant,
    /// `LeaseRevoke` of lease `key`, requested by its client.
    Revoke,
    /// `LeaseRevoke` of lease `key`, proposed by the leader because the lease expired.
    Expire,
    /// Compaction up to revision `key`.
    Compact,
}

const KINDS: [Kind; 7] =
    [Kind::Client, Kind::Acquire, Kind::Release, Kind::Grant, Kind::Revoke, Kind::Expire, Kind::Compact];

impl Kind {
    /// The kind of a command.
    pub fn of(command: &Command) -> Self {
        KINDS.get((command.tag & 0xff) as usize).copied().unwrap_or(Self::Client)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CommandResult {
    /// Whether the command succeeded: its comparison held, or its lease existed.
    pub ok: bool,
    /// The id of a granted lease, or the preceding lock key. `None` for the first key in the lock's queue.
    pub found: Option<u64>,
    /// The new lease's time to live, as granted.
    pub ttl: Nanos,
}

impl CommandResult {
    pub(crate) fn digest(&self) -> u64 {
        digest::of(&[u64::from(self.ok), self.found.map_or(0, |found| 1 + found), self.ttl])
    }
}

/// The state machine: etcd's multiversion key-value store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Store {
    /// The current revision.
    pub revision: u64,
    /// The compact revision. Earlier history has been discarded.
    pub compacted: u64,
    /// The keys that currently exist.
    pub keys: Map<u64, KeyValue>,
    /// The leases, with their time to live.
    pub leases: Map<Nanos, Nanos>,
    /// Digest of all events so far.
    pub(crate) events_digest: u64,
    history: Chunked<Event>,
}

impl Default for Store {
    fn default() -> Self {
        Self {
            revision: 1,
            compacted: 0,
            keys: Map::new(),
            leases: Map::new(),
            events_digest: 0,
            history: Chunked::default(),
        }
    }
}

impl Store {
    fn event(&mut self, event: Event) {
        self.events_digest = digest::of(&[self.events_digest, event.digest()]);
        self.history.push(event);
    }

    fn put(&mut self, key: u64, value: u64, lease: u64) {
        self.revision += 1;
        let revision = self.revision;
        let entry = self
            .keys
            .get_or_insert_with(key, || KeyValue { create_revision: revision, ..KeyValue::default() });
        (entry.value, entry.mod_revision, entry.lease) = (value, revision, lease);
        entry.version += 1;
        self.event(Event { revision, sub: 0, put: true, key, value, lease });
    }

    /// Deletes keys in one transaction.
    fn delete(&mut self, keys: &[u64]) {
        if keys.is_empty() {
            return;
        }
        self.revision += 1;
        for (sub, key) in (0..).zip(keys) {
            self.keys.remove(key);
            let revision = self.revision;
            self.event(Event { revision, sub, put: false, key: *key, value: 0, lease: 0 });
        }
    }

    /// Revokes a lease and deletes its keys in key order. Returns whether the lease existed.
    pub(crate) fn revoke(&mut self, lease: u64) -> bool {
        let existed = self.leases.remove(&lease).is_some();
        let attached = self.keys.iter().filter(|(_, entry)| existed && entry.lease == lease);
        let keys: Vec<u64> = attached.map(|(key, _)| *key).collect();
        self.delete(&keys);
        existed
    }

    /// Applies the command at log index `index`. With `unchecked`, a Txn skips its comparison.
    pub fn apply(&mut self, index: u64, command: &Command, unchecked: bool) -> CommandResult {
        let (operation, kind) = (command.operation, Kind::of(command));
        let (key, value, expected) = (operation.key, operation.value, operation.expected);
        let entry = self.keys.get(&key).copied().unwrap_or_default();
        let ok = match kind {
            Kind::Client if operation.function == Function::Cas => {
                let matches = unchecked || entry.value == expected;
                if matches {
                    self.put(key, value, 0);
                }
                matches
            }
            Kind::Client => {
                self.put(key, value, 0);
                true
            }
            Kind::Acquire => {
                if (unchecked || entry.create_revision == 0) && self.leases.contains_key(&expected) {
                    self.put(key, value, expected);
                }
                return CommandResult {
                    ok: self.keys.contains_key(&key),
                    found: self.preceding_lock_key(key),
                    ttl: 0,
                };
            }
            Kind::Release => {
                let is_owner = entry.create_revision > 0 && entry.lease == expected;
                if is_owner {
                    self.delete(&[key]);
                }
                is_owner
            }
            Kind::Grant => {
                self.leases.insert(index, value);
                return CommandResult { ok: true, found: Some(index), ttl: value };
            }
            Kind::Revoke | Kind::Expire => self.revoke(key),
            Kind::Compact => {
                let ok = key > self.compacted && key <= self.revision;
                if ok {
                    let kept = self.history.slice(self.place(key), self.history.len());
                    self.history = Chunked::default();
                    self.history.extend(&kept);
                    self.compacted = key;
                }
                ok
            }
        };
        CommandResult { ok, ..CommandResult::default() }
    }

    /// Returns the number of retained events before `revision`.
    fn place(&self, revision: u64) -> usize {
        partition_point(&self.history, |event| event.revision < revision)
    }

    /// Returns the retained events from `revision` on.
    pub fn since(&self, revision: u64) -> impl Iterator<Item = &Event> {
        (self.place(revision)..self.history.len()).filter_map(|index| self.history.get(index))
    }

    /// Returns the lock key that was created immediately before `key`.
    fn preceding_lock_key(&self, key: u64) -> Option<u64> {
        let created = self.keys.get(&key)?.create_revision;
        let earlier =
            self.keys.iter().filter(|(key, entry)| is_lock_key(**key) && entry.create_revision < created);
        earlier.max_by_key(|(_, entry)| entry.create_revision).map(|(key, _)| *key)
    }

    /// Returns a key's value.
    pub fn get(&self, key: u64) -> Option<u64> {
        self.keys.get(&key).map(|entry| entry.value)
    }

    /// Size of a snapshot.
    pub(crate) fn bytes(&self) -> u32 {
        (40 * self.history.len() + 48 * self.keys.len() + 16 * self.leases.len()) as u32
    }

    /// Returns the heap bytes that a clone does not share.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.history.heap_bytes() + 56 * self.keys.len() + 16 * self.leases.len()
    }

    /// Digest of the whole state.
    pub(crate) fn digest(&self) -> u64 {
        let leases = self.leases.iter().flat_map(|(lease, ttl)| [*lease, *ttl]);
        Digest::new().add(self.revision).add(self.compacted).add(self.events_digest).all(leases).end()
    }
}

/// Returns the length of the prefix of `list` that satisfies `predicate`, by binary search.
pub fn partition_point(list: &Chunked<Event>, predicate: impl Fn(&Event) -> bool) -> usize {
    let (mut from, mut until) = (0, list.len());
    while from < until {
        let middle = usize::midpoint(from, until);
        if list.get(middle).is_some_and(&predicate) {
            from = middle + 1;
        } else {
            until = middle;
        }
    }
    from
}
