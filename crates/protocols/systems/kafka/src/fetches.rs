//! How a leader serves fetches from followers and consumers. A fetch with nothing to return waits for new
//! records or a timeout (`DelayedFetch`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};

use super::broker::{Broker, Replica};
use super::isolation::Aborted;
use super::log::{Batch, Log};
use super::message::{Code, FetchPosition, FetchedPartition, Kafka};
use super::quorum::FETCH_MAX_WAIT;
use super::{Member, Timer, envelope};

/// The maximum number of batches per partition in a fetch response. Stands in for replica.fetch.max.bytes.
const MAX_BATCHES: usize = 1_000;

/// A fetch that waits for records.
#[derive(Clone, Debug)]
pub(crate) struct DelayedFetch {
    from: NodeId,
    request_id: u64,
    id: u64,
    positions: Arc<[FetchPosition]>,
    kind: FetcherKind,
}

/// The kind of fetcher, which determines how far it may read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FetcherKind {
    /// A follower reads up to the log end offset.
    Follower,
    /// A consumer reads up to the high watermark.
    Consumer,
    /// A `read_committed` consumer reads up to the last stable offset.
    ReadCommitted,
}

impl FetcherKind {
    fn readable_end(self, log: &Log) -> u64 {
        match self {
            Self::Follower => log.end(),
            Self::Consumer => log.high,
            Self::ReadCommitted => log.last_stable_offset(),
        }
    }
}

impl Broker {
    /// Whether a fetch at this position gets an immediate response: records, a divergence or an error.
    fn can_respond_now(&self, position: &FetchPosition, kind: FetcherKind) -> bool {
        let Some(replica) = self.replicas.get(&position.partition) else { return true };
        let is_leader = replica.lead.is_some() && replica.epoch == position.epoch;
        !is_leader
            || position.offset < kind.readable_end(&replica.log)
            || diverging_epoch(replica, position).is_some()
    }

    fn read_partitions(&self, positions: &[FetchPosition], kind: FetcherKind) -> Arc<[FetchedPartition]> {
        let read_partition = |position: &FetchPosition| {
            let &FetchPosition { partition, offset: from, epoch, .. } = position;
            let not_leader = FetchedPartition {
                partition,
                from,
                code: Code::NotLeader,
                divergence: None,
                high: 0,
                batches: Arc::default(),
            };
            let is_leader = |replica: &&Replica| replica.lead.is_some() && replica.epoch == epoch;
            let Some(replica) = self.replicas.get(&partition).filter(is_leader) else { return not_leader };
            let (high, divergence) = (replica.log.high, diverging_epoch(replica, position));
            let until = if divergence.is_some() { 0 } else { kind.readable_end(&replica.log) };
            let batches = if from < until {
                replica.log.read(from, until, MAX_BATCHES).copied().collect()
            } else {
                Arc::default()
            };
            FetchedPartition { code: Code::NoError, divergence, high, batches, ..not_leader }
        };
        positions.iter().map(read_partition).collect()
    }

    /// Handles a follower's fetch, whose offsets also acknowledge all earlier records.
    pub(super) fn handle_follower_fetch(
        &mut self,
        from: NodeId,
        number: u64,
        broker_epoch: u64,
        positions: Arc<[FetchPosition]>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        // The response carries the high watermark from before this fetch, so the follower sees an increase
        // one fetch later.
        let kind = FetcherKind::Follower;
        let has_response = positions.iter().any(|position| self.can_respond_now(position, kind));
        let responses = has_response.then(|| self.read_partitions(&positions, kind));
        for position in positions.iter() {
            self.update_follower_state(from.0, broker_epoch, position, ctx);
        }
        match responses {
            Some(responses) => ctx.send(from, envelope(Kafka::FetchResponse(number, responses))),
            None => self.delay_fetch(from, number, positions, kind, ctx),
        }
    }

    pub(super) fn handle_consumer_fetch(
        &mut self,
        from: NodeId,
        number: u64,
        positions: Arc<[FetchPosition]>,
        kind: FetcherKind,
        ctx: &mut Ctx<'_, Member>,
    ) {
        self.served += 1;
        if positions.iter().any(|position| self.can_respond_now(position, kind)) {
            self.send_fetch_response(from, number, &positions, kind, ctx);
        } else {
            self.delay_fetch(from, number, positions, kind, ctx);
        }
    }

