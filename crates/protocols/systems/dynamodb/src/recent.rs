//! The recent events that a replica remembers for the scene. The protocol never reads them.
//!
//! Every time here is the node's elapsed time (ns).

use netsplit_parts::paxos::Ballot;
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::tokens::Meter;

const MAX_TERMS: usize = 8;
/// The cap on the lead of the most written key. A key is hot once its lead reaches half of this.
const MAX_LEAD: u32 = 8;

/// One term of this replica as leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Term {
    ballot: Ballot,
    pub elected: Nanos,
    /// When it began to serve.
    pub served: Option<Nanos>,
    /// When its lease expires, or when it stepped down.
    pub until: Nanos,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ReplicaEvents {
    pub terms: Vec<Term>,
    /// The last lease that it has granted to each leader, as (from, until). A leader forgets its own in a crash.
    pub granted: Map<NodeId, (Nanos, Nanos)>,
    /// The replica that last said that it still hears the leader, and when.
    pub leader_confirmed: Option<(NodeId, Nanos)>,
    /// The number of throttled writes.
    pub throttled: Meter,
    /// The most written key and its lead over all others, as in the Boyer-Moore majority vote.
    top_key: (u64, u32),
}

impl ReplicaEvents {
    /// Notes that this replica is the leader of a ballot, with a lease that expires at `until`.
    pub(crate) fn record_leadership(&mut self, ballot: Ballot, is_serving: bool, now: Nanos, until: Nanos) {
        if self.terms.last().is_none_or(|term| term.ballot != ballot) {
            self.terms.drain(..self.terms.len().saturating_sub(MAX_TERMS - 1));
            self.terms.push(Term { ballot, elected: now, served: None, until });
        }
        if let Some(term) = self.terms.last_mut() {
            term.served = term.served.or(is_serving.then_some(now));
            term.until = if term.served.is_some() { until } else { now };
        }
    }

    /// Notes that this replica has granted or renewed a leader's lease.
    pub(crate) fn record_lease_grant(&mut self, leader: NodeId, now: Nanos, until: Nanos) {
        let lease = self.granted.get_or_insert_with(leader, || (now, until));
        *lease = (if now <= lease.1 { lease.0 } else { now }, until);
    }

    /// Notes that this replica has stopped leading.
    pub(crate) fn stepped_down(&mut self, now: Nanos) {
        if let Some(term) = self.terms.last_mut() {
            term.until = term.until.min(now);
        }
    }

    pub(crate) fn count_write(&mut self, key: u64) {
        self.top_key = match self.top_key {
            (top, lead) if top == key => (top, (lead + 1).min(MAX_LEAD)),
            (_, 0) => (key, 1),
            (top, lead) => (top, lead - 1),
        };
    }

    /// The key that most of the recent writes were for, if there is one.
    pub(crate) fn hot_key(&self) -> Option<u64> {
        (self.top_key.1 >= MAX_LEAD / 2).then_some(self.top_key.0)
    }
}
