//! Deprecated aliases that keep earlier names working.

#[doc(hidden)]
#[deprecated = "use `TargetKind`"]
pub use crate::TargetKind as Aim;
