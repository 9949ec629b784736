//! Deprecated names, kept so that programs written against earlier releases still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `PendingRequest`"]
#[doc(hidden)]
pub use crate::PendingRequest as Open;

#[deprecated = "use `RequestState`"]
#[doc(hidden)]
pub use crate::RequestState as Work;

#[deprecated = "use `ring_position`"]
#[doc(hidden)]
pub use crate::ring_position as place;

impl crate::Cell {
    #[deprecated = "use `live_value`"]
    #[doc(hidden)]
    pub fn seen(&self) -> Option<u64> {
        self.live_value()
    }
}

impl crate::Store {
    #[deprecated = "use `hint_count`"]
    #[doc(hidden)]
    pub fn waiting(&self) -> usize {
        self.hint_count()
    }
}

impl crate::Plan {
    #[deprecated = "use `block_for`"]
    #[doc(hidden)]
    pub fn needs(&self, level: crate::Level) -> usize {
        self.block_for(level)
    }
}
