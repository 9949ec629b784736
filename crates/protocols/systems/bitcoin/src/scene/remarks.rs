//! The remarks beside the blocks that matter: the two spends of Alice's coin, and the ends of the branches.

use netsplit_sim::scene::{Note, Tone, count};
use netsplit_sim::text;

use super::blocks::{Describer, Standing};
use super::percent;
use super::tree::Entry;
use crate::block::Block;
use crate::node::FullNode;
use crate::params::Attack;
use crate::transaction::Payee;
use crate::wallet::Payment;

/// A remark about more nodes gives only their number.
pub(super) const MAX_NAMES: usize = 4;

/// A block's remark, and the sentence that explains it.
type Remark = (Note, String);

impl Describer<'_> {
    pub(crate) fn payment_remark(&self, block: &Block) -> Remark {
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

    pub(crate) fn conflict_remark(&self, standing: Standing) -> Remark {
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
    pub(crate) fn branch_remark(&self, entry: &Entry<'_>, standing: Standing) -> Option<Remark> {
        let (world, block) = (self.world, entry.block);
        let is_eclipsed_tip = block == world.shop.tip() && world.alice.is_eclipsing(world.shop.id);
        if !self.tree.leaves.contains(&block) && !is_eclipsed_tip {
            let has_long_trunk = self.tree.entries.get(1).is_some_and(|second| second.row.is_none());
            let is_shared = entry.parent.is_none() && has_long_trunk && self.tree.leaves.len() > 1;
            return is_shared.then(|| (text!("scene-bitcoin-shared").into(), String::new()));
        }
        match standing {
            Standing::Followed => self.reveal_remark(block).or_else(|| Some(self.tip_remark(block))),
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
                _ if self.tree.switch.as_ref().is_some_and(|switch| switch.from == block) => {
                    self.cause_remark(block)
                }
                length => {
                    Some((text!("scene-bitcoin-stale-branch", count = count(length)).into(), String::new()))
                }
            },
        }
    }

    /// Explains why nodes followed the branch that they have just dropped, which ends in `block`.
    fn cause_remark(&self, block: &Block) -> Option<Remark> {
        let world = self.world;
        if world.is_shop_isolated() && block.miner == Some(world.alice.id) {
            Some((text!("scene-bitcoin-eclipsed-branch").into(), text!("scene-bitcoin-eclipsed-branch-why")))
        } else if world.was_partitioned(block.time, block.time) {
            Some((text!("scene-bitcoin-split-branch").into(), text!("scene-bitcoin-split-branch-why")))
        } else {
            None
        }
    }

    /// Says that Alice had hidden the blocks up to this one.
    fn reveal_remark(&self, block: &Block) -> Option<Remark> {
        let alice = self.world.alice;
        let (_, hidden) = alice.last_reveal.as_ref().filter(|(last, _)| last == block)?;
        let explanation = match self.world.config.attack {
            Attack::SelfishMining => text!("scene-bitcoin-revealed-rival"),
            _ if alice.share() < 0.5 => {
                text!("scene-bitcoin-revealed-luck", percent = percent(alice.share()))
            }
            _ => String::new(),
        };
        Some((Note::new(text!("scene-bitcoin-revealed", count = count(*hidden)), Tone::Warning), explanation))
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
