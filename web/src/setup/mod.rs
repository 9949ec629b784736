//! The setup panel: algorithm, parameters, workload, network and seed.
//!
//! The panel is generated from the catalog's parameter declarations. `settings::params` reads and writes
//! their values, and `controls` builds an input for each. Changing the setup restarts the run.

pub mod controls;
mod density;
pub mod model;
pub mod update;
pub mod view;
