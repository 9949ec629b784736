//! Anti-entropy (section 4.7 of the paper). Two nodes compare the Merkle trees of their shared partitions
//! from the roots down, and exchange the objects that differ.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::{Text, TreeRow};

use super::message::Dynamo;
use super::scene::RepairKind;
use super::server::{Server, Then};
use super::version::{Versions, digest_of};
use netsplit_parts::merkle;
use netsplit_parts::merkle::{DEPTH, LEAVES, RingRange};
use netsplit_parts::names;

const PARTNER: Purpose = Purpose::named("dynamo.trees");

/// A node's anti-entropy state.
#[derive(Clone, Debug, Default)]
pub struct Trees {
    turn: u64,
    /// The most recent tree branch that differed, down to its objects, for display.
    pub branch: Vec<TreeRow>,
}

impl Server {
    /// The ring range of a partition.
    fn span(&self, partition: u32) -> RingRange {
        let count = self.ring.owners.len() as u128;
        let start = |partition: u32| (u128::from(partition) << 64).div_ceil(count) as u64;
        (start(partition).wrapping_sub(1), start(partition + 1).wrapping_sub(1))
    }

    /// Computes the Merkle leaves of these partitions.
    fn grow(&self, partitions: &[u32]) -> Map<u32, [u64; LEAVES]> {
        let mut trees: Map<u32, [u64; LEAVES]> =
            partitions.iter().map(|partition| (*partition, [0; LEAVES])).collect();
        for (key, held) in self.store.objects.iter() {
            let partition = self.ring.partition(held.place);
            let leaf = merkle::leaf_index(&self.span(partition), held.place);
            if let Some(tree) = trees.get_mut(&partition) {
                tree[leaf] ^= digest::of(&[*key, digest_of(&held.versions)]);
            }
        }
        trees
    }

    /// The root hash of a partition's Merkle tree.
    pub(super) fn merkle_root(&self, partition: u32) -> u64 {
        self.grow(&[partition]).get(&partition).map_or(0, |tree| merkle::node_hash(tree, 0, 0))
    }

    /// The keys under these leaves, with the digests of their versions.
    fn under(&self, parts: &[(u32, u8)]) -> Vec<(u64, u64)> {
        let is_under = |place: u64| {
            let partition = self.ring.partition(place);
            parts.contains(&(partition, merkle::leaf_index(&self.span(partition), place) as u8))
        };
        let own = self.store.objects.iter().filter(|(_, held)| is_under(held.place));
        own.map(|(key, held)| (*key, digest_of(&held.versions))).collect()
    }

    /// Picks a random peer, and sends it the Merkle roots of the partitions that they share.
    pub(super) fn compare(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.trees.turn += 1;
        let me = self.me.0;
        let shared = |node: u32| -> Vec<u32> {
            let all = 0..self.ring.owners.len() as u32;
            all.filter(|at| self.ring.is_home(me, *at) && self.ring.is_home(node, *at)).collect()
        };
        let others = self.ring.members.iter().copied().filter(|node| *node != me && self.is_well(*node));
        let others: Vec<u32> = others.filter(|node| !shared(*node).is_empty()).collect();
        let word = ctx.draw(PARTNER, self.trees.turn);
        let Some(node) = others.get(draw::below(word, others.len().max(1) as u32) as usize) else { return };
        let trees = self.grow(&shared(*node));
        let roots = trees.iter().map(|(partition, tree)| (*partition, 0, merkle::node_hash(tree, 0, 0)));
        self.say(NodeId(*node), Dynamo::Tree(0, roots.collect()), ctx);
    }

