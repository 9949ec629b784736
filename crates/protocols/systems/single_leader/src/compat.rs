//! Deprecated names, kept so that programs written against earlier releases still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `ReplicationMessage`"]
#[doc(hidden)]
pub use crate::ReplicationMessage as Copy;

#[deprecated = "use `LogStatus`"]
#[doc(hidden)]
pub use crate::LogStatus as Standing;

#[deprecated = "use `AckPolicy`"]
#[doc(hidden)]
pub use crate::AckPolicy as Tells;
