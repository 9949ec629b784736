//! Deprecated names, kept so that programs written against earlier releases still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `ObjectRequest`"]
#[doc(hidden)]
pub use crate::ObjectRequest as Ask;

#[deprecated = "use `PutOutcome`"]
#[doc(hidden)]
pub use crate::PutOutcome as Fate;

#[deprecated = "use `GetResult`"]
#[doc(hidden)]
pub use crate::GetResult as Found;

#[deprecated = "use `StoredObject`"]
#[doc(hidden)]
pub use crate::StoredObject as Held;

#[deprecated = "use `MembershipChange`"]
#[doc(hidden)]
pub use crate::MembershipChange as Issue;

#[deprecated = "use `PendingRequest`"]
#[doc(hidden)]
pub use crate::PendingRequest as Open;

#[deprecated = "use `RequestState`"]
#[doc(hidden)]
pub use crate::RequestState as Work;

#[deprecated = "use `WriterId`"]
#[doc(hidden)]
pub use crate::WriterId as Name;

#[deprecated = "use `ClockEntry`"]
#[doc(hidden)]
pub use crate::ClockEntry as Pair;

#[deprecated = "use `StoreWrite`"]
#[doc(hidden)]
pub use crate::StoreWrite as Change;

#[deprecated = "use `truncate_clock`"]
#[doc(hidden)]
pub use crate::truncate_clock as cut;

#[deprecated = "use `visible_items`"]
#[doc(hidden)]
pub use crate::visible_items as shown;

#[deprecated = "use `format_clock`"]
#[doc(hidden)]
pub use crate::format_clock as told;

#[deprecated = "use `ring_position`"]
#[doc(hidden)]
pub use crate::ring_position as place;

impl crate::Server {
    #[deprecated = "use `local_versions`"]
    #[doc(hidden)]
    pub fn known(&self, key: u64) -> crate::Versions {
        self.local_versions(key)
    }

    #[deprecated = "use `is_healthy`"]
    #[doc(hidden)]
    pub fn is_well(&self, node: u32) -> bool {
        self.is_healthy(node)
    }
}

impl crate::Config {
    #[deprecated = "use `quorum`"]
    #[doc(hidden)]
    pub fn needs(&self, configured: u32, members: usize) -> usize {
        self.quorum(configured, members)
    }
}
