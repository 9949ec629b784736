//! Registers and sets, stored as values tagged with the dot of the update that added them.
//!
//! A dot that is in the causal context but not in the map was removed or overwritten, so no tombstones are
//! needed. This gives the add-wins set (figure 15) and the multi-value register (figure 14) of "Delta state
//! replicated data types". The set is the optimized OR-set of Bieniusa et al. (2012). Keeping only the
//! highest dot gives a last-writer-wins register.

use netsplit_sim::small::{Map, Set};

use super::clock::{Context, Dot};
use super::settings::{Kind, PlantedBug, Rules};

/// A map from dots to values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tagged(Map<Dot, u64>);

impl Tagged {
    /// Creates a map with a single value.
    pub(crate) fn one(dot: Dot, value: u64) -> Self {
        Self(std::iter::once((dot, value)).collect())
    }

    /// Iterates over the entries in dot order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&Dot, &u64)> {
        self.0.iter()
    }

    /// The distinct values, sorted.
    pub(crate) fn values(&self) -> Vec<u64> {
        let values: Set<u64> = self.0.values().map(|value| (*value, ())).collect();
        values.keys().copied().collect()
    }

    /// The dots of the value `wanted`, or of all values if it is `None`.
    pub(crate) fn dots_of(&self, wanted: Option<u64>) -> Vec<Dot> {
        let matching = self.0.iter().filter(|(_, value)| wanted.is_none_or(|wanted| wanted == **value));
        matching.map(|(dot, _)| *dot).collect()
    }

    /// Applies an update by removing the dots in `removed_dots` and inserting `new`.
    pub(crate) fn replace(&mut self, removed_dots: &[Dot], new: Option<(Dot, u64)>, kind: Kind) {
        self.0.retain(|dot, _| !removed_dots.contains(dot));
        self.0.extend(new);
        if kind == Kind::LwwRegister {
            self.keep_only_latest();
        }
    }

    /// Keeps the entries that both sides have, and those that one side has and the other has not seen.
    pub(crate) fn join(
        &mut self,
        our_context: &Context,
        other: &Self,
        their_context: &Context,
        rules: Rules,
    ) {
        let ignores_contexts = rules.broken == PlantedBug::IgnoresCausalContext;
        self.0.retain(|dot, _| ignores_contexts || other.0.contains_key(dot) || !their_context.has(dot));
        for (dot, value) in other.0.iter() {
            if !self.0.contains_key(dot) && (ignores_contexts || !our_context.has(dot)) {
                self.0.insert(*dot, *value);
            }
        }
        if rules.kind == Kind::LwwRegister || rules.broken == PlantedBug::DropsConcurrentValues {
            self.keep_only_latest();
        }
    }

    fn keep_only_latest(&mut self) {
        while self.0.len() > 1 {
            self.0.pop_first();
        }
    }
}
