//! In a design, a consumer hands its records to a service instead of simulating the time to process them.
//!
//! All records of a poll go to the service's worker pool at once. The poll is done when each has succeeded. Records
//! that fail are handed over again after a pause, so the consumer never commits past an unprocessed record.

use netsplit_sim::node::Ctx;

use super::isolation::{Aborted, visible_records};
use super::log::Batch;
use super::message::FetchedPartition;
use super::producer::BACKOFF;
use super::{Member, Timer};

#[derive(Clone, Debug, Default)]
pub(super) struct Handoff {
    /// The fetched batches that have not been handed over yet, each with its partition.
    fetched: Vec<(u32, Batch)>,
    /// The number of records that the service is processing.
    outstanding: usize,
    /// The values of the records to hand over again.
    failed: Vec<u64>,
}

impl Handoff {
    /// Keeps the batches of a fetch response. They replace any from the same offsets that were fetched earlier.
    pub(super) fn store_fetched(&mut self, response: &FetchedPartition, aborted: &[Aborted]) {
        self.fetched
            .retain(|(partition, batch)| *partition != response.partition || batch.end() <= response.from);
        self.fetched
            .extend(visible_records(response, aborted).into_iter().map(|batch| (response.partition, batch)));
    }

    /// Hands over the records in these `(partition, first offset, end offset)` ranges.
    pub(super) fn start(&mut self, ranges: &[(u32, u64, u64)], ctx: &mut Ctx<'_, Member>) {
        let mut values = Vec::new();
        self.fetched.retain(|(partition, batch)| {
            let range = ranges.iter().find(|(other, _, to)| other == partition && batch.base < *to);
            if range.is_some_and(|(_, from, _)| batch.end() > *from) {
                values.push(batch.value);
            }
            range.is_none()
        });
        if values.is_empty() {
            ctx.set_timer(0, Timer::Processed);
        }
        self.hand_over(values, ctx);
    }

    fn hand_over(&mut self, values: Vec<u64>, ctx: &mut Ctx<'_, Member>) {
        self.outstanding += values.len();
        values.into_iter().for_each(|value| ctx.delegate(value, Timer::Processed));
    }

    /// Handles [`Timer::Processed`], and returns true if every record of the poll has succeeded.
    pub(super) fn is_done(&mut self, ctx: &mut Ctx<'_, Member>) -> bool {
        if let Some(job) = ctx.finished_job() {
            self.outstanding -= 1;
            if !job.succeeded {
                self.failed.push(job.token);
            }
            if self.outstanding == 0 && !self.failed.is_empty() {
                ctx.set_timer(BACKOFF, Timer::Processed);
            }
        } else {
            let failed = std::mem::take(&mut self.failed);
            self.hand_over(failed, ctx);
        }
        self.outstanding == 0 && self.failed.is_empty()
    }
}
