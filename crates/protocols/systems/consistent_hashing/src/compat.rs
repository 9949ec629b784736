//! Deprecated names, kept so that programs written against earlier versions still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;
