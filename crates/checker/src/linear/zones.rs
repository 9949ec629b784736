//! Checks read/write registers whose writes all have distinct values, without a search (Gibbons and Korach,
//! "Testing shared memories", 1997).
//!
//! A *cluster* is a write together with the reads that returned its value. In a linearization, the operations
//! of a cluster must be contiguous. Two clusters conflict exactly if each has an operation that completed
//! before an operation of the other was invoked. A cluster is therefore summarized by its *zone*: its
//! earliest completion and its latest invocation. A read violates linearizability exactly if it would bring
//! its cluster into such a conflict. A pending write constrains nothing until its value is read.
//!
//! The check is incremental. Each result is final, and each operation takes amortized constant time.

use crate::table::IntTable;

/// A position after all others.
const NEVER: u32 = u32::MAX;

#[derive(Clone, Debug)]
struct Cluster {
    value: u64,
    /// The invocation of the write, or [`NEVER`] if the write failed.
    write_begin: u32,
    /// The earliest completion in the cluster, or [`NEVER`] if there is none yet.
    first_end: u32,
    /// The latest invocation among the completed operations. It includes the write once its value has been
    /// read.
    last_begin: u32,
    /// The latest position at which an operation of this cluster may be invoked. It is the earliest
    /// completion of a cluster that must come after this one.
    max_begin: u32,
}

/// The clusters of one register.
#[derive(Clone, Debug)]
pub(crate) struct Zones {
    /// Maps a value to its index in `clusters`. Index 0 is the cluster of the initial value.
    cluster_indexes: IntTable,
    clusters: Vec<Cluster>,
    /// The indexes of the clusters that have a completion, sorted by `first_end`.
    active: Vec<u32>,
}

impl Default for Zones {
    fn default() -> Self {
        let initial = Cluster { value: 0, write_begin: 0, first_end: 0, last_begin: 0, max_begin: NEVER };
        Self { cluster_indexes: IntTable::default(), clusters: vec![initial], active: vec![0] }
    }
}

impl Zones {
    /// Records the invocation of a write. Returns false if the value was written before, in which case zones
    /// no longer apply. Positions must be distinct and greater than 0.
    pub(crate) fn write_begins(&mut self, value: u64, position: u32) -> bool {
        let index = self.cluster_indexes.get_or_insert(value, self.clusters.len() as u32) as usize;
        let new_cluster =
            Cluster { value, write_begin: position, first_end: NEVER, last_begin: 0, max_begin: NEVER };
        match self.clusters.get_mut(index) {
            None => self.clusters.push(new_cluster),
            // The earlier write of this value failed, so the value is still unused.
            Some(cluster) if cluster.write_begin == NEVER => *cluster = new_cluster,
            Some(_) => return false,
        }
        true
    }

    /// Records that a write succeeded.
    pub(crate) fn write_ends(&mut self, value: u64, position: u32) {
        if let Some(index) = self.cluster_indexes.get(value) {
            // A write's completion cannot cause a conflict, so the result is ignored. The cluster already
            // knows the write's invocation, so `begin` can be 0.
            self.add(index, 0, position);
        }
    }

    /// Records that a write failed. Returns false if its value has already been read.
    pub(crate) fn write_fails(&mut self, value: u64) -> bool {
        self.cluster_indexes.get(value).is_none_or(|index| {
            let cluster = &mut self.clusters[index as usize];
            let unread = cluster.first_end == NEVER;
            if unread {
                cluster.write_begin = NEVER;
            }
            unread
        })
    }

    /// Records a read that was invoked at `begin` and completed at `position`. Returns false, and changes
    /// nothing, if the read violates linearizability.
    pub(crate) fn read(&mut self, value: Option<u64>, begin: u32, position: u32) -> bool {
        let index = match value {
            None => Some(0),
            Some(value) => self.cluster_indexes.get(value),
        };
        index.is_some_and(|index| {
            self.clusters[index as usize].write_begin != NEVER && self.add(index, begin, position)
        })
    }

    /// Drops the clusters that no operation invoked at or after `oldest_open` can legally read, because a
    /// newer cluster definitely replaced them by then. A dropped value is treated as never written.
    pub(crate) fn prune(&mut self, oldest_open: u32) {
        // Walking backward, `newest` is the latest invocation among the clusters that had a completion before
        // `oldest_open`. A cluster that completed before that invocation has been replaced.
        let mut newest = 0;
        let mut expired = vec![false; self.clusters.len()];
        for index in self.active.iter().rev() {
            let Cluster { first_end, last_begin, .. } = self.clusters[*index as usize];
            expired[*index as usize] = newest > first_end;
            if first_end < oldest_open {
                newest = newest.max(last_begin);
            }
        }
        let mut pruned =
            Self { cluster_indexes: IntTable::default(), clusters: Vec::new(), active: Vec::new() };
        let mut new_indexes = vec![NEVER; self.clusters.len()];
        for (index, cluster) in self.clusters.iter().enumerate() {
            // The initial value must keep index 0, so it is closed to further reads instead of being dropped.
            let is_initial = index == 0;
            let write_failed = !is_initial && cluster.write_begin == NEVER;
            let removed = expired[index] || write_failed;
            if removed && !is_initial {
                continue;
            }
            new_indexes[index] = pruned.clusters.len() as u32;
            if !is_initial {
                pruned.cluster_indexes.get_or_insert(cluster.value, new_indexes[index]);
            }
            let max_begin = if removed { 0 } else { cluster.max_begin };
            pruned.clusters.push(Cluster { max_begin, ..cluster.clone() });
        }
        let kept =
            self.active.iter().map(|index| new_indexes[*index as usize]).filter(|index| *index != NEVER);
        pruned.active = kept.collect();
        *self = pruned;
    }

    pub(crate) fn len(&self) -> usize {
        self.clusters.len()
    }

    /// Adds a completed operation to a cluster. Returns false, and changes nothing, if that causes a
    /// conflict.
    fn add(&mut self, index: u32, begin: u32, position: u32) -> bool {
        let Cluster { write_begin, first_end, last_begin, max_begin, .. } = self.clusters[index as usize];
        let previous_last_begin = last_begin;
        let (first_end, last_begin) = (first_end.min(position), last_begin.max(begin).max(write_begin));
        if last_begin > max_begin {
            return false;
        }
        // A cluster whose first completion lies inside this zone must come before this cluster, so all its
        // invocations must precede `first_end`. Earlier calls checked the zone up to `previous_last_begin`.
        let from = self.active.partition_point(|other| {
            let end = self.clusters[*other as usize].first_end;
            end <= first_end.max(previous_last_begin)
        });
        let to = self.active.partition_point(|other| self.clusters[*other as usize].first_end < last_begin);
        let between = self.active.get(from..to).unwrap_or_default();
        if between.iter().any(|other| self.clusters[*other as usize].last_begin > first_end) {
            return false;
        }
        for other in between {
            let max_begin = &mut self.clusters[*other as usize].max_begin;
            *max_begin = (*max_begin).min(first_end);
        }
        let cluster = &mut self.clusters[index as usize];
        if cluster.first_end == NEVER {
            self.active.push(index);
        }
        (cluster.first_end, cluster.last_begin) = (first_end, last_begin);
        true
    }
}
