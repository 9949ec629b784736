//! Recent events that nodes remember only for the scene. The protocol never reads them.

use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::message::Txn;
use super::server::Server;

/// How many replaced transactions a server remembers.
const MAX_REPLACED: usize = 8;
/// How many watch events and lock tenures a contender remembers.
const MAX_LOCK_EVENTS: usize = 10;

/// A read or write of a znode.
#[derive(Clone, Copy, Debug)]
pub(super) struct Access {
    pub key: u64,
    /// The zxid of the version that was read or written.
    pub version: u64,
    /// The server's elapsed time.
    pub at: Nanos,
}

/// A server's recent events. Times are its elapsed time.
#[derive(Clone, Debug, Default)]
pub(super) struct ServerEvents {
    /// The last read of each client.
    pub reads: Map<u32, Access>,
    pub write: Option<Access>,
    /// The end of the log before the last TRUNC or SNAP.
    pub replaced: Vec<Txn>,
    pub replaced_at: Nanos,
    /// The last session that this server expired, and when.
    pub expiry: Option<(u64, Nanos)>,
    /// The highest zxid that an earlier incarnation knew to be committed.
    pub commit_before_crash: u64,
}

impl Server {
    /// Remembers the end of the log, which the leader is about to replace.
    pub(super) fn remember_log(&mut self, now: Nanos) {
        let end = self.log.len();
        self.recent.replaced = self.log.slice(end.saturating_sub(MAX_REPLACED), end);
        self.recent.replaced_at = now;
    }

    /// Describes an access to the current version of a znode.
    pub(super) fn access(&self, key: u64, now: Nanos) -> Access {
        Access { key, version: self.tree.znodes.get(&key).map_or(0, |znode| znode.changed), at: now }
    }
}

/// A period in which a contender believed that it held the lock.
#[derive(Clone, Copy, Debug)]
pub(super) struct Tenure {
    pub session: u64,
    pub from: Nanos,
    pub to: Option<Nanos>,
}

/// A contender's recent events, oldest first. Times are its elapsed time.
#[derive(Clone, Debug, Default)]
pub(super) struct LockEvents {
    pub wakeups: Vec<Nanos>,
    pub tenures: Vec<Tenure>,
}

impl LockEvents {
    pub(super) fn record_wakeup(&mut self, now: Nanos) {
        push_bounded(&mut self.wakeups, now);
    }

    /// Starts or ends a tenure if the contender's belief has changed.
    pub(super) fn record_belief(&mut self, holds: bool, session: u64, now: Nanos) {
        match self.tenures.last_mut().filter(|tenure| tenure.to.is_none()) {
            Some(tenure) if !holds => tenure.to = Some(now),
            None if holds => push_bounded(&mut self.tenures, Tenure { session, from: now, to: None }),
            _ => {}
        }
    }
}

fn push_bounded<T>(events: &mut Vec<T>, event: T) {
    if events.len() == MAX_LOCK_EVENTS {
        events.remove(0);
    }
    events.push(event);
}
