//! One OSD's copy of a placement group: its log, objects and missing set (`PGLog`, `pg_info_t`,
//! `pg_missing_t`).

use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use netsplit_parts::chunked::Chunked;

/// The version of a write: an epoch and a sequence number (`eversion_t`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The primary's map epoch at the time of the write.
    pub(crate) epoch: u32,
    /// The sequence number within the PG, which continues across epochs.
    pub(crate) number: u64,
}

/// A write in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The version of this write.
    pub(crate) at: Version,
    /// The object's previous version, or zero if the write created it.
    pub(crate) prior_version: Version,
    pub(crate) key: u64,
    pub(crate) value: u64,
    /// The request ID: the client and its operation number.
    pub(crate) request_id: (u32, u64),
}

/// The PG's history, which its OSDs share with each other.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// The last epoch in which it became active (`last_epoch_started`).
    pub(crate) started: u32,
    /// The last epoch in which the PG was clean (`last_epoch_clean`).
    pub(crate) clean: u32,
}

impl History {
    /// Merges another history into this one, and returns whether anything changed.
    pub(super) fn merge(&mut self, other: Self) -> bool {
        let before = *self;
        self.started = self.started.max(other.started);
        self.clean = self.clean.max(other.clean);
        before != *self
    }
}

/// An OSD's summary of its copy (`pg_info_t`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Info {
    /// Whether the OSD has a copy.
    pub(crate) exists: bool,
    /// Its newest write.
    pub(crate) last: Version,
    /// The version just before its oldest log entry.
    pub(crate) tail: Version,
    /// Whether the copy needs no backfill.
    pub(crate) complete: bool,
    pub(crate) missing_count: u32,
    /// The epoch in which this copy was last activated.
    pub(crate) started: u32,
    /// The PG's history, as far as this OSD knows it.
    pub(crate) history: History,
    /// The remaining time for which a lease from an earlier interval may be valid.
    pub(crate) readable: Nanos,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct PgCopy {
    /// Whether the copy has been created.
    pub exists: bool,
    /// The version just before the first log entry.
    pub base: Version,
    /// All writes since `base`. The checkers need all of them, but the protocol uses only those after `tail`.
    pub log: Chunked<Entry>,
    /// Each object's version and value.
    pub objects: Map<u64, (Version, u64)>,
    /// The objects that need recovery, with the versions that the log requires.
    pub missing: Map<u64, Version>,
    /// Whether the copy needs no backfill.
    pub complete: bool,
    /// The epoch in which this copy was last activated.
    pub started: u32,
    /// The PG's history, as far as this OSD knows it.
    pub history: History,
}

impl PgCopy {
    /// The newest write.
    pub(crate) fn last(&self) -> Version {
        self.log
            .len()
            .checked_sub(1)
            .and_then(|index| self.log.get(index))
            .map_or(self.base, |entry| entry.at)
    }

    /// The version just before the oldest entry, if the log were trimmed to `limit` entries.
    fn tail(&self, limit: u32) -> Version {
        let before = self.log.len().checked_sub(limit as usize + 1);
        before.and_then(|index| self.log.get(index)).map_or(self.base, |entry| entry.at)
    }

    /// How many entries are no newer than this.
    fn count_up_to(&self, version: Version) -> usize {
        let (mut from, mut to) = (0, self.log.len());
        while from < to {
            let middle = (from + to) / 2;
            if self.log.get(middle).is_some_and(|entry| entry.at <= version) {
                from = middle + 1
            } else {
                to = middle
            }
        }
        from
    }

    /// Whether its log has this write, or began after it.
    pub(crate) fn has(&self, version: Version) -> bool {
        version <= self.base || self.floor(version) == version
    }

    /// The newest write that is no newer than this.
    pub(crate) fn floor(&self, version: Version) -> Version {
        self.count_up_to(version)
            .checked_sub(1)
            .and_then(|index| self.log.get(index))
            .map_or(self.base, |entry| entry.at)
    }

    /// Writes after this one.
    pub(crate) fn after(&self, version: Version) -> Vec<Entry> {
        self.log.slice(self.count_up_to(version), self.log.len())
    }

    /// Appends a write to the log, and also stores the object if `stores_object` is set.
    pub(crate) fn record(&mut self, entry: Entry, stores_object: bool) {
        self.log.push(entry);
        if stores_object {
            self.store(entry.key, entry.at, entry.value);
        }
    }

    pub(crate) fn store(&mut self, key: u64, version: Version, value: u64) {
        self.objects.insert(key, (version, value));
        if self.missing.get(&key).is_some_and(|needed| *needed <= version) {
            self.missing.remove(&key);
        }
    }

    /// Records the version that an object should have. An object with another version becomes missing, or is
    /// deleted if it should not exist.
    fn require_version(&mut self, key: u64, version: Version) {
        if self.objects.get(&key).is_some_and(|(stored, _)| *stored == version) {
            self.missing.remove(&key);
        } else if version == Version::default() {
            self.objects.remove(&key);
            self.missing.remove(&key);
        } else {
            self.missing.insert(key, version);
        }
    }

    /// Adopts the authoritative log, given the last version in common and the entries after it. Divergent
    /// local writes, which were never acknowledged, are rolled back (`merge_log`, `rewind_divergent_log`).
    pub(crate) fn merge(&mut self, common: Version, entries: &[Entry]) {
        let index = self.count_up_to(common);
        let divergent = self.log.slice(index, self.log.len());
        self.log.truncate(index);
        self.log.extend(entries);
        divergent.iter().rev().for_each(|entry| self.require_version(entry.key, entry.prior_version));
        entries.iter().for_each(|entry| self.require_version(entry.key, entry.at));
    }

    /// Computes the objects that a replica will be missing once it adopts this log, from the end of its own
    /// log and its current missing set (`proc_replica_log`).
    pub(crate) fn lacking(
        &self,
        last: Version,
        peer_entries: &[Entry],
        missing: &[(u64, Version)],
    ) -> Map<u64, Version> {
        let mut result: Map<u64, Version> = missing.iter().copied().collect();
        let common = peer_entries.iter().rev().find(|entry| self.has(entry.at)).map(|entry| entry.at);
        for entry in peer_entries.iter().rev().filter(|entry| !self.has(entry.at)) {
            if entry.prior_version == Version::default() {
                result.remove(&entry.key);
            } else {
                result.insert(entry.key, entry.prior_version);
            }
        }
        let from = common.unwrap_or_else(|| peer_entries.first().map_or(last, |entry| entry.at));
        for entry in self.after(from) {
            result.insert(entry.key, entry.at);
        }
        result
    }

    /// Summarizes this copy for peering.
    pub(crate) fn info(&self, limit: u32, readable: Nanos) -> Info {
        Info {
            exists: self.exists,
            last: self.last(),
            tail: self.tail(limit),
            complete: self.complete,
            missing_count: self.missing.len() as u32,
            started: self.started,
            history: self.history,
            readable,
        }
    }
}
