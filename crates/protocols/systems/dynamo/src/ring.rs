//! Equal partitions, their tokens, and preference lists.
//!
//! This is the paper's third strategy: with Q partitions and S nodes, each node has Q/S tokens. A joining
//! node takes tokens from the nodes that have the most, and a leaving node gives its tokens to those that
//! have the fewest. Every node replays the membership history in order of issue time, so nodes with the same
//! history compute the same assignment.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::small::sort_by_key;
use netsplit_sim::time::Nanos;

use super::params::Config;
use netsplit_parts::{keyhash, names};

const TOKEN: Purpose = Purpose::named("dynamo.token");

/// A membership change. Changes are ordered by the time at which the operator issued them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Issue {
    /// The time of issue, by the node's clock (ns).
    pub time: Nanos,
    /// The node that joins or leaves.
    pub node: u32,
    /// True for a join, and false for a leave.
    pub joins: bool,
}

/// An object's position on the ring, from the MD5 hash of its key.
#[must_use]
pub fn place(key: u64) -> u64 {
    keyhash::md5_position(names::format_key(key).as_bytes())
}

/// The static cluster layout, which all nodes share.
#[derive(Clone, Debug)]
pub struct Plan {
    /// Settings that all nodes have to share.
    pub config: Config,
    /// The number of initial members. The first two are seeds, which every node knows.
    pub members: u32,
    /// The datacenter of each node.
    pub zones: Vec<u16>,
    /// The run's seed.
    pub seed: u64,
}

/// The token assignment and the preference lists.
#[derive(Clone, Debug, Default)]
pub struct Ring {
    /// Members, in order.
    pub members: Vec<u32>,
    /// The owner of each partition's token.
    pub owners: Vec<u32>,
    /// The preference lists of all partitions, concatenated.
    lists: Vec<u32>,
    copies: usize,
}

impl Ring {
    /// Builds the ring that results from a membership history.
    #[must_use]
    pub fn of(plan: &Plan, history: &[Issue]) -> Self {
        let count = plan.config.partitions;
        let key = draw::join(draw::mix(plan.seed), TOKEN.0);
        let mut order: Vec<u32> = (0..count).collect();
        sort_by_key(&mut order, |partition| draw::keyed(key, u64::from(*partition)));
        let mut ring = Self { members: (0..plan.members).collect(), ..Self::default() };
        ring.owners = vec![0; count as usize];
        for (at, partition) in order.iter().enumerate() {
            ring.owners[*partition as usize] = at as u32 % plan.members.max(1);
        }
        for issue in history {
            let word = draw::join(key, issue.time ^ u64::from(issue.node) << 48);
            match ring.members.iter().position(|member| *member == issue.node) {
                None if issue.joins => ring.join(issue.node, word),
                Some(at) if !issue.joins && ring.members.len() > 1 => {
                    ring.members.remove(at);
                    ring.leave(issue.node, word);
                }
                _ => {}
            }
        }
        ring.copies = (plan.config.copies as usize).min(ring.members.len());
        for partition in 0..count as usize {
            let list = ring.walk(partition, &plan.zones);
            ring.lists.extend(list);
        }
        ring
    }

    /// How many tokens a node has.
    #[must_use]
    pub fn tokens(&self, node: u32) -> usize {
        self.owners.iter().filter(|owner| **owner == node).count()
    }

    fn join(&mut self, node: u32, word: u64) {
        self.members.push(node);
        netsplit_sim::small::sort(&mut self.members);
        for turn in 0..(self.owners.len() / self.members.len()) as u64 {
            let others = self.members.iter().copied().filter(|other| *other != node);
            let Some(most) = others.max_by_key(|other| (self.tokens(*other), u32::MAX - other)) else {
                return;
            };
            let own = self.owners.iter().enumerate().filter(|(_, owner)| **owner == most);
            let own: Vec<usize> = own.map(|(at, _)| at).collect();
            let Some(at) = own.get(draw::below(draw::keyed(word, turn), own.len() as u32) as usize) else {
                return;
            };
            self.owners[*at] = node;
        }
    }

    fn leave(&mut self, node: u32, word: u64) {
        for at in 0..self.owners.len() {
            if self.owners[at] != node {
                continue;
            }
            let least = self.members.iter().map(|member| self.tokens(*member)).min().unwrap_or(0);
            let poor = self.members.iter().copied().filter(|member| self.tokens(*member) == least);
            let poor: Vec<u32> = poor.collect();
            let heir = draw::below(draw::keyed(word, at as u64), poor.len() as u32) as usize;
            self.owners[at] = poor[heir];
        }
    }

    /// Builds a preference list: each member once, in clockwise order, alternating between datacenters.
    fn walk(&self, partition: usize, zones: &[u16]) -> Vec<u32> {
        let mut left: Vec<u32> = Vec::with_capacity(self.members.len());
        for owner in self.owners[partition..].iter().chain(&self.owners[..partition]) {
            if !left.contains(owner) {
                left.push(*owner);
            }
        }
        // Members without tokens come last.
        left.extend(self.members.iter().copied().filter(|member| !left.contains(member)).collect::<Vec<_>>());
        let zone = |node: u32| zones.get(node as usize).copied().unwrap_or_default();
        let (mut list, mut used): (Vec<u32>, Vec<u16>) = (Vec::with_capacity(left.len()), Vec::new());
        while !left.is_empty() {
            match left.iter().position(|node| !used.contains(&zone(*node))) {
                Some(at) => {
                    let node = left.remove(at);
                    used.push(zone(node));
                    list.push(node);
                }
                None => used.clear(),
            }
        }
        list
    }

    /// The partition that contains a ring position.
    #[must_use]
    pub fn partition(&self, place: u64) -> u32 {
        ((u128::from(place) * self.owners.len() as u128) >> 64) as u32
    }

    /// A partition's preference list: all members.
    #[must_use]
    pub fn list(&self, partition: u32) -> &[u32] {
        let first = partition as usize * self.members.len();
        self.lists.get(first..first + self.members.len()).unwrap_or_default()
    }

    /// A partition's home replicas: the first N nodes of its preference list.
    #[must_use]
    pub fn homes(&self, partition: u32) -> &[u32] {
        let list = self.list(partition);
        &list[..self.copies.min(list.len())]
    }

    /// Whether a node is a home replica of a partition.
    #[must_use]
    pub fn is_home(&self, node: u32, partition: u32) -> bool {
        self.homes(partition).contains(&node)
    }
}
