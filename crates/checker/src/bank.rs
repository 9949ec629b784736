//! The bank invariant: transfers only move money, so every read of all accounts must see the same total and
//! no negative balance.
//!
//! Amounts are integers in a unit of the caller's choice. Reads are checked one at a time, so memory use does
//! not grow with the history.

/// The invariants to check.
#[derive(Clone, Copy, Debug, Default)]
pub struct Rules {
    /// The expected sum of all balances. If `None`, the first read determines it.
    pub total: Option<i128>,
    /// Whether negative balances are allowed.
    pub negative: bool,
}

/// The way in which a read violates the [`Rules`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// The read returned these accounts, which the first read did not have.
    Accounts(Vec<u32>),
    /// The read returned no balance for these accounts.
    Missing(Vec<u32>),
    /// The balances add up to this unexpected total.
    Total(i128),
    /// These accounts have a negative balance.
    Negative(Vec<u32>),
}

/// Checks a sequence of reads against the [`Rules`].
#[derive(Clone, Debug, Default)]
pub struct Bank {
    rules: Rules,
    /// The accounts of the first read, sorted.
    accounts: Option<Vec<u32>>,
    total: Option<i128>,
}

impl Bank {
    pub fn new(rules: Rules) -> Self {
        Self { rules, accounts: None, total: rules.total }
    }

    /// The total that every read must see, once it is known.
    pub fn total(&self) -> Option<i128> {
        self.total
    }

    /// Checks one read of all accounts, given as `(account, balance)` pairs. The sum saturates at the limits
    /// of `i128`.
    pub fn read(&mut self, balances: &[(u32, Option<i128>)]) -> Option<Violation> {
        let accounts_where = |predicate: &dyn Fn(&(u32, Option<i128>)) -> bool| -> Vec<u32> {
            balances.iter().filter(|balance| predicate(balance)).map(|(account, _)| *account).collect()
        };
        let accounts = self.accounts.get_or_insert_with(|| {
            let mut all = accounts_where(&|_| true);
            all.sort_unstable();
            all
        });
        let sum = balances.iter().filter_map(|(_, balance)| *balance).fold(0_i128, i128::saturating_add);
        let unknown = accounts_where(&|(account, _)| accounts.binary_search(account).is_err());
        if !unknown.is_empty() {
            return Some(Violation::Accounts(unknown));
        }
        let missing = accounts_where(&|(_, balance)| balance.is_none());
        if !missing.is_empty() {
            return Some(Violation::Missing(missing));
        }
        if *self.total.get_or_insert(sum) != sum {
            return Some(Violation::Total(sum));
        }
        if self.rules.negative {
            return None;
        }
        let negative = accounts_where(&|(_, balance)| balance.is_some_and(|balance| balance < 0));
        (!negative.is_empty()).then_some(Violation::Negative(negative))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bank: &mut Bank, balances: &[i128]) -> Option<Violation> {
        let balances: Vec<(u32, Option<i128>)> = (0..).zip(balances.iter().copied().map(Some)).collect();
        bank.read(&balances)
    }

    #[test]
    fn the_first_read_sets_the_accounts_and_the_total() {
        let mut bank = Bank::new(Rules::default());
        assert_eq!(bank.total(), None);
        assert_eq!(read(&mut bank, &[10, 90]), None);
        assert_eq!(read(&mut bank, &[15, 85]), None);
        assert_eq!(read(&mut bank, &[15, 90]), Some(Violation::Total(105)));
        assert_eq!(read(&mut bank, &[0, 100]), None);
        assert_eq!(read(&mut bank, &[-1, 101]), Some(Violation::Negative(vec![0])));
        assert_eq!(read(&mut bank, &[50, 50, 0]), Some(Violation::Accounts(vec![2])));
        assert_eq!(bank.read(&[(0, Some(100)), (1, None)]), Some(Violation::Missing(vec![1])));
        // An omitted account shows up as a wrong total.
        assert_eq!(read(&mut bank, &[50]), Some(Violation::Total(50)));
    }

    #[test]
    fn a_configured_total_applies_to_the_first_read() {
        let mut bank = Bank::new(Rules { total: Some(100), negative: true });
        assert_eq!(read(&mut bank, &[10, 80]), Some(Violation::Total(90)));
        assert_eq!(read(&mut bank, &[-10, 110]), None);
    }
}
