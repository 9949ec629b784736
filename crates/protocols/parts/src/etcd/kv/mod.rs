//! etcd as the storage of another system, such as Kubernetes.
//!
//! [`KvServer`] is a member that runs among that system's nodes. [`KvClient`] lists all keys, watches them from
//! the list's revision, and writes with transactions that compare a key's mod revision.

mod client;
mod server;

use std::hash::{Hash, Hasher};

use netsplit_sim::node::Message;

pub use client::{KvClient, KvEvent};
pub use server::{KvHost, KvServer};

use super::Etcd;
use crate::messages;

/// A transaction that changes one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Txn {
    /// The key to change.
    pub key: u64,
    /// The mod revision that the key must have, which is 0 for an absent key. `None` skips the comparison.
    pub mod_revision: Option<u64>,
    /// The value to put, which must not be 0. `None` deletes the key.
    pub value: Option<u64>,
}

messages! {
    /// A message between members, or between a member and a [`KvClient`].
    #[non_exhaustive]
    pub enum KvMessage {
        /// Replication, watches and the results of transactions.
        Etcd(Etcd): [Etcd],
        /// A transaction with its id.
        Txn(u64, Txn): Data Square,
        /// A linearizable read of all keys, with its id.
        Range(u64): Data Diamond "RangeRequest",
        /// The read's id and the handle of the resulting list, or `None` if the read timed out.
        RangeResponse(u64, Option<u64>): Data Pill,
    } by hand
}

impl Hash for KvMessage {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.place().hash(state);
        match self {
            Self::Etcd(message) => message.digest().hash(state),
            Self::Txn(id, txn) => (id, txn).hash(state),
            Self::Range(id) => id.hash(state),
            Self::RangeResponse(id, list) => (id, list).hash(state),
        }
    }
}
