//! The messages between coordinators and servers.

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;

use netsplit_parts::messages;

/// A tag, which totally orders the versions of a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tag {
    /// One more than the highest that the writer knew, or the coordinator's clock.
    pub time: Nanos,
    /// The writing client, which breaks ties.
    pub(crate) writer: u32,
    /// The client's operation number, which breaks ties between its concurrent writes.
    pub(crate) operation: u64,
}

/// A version of a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TaggedValue {
    pub tag: Tag,
    pub value: u64,
}

/// A version for a server to store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    pub(crate) key: u64,
    pub(crate) tagged: TaggedValue,
    /// The silent replica that this version is meant for, if the receiver is a fallback that must hand it off later.
    pub(crate) home: Option<NodeId>,
}

messages! {
    /// A protocol message. The first number is the requester's step id, which matches a response to its
    /// request.
    pub enum Quorum {
        /// Requests a server's version of a key.
        Read(u64, u64): VoteRequest Diamond,
        /// The server's version, if it has one.
        Response(u64, Option<TaggedValue>): Vote Triangle,
        /// Asks a server to store a version, unless it has a newer one.
        Write(u64, Update): Append Square,
        /// Confirms that this version or a newer one is on disk.
        Ack(u64): Append TickSquare,
    }
}
