//! The messages between nodes, labeled with the names in Ceph's logs.

use std::sync::Arc;

use netsplit_sim::time::Nanos;

use super::map::{Fullness, Maps};
use super::pg::{Entry, History, Info, Version};
use netsplit_parts::messages;

/// A client's read or write of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Op {
    /// The client's operation number.
    pub(crate) number: u64,
    /// The epoch of the client's map.
    pub(crate) epoch: u32,
    pub(crate) key: u64,
    /// The value to write, or `None` for a read.
    pub(crate) value: Option<u64>,
    /// Whether this may be a retry.
    pub(crate) is_retry: bool,
}

/// A part of a log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log {
    /// The sender's summary of its copy.
    pub(crate) info: Info,
    /// The write before the first entry.
    pub(crate) common: Version,
    /// The entries after `common`.
    pub(crate) entries: Vec<Entry>,
    /// The sender's missing objects, if this is the reply to a query.
    pub(crate) missing: Vec<(u64, Version)>,
}

/// A step in reserving one of an OSD's slots for recovery or backfill.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reserve {
    Request,
    Grant,
    /// Refuses because the disk is too full.
    Reject,
    Release,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Progress {
    /// The share copied so far, in thousandths.
    Part(u16),
    /// The primary has sent everything.
    Finish,
    /// The target has everything on disk.
    Finished,
}

messages! {
    /// A message between the past, current or future OSDs of a placement group.
    pub enum PgMessage {
        /// The primary asks for an OSD's info or, given a version, for its log after that version.
        Query(History, Option<Version>): VoteRequest Diamond "pg_query",
        /// The sender's summary of its copy.
        Notify(Info): Vote Triangle "pg_notify",
        /// A log, either in reply to the primary's query or for a replica to adopt.
        Log(Arc<Log>): Data Pill "pg_log",
        /// From the primary, activates an up-to-date replica or updates its history. From a replica, confirms
        /// that the activation is on disk.
        Info(Info): Vote TickSquare "pg_info",
        /// Requests a read lease until this time on the primary's clock.
        Lease(Nanos): Append HollowSquare "pg_lease" (heartbeat),
        /// Acknowledges the lease.
        LeaseAck(Nanos): Append TickSquare "pg_lease_ack",
        /// A replicated write. The flag is false if backfill will send the object later.
        RepOp(Entry, bool): Append Square "osd_repop",
        /// Confirms that the write is on disk.
        RepOpReply(Version): Append TickSquare "osd_repop_reply",
        /// A reservation for log-based recovery.
        RecoveryReserve(Reserve): Gossip Diamond "MRecoveryReserve",
        /// A reservation for backfill.
        BackfillReserve(Reserve): Gossip Hexagon "MBackfillReserve",
        /// Asks a backfill target to list its objects.
        Scan: Gossip HollowSquare "pg_scan",
        /// The target's objects and their versions.
        ScanDigest(Arc<[(u64, Version)]>): Gossip Square "pg_scan digest",
        /// Requests an object that the primary is missing.
        Pull(u64): Data Diamond "MOSDPGPull",
        /// An object's key, version and value.
        Push(u64, Version, u64): Data Square "MOSDPGPush",
        /// Confirms that the pushed object is on disk.
        PushReply(u64): Data TickSquare "MOSDPGPushReply",
        /// Tells a backfill target to delete these objects.
        BackfillRemove(Vec<u64>): Data HollowTriangle "pg_backfill_remove",
        /// Reports backfill progress.
        Backfill(Progress): Data Hexagon "pg_backfill",
        /// Tells a stray OSD to delete its copy of the PG.
        Remove: Data HollowSquare "osd_pg_remove",
    }
}

messages! {
    /// A message between Ceph nodes.
    pub(crate) enum Ceph {
        /// From a client to a primary.
        Op(Op): Client Circle "osd_op",
        /// The reply: the operation number and, for a read, the value.
        OpReply(u64, Option<u64>): Client HollowCircle "osd_op_reply",
        /// Newer maps.
        Map(Maps): Gossip Pill "osd_map",
        /// Subscribes to maps from this epoch on, continuously if the flag is set and otherwise once.
        Subscribe(u32, bool): Client Diamond "mon_subscribe",
        /// Asks the monitors to mark the sender up, with this incarnation.
        Boot(u32): VoteRequest Circle "osd_boot",
        /// Asks the monitors to raise the sender's `up_thru` to this epoch.
        Alive(u32): VoteRequest Pill "osd_alive",
        /// Asks the monitors for a temporary acting set (`pg_temp`): `(PG, OSDs)`. An empty list removes it.
        PgTemp(u32, Vec<u32>): VoteRequest Hexagon "osd_pgtemp",
        /// A failure report: the OSD, its `up_from` epoch and how long it has been silent. A duration of 0
        /// means a refused connection, and `None` withdraws the report.
        Failure(u32, u32, Option<Nanos>): VoteRequest Square "osd_failure",
        /// Tells the monitors how full the sender's disk is.
        Full(Fullness): VoteRequest HollowSquare "osd_full",
        /// An operator's command to mark an OSD in (`true`) or out.
        Command(u32, bool): Client Hexagon "mon_command",
        /// A heartbeat, with the sender's epoch and the send time.
        Ping(u32, Nanos): Append HollowSquare "osd_ping" (heartbeat),
        /// A heartbeat reply, with the sender's epoch and the ping's send time.
        PingReply(u32, Nanos): Append TickSquare "osd_ping reply" (heartbeat),
        /// Tells the monitors that the sender is still running.
        Beacon: VoteRequest Triangle "osd_beacon" (heartbeat),
        /// A message about a placement group: its ID, the sender's epoch and the content.
        Pg(u32, u32, PgMessage): [PgMessage],
    }
}
