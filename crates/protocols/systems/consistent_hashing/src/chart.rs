//! Key ownership: the ring, which all servers derive from the initial members, and one server's knowledge of
//! later moves.
//!
//! An arc is the range between two adjacent points on the ring that includes the joining node (the joiner).
//! The join needs no per-arc records: each arc that ends at one of the joiner's points belongs to it once the
//! old owner has handed over. Any other move creates a title, which is a versioned ownership record for the
//! arc.

use std::sync::Arc;

use netsplit_sim::small::{Map, Set};

use netsplit_parts::hashing::{Ring, ring_position};

/// The first preloaded key. Preloaded keys give rebalancing data to move, and clients never use them.
pub(super) const STOCK: u64 = 1 << 40;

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
    pub(super) fn new(members: u32, points: u32, stock: u64) -> Self {
        let name = |node: u32| format!("n{}", node + 1);
        let before = Ring::new(0..members, points, name);
        let after = Ring::new(0..=members, points, name);
        let one = 1.0 / stock.max(1) as f64;
        let (old, new) = (u64::from(members.max(1)), u64::from(members + 1));
        let (mut moved, mut modulo, mut shares) = (0u64, 0u64, vec![0.0; members as usize]);
        for key in STOCK..STOCK + stock {
            let place = Self::place(key);
            moved += u64::from(after.owner(place) == members);
            modulo += u64::from(place % old != place % new);
            if let Some(share) = shares.get_mut(before.owner(place) as usize) {
                *share += one;
            }
        }
        let share = |count: u64| count as f64 / stock.max(1) as f64;
        Self { before, after, members, moved_share: share(moved), modulo_share: share(modulo), shares }
    }

    pub(super) fn place(key: u64) -> u64 {
        ring_position(&format!("key:{key}"))
    }

    /// The arc that contains a key.
    pub(super) fn arc(&self, key: u64) -> u32 {
        self.after.successor_index(Self::place(key)) as u32
    }

    /// An arc's initial owner.
    pub(super) fn first(&self, arc: u32) -> u32 {
        self.after.points().get(arc as usize).map_or(0, |(point, _)| self.before.owner(*point))
    }

    /// Whether the joiner gets an arc.
    fn moves(&self, arc: u32) -> bool {
        self.after.points().get(arc as usize).is_some_and(|(_, node)| *node == self.members)
    }
}

/// An ownership record for an arc that has moved other than by the join.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Title {
    pub(super) arc: u32,
    /// The arc's ownership version, starting at 1. Version 0 is ownership by the initial ring or the join.
    pub(super) number: u32,
    /// The new owner, which takes over once it has the last writes.
    pub(super) owner: u32,
    /// The previous owner.
    pub(super) giver: u32,
}

impl Title {
    /// Packs the title into two `u64` values for digests.
    pub(super) fn words(&self) -> [u64; 2] {
        let pair = |a: u32, b: u32| u64::from(a) << 32 | u64::from(b);
        [pair(self.arc, self.number), pair(self.owner, self.giver)]
    }
}

/// One server's view of ownership.
#[derive(Clone, Debug)]
pub(super) struct Chart {
    pub(super) rings: Arc<Rings>,
    pub(super) me: u32,
    /// Whether this server has handed over to the joiner.
    pub(super) given: bool,
    /// Old owners known to have handed over to the joiner.
    pub(super) moved: Set<u32>,
    /// Whether the joiner is known to have started.
    pub(super) joined: bool,
    /// The servers that are known to be leaving or to have left.
    pub(super) out: Set<u32>,
    /// The latest title of each arc that has one.
    pub(super) titles: Map<u32, Title>,
}

impl Chart {
    pub(super) fn new(rings: Arc<Rings>, me: u32) -> Self {
        let joined = me == rings.members;
        let (moved, out, titles) = (Set::new(), Set::new(), Map::new());
        Self { rings, me, given: false, moved, joined, out, titles }
    }

    pub(super) fn joiner(&self) -> u32 {
        self.rings.members
    }

