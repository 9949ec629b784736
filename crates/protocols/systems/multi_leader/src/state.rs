//! A site's durable state and its conflict resolution.

use netsplit_sim::node::{NodeId, Storage};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::{Conflicts, Mistake};
use netsplit_parts::chunked::Chunked;

/// The maximum number of sites.
pub const SITES: usize = 7;

/// A write in the replication log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    /// The site that accepted it.
    pub site: u32,
    /// The sequence number at that site, starting from 1.
    pub number: u32,
    /// The client that wrote it.
    pub client: NodeId,
    /// The key.
    pub key: u64,
    /// Its new value.
    pub value: u64,
    /// The key's version vector, including this write.
    pub seen: [u32; SITES],
    /// The length of the version's history, including this write.
    pub depth: u32,
    /// The timestamp from the accepting site's clock.
    pub time: Nanos,
}

impl Change {
    /// Whether this change is `other` or causally follows it.
    #[must_use]
    pub fn covers(&self, other: &Self) -> bool {
        self.seen[other.site as usize] >= other.number
    }
}

/// One write to a site's disk.
#[derive(Clone, Copy, Debug)]
pub struct Write {
    /// The change to apply, or `None` if it is skipped.
    pub change: Option<Change>,
    /// Whether it is a local client's write, which replaces all stored versions.
    pub own: bool,
    /// Whether to append the change to this site's log.
    pub logged: bool,
    /// The source and log position that it came from.
    pub from: Option<(u32, u64)>,
    /// The conflict resolution policy.
    pub rule: Conflicts,
    /// The planted bug, if any.
    pub broken: Mistake,
}

/// The outcome of applying a change.
#[derive(Clone, Copy, Debug, Default)]
pub struct Effect {
    /// A version that lost to one that had not seen it.
    pub dropped: Option<Change>,
    /// Whether the change was concurrent with a stored version.
    pub conflict: bool,
    /// Whether the change overwrote a causally later version.
    pub undone: bool,
}

/// A site's durable state.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// The stored versions of each key. Reads return the first.
    pub items: Map<u64, Vec<Change>>,
    /// The replication log.
    pub log: Chunked<Change>,
    /// The highest sequence number applied from each site.
    pub known: [u32; SITES],
    /// The position reached in each source's log.
    pub places: Map<u32, u64>,
}

impl State {
    /// The version that reads return.
    #[must_use]
    pub fn shown(&self, key: u64) -> Option<&Change> {
        self.items.get(&key)?.first()
    }

    /// Applies a write and resolves any conflict.
    pub fn take(&mut self, write: &Write) -> Effect {
        if let Some((site, place)) = write.from {
            self.places.insert(site, place);
        }
        let Some(change) = write.change else { return Effect::default() };
        let known = &mut self.known[change.site as usize];
        *known = (*known).max(change.number);
        if write.logged {
            self.log.push(change);
        }
        let held = self.items.get_or_insert_with(change.key, Vec::new);
        if held.contains(&change) {
            return Effect::default();
        }
        if write.own || held.is_empty() || write.broken == Mistake::LastArrival {
            let undone = held.iter().any(|other| other.covers(&change));
            *held = vec![change];
            return Effect { undone, ..Effect::default() };
        }
        if write.rule == Conflicts::LastWriter {
            let old = held[0];
            let conflict = !old.covers(&change) && !change.covers(&old);
            // The sequence number breaks ties between writes that one site accepted at the same instant.
            let newer = (change.time, change.site, change.number) > (old.time, old.site, old.number);
            let (kept, lost) = if newer { (change, old) } else { (old, change) };
            held[0] = kept;
            return Effect { dropped: (!kept.covers(&lost)).then_some(lost), conflict, undone: false };
        }
        if held.iter().any(|other| other.covers(&change)) {
            return Effect::default();
        }
        let shown = held[0];
        held.retain(|other| !change.covers(other));
        let conflict = !held.is_empty();
        let ahead = |a: &Change, b: &Change| match write.rule {
            Conflicts::Precedence => a.site > b.site,
            _ => (a.depth, a.value, a.site) > (b.depth, b.value, b.site),
        };
        let at = held.iter().position(|other| ahead(&change, other)).unwrap_or(held.len());
        held.insert(at, change);
        let lost = if at == 0 { shown } else { change };
        let hidden = write.rule == Conflicts::Precedence && conflict && !held[0].covers(&lost);
        Effect { dropped: hidden.then_some(lost), conflict, undone: false }
    }
}

impl Storage for State {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        self.take(&write);
    }
}
