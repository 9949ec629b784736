//! A replica set's configuration: who is in it, and what each may do. Several sets can live in one cluster.

use netsplit_sim::node::NodeId;

/// A member's place in its set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seat {
    /// Who.
    pub node: NodeId,
    /// Who has a higher one is the primary if it can; with 0 it never is.
    pub priority: u64,
    /// It has a vote.
    pub votes: bool,
    /// It has a vote and no data.
    pub arbiter: bool,
}

impl Seat {
    /// Whether it can be the primary at all.
    #[must_use]
    pub fn electable(&self) -> bool {
        self.priority > 0 && self.votes && !self.arbiter
    }
}

/// The members of a set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaSet(pub Vec<Seat>);

impl ReplicaSet {
    /// A member's seat.
    #[must_use]
    pub fn seat(&self, node: NodeId) -> Option<&Seat> {
        self.0.iter().find(|seat| seat.node == node)
    }

    fn count(&self, which: impl Fn(&Seat) -> bool) -> usize {
        self.0.iter().filter(|seat| which(seat)).count()
    }

    /// The number of members that hold data.
    #[must_use]
    pub fn data_members(&self) -> usize {
        self.count(|seat| !seat.arbiter)
    }

    /// How many votes elect a primary.
    #[must_use]
    pub fn majority(&self) -> usize {
        self.count(|seat| seat.votes) / 2 + 1
    }

    /// How many members with data and a vote must have a write that a majority is to have.
    #[must_use]
    pub fn write_majority(&self) -> usize {
        self.majority().min(self.count(|seat| seat.votes && !seat.arbiter))
    }

    /// How many members have a higher priority than this.
    #[must_use]
    pub fn rank(&self, priority: u64) -> u64 {
        self.count(|seat| seat.priority > priority) as u64
    }

    /// Whose run begins as the primary: the first of those with the highest priority.
    #[must_use]
    pub fn first(&self) -> Option<NodeId> {
        let mut best: Option<&Seat> = None;
        for seat in self.0.iter().filter(|seat| seat.electable()) {
            if best.is_none_or(|best| seat.priority > best.priority) {
                best = Some(seat);
            }
        }
        best.map(|seat| seat.node)
    }
}
