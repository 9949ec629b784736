//! A node's routing table, and the iterative lookup.

use netsplit_sim::small;

use crate::identifiers::{Id, clockwise, finger_start, is_between};

/// Everything that a node knows about the ring.
#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub(crate) struct Table {
    pub id: Id,
    pub predecessor: Option<Id>,
    /// The next nodes, nearest first. The list is empty until the node has joined.
    pub successors: Vec<Id>,
    pub fingers: Vec<Option<Id>>,
}

impl Table {
    pub(crate) fn empty(id: Id, bits: u32) -> Self {
        Self { id, predecessor: None, successors: Vec::new(), fingers: vec![None; bits as usize] }
    }

    /// Returns the correct table for a member of a sorted ring.
    pub(crate) fn ideal(id: Id, ring: &[Id], bits: u32, successors: u32) -> Self {
        let finger = |index| clockwise(ring, finger_start(id, index, bits)).next();
        Self {
            id,
            predecessor: ring[..ring.partition_point(|other| *other < id)].last().or(ring.last()).copied(),
            successors: clockwise(ring, id + 1).take(successors as usize).collect(),
            fingers: (0..bits as usize).map(finger).collect(),
        }
    }

    /// Answers a question about a key.
    pub(crate) fn refer(&self, key: Id) -> Referral {
        let precedes_key = |id: &Id| is_between(self.id, *id, key);
        let mut closer = Vec::new();
        if self.successors.first().is_some_and(precedes_key) {
            closer
                .extend(self.fingers.iter().flatten().chain(&self.successors).copied().filter(precedes_key));
            small::sort_by_key(&mut closer, |id| u64::from(key.wrapping_sub(*id)));
            closer.dedup();
        }
        Referral { closer, owners: self.successors.iter().copied().skip_while(precedes_key).collect() }
    }
}

/// One node's routing information for a key. Both lists have the best node first.
#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub(crate) struct Referral {
    /// The known nodes between this node and the key.
    pub closer: Vec<Id>,
    /// Its successors at or after the key. If no closer node is alive, the first live one owns the key.
    pub owners: Vec<Id>,
}

/// One request of a lookup.
#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq)]
pub(crate) struct Hop {
    /// The node whose table named the target.
    pub referrer: Id,
    pub target: Id,
    /// Whether the target is the presumed owner, which only has to show that it is alive.
    pub is_final: bool,
    pub has_failed: bool,
}

/// A lookup, as the node that started it keeps track of it.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Lookup {
    pub key: Id,
    pub hops: Vec<Hop>,
    /// The answers so far. The lookup falls back on an earlier one if a later one names only dead nodes.
    referrals: Vec<(Id, Referral)>,
}

impl Lookup {
    pub(crate) fn new(key: Id, origin: Id, referral: Referral) -> Self {
        Self { key, hops: Vec::new(), referrals: vec![(origin, referral)] }
    }

    /// Chooses the best node that has not been tried. Returns `None` if the lookup has failed.
    pub(crate) fn next_hop(&mut self) -> Option<Hop> {
        let hop = self.referrals.iter().rev().find_map(|(referrer, referral)| {
            let untried = |targets: &[Id], is_final: bool| {
                // The owner can be a node that has already answered, if it is the only one left.
                let rules_out = |hop: &Hop, id: Id| hop.target == id && (hop.has_failed || !is_final);
                let target = *targets.iter().find(|id| !self.hops.iter().any(|hop| rules_out(hop, **id)))?;
                Some(Hop { referrer: *referrer, target, is_final, has_failed: false })
            };
            untried(&referral.closer, false).or_else(|| untried(&referral.owners, true))
        })?;
        self.hops.push(hop);
        Some(hop)
    }

    /// Records the answer to the latest hop, or that there was none.
    pub(crate) fn record(&mut self, answer: Option<Referral>) {
        let Some(hop) = self.hops.last_mut() else { return };
        hop.has_failed = answer.is_none();
        self.referrals.extend(answer.map(|referral| (hop.target, referral)));
    }

    /// Returns whether a hop goes to the best node that its referrer named.
    pub(crate) fn is_first_choice(&self, hop: Hop) -> bool {
        self.referrals
            .iter()
            .any(|(id, referral)| *id == hop.referrer && referral.closer.first() == Some(&hop.target))
    }

    /// The number of live nodes visited, up to the key's predecessor.
    pub(crate) fn path_length(&self) -> u64 {
        self.referrals.len() as u64 - 1
    }

    pub(crate) fn timeouts(&self) -> u64 {
        self.hops.iter().filter(|hop| hop.has_failed).count() as u64
    }
}
