//! Selects the blocks worth showing, and gives each branch a row and a color.

use netsplit_sim::small::{self, Set};
use netsplit_sim::time::Nanos;

use super::World;
use crate::block::{Block, START_HEIGHT};
use crate::node::FullNode;
use crate::params::Attack;

/// The number of recent heights that are always shown.
const WINDOW: u64 = 12;
/// Up to this many heights are shown without gaps.
const MAX_HEIGHTS: u64 = 30;
const MAX_BRANCHES: usize = 8;
/// A reorganization stays in the picture until the chain has grown by this many blocks.
const REORGANIZATION_BLOCKS: u64 = 2;

/// The colors of the rows, from the bottom.
pub(super) const ROW_HUES: [u32; 4] = [3, 4, 1, 5];
pub(super) const ATTACKER_HUE: u32 = 2;

/// A block on the board.
pub(super) struct Entry<'a> {
    pub block: &'a Block,
    /// The index of its nearest ancestor on the board.
    pub parent: Option<usize>,
    /// `None` for the history that all branches share.
    pub row: Option<u32>,
    pub hue: u32,
}

/// A node's recent switch from one branch to another.
pub(super) struct Switch<'a> {
    pub from: &'a Block,
    pub to: &'a Block,
    pub time: Nanos,
}

pub(super) struct Tree<'a> {
    /// The blocks in ascending order of height.
    pub entries: Vec<Entry<'a>>,
    /// The last block of each branch.
    pub leaves: Vec<&'a Block>,
    pub switch: Option<Switch<'a>>,
}

/// Returns a node's latest reorganization, unless the chain has moved on since.
pub(super) fn recent_switch(node: &FullNode) -> Option<Switch<'_>> {
    let reorganization = node.last_reorganization.as_ref()?;
    let mut recent = node.tip().above(node.tip().height.saturating_sub(REORGANIZATION_BLOCKS));
    let to = recent.find(|block| block.time <= reorganization.time)?;
    Some(Switch { from: &reorganization.old_tip, to, time: reorganization.time })
}

impl<'a> Tree<'a> {
    pub(crate) fn new(world: &World<'a>) -> Self {
        let switch = recent_switch(world.shop).or_else(|| world.running().find_map(recent_switch));
        let leaves = leaves(world, switch.as_ref());
        let mut blocks: Vec<&Block> = Vec::new();
        for height in heights(world, &leaves, switch.as_ref()).keys() {
            let mut rivals: Vec<&Block> =
                leaves.iter().filter(|leaf| leaf.height >= *height).map(|leaf| leaf.at(*height)).collect();
            // The order of the miners does not change when another branch takes the lead.
            small::sort_by_key(&mut rivals, |block| {
                small::sort_key([block.miner.map_or(0, |miner| miner.0), (block.id >> 32) as u32])
            });
            rivals.dedup();
            blocks.extend(rivals);
        }
        let entry = |(index, block): (usize, &&'a Block)| {
            let parent = blocks[..index].iter().rposition(|other| block.contains(other));
            Entry { block, parent, row: None, hue: 0 }
        };
        let mut tree = Self { entries: blocks.iter().enumerate().map(entry).collect(), leaves, switch };
        tree.assign_rows(world);
        tree
    }

    pub(crate) fn position(&self, block: &Block) -> Option<usize> {
        self.entries.iter().position(|entry| entry.block == block)
    }

    /// Returns the color of the branch that a block is on.
    pub(crate) fn hue_of(&self, block: &Block) -> u32 {
        self.entries.iter().find(|entry| entry.block.contains(block)).map_or(0, |entry| entry.hue)
    }

