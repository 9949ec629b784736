//! Reads a partition from an offset that the task chooses, without a consumer group (`assign` and `seek`).

use netsplit_parts::connector::{Record, Response};
use netsplit_sim::node::Ctx;

use super::network::{Call, Network};
use crate::Member;
use crate::isolation::visible_records;
use crate::message::{Code, FetchPosition, Kafka};

/// One task's position in one partition.
#[derive(Clone, Debug)]
pub(super) struct Cursor {
    client: u64,
    partition: u32,
    /// The next offset to fetch.
    pub offset: u64,
    /// The leader epoch of the record before it, by which the leader detects that its log has been truncated.
    last_epoch: Option<u32>,
    /// The fetch, while the task is waiting for records.
    pub call: Option<Call>,
}

impl Cursor {
    pub(super) fn new(client: u64, partition: u32) -> Self {
        Self { client, partition, offset: 0, last_epoch: None, call: None }
    }

    /// Starts waiting for the records from `offset` on.
    pub(super) fn seek(&mut self, offset: u64) {
        self.last_epoch = self.last_epoch.filter(|_| offset == self.offset);
        (self.offset, self.call) = (offset, Some(Call::Ready));
    }

    pub(super) fn send(&mut self, network: &mut Network, ctx: &mut Ctx<'_, Member>) {
        let Self { partition, offset, last_epoch, call: Some(ref mut call), .. } = *self else {
            return;
        };
        let position =
            FetchPosition { partition, epoch: network.metadata.epoch(partition), offset, last: last_epoch };
        let isolation = network.plan.config.isolation;
        network.send(call, partition, &|number| isolation.fetch(number, [position].into()), ctx);
    }

    /// Passes the records in a message on to the task, if it answers this fetch. Returns their number.
    pub(super) fn receive(
        &mut self,
        message: &Kafka,
        network: &mut Network,
        ctx: &mut Ctx<'_, Member>,
    ) -> u64 {
        let (Some((number, [response], aborted)), Some(call)) = (message.fetched_records(), &mut self.call)
        else {
            return 0;
        };
        if !call.take_response(number) {
            return 0;
        }
        match (response.divergence, response.batches.last()) {
            _ if response.code != Code::NoError => network.retry(call, response.code, ctx),
            // The leader has lost records that were already read, so continue where its log diverges.
            (Some((_, end)), _) => (self.offset, self.last_epoch) = (end.min(self.offset), None),
            (None, Some(last_batch)) => {
                (self.offset, self.last_epoch) = (last_batch.end(), Some(last_batch.epoch))
            }
            (None, None) => {}
        }
        if self.offset == response.from {
            return 0;
        }
        self.call = None;
        let batches = visible_records(response, aborted);
        for batch in &batches {
            // The model's records have no timestamp. The host knows when each one was created.
            let record = Record { offset: batch.base, key: batch.key, time: 0, token: batch.value };
            ctx.signal_host(Response::Record { partition: self.partition, record }.encode(self.client));
        }
        let fetched = Response::Fetched { partition: self.partition, next: self.offset, end: response.high };
        ctx.signal_host(fetched.encode(self.client));
        batches.len() as u64
    }
}
