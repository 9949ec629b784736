//! The Kafka clients inside a worker of a stream processor, in a design. They serve the requests of
//! [`netsplit_parts::connector`] with the messages that any other client sends.
//!
//! The behavior follows Apache Flink's Kafka connector: `source` is its `KafkaPartitionSplitReader`, and `sink` its
//! `ExactlyOnceKafkaWriter` and `KafkaCommitter`. Each task has its own consumer or producer. They share only the
//! metadata cache (`network`).

mod network;
mod sink;
mod source;

use std::sync::Arc;

use netsplit_parts::connector::Request;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_sim::composite::Signal;
use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::view::{Body, Detail, Item, NodeView};

use super::message::Kafka;
use super::metadata_cache::TIMEOUT_CHECK;
use super::{Disk, Member, Plan, Timer, first_request_number};
use network::{Call, Network};
use sink::Sink;
use source::Cursor;

/// The bit that marks the producer id of a connector.
pub(super) const CONNECTOR: u64 = 1 << 62;

/// Whether a connector reads the topic or writes to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Direction {
    Source,
    Sink,
}

#[derive(Clone, Debug)]
pub(super) struct Connector {
    pub direction: Direction,
    network: Network,
    /// By client and partition.
    cursors: Map<(u64, u32), Cursor>,
    /// By client.
    sinks: Map<u64, Sink>,
    /// Whether the timer that ends the linger time is running.
    is_lingering: bool,
    /// The number of records that this process has fetched, or has been given to write.
    pub records: u64,
}

impl Connector {
    pub(super) fn new(plan: Arc<Plan>, direction: Direction) -> Self {
        let network = Network::new(plan);
        Self { direction, network, cursors: Map::new(), sinks: Map::new(), is_lingering: false, records: 0 }
    }

    /// Returns the next offset that a task of this process will fetch from a partition.
    pub(super) fn position(&self, partition: u32) -> Option<u64> {
        self.cursors.iter().find(|((_, other), _)| *other == partition).map(|(_, cursor)| cursor.offset)
    }

    /// Whether any of its tasks is running.
    pub(super) fn is_used(&self) -> bool {
        !self.cursors.is_empty() || !self.sinks.is_empty()
    }

    fn calls(&mut self) -> impl Iterator<Item = &mut Call> {
        let fetches = self.cursors.iter_mut().filter_map(|(_, cursor)| cursor.call.as_mut());
        fetches.chain(self.sinks.iter_mut().flat_map(|(_, sink)| sink.calls()))
    }

    /// Sends every request that is neither in flight nor waiting for a retry.
    fn send(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.cursors.iter_mut().for_each(|(_, cursor)| cursor.send(&mut self.network, ctx));
        self.sinks.iter_mut().for_each(|(_, sink)| sink.send(&mut self.network, ctx));
    }

    fn request(&mut self, client: u64, request: Request, ctx: &mut Ctx<'_, Member>) {
        match request {
            Request::Fetch { partition, offset } => {
                let cursor =
                    self.cursors.get_or_insert_with((client, partition), || Cursor::new(client, partition));
                cursor.seek(offset);
            }
            Request::Close => {
                self.cursors.retain(|(other, _), _| *other != client);
                if let Some(mut sink) = self.sinks.remove(&client) {
                    sink.abort(&mut self.network, ctx);
                }
            }
            _ => self
                .sinks
                .get_or_insert_with(client, || Sink::new(client, &mut self.network, ctx))
                .push(request),
        }
        if !matches!(request, Request::Write(_)) {
            return self.send(ctx);
        }
        self.records += 1;
        if !self.is_lingering {
            self.is_lingering = true;
            ctx.set_timer(self.network.plan.config.linger, Timer::Linger);
        }
    }

    fn check_timeouts(&mut self, ctx: &mut Ctx<'_, Member>) {
        let pending: Vec<(u32, u64)> = self.calls().filter_map(|call| call.in_flight()).collect();
        for broker in self.network.metadata.timed_out(pending.into_iter(), self.network.last_request_id, ctx)
        {
            self.connection_lost(broker, ctx);
        }
        self.sinks.iter_mut().for_each(|(_, sink)| sink.expire(ctx));
    }
}

impl Role<Member> for Connector {
    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.network.last_request_id = first_request_number(ctx);
        ctx.set_timer(TIMEOUT_CHECK, Timer::RequestTimeout);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        let Some((client, request)) = Signal::from_action(action).map(Request::decode) else { return false };
        self.request(client, request, ctx);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        let Envelope::Server(message) = message else { return };
        if let Kafka::MetadataResponse(leaders) = &message {
            return self.network.metadata.apply_response(from, leaders);
        }
        for (_, cursor) in self.cursors.iter_mut() {
            self.records += cursor.receive(&message, &mut self.network, ctx);
        }
        self.sinks.iter_mut().for_each(|(_, sink)| sink.receive(&message, &mut self.network, ctx));
        self.send(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Linger => self.is_lingering = false,
            Timer::Poll => {
                self.network.is_backing_off = false;
                self.calls().filter(|call| **call == Call::Paused).for_each(|call| *call = Call::Ready);
            }
            Timer::RequestTimeout => self.check_timeouts(ctx),
            Timer::MetadataTimeout(number) => {
                self.network.metadata.handle_timeout(number, &self.network.plan, ctx)
            }
            _ => {}
        }
        self.send(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.network.metadata.handle_disconnect(peer);
        let is_lost = |call: &&mut Call| call.in_flight().is_some_and(|(broker, _)| broker == peer.0);
        let mut has_lost_calls = false;
        for call in self.calls().filter(is_lost) {
            *call = Call::Paused;
            has_lost_calls = true;
        }
        if has_lost_calls {
            self.network.back_off(true, ctx);
        }
    }

    fn digest(&self) -> u64 {
        let digest = Digest::new().all(self.cursors.values().map(|cursor| cursor.offset));
        let digest = digest.all(self.sinks.values().map(Sink::digest));
        digest.all([self.network.last_request_id, self.records, self.network.metadata.digest()]).end()
    }

    fn heap_bytes(&self) -> usize {
        1_024
            + self.cursors.len() * size_of::<Cursor>()
            + self.sinks.values().map(Sink::heap_bytes).sum::<usize>()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        let role = match self.direction {
            Direction::Source => "role-kafka-consumer",
            Direction::Sink => "role-kafka-producer",
        };
        let mut view = NodeView::new(Body::Client, role);
        if detail != Detail::Dot {
            view.items.push(Item::fact("kafka-connector-records", self.records.to_string()));
        }
        view
    }
}
