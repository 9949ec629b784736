//! Follows each record from the topic that acknowledged it, through the jobs, to each service that consumes its result.
//!
//! A record or a result is identified by the span that produced it, which is the `parent` of its order. A publish that
//! is retried therefore makes a new record, which a job rightly counts again.

use std::collections::VecDeque;

use netsplit_parts::connector::Window;
use netsplit_sim::time::Nanos;

use super::delivery::{Delivery, Receipt};
use super::findings::{Case, Finding, Findings};
use super::span::Span;
use crate::message::Order;
use crate::sparse::Sparse;
use crate::spec::Design;

/// A record in a topic that a job reads.
#[derive(Clone, Copy, Debug, Default)]
struct Input {
    created: Nanos,
    topic: u8,
    is_read: bool,
}

/// A result that a job has written.
#[derive(Clone, Copy, Debug, Default)]
struct Output {
    /// The published record that it goes back to, or 0 if this is not a result. For a window, it is the first one.
    origin: u64,
    key: u64,
    window: Option<Window>,
}

/// A job's counts since the start of the run.
#[derive(Clone, Debug, Default)]
pub(crate) struct JobCounts {
    /// The records that it has read after having read them before.
    pub reread: u64,
    pub written: u64,
    /// The creation times of the acknowledged records that are newer than any that it has read.
    pub unread: VecDeque<Nanos>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Streams {
    inputs: Sparse<Input>,
    outputs: Sparse<Output>,
    /// By part.
    pub jobs: Vec<JobCounts>,
    /// One for each of the design's pipelines.
    pub deliveries: Vec<Delivery>,
}

impl Streams {
    pub(super) fn new(design: &Design) -> Self {
        let jobs = vec![JobCounts::default(); design.parts.len()];
        let deliveries = design.pipelines().map(|pipeline| Delivery::new(design, pipeline)).collect();
        Self { jobs, deliveries, ..Self::default() }
    }

    fn deliveries_from(&mut self, topic: usize) -> impl Iterator<Item = &mut Delivery> {
        self.deliveries.iter_mut().filter(move |delivery| delivery.pipeline.input == topic)
    }

    /// Returns the pipeline's delivery to the consumer of `span`, if the span's message is a job's result.
    fn delivery_to(&mut self, span: &Span) -> Option<&mut Delivery> {
        let origin = Some(self.outputs.get(span.parent).origin).filter(|origin| *origin != 0)?;
        let topic = self.inputs.get(origin).topic;
        self.deliveries_from(topic.into())
            .find(|delivery| delivery.pipeline.consumer == usize::from(span.part))
    }

    /// Notes that a queue has acknowledged the record of the publish `attempt`.
    pub(super) fn acknowledged(&mut self, design: &Design, attempt: &Span, key: u64, now: Nanos) {
        let topic = usize::from(attempt.target);
        let Some(job) = design.job_reading(topic) else { return };
        if !self.inputs.get(attempt.id).is_read {
            self.jobs[job].unread.push_back(attempt.start);
        }
        for delivery in self.deliveries_from(topic) {
            let order = Order { id: attempt.order, key, parent: attempt.id, ..Order::default() };
            delivery.acknowledged(order, attempt.start, now);
        }
    }

    /// Notes that a job has fetched a record from its topic.
    pub(super) fn read(&mut self, job: usize, topic: usize, order: Order, created: Nanos, now: Nanos) {
        let input = Input { created, topic: topic as u8, is_read: true };
        let is_repeat = std::mem::replace(self.inputs.get_mut(order.parent), input).is_read;
        let counts = &mut self.jobs[job];
        counts.reread += u64::from(is_repeat);
        while counts.unread.pop_front_if(|unread| *unread <= created).is_some() {}
        let is_published = self.outputs.get(order.parent).origin == 0;
        for delivery in self.deliveries_from(topic).filter(|_| is_published) {
            delivery.read(order, created, now);
        }
    }

    /// Notes the result of the job's `span`, and returns when the record that it was computed from was created.
    pub(super) fn computed(&mut self, span: &Span, key: u64, window: Option<Window>) -> Nanos {
        self.jobs[usize::from(span.part)].written += 1;
        let origin =
            Some(self.outputs.get(span.parent).origin).filter(|origin| *origin != 0).unwrap_or(span.parent);
        *self.outputs.get_mut(span.id) = Output { origin, key, window };
        self.inputs.get(span.parent).created
    }

    /// Notes that a consumer has begun to process a message in `span`.
    pub(super) fn received(&mut self, span: &Span, findings: &mut Findings) {
        let Output { origin, key, window } = self.outputs.get(span.parent);
        let created = self.inputs.get(origin).created;
        let Some(delivery) = self.delivery_to(span) else { return };
        let handover = delivery.handovers.get_mut(span.parent);
        if handover.awaits_retry {
            handover.awaits_retry = false;
            return;
        }
        let is_redelivery = std::mem::replace(&mut handover.is_delivered, true);
        let Receipt { duplicates, missing } = delivery.received(origin, key, created, window);
        let case = Case::new(span.order, span.start, span.node);
        (0..duplicates).for_each(|_| findings.add(Finding::CountedTwice, Case { is_redelivery, ..case }));
        if let Some(order) = missing {
            findings.add(Finding::Missing, Case { order, ..case });
        }
    }

    /// Notes that a consumer has failed to process the message of `span`, which the queue will deliver again.
    pub(super) fn failed(&mut self, span: &Span) {
        if let Some(delivery) = self.delivery_to(span) {
            delivery.handovers.get_mut(span.parent).awaits_retry = true;
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let unread: usize = self.jobs.iter().map(|job| job.unread.len() * size_of::<Nanos>()).sum();
        self.inputs.heap_bytes()
            + self.outputs.heap_bytes()
            + unread
            + self.deliveries.iter().map(Delivery::heap_bytes).sum::<usize>()
    }
}
