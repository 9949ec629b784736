//! Key ownership: the ring, which all servers derive from the initial members, and one server's knowledge of
//! later moves.
//!
//! An arc is the range between two adjacent points on the ring that includes the joining node (the joiner).
//! The join needs no per-arc records: each arc that ends at one of the joiner's points belongs to it once the
//! old owner has handed over. Any other move creates a versioned ownership record for the
//! arc.

use std::sync::Arc;

use netsplit_sim::small::{Map, Set};

use netsplit_parts::hashing::{Ring, ring_position};

/// The first preloaded key. Preloaded keys give rebalancing data to move, and clients never use them.
pub(super) const FIRST_PRELOADED_KEY: u64 = 1 << 40;

/// The rings before and after the join.
#[derive(Debug)]
pub(super) struct Rings {
    pub(super) before: Ring,
    pub(super) after: Ring,
    pub(super) members: u32,
    /// The share of preloaded keys that the join moves. `modulo_share` is the share that hash mod N would
    /// move.
    pub(super) moved_share: f64,
    pub(super) modulo_share: f64,
    /// Each initial member's share of the preloaded keys.
    pub(super) shares: Vec<f64>,
}

impl Rings {
    pub(super) fn new(members: u32, points: u32, preloaded_keys: u64) -> Self {
        let name = |node: u32| format!("n{}", node + 1);
        let before = Ring::new(0..members, points, name);
        let after = Ring::new(0..=members, points, name);
        let key_share = 1.0 / preloaded_keys.max(1) as f64;
        let old = u64::from(members.max(1));
        let new = u64::from(members + 1);
        let mut moved = 0u64;
        let mut modulo = 0u64;
        let mut shares = vec![0.0; members as usize];
        for key in FIRST_PRELOADED_KEY..FIRST_PRELOADED_KEY + preloaded_keys {
            let position = Self::position(key);
            moved += u64::from(after.owner(position) == members);
            modulo += u64::from(position % old != position % new);
            if let Some(share) = shares.get_mut(before.owner(position) as usize) {
                *share += key_share;
            }
        }
        let share = |count: u64| count as f64 / preloaded_keys.max(1) as f64;
        Self { before, after, members, moved_share: share(moved), modulo_share: share(modulo), shares }
    }

    pub(super) fn position(key: u64) -> u64 {
        ring_position(&format!("key:{key}"))
    }

    /// The arc that contains a key.
    pub(super) fn arc(&self, key: u64) -> u32 {
        self.after.successor_index(Self::position(key)) as u32
    }

    /// An arc's initial owner.
    pub(super) fn initial_owner(&self, arc: u32) -> u32 {
        self.after.points().get(arc as usize).map_or(0, |point| self.before.owner(point.position))
    }

    /// Whether the joiner gets an arc.
    fn moves_to_joiner(&self, arc: u32) -> bool {
        self.after.points().get(arc as usize).is_some_and(|point| point.node == self.members)
    }
}

/// An ownership record for an arc that has moved other than by the join.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OwnershipRecord {
    pub(super) arc: u32,
    /// The arc's ownership version, starting at 1. Version 0 is ownership by the initial ring or the join.
    pub(super) version: u32,
    /// The new owner, which takes over once it has the last writes.
    pub(super) owner: u32,
    pub(super) previous_owner: u32,
}

impl OwnershipRecord {
    /// Packs the ownership record into two `u64` values for digests.
    pub(super) fn words(&self) -> [u64; 2] {
        let pair = |a: u32, b: u32| u64::from(a) << 32 | u64::from(b);
        [pair(self.arc, self.version), pair(self.owner, self.previous_owner)]
    }
}

/// One server's view of ownership.
#[derive(Clone, Debug)]
pub(super) struct Ownership {
    pub(super) rings: Arc<Rings>,
    pub(super) me: u32,
    /// Whether this server has handed over to the joiner.
    pub(super) handed_to_joiner: bool,
    /// Old owners known to have handed over to the joiner.
    pub(super) moved: Set<u32>,
    /// Whether the joiner is known to have started.
    pub(super) joined: bool,
    /// The servers that are known to be leaving or to have left.
    pub(super) leaving: Set<u32>,
    /// The latest ownership record of each arc that has one.
    pub(super) records: Map<u32, OwnershipRecord>,
}

impl Ownership {
    pub(super) fn new(rings: Arc<Rings>, me: u32) -> Self {
        let joined = me == rings.members;
        let moved = Set::new();
        let leaving = Set::new();
        let records = Map::new();
        Self { rings, me, handed_to_joiner: false, moved, joined, leaving, records }
    }

    pub(super) fn joiner(&self) -> u32 {
        self.rings.members
    }

    pub(super) fn is_joiner(&self) -> bool {
        self.me == self.joiner()
    }

    /// Whether this server is leaving, or has left.
    pub(super) fn is_leaving(&self) -> bool {
        self.leaving.contains(&self.me)
    }

