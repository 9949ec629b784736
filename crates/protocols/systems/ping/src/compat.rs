//! Deprecated names, kept so that programs written against earlier versions still compile.

#[deprecated = "use `PingMessage`"]
#[doc(hidden)]
pub use crate::PingMessage as Say;

#[deprecated = "use `Timer`"]
#[doc(hidden)]
pub use crate::Timer as Wait;

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;
