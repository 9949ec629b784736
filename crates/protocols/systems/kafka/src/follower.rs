//! Replication on the follower's side. A broker keeps one fetch in flight to each leader, which covers all
//! the partitions that it follows there (`AbstractFetcherThread`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::message::{Code, FetchPosition, FetchedPartition, Kafka};
use super::storage::FOLLOWER_EPOCH_TICKET;
use super::{Member, REQUEST_TIMEOUT, Timer, envelope};

/// replica.fetch.backoff.ms.
const BACKOFF: Nanos = SECOND;

/// The state of fetching from one leader.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Fetcher {
    /// The id of the request in flight.
    request_in_flight: Option<u64>,
    /// When it was sent (ns of elapsed time).
    sent_at: Nanos,
    is_backing_off: bool,
    /// Whether the fetcher is waiting for the leader epoch checkpoint to be synced.
    awaits_checkpoint: bool,
}

impl Broker {
    /// Sends the next fetch to a leader, unless one is in flight.
    pub(super) fn fetch_from(&mut self, leader: u32, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let fetcher = self.fetchers.get_or_insert_with(leader, Fetcher::default);
        let (None, false, Some(broker_epoch)) =
            (fetcher.request_in_flight, fetcher.awaits_checkpoint, self.registration)
        else {
            return;
        };
        let follows_leader = |replica: &&Replica| replica.lead.is_none() && replica.leader == Some(leader);
        if self.replicas.values().filter(follows_leader).any(|replica| replica.backoff_until <= now) {
            let fetch_position = |(partition, replica): (&u32, &Replica)| FetchPosition {
                partition: *partition,
                epoch: replica.epoch,
                offset: replica.log.end(),
                last: replica.log.last_epoch(),
            };
            let is_ready =
                |(_, replica): &(&u32, &Replica)| follows_leader(replica) && replica.backoff_until <= now;
            let positions: Arc<[FetchPosition]> =
                self.replicas.iter().filter(is_ready).map(fetch_position).collect();
            self.last_request_id += 1;
            *fetcher =
                Fetcher { request_in_flight: Some(self.last_request_id), sent_at: now, ..Fetcher::default() };
            ctx.send(NodeId(leader), envelope(Kafka::Fetch(self.last_request_id, broker_epoch, positions)));
        } else if !fetcher.is_backing_off && self.replicas.values().any(|replica| follows_leader(&replica)) {
            fetcher.is_backing_off = true;
            ctx.set_timer(BACKOFF, Timer::FetchBackoff(leader));
        } else {
            fetcher.is_backing_off = false;
        }
    }

    /// Backs off after the connection to a leader has failed.
    pub(super) fn fail_fetch(&mut self, leader: u32, ctx: &mut Ctx<'_, Member>) {
        if let Some(fetcher) =
            self.fetchers.get_mut(&leader).filter(|fetcher| fetcher.request_in_flight.is_some())
        {
            *fetcher = Fetcher { is_backing_off: true, ..Fetcher::default() };
            ctx.set_timer(BACKOFF, Timer::FetchBackoff(leader));
        }
    }

    /// Abandons fetches that have had no response within replica.socket.timeout.ms.
    pub(super) fn expire_fetches(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let overdue = self.fetchers.iter().filter(|(_, fetcher)| now - fetcher.sent_at >= REQUEST_TIMEOUT);
        for leader in overdue.map(|(leader, _)| *leader).collect::<Vec<_>>() {
            self.fail_fetch(leader, ctx);
        }
    }

    /// Handles a leader's fetch response.
    pub(super) fn handle_fetch_response(
        &mut self,
        from: NodeId,
        number: u64,
        responses: &[FetchedPartition],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(fetcher) =
            self.fetchers.get_mut(&from.0).filter(|fetcher| fetcher.request_in_flight == Some(number))
        else {
            return;
        };
        let begins_epoch = |response: &FetchedPartition| {
            let last_epoch =
                self.replicas.get(&response.partition).and_then(|replica| replica.log.last_epoch());
            response.batches.last().is_some_and(|last| last.epoch > last_epoch.unwrap_or(0))
        };
        (fetcher.request_in_flight, fetcher.awaits_checkpoint) = (None, responses.iter().any(begins_epoch));
        if fetcher.awaits_checkpoint {
            ctx.sync_other_file(FOLLOWER_EPOCH_TICKET + u64::from(from.0));
        }
        for response in responses {
            self.apply_fetched_records(from.0, response, ctx);
        }
        self.fetch_from(from.0, ctx);
    }

    /// Continues to fetch from a leader after the leader epoch checkpoint was synced.
    pub(super) fn resume_fetching(&mut self, leader: u32, ctx: &mut Ctx<'_, Member>) {
        self.fetchers.get_or_insert_with(leader, Fetcher::default).awaits_checkpoint = false;
        self.fetch_from(leader, ctx);
    }

    fn apply_fetched_records(&mut self, leader: u32, response: &FetchedPartition, ctx: &mut Ctx<'_, Member>) {
        let Some(replica) = self.replicas.get_mut(&response.partition) else { return };
        let end = replica.log.end();
        if replica.lead.is_some() || replica.leader != Some(leader) || end != response.from {
            return;
        }
        if response.code != Code::NoError {
            replica.backoff_until = ctx.elapsed() + BACKOFF;
            return;
        }
        self.touched.push(response.partition);
        if let Some((epoch, leader_end)) = response.divergence {
            let (_, local_end) = replica.log.end_of_epoch(epoch);
            self.truncate_log(response.partition, local_end.min(leader_end), ctx);
            let truncated_count =
                end - self.replicas.get(&response.partition).map_or(end, |replica| replica.log.end());
            self.truncated += truncated_count;
            ctx.notable(|| {
                let text = Text::new("kafka-truncates").with("partition", self.plan.name(response.partition));
                text.with("count", truncated_count)
                    .with("leader", NodeId(leader))
                    .with("end", end - truncated_count)
            });
            return;
        }
        if !response.batches.is_empty() && !self.append_to_log(response.partition, &response.batches, ctx) {
            return;
        }
        if let Some(replica) = self.replicas.get_mut(&response.partition) {
            replica.log.high = response.high.min(replica.log.end());
        }
    }
}
