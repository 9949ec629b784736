//! What servers say to each other, and what is on their disks.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Message, Storage};
use netsplit_sim::small::{Map, Set};

use super::chart::Title;
use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::messages;

/// Keys and their values.
pub(super) type Items = Arc<[(u64, u64)]>;
/// Arcs that have changed hands.
pub(super) type Titles = Arc<[Title]>;

messages! {
    /// What servers say to each other.
    pub enum Move {
        /// A request for the key's owner, from a node that is not.
        Forward(Request, u8): Client Circle "Forwarded request",
        /// New owner to old one: send keys after this one that will be mine.
        Pull(u64): Gossip Hexagon,
        /// Old owner: keys after the one asked for; true with the last ones.
        Copy(u64, Items, bool): Data Pill "Range copy",
        /// New owner to old one: stop answering for them.
        HandOver: Gossip Diamond "Hand over",
        /// Old owner: I have stopped; this is what was written since it was copied, and all titles that I know.
        Handed(Items, Titles): Data Pill "Handed over",
        /// Joiner to all: these nodes have handed over.
        Map(Arc<[u32]>): Gossip Hexagon "New map",
        /// Whoever has to do with a leave, to all: who leaves or has left, and all titles that I know.
        News(Arc<[u32]>, Titles): Gossip Hexagon "Who leaves",
    } by hand
}

impl Message for Move {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// As runs had it before messages had digests by themselves.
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

/// What is on disk.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) items: Map<u64, u64>,
    pub(super) given: bool,
    pub(super) taken: Set<u32>,
    pub(super) titles: Map<u32, Title>,
    pub(super) leaves: bool,
    pub(super) seen: bool,
}

/// One write.
#[derive(Clone, Debug)]
pub enum Write {
    /// Keys and values.
    Items(Items),
    /// What is now the joiner's is no longer ours.
    Given,
    /// What was this node's is now ours, the joiner's.
    Taken(u32),
    /// These arcs have changed hands.
    Titles(Titles),
    /// This server leaves.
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
