//! The version order of each key, for histories that come with one.

use crate::table::{IntMap, IntTable};

/// The values of each key from oldest to newest. The initial value implicitly comes first.
///
/// Responses alone do not reveal this order, but a simulator can read it from a log, timestamps or tags.
#[derive(Clone, Debug, Default)]
pub struct Order {
    /// For each key, its values in order and a map from value to rank.
    keys: IntMap<(Vec<u64>, IntTable)>,
}

impl Order {
    /// Builds an order from `(key, values)` pairs. Returns `None` if a key appears twice or repeats a value.
    pub fn new(keys: impl IntoIterator<Item = (u64, Vec<u64>)>) -> Option<Self> {
        let mut order = Self::default();
        for (key, values) in keys {
            let mut ranks = IntTable::default();
            for (value, rank) in values.iter().zip(1..) {
                if ranks.get_or_insert(*value, rank) != rank {
                    return None;
                }
            }
            if order.keys.get(key).is_some() {
                return None;
            }
            order.keys.get_or_insert(key, (values, ranks));
        }
        Some(order)
    }

    /// The values of a key, oldest first.
    pub(crate) fn values(&self, key: u64) -> &[u64] {
        self.keys.get(key).map_or(&[], |(values, _)| values)
    }

    /// The position of a version in its key's order, where the initial value (`None`) has rank 0. Returns
    /// `None` if the value is not a version of the key.
    pub(crate) fn rank(&self, key: u64, value: Option<u64>) -> Option<u32> {
        match value {
            None => Some(0),
            Some(value) => self.keys.get(key).and_then(|(_, ranks)| ranks.get(value)),
        }
    }
}

/// An unordered set of versions, each of which is a key and a value.
#[derive(Clone, Debug, Default)]
pub struct VersionSet {
    keys: IntMap<IntTable>,
}

impl VersionSet {
    /// Adds a version. Returns whether it was new.
    pub fn insert(&mut self, key: u64, value: u64) -> bool {
        let values = self.keys.get_or_insert(key, IntTable::default());
        let count = values.len();
        values.get_or_insert(value, count) == count
    }

    pub fn contains(&self, key: u64, value: u64) -> bool {
        self.keys.get(key).is_some_and(|values| values.get(value).is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_names_one_version() {
        let order = Order::new([(1, vec![7, 5]), (2, vec![])]).expect("all different");
        assert_eq!(
            [Some(5), Some(7), None, Some(6)].map(|value| order.rank(1, value)),
            [Some(2), Some(1), Some(0), None]
        );
        assert_eq!((order.rank(3, None), order.rank(3, Some(1))), (Some(0), None));
        assert_eq!((order.values(1), order.values(9)), (&[7, 5][..], &[][..]));
        assert!(Order::new([(1, vec![7, 7])]).is_none());
        assert!(Order::new([(1, vec![7]), (1, vec![8])]).is_none());
    }
}
