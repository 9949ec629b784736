//! The messages between servers, and their persistent state.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Message, Storage};
use netsplit_sim::small::{Map, Set};

use super::ownership::OwnershipRecord;
use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::messages;

/// Keys and their values.
pub(super) type Items = Arc<[(u64, u64)]>;
/// Ownership records of arcs that have moved.
pub(super) type OwnershipRecords = Arc<[OwnershipRecord]>;

messages! {
    pub enum Move {
        /// A client request forwarded to the key's owner, with its hop count.
        Forward(Request, u8): Client Circle "Forwarded request",
        /// Requests the next batch of the sender's future keys, starting at this key.
        Pull(u64): Gossip Hexagon,
        /// A batch: the requested start key, the items, and whether it is the last.
        RangeCopy(u64, Items, bool): Data Pill "Range copy",
        /// Asks the old owner to stop serving the copied keys.
        HandoverRequest: Gossip Diamond "Handover request",
        /// Confirms the handover, with the writes made since the copy and all ownership records that the
        /// sender knows.
        HandoverResponse(Items, OwnershipRecords): Data Pill "Handover",
        /// The joiner's broadcast of the servers that have handed over to it.
        RingUpdate(Arc<[u32]>): Gossip Hexagon "Ring update",
        /// A broadcast of the servers that are leaving or have left, and of all ownership records that the
        /// sender knows.
        LeaveNotice(Arc<[u32]>, OwnershipRecords): Gossip Hexagon "Leave notice",
    } by hand
}

impl Message for Move {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// Written by hand to keep the trace hashes from before message digests were derived.
    fn digest(&self) -> u64 {
        let items = |items: &Items| Digest::new().all(items.iter().flat_map(|(k, v)| [*k, *v])).end();
        match self {
            Self::Forward(request, hops) => {
                digest::of(&[1, ClientMessage::Request(*request).digest(), u64::from(*hops)])
            }
            Self::Pull(after) => digest::of(&[2, *after]),
            Self::RangeCopy(after, list, last) => digest::of(&[3, *after, items(list), u64::from(*last)]),
            Self::HandoverRequest => 4,
            Self::HandoverResponse(list, records) => {
                let digest = Digest::new().add(5).add(items(list));
                records.iter().flat_map(OwnershipRecord::words).fold(digest, Digest::add).end()
            }
            Self::RingUpdate(nodes) => Digest::new().all(nodes.iter().map(|n| u64::from(*n))).end(),
            Self::LeaveNotice(leaving, records) => {
                let digest = Digest::new().add(7).all(leaving.iter().map(|n| u64::from(*n)));
                digest.all(records.iter().flat_map(OwnershipRecord::words)).end()
            }
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::RangeCopy(_, items, _) => 64 + 128 * items.len() as u32,
            Self::HandoverResponse(items, records) => {
                64 + 128 * items.len() as u32 + 16 * records.len() as u32
            }
            Self::LeaveNotice(_, records) => 64 + 16 * records.len() as u32,
            _ => 64,
        }
    }
}

/// A server's persistent state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) items: Map<u64, u64>,
    pub(super) handed_to_joiner: bool,
    pub(super) taken_from: Set<u32>,
    pub(super) records: Map<u32, OwnershipRecord>,
    pub(super) leaves: bool,
    pub(super) has_writes: bool,
    /// Whether this disk replaces a lost one, and so lacks the preloaded keys.
    pub(super) is_replacement: bool,
}

#[derive(Clone, Debug)]
pub enum Write {
    /// Stores keys and values.
    Items(Items),
    /// Records that this server has handed over to the joiner.
    HandedToJoiner,
    /// Records that the joiner has taken over from this server.
    TakenFrom(u32),
    /// Records new owners of arcs.
    ArcOwners(OwnershipRecords),
    /// Records that this server is leaving.
    Leaving,
}

impl Storage for Disk {
    type Write = Write;

    fn replacement() -> Self {
        Self { is_replacement: true, ..Self::default() }
    }

    fn apply(&mut self, write: Write) {
        self.has_writes = true;
        match write {
            Write::Items(items) => self.items.extend(items.iter().copied()),
            Write::HandedToJoiner => self.handed_to_joiner = true,
            Write::TakenFrom(owner) => {
                self.taken_from.add(owner);
            }
            Write::ArcOwners(records) => {
                self.records.extend(records.iter().map(|record| (record.arc, *record)))
            }
            Write::Leaving => self.leaves = true,
        }
    }
}
