//! Loads the parts of the page on demand.
//!
//! A split build has a part for each system and feature (see `xtask::split`). `parts` fetches them, and `systems` works
//! out which ones a scenario needs.

pub mod assets;
pub(crate) mod design;
pub mod exercises;
pub mod interpreter;
pub mod parts;
pub(crate) mod scorecard;
pub mod systems;
pub mod words;
