//! Invariants, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::replica::{Replica, Standing};
use super::server::{Deed, Member, Server};
use super::table::Stamp;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;
use netsplit_parts::paxos::{self, Ballot};

/// The monitor's state for one partition.
#[derive(Clone, Debug, Default)]
struct Partition {
    log: paxos::Watch,
    /// The highest slot that each node has confirmed as synced.
    has: Map<NodeId, u64>,
    /// The highest ballot whose leader has served.
    served: Ballot,
    /// The newest acknowledged version of each item.
    newest: Map<u64, Stamp>,
    /// The number of lost writes reported so far.
    dropped: u64,
}

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    partitions: Map<u32, Partition>,
    told: Set<&'static str>,
}

impl Partition {
    fn saw(&mut self, who: NodeId, replica: &Replica) {
        let voted = replica.core.voted.keys().next_back().copied().unwrap_or(0);
        let now = voted.max(replica.core.decided());
        let known = self.has.get_or_insert_with(who, || 0);
        // A replica that lost its disk no longer has what it confirmed.
        *known = if replica.standing == Standing::Copies { 0 } else { now.max(*known) };
    }

    /// Checks one reply against the invariants.
    fn judge(&mut self, who: NodeId, deed: Deed, server: &Server) -> Option<Violation> {
        let (Deed::Acknowledged { group, .. } | Deed::StrongRead { group, .. } | Deed::Read { group, .. }) =
            deed;
        let name = server.plan.name(group);
        let breach = |invariant, id, more: &dyn Fn(Text) -> Text| {
            let text = Text::new(id).with("node", who).with("partition", name.clone());
            Some(Violation::new(invariant, &[who.index()], more(text)))
        };
        let core = &server.replica(group)?.core;
        // An old leader may safely acknowledge a write that reached a quorum, so only strong reads count.
        let old = core.ballot < self.served && matches!(deed, Deed::StrongRead { .. });
        match deed {
            Deed::Read { log_only: true, .. } => {
                return breach("copies_answer", "dynamodb-breach-log", &|text| text);
            }
            Deed::Read { .. } => return None,
            Deed::Acknowledged { slot, key, stamp, .. } => {
                let known = self.newest.get_or_insert_with(key, || 0);
                *known = stamp.max(*known);
                let count = self.has.values().filter(|has| **has >= slot).count();
                if count * 2 <= core.member_count() {
                    let count = count as u64;
                    return breach("acknowledged_by_quorum", "dynamodb-breach-early", &|text| {
                        text.with("key", names::format_key(key)).with("count", count)
                    });
                }
            }
            Deed::StrongRead { key, stamp, .. } => {
                if self.newest.get(&key).is_some_and(|newest| stamp < *newest) {
                    return breach("strong_reads_fresh", "dynamodb-breach-stale", &|text| {
                        text.with("key", names::format_key(key))
                    });
                }
            }
        }
        self.served = self.served.max(core.ballot);
        if old { breach("one_leader_serves", "dynamodb-breach-leaders", &|text| text) } else { None }
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// Checks each partition's log with [`paxos::Watch::check`], and also:
    ///
    /// - `acknowledged_by_quorum`: a write is acknowledged only after a quorum has synced it.
    /// - `one_leader_serves`: once a new leader has served, no earlier one answers strong reads.
    /// - `strong_reads_fresh`: a strong read returns the last version acknowledged in its region, or a newer
    ///   one.
    /// - `copies_answer`: log replicas serve no reads.
    /// - `no_write_dropped`: an acknowledged write is overwritten only by a write that has seen it.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let storage = |at: usize| nodes[at].server().filter(|_| up[at]).and_then(Member::storage);
        let server = storage(who.index())?;
        let mut found = None;
        for replica in &server.replicas {
            let (region, group) = (server.region, replica.group);
            let partition =
                self.partitions.get_or_insert_with(server.plan.global(region, group), Partition::default);
            partition.saw(who, replica);
            let core = |at: usize| {
                let server = storage(at).filter(|server| server.region == region)?;
                server.replica(group).filter(|it| it.standing != Standing::Copies).map(|it| &it.core)
            };
            found = found.or(partition.log.check(nodes.len(), core, who));
            if replica.reign.is_some() && replica.table.dropped > partition.dropped {
                partition.dropped = replica.table.dropped;
                let text = Text::new("dynamodb-breach-dropped").with("node", who);
                let text = text.with("partition", server.plan.name(group));
                return Some(Violation::new("no_write_dropped", &[who.index()], text));
            }
        }
        for deed in &server.deeds {
            let (Deed::Acknowledged { group, .. }
            | Deed::StrongRead { group, .. }
            | Deed::Read { group, .. }) = deed;
            let partition = self.partitions.get_mut(&server.plan.global(server.region, *group))?;
            found = found.or(partition.judge(who, *deed, server));
        }
        found.filter(|breach| self.told.add(breach.invariant))
    }

    fn heap(&self) -> usize {
        let of = |partition: &Partition| partition.log.heap() + 16 * partition.newest.len() + 256;
        self.partitions.values().map(of).sum()
    }
}
