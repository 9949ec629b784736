//! When a server writes and syncs, and what a full or hung disk does to it.
//!
//! Redis has one event loop. At the end of each iteration it syncs `nodes.conf` if that has changed, and the append-only file (AOF) if
//! `appendfsync` is `always`. It handles nothing else until the sync returns, so a hung disk freezes the server. With `everysec` it
//! writes to the page cache before it replies, and a background thread syncs once a second.

use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::Timer;
use super::disk::Write;
use super::message::Redis;
use super::params::Append;
use super::server::{AfterSync, Server, ServerCtx};
use netsplit_parts::host::Envelope;

/// The supervisor's delay before it restarts a server that exited.
const RESTART_DELAY: Nanos = SECOND;
/// The ticket of a sync that blocks the event loop. At most one is in progress.
const BLOCKING_TICKET: u64 = 1;
/// The ticket of a sync by the background thread.
const BACKGROUND_TICKET: u64 = 0;

/// Something for the event loop to handle.
#[derive(Clone, Debug)]
pub(super) enum Event {
    Message(NodeId, Envelope<Redis>),
    Timer(Timer),
    ConnectionLost(NodeId),
}

/// The state of a server's disk I/O.
#[derive(Clone, Debug, Default)]
pub(super) struct Persistence {
    /// The current iteration has to end with a sync.
    needs_sync: bool,
    /// The event loop is waiting for that sync.
    pub(super) blocked: bool,
    /// Replies and announcements that wait for that sync.
    after_sync: Vec<AfterSync>,
    /// Events that arrived in the meantime.
    inbox: Vec<Event>,
    /// The AOF has writes for the background thread to sync.
    aof_dirty: bool,
    /// Writes that a full disk refused (`aof_buf`). They are lost with the process.
    aof_buffer: Vec<Write>,
    /// The process is about to end.
    exiting: bool,
}

impl Persistence {
    /// Whether the last write to the AOF failed. A master then refuses writes with MISCONF.
    pub(super) fn has_write_error(&self) -> bool {
        !self.aof_buffer.is_empty()
    }

    /// The approximate heap size, in bytes.
    pub(super) fn heap_bytes(&self) -> usize {
        self.inbox.len() * size_of::<Event>() + self.aof_buffer.len() * size_of::<Write>()
    }
}

impl Server {
    /// Handles an event now, or after the sync that blocks the event loop.
    pub(super) fn enqueue(&mut self, event: Event, ctx: &mut ServerCtx<'_>) {
        self.last_set_key = None;
        self.disk.inbox.push(event);
        if !self.disk.blocked {
            self.run_iteration(ctx);
        }
    }

    /// Handles all pending events. They share one sync.
    fn run_iteration(&mut self, ctx: &mut ServerCtx<'_>) {
        for event in std::mem::take(&mut self.disk.inbox) {
            self.handle(event, ctx);
            if self.disk.exiting {
                return;
            }
        }
        if self.disk.needs_sync {
            self.disk.needs_sync = false;
            self.disk.blocked = true;
            ctx.sync(BLOCKING_TICKET);
        }
    }

    pub(super) fn sync_finished(&mut self, ticket: u64, ctx: &mut ServerCtx<'_>) {
        self.last_set_key = None;
        if ticket == BLOCKING_TICKET {
            self.disk.blocked = false;
            for follow_up in std::mem::take(&mut self.disk.after_sync) {
                self.run_follow_up(follow_up, ctx);
            }
            self.run_iteration(ctx);
        }
    }

    /// Runs `follow_up` after this iteration's sync, or immediately if no sync is needed.
    pub(super) fn run_after_sync(&mut self, follow_up: AfterSync, ctx: &mut ServerCtx<'_>) {
        if self.disk.needs_sync {
            self.disk.after_sync.push(follow_up);
        } else if !self.disk.exiting {
            self.run_follow_up(follow_up, ctx);
        }
    }

    /// Writes something that must be durable before the server continues. A failure is fatal (`clusterSaveConfigOrDie`,
    /// `flushAppendOnlyFile`).
    pub(super) fn write_or_exit(&mut self, write: Write, ctx: &mut ServerCtx<'_>) {
        match ctx.write(write) {
            Ok(()) => self.disk.needs_sync = true,
            Err(_) => self.exit(ctx),
        }
    }

    fn exit(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.disk.exiting {
            self.disk.exiting = true;
            ctx.notable(|| Text::new("redis-exits"));
            ctx.exit(RESTART_DELAY);
        }
    }

    /// Appends to the AOF, if there is one.
    pub(super) fn append_to_aof(&mut self, write: Write, ctx: &mut ServerCtx<'_>) {
        match self.plan.config.appendonly {
            Append::No => {}
            Append::Always => self.write_or_exit(write, ctx),
            // A replica cannot refuse its master's writes, so it panics (`replica-ignore-disk-write-errors no`).
            Append::EverySecond if self.disk.has_write_error() && !self.leads() => self.exit(ctx),
            Append::EverySecond => {
                let had_error = self.disk.has_write_error();
                self.disk.aof_buffer.push(write);
                self.flush_aof(ctx);
                if self.disk.has_write_error() && !had_error {
                    ctx.notable(|| Text::new("redis-aof-error"));
                }
            }
        }
    }

    fn flush_aof(&mut self, ctx: &mut ServerCtx<'_>) {
        let buffer = &mut self.disk.aof_buffer;
        let written = buffer.iter().take_while(|write| ctx.write((*write).clone()).is_ok()).count();
        buffer.drain(..written);
        self.disk.aof_dirty |= written > 0;
    }

    /// Runs once a second: retries failed writes and starts the background sync.
    pub(super) fn sync_in_background(&mut self, ctx: &mut ServerCtx<'_>) {
        self.flush_aof(ctx);
        if self.disk.aof_dirty {
            self.disk.aof_dirty = false;
            ctx.sync(BACKGROUND_TICKET);
        }
    }
}
