//! The replicated state: znodes, sessions, and the results of recent requests.

use netsplit_sim::NodeId;
use netsplit_sim::digest::{self, Digest};
use netsplit_sim::small::Map;

use super::message::Txn;

/// How many results are kept per client to deduplicate retries.
const MAX_CACHED_RESULTS: usize = 32;

/// The path of a sequential child: its parent's key and its sequence number (the parent's cversion).
pub type Path = (u64, u32);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Znode {
    pub value: u64,
    /// The number of writes to its data.
    pub version: u32,
    /// The zxid that created it.
    pub created: u64,
    /// The zxid that last changed it.
    pub changed: u64,
    /// The session that owns an ephemeral znode, or 0. In this model, exactly the children are ephemeral.
    pub owner: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// A no-op, which only takes a position in the order of writes.
    Noop,
    /// Sets a znode's data, creating the znode if necessary: (key, value).
    SetData(u64, u64),
    /// `(key, value, expected version)`: like `SetData`, but fails with BadVersion unless the version matches. Version 0
    /// matches an absent znode, and `ANY_VERSION` always matches.
    SetDataIfVersion(u64, u64, u32),
    /// Creates an ephemeral sequential child: (parent key, session).
    Create(u64, u64),
    Delete(Path),
    /// Opens a session, whose id is this transaction's zxid.
    CreateSession,
    /// Ends a session: `(session, true if the leader expired it or false if its client closed it)`.
    CloseSession(u64, bool),
}

/// The version that matches any znode (-1 in the API).
pub(crate) const ANY_VERSION: u32 = u32::MAX;
pub(crate) const NO_VERSION: u32 = u32::MAX - 1;

impl Change {
    pub(crate) fn digest(&self) -> u64 {
        digest::of(&match *self {
            Self::Noop => [0, 0, 0],
            Self::SetData(key, value) => [1, key, value],
            Self::SetDataIfVersion(key, value, version) => [6 | u64::from(version) << 8, key, value],
            Self::Create(key, session) => [2, key, session],
            Self::Delete((key, child)) => [3, key, u64::from(child)],
            Self::CreateSession => [4, 0, 0],
            Self::CloseSession(session, expired) => [5, session, u64::from(expired)],
        })
    }
}

/// Identifies a client's request sequence by the bits above the low 24, so that manual requests are ordered
/// separately from the workload's.
fn request_sequence(client: NodeId, number: u64) -> (u32, u64) {
    (client.0, number >> 24)
}

/// The state machine: ZooKeeper's data tree and sessions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tree {
    /// The zxid of the last transaction applied.
    pub zxid: u64,
    /// A znode for each key: `/k5`.
    pub(crate) znodes: Map<u64, Znode>,
    /// Their ephemeral sequential children: `/lock/3`.
    pub(crate) children: Map<Path, Znode>,
    /// The open sessions and their clients.
    pub sessions: Map<u64, NodeId>,
    next_sequence: Map<u64, u32>,
    /// The results of each client's recent requests: (number, result).
    recent_results: Map<(u32, u64), Vec<(u64, u64)>>,
    pub expired: u64,
}

impl Tree {
    fn set(&mut self, key: u64, value: u64) {
        let zxid = self.zxid;
        let znode = self.znodes.get_or_insert_with(key, || Znode { created: zxid, ..Znode::default() });
        (znode.value, znode.changed) = (value, zxid);
        znode.version += 1;
    }

