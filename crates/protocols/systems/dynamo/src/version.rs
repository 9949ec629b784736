//! Object versions and vector clocks, which decide whether one version supersedes another or the two are
//! siblings.
//!
//! A version's "dot" is the (node, counter) pair that its coordinator assigned. Its "context" is the vector clock of
//! the versions that its client had read. "Siblings" are versions of which neither supersedes the other.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::small::{sort_by_key, sort_key};
use netsplit_sim::time::Nanos;

use super::params::Versioning;

/// A node's identity in vector clocks. A node that may have forgotten its last counter continues under a new
/// `birth`, so that no pair is assigned twice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WriterId {
    /// The node's index.
    pub node: u32,
    /// The epoch within which its counter has no gaps.
    pub birth: u32,
}

/// A (node, counter) pair, and when that node last updated the object, by its own clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ClockEntry {
    /// The node.
    pub writer: WriterId,
    /// Its counter for this object.
    pub counter: u32,
    /// The time of the update.
    pub time: Nanos,
}

/// A vector clock: one pair for each node, in the order of their names.
pub type Clock = Arc<[ClockEntry]>;

/// An immutable version of an object. Here the objects are carts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// The pair that its coordinator assigned: the dot of a dotted version vector.
    pub dot: ClockEntry,
    /// The context of its put, which summarizes its ancestors.
    pub context: Clock,
    /// The cart's items, sorted.
    pub items: Arc<[u64]>,
}

/// The concurrent versions (siblings) of an object, sorted by their pairs.
pub type Versions = Arc<[Version]>;

pub(crate) fn counter_of(clock: &[ClockEntry], writer: WriterId) -> u32 {
    clock.iter().find(|entry| entry.writer == writer).map_or(0, |entry| entry.counter)
}

impl Version {
    /// Whether `entry` identifies this version or one of its ancestors.
    pub(crate) fn knows(&self, entry: &ClockEntry) -> bool {
        let is_own_dot = self.dot.writer == entry.writer && self.dot.counter == entry.counter;
        is_own_dot || counter_of(&self.context, entry.writer) >= entry.counter
    }

    /// Its whole clock, as the paper prints it.
    pub fn clock(&self) -> impl Iterator<Item = ClockEntry> + '_ {
        let others = self.context.iter().filter(|entry| entry.writer != self.dot.writer);
        others.copied().chain([self.dot])
    }

    /// Whether this version equals or supersedes `old`.
    pub fn covers(&self, old: &Self, versioning: Versioning) -> bool {
        match versioning {
            Versioning::DottedVersionVectors => self.knows(&old.dot),
            Versioning::VectorClocks => old.clock().all(|entry| {
                let own_counter = if entry.writer == self.dot.writer { self.dot.counter } else { 0 };
                own_counter.max(counter_of(&self.context, entry.writer)) >= entry.counter
            }),
            Versioning::Timestamps => {
                let order = |version: &Self| (version.dot.time, version.dot.writer, version.dot.counter);
                order(self) >= order(old)
            }
        }
    }
}

/// Whether any version in `others` equals or supersedes this one.
pub(crate) fn covered(version: &Version, others: &[Version], versioning: Versioning) -> bool {
    others.iter().any(|other| other.covers(version, versioning))
}

/// Merges two sets of versions and drops the superseded ones (syntactic reconciliation).
pub fn merged(a: &Versions, b: &Versions, versioning: Versioning) -> Versions {
    if b.is_empty() || a == b {
        return Arc::clone(a);
    }
    if a.is_empty() {
        return Arc::clone(b);
    }
    let mut survivors: Vec<Version> =
        a.iter().filter(|version| !covered(version, b, versioning)).cloned().collect();
    let kept = survivors.clone();
    survivors.extend(b.iter().filter(|version| !covered(version, &kept, versioning)).cloned());
    // Truncated clocks are not transitive (section 4.4). If a version's successor was itself replaced, by one whose clock has
    // forgotten it, the version stays as a sibling.
    let orphans: Vec<Version> =
        a.iter().filter(|version| !covered(version, &survivors, versioning)).cloned().collect();
    survivors.extend(orphans);
    sort_by_key(&mut survivors, |version| u64::from(version.dot.counter));
    sort_by_key(&mut survivors, |version| sort_key([version.dot.writer.node, version.dot.writer.birth]));
    survivors.into()
}

