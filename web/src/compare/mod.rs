//! Side-by-side comparison of two runs, called A and B.
//!
//! Both runs have the same seed, workload and faults, and differ in one setting. The session
//! simulates run B (`run::session::second_run`); this folder has its stage, its controls and the `results`.

pub mod model;
pub mod results;
pub mod update;
pub mod view;
