//! The two ways in which a slow dependency spreads: to requests that never use it, and through retries that multiply.

use netsplit_sim::time::{MILLISECOND, Nanos};

use super::Run;
use crate::ledger::WINDOW;
use crate::ledger::span::{Action, Span, SpanKind};
use crate::params::{Effect, UsersConfig, When};
use crate::spec::{Category, Part, Step};

/// The outcomes of the users' requests of one kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestOutcomes {
    /// Those that succeeded in the last second, within [`Self::FAST`].
    pub fast: u64,
    /// Those that succeeded in the last second, but took longer.
    pub slow: u64,
    /// Those that failed in the last second.
    pub failed: u64,
    /// Those that are waiting for a worker now.
    pub queued: u64,
}

impl RequestOutcomes {
    /// The latency up to which a request counts as fast.
    pub const FAST: Nanos = 500 * MILLISECOND;
}

/// The calls to a part that one request caused.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CallOrigins {
    /// The calls that it would have made without any retries.
    pub first_attempts: u64,
    /// The retries of those calls.
    pub retries: u64,
    /// The calls that were made because a layer above the caller retried.
    pub from_upstream_retries: u64,
}

impl Run<'_> {
    /// Returns the outcomes of `[page views, orders]` if `part` is a shop: a service that gets both reads and writes
    /// directly from all users, and charges only for the writes.
    pub fn page_views_and_orders(&self, part: usize) -> Option<[RequestOutcomes; 2]> {
        let design = self.design();
        let charges = |step: &Step| {
            step.config.when == When::Write && design.effect_of(step.to) == Some(Effect::Charge)
        };
        let sends_both =
            |users: &Part| users.calls == Some(part) && UsersConfig::of(&users.settings).write_share < 1.0;
        let mut users = design.parts.iter().filter(|users| users.category == Category::Users);
        if !design.parts[part].steps.iter().any(charges) || !users.all(sends_both) {
            return None;
        }
        let mut outcomes = [RequestOutcomes::default(); 2];
        let kind = |request: &Span| usize::from(request.action == Action::Write);
        for request in self.recent_requests() {
            let outcome = &mut outcomes[kind(request)];
            match request.ending.is_failure() {
                true => outcome.failed += 1,
                false if request.end - request.start <= RequestOutcomes::FAST => outcome.fast += 1,
                false => outcome.slow += 1,
            }
        }
        let is_queued = |span: &&Span| {
            usize::from(span.part) == part && span.kind == SpanKind::Serve && span.dequeued == Nanos::MAX
        };
        let mut queued: Vec<u64> =
            self.ledger().open_spans().filter(is_queued).map(|span| span.order).collect();
        netsplit_sim::small::sort(&mut queued);
        for request in self.ledger().open_spans().filter(|span| span.kind == SpanKind::Request) {
            outcomes[kind(request)].queued += u64::from(queued.binary_search(&request.order).is_ok());
        }
        Some(outcomes)
    }

    /// Returns the calls to `part` of the latest request to fail, if that was within the last second and more than
    /// one layer retried it.
    pub fn multiplied_calls(&self, part: usize) -> Option<CallOrigins> {
        let request = self.recent_requests().find(|request| request.ending.is_failure())?;
        let trace = self.trace(self.request_number(request)?)?;
        let mut origins = CallOrigins::default();
        // The depth of the outermost retry that the current span belongs to.
        let mut retry_depth = None;
        for (depth, span) in trace.spans.iter().filter(|(_, span)| span.kind == SpanKind::Attempt) {
            retry_depth = retry_depth.filter(|outer| outer < depth);
            if usize::from(span.target) == part {
                match retry_depth {
                    Some(_) => origins.from_upstream_retries += 1,
                    None if span.attempt > 0 => origins.retries += 1,
                    None => origins.first_attempts += 1,
                }
            }
            retry_depth = retry_depth.or((span.attempt > 0).then_some(*depth));
        }
        (origins.retries > 0 && origins.from_upstream_retries > 0).then_some(origins)
    }

    /// Iterates over the users' requests that ended in the last second, latest first.
    fn recent_requests(&self) -> impl Iterator<Item = &Span> {
        let recent = self.ended_spans().take_while(|span| span.end + WINDOW > self.now());
        recent.filter(|span| span.kind == SpanKind::Request)
    }
}
