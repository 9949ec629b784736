//! Turns a run into data that frontends display, and into files for other programs.
//!
//! [`frame`] is the cluster at one moment. [`charts`], [`event_log`] and [`spacetime`] show it over time,
//! [`causality`] and [`node_diff`] explain single events, and [`report`] and [`export`] produce output for
//! other programs.
//!
//! The *cursor* is the point of the run that the user is looking at. The *frontier* is the furthest point
//! that has been simulated, which is later than the cursor after a rewind.
//!
//! `stage` prepares the map and the board, and [`narration`] the caption above them. [`kubernetes`] answers `kubectl`, and
//! [`monitoring`] fills the dashboard.

pub mod breakpoint_choices;
pub mod causality;
pub mod charts;
pub mod code;
pub mod design;
pub mod event_log;
pub mod export;
pub mod frame;
pub mod kubernetes;
pub mod monitoring;
pub mod narration;
pub mod node_diff;
mod presenter;
pub mod report;
pub mod share;
pub mod spacetime;
pub(crate) mod stage;
mod thumbnail;
pub(crate) mod trace_window;
