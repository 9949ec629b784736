//! [`SpanMap`]: the state that belongs to each open span of one node.

/// The extra gaps that a map tolerates, so that a nearly empty one is not compacted after every removal.
const SPARE_GAPS: usize = 8;

/// An ordered map for ids that are inserted in ascending order, and removed in any order.
///
/// A removal leaves a gap, and the gaps are closed once they outnumber the entries. So an update takes amortized
/// constant time after its search, even in an overloaded node.
#[derive(Clone, Debug)]
pub(crate) struct SpanMap<V> {
    /// In ascending order.
    ids: Vec<u64>,
    /// The value for each id, or `None` for a gap.
    values: Vec<Option<V>>,
    len: usize,
}

impl<V> Default for SpanMap<V> {
    fn default() -> Self {
        Self { ids: Vec::new(), values: Vec::new(), len: 0 }
    }
}

impl<V> SpanMap<V> {
    /// Adds or replaces an entry. An id that is out of order shifts the later entries.
    pub(crate) fn insert(&mut self, id: u64, value: V) {
        match self.ids.binary_search(&id) {
            Ok(index) => self.len += usize::from(self.values[index].replace(value).is_none()),
            Err(index) => {
                self.ids.insert(index, id);
                self.values.insert(index, Some(value));
                self.len += 1;
            }
        }
    }

    pub(crate) fn get(&self, id: u64) -> Option<&V> {
        self.values[self.ids.binary_search(&id).ok()?].as_ref()
    }

    pub(crate) fn get_mut(&mut self, id: u64) -> Option<&mut V> {
        self.values[self.ids.binary_search(&id).ok()?].as_mut()
    }

    pub(crate) fn remove(&mut self, id: u64) -> Option<V> {
        let value = self.values[self.ids.binary_search(&id).ok()?].take()?;
        self.len -= 1;
        if self.ids.len() > 2 * self.len + SPARE_GAPS {
            let mut values = self.values.iter();
            self.ids.retain(|_| values.next().is_some_and(Option::is_some));
            self.values.retain(Option::is_some);
        }
        Some(value)
    }

    /// Iterates over the values in the order of their ids.
    pub(crate) fn values(&self) -> impl Iterator<Item = &V> {
        self.values.iter().flatten()
    }

    /// Estimates the heap bytes that a clone allocates.
    pub(crate) fn heap_bytes(&self) -> usize {
        size_of_val(&self.ids[..]) + size_of_val(&self.values[..])
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::SpanMap;

    #[test]
    fn behaves_like_a_btree_map() {
        let (mut actual, mut expected) = (SpanMap::default(), BTreeMap::new());
        for next in 20..1_000 {
            let bits = netsplit_sim::draw::mix(next);
            actual.insert(next - bits % 3, bits);
            expected.insert(next - bits % 3, bits);
            for id in [next - (bits >> 32) % 10, next - 20] {
                assert_eq!(actual.get(id), expected.get(&id));
                assert_eq!(actual.remove(id), expected.remove(&id));
            }
            assert!(actual.values().eq(expected.values()));
            assert!(actual.ids.len() <= 50, "gaps must not accumulate");
        }
    }
}
