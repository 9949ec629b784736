//! Playing, pausing, seeking and the playback speed.
//!
//! `model` converts wall-clock time to simulated time, `view` is the row of controls, and `indicators` draws
//! the clock and the playhead on every frame.

pub mod indicators;
pub mod model;
pub mod speed_menu;
pub mod view;
