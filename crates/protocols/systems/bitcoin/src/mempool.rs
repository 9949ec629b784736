//! Relays transactions, and keeps the unconfirmed ones in the mempool.
//!
//! Of two transactions that spend the same coin, a node keeps the first. A block overrides that choice.

use netsplit_sim::NodeId;
use netsplit_sim::draw::Purpose;
use netsplit_sim::view::Text;

use crate::block::Block;
use crate::message::{Message, Request};
use crate::node::{Context, FullNode, Timer};
use crate::transaction::{Coin, PAYMENT, Payee, Transaction};

const ARRIVAL: Purpose = Purpose::named("bitcoin.arrival");
const COIN: Purpose = Purpose::named("bitcoin.coin");
/// The confirmations that a user's coin has when it is spent.
const COIN_AGE: u64 = 6;

impl FullNode {
    fn can_admit(&self, coin: Coin) -> bool {
        self.mempool.iter().all(|other| other.coin != coin) && coin.is_spendable(self.tip(), &self.config)
    }

    /// Adds a transaction to the mempool, and returns whether it was new and valid.
    pub(crate) fn add_to_mempool(&mut self, transaction: Transaction) -> bool {
        let is_admitted = self.can_admit(transaction.coin);
        if is_admitted {
            self.mempool.push(transaction);
        }
        is_admitted
    }

    /// Admits a transaction and announces it to every peer but its source.
    pub(crate) fn broadcast(
        &mut self,
        transaction: Transaction,
        source: Option<NodeId>,
        ctx: &mut Context<'_>,
    ) {
        if self.add_to_mempool(transaction) {
            let receivers = self.relay_peers().map(|peer| peer.id).filter(|peer| Some(*peer) != source);
            ctx.send_all(receivers, &Message::Inventory(transaction));
        } else if transaction.coin == Coin::Alice && !self.mempool.contains(&transaction) {
            ctx.note(|| Text::new("bitcoin-rejects-conflict"));
        }
    }

    pub(crate) fn on_inventory(&mut self, from: NodeId, transaction: Transaction, ctx: &mut Context<'_>) {
        let is_known = self.requested.contains(&transaction) || self.mempool.contains(&transaction);
        if !is_known && transaction.coin.is_spendable(self.tip(), &self.config) {
            self.requested.push(transaction);
            ctx.send(from, Message::GetData(Request::Transaction(transaction)));
        }
    }

    pub(crate) fn on_transaction_request(
        &self,
        from: NodeId,
        transaction: Transaction,
        ctx: &mut Context<'_>,
    ) {
        if self.mempool.contains(&transaction) {
            ctx.send(from, Message::Transaction(transaction));
        }
    }

    pub(crate) fn on_transaction(&mut self, from: NodeId, transaction: Transaction, ctx: &mut Context<'_>) {
        if self.is_shop() && transaction == PAYMENT {
            self.receive_payment(ctx);
        } else {
            self.broadcast(transaction, Some(from), ctx);
        }
    }

    /// Adjusts the mempool to a new tip. Returns how many transactions have come back from abandoned blocks.
    pub(crate) fn update_mempool(&mut self, old_tip: &Block, fork_height: u64) -> u64 {
        self.requested.clear();
        if old_tip.height == fork_height {
            let tip = &self.saved.tip;
            self.mempool
                .retain(|transaction| !tip.above(fork_height).any(|block| block.spends(transaction.coin)));
            return 0;
        }
        let waiting = std::mem::take(&mut self.mempool);
        for block in old_tip.following(fork_height, u64::MAX) {
            for transaction in &block.transactions {
                self.add_to_mempool(*transaction);
            }
        }
        let returned = self.mempool.len() as u64;
        for transaction in waiting {
            self.add_to_mempool(transaction);
        }
        self.reload_wallet();
        returned
    }

    /// Sets the timer for the next transaction that a user submits to this node. Users pick a miner at random.
    pub(crate) fn schedule_transaction(&mut self, ctx: &mut Context<'_>) {
        if self.config.transactions > 0.0 && self.id < self.topology.shop {
            let miners = f64::from(self.topology.shop.0);
            let wait = self.random_wait(ARRIVAL, miners / self.config.transactions, ctx);
            ctx.set_timer(wait, Timer::NewTransaction);
        }
    }

    /// Broadcasts a transaction that spends this miner's latest mature reward, or else a user's coin.
    pub(crate) fn create_transaction(&mut self, ctx: &mut Context<'_>) {
        let height = self.tip().height;
        let reward = self.mined_blocks().find(|block| block.height + self.config.coinbase_maturity <= height);
        let reward =
            reward.map(|block| (block.height, Coin::Reward { block: block.id, height: block.height }));
        let coin = match reward.filter(|(_, coin)| self.can_admit(*coin)) {
            Some((height, coin)) => {
                ctx.note(|| Text::new("bitcoin-spends-reward").with("height", height));
                coin
            }
            None => Coin::User { id: self.draw(COIN, ctx), height: height - COIN_AGE },
        };
        self.broadcast(Transaction { coin, payee: Payee::Other }, None, ctx);
        self.schedule_transaction(ctx);
    }
}
