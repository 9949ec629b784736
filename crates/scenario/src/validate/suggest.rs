//! "Did you mean" suggestions for misspelled names.
//!
//! A product has many settings and values whose names differ by one word, such as `primary` and `primaryPreferred`.
//! Following a wrong suggestion would give a valid document with another meaning, so these only get their spelling corrected.

use super::format::{excerpt, format_list};
use super::{NOUN_ARG, Problem, ProblemMessage};

/// Longer names get no suggestion, because comparing many of them would be too slow.
const MAX_NAME_BYTES: usize = 48;
/// The shortest prefix that counts as an abbreviation.
const MIN_PREFIX_BYTES: usize = 4;
/// Words that people use for the same thing, one group per line. Earlier words are preferred.
const SYNONYMS: &str = "nodes replicas instances servers count
workers threads concurrency
rate rps qps throughput
retries attempts tries max_retries
breaker circuit_breaker
work service latency
timeout deadline
ttl expiry expiration
capacity size
system kind do type action
to calls target upstream
systems parts components services
params parameters settings config options
for duration
at time when
crash kill
cache memcached";

/// The units that may follow the name of a duration.
const UNIT_SUFFIXES: [&str; 4] = ["ms", "millis", "secs", "seconds"];
/// The message id of the noun for a setting.
const PARAMETER: &str = "problem-a-parameter";

/// Returns the problem that `name` is not among the `known` names, with a suggestion if one is similar.
/// `noun_id` is the message id of the kind of name.
pub fn unknown_name(code: &str, path: &str, noun_id: &str, name: &str, known: &[&str]) -> Problem {
    let suggestion = match noun_id {
        // Only the first word of a group of synonyms means the same in every system.
        PARAMETER | "problem-a-choice" => synonym(name, known, 1).or_else(|| respelled(name, known)),
        // A field may be abbreviated, but `connect_timeout` is not `timeout`.
        "problem-a-field" => synonym(name, known, usize::MAX)
            .or_else(|| respelled(name, known))
            .or_else(|| if words(name).len() == 1 { nearest(name, known) } else { None }),
        _ => synonym(name, known, usize::MAX).or_else(|| nearest(name, known)),
    };
    // A number that is out of range is not a typo.
    let is_number = name.bytes().all(|byte| byte.is_ascii_digit());
    let suggestion = if is_number { None } else { suggestion };
    let name = excerpt(name);
    let message = match &suggestion {
        Some(suggestion) => ProblemMessage::new(
            "problem-unknown-near",
            &[(NOUN_ARG, noun_id), ("name", &name), ("near", suggestion)],
        ),
        None if noun_id == PARAMETER => ProblemMessage::new("problem-not-modeled", &[("name", &name)]),
        None => ProblemMessage::new("problem-unknown", &[(NOUN_ARG, noun_id), ("name", &name)]),
    };
    Problem::new(code, path, message, format_list(known))
}

/// Returns an entry of `known` that is another word for `name`, among the first `limit` words of its group.
fn synonym(name: &str, known: &[&str], limit: usize) -> Option<String> {
    let groups =
        SYNONYMS.lines().filter(|group| group.split(' ').any(|word| word.eq_ignore_ascii_case(name)));
    groups.flat_map(|group| group.split(' ').take(limit)).find(|word| known.contains(word)).map(str::to_owned)
}

/// Returns an entry of `known` that differs from `name` only in case, punctuation, plurals or a unit, or else by one typo.
fn respelled(name: &str, known: &[&str]) -> Option<String> {
    if name.len() > MAX_NAME_BYTES {
        return None;
    }
    let letters = |name: &str| name.replace(|c: char| c.is_ascii_punctuation(), "").to_ascii_lowercase();
    let (own_letters, own_words) = (letters(name), words(name));
    let is_same = |candidate: &&&str| {
        let suffix = own_letters.strip_prefix(&letters(candidate));
        suffix.is_some_and(|suffix| suffix.is_empty() || UNIT_SUFFIXES.contains(&suffix))
            || words(candidate) == own_words
    };
    let same = known.iter().find(is_same);
    let found = same.or_else(|| known.iter().find(|candidate| is_typo(&own_letters, &letters(candidate))));
    found.map(|candidate| (*candidate).to_owned())
}

