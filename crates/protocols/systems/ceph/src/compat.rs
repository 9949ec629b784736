//! Deprecated names, kept so that programs written against earlier releases still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Broken;

#[deprecated = "use `FailureDomain`"]
#[doc(hidden)]
pub use crate::FailureDomain as Apart;

#[deprecated = "use `PgCopy`"]
#[doc(hidden)]
pub use crate::PgCopy as Held;

#[deprecated = "use `OsdState`"]
#[doc(hidden)]
pub use crate::OsdState as State;

#[deprecated = "use `PgMessage`"]
#[doc(hidden)]
pub use crate::PgMessage as Peer;

impl crate::Pg {
    #[deprecated = "use `primary`"]
    #[doc(hidden)]
    pub fn lead(&self) -> Option<&crate::primary::PrimaryState> {
        self.primary()
    }

    #[deprecated = "use `is_replica`"]
    #[doc(hidden)]
    pub fn follows(&self) -> bool {
        self.is_replica()
    }
}

#[deprecated = "use `PgRole`"]
#[doc(hidden)]
pub use crate::PgRole as Part;
