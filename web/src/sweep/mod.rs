//! Seed sweeps, which run one scenario with many seeds.
//!
//! `model` splits the seeds into batches, and `pool` distributes them to Web Workers, or runs them on the
//! main thread if workers are unavailable. `worker` is the code that runs inside a worker, and `wire`
//! encodes its results.

pub mod model;
pub mod pool;
mod update;
pub mod view;
mod wire;
pub mod worker;
