//! The messages between servers, and the data on their disks.

use std::cmp::Reverse;
use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::Operation;
use netsplit_sim::node::{Message, NodeId, Storage};
use netsplit_sim::time::Nanos;

use netsplit_parts::chunked::Chunked;
use netsplit_parts::messages;

/// A write in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Epoch of the leader that ordered it.
    pub(crate) epoch: u64,
    /// The client that sent the write.
    pub(crate) client: NodeId,
    pub operation: Operation,
}

impl Entry {
    pub(super) fn digest(&self) -> u64 {
        digest::of(&[self.epoch, u64::from(self.client.0), self.operation.key, self.operation.value])
    }
}

/// The position in the leader's log at which a message's entries start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AppendPosition {
    pub(crate) epoch: u64,
    /// The number of preceding entries.
    pub(crate) after: u64,
    /// The epoch of the preceding entry.
    pub(crate) after_epoch: u64,
    /// The total number of entries that the leader can replicate.
    pub(crate) total: u64,
    /// The leader's clock when it sent the message.
    pub(crate) sent_at: Nanos,
}

/// A length that the log of an epoch's leader has reached.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LeaderPosition {
    pub(crate) epoch: u64,
    pub(crate) length: u64,
}

/// A server's epoch and log position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogStatus {
    /// The newest epoch that the server knows.
    pub(crate) epoch: u64,
    /// The epoch of its last entry.
    pub(crate) last: u64,
    pub(crate) length: u64,
    /// Whether it believes that it is the leader.
    pub(crate) leads: bool,
    /// The furthest that it knows a leader to have got.
    pub(crate) leader_position: LeaderPosition,
    /// Whether its lag has kept it from taking over.
    pub(crate) is_lagging: bool,
}

messages! {
    /// Messages between servers.
    #[derive(PartialEq)]
    pub enum ReplicationMessage {
        /// From the leader: the next entries.
        Replicate(AppendPosition, Arc<[Entry]>): Append Square,
        /// From the leader: a heartbeat without entries.
        Heartbeat(AppendPosition): Append HollowSquare (heartbeat),
        /// From a follower: its position, and whether the last message matched its log.
        Ack {
            epoch: u64,
            /// The number of confirmed entries: received, synced or applied, depending on `confirm`.
            stored: u64,
            /// Whether the preceding entry did not match, so that the leader must send earlier entries.
            gap: bool,
            /// The number of received entries that match the leader's log.
            has: u64,
        }: Append TickSquare,
        /// Polls a server for its position, and includes the sender's. The flag marks a manual promotion, for
        /// which the leader steps down.
        PositionRequest(LogStatus, bool): VoteRequest Diamond "Who leads?",
        /// The answer to a poll.
        PositionResponse(LogStatus): Vote Triangle "Position",
    } by hand
}

impl LogStatus {
    /// Orders the candidates for a failover, with the best one last. `node` is the server that has this status.
    pub(crate) fn rank(&self, node: NodeId) -> impl Ord + use<> {
        (self.last, self.length, !self.is_lagging, Reverse(node))
    }

    fn digest_fields(&self) -> [u64; 4] {
        [self.epoch, self.last, self.length, u64::from(self.leads)]
    }
}

impl Message for ReplicationMessage {
    const CANCEL_KIND: u8 = Self::KINDS.len() as u8;
    fn kind(&self) -> u8 {
        self.place()
    }
    /// Written by hand to keep the trace hashes that predate derived message digests.
    fn digest(&self) -> u64 {
        let log = |position: &AppendPosition, entries: &[Entry]| {
            let digest = Digest::new()
                .add(position.epoch)
                .add(position.after)
                .add(position.after_epoch)
                .add(position.total);
            digest.all(entries.iter().map(Entry::digest)).end()
        };
        match self {
            Self::Replicate(position, entries) => log(position, entries),
            Self::Heartbeat(position) => log(position, &[]),
            Self::Ack { epoch, stored, gap, has } if has == stored => {
                digest::of(&[*epoch, *stored, u64::from(*gap)])
            }
            Self::Ack { epoch, stored, gap, has } => digest::of(&[*epoch, *stored, u64::from(*gap), *has]),
            Self::PositionRequest(log_status, is_manual) => {
                Digest::new().all(log_status.digest_fields()).add(u64::from(*is_manual)).end()
            }
            Self::PositionResponse(log_status) => Digest::new().all(log_status.digest_fields()).end(),
        }
    }
    fn bytes(&self) -> u32 {
        if let Self::Replicate(_, entries) = self { 64 + 64 * entries.len() as u32 } else { 64 }
    }
}

/// A server's persistent state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) epoch: u64,
    /// Whether the server was the leader in that epoch.
    pub(super) was_leader: bool,
    pub(super) log: Chunked<Entry>,
    /// The last time, by the leader's clock, at which this log had all of the leader's entries.
    pub(super) caught_up_at: Nanos,
}

/// A disk write.
#[derive(Clone, Debug)]
pub enum Write {
    /// Sets the epoch and the leader flag, truncates the log to `keep` entries, and appends `entries`.
    Log { epoch: u64, was_leader: bool, keep: u64, entries: Vec<Entry> },
    /// Sets the time at which the log was last complete.
    CaughtUp(Nanos),
}

impl Storage for Disk {
    const COUNTS_WHILE_DOWN: bool = true;
    type Write = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::Log { epoch, was_leader, keep, entries } => {
                self.epoch = epoch;
                self.was_leader = was_leader;
                self.log.truncate(keep as usize);
                self.log.extend(&entries);
            }
            Write::CaughtUp(time) => self.caught_up_at = time,
        }
    }
}
