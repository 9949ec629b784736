//! The specification of each data type: the expected value as a function of the updates seen and their causal
//! order. It does not use the state or merge code.

use super::clock::Dot;
use super::settings::{Data, Kind};
use super::update::{Effect, Update};
use super::value::Value;

/// The expected value after these updates to one object, or `None` if the type has no specification.
#[must_use]
pub fn value(kind: Kind, updates: &[&Update]) -> Option<Value> {
    Some(match kind.data() {
        Data::Counter => Value::Number(updates.iter().fold(0, |sum: i64, update| match update.effect {
            Effect::Add(amount) => sum.saturating_add(amount),
            _ => sum,
        })),
        Data::Register => Value::Versions(register(kind, updates)),
        Data::Set => Value::Things(set(updates)),
        Data::Text if kind == Kind::Index => return None,
        Data::Text => Value::Text(text(updates)),
    })
}

fn sorted(mut values: Vec<u64>) -> Vec<u64> {
    values.sort_unstable();
    values.dedup();
    values
}

/// The value with the highest dot or, for a multi-value register, all values that were not overwritten.
fn register(kind: Kind, updates: &[&Update]) -> Vec<u64> {
    let set = |update: &Update| if let Effect::Put(value, _) = update.effect { Some(value) } else { None };
    if kind != Kind::MultiValue {
        let last = updates.iter().max_by_key(|update| update.dot);
        return last.and_then(|last| set(last)).into_iter().collect();
    }
    let stays = |update: &&&Update| !updates.iter().any(|other| other.has_seen(update));
    sorted(updates.iter().filter(stays).filter_map(|update| set(update)).collect())
}

/// The elements with an add that no remove of the same element had seen.
fn set(updates: &[&Update]) -> Vec<u64> {
    let stays = |update: &&Update| {
        let Effect::Put(thing, _) = update.effect else { return None };
        let takes = |other: &&Update| matches!(other.effect, Effect::Take(gone, _) if gone == thing);
        let gone = updates.iter().any(|other| takes(other) && other.has_seen(update));
        (!gone).then_some(thing)
    };
    sorted(updates.iter().filter_map(stays).collect())
}

/// A depth-first traversal of the insertion tree, with the newest sibling first.
fn text(updates: &[&Update]) -> String {
    let mut letters: Vec<(Option<Dot>, Dot, char)> = Vec::new();
    for update in updates {
        if let Effect::Insert(behind, letter) = update.effect {
            letters.push((behind, update.dot, letter));
        }
    }
    letters.sort_unstable_by_key(|letter| std::cmp::Reverse(letter.1));
    let gone: Vec<Dot> = updates
        .iter()
        .filter_map(|update| if let Effect::Erase(dot) = update.effect { Some(dot) } else { None })
        .collect();
    let mut text = String::new();
    // `open` is the stack of characters still to visit.
    let behind = |dot: Option<Dot>| letters.iter().rev().filter(move |letter| letter.0 == dot);
    let mut open: Vec<&(Option<Dot>, Dot, char)> = behind(None).collect();
    while let Some((_, dot, letter)) = open.pop() {
        text.extend((!gone.contains(dot)).then_some(*letter));
        open.extend(behind(Some(*dot)));
    }
    text
}
