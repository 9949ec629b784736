//! A member as a sync source: it serves exhaust cursors on its oplog, which push batches after the first
//! `getMore`.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::disk::Snapshot;
use super::later::Later;
use super::message::{Batch, Mongo, Source, State};
use super::oplog::OpTime;
use super::server::{Server, ServerCtx, Timer};

/// The maximum number of entries in a batch. MongoDB limits batches to 16 MB instead.
const BATCH: u64 = 1000;

/// Another member's cursor on this oplog.
#[derive(Clone, Debug)]
pub struct Cursor {
    /// The member that reads from the cursor.
    pub to: NodeId,
    number: u32,
    /// The last entry sent.
    after: OpTime,
    /// Whether `getMore` has arrived, so that batches are sent without further requests.
    exhaust: bool,
    /// The last commit point that was sent to the reader.
    told: OpTime,
    idle: Later,
}

impl Server {
    fn source(&self) -> Source {
        Source {
            term: self.term,
            committed: self.committed,
            applied: self.oplog.last(),
            primary: self.primary,
            from: self.fetcher.source,
            rollbacks: self.rollbacks,
        }
    }

    pub(super) fn probe(&mut self, from: NodeId, number: u32, ctx: &mut ServerCtx<'_>) {
        let message = if self.state.readable() {
            Mongo::Probed(number, self.oplog.base(), self.rollbacks)
        } else {
            Mongo::Closed(number)
        };
        Self::say(from, message, ctx);
    }

    /// Opens a cursor at the first entry at or after `last`, and sends the first batch.
    pub(super) fn find(&mut self, from: NodeId, number: u32, last: OpTime, ctx: &mut ServerCtx<'_>) {
        self.cursors.retain(|cursor| cursor.to != from);
        if !self.state.readable() {
            return Self::say(from, Mongo::Closed(number), ctx);
        }
        let found = self.oplog.time(last.at.max(self.oplog.base().at));
        let entries = found.map_or_else(Vec::new, |found| self.oplog.slice(found.at, BATCH));
        let source = self.source();
        if let Some(found) = found {
            let sent = self.oplog.time(found.at + entries.len() as u64).unwrap_or(found);
            let (told, idle) = (source.committed, Later::default());
            self.cursors.push(Cursor { to: from, number, after: sent, exhaust: false, told, idle });
        }
        let batch = Batch { number, after: found, entries: entries.into(), source };
        Self::send_batch(from, batch, ctx);
    }

    fn send_batch(to: NodeId, batch: Batch, ctx: &mut ServerCtx<'_>) {
        let message = if batch.entries.is_empty() { Mongo::Empty(batch) } else { Mongo::Entries(batch) };
        Self::say(to, message, ctx);
    }

    pub(super) fn get_more(&mut self, from: NodeId, number: u32, ctx: &mut ServerCtx<'_>) {
        let due = ctx.elapsed() + self.await_data();
        match self.cursors.iter_mut().find(|cursor| cursor.to == from && cursor.number == number) {
            Some(cursor) => {
                cursor.exhaust = true;
                cursor.idle.at(due, Timer::Await(from.0), ctx);
            }
            None => Self::say(from, Mongo::Closed(number), ctx),
        }
    }

    /// Sends new entries, or a new commit point, on every cursor.
    pub(super) fn feed(&mut self, ctx: &mut ServerCtx<'_>) {
        let (last, committed) = (self.oplog.last(), self.committed);
        for at in 0..self.cursors.len() {
            while let Some(cursor) = self.cursors.get(at)
                && cursor.exhaust
                && (cursor.after < last || cursor.told < committed)
            {
                self.send_next(at, ctx);
            }
        }
    }

    fn send_next(&mut self, at: usize, ctx: &mut ServerCtx<'_>) {
        let (source, due) = (self.source(), ctx.elapsed() + self.await_data());
        let cursor = &mut self.cursors[at];
        let entries = self.oplog.slice(cursor.after.at, BATCH);
        let (to, number, after) = (cursor.to, cursor.number, cursor.after);
        cursor.after = self.oplog.time(after.at + entries.len() as u64).unwrap_or(after);
        cursor.told = source.committed;
        cursor.idle.at(due, Timer::Await(to.0), ctx);
        Self::send_batch(to, Batch { number, after: Some(after), entries: entries.into(), source }, ctx);
    }

    /// Sends an empty batch as a keepalive on an idle cursor.
    pub(super) fn await_timer(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let Some(at) = self.cursors.iter().position(|cursor| cursor.to == to) else { return };
        if self.cursors[at].idle.fired(Timer::Await(to.0), ctx) {
            self.send_next(at, ctx);
        }
    }

    /// Closes all cursors, because the oplog is about to be truncated.
    pub(super) fn close_cursors(&mut self, ctx: &mut ServerCtx<'_>) {
        for cursor in std::mem::take(&mut self.cursors) {
            Self::say(cursor.to, Mongo::Closed(cursor.number), ctx);
        }
    }

    /// Serves an initial sync with the data as of the last entry.
    pub(super) fn clone_for(&mut self, from: NodeId, number: u32, ctx: &mut ServerCtx<'_>) {
        let message = if matches!(self.state, State::Primary | State::Secondary) {
            let copy = Snapshot { data: self.newest.clone(), last: self.oplog.last() };
            Mongo::Cloned(number, Arc::new(copy))
        } else {
            Mongo::Closed(number)
        };
        Self::say(from, message, ctx);
    }
}
