//! The replica side of reads and writes, and the purging of tombstones.

use netsplit_sim::digest;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::view::{Arg, Text};

use super::cells::{Cell, Change};
use super::message::{Cassandra, Row};
use super::params::Mistake;
use super::ring::place;
use super::server::{Server, Timer};
use super::write::value;
use netsplit_parts::names;

impl Server {
    /// Handles a row message, as a replica or as the coordinator.
    pub(super) fn row(&mut self, from: NodeId, tag: u64, row: Row, ctx: &mut Ctx<'_, Self>) {
        let answer = |row: Row| Cassandra::Row(tag, row);
        match row {
            Row::Mutation { key, cell, home, forward } => {
                let onward = answer(Row::Mutation { key, cell, home, forward: [].into() });
                for node in forward.iter() {
                    self.say(*node, onward.clone(), ctx);
                }
                self.served += 1;
                self.mutate(key, cell, ctx);
                self.confirm(home, answer(Row::Written), ctx);
            }
            Row::Written => self.count(tag, Some(from), ctx),
            Row::Read(key) => {
                self.served += 1;
                let cell = self.row_now(key);
                self.say(from, answer(Row::Data(cell)), ctx);
            }
            Row::Data(cell) => self.answered(from, tag, Ok(cell), ctx),
            Row::ReadDigest(key) => {
                self.served += 1;
                let cell = self.row_now(key);
                self.say(from, answer(Row::Digest(digest::hashed(&cell))), ctx);
            }
            Row::Digest(digest) => self.answered(from, tag, Err(digest), ctx),
            Row::Repair(key, cell) => {
                self.keep(key, cell, ctx);
                self.confirm(from, answer(Row::Repaired), ctx);
            }
            Row::Repaired => self.mended(from, tag, ctx),
            Row::Hint(node, hint) => {
                self.take_hint(node, hint, ctx);
                self.confirm(from, answer(Row::Handed), ctx);
            }
            Row::Handed => self.handed(tag, ctx),
        }
    }

    /// Applies a mutation, and logs it if a newer cell shadows it.
    fn mutate(&mut self, key: u64, cell: Cell, ctx: &mut Ctx<'_, Self>) {
        let kept = self.store.cells.get(&key).copied();
        if let Some(kept) = kept.filter(|kept| *kept > cell) {
            if self.ring.now.replicas(place(key)).next() == Some(self.me) {
                self.shadowed += 1;
            }
            self.recent.0.discarded = Some((key, cell, kept));
            let ahead = kept.time.saturating_sub(ctx.clock() / 1_000);
            let text = || {
                let id = if ahead > 0 { "cassandra-future" } else { "cassandra-older" };
                let text = Text::new(id).with("key", names::format_key(key)).with("value", value(&cell));
                text.with("kept", value(&kept)).with("ahead", Arg::Time(ahead * 1_000))
            };
            if ahead > 0 { ctx.notable(text) } else { ctx.note(text) }
        }
        self.keep(key, cell, ctx);
    }

    /// Stores a cell. The store keeps whichever version is newer.
    pub(super) fn keep(&mut self, key: u64, cell: Cell, ctx: &mut Ctx<'_, Self>) {
        let kept = self.store.cells.get(&key).copied();
        if kept == Some(cell) {
            return;
        }
        let change = match kept {
            Some(kept) if cell.deleted && self.config.broken == Mistake::NoTombstone => {
                Change::Purge(key, kept)
            }
            _ => Change::Cell(key, cell),
        };
        self.change(change, ctx);
    }

    /// Whether a cell is a tombstone older than `gc_grace_seconds`.
    pub(super) fn is_purged(&self, cell: &Cell) -> bool {
        cell.deleted && cell.time < self.grace
    }

    /// A row's cell as reads see it, ignoring expired tombstones.
    fn row_now(&self, key: u64) -> Option<Cell> {
        self.store.cells.get(&key).copied().filter(|cell| !self.is_purged(cell))
    }

    /// Purges expired tombstones.
    pub(super) fn compact(&mut self, ctx: &mut Ctx<'_, Self>) {
        let old = self.store.cells.iter().filter(|(_, cell)| self.is_purged(cell));
        let old: Vec<(u64, Cell)> = old.map(|(key, cell)| (*key, *cell)).collect();
        for (key, cell) in old {
            self.change(Change::Purge(key, cell), ctx);
            self.recent.0.purged = Some((key, cell));
            ctx.notable(|| Text::new("cassandra-purges").with("key", names::format_key(key)));
        }
        ctx.set_timer(self.config.compaction(), Timer::Compaction);
    }
}
