//! Reads and changes a scenario's settings, for the setup panel, the Build page and comparisons.
//!
//! `params` reads and writes values according to the catalog's declarations. `distributions` and `slider` convert
//! them for editing, and `presets` has the defaults of real products. `difference` varies one of them
//! for a comparison.

pub(crate) mod design;
pub mod difference;
pub mod distributions;
pub(crate) mod faults;
pub mod key;
pub mod params;
pub mod presets;
pub mod slider;
