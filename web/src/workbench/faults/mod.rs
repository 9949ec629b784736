//! The ways to inject a fault.
//!
//! A click on a node, a link or a box opens its `menu`, which shows what `offers` lists for that target. The `dialog` has
//! every fault with its options. A partition is drawn on the stage (`stage::partition`).

pub mod dialog;
pub mod featured;
pub mod menu;
pub mod offers;
pub mod prompt;
