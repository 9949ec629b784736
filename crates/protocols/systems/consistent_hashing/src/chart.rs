//! Who owns what: the ring, known to all as a function of the first members, and what a server knows of the moves on it.
//!
//! An arc is what lies between two neighbouring points of the ring with the joiner. The join moves arcs by a rule: those
//! before the joiner's points are its own once their old owner has handed over. Any other move gives an arc a title.

use std::sync::Arc;

use netsplit_sim::small::{Map, Set};

use netsplit_parts::hashing::{Ring, ring_position};

/// Keys from here on are stock: data that is there to be moved and that no client touches.
pub(super) const STOCK: u64 = 1 << 40;

/// The rings before and after the join.
#[derive(Debug)]
pub(super) struct Rings {
    pub(super) before: Ring,
    pub(super) after: Ring,
    pub(super) members: u32,
    /// Shares of the stock that move with the join: on the ring, and if keys were placed by hash modulo N.
    pub(super) moved_share: f64,
    pub(super) modulo_share: f64,
    /// Shares of the stock that each of the first members has at first.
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

    /// The arc that a key lies on.
    pub(super) fn arc(&self, key: u64) -> u32 {
        self.after.successor_index(Self::place(key)) as u32
    }

    /// Who had an arc at first.
    pub(super) fn first(&self, arc: u32) -> u32 {
        self.after.points().get(arc as usize).map_or(0, |(point, _)| self.before.owner(*point))
    }

    /// Whether the joiner gets an arc.
    fn moves(&self, arc: u32) -> bool {
        self.after.points().get(arc as usize).is_some_and(|(_, node)| *node == self.members)
    }
}

/// That an arc has changed hands otherwise than by the rule of the join.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Title {
    pub(super) arc: u32,
    /// Which of the arc's titles this is, from 1 on; 0 for what one has by the ring or the join.
    pub(super) number: u32,
    /// Who has it, or will have it once it has the last writes.
    pub(super) owner: u32,
    /// Who gave it.
    pub(super) giver: u32,
}

impl Title {
    /// It in two words, for digests.
    pub(super) fn words(&self) -> [u64; 2] {
        let pair = |a: u32, b: u32| u64::from(a) << 32 | u64::from(b);
        [pair(self.arc, self.number), pair(self.owner, self.giver)]
    }
}

/// What one server knows.
#[derive(Clone, Debug)]
pub(super) struct Chart {
    pub(super) rings: Arc<Rings>,
    pub(super) me: u32,
    /// As an old owner: what the joiner gets by the rule has been handed over.
    pub(super) given: bool,
    /// Old owners known to have handed over to the joiner.
    pub(super) moved: Set<u32>,
    /// Whether the joiner is known to be there.
    pub(super) joined: bool,
    /// Servers known to leave, or to have left.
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

    /// Who owns an arc, as far as this server knows.
    pub(super) fn owner(&self, arc: u32) -> u32 {
        if let Some(title) = self.titles.get(&arc) {
            return title.owner;
        }
        let first = self.rings.first(arc);
        // Who has stopped answering takes it that the others have as well.
        let gone = self.given || self.moved.contains(&first);
        if gone && self.rings.moves(arc) { self.joiner() } else { first }
    }

    /// Whether this server may answer for an arc.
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

    /// Who is to have an arc: the next server clockwise that is there and stays. Nobody where all leave.
    pub(super) fn heir(&self, arc: u32) -> Option<u32> {
        let points = self.rings.after.points();
        let there = |node: &u32| !self.out.contains(node) && (self.joined || *node != self.joiner());
        let (before, from) = points.split_at((arc as usize).min(points.len()));
        from.iter().chain(before).map(|(_, node)| *node).find(there)
    }

    /// Whether a server that asks for copies gets those of an arc.
    pub(super) fn due(&self, arc: u32, to: u32) -> bool {
        if self.owns(arc) {
            return self.heir(arc) == Some(to);
        }
        // Late questions of the joiner.
        !self.leaves() && to == self.joiner() && self.rings.first(arc) == self.me && self.owner(arc) == to
    }

    /// Whether a server is to have an arc that another one owns.
    pub(super) fn inherits(&self, heir: u32, from: u32) -> bool {
        heir != from && self.arcs().any(|arc| self.owner(arc) == from && self.heir(arc) == Some(heir))
    }

    /// Titles for all that an heir gets from this server now, but for what the rule of the join gives.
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

    /// What is new to this server of the titles that another one tells. Its own arcs it takes only from who gives them, with
    /// the last writes (`handed`): hearsay makes no owner. What it gave itself it knows from its disk.
    pub(super) fn news(&self, from: u32, titles: &[Title], handed: bool) -> Vec<Title> {
        let new = |title: &Title| {
            let gives = handed && title.giver == from;
            let mut title = *title;
            if title.owner == self.me && !gives {
                // Not taken yet: until then it is the giver's.
                (title.number, title.owner) = (title.number.saturating_sub(1), title.giver);
            }
            let newer = self.titles.get(&title.arc).is_none_or(|known| {
                // A giver that crashed may give anew under the same number: who gives or has the arc knows.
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
