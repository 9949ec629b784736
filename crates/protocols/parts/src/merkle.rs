//! Merkle trees over ranges of a hash ring, which replicas compare to find the data on which they differ.
//!
//! A range is divided into [`LEAVES`] equal parts. A leaf is the XOR of the hashes of all items in its part,
//! and an inner node is the hash of the leaves below it. A tree is stored as just its leaves.

use netsplit_sim::digest;
use netsplit_sim::view::TreeRow;

/// The number of leaves in a tree.
pub const LEAVES: usize = 8;
/// The number of levels below the root.
pub const DEPTH: u8 = LEAVES.trailing_zeros() as u8;

/// A clockwise range of ring positions that excludes `start` and includes `end`. If both are equal, it is the whole ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RingRange {
    pub start: u64,
    pub end: u64,
}

/// Returns whether `position` lies in `range`.
pub fn contains(range: &RingRange, position: u64) -> bool {
    let RingRange { start, end } = *range;
    if start < end { start < position && position <= end } else { position > start || position <= end }
}

/// Returns the number of positions in `range`.
pub fn size(range: &RingRange) -> u128 {
    let RingRange { start, end } = *range;
    match end.wrapping_sub(start) {
        0 => 1 << 64,
        size => u128::from(size),
    }
}

/// Returns the leaf that covers `position` in the tree of `range`.
pub fn leaf_index(range: &RingRange, position: u64) -> usize {
    let RingRange { start, .. } = *range;
    // The range excludes `start`, so its first position has offset 0.
    let offset = u128::from(position.wrapping_sub(start).wrapping_sub(1));
    (offset * LEAVES as u128 / size(range)) as usize
}

/// Returns the part of `range` that a leaf covers.
pub fn leaf_range(range: &RingRange, leaf: usize) -> RingRange {
    let RingRange { start, .. } = *range;
    let boundary = |leaf: usize| start.wrapping_add((size(range) * leaf as u128 / LEAVES as u128) as u64);
    RingRange { start: boundary(leaf), end: boundary(leaf + 1) }
}

/// Compares two trees for display. Appends a row for the root at `depth`, then recurses into both halves if
/// the trees differ.
pub fn diff_trees(range: RingRange, depth: u8, trees: [&[u64]; 2], rows: &mut Vec<TreeRow>) {
    let RingRange { start, end } = range;
    let same = trees[0] == trees[1];
    let value = if same { "same" } else { "differs" };
    // Show the top 16 bits of each end of the range.
    let label = format!("{:04x}…{:04x}", start >> 48, end >> 48);
    rows.push(TreeRow { depth, label, value: value.to_owned(), hue: u32::from(!same) });
    let half = trees[0].len() / 2;
    if same || half == 0 {
        return;
    }
    let middle = start.wrapping_add((size(&range) / 2) as u64);
    diff_trees(RingRange { start, end: middle }, depth + 1, trees.map(|tree| &tree[..half]), rows);
    diff_trees(RingRange { start: middle, end }, depth + 1, trees.map(|tree| &tree[half..]), rows);
}

/// Returns the hash of the tree node at `index` on `level`, counting the root as level 0. An empty subtree
/// hashes to 0.
pub fn node_hash(tree: &[u64; LEAVES], level: u8, index: u8) -> u64 {
    let width = LEAVES >> level.min(DEPTH);
    let first_leaf = (usize::from(index) * width).min(LEAVES - width);
    let leaves = &tree[first_leaf..first_leaf + width];
    if leaves.iter().all(|leaf| *leaf == 0) { 0 } else { digest::of(leaves) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_lies_in_the_range_of_its_leaf() {
        for (start, end) in [(0, 1 << 63), (7, 7), (u64::MAX - 899, 1_100), (3, 11)] {
            let range = RingRange { start, end };
            let step = (size(&range) / 97).max(1);
            for sample in 0..(size(&range) / step).min(97) {
                let position = start.wrapping_add(1).wrapping_add((sample * step) as u64);
                assert!(contains(&range, position), "{range:?}");
                assert!(contains(&leaf_range(&range, leaf_index(&range, position)), position), "{range:?}");
            }
        }
    }

    #[test]
    fn changing_a_leaf_changes_only_its_ancestors() {
        let original = [5; LEAVES];
        let mut changed = original;
        changed[6] = 4;
        for level in 0..=DEPTH {
            for index in 0..1 << level {
                let is_ancestor = index == 6 >> (DEPTH - level);
                let differs = node_hash(&changed, level, index) != node_hash(&original, level, index);
                assert_eq!(differs, is_ancestor, "level {level}, index {index}");
            }
        }
        assert_eq!(node_hash(&[0; LEAVES], 0, 0), 0);
    }
}
