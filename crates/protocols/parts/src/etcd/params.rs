//! etcd's parameters.

use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use crate::common_params::{SERVICE_TIME, SYNC_TIME};
use crate::declare::{count, duration, switch};
use crate::raft;
use crate::raft::RaftConfig;
use crate::{choices, parameters};

/// The number of applied entries between log compactions (`memorySnapshotCount` in
/// `server/etcdserver/server.go`).
const COMPACTION_INTERVAL: u64 = 100;

parameters! {
    /// Settings of a member, and of the clients that watch and lock.
    pub struct Config {
        heartbeat: Nanos = duration(100 * MILLISECOND, MILLISECOND, 10 * SECOND),
        election: Nanos = duration(SECOND, 2 * MILLISECOND, 50 * SECOND),
        reads: Consistency = Consistency::OPTION,
        pre_vote: bool = switch(true).in_group("log"),
        snapshot_count: u64 = count(10_000, 0, 1_000_000).in_group("log"),
        retention: Nanos = duration(0, 0, 3600 * SECOND).in_group("log"),
        watchers: u64 = count(1, 0, 100).in_group("clients"),
        contenders: u64 = count(2, 0, 100).in_group("clients"),
        ttl: Nanos = duration(10 * SECOND, 100 * MILLISECOND, 3600 * SECOND).in_group("clients"),
        hold: Nanos = duration(3 * SECOND, 0, 3600 * SECOND).in_group("clients"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The consistency level of reads.
    pub enum Consistency {
        /// The leader confirms its leadership with a round of heartbeats.
        Linearizable = "linearizable",
        /// The member answers from its local state, which may be stale.
        Serializable = "serializable",
    }
}

choices! {
    pub enum PlantedBug {
        /// etcd as documented.
        Nothing = "none",
        /// Linearizable reads are answered without asking the leader.
        NoReadIndex = "no_read_index",
        /// A resumed watch skips the events that it missed.
        WatchSkipsEvents = "watch_forgets",
        /// Each member expires leases by its own clock, bypassing the log.
        LocalExpiry = "local_expiry",
        /// Followers apply a transaction without its comparison.
        SkipsTxnCompare = "cas_unchecked",
        /// A deposed leader forwards its revocations to the new leader (etcd issues 12528 and 15247).
        RevokesForwarded = "revokes_forwarded",
    }
}

impl Config {
    /// Builds the consensus module's configuration.
    pub(super) fn raft_config(&self) -> RaftConfig {
        RaftConfig {
            election_min: self.election,
            election_max: 2 * self.election,
            heartbeat: self.heartbeat,
            pre_vote: self.pre_vote,
            check_quorum: true,
            has_sticky_leader: true,
            starts_term_with_no_op: true,
            lease: 0,
            joint_consensus: false,
            max_entries: 64,
            max_inflight: 512,
            batch_delay: 0,
            // `stepLeader` broadcasts the commit index as soon as `maybeCommit` advances it.
            announces_commit: true,
            persists_before_sending: true,
            snapshot_interval: self.snapshot_count.min(COMPACTION_INTERVAL),
            catch_up_entries: self.snapshot_count / 2,
            // etcd sends a snapshot as one stream (`snap.Message`).
            chunk_bytes: u32::MAX,
            measure_from: 0,
            planted_bug: raft::PlantedBug::Nothing,
        }
    }

    /// etcd's request timeout.
    pub(super) fn request_timeout(&self) -> Nanos {
        5 * SECOND + 2 * self.election
    }

    /// The minimum lease TTL: 1.5 election timeouts, rounded up to whole seconds.
    pub(super) fn min_ttl(&self) -> Nanos {
        (self.election * 3 / 2).next_multiple_of(SECOND)
    }
}
