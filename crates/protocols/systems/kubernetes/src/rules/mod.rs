//! The arithmetic of rolling updates and autoscaling, independent of the controllers that use it.

mod autoscaling;
mod rolling_update;

pub use autoscaling::MAX_POLICY_PERIOD;
pub(crate) use autoscaling::{AUTOSCALER_PERIOD, PodMetric, Stabilizer, recommend};
pub(crate) use rolling_update::proportional_sizes;
pub(crate) use rolling_update::{Bounds, SetSize};
