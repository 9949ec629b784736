//! The hash functions that real products use to place keys, reproduced bit for bit. Cassandra's is in
//! [`crate::hashing`].

/// Computes Kafka's `Utils.murmur2`, which is Appleby's MurmurHash2 with a fixed seed.
pub fn kafka_murmur2(key: &[u8]) -> i32 {
    const M: u32 = 0x5bd1_e995;
    let mut hash = 0x9747_b28c ^ key.len() as u32;
    let (blocks, tail) = key.as_chunks::<4>();
    for block in blocks {
        let word = u32::from_le_bytes(*block).wrapping_mul(M);
        hash = hash.wrapping_mul(M) ^ (word ^ (word >> 24)).wrapping_mul(M);
    }
    if !tail.is_empty() {
        hash =
            tail.iter().zip(0..).fold(hash, |hash, (byte, index)| hash ^ (u32::from(*byte) << (8 * index)));
        hash = hash.wrapping_mul(M);
    }
    hash = (hash ^ (hash >> 13)).wrapping_mul(M);
    (hash ^ (hash >> 15)) as i32
}

/// Returns the partition to which Kafka's producer sends a record with this key.
pub fn kafka_partition(key: &[u8], partitions: u32) -> u32 {
    (kafka_murmur2(key) as u32 & 0x7fff_ffff) % partitions.max(1)
}

/// Computes CRC-16/XMODEM, the checksum that Redis Cluster uses.
pub fn crc16(bytes: &[u8]) -> u16 {
    bytes.iter().fold(0, |crc, byte| {
        (0..8).fold(crc ^ (u16::from(*byte) << 8), |crc, _| {
            let polynomial = if crc & 0x8000 == 0 { 0 } else { 0x1021 };
            (crc << 1) ^ polynomial
        })
    })
}

/// The number of hash slots in a Redis Cluster.
pub const REDIS_SLOTS: u16 = 16_384;

/// Returns the part of a key that Redis Cluster hashes. That is the hash tag between the first `{` and the
/// next `}`, or the whole key if the tag is missing or empty.
pub fn redis_tag(key: &[u8]) -> &[u8] {
    let tag = || {
        let open = key.iter().position(|byte| *byte == b'{')? + 1;
        let close = key[open..].iter().position(|byte| *byte == b'}')?;
        (close > 0).then(|| &key[open..open + close])
    };
    tag().unwrap_or(key)
}

/// Returns a key's hash slot in a Redis Cluster.
pub fn redis_slot(key: &[u8]) -> u16 {
    crc16(redis_tag(key)) % REDIS_SLOTS
}

/// Maps a key to `0..buckets` with jump consistent hashing (Lamping and Veach, 2014).
pub fn jump(mut key: u64, buckets: u32) -> u32 {
    let (mut bucket, mut next) = (0, 0);
    while next < i64::from(buckets) {
        bucket = next;
        // The paper's linear congruential generator. Its top 31 bits choose the next jump.
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        next = ((bucket + 1) as f64 * (2_147_483_648.0 / ((key >> 33) + 1) as f64)) as i64;
    }
    bucket as u32
}

/// A value that MongoDB can hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bson<'a> {
    /// A number. MongoDB truncates fractions toward zero before hashing.
    Number(i64),
    /// A string.
    Text(&'a [u8]),
    /// A boolean.
    Bool(bool),
    /// A 12-byte ObjectId.
    ObjectId([u8; 12]),
}

/// Computes a value's key in a MongoDB hashed index (`BSONElementHasher::hash64`): the first half of the MD5
/// of a seed, the type and the value.
pub fn mongodb_hashed(value: Bson<'_>) -> i64 {
    // The numbers are MongoDB's canonical type codes.
    let (canonical_type, bytes) = match value {
        Bson::Number(number) => (10u32, number.to_le_bytes().to_vec()),
        Bson::Text(text) => {
            let length = (text.len() as u32 + 1).to_le_bytes();
            (15, length.iter().chain(text).chain(&[0]).copied().collect())
        }
        Bson::ObjectId(id) => (35, id.to_vec()),
        Bson::Bool(flag) => (40, vec![u8::from(flag)]),
    };
    let seed = 0u32.to_le_bytes();
    let input: Vec<u8> = seed.iter().chain(&canonical_type.to_le_bytes()).chain(&bytes).copied().collect();
    let [a, b, ..] = md5(&input);
    (u64::from(a) | u64::from(b) << 32) as i64
}

/// Returns a key's position on the ring of Amazon's Dynamo, using the first 64 bits of its MD5.
pub fn md5_position(key: &[u8]) -> u64 {
    let [a, b, ..] = md5(key);
    u64::from(a.swap_bytes()) << 32 | u64::from(b.swap_bytes())
}

