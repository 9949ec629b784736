//! The "Show why" sheet.
//!
//! A witness is the small set of operations that proves a consistency violation. `chart` draws them per
//! client on a `folded_axis` that skips idle time, `arrows` adds the dependencies between transactions, and
//! `explanation` describes them in sentences.

mod arrows;
pub mod chart;
pub mod explanation;
mod folded_axis;
