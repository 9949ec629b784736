//! Replication on the follower's side. A broker keeps one fetch in flight to each leader, which covers all
//! the partitions that it follows there (`AbstractFetcherThread`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::message::{Code, Kafka, Piece, Place};
use super::storage::FOLLOWER_EPOCH;
use super::{Member, REQUEST, Timer, say};

/// replica.fetch.backoff.ms.
const BACKOFF: Nanos = SECOND;

/// The state of fetching from one leader.
#[derive(Clone, Copy, Debug, Default)]
pub struct Fetcher {
    /// The id of the request in flight.
    asked: Option<u64>,
    /// When it was sent (ns of elapsed time).
    since: Nanos,
    /// Whether the fetcher is backing off.
    rests: bool,
    /// Whether the fetcher is waiting for the leader epoch checkpoint to be synced.
    syncs: bool,
}

impl Broker {
    /// Sends the next fetch to a leader, unless one is in flight.
    pub(super) fn fetch_from(&mut self, leader: u32, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let fetcher = self.fetchers.get_or_insert_with(leader, Fetcher::default);
        let (None, false, Some(epoch)) = (fetcher.asked, fetcher.syncs, self.registration) else { return };
        let follows = |replica: &&Replica| replica.lead.is_none() && replica.leader == Some(leader);
        if self.replicas.values().filter(follows).any(|replica| replica.rests <= now) {
            let place = |(partition, replica): (&u32, &Replica)| Place {
                partition: *partition,
                epoch: replica.epoch,
                offset: replica.log.end(),
                last: replica.log.last_epoch(),
            };
            let ready = |(_, replica): &(&u32, &Replica)| follows(replica) && replica.rests <= now;
            let places: Arc<[Place]> = self.replicas.iter().filter(ready).map(place).collect();
            self.numbers += 1;
            *fetcher = Fetcher { asked: Some(self.numbers), since: now, ..Fetcher::default() };
            ctx.send(NodeId(leader), say(Kafka::Fetch(self.numbers, epoch, places)));
        } else if !fetcher.rests && self.replicas.values().any(|replica| follows(&replica)) {
            fetcher.rests = true;
            ctx.set_timer(BACKOFF, Timer::Fetch(leader));
        } else {
            fetcher.rests = false;
        }
    }

    /// Backs off after the connection to a leader has failed.
    pub(super) fn fetch_broke(&mut self, leader: u32, ctx: &mut Ctx<'_, Member>) {
        if let Some(fetcher) = self.fetchers.get_mut(&leader).filter(|fetcher| fetcher.asked.is_some()) {
            *fetcher = Fetcher { rests: true, ..Fetcher::default() };
            ctx.set_timer(BACKOFF, Timer::Fetch(leader));
        }
    }

    /// Abandons fetches that have had no response within replica.socket.timeout.ms.
    pub(super) fn expire_fetches(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let overdue = self.fetchers.iter().filter(|(_, fetcher)| now - fetcher.since >= REQUEST);
        for leader in overdue.map(|(leader, _)| *leader).collect::<Vec<_>>() {
            self.fetch_broke(leader, ctx);
        }
    }

    /// Handles a leader's fetch response.
    pub(super) fn fetched(&mut self, from: NodeId, number: u64, pieces: &[Piece], ctx: &mut Ctx<'_, Member>) {
        let Some(fetcher) = self.fetchers.get_mut(&from.0).filter(|it| it.asked == Some(number)) else {
            return;
        };
        let begins_epoch = |piece: &Piece| {
            let known = self.replicas.get(&piece.partition).and_then(|replica| replica.log.last_epoch());
            piece.batches.last().is_some_and(|last| last.epoch > known.unwrap_or(0))
        };
        (fetcher.asked, fetcher.syncs) = (None, pieces.iter().any(begins_epoch));
        if fetcher.syncs {
            ctx.sync_other_file(FOLLOWER_EPOCH + u64::from(from.0));
        }
        for piece in pieces {
            self.take(from.0, piece, ctx);
        }
        self.fetch_from(from.0, ctx);
    }

    /// Continues to fetch from a leader after the leader epoch checkpoint was synced.
    pub(super) fn resume_fetching(&mut self, leader: u32, ctx: &mut Ctx<'_, Member>) {
        self.fetchers.get_or_insert_with(leader, Fetcher::default).syncs = false;
        self.fetch_from(leader, ctx);
    }

    fn take(&mut self, leader: u32, piece: &Piece, ctx: &mut Ctx<'_, Member>) {
        let Some(replica) = self.replicas.get_mut(&piece.partition) else { return };
        let end = replica.log.end();
        if replica.lead.is_some() || replica.leader != Some(leader) || end != piece.from {
            return;
        }
        if piece.code != Code::Done {
            replica.rests = ctx.elapsed() + BACKOFF;
            return;
        }
        self.touched.push(piece.partition);
        if let Some((epoch, theirs)) = piece.parts {
            let (_, own) = replica.log.end_of(epoch);
            self.truncate_log(piece.partition, own.min(theirs), ctx);
            let gone = end - self.replicas.get(&piece.partition).map_or(end, |replica| replica.log.end());
            self.truncated += gone;
            ctx.notable(|| {
                let text = Text::new("kafka-truncates").with("partition", self.plan.name(piece.partition));
                text.with("count", gone).with("leader", NodeId(leader)).with("end", end - gone)
            });
            return;
        }
        if !piece.batches.is_empty() && !self.append_to_log(piece.partition, &piece.batches, ctx) {
            return;
        }
        if let Some(replica) = self.replicas.get_mut(&piece.partition) {
            replica.log.high = piece.high.min(replica.log.end());
        }
    }
}
