//! The specification of each data type: the expected value as a function of the updates seen and their causal
//! order. It does not use the state or merge code.

use netsplit_sim::small::Map;

use super::clock::{Dot, Vector};
use super::settings::{Data, Kind};
use super::update::{Effect, Update};
use super::value::Value;

/// The expected value after these updates to one object, or `None` if the type has no specification.
pub(crate) fn value(kind: Kind, updates: &[&Update]) -> Option<Value> {
    Some(match kind.data() {
        Data::Counter => Value::Number(updates.iter().fold(0, |sum: i64, update| match update.effect {
            Effect::Add(amount) => sum.saturating_add(amount),
            _ => sum,
        })),
        Data::Register => Value::Versions(register(kind, updates)),
        Data::Set => Value::Elements(set(updates)),
        Data::Text if kind == Kind::IndexedText => return None,
        Data::Text => Value::Text(text(updates)),
    })
}

fn sorted(mut values: Vec<u64>) -> Vec<u64> {
    values.sort_unstable();
    values.dedup();
    values
}

/// Adds the updates that happened before `update` to a version vector.
fn add_dependencies(vector: &mut Vector, update: &Update) {
    vector.iter_mut().zip(update.after).for_each(|(highest, seen)| *highest = seen.max(*highest));
}

/// The value with the highest dot or, for a multi-value register, all values that were not overwritten.
fn register(kind: Kind, updates: &[&Update]) -> Vec<u64> {
    let written_value =
        |update: &Update| if let Effect::Put(value, _) = update.effect { Some(value) } else { None };
    if kind != Kind::MultiValueRegister {
        let last = updates.iter().max_by_key(|update| update.dot);
        return last.and_then(|last| written_value(last)).into_iter().collect();
    }
    let mut overwritten = Vector::default();
    updates.iter().for_each(|update| add_dependencies(&mut overwritten, update));
    let survives = |update: &&&Update| !update.dot.is_in(&overwritten);
    sorted(updates.iter().filter(survives).filter_map(|update| written_value(update)).collect())
}

/// The elements with an add that no remove of the same element had seen.
fn set(updates: &[&Update]) -> Vec<u64> {
    // For each element, the updates that any of its removes had seen.
    let mut removed: Map<u64, Vector> = Map::new();
    for update in updates {
        if let Effect::Remove(element, _) = update.effect {
            add_dependencies(removed.get_or_insert_with(element, Vector::default), update);
        }
    }
    let survives = |update: &&Update| {
        let Effect::Put(element, _) = update.effect else { return None };
        removed.get(&element).is_none_or(|seen| !update.dot.is_in(seen)).then_some(element)
    };
    sorted(updates.iter().filter_map(survives).collect())
}

/// A depth-first traversal of the insertion tree, with the newest sibling first.
fn text(updates: &[&Update]) -> String {
    // Each letter as (predecessor, dot, character), so that sorting puts siblings next to each other.
    let mut letters: Vec<(Option<Dot>, Dot, char)> = Vec::new();
    let mut erased = Vec::new();
    for update in updates {
        match update.effect {
            Effect::Insert(predecessor, letter) => letters.push((predecessor, update.dot, letter)),
            Effect::Delete(dot) => erased.push(dot),
            _ => {}
        }
    }
    letters.sort_unstable();
    erased.sort_unstable();
    let children = |parent: Option<Dot>| {
        let first = letters.partition_point(|letter| letter.0 < parent);
        letters[first..].iter().take_while(move |letter| letter.0 == parent)
    };
    let mut text = String::new();
    // The characters still to visit.
    let mut stack: Vec<&(Option<Dot>, Dot, char)> = children(None).collect();
    while let Some((_, dot, letter)) = stack.pop() {
        if erased.binary_search(dot).is_err() {
            text.push(*letter);
        }
        stack.extend(children(Some(*dot)));
    }
    text
}
