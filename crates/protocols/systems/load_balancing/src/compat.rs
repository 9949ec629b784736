//! Deprecated names, kept so that programs written against earlier versions still compile.

pub mod rule {
    #[deprecated = "use `RequestInfo`"]
    #[doc(hidden)]
    pub type Ask = crate::rule::RequestInfo;
}
