//! Updates, as they travel by operations: what a site made of a wish when it had it (its "prepare"), for all others to do (the
//! "effect").

use super::clock::{Dot, Vector};

/// What a client wants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wish {
    /// Count so much more, or less.
    Add(i64),
    /// Set this value, or put this thing into the set.
    Put(u64),
    /// Take this thing out of the set.
    Take(u64),
    /// Type this behind so many letters.
    Insert(u32, char),
    /// Erase the letter behind so many others.
    Erase(u32),
}

/// What an update does, wherever it is applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    /// So much more.
    Add(i64),
    /// This value, in the place of what these updates had put there.
    Put(u64, Vec<Dot>),
    /// Nothing in the place of what these updates had put there: this value.
    Take(u64, Vec<Dot>),
    /// This letter behind that one, or at the beginning.
    Insert(Option<Dot>, char),
    /// That letter is gone.
    Erase(Dot),
    /// This letter behind so many others.
    InsertAt(u32, char),
    /// The letter behind so many others is gone.
    EraseAt(u32),
}

/// An update.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// Its name.
    pub dot: Dot,
    /// What its site had seen before it.
    pub after: Vector,
    /// What is updated.
    pub key: u64,
    /// What it does.
    pub effect: Effect,
}

impl Update {
    /// Whether whoever has seen these may apply it: all that came before it is there.
    #[must_use]
    pub fn may_follow(&self, seen: &Vector) -> bool {
        self.after.iter().zip(seen).all(|(needed, seen)| needed <= seen)
    }

    /// Whether its site had seen another one.
    #[must_use]
    pub fn has_seen(&self, other: &Self) -> bool {
        other.dot.is_in(&self.after)
    }

    /// Its size (bytes).
    #[must_use]
    pub fn bytes(&self) -> u32 {
        let names =
            if let Effect::Put(_, names) | Effect::Take(_, names) = &self.effect { names.len() } else { 0 };
        88 + 16 * names as u32
    }
}
