//! Updates in operation-based form. The originating site turns a client's edit into an effect (the prepare
//! phase), and every replica applies that effect.

use super::clock::{Dot, Vector};

/// An edit that a client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Edit {
    /// Adds a positive or negative amount to a counter.
    Add(i64),
    /// Writes a register, or adds an element to a set.
    Put(u64),
    /// Removes an element from a set.
    Remove(u64),
    /// Inserts a character at this position.
    Insert(u32, char),
    /// Deletes the character at this position.
    Delete(u32),
}

/// The change that an update makes at every replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Effect {
    Add(i64),
    /// Adds this value, replacing the entries with these dots.
    Put(u64, Vec<Dot>),
    /// Removes this value's entries with these dots.
    Remove(u64, Vec<Dot>),
    /// Inserts a character after this dot, or at the start.
    Insert(Option<Dot>, char),
    /// Deletes the character with this dot.
    Delete(Dot),
    /// Inserts a character at this position.
    InsertAt(u32, char),
    /// Deletes the character at this position.
    DeleteAt(u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// The unique identifier.
    pub(crate) dot: Dot,
    /// The site's version vector before the update, which gives its causal dependencies.
    pub(crate) after: Vector,
    /// The key of the updated object.
    pub(crate) key: u64,
    pub(crate) effect: Effect,
}

impl Update {
    /// The size of an update that replaces no entries.
    pub(crate) const BASE_BYTES: u32 = 88;

    /// Whether `seen` includes all of the update's causal dependencies.
    pub(crate) fn is_deliverable_after(&self, seen: &Vector) -> bool {
        self.after.iter().zip(seen).all(|(needed, seen)| needed <= seen)
    }

    pub(crate) fn bytes(&self) -> u32 {
        let dots =
            if let Effect::Put(_, dots) | Effect::Remove(_, dots) = &self.effect { dots.len() } else { 0 };
        Self::BASE_BYTES + 16 * dots as u32
    }
}
