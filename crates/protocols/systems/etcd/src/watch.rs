//! etcd's invariants, checked after every event with a global view of all members and clients.
//!
//! - `same_revision`: all members apply the same changes at each revision, and a member's revision never
//!   decreases.
//! - `watch_gapless`: each batch of watch events continues from the previous one and contains exactly the
//!   changes in between ("etcd API guarantees", Watch APIs: ordered, unique, reliable, atomic, resumable).
//! - `lease_kept`: no lease is revoked as expired while it is valid on the leader's clock.
//! - `lease_keys`: no key is attached to a lease that does not exist.
//! - `fresh_reads`: a linearizable read sees every write that was acknowledged before it arrived.
//!
//! The tests of the `raft` system cover the invariants of the log itself.

use netsplit_sim::NodeId;
use netsplit_sim::small::{Map, Set, Window};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::Member;
use super::session::Session;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::etcd::{Event, KeyValue, MemberAction, Server, partition_point};
use netsplit_parts::host::AsServer;

/// How many recent reads are remembered per client.
const MAX_READS_PER_CLIENT: usize = 256;

#[derive(Clone, Copy, Debug, Default)]
struct MemberState {
    events: u64,
    incarnation: u32,
    revision: u64,
}

/// The invariant checker for an etcd cluster.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Every change, as the first member to apply it saw it.
    history: Chunked<Event>,
    /// Each member's state when it was last checked.
    last_states: Map<u32, MemberState>,
    /// The last batch that each watch received: (batch number, end revision).
    last_batches: Map<u32, (u64, u64)>,
    /// The highest revision that was acknowledged.
    acknowledged: u64,
    /// The highest acknowledged revision when each read arrived, by client and operation number.
    min_revisions: Map<u32, Window<u64>>,
    /// The violations already reported, so that each is reported once per node.
    reported: Set<(u32, &'static str)>,
    /// The number of linearizable reads answered.
    pub(crate) reads: u64,
    /// The number of events delivered to watches.
    pub(crate) events: u64,
}

/// Builds a violation. Not inlined, to keep the code small.
#[inline(never)]
fn violation_at(
    node_id: NodeId,
    invariant: &'static str,
    id: &'static str,
    number: u64,
) -> Option<Violation> {
    let text = Text::new(id).with("node", node_id).with("revision", number);
    Some(Violation::on_nodes(invariant, vec![node_id], text))
}

impl Watch {
    fn check_server(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        let current = MemberState {
            events: server.events,
            incarnation: server.incarnation,
            revision: server.store.revision,
        };
        let previous = self.last_states.insert(node_id.0, current).unwrap_or_default();
        if (previous.events, previous.incarnation) == (current.events, current.incarnation) {
            return None;
        }
        if previous.incarnation == current.incarnation && current.revision < previous.revision {
            return violation_at(node_id, "same_revision", "etcd-breach-back", current.revision);
        }
        // Run both checks, because each updates its own state.
        let wrong_change = self.check_changes(node_id, server);
        let wrong_read_or_lease = self.check_reads_and_leases(node_id, server);
        wrong_change.or(wrong_read_or_lease).or_else(|| {
            let store = &server.store;
            let is_orphan = |entry: &&KeyValue| entry.lease > 0 && !store.leases.contains_key(&entry.lease);
            if server.recent_changes.is_empty() {
                return None;
            }
            let entry = store.keys.values().find(is_orphan)?;
            violation_at(node_id, "lease_keys", "etcd-breach-orphan", entry.lease)
        })
    }

    fn check_changes(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        for event in &server.recent_changes {
            let at = partition_point(&self.history, |recorded| {
                (recorded.revision, recorded.sub) < (event.revision, event.sub)
            });
            match self.history.get(at) {
                Some(recorded) if recorded == event => {}
                None if self
                    .history
                    .iter()
                    .next_back()
                    .is_none_or(|last| last.revision <= event.revision) =>
                {
                    self.history.push(*event);
                }
                _ => return violation_at(node_id, "same_revision", "etcd-breach-revision", event.revision),
            }
        }
        None
    }

    fn check_reads_and_leases(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        for activity in &server.recent_actions {
            match *activity {
                MemberAction::ReadArrived { client, number } => {
                    // A retried read counts from its first attempt.
                    let min_revisions = self.min_revisions.get_or_insert_with(client.0, Window::default);
                    min_revisions.add(number, self.acknowledged);
                    if min_revisions.len() > MAX_READS_PER_CLIENT {
                        min_revisions.pop_first();
                    }
                }
                MemberAction::ReadAnswered { client, number, revision } => {
                    self.reads += 1;
                    let min_revision =
                        self.min_revisions.get(&client.0).and_then(|min_revisions| min_revisions.get(number));
                    if min_revision.is_some_and(|min_revision| revision < *min_revision) {
                        return violation_at(node_id, "fresh_reads", "etcd-breach-stale", revision);
                    }
                }
                MemberAction::Acknowledged(revision) => self.acknowledged = self.acknowledged.max(revision),
                MemberAction::RevokedEarly(lease) => {
                    return violation_at(node_id, "lease_kept", "etcd-breach-early", lease);
                }
            }
        }
        None
    }

    fn check_watch(&mut self, node_id: NodeId, session: &Session) -> Option<Violation> {
        let batch = session.latest_batch.as_ref()?;
        let (number, before) =
            self.last_batches.insert(node_id.0, (batch.number, batch.until)).unwrap_or_default();
        if number == batch.number {
            return None;
        }
        self.events += batch.events.len() as u64;
        if !batch.first && batch.after != before {
            return violation_at(node_id, "watch_gapless", "etcd-breach-watch", before + 1);
        }
        let from = partition_point(&self.history, |event| event.revision <= batch.after);
        let until = partition_point(&self.history, |event| event.revision <= batch.until);
        let expected = (from..until).filter_map(|at| self.history.get(at));
        let mut expected = expected.filter(|event| session.key.is_none_or(|key| key == event.key));
        for event in batch.events.iter() {
            if expected.next() != Some(event) {
                return violation_at(node_id, "watch_gapless", "etcd-breach-watch", event.revision);
            }
        }
        let missed = expected.next()?.revision;
        violation_at(node_id, "watch_gapless", "etcd-breach-watch", missed)
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let violation = match nodes.get(node_id.index())?.server()? {
            Member::Server(server) => self.check_server(node_id, server),
            Member::Session(session) => self.check_watch(node_id, session),
        }?;
        self.reported.add((node_id.0, violation.invariant)).then_some(violation)
    }

    fn heap_bytes(&self) -> usize {
        let reads_size: usize = self.min_revisions.values().map(|reads| 16 * reads.len()).sum();
        self.history.heap_bytes() + reads_size
    }
}
