//! Deprecated names, kept so that programs written against earlier releases still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `ReplicationMessage`"]
#[doc(hidden)]
pub use crate::ReplicationMessage as Copy;

#[deprecated = "use `SiteState`"]
#[doc(hidden)]
pub use crate::SiteState as State;

impl crate::SiteState {
    #[deprecated = "use `visible_version`"]
    #[doc(hidden)]
    pub fn shown(&self, key: u64) -> Option<&crate::Change> {
        self.visible_version(key)
    }

    #[deprecated = "use `apply_write`"]
    #[doc(hidden)]
    pub fn take(&mut self, write: &crate::state::Write) -> crate::state::Effect {
        self.apply_write(write)
    }
}
