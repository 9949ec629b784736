//! Loads the parts of the page on demand.
//!
//! A split build has a part for each system and feature (see `xtask::split`). `parts` fetches them. `systems` works
//! out which ones a scenario needs, and `update` which ones a message needs. `defer` holds the message back until
//! they have arrived, and `prefetch` loads the likely next ones in the background.

pub mod defer;
pub mod exercises;
pub mod interpreter;
pub mod parts;
pub mod prefetch;
pub mod systems;
pub mod update;
pub mod words;
