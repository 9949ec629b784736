//! A member as a sync source: it serves exhaust cursors on its oplog, which push batches after the first
//! `getMore`.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::deadline::Deadline;
use super::disk::Snapshot;
use super::message::{Batch, Mongo, SourceMetadata, State};
use super::oplog::OpTime;
use super::server::{Server, ServerCtx, Timer};

/// The maximum number of entries in a batch. MongoDB limits batches to 16 MB instead.
const BATCH_SIZE: u64 = 1000;

/// Another member's cursor on this oplog.
#[derive(Clone, Debug)]
pub(crate) struct Cursor {
    /// The member that reads from the cursor.
    pub to: NodeId,
    number: u32,
    /// The last entry sent.
    last_sent: OpTime,
    /// Whether `getMore` has arrived, so that batches are sent without further requests.
    exhaust: bool,
    /// The last commit point that was sent to the reader.
    sent_commit_point: OpTime,
    keepalive: Deadline,
}

impl Server {
    fn source_metadata(&self) -> SourceMetadata {
        SourceMetadata {
            term: self.term,
            committed: self.committed,
            applied: self.oplog.last(),
            primary: self.primary,
            from: self.fetcher.source,
            rollback_id: self.rollback_id,
        }
    }

    pub(super) fn handle_probe(&mut self, from: NodeId, number: u32, ctx: &mut ServerCtx<'_>) {
        let message = if self.state.readable() {
            Mongo::SyncSourceProbeResponse(number, self.oplog.base(), self.rollback_id)
        } else {
            Mongo::CursorClosed(number)
        };
        Self::send(from, message, ctx);
    }

    /// Opens a cursor at the first entry at or after `last`, and sends the first batch.
    pub(super) fn handle_find(&mut self, from: NodeId, number: u32, last: OpTime, ctx: &mut ServerCtx<'_>) {
        self.cursors.retain(|cursor| cursor.to != from);
        if !self.state.readable() {
            return Self::send(from, Mongo::CursorClosed(number), ctx);
        }
        let found = self.oplog.optime_at(last.at.max(self.oplog.base().at));
        let entries = found.map_or_else(Vec::new, |found| self.oplog.slice(found.at, BATCH_SIZE));
        let source = self.source_metadata();
        if let Some(found) = found {
            let sent = self.oplog.optime_at(found.at + entries.len() as u64).unwrap_or(found);
            let (sent_commit_point, keepalive) = (source.committed, Deadline::default());
            self.cursors.push(Cursor {
                to: from,
                number,
                last_sent: sent,
                exhaust: false,
                sent_commit_point,
                keepalive,
            });
        }
        let batch = Batch { number, after: found, entries: entries.into(), source };
        Self::send_batch(from, batch, ctx);
    }

    fn send_batch(to: NodeId, batch: Batch, ctx: &mut ServerCtx<'_>) {
        let message =
            if batch.entries.is_empty() { Mongo::EmptyBatch(batch) } else { Mongo::OplogBatch(batch) };
        Self::send(to, message, ctx);
    }

    pub(super) fn handle_get_more(&mut self, from: NodeId, number: u32, ctx: &mut ServerCtx<'_>) {
        let due = ctx.elapsed() + self.await_data_timeout();
        match self.cursors.iter_mut().find(|cursor| cursor.to == from && cursor.number == number) {
            Some(cursor) => {
                cursor.exhaust = true;
                cursor.keepalive.set(due, Timer::CursorKeepalive(from.0), ctx);
            }
            None => Self::send(from, Mongo::CursorClosed(number), ctx),
        }
    }

    /// Sends new entries, or a new commit point, on every cursor.
    pub(super) fn push_batches(&mut self, ctx: &mut ServerCtx<'_>) {
        let (last, committed) = (self.oplog.last(), self.committed);
        for index in 0..self.cursors.len() {
            while let Some(cursor) = self.cursors.get(index)
                && cursor.exhaust
                && (cursor.last_sent < last || cursor.sent_commit_point < committed)
            {
                self.send_next(index, ctx);
            }
        }
    }

    fn send_next(&mut self, index: usize, ctx: &mut ServerCtx<'_>) {
        let (source, due) = (self.source_metadata(), ctx.elapsed() + self.await_data_timeout());
        let cursor = &mut self.cursors[index];
        let entries = self.oplog.slice(cursor.last_sent.at, BATCH_SIZE);
        let (to, number, after) = (cursor.to, cursor.number, cursor.last_sent);
        cursor.last_sent = self.oplog.optime_at(after.at + entries.len() as u64).unwrap_or(after);
        cursor.sent_commit_point = source.committed;
        cursor.keepalive.set(due, Timer::CursorKeepalive(to.0), ctx);
        Self::send_batch(to, Batch { number, after: Some(after), entries: entries.into(), source }, ctx);
    }

    /// Sends an empty batch as a keepalive on an idle cursor.
    pub(super) fn cursor_keepalive_timer(&mut self, to: NodeId, ctx: &mut ServerCtx<'_>) {
        let Some(index) = self.cursors.iter().position(|cursor| cursor.to == to) else { return };
        if self.cursors[index].keepalive.fired(Timer::CursorKeepalive(to.0), ctx) {
            self.send_next(index, ctx);
        }
    }

    /// Closes all cursors, because the oplog is about to be truncated.
    pub(super) fn close_cursors(&mut self, ctx: &mut ServerCtx<'_>) {
        for cursor in std::mem::take(&mut self.cursors) {
            Self::send(cursor.to, Mongo::CursorClosed(cursor.number), ctx);
        }
    }

    /// Serves an initial sync with the data as of the last entry.
    pub(super) fn serve_initial_sync(&mut self, from: NodeId, number: u32, ctx: &mut ServerCtx<'_>) {
        let message = if matches!(self.state, State::Primary | State::Secondary) {
            let snapshot = Snapshot { data: self.newest.clone(), last: self.oplog.last() };
            Mongo::InitialSyncData(number, Arc::new(snapshot))
        } else {
            Mongo::CursorClosed(number)
        };
        Self::send(from, message, ctx);
    }
}
