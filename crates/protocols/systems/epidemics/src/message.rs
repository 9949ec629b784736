//! Versioned values, and the messages between sites.

use std::sync::Arc;

use netsplit_sim::node::Message;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;

use netsplit_parts::messages;
use netsplit_parts::overwrites::WriteOrigin;

/// The version of a write. The higher version wins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The timestamp from the accepting site's wall clock.
    pub(crate) time: Nanos,
    /// The accepting site, which breaks ties.
    pub(crate) node: u32,
}

/// A stored value or death certificate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct VersionedValue {
    /// The version of the write or deletion.
    pub(crate) version: Version,
    /// The value, or `None` for a death certificate.
    pub(crate) value: Option<u64>,
    /// The paper's activation timestamp: the time of the write, or of a death certificate's last
    /// reactivation.
    pub(crate) activated_at: Nanos,
    pub(crate) origin: DisplayOnly<WriteOrigin>,
}

/// A rumor in a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rumor {
    pub(crate) key: u64,
    /// The value or death certificate.
    pub(crate) versioned: VersionedValue,
    /// The sender's count of unnecessary contacts.
    pub(crate) count: u32,
}

/// The recipient's feedback on a rumor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Novelty {
    /// The rumor was new.
    New,
    /// The rumor was already known, so the contact was unnecessary.
    Known,
    /// The rumor was already known, but only the recipient counts the contact ([`super::Config::minimize`]).
    CountedByRecipient,
}

messages! {
    #[derive(PartialEq, Eq, Hash)]
    pub enum Epidemic {
        /// An update sent to all sites at once (direct mail).
        Mail(u64, VersionedValue): Data Circle,
        /// The sender's hot rumors.
        Push(Arc<[Rumor]>): Gossip Pill,
        /// Requests the receiver's hot rumors.
        Pull: Gossip HollowSquare,
        /// The sender's hot rumors, with a request for the receiver's.
        Exchange(Arc<[Rumor]>): Gossip Diamond,
        /// The hot rumors that were requested.
        Rumors(Arc<[Rumor]>): Gossip Pill,
        /// Feedback on each rumor, identified by key and version.
        Feedback(Arc<[(u64, Version, Novelty)]>): Gossip TickSquare,
        /// Rejects a contact because the connection limit for this cycle has been reached.
        Busy: Gossip HollowTriangle,
        /// The versions of all the sender's keys (anti-entropy).
        Versions(Arc<[(u64, Version)]>): Gossip Hexagon,
        /// Items that the receiver lacks, and keys for which the sender requests the receiver's newer items.
        Repair(Arc<[(u64, VersionedValue)]>, Arc<[u64]>): Data Pill,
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
            Self::Feedback(entries) => 21 * entries.len() as u32,
            Self::Versions(entries) => 20 * entries.len() as u32,
            Self::Repair(items, requested_keys) => 64 * items.len() as u32 + 8 * requested_keys.len() as u32,
        }
    }
}
