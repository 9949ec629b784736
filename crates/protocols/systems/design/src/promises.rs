//! The end-to-end guarantees, and which of them apply to a design.

use netsplit_sim::declare::{Aspect, Condition, Promise};

use crate::params::{ApiConfig, CacheConfig, Effect};
use crate::spec::{Category, Design, Step, Verb};

/// No order is charged more than once.
pub const CHARGED_ONCE: &str = "charged_once";
/// Every paid order is shipped or refunded in time.
pub const PAID_SHIPPED: &str = "paid_shipped";
/// No cache keeps serving an outdated value that will never expire.
pub const FRESH_CACHE: &str = "fresh_cache";
/// No write is lost after the user was told that it succeeded.
pub const ACKNOWLEDGED_KEPT: &str = "acknowledged_kept";
/// The consumer of a stream processor's results receives each acknowledged input record exactly once.
pub const EXACTLY_ONCE: &str = "exactly_once_end_to_end";

const fn unpromised(id: &'static str, aspect: Aspect, assuming: &'static [Condition]) -> Promise {
    Promise { id, aspect, promised: false, assuming, sentence: "" }
}

/// A design can only make the last four likely, because a crash between two steps can always violate them.
pub(crate) const ALL: [Promise; 5] = [
    unpromised(CHARGED_ONCE, Aspect::Consistency, &[Condition::NoDiskLost]),
    unpromised(PAID_SHIPPED, Aspect::Consistency, &[]),
    unpromised(FRESH_CACHE, Aspect::Consistency, &[]),
    unpromised(ACKNOWLEDGED_KEPT, Aspect::Durability, &[]),
    unpromised(EXACTLY_ONCE, Aspect::Consistency, &[]),
];

impl Design {
    /// Returns the end-to-end guarantees that the design's parts could violate.
    pub fn promises(&self) -> Vec<Promise> {
        let has_step = |verbs: &[Verb]| self.steps().any(|step| verbs.contains(&step.verb));
        let applies = |promise: &Promise| match promise.id {
            CHARGED_ONCE => self.has_effect(Effect::Charge),
            PAID_SHIPPED => self.has_effect(Effect::Charge) && self.has_effect(Effect::Ship),
            FRESH_CACHE => self.has_cache_without_expiry() && has_step(&[Verb::Write]),
            EXACTLY_ONCE => self.pipelines().next().is_some(),
            _ => has_step(&[Verb::Write, Verb::Publish, Verb::Outbox]),
        };
        let promise = |promise: Promise| Promise {
            promised: promise.id == CHARGED_ONCE && self.charges_are_idempotent(),
            ..promise
        };
        ALL.into_iter().filter(applies).map(promise).collect()
    }

    pub(crate) fn steps(&self) -> impl Iterator<Item = &Step> {
        self.parts.iter().flat_map(|part| &part.steps)
    }

    /// Returns true if a service looks keys up in a cache that keeps them forever, as Redis Cluster does here.
    fn has_cache_without_expiry(&self) -> bool {
        let lookups = self.steps().filter(|step| step.verb == Verb::LookAside);
        let mut caches = lookups.flat_map(Step::targets).map(|cache| &self.parts[cache]);
        caches.any(|cache| cache.category != Category::Cache || CacheConfig::of(&cache.settings).ttl == 0)
    }

    /// Returns the side effect of a part, if it is an external API.
    pub fn effect_of(&self, part: usize) -> Option<Effect> {
        let part = &self.parts[part];
        (part.category == Category::Api).then(|| ApiConfig::of(&part.settings).effect)
    }

    pub(crate) fn has_effect(&self, effect: Effect) -> bool {
        (0..self.parts.len()).any(|part| self.effect_of(part) == Some(effect))
    }

    /// Returns true if there is one payment provider, and every call to it carries an idempotency key.
    fn charges_are_idempotent(&self) -> bool {
        let charges = |part: usize| self.effect_of(part) == Some(Effect::Charge);
        (0..self.parts.len()).filter(|part| charges(*part)).count() == 1
            && !self.parts.iter().any(|part| part.calls.is_some_and(charges))
            && self.steps().all(|step| step.config.idempotency_key || !step.targets().any(charges))
    }
}
