//! Transactions, each of which spends one coin, and the rules for including one in a chain.

use crate::block::Block;
use crate::params::Config;

/// An unspent transaction output.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Coin {
    /// The coin with which Alice pays.
    Alice,
    /// The coin of some other user, who has owned it since this height.
    User { id: u64, height: u64 },
    /// The reward for the block with this id and height.
    Reward { block: u64, height: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Payee {
    Shop,
    Alice,
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transaction {
    pub coin: Coin,
    pub payee: Payee,
}

/// Alice's payment to the shop.
pub(crate) const PAYMENT: Transaction = Transaction { coin: Coin::Alice, payee: Payee::Shop };
/// The transaction in which she sends the same coin to herself.
pub(crate) const CONFLICT: Transaction = Transaction { coin: Coin::Alice, payee: Payee::Alice };

impl Coin {
    /// Returns whether the block after `tip` may spend the coin: it exists in that chain, and is mature and unspent.
    pub(crate) fn is_spendable(self, tip: &Block, config: &Config) -> bool {
        let first_height = match self {
            Self::Alice => return tip.purchase.is_none(),
            Self::User { height, .. } => height + 1,
            Self::Reward { block, height } if tip.at(height).id == block => height + config.coinbase_maturity,
            Self::Reward { .. } => return false,
        };
        first_height <= tip.height + 1 && !tip.above(first_height - 1).any(|block| block.spends(self))
    }
}

impl Block {
    pub(crate) fn spends(&self, coin: Coin) -> bool {
        self.transactions.iter().any(|transaction| transaction.coin == coin)
    }

    /// Returns the number of confirmations of a transaction to this payee that spends Alice's coin.
    pub(crate) fn confirmations(&self, payee: Payee) -> u64 {
        self.purchase
            .filter(|(receiver, _)| *receiver == payee)
            .map_or(0, |(_, height)| self.height - height + 1)
    }
}
