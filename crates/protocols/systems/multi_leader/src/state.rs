//! What a site holds, and what becomes of versions that meet.

use netsplit_sim::node::{NodeId, Storage};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::{Conflicts, Mistake};
use netsplit_parts::chunked::Chunked;

/// Most sites.
pub const SITES: usize = 7;

/// A write, as it travels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    /// The site that accepted it.
    pub site: u32,
    /// Its number among that site's writes, from 1.
    pub number: u32,
    /// Whose it is.
    pub client: NodeId,
    /// The key.
    pub key: u64,
    /// Its new value.
    pub value: u64,
    /// Of each site the last write to this key that it follows, itself included.
    pub seen: [u32; SITES],
    /// How many versions it follows in a row, itself included.
    pub depth: u32,
    /// When it was written, by its site's clock (ns).
    pub time: Nanos,
}

impl Change {
    /// Whether it follows the other one, or is the same.
    #[must_use]
    pub fn covers(&self, other: &Self) -> bool {
        self.seen[other.site as usize] >= other.number
    }
}

/// One write to a site's disk.
#[derive(Clone, Copy, Debug)]
pub struct Write {
    /// A change that it did not have.
    pub change: Option<Change>,
    /// A client's: it takes the place of all that is there.
    pub own: bool,
    /// Others get it from here.
    pub logged: bool,
    /// Whose log it is from, and its place there.
    pub from: Option<(u32, u64)>,
    /// The rule for conflicts.
    pub rule: Conflicts,
    /// The mistake, if one is made.
    pub broken: Mistake,
}

/// What a change did.
#[derive(Clone, Copy, Debug, Default)]
pub struct Effect {
    /// A version that nobody sees any more though the one that is kept has not seen it.
    pub dropped: Option<Change>,
    /// It met a version that it had not seen, and which had not seen it.
    pub conflict: bool,
    /// It took the place of one that had seen it.
    pub undone: bool,
}

/// All that a site has on its disk.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// The versions of each key that are kept: the first one is shown.
    pub items: Map<u64, Vec<Change>>,
    /// What others get, in order.
    pub log: Chunked<Change>,
    /// The last change of each site that it has.
    pub known: [u32; SITES],
    /// How far it has come in the logs of others.
    pub places: Map<u32, u64>,
}

impl State {
    /// What reads see.
    #[must_use]
    pub fn shown(&self, key: u64) -> Option<&Change> {
        self.items.get(&key)?.first()
    }

    /// Takes over a change.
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
            // A site may accept two at the same instant.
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
