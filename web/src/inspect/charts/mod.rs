//! The Metrics tab: time series, plots of measurements against theory, and the distribution of keys over
//! servers.
//!
//! `view` stacks one `time_series` chart per metric, all sharing a time `window` and the `time_axis`. `readout`
//! lets the user read their values at any time in that window.

pub mod key_distribution;
pub mod model;
mod readout;
pub(crate) mod tab;
mod theory_plot;
mod time_axis;
pub mod time_series;
pub mod view;
pub mod window;