    /// A block continues its parent's row if it is the first child. A selfish miner forks constantly, so the best
    /// chain keeps the bottom row instead, and colors tell her blocks from the others.
    fn assign_rows(&mut self, world: &World<'_>) {
        let shared = self.leaves.iter().fold(world.best, |shared, leaf| shared.fork_point(leaf));
        let is_selfish = world.config.attack == Attack::SelfishMining;
        let is_hostile =
            |block: &Block| world.config.attack.withholds_blocks() && block.miner == Some(world.alice.id);
        let is_fixed = |block: &Block| if is_selfish { world.best } else { shared }.contains(block);
        let hue = |block: &Block, row: usize| match ROW_HUES.get(if is_selfish { 0 } else { row }) {
            _ if is_hostile(block) => ATTACKER_HUE,
            hue => hue.copied().unwrap_or(0),
        };
        let has_fork = self.leaves.len() > 1;
        // The last height that each row is reserved for.
        let mut reserved = [0; ROW_HUES.len()];
        for index in 0..self.entries.len() {
            let Entry { block, parent, .. } = self.entries[index];
            if is_fixed(block) {
                let shared_hue = if has_fork { 0 } else { ROW_HUES[0] };
                (self.entries[index].row, self.entries[index].hue) =
                    if is_selfish { (Some(0), hue(block, 0)) } else { (None, shared_hue) };
                continue;
            }
            let first_child =
                |parent: &usize| self.entries.iter().position(|entry| entry.parent == Some(*parent));
            let continued = parent
                .filter(|parent| first_child(parent) == Some(index))
                .map(|parent| &self.entries[parent])
                .filter(|parent| !is_fixed(parent.block));
            let (row, hue) = if let Some(&Entry { row: Some(row), hue, .. }) = continued {
                (row as usize, hue)
            } else {
                let last = std::iter::successors(Some(index), first_child).last().unwrap_or(index);
                let mut rows = usize::from(is_selfish || is_hostile(block))..ROW_HUES.len();
                let row = rows.find(|row| reserved[*row] < block.height).unwrap_or(ROW_HUES.len());
                if let Some(until) = reserved.get_mut(row) {
                    *until = self.entries[last].block.height;
                }
                (row, hue(block, row))
            };
            (self.entries[index].row, self.entries[index].hue) = (Some(row as u32), hue);
        }
    }
}

/// Returns the ends of the branches to show, most important first.
fn leaves<'a>(world: &World<'a>, switch: Option<&Switch<'a>>) -> Vec<&'a Block> {
    let is_recent = |block: &&Block| block.height + WINDOW > world.best.height;
    let paid_tip = world.shop.saved.wallet.paid_tip.as_ref();
    let paid_tip = paid_tip.filter(|tip| is_recent(tip) || world.shop.is_defrauded());
    let candidates = [
        Some(world.best),
        world.alice.saved.private_tip.as_ref(),
        paid_tip,
        switch.map(|switch| switch.from),
    ];
    let followed = world.running().map(FullNode::tip);
    let recent_finds = world.nodes.iter().flat_map(|node| node.mined_blocks().take_while(is_recent));
    let mut leaves: Vec<&Block> = Vec::new();
    for block in candidates.into_iter().flatten().chain(followed).chain(recent_finds) {
        if let Some(extended) = leaves.iter_mut().find(|leaf| block.contains(leaf)) {
            *extended = block;
        } else if leaves.len() < MAX_BRANCHES
            && !leaves.iter().any(|leaf| leaf.contains(block))
            && has_free_row(&leaves, block)
        {
            leaves.push(block);
        }
    }
    leaves
}

/// Returns whether a new branch would have fewer rivals than there are rows, at each of its heights.
fn has_free_row(leaves: &[&Block], block: &Block) -> bool {
    let fork_height = leaves.iter().map(|leaf| leaf.fork_point(block).height).max().unwrap_or(0);
    let overlapping = leaves.iter().filter(|leaf| {
        let others = leaves.iter().take_while(|other| other != leaf);
        let start = others.map(|other| other.fork_point(leaf).height).max().unwrap_or(0);
        leaf.height > fork_height && start < block.height
    });
    overlapping.count() < ROW_HUES.len() - 1
}

/// Returns the recent heights, and those around each fork, branch end and spend of Alice's coin.
fn heights(world: &World<'_>, leaves: &[&Block], switch: Option<&Switch<'_>>) -> Set<u64> {
    let top = leaves.iter().map(|leaf| leaf.height).max().unwrap_or(START_HEIGHT);
    let newest = top.saturating_sub(WINDOW)..=top;
    let mut ranges = vec![newest];
    for (index, leaf) in leaves.iter().enumerate() {
        ranges.push(leaf.height - 2..=leaf.height);
        let forks = leaves[..index].iter().map(|other| other.fork_point(leaf).height);
        ranges.extend(forks.map(|height| height - 1..=height + 2));
        let purchase =
            leaf.purchase.filter(|(_, height)| world.shop.is_defrauded() || height + MAX_HEIGHTS > top);
        ranges.extend(purchase.map(|(_, height)| height..=height + 5));
    }
    ranges
        .extend(switch.iter().flat_map(|switch| [switch.from, switch.to]).map(|end| end.height..=end.height));
    let bottom = ranges.iter().map(|range| *range.start()).min().unwrap_or(top);
    if top - bottom < MAX_HEIGHTS {
        ranges.push(bottom..=top);
    }
    let mut heights = Set::new();
    for height in ranges.into_iter().flatten().filter(|height| (START_HEIGHT..=top).contains(height)) {
        heights.add(height);
    }
    heights
}
