//! Recognizes errors that come from repeating orders that can never succeed. An API declines the same order every
//! time, and refuses the idempotency key of one that has been compensated, although it is healthy.

use netsplit_sim::small::Set;
use netsplit_sim::view::Text;

use super::symptoms::Evidence;
use super::{Cause, Finding};
use crate::ledger::OrderHistory;
use crate::ledger::span::{Ending, Span};
use crate::spec::Category;

/// The orders that failed again in one window, and have the same history.
#[derive(Clone, Copy, Debug)]
pub(super) struct DoomedOrders {
    pub history: OrderHistory,
    pub count: u32,
    /// The API at which they now fail.
    api: usize,
}

impl Evidence<'_> {
    /// Traces an API's errors to the part at which their orders first failed, if most of them are such repetitions.
    pub(super) fn explain_doomed_orders(&self, api: usize) -> Option<Finding> {
        let history_of = |call: &Span| self.run.ledger().histories.get(call.order);
        let is_doomed = |it: &OrderHistory| {
            if it.is_declined && it.origin == Some(api as u8) { it.is_redelivered } else { it.is_compensated }
        };
        let is_api = self.spec(api).category == Category::Api;
        let errors = || self.failed_calls(api).filter(|call| is_api && call.ending == Ending::Error);
        let history = errors().map(history_of).filter(is_doomed).max_by_key(|it| it.is_redelivered)?;
        let alike = || errors().filter(|call| history_of(call) == history);
        if 2 * alike().count() <= self.failed_calls(api).count() {
            return None;
        }
        let (origin, mut seen) = (usize::from(history.origin?), Set::new());
        let count = alike().filter(|call| seen.add(call.order)).count() as u32;
        let outage = self.outage_of(origin).filter(|it| !history.is_declined && !it.cause.is_recovery());
        let cause = Cause::DoomedOrders(DoomedOrders { history, count, api });
        Some(outage.unwrap_or(Finding::new(origin, cause)))
    }

    pub(super) fn describe_doomed_orders(&self, DoomedOrders { history, count, api }: DoomedOrders) -> Text {
        let text = match history.consumer.filter(|_| history.is_declined && history.is_redelivered) {
            Some(consumer) => {
                Text::new("design-declined-redelivered").with("service", self.title(consumer.into()))
            }
            None => Text::new("design-compensated-retried").with("target", self.title(api)),
        };
        text.with("count", count)
    }
}
