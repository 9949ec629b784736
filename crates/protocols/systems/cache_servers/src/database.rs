//! The database holds the authoritative copy of every value, and runs a limited number of queries at once.

use std::sync::Arc;

use netsplit_parts::rate::Rate;
use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Cached, Row};
use super::{Member, SharedConfig, Timer, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// A write: key and value.
#[derive(Clone, Copy, Debug)]
pub struct Written(pub u64, pub u64);

/// The log of all writes, in order.
#[derive(Clone, Debug, Default)]
pub struct Disk(pub Vec<(u64, u64)>);

impl Storage for Disk {
    type Write = Written;
    fn apply(&mut self, Written(key, value): Written) {
        self.0.push((key, value));
    }
}

/// A write that is waiting for its sync.
#[derive(Clone, Copy, Debug)]
struct UnsyncedWrite {
    ticket: u64,
    from: NodeId,
    operation: u64,
    written: Written,
}

#[derive(Clone, Debug)]
pub struct Database {
    pub(super) shared: Arc<SharedConfig>,
    /// Each key's `(value, number of the write)`.
    rows: Map<u64, (u64, u64)>,
    /// Writes that are on disk, in order, as `(key, value)`.
    pub(super) log: Vec<(u64, u64)>,
    unsynced: Vec<UnsyncedWrite>,
    ticket: u64,
    /// The number of queries and updates received.
    pub(super) query_count: u64,
    pub(super) query_rate: DisplayOnly<Rate>,
}

impl Database {
    pub(super) fn new(shared: Arc<SharedConfig>) -> Self {
        Self {
            shared,
            rows: Map::new(),
            log: Vec::new(),
            unsynced: Vec::new(),
            ticket: 0,
            query_count: 0,
            query_rate: DisplayOnly::default(),
        }
    }

    /// Returns the current row of a key.
    pub(super) fn row(&self, key: u64) -> Row {
        self.rows.get(&key).map_or((None, 0), |(value, number)| (Some(*value), *number))
    }

    /// Commits a write and returns its number.
    fn commit(&mut self, Written(key, value): Written) -> u64 {
        self.log.push((key, value));
        let number = self.log.len() as u64;
        self.rows.insert(key, (value, number));
        number
    }
}

impl Role<Member> for Database {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        if ctx.incarnation() > 0 {
            ctx.note(|| Text::new("cache-database-restarts").with("count", disk.0.len() as u64));
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        for (key, value) in &disk.0 {
            self.commit(Written(*key, *value));
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Cached>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Server(Cached::Query(operation, key)) => {
                self.query_count += 1;
                self.query_rate.record(ctx.elapsed());
                ctx.send(from, Envelope::Server(Cached::Answer(operation, self.row(key))));
            }
            Envelope::Server(Cached::Update(operation, key, value)) => {
                self.query_count += 1;
                self.query_rate.record(ctx.elapsed());
                let written = Written(key, value);
                if ctx.write(written).is_err() {
                    return ctx.send(from, Envelope::Server(Cached::Refused(operation)));
                }
                self.ticket += 1;
                self.unsynced.push(UnsyncedWrite { ticket: self.ticket, from, operation, written });
                ctx.sync(self.ticket);
            }
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        let synced_count = self.unsynced.partition_point(|write| write.ticket <= ticket);
        for write in self.unsynced.drain(..synced_count).collect::<Vec<_>>() {
            let number = self.commit(write.written);
            ctx.send(write.from, Envelope::Server(Cached::Updated(write.operation, number)));
        }
    }

    fn timer(&mut self, _: Timer, _: &mut Ctx<'_, Member>) {}

    fn demand(&self, _: NodeId, message: &Envelope<Cached>) -> Nanos {
        match message {
            Envelope::Server(Cached::Query(..) | Cached::Update(..)) => self.shared.config.query,
            _ => 0,
        }
    }

    fn digest(&self) -> u64 {
        Digest::new().all([self.log.len() as u64, self.query_count, self.unsynced.len() as u64]).end()
    }

    fn heap_bytes(&self) -> usize {
        2_048 + 56 * self.log.len()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::database(self, detail)
    }
}
