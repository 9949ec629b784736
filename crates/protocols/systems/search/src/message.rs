//! What the root and the leaves say to each other.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use super::index::Hit;
use netsplit_parts::messages;

/// A question to a leaf.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ask {
    /// The search's number at the root. No leaf is asked twice for the same one.
    pub search: u64,
    /// What is looked for, as a name.
    pub query: u64,
    /// Quantile word of the work.
    pub work: u64,
    /// When it was sent, by the root's clock; the answer brings it back (ns).
    pub sent: Nanos,
    /// Another leaf that has the same question, where the two are tied.
    pub twin: Option<NodeId>,
}

/// A leaf's answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Found {
    /// The search's number.
    pub search: u64,
    /// When it was asked, by the root's clock (ns).
    pub sent: Nanos,
    /// The best documents of its shard.
    pub hits: Vec<Hit>,
    /// How long it worked on that (ns).
    pub worked: Nanos,
    /// How many questions wait there.
    pub waiting: u32,
}

messages! {
    /// Between the root and the leaves.
    pub enum Scatter {
        /// Nobody waits for the answer to this search any more.
        Cancel(u64): Vote HollowTriangle,
        /// To a leaf.
        Query(Ask): Append Circle,
        /// To another leaf of the same shard, because the first is slow.
        Again(Ask): VoteRequest Circle "Second copy",
        /// To the root.
        Hits(Found): Append HollowCircle,
        /// Between tied leaves: the sender works on this search.
        Begun(u64): Vote Triangle,
        /// To the root: a tied leaf has dropped its copy.
        Dropped(u64): Vote HollowCircle,
    }
}
