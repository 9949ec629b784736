//! How a leader serves fetches from followers and consumers. A fetch with nothing to return waits for new
//! records or a timeout (`DelayedFetch`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};

use super::broker::{Broker, Replica};
use super::log::{Batch, Log};
use super::message::{Code, Kafka, Piece, Place};
use super::quorum::WAIT;
use super::{Member, Timer, say};

/// The maximum number of batches per partition in a fetch response. Stands in for replica.fetch.max.bytes.
const MOST: usize = 1_000;

/// A fetch that waits for records.
#[derive(Clone, Debug)]
pub struct Parked {
    from: NodeId,
    number: u64,
    id: u64,
    places: Arc<[Place]>,
    whose: Whose,
}

/// The kind of fetcher, which determines how far it may read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whose {
    /// A follower reads up to the log end offset.
    Follower,
    /// A consumer reads up to the high watermark.
    Consumer,
    /// A `read_committed` consumer reads up to the last stable offset.
    Committed,
}

impl Whose {
    fn until(self, log: &Log) -> u64 {
        match self {
            Self::Follower => log.end(),
            Self::Consumer => log.high,
            Self::Committed => log.stable(),
        }
    }
}

impl Broker {
    /// Whether a fetch at this position gets an immediate response: records, a divergence or an error.
    fn news(&self, place: &Place, whose: Whose) -> bool {
        let Some(replica) = self.replicas.get(&place.partition) else { return true };
        let leads = replica.lead.is_some() && replica.epoch == place.epoch;
        !leads || place.offset < whose.until(&replica.log) || parts(replica, place).is_some()
    }

    fn pieces(&self, places: &[Place], whose: Whose) -> Arc<[Piece]> {
        let piece = |place: &Place| {
            let &Place { partition, offset: from, epoch, .. } = place;
            let none = Piece {
                partition,
                from,
                code: Code::NotLeader,
                parts: None,
                high: 0,
                batches: Arc::default(),
            };
            let leads = |replica: &&Replica| replica.lead.is_some() && replica.epoch == epoch;
            let Some(replica) = self.replicas.get(&partition).filter(leads) else { return none };
            let (high, parts) = (replica.log.high, parts(replica, place));
            let until = if parts.is_some() { 0 } else { whose.until(&replica.log) };
            let batches = if from < until {
                replica.log.read(from, until, MOST).copied().collect()
            } else {
                Arc::default()
            };
            Piece { code: Code::Done, parts, high, batches, ..none }
        };
        places.iter().map(piece).collect()
    }

    /// Handles a follower's fetch, whose offsets also acknowledge all earlier records.
    pub(super) fn fetch(
        &mut self,
        from: NodeId,
        number: u64,
        epoch: u64,
        places: Arc<[Place]>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        // The response carries the high watermark from before this fetch, so the follower sees an increase
        // one fetch later.
        let follower = Whose::Follower;
        let news = places.iter().any(|place| self.news(place, follower));
        let news = news.then(|| self.pieces(&places, follower));
        for place in places.iter() {
            self.follows(from.0, epoch, place, ctx);
        }
        match news {
            Some(pieces) => ctx.send(from, say(Kafka::Fetched(number, pieces))),
            None => self.park(from, number, places, follower, ctx),
        }
    }

    /// Handles a consumer's fetch.
    pub(super) fn consume(
        &mut self,
        from: NodeId,
        number: u64,
        places: Arc<[Place]>,
        whose: Whose,
        ctx: &mut Ctx<'_, Member>,
    ) {
        self.served += 1;
        if places.iter().any(|place| self.news(place, whose)) {
            self.reply(from, number, &places, whose, ctx);
        } else {
            self.park(from, number, places, whose, ctx);
        }
    }

    /// Answers `ListOffsets` with the high watermarks of the partitions that this broker leads.
    pub(super) fn list(&mut self, from: NodeId, partitions: &[u32], ctx: &mut Ctx<'_, Member>) {
        let led = partitions.iter().filter(|partition| self.leads(**partition));
        let end = |partition: &u32| Some((*partition, self.replicas.get(partition)?.log.high));
        ctx.send(from, say(Kafka::Offsets(led.filter_map(end).collect())));
    }

    fn park(
        &mut self,
        from: NodeId,
        number: u64,
        places: Arc<[Place]>,
        whose: Whose,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let id = self.number();
        self.parked.push(Parked { from, number, id, places, whose });
        ctx.set_timer(WAIT, Timer::Park(id));
    }

    /// Answers a waiting fetch whose maximum wait has passed.
    pub(super) fn unpark(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(at) = self.parked.iter().position(|parked| parked.id == id) {
            let parked = self.parked.remove(at);
            self.reply(parked.from, parked.number, &parked.places, parked.whose, ctx);
        }
    }

    fn reply(&self, to: NodeId, number: u64, places: &[Place], whose: Whose, ctx: &mut Ctx<'_, Member>) {
        let pieces = self.pieces(places, whose);
        ctx.send(
            to,
            say(match whose {
                Whose::Follower => Kafka::Fetched(number, pieces),
                Whose::Consumer => Kafka::Consumed(number, pieces),
                Whose::Committed => {
                    let aborted = self.aborted(&pieces);
                    Kafka::ConsumedCommitted(number, pieces, aborted)
                }
            }),
        );
    }

    /// The aborted transactions that overlap the fetched records: partition, producer id, first offset.
    fn aborted(&self, pieces: &[Piece]) -> Arc<[(u32, u64, u64)]> {
        let of = |piece: &Piece| {
            let (partition, until) = (piece.partition, piece.batches.last().map_or(0, Batch::end));
            let log = self.replicas.get(&partition).map(|replica| &replica.log);
            let all = log.into_iter().flat_map(|log| log.transactions.aborted(piece.from));
            let some = all.filter(|ended| ended.first < until);
            some.map(|ended| (partition, ended.producer, ended.first)).collect::<Vec<_>>()
        };
        pieces.iter().flat_map(of).collect()
    }

    /// Answers the waiting fetches that now have something to return for this partition.
    pub(super) fn wake(&mut self, partition: u32, ctx: &mut Ctx<'_, Member>) {
        let mut at = 0;
        while let Some(parked) = self.parked.get(at) {
            let own = |place: &&Place| place.partition == partition;
            if parked.places.iter().find(own).is_some_and(|place| self.news(place, parked.whose)) {
                let parked = self.parked.remove(at);
                self.reply(parked.from, parked.number, &parked.places, parked.whose, ctx);
            } else {
                at += 1;
            }
        }
    }
}

/// Checks whether the fetcher's log diverges from the leader's. If so, returns the leader's latest epoch that
/// is not newer than the fetcher's, and the end offset of that epoch.
pub(super) fn parts(replica: &Replica, place: &Place) -> Option<(u32, u64)> {
    let last = place.last?;
    let (own, end) = replica.log.end_of(last);
    (own < Some(last) || end < place.offset).then_some((own.unwrap_or(0), end))
}
