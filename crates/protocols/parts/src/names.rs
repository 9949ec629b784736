//! Keys and values in words. To the protocols both are numbers; short names that a person typed are packed into them.

use netsplit_sim::draw;

/// Set in a number that is a name: above all keys, below 2^53.
const NAME: u64 = 1 << 52;
/// Letters that fit: seven bits each.
const LETTERS: usize = 7;

/// The number of a name of up to seven printable ASCII letters.
#[must_use]
pub fn name(text: &str) -> Option<u64> {
    let fits =
        !text.is_empty() && text.len() <= LETTERS && text.bytes().all(|letter| letter.is_ascii_graphic());
    fits.then(|| text.bytes().fold(0, |packed, letter| packed << 7 | u64::from(letter)) | NAME)
}

/// Whether a number is a name.
#[must_use]
pub const fn is_name(number: u64) -> bool {
    number >> 52 == 1
}

fn unpacked(number: u64) -> Option<String> {
    let letters = (0..LETTERS as u32).rev().map(|at| (number >> (7 * at) & 0x7f) as u8);
    is_name(number).then(|| letters.filter(|letter| *letter > 0).map(char::from).collect())
}

/// The number of the key that somebody calls so: "k5", "5", or a name. Names that are too long are hashed.
#[must_use]
pub fn keyed(text: &str) -> u64 {
    let named = || name(text).unwrap_or_else(|| draw::hash_bytes(text.as_bytes()) >> 12);
    text.strip_prefix('k').unwrap_or(text).parse().unwrap_or_else(|_| named())
}

/// A key: "k5", or its name.
#[must_use]
pub fn key(key: u64) -> String {
    unpacked(key).unwrap_or_else(|| format!("k{key}"))
}

/// A value: "c2:17" for the 17th that client 2 wrote, a number or a text that somebody gave.
#[must_use]
pub fn value(value: u64) -> String {
    match unpacked(value) {
        Some(name) => name,
        None if value >> 32 == 0 => value.to_string(),
        // Less than nothing.
        None if value >> 32 == 0xffff_ffff => (value as i64).to_string(),
        // A transaction writes several.
        None => match (value >> 32 & 0xfff, value >> 44) {
            (client, 0) => format!("c{client}:{}", value & 0xffff_ffff),
            (client, step) => format!("c{client}:{}.{}", value & 0xffff_ffff, step + 1),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_numbers_and_come_back() {
        for text in ["x", "cart", "a-b_c.d"] {
            let number = name(text).expect("fits");
            assert!(number < 1 << 53);
            assert_eq!((key(number), value(number)), (text.to_owned(), text.to_owned()));
        }
        assert_eq!((name(""), name("eight888"), name("two words")), (None, None, None));
        assert_eq!((key(5), value(7), value(3 << 32 | 17)), ("k5".into(), "7".into(), "c3:17".into()));
        assert_eq!((keyed("k5"), keyed("5"), Some(keyed("cart"))), (5, 5, name("cart")));
        assert_eq!(value(2 << 44 | 3 << 32 | 17), "c3:17.3");
        assert_eq!(value(-5_i64 as u64), "-5");
    }
}
