//! A replica's settings, and the bugs that can be planted in it.
//!
//! "The paper" and "the dissertation" are Ongaro's, and the *host* is the node that embeds the replica; see
//! [`crate::raft`].

use netsplit_sim::time::Nanos;

use crate::choices;

/// A replica's settings. Section numbers refer to the dissertation unless noted otherwise.
#[derive(Clone, Debug)]
pub struct RaftConfig {
    /// The minimum election timeout.
    pub election_min: Nanos,
    /// The maximum election timeout.
    pub election_max: Nanos,
    /// The interval between heartbeats.
    pub heartbeat: Nanos,
    /// Whether to run a pre-vote before each election (section 9.6).
    pub pre_vote: bool,
    /// Whether a leader steps down if it has not heard from a majority for an election timeout (section 6.2).
    pub check_quorum: bool,
    /// Whether to reject candidates within the minimum election timeout of hearing from a leader (section
    /// 4.2.3).
    pub has_sticky_leader: bool,
    /// Whether a new leader appends a no-op at once. Without it, the entries of earlier terms stay uncommitted until the
    /// next command (section 3.6.2), as in the paper's figures.
    pub starts_term_with_no_op: bool,
    /// The duration of a read lease, or 0 to disable leases (section 6.4.1). It starts when the leader sends
    /// a heartbeat that a majority then acknowledges.
    pub lease: Nanos,
    /// Whether membership changes use joint consensus (paper, section 6) instead of changing one server at a
    /// time (section 4.1).
    pub joint_consensus: bool,
    /// The maximum number of entries in one AppendEntries.
    pub max_entries: usize,
    /// The maximum number of nonempty AppendEntries in flight to one follower. 1 disables pipelining (section
    /// 10.2.1).
    pub max_inflight: u32,
    /// How long a leader collects entries before writing and sending them (section 10.2.2).
    pub batch_delay: Nanos,
    /// Whether a leader broadcasts a new commit index immediately, instead of with the next heartbeat or
    /// entry.
    pub announces_commit: bool,
    /// Whether candidates persist their state before requesting votes. This models a host with a single loop
    /// in which every role except the leader writes first and sends afterward.
    pub persists_before_sending: bool,
    /// The number of entries between snapshots, or 0 to never take one.
    pub snapshot_interval: u64,
    /// The number of entries before a snapshot that stay in the log for lagging followers.
    pub catch_up_entries: u64,
    /// The maximum number of bytes in one InstallSnapshot chunk.
    pub chunk_bytes: u32,
    /// The earliest wall-clock time that counts toward
    /// [`Replica::leaderless_time`](super::Replica::leaderless_time). With 0, it counts from the last heartbeat
    /// that a voter received.
    pub measure_from: Nanos,
    /// The planted bug, if any.
    pub planted_bug: PlantedBug,
}

choices! {
    /// Bugs seen in real Raft implementations, which learners can enable and then track down.
    ///
    /// Each variant needs a row in `crates/protocols/systems/raft/tests/raft/random_schedules.rs` with the
    /// settings that expose it.
    pub enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// Term and vote are kept in memory only.
        VoteNotPersisted = "vote_not_persisted",
        /// Entries are kept in memory only.
        LogNotPersisted = "log_not_persisted",
        /// Votes and acknowledgments are sent before the disk has synced.
        AckBeforeSync = "ack_before_sync",
        /// A leader commits an entry from an earlier term by counting replicas (paper, figure 8).
        CommitByCounting = "commit_by_counting",
        /// Voters do not check that the candidate's log is up to date.
        NoLogCheck = "no_log_check",
        /// A follower truncates its log on every AppendEntries, even without a conflict.
        TruncateAlways = "truncate_always",
        /// A follower advances its commit index past the entries that the message verified.
        UnboundedFollowerCommit = "leader_commit",
        /// Replies from earlier terms are counted.
        StaleReplies = "stale_replies",
        /// A leader serves ReadIndex reads before it has committed an entry in its term.
        EarlyReadIndex = "early_read_index",
        /// The lease starts when the acknowledgment arrives, instead of when the heartbeat was sent.
        LeaseFromAck = "lease_from_ack",
        /// The lease outlives a leadership transfer.
        LeaseOutlivesTransfer = "lease_kept",
        /// The lease lasts for the maximum election timeout.
        LeaseTooLong = "lease_too_long",
        /// The session table is left out of snapshots.
        SnapshotWithoutSessions = "snapshot_without_sessions",
        /// Duplicate commands are applied again.
        NoSessions = "no_sessions",
        /// A leader changes the membership before it has committed an entry in its term (the bug found in
        /// 2015).
        EarlyMembershipChange = "early_change",
        /// A leader starts a membership change before the previous one is committed.
        OverlappingMembershipChanges = "two_at_once",
    }
}
