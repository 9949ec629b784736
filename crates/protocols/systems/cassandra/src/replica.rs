//! The replica side of reads and writes, and the purging of tombstones.

use netsplit_sim::digest;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::view::{Arg, Text};

use super::cells::{Cell, Change};
use super::message::{Cassandra, Row};
use super::params::PlantedBug;
use super::read::ReadResponse;
use super::ring::ring_position;
use super::scene::ShadowedWrite;
use super::server::{Server, Timer};
use super::write::format_cell;
use netsplit_parts::names;

impl Server {
    /// Handles a row message, as a replica or as the coordinator.
    pub(super) fn handle_row(&mut self, from: NodeId, tag: u64, row: Row, ctx: &mut Ctx<'_, Self>) {
        let response = |row: Row| Cassandra::Row(tag, row);
        match row {
            Row::Mutation { key, cell, respond_to: coordinator, forward_to } => {
                let onward =
                    response(Row::Mutation { key, cell, respond_to: coordinator, forward_to: [].into() });
                for node in forward_to.iter() {
                    self.send(*node, onward.clone(), ctx);
                }
                self.replica_requests += 1;
                self.mutate(key, cell, ctx);
                self.acknowledge(coordinator, response(Row::MutationResponse), ctx);
            }
            Row::MutationResponse => self.count_ack(tag, Some(from), ctx),
            Row::Read(key) => {
                self.replica_requests += 1;
                let cell = self.live_cell(key);
                self.send(from, response(Row::ReadResponse(cell)), ctx);
            }
            Row::ReadResponse(cell) => self.handle_read_response(from, tag, ReadResponse::Data(cell), ctx),
            Row::DigestRequest(key) => {
                self.replica_requests += 1;
                let cell = self.live_cell(key);
                self.send(from, response(Row::DigestResponse(digest::hashed(&cell))), ctx);
            }
            Row::DigestResponse(digest) => {
                self.handle_read_response(from, tag, ReadResponse::Digest(digest), ctx)
            }
            Row::ReadRepair(key, cell) => {
                self.store_cell(key, cell, ctx);
                self.acknowledge(from, response(Row::ReadRepairResponse), ctx);
            }
            Row::ReadRepairResponse => self.handle_read_repair_ack(from, tag, ctx),
            Row::Hint(node, hint) => {
                self.receive_hint(node, hint, ctx);
                self.acknowledge(from, response(Row::HintResponse), ctx);
            }
            Row::HintResponse => self.handle_hint_ack(tag, ctx),
        }
    }

    /// Applies a mutation, and logs it if a newer cell shadows it.
    fn mutate(&mut self, key: u64, cell: Cell, ctx: &mut Ctx<'_, Self>) {
        let stored = self.store.cells.get(&key).copied();
        if let Some(stored) = stored.filter(|stored| *stored > cell) {
            if self.ring.current.replicas(ring_position(key)).next() == Some(self.me) {
                self.shadowed_writes += 1;
                ctx.count_for_scene(crate::scene::DISCARDED_WRITES);
            }
            self.recent.discarded = Some(ShadowedWrite { key, discarded: cell, kept: stored });
            let ahead = stored.time.saturating_sub(ctx.clock() / 1_000);
            let text = || {
                let id = if ahead > 0 { "cassandra-future" } else { "cassandra-older" };
                let text =
                    Text::new(id).with("key", names::format_key(key)).with("value", format_cell(&cell));
                text.with("kept", format_cell(&stored)).with("ahead", Arg::Time(ahead * 1_000))
            };
            if ahead > 0 { ctx.notable(text) } else { ctx.note(text) }
        }
        self.store_cell(key, cell, ctx);
    }

    /// Stores a cell. The store keeps whichever version is newer.
    pub(super) fn store_cell(&mut self, key: u64, cell: Cell, ctx: &mut Ctx<'_, Self>) {
        let stored = self.store.cells.get(&key).copied();
        if stored == Some(cell) {
            return;
        }
        let change = match stored {
            Some(stored) if cell.deleted && self.config.broken == PlantedBug::NoTombstone => {
                Change::Purge(key, stored)
            }
            _ => Change::Cell(key, cell),
        };
        self.apply_change(change, ctx);
    }

    /// Whether a cell is a tombstone older than `gc_grace_seconds`.
    pub(super) fn is_purgeable(&self, cell: &Cell) -> bool {
        cell.deleted && cell.time < self.gc_before
    }

    /// A row's cell as reads see it, ignoring expired tombstones.
    fn live_cell(&self, key: u64) -> Option<Cell> {
        self.store.cells.get(&key).copied().filter(|cell| !self.is_purgeable(cell))
    }

    /// Purges expired tombstones.
    pub(super) fn compact(&mut self, ctx: &mut Ctx<'_, Self>) {
        let expired = self.store.cells.iter().filter(|(_, cell)| self.is_purgeable(cell));
        let expired: Vec<(u64, Cell)> = expired.map(|(key, cell)| (*key, *cell)).collect();
        for (key, cell) in expired {
            self.apply_change(Change::Purge(key, cell), ctx);
            self.recent.purged.insert(key, cell);
            ctx.notable(|| Text::new("cassandra-purges").with("key", names::format_key(key)));
        }
        ctx.set_timer(self.config.compaction_interval(), Timer::Compaction);
    }
}
