//! Seed sweeps, which run one scenario with many seeds.
//!
//! `model` splits the seeds into batches, which `crate::workers` distributes. `runner` simulates a batch, and
//! `wire` encodes the batches and their results.

pub mod model;
pub mod runner;
pub mod update;
pub mod view;
mod wire;
