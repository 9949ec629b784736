//! Invariants, checked with a global view of all nodes.

use std::collections::VecDeque;

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::replica::{MemberStatus, Replica};
use super::server::{Member, SentReply, Server};
use super::table::Stamp;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;
use netsplit_parts::paxos::{self, Ballot};

/// The monitor's state for one partition.
#[derive(Clone, Debug, Default)]
struct PartitionWatch {
    log: paxos::Watch,
    /// The highest slot that each node has confirmed as synced.
    synced_slots: Map<NodeId, u64>,
    /// The highest ballot whose leader has served.
    serving_ballot: Ballot,
    /// The newest acknowledged version of each item.
    newest: Map<u64, Stamp>,
    /// The number of lost writes reported so far.
    dropped: u64,
}

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    partitions: Map<u32, PartitionWatch>,
    reported: Set<&'static str>,
    /// The violations of the latest event that have not been returned yet.
    pending: VecDeque<Violation>,
}

impl PartitionWatch {
    fn record_synced_slot(&mut self, node_id: NodeId, replica: &Replica) {
        let voted = replica.core.voted.keys().next_back().copied().unwrap_or(0);
        let synced = voted.max(replica.core.decided());
        let highest = self.synced_slots.get_or_insert_with(node_id, || 0);
        // A replica that lost its disk no longer has what it confirmed.
        *highest = if replica.status == MemberStatus::Copying { 0 } else { synced.max(*highest) };
    }

    /// Checks one reply against the invariants.
    fn check_reply(&mut self, node_id: NodeId, sent_reply: SentReply, server: &Server) -> Option<Violation> {
        let (SentReply::Acknowledged { partition, .. }
        | SentReply::StrongRead { partition, .. }
        | SentReply::Read { partition, .. }) = sent_reply;
        let name = server.layout.name(partition);
        let violation = |invariant, id, add_arguments: &dyn Fn(Text) -> Text| {
            let text = Text::new(id).with("node", node_id).with("partition", name.clone());
            Some(Violation::new(invariant, &[node_id.index()], add_arguments(text)))
        };
        let core = &server.replica(partition)?.core;
        // An old leader may safely acknowledge a write that reached a quorum, so only strong reads count.
        let is_old_leader =
            core.ballot < self.serving_ballot && matches!(sent_reply, SentReply::StrongRead { .. });
        match sent_reply {
            SentReply::Read { log_only: true, .. } => {
                return violation("copies_answer", "dynamodb-breach-log", &|text| text);
            }
            SentReply::Read { .. } => return None,
            SentReply::Acknowledged { slot, key, stamp, .. } => {
                let newest_stamp = self.newest.get_or_insert_with(key, || 0);
                *newest_stamp = stamp.max(*newest_stamp);
                let count = self.synced_slots.values().filter(|synced_slot| **synced_slot >= slot).count();
                if count * 2 <= core.member_count() {
                    let count = count as u64;
                    return violation("acknowledged_by_quorum", "dynamodb-breach-early", &|text| {
                        text.with("key", names::format_key(key)).with("count", count)
                    });
                }
            }
            SentReply::StrongRead { key, stamp, .. } => {
                if self.newest.get(&key).is_some_and(|newest| stamp < *newest) {
                    return violation("strong_reads_fresh", "dynamodb-breach-stale", &|text| {
                        text.with("key", names::format_key(key))
                    });
                }
            }
        }
        self.serving_ballot = self.serving_ballot.max(core.ballot);
        if is_old_leader {
            violation("one_leader_serves", "dynamodb-breach-leaders", &|text| text)
        } else {
            None
        }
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
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let storage = |index: usize| nodes[index].server().filter(|_| up[index]).and_then(Member::storage);
        let server = storage(node_id.index())?;
        let mut is_first = |violation: &Violation| self.reported.add(violation.invariant);
        for replica in &server.replicas {
            let region = server.region;
            let group = replica.partition;
            let partition = self
                .partitions
                .get_or_insert_with(server.layout.global(region, group), PartitionWatch::default);
            partition.record_synced_slot(node_id, replica);
            let core = |index: usize| {
                let server = storage(index).filter(|server| server.region == region)?;
                server.replica(group).filter(|it| it.status != MemberStatus::Copying).map(|it| &it.core)
            };
            self.pending.extend(partition.log.check(nodes.len(), core, node_id).filter(&mut is_first));
            if replica.leader_state.is_some() && replica.table.dropped > partition.dropped {
                partition.dropped = replica.table.dropped;
                let text = Text::new("dynamodb-breach-dropped").with("node", node_id);
                let text = text.with("partition", server.layout.name(group));
                self.pending.push_back(Violation::new("no_write_dropped", &[node_id.index()], text));
            }
        }
        for sent_reply in &server.sent_replies {
            let (SentReply::Acknowledged { partition: group, .. }
            | SentReply::StrongRead { partition: group, .. }
            | SentReply::Read { partition: group, .. }) = sent_reply;
            if let Some(partition) = self.partitions.get_mut(&server.layout.global(server.region, *group)) {
                self.pending
                    .extend(partition.check_reply(node_id, *sent_reply, server).filter(&mut is_first));
            }
        }
        self.pending.pop_front()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop_front()
    }

    fn heap_bytes(&self) -> usize {
        let size =
            |partition: &PartitionWatch| partition.log.heap_bytes() + 16 * partition.newest.len() + 256;
        self.partitions.values().map(size).sum()
    }
}
