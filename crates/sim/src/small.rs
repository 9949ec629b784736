//! Ordered collections and sorts with a small code size.
//!
//! The standard library's trees and sorts add 5 to 10 KB of code for each type that they are used with, which
//! adds up in WebAssembly. A protocol's collections are usually tiny or grow at the end, so sorted vectors
//! serve them well. Unlike hash maps, these collections iterate in a deterministic order.

use std::collections::VecDeque;

/// Sorts with Shellsort, which is nearly as small as insertion sort, but also handles a run's latencies.
pub fn sort<T: Copy + PartialOrd>(items: &mut [T]) {
    let mut gap = items.len();
    while gap > 1 {
        // Odd gaps that shrink by a factor of about 3, down to 1.
        gap = (gap / 3) | 1;
        for end in gap..items.len() {
            let item = items[end];
            let mut index = end;
            while index >= gap && items[index - gap] > item {
                items[index] = items[index - gap];
                index -= gap;
            }
            items[index] = item;
        }
    }
}

/// Sorts stably by a `u64` key. It sorts `(key, index)` pairs, so all item types share one copy of the
/// sorting code.
pub fn sort_by_key<T>(items: &mut Vec<T>, key: impl Fn(&T) -> u64) {
    let mut order: Vec<(u64, u32)> = (0u32..).zip(&*items).map(|(index, item)| (key(item), index)).collect();
    // The indices make the pairs distinct, so an unstable sort gives a stable order.
    order.sort_unstable();
    let mut unsorted: Vec<Option<T>> = items.drain(..).map(Some).collect();
    items.extend(order.iter().filter_map(|(_, index)| unsorted[*index as usize].take()));
}

/// Packs two or more fields into a key that sorts like the array, for use with [`sort_by_key`].
///
/// Each field must fit in `64 / N` bits. To sort by a field in descending order, subtract it from its maximum.
#[inline]
pub fn sort_key<const N: usize>(fields: [u32; N]) -> u64 {
    debug_assert!(fields.iter().all(|field| u64::from(*field) < 1 << (64 / N)));
    fields.iter().fold(0, |key, field| key << (64 / N) | u64::from(*field))
}

/// An ordered map, stored as a sorted vector. Lookups use binary search; inserting and removing shift later
/// entries.
///
/// It has the common methods of `BTreeMap`. Use [`Map::get_or_insert_with`] instead of `entry`, and call
/// [`Map::iter`] to loop over a borrowed map.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Map<K, V> {
    pairs: Vec<(K, V)>,
}

/// An ordered set, stored as a sorted vector. Use [`add`](Map::add), [`contains`](Map::contains) and
/// [`keys`](Map::keys).
pub type Set<K> = Map<K, ()>;

impl<K, V> Default for Map<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K, V> Map<K, V> {
    pub const fn new() -> Self {
        Self { pairs: Vec::new() }
    }

    pub fn len(&self) -> usize {
        self.pairs.len()
    }

    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    pub fn clear(&mut self) {
        self.pairs.clear();
    }

    /// Iterates over the entries in key order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(key, value)| (key, value))
    }

    /// Iterates over the entries in key order, with mutable values.
    pub fn iter_mut(&mut self) -> impl DoubleEndedIterator<Item = (&K, &mut V)> {
        self.pairs.iter_mut().map(|(key, value)| (&*key, value))
    }

    /// Iterates over the keys in order.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(key, _)| key)
    }

    /// Iterates over the values in key order.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(_, value)| value)
    }

    /// Removes and returns the entry with the smallest key.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        (!self.pairs.is_empty()).then(|| self.pairs.remove(0))
    }

    /// Removes the entries for which `keep` returns false.
    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        self.pairs.retain_mut(|(key, value)| keep(key, value));
    }
}

impl<K: Ord + Copy, V> Map<K, V> {
    fn search(&self, key: &K) -> Result<usize, usize> {
        // Appending is the common case, so check the end first.
        if self.pairs.last().is_none_or(|(last, _)| last < key) {
            return Err(self.pairs.len());
        }
        self.pairs.binary_search_by(|(other, _)| other.cmp(key))
    }

    /// Returns the value for a key.
    pub fn get(&self, key: &K) -> Option<&V> {
        self.search(key).ok().map(|index| &self.pairs[index].1)
    }

