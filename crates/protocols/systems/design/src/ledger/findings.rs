//! Checks the end-to-end guarantees: double charges, paid orders that are not shipped, and stale caches. It
//! also keeps the cases that `streams` finds.

use std::collections::VecDeque;

use netsplit_sim::chunked::Chunked;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::watch::Violation;

use super::Request;
use super::span::{Ending, Span};
use crate::params::{ApiConfig, Effect};
use crate::promises::{CHARGED_ONCE, EXACTLY_ONCE, FRESH_CACHE, PAID_SHIPPED};
use crate::sparse::Sparse;
use crate::spec::Design;

/// How long after a write its invalidation may still be on its way.
const INVALIDATION_GRACE: Nanos = 5 * SECOND;

/// A kind of end-to-end problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The customer was charged more than once for an order. Each order is one case, however often it was charged.
    ChargedTwice,
    /// A paid order was neither shipped nor refunded within the payment provider's `ship_within`.
    Unshipped,
    /// A cache entry without an expiry returned a value that was overwritten more than 5 s earlier.
    StaleRead,
    /// The consumer of a stream processor's results received a record again. Each repetition is one case.
    CountedTwice,
    /// That consumer will never receive a record that the input topic acknowledged.
    Missing,
}

impl Finding {
    pub const ALL: &[Self] =
        &[Self::ChargedTwice, Self::Unshipped, Self::StaleRead, Self::CountedTwice, Self::Missing];

    /// Returns the id of the guarantee that it violates.
    pub const fn promise(self) -> &'static str {
        match self {
            Self::ChargedTwice => CHARGED_ONCE,
            Self::Unshipped => PAID_SHIPPED,
            Self::StaleRead => FRESH_CACHE,
            Self::CountedTwice | Self::Missing => EXACTLY_ONCE,
        }
    }

    const fn text_id(self, case: &Case) -> &'static str {
        match self {
            Self::ChargedTwice => "breach-design-charged-twice",
            Self::Unshipped => "breach-design-unshipped",
            Self::StaleRead => "breach-design-stale",
            Self::CountedTwice if case.is_redelivery => "breach-design-redelivered",
            Self::CountedTwice => "breach-design-counted-twice",
            Self::Missing => "breach-design-missing",
        }
    }
}

/// One occurrence of a finding.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Case {
    pub order: u64,
    pub at: Nanos,
    pub node: u32,
    /// How long the order has waited, or how long the value has been outdated.
    pub age: Nanos,
    /// Whether a duplicate comes from the consumer fetching one result twice, and not from the job.
    pub is_redelivery: bool,
}

impl Case {
    pub(super) fn new(order: u64, at: Nanos, node: u32) -> Self {
        Self { order, at, node, age: 0, is_redelivery: false }
    }
}

#[derive(Clone, Copy, Debug, Default)]
struct Account {
    /// The charges minus the refunds.
    charges: u8,
    is_shipped: bool,
    was_charged_twice: bool,
    was_overdue: bool,
}

impl Account {
    fn is_unshipped(self) -> bool {
        self.charges > 0 && !self.is_shipped
    }
}

/// The latest acknowledged write of a key.
#[derive(Clone, Copy, Debug, Default)]
struct LatestWrite {
    version: u64,
    acknowledged: Nanos,
    /// When the key's initial value was overwritten, or 0.
    first: Nanos,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Findings {
    ships: bool,
    accounts: Sparse<Account>,
    /// The charges of orders that were already paid, by the part that made them.
    pub duplicate_charges: Map<usize, u64>,
    /// The paid orders whose deadline has not passed yet, by deadline.
    deadlines: VecDeque<Case>,
    /// Indexed by [`store_key`].
    writes: Sparse<LatestWrite>,
    /// When each version was overwritten by a write that began after it was acknowledged, or 0.
    overwritten: Sparse<Nanos>,
    /// Indexed by [`Finding`].
    cases: [Chunked<Case>; Finding::ALL.len()],
    is_reported: [bool; Finding::ALL.len()],
}

fn store_key(store: usize, key: u64) -> u64 {
    (store as u64) << 32 | key
}

impl Findings {
    pub(super) fn new(design: &Design) -> Self {
        Self { ships: design.has_effect(Effect::Ship), ..Self::default() }
    }

