//! A replica set's safety invariants, checked by an observer that sees every member.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::message::State;
use super::oplog::{Entry, Op};
use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

#[derive(Clone, Debug, Default)]
pub struct Watch {
    primaries: Map<u64, NodeId>,
    /// The committed history: each term's first position, and the term.
    committed_terms: Vec<(u64, u64)>,
    last_committed: u64,
    /// Each member's state at its previous event.
    last_states: Map<u32, MemberState>,
    /// Uncommitted writes that reads have returned, by position, member and its incarnation.
    uncommitted_reads: Map<(u64, NodeId, u32), ObservedWrite>,
}

#[derive(Clone, Copy, Debug, Default)]
struct MemberState {
    /// The term in which the member is the writable primary, or 0.
    primary_term: u64,
    stable_at: u64,
    rollback_id: u64,
}

/// A write that a read has returned.
#[derive(Clone, Copy, Debug)]
struct ObservedWrite {
    term: u64,
    key: u64,
    value: u64,
}

impl Watch {
    fn term_at(&self, at: u64) -> Option<u64> {
        if at > self.last_committed {
            return None;
        }
        self.committed_terms.iter().rev().find(|(first, _)| *first <= at).map(|(_, term)| *term)
    }

    /// `one_primary`: a term has at most one primary.
    fn one_primary(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        let other = *self.primaries.get_or_insert_with(server.term, || node_id);
        (other != node_id).then(|| {
            let text = Text::new("mongodb-breach-primaries")
                .with("term", server.term)
                .with("other", other)
                .with("node", node_id);
            Violation::new("one_primary", &[node_id.index(), other.index()], text)
        })
    }

    /// `committed_stays`: a majority-committed entry is never removed or replaced.
    fn committed_stays(&mut self, node_id: NodeId, server: &Server, from: u64) -> Option<Violation> {
        let mut mismatch = None;
        for at in from + 1..=server.stable_at {
            let Some(entry) = server.oplog.get(at) else { continue };
            match self.term_at(at) {
                Some(term) if term != entry.term => {
                    mismatch.get_or_insert((at, term, entry.term));
                }
                Some(_) => {}
                None if at == self.last_committed + 1 => {
                    self.last_committed = at;
                    if self.committed_terms.last().is_none_or(|(_, term)| *term != entry.term) {
                        self.committed_terms.push((at, entry.term));
                    }
                }
                None => {}
            }
        }
        mismatch.map(|(at, term, current_term)| Self::lost_commit(node_id, at, term, current_term))
    }

    fn lost_commit(node_id: NodeId, at: u64, term: u64, current_term: u64) -> Violation {
        let text =
            Text::new("mongodb-breach-committed").with("node", node_id).with("at", at).with("term", term);
        let text = text.with("now", current_term);
        Violation::new("committed_stays", &[node_id.index()], text)
    }

    /// `reads_stay` across restarts. A restarted member has forgotten what it showed, and may have lost the entry itself.
    fn reads_survive_restart<N: AsServer<Server>>(
        &mut self,
        nodes: &[N],
        node_id: NodeId,
        server: &Server,
    ) -> Option<Violation> {
        for at in server.read_uncommitted.keys() {
            if let Some(Entry { term, op: Op::Write(_, operation) }) = server.oplog.get(*at) {
                let write = ObservedWrite { term: *term, key: operation.key, value: operation.value };
                self.uncommitted_reads.insert((*at, node_id, server.incarnation), write);
            }
        }
        // The member itself reports what it rolls back without a restart in between.
        self.uncommitted_reads.retain(|(at, member, incarnation), _| {
            (*member, *incarnation) != (node_id, server.incarnation) || server.read_uncommitted.contains(at)
        });
        let remembers = |member: NodeId, at: u64| {
            nodes[member.index()].server().is_some_and(|member| member.read_uncommitted.contains(&at))
        };
        let settled = || self.uncommitted_reads.keys().take_while(|(at, ..)| *at <= self.last_committed);
        let (at, member, incarnation) = *settled().find(|(at, member, _)| !remembers(*member, *at))?;
        let ObservedWrite { term, key, value } = self.uncommitted_reads.remove(&(at, member, incarnation))?;
        (self.term_at(at) != Some(term)).then(|| rolled_back_read(member, key, value))
    }

    /// Checks that a new primary has all committed entries.
    fn has_all_committed(&self, node_id: NodeId, server: &Server) -> Option<Violation> {
        let conflicts = |(first, term): &(u64, u64)| {
            let time = server.oplog.optime_at(*first);
            time.is_some_and(|time| time.term != *term) && *first > server.oplog.base().at
        };
        let conflict = self.committed_terms.iter().copied().find(conflicts);
        let is_short = server.oplog.last().at < self.last_committed;
        let missing = is_short.then(|| (self.last_committed, self.term_at(self.last_committed).unwrap_or(0)));
        conflict.or(missing).map(|(at, term)| Self::lost_commit(node_id, at, term, server.term))
    }
}

/// `reads_stay`: a write that a read has returned is never rolled back.
fn reads_stay(node_id: NodeId, server: &Server) -> Option<Violation> {
    let undone = server.undone.iter().find(|undone| undone.was_read)?;
    Some(rolled_back_read(node_id, undone.key, undone.value))
}

fn rolled_back_read(node_id: NodeId, key: u64, value: u64) -> Violation {
    let write = format!("{} = {}", names::format_key(key), names::format_value(value));
    let text = Text::new("mongodb-breach-shown").with("node", node_id).with("write", write);
    Violation::new("reads_stay", &[node_id.index()], text)
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let server = nodes.get(node_id.index())?.server().filter(|server| !server.arbiter())?;
        let previous = *self.last_states.get_or_insert_with(node_id.0, Default::default);
        let primary_term = if server.writable { server.term } else { 0 };
        self.last_states.insert(
            node_id.0,
            MemberState { primary_term, stable_at: server.stable_at, rollback_id: server.rollback_id },
        );
        let two_primaries =
            if server.state == State::Primary { self.one_primary(node_id, server) } else { None };
        let incomplete_primary =
            if primary_term > previous.primary_term { self.has_all_committed(node_id, server) } else { None };
        // After a rollback or a restart, the snapshot can be at an earlier position.
        let from = server.stable_at.min(previous.stable_at);
        let replaced_commit =
            if server.has_stable_snapshot { self.committed_stays(node_id, server, from) } else { None };
        let lost_read =
            if server.rollback_id > previous.rollback_id { reads_stay(node_id, server) } else { None };
        // With `writeConcernMajorityJournalDefault: false`, committed entries can roll back if a majority restarts (manual,
        // "Rollbacks During Replica Set Failover").
        let lost_commit = incomplete_primary.or(replaced_commit).filter(|_| server.config.majority_journals);
        two_primaries
            .or(lost_commit)
            .or(lost_read)
            .or_else(|| self.reads_survive_restart(nodes, node_id, server))
    }

    fn heap_bytes(&self) -> usize {
        16 * self.committed_terms.len() + 40 * self.uncommitted_reads.len()
    }
}
