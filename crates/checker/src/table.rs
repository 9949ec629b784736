//! Small hash tables with open addressing and linear probing.
//!
//! The standard `HashMap` adds a lot of WebAssembly code, and the workspace bans it because its iteration
//! order is not deterministic. None of these tables can be iterated in hash order.

/// The SplitMix64 finalizer: every input bit affects every output bit.
pub(crate) fn mix(mut bits: u64) -> u64 {
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

/// A map from `u64` keys to values below `u32::MAX`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IntTable {
    /// Pairs of a key and its value plus one. A stored value of 0 marks an empty slot.
    slots: Vec<(u64, u32)>,
    len: usize,
}

impl IntTable {
    /// Returns the value of `key`.
    pub fn get(&self, key: u64) -> Option<u32> {
        if self.slots.is_empty() {
            return None;
        }
        let (_, value_plus_one) = self.slots[self.probe(key)];
        value_plus_one.checked_sub(1)
    }

    pub(crate) fn len(&self) -> u32 {
        self.len as u32
    }

    /// Returns the value of `key`, first inserting `value` if the key is absent.
    pub fn get_or_insert(&mut self, key: u64, value: u32) -> u32 {
        // Grow when half full. The capacity stays a power of two, so that a mask can wrap indexes.
        if self.len * 2 >= self.slots.len() {
            let capacity = (self.slots.len() * 2).max(8);
            let old = core::mem::replace(&mut self.slots, vec![(0, 0); capacity]);
            for slot in old {
                let (old_key, value_plus_one) = slot;
                if value_plus_one != 0 {
                    let index = self.probe(old_key);
                    self.slots[index] = slot;
                }
            }
        }
        let index = self.probe(key);
        let (slot_key, value_plus_one) = &mut self.slots[index];
        if *value_plus_one == 0 {
            *slot_key = key;
            *value_plus_one = value + 1;
            self.len += 1;
        }
        *value_plus_one - 1
    }

    /// Returns the slot that holds `key`, or the empty slot where it belongs.
    fn probe(&self, key: u64) -> usize {
        let mask = self.slots.len() - 1;
        let mut index = mix(key) as usize & mask;
        while self.slots[index].1 != 0 && self.slots[index].0 != key {
            index = (index + 1) & mask;
        }
        index
    }
}

/// A map from `u64` keys to values of any type.
#[derive(Clone, Debug)]
pub(crate) struct IntMap<V> {
    indexes: IntTable,
    values: Vec<V>,
}

impl<V> Default for IntMap<V> {
    fn default() -> Self {
        Self { indexes: IntTable::default(), values: Vec::new() }
    }
}

impl<V> IntMap<V> {
    pub(crate) fn get(&self, key: u64) -> Option<&V> {
        self.values.get(self.indexes.get(key)? as usize)
    }

    /// Returns the value of `key`, first inserting `default` if the key is absent.
    pub(crate) fn get_or_insert(&mut self, key: u64, default: V) -> &mut V {
        let index = self.indexes.get_or_insert(key, self.values.len() as u32) as usize;
        if index == self.values.len() {
            self.values.push(default);
        }
        &mut self.values[index]
    }

    /// All values, in insertion order.
    pub(crate) fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.values.iter_mut()
    }
}

/// A set of 128-bit fingerprints, which must already be well mixed. `(0, 0)` is reserved for empty slots.
#[derive(Clone, Debug, Default)]
pub(crate) struct FingerprintSet {
    slots: Vec<(u64, u64)>,
    len: usize,
}

impl FingerprintSet {
    /// Inserts a fingerprint and returns whether it was new.
    pub(crate) fn insert(&mut self, fingerprint: (u64, u64)) -> bool {
        // Grow when half full. The capacity stays a power of two, so that a mask can wrap indexes.
        if self.len * 2 >= self.slots.len() {
            let capacity = (self.slots.len() * 2).max(16);
            let old = core::mem::replace(&mut self.slots, vec![(0, 0); capacity]);
            for slot in old {
                if slot != (0, 0) {
                    self.insert_without_growing(slot);
                }
            }
        }
        let is_new = self.insert_without_growing(fingerprint);
        self.len += usize::from(is_new);
        is_new
    }

    fn insert_without_growing(&mut self, fingerprint: (u64, u64)) -> bool {
        let mask = self.slots.len() - 1;
        let mut index = fingerprint.0 as usize & mask;
        loop {
            match self.slots[index] {
                (0, 0) => {
                    self.slots[index] = fingerprint;
                    return true;
                }
                other if other == fingerprint => return false,
                _ => index = (index + 1) & mask,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_return_the_inserted_entries() {
        let mut table = IntTable::default();
        let mut seen = FingerprintSet::default();
        assert_eq!(table.get(0), None);
        for n in 0..1_000_u64 {
            assert_eq!(table.get_or_insert(n * 7, n as u32), n as u32);
            assert!(seen.insert((n + 1, n % 3)));
        }
        for n in 0..1_000_u64 {
            assert_eq!(table.get_or_insert(n * 7, 9), n as u32);
            assert_eq!((table.get(n * 7), table.get(n * 7 + 1)), (Some(n as u32), None));
            assert!(!seen.insert((n + 1, n % 3)));
        }
    }
}
