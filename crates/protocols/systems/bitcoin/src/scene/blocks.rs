//! The block tree: each block's style, and the remarks that explain it.

use netsplit_sim::scene::{self, Chain, Chip, Fill, Note, Reorganization, Tone, count};
use netsplit_sim::text;

use super::tree::{ATTACKER_HUE, Entry, ROW_HUES, Switch, Tree};
use super::{World, percent};
use crate::block::Block;
use crate::node::FullNode;
use crate::params::Attack;
use crate::transaction::Payee;
use crate::wallet::Payment;

/// A tip with more followers gives only their number.
const MAX_NAMES: usize = 4;

#[derive(Clone, Copy, PartialEq)]
enum Standing {
    /// It is in the chain that some node follows.
    Followed,
    /// Only Alice has it.
    Private,
    Stale,
}

/// A block's remark, and the sentence that explains it.
type Remark = (Note, String);

pub(super) fn board(world: &World<'_>, tree: &Tree<'_>) -> Chain {
    let mut tips: Vec<&Block> = vec![world.best];
    for tip in world.running().map(FullNode::tip) {
        tips.extend(Some(tip).filter(|tip| !tips.contains(tip)));
    }
    let describer = Describer { world, tree, tips };
    let blocks = tree.entries.iter().map(|entry| describer.block(entry)).collect();
    let arrow = tree.switch.as_ref().and_then(|switch| reorganization(world, tree, switch));
    Chain::new(text!("scene-bitcoin-tree"), blocks)
        .subtitle(text!("scene-bitcoin-tree-key"))
        .reorganization(arrow)
}

pub(super) fn legend(world: &World<'_>) -> Vec<Chip> {
    let sample = |label, fill| Chip::new(label).hue(ROW_HUES[0]).fill(fill);
    let mut legend = vec![
        sample(text!("scene-bitcoin-legend-tip"), Fill::Solid),
        sample(text!("scene-bitcoin-legend-followed"), Fill::Tinted),
        sample(text!("scene-bitcoin-legend-stale"), Fill::Pending),
    ];
    if world.config.attack.withholds_blocks() {
        legend.push(sample(text!("scene-bitcoin-legend-private"), Fill::Hatched).hue(ATTACKER_HUE));
    }
    legend
}

fn reorganization(world: &World<'_>, tree: &Tree<'_>, switch: &Switch<'_>) -> Option<Reorganization> {
    let fork_height = switch.from.fork_point(switch.to).height;
    let (dropped, adopted) = (switch.from.height - fork_height, switch.to.height - fork_height);
    let explanation = text!(
        "scene-bitcoin-switch",
        node = world.name(switch.node.id),
        count = count(dropped),
        adopted = count(adopted)
    );
    let arrow = Reorganization::new(
        tree.position(switch.from)?,
        tree.position(switch.to)?,
        text!("scene-bitcoin-reorganization"),
    );
    (dropped > 0).then(|| arrow.id("reorganization").explanation(explanation))
}

struct Describer<'a> {
    world: &'a World<'a>,
    tree: &'a Tree<'a>,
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

    fn payment_remark(&self, block: &Block) -> Remark {
        let shop = self.world.shop;
        let wallet = &shop.saved.wallet;
        let was_seen = wallet.paid_tip.as_ref().is_some_and(|tip| tip.contains(block));
        let undone = Note::new(text!("scene-bitcoin-payment-was-here"), Tone::Bad);
        match shop.payment() {
            Payment::Conflicted if was_seen => (undone, text!("scene-bitcoin-payment-lost")),
            Payment::Unconfirmed if was_seen => (undone, text!("scene-bitcoin-payment-returned")),
            Payment::Confirmed(_) if was_seen => {
                (text!("scene-bitcoin-payment").into(), text!("scene-bitcoin-payment-key"))
            }
            _ => (text!("scene-bitcoin-payment").into(), String::new()),
        }
    }

    fn conflict_remark(&self, standing: Standing) -> Remark {
        let explanation = match standing {
            Standing::Private => text!("scene-bitcoin-conflict-private"),
            Standing::Followed if self.world.shop.tip().confirmations(Payee::Alice) == 0 => {
                text!("scene-bitcoin-conflict-unseen")
            }
            Standing::Followed => text!(
                "scene-bitcoin-conflict-confirmed",
                count = count(self.world.shop.tip().confirmations(Payee::Alice))
            ),
            Standing::Stale => String::new(),
        };
        (Note::new(text!("scene-bitcoin-conflict"), Tone::Warning), explanation)
    }

    /// Labels the end of a branch, or the history that all branches share.
    fn branch_remark(&self, entry: &Entry<'_>, standing: Standing) -> Option<Remark> {
        let (world, block) = (self.world, entry.block);
        let is_eclipsed_tip = block == world.shop.tip() && world.alice.is_eclipsing(world.shop.id);
        if !self.tree.leaves.contains(&block) && !is_eclipsed_tip {
            let has_long_trunk = self.tree.entries.get(1).is_some_and(|second| second.row.is_none());
            let is_shared = entry.parent.is_none() && has_long_trunk && self.tree.leaves.len() > 1;
            return is_shared.then(|| (text!("scene-bitcoin-shared").into(), String::new()));
        }
        match standing {
            Standing::Followed => Some(self.tip_remark(block)),
            Standing::Private => {
                let lead = world.lead()?;
                let id = if lead < 0 { "scene-bitcoin-behind" } else { "scene-bitcoin-ahead" };
                let explanation = if lead == 0 {
                    text!("scene-bitcoin-level")
                } else {
                    text!(id, count = count(lead.unsigned_abs()))
                };
                Some((text!("scene-bitcoin-private").into(), explanation))
            }
            Standing::Stale => match block.height - block.fork_point(world.best).height {
                1 => Some((
                    text!("scene-bitcoin-stale").into(),
                    text!("scene-bitcoin-no-reward", node = world.name(block.miner?)),
                )),
                _ if self.tree.switch.as_ref().is_some_and(|switch| switch.from == block) => None,
                length => {
                    Some((text!("scene-bitcoin-stale-branch", count = count(length)).into(), String::new()))
                }
            },
        }
    }

    fn tip_remark(&self, block: &Block) -> Remark {
        let world = self.world;
        let followers: Vec<&FullNode> =
            world.running().filter(|node| node.mining_parent() == block).collect();
        let headline = match followers.len() {
            number if number == world.running().count() => text!("scene-bitcoin-tip-of-all"),
            1..=MAX_NAMES => {
                let names: Vec<&str> = followers.iter().map(|node| world.name(node.id)).collect();
                text!("scene-bitcoin-tip-of", nodes = names.join(", "))
            }
            number => text!("scene-bitcoin-tip-of-many", count = number),
        };
        if block == world.shop.tip() && world.shop.payment() == Payment::Unconfirmed {
            return (headline.into(), text!("scene-bitcoin-payment-waits"));
        }
        (
            headline.into(),
            text!("scene-bitcoin-mining-here", percent = percent(world.active_share(followers.into_iter()))),
        )
    }
}
