//! The Metrics tab: time series, plots of measurements against theory, and the distribution of keys over
//! servers.

pub mod key_distribution;
pub mod model;
mod readout;
mod theory_plot;
pub mod view;
