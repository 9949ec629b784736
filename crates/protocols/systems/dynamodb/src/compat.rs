//! Deprecated names, kept so that programs written against earlier releases still compile.

#[deprecated = "use `Rpc`"]
#[doc(hidden)]
pub use crate::Rpc as Talk;

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `LeaderState`"]
#[doc(hidden)]
pub use crate::LeaderState as Reign;

#[deprecated = "use `SentReply`"]
#[doc(hidden)]
pub use crate::SentReply as Deed;

#[deprecated = "use `MemberStatus`"]
#[doc(hidden)]
pub use crate::MemberStatus as Standing;

#[deprecated = "use `Layout`"]
#[doc(hidden)]
pub use crate::Layout as Plan;