/// Whether two names differ by one edit that is unlikely to be deliberate. A prefix (`async`), another number (`4xx`) or
/// a change to a very short name (`rw`) makes a different word.
fn is_typo(a: &str, b: &str) -> bool {
    let has_same_digits = a.bytes().filter(u8::is_ascii_digit).eq(b.bytes().filter(u8::is_ascii_digit));
    let adds_prefix = a.ends_with(b) || b.ends_with(a);
    a.len().min(b.len()) > 2 && has_same_digits && !adds_prefix && edit_distance(a, b) == 1
}

/// Returns the entry of `known` that `name` was most likely meant to be. In order of preference, that is one with
/// the same words (`retry` for `retries`), one within a few typos, one whose words are all in `name` (`max_retries`
/// for `retries`), or one that `name` abbreviates or extends. The comparison ignores ASCII case.
pub fn nearest(name: &str, known: &[&str]) -> Option<String> {
    if name.len() > MAX_NAME_BYTES {
        return None;
    }
    let own_words = words(name);
    let length = name.chars().count();
    // Allow one typo per three characters, but at least one and at most three. With as many edits as characters,
    // nothing of the name would be left.
    let max_distance = (length / 3).clamp(1, 3).min(length.saturating_sub(1));
    // Full Unicode lowercasing would add 10 KB of tables to the page.
    let name = name.to_ascii_lowercase();
    let rank = |candidate: &str| {
        let (words, candidate) = (words(candidate), candidate.to_ascii_lowercase());
        let distance = edit_distance(&name, &candidate);
        let has_all_words = !words.is_empty() && words.iter().all(|word| own_words.contains(word));
        let is_long = name.len().min(candidate.len()) >= MIN_PREFIX_BYTES;
        let tier = if has_all_words && words.len() == own_words.len() {
            0
        } else if distance <= max_distance {
            1
        } else if is_long && has_all_words {
            2
        } else if is_long && (candidate.starts_with(&name) || name.starts_with(&candidate)) {
            3
        } else {
            return None;
        };
        Some((tier, distance))
    };
    let ranked = known.iter().filter_map(|candidate| Some((rank(candidate)?, *candidate)));
    ranked.min_by_key(|(rank, _)| *rank).map(|(_, candidate)| candidate.to_owned())
}

/// Splits a name at punctuation and at the capitals of camel case, into lowercase words without plural endings.
fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut follows_lowercase = false;
    for character in name.chars() {
        if follows_lowercase && character.is_ascii_uppercase() {
            spaced.push(' ');
        }
        follows_lowercase = character.is_ascii_lowercase();
        spaced.push(if character.is_ascii_punctuation() { ' ' } else { character.to_ascii_lowercase() });
    }
    let singular = |word: &str| match word.strip_suffix("ies") {
        Some(stem) => format!("{stem}y"),
        None => word.strip_suffix('s').unwrap_or(word).to_owned(),
    };
    spaced.split(' ').filter(|word| !word.is_empty()).map(singular).collect()
}

/// Computes the optimal string alignment distance: the number of insertions, deletions, substitutions and
/// swaps of adjacent characters that turn `a` into `b`.
fn edit_distance(a: &str, b: &str) -> usize {
    let a: Vec<char> = a.chars().collect();
    let b: Vec<char> = b.chars().collect();
    // Entry `j` of row `i` is the distance between `a[..i]` and `b[..j]`. Only the last three rows are
    // needed.
    let mut rows = [vec![0; b.len() + 1], (0..=b.len()).collect(), vec![0; b.len() + 1]];
    for i in 1..=a.len() {
        let [before_previous, previous, current] = &mut rows;
        current[0] = i;
        for j in 1..=b.len() {
            let substitution = previous[j - 1] + usize::from(a[i - 1] != b[j - 1]);
            let deletion = previous[j] + 1;
            let insertion = current[j - 1] + 1;
            current[j] = substitution.min(deletion).min(insertion);
            let is_swap = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
            if is_swap {
                current[j] = current[j].min(before_previous[j - 2] + 1);
            }
        }
        rows.rotate_left(1);
    }
    // After the rotation, the last row that was computed is in the middle.
    let [_, last_row, _] = &rows;
    last_row[b.len()]
}
