//! The board for a tree of blocks, in which each block extends an earlier one and branches compete.

use super::{Chip, Note};

/// A tree of blocks that grows from left to right.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chain {
    /// The title, such as "Block tree".
    pub title: String,
    /// A remark after the title.
    pub(crate) subtitle: String,
    /// The blocks, in ascending order of height. Heights that no block has are drawn as a gap.
    pub blocks: Vec<Block>,
    /// A switch from one branch to another.
    pub reorganization: Option<Reorganization>,
}

impl Chain {
    /// Creates a board.
    pub fn new(title: String, blocks: Vec<Block>) -> Self {
        Self { title, blocks, ..Self::default() }
    }

    setters!([subtitle: String], [reorganization: Option<Reorganization>]);
}

/// One block of a [`Chain`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Block {
    /// The block's label and style. A tone is drawn as a ring around it.
    pub chip: Chip,
    /// Further ids for spotlights, such as that of its branch.
    pub ids: Vec<String>,
    /// The distance from the first block, which determines the column.
    pub height: u64,
    /// The index of its nearest ancestor on the board.
    pub parent: Option<usize>,
    /// The row, counted from the bottom. A block without one is centered, as befits history that all branches share.
    pub row: Option<u32>,
    /// Whether it stays visible if space is short. So do blocks with a note, and the ends of branches.
    pub is_key: bool,
    /// A short text just below the block, such as a number of confirmations.
    pub footer: String,
    /// A remark beside the block.
    pub note: Note,
    /// A sentence that explains the remark. It is dropped if space is short.
    pub explanation: String,
}

impl Block {
    /// Creates a centered block without remarks.
    pub fn new(chip: Chip, height: u64, parent: Option<usize>) -> Self {
        Self { chip, height, parent, ..Self::default() }
    }

    setters!([footer: String, note: Note, explanation: String], [row: Option<u32>, is_key: bool]);
}

/// An arrow from the end of an abandoned branch of a [`Chain`] to the block that replaced it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reorganization {
    /// The id for spotlights.
    pub id: String,
    /// The index of the abandoned block.
    pub from: usize,
    /// The index of the adopted block.
    pub to: usize,
    pub label: String,
    /// A sentence that explains the label. It is dropped if space is short.
    pub explanation: String,
}

impl Reorganization {
    /// Creates an arrow.
    pub fn new(from: usize, to: usize, label: String) -> Self {
        Self { from, to, label, ..Self::default() }
    }

    setters!([id: String, explanation: String], []);
}
