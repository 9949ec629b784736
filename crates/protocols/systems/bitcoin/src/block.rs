//! Blocks, which are immutable and link to their parents.
//!
//! All nodes and snapshots share one copy of each block, so a node's whole chain is a single pointer.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::rc::Rc;

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use crate::difficulty::INITIAL_DIFFICULTY;
use crate::transaction::{Coin, Payee, Transaction};

/// The height of the last block before the run.
pub(crate) const START_HEIGHT: u64 = 100;
/// A locator lists this many blocks one by one before its steps start to double.
const DENSE_LOCATOR_ENTRIES: usize = 10;

/// The fields of a new block that its miner chooses.
pub(crate) struct Template {
    pub id: u64,
    pub miner: NodeId,
    pub time: Nanos,
    pub difficulty: u64,
    pub transactions: Vec<Transaction>,
    pub previous_mined: Option<Block>,
    pub is_by_alice: bool,
}

#[derive(Clone)]
pub(crate) struct Block(Rc<Contents>);

#[derive(Default)]
pub(crate) struct Contents {
    /// Stands in for the block's hash.
    pub id: u64,
    pub height: u64,
    pub parent: Option<Block>,
    /// An earlier ancestor, chosen so that any ancestor can be reached in a logarithmic number of steps.
    skip: Option<Block>,
    pub miner: Option<NodeId>,
    /// The miner's clock when it found the block.
    pub time: Nanos,
    pub difficulty: u64,
    /// The sum of the difficulties since the start of the run.
    pub work: u64,
    pub transactions: Vec<Transaction>,
    /// The recipient of Alice's coin in this chain, and the height of that transaction.
    pub purchase: Option<(Payee, u64)>,
    pub blocks_by_alice: u64,
    /// The miner's previous block on any branch. The metrics follow these links to count stale blocks.
    pub previous_mined: Option<Block>,
}

impl Block {
    pub(crate) fn start() -> Self {
        let mut contents = Contents::default();
        (contents.height, contents.difficulty) = (START_HEIGHT, INITIAL_DIFFICULTY);
        Self(Rc::new(contents))
    }

    pub(crate) fn child(&self, template: Template) -> Self {
        let height = self.height + 1;
        let spend = template.transactions.iter().find(|transaction| transaction.coin == Coin::Alice);
        // Two skips of equal length combine into one, as in a skew binary number.
        let (near, far) = (self.skip(), self.skip().skip());
        let skip = if self.height - near.height == near.height - far.height { far } else { self };
        Self(Rc::new(Contents {
            id: template.id,
            height,
            parent: Some(self.clone()),
            skip: Some(skip.clone()),
            miner: Some(template.miner),
            time: template.time,
            difficulty: template.difficulty,
            work: self.work.saturating_add(template.difficulty),
            purchase: self.purchase.or(spend.map(|transaction| (transaction.payee, height))),
            blocks_by_alice: self.blocks_by_alice + u64::from(template.is_by_alice),
            transactions: template.transactions,
            previous_mined: template.previous_mined,
        }))
    }

    fn skip(&self) -> &Self {
        self.0.skip.as_ref().unwrap_or(self)
    }

    /// Returns the parent. The block at the start of the run is its own.
    pub(crate) fn previous(&self) -> &Self {
        self.parent.as_ref().unwrap_or(self)
    }

    /// Returns the block of this chain at a height, or the nearest one if the chain has no such height.
    pub(crate) fn at(&self, height: u64) -> &Self {
        let mut block = self;
        while block.height > height.max(START_HEIGHT) {
            block = if block.skip().height >= height { block.skip() } else { block.previous() };
        }
        block
    }

    /// Returns whether `other` is this block or one of its ancestors.
    pub(crate) fn contains(&self, other: &Self) -> bool {
        self.at(other.height) == other
    }

    /// Returns the last block that both chains contain.
    pub(crate) fn fork_point<'a>(&'a self, other: &'a Self) -> &'a Self {
        let (mut ours, mut theirs) = (self.at(other.height), other.at(self.height));
        while ours != theirs {
            (ours, theirs) = if ours.skip() == theirs.skip() {
                (ours.previous(), theirs.previous())
            } else {
                (ours.skip(), theirs.skip())
            };
        }
        ours
    }

    /// Iterates over the blocks of this chain above a height, newest first.
    pub(crate) fn above(&self, height: u64) -> impl Iterator<Item = &Self> {
        std::iter::successors(Some(self), |block| block.parent.as_ref())
            .take_while(move |block| block.height > height)
    }

    /// Returns up to `limit` blocks of this chain that follow a height, oldest first.
    pub(crate) fn following(&self, height: u64, limit: u64) -> Vec<Self> {
        let mut blocks: Vec<Self> = self.at(height.saturating_add(limit)).above(height).cloned().collect();
        blocks.reverse();
        blocks
    }

    /// Returns a sample of this chain, newest first, from which a peer can tell where its own chain differs.
    pub(crate) fn locator(&self) -> Vec<Self> {
        let (mut entries, mut block, mut step) = (vec![self.clone()], self, 1);
        while block.height > START_HEIGHT {
            if entries.len() > DENSE_LOCATOR_ENTRIES {
                step *= 2;
            }
            block = block.at(block.height.saturating_sub(step));
            entries.push(block.clone());
        }
        entries
    }
}

impl Deref for Block {
    type Target = Contents;

    fn deref(&self) -> &Contents {
        &self.0
    }
}

impl PartialEq for Block {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for Block {}

impl Hash for Block {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.id.hash(state);
    }
}

impl fmt::Debug for Block {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "block {}", self.height)
    }
}

impl Contents {
    fn take_links(&mut self) -> impl Iterator<Item = Block> + use<> {
        [self.parent.take(), self.skip.take(), self.previous_mined.take()].into_iter().flatten()
    }
}

/// Frees a chain in a loop, because recursion would overflow the stack.
impl Drop for Contents {
    fn drop(&mut self) {
        let mut pending: Vec<Block> = self.take_links().collect();
        while let Some(block) = pending.pop() {
            if let Some(mut contents) = Rc::into_inner(block.0) {
                pending.extend(contents.take_links());
            }
        }
    }
}
