//! Bank accounts with transfers that cannot overdraw, and reads that return all balances.
//!
//! This is stricter than [`crate::bank`], which checks only the total and so cannot detect a transfer that
//! was lost entirely.

use std::sync::Arc;

use super::{DirectVerdict, PrefixCall, Specification};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Accounts {
    pub initial_balance: i64,
}

/// An operation on accounts, which are identified by number.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// Moves money if the source account has enough.
    Transfer {
        from: u64,
        to: u64,
        amount: i64,
        /// Whether the funds were sufficient, or `None` if the transfer is pending.
        had_funds: Option<bool>,
    },
    /// A read that returned these `(account, balance)` pairs.
    Read(Arc<[(u64, i64)]>),
}

impl Accounts {
    fn balance(self, state: &[(u64, i64)], account: u64) -> i64 {
        let found = state.binary_search_by_key(&account, |(account, _)| *account);
        found.map_or(self.initial_balance, |index| state[index].1)
    }

    /// Adds `amount`, which may be negative, to an account.
    fn deposit(self, state: &mut Vec<(u64, i64)>, account: u64, amount: i64) {
        let balance = self.balance(state, account).saturating_add(amount);
        // The state omits accounts that have their initial balance.
        let initial_balance = self.initial_balance;
        match state.binary_search_by_key(&account, |(account, _)| *account) {
            Ok(index) if balance == initial_balance => drop(state.remove(index)),
            Ok(index) => state[index].1 = balance,
            Err(index) if balance != initial_balance => state.insert(index, (account, balance)),
            Err(_) => {}
        }
    }
}

impl Specification for Accounts {
    type Action = Action;
    /// The `(account, balance)` pairs that differ from the initial balance, sorted by account.
    type State = Vec<(u64, i64)>;

    fn initial(&self) -> Self::State {
        Vec::new()
    }

    fn apply(&self, state: &Self::State, action: &Action, next: &mut Vec<Self::State>) {
        match action {
            Action::Transfer { from, to, amount, had_funds } => {
                let enough = self.balance(state, *from) >= *amount;
                if had_funds.is_some_and(|had_funds| had_funds != enough) {
                    return;
                }
                let mut after = state.clone();
                if enough {
                    self.deposit(&mut after, *from, -amount);
                    self.deposit(&mut after, *to, *amount);
                }
                next.push(after);
            }
            Action::Read(balances) => {
                if balances.iter().all(|(account, balance)| self.balance(state, *account) == *balance) {
                    next.push(state.clone());
                }
            }
        }
    }

    fn pending_form(&self, action: &Action) -> Option<Action> {
        match action {
            Action::Transfer { from, to, amount, .. } => {
                Some(Action::Transfer { from: *from, to: *to, amount: *amount, had_funds: None })
            }
            Action::Read(_) => None,
        }
    }

    fn is_read_only(&self, action: &Action) -> bool {
        matches!(action, Action::Read(_) | Action::Transfer { had_funds: Some(false), .. })
    }

    /// A read that covers every account touched by a transfer must see the initial total.
    fn direct(&self, calls: &[PrefixCall<Action>]) -> DirectVerdict {
        let mut touched_accounts: Vec<u64> = Vec::new();
        for call in calls {
            if let Action::Transfer { from, to, .. } = call.action {
                touched_accounts.extend([from, to]);
            }
        }
        touched_accounts.sort_unstable();
        touched_accounts.dedup();
        let has_wrong_total = |call: &PrefixCall<Action>| {
            let Action::Read(balances) = &call.action else { return false };
            let is_complete = || {
                touched_accounts.iter().all(|account| balances.iter().any(|(listed, _)| listed == account))
            };
            let sum: i128 = balances.iter().map(|(_, balance)| i128::from(*balance)).sum();
            sum != i128::from(self.initial_balance) * balances.len() as i128 && is_complete()
        };
        calls
            .iter()
            .position(has_wrong_total)
            .map_or(DirectVerdict::Unclear, |read| DirectVerdict::proven_by(vec![read], Vec::new()))
    }
}
