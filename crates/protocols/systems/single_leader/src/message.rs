//! What servers say to each other, and what is on their disks.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::Operation;
use netsplit_sim::node::{Message, NodeId, Storage};

use netsplit_parts::chunked::Chunked;
use netsplit_parts::messages;

/// A write in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Epoch of the leader that ordered it.
    pub epoch: u64,
    /// Whose it is.
    pub client: NodeId,
    /// The write.
    pub operation: Operation,
}

impl Entry {
    pub(super) fn word(&self) -> u64 {
        digest::of(&[self.epoch, u64::from(self.client.0), self.operation.key, self.operation.value])
    }
}

/// Where a message of the leader goes on in its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The leader's epoch.
    pub epoch: u64,
    /// How many entries come before.
    pub after: u64,
    /// Epoch of the last one before.
    pub after_epoch: u64,
    /// How many entries the leader has for its followers in all.
    pub total: u64,
}

/// How far a server has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// The newest epoch that it knows.
    pub epoch: u64,
    /// Epoch of its last entry.
    pub last: u64,
    /// How many entries it has.
    pub length: u64,
    /// It leads.
    pub leads: bool,
}

messages! {
    /// What servers say to each other.
    #[derive(PartialEq)]
    pub enum Copy {
        /// From the leader: the next entries.
        Replicate(Place, Arc<[Entry]>): Append Square,
        /// From the leader: it lives, and has nothing new.
        Heartbeat(Place): Append HollowSquare,
        /// From a follower: how far it has come, and whether the last message fitted.
        Ack {
            /// Its epoch.
            epoch: u64,
            /// So many entries are confirmed: they are on disk, or where else a leader wants to have them.
            stored: u64,
            /// The entries before the last message's did not agree: send earlier ones.
            gap: bool,
            /// So many entries have arrived and agree with the leader's.
            has: u64,
        }: Append TickSquare,
        /// To all others: where I stand, and where do you? By hand: whoever leads makes way.
        Ask(Standing, bool): VoteRequest Diamond "Who leads?",
        /// The answer.
        Tell(Standing): Vote Triangle "Position",
    } by hand
}

impl Standing {
    fn words(&self) -> [u64; 4] {
        [self.epoch, self.last, self.length, u64::from(self.leads)]
    }
}

impl Message for Copy {
    const CANCEL_KIND: u8 = Self::KINDS.len() as u8;
    fn kind(&self) -> u8 {
        self.place()
    }
    /// As runs had it before messages had digests by themselves.
    fn digest(&self) -> u64 {
        let log = |place: &Place, entries: &[Entry]| {
            let digest =
                Digest::new().add(place.epoch).add(place.after).add(place.after_epoch).add(place.total);
            digest.all(entries.iter().map(Entry::word)).end()
        };
        match self {
            Self::Replicate(place, entries) => log(place, entries),
            Self::Heartbeat(place) => log(place, &[]),
            Self::Ack { epoch, stored, gap, has } if has == stored => {
                digest::of(&[*epoch, *stored, u64::from(*gap)])
            }
            Self::Ack { epoch, stored, gap, has } => digest::of(&[*epoch, *stored, u64::from(*gap), *has]),
            Self::Ask(standing, by_hand) => {
                Digest::new().all(standing.words()).add(u64::from(*by_hand)).end()
            }
            Self::Tell(standing) => Digest::new().all(standing.words()).end(),
        }
    }
    fn bytes(&self) -> u32 {
        if let Self::Replicate(_, entries) = self { 64 + 64 * entries.len() as u32 } else { 64 }
    }
}

/// What is on disk.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) epoch: u64,
    /// It led in that epoch.
    pub(super) leads: bool,
    pub(super) log: Chunked<Entry>,
}

/// One write to disk: the epoch, and whether the server leads; keep so many entries, then these.
#[derive(Clone, Debug)]
pub struct Write {
    pub(super) epoch: u64,
    pub(super) leads: bool,
    pub(super) keep: u64,
    pub(super) entries: Vec<Entry>,
}

impl Storage for Disk {
    const COUNTS_WHILE_DOWN: bool = true;
    type Write = Write;
    fn apply(&mut self, write: Write) {
        (self.epoch, self.leads) = (write.epoch, write.leads);
        self.log.truncate(write.keep as usize);
        self.log.extend(&write.entries);
    }
}
