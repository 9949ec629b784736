//! Lock-free snapshot reads at any replica (4.1.3, 4.1.4, 4.2.2). A replica serves a read once its safe time
//! has reached the read's timestamp. Safe time is the highest timestamp that the log has reached, but stays
//! below that of any transaction that is prepared and undecided.

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;

use super::leader::Stage;
use super::message::{Rpc, Txn};
use super::replica::Replica;
use super::server::EventContext;
use netsplit_parts::paxos::Paxos;

/// The node that waits for safe time to advance.
#[derive(Clone, Debug)]
pub(crate) enum Reader {
    /// A client that wants to read these keys.
    Client(Txn, NodeId, Arc<[u64]>),
    /// Another replica, which needs the leader's promise that later writes will have higher timestamps.
    Replica(NodeId),
}

/// A read that waits for safe time.
#[derive(Clone, Debug)]
pub(crate) struct PendingRead {
    /// The read timestamp.
    pub at: Nanos,
    pub reader: Reader,
    /// When this replica last tried to advance safe time for this read (ns of elapsed time).
    pub asked_at: Option<Nanos>,
}

impl Replica {
    /// Queues a snapshot read. If it has no timestamp, the leader uses that of the last commit, or the
    /// current time if a transaction is in doubt.
    pub(super) fn queue_snapshot_read(
        &mut self,
        client: NodeId,
        txn: Txn,
        keys: Arc<[u64]>,
        timestamp: Option<Nanos>,
        event: &mut EventContext<'_, '_>,
    ) {
        let is_leader = self.leads(event);
        let timestamp = timestamp.or_else(|| {
            if !is_leader {
                return None;
            }
            let leader_state = self.leader_state.as_mut()?;
            // A transaction that has a timestamp but is not visible yet may precede one that has already been
            // acknowledged.
            let in_doubt_stages = Stage::Preparing..=Stage::Committing;
            let in_doubt = leader_state.active.values().any(|active| in_doubt_stages.contains(&active.stage));
            // The last commit is up to date only if all later commits get timestamps after now.
            leader_state.last_timestamp = leader_state.last_timestamp.max(event.now.latest);
            Some(if in_doubt { event.now.latest } else { self.store.committed })
        });
        match timestamp {
            Some(timestamp) => self.reads.push(PendingRead {
                at: timestamp,
                reader: Reader::Client(txn, client, keys),
                asked_at: None,
            }),
            None => self.reply_not_leader(client, txn, event),
        }
    }

    /// Handles a request for safe time, or the leader's reply.
    pub(super) fn handle_safe_time(&mut self, from: NodeId, rpc: &Rpc, event: &mut EventContext<'_, '_>) {
        match *rpc {
            Rpc::SafeTimeRequest(_, timestamp) if self.leads(event) => {
                self.reads.push(PendingRead { at: timestamp, reader: Reader::Replica(from), asked_at: None });
            }
            Rpc::SafeTime(_, ballot, chosen, until) => {
                self.handle_paxos(from, Paxos::Heartbeat { ballot, chosen }, event);
                // A replica that missed the election has promised a lower ballot. It can still rely on the
                // promise, which the leader made under its lease and which waits until `chosen` is applied.
                if ballot >= self.core.promised {
                    self.store.promise(chosen, until);
                }
            }
            _ => {}
        }
    }

    /// Advances every follower's safe time to now, because an idle group has no writes that would do so
    /// (4.2.4).
    pub(super) fn advance_safe_time(&mut self, event: &EventContext<'_, '_>) {
        let peers = (0..self.nodes).map(NodeId).filter(|peer| *peer != self.me);
        let timestamp = event.now.latest;
        self.reads.extend(peers.map(|peer| PendingRead {
            at: timestamp,
            reader: Reader::Replica(peer),
            asked_at: None,
        }));
    }

    /// Serves the reads that are safe, and advances safe time for the rest. Returns the delay until it should
    /// run again.
    pub(super) fn serve_reads(&mut self, event: &mut EventContext<'_, '_>) -> Option<Nanos> {
        let (is_leader, elapsed) = (self.leads(event), event.ctx.elapsed());
        let mut next_delay: Option<Nanos> = None;
        for read in &mut self.reads {
            let asked_recently = read.asked_at.is_some_and(|asked| elapsed - asked < event.config.patience);
            if read.at <= self.store.paxos_safe_time || asked_recently {
                continue;
            }
            match &mut self.leader_state {
                // Never promise a future timestamp, or later writes would have to wait for it.
                Some(_) if is_leader && read.at > event.now.latest => {
                    let delay = event.time.wait_time(read.at - event.now.latest);
                    next_delay = Some(next_delay.map_or(delay, |sooner| sooner.min(delay)));
                }
                Some(leader_state) if is_leader => {
                    leader_state.last_timestamp = leader_state.last_timestamp.max(read.at);
                    self.store.promise(self.core.proposed(), read.at);
                    read.asked_at = Some(elapsed);
                }
                _ if event.config.on_demand => {
                    event.send_to_leader(self.group, Rpc::SafeTimeRequest(self.group, read.at));
                    read.asked_at = Some(elapsed);
                }
                _ => {}
            }
        }
        let (safe, paxos_safe_time) = (self.store.safe_time(), self.store.paxos_safe_time);
        let mut index = 0;
        while let Some(read) = self.reads.get(index) {
            let ready = match read.reader {
                Reader::Client(..) => read.at <= safe,
                Reader::Replica(_) => read.at <= paxos_safe_time || !is_leader,
            };
            if !ready {
                index += 1;
                continue;
            }
            let PendingRead { at: timestamp, reader, .. } = self.reads.remove(index);
            match reader {
                Reader::Client(txn, client, keys) => {
                    self.read_at = self.read_at.max(timestamp);
                    let values = keys.iter().map(|key| (*key, self.store.read(*key, timestamp))).collect();
                    event.send(client, Rpc::Values(txn, self.group, 0, values));
                }
                Reader::Replica(node) if is_leader => {
                    let safe = Rpc::SafeTime(self.group, self.core.ballot, self.store.slot, paxos_safe_time);
                    event.send(node, safe);
                }
                Reader::Replica(_) => {}
            }
        }
        next_delay
    }
}
