//! The rules that a server follows, derived from either the current or the retired algorithms' settings.

use netsplit_sim::time::Nanos;

use super::classic::{self, Acks};
use super::{
    AckPolicy, Commit, Config, Confirm, Fencing, FullDisk, PlantedBug, Product, Reads, Replication, Standbys,
    Successor,
};

/// How many followers have to confirm a write before it is acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RequiredAcks {
    /// This many followers, or all of them if there are fewer.
    Some(usize),
    /// Enough followers to form a majority with the leader.
    Majority,
}

/// A server's resolved settings.
#[derive(Clone, Debug)]
pub(crate) struct Rules {
    pub(super) required_acks: RequiredAcks,
    /// Whether to wait for the first followers in priority order instead of the fastest.
    pub(super) uses_priority: bool,
    pub(super) confirm: Confirm,
    ack_policy: AckPolicy,
    /// The timeout for falling back to asynchronous replication; 0: never.
    pub(super) fallback: Nanos,
    pub(super) commit: Commit,
    /// Whether an acknowledgment waits for the leader's own sync.
    pub(super) waits_for_local_sync: bool,
    /// The WAL writer's period.
    pub(super) wal_writer_delay: Nanos,
    /// A follower that makes no progress for this long is disconnected; 0: never.
    pub(super) wal_sender_timeout: Nanos,
    pub(super) full_disk: FullDisk,
    /// A successor first makes the others reject the old epoch, and only then compares logs.
    pub(super) claims_epoch: bool,
    pub(super) heartbeat: Nanos,
    pub(super) failover_timeout: Nanos,
    pub(super) auto_failover: bool,
    pub(super) successor: Successor,
    /// A follower that lacks more of the leader's log does not take over on its own.
    pub(super) max_lag_bytes: Option<u64>,
    /// Nor does a follower that was last up to date this long ago.
    pub(super) max_lag_time: Option<Nanos>,
    pub(super) fencing: Fencing,
    pub(super) reads: Reads,
    /// The time that a follower needs to apply one write.
    pub(super) apply_time: Nanos,
    pub(super) service: Nanos,
    pub(super) broken: PlantedBug,
    pub(super) product: Product,
    /// The retired `async_primary_backup` and `sync_primary_backup`: a write is sent and visible before it is on the primary's
    /// disk, and a restarted primary forgets that it led.
    pub(super) is_classic: bool,
}

impl Rules {
    pub(super) fn new(config: &Config) -> Self {
        let waits_for_followers = config.replication != Replication::Asynchronous;
        let falls_back = config.replication == Replication::SemiSynchronous;
        Self {
            required_acks: RequiredAcks::Some(if waits_for_followers {
                config.confirmations as usize
            } else {
                0
            }),
            uses_priority: config.standbys == Standbys::First,
            confirm: config.confirm,
            ack_policy: config.tells,
            fallback: if falls_back { config.fallback } else { 0 },
            commit: config.commit,
            waits_for_local_sync: config.own_disk,
            wal_writer_delay: config.wal_writer_delay,
            wal_sender_timeout: config.wal_sender_timeout,
            full_disk: config.full_disk,
            claims_epoch: false,
            heartbeat: config.heartbeat,
            failover_timeout: config.patience,
            auto_failover: config.failover == super::Failover::Timeout,
            successor: config.successor,
            max_lag_bytes: (config.max_lag > 0).then_some(config.max_lag),
            max_lag_time: (config.max_lag_time > 0).then_some(config.max_lag_time),
            fencing: config.fencing,
            reads: config.reads,
            apply_time: config.apply,
            service: config.service,
            broken: config.broken,
            product: config.product,
            is_classic: false,
        }
    }

    pub(super) fn classic(config: &classic::Config, synchronous: bool) -> Self {
        let required_acks = match config.acks {
            _ if !synchronous => RequiredAcks::Some(0),
            Acks::All => RequiredAcks::Some(usize::MAX),
            Acks::Majority => RequiredAcks::Majority,
            Acks::One => RequiredAcks::Some(1),
        };
        Self {
            required_acks,
            uses_priority: false,
            confirm: Confirm::Durable,
            ack_policy: AckPolicy::OncePerWrite,
            fallback: 0,
            commit: Commit::BeforeReplication,
            waits_for_local_sync: true,
            wal_writer_delay: 0,
            wal_sender_timeout: 0,
            full_disk: FullDisk::Reject,
            claims_epoch: synchronous,
            heartbeat: config.heartbeat,
            failover_timeout: config.failover,
            auto_failover: true,
            successor: if synchronous { Successor::MostAdvanced } else { Successor::Any },
            max_lag_bytes: None,
            max_lag_time: None,
            fencing: Fencing::Followers,
            reads: Reads::Leader,
            apply_time: 0,
            service: config.service,
            broken: config.broken,
            product: Product::Generic,
            is_classic: true,
        }
    }

    /// Whether a follower reports its position after this step.
    pub(super) fn acks_after(&self, step: Confirm) -> bool {
        self.confirm == step || self.ack_policy == AckPolicy::EachStep && step != Confirm::Applied
    }

    /// Whether followers reply only when they are missing entries.
    pub(super) fn acks_only_gaps(&self) -> bool {
        self.ack_policy == AckPolicy::OnRequest && self.required_acks == RequiredAcks::Some(0)
    }

    /// The number of confirmations that a write needs, given the number of followers.
    pub(super) fn required_confirmations(&self, followers: usize) -> usize {
        match self.required_acks {
            RequiredAcks::Some(count) => count.min(followers),
            RequiredAcks::Majority => followers.div_ceil(2),
        }
    }
}
