//! Stateless pseudorandom numbers.
//!
//! A *draw* is 64 pseudorandom bits. Nodes get them from [`Context::draw`](crate::Context::draw), which
//! hashes the seed, the node's name, its incarnation, a [`Purpose`] and an *occasion*. The occasion is any
//! number that tells the draws for one purpose apart, such as a term or a request number.
//!
//! No draw depends on an earlier one, so adding a fault, a node or a message leaves all other draws
//! unchanged. Convert a draw with [`unit()`], [`below`], [`chance`] or
//! [`Distribution::sample`](crate::distribution::Distribution::sample).

/// 2^64 divided by the golden ratio. This is the increment of SplitMix64.
const GOLDEN_GAMMA: u64 = 0x9e37_79b9_7f4a_7c15;

/// Identifies what a draw is used for. Draws for different purposes are independent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Purpose(pub u64);

impl Purpose {
    /// Derives a purpose from a name, as in `const ELECTION: Purpose = Purpose::named("raft.election")`.
    pub const fn named(name: &str) -> Self {
        Self(hash_bytes(name.as_bytes()))
    }
}

/// Hashes a name with 64-bit FNV-1a, followed by [`mix`].
pub const fn hash_bytes(bytes: &[u8]) -> u64 {
    const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const FNV_PRIME: u64 = 0x0000_0100_0000_01b3;
    let mut hash = FNV_OFFSET_BASIS;
    let mut index = 0;
    while index < bytes.len() {
        hash = (hash ^ bytes[index] as u64).wrapping_mul(FNV_PRIME);
        index += 1;
    }
    mix(hash)
}

/// Applies the SplitMix64 finalizer (Steele, Lea and Flood, 2014), a bijection in which every input bit
/// affects every output bit.
#[inline]
pub const fn mix(mut bits: u64) -> u64 {
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

/// Returns the draw at index `occasion` of the pseudorandom sequence that `key` selects.
#[inline]
pub const fn keyed(key: u64, occasion: u64) -> u64 {
    mix(key ^ occasion.wrapping_mul(GOLDEN_GAMMA).rotate_left(23).wrapping_add(GOLDEN_GAMMA))
}

/// Combines two keys into one. The order of the arguments matters.
#[inline]
pub const fn join(a: u64, b: u64) -> u64 {
    mix(a.rotate_left(29) ^ b.wrapping_mul(0xd6e8_feb8_6659_fd93))
}

/// Converts a draw to a uniform number in the open unit interval (0, 1).
#[inline]
pub fn unit(bits: u64) -> f64 {
    // Use the top 52 bits. Adding a half keeps the result away from 0 and 1.
    ((bits >> 12) as f64 + 0.5) * (1.0 / (1u64 << 52) as f64)
}

/// Converts a draw to a uniform integer in `0..bound`, or to 0 if `bound` is 0. The bias is below `bound /
/// 2^32`.
#[inline]
pub const fn below(bits: u64, bound: u32) -> u32 {
    (((bits >> 32) * bound as u64) >> 32) as u32
}

/// Converts a draw to a `bool` that is true with the given probability, from 0 to 1.
#[inline]
pub fn chance(bits: u64, probability: f64) -> bool {
    unit(bits) < probability
}
