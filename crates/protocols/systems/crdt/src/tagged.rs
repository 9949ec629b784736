//! Values under the names of the updates that put them there: registers and sets.
//!
//! A name that a state knows of and does not hold was removed or replaced, so nothing has to be kept of it: the add-wins set of
//! "Delta state replicated data types" (figure 15), which is the optimized OR-set (Bieniusa and others, 2012), and the register
//! with several values (figure 14). With only the latest name kept it is the register in which the last writer wins.

use netsplit_sim::small::{Map, Set};

use super::clock::{Context, Dot};
use super::settings::{Kind, Mistake, Rules};

/// Values by the names of their updates.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tagged(Map<Dot, u64>);

impl Tagged {
    /// One value.
    #[must_use]
    pub fn one(dot: Dot, value: u64) -> Self {
        Self(std::iter::once((dot, value)).collect())
    }

    /// All that is there, in the order of the names.
    pub fn iter(&self) -> impl Iterator<Item = (&Dot, &u64)> {
        self.0.iter()
    }

    /// The values, each once, in order.
    #[must_use]
    pub fn values(&self) -> Vec<u64> {
        let values: Set<u64> = self.0.values().map(|value| (*value, ())).collect();
        values.keys().copied().collect()
    }

    /// The names under which a value is there; of all values where none is named.
    #[must_use]
    pub fn names(&self, of: Option<u64>) -> Vec<Dot> {
        let named = self.0.iter().filter(|(_, value)| of.is_none_or(|of| of == **value));
        named.map(|(dot, _)| *dot).collect()
    }

    /// An update's effect: these go, and this one comes.
    pub fn replace(&mut self, gone: &[Dot], new: Option<(Dot, u64)>, kind: Kind) {
        self.0.retain(|dot, _| !gone.contains(dot));
        self.0.extend(new);
        self.latest(kind == Kind::LastWriter);
    }

    /// Keeps what both have, and what one has that the other one has not heard of.
    pub fn join(&mut self, mine: &Context, other: &Self, theirs: &Context, rules: Rules) {
        let blind = rules.broken == Mistake::NoContext;
        self.0.retain(|dot, _| blind || other.0.contains_key(dot) || !theirs.has(dot));
        for (dot, value) in other.0.iter() {
            if !self.0.contains_key(dot) && (blind || !mine.has(dot)) {
                self.0.insert(*dot, *value);
            }
        }
        self.latest(rules.kind == Kind::LastWriter || rules.broken == Mistake::OneValue);
    }

    fn latest(&mut self, only: bool) {
        while only && self.0.len() > 1 {
            self.0.pop_first();
        }
    }
}
