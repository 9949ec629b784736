//! Deprecated names, kept so that programs written against earlier versions still compile.

#[deprecated = "use `ClientStep`"]
#[doc(hidden)]
pub use crate::ClientStep as Deed;
