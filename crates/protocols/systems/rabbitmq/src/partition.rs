//! How brokers reach a classic queue, and how they recover from a partition (`rabbit_node_monitor`).
//!
//! A classic queue lives on one broker, and the others forward their clients' requests to it. If they lose
//! the connection to that broker, they reject new messages (`basic.nack`), and the messages in flight are
//! lost. With Khepri they reconnect as soon as the network heals.
//!
//! With Mnesia, up to RabbitMQ 4.2, two brokers that have lost contact stay partitioned until one of them
//! restarts. `cluster_partition_handling` decides how that happens: an operator restarts one (`ignore`), the
//! brokers in the minority pause and restart (`pause_minority`), or the side with fewer clients restarts
//! (`autoheal`). A restart loses the queue's transient messages, even confirmed ones.

use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::fifo_client::Origin;
use super::message::{BrokerMessage, Rabbit};
use super::params::{Kind, Partitions};
use super::{Broker, MAIN, Member, NET_TICK_TIME, envelope};
use netsplit_parts::client::Answer;

/// Another broker, as its heartbeats describe it.
#[derive(Clone, Copy, Debug)]
struct PeerStatus {
    /// The process's incarnation, followed by 16 bits that count the restarts within that process.
    incarnation: u32,
    /// When this incarnation was first heard (ns of elapsed time).
    first_heard_at: Nanos,
    clients: u32,
}

/// A broker's view of partitions in the cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct PartitionState {
    /// How often the broker has restarted within its current process.
    pub starts: u32,
    /// Whether the broker has paused because it is in a minority.
    pub paused: bool,
    /// Brokers whose connection broke, and that have not rejoined.
    pub lost: Set<u32>,
    /// The lost brokers that Mnesia keeps partitioned until they restart.
    partitioned: Set<u32>,
    /// The publishers and consumers that are connected to this broker.
    clients: Set<u32>,
    peers: Map<u32, PeerStatus>,
}

impl Broker {
    /// Whether the main queue is a classic queue.
    pub(crate) fn is_classic(&self) -> bool {
        self.plan.config.kind == Kind::Classic
    }

    /// The broker that hosts the classic queue, if this broker can reach it.
    pub(super) fn reachable_home(&self) -> Option<NodeId> {
        let home = self.plan.declaring_broker(MAIN);
        let is_reachable =
            home == self.me || self.peers.connected(home) && !self.partition_state.lost.contains(&home);
        (is_reachable && !self.partition_state.paused).then_some(NodeId(home))
    }

    fn hosts_classic_queue(&self, broker: u32) -> bool {
        self.is_classic() && self.plan.declaring_broker(MAIN) == broker
    }

    /// This broker's heartbeat, with its incarnation, restart count and number of clients.
    pub(super) fn heartbeat(&self) -> BrokerMessage {
        BrokerMessage::NodeHeartbeat(
            self.incarnation << 16 | self.partition_state.starts,
            self.partition_state.clients.len() as u32,
        )
    }

    pub(super) fn handle_heartbeat(
        &mut self,
        peer: NodeId,
        incarnation: u32,
        clients: u32,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let latest = PeerStatus { incarnation, first_heard_at: ctx.elapsed(), clients };
        let status = self.partition_state.peers.get_or_insert_with(peer.0, || latest);
        status.clients = clients;
        if status.incarnation != incarnation {
            let is_new_process = status.incarnation >> 16 != incarnation >> 16;
            *status = latest;
            if is_new_process {
                // A last message from the old process may have arrived after the reset, and called off the election.
                self.suspect_dead_leader(peer, ctx);
            }
            self.partition_state.partitioned.remove(&peer.0);
            if self.hosts_classic_queue(peer.0) {
                self.fail_clients(Cause::Error, ctx);
            }
        }
        if !self.partition_state.partitioned.contains(&peer.0) {
            self.partition_state.lost.remove(&peer.0);
        }
    }

    /// Records that a publisher or consumer has connected or disconnected.
    pub(super) fn set_client_connected(&mut self, client: NodeId, connected: bool) {
        if connected {
            self.partition_state.clients.add(client.0);
        } else {
            self.partition_state.clients.remove(&client.0);
        }
    }

