//! Guided runs: the [`first_screen`] of a scenario, a [`story`] that plays at a pace one can follow, and a [`lesson`] with goals.

mod condition_warnings;
pub mod first_screen;
pub mod lesson;
pub mod story;
