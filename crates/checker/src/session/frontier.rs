//! [`Frontier`]: the versions that the session guarantees order before an operation.

use super::order_graph::OrderGraph;

/// For each key, a graph node that is an upper bound for all versions that something depends on.
#[derive(Clone, Default)]
pub(super) struct Frontier {
    /// Pairs of a key and its bound, sorted by key.
    bounds: Vec<(u64, u32)>,
}

impl Frontier {
    /// The number of keys.
    pub(crate) fn len(&self) -> usize {
        self.bounds.len()
    }

    pub(crate) fn get(&self, key: u64) -> Option<u32> {
        self.search(key).ok().map(|index| self.bounds[index].1)
    }

    pub(crate) fn set(&mut self, key: u64, bound: u32) {
        match self.search(key) {
            Ok(index) => self.bounds[index].1 = bound,
            Err(index) => self.bounds.insert(index, (key, bound)),
        }
    }

    fn search(&self, key: u64) -> Result<usize, usize> {
        self.bounds.binary_search_by_key(&key, |(key, _)| *key)
    }

    /// Merges `source` into this frontier. If they differ, adds a node that bounds both, unless one is known
    /// to be newer. With `explain`, it also adds a node for a key that this frontier lacks, so that an edge
    /// records the `cause`.
    pub(crate) fn join(&mut self, source: &Self, graph: &mut OrderGraph, cause: Option<u32>, explain: bool) {
        if self.bounds.is_empty() && !explain {
            return self.bounds.extend_from_slice(&source.bounds);
        }
        let mut index = 0;
        for &(key, bound) in &source.bounds {
            while self.bounds.get(index).is_some_and(|(own_key, _)| *own_key < key) {
                index += 1;
            }
            let old = self.bounds.get(index).filter(|(own_key, _)| *own_key == key).map(|(_, old)| *old);
            let existing_node = match old {
                Some(old) if old == bound => continue,
                _ if explain => None,
                Some(old) => graph.newer_version(old, bound),
                None => Some(bound),
            };
            let merged = existing_node.unwrap_or_else(|| {
                let merged = graph.add_bound(key);
                if let Some(old) = old {
                    graph.add_edge(old, merged, None);
                }
                graph.add_edge(bound, merged, cause);
                merged
            });
            match old {
                Some(_) => self.bounds[index].1 = merged,
                None => self.bounds.insert(index, (key, merged)),
            }
        }
    }
}
