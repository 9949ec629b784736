//! The Events tab: a filterable, virtually scrolled log of the run.

pub mod model;
pub mod update;
pub mod view;
