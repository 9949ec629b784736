//! Lock-free snapshot reads at any replica (4.1.3, 4.1.4, 4.2.2). A replica serves a read once its safe time
//! has reached the read's timestamp. Safe time is the highest timestamp that the log has reached, but stays
//! below that of any transaction that is prepared and undecided.

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;

use super::message::{Talk, Txn};
use super::reign::Stage;
use super::replica::Replica;
use super::server::Turn;
use netsplit_parts::paxos::Paxos;

/// The node that waits for safe time to advance.
#[derive(Clone, Debug)]
pub enum Reader {
    /// A client that wants to read these keys.
    Client(Txn, NodeId, Arc<[u64]>),
    /// Another replica, which needs the leader's promise that later writes will have higher timestamps.
    Replica(NodeId),
}

/// A read that waits for safe time.
#[derive(Clone, Debug)]
pub struct Waiting {
    /// The read timestamp (ns).
    pub at: Nanos,
    /// The reader.
    pub who: Reader,
    /// When this replica last tried to advance safe time for this read (ns of elapsed time).
    pub asked: Option<Nanos>,
}

impl Replica {
    /// Queues a snapshot read. If it has no timestamp, the leader uses that of the last commit, or the
    /// current time if a transaction is in doubt.
    pub(super) fn snapshot(
        &mut self,
        client: NodeId,
        txn: Txn,
        keys: Arc<[u64]>,
        at: Option<Nanos>,
        turn: &mut Turn<'_, '_>,
    ) {
        let leads = self.leads(turn);
        let at = at.or_else(|| {
            let reign = self.reign.as_mut().filter(|_| leads)?;
            // A transaction that has a timestamp but is not visible yet may precede one that has already been
            // acknowledged.
            let unknown = Stage::Preparing..=Stage::Committing;
            let unknown = reign.open.values().any(|open| unknown.contains(&open.stage));
            // The last commit is up to date only if all later commits get timestamps after now.
            reign.last = reign.last.max(turn.now.latest);
            Some(if unknown { turn.now.latest } else { self.store.committed })
        });
        match at {
            Some(at) => self.reads.push(Waiting { at, who: Reader::Client(txn, client, keys), asked: None }),
            None => self.refuse(client, txn, turn),
        }
    }

    /// Handles a request for safe time, or the leader's reply.
    pub(super) fn safe_time(&mut self, from: NodeId, talk: &Talk, turn: &mut Turn<'_, '_>) {
        match *talk {
            Talk::AskSafe(_, at) if self.leads(turn) => {
                self.reads.push(Waiting { at, who: Reader::Replica(from), asked: None });
            }
            Talk::Safe(_, ballot, chosen, until) => {
                self.paxos(from, Paxos::Heartbeat { ballot, chosen }, turn);
                if ballot == self.core.promised {
                    self.store.promise(chosen, until);
                }
            }
            _ => {}
        }
    }

    /// Advances every follower's safe time to now, because an idle group has no writes that would do so
    /// (4.2.4).
    pub(super) fn advance(&mut self, turn: &Turn<'_, '_>) {
        let peers = (0..self.nodes).map(NodeId).filter(|peer| *peer != self.me);
        let at = turn.now.latest;
        self.reads.extend(peers.map(|peer| Waiting { at, who: Reader::Replica(peer), asked: None }));
    }

    /// Serves the reads that are safe, and advances safe time for the rest. Returns the delay until it should
    /// run again (ns).
    pub(super) fn serve(&mut self, turn: &mut Turn<'_, '_>) -> Option<Nanos> {
        let (leads, elapsed) = (self.leads(turn), turn.ctx.elapsed());
        let mut alarm: Option<Nanos> = None;
        for waiting in &mut self.reads {
            let lately = waiting.asked.is_some_and(|asked| elapsed - asked < turn.config.patience);
            if waiting.at <= self.store.written || lately {
                continue;
            }
            match &mut self.reign {
                // Never promise a future timestamp, or later writes would have to wait for it.
                Some(_) if leads && waiting.at > turn.now.latest => {
                    let delay = turn.time.wait_time(waiting.at - turn.now.latest);
                    alarm = Some(alarm.map_or(delay, |sooner| sooner.min(delay)));
                }
                Some(reign) if leads => {
                    reign.last = reign.last.max(waiting.at);
                    self.store.promise(self.core.proposed(), waiting.at);
                    waiting.asked = Some(elapsed);
                }
                _ if turn.config.on_demand => {
                    turn.tell_leader(self.group, Talk::AskSafe(self.group, waiting.at));
                    waiting.asked = Some(elapsed);
                }
                _ => {}
            }
        }
        let (safe, written) = (self.store.safe(), self.store.written);
        let mut at = 0;
        while let Some(waiting) = self.reads.get(at) {
            let ready = match waiting.who {
                Reader::Client(..) => waiting.at <= safe,
                Reader::Replica(_) => waiting.at <= written || !leads,
            };
            if !ready {
                at += 1;
                continue;
            }
            let Waiting { at, who, .. } = self.reads.remove(at);
            match who {
                Reader::Client(txn, client, keys) => {
                    self.read_at = self.read_at.max(at);
                    let values = keys.iter().map(|key| (*key, self.store.read(*key, at))).collect();
                    turn.say(client, Talk::Values(txn, self.group, 0, values));
                }
                Reader::Replica(node) if leads => {
                    let safe = Talk::Safe(self.group, self.core.ballot, self.store.slot, written);
                    turn.say(node, safe);
                }
                Reader::Replica(_) => {}
            }
        }
        alarm
    }
}