    /// Handles the loss of the connection to another broker.
    pub(super) fn handle_peer_loss(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if !self.is_classic() {
            return;
        }
        self.partition_state.lost.add(peer.0);
        // A connection to an incarnation this young cannot have timed out: the reset belongs to the previous one.
        let is_established = |status: &PeerStatus| ctx.elapsed() - status.first_heard_at >= NET_TICK_TIME / 2;
        let uses_mnesia = self.plan.config.partitions != Partitions::Khepri;
        if uses_mnesia && self.partition_state.peers.get(&peer.0).is_some_and(is_established) {
            self.partition_state.partitioned.add(peer.0);
        }
        self.credit.forget(peer);
        if self.hosts_classic_queue(peer.0) {
            self.fail_clients(Cause::Error, ctx);
        }
    }

    /// Fails the pending publishes and closes the consumer sessions, because the queue is unavailable.
    fn fail_clients(&mut self, cause: Cause, ctx: &mut Ctx<'_, Member>) {
        self.credit.reset_all();
        for origin in self.fifo_clients[MAIN as usize].abandon() {
            if let Origin::Publisher(request) = origin {
                request.reply(Answer::Unknown(cause), ctx);
            }
        }
        for session in self.sessions.keys().copied().collect::<Vec<_>>() {
            self.close_session(session, ctx);
            ctx.send(
                super::broker::node_of(session),
                envelope(Rabbit::Broker(BrokerMessage::Close(session))),
            );
        }
    }

    /// Restarts the broker inside its running process, which ends any partition that it is part of.
    pub(super) fn rejoin(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.partition_state.starts += 1;
        self.partition_state.lost.retain(|peer, ()| !self.peers.connected(*peer));
        self.partition_state.partitioned.clear();
        self.fail_clients(Cause::Refused, ctx);
        ctx.notable(|| Text::new("rabbitmq-rejoins"));
        if self.hosts_classic_queue(self.me) {
            self.recover_classic(ctx);
        }
    }

    /// Applies the partition handling strategy.
    pub(super) fn handle_partitions(&mut self, ctx: &mut Ctx<'_, Member>) {
        let others = || (0..self.plan.brokers).filter(|peer| *peer != self.me);
        let reachable_count = others().filter(|peer| self.peers.connected(*peer)).count() as u32 + 1;
        let has_majority = reachable_count * 2 > self.plan.brokers;
        match self.plan.config.partitions {
            _ if !self.is_classic() => {}
            Partitions::Khepri | Partitions::Ignore => {}
            Partitions::PauseMinority if has_majority && self.partition_state.paused => {
                self.partition_state.paused = false;
                self.rejoin(ctx);
            }
            Partitions::PauseMinority if !has_majority && !self.partition_state.paused => {
                self.partition_state.paused = true;
                ctx.notable(|| Text::new("rabbitmq-pauses"));
                self.fail_clients(Cause::Unavailable, ctx);
            }
            Partitions::Autoheal
                if !self.partition_state.lost.is_empty() && reachable_count == self.plan.brokers =>
            {
                // The side with more clients wins, then the side with more brokers. This model breaks a
                // remaining tie by the lowest broker index.
                let side_rank = |is_lost_side: bool| {
                    let is_on_side = |peer: &u32| self.partition_state.lost.contains(peer) == is_lost_side;
                    let clients_of =
                        |peer: u32| self.partition_state.peers.get(&peer).map_or(0, |status| status.clients);
                    let local_clients =
                        if is_lost_side { 0 } else { self.partition_state.clients.len() as u32 };
                    let members = || others().chain([self.me]).filter(is_on_side);
                    let lowest_index = members().min().unwrap_or(u32::MAX);
                    let clients = others().filter(is_on_side).map(clients_of).sum::<u32>() + local_clients;
                    (clients, members().count(), u32::MAX - lowest_index)
                };
                if side_rank(false) < side_rank(true) {
                    self.rejoin(ctx);
                }
            }
            Partitions::PauseMinority | Partitions::Autoheal => {}
        }
    }
}
