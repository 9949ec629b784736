//! Naive data types that are not CRDTs, for comparison: an integer, a register, a set and an indexed text.

use netsplit_sim::small::Set;

use super::settings::Kind;
use super::update::{Effect, Update};

/// Data without any metadata for merging.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Plain {
    /// An integer counter.
    Number(i64),
    /// A register.
    One(Option<u64>),
    Elements(Set<u64>),
    /// A text, with the site that inserted each character.
    Letters(Vec<(char, u32)>),
}

impl Plain {
    /// Creates the initial value of a type.
    pub(crate) fn new(kind: Kind) -> Self {
        match kind {
            Kind::Arrival => Self::One(None),
            Kind::PlainSet => Self::Elements(Set::new()),
            Kind::Index => Self::Letters(Vec::new()),
            _ => Self::Number(0),
        }
    }

    /// Applies an update as is, without accounting for concurrent updates.
    pub(crate) fn apply(&mut self, update: &Update) {
        match (self, &update.effect) {
            (Self::Number(sum), Effect::Add(amount)) => *sum = sum.saturating_add(*amount),
            (Self::One(value), Effect::Put(new, _)) => *value = Some(*new),
            (Self::Elements(elements), Effect::Put(new, _)) => drop(elements.add(*new)),
            (Self::Elements(elements), Effect::Take(removed, _)) => drop(elements.remove(removed)),
            (Self::Letters(elements), Effect::InsertAt(position, letter)) => {
                elements.insert((*position as usize).min(elements.len()), (*letter, update.dot.site));
            }
            (Self::Letters(elements), Effect::EraseAt(position)) if (*position as usize) < elements.len() => {
                elements.remove(*position as usize);
            }
            _ => {}
        }
    }

    /// Merges two values naively.
    pub(crate) fn join(&mut self, other: &Self, kind: Kind) {
        match (self, other) {
            (Self::Number(ours), Self::Number(theirs)) if kind == Kind::Added => {
                // Repeated merges grow exponentially and soon overflow.
                *ours = ours.wrapping_add(*theirs);
            }
            (Self::Number(ours), Self::Number(theirs)) => *ours = (*ours).max(*theirs),
            // The last value to arrive wins.
            (Self::One(ours), Self::One(theirs)) => *ours = theirs.or(*ours),
            (Self::Elements(ours), Self::Elements(theirs)) => {
                ours.extend(theirs.keys().map(|element| (*element, ())))
            }
            // The longer text wins.
            (Self::Letters(ours), Self::Letters(theirs)) if (theirs.len(), theirs) > (ours.len(), &*ours) => {
                ours.clone_from(theirs);
            }
            _ => {}
        }
    }
}
