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
use super::server::{AfterSync, Server};
use super::version::{Versions, digest_of};
use netsplit_parts::merkle;
use netsplit_parts::merkle::{DEPTH, LEAVES, RingRange};
use netsplit_parts::names;

const PARTNER: Purpose = Purpose::named("dynamo.trees");

#[derive(Clone, Debug, Default)]
pub(crate) struct AntiEntropy {
    round: u64,
    /// The most recent tree branch that differed, down to its objects, for display.
    pub branch: Vec<TreeRow>,
}

impl Server {
    fn partition_range(&self, partition: u32) -> RingRange {
        let count = self.ring.owners.len() as u128;
        let start = |partition: u32| (u128::from(partition) << 64).div_ceil(count) as u64;
        RingRange { start: start(partition).wrapping_sub(1), end: start(partition + 1).wrapping_sub(1) }
    }

    /// Computes the Merkle leaves of these partitions.
    fn build_trees(&self, partitions: &[u32]) -> Map<u32, [u64; LEAVES]> {
        let mut trees: Map<u32, [u64; LEAVES]> =
            partitions.iter().map(|partition| (*partition, [0; LEAVES])).collect();
        for (key, object) in self.store.objects.iter() {
            let partition = self.ring.partition(object.position);
            let leaf = merkle::leaf_index(&self.partition_range(partition), object.position);
            if let Some(tree) = trees.get_mut(&partition) {
                tree[leaf] ^= digest::of(&[*key, digest_of(&object.versions)]);
            }
        }
        trees
    }

    /// The root hash of a partition's Merkle tree.
    pub(super) fn merkle_root(&self, partition: u32) -> u64 {
        self.build_trees(&[partition]).get(&partition).map_or(0, |tree| merkle::node_hash(tree, 0, 0))
    }

    /// The keys under these leaves, with the digests of their versions.
    fn keys_under(&self, leaves: &[(u32, u8)]) -> Vec<(u64, u64)> {
        let is_under = |position: u64| {
            let partition = self.ring.partition(position);
            leaves
                .contains(&(partition, merkle::leaf_index(&self.partition_range(partition), position) as u8))
        };
        let objects = self.store.objects.iter().filter(|(_, object)| is_under(object.position));
        objects.map(|(key, object)| (*key, digest_of(&object.versions))).collect()
    }

    /// Picks a random peer, and sends it the Merkle roots of the partitions that they share.
    pub(super) fn start_anti_entropy(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.anti_entropy.round += 1;
        let me = self.me.0;
        let shared = |node: u32| -> Vec<u32> {
            let partitions = 0..self.ring.owners.len() as u32;
            partitions
                .filter(|partition_index| {
                    self.ring.is_home(me, *partition_index) && self.ring.is_home(node, *partition_index)
                })
                .collect()
        };
        let others = self.ring.members.iter().copied().filter(|node| *node != me && self.is_healthy(*node));
        let others: Vec<u32> = others.filter(|node| !shared(*node).is_empty()).collect();
        let random_draw = ctx.draw(PARTNER, self.anti_entropy.round);
        let Some(node) = others.get(draw::below(random_draw, others.len().max(1) as u32) as usize) else {
            return;
        };
        let trees = self.build_trees(&shared(*node));
        let roots = trees.iter().map(|(partition, tree)| (*partition, 0, merkle::node_hash(tree, 0, 0)));
        self.send(NodeId(*node), Dynamo::MerkleTree(0, roots.collect()), ctx);
    }

    /// Compares a peer's tree nodes with the local ones, and answers each mismatch with the next level down.
    pub(super) fn compare_tree_level(
        &mut self,
        from: NodeId,
        level: u8,
        nodes: &[(u32, u8, u64)],
        ctx: &mut Ctx<'_, Self>,
    ) {
        let partitions: Vec<u32> = nodes.iter().map(|(partition, ..)| *partition).collect();
        let trees = self.build_trees(&partitions);
        let local_hash = |partition: u32, level: u8, index: u8| {
            trees.get(&partition).map_or(0, |tree| merkle::node_hash(tree, level, index))
        };
        let differing =
            nodes.iter().filter(|(partition, index, hash)| local_hash(*partition, level, *index) != *hash);
        let differing: Vec<(u32, u8)> = differing.map(|(partition, index, _)| (*partition, *index)).collect();
        if differing.is_empty() {
            return;
        }
        let message = if level < DEPTH {
            let children = differing
                .iter()
                .flat_map(|(partition, index)| [(*partition, 2 * index), (*partition, 2 * index + 1)]);
            let children = children
                .map(|(partition, index)| (partition, index, local_hash(partition, level + 1, index)));
            Dynamo::MerkleTree(level + 1, children.collect())
        } else {
            let keys = self.keys_under(&differing);
            Dynamo::MerkleLeaves(differing.into(), keys.into())
        };
        self.send(from, message, ctx);
    }

    /// Compares the keys under mismatched leaves, and starts to exchange the objects that differ.
    pub(super) fn compare_leaves(
        &mut self,
        from: NodeId,
        leaves: &[(u32, u8)],
        keys: &[(u64, u64)],
        ctx: &mut Ctx<'_, Self>,
    ) {
        let local_keys = self.keys_under(leaves);
        let to_send: Vec<u64> =
            local_keys.iter().filter(|key| !keys.contains(key)).map(|(key, _)| *key).collect();
        let to_request: Vec<u64> =
            keys.iter().filter(|key| !local_keys.contains(key)).map(|(key, _)| *key).collect();
        let mut differing = to_send.clone();
        differing.extend(to_request.iter().filter(|key| !to_send.contains(key)));
        let Some(first) = differing.first().copied() else { return };
        ctx.note(|| Text::new("dynamo-differ").with("node", from).with("count", differing.len() as u64));
        self.anti_entropy.branch = self.branch_rows(first, &differing);
        let objects = to_send.iter().map(|key| (*key, self.store.versions(*key))).collect();
        self.after_sync(AfterSync::Send(from, Dynamo::Sync(objects, to_request.into())), ctx);
    }

    /// The path from the root to a differing object, and the other differing objects in its leaf.
    fn branch_rows(&self, key: u64, differing: &[u64]) -> Vec<TreeRow> {
        let position = super::ring::ring_position(key);
        let partition = self.ring.partition(position);
        let mut range = self.partition_range(partition);
        let row = |depth: u8, label: String| TreeRow { depth, label, value: "differs".to_owned(), hue: 1 };
        let mut rows = vec![row(0, format!("partition {}", partition + 1))];
        for depth in 1..=DEPTH {
            let middle = range.start.wrapping_add((merkle::size(&range) / 2) as u64);
            let half = RingRange { start: range.start, end: middle };
            range = if merkle::contains(&half, position) {
                half
            } else {
                RingRange { start: middle, end: range.end }
            };
            rows.push(row(depth, format!("{:04x}…{:04x}", range.start >> 48, range.end >> 48)));
        }
        let in_leaf =
            differing.iter().filter(|key| merkle::contains(&range, super::ring::ring_position(**key)));
        rows.extend(in_leaf.map(|key| row(DEPTH + 1, names::format_key(*key))));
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
            let has_changed = self.store_repair((from, RepairKind::AntiEntropy), *key, versions, ctx);
            if has_changed {
                self.anti_entropy_repairs += 1;
            }
        }
        let objects = wanted.iter().map(|key| (*key, self.store.versions(*key))).collect();
        let answer = AfterSync::Send(from, Dynamo::Sync(objects, Arc::new([])));
        self.after_sync(if wanted.is_empty() { AfterSync::Nothing } else { answer }, ctx);
    }
}
