//! Guided runs: the [`first_screen`] that introduces a scenario, a [`story`] that plays at a pace the viewer
//! can follow, and a [`lesson`] with goals for the learner to reach.

mod condition_warnings;
pub mod first_screen;
pub mod lesson;
pub mod story;
