//! The invariants of Zab and ZooKeeper, checked after every event with a global view of all nodes.
//!
//! Zab's are integrity, total order, agreement, local primary order, global primary order and primary
//! integrity (Junqueira, Reed and Serafini 2011). A server delivers a transaction by applying it. ZooKeeper
//! adds three more: a session never sees an older state than before, an ephemeral znode lasts until it is
//! deleted or its session ends, and a watch fires before its client sees any later state.

use netsplit_sim::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::contender::Contender;
use super::message::{Txn, counter, epoch};
use super::server::Server;
use super::tree::{Change, Path};
use super::{Member, message};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::AsServer;

/// A delivered transaction.
#[derive(Clone, Copy, Debug)]
struct Delivered {
    zxid: u64,
    word: u64,
}

/// A server's state when it was last checked.
#[derive(Clone, Debug, Default)]
struct Seen {
    delivered: u64,
    last: u64,
    /// The epoch that the server leads, or 0.
    leads: u64,
    ephemerals: Vec<Path>,
}

/// The invariant checker for an ensemble. Its state describes the whole run, so crashes do not affect it.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Every delivered transaction, in order of first delivery.
    order: Chunked<Delivered>,
    /// The digest of each transaction that a primary has broadcast, by zxid.
    broadcast: Map<u64, u64>,
    /// The latest established epoch, and the last zxid that its primary had delivered at its start.
    primary: (u64, u64),
    /// The zxid that explicitly deleted each znode. The next field has the zxid that ended each session.
    deleted: Map<Path, u64>,
    ended: Map<u64, u64>,
    /// The owning session of every ephemeral znode seen so far.
    owners: Map<Path, u64>,
    seen: Map<u32, Seen>,
    /// The violations already reported, so that each is reported once per node.
    told: Set<(u32, &'static str)>,
}

fn zxid_of(text: Text, zxid: u64) -> Text {
    text.with("epoch", message::epoch(zxid)).with("count", counter(zxid))
}

impl Watch {
    /// Primary integrity: a new primary must have delivered every transaction that was delivered in earlier
    /// epochs.
    fn begins(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        let (own, delivered) = (server.epoch(), server.tree.zxid);
        if own <= self.primary.0 {
            return None;
        }
        self.primary = (own, delivered);
        let missing = self.order.iter().rev().find(|d| epoch(d.zxid) < own)?;
        (missing.zxid > delivered).then(|| integrity(who, own, missing.zxid))
    }

    /// Records the transactions that a primary has appended as broadcast.
    fn broadcasts(&mut self, server: &Server, from: usize) {
        for at in from..server.log.len() {
            if let Some(txn) = server.log.get(at).filter(|txn| epoch(txn.zxid) == server.epoch()) {
                self.broadcast.insert(txn.zxid, txn.word());
            }
        }
    }

    /// Checks the delivery of `txn` by a server whose previous delivery was the zxid `before`.
    fn delivers(&mut self, who: NodeId, txn: &Txn, before: u64) -> Option<Violation> {
        let told = |invariant, text| told(who, invariant, text, txn.zxid);
        match txn.change {
            Change::Delete(path) => drop(self.deleted.insert(path, txn.zxid)),
            Change::Close(session, _) => drop(self.ended.insert(session, txn.zxid)),
            _ => {}
        }
        let word = txn.word();
        if txn.zxid <= before {
            return told("global_primary_order", Text::new("zk-breach-global"));
        }
        if counter(txn.zxid) > 1 && before != txn.zxid - 1 {
            return told("local_primary_order", Text::new("zk-breach-local"));
        }
        if self.broadcast.get(&txn.zxid) != Some(&word) {
            return told("integrity", Text::new("zk-breach-integrity"));
        }
        let place = self.place(before);
        match self.order.get(place).copied() {
            None => {
                self.order.push(Delivered { zxid: txn.zxid, word });
                if epoch(txn.zxid) < self.primary.0 && txn.zxid > self.primary.1 {
                    return Some(integrity(who, self.primary.0, txn.zxid));
                }
                None
            }
            Some(known) if (known.zxid, known.word) == (txn.zxid, word) => None,
            Some(_) if self.order.iter().any(|d| d.zxid == txn.zxid && d.word == word) => {
                told("total_order", Text::new("zk-breach-order"))
            }
            Some(_) => told("agreement", Text::new("zk-breach-agreement")),
        }
    }

    /// Returns the number of delivered transactions up to and including `zxid`.
    fn place(&self, zxid: u64) -> usize {
        let (mut from, mut until) = (0, self.order.len());
        while from < until {
            let middle = usize::midpoint(from, until);
            if self.order.get(middle).is_some_and(|d| d.zxid <= zxid) {
                from = middle + 1;
            } else {
                until = middle;
            }
        }
        from
    }

