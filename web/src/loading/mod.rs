//! Loads simulated systems on demand.
//!
//! The release build splits each system into its own WebAssembly module. `systems` fetches those modules, and
//! `update` defers a message until the systems that it needs have arrived.

pub mod exercises;
pub mod interpreter;
pub mod systems;
mod update;
