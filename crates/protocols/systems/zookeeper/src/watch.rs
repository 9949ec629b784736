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

#[derive(Clone, Copy, Debug)]
struct Delivered {
    zxid: u64,
    digest: u64,
}

/// A server's state when it was last checked.
#[derive(Clone, Debug, Default)]
struct ServerState {
    delivered: u64,
    last: u64,
    /// The epoch that the server leads, or 0.
    led_epoch: u64,
    ephemerals: Vec<Path>,
}

/// The invariant checker for an ensemble. Its state describes the whole run, so crashes do not affect it.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Every delivered transaction, in order of first delivery.
    order: Chunked<Delivered>,
    /// The digest of each transaction that a primary has broadcast, by zxid.
    broadcast: Map<u64, u64>,
    /// The latest established epoch.
    primary_epoch: u64,
    /// The last zxid that the primary of that epoch had delivered at its start.
    delivered_at_epoch_start: u64,
    /// The zxid that explicitly deleted each znode.
    deleted: Map<Path, u64>,
    /// The zxid that ended each session.
    ended: Map<u64, u64>,
    /// The owning session of every ephemeral znode seen so far.
    owners: Map<Path, u64>,
    last_states: Map<u32, ServerState>,
    /// The violations already reported, so that each is reported once per node.
    reported: Set<(u32, &'static str)>,
}

fn with_zxid(text: Text, zxid: u64) -> Text {
    text.with("epoch", message::epoch(zxid)).with("count", counter(zxid))
}

impl Watch {
    /// Primary integrity: a new primary must have delivered every transaction that was delivered in earlier
    /// epochs.
    fn check_primary_integrity(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        let new_epoch = server.epoch();
        let delivered = server.tree.zxid;
        if new_epoch <= self.primary_epoch {
            return None;
        }
        self.primary_epoch = new_epoch;
        self.delivered_at_epoch_start = delivered;
        let missing = self.order.iter().rev().find(|delivered| epoch(delivered.zxid) < new_epoch)?;
        (missing.zxid > delivered).then(|| primary_integrity_violation(node_id, new_epoch, missing.zxid))
    }

    /// Records the transactions that a primary has appended as broadcast.
    fn record_broadcasts(&mut self, server: &Server, from: usize) {
        for at in from..server.log.len() {
            if let Some(txn) = server.log.get(at).filter(|txn| epoch(txn.zxid) == server.epoch()) {
                self.broadcast.insert(txn.zxid, txn.digest());
            }
        }
    }

    /// Checks the delivery of `txn` by a server whose previous delivery was the zxid `before`.
    fn check_delivery(&mut self, node_id: NodeId, txn: &Txn, before: u64) -> Option<Violation> {
        let report = |invariant, text| violation_at(node_id, invariant, text, txn.zxid);
        match txn.change {
            Change::Delete(path) => drop(self.deleted.insert(path, txn.zxid)),
            Change::CloseSession(session, _) => drop(self.ended.insert(session, txn.zxid)),
            _ => {}
        }
        let digest = txn.digest();
        if txn.zxid <= before {
            return report("global_primary_order", Text::new("zk-breach-global"));
        }
        if counter(txn.zxid) > 1 && before != txn.zxid - 1 {
            return report("local_primary_order", Text::new("zk-breach-local"));
        }
        if self.broadcast.get(&txn.zxid) != Some(&digest) {
            return report("integrity", Text::new("zk-breach-integrity"));
        }
        let index = self.count_up_to(before);
        match self.order.get(index).copied() {
            None => {
                self.order.push(Delivered { zxid: txn.zxid, digest });
                if epoch(txn.zxid) < self.primary_epoch && txn.zxid > self.delivered_at_epoch_start {
                    return Some(primary_integrity_violation(node_id, self.primary_epoch, txn.zxid));
                }
                None
            }
            Some(expected) if (expected.zxid, expected.digest) == (txn.zxid, digest) => None,
            Some(_)
                if self
                    .order
                    .iter()
                    .any(|delivered| delivered.zxid == txn.zxid && delivered.digest == digest) =>
            {
                report("total_order", Text::new("zk-breach-order"))
            }
            Some(_) => report("agreement", Text::new("zk-breach-agreement")),
        }
    }

    /// Returns the number of delivered transactions up to and including `zxid`.
    fn count_up_to(&self, zxid: u64) -> usize {
        let mut from = 0;
        let mut until = self.order.len();
        while from < until {
            let middle = usize::midpoint(from, until);
            if self.order.get(middle).is_some_and(|delivered| delivered.zxid <= zxid) {
                from = middle + 1;
            } else {
                until = middle;
            }
        }
        from
    }

