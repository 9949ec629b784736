//! Texts: replicated growable arrays (Roh and others, "Replicated abstract data types", 2011).
//!
//! A letter knows behind which other one it was typed, and both keep their places for ever: an erased one stays as a tombstone. Of
//! letters that several type at the same place, the one with the later name comes first, and with it all that was typed behind it.

use netsplit_sim::small;

use super::clock::Dot;
use super::settings::Mistake;

/// A letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Letter {
    /// The update that typed it.
    pub dot: Dot,
    /// The letter behind which it was typed; nothing at the beginning.
    pub behind: Option<Dot>,
    /// What it is.
    pub letter: char,
    /// It was erased.
    pub gone: bool,
}

/// Letters in their order, tombstones included. Where it is only a part of a text, the order says nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Text(Vec<Letter>);

impl Text {
    /// A part of a text.
    #[must_use]
    pub fn part(letter: Letter) -> Self {
        Self(vec![letter])
    }

    /// All letters, tombstones included.
    #[must_use]
    pub fn letters(&self) -> &[Letter] {
        &self.0
    }

    /// What one reads.
    #[must_use]
    pub fn read(&self) -> String {
        self.0.iter().filter(|letter| !letter.gone).map(|letter| letter.letter).collect()
    }

    /// The letter with so many others before it that one reads.
    #[must_use]
    pub fn at(&self, place: usize) -> Option<&Letter> {
        self.0.iter().filter(|letter| !letter.gone).nth(place)
    }

    /// The letter behind which one types with so many before the cursor.
    #[must_use]
    pub fn before(&self, place: usize) -> Option<Dot> {
        let all = self.0.iter().filter(|letter| !letter.gone);
        all.take(place).last().map(|letter| letter.dot)
    }

    fn find(&self, dot: Dot) -> Option<usize> {
        self.0.iter().position(|letter| letter.dot == dot)
    }

    /// Puts a letter behind its neighbour, and behind whatever others have typed there later.
    pub fn put(&mut self, letter: Letter, broken: Mistake) {
        let neighbour = letter.behind.map(|dot| self.find(dot));
        // A part of a text need not have it.
        let mut at = neighbour.map_or(0, |found| found.map_or(self.0.len(), |at| at + 1));
        while broken != Mistake::NoOrder && self.0.get(at).is_some_and(|other| other.dot > letter.dot) {
            at += 1;
        }
        self.0.insert(at, letter);
    }

    /// Leaves a tombstone.
    pub fn erase(&mut self, dot: Dot) {
        if let Some(at) = self.find(dot) {
            self.0[at].gone = true;
        }
    }

    /// Takes over the letters that it does not have, those first that others may have been typed behind, and all tombstones.
    pub fn join(&mut self, other: &Self, broken: Mistake) {
        if self == other {
            return;
        }
        let mut missing = Vec::new();
        // Both are mostly in the same order.
        let mut next = 0;
        for letter in &other.0 {
            let same = |own: &Letter| own.dot == letter.dot;
            let ahead = self.0[next..].iter().position(same).map(|at| at + next);
            match ahead.or_else(|| self.0[..next].iter().position(same)) {
                Some(at) => {
                    self.0[at].gone |= letter.gone;
                    next = at + 1;
                }
                None => missing.push(*letter),
            }
        }
        small::sort_by_key(&mut missing, |letter| letter.dot.place());
        missing.into_iter().for_each(|letter| self.put(letter, broken));
    }
}
