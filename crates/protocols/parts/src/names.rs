//! Converts keys and values to and from text.
//!
//! Protocols treat both as `u64`. A short name that the user types, such as "cart", is packed into a number
//! at seven bits per character, so it can be displayed again without a lookup table.
//!
//! The keys and values that the workload generates have a *raw* form, such as `k3 = c1:87`, which documents, exports and
//! hash functions use. For display, a scenario can choose a readable [`Naming`] instead.

mod readable;

use netsplit_sim::draw;

pub(crate) use readable::GROCERIES;
pub use readable::{Naming, NamingScope};

/// The bit that marks a packed name. Names lie above all other keys but below 2^53, so JavaScript represents
/// them exactly.
const NAME_BIT: u32 = 52;
const MAX_NAME_LEN: usize = 7;

/// Packs a name of one to seven ASCII characters into a number. Returns `None` for any other text, and for
/// text with spaces or control characters.
pub fn pack(text: &str) -> Option<u64> {
    let fits = (1..=MAX_NAME_LEN).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic());
    fits.then(|| text.bytes().fold(0, |packed, byte| packed << 7 | u64::from(byte)) | 1 << NAME_BIT)
}

/// Returns whether `number` is a packed name.
pub const fn is_name(number: u64) -> bool {
    number >> NAME_BIT == 1
}

fn unpack(number: u64) -> Option<String> {
    let bytes = (0..MAX_NAME_LEN as u32).rev().map(|index| (number >> (7 * index) & 0x7f) as u8);
    is_name(number).then(|| bytes.filter(|byte| *byte > 0).map(char::from).collect())
}

/// Returns whether the active [`Naming`] has words for the workload's keys and values.
pub fn is_readable() -> bool {
    Naming::with_active(Naming::is_readable)
}

/// Returns whether [`format_key`] gives a word for this key, which the user or the active [`Naming`] has chosen.
pub fn has_name(key: u64) -> bool {
    is_name(key) || is_readable()
}

/// Returns the key that the active [`Naming`] displays as `name`.
pub fn key_named(name: &str) -> Option<u64> {
    Naming::with_active(|naming| naming.key_named(name))
}

/// Parses a key that the user has typed. This accepts the names of the active [`Naming`] as well as [raw](parse_raw_key) keys.
pub fn parse_key(text: &str) -> u64 {
    key_named(text).unwrap_or_else(|| parse_raw_key(text))
}

/// Parses a key in a document: "k5", "5" or a name. A name that cannot be packed is hashed.
pub fn parse_raw_key(text: &str) -> u64 {
    // The shift keeps a hash below `NAME_BIT`, so that it is not mistaken for a packed name.
    let from_name = || pack(text).unwrap_or_else(|| draw::hash_bytes(text.as_bytes()) >> (64 - NAME_BIT));
    text.strip_prefix('k').unwrap_or(text).parse().unwrap_or_else(|_| from_name())
}

/// Formats a key for display, in the active [`Naming`]. Nothing in a run may depend on the result: hash [`raw_key`] instead.
pub fn format_key(key: u64) -> String {
    match unpack(key) {
        Some(name) if key_named(&name).is_some() => quote(&name),
        _ => Naming::with_active(|naming| naming.key_name(key)).unwrap_or_else(|| raw_key(key)),
    }
}

/// Formats a key as documents write it: as its packed name if it has one, and otherwise like "k5".
pub fn raw_key(key: u64) -> String {
    unpack(key).unwrap_or_else(|| format!("k{key}"))
}

/// Formats a value for display, in the active [`Naming`]. Nothing in a run may depend on the result.
pub fn format_value(value: u64) -> String {
    Naming::with_active(|naming| format_value_in(naming, value))
}

/// Tells the active [`Naming`] that a client begins to write a generated value.
pub(crate) fn count_write(value: u64) {
    Naming::with_active(|naming| naming.count_write(value));
}

/// Formats a value regardless of the active [`Naming`]. A name or a number from the user appears as typed. A value generated
/// by the workload appears as "c2:17" for operation 17 of client c2, or as "c2:17.3" for the third step of that transaction.
pub fn raw_value(value: u64) -> String {
    format_value_in(&Naming::RAW, value)
}

/// The parts of a generated value. Clients and operations count from 1, and the steps of a transaction from 0.
struct GeneratedValue {
    client: u64,
    operation: u64,
    step: u64,
}

impl GeneratedValue {
    fn of(value: u64) -> Self {
        Self { operation: value & 0xffff_ffff, client: value >> 32 & 0xfff, step: value >> 44 }
    }
}

fn format_value_in(naming: &Naming, value: u64) -> String {
    if let Some(name) = unpack(value) {
        return if naming.resembles_value(&name) { quote(&name) } else { name };
    }
    match value >> 32 {
        0 => value.to_string(),
        // A negative number in two's complement.
        0xffff_ffff => (value as i64).to_string(),
        _ => naming.value_name(value).unwrap_or_else(|| match GeneratedValue::of(value) {
            GeneratedValue { client, operation, step: 0 } => format!("c{client}:{operation}"),
            GeneratedValue { client, operation, step } => format!("c{client}:{operation}.{}", step + 1),
        }),
    }
}

/// Sets a name that the user chose apart from a generated one with the same spelling. No packed name has these quotes.
fn quote(name: &str) -> String {
    format!("“{name}”")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_names_round_trip() {
        for text in ["x", "cart", "a-b_c.d"] {
            let number = pack(text).expect("the name is short enough");
            assert!(number < 1 << 53);
            assert_eq!(format_key(number), text);
            assert_eq!(format_value(number), text);
            assert_eq!(parse_key(text), number);
        }
        assert_eq!(["", "eight888", "two words"].map(pack), [None; 3]);
    }

    #[test]
    fn parses_and_formats_numbers() {
        assert_eq!(["k5", "5"].map(parse_key), [5, 5]);
        assert_eq!(format_key(5), "k5");
        assert_eq!(format_value(7), "7");
        assert_eq!(format_value(-5_i64 as u64), "-5");
        assert_eq!(format_value(3 << 32 | 17), "c3:17");
        assert_eq!(format_value(2 << 44 | 3 << 32 | 17), "c3:17.3");
    }
}