    /// Applies the next transaction, and returns its result and the children that it deleted. The result is
    /// the id of a new session, whether a child was created (its session must exist), or whether the version
    /// matched.
    pub(crate) fn apply(&mut self, txn: &Txn) -> (u64, Vec<Path>) {
        self.zxid = txn.zxid;
        let mut deleted = Vec::new();
        let answer = match txn.change {
            Change::Noop => 0,
            Change::SetData(key, value) => {
                self.set(key, value);
                0
            }
            Change::SetDataIfVersion(key, value, version) => {
                let version_matches = version == ANY_VERSION || version == self.data_and_version(key).1;
                if version_matches {
                    self.set(key, value);
                }
                u64::from(version_matches)
            }
            Change::Create(key, session) if self.sessions.contains_key(&session) => {
                let count = self.next_sequence.get_or_insert_with(key, || 0);
                let path = (key, *count);
                *count += 1;
                let znode =
                    Znode { created: txn.zxid, changed: txn.zxid, owner: session, ..Znode::default() };
                self.children.insert(path, znode);
                1
            }
            Change::Create(..) => 0,
            Change::Delete(path) => {
                if self.children.remove(&path).is_some() {
                    deleted.push(path);
                }
                0
            }
            Change::CreateSession => {
                self.sessions.insert(txn.zxid, txn.client);
                txn.zxid
            }
            Change::CloseSession(session, expired) => {
                if self.sessions.remove(&session).is_some() {
                    if expired {
                        self.expired += 1;
                    }
                    let owned = self.children.iter().filter(|(_, znode)| znode.owner == session);
                    deleted.extend(owned.map(|(path, _)| *path));
                    self.children.retain(|_, znode| znode.owner != session);
                }
                0
            }
        };
        let results =
            self.recent_results.get_or_insert_with(request_sequence(txn.client, txn.number), Vec::new);
        results.push((txn.number, answer));
        if results.len() > MAX_CACHED_RESULTS {
            results.remove(0);
        }
        (answer, deleted)
    }

    /// Returns the result of a request that has already been applied.
    pub(crate) fn cached_result(&self, client: NodeId, number: u64) -> Option<u64> {
        let results = self.recent_results.get(&request_sequence(client, number))?;
        results.iter().rev().find(|(other, _)| *other == number).map(|(_, answer)| *answer)
    }

    /// Whether a later request from this client has been applied, so that this one would be out of order.
    pub(crate) fn has_later_request(&self, client: NodeId, number: u64) -> bool {
        let results = self.recent_results.get(&request_sequence(client, number));
        results.is_some_and(|results| results.iter().any(|(other, _)| *other > number))
    }

    /// Whether a request is too old to tell if it has been applied.
    pub(crate) fn is_too_old(&self, client: NodeId, number: u64) -> bool {
        let results = self.recent_results.get(&request_sequence(client, number));
        results.is_some_and(|results| {
            results.len() == MAX_CACHED_RESULTS && results.iter().all(|(other, _)| *other > number)
        })
    }

    /// Returns the data of a key's znode.
    pub(crate) fn get(&self, key: u64) -> Option<u64> {
        self.znodes.get(&key).map(|znode| znode.value)
    }

    /// Returns the data and version of a key's znode, or (0, 0) if it does not exist.
    pub fn data_and_version(&self, key: u64) -> (u64, u32) {
        self.znodes.get(&key).map_or((0, 0), |znode| (znode.value, znode.version))
    }

    /// The sequential children of a key: (number, owner), in order.
    pub(crate) fn children_of(&self, key: u64) -> impl Iterator<Item = (u32, u64)> {
        let is_child = move |((parent, _), _): &(&Path, &Znode)| *parent == key;
        self.children.iter().filter(is_child).map(|((_, child), znode)| (*child, znode.owner))
    }

    /// Number of znodes and sessions.
    pub(crate) fn len(&self) -> usize {
        self.znodes.len() + self.children.len() + self.sessions.len()
    }

    pub fn digest(&self) -> u64 {
        let znodes = self.znodes.iter().flat_map(|(key, znode)| [*key, znode.value, znode.changed]);
        let children = self.children.iter();
        let children = children.flat_map(|((_, child), znode)| [u64::from(*child), znode.owner]);
        let sessions = self.sessions.iter().map(|(session, client)| session ^ u64::from(client.0) << 48);
        Digest::new().add(self.zxid).add(self.expired).all(znodes).all(children).all(sessions).end()
    }
}
