//! Deprecated names, kept so that programs written against earlier versions still compile.

use netsplit_parts::record::Algorithm;

pub mod registry {
    #[deprecated = "use `PROMISE_FUNCTIONS`"]
    #[doc(hidden)]
    pub use crate::registry::PROMISE_FUNCTIONS as ASKED;
}

/// Hands the table of systems to the deprecated `Pattern::algorithms`, which is defined in a crate that this one depends on.
#[expect(
    unsafe_code,
    reason = "the symbol's name is unique, and `netsplit_parts::compat` declares the same type"
)]
#[unsafe(no_mangle)]
static NETSPLIT_COMPAT_SYSTEMS: &[&[&Algorithm]] = crate::systems::SYSTEMS;

#[cfg(test)]
#[expect(deprecated)]
mod tests {
    use crate::operations::{Model, Shared, is_offered};
    use crate::registry::{ALL_PATTERNS, algorithms_of};

    #[test]
    fn pattern_algorithms_matches_the_registry() {
        for pattern in ALL_PATTERNS {
            let ids: Vec<_> = pattern.algorithms().map(|algorithm| algorithm.id).collect();
            assert!(!ids.is_empty());
            assert_eq!(ids, algorithms_of(pattern).map(|algorithm| algorithm.id).collect::<Vec<_>>());
        }
    }

    #[test]
    fn model_is_offered_matches_the_registry() {
        use Model::*;
        let text = Replicated(Shared::Text);
        for model in [Work, Registers, Queue, Log, Set, Counter, Lock, Accounts(1), Lists, text, Topic, Index]
        {
            assert_eq!(model.is_offered(), is_offered(model), "{model:?}");
        }
    }
}
