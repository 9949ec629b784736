//! Merkle trees over ranges of a ring. The leaves of a tree stand for parts of equal size, and have the hashes of all that is
//! there, exclusive-or; what is above some of them is the hash of these.

use netsplit_sim::digest;
use netsplit_sim::view::Branch;

/// Leaves of the tree of a range.
pub const LEAVES: usize = 8;
/// Levels below the root.
pub const DEPTH: u8 = LEAVES.trailing_zeros() as u8;

/// The places after the first and up to the second one, clockwise.
pub type Span = (u64, u64);

/// Whether a place is in a span. One that ends where it begins is the whole ring.
#[must_use]
pub fn within(span: &Span, place: u64) -> bool {
    let (from, to) = *span;
    if from < to { from < place && place <= to } else { place > from || place <= to }
}

/// How many places a span has.
#[must_use]
pub fn size(span: &Span) -> u128 {
    match span.1.wrapping_sub(span.0) {
        0 => 1 << 64,
        size => u128::from(size),
    }
}

/// The leaf of a range's tree in which a place is.
#[must_use]
pub fn leaf(span: &Span, place: u64) -> usize {
    let offset = u128::from(place.wrapping_sub(span.0).wrapping_sub(1));
    (offset * LEAVES as u128 / size(span)) as usize
}

/// The part of a range that a leaf stands for.
#[must_use]
pub fn part(span: &Span, leaf: usize) -> Span {
    let end = |leaf: usize| (size(span) * leaf as u128 / LEAVES as u128) as u64;
    (span.0.wrapping_add(end(leaf)), span.0.wrapping_add(end(leaf + 1)))
}

/// Two trees, from the root down along what differs.
pub fn branch(span: Span, depth: u8, trees: [&[u64]; 2], into: &mut Vec<Branch>) {
    let same = trees[0] == trees[1];
    let value = if same { "same" } else { "differs" };
    let label = format!("{:04x}…{:04x}", span.0 >> 48, span.1 >> 48);
    into.push(Branch { depth, label, value: value.to_owned(), hue: u32::from(!same) });
    let half = trees[0].len() / 2;
    if same || half == 0 {
        return;
    }
    let middle = span.0.wrapping_add((size(&span) / 2) as u64);
    branch((span.0, middle), depth + 1, trees.map(|tree| &tree[..half]), into);
    branch((middle, span.1), depth + 1, trees.map(|tree| &tree[half..]), into);
}

/// The hash of a node: the one at this place of a level, where the root is on level 0. Nothing has the hash 0.
#[must_use]
pub fn node(tree: &[u64; LEAVES], level: u8, at: u8) -> u64 {
    let width = LEAVES >> level.min(DEPTH);
    let first = (usize::from(at) * width).min(LEAVES - width);
    let below = &tree[first..first + width];
    if below.iter().all(|leaf| *leaf == 0) { 0 } else { digest::of(below) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_place_has_a_leaf_and_is_in_its_part() {
        for span in [(0, 1 << 63), (7, 7), (u64::MAX - 899, 1_100), (3, 11)] {
            let step = (size(&span) / 97).max(1);
            for turn in 0..(size(&span) / step).min(97) {
                let place = span.0.wrapping_add(1).wrapping_add((turn * step) as u64);
                assert!(within(&span, place) && within(&part(&span, leaf(&span, place)), place), "{span:?}");
            }
        }
    }

    #[test]
    fn a_difference_shows_on_each_level_above_it_and_nowhere_else() {
        let (mut one, other) = ([5; LEAVES], [5; LEAVES]);
        one[6] = 4;
        for level in 0..=DEPTH {
            for at in 0..1 << level {
                let above = at == 6 >> (DEPTH - level);
                assert_eq!(node(&one, level, at) != node(&other, level, at), above, "{level} {at}");
            }
        }
        assert_eq!(node(&[0; LEAVES], 0, 0), 0);
    }
}
