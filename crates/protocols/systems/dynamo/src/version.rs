//! Versions of an object and their vector clocks: which of them a node may forget.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::small::sort_by_key;
use netsplit_sim::time::Nanos;

use super::params::Versioning;

/// A node as clocks know it. Who may have forgotten its last counter goes on under another `birth`, so that no pair is ever
/// given twice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Name {
    /// Its number.
    pub node: u32,
    /// Since when it counts without a gap.
    pub birth: u32,
}

/// A (node, counter) pair, and when that node last updated the object, by its own clock (ns).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Pair {
    /// The node.
    pub name: Name,
    /// Its counter for this object.
    pub counter: u32,
    /// When.
    pub time: Nanos,
}

/// A vector clock: one pair for each node, in the order of their names.
pub type Clock = Arc<[Pair]>;

/// An immutable version of an object. Here the objects are carts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// The pair that its coordinator gave it.
    pub own: Pair,
    /// The context of its put: the versions that it was made from.
    pub past: Clock,
    /// The items, in their order.
    pub items: Arc<[u64]>,
}

/// Versions of one object that do not know each other, in the order of their pairs.
pub type Versions = Arc<[Version]>;

/// A node's counter in a clock.
#[must_use]
pub fn counted(clock: &[Pair], name: Name) -> u32 {
    clock.iter().find(|pair| pair.name == name).map_or(0, |pair| pair.counter)
}

impl Version {
    /// Whether it is this version, or was made from it.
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

    /// Whether another version can be forgotten beside this one.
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

/// Whether something among these versions covers this one.
#[must_use]
pub fn covered(version: &Version, by: &[Version], how: Versioning) -> bool {
    by.iter().any(|other| other.covers(version, how))
}

/// What is left of two sets of versions: syntactic reconciliation.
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

/// A context without its oldest pairs, where a clock with this node's pair would have more than so many.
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

/// Equal sets of versions have equal digests: a version never changes.
#[must_use]
pub fn digest_of(versions: &[Version]) -> u64 {
    if versions.is_empty() {
        return 0;
    }
    let pairs = versions.iter().map(|version| digest::hashed(&(version.own.name, version.own.counter)));
    digest::Digest::new().all(pairs).end()
}

/// All items that some version has, in their order.
#[must_use]
pub fn union(versions: &[Version]) -> Vec<u64> {
    let mut all: Vec<u64> = versions.iter().flat_map(|version| version.items.iter().copied()).collect();
    sort_by_key(&mut all, |item| *item);
    all.dedup();
    all
}

/// Marks an item as deleted, in a cart that remembers that.
const DELETED: u64 = 1 << 63;

/// Puts an item into a cart.
pub fn add(cart: &mut Vec<u64>, item: u64) {
    cart.retain(|other| *other != item && *other != item | DELETED);
    cart.push(item);
    sort_by_key(cart, |item| *item);
}

/// Deletes an item of a cart, which may remember it.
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

/// A version's clock as people write it: "n1:2 n3:1".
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