/// The clock that subsumes these versions: the context of a put that replaces them.
pub fn context(versions: &[Version]) -> Clock {
    let mut all: Vec<ClockEntry> = Vec::new();
    for entry in versions.iter().flat_map(Version::clock) {
        match all.iter_mut().find(|existing| existing.writer == entry.writer) {
            Some(existing) if existing.counter < entry.counter => *existing = entry,
            Some(_) => {}
            None => all.push(entry),
        }
    }
    sort_by_key(&mut all, |entry| sort_key([entry.writer.node, entry.writer.birth]));
    all.into()
}

/// Truncates a context by dropping its oldest pairs, so that it has at most `limit` pairs including this
/// node's.
pub fn truncate_clock(context: &Clock, writer: WriterId, limit: u32) -> Clock {
    let others = |all: &[ClockEntry]| all.iter().filter(|entry| entry.writer != writer).count();
    if others(context) < limit as usize {
        return Arc::clone(context);
    }
    let mut truncated = context.to_vec();
    while others(&truncated) >= limit as usize {
        let oldest = truncated.iter().enumerate().filter(|(_, entry)| entry.writer != writer);
        let Some((index, _)) = oldest.min_by_key(|(_, entry)| entry.time) else { break };
        truncated.remove(index);
    }
    truncated.into()
}

/// A digest of a set of versions. Versions are immutable, so hashing their pairs is enough.
pub(crate) fn digest_of(versions: &[Version]) -> u64 {
    if versions.is_empty() {
        return 0;
    }
    let entries = versions.iter().map(|version| digest::hashed(&(version.dot.writer, version.dot.counter)));
    digest::Digest::new().all(entries).end()
}

/// The sorted union of the items of all versions.
pub(crate) fn union(versions: &[Version]) -> Vec<u64> {
    let mut all: Vec<u64> = versions.iter().flat_map(|version| version.items.iter().copied()).collect();
    all.sort_unstable();
    all.dedup();
    all
}

/// The bit that turns an item into a tombstone.
const DELETED: u64 = 1 << 63;

pub(crate) fn add(cart: &mut Vec<u64>, item: u64) {
    cart.retain(|other| *other != item && *other != item | DELETED);
    cart.push(item);
    sort_by_key(cart, |item| *item);
}

/// Deletes an item from a cart, and leaves a tombstone if `keeps_tombstone` is set.
pub(crate) fn delete(cart: &mut Vec<u64>, item: u64, keeps_tombstone: bool) {
    cart.retain(|other| *other != item);
    if keeps_tombstone && !cart.contains(&(item | DELETED)) {
        cart.push(item | DELETED);
        sort_by_key(cart, |item| *item);
    }
}

/// The items of a sorted cart that are not deleted.
pub(crate) fn visible_items(cart: &[u64]) -> Vec<u64> {
    let is_visible = |item: &&u64| **item < DELETED && cart.binary_search(&(**item | DELETED)).is_err();
    cart.iter().filter(is_visible).copied().collect()
}

/// The items that a cart has tombstones for.
pub(crate) fn tombstones(cart: &[u64]) -> Vec<u64> {
    cart.iter().filter(|item| **item >= DELETED).map(|item| item & !DELETED).collect()
}

/// Formats a version's clock, such as "n1:2 n3:1".
pub fn format_clock(version: &Version) -> String {
    let mut entries: Vec<ClockEntry> = version.clock().collect();
    sort_by_key(&mut entries, |entry| sort_key([entry.writer.node, entry.writer.birth]));
    let format_entry = |entry: &ClockEntry| match entry.writer.birth {
        0 => format!("n{}:{}", entry.writer.node + 1, entry.counter),
        birth => format!("n{}/{birth}:{}", entry.writer.node + 1, entry.counter),
    };
    entries.iter().map(format_entry).collect::<Vec<_>>().join(" ")
}
