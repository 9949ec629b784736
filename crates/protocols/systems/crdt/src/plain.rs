//! What one writes without a thought of merges: a number, a value, a set, letters with numbers.

use netsplit_sim::small::Set;

use super::settings::Kind;
use super::update::{Effect, Update};

/// Data without names for what is in it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Plain {
    /// A sum.
    Number(i64),
    /// A value.
    One(Option<u64>),
    /// Things.
    Things(Set<u64>),
    /// Letters, each with the site that typed it.
    Letters(Vec<(char, u32)>),
}

impl Plain {
    /// What is there at first.
    #[must_use]
    pub fn new(kind: Kind) -> Self {
        match kind {
            Kind::Arrival => Self::One(None),
            Kind::PlainSet => Self::Things(Set::new()),
            Kind::Index => Self::Letters(Vec::new()),
            _ => Self::Number(0),
        }
    }

    /// Does what an update says, as it says it.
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

    /// Makes one of two: what one thinks of first.
    pub fn join(&mut self, other: &Self, kind: Kind) {
        match (self, other) {
            (Self::Number(mine), Self::Number(theirs)) if kind == Kind::Added => {
                // It soon has more digits than fit.
                *mine = mine.wrapping_add(*theirs);
            }
            (Self::Number(mine), Self::Number(theirs)) => *mine = (*mine).max(*theirs),
            // What came last.
            (Self::One(mine), Self::One(theirs)) => *mine = theirs.or(*mine),
            (Self::Things(mine), Self::Things(theirs)) => {
                mine.extend(theirs.keys().map(|thing| (*thing, ())))
            }
            // The longer text.
            (Self::Letters(mine), Self::Letters(theirs)) if (theirs.len(), theirs) > (mine.len(), &*mine) => {
                mine.clone_from(theirs);
            }
            _ => {}
        }
    }
}
