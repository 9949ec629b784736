//! Digests of messages and states: order matters, no pointer, no `usize`, no hasher of the library.

use std::hash::{Hash, Hasher};

use crate::draw;

/// Collects words into a digest.
#[derive(Clone, Copy, Debug)]
pub struct Digest(u64);

impl Default for Digest {
    fn default() -> Self {
        Self::new()
    }
}

impl Digest {
    /// Empty.
    #[must_use]
    #[inline]
    pub const fn new() -> Self {
        Self(0x9e37_79b9_7f4a_7c15)
    }
    /// Adds one word.
    #[must_use]
    #[inline]
    pub const fn add(self, word: u64) -> Self {
        let x = (self.0 ^ word).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        Self(x ^ (x >> 29) ^ self.0.rotate_left(31))
    }
    /// Adds each word of a sequence, and its length.
    #[must_use]
    pub fn all(self, words: impl IntoIterator<Item = u64>) -> Self {
        let (digest, count) = words.into_iter().fold((self, 0), |(d, n), w| (d.add(w), n + 1));
        digest.add(count)
    }
    /// The digest.
    #[must_use]
    #[inline]
    pub const fn end(self) -> u64 {
        draw::mix(self.0)
    }
}

/// Feeds what a type's `Hash` says into a digest: equal on all machines, since lengths and discriminants count as words of
/// 64 bits, and all machines that this runs on have the same order of bytes. A `usize` among the values would count the same.
struct Feed(Digest);

impl Hasher for Feed {
    fn write(&mut self, bytes: &[u8]) {
        for eight in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..eight.len()].copy_from_slice(eight);
            self.0 = self.0.add(u64::from_le_bytes(word));
        }
    }
    #[inline]
    fn write_u8(&mut self, word: u8) {
        self.0 = self.0.add(u64::from(word));
    }
    #[inline]
    fn write_u32(&mut self, word: u32) {
        self.0 = self.0.add(u64::from(word));
    }
    #[inline]
    fn write_u64(&mut self, word: u64) {
        self.0 = self.0.add(word);
    }
    #[inline]
    fn write_usize(&mut self, word: usize) {
        self.0 = self.0.add(word as u64);
    }
    #[inline]
    fn write_isize(&mut self, word: isize) {
        self.0 = self.0.add(word as i64 as u64);
    }
    fn finish(&self) -> u64 {
        self.0.end()
    }
}

/// Digest of a whole value, by its `Hash`.
#[must_use]
pub fn hashed(value: &impl Hash) -> u64 {
    let mut feed = Feed(Digest::new());
    value.hash(&mut feed);
    feed.finish()
}

/// Digest of a few words.
#[must_use]
#[inline]
pub fn of(words: &[u64]) -> u64 {
    words.iter().fold(Digest::new(), |digest, word| digest.add(*word)).end()
}