    /// Returns a mutable reference to the value for a key.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.search(key).ok().map(|index| &mut self.pairs[index].1)
    }

    pub fn contains_key(&self, key: &K) -> bool {
        self.search(key).is_ok()
    }

    /// Inserts an entry, and returns the key's previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.search(&key) {
            Ok(index) => Some(std::mem::replace(&mut self.pairs[index].1, value)),
            Err(index) => {
                self.pairs.insert(index, (key, value));
                None
            }
        }
    }

    /// Removes an entry, and returns its value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        self.search(key).ok().map(|index| self.pairs.remove(index).1)
    }

    /// Returns the value for a key, first inserting `default()` if the key is missing.
    pub fn get_or_insert_with(&mut self, key: K, default: impl FnOnce() -> V) -> &mut V {
        let index = match self.search(&key) {
            Ok(index) => index,
            Err(index) => {
                self.pairs.insert(index, (key, default()));
                index
            }
        };
        &mut self.pairs[index].1
    }

    /// Iterates over the entries whose keys are greater than or equal to `key`.
    pub fn range_from(&self, key: &K) -> impl Iterator<Item = (&K, &V)> {
        let index = self.search(key).unwrap_or_else(|index| index);
        self.pairs[index..].iter().map(|(key, value)| (key, value))
    }

    /// Removes and returns the entries whose keys are greater than or equal to `key`.
    #[must_use]
    pub fn split_off(&mut self, key: &K) -> Self {
        let index = self.search(key).unwrap_or_else(|index| index);
        Self { pairs: self.pairs.split_off(index) }
    }
}

impl<K: Ord + Copy> Set<K> {
    /// Returns true if the set contains the key.
    pub fn contains(&self, key: &K) -> bool {
        self.contains_key(key)
    }

    /// Adds a key. Returns true if it was not already present.
    pub fn add(&mut self, key: K) -> bool {
        self.insert(key, ()).is_none()
    }
}

impl<K: Ord + Copy, V> Extend<(K, V)> for Map<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, pairs: I) {
        for (key, value) in pairs {
            self.insert(key, value);
        }
    }
}

impl<K: Ord + Copy, V> FromIterator<(K, V)> for Map<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Self {
        let mut map = Self::new();
        map.extend(pairs);
        map
    }
}

impl<K, V> IntoIterator for Map<K, V> {
    type Item = (K, V);
    type IntoIter = std::vec::IntoIter<(K, V)>;
    fn into_iter(self) -> Self::IntoIter {
        self.pairs.into_iter()
    }
}

/// A map from sequence numbers to items in progress, such as open requests.
///
/// It stays fast at any size, as long as items are added and removed roughly in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Window<V> {
    pairs: VecDeque<(u64, V)>,
}

impl<V> Default for Window<V> {
    fn default() -> Self {
        Self { pairs: VecDeque::new() }
    }
}

impl<V> Window<V> {
    fn search(&self, number: u64) -> Option<usize> {
        self.pairs.back().filter(|(last, _)| *last >= number)?;
        // Numbers are usually consecutive, so try the offset from the first one before searching.
        let guess = usize::try_from(number.checked_sub(self.pairs.front()?.0)?).ok();
        let guess = guess.filter(|index| self.pairs.get(*index).is_some_and(|(other, _)| *other == number));
        guess.or_else(|| self.pairs.binary_search_by(|(other, _)| other.cmp(&number)).ok())
    }

    pub fn len(&self) -> usize {
        self.pairs.len()
    }

    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    /// Adds an item. Does nothing if the number is already present.
    pub fn add(&mut self, number: u64, value: V) {
        // A sliding window often stays just above a power of two, so doubling would waste half of its memory.
        if self.pairs.len() == self.pairs.capacity() {
            self.pairs.reserve_exact(self.pairs.len() / 8 + 4);
        }
        if self.pairs.back().is_none_or(|(last, _)| *last < number) {
            self.pairs.push_back((number, value));
        } else if let Err(index) = self.pairs.binary_search_by(|(other, _)| other.cmp(&number)) {
            self.pairs.insert(index, (number, value));
        }
    }

    /// Returns the item with this number.
    pub fn get(&self, number: u64) -> Option<&V> {
        self.search(number).map(|index| &self.pairs[index].1)
    }

    /// Returns a mutable reference to the item with this number.
    pub fn get_mut(&mut self, number: u64) -> Option<&mut V> {
        self.search(number).map(|index| &mut self.pairs[index].1)
    }