    pub(super) fn arcs(&self) -> impl Iterator<Item = u32> + use<> {
        0..self.rings.after.points().len() as u32
    }

    /// An arc's owner, as far as this server knows.
    pub(super) fn owner(&self, arc: u32) -> u32 {
        if let Some(record) = self.records.get(&arc) {
            return record.owner;
        }
        let initial_owner = self.rings.initial_owner(arc);
        // A server that has handed over assumes that the others have too.
        let has_handed_over = self.handed_to_joiner || self.moved.contains(&initial_owner);
        if has_handed_over && self.rings.moves_to_joiner(arc) { self.joiner() } else { initial_owner }
    }

    /// Whether this server may serve an arc.
    pub(super) fn owns(&self, arc: u32) -> bool {
        if let Some(record) = self.records.get(&arc) {
            return record.owner == self.me;
        }
        let initial_owner = self.rings.initial_owner(arc);
        if self.is_joiner() {
            self.rings.moves_to_joiner(arc) && self.moved.contains(&initial_owner)
        } else {
            initial_owner == self.me && !(self.handed_to_joiner && self.rings.moves_to_joiner(arc))
        }
    }

    /// An arc's rightful owner: the next server clockwise that is present and not leaving, if there is one.
    pub(super) fn successor(&self, arc: u32) -> Option<u32> {
        let points = self.rings.after.points();
        let is_present = |node: &u32| !self.leaving.contains(node) && (self.joined || *node != self.joiner());
        let (before, from) = points.split_at((arc as usize).min(points.len()));
        from.iter().chain(before).map(|point| point.node).find(is_present)
    }

    /// Whether an arc's keys should be copied to the server `to`.
    pub(super) fn should_copy(&self, arc: u32, to: u32) -> bool {
        if self.owns(arc) {
            return self.successor(arc) == Some(to);
        }
        // Answer late requests from the joiner.
        !self.is_leaving()
            && to == self.joiner()
            && self.rings.initial_owner(arc) == self.me
            && self.owner(arc) == to
    }

    /// Whether the join moves any arc from an initial member. The joiner asks every member, whether it has one or not.
    pub(super) fn gives_to_joiner(&self, member: u32) -> bool {
        let has_not_moved =
            |arc: u32| self.rings.initial_owner(arc) == member && !self.records.contains_key(&arc);
        self.arcs().any(|arc| self.rings.moves_to_joiner(arc) && has_not_moved(arc))
    }

    /// Whether `successor` should take over any arc from `from`.
    pub(super) fn inherits(&self, successor: u32, from: u32) -> bool {
        successor != from
            && self.arcs().any(|arc| self.owner(arc) == from && self.successor(arc) == Some(successor))
    }

    /// Creates ownership records for the arcs that this server now hands to `successor`, except those that
    /// the join already covers.
    pub(super) fn grant(&self, successor: u32) -> Vec<OwnershipRecord> {
        let is_covered_by_join = |arc: u32| {
            successor == self.joiner()
                && !self.is_leaving()
                && !self.records.contains_key(&arc)
                && self.rings.moves_to_joiner(arc)
        };
        let granted_arcs = self.arcs().filter(|arc| {
            self.owns(*arc) && self.successor(*arc) == Some(successor) && !is_covered_by_join(*arc)
        });
        let record = |arc: u32| {
            let version = self.records.get(&arc).map_or(0, |record| record.version) + 1;
            OwnershipRecord { arc, version, owner: successor, previous_owner: self.me }
        };
        granted_arcs.map(record).collect()
    }

    /// Selects the ownership records from `from` that are new to this server.
    ///
    /// A server becomes an owner only through a handover from the previous owner (`is_handover`), because
    /// that carries the last writes. It ignores ownership records that it granted itself, which it has on
    /// disk.
    pub(super) fn new_records(
        &self,
        from: u32,
        records: &[OwnershipRecord],
        is_handover: bool,
    ) -> Vec<OwnershipRecord> {
        let if_new = |record: &OwnershipRecord| {
            let is_granted_by_sender = is_handover && record.previous_owner == from;
            let mut record = *record;
            if record.owner == self.me && !is_granted_by_sender {
                // The handover has not arrived, so the previous owner still counts.
                record.version = record.version.saturating_sub(1);
                record.owner = record.previous_owner;
            }
            let is_newer = self.records.get(&record.arc).is_none_or(|current| {
                // After a crash, a server may grant the same version again. Trust the arc's previous or new
                // owner.
                let is_authoritative =
                    record.version == current.version && (is_granted_by_sender || record.owner == from);
                record.version > current.version || is_authoritative && record != *current
            });
            (is_newer && record.previous_owner != self.me).then_some(record)
        };
        records.iter().filter_map(if_new).collect()
    }

    pub(super) fn add_records(&mut self, records: &[OwnershipRecord]) {
        self.records.extend(records.iter().map(|record| (record.arc, *record)));
    }
}