/// MD5's round constants: `floor(2^32 * abs(sin(i)))` for `i` from 1 to 64.
#[rustfmt::skip]
const SINES: [u32; 64] = [
    0xd76a_a478, 0xe8c7_b756, 0x2420_70db, 0xc1bd_ceee, 0xf57c_0faf, 0x4787_c62a, 0xa830_4613, 0xfd46_9501,
    0x6980_98d8, 0x8b44_f7af, 0xffff_5bb1, 0x895c_d7be, 0x6b90_1122, 0xfd98_7193, 0xa679_438e, 0x49b4_0821,
    0xf61e_2562, 0xc040_b340, 0x265e_5a51, 0xe9b6_c7aa, 0xd62f_105d, 0x0244_1453, 0xd8a1_e681, 0xe7d3_fbc8,
    0x21e1_cde6, 0xc337_07d6, 0xf4d5_0d87, 0x455a_14ed, 0xa9e3_e905, 0xfcef_a3f8, 0x676f_02d9, 0x8d2a_4c8a,
    0xfffa_3942, 0x8771_f681, 0x6d9d_6122, 0xfde5_380c, 0xa4be_ea44, 0x4bde_cfa9, 0xf6bb_4b60, 0xbebf_bc70,
    0x289b_7ec6, 0xeaa1_27fa, 0xd4ef_3085, 0x0488_1d05, 0xd9d4_d039, 0xe6db_99e5, 0x1fa2_7cf8, 0xc4ac_5665,
    0xf429_2244, 0x432a_ff97, 0xab94_23a7, 0xfc93_a039, 0x655b_59c3, 0x8f0c_cc92, 0xffef_f47d, 0x8584_5dd1,
    0x6fa8_7e4f, 0xfe2c_e6e0, 0xa301_4314, 0x4e08_11a1, 0xf753_7e82, 0xbd3a_f235, 0x2ad7_d2bb, 0xeb86_d391,
];

/// Computes MD5 (RFC 1321) as four little-endian words.
fn md5(bytes: &[u8]) -> [u32; 4] {
    const SHIFTS: [[u32; 4]; 4] = [[7, 12, 17, 22], [5, 9, 14, 20], [4, 11, 16, 23], [6, 10, 15, 21]];
    let mut padded = bytes.to_vec();
    padded.push(0x80);
    padded.resize(padded.len().next_multiple_of(64), 0);
    // The padding needs room for the 0x80 byte and the 8-byte length.
    if padded.len() < bytes.len() + 9 {
        padded.resize(padded.len() + 64, 0);
    }
    let end = padded.len() - 8;
    padded[end..].copy_from_slice(&(bytes.len() as u64 * 8).to_le_bytes());
    let mut state = [0x6745_2301u32, 0xefcd_ab89, 0x98ba_dcfe, 0x1032_5476];
    for block in padded.as_chunks::<64>().0 {
        let word = |index: usize| (0..4).fold(0, |word, i| word | u32::from(block[4 * index + i]) << (8 * i));
        let [mut a, mut b, mut c, mut d] = state;
        for (step, sine) in SINES.iter().enumerate() {
            let (mixed, word_index) = match step / 16 {
                0 => ((b & c) | (!b & d), step),
                1 => ((d & b) | (!d & c), 5 * step + 1),
                2 => (b ^ c ^ d, 3 * step + 5),
                _ => (c ^ (b | !d), 7 * step),
            };
            let sum = a.wrapping_add(mixed).wrapping_add(*sine).wrapping_add(word(word_index % 16));
            let rotated = b.wrapping_add(sum.rotate_left(SHIFTS[step / 16][step % 4]));
            (a, b, c, d) = (d, rotated, b, c);
        }
        for (sum, part) in state.iter_mut().zip([a, b, c, d]) {
            *sum = sum.wrapping_add(part);
        }
    }
    state
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_match_the_products() {
        assert_eq!(
            [&b"21"[..], b"a-little-bit-long-string", b""].map(kafka_murmur2),
            [-973_932_308, -985_981_536, 275_646_681]
        );
        assert_eq!((kafka_partition(b"21", 50), kafka_partition(b"42", 3)), (40, 1));
        assert_eq!(crc16(b"123456789"), 0x31c3);
        let redis_keys =
            [&b"user1000"[..], b"{user1000}.followers", b"foo{}{bar}", b"foo{bar}{zap}", b"{{bar", b"bar"];
        assert_eq!(redis_keys.map(redis_slot), [3443, 3443, 8363, 5061, 16_086, 5061]);
        let keys = [0, 2, 4, 6, 8, 10];
        assert_eq!(keys.map(|key| jump(key, 100)), [0, 62, 45, 86, 82, 73]);
        assert_eq!((jump(2201, 100_001), jump(3_735_928_559, 17), jump(7, 0)), (22_152, 16, 0));
        assert_eq!(
            [42, 1, -2_147_483_648].map(|n| mongodb_hashed(Bson::Number(n))),
            [-944_302_157_085_130_861, 5_902_408_780_260_971_510, 6_165_898_260_261_354_870]
        );
        assert_eq!(mongodb_hashed(Bson::Text(b"abc")), 8_478_485_326_885_698_097);
        assert_eq!(mongodb_hashed(Bson::Bool(true)), 6_405_873_908_747_105_701);
        let id = [1, 2, 3, 4, 5, 6, 7, 8, 9, 0x10, 0x11, 0x12];
        assert_eq!(mongodb_hashed(Bson::ObjectId(id)), -5_588_663_249_627_035_708);
        // With 60 bytes of input, the length field spills into a second block.
        assert_eq!(md5(&[b'a'; 60])[0].to_le_bytes(), [0xcc, 0x7e, 0xd6, 0x69]);
    }
}
