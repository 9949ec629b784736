//! The messages between the root and the leaves.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use super::index::Hit;
use netsplit_parts::messages;

/// A query to a leaf.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ask {
    /// The root's id for the search. A leaf gets each search at most once.
    pub(crate) search: u64,
    /// The search terms, as a packed name.
    pub(crate) query: u64,
    /// The random draw from which the service time is derived.
    pub(crate) work: u64,
    /// The send time on the root's clock, which the response echoes.
    pub(crate) sent: Nanos,
    /// The leaf that has the other copy of a tied request.
    pub(crate) twin: Option<NodeId>,
}

/// A leaf's response.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Found {
    /// The root's id for the search.
    pub(crate) search: u64,
    /// The query's send time on the root's clock.
    pub(crate) sent: Nanos,
    /// The shard's top hits.
    pub(crate) hits: Vec<Hit>,
    /// The leaf's service time for this query.
    pub(crate) service_time: Nanos,
    /// The leaf's queue length.
    pub(crate) waiting: u32,
}

messages! {
    /// Between the root and the leaves.
    pub(crate) enum Scatter {
        Cancel(u64): Vote HollowTriangle,
        /// A query to the first leaf of a shard.
        Query(Ask): Append Circle,
        /// A hedged or tied copy of a query, sent to another leaf of the shard.
        HedgedQuery(Ask): VoteRequest Circle "Hedged query",
        /// A leaf's response to the root.
        Hits(Found): Append HollowCircle,
        /// Tells the other leaf of a tied request that the sender has started it.
        QueryStarted(u64): Vote Triangle "Query started",
        /// Tells the root that a leaf dropped its tied copy.
        QueryDropped(u64): Vote HollowCircle "Query dropped",
    }
}
