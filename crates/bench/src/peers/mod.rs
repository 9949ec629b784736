//! The same workloads on other simulators, each written in the style of that simulator's documentation. All
//! Rust rows use netsplit's fast logarithm, so that sampling a service time costs the same in each.

pub mod nexosim;
pub mod simcore;

use netsplit_sim::math;

/// Converts nanoseconds to seconds.
fn seconds(nanos: u64) -> f64 {
    nanos as f64 / 1e9
}

/// Converts a uniform sample in [0, 1) to an exponential sample with this mean.
fn exponential(uniform: f64, mean: f64) -> f64 {
    -mean * math::quick_ln(1.0 - uniform)
}
