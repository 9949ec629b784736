//! Explains trouble with database connections that a pool's size does not: transactions that hold them, and
//! connections to a former primary.

use netsplit_parts::narration::{Reason, WhatIf};
use netsplit_sim::declare::Value;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::symptoms::Evidence;
use super::{Cause, Finding};
use crate::ledger::activity::Sum;
use crate::ledger::span::Ending;
use crate::report::load::Usage;

/// The `pool_lifetime` to suggest if there is none, and the divisor for one that is too long.
const SHORT_LIFETIME: Nanos = 5 * SECOND;
const LIFETIME_DIVISOR: u64 = 5;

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

    /// Suggests the two ways in which a service's pools can get rid of connections to a former primary.
    pub(super) fn renew_connections(&self, wait: Reason, service: usize) -> Reason {
        let spec = self.spec(service);
        let lifetime = match spec.settings.duration("pool_lifetime") {
            0 => SHORT_LIFETIME,
            current => current / LIFETIME_DIVISOR,
        };
        let setting = spec.setting("pool_lifetime");
        wait.what_if(WhatIf::new("why-design-if-lifetime").set(&setting, Value::Duration(lifetime)))
            .what_if(WhatIf::new("why-design-if-write-test").turn_on(spec.setting("pool_write_test")))
            .setting(setting)
    }

    /// Suggests that no pool be larger than an even share of the connections that a database grants.
    pub(super) fn smaller_pools(&self, store: usize) -> WhatIf {
        let callers = self.callers_of(store);
        let pools: i64 = callers.clone().map(|part| i64::from(self.run.workers(part).instances)).sum();
        let size = (i64::from(self.spec(store).usable_connections()) / pools.max(1)).max(1);
        // A `pool_size` of 0 means no limit.
        let too_large =
            callers.filter(|part| !(1..=size).contains(&self.spec(*part).settings.int("pool_size")));
        too_large.fold(WhatIf::new("why-design-if-small-pool"), |change, part| {
            change.set(self.spec(part).setting("pool_size"), Value::Int(size))
        })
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
