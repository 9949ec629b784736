//! Explains trouble with database connections that a pool's size does not: transactions that hold them, and
//! connections to a former primary.

use netsplit_sim::view::Text;

use super::symptoms::Evidence;
use super::{Cause, Finding};
use crate::ledger::activity::Sum;
use crate::ledger::span::Ending;
use crate::report::load::Usage;

impl Evidence<'_> {
    /// Blames a service's pool if most of a database's failed calls are its writes to a former primary.
    pub(super) fn explain_stale_connections(&self, store: usize) -> Option<Finding> {
        let mut rejected = self.failed_calls(store).filter(|call| call.ending == Ending::ReadOnly);
        let service = rejected.next()?.part.into();
        (2 * (1 + rejected.count() as u64) >= self.sums(store)[Sum::Failed])
            .then_some(Finding::new(service, Cause::StaleConnections(store)))
    }

    pub(super) fn describe_stale_connections(&self, service: usize, store: usize) -> Text {
        let expires = self.spec(service).settings.duration("pool_lifetime") > 0;
        Text::new(if expires { "design-stale-connections" } else { "design-stale-connections-forever" })
            .with("target", self.title(store))
            .with("value", self.value_of(service, "pool_lifetime"))
    }

    /// Describes a saturated pool if transactions hold at least half of its connections without using them.
    pub(super) fn describe_held_connections(&self, service: usize, usage: Usage) -> Option<Text> {
        let (store, size) = (usage.store?, self.spec(service).settings.int("pool_size"));
        let idle = self.run.role(usage.node).idle_in_transaction(store);
        let id = match (i64::from(idle.blocked), i64::from(idle.all)) {
            (blocked, _) if blocked == size => "design-pool-deadlock",
            (blocked, _) if 2 * blocked >= size => "design-pool-nested",
            (_, all) if 2 * all >= size => "design-pool-held",
            _ => return None,
        };
        Some(Text::new(id).with("target", self.title(store)).with("value", size))
    }
}
