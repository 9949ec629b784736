//! Alice's strategies. Each mines on a private tip, and differs in when it reveals those blocks, and to whom.
//!
//! The double spend is the race that Rosenfeld analyzes, and selfish mining is Eyal and Sirer's strategy.

use std::cmp::Ordering;

use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, draw};

use crate::block::Block;
use crate::message::Message;
use crate::node::{Context, FullNode};
use crate::params::Attack;
use crate::transaction::{CONFLICT, PAYMENT, Transaction};

impl FullNode {
    pub(crate) fn is_cheating_shop(&self) -> bool {
        self.config.attack.targets_shop() && self.saved.private_tip.is_some()
    }

    /// Returns whether this node hides the public chain from a peer.
    pub(crate) fn is_eclipsing(&self, peer: NodeId) -> bool {
        self.config.attack == Attack::Eclipse && self.is_cheating_shop() && peer == self.topology.shop
    }

    /// Returns the transaction that belongs in the private chain.
    pub(crate) fn secret_transaction(&self) -> Option<Transaction> {
        self.is_cheating_shop().then_some(if self.config.attack == Attack::Eclipse {
            PAYMENT
        } else {
            CONFLICT
        })
    }

    /// Gives Alice the blocks that she has mined before the run, and lets her pay the shop.
    pub(crate) fn begin_attack(&mut self, ctx: &mut Context<'_>) {
        if !self.is_alice() || !self.config.attack.targets_shop() {
            return;
        }
        self.saved.private_tip = Some(self.tip().clone());
        for number in 1..=self.config.head_start {
            self.saved.private_tip = Some(self.mine(draw::mix(number), 0));
        }
        self.save(ctx);
        let shop = self.topology.shop;
        ctx.send(shop, Message::Transaction(PAYMENT));
        if self.is_eclipsing(shop) {
            self.spend_again(ctx);
            if let Some(head_start) = &self.saved.last_mined {
                ctx.send(shop, self.announcement(head_start));
            }
        }
    }

    /// Adds a new block to the private chain. Returns false if the node is mining honestly.
    pub(crate) fn withhold(&mut self, block: &Block, ctx: &mut Context<'_>) -> bool {
        let is_selfish = self.is_alice() && self.config.attack == Attack::SelfishMining;
        if !is_selfish && !self.is_cheating_shop() {
            return false;
        }
        let breaks_tie = block.previous() != self.tip() && self.compare(block.previous(), self.tip()).is_eq();
        self.saved.private_tip = Some(block.clone());
        self.save(ctx);
        if self.is_eclipsing(self.topology.shop) {
            ctx.send(self.topology.shop, self.announcement(block));
        } else {
            ctx.note(|| Text::new("bitcoin-withholds").with("height", block.height));
        }
        if !is_selfish {
            self.pursue_attack(ctx);
        } else if breaks_tie {
            self.reveal_all(ctx);
        }
        true
    }

    pub(crate) fn on_goods(&mut self, ctx: &mut Context<'_>) {
        self.saved.wallet.is_delivered = true;
        self.save(ctx);
        self.pursue_attack(ctx);
        self.update_mining(ctx);
    }

    /// Decides the next move after the public chain, the private chain or the purchase has advanced.
    pub(crate) fn pursue_attack(&mut self, ctx: &mut Context<'_>) {
        let Some(private_tip) = self.saved.private_tip.clone() else { return };
        let standing = self.compare(&private_tip, self.tip());
        let has_goods = self.saved.wallet.is_delivered;
        let deficit = self.tip().height.saturating_sub(private_tip.height);
        match self.config.attack {
            Attack::SelfishMining => match standing {
                Ordering::Less => self.abandon_private_chain(ctx),
                Ordering::Greater if self.compare(private_tip.previous(), self.tip()).is_le() => {
                    self.reveal_all(ctx)
                }
                _ => self.reveal(private_tip.at(self.tip().height), ctx),
            },
            Attack::DoubleSpend if has_goods && standing.is_gt() => self.reveal_all(ctx),
            Attack::Eclipse if has_goods => self.abandon_private_chain(ctx),
            _ if self.config.give_up > 0 && deficit >= self.config.give_up => self.abandon_private_chain(ctx),
            _ => {}
        }
    }

    /// Publishes the private blocks up to `last`.
    fn reveal(&mut self, last: &Block, ctx: &mut Context<'_>) {
        let blocks = last.following(self.received_height(last), u64::MAX);
        if let Some(first) = blocks.first() {
            if first.time < ctx.clock() {
                self.last_reveal = Some((last.clone(), blocks.len() as u64));
            }
            ctx.notable(|| {
                Text::new("bitcoin-reveals").with("count", blocks.len() as u64).with("height", last.height)
            });
        }
        blocks.iter().for_each(|block| self.publish(block, ctx));
    }

    fn reveal_all(&mut self, ctx: &mut Context<'_>) {
        if let Some(private_tip) = self.saved.private_tip.take() {
            self.reveal(&private_tip, ctx);
        }
    }

    fn abandon_private_chain(&mut self, ctx: &mut Context<'_>) {
        if self.is_eclipsing(self.topology.shop) {
            ctx.send(self.topology.shop, self.announcement(&self.announced));
        }
        ctx.notable(|| Text::new("bitcoin-abandons"));
        self.saved.private_tip = None;
        self.save(ctx);
    }
}
