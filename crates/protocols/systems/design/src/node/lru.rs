//! A cache's entries, with a time to live and least-recently-used eviction.

use std::collections::BTreeMap;

use netsplit_sim::time::Nanos;

#[derive(Clone, Copy, Debug)]
struct Entry {
    version: u64,
    expires: Nanos,
    /// The value of `Lru::uses` when the entry was last used.
    used: u64,
    /// The use under which `Lru::by_use` lists it.
    listed: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Lru {
    capacity: usize,
    /// 0 means no expiry.
    ttl: Nanos,
    entries: BTreeMap<u64, Entry>,
    /// The keys by one of their uses. Only an eviction brings it up to date, which keeps hits cheap.
    by_use: BTreeMap<u64, u64>,
    uses: u64,
}

impl Lru {
    pub(crate) fn new(capacity: u32, ttl: Nanos) -> Self {
        Self { capacity: capacity as usize, ttl, entries: BTreeMap::new(), by_use: BTreeMap::new(), uses: 0 }
    }

    pub(crate) fn expires(&self) -> bool {
        self.ttl > 0
    }

    /// Returns the key's version, unless it is missing or has expired.
    pub(crate) fn get(&mut self, key: u64, now: Nanos) -> Option<u64> {
        let entry = self.entries.get_mut(&key)?;
        if now >= entry.expires {
            self.remove(key);
            return None;
        }
        self.uses += 1;
        entry.used = self.uses;
        Some(entry.version)
    }

    pub(crate) fn set(&mut self, key: u64, version: u64, now: Nanos) {
        self.set_aged(key, version, now, 0.0);
    }

    /// Stores an entry that has already used up the fraction `age` of its time to live.
    pub(crate) fn set_aged(&mut self, key: u64, version: u64, now: Nanos, age: f64) {
        let expires =
            if self.expires() { now + self.ttl - (self.ttl as f64 * age) as Nanos } else { Nanos::MAX };
        self.remove(key);
        if self.entries.len() >= self.capacity {
            self.remove_least_recent();
        }
        self.uses += 1;
        self.by_use.insert(self.uses, key);
        self.entries.insert(key, Entry { version, expires, used: self.uses, listed: self.uses });
    }

    /// Removes the least recently used entry.
    fn remove_least_recent(&mut self) {
        while let Some((listed, key)) = self.by_use.pop_first() {
            let Some(entry) = self.entries.get_mut(&key).filter(|entry| entry.used > listed) else {
                self.entries.remove(&key);
                return;
            };
            entry.listed = entry.used;
            self.by_use.insert(entry.used, key);
        }
    }

    /// Returns the number of entries, including expired ones that no lookup has found yet, and the capacity.
    pub(crate) fn occupancy(&self) -> (u32, u32) {
        (self.entries.len() as u32, self.capacity as u32)
    }

    /// Returns the version of the lowest key unless it has expired, without counting as a use.
    pub(crate) fn first_version(&self, now: Nanos) -> Option<u64> {
        self.entries.values().next().filter(|entry| now < entry.expires).map(|entry| entry.version)
    }

    pub(crate) fn remove(&mut self, key: u64) {
        if let Some(entry) = self.entries.remove(&key) {
            self.by_use.remove(&entry.listed);
        }
    }

    pub(crate) fn clear(&mut self) {
        self.entries.clear();
        self.by_use.clear();
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        // B-tree nodes are about half full.
        2 * self.entries.len() * (size_of::<(u64, Entry)>() + size_of::<(u64, u64)>())
    }
}

#[cfg(test)]
mod tests {
    use super::Lru;

    #[test]
    fn the_least_recently_used_key_is_evicted() {
        let mut lru = Lru::new(2, 0);
        lru.set(1, 10, 0);
        lru.set(2, 20, 0);
        lru.get(1, 0);
        lru.set(3, 30, 0);
        assert_eq!([1, 2, 3].map(|key| lru.get(key, 0)), [Some(10), None, Some(30)]);
    }

    #[test]
    fn reading_does_not_extend_the_time_to_live() {
        let mut lru = Lru::new(2, 100);
        lru.set(1, 10, 0);
        assert_eq!([99, 100].map(|now| lru.get(1, now)), [Some(10), None]);
    }
}
