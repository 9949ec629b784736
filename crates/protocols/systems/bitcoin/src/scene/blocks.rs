//! The block tree: each block's style, and the arrow of a reorganization.

use netsplit_sim::scene::{self, Chain, Chip, Fill, Reorganization, Tone, count};
use netsplit_sim::text;

use super::World;
use super::remarks::MAX_NAMES;
use super::tree::{Entry, Switch, Tree, recent_switch};
use crate::block::Block;
use crate::node::FullNode;
use crate::params::Attack;
use crate::transaction::Payee;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Standing {
    /// It is in the chain that some node follows.
    Followed,
    /// Only Alice has it.
    Private,
    Stale,
}

pub(super) fn board(world: &World<'_>, tree: &Tree<'_>) -> Chain {
    let describer = Describer { world, tree, tips: world.tips() };
    let blocks = tree.entries.iter().map(|entry| describer.block(entry)).collect();
    let arrow = tree.switch.as_ref().and_then(|switch| reorganization(world, tree, switch));
    Chain::new(text!("scene-bitcoin-tree"), blocks)
        .subtitle(text!("scene-bitcoin-tree-key"))
        .reorganization(arrow)
}

/// Explains the styles that occur on the board.
pub(super) fn legend(chain: &Chain) -> Vec<Chip> {
    let styles = [
        ("scene-bitcoin-legend-tip", Fill::Solid),
        ("scene-bitcoin-legend-followed", Fill::Tinted),
        ("scene-bitcoin-legend-stale", Fill::Pending),
        ("scene-bitcoin-legend-private", Fill::Hatched),
    ];
    let sample = |(id, fill): (&'static str, Fill)| {
        let example = chain.blocks.iter().rfind(|block| block.chip.fill == fill)?;
        Some(Chip::new(text!(id)).hue(example.chip.hue).fill(fill))
    };
    styles.into_iter().filter_map(sample).collect()
}

fn reorganization(world: &World<'_>, tree: &Tree<'_>, switch: &Switch<'_>) -> Option<Reorganization> {
    let dropped = switch.from.height - switch.from.fork_point(switch.to).height;
    // An attacker who publishes her own branch has never mined on the one that it replaces.
    let is_publisher = |node: &FullNode| {
        world.config.attack.withholds_blocks()
            && node.id == world.alice.id
            && switch.to.miner == Some(node.id)
    };
    let has_switched = |node: &&FullNode| {
        !is_publisher(node) && recent_switch(node).is_some_and(|own| own.from == switch.from)
    };
    let names: Vec<&str> = world.nodes.iter().filter(has_switched).map(|node| world.name(node.id)).collect();
    let explanation = if names.len() <= MAX_NAMES {
        text!("scene-bitcoin-switch", count = count(dropped), nodes = names.join(", "))
    } else {
        text!("scene-bitcoin-switch-many", count = count(dropped), nodes = names.len())
    };
    let arrow = Reorganization::new(
        tree.position(switch.from)?,
        tree.position(switch.to)?,
        text!("scene-bitcoin-reorganization"),
    );
    (dropped > 0 && !names.is_empty()).then(|| arrow.id("reorganization").explanation(explanation))
}

pub(super) struct Describer<'a> {
    pub world: &'a World<'a>,
    pub tree: &'a Tree<'a>,
    /// The distinct tips that nodes follow.
    tips: Vec<&'a Block>,
}

impl Describer<'_> {
    fn standing(&self, block: &Block) -> Standing {
        let alice = self.world.alice;
        let is_attackers = alice.saved.private_tip.as_ref().is_some_and(|tip| tip.contains(block));
        if self.tips.iter().any(|tip| tip.contains(block)) || (is_attackers && alice.has(block)) {
            Standing::Followed
        } else if is_attackers {
            Standing::Private
        } else {
            Standing::Stale
        }
    }

    fn block(&self, entry: &Entry<'_>) -> scene::Block {
        let (world, block) = (self.world, entry.block);
        let standing = self.standing(block);
        let payee = block.purchase.filter(|(_, height)| *height == block.height).map(|(payee, _)| payee);
        let remark = match payee {
            Some(Payee::Shop) => Some(self.payment_remark(block)),
            Some(_) => Some(self.conflict_remark(standing)),
            None => self.branch_remark(entry, standing),
        };
        let (note, explanation) = remark.unwrap_or_default();
        let fill = match standing {
            Standing::Followed if self.tips.contains(&block) => Fill::Solid,
            Standing::Followed => Fill::Tinted,
            Standing::Private => Fill::Hatched,
            Standing::Stale => Fill::Pending,
        };
        let ring = if fill != Fill::Solid && note.tone == Tone::Bad { Tone::Bad } else { Tone::Normal };
        let miner = block.miner.map_or("", |miner| world.name(miner));
        let chip = Chip::new(block.height.to_string()).id(format!("block-{}", block.height)).detail(miner);
        let is_paid = world.shop.saved.wallet.paid_tip.as_ref().is_some_and(|tip| tip.contains(block));
        let confirmations = Some(block.confirmations(Payee::Shop)).filter(|count| is_paid && *count > 0);
        let starts_branch = entry.row.is_some()
            && entry.parent.is_some_and(|parent| self.tree.entries[parent].row != entry.row);
        let mut described =
            scene::Block::new(chip.hue(entry.hue).fill(fill).tone(ring), block.height, entry.parent)
                .row(entry.row)
                .is_key(self.is_fork_point(block) && world.config.attack != Attack::SelfishMining)
                .footer(confirmations.map(count).unwrap_or_default())
                .note(note)
                .explanation(explanation);
        let ids = [
            ("tip", block == world.best),
            ("payment", payee == Some(Payee::Shop)),
            ("conflict", payee == Some(Payee::Alice)),
            ("confirmations", confirmations.is_some()),
            ("private", standing == Standing::Private),
            ("stale", standing == Standing::Stale),
            ("fork", starts_branch),
        ];
        described.ids =
            ids.into_iter().filter(|(_, applies)| *applies).map(|(id, _)| id.to_owned()).collect();
        described
    }

    fn is_fork_point(&self, block: &Block) -> bool {
        self.tree.entries.iter().filter(|entry| entry.block.parent.as_ref() == Some(block)).count() > 1
    }
}
