//! Object versions and vector clocks, which decide whether one version supersedes another or the two are
//! siblings.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::small::sort_by_key;
use netsplit_sim::time::Nanos;

use super::params::Versioning;

/// A node's identity in vector clocks. A node that may have forgotten its last counter continues under a new
/// `birth`, so that no pair is assigned twice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Name {
    /// The node's index.
    pub node: u32,
    /// The epoch within which its counter has no gaps.
    pub birth: u32,
}

/// A (node, counter) pair, and when that node last updated the object, by its own clock (ns).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Pair {
    /// The node.
    pub name: Name,
    /// Its counter for this object.
    pub counter: u32,
    /// The time of the update (ns).
    pub time: Nanos,
}

/// A vector clock: one pair for each node, in the order of their names.
pub type Clock = Arc<[Pair]>;

/// An immutable version of an object. Here the objects are carts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// The pair that its coordinator assigned: the dot of a dotted version vector.
    pub own: Pair,
    /// The context of its put, which summarizes its ancestors.
    pub past: Clock,
    /// The cart's items, sorted.
    pub items: Arc<[u64]>,
}

/// The concurrent versions (siblings) of an object, sorted by their pairs.
pub type Versions = Arc<[Version]>;

/// A node's counter in a clock.
#[must_use]
pub fn counted(clock: &[Pair], name: Name) -> u32 {
    clock.iter().find(|pair| pair.name == name).map_or(0, |pair| pair.counter)
}

impl Version {
    /// Whether `pair` identifies this version or one of its ancestors.
    #[must_use]
    pub fn knows(&self, pair: &Pair) -> bool {
        let own = self.own.name == pair.name && self.own.counter == pair.counter;
        own || counted(&self.past, pair.name) >= pair.counter
    }

    /// Its whole clock, as the paper prints it.
    pub fn clock(&self) -> impl Iterator<Item = Pair> + '_ {
        let others = self.past.iter().filter(|pair| pair.name != self.own.name);
        others.copied().chain([self.own])
    }

    /// Whether this version equals or supersedes `old`.
    #[must_use]
    pub fn covers(&self, old: &Self, how: Versioning) -> bool {
        match how {
            Versioning::Dots => self.knows(&old.own),
            Versioning::Clocks => old.clock().all(|pair| {
                let own = if pair.name == self.own.name { self.own.counter } else { 0 };
                own.max(counted(&self.past, pair.name)) >= pair.counter
            }),
            Versioning::Timestamps => {
                let order = |version: &Self| (version.own.time, version.own.name, version.own.counter);
                order(self) >= order(old)
            }
        }
    }
}

/// Whether any version in `by` equals or supersedes this one.
#[must_use]
pub fn covered(version: &Version, by: &[Version], how: Versioning) -> bool {
    by.iter().any(|other| other.covers(version, how))
}

/// Merges two sets of versions and drops the superseded ones (syntactic reconciliation).
#[must_use]
pub fn merged(a: &Versions, b: &Versions, how: Versioning) -> Versions {
    if b.is_empty() || a == b {
        return Arc::clone(a);
    }
    if a.is_empty() {
        return Arc::clone(b);
    }
    let mut left: Vec<Version> = a.iter().filter(|version| !covered(version, b, how)).cloned().collect();
    let kept = left.clone();
    left.extend(b.iter().filter(|version| !covered(version, &kept, how)).cloned());
    // Truncated clocks are not transitive (section 4.4). If a version's successor was itself replaced, by one whose clock has
    // forgotten it, the version stays as a sibling.
    let orphans: Vec<Version> = a.iter().filter(|version| !covered(version, &left, how)).cloned().collect();
    left.extend(orphans);
    sort_by_key(&mut left, |version| u64::from(version.own.counter));
    sort_by_key(&mut left, |version| {
        u64::from(version.own.name.node) << 32 | u64::from(version.own.name.birth)
    });
    left.into()
}

/// The clock that subsumes these versions: the context of a put that replaces them.
#[must_use]
pub fn context(versions: &[Version]) -> Clock {
    let mut all: Vec<Pair> = Vec::new();
    for pair in versions.iter().flat_map(Version::clock) {
        match all.iter_mut().find(|known| known.name == pair.name) {
            Some(known) if known.counter < pair.counter => *known = pair,
            Some(_) => {}
            None => all.push(pair),
        }
    }
    sort_by_key(&mut all, |pair| u64::from(pair.name.node) << 32 | u64::from(pair.name.birth));
    all.into()
}

/// Truncates a context by dropping its oldest pairs, so that it has at most `limit` pairs including this
/// node's.
#[must_use]
pub fn cut(context: &Clock, name: Name, limit: u32) -> Clock {
    let others = |all: &[Pair]| all.iter().filter(|pair| pair.name != name).count();
    if others(context) < limit as usize {
        return Arc::clone(context);
    }
    let mut left = context.to_vec();
    while others(&left) >= limit as usize {
        let oldest = left.iter().enumerate().filter(|(_, pair)| pair.name != name);
        let Some((at, _)) = oldest.min_by_key(|(_, pair)| pair.time) else { break };
        left.remove(at);
    }
    left.into()
}

/// A digest of a set of versions. Versions are immutable, so hashing their pairs is enough.
#[must_use]
pub fn digest_of(versions: &[Version]) -> u64 {
    if versions.is_empty() {
        return 0;
    }
    let pairs = versions.iter().map(|version| digest::hashed(&(version.own.name, version.own.counter)));
    digest::Digest::new().all(pairs).end()
}

/// The sorted union of the items of all versions.
#[must_use]
pub fn union(versions: &[Version]) -> Vec<u64> {
    let mut all: Vec<u64> = versions.iter().flat_map(|version| version.items.iter().copied()).collect();
    sort_by_key(&mut all, |item| *item);
    all.dedup();
    all
}

/// The bit that turns an item into a tombstone.
const DELETED: u64 = 1 << 63;

/// Puts an item into a cart.
pub fn add(cart: &mut Vec<u64>, item: u64) {
    cart.retain(|other| *other != item && *other != item | DELETED);
    cart.push(item);
    sort_by_key(cart, |item| *item);
}

/// Deletes an item from a cart, and leaves a tombstone if `remembers` is set.
pub fn delete(cart: &mut Vec<u64>, item: u64, remembers: bool) {
    cart.retain(|other| *other != item);
    if remembers && !cart.contains(&(item | DELETED)) {
        cart.push(item | DELETED);
        sort_by_key(cart, |item| *item);
    }
}

/// The items of a cart that are not deleted.
#[must_use]
pub fn shown(cart: &[u64]) -> Vec<u64> {
    let there = |item: &&u64| **item < DELETED && !cart.contains(&(**item | DELETED));
    cart.iter().filter(there).copied().collect()
}

/// The items that a cart has tombstones for.
pub(crate) fn tombstones(cart: &[u64]) -> Vec<u64> {
    cart.iter().filter(|item| **item >= DELETED).map(|item| item & !DELETED).collect()
}

/// Formats a version's clock, such as "n1:2 n3:1".
#[must_use]
pub fn told(version: &Version) -> String {
    let mut pairs: Vec<Pair> = version.clock().collect();
    sort_by_key(&mut pairs, |pair| u64::from(pair.name.node) << 32 | u64::from(pair.name.birth));
    let one = |pair: &Pair| match pair.name.birth {
        0 => format!("n{}:{}", pair.name.node + 1, pair.counter),
        birth => format!("n{}/{birth}:{}", pair.name.node + 1, pair.counter),
    };
    pairs.iter().map(one).collect::<Vec<_>>().join(" ")
}