    /// Filters out a violation that was already reported for this node, so that it cannot mask a new one.
    fn unless_reported(&self, node_id: NodeId, found: Option<Violation>) -> Option<Violation> {
        found.filter(|violation| !self.reported.contains(&(node_id.0, violation.invariant)))
    }

    fn check_server(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        if server.clients.regressed && !self.reported.contains(&(node_id.0, "session_order")) {
            let text = Text::new("zk-breach-served").with("node", node_id);
            return Some(Violation::on_nodes("session_order", vec![node_id], text));
        }
        let delivered = server.tree.zxid;
        let last = server.last_zxid();
        let led_epoch = if server.established() { server.epoch() } else { 0 };
        let state = self.last_states.get_or_insert_with(node_id.0, ServerState::default);
        if (state.delivered, state.last, state.led_epoch) == (delivered, last, led_epoch) {
            return None;
        }
        let previous_delivered = state.delivered;
        let previous_last = state.last;
        let previous_epoch = state.led_epoch;
        state.delivered = delivered;
        state.last = last;
        state.led_epoch = led_epoch;
        // A snapshot from the leader counts as delivered in full, and a restarted server resumes from its own
        // snapshot.
        let mut before = previous_delivered.max(server.snapshot.zxid);
        if delivered < previous_delivered {
            before = server.snapshot.zxid;
            state.ephemerals.clear();
        }
        let mut violation = None;
        if led_epoch > 0 {
            let from = if previous_epoch == led_epoch { server.count_up_to(previous_last) } else { 0 };
            let found = self.check_primary_integrity(node_id, server);
            violation = self.unless_reported(node_id, found);
            self.record_broadcasts(server, from);
        }
        for at in server.count_up_to(before)..server.count_up_to(delivered) {
            let Some(txn) = server.log.get(at).copied() else { break };
            let found = self.check_delivery(node_id, &txn, before);
            violation = violation.or(self.unless_reported(node_id, found));
            before = txn.zxid;
        }
        violation.or_else(|| self.check_ephemerals(node_id, server))
    }

    /// Returns the zxid that deleted an ephemeral znode, explicitly or by ending its session.
    fn deletion_zxid(&self, path: Path) -> Option<u64> {
        let ended = self.owners.get(&path).and_then(|owner| self.ended.get(owner));
        self.deleted.get(&path).or(ended).copied()
    }

    fn check_ephemerals(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        let mut paths = Vec::new();
        let mut orphan = None;
        for (path, znode) in server.tree.children.iter() {
            paths.push(*path);
            self.owners.insert(*path, znode.owner);
            if !server.tree.sessions.contains_key(&znode.owner) {
                orphan = Some(*path);
            }
        }
        let state = self.last_states.get_or_insert_with(node_id.0, ServerState::default);
        let before = std::mem::replace(&mut state.ephemerals, paths);
        let exists = |path: &Path| server.tree.children.contains_key(path);
        let path = before
            .iter()
            .find(|path| !exists(path) && self.deletion_zxid(**path).is_none())
            .copied()
            .or(orphan)?;
        let text = Text::new("zk-breach-ephemeral").with("node", node_id).with("child", u64::from(path.1));
        Some(Violation::on_nodes("ephemeral", vec![node_id], text))
    }

    /// Checks session order and watch order for a contender.
    fn check_contender(&mut self, node_id: NodeId, client: &Contender) -> Option<Violation> {
        if client.regressed {
            let text = Text::new("zk-breach-session").with("node", node_id);
            return Some(Violation::on_nodes("session_order", vec![node_id], text));
        }
        let (path, since) = client.watches?;
        let deleted_at = self.deletion_zxid(path)?;
        (since > 0 && since < deleted_at && client.zxid >= deleted_at).then(|| {
            let text = Text::new("zk-breach-watch").with("node", node_id).with("child", u64::from(path.1));
            Violation::on_nodes("watch_order", vec![node_id], text)
        })
    }
}

/// Builds a violation. Not inlined, to keep the code small.
#[inline(never)]
fn violation_at(node_id: NodeId, invariant: &'static str, text: Text, zxid: u64) -> Option<Violation> {
    Some(Violation::on_nodes(invariant, vec![node_id], with_zxid(text.with("node", node_id), zxid)))
}

fn primary_integrity_violation(node_id: NodeId, epoch: u64, zxid: u64) -> Violation {
    let text = Text::new("zk-breach-primary").with("node", node_id).with("primary", epoch);
    Violation::on_nodes("primary_integrity", vec![node_id], with_zxid(text, zxid))
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let violation = match nodes.get(node_id.index())?.server()? {
            Member::Server(server) => self.check_server(node_id, server),
            Member::Contender(client) => self.check_contender(node_id, client),
        }?;
        let is_first_report = self.reported.add((node_id.0, violation.invariant));
        is_first_report.then_some(violation)
    }
}

#[cfg(test)]
mod tests;
