//! Keeps running summaries of the messages and the clients' results, so that a scene never scans a history.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::core::Core;

use super::clients;
use super::counter::CounterReads;
use super::spread::Spread;
use super::unique_ids::SeenIds;
use crate::directory::Directory;
use crate::member::Member;
use crate::message::Packet;
use crate::workload::{Exchange, Request};

/// The number of requests on the board.
pub(super) const RECENT_REQUESTS: usize = 7;

/// A request that has ended.
#[derive(Clone)]
pub(super) struct Completion {
    pub client: u32,
    pub server: u32,
    pub exchange: Arc<Exchange>,
    pub is_duplicate: bool,
}

/// The state of a run as seen from outside its programs. Only the scene reads it.
#[derive(Clone, Default)]
pub(crate) struct Observer {
    /// For each client, the number of its requests that have been summarized.
    exchange_counts: Vec<usize>,
    completion_count: u64,
    /// The latest requests, newest first.
    pub(super) recent: VecDeque<Completion>,
    /// The latest request to each server.
    pub(super) latest: Vec<Option<Completion>>,
    pub(super) latest_failure: Option<Completion>,
    /// The pairs of servers and services that have exchanged a message, with the lower number first.
    pub(super) used_links: Arc<BTreeSet<(u32, u32)>>,
    pub(super) spread: Spread,
    pub(super) counter: CounterReads,
    pub(super) ids: SeenIds,
}

impl Observer {
    pub(crate) fn new(directory: &Directory) -> Self {
        Self {
            exchange_counts: vec![0; directory.client_count as usize],
            latest: vec![None; directory.server_count as usize],
            spread: Spread::new(directory.server_count),
            ..Self::default()
        }
    }

    /// Records that a message has reached a server.
    pub(crate) fn record_message(
        &mut self,
        from: NodeId,
        to: NodeId,
        packet: &Packet,
        directory: &Directory,
        core: &Core,
    ) {
        let link = (from.0.min(to.0), from.0.max(to.0));
        if from != to && !directory.is_client(from) && !self.used_links.contains(&link) {
            Arc::make_mut(&mut self.used_links).insert(link);
        }
        if super::has_set(directory.workload) {
            self.spread.record_message(from.0, to.0, &packet.body(), directory.is_client(from), core);
        }
    }

    /// Records the requests that have ended since the last call.
    pub(crate) fn record_completions(&mut self, members: &[Member], core: &Core) {
        let count = core.tally.ok + core.tally.failed;
        if self.completion_count == count {
            return;
        }
        self.completion_count = count;
        for (index, (id, client)) in clients(members).enumerate() {
            while let Some(exchange) = client.exchange(self.exchange_counts[index]) {
                self.exchange_counts[index] += 1;
                let server = client.server().0;
                let mut completion =
                    Completion { client: id, server, exchange: exchange.clone(), is_duplicate: false };
                match exchange.request {
                    Request::AddValue(_) | Request::ReadSet => {
                        self.spread.record_exchange(server, exchange, core)
                    }
                    Request::AddDelta(_) | Request::ReadCounter => {
                        self.counter.record(server, exchange, members)
                    }
                    Request::Generate => completion.is_duplicate = self.ids.record(server, exchange),
                    _ => {}
                }
                if exchange.reply().is_none() {
                    self.latest_failure = Some(completion.clone());
                }
                self.latest[server as usize] = Some(completion.clone());
                self.recent.truncate(RECENT_REQUESTS - 1);
                self.recent.push_front(completion);
            }
        }
    }

    /// Estimates the bytes that a snapshot does not share with others.
    pub(crate) fn heap_bytes(&self) -> usize {
        size_of_val(&self.exchange_counts[..])
            + size_of_val(&self.latest[..])
            + self.spread.heap_bytes()
            + self.ids.heap_bytes()
    }
}
