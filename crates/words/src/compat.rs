//! Deprecated aliases for renamed items, which keep code written for earlier releases compiling.
//!
//! Each submodule is glob-imported into the module of the same name, and `root` into the crate root.

#[doc(hidden)]
#[deprecated = "use `netsplit_protocols::registry::vocabulary`"]
#[allow(deprecated)]
pub mod literals;

pub mod root {
    #[allow(deprecated)]
    pub use super::literals;

    #[doc(hidden)]
    #[deprecated = "use `load`"]
    pub fn gather(root: &std::path::Path, code: &str) -> Result<crate::Language, String> {
        crate::load(root, code)
    }
}

pub mod fidelity {
    #[doc(hidden)]
    #[deprecated = "use `load`"]
    pub fn gather(root: &std::path::Path) -> Result<serde_json::Map<String, serde_json::Value>, String> {
        crate::fidelity::load(root)
    }

    #[doc(hidden)]
    #[deprecated = "use `LIST_FIELDS`"]
    pub const LISTS: [&str; 3] = crate::fidelity::LIST_FIELDS;
}

pub mod messages {
    #[doc(hidden)]
    #[deprecated = "use `LANGUAGE_ID`"]
    pub const CODE: &str = crate::messages::LANGUAGE_ID;

    #[doc(hidden)]
    #[deprecated = "use `ENGLISH_SUFFIX`"]
    pub const IN_ENGLISH: &str = crate::messages::ENGLISH_SUFFIX;

    #[doc(hidden)]
    #[deprecated = "use `KIND_PREFIX`"]
    pub const KIND: &str = crate::messages::KIND_PREFIX;
}

impl crate::Language {
    #[doc(hidden)]
    #[deprecated = "use `message`"]
    pub fn say(&self, id: &str) -> Option<&str> {
        self.message(id)
    }

    #[doc(hidden)]
    #[deprecated = "use `bundle`"]
    pub fn text(&self) -> String {
        self.bundle()
    }
}
