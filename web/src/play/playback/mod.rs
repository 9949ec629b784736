//! The player. `view` is the row of controls, and `indicators` draws the clock and the playhead on every frame.

pub mod indicators;
pub mod speed_menu;
pub mod view;
