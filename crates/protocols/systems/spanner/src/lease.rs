//! Leader leases, made of timed votes (4.1.1 and 4.2.5). A replica votes for no other candidate until its
//! last vote has definitely expired, so two leases never overlap as long as clocks stay within their
//! uncertainty.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;

use netsplit_parts::truetime::Interval;

/// The number of recent slots for which a leader remembers the proposal time.
const KEPT: usize = 64;

/// A replica's vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The node that received the vote.
    pub to: NodeId,
    /// When the vote expires (ns).
    pub end: Nanos,
}

/// A replica's lease state: the vote that it gave and the votes that it received.
#[derive(Clone, Debug, Default)]
pub struct Lease {
    /// Its own vote.
    pub vote: Option<Vote>,
    /// When each vote for this replica expires, including its own (ns).
    votes: Map<NodeId, Nanos>,
    /// When it started asking for votes (ns).
    asked: Option<Nanos>,
    /// When it won a majority (ns), or `None` without a lease.
    pub start: Option<Nanos>,
    /// The proposal time of each recent slot (ns).
    proposed: Map<u64, Nanos>,
}

impl Lease {
    /// Whether this replica may vote for `node`.
    #[must_use]
    pub fn is_free_for(&self, node: NodeId, now: Interval) -> bool {
        self.vote.is_none_or(|vote| vote.to == node || now.after(vote.end))
    }

    /// When the lease expires: the time until which a majority of `nodes` has voted for it (ns).
    #[must_use]
    pub fn end(&self, nodes: u32) -> Nanos {
        let mut ends: Vec<Nanos> = self.votes.values().copied().collect();
        small::sort(&mut ends);
        ends.len().checked_sub(nodes as usize / 2 + 1).map_or(0, |at| ends[at])
    }

    /// Whether it has a lease that has definitely not expired.
    #[must_use]
    pub fn holds(&self, now: Interval, nodes: u32) -> bool {
        self.start.is_some() && now.before(self.end(nodes))
    }

    /// Whether it is a candidate that has not won a lease yet.
    #[must_use]
    pub fn wants(&self) -> bool {
        self.asked.is_some() && self.start.is_none()
    }

    /// The nodes whose vote is missing or expires before `since`.
    pub fn missing(&self, nodes: u32, since: Nanos) -> impl Iterator<Item = NodeId> {
        (0..nodes).map(NodeId).filter(move |node| self.votes.get(node).is_none_or(|until| *until < since))
    }

    /// Starts or renews a lease request by voting for itself.
    pub fn ask(&mut self, me: NodeId, now: Interval, length: Nanos) {
        self.asked.get_or_insert(now.earliest);
        self.vote = Some(Vote { to: me, end: now.latest + length });
        self.count(me, now.earliest, length);
    }

    /// Counts a vote. It runs from `asked`, the time at which the request was sent.
    pub fn count(&mut self, from: NodeId, asked: Nanos, length: Nanos) {
        if self.asked.is_some_and(|since| asked >= since) {
            let until = self.votes.get_or_insert_with(from, || 0);
            *until = (*until).max(asked + length);
        }
    }

    /// Records the proposal time of all slots up to `slot`. Returns whether any of them is new.
    pub fn has_proposed(&mut self, slot: u64, now: Interval) -> bool {
        let last = self.proposed.keys().next_back().copied().unwrap_or(0);
        for slot in last.max(slot.saturating_sub(KEPT as u64)) + 1..=slot {
            self.proposed.insert(slot, now.earliest);
            if self.proposed.len() > KEPT {
                self.proposed.pop_first();
            }
        }
        slot > last
    }

    /// Counts an accepted proposal as an implicit extension of the sender's vote.
    pub fn accepted(&mut self, from: NodeId, slot: u64, length: Nanos) {
        if let Some(proposed) = self.proposed.get(&slot).copied() {
            self.count(from, proposed, length);
        }
    }

    /// Ends the lease or the candidacy, but keeps the replica's own vote.
    pub fn drop(&mut self) {
        *self = Self { vote: self.vote, ..Self::default() };
    }
}
