//! What coordinators and servers say to each other.

use netsplit_sim::node::NodeId;

use netsplit_parts::messages;

/// The place of a version among those of its key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tag {
    /// One more than the highest that its writer knew of; or what its coordinator's clock said (ns).
    pub time: u64,
    /// The client that wrote it, where two have the same number …
    pub writer: u32,
    /// … and its operation, as it may have several under way.
    pub operation: u64,
}

/// A version of a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Held {
    /// Its place.
    pub tag: Tag,
    /// Its value.
    pub value: u64,
}

/// A version to be kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// Of this key.
    pub key: u64,
    /// The version.
    pub held: Held,
    /// The silent server for which the receiver stands in.
    pub home: Option<NodeId>,
}

messages! {
    /// Between coordinators and servers. The first number is the step's, at whoever asks.
    pub enum Quorum {
        /// What do you have of this key?
        Read(u64, u64): VoteRequest Diamond,
        /// This, or nothing.
        Response(u64, Option<Held>): Vote Triangle,
        /// Keep this, unless you have a newer one.
        Write(u64, Update): Append Square,
        /// That is on my disk, or a newer one.
        Ack(u64): Append TickSquare,
    }
}
