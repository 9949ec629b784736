//! Text as a replicated growable array (RGA; Roh et al., "Replicated abstract data types", 2011).
//!
//! Each character refers to the one it was inserted after. A deleted character stays as a tombstone, so that
//! reference remains valid. Among inserts at the same position, the higher dot comes first, followed by
//! everything that was inserted after it.

use netsplit_sim::small;

use super::clock::Dot;
use super::settings::PlantedBug;

/// One character of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Letter {
    /// The update that inserted it.
    pub dot: Dot,
    /// The character it was inserted after, or `None` at the start of the text.
    pub behind: Option<Dot>,
    /// The character itself.
    pub letter: char,
    /// Whether it is a tombstone.
    pub gone: bool,
}

/// The characters in document order, including tombstones. In a delta, the order has no meaning.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Text(Vec<Letter>);

impl Text {
    /// Creates a delta with one character.
    #[must_use]
    pub fn part(letter: Letter) -> Self {
        Self(vec![letter])
    }

    /// All characters, including tombstones.
    #[must_use]
    pub fn letters(&self) -> &[Letter] {
        &self.0
    }

    /// The visible text.
    #[must_use]
    pub fn read(&self) -> String {
        self.characters().collect()
    }

    /// The visible characters.
    pub fn characters(&self) -> impl Iterator<Item = char> {
        self.0.iter().filter(|letter| !letter.gone).map(|letter| letter.letter)
    }

    /// The visible character at index `position`.
    #[must_use]
    pub fn at(&self, position: usize) -> Option<&Letter> {
        self.0.iter().filter(|letter| !letter.gone).nth(position)
    }

    /// The visible character just before the cursor position `position`.
    #[must_use]
    pub fn before(&self, position: usize) -> Option<Dot> {
        let visible = self.0.iter().filter(|letter| !letter.gone);
        visible.take(position).last().map(|letter| letter.dot)
    }

    fn find(&self, dot: Dot) -> Option<usize> {
        self.0.iter().position(|letter| letter.dot == dot)
    }

    /// Inserts a character after its predecessor, skipping any characters with higher dots.
    pub fn put(&mut self, letter: Letter, bug: PlantedBug) {
        let predecessor = letter.behind.map(|dot| self.find(dot));
        // A delta may not contain the predecessor.
        let mut index = predecessor.map_or(0, |found| found.map_or(self.0.len(), |index| index + 1));
        while bug != PlantedBug::NoOrder && self.0.get(index).is_some_and(|other| other.dot > letter.dot) {
            index += 1;
        }
        self.0.insert(index, letter);
    }

    /// Turns a character into a tombstone.
    pub fn erase(&mut self, dot: Dot) {
        if let Some(index) = self.find(dot) {
            self.0[index].gone = true;
        }
    }

    /// Merges the other text's tombstones and missing characters. Inserting in dot order puts predecessors
    /// first. Returns whether this text changed.
    pub fn join(&mut self, other: &Self, bug: PlantedBug) -> bool {
        let (mut missing, mut erased) = (Vec::new(), false);
        // The two texts are mostly in the same order, so search from the last match.
        let mut next = 0;
        for letter in &other.0 {
            let is_same = |ours: &Letter| ours.dot == letter.dot;
            let ahead = self.0[next..].iter().position(is_same).map(|index| index + next);
            match ahead.or_else(|| self.0[..next].iter().position(is_same)) {
                Some(index) => {
                    erased |= letter.gone && !self.0[index].gone;
                    self.0[index].gone |= letter.gone;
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
