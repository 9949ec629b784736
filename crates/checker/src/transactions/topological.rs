//! An order of nodes in which every edge leads forward, kept while edges are added (Pearce and Kelly, 2006): an edge that fits
//! costs nothing more, and any other one moves only nodes between its ends.

use std::collections::BTreeSet;

use super::history::NONE;

/// Edges by one of their ends: the last one of each node, and the one before each.
#[derive(Clone, Debug, Default)]
struct Ends {
    last: Vec<u32>,
    list: Vec<(u32, u32)>,
}

impl Ends {
    fn add(&mut self, node: u32, other: u32) {
        self.list.push((other, self.last[node as usize]));
        self.last[node as usize] = self.list.len() as u32 - 1;
    }

    fn of(&self, node: u32) -> impl Iterator<Item = u32> {
        let mut at = self.last[node as usize];
        core::iter::from_fn(move || {
            let (other, before) = *self.list.get(at as usize)?;
            at = before;
            Some(other)
        })
    }
}

/// Nodes in an order that every edge follows.
#[derive(Clone, Debug, Default)]
pub(super) struct Sorted {
    /// The place of each node.
    places: Vec<u32>,
    outgoing: Ends,
    incoming: Ends,
}

impl Sorted {
    /// A new node, after all others.
    pub fn node(&mut self) -> u32 {
        let node = self.places.len() as u32;
        self.places.push(node);
        self.outgoing.last.push(NONE);
        self.incoming.last.push(NONE);
        node
    }

    /// Adds an edge; whether it makes no cycle.
    #[must_use]
    pub fn add(&mut self, from: u32, to: u32) -> bool {
        let (first, last) = (self.places[to as usize], self.places[from as usize]);
        if first <= last {
            let after = self.near(to, &self.outgoing, |place| place <= last);
            if from == to || after.contains(&from) {
                return false;
            }
            let before = self.near(from, &self.incoming, |place| place >= first);
            self.arrange(before, after);
        }
        self.outgoing.add(from, to);
        self.incoming.add(to, from);
        true
    }

    /// What can be reached from a node, as far as places are `within`.
    fn near(&self, node: u32, edges: &Ends, within: impl Fn(u32) -> bool) -> Vec<u32> {
        let (mut all, mut at) = (vec![node], 0);
        let mut met = BTreeSet::from([node]);
        while at < all.len() {
            for other in edges.of(all[at]) {
                if within(self.places[other as usize]) && met.insert(other) {
                    all.push(other);
                }
            }
            at += 1;
        }
        all
    }

    /// Puts the ones before the others, into the places that they have together.
    fn arrange(&mut self, mut ones: Vec<u32>, mut others: Vec<u32>) {
        ones.sort_unstable_by_key(|node| self.places[*node as usize]);
        others.sort_unstable_by_key(|node| self.places[*node as usize]);
        ones.append(&mut others);
        let mut places: Vec<u32> = ones.iter().map(|node| self.places[*node as usize]).collect();
        places.sort_unstable();
        for (node, place) in ones.iter().zip(places) {
            self.places[*node as usize] = place;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::Dice;

    #[test]
    fn an_edge_is_refused_if_it_closes_a_cycle() {
        let mut dice = Dice(7);
        let mut refused = 0;
        for _ in 0..500 {
            let count = 2 + dice.below(9) as u32;
            let mut sorted = Sorted::default();
            for node in 0..count {
                assert_eq!(sorted.node(), node);
            }
            // Whether one node is reached from another, by all edges so far.
            let mut reached = vec![vec![false; count as usize]; count as usize];
            for _ in 0..30 {
                let [from, to] = [(); 2].map(|()| dice.below(u64::from(count)) as usize);
                let cycle = from == to || reached[to][from];
                assert_eq!(sorted.add(from as u32, to as u32), !cycle);
                refused += u32::from(cycle);
                if cycle {
                    continue;
                }
                let beyond = reached[to].clone();
                for (_, row) in reached.iter_mut().enumerate().filter(|(one, row)| *one == from || row[from])
                {
                    row.iter_mut().zip(&beyond).for_each(|(reached, beyond)| *reached |= *beyond);
                    row[to] = true;
                }
                for (from, row) in reached.iter().enumerate() {
                    let forward = |to: usize| sorted.places[from] < sorted.places[to];
                    assert!(row.iter().enumerate().all(|(to, reached)| !reached || forward(to)));
                }
            }
        }
        assert!(refused > 1_000);
    }
}
