//! How far a consumer is behind, and what has become of the messages that it could not process.

use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use super::Run;
use crate::ledger::span::Action;
use crate::node::Role;

/// The messages that have left a queue although their consumer failed to process them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FailedMessages {
    /// The number that went to a dead-letter queue.
    pub dead_lettered: u64,
    /// The number that were discarded.
    pub dropped: u64,
}

/// The messages that a consumer has not finished, including those that it is working on.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lag {
    pub total: u32,
    /// It leaves out the partitions without lag, and a job's results, whose partitions the ledger does not know.
    pub by_partition: Map<u16, u32>,
}

impl Run<'_> {
    /// Returns the messages on which a consuming service, or its queue's delivery limit, has given up.
    pub fn failed_messages(&self, consumer: usize) -> FailedMessages {
        let (own, broker) = (self.given_up_by_consumer(consumer), self.given_up_by_broker(consumer));
        FailedMessages {
            dead_lettered: own.dead_lettered + broker.dead_lettered,
            dropped: own.dropped + broker.dropped,
        }
    }

    /// Returns the messages that a consuming service has moved past without processing them.
    pub fn skipped_by(&self, consumer: usize) -> u64 {
        self.ledger().backlogs.of_consumer(consumer).map_or(0, |it| it.skipped().into())
    }

    fn given_up_by_consumer(&self, consumer: usize) -> FailedMessages {
        let count = self.ledger().backlogs.of_consumer(consumer).map_or(0, |it| it.given_up().into());
        match self.design().parts[consumer].consume_step().and_then(|step| step.queue) {
            Some(_) => FailedMessages { dead_lettered: count, dropped: 0 },
            None => FailedMessages { dead_lettered: 0, dropped: count },
        }
    }

    fn given_up_by_broker(&self, consumer: usize) -> FailedMessages {
        let parts = &self.design().parts;
        let queue =
            parts[consumer].consumes().filter(|it| parts[*it].settings.get("delivery_limit").is_some());
        let metrics = queue.map(|queue| self.metrics(queue)).unwrap_or_default();
        FailedMessages { dead_lettered: metrics.count("dead"), dropped: metrics.count("dropped") }
    }

    /// Says how many of a consumer's messages were dead-lettered or dropped, and by whom.
    pub(super) fn describe_failed_messages(&self, consumer: usize) -> Vec<Text> {
        let parts = &self.design().parts;
        let Some(step) = parts[consumer].consume_step() else { return Vec::new() };
        let (own, broker) = (self.given_up_by_consumer(consumer), self.given_up_by_broker(consumer));
        let sentences = [
            ("design-consumer-dead-lettered", own.dead_lettered, step.queue.unwrap_or(step.to)),
            ("design-consumer-dropped", own.dropped, step.to),
            ("design-broker-dead-lettered", broker.dead_lettered, step.to),
            ("design-broker-dropped", broker.dropped, step.to),
        ];
        let describe = |(id, count, queue): (&'static str, u64, usize)| {
            let text = Text::new(id).with("count", count).with("attempts", step.config.max_attempts);
            text.with("part", parts[consumer].title.clone()).with("queue", parts[queue].title.clone())
        };
        sentences.into_iter().filter(|(_, count, _)| *count > 0).map(describe).collect()
    }

    /// Returns the number of failed messages that a consumer's running instances are still dealing with.
    pub(super) fn failing_messages(&self, consumer: usize) -> usize {
        let count = |role: &Role| match role {
            Role::Service(service) => service.error_handler.as_ref().map_or(0, |it| it.failing_messages()),
            _ => 0,
        };
        self.roles(consumer).map(count).sum()
    }

    pub(crate) fn consumer_lag(&self, consumer: usize) -> Lag {
        let Some(backlog) = self.ledger().backlogs.of_consumer(consumer) else { return Lag::default() };
        let mut lag = Lag { total: backlog.waiting(), by_partition: backlog.waiting_by_partition().clone() };
        let open = self.ledger().open_spans();
        for span in open.filter(|span| span.action == Action::Consume && usize::from(span.part) == consumer) {
            lag.total += 1;
            if let Some(partition) = backlog.partition_of(span.parent) {
                *lag.by_partition.get_or_insert_with(partition, || 0) += 1;
            }
        }
        lag.by_partition.retain(|_, count| *count > 0);
        lag
    }
}
