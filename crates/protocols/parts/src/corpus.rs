//! Documents and queries that follow from their numbers, so that nobody has to keep any: clients look for the one in the other.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::math;

use super::words;

const TEXT: Purpose = Purpose::named("corpus.text");
const QUERY: Purpose = Purpose::named("corpus.query");

/// All words that there are, the frequent ones first. Two of them fit into a name ([`words::name`]).
pub const WORDS: [&str; 32] = [
    "sea", "sun", "sky", "day", "red", "tea", "cat", "dog", "bus", "box", "map", "hat", "cup", "bed", "car",
    "pen", "fox", "owl", "bee", "hen", "oak", "fig", "ice", "jam", "art", "van", "elk", "ivy", "rye", "jet",
    "yak", "emu",
];

/// Words of a document: least, and how many more there may be.
const LENGTH: (u32, u32) = (4, 16);

/// The places in [`WORDS`] of a document's words, in their order. The word at place n is about n times as rare as the first.
#[must_use]
pub fn text(document: u32) -> Vec<u8> {
    let key = draw::join(TEXT.0, u64::from(document));
    let length = LENGTH.0 + draw::below(draw::word(key, 0), LENGTH.1 + 1);
    let place = |at: u32| {
        let rank = math::pow(WORDS.len() as f64 + 1.0, draw::unit(draw::word(key, u64::from(at) + 1)));
        (rank as u8).clamp(1, WORDS.len() as u8) - 1
    };
    (0..length).map(place).collect()
}

/// The query of this number, as a name: one word, or two ("red+fox"). What is a name already stays what it is.
#[must_use]
pub fn query(number: u64) -> u64 {
    if words::is_name(number) {
        return number;
    }
    let word = |which: u64| {
        let word = draw::word(draw::join(QUERY.0, number), which);
        WORDS[draw::below(word, WORDS.len() as u32) as usize]
    };
    let (one, other) = (word(0), word(1));
    let text =
        if number.is_multiple_of(2) || one == other { one.to_owned() } else { format!("{one}+{other}") };
    words::name(&text).unwrap_or(number)
}

/// The places in [`WORDS`] of what a query looks for. In no document there are others.
#[must_use]
pub fn wanted(query: u64) -> Vec<u8> {
    let place = |word: &str| WORDS.iter().position(|known| *known == word).map(|at| at as u8);
    words::key(query).split('+').filter_map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queries_are_names_that_can_be_typed() {
        for number in 0..100 {
            let name = query(number);
            let count = wanted(name).len();
            assert_eq!((words::keyed(&words::key(name)), query(name)), (name, name));
            assert!(count == 1 || count == 2 && !number.is_multiple_of(2), "{}", words::key(name));
        }
        let typed = |text: &str| wanted(words::keyed(text));
        assert_eq!((typed("red+fox"), typed("unheard"), typed("key+fox")), (vec![4, 16], vec![], vec![16]));
    }

    #[test]
    fn words_are_as_frequent_as_zipf_has_them() {
        let mut counts = [0.0; WORDS.len()];
        for document in 0..20_000 {
            text(document).into_iter().for_each(|word| counts[usize::from(word)] += 1.0);
        }
        let all: f64 = counts.iter().sum();
        assert!((all / 20_000.0 - 12.0).abs() < 0.1, "{all}");
        for (at, count) in counts.iter().enumerate() {
            let (from, to) = (at as f64 + 1.0, at as f64 + 2.0);
            let share = math::ln(to / from) / math::ln(WORDS.len() as f64 + 1.0);
            assert!((count / all / share - 1.0).abs() < 0.05, "{}: {count}", WORDS[at]);
        }
    }
}
