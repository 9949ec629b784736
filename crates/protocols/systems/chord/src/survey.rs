//! The shape of the whole network, which no node can see. The terms are Zave's.

use netsplit_sim::view::Text;

use crate::identifiers::{Id, clockwise, is_between, name};
use crate::peer::Peer;
use crate::routing::Table;

/// A reason why the members do not all lead to one ordered ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Defect {
    NoMembers,
    /// This member has no live successor, and no ring is left.
    Broken(Id),
    /// This member has no live successor, but others still form a ring.
    Stranded(Id),
    /// These members are in different rings.
    Split(Id, Id),
    /// The successor of `node` lies beyond `skipped`, which is in the same ring.
    Disordered {
        node: Id,
        skipped: Id,
    },
}

impl Defect {
    /// Returns the description, and the nodes that it names.
    pub(crate) fn describe(self) -> (Text, Vec<Id>) {
        let (message, nodes) = match self {
            Self::NoMembers => ("breach-chord-empty", vec![]),
            Self::Broken(node) => ("breach-chord-broken", vec![node]),
            Self::Stranded(node) => ("breach-chord-stranded", vec![node]),
            Self::Split(node, other) => ("breach-chord-split", vec![node, other]),
            Self::Disordered { node, skipped } => ("breach-chord-disordered", vec![node, skipped]),
        };
        let args = ["node", "other"].into_iter().zip(&nodes);
        (args.fold(Text::new(message), |text, (arg, id)| text.with(arg, name(*id))), nodes)
    }
}

/// The *members*, which are the running nodes that have joined, in the order of their identifiers.
pub(crate) struct Survey<'a> {
    pub ids: Vec<Id>,
    pub tables: Vec<&'a Table>,
    /// The cycles of best successors. Each starts anywhere.
    pub rings: Vec<Vec<Id>>,
    list_length: usize,
}

impl<'a> Survey<'a> {
    pub(crate) fn new(peers: &'a [Peer], up: &[bool]) -> Self {
        let running = peers[0].directory.in_order().map(|(_, node)| node as usize).filter(|node| up[*node]);
        let members = running.map(|node| &peers[node]).filter(|peer| peer.is_member());
        Self::of_tables(members.map(|peer| &peer.table).collect(), peers[0].config.successors as usize)
    }

    pub(crate) fn of_tables(tables: Vec<&'a Table>, list_length: usize) -> Self {
        let ids = tables.iter().map(|table| table.id).collect();
        let survey = Self { ids, tables, rings: Vec::new(), list_length };
        Self { rings: survey.find_rings(), ..survey }
    }

    fn index(&self, id: Id) -> Option<usize> {
        self.ids.binary_search(&id).ok()
    }

    pub(crate) fn is_member(&self, id: Id) -> bool {
        self.index(id).is_some()
    }

    /// The first live node in a successor list.
    pub(crate) fn best_successor(&self, table: &Table) -> Option<Id> {
        table.successors.iter().copied().find(|id| self.is_member(*id))
    }

    fn find_rings(&self) -> Vec<Vec<Id>> {
        let (mut rings, mut is_visited) = (Vec::new(), vec![false; self.ids.len()]);
        for start in 0..self.ids.len() {
            let (mut path, mut next) = (Vec::new(), Some(start));
            while let Some(index) = next.filter(|index| !is_visited[*index]) {
                is_visited[index] = true;
                path.push(self.ids[index]);
                next = self.best_successor(self.tables[index]).and_then(|id| self.index(id));
            }
            let cycle_start = next.and_then(|index| path.iter().position(|id| *id == self.ids[index]));
            rings.extend(cycle_start.map(|position| path.split_off(position)));
        }
        rings
    }

    /// The members without a live successor.
    pub(crate) fn stranded(&self) -> impl Iterator<Item = Id> {
        self.tables.iter().filter(|table| self.best_successor(table).is_none()).map(|table| table.id)
    }

    pub(crate) fn defect(&self) -> Option<Defect> {
        match (&self.rings[..], self.stranded().next()) {
            ([], None) => Some(Defect::NoMembers),
            ([], Some(node)) => Some(Defect::Broken(node)),
            ([first, second, ..], _) => Some(Defect::Split(first[0], second[0])),
            (_, Some(node)) => Some(Defect::Stranded(node)),
            // An ordered ring does not pass its starting point before it closes.
            ([ring], None) => {
                let passing = ring.windows(2).find(|pair| is_between(pair[0], ring[0], pair[1]));
                passing.map(|pair| Defect::Disordered { node: pair[0], skipped: ring[0] })
            }
        }
    }

    /// The number of members that no successor list skips.
    pub(crate) fn principals(&self) -> u32 {
        let mut is_skipped = vec![false; self.ids.len()];
        for table in &self.tables {
            for (from, to) in [&table.id].into_iter().chain(&table.successors).zip(&table.successors) {
                let first = self.ids.partition_point(|id| id <= from);
                let following = (first..self.ids.len()).chain(0..first);
                for index in following.take_while(|index| is_between(*from, self.ids[*index], *to)) {
                    is_skipped[index] = true;
                }
            }
        }
        is_skipped.iter().filter(|is_skipped| !**is_skipped).count() as u32
    }

    /// The member before an identifier.
    pub(crate) fn predecessor(&self, id: Id) -> Option<Id> {
        self.ids[..self.ids.partition_point(|other| *other < id)].last().or(self.ids.last()).copied()
    }

    pub(crate) fn has_correct_list(&self, table: &Table) -> bool {
        clockwise(&self.ids, table.id + 1).take(self.list_length).eq(table.successors.iter().copied())
    }

    /// The members whose successor list or predecessor is not correct.
    pub(crate) fn outdated(&self) -> impl Iterator<Item = Id> {
        let is_correct =
            |table: &Table| self.has_correct_list(table) && table.predecessor == self.predecessor(table.id);
        self.tables.iter().filter(move |table| !is_correct(table)).map(|table| table.id)
    }

    /// The key's true owner, if a lookup that returned `answer` has passed over it.
    pub(crate) fn missed_owner(&self, key: Id, answer: Id) -> Option<Id> {
        clockwise(&self.ids, key).next().filter(|owner| owner.wrapping_sub(key) < answer.wrapping_sub(key))
    }
}
