//! Partitions of equal size, each with a token that some node has, and preference lists.
//!
//! This is the paper's third strategy: with Q partitions and S nodes each has Q/S tokens. Who joins takes tokens from those that
//! have most, and who leaves spreads its own over those that have fewest. Every node works that out from the same history of
//! joins and leaves, in the order of their times of issue, and so all come to the same assignment once they know the same.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::small::sort_by_key;
use netsplit_sim::time::Nanos;

use super::params::Config;
use netsplit_parts::{keyhash, names};

const TOKEN: Purpose = Purpose::named("dynamo.token");

/// Somebody joined or left: by the time of issue, as the node's clock had it where an operator said so.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Issue {
    /// When (ns).
    pub time: Nanos,
    /// Who.
    pub node: u32,
    /// It joined.
    pub joins: bool,
}

/// Place of an object on the ring: the MD5 of its key.
#[must_use]
pub fn place(key: u64) -> u64 {
    keyhash::md5_position(names::format_key(key).as_bytes())
}

/// What is the same for all nodes.
#[derive(Clone, Debug)]
pub struct Plan {
    /// Settings that all nodes have to share.
    pub config: Config,
    /// Nodes that are members from the start. The first two are seeds, which every node knows.
    pub members: u32,
    /// The datacentre of each node.
    pub zones: Vec<u16>,
    /// The run's seed.
    pub seed: u64,
}

/// Who has which tokens, and where each partition is.
#[derive(Clone, Debug, Default)]
pub struct Ring {
    /// Members, in order.
    pub members: Vec<u32>,
    /// By partition: who has its token.
    pub owners: Vec<u32>,
    /// By partition: all members in the order in which they are to have it.
    lists: Vec<u32>,
    copies: usize,
}

impl Ring {
    /// After this history.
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

    /// All members as they come on the ring from the end of a partition on, each once, and spread over datacentres.
    fn walk(&self, partition: usize, zones: &[u16]) -> Vec<u32> {
        let mut left: Vec<u32> = Vec::with_capacity(self.members.len());
        for owner in self.owners[partition..].iter().chain(&self.owners[..partition]) {
            if !left.contains(owner) {
                left.push(*owner);
            }
        }
        // Who has no token comes last.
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

    /// The partition of a place.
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

    /// The first N of it: the nodes that are to have the partition.
    #[must_use]
    pub fn homes(&self, partition: u32) -> &[u32] {
        let list = self.list(partition);
        &list[..self.copies.min(list.len())]
    }

    /// Whether a node is one of them.
    #[must_use]
    pub fn is_home(&self, node: u32, partition: u32) -> bool {
        self.homes(partition).contains(&node)
    }
}
