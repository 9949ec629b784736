//! The rules that a server follows, derived from either the current or the retired algorithms' settings.

use netsplit_sim::time::Nanos;

use super::classic::{self, Acks};
use super::{
    Commit, Config, Confirm, Fencing, FullDisk, Mistake, Reads, Replication, Standbys, Successor, Tells,
};

/// How many followers have to confirm a write before it is acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Copies {
    /// This many followers, or all of them if there are fewer.
    Some(usize),
    /// Enough followers to form a majority with the leader.
    Majority,
}

/// A server's resolved settings.
#[derive(Clone, Debug)]
pub struct Rules {
    pub(super) copies: Copies,
    /// Whether to wait for the first followers in priority order instead of the fastest.
    pub(super) first: bool,
    pub(super) confirm: Confirm,
    tells: Tells,
    /// The timeout for falling back to asynchronous replication; 0: never (ns).
    pub(super) fallback: Nanos,
    pub(super) commit: Commit,
    /// Whether an acknowledgment waits for the leader's own sync.
    pub(super) own_disk: bool,
    /// The WAL writer's period (ns).
    pub(super) wal_writer_delay: Nanos,
    /// A follower that makes no progress for this long is disconnected; 0: never (ns).
    pub(super) wal_sender_timeout: Nanos,
    pub(super) full_disk: FullDisk,
    /// A successor first makes the others reject the old epoch, and only then compares logs.
    pub(super) claims_epoch: bool,
    pub(super) heartbeat: Nanos,
    pub(super) patience: Nanos,
    /// Whether failover is automatic.
    pub(super) by_itself: bool,
    pub(super) successor: Successor,
    pub(super) fencing: Fencing,
    pub(super) reads: Reads,
    /// The time that a follower needs to apply one write (ns).
    pub(super) apply: Nanos,
    pub(super) service: Nanos,
    pub(super) broken: Mistake,
    /// The retired `async_primary_backup` and `sync_primary_backup`: a write is sent and visible before it is on the primary's
    /// disk, and a restarted primary forgets that it led.
    pub(super) classic: bool,
}

impl Rules {
    pub(super) fn new(config: &Config) -> Self {
        let waits = config.replication != Replication::Asynchronous;
        let falls_back = config.replication == Replication::SemiSynchronous;
        Self {
            copies: Copies::Some(if waits { config.confirmations as usize } else { 0 }),
            first: config.standbys == Standbys::First,
            confirm: config.confirm,
            tells: config.tells,
            fallback: if falls_back { config.fallback } else { 0 },
            commit: config.commit,
            own_disk: config.own_disk,
            wal_writer_delay: config.wal_writer_delay,
            wal_sender_timeout: config.wal_sender_timeout,
            full_disk: config.full_disk,
            claims_epoch: false,
            heartbeat: config.heartbeat,
            patience: config.patience,
            by_itself: config.failover == super::Failover::Timeout,
            successor: config.successor,
            fencing: config.fencing,
            reads: config.reads,
            apply: config.apply,
            service: config.service,
            broken: config.broken,
            classic: false,
        }
    }

    pub(super) fn classic(config: &classic::Config, synchronous: bool) -> Self {
        let copies = match config.acks {
            _ if !synchronous => Copies::Some(0),
            Acks::All => Copies::Some(usize::MAX),
            Acks::Majority => Copies::Majority,
            Acks::One => Copies::Some(1),
        };
        Self {
            copies,
            first: false,
            confirm: Confirm::Durable,
            tells: Tells::Awaited,
            fallback: 0,
            commit: Commit::BeforeCopies,
            own_disk: true,
            wal_writer_delay: 0,
            wal_sender_timeout: 0,
            full_disk: FullDisk::Reject,
            claims_epoch: synchronous,
            heartbeat: config.heartbeat,
            patience: config.failover,
            by_itself: true,
            successor: if synchronous { Successor::MostAdvanced } else { Successor::Any },
            fencing: Fencing::Followers,
            reads: Reads::Leader,
            apply: 0,
            service: config.service,
            broken: config.broken,
            classic: true,
        }
    }

    /// Whether a follower reports its position after this step.
    pub(super) fn tells(&self, step: Confirm) -> bool {
        self.confirm == step || self.tells == Tells::EachStep && step != Confirm::Applied
    }

    /// Whether followers reply only when they are missing entries.
    pub(super) fn silent(&self) -> bool {
        self.tells == Tells::Asked && self.copies == Copies::Some(0)
    }

    /// The number of confirmations that a write needs, given the number of followers.
    pub(super) fn needed(&self, followers: usize) -> usize {
        match self.copies {
            Copies::Some(count) => count.min(followers),
            Copies::Majority => followers.div_ceil(2),
        }
    }
}
