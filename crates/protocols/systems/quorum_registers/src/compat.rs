//! Deprecated names, kept so that programs written against earlier versions still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `TaggedValue`"]
#[doc(hidden)]
pub type Held = crate::TaggedValue;

#[deprecated = "use `PendingOperation`"]
#[doc(hidden)]
pub type Open = crate::PendingOperation;

#[deprecated = "use `CoordinatorPlacement`"]
#[doc(hidden)]
pub use crate::CoordinatorPlacement as Place;

#[deprecated = "use `ContactPolicy`"]
#[doc(hidden)]
pub use crate::ContactPolicy as Ask;
