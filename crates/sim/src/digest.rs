//! Portable 64-bit digests of messages and node states.
//!
//! Digests feed the trace hash, so they must be equal on every target. They are sensitive to order, and never
//! depend on addresses or on the standard library's hashers.
//!
//! # `usize`
//!
//! `usize` has 32 bits in WebAssembly and 64 bits in native code. [`hashed`] widens each `usize` or `isize`
//! to 64 bits, which covers plain fields, collection lengths and enum discriminants.
//!
//! It cannot widen the elements of a `[usize]` or `Vec<usize>`, because the standard library hashes a slice
//! of integers as raw bytes. Use `u32` or `u64` elements in anything that is digested. No lint checks this.

use std::hash::{Hash, Hasher};

use crate::draw;

/// A builder for the digest of a sequence of `u64` values.
#[derive(Clone, Copy, Debug)]
pub struct Digest(u64);

impl Default for Digest {
    fn default() -> Self {
        Self::new()
    }
}

impl Digest {
    /// Starts a digest of the empty sequence.
    #[inline]
    pub const fn new() -> Self {
        // The constants here and in `add` come from SplitMix64.
        Self(0x9e37_79b9_7f4a_7c15)
    }

    /// Appends one value.
    #[must_use]
    #[inline]
    pub const fn add(self, value: u64) -> Self {
        let product = (self.0 ^ value).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        Self(product ^ (product >> 29) ^ self.0.rotate_left(31))
    }

    /// Appends all of the values, followed by their count.
    #[must_use]
    pub fn all(self, values: impl IntoIterator<Item = u64>) -> Self {
        let (digest, count) =
            values.into_iter().fold((self, 0), |(digest, count), value| (digest.add(value), count + 1));
        digest.add(count)
    }

    /// Returns the finished digest.
    #[inline]
    pub const fn end(self) -> u64 {
        draw::mix(self.0)
    }
}

/// Adapts [`Digest`] to [`Hasher`]. Raw bytes are portable because all supported targets are little-endian.
struct DigestHasher(Digest);

impl Hasher for DigestHasher {
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut padded = [0; 8];
            padded[..chunk.len()].copy_from_slice(chunk);
            self.0 = self.0.add(u64::from_le_bytes(padded));
        }
    }
    #[inline]
    fn write_u8(&mut self, value: u8) {
        self.0 = self.0.add(u64::from(value));
    }
    #[inline]
    fn write_u32(&mut self, value: u32) {
        self.0 = self.0.add(u64::from(value));
    }
    #[inline]
    fn write_u64(&mut self, value: u64) {
        self.0 = self.0.add(value);
    }
    #[inline]
    fn write_usize(&mut self, value: usize) {
        self.0 = self.0.add(value as u64);
    }
    #[inline]
    fn write_isize(&mut self, value: isize) {
        self.0 = self.0.add(value as i64 as u64);
    }
    fn finish(&self) -> u64 {
        self.0.end()
    }
}

/// Returns the digest of a value, using its [`Hash`] implementation.
///
/// The value must not contain a slice, array or vector of `usize` or `isize`; see the [module
/// documentation](self).
pub fn hashed(value: &impl Hash) -> u64 {
    let mut hasher = DigestHasher(Digest::new());
    value.hash(&mut hasher);
    hasher.finish()
}

/// Returns the digest of a few values. Unlike [`Digest::all`], it does not append their count.
#[inline]
pub fn of(values: &[u64]) -> u64 {
    values.iter().fold(Digest::new(), |digest, value| digest.add(*value)).end()
}

#[cfg(test)]
mod tests {
    use super::{hashed, of};

    #[test]
    fn a_pointer_sized_integer_has_the_same_digest_at_either_width() {
        assert_eq!(hashed(&7usize), of(&[7]));
        assert_eq!(hashed(&7usize), hashed(&7u32));
        assert_eq!(hashed(&7usize), hashed(&7u64));
        assert_eq!(hashed(&-7isize), hashed(&-7i64));
    }

    #[test]
    fn lengths_and_discriminants_are_hashed_as_u64() {
        assert_eq!(hashed(&vec![5u64, 6, 7]), of(&[3, 5, 6, 7]));
        assert_eq!(hashed(&None::<u32>), of(&[0]));
        assert_eq!(hashed(&Some(9u32)), of(&[1, 9]));
    }

    /// This is why a `Vec<usize>` is not portable.
    #[test]
    fn the_digest_of_an_integer_slice_depends_on_the_element_width() {
        let narrow = hashed(&vec![5u32, 6]);
        let wide = hashed(&vec![5u64, 6]);
        assert_ne!(narrow, wide);
        assert_eq!(hashed(&vec![5usize, 6]), if usize::BITS == 32 { narrow } else { wide });
    }
}
