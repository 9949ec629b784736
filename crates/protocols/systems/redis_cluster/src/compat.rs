//! Deprecated names, kept so that programs written against earlier versions still compile.

use crate::Span;

impl crate::Span {
    #[deprecated = "use `contains`"]
    #[doc(hidden)]
    pub fn has(&self, slot: u16) -> bool {
        self.contains(slot)
    }
}

impl crate::Slots {
    #[deprecated = "use `runs_in`"]
    #[doc(hidden)]
    pub fn parts(&self, span: Span) -> Vec<(Span, Option<u32>)> {
        self.runs_in(span)
    }
}
