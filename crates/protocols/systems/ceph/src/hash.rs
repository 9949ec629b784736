//! The hash functions and the logarithm that Ceph uses for placement, reproduced bit for bit.

/// Mixes three words (Jenkins, "Hash functions for hash table lookup", 1997).
fn mix(mut a: u32, mut b: u32, mut c: u32) -> (u32, u32, u32) {
    for [first, second, third] in [[13, 8, 13], [12, 16, 5], [3, 10, 15]] {
        a = a.wrapping_sub(b).wrapping_sub(c) ^ (c >> first);
        b = b.wrapping_sub(c).wrapping_sub(a) ^ (a << second);
        c = c.wrapping_sub(a).wrapping_sub(b) ^ (b >> third);
    }
    (a, b, c)
}

const SEED: u32 = 1_315_423_911;
const X: u32 = 231_232;
const Y: u32 = 1_232;

/// `crush_hash32_2`.
pub(crate) fn hash32_2(a: u32, b: u32) -> u32 {
    let (a, b, hash) = mix(a, b, SEED ^ a ^ b);
    let (_, _, hash) = mix(X, a, hash);
    mix(b, Y, hash).2
}

/// `crush_hash32_3`.
pub(crate) fn hash32_3(a: u32, b: u32, c: u32) -> u32 {
    let (a, b, hash) = mix(a, b, SEED ^ a ^ b ^ c);
    let (c, x, hash) = mix(c, X, hash);
    let (y, _, hash) = mix(Y, a, hash);
    let (_, _, hash) = mix(b, x, hash);
    mix(y, c, hash).2
}

/// `ceph_str_hash_rjenkins`: the hash of an object's name.
pub(crate) fn object_hash(text: &[u8]) -> u32 {
    let word = |bytes: &[u8]| bytes.iter().rev().fold(0, |word, byte| word << 8 | u32::from(*byte));
    let (mut a, mut b, mut c) = (0x9e37_79b9_u32, 0x9e37_79b9_u32, 0_u32);
    let (chunks, rest) = text.as_chunks::<12>();
    for chunk in chunks {
        let parts = [&chunk[..4], &chunk[4..8], &chunk[8..]].map(word);
        (a, b, c) = mix(a.wrapping_add(parts[0]), b.wrapping_add(parts[1]), c.wrapping_add(parts[2]));
    }
    // The lowest byte of the last word is reserved for the length.
    let part = |from: usize, to: usize| word(&rest[from.min(rest.len())..to.min(rest.len())]);
    let last = (part(8, 11) << 8).wrapping_add(text.len() as u32);
    mix(a.wrapping_add(part(0, 4)), b.wrapping_add(part(4, 8)), c.wrapping_add(last)).2
}

/// `ceph_stable_mod`: maps a hash to one of `groups` placement groups. Raising the count splits existing
/// groups.
pub(crate) fn stable_mod(hash: u32, groups: u32) -> u32 {
    let mask = groups.next_power_of_two() - 1;
    if hash & mask < groups { hash & mask } else { hash & (mask >> 1) }
}

/// Computes 2^48 log2(number / 2^bits), rounded down, for a number between 2^bits and twice that. Each
/// squaring yields one bit.
const fn log2(number: u64, bits: u32) -> u64 {
    let (mut x, mut log, mut digit) = ((number as u128) << (63 - bits), 0, 0);
    while digit < 48 {
        x = (x * x) >> 63;
        log <<= 1;
        if x >> 64 > 0 {
            x >>= 1;
            log |= 1;
        }
        digit += 1;
    }
    log
}

/// The error in most rows of Ceph's second logarithm table. Data placement depends on it, so the model has to
/// reproduce it.
const COMMON_ERROR: u64 = 0x1_4770_0000;
/// The rows that have no error.
const EXACT_ROWS: [usize; 21] =
    [0, 1, 203, 216, 222, 233, 237, 238, 239, 243, 244, 245, 246, 248, 249, 250, 251, 252, 253, 254, 255];
/// The rows that have a different error, and that error.
const OTHER_ERRORS: [(usize, u64); 23] = [
    (56, 5_349_423_536),
    (127, 978_272_901),
    (134, 3_588_789_669),
    (181, 4_007_963_589),
    (184, 5_423_282_367),
    (188, 2_201_924_427),
    (193, 3_829_329_171),
    (198, 2_511_158_322),
    (199, 2_670_353_280),
    (200, 3_807_665_765),
    (207, 5_045_407_031),
    (210, 4_635_559_696),
    (212, 3_670_382_108),
    (225, 3_209_098_745),
    (227, 1_514_328_394),
    (228, 2_662_093_655),
    (229, 561_838_844),
    (231, 3_537_203_772),
    (235, 4_861_921_003),
    (236, 5_281_046_906),
    (240, 2_650_193_885),
    (241, 4_203_558_265),
    (247, 362_109_528),
];

/// The reciprocal and the logarithm of 1 + k/128, both scaled by 2^48.
static COARSE: [(u64, u64); 129] = {
    // Ceph's last logarithm differs from the formula.
    let mut table = [(1 << 47, 0xffff_0000_0000); 129];
    let mut k = 0;
    while k < 128 {
        table[k] = ((1_u64 << 55).div_ceil(128 + k as u64), log2(128 + k as u64, 7));
        k += 1;
    }
    table
};

/// The logarithm of 1 + k/2^15, scaled by 2^48.
static FINE: [u64; 256] = {
    let (mut table, mut k) = ([0; 256], 0);
    while k < 256 {
        table[k] = log2((1 << 15) + k as u64, 15) + COMMON_ERROR;
        k += 1;
    }
    let mut at = 0;
    while at < EXACT_ROWS.len() {
        table[EXACT_ROWS[at]] -= COMMON_ERROR;
        at += 1;
    }
    at = 0;
    while at < OTHER_ERRORS.len() {
        table[OTHER_ERRORS[at].0] = table[OTHER_ERRORS[at].0] - COMMON_ERROR + OTHER_ERRORS[at].1;
        at += 1;
    }
    table
};

/// `crush_ln`: approximates 2^44 log2(x + 1) with two lookup tables.
pub(crate) fn crush_ln(x: u16) -> i64 {
    let x = u64::from(x) + 1;
    let exponent = x.ilog2().min(15);
    let x = x << (15 - exponent);
    let (reciprocal, coarse) = COARSE[(x >> 8) as usize - 128];
    let fine = FINE[((x * reciprocal) >> 48 & 0xff) as usize];
    ((u64::from(exponent) << 44) + ((coarse + fine) >> 4)) as i64
}
