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

/// The observer's state.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The primary of each term.
    primaries: Map<u64, NodeId>,
    /// The committed history: each term's first position, and the term.
    committed: Vec<(u64, u64)>,
    /// The last committed position.
    last: u64,
    /// For each member: the term in which it is primary (or 0), its committed snapshot's position, and its
    /// rollback ID.
    seen: Map<u32, (u64, u64, u64)>,
    /// Uncommitted writes that reads have returned, by position, member and its incarnation: term, key and value.
    shown: Map<(u64, NodeId, u32), (u64, u64, u64)>,
}

impl Watch {
    fn term_at(&self, at: u64) -> Option<u64> {
        self.committed
            .iter()
            .rev()
            .find(|(first, _)| *first <= at)
            .map(|(_, term)| *term)
            .filter(|_| at <= self.last)
    }

    /// `one_primary`: a term has at most one primary.
    fn one_primary(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        let other = *self.primaries.get_or_insert_with(server.term, || who);
        (other != who).then(|| {
            let text = Text::new("mongodb-breach-primaries")
                .with("term", server.term)
                .with("other", other)
                .with("node", who);
            Violation::new("one_primary", &[who.index(), other.index()], text)
        })
    }

    /// `committed_stays`: a majority-committed entry is never removed or replaced.
    fn committed_stays(&mut self, who: NodeId, server: &Server, from: u64) -> Option<Violation> {
        let mut breach = None;
        for at in from + 1..=server.stable_at {
            let Some(entry) = server.oplog.get(at) else { continue };
            match self.term_at(at) {
                Some(term) if term != entry.term => {
                    breach.get_or_insert((at, term, entry.term));
                }
                Some(_) => {}
                None if at == self.last + 1 => {
                    self.last = at;
                    if self.committed.last().is_none_or(|(_, term)| *term != entry.term) {
                        self.committed.push((at, entry.term));
                    }
                }
                None => {}
            }
        }
        breach.map(|(at, term, now)| Self::gone(who, at, term, now))
    }

    fn gone(who: NodeId, at: u64, term: u64, now: u64) -> Violation {
        let text = Text::new("mongodb-breach-committed").with("node", who).with("at", at).with("term", term);
        let text = text.with("now", now);
        Violation::new("committed_stays", &[who.index()], text)
    }

    /// `reads_stay` across restarts. A restarted member has forgotten what it showed, and may have lost the entry itself.
    fn shown_before_restart<N: AsServer<Server>>(
        &mut self,
        nodes: &[N],
        who: NodeId,
        server: &Server,
    ) -> Option<Violation> {
        for at in server.shown.keys() {
            if let Some(Entry { term, op: Op::Write(_, operation) }) = server.oplog.get(*at) {
                self.shown.insert((*at, who, server.incarnation), (*term, operation.key, operation.value));
            }
        }
        // The member itself reports what it rolls back without a restart in between.
        self.shown.retain(|(at, member, incarnation), _| {
            (*member, *incarnation) != (who, server.incarnation) || server.shown.contains(at)
        });
        let remembers = |member: NodeId, at: u64| {
            nodes[member.index()].server().is_some_and(|member| member.shown.contains(&at))
        };
        let settled = || self.shown.keys().take_while(|(at, ..)| *at <= self.last);
        let (at, member, incarnation) = *settled().find(|(at, member, _)| !remembers(*member, *at))?;
        let (term, key, value) = self.shown.remove(&(at, member, incarnation))?;
        (self.term_at(at) != Some(term)).then(|| shown_and_gone(member, key, value))
    }

    /// Checks that a new primary has all committed entries.
    fn complete(&self, who: NodeId, server: &Server) -> Option<Violation> {
        let wrong = |(first, term): &(u64, u64)| {
            let time = server.oplog.time(*first);
            time.is_some_and(|time| time.term != *term) && *first > server.oplog.base().at
        };
        let found = self.committed.iter().find(|begins| wrong(begins)).map(|(first, term)| (*first, *term));
        let short = server.oplog.last().at < self.last;
        let short = short.then(|| (self.last, self.term_at(self.last).unwrap_or(0)));
        found.or(short).map(|(at, term)| Self::gone(who, at, term, server.term))
    }
}

/// `reads_stay`: a write that a read has returned is never rolled back.
fn reads_stay(who: NodeId, server: &Server) -> Option<Violation> {
    let undone = server.undone.iter().find(|undone| undone.shown)?;
    Some(shown_and_gone(who, undone.key, undone.value))
}

fn shown_and_gone(who: NodeId, key: u64, value: u64) -> Violation {
    let write = format!("{} = {}", names::format_key(key), names::format_value(value));
    let text = Text::new("mongodb-breach-shown").with("node", who).with("write", write);
    Violation::new("reads_stay", &[who.index()], text)
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let server = nodes.get(who.index())?.server().filter(|server| !server.arbiter())?;
        let (led, stable, rollbacks) = *self.seen.get_or_insert_with(who.0, Default::default);
        let leads = if server.writable { server.term } else { 0 };
        self.seen.insert(who.0, (leads, server.stable_at, server.rollbacks));
        let one = if server.state == State::Primary { self.one_primary(who, server) } else { None };
        let complete = if leads > led { self.complete(who, server) } else { None };
        // After a rollback or a restart, the snapshot can be at an earlier position.
        let from = if server.stable_at < stable { server.stable_at } else { stable };
        let stays = if server.snapshot { self.committed_stays(who, server, from) } else { None };
        let shown = if server.rollbacks > rollbacks { reads_stay(who, server) } else { None };
        // With `writeConcernMajorityJournalDefault: false`, committed entries can roll back if a majority restarts (manual,
        // "Rollbacks During Replica Set Failover").
        let committed = complete.or(stays).filter(|_| server.config.majority_journals);
        one.or(committed).or(shown).or_else(|| self.shown_before_restart(nodes, who, server))
    }

    fn heap(&self) -> usize {
        16 * self.committed.len() + 40 * self.shown.len()
    }
}
