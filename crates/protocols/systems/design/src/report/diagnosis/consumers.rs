//! Recognizes backlogs that more instances would not cure: a hot partition, retries that hold up other messages, and a
//! dead-letter queue that is down.

use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::sentence::percent;
use super::symptoms::Evidence;
use super::{Cause, Finding};

/// The share of a consumer's lag that must be in a hot partition.
const HOT_LAG_SHARE: f64 = 0.8;
/// How many times its even share of the messages a hot partition must get.
const HOT_TRAFFIC_FACTOR: f64 = 1.5;

impl Evidence<'_> {
    /// Returns the sentence for a consumer that is behind, if one partition gets too many messages.
    pub(super) fn describe_hot_partition(&self, consumer: usize) -> Option<Text> {
        let queue = self.spec(consumer).consumes().filter(|_| self.parts[consumer].is_behind)?;
        let lag = self.run.consumer_lag(consumer);
        let (&partition, &longest) = lag.by_partition.iter().max_by_key(|(_, count)| **count)?;
        let share = self.run.ledger().backlogs.of_consumer(consumer)?.traffic_share(partition);
        let even_share = 1.0 / self.spec(queue).settings.int("partitions") as f64;
        let is_hot = f64::from(longest) >= HOT_LAG_SHARE * f64::from(lag.total)
            && share >= HOT_TRAFFIC_FACTOR * even_share;
        is_hot.then(|| {
            Text::new("design-hot-partition")
                .with("partition", format!("p{partition}"))
                .with("queue", self.title(queue))
                .with("share", percent(share))
                .with("count", self.parts[consumer].waiting)
        })
    }

    /// Returns the consumer that is a part's only caller and its `max_attempts`, if that repeats the failed calls.
    pub(super) fn retrying_consumer(&self, part: usize) -> Option<(usize, u64)> {
        let mut callers = self.callers_of(part);
        let caller = callers.next().filter(|_| callers.next().is_none())?;
        let attempts = u64::from(self.spec(caller).consume_step()?.config.max_attempts);
        (attempts > 1 && self.run.stats(caller).totals.retries > 0).then_some((caller, attempts))
    }

    /// Returns the outage of a dead-letter queue, if it makes a consumer repeat the failed calls in `finding`.
    fn explain_dead_letter_outage(&self, finding: Finding) -> Option<Finding> {
        let callers = || self.callers_of(finding.part);
        // A dead-letter queue does not explain the errors that other callers get.
        if !matches!(finding.cause, Cause::Errors | Cause::DoomedOrders(_))
            || callers().any(|caller| self.spec(caller).consumes().is_none())
        {
            return None;
        }
        callers().chain([finding.part]).find_map(|consumer| {
            let queue = self.spec(consumer).consume_step()?.queue?;
            let (symptoms, outage) = (&self.parts[queue], self.parts[queue].outage()?);
            // Publishes keep failing for a while after the queue's nodes are back.
            let is_unavailable = outage.has_stopped_part() || outage.is_leaderless || symptoms.is_failing;
            let is_repeating = is_unavailable && self.run.failing_messages(consumer) > 0;
            self.outage_of(queue).filter(|_| is_repeating)
        })
    }

    /// Blames what prolongs a consumer's retries, if `finding` has only the errors or no cause at all: a dead-letter
    /// queue that is down, or the pauses between attempts.
    pub(super) fn explain_retry_delay(&self, consumer: usize, finding: Finding) -> Option<Finding> {
        if let Some(outage) = self.explain_dead_letter_outage(finding) {
            return Some(outage);
        }
        let delay = self.spec(consumer).consume_step()?.config.retry_delay;
        let is_blocked = delay > 0
            && self.parts[consumer].is_behind
            && matches!(finding.cause, Cause::Errors | Cause::Backlog)
            && self.run.failing_messages(consumer) > 0;
        is_blocked.then_some(Finding::new(consumer, Cause::RetryDelay(delay)))
    }

    pub(super) fn describe_retry_delay(&self, consumer: usize, delay: Nanos) -> Text {
        let queue = self.spec(consumer).consumes().unwrap_or(consumer);
        Text::new("design-retry-delay")
            .with("value", Arg::Time(delay))
            .with("queue", self.title(queue))
            .with("count", self.parts[consumer].waiting)
    }
}
