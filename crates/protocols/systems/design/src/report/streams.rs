//! The totals and the lag of the stream processors.

use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::Run;
use crate::ledger::Delivery;
use crate::spec::Category;

/// The records and results that have passed through a job since the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JobTotals {
    /// The records that it has read again, because it went back to a checkpoint.
    pub reread: u64,
    /// The results that it has written, including those in transactions that were aborted later.
    pub written: u64,
}

impl Run<'_> {
    /// Returns a job's totals. They are 0 for any other part.
    pub fn job_totals(&self, part: usize) -> JobTotals {
        let counts = &self.ledger().streams.jobs[part];
        JobTotals { reread: counts.reread, written: counts.written }
    }

    /// Returns the number of records in a [pipeline](crate::Design::pipelines)'s input topic, or the number that its
    /// consumer has received, including duplicates. Returns `None` for any other part.
    pub fn pipeline_records(&self, part: usize) -> Option<u64> {
        let deliveries = || self.ledger().streams.deliveries.iter();
        let published = deliveries().find(|it| it.pipeline.input == part).map(|it| it.published.into());
        let received = deliveries().filter(|it| it.pipeline.consumer == part).map(|it| it.received);
        published.or(received.reduce(|sum, count| sum + count))
    }

    /// Returns true if a part is a job that has failed, and stays down until an operator submits it again.
    pub fn has_job_failed(&self, part: usize) -> bool {
        self.design().parts[part].category == Category::Processor
            && self.member(part).is_some_and(|job| job.simulation().overview().remedy.is_some())
    }

    /// Returns the number of acknowledged records whose results should have reached their consumer by now. It does not
    /// include [missing](crate::Finding::Missing) records, which can no longer arrive.
    pub fn overdue_records(&self) -> u64 {
        self.ledger().streams.deliveries.iter().map(|delivery| self.overdue_in(delivery)).sum()
    }

    /// Returns the number of records in a job's pipeline that are older than `age` and whose results even its
    /// fastest consumer has not received. It is 0 for any other part.
    pub(super) fn records_in_job(&self, job: usize, age: Nanos) -> u32 {
        let deliveries =
            self.ledger().streams.deliveries.iter().filter(|delivery| delivery.pipeline.job == job);
        let cutoff = self.now().saturating_sub(age);
        deliveries.map(|delivery| delivery.undelivered(cutoff) as u32).min().unwrap_or(0)
    }

    fn overdue_in(&self, delivery: &Delivery) -> u64 {
        let deadline = if self.has_job_failed(delivery.pipeline.job) { 0 } else { delivery.deadline() };
        delivery.undelivered(self.now().saturating_sub(deadline))
    }

    /// Returns a sentence about the first consumer whose results are overdue.
    pub(super) fn explain_overdue(&self) -> Option<Text> {
        let deliveries = self.ledger().streams.deliveries.iter();
        let (delivery, count) =
            deliveries.map(|delivery| (delivery, self.overdue_in(delivery))).find(|(_, count)| *count > 0)?;
        let consumer = self.design().parts[delivery.pipeline.consumer].title.clone();
        let text = Text::new("design-job-overdue").with("consumer", consumer).with("count", count);
        Some(text.with("time", Arg::Time(delivery.deadline())))
    }
}
