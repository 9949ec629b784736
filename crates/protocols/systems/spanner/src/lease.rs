//! Leader leases, made of timed votes (4.1.1 and 4.2.5). A replica votes for no other candidate until its
//! last vote has definitely expired, so two leases never overlap as long as clocks stay within their
//! uncertainty.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;

use netsplit_parts::truetime::Interval;

/// The number of recent slots for which a leader remembers the proposal time.
const MAX_PROPOSAL_TIMES: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The node that received the vote.
    pub(crate) to: NodeId,
    /// When the vote expires.
    pub(crate) end: Nanos,
}

/// A replica's lease state: the vote that it gave and the votes that it received.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lease {
    pub vote: Option<Vote>,
    /// When each vote for this replica expires, including its own.
    vote_expiry: Map<NodeId, Nanos>,
    /// When it started asking for votes.
    requested_at: Option<Nanos>,
    /// When it won a majority, or `None` without a lease.
    pub start: Option<Nanos>,
    /// The proposal time of each recent slot.
    proposal_times: Map<Nanos, Nanos>,
}

impl Lease {
    /// Whether this replica may vote for `node`.
    pub(crate) fn is_free_for(&self, node: NodeId, now: Interval) -> bool {
        self.vote.is_none_or(|vote| vote.to == node || now.after(vote.end))
    }

    /// When the lease expires: the time until which a majority of `nodes` has voted for it.
    pub(crate) fn end(&self, nodes: u32) -> Nanos {
        let mut ends: Vec<Nanos> = self.vote_expiry.values().copied().collect();
        small::sort(&mut ends);
        ends.len().checked_sub(nodes as usize / 2 + 1).map_or(0, |index| ends[index])
    }

    /// Whether it has a lease that has definitely not expired.
    pub(crate) fn holds(&self, now: Interval, nodes: u32) -> bool {
        self.start.is_some() && now.before(self.end(nodes))
    }

    /// Whether it is a candidate that has not won a lease yet.
    pub(crate) fn is_candidate(&self) -> bool {
        self.requested_at.is_some() && self.start.is_none()
    }

    /// The nodes whose vote is missing or expires before `since`.
    pub(crate) fn missing(&self, nodes: u32, since: Nanos) -> impl Iterator<Item = NodeId> {
        (0..nodes)
            .map(NodeId)
            .filter(move |node| self.vote_expiry.get(node).is_none_or(|until| *until < since))
    }

    /// Starts or renews a lease request by voting for itself.
    pub(crate) fn ask(&mut self, me: NodeId, now: Interval, lease_duration: Nanos) {
        self.requested_at.get_or_insert(now.earliest);
        self.vote = Some(Vote { to: me, end: now.latest + lease_duration });
        self.count(me, now.earliest, lease_duration);
    }

    /// Counts a vote. It runs from `requested_at`, the time at which the request was sent.
    pub(crate) fn count(&mut self, from: NodeId, requested_at: Nanos, lease_duration: Nanos) {
        if self.requested_at.is_some_and(|since| requested_at >= since) {
            let until = self.vote_expiry.get_or_insert_with(from, || 0);
            *until = (*until).max(requested_at + lease_duration);
        }
    }

    /// Records the proposal time of all slots up to `slot`. Returns whether any of them is new.
    pub(crate) fn record_proposals(&mut self, slot: u64, now: Interval) -> bool {
        let last = self.proposal_times.keys().next_back().copied().unwrap_or(0);
        for slot in last.max(slot.saturating_sub(MAX_PROPOSAL_TIMES as u64)) + 1..=slot {
            self.proposal_times.insert(slot, now.earliest);
            if self.proposal_times.len() > MAX_PROPOSAL_TIMES {
                self.proposal_times.pop_first();
            }
        }
        slot > last
    }

    /// Counts an accepted proposal as an implicit extension of the sender's vote.
    pub(crate) fn accepted(&mut self, from: NodeId, slot: u64, lease_duration: Nanos) {
        if let Some(proposed_at) = self.proposal_times.get(&slot).copied() {
            self.count(from, proposed_at, lease_duration);
        }
    }

    /// Ends the lease or the candidacy, but keeps the replica's own vote.
    pub(crate) fn give_up(&mut self) {
        *self = Self { vote: self.vote, ..Self::default() };
    }
}
