//! "Did you mean" suggestions for misspelled names.

use super::format::{excerpt, format_list};
use super::{NOUN_ARG, Problem, ProblemMessage};

/// Longer names get no suggestion, because comparing many of them would be too slow.
const MAX_NAME_BYTES: usize = 48;
/// The shortest prefix that counts as an abbreviation.
const MIN_PREFIX_BYTES: usize = 4;

/// Returns the problem that `name` is not among the `known` names, with a suggestion if one is similar.
/// `noun_id` is the message id of the kind of name.
pub(crate) fn unknown_name(code: &str, path: &str, noun_id: &str, name: &str, known: &[&str]) -> Problem {
    // A number that is out of range is not a typo.
    let suggestion = nearest(name, known).filter(|_| !name.bytes().all(|byte| byte.is_ascii_digit()));
    let name = excerpt(name);
    let message = match &suggestion {
        Some(suggestion) => ProblemMessage::new(
            "problem-unknown-near",
            &[(NOUN_ARG, noun_id), ("name", &name), ("near", suggestion)],
        ),
        None => ProblemMessage::new("problem-unknown", &[(NOUN_ARG, noun_id), ("name", &name)]),
    };
    Problem::new(code, path, message, format_list(known))
}

/// Returns the entry of `known` that `name` was most likely meant to be: one within a few typos, or else one
/// that `name` abbreviates or extends. The comparison ignores ASCII case.
pub fn nearest(name: &str, known: &[&str]) -> Option<String> {
    if name.len() > MAX_NAME_BYTES {
        return None;
    }
    let length = name.chars().count();
    // Allow one typo per three characters, but at least one and at most three.
    let max_distance = (length / 3).clamp(1, 3);
    // Full Unicode lowercasing would add 10 KB of tables to the page.
    let name = name.to_ascii_lowercase();
    let (distance, closest) = known
        .iter()
        .map(|candidate| (edit_distance(&name, &candidate.to_ascii_lowercase()), candidate))
        .min_by_key(|(distance, _)| *distance)?;
    // With as many edits as characters, nothing of the name would be left.
    if distance <= max_distance && distance < length {
        return Some((*closest).to_owned());
    }
    let shares_prefix = |candidate: &&&str| {
        let candidate = candidate.to_ascii_lowercase();
        name.len().min(candidate.len()) >= MIN_PREFIX_BYTES
            && (candidate.starts_with(&name) || name.starts_with(&candidate))
    };
    known
        .iter()
        .filter(shares_prefix)
        .min_by_key(|candidate| candidate.len().abs_diff(name.len()))
        .map(|candidate| (*candidate).to_owned())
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
