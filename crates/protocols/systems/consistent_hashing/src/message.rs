//! The messages between servers, and their persistent state.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Message, Storage};
use netsplit_sim::small::{Map, Set};

use super::chart::Title;
use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::messages;

/// Keys and their values.
pub(super) type Items = Arc<[(u64, u64)]>;
/// Ownership records of arcs that have moved.
pub(super) type Titles = Arc<[Title]>;

messages! {
    /// A message between servers.
    pub enum Move {
        /// A client request forwarded to the key's owner, with its hop count.
        Forward(Request, u8): Client Circle "Forwarded request",
        /// Requests the next batch of the sender's future keys, starting at this key.
        Pull(u64): Gossip Hexagon,
        /// A batch: the requested start key, the items, and whether it is the last.
        Copy(u64, Items, bool): Data Pill "Range copy",
        /// Asks the old owner to stop serving the copied keys.
        HandOver: Gossip Diamond "Handover request",
        /// Confirms the handover, with the writes made since the copy and all titles that the sender knows.
        Handed(Items, Titles): Data Pill "Handover",
        /// The joiner's broadcast of the servers that have handed over to it.
        Map(Arc<[u32]>): Gossip Hexagon "Ring update",
        /// A broadcast of the servers that are leaving or have left, and of all titles that the sender knows.
        News(Arc<[u32]>, Titles): Gossip Hexagon "Leave notice",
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
            Self::Copy(after, list, last) => digest::of(&[3, *after, items(list), u64::from(*last)]),
            Self::HandOver => 4,
            Self::Handed(list, titles) => {
                let digest = Digest::new().add(5).add(items(list));
                titles.iter().flat_map(Title::words).fold(digest, Digest::add).end()
            }
            Self::Map(nodes) => Digest::new().all(nodes.iter().map(|n| u64::from(*n))).end(),
            Self::News(out, titles) => {
                let digest = Digest::new().add(7).all(out.iter().map(|n| u64::from(*n)));
                digest.all(titles.iter().flat_map(Title::words)).end()
            }
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Copy(_, items, _) => 64 + 128 * items.len() as u32,
            Self::Handed(items, titles) => 64 + 128 * items.len() as u32 + 16 * titles.len() as u32,
            Self::News(_, titles) => 64 + 16 * titles.len() as u32,
            _ => 64,
        }
    }
}

/// A server's persistent state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) items: Map<u64, u64>,
    pub(super) given: bool,
    pub(super) taken: Set<u32>,
    pub(super) titles: Map<u32, Title>,
    pub(super) leaves: bool,
    pub(super) seen: bool,
}

/// A disk write.
#[derive(Clone, Debug)]
pub enum Write {
    /// Stores keys and values.
    Items(Items),
    /// Records that this server has handed over to the joiner.
    Given,
    /// Records that the joiner has taken over from this server.
    Taken(u32),
    /// Records new owners of arcs.
    Titles(Titles),
    /// Records that this server is leaving.
    Leaves,
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        self.seen = true;
        match write {
            Write::Items(items) => self.items.extend(items.iter().copied()),
            Write::Given => self.given = true,
            Write::Taken(owner) => {
                self.taken.add(owner);
            }
            Write::Titles(titles) => self.titles.extend(titles.iter().map(|title| (title.arc, *title))),
            Write::Leaves => self.leaves = true,
        }
    }
}
