//! What a site holds, and what sites say to each other.

use std::sync::Arc;

use netsplit_sim::node::Message;
use netsplit_sim::time::Nanos;

use netsplit_parts::messages;

/// Who wrote when, by the clock of the site that took the write. The higher one wins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// That site's wall clock (ns).
    pub time: Nanos,
    /// That site: breaks ties.
    pub node: u32,
}

/// What a key holds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Held {
    /// Its version.
    pub version: Version,
    /// Its value; a death certificate has none.
    pub value: Option<u64>,
    /// When it was written or, of a death certificate, last awakened: the paper's activation timestamp (ns).
    pub awake: Nanos,
}

/// A rumor on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rumor {
    /// The key.
    pub key: u64,
    /// What it holds.
    pub held: Held,
    /// How many unnecessary contacts its site has counted.
    pub count: u32,
}

/// What came of a rumor that was told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Heard {
    /// It was news.
    News,
    /// It was known: the contact was unnecessary.
    Known,
    /// It was known, and the other site counts the contact ([`super::Config::minimize`]).
    Mine,
}

messages! {
    /// Between sites.
    #[derive(PartialEq, Eq, Hash)]
    pub enum Epidemic {
        /// An update, to everybody at once (direct mail).
        Mail(u64, Held): Data Circle,
        /// The rumors that the sender spreads.
        Push(Arc<[Rumor]>): Gossip Pill,
        /// Which rumors do you spread?
        Pull: Gossip HollowSquare,
        /// The rumors that the sender spreads. Which do you?
        Exchange(Arc<[Rumor]>): Gossip Diamond,
        /// Those that were asked for.
        Rumors(Arc<[Rumor]>): Gossip Pill,
        /// What came of each rumor: key and version.
        Feedback(Arc<[(u64, Version, Heard)]>): Gossip TickSquare,
        /// No: too many others have turned to this site in this cycle.
        Busy: Gossip HollowTriangle,
        /// Versions of all keys of the sender (anti-entropy).
        Versions(Arc<[(u64, Version)]>): Gossip Hexagon,
        /// Items that the receiver lacks, and keys of which the sender wants the receiver's newer ones.
        Repair(Arc<[(u64, Held)]>, Arc<[u64]>): Data Pill,
    } by hand
}

impl Message for Epidemic {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        netsplit_sim::digest::hashed(self)
    }
    fn bytes(&self) -> u32 {
        32 + match self {
            Self::Mail(..) => 64,
            Self::Push(rumors) | Self::Exchange(rumors) | Self::Rumors(rumors) => 64 * rumors.len() as u32,
            Self::Pull | Self::Busy => 0,
            Self::Feedback(all) => 21 * all.len() as u32,
            Self::Versions(all) => 20 * all.len() as u32,
            Self::Repair(items, wishes) => 64 * items.len() as u32 + 8 * wishes.len() as u32,
        }
    }
}
