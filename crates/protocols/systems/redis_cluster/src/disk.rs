//! What is on a server's disk: `nodes.conf`, and the log of writes where there is one.

use std::sync::Arc;

use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::message::{Change, Dump};
use super::slots::Slots;

/// What is known of a server.
#[derive(Clone, Copy, Debug)]
pub struct Known {
    /// Who.
    pub node: u32,
    /// Its master.
    pub master: Option<u32>,
    /// What both are part of.
    pub shard: u32,
    /// The epoch of its slots.
    pub config_epoch: u64,
}

/// `nodes.conf`.
#[derive(Clone, Debug)]
pub struct Saved {
    /// currentEpoch.
    pub epoch: u64,
    /// lastVoteEpoch.
    pub last_vote: u64,
    /// All servers, itself included.
    pub nodes: Vec<Known>,
    /// Owners of all slots.
    pub slots: Slots,
    /// Where slots go.
    pub migrating: Slots,
    /// Where slots come from.
    pub importing: Slots,
}

/// Keys with their values, the last of which counts.
pub type Items = Map<u64, Vec<u64>>;

/// Applies a change.
pub fn change(items: &mut Items, change: &Change) {
    match change {
        Change::Set(key, value) => items.get_or_insert_with(*key, Vec::new).push(*value),
        Change::Delete(key) => drop(items.remove(key)),
        Change::Restore(key, values) => drop(items.insert(*key, values.to_vec())),
    }
}

/// The disk.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The last `nodes.conf`.
    pub saved: Option<Arc<Saved>>,
    /// What the log of writes comes to.
    pub items: Items,
}

/// One write.
#[derive(Clone, Debug)]
pub enum Write {
    /// A new `nodes.conf`.
    Nodes(Arc<Saved>),
    /// A change.
    Change(Change),
    /// All data anew.
    Rewrite(Arc<Dump>),
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::Nodes(saved) => self.saved = Some(saved),
            Write::Change(made) => change(&mut self.items, &made),
            Write::Rewrite(dump) => self.items = dump.items.iter().cloned().collect(),
        }
    }
}
