//! The "Show why" sheet.
//!
//! A witness is the small set of operations that proves a consistency violation. `chart` draws them per
//! client over a `background`, at the positions that `layout` computes on a `folded_axis`. `arrows` adds the
//! dependencies between transactions, and `explanation` describes the violation in sentences.

mod arrows;
mod background;
pub mod chart;
pub mod explanation;
mod folded_axis;
mod layout;
