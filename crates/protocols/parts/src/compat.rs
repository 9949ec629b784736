//! Deprecated names, kept so that programs written against earlier versions still compile.

mod items;
mod methods;

pub use items::*;

use crate::operations::Model;
use crate::record::{Algorithm, Pattern};

// A method has to be defined in its type's crate, but the table of systems is in `netsplit-protocols`, which
// depends on this crate. So the linker connects the two. Programs that do not call `Pattern::algorithms` do
// not need the symbol.
#[expect(
    unsafe_code,
    reason = "`netsplit_protocols::compat` defines this immutable static with the same type"
)]
unsafe extern "Rust" {
    safe static NETSPLIT_COMPAT_SYSTEMS: &'static [&'static [&'static Algorithm]];
}

impl Pattern {
    /// The algorithms of this pattern, starting with its default.
    #[deprecated = "use `netsplit_protocols::registry::algorithms_of`"]
    #[inline]
    pub fn algorithms(&self) -> impl Iterator<Item = &'static Algorithm> + Clone + use<> {
        let id = self.id;
        let all = NETSPLIT_COMPAT_SYSTEMS.iter().flat_map(|records| records.iter().copied());
        all.filter(move |algorithm| algorithm.pattern.id == id)
    }
}

impl Model {
    /// Whether any system offers objects of this model. A test in `netsplit-protocols` keeps the answer up to
    /// date.
    #[deprecated = "use `netsplit_protocols::operations::is_offered`"]
    pub const fn is_offered(self) -> bool {
        !matches!(self, Self::Queue | Self::Log | Self::Counter)
    }
}

pub mod record {
    use crate::record::{ALL_PATTERNS, Pattern};

    const fn pattern(index: usize) -> Pattern {
        Pattern { id: ALL_PATTERNS[index].id }
    }

    /// The first six patterns. The length is part of the released type, so this array cannot grow.
    #[deprecated = "use `ALL_PATTERNS`"]
    #[doc(hidden)]
    pub static PATTERNS: [Pattern; 6] =
        [pattern(0), pattern(1), pattern(2), pattern(3), pattern(4), pattern(5)];
}
