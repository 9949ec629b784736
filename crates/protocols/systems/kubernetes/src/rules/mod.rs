//! The arithmetic of rolling updates and autoscaling, independent of the controllers that use it.

mod autoscaling;
mod rolling_update;

pub use autoscaling::{
    AUTOSCALER_PERIOD, MAX_POLICY_PERIOD, PodMetric, Recommendation, Stabilizer, recommend,
};
pub(crate) use rolling_update::proportional_sizes;
pub use rolling_update::{Bounds, SetSize};
