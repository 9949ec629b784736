//! The status line (guarantees, requests, faults and counters), its menu, and the operator notices above the stage.

pub mod availability;
pub mod comparison;
pub mod faults;
pub mod guarantees;
mod latency_chart;
pub mod menu;
pub mod notices;
pub(crate) mod results;
#[cfg(test)]
mod tests;
pub mod view;
