//! A server's persistent state: `nodes.conf` and, if enabled, the append-only file (AOF).

use std::sync::Arc;

use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::message::{Change, Dump};
use super::slots::Slots;

/// A node's entry in `nodes.conf`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SavedNode {
    pub node: u32,
    /// Its master, if it is a replica.
    pub master: Option<u32>,
    /// Its shard: a master and that master's replicas.
    pub shard: u32,
    /// Its config epoch, which versions its claim to its slots.
    pub config_epoch: u64,
}

/// `nodes.conf`.
#[derive(Clone, Debug)]
pub(crate) struct NodesConf {
    /// The highest epoch that the server knows (`currentEpoch`).
    pub epoch: u64,
    /// The epoch in which it last voted (`lastVoteEpoch`).
    pub last_vote: u64,
    /// All servers, itself included.
    pub nodes: Vec<SavedNode>,
    pub slots: Slots,
    /// The target of each MIGRATING slot.
    pub migrating: Slots,
    /// The source of each IMPORTING slot.
    pub importing: Slots,
}

/// Each key's history of values. The last one is current.
pub(crate) type Items = Map<u64, Vec<u64>>;

pub(crate) fn apply_change(items: &mut Items, change: &Change) {
    match change {
        Change::Set { key, value } => items.get_or_insert_with(*key, Vec::new).push(*value),
        Change::Delete(key) => drop(items.remove(key)),
        Change::Restore(key, values) => drop(items.insert(*key, values.to_vec())),
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    /// The last `nodes.conf`.
    pub saved: Option<Arc<NodesConf>>,
    /// The data that replaying the AOF produces.
    pub items: Items,
}

#[derive(Clone, Debug)]
pub(crate) enum Write {
    /// A new `nodes.conf`.
    NodesConf(Arc<NodesConf>),
    /// A change appended to the AOF.
    AppendAof(Change),
    /// A rewrite of the AOF from a snapshot.
    RewriteAof(Arc<Dump>),
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::NodesConf(saved) => self.saved = Some(saved),
            Write::AppendAof(made) => apply_change(&mut self.items, &made),
            Write::RewriteAof(dump) => self.items = dump.items.iter().cloned().collect(),
        }
    }
}