    /// Removes and returns the item with this number.
    pub fn remove(&mut self, number: u64) -> Option<V> {
        let index = self.search(number)?;
        self.pairs.remove(index).map(|(_, value)| value)
    }

    /// Removes and returns the item with the lowest number.
    pub fn pop_first(&mut self) -> Option<(u64, V)> {
        self.pairs.pop_front()
    }

    /// Iterates over the items in ascending order of their numbers.
    pub fn iter(&self) -> impl Iterator<Item = (u64, &V)> {
        self.pairs.iter().map(|(number, value)| (*number, value))
    }
}

#[cfg(test)]
mod tests {
    use super::{Map, sort};

    #[test]
    fn a_map_behaves_like_a_btree_map() {
        let (mut actual, mut expected) = (Map::new(), std::collections::BTreeMap::new());
        let mut bits = 1u64;
        for _ in 0..20_000 {
            bits = crate::draw::mix(bits);
            let key = bits % 97;
            match bits >> 61 {
                0..=3 => assert_eq!(actual.insert(key, bits), expected.insert(key, bits)),
                4 | 5 => assert_eq!(actual.remove(&key), expected.remove(&key)),
                6 => *actual.get_or_insert_with(key, || 7) += 1,
                _ => assert!(actual.split_off(&key).into_iter().eq(expected.split_off(&key))),
            }
            if bits >> 61 == 6 {
                *expected.entry(key).or_insert(7) += 1;
            }
            assert_eq!(actual.get(&key), expected.get(&key));
            assert!(actual.range_from(&key).eq(expected.range(key..)));
        }
        assert!(actual.iter().eq(expected.iter()));
    }

    #[test]
    fn a_window_behaves_like_a_map() {
        let (mut actual, mut expected) = (super::Window::default(), std::collections::BTreeMap::new());
        let mut bits = 1u64;
        for next in 10..5_000 {
            bits = crate::draw::mix(bits);
            if !bits.is_multiple_of(7) {
                actual.add(next, bits);
                expected.insert(next, bits);
            }
            let probe = next + 1 - (bits >> 32) % 12;
            assert_eq!(actual.get(probe), expected.get(&probe));
            for number in [probe, next - 10] {
                assert_eq!(actual.remove(number), expected.remove(&number));
            }
        }
    }

    #[test]
    fn a_window_just_above_a_power_of_two_wastes_little_memory() {
        let mut window = super::Window::default();
        (0..257).for_each(|number| window.add(number, ()));
        assert!(window.pairs.capacity() < 300, "{}", window.pairs.capacity());
    }

    #[test]
    fn sorting_takes_far_fewer_comparisons_than_there_are_pairs() {
        thread_local!(static COMPARISONS: std::cell::Cell<u64> = const { std::cell::Cell::new(0) });
        #[derive(Clone, Copy, PartialEq)]
        struct Counted(u64);
        impl PartialOrd for Counted {
            fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
                COMPARISONS.set(COMPARISONS.get() + 1);
                self.0.partial_cmp(&other.0)
            }
        }
        let mut items = Vec::from_iter((0..20_000).map(|index| Counted(crate::draw::mix(index))));
        sort(&mut items);
        assert!(COMPARISONS.get() < 100 * 20_000, "{}", COMPARISONS.get());
        assert!(items.is_sorted());
    }

    #[test]
    fn equal_keys_keep_their_order() {
        let mut items = vec![(2, 'a'), (1, 'b'), (2, 'c'), (1, 'd')];
        super::sort_by_key(&mut items, |item| item.0);
        assert_eq!(items, [(1, 'b'), (1, 'd'), (2, 'a'), (2, 'c')]);
    }

    #[test]
    fn sort_keys_have_the_order_of_their_fields() {
        let pairs = [[0, 0], [0, u32::MAX], [1, 0], [u32::MAX, 0], [u32::MAX, 1]];
        assert!(pairs.map(super::sort_key).is_sorted_by(|a, b| a < b));
        let max = (1 << 21) - 1;
        let triples = [[0, 0, max], [0, 1, 0], [0, max, max], [1, 0, 0], [max, 0, 0]];
        assert!(triples.map(super::sort_key).is_sorted_by(|a, b| a < b));
    }

    #[test]
    fn insertion_sort_sorts() {
        let mut items = [3, 1, 2, 2, 9, 0];
        sort(&mut items);
        assert_eq!(items, [0, 1, 2, 2, 3, 9]);
        sort::<u32>(&mut []);
    }
}
