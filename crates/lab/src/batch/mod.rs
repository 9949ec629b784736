//! Analyses that take several runs: a [`sweep`] over seeds, a side-by-side [`compare`], and the [`cap`] trade-off.

pub mod cap;
pub mod compare;
pub mod sweep;
