//! Seed sweeps, which run one scenario with many seeds.
//!
//! `model` splits the seeds into batches, which `crate::session::workers` distributes. `runner` simulates a batch, and
//! `wire` encodes the batches and their results. `variation` chooses the values of a setting, and `variation_view`
//! compares their results.

pub mod model;
pub mod runner;
pub mod update;
mod variation;
mod variation_view;
pub mod view;
mod wire;
