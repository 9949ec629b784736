//! A placement group's copy on one OSD: its log, its objects, and what it lacks (`PGLog`, `pg_info_t`, `pg_missing_t`).

use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use netsplit_parts::chunked::Chunked;

/// The number of a write: the epoch in which it was made, and a count that goes on (`eversion_t`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The epoch of its primary.
    pub epoch: u32,
    /// One more than that of the write before.
    pub number: u64,
}

/// A write in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// Its number.
    pub at: Version,
    /// That of the object before; zero where there was none.
    pub before: Version,
    /// The object.
    pub key: u64,
    /// What it holds now.
    pub value: u64,
    /// Who asked: the client, and its own number of the operation.
    pub by: (u32, u64),
}

/// What all OSDs of a group are to know.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// The last epoch in which it became active (`last_epoch_started`).
    pub started: u32,
    /// The last epoch in which all had everything (`last_epoch_clean`).
    pub clean: u32,
}

impl History {
    /// Takes what is newer; whether there was anything.
    pub(super) fn learn(&mut self, other: Self) -> bool {
        let before = *self;
        self.started = self.started.max(other.started);
        self.clean = self.clean.max(other.clean);
        before != *self
    }
}

/// What an OSD says of its copy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Info {
    /// It has one.
    pub exists: bool,
    /// Its newest write.
    pub last: Version,
    /// The one before the first in its log.
    pub tail: Version,
    /// It is not waiting for a backfill.
    pub whole: bool,
    /// How many objects it lacks.
    pub lacks: u32,
    /// The epoch in which this copy last was active.
    pub started: u32,
    /// What it knows of the group.
    pub history: History,
    /// For how long reads may go on being answered by those of the interval before (ns).
    pub readable: Nanos,
}

/// The copy.
#[derive(Clone, Debug, Default)]
pub struct Held {
    /// There is one.
    pub exists: bool,
    /// The write before the first in the log.
    pub base: Version,
    /// All writes since. Observers want them all; the protocol uses the last ones (`tail`).
    pub log: Chunked<Entry>,
    /// Objects: which write made each, and what it holds.
    pub objects: Map<u64, (Version, u64)>,
    /// Objects of which the log knows a newer state than there is here.
    pub missing: Map<u64, Version>,
    /// It is not waiting for a backfill.
    pub whole: bool,
    /// The epoch in which this copy last was active.
    pub started: u32,
    /// What it knows of the group.
    pub history: History,
}

impl Held {
    /// The newest write.
    #[must_use]
    pub fn last(&self) -> Version {
        self.log.len().checked_sub(1).and_then(|at| self.log.get(at)).map_or(self.base, |entry| entry.at)
    }

    /// The write before the first in a log of at most so many.
    #[must_use]
    pub fn tail(&self, limit: u32) -> Version {
        let before = self.log.len().checked_sub(limit as usize + 1);
        before.and_then(|at| self.log.get(at)).map_or(self.base, |entry| entry.at)
    }

    /// How many entries are no newer than this.
    fn place(&self, version: Version) -> usize {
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
    #[must_use]
    pub fn has(&self, version: Version) -> bool {
        version <= self.base || self.floor(version) == version
    }

    /// The newest write that is no newer than this.
    #[must_use]
    pub fn floor(&self, version: Version) -> Version {
        self.place(version).checked_sub(1).and_then(|at| self.log.get(at)).map_or(self.base, |entry| entry.at)
    }

    /// Writes after this one.
    #[must_use]
    pub fn after(&self, version: Version) -> Vec<Entry> {
        self.log.slice(self.place(version), self.log.len())
    }

    /// Adds a write; the object itself only where the copy has it up to here.
    pub fn record(&mut self, entry: Entry, object: bool) {
        self.log.push(entry);
        if object {
            self.store(entry.key, entry.at, entry.value);
        }
    }

    /// Stores an object.
    pub fn store(&mut self, key: u64, at: Version, value: u64) {
        self.objects.insert(key, (at, value));
        if self.missing.get(&key).is_some_and(|needed| *needed <= at) {
            self.missing.remove(&key);
        }
    }

    /// This is the object's right state, whatever it was taken for.
    fn expect(&mut self, key: u64, version: Version) {
        if self.objects.get(&key).is_some_and(|(has, _)| *has == version) {
            self.missing.remove(&key);
        } else if version == Version::default() {
            self.objects.remove(&key);
            self.missing.remove(&key);
        } else {
            self.missing.insert(key, version);
        }
    }

    /// Takes over an authoritative log: the newest write that both have, and what follows it. Writes of its own that nobody was
    /// told of are undone (`merge_log`, `rewind_divergent_log`).
    pub fn merge(&mut self, common: Version, entries: &[Entry]) {
        let at = self.place(common);
        let divergent = self.log.slice(at, self.log.len());
        self.log.truncate(at);
        self.log.extend(entries);
        divergent.iter().rev().for_each(|entry| self.expect(entry.key, entry.before));
        entries.iter().for_each(|entry| self.expect(entry.key, entry.at));
    }

    /// What somebody else will lack who takes over this log, by the end of his own and what he lacks now (`proc_replica_log`).
    #[must_use]
    pub fn lacking(&self, last: Version, theirs: &[Entry], missing: &[(u64, Version)]) -> Map<u64, Version> {
        let mut lacks: Map<u64, Version> = missing.iter().copied().collect();
        let common = theirs.iter().rev().find(|entry| self.has(entry.at)).map(|entry| entry.at);
        for entry in theirs.iter().rev().filter(|entry| !self.has(entry.at)) {
            if entry.before == Version::default() {
                lacks.remove(&entry.key);
            } else {
                lacks.insert(entry.key, entry.before);
            }
        }
        let from = common.unwrap_or_else(|| theirs.first().map_or(last, |entry| entry.at));
        for entry in self.after(from) {
            lacks.insert(entry.key, entry.at);
        }
        lacks
    }

    /// What it says of itself.
    #[must_use]
    pub fn info(&self, limit: u32, readable: Nanos) -> Info {
        Info {
            exists: self.exists,
            last: self.last(),
            tail: self.tail(limit),
            whole: self.whole,
            lacks: self.missing.len() as u32,
            started: self.started,
            history: self.history,
            readable,
        }
    }
}
