//! Deprecated names, kept so that programs written against earlier versions still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `ReplicationMode`"]
#[doc(hidden)]
pub use crate::ReplicationMode as By;
