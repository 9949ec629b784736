//! Deprecated names, kept so that programs written against earlier versions still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `VersionedValue`"]
#[doc(hidden)]
pub type Held = crate::VersionedValue;
