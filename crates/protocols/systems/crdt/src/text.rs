//! Text as a replicated growable array (RGA; Roh et al., "Replicated abstract data types", 2011).
//!
//! Each character is identified by a *dot*, the id of the update that inserted it, and refers to the one it was inserted after.
//! A deleted character stays as a tombstone, so that reference remains valid. Among inserts at the same position, the higher dot
//! comes first, followed by everything that was inserted after it.

use std::hash::{Hash, Hasher};

use netsplit_sim::{digest, small};

use super::clock::Dot;
use super::settings::PlantedBug;

/// One character of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Letter {
    /// The update that inserted it.
    pub dot: Dot,
    /// The character it was inserted after, or `None` at the start of the text.
    pub predecessor: Option<Dot>,
    pub letter: char,
    pub is_tombstone: bool,
}

/// The characters in document order, including tombstones. In a delta, the order has no meaning.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    letters: Vec<Letter>,
    /// The XOR of every character's [link](Self::link). It identifies the text, and an edit updates it in constant time.
    fingerprint: u64,
}

impl Hash for Text {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.letters.hash(state);
    }
}

impl Text {
    /// Creates a delta with one character.
    pub(crate) fn part(letter: Letter) -> Self {
        let mut text = Self::default();
        text.insert_at(0, letter);
        text
    }

    /// Whether both texts have the same visible characters.
    pub(crate) fn reads_like(&self, other: &Self) -> bool {
        self.fingerprint == other.fingerprint || self.characters().eq(other.characters())
    }

    /// A hash of the character at `index` and the dot of its left neighbor, or 0 beyond the end.
    fn link(&self, index: usize) -> u64 {
        let left = || self.letters[..index].last().map(|letter| letter.dot);
        self.letters.get(index).map_or(0, |letter| digest::hashed(&(left(), letter)))
    }

    fn insert_at(&mut self, index: usize, letter: Letter) {
        self.fingerprint ^= self.link(index);
        self.letters.insert(index, letter);
        self.fingerprint ^= self.link(index) ^ self.link(index + 1);
    }

    fn erase_at(&mut self, index: usize) {
        self.fingerprint ^= self.link(index);
        self.letters[index].is_tombstone = true;
        self.fingerprint ^= self.link(index);
    }

    /// All characters, including tombstones.
    pub(crate) fn letters(&self) -> &[Letter] {
        &self.letters
    }

    /// The visible text.
    pub(crate) fn read(&self) -> String {
        self.characters().collect()
    }

    /// The visible characters.
    fn characters(&self) -> impl Iterator<Item = char> {
        self.letters.iter().filter(|letter| !letter.is_tombstone).map(|letter| letter.letter)
    }

    /// The visible character at index `position`.
    pub(crate) fn at(&self, position: usize) -> Option<&Letter> {
        self.letters.iter().filter(|letter| !letter.is_tombstone).nth(position)
    }

    /// The visible character just before the cursor position `position`.
    pub(crate) fn before(&self, position: usize) -> Option<Dot> {
        let visible = self.letters.iter().filter(|letter| !letter.is_tombstone);
        visible.take(position).last().map(|letter| letter.dot)
    }

    fn find(&self, dot: Dot) -> Option<usize> {
        self.letters.iter().position(|letter| letter.dot == dot)
    }

    /// Inserts a character after its predecessor, skipping any characters with higher dots.
    pub(crate) fn put(&mut self, letter: Letter, bug: PlantedBug) {
        let mut index = match letter.predecessor {
            None => 0,
            // A delta may not contain the predecessor. The character then goes to the end.
            Some(dot) => self.find(dot).map_or(self.letters.len(), |index| index + 1),
        };
        while bug != PlantedBug::IgnoresConcurrentInserts
            && self.letters.get(index).is_some_and(|other| other.dot > letter.dot)
        {
            index += 1;
        }
        self.insert_at(index, letter);
    }

    /// Turns a character into a tombstone.
    pub(crate) fn erase(&mut self, dot: Dot) {
        if let Some(index) = self.find(dot) {
            self.erase_at(index);
        }
    }

    /// Merges the other text's tombstones and missing characters. Inserting in dot order puts predecessors
    /// first. Returns whether this text changed.
    pub(crate) fn join(&mut self, other: &Self, bug: PlantedBug) -> bool {
        let mut missing = Vec::new();
        let mut erased = false;
        // The two texts are mostly in the same order, so search from the last match.
        let mut next = 0;
        for letter in &other.letters {
            let is_same = |ours: &Letter| ours.dot == letter.dot;
            let ahead = self.letters[next..].iter().position(is_same).map(|index| index + next);
            match ahead.or_else(|| self.letters[..next].iter().position(is_same)) {
                Some(index) => {
                    if letter.is_tombstone && !self.letters[index].is_tombstone {
                        self.erase_at(index);
                        erased = true;
                    }
                    next = index + 1;
                }
                None => missing.push(*letter),
            }
        }
        small::sort_by_key(&mut missing, |letter| letter.dot.place());
        missing.iter().for_each(|letter| self.put(*letter, bug));
        erased || !missing.is_empty()
    }
}
