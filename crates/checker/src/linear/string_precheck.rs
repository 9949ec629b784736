//! Strings: texts that nobody can have put together, whatever the order. It needs no search to see that.

use super::ops::{End, Ops};
use crate::model::{Action, Interner};

/// Comparisons of a text's place with a piece, before nothing is said.
const LARGE: usize = 20_000_000;

/// The first read whose text is no beginning that was put there with pieces that were appended behind it.
pub(super) fn impossible(ops: &Ops, names: &Interner) -> Option<usize> {
    let (mut put, mut appended): (Vec<u32>, Vec<u32>) = (vec![0], Vec::new());
    let mut spent = 0;
    for entry in ops.order() {
        let op = (entry / 2) as usize;
        let it = ops.list()[op];
        match (it.action, entry & 1 == 1, it.end) {
            (Action::Write(text), false, _) if !put.contains(&text) => put.push(text),
            (Action::Append(text), false, _) if text != 0 && !appended.contains(&text) => appended.push(text),
            (Action::Read(text), true, End::Done(_)) => {
                let text = names.text(text).as_bytes();
                let goes_on = |at: usize, piece: &u32| {
                    let piece = names.text(*piece).as_bytes();
                    text[at..].starts_with(piece).then_some(at + piece.len())
                };
                // Places up to which it can be put together.
                let mut reached = vec![false; text.len() + 1];
                put.iter().filter_map(|piece| goes_on(0, piece)).for_each(|at| reached[at] = true);
                for at in 0..text.len() {
                    if reached[at] {
                        spent += appended.len();
                        appended
                            .iter()
                            .filter_map(|piece| goes_on(at, piece))
                            .for_each(|to| reached[to] = true);
                    }
                }
                if !reached[text.len()] {
                    return Some(op);
                }
            }
            _ => {}
        }
        spent += put.len() + appended.len();
        if spent > LARGE {
            return None;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_made_of_what_was_put_and_appended() {
        let mut names = Interner::new();
        for (read, fine) in [
            ("", true),
            ("xab", true),
            ("abab", true),
            ("xb", true),
            ("ax", false),
            ("xa", false),
            ("abx", false),
        ] {
            let mut ops = Ops::new();
            let texts = ["x", "ab", "b", read].map(|text| names.string(text));
            ops.begin(0, 1, Action::Write(texts[0]));
            ops.begin(1, 2, Action::Append(texts[1]));
            ops.begin(2, 3, Action::Append(texts[2]));
            let op = ops.begin(3, 4, Action::Read(0));
            ops.done(op, 5, Action::Read(texts[3]));
            assert_eq!(impossible(&ops, &names), (!fine).then_some(op), "{read}");
        }
    }
}
