//! The persistent state of an OSD or the monitors.

use std::sync::Arc;

use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::map::Maps;
use super::pg::{Entry, PgCopy, Version};

#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    pub maps: Option<Maps>,
    pub groups: Map<u32, PgCopy>,
}

#[derive(Clone, Debug)]
pub(crate) enum Write {
    Maps(Maps),
    /// A whole placement group.
    PlacementGroup(u32, Arc<PgCopy>),
    /// A log entry: `(PG, entry, whether to store the object too)`.
    Entry(u32, Entry, bool),
    /// An object that was copied: `(PG, key, version, value)`.
    Object(u32, u64, Version, u64),
    Remove(u32),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Maps(maps) => self.maps = Some(maps),
            Write::PlacementGroup(pg_id, copy) => drop(self.groups.insert(pg_id, (*copy).clone())),
            Write::Entry(pg_id, entry, stores_object) => {
                self.groups.get_or_insert_with(pg_id, PgCopy::default).record(entry, stores_object)
            }
            Write::Object(pg_id, key, version, value) => {
                self.groups.get_or_insert_with(pg_id, PgCopy::default).store(key, version, value)
            }
            Write::Remove(pg_id) => drop(self.groups.remove(&pg_id)),
        }
    }
}
