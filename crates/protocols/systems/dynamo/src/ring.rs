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
pub struct MembershipChange {
    /// The time of issue, by the node's clock.
    pub(crate) time: Nanos,
    /// The node that joins or leaves.
    pub(crate) node: u32,
    /// True for a join, and false for a leave.
    pub(crate) joins: bool,
}

/// An object's position on the ring, from the MD5 hash of its key.
pub(crate) fn ring_position(key: u64) -> u64 {
    keyhash::md5_position(names::raw_key(key).as_bytes())
}

/// The static cluster layout, which all nodes share.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    /// Settings that all nodes have to share.
    pub config: Config,
    /// The number of initial members. The first two are seeds, which every node knows.
    pub members: u32,
    /// The datacenter of each node.
    pub zones: Vec<u16>,
    pub seed: u64,
}

/// The token assignment and the preference lists.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ring {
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
    pub(crate) fn of(plan: &Plan, history: &[MembershipChange]) -> Self {
        let count = plan.config.partitions;
        let key = draw::join(draw::mix(plan.seed), TOKEN.0);
        let mut order: Vec<u32> = (0..count).collect();
        sort_by_key(&mut order, |partition| draw::keyed(key, u64::from(*partition)));
        let mut ring = Self { members: (0..plan.members).collect(), ..Self::default() };
        ring.owners = vec![0; count as usize];
        for (index, partition) in order.iter().enumerate() {
            ring.owners[*partition as usize] = index as u32 % plan.members.max(1);
        }
        for change in history {
            let seed = draw::join(key, change.time ^ u64::from(change.node) << 48);
            match ring.members.iter().position(|member| *member == change.node) {
                None if change.joins => ring.join(change.node, seed),
                Some(index) if !change.joins && ring.members.len() > 1 => {
                    ring.members.remove(index);
                    ring.leave(change.node, seed);
                }
                _ => {}
            }
        }
        ring.copies = (plan.config.copies as usize).min(ring.members.len());
        for partition in 0..count as usize {
            let list = ring.preference_list(partition, &plan.zones);
            ring.lists.extend(list);
        }
        ring
    }

    pub(crate) fn tokens(&self, node: u32) -> usize {
        self.owners.iter().filter(|owner| **owner == node).count()
    }

    fn join(&mut self, node: u32, seed: u64) {
        self.members.push(node);
        netsplit_sim::small::sort(&mut self.members);
        for step in 0..(self.owners.len() / self.members.len()) as u64 {
            let others = self.members.iter().copied().filter(|other| *other != node);
            let Some(donor) = others.max_by_key(|other| (self.tokens(*other), u32::MAX - other)) else {
                return;
            };
            let donor_tokens = self.owners.iter().enumerate().filter(|(_, owner)| **owner == donor);
            let donor_tokens: Vec<usize> = donor_tokens.map(|(index, _)| index).collect();
            let Some(index) =
                donor_tokens.get(draw::below(draw::keyed(seed, step), donor_tokens.len() as u32) as usize)
            else {
                return;
            };
            self.owners[*index] = node;
        }
    }

    fn leave(&mut self, node: u32, seed: u64) {
        for index in 0..self.owners.len() {
            if self.owners[index] != node {
                continue;
            }
            let fewest_tokens = self.members.iter().map(|member| self.tokens(*member)).min().unwrap_or(0);
            let candidates =
                self.members.iter().copied().filter(|member| self.tokens(*member) == fewest_tokens);
            let candidates: Vec<u32> = candidates.collect();
            let recipient = draw::below(draw::keyed(seed, index as u64), candidates.len() as u32) as usize;
            self.owners[index] = candidates[recipient];
        }
    }

    /// Builds a preference list: each member once, in clockwise order, alternating between datacenters.
    fn preference_list(&self, partition: usize, zones: &[u16]) -> Vec<u32> {
        let mut remaining: Vec<u32> = Vec::with_capacity(self.members.len());
        for owner in self.owners[partition..].iter().chain(&self.owners[..partition]) {
            if !remaining.contains(owner) {
                remaining.push(*owner);
            }
        }
        // Members without tokens come last.
        remaining.extend(
            self.members.iter().copied().filter(|member| !remaining.contains(member)).collect::<Vec<_>>(),
        );
        let zone = |node: u32| zones.get(node as usize).copied().unwrap_or_default();
        let (mut list, mut used_zones): (Vec<u32>, Vec<u16>) =
            (Vec::with_capacity(remaining.len()), Vec::new());
        while !remaining.is_empty() {
            match remaining.iter().position(|node| !used_zones.contains(&zone(*node))) {
                Some(index) => {
                    let node = remaining.remove(index);
                    used_zones.push(zone(node));
                    list.push(node);
                }
                None => used_zones.clear(),
            }
        }
        list
    }

    /// The partition that contains a ring position.
    pub(crate) fn partition(&self, position: u64) -> u32 {
        ((u128::from(position) * self.owners.len() as u128) >> 64) as u32
    }

    /// A partition's preference list: all members.
    pub(crate) fn list(&self, partition: u32) -> &[u32] {
        let first = partition as usize * self.members.len();
        self.lists.get(first..first + self.members.len()).unwrap_or_default()
    }

    /// A partition's home replicas: the first N nodes of its preference list.
    pub(crate) fn homes(&self, partition: u32) -> &[u32] {
        let list = self.list(partition);
        &list[..self.copies.min(list.len())]
    }

    /// Whether a node is a home replica of a partition.
    pub(crate) fn is_home(&self, node: u32, partition: u32) -> bool {
        self.homes(partition).contains(&node)
    }
}