    /// Whether this server is leaving, or has left.
    pub(super) fn leaves(&self) -> bool {
        self.out.contains(&self.me)
    }

    pub(super) fn arcs(&self) -> impl Iterator<Item = u32> + use<> {
        0..self.rings.after.points().len() as u32
    }

    /// An arc's owner, as far as this server knows.
    pub(super) fn owner(&self, arc: u32) -> u32 {
        if let Some(title) = self.titles.get(&arc) {
            return title.owner;
        }
        let first = self.rings.first(arc);
        // A server that has handed over assumes that the others have too.
        let gone = self.given || self.moved.contains(&first);
        if gone && self.rings.moves(arc) { self.joiner() } else { first }
    }

    /// Whether this server may serve an arc.
    pub(super) fn owns(&self, arc: u32) -> bool {
        if let Some(title) = self.titles.get(&arc) {
            return title.owner == self.me;
        }
        let first = self.rings.first(arc);
        if self.me == self.joiner() {
            self.rings.moves(arc) && self.moved.contains(&first)
        } else {
            first == self.me && !(self.given && self.rings.moves(arc))
        }
    }

    /// An arc's rightful owner: the next server clockwise that is present and not leaving, if there is one.
    pub(super) fn heir(&self, arc: u32) -> Option<u32> {
        let points = self.rings.after.points();
        let there = |node: &u32| !self.out.contains(node) && (self.joined || *node != self.joiner());
        let (before, from) = points.split_at((arc as usize).min(points.len()));
        from.iter().chain(before).map(|(_, node)| *node).find(there)
    }

    /// Whether an arc's keys should be copied to the server `to`.
    pub(super) fn due(&self, arc: u32, to: u32) -> bool {
        if self.owns(arc) {
            return self.heir(arc) == Some(to);
        }
        // Answer late requests from the joiner.
        !self.leaves() && to == self.joiner() && self.rings.first(arc) == self.me && self.owner(arc) == to
    }

    /// Whether `heir` should take over any arc from `from`.
    pub(super) fn inherits(&self, heir: u32, from: u32) -> bool {
        heir != from && self.arcs().any(|arc| self.owner(arc) == from && self.heir(arc) == Some(heir))
    }

    /// Creates titles for the arcs that this server now hands to `heir`, except those that the join already
    /// covers.
    pub(super) fn grant(&self, heir: u32) -> Vec<Title> {
        let ruled = |arc: u32| {
            heir == self.joiner()
                && !self.leaves()
                && !self.titles.contains_key(&arc)
                && self.rings.moves(arc)
        };
        let given =
            self.arcs().filter(|arc| self.owns(*arc) && self.heir(*arc) == Some(heir) && !ruled(*arc));
        let title = |arc: u32| {
            let number = self.titles.get(&arc).map_or(0, |title| title.number) + 1;
            Title { arc, number, owner: heir, giver: self.me }
        };
        given.map(title).collect()
    }

    /// Selects the titles from `from` that are new to this server.
    ///
    /// A server becomes an owner only through a handover from the previous owner (`handed`), because that
    /// carries the last writes. It ignores titles that it granted itself, which it has on disk.
    pub(super) fn news(&self, from: u32, titles: &[Title], handed: bool) -> Vec<Title> {
        let new = |title: &Title| {
            let gives = handed && title.giver == from;
            let mut title = *title;
            if title.owner == self.me && !gives {
                // The handover has not arrived, so the previous owner still counts.
                (title.number, title.owner) = (title.number.saturating_sub(1), title.giver);
            }
            let newer = self.titles.get(&title.arc).is_none_or(|known| {
                // After a crash, a server may grant the same version again. Trust the arc's previous or new
                // owner.
                let told = title.number == known.number && (gives || title.owner == from);
                title.number > known.number || told && title != *known
            });
            (newer && title.giver != self.me).then_some(title)
        };
        titles.iter().filter_map(new).collect()
    }

    pub(super) fn note(&mut self, titles: &[Title]) {
        self.titles.extend(titles.iter().map(|title| (title.arc, *title)));
    }
}
