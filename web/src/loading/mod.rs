//! Loads simulated systems on demand.
//!
//! The release build splits each system into its own WebAssembly module. `systems` fetches those modules.
//! `update` works out which ones a message needs, and `defer` holds the message back until they have arrived.

pub mod defer;
pub mod exercises;
pub mod interpreter;
pub mod systems;
pub mod update;
