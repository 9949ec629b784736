//! Finds string reads that are impossible in any order, without a search.
//!
//! A put replaces the string and an append extends it, so a read must return one put value followed by appended
//! values, all invoked before the read completed. Finding nothing does not prove that the history is linearizable.

use super::ops::{End, Ops};
use crate::model::{Action, Interner};

/// The number of string comparisons after which the precheck gives up.
const MAX_COMPARISONS: usize = 20_000_000;

/// Returns the first read whose result cannot be split into a value that was put, followed by values that
/// were appended.
pub(super) fn find_impossible_read(ops: &Ops, interner: &Interner) -> Option<usize> {
    // The initial value, the empty string with ID 0, counts as put.
    let mut put: Vec<u32> = vec![0];
    let mut appended: Vec<u32> = Vec::new();
    let mut comparisons = 0;
    for endpoint in ops.endpoints() {
        let op = endpoint.op();
        let operation = ops.list()[op];
        match (operation.action, endpoint.is_completion(), operation.end) {
            (Action::Write(text), false, _) if !put.contains(&text) => put.push(text),
            (Action::Append(text), false, _) if text != 0 && !appended.contains(&text) => appended.push(text),
            (Action::Read(text), true, End::Done(_)) => {
                let text = interner.text(text).as_bytes();
                let match_at = |offset: usize, piece: &u32| {
                    let piece = interner.text(*piece).as_bytes();
                    text[offset..].starts_with(piece).then_some(offset + piece.len())
                };
                // `reached[n]` is true if the first `n` bytes can be built from those pieces.
                let mut reached = vec![false; text.len() + 1];
                put.iter().filter_map(|piece| match_at(0, piece)).for_each(|offset| reached[offset] = true);
                for offset in 0..text.len() {
                    if reached[offset] {
                        comparisons += appended.len();
                        appended
                            .iter()
                            .filter_map(|piece| match_at(offset, piece))
                            .for_each(|to| reached[to] = true);
                    }
                }
                if !reached[text.len()] {
                    return Some(op);
                }
            }
            _ => {}
        }
        comparisons += put.len() + appended.len();
        if comparisons > MAX_COMPARISONS {
            return None;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_must_consist_of_a_put_and_appends() {
        let mut interner = Interner::new();
        for (read, possible) in [
            ("", true),
            ("xab", true),
            ("abab", true),
            ("xb", true),
            ("ax", false),
            ("xa", false),
            ("abx", false),
        ] {
            let mut ops = Ops::new();
            let texts = ["x", "ab", "b", read].map(|text| interner.string(text));
            ops.begin(0, 1, Action::Write(texts[0]));
            ops.begin(1, 2, Action::Append(texts[1]));
            ops.begin(2, 3, Action::Append(texts[2]));
            let op = ops.begin(3, 4, Action::Read(0));
            ops.done(op, 5, Action::Read(texts[3]));
            assert_eq!(find_impossible_read(&ops, &interner), (!possible).then_some(op), "{read}");
        }
    }
}
