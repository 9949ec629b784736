//! A run's settings: the `chips` above the map, and the `drawer` with all of them.
//!
//! Both are generated from the catalog's parameter declarations. `settings::params` reads and writes
//! their values, `view` groups them, and `workbench::form` builds an input for each. Changing a setting
//! restarts the run.

pub mod chips;
pub mod drawer;
pub mod update;
pub mod view;
