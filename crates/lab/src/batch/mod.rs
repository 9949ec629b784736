//! Analyses that take several runs: a [`sweep`] over seeds, a [`search`] for failures, a side-by-side
//! comparison ([`compare`]), and the trade-off between consistency and availability ([`cap`]).

pub mod cap;
pub mod compare;
pub mod review;
pub mod search;
pub mod sweep;
pub mod trace_import;
