//! Tells random text from words.

/// The letters that commonly follow each of `a` to `z` in English. These are about 40% of all pairs.
#[rustfmt::skip]
const NEXT_LETTERS: [&str; 26] = [
    "bcdfgiklmnprstuvwxy", "aeijlorsuy", "acehiklorstuy", "adegilmorsuy", "abcdefgilmnopqrstvwxy",
    "aefilortu", "aehinorsu", "aeiortu", "abcdefglmnoprstvxz", "eos", "eins", "adefilostuy", "abeimopsu",
    "acdefgiklnostuv", "abcdfgiklmnoprstuvwx", "adehiloprstu", "lu", "acdegiklmnorstuvy", "acehiklmopstuwy",
    "acehilorstuwy", "abcdegilmnprst", "aeio", "aehinors", "aceipt", "mnps", "ae",
];
/// Any name may have two rare pairs, where its words or abbreviations meet.
const MIN_RARE_PAIRS: usize = 3;
/// A token of this length is hidden even in `http.route`, where a webhook may have its secret.
const MIN_LENGTH: usize = 16;

/// Returns whether a segment contains a long text that does not read as words.
pub(super) fn has_token(segment: &str) -> bool {
    let is_token = |text: &str| {
        let rare_pairs = (0..text.len()).filter(|&at| is_rare_pair(&text.as_bytes()[at..]));
        text.len() >= MIN_LENGTH && rare_pairs.count() >= MIN_RARE_PAIRS.max(text.len().div_ceil(4))
    };
    // A token may contain hyphens and underscores, or follow a long prefix that does.
    segment.split('.').chain(segment.split(|c: char| !c.is_ascii_alphanumeric())).any(is_token)
}

/// Returns whether the first two characters of a text are rarely neighbors in a name.
fn is_rare_pair(text: &[u8]) -> bool {
    let is_common = |first: &u8, second: &u8| {
        let letters = NEXT_LETTERS[usize::from(first.to_ascii_lowercase() - b'a')];
        letters.as_bytes().contains(&second.to_ascii_lowercase())
    };
    match text {
        // A capital may start a word, as in `getUserById`.
        [b'a'..=b'z', capital @ b'A'..=b'Z', next @ b'a'..=b'z', ..] => !is_common(capital, next),
        [b'a'..=b'z', b'A'..=b'Z', ..] | [b'A'..=b'Z', b'A'..=b'Z', b'a'..=b'z', ..] => true,
        [a, b, ..] if a.is_ascii_alphabetic() && b.is_ascii_alphabetic() => !is_common(a, b),
        [a, b, ..] => a.is_ascii_alphanumeric() && b.is_ascii_alphanumeric(),
        _ => false,
    }
}
