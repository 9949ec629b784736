//! A site's durable state and its conflict resolution.

use netsplit_sim::node::{NodeId, Storage};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::{Conflicts, PlantedBug};
use netsplit_parts::chunked::Chunked;

pub(crate) const MAX_SITES: usize = 7;

/// A write in the replication log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    /// The site that accepted it.
    pub(crate) site: u32,
    /// The sequence number at that site, starting from 1.
    pub(crate) number: u32,
    /// The client that wrote it.
    pub(crate) client: NodeId,
    pub(crate) key: u64,
    pub value: u64,
    /// The key's version vector, including this write.
    pub(crate) version_vector: [u32; MAX_SITES],
    /// The length of the version's history, including this write.
    pub(crate) depth: u32,
    /// The timestamp from the accepting site's clock.
    pub(crate) time: Nanos,
}

impl Change {
    /// Whether this change is `other` or causally follows it.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        self.version_vector[other.site as usize] >= other.number
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Write {
    /// The change to apply, or `None` if it is skipped.
    pub(crate) change: Option<Change>,
    /// Whether it is a local client's write, which replaces all stored versions.
    pub(crate) is_local: bool,
    /// Whether to append the change to this site's log.
    pub(crate) logged: bool,
    /// The source and log position that it came from.
    pub(crate) from: Option<(u32, u64)>,
    /// The conflict resolution policy.
    pub(crate) rule: Conflicts,
    pub(crate) broken: PlantedBug,
}

/// The outcome of applying a change.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Effect {
    /// A version that lost to one that had not seen it.
    pub dropped: Option<Change>,
    /// Whether the change was concurrent with a stored version.
    pub conflict: bool,
    /// Whether the change overwrote a causally later version.
    pub undone: bool,
}

#[derive(Clone, Debug, Default)]
pub struct SiteState {
    /// The stored versions of each key. Reads return the first.
    pub items: Map<u64, Vec<Change>>,
    pub(crate) log: Chunked<Change>,
    /// The highest sequence number applied from each site.
    pub(crate) applied_up_to: [u32; MAX_SITES],
    /// The position reached in each source's log.
    pub(crate) source_positions: Map<u32, u64>,
}

impl SiteState {
    /// The version that reads return.
    pub(crate) fn visible_version(&self, key: u64) -> Option<&Change> {
        self.items.get(&key)?.first()
    }

    /// Applies a write and resolves any conflict.
    pub(crate) fn apply_write(&mut self, write: &Write) -> Effect {
        if let Some((site, position)) = write.from {
            self.source_positions.insert(site, position);
        }
        let Some(change) = write.change else { return Effect::default() };
        let highest_applied = &mut self.applied_up_to[change.site as usize];
        *highest_applied = (*highest_applied).max(change.number);
        if write.logged {
            self.log.push(change);
        }
        let versions = self.items.get_or_insert_with(change.key, Vec::new);
        if versions.contains(&change) {
            return Effect::default();
        }
        if write.is_local || versions.is_empty() || write.broken == PlantedBug::LastArrival {
            let undone = versions.iter().any(|other| other.covers(&change));
            *versions = vec![change];
            return Effect { undone, ..Effect::default() };
        }
        if write.rule == Conflicts::LastWriteWins {
            let old = versions[0];
            let conflict = !old.covers(&change) && !change.covers(&old);
            // The sequence number breaks ties between writes that one site accepted at the same instant.
            let is_newer = (change.time, change.site, change.number) > (old.time, old.site, old.number);
            let (kept, lost) = if is_newer { (change, old) } else { (old, change) };
            versions[0] = kept;
            return Effect { dropped: (!kept.covers(&lost)).then_some(lost), conflict, undone: false };
        }
        if versions.iter().any(|other| other.covers(&change)) {
            return Effect::default();
        }
        let previous_winner = versions[0];
        versions.retain(|other| !change.covers(other));
        let conflict = !versions.is_empty();
        let ranks_before = |a: &Change, b: &Change| match write.rule {
            Conflicts::Precedence => a.site > b.site,
            _ => (a.depth, a.value, a.site) > (b.depth, b.value, b.site),
        };
        let index = versions.iter().position(|other| ranks_before(&change, other)).unwrap_or(versions.len());
        versions.insert(index, change);
        let lost = if index == 0 { previous_winner } else { change };
        let is_hidden = write.rule == Conflicts::Precedence && conflict && !versions[0].covers(&lost);
        Effect { dropped: is_hidden.then_some(lost), conflict, undone: false }
    }
}

impl Storage for SiteState {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        self.apply_write(&write);
    }
}
