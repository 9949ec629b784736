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
    /// A set.
    Things(Set<u64>),
    /// A text, with the site that inserted each character.
    Letters(Vec<(char, u32)>),
}

impl Plain {
    /// Creates the initial value of a type.
    #[must_use]
    pub fn new(kind: Kind) -> Self {
        match kind {
            Kind::Arrival => Self::One(None),
            Kind::PlainSet => Self::Things(Set::new()),
            Kind::Index => Self::Letters(Vec::new()),
            _ => Self::Number(0),
        }
    }

    /// Applies an update as is, without accounting for concurrent updates.
    pub fn apply(&mut self, update: &Update) {
        match (self, &update.effect) {
            (Self::Number(sum), Effect::Add(amount)) => *sum = sum.saturating_add(*amount),
            (Self::One(value), Effect::Put(new, _)) => *value = Some(*new),
            (Self::Things(all), Effect::Put(new, _)) => drop(all.add(*new)),
            (Self::Things(all), Effect::Take(gone, _)) => drop(all.remove(gone)),
            (Self::Letters(all), Effect::InsertAt(place, letter)) => {
                all.insert((*place as usize).min(all.len()), (*letter, update.dot.site));
            }
            (Self::Letters(all), Effect::EraseAt(place)) if (*place as usize) < all.len() => {
                all.remove(*place as usize);
            }
            _ => {}
        }
    }

    /// Merges two values naively.
    pub fn join(&mut self, other: &Self, kind: Kind) {
        match (self, other) {
            (Self::Number(mine), Self::Number(theirs)) if kind == Kind::Added => {
                // Repeated merges grow exponentially and soon overflow.
                *mine = mine.wrapping_add(*theirs);
            }
            (Self::Number(mine), Self::Number(theirs)) => *mine = (*mine).max(*theirs),
            // The last value to arrive wins.
            (Self::One(mine), Self::One(theirs)) => *mine = theirs.or(*mine),
            (Self::Things(mine), Self::Things(theirs)) => {
                mine.extend(theirs.keys().map(|thing| (*thing, ())))
            }
            // The longer text wins.
            (Self::Letters(mine), Self::Letters(theirs)) if (theirs.len(), theirs) > (mine.len(), &*mine) => {
                mine.clone_from(theirs);
            }
            _ => {}
        }
    }
}
