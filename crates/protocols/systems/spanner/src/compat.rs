//! Deprecated names, kept so that programs written against earlier releases still compile.

#[deprecated = "use `Rpc`"]
#[doc(hidden)]
pub use crate::Rpc as Talk;

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

use netsplit_parts::truetime::Interval;

use crate::lease::Lease;
use crate::locks::{Conflict, Locks};
use crate::message::Txn;

impl Lease {
    #[deprecated = "use `is_candidate`"]
    #[doc(hidden)]
    pub fn wants(&self) -> bool {
        self.is_candidate()
    }

    #[deprecated = "use `record_proposals`"]
    #[doc(hidden)]
    pub fn has_proposed(&mut self, slot: u64, now: Interval) -> bool {
        self.record_proposals(slot, now)
    }
}

impl Locks {
    #[deprecated = "use `request`"]
    #[doc(hidden)]
    pub fn want(&mut self, txn: Txn, key: u64, exclusive: bool) {
        self.request(txn, key, exclusive);
    }

    #[deprecated = "use `grant_waiting`"]
    #[doc(hidden)]
    pub fn settle(&mut self, cannot_be_wounded: impl Fn(Txn) -> bool) -> (Vec<Conflict>, Vec<Conflict>) {
        self.grant_waiting(cannot_be_wounded)
    }
}
