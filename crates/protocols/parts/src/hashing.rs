//! A consistent-hashing ring, and the hash that Cassandra uses to position keys on it.

use netsplit_sim::small::sort_by_key;

/// Computes a key's token as Cassandra's `Murmur3Partitioner` does: the first half of Appleby's MurmurHash3
/// x64 128, except that the trailing bytes are treated as signed.
pub fn cassandra_murmur3_token(key: &[u8]) -> i64 {
    const C1: u64 = 0x87c3_7b91_1142_53d5;
    const C2: u64 = 0x4cf5_ad43_2745_937f;
    let (mut h1, mut h2) = (0u64, 0u64);
    let (blocks, tail) = key.as_chunks::<16>();
    for block in blocks {
        let read_u64 =
            |start: usize| (0..8).fold(0u64, |value, i| value | u64::from(block[start + i]) << (8 * i));
        h1 ^= read_u64(0).wrapping_mul(C1).rotate_left(31).wrapping_mul(C2);
        h1 = h1.rotate_left(27).wrapping_add(h2).wrapping_mul(5).wrapping_add(0x52dc_e729);
        h2 ^= read_u64(8).wrapping_mul(C2).rotate_left(33).wrapping_mul(C1);
        h2 = h2.rotate_left(31).wrapping_add(h1).wrapping_mul(5).wrapping_add(0x3849_5ab5);
    }
    // Cassandra sign-extends these bytes, unlike the reference implementation.
    let signed = |i: usize| (tail[i] as i8) as i64 as u64;
    let read_tail =
        |from: usize, to: usize| (from..to).fold(0u64, |k, i| k ^ (signed(i) << (8 * (i - from))));
    if tail.len() > 8 {
        h2 ^= read_tail(8, tail.len()).wrapping_mul(C2).rotate_left(33).wrapping_mul(C1);
    }
    if !tail.is_empty() {
        h1 ^= read_tail(0, tail.len().min(8)).wrapping_mul(C1).rotate_left(31).wrapping_mul(C2);
    }
    h1 ^= key.len() as u64;
    h2 ^= key.len() as u64;
    h1 = h1.wrapping_add(h2);
    h2 = h2.wrapping_add(h1);
    h1 = fmix64(h1);
    h2 = fmix64(h2);
    let token = h1.wrapping_add(h2) as i64;
    // Cassandra reserves the minimum token.
    if token == i64::MIN { i64::MAX } else { token }
}

/// MurmurHash3's finalizer.
const fn fmix64(mut h: u64) -> u64 {
    h = (h ^ (h >> 33)).wrapping_mul(0xff51_afd7_ed55_8ccd);
    h = (h ^ (h >> 33)).wrapping_mul(0xc4ce_b9fe_1a85_ec53);
    h ^ (h >> 33)
}

/// Hashes `text` to a position on the ring: its Cassandra token, shifted so that the minimum token is 0.
pub fn ring_position(text: &str) -> u64 {
    (cassandra_murmur3_token(text.as_bytes()) as u64) ^ (1 << 63)
}

/// A consistent-hashing ring (Karger et al. 1997) on which each node has several points, or virtual nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ring {
    /// Sorted by position.
    points: Vec<RingPoint>,
}

impl Ring {
    /// Builds a ring whose points are hashes of each node's `name`.
    pub fn new(nodes: impl Iterator<Item = u32>, points_per_node: u32, name: impl Fn(u32) -> String) -> Self {
        let mut points: Vec<RingPoint> = nodes
            .flat_map(|node| {
                let name = name(node);
                (0..points_per_node)
                    .map(move |point| RingPoint { position: ring_position(&format!("{name}#{point}")), node })
                    .collect::<Vec<_>>()
            })
            .collect();
        sort_by_key(&mut points, |point| point.position);
        Self { points }
    }

    /// Returns the node with the next point clockwise from `position`.
    ///
    /// # Panics
    /// If the ring is empty.
    pub fn owner(&self, position: u64) -> u32 {
        self.points[self.successor_index(position)].node
    }

    /// Returns the index in [`Self::points`] of the next point clockwise from `position`.
    pub fn successor_index(&self, position: u64) -> usize {
        let index = self.points.partition_point(|point| point.position < position);
        if index < self.points.len() { index } else { 0 }
    }

    /// Returns all points, sorted by position.
    pub fn points(&self) -> &[RingPoint] {
        &self.points
    }
}

/// A node's point on a hash ring. The node owns the arc that ends here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RingPoint {
    pub position: u64,
    pub node: u32,
}
