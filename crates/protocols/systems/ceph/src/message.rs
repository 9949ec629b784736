//! What nodes say to each other, by the names under which Ceph logs it.

use std::sync::Arc;

use netsplit_sim::time::Nanos;

use super::map::{Fullness, Maps};
use super::pg::{Entry, History, Info, Version};
use netsplit_parts::messages;

/// What a client asks of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Op {
    /// The client's number of it.
    pub number: u64,
    /// The client's map.
    pub epoch: u32,
    /// The object.
    pub key: u64,
    /// What is written, if it is a write.
    pub value: Option<u64>,
    /// It may have been asked before.
    pub again: bool,
}

/// A part of a log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log {
    /// What its sender says of the copy.
    pub info: Info,
    /// The write before the first entry.
    pub common: Version,
    /// What follows.
    pub entries: Vec<Entry>,
    /// What the sender lacks, where somebody asked.
    pub missing: Vec<(u64, Version)>,
}

/// A step on the way to a place among those that copy at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reserve {
    /// May I?
    Request,
    /// Yes.
    Grant,
    /// No, the disk is too full.
    Reject,
    /// It is over.
    Release,
}

/// How far a backfill is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Progress {
    /// So many of a thousand parts are there.
    Part(u16),
    /// Everything.
    Finish,
    /// That is on disk.
    Finished,
}

messages! {
    /// Among those that have, had or will have a placement group.
    pub enum Peer {
        /// From the primary: what have you, or which writes after this one?
        Query(History, Option<Version>): VoteRequest Diamond "pg_query",
        /// This is my copy.
        Notify(Info): Vote Triangle "pg_notify",
        /// An answer to the primary, or what a replica is to take over.
        Log(Arc<Log>): Data Pill "pg_log",
        /// From the primary: go on with what you have. From a replica: I do, and it is on disk.
        Info(Info): Vote TickSquare "pg_info",
        /// Reads may be answered until this instant by the primary's clock.
        Lease(Nanos): Append HollowSquare "pg_lease",
        /// I know.
        LeaseAck(Nanos): Append TickSquare "pg_lease_ack",
        /// A write; false where the object itself comes later.
        Write(Entry, bool): Append Square "osd_repop",
        /// It is on disk.
        Written(Version): Append TickSquare "osd_repop_reply",
        /// Before a few missing objects are copied.
        RecoveryReserve(Reserve): Gossip Diamond "MRecoveryReserve",
        /// Before a whole group is copied.
        BackfillReserve(Reserve): Gossip Hexagon "MBackfillReserve",
        /// Which objects have you?
        Scan: Gossip HollowSquare "pg_scan",
        /// These.
        Digest(Arc<[(u64, Version)]>): Gossip Square "pg_scan digest",
        /// Send me this object.
        Pull(u64): Data Diamond "MOSDPGPull",
        /// An object: which write made it, and what it holds.
        Push(u64, Version, u64): Data Square "MOSDPGPush",
        /// It is on disk.
        PushReply(u64): Data TickSquare "MOSDPGPushReply",
        /// These objects should not be there.
        Drop(Vec<u64>): Data HollowTriangle "pg_backfill_remove",
        /// How far the primary is with copying.
        Backfill(Progress): Data Hexagon "pg_backfill",
        /// The group is nothing of yours any more.
        Remove: Data HollowSquare "osd_pg_remove",
    }
}

messages! {
    /// Between all nodes.
    pub enum Ceph {
        /// From a client to a primary.
        Op(Op): Client Circle "osd_op",
        /// The answer, with the number of what was asked.
        Answer(u64, Option<u64>): Client HollowCircle "osd_op_reply",
        /// Newer maps.
        Map(Maps): Gossip Pill "osd_map",
        /// To the monitors: I want to know maps from this epoch on, once or always.
        Subscribe(u32, bool): Client Diamond "mon_subscribe",
        /// To the monitors: I am there, in this life.
        Boot(u32): VoteRequest Circle "osd_boot",
        /// To the monitors: I am about to lead groups in this epoch.
        Alive(u32): VoteRequest Pill "osd_alive",
        /// To the monitors: let these OSDs serve this group for now.
        Temp(u32, Vec<u32>): VoteRequest Hexagon "osd_pgtemp",
        /// To the monitors, of an OSD that is up since an epoch: it has said nothing for so long, or it refuses connections (0), or
        /// all is well again.
        Failure(u32, u32, Option<Nanos>): VoteRequest Square "osd_failure",
        /// To the monitors: my disk is so full.
        Full(Fullness): VoteRequest HollowSquare "osd_full",
        /// To the monitors, from somebody who operates them: take this OSD in, or out.
        Command(u32, bool): Client Hexagon "mon_command",
        /// Are you there? With the sender's epoch, and the time.
        Ping(u32, Nanos): Append HollowSquare "osd_ping",
        /// Yes.
        Pong(u32, Nanos): Append TickSquare "osd_ping reply",
        /// Tells the monitors that the sender is still running.
        Beacon: VoteRequest Triangle "osd_beacon",
        /// Of a placement group, in an epoch.
        Pg(u32, u32, Peer): [Peer],
    }
}
