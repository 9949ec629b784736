//! Side-by-side comparison of two runs, called A and B.
//!
//! Both runs have the same seed, workload and faults, and differ in one setting. The session
//! simulates run B (`simulation::second_run`). This folder has its stage, and `play::verdict` the results.

pub mod model;
pub mod update;
pub mod view;
