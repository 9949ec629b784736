//! Checks Jepsen's bank test, in which clients transfer money between accounts and read all balances at once.
//!
//! Transfers neither create nor destroy money, so every read must see the same accounts and the same total. Each
//! read is checked as it arrives, and no search is needed.
//!
//! - [`amount`] represents money exactly.
//! - [`collector`] checks the reads and keeps the first invalid ones.
//! - [`report`] renders the result.

mod amount;
mod collector;
mod report;

pub use amount::{Amount, ParseAmountError};
pub(crate) use collector::BankCollector;