    /// Filters out a violation that was already reported for this node, so that it cannot mask a new one.
    fn news(&self, who: NodeId, found: Option<Violation>) -> Option<Violation> {
        found.filter(|breach| !self.told.contains(&(who.0, breach.invariant)))
    }

    fn server(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        if server.clients.regressed && !self.told.contains(&(who.0, "session_order")) {
            let text = Text::new("zk-breach-served").with("node", who);
            return Some(Violation { invariant: "session_order", nodes: vec![who], text });
        }
        let (delivered, last) = (server.tree.zxid, server.last());
        let leads = if server.established() { server.epoch() } else { 0 };
        let seen = self.seen.get_or_insert_with(who.0, Seen::default);
        if (seen.delivered, seen.last, seen.leads) == (delivered, last, leads) {
            return None;
        }
        let known = (seen.delivered, seen.last, seen.leads);
        (seen.delivered, seen.last, seen.leads) = (delivered, last, leads);
        // A snapshot from the leader counts as delivered in full, and a restarted server resumes from its own
        // snapshot.
        let mut before = known.0.max(server.base.zxid);
        if delivered < known.0 {
            before = server.base.zxid;
            seen.ephemerals.clear();
        }
        let mut breach = None;
        if leads > 0 {
            let from = if known.2 == leads { server.place(known.1) } else { 0 };
            let found = self.begins(who, server);
            breach = self.news(who, found);
            self.broadcasts(server, from);
        }
        for at in server.place(before)..server.place(delivered) {
            let Some(txn) = server.log.get(at).copied() else { break };
            let found = self.delivers(who, &txn, before);
            breach = breach.or(self.news(who, found));
            before = txn.zxid;
        }
        breach.or_else(|| self.ephemerals(who, server))
    }

    /// Returns the zxid that deleted an ephemeral znode, explicitly or by ending its session.
    fn gone(&self, path: Path) -> Option<u64> {
        let ended = self.owners.get(&path).and_then(|owner| self.ended.get(owner));
        self.deleted.get(&path).or(ended).copied()
    }

    fn ephemerals(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        let mut paths = Vec::new();
        let mut wrong = None;
        for (path, znode) in server.tree.children.iter() {
            paths.push(*path);
            self.owners.insert(*path, znode.owner);
            if !server.tree.sessions.contains_key(&znode.owner) {
                wrong = Some(*path);
            }
        }
        let seen = self.seen.get_or_insert_with(who.0, Seen::default);
        let before = std::mem::replace(&mut seen.ephemerals, paths);
        let there = |path: &Path| server.tree.children.contains_key(path);
        let path =
            before.iter().find(|path| !there(path) && self.gone(**path).is_none()).copied().or(wrong)?;
        let text = Text::new("zk-breach-ephemeral").with("node", who).with("child", u64::from(path.1));
        Some(Violation { invariant: "ephemeral", nodes: vec![who], text })
    }

    /// Checks session order and watch order for a contender.
    fn contender(&mut self, who: NodeId, client: &Contender) -> Option<Violation> {
        if client.regressed {
            let text = Text::new("zk-breach-session").with("node", who);
            return Some(Violation { invariant: "session_order", nodes: vec![who], text });
        }
        let (path, since) = client.watches?;
        let gone = self.gone(path)?;
        (since > 0 && since < gone && client.zxid >= gone).then(|| {
            let text = Text::new("zk-breach-watch").with("node", who).with("child", u64::from(path.1));
            Violation { invariant: "watch_order", nodes: vec![who], text }
        })
    }
}

/// Builds a violation. Not inlined, to keep the code small.
#[inline(never)]
fn told(who: NodeId, invariant: &'static str, text: Text, zxid: u64) -> Option<Violation> {
    Some(Violation { invariant, nodes: vec![who], text: zxid_of(text.with("node", who), zxid) })
}

fn integrity(who: NodeId, epoch: u64, zxid: u64) -> Violation {
    let text = Text::new("zk-breach-primary").with("node", who).with("primary", epoch);
    Violation { invariant: "primary_integrity", nodes: vec![who], text: zxid_of(text, zxid) }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let breach = match nodes.get(who.index())?.server()? {
            Member::Server(server) => self.server(who, server),
            Member::Contender(client) => self.contender(who, client),
        }?;
        self.told.add((who.0, breach.invariant)).then_some(breach)
    }
}

#[cfg(test)]
mod tests;
