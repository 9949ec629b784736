//! Synthetic documents and queries for search systems.
//!
//! Each document and query is computed from its number, so neither has to be stored or sent.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::math;

use crate::names;

const TEXT: Purpose = Purpose::named("corpus.text");
const QUERY: Purpose = Purpose::named("corpus.query");

/// The vocabulary, most frequent word first. Words have three letters so that a query such as "red+fox" fits
/// in a packed name ([`names::pack`]).
pub const WORDS: [&str; 32] = [
    "sea", "sun", "sky", "day", "red", "tea", "cat", "dog", "bus", "box", "map", "hat", "cup", "bed", "car",
    "pen", "fox", "owl", "bee", "hen", "oak", "fig", "ice", "jam", "art", "van", "elk", "ivy", "rye", "jet",
    "yak", "emu",
];

const MIN_DOCUMENT_WORDS: u32 = 4;
const MAX_DOCUMENT_WORDS: u32 = 20;

/// Returns a document's words in order, as indices into [`WORDS`].
///
/// Frequencies follow Zipf's law: the nth word of the vocabulary is about n times rarer than the first.
pub fn document_words(document: u32) -> Vec<u8> {
    let seed = draw::join(TEXT.0, u64::from(document));
    let extra_words = draw::below(draw::keyed(seed, 0), MAX_DOCUMENT_WORDS - MIN_DOCUMENT_WORDS + 1);
    let word_at = |position: u32| {
        // A log-uniform rank approximates Zipf's law.
        let uniform = draw::unit(draw::keyed(seed, u64::from(position) + 1));
        let rank = math::pow(WORDS.len() as f64 + 1.0, uniform);
        (rank as u8).clamp(1, WORDS.len() as u8) - 1
    };
    (0..MIN_DOCUMENT_WORDS + extra_words).map(word_at).collect()
}

/// Returns the query with this number as a packed name: one word, or two joined by `+`. A number that is
/// already a packed name is returned unchanged.
pub fn query(number: u64) -> u64 {
    if names::is_name(number) {
        return number;
    }
    let word_at = |position: u64| {
        let random = draw::keyed(draw::join(QUERY.0, number), position);
        WORDS[draw::below(random, WORDS.len() as u32) as usize]
    };
    let (first, second) = (word_at(0), word_at(1));
    let single_word = number.is_multiple_of(2) || first == second;
    let text = if single_word { first.to_owned() } else { format!("{first}+{second}") };
    names::pack(&text).unwrap_or(number)
}

/// Returns a query's words as indices into [`WORDS`]. Other words are dropped, because no document contains
/// them.
pub fn query_words(query: u64) -> Vec<u8> {
    let index_of = |word: &str| WORDS.iter().position(|entry| *entry == word).map(|index| index as u8);
    names::raw_key(query).split('+').filter_map(index_of).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queries_round_trip_through_text() {
        for number in 0..100 {
            let packed = query(number);
            let text = names::format_key(packed);
            assert_eq!(names::parse_key(&text), packed);
            assert_eq!(query(packed), packed);
            let word_count = query_words(packed).len();
            assert!(word_count == 1 || (word_count == 2 && !number.is_multiple_of(2)), "{text}");
        }
        let words_of = |text: &str| query_words(names::parse_key(text));
        assert_eq!(words_of("red+fox"), [4, 16]);
        assert_eq!(words_of("key+fox"), [16]);
        assert!(words_of("unheard").is_empty());
    }

    #[test]
    fn word_frequencies_follow_zipfs_law() {
        let mut counts = [0.0; WORDS.len()];
        for document in 0..20_000 {
            document_words(document).into_iter().for_each(|word| counts[usize::from(word)] += 1.0);
        }
        let total: f64 = counts.iter().sum();
        assert!((total / 20_000.0 - 12.0).abs() < 0.1, "{total}");
        for (index, count) in counts.iter().enumerate() {
            let rank = index as f64 + 1.0;
            let expected_share = math::ln((rank + 1.0) / rank) / math::ln(WORDS.len() as f64 + 1.0);
            assert!((count / total / expected_share - 1.0).abs() < 0.05, "{}: {count}", WORDS[index]);
        }
    }
}
