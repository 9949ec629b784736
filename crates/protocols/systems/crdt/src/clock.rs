//! Update identifiers (dots), version vectors and causal contexts.

use netsplit_sim::small::Set;

/// The maximum number of sites.
pub(crate) const SITES: usize = 6;

/// A version vector: the number of consecutive updates seen from each site.
pub type Vector = [u64; SITES];

/// The unique identifier of an update. Dots are totally ordered like Roh's S4Vector, by the sum of the
/// version vector and then by site. This order is consistent with causality.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Dot {
    /// The number of updates that its site had seen, including this one.
    pub sum: u64,
    pub site: u32,
    /// The sequence number at that site, starting from 1.
    pub number: u64,
}

impl Dot {
    /// The dot for the next update of a site with the version vector `seen`.
    pub(crate) fn next(site: u32, seen: &Vector) -> Self {
        Self { sum: seen.iter().sum::<u64>() + 1, site, number: seen[site as usize] + 1 }
    }

    /// Whether the version vector includes this update.
    pub(crate) fn is_in(&self, seen: &Vector) -> bool {
        self.number <= seen[self.site as usize]
    }

    /// An integer sort key with the same order as the dots.
    pub(crate) fn place(&self) -> u64 {
        netsplit_sim::small::sort_key([self.sum as u32, self.site])
    }
}

/// A causal context: the set of updates that a state has seen. A replica's context is a plain version vector,
/// but a delta's can have gaps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Context {
    vector: Vector,
    /// The updates beyond the vector, as (site, number).
    dot_cloud: Set<(u32, u64)>,
}

impl Context {
    /// The contiguous part of the context.
    pub fn vector(&self) -> &Vector {
        &self.vector
    }

    /// Whether the context includes an update.
    pub(crate) fn has(&self, dot: &Dot) -> bool {
        dot.is_in(&self.vector) || self.dot_cloud.contains(&(dot.site, dot.number))
    }

    /// Whether this context is a superset of `other`.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        let has = |site: u32, number: u64| {
            number <= self.vector[site as usize] || self.dot_cloud.contains(&(site, number))
        };
        let mut rows = (0u32..).zip(self.vector.iter().zip(other.vector));
        rows.all(|(site, (our_count, their_count))| {
            (*our_count + 1..=their_count).all(|number| has(site, number))
        }) && other.dot_cloud.keys().all(|(site, number)| has(*site, *number))
    }

    pub(crate) fn add(&mut self, dot: &Dot) {
        if !self.has(dot) {
            self.dot_cloud.add((dot.site, dot.number));
            self.compact();
        }
    }

    /// Merges `other` into this context, and returns whether it added any updates.
    pub(crate) fn join(&mut self, other: &Self) -> bool {
        let mut has_new_updates = false;
        for (site, (our_count, their_count)) in (0u32..).zip(self.vector.iter_mut().zip(other.vector)) {
            has_new_updates |=
                (*our_count + 1..=their_count).any(|number| !self.dot_cloud.contains(&(site, number)));
            *our_count = their_count.max(*our_count);
        }
        for (site, number) in other.dot_cloud.keys() {
            if *number > self.vector[*site as usize] {
                has_new_updates |= self.dot_cloud.add((*site, *number));
            }
        }
        self.compact();
        has_new_updates
    }

    /// Compacts the dots that have become contiguous into the vector. One pass is enough because they are
    /// sorted.
    fn compact(&mut self) {
        let vector = &mut self.vector;
        self.dot_cloud.retain(|(site, number), ()| {
            let last = &mut vector[*site as usize];
            if *number == *last + 1 {
                *last += 1;
            }
            *number > *last
        });
    }

    /// The number of dots beyond the vector.
    pub(crate) fn dot_cloud_len(&self) -> usize {
        self.dot_cloud.len()
    }
}