    pub(super) fn add(&mut self, finding: Finding, case: Case) {
        self.cases[finding as usize].push(case);
    }

    pub(super) fn api_answered(&mut self, design: &Design, span: &Span) {
        if !matches!(span.ending, Ending::Effect | Ending::Undone) {
            return;
        }
        let config = ApiConfig::of(&design.parts[usize::from(span.part)].settings);
        let account = self.accounts.get_mut(span.order);
        let case = Case::new(span.order, span.end, span.node);
        match (config.effect, span.ending) {
            (Effect::Charge, Ending::Effect) => {
                account.charges = account.charges.saturating_add(1);
                *self.duplicate_charges.get_or_insert_with(span.part.into(), || 0) +=
                    u64::from(account.charges > 1);
                if account.charges > 1 && !account.was_charged_twice {
                    account.was_charged_twice = true;
                    self.cases[Finding::ChargedTwice as usize].push(case);
                }
                if self.ships {
                    let due = Case { at: span.end + config.ship_within, age: config.ship_within, ..case };
                    self.deadlines.insert(self.deadlines.partition_point(|other| other.at <= due.at), due);
                }
            }
            (Effect::Charge, _) => account.charges = account.charges.saturating_sub(1),
            (Effect::Ship, ending) => account.is_shipped = ending == Ending::Effect,
            _ => {}
        }
    }

    pub(super) fn wrote(&mut self, store: usize, key: u64, order: u64, sent: Nanos, now: Nanos) {
        let latest = self.writes.get_mut(store_key(store, key));
        // A retried request writes its version again, which makes that version current.
        *self.overwritten.get_mut(order) = 0;
        // Of two concurrent writes, either can be the later one.
        if latest.version != 0 && latest.version != order && latest.acknowledged < sent {
            *self.overwritten.get_mut(latest.version) = now;
        }
        let first = if latest.first == 0 { now } else { latest.first };
        *latest = LatestWrite { version: order, acknowledged: now, first };
    }

    pub(super) fn hit(&mut self, store: usize, key: u64, order: u64, version: u64, node: u32, now: Nanos) {
        let overwritten = match version {
            0 => self.writes.get(store_key(store, key)).first,
            _ => self.overwritten.get(version),
        };
        if overwritten > 0 && now > overwritten + INVALIDATION_GRACE {
            self.add(Finding::StaleRead, Case { age: now - overwritten, ..Case::new(order, now, node) });
        }
    }

    pub(super) fn take_violations(&mut self, requests: &Sparse<Request>, now: Nanos) -> Vec<Violation> {
        while let Some(case) = self.deadlines.pop_front_if(|case| case.at <= now) {
            let account = self.accounts.get(case.order);
            if account.is_unshipped() && !account.was_overdue {
                self.accounts.get_mut(case.order).was_overdue = true;
                self.cases[Finding::Unshipped as usize].push(case);
            }
        }
        let mut violations = Vec::new();
        for finding in Finding::ALL {
            let index = *finding as usize;
            if let (false, Some(case)) = (self.is_reported[index], self.cases[index].get(0)) {
                self.is_reported[index] = true;
                let text = Text::new(finding.text_id(case)).with("request", requests.get(case.order).number);
                let text = text.with("age", Arg::Time(case.age));
                violations.push(Violation::new(finding.promise(), &[case.node as usize], text));
            }
        }
        violations
    }

    /// Iterates over the cases of a finding. An overdue order drops out if it is shipped or refunded after all.
    pub(crate) fn cases(&self, finding: Finding) -> impl Iterator<Item = &Case> {
        let cases = self.cases[finding as usize].iter();
        cases
            .filter(move |case| finding != Finding::Unshipped || self.accounts.get(case.order).is_unshipped())
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let cases: usize = self.cases.iter().map(Chunked::heap_bytes).sum();
        let tables = self.accounts.heap_bytes() + self.writes.heap_bytes() + self.overwritten.heap_bytes();
        cases + tables + self.deadlines.len() * size_of::<Case>()
    }
}