    /// Answers `ListOffsets` with the high watermarks of the partitions that this broker leads.
    pub(super) fn list_offsets(&mut self, from: NodeId, partitions: &[u32], ctx: &mut Ctx<'_, Member>) {
        let led_partitions = partitions.iter().filter(|partition| self.leads(**partition));
        let high_watermark = |partition: &u32| Some((*partition, self.replicas.get(partition)?.log.high));
        ctx.send(
            from,
            envelope(Kafka::ListOffsetsResponse(led_partitions.filter_map(high_watermark).collect())),
        );
    }

    fn delay_fetch(
        &mut self,
        from: NodeId,
        request_id: u64,
        positions: Arc<[FetchPosition]>,
        kind: FetcherKind,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let id = self.next_request_id();
        self.delayed_fetches.push(DelayedFetch { from, request_id, id, positions, kind });
        ctx.set_timer(FETCH_MAX_WAIT, Timer::FetchMaxWait(id));
    }

    /// Answers a waiting fetch whose maximum wait has passed.
    pub(super) fn expire_delayed_fetch(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(index) = self.delayed_fetches.iter().position(|fetch| fetch.id == id) {
            let fetch = self.delayed_fetches.remove(index);
            self.send_fetch_response(fetch.from, fetch.request_id, &fetch.positions, fetch.kind, ctx);
        }
    }

    fn send_fetch_response(
        &self,
        to: NodeId,
        number: u64,
        positions: &[FetchPosition],
        kind: FetcherKind,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let responses = self.read_partitions(positions, kind);
        let response = match kind {
            FetcherKind::Follower => Kafka::FetchResponse(number, responses),
            FetcherKind::Consumer => Kafka::ConsumerFetchResponse(number, responses),
            FetcherKind::ReadCommitted => {
                let aborted = self.aborted_transactions(&responses);
                Kafka::ReadCommittedFetchResponse(number, responses, aborted)
            }
        };
        ctx.send(to, envelope(response));
    }

    /// The aborted transactions that overlap the fetched records.
    fn aborted_transactions(&self, responses: &[FetchedPartition]) -> Arc<[Aborted]> {
        let aborted_in = |response: &FetchedPartition| {
            let (partition, until) = (response.partition, response.batches.last().map_or(0, Batch::end));
            let log = self.replicas.get(&partition).map(|replica| &replica.log);
            let aborted = log.into_iter().flat_map(|log| log.transactions.aborted(response.from));
            let overlapping = aborted.filter(|ended| ended.first < until);
            overlapping.map(|ended| (partition, ended.producer, ended.first)).collect::<Vec<_>>()
        };
        responses.iter().flat_map(aborted_in).collect()
    }

    /// Answers the waiting fetches that now have something to return for this partition.
    pub(super) fn complete_delayed_fetches(&mut self, partition: u32, ctx: &mut Ctx<'_, Member>) {
        let mut index = 0;
        while let Some(fetch) = self.delayed_fetches.get(index) {
            let is_for_partition = |position: &&FetchPosition| position.partition == partition;
            let position = fetch.positions.iter().find(is_for_partition);
            if position.is_some_and(|position| self.can_respond_now(position, fetch.kind)) {
                let fetch = self.delayed_fetches.remove(index);
                self.send_fetch_response(fetch.from, fetch.request_id, &fetch.positions, fetch.kind, ctx);
            } else {
                index += 1;
            }
        }
    }
}

/// Checks whether the fetcher's log diverges from the leader's. If so, returns the leader's latest epoch that
/// is not newer than the fetcher's, and the end offset of that epoch.
pub(super) fn diverging_epoch(replica: &Replica, position: &FetchPosition) -> Option<(u32, u64)> {
    let fetcher_epoch = position.last?;
    let (leader_epoch, end) = replica.log.end_of_epoch(fetcher_epoch);
    (leader_epoch < Some(fetcher_epoch) || end < position.offset).then_some((leader_epoch.unwrap_or(0), end))
}
