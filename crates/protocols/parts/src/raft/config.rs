//! What a replica is told: spans, switches, and the mistakes that it can be asked to make.

use netsplit_sim::time::Nanos;

use crate::choices;

/// Settings of a replica.
#[derive(Clone, Debug)]
pub struct Rules {
    /// Least election timeout (ns).
    pub election_min: Nanos,
    /// Greatest election timeout (ns).
    pub election_max: Nanos,
    /// Interval of heartbeats (ns).
    pub heartbeat: Nanos,
    /// Ask whether one would be elected before standing (dissertation, 9.6).
    pub pre_vote: bool,
    /// A leader that has not heard from a majority for an election timeout steps down (dissertation, 6.2).
    pub check_quorum: bool,
    /// No vote within the least election timeout of hearing a leader (dissertation, 4.2.3).
    pub refuse: bool,
    /// How long a heartbeat that a majority has answered lets the leader read without asking, counted from its sending
    /// (ns); 0 where reads do not rest on time (dissertation, 6.4.1).
    pub lease: Nanos,
    /// Membership changes by joint consensus (paper, section 6) instead of one server at a time (dissertation, 4.1).
    pub joint: bool,
    /// Most entries in one AppendEntries.
    pub max_entries: usize,
    /// Most AppendEntries with entries under way to one follower; 1 is no pipelining (dissertation, 10.2.1).
    pub inflight: u32,
    /// How long a leader collects before it writes and sends (ns; dissertation, 10.2.2).
    pub batch: Nanos,
    /// What commits is told to all at once, and not with the next heartbeat or entry.
    pub announce: bool,
    /// It saves before it sends, but for a leader, who sends first: one loop does both, and its host keeps to it.
    pub in_turn: bool,
    /// A snapshot is taken after so many entries; 0: never.
    pub compact: u64,
    /// So many entries before it are kept for followers that lag.
    pub keep: u64,
    /// Most bytes of a snapshot in one InstallSnapshot.
    pub chunk: u32,
    /// Time without a leader counts from this instant of the wall clock (ns); 0: from the last heartbeat that a voter heard.
    pub measure_from: Nanos,
    /// A deliberate mistake.
    pub broken: Broken,
}

choices! {
    /// Deliberate mistakes, each of which somebody has made.
    pub enum Broken {
        /// Raft as published.
        Nothing = "none",
        /// Term and vote are kept in memory only.
        VoteNotPersisted = "vote_not_persisted",
        /// Entries are kept in memory only.
        LogNotPersisted = "log_not_persisted",
        /// Votes and acknowledgements do not wait for the disk.
        AckBeforeSync = "ack_before_sync",
        /// A majority commits an entry of an earlier term.
        CommitByCounting = "commit_by_counting",
        /// A vote is granted whatever the candidate's log.
        NoLogCheck = "no_log_check",
        /// A follower cuts its log at every AppendEntries, not only on conflict.
        TruncateAlways = "truncate_always",
        /// A follower takes the leader's commit index though the message verified less of its log.
        LeaderCommit = "leader_commit",
        /// Replies of an older term count.
        StaleReplies = "stale_replies",
        /// ReadIndex before the leader has committed in its own term.
        EarlyReadIndex = "early_read_index",
        /// The lease begins when the acknowledgement arrives.
        LeaseFromAck = "lease_from_ack",
        /// The lease outlives a leadership transfer.
        LeaseKept = "lease_kept",
        /// The lease is as long as the greatest election timeout.
        LeaseTooLong = "lease_too_long",
        /// The session table is left out of snapshots.
        SnapshotWithoutSessions = "snapshot_without_sessions",
        /// A command that comes again is applied again.
        NoSessions = "no_sessions",
        /// A membership change before a commit in the leader's own term (the bug of 2015).
        EarlyChange = "early_change",
        /// A membership change while another is under way.
        TwoAtOnce = "two_at_once",
    }
}
