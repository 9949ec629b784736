//! Who may lead a group, and until when: timed votes (4.1.1 and 4.2.5). A replica votes for nobody else until its vote has surely
//! ended, so that the leases of two leaders never overlap as long as clocks are no more wrong than they say.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;

use netsplit_parts::truetime::Interval;

/// Slots of which a leader remembers when it proposed something there.
const KEPT: usize = 64;

/// A replica's vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// For this node …
    pub to: NodeId,
    /// … until this instant has surely come (ns).
    pub end: Nanos,
}

/// A replica's part in the leases of its group.
#[derive(Clone, Debug, Default)]
pub struct Lease {
    /// Its own vote.
    pub vote: Option<Vote>,
    /// Until when others have voted for it, and it itself (ns).
    votes: Map<NodeId, Nanos>,
    /// Since when it has asked for votes (ns).
    asked: Option<Nanos>,
    /// Since when it has had a majority (ns); nothing without a lease.
    pub start: Option<Nanos>,
    /// When it proposed something in each of the last slots (ns).
    proposed: Map<u64, Nanos>,
}

impl Lease {
    /// Whether its vote is free for this node.
    #[must_use]
    pub fn is_free_for(&self, node: NodeId, now: Interval) -> bool {
        self.vote.is_none_or(|vote| vote.to == node || now.after(vote.end))
    }

    /// Until when a majority of so many has voted for it (ns).
    #[must_use]
    pub fn end(&self, nodes: u32) -> Nanos {
        let mut ends: Vec<Nanos> = self.votes.values().copied().collect();
        small::sort(&mut ends);
        ends.len().checked_sub(nodes as usize / 2 + 1).map_or(0, |at| ends[at])
    }

    /// Whether it has a lease that has surely not ended.
    #[must_use]
    pub fn holds(&self, now: Interval, nodes: u32) -> bool {
        self.start.is_some() && now.before(self.end(nodes))
    }

    /// It wants a lease, and has none.
    #[must_use]
    pub fn wants(&self) -> bool {
        self.asked.is_some() && self.start.is_none()
    }

    /// Who has not voted for it since an instant.
    pub fn missing(&self, nodes: u32, since: Nanos) -> impl Iterator<Item = NodeId> {
        (0..nodes).map(NodeId).filter(move |node| self.votes.get(node).is_none_or(|until| *until < since))
    }

    /// It asks for votes: its own is the first.
    pub fn ask(&mut self, me: NodeId, now: Interval, length: Nanos) {
        self.asked.get_or_insert(now.earliest);
        self.vote = Some(Vote { to: me, end: now.latest + length });
        self.count(me, now.earliest, length);
    }

    /// Somebody has voted for it, asked at this instant. Its lease counts from then on.
    pub fn count(&mut self, from: NodeId, asked: Nanos, length: Nanos) {
        if self.asked.is_some_and(|since| asked >= since) {
            let until = self.votes.get_or_insert_with(from, || 0);
            *until = (*until).max(asked + length);
        }
    }

    /// It has proposed something in all slots up to this one; whether that is news.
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

    /// Who accepts what was proposed extends its vote.
    pub fn accepted(&mut self, from: NodeId, slot: u64, length: Nanos) {
        if let Some(proposed) = self.proposed.get(&slot).copied() {
            self.count(from, proposed, length);
        }
    }

    /// Its lease is over, or it gives up wanting one.
    pub fn drop(&mut self) {
        *self = Self { vote: self.vote, ..Self::default() };
    }
}