    /// Compares a peer's tree nodes with the local ones, and answers each mismatch with the next level down.
    pub(super) fn descend(
        &mut self,
        from: NodeId,
        level: u8,
        nodes: &[(u32, u8, u64)],
        ctx: &mut Ctx<'_, Self>,
    ) {
        let partitions: Vec<u32> = nodes.iter().map(|(partition, ..)| *partition).collect();
        let trees = self.grow(&partitions);
        let own = |partition: u32, level: u8, at: u8| {
            trees.get(&partition).map_or(0, |tree| merkle::node_hash(tree, level, at))
        };
        let differ = nodes.iter().filter(|(partition, at, hash)| own(*partition, level, *at) != *hash);
        let differ: Vec<(u32, u8)> = differ.map(|(partition, at, _)| (*partition, *at)).collect();
        if differ.is_empty() {
            return;
        }
        let message = if level < DEPTH {
            let below =
                differ.iter().flat_map(|(partition, at)| [(*partition, 2 * at), (*partition, 2 * at + 1)]);
            let below = below.map(|(partition, at)| (partition, at, own(partition, level + 1, at)));
            Dynamo::Tree(level + 1, below.collect())
        } else {
            let keys = self.under(&differ);
            Dynamo::Leaves(differ.into(), keys.into())
        };
        self.say(from, message, ctx);
    }

    /// Compares the keys under mismatched leaves, and starts to exchange the objects that differ.
    pub(super) fn leaves(
        &mut self,
        from: NodeId,
        parts: &[(u32, u8)],
        keys: &[(u64, u64)],
        ctx: &mut Ctx<'_, Self>,
    ) {
        let own = self.under(parts);
        let gives: Vec<u64> = own.iter().filter(|key| !keys.contains(key)).map(|(key, _)| *key).collect();
        let wants: Vec<u64> = keys.iter().filter(|key| !own.contains(key)).map(|(key, _)| *key).collect();
        let mut differ = gives.clone();
        differ.extend(wants.iter().filter(|key| !gives.contains(key)));
        let Some(first) = differ.first().copied() else { return };
        ctx.note(|| Text::new("dynamo-differ").with("node", from).with("count", differ.len() as u64));
        self.trees.branch = self.branch(first, &differ);
        let objects = gives.iter().map(|key| (*key, self.store.versions(*key))).collect();
        self.confirm(Then::Say(from, Dynamo::Sync(objects, wants.into())), false, ctx);
    }

    /// The path from the root to a differing object, and the other differing objects in its leaf.
    fn branch(&self, key: u64, differ: &[u64]) -> Vec<TreeRow> {
        let at = super::ring::place(key);
        let partition = self.ring.partition(at);
        let mut span = self.span(partition);
        let row = |depth: u8, label: String| TreeRow { depth, label, value: "differs".to_owned(), hue: 1 };
        let mut rows = vec![row(0, format!("partition {}", partition + 1))];
        for depth in 1..=DEPTH {
            let middle = span.0.wrapping_add((merkle::size(&span) / 2) as u64);
            let half = (span.0, middle);
            span = if merkle::contains(&half, at) { half } else { (middle, span.1) };
            rows.push(row(depth, format!("{:04x}…{:04x}", span.0 >> 48, span.1 >> 48)));
        }
        let beside = differ.iter().filter(|key| merkle::contains(&span, super::ring::place(**key)));
        rows.extend(beside.map(|key| row(DEPTH + 1, names::format_key(*key))));
        rows
    }

    /// Merges a peer's objects, and sends back the ones that it requested.
    pub(super) fn synchronize(
        &mut self,
        from: NodeId,
        objects: &[(u64, Versions)],
        wanted: &[u64],
        ctx: &mut Ctx<'_, Self>,
    ) {
        for (key, versions) in objects {
            self.synced += u64::from(self.keep_repair((from, RepairKind::AntiEntropy), *key, versions, ctx));
        }
        let objects = wanted.iter().map(|key| (*key, self.store.versions(*key))).collect();
        let answer = Then::Say(from, Dynamo::Sync(objects, Arc::new([])));
        self.confirm(if wanted.is_empty() { Then::Rest } else { answer }, false, ctx);
    }
}
