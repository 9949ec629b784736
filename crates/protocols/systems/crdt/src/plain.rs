//! Naive data types that are not CRDTs, for comparison: an integer, a register, a set and an indexed text.

use netsplit_sim::small::Set;

use super::settings::Kind;
use super::update::{Effect, Update};

/// Data without any metadata for merging.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Plain {
    /// An integer counter.
    Counter(i64),
    /// A register.
    Register(Option<u64>),
    Set(Set<u64>),
    /// A text, with the site that inserted each character.
    Text(Vec<(char, u32)>),
}

impl Plain {
    /// Creates the initial value of a type.
    pub(crate) fn new(kind: Kind) -> Self {
        match kind {
            Kind::LastArrivalRegister => Self::Register(None),
            Kind::PlainSet => Self::Set(Set::new()),
            Kind::IndexedText => Self::Text(Vec::new()),
            _ => Self::Counter(0),
        }
    }

    /// Applies an update as is, without accounting for concurrent updates.
    pub(crate) fn apply(&mut self, update: &Update) {
        match (self, &update.effect) {
            (Self::Counter(sum), Effect::Add(amount)) => *sum = sum.saturating_add(*amount),
            (Self::Register(value), Effect::Put(new, _)) => *value = Some(*new),
            (Self::Set(elements), Effect::Put(new, _)) => drop(elements.add(*new)),
            (Self::Set(elements), Effect::Remove(removed, _)) => drop(elements.remove(removed)),
            (Self::Text(elements), Effect::InsertAt(position, letter)) => {
                elements.insert((*position as usize).min(elements.len()), (*letter, update.dot.site));
            }
            (Self::Text(elements), Effect::DeleteAt(position)) if (*position as usize) < elements.len() => {
                elements.remove(*position as usize);
            }
            _ => {}
        }
    }

    /// Merges two values naively.
    pub(crate) fn join(&mut self, other: &Self, kind: Kind) {
        match (self, other) {
            (Self::Counter(ours), Self::Counter(theirs)) if kind == Kind::SumCounter => {
                // Repeated merges grow exponentially and soon overflow.
                *ours = ours.wrapping_add(*theirs);
            }
            (Self::Counter(ours), Self::Counter(theirs)) => *ours = (*ours).max(*theirs),
            // The last value to arrive wins.
            (Self::Register(ours), Self::Register(theirs)) => *ours = theirs.or(*ours),
            (Self::Set(ours), Self::Set(theirs)) => ours.extend(theirs.keys().map(|element| (*element, ()))),
            // The longer text wins.
            (Self::Text(ours), Self::Text(theirs)) if (theirs.len(), theirs) > (ours.len(), &*ours) => {
                ours.clone_from(theirs);
            }
            _ => {}
        }
    }
}
