//! The storage behind `node.disk`.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_sim::node::Storage;

/// A server's keys, each with a value in JSON.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) entries: BTreeMap<Arc<str>, Arc<str>>,
}

impl Disk {
    /// Counts the text too, because a snapshot keeps overwritten values alive.
    pub(super) fn heap_bytes(&self) -> usize {
        const ENTRY_BYTES: usize = 128;
        self.entries.values().map(|value| ENTRY_BYTES + value.len()).sum()
    }
}

impl Storage for Disk {
    /// A key and its new value, or `None` to delete it.
    type Write = (Arc<str>, Option<Arc<str>>);

    fn apply(&mut self, (key, value): Self::Write) {
        match value {
            Some(value) => self.entries.insert(key, value),
            None => self.entries.remove(&key),
        };
    }

    /// Only the program decides when to sync.
    fn recovery_syncs(&self) -> bool {
        false
    }
}
