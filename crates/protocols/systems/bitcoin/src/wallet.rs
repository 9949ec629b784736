//! The purchase: Alice's payment, her conflicting transaction, and the shop's decision to ship.

use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use crate::block::Block;
use crate::message::Message;
use crate::node::{Context, FullNode};
use crate::transaction::{CONFLICT, PAYMENT, Payee, Transaction};

/// The shop's or Alice's record of the purchase.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Wallet {
    /// The transaction that this node wants confirmed.
    pub transaction: Option<Transaction>,
    /// Whether the goods have changed hands, as far as this node knows.
    pub is_delivered: bool,
    /// The shop's latest tip whose chain contained the payment.
    pub paid_tip: Option<Block>,
}

/// The state of the payment in the shop's chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Payment {
    None,
    Unconfirmed,
    Confirmed(u64),
    /// The chain spends the coin in another way.
    Conflicted,
}

impl FullNode {
    pub(crate) fn payment(&self) -> Payment {
        match self.tip().purchase {
            Some((Payee::Shop, _)) => Payment::Confirmed(self.tip().confirmations(Payee::Shop)),
            _ if self.saved.wallet.transaction.is_none() => Payment::None,
            Some(_) => Payment::Conflicted,
            None => Payment::Unconfirmed,
        }
    }

    /// Returns whether the shop has shipped the goods and can no longer get its money.
    pub(crate) fn is_defrauded(&self) -> bool {
        self.saved.wallet.is_delivered && self.payment() == Payment::Conflicted
    }

    /// Puts the wallet's transaction back into the mempool, unless it is confirmed or conflicted.
    pub(crate) fn reload_wallet(&mut self) {
        if let Some(transaction) = self.saved.wallet.transaction {
            self.add_to_mempool(transaction);
        }
    }

    /// Stores and broadcasts the wallet's transaction. Returns false if there already is one.
    fn submit(&mut self, transaction: Transaction, note: &'static str, ctx: &mut Context<'_>) -> bool {
        let previous = self.saved.wallet.transaction.replace(transaction);
        if previous.is_some() {
            return false;
        }
        ctx.notable(|| Text::new(note));
        self.save(ctx);
        self.broadcast(transaction, None, ctx);
        true
    }

    pub(crate) fn receive_payment(&mut self, ctx: &mut Context<'_>) -> bool {
        let is_new = self.submit(PAYMENT, "bitcoin-receives-payment", ctx);
        self.record_sale_if_paid(ctx);
        is_new
    }

    pub(crate) fn spend_again(&mut self, ctx: &mut Context<'_>) -> bool {
        self.submit(CONFLICT, "bitcoin-spends-again", ctx)
    }

    /// Lets the shop react to a new tip.
    pub(crate) fn check_payment(&mut self, old_tip: &Block, ctx: &mut Context<'_>) {
        if !self.is_shop() {
            return;
        }
        let previous = old_tip.confirmations(Payee::Shop);
        if let Payment::Confirmed(_) = self.payment() {
            self.saved.wallet.transaction = Some(PAYMENT);
            self.saved.wallet.paid_tip = Some(self.tip().clone());
            self.save(ctx);
            self.record_sale_if_paid(ctx);
        } else if previous > 0 {
            ctx.notable(|| Text::new("bitcoin-payment-undone").with("count", previous));
        }
    }

    fn record_sale_if_paid(&mut self, ctx: &mut Context<'_>) {
        let is_paid = match self.payment() {
            Payment::Confirmed(count) => count >= self.config.confirmations,
            _ => self.config.confirmations == 0 && self.mempool.contains(&PAYMENT),
        };
        if is_paid && !self.saved.wallet.is_delivered {
            self.saved.wallet.is_delivered = true;
            self.save(ctx);
            // The goods ship once the sale is on disk: `synced` calls `ship_goods`.
            ctx.sync(0);
        }
    }

    pub(crate) fn ship_goods(&self, ctx: &mut Context<'_>) {
        ctx.notable(|| Text::new("bitcoin-ships").with("count", self.tip().confirmations(Payee::Shop)));
        if self.config.attack.targets_shop() {
            ctx.send(self.topology.alice, Message::Goods);
        }
    }

    /// Repeats what a peer may have missed about the purchase while it was disconnected.
    pub(crate) fn resend_purchase(&self, peer: NodeId, ctx: &mut Context<'_>) {
        if let Some(transaction) = self.saved.wallet.transaction
            && self.mempool.contains(&transaction)
            && !self.is_eclipsing(peer)
        {
            ctx.send(peer, Message::Inventory(transaction));
        }
        if self.saved.wallet.is_delivered && peer == self.topology.alice {
            ctx.send(peer, Message::Goods);
        }
        if self.is_cheating_shop() && peer == self.topology.shop {
            ctx.send(peer, Message::Transaction(PAYMENT));
        }
    }
}
