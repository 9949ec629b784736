//! Splits texts into words that can be compared regardless of case, accents and suffixes.

use std::sync::OnceLock;

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::small;

/// A word of a query or a document. Two words are equal if their stems are.
#[derive(Clone, Debug)]
pub struct Word {
    /// The word in lowercase and without accents.
    pub text: String,
    pub stem: String,
}

impl PartialEq for Word {
    fn eq(&self, other: &Self) -> bool {
        self.stem == other.stem
    }
}

/// Splits a text into words. Stop words such as "what" and "the" are dropped, unless there is nothing else.
pub fn tokenize(text: &str) -> Vec<Word> {
    let mut words = normalized_words(text);
    let is_significant = |word: &String| stop_words().binary_search(&word.as_str()).is_err();
    if words.iter().any(is_significant) {
        words.retain(is_significant);
    }
    words.into_iter().map(|text| Word { stem: stem(&text), text }).collect()
}

/// Returns the current language's stop words, sorted.
fn stop_words() -> &'static [&'static str] {
    static STOP_WORDS: OnceLock<Vec<&str>> = OnceLock::new();
    STOP_WORDS.get_or_init(|| {
        let mut words: Vec<&str> = raw_message("search-empty").split(' ').collect();
        small::sort(&mut words);
        words
    })
}

/// Returns the index at which `phrase` first occurs in `words`.
pub fn phrase_position(words: &[Word], phrase: &[Word]) -> Option<usize> {
    words.windows(phrase.len().max(1)).position(|window| window == phrase)
}

/// Splits a text into lowercase words without accents.
fn normalized_words(text: &str) -> Vec<String> {
    // A soft hyphen only says where a long word may break.
    let text = text.replace('\u{ad}', "");
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let normalize = |word: &str| {
        if word.is_ascii() {
            word.to_ascii_lowercase()
        } else {
            word.to_lowercase().chars().map(strip_accent).collect()
        }
    };
    words.map(normalize).collect()
}

/// Removes the accent from a lowercase letter, because people often type without accents.
fn strip_accent(letter: char) -> char {
    const ACCENTS: [(&str, char); 8] = [
        ("áàâäãå", 'a'),
        ("éèêë", 'e'),
        ("íìîï", 'i'),
        ("óòôöõø", 'o'),
        ("úùûü", 'u'),
        ("ñ", 'n'),
        ("ç", 'c'),
        ("ß", 's'),
    ];
    let found = ACCENTS.iter().find(|(letters, _)| !letter.is_ascii() && letters.contains(letter));
    found.map_or(letter, |(_, unaccented)| *unaccented)
}

/// Strips common suffixes, so that "shards" and "sharding" match, as do "Uhr" and "Uhren". The stem may not be a real word.
fn stem(word: &str) -> String {
    if !word.is_ascii() {
        return word.to_owned();
    }
    let mut stem = word.to_owned();
    // Each pass applies its first matching rule: plurals, verb forms, then other endings.
    // The final "s" of "loss", "consensus" and "redis" is not a plural.
    let is_singular = ["ss", "us", "is"].iter().any(|ending| word.ends_with(*ending));
    if !is_singular {
        let plurals = [
            ("ies", 2, "y"),
            ("sses", 1, "ss"),
            ("shes", 1, "sh"),
            ("ches", 1, "ch"),
            ("xes", 1, "x"),
            ("s", 3, ""),
        ];
        replace_first_suffix(&mut stem, &plurals);
    }
    replace_first_suffix(&mut stem, &[("ied", 2, "y"), ("ing", 3, ""), ("ed", 3, "")]);
    // "Lagging" and "dropped" double their last consonant.
    if stem.len() + 2 <= word.len() && ["gg", "nn", "pp", "tt"].iter().any(|ending| stem.ends_with(*ending)) {
        stem.pop();
    }
    // These end German and Spanish plurals too, as in "Partitionen" and "particiones".
    replace_first_suffix(&mut stem, &[("en", 3, ""), ("e", 3, "")]);
    replace_first_suffix(&mut stem, &[("ion", 4, "")]);
    stem
}

/// Applies the first rule that matches. A rule is a suffix, the fewest letters that must precede it, and its replacement.
fn replace_first_suffix(stem: &mut String, rules: &[(&str, usize, &str)]) {
    for &(suffix, min_stem_len, replacement) in rules {
        if stem.len() >= suffix.len() + min_stem_len && stem.ends_with(suffix) {
            stem.truncate(stem.len() - suffix.len());
            stem.push_str(replacement);
            return;
        }
    }
}

/// Counts the substitutions, insertions, deletions and adjacent swaps that turn `a` into `b` (the optimal
/// string alignment distance). Returns `usize::MAX` if the lengths alone differ by more than 2.
pub fn edit_distance(a: &str, b: &str) -> usize {
    let (a, b): (Vec<char>, Vec<char>) = (a.chars().collect(), b.chars().collect());
    if a.len().abs_diff(b.len()) > 2 {
        return usize::MAX;
    }
    // `rows[i][j]` is the distance between the first `i` letters of `a` and the first `j` letters of `b`.
    let mut rows: Vec<Vec<usize>> = vec![(0..=b.len()).collect()];
    for (i, letter_a) in a.iter().enumerate() {
        let mut row = vec![i + 1];
        for (j, letter_b) in b.iter().enumerate() {
            let substitution = rows[i][j] + usize::from(letter_a != letter_b);
            let deletion = rows[i][j + 1] + 1;
            let insertion = row[j] + 1;
            let mut distance = substitution.min(deletion).min(insertion);
            let is_swap = i > 0 && j > 0 && *letter_a == b[j - 1] && a[i - 1] == *letter_b;
            if is_swap {
                distance = distance.min(rows[i - 1][j - 1] + 1);
            }
            row.push(distance);
        }
        rows.push(row);
    }
    rows[a.len()][b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suffixes_are_ignored() {
        for (one, other) in [
            ("shards", "sharding"),
            ("retries", "retrying"),
            ("retried", "retry"),
            ("crashes", "crashed"),
            ("partitions", "partitioned"),
            ("scale", "scaling"),
            ("lag", "lagging"),
            ("elections", "elected"),
            ("Partitionen", "Partition"),
            ("particiones", "partición"),
        ] {
            assert_eq!(tokenize(one), tokenize(other), "{one} {other}");
        }
        for word in ["consensus", "loss", "redis", "lag", "p99"] {
            assert_eq!(stem(word), word);
        }
    }

    #[test]
    fn accents_are_ignored() {
        assert_eq!(normalized_words("Überlast, líder, Größe"), ["uberlast", "lider", "grose"]);
        assert_eq!(tokenize("Uhrendrift"), tokenize("uhrendrift"));
    }
}
