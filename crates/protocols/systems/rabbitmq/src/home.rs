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

use super::line::Origin;
use super::message::{Rabbit, Talk};
use super::params::{Kind, Partitions};
use super::{Broker, MAIN, Member, SILENCE, say};
use netsplit_parts::client::Answer;

/// Another broker, as its heartbeats describe it.
#[derive(Clone, Copy, Debug)]
struct Other {
    /// Changes whenever that broker restarts.
    incarnation: u32,
    /// When this incarnation was first heard (ns of elapsed time).
    since: Nanos,
    clients: u32,
}

/// A broker's view of partitions in the cluster.
#[derive(Clone, Debug, Default)]
pub struct Union {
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
    others: Map<u32, Other>,
}

impl Broker {
    /// Whether the main queue is a classic queue.
    #[must_use]
    pub fn is_classic(&self) -> bool {
        self.plan.config.kind == Kind::Classic
    }

    /// The broker that hosts the classic queue, if this broker can reach it.
    pub(super) fn home(&self) -> Option<NodeId> {
        let home = self.plan.first(MAIN);
        let there = home == self.me || self.peers.connected(home) && !self.union.lost.contains(&home);
        (there && !self.union.paused).then_some(NodeId(home))
    }

    /// Whether the given broker hosts a classic queue.
    fn queue_is_at(&self, broker: u32) -> bool {
        self.is_classic() && self.plan.first(MAIN) == broker
    }

    /// This broker's heartbeat, with its incarnation, restart count and number of clients.
    pub(super) fn beat(&self) -> Talk {
        Talk::Beat(self.life << 16 | self.union.starts, self.union.clients.len() as u32)
    }

    /// Handles another broker's heartbeat.
    pub(super) fn hear_of(
        &mut self,
        peer: NodeId,
        incarnation: u32,
        clients: u32,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let latest = Other { incarnation, since: ctx.elapsed(), clients };
        let other = self.union.others.get_or_insert_with(peer.0, || latest);
        other.clients = clients;
        if other.incarnation != incarnation {
            let is_new_process = other.incarnation >> 16 != incarnation >> 16;
            *other = latest;
            if is_new_process {
                // A last message from the old process may have arrived after the reset, and called off the election.
                self.suspect_dead_leader(peer, ctx);
            }
            self.union.partitioned.remove(&peer.0);
            if self.queue_is_at(peer.0) {
                self.hang_up(Cause::Error, ctx);
            }
        }
        if !self.union.partitioned.contains(&peer.0) {
            self.union.lost.remove(&peer.0);
        }
    }

    /// Records that a publisher or consumer has connected or disconnected.
    pub(super) fn count(&mut self, client: NodeId, connected: bool) {
        if connected {
            self.union.clients.add(client.0);
        } else {
            self.union.clients.remove(&client.0);
        }
    }

    /// Handles the loss of the connection to another broker.
    pub(super) fn lose(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if !self.is_classic() {
            return;
        }
        self.union.lost.add(peer.0);
        // A connection to an incarnation this young cannot have timed out: the reset belongs to the previous one.
        let is_established = |other: &Other| ctx.elapsed() - other.since >= SILENCE / 2;
        let uses_mnesia = self.plan.config.partitions != Partitions::Khepri;
        if uses_mnesia && self.union.others.get(&peer.0).is_some_and(is_established) {
            self.union.partitioned.add(peer.0);
        }
        self.credit.forget(peer);
        if self.queue_is_at(peer.0) {
            self.hang_up(Cause::Error, ctx);
        }
    }

    /// Fails the pending publishes and closes the consumer sessions, because the queue is unavailable.
    fn hang_up(&mut self, cause: Cause, ctx: &mut Ctx<'_, Member>) {
        self.credit.renew_all();
        for origin in self.lines[MAIN as usize].abandon() {
            if let Origin::Client(request) = origin {
                super::broker::reply(&request, Answer::Unsure(cause), ctx);
            }
        }
        for session in self.sessions.keys().copied().collect::<Vec<_>>() {
            self.close(session, ctx);
            ctx.send(super::broker::node_of(session), say(Rabbit::Talk(Talk::Close(session))));
        }
    }

    /// Restarts the broker inside its running process, which ends any partition that it is part of.
    pub(super) fn rejoin(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.union.starts += 1;
        self.union.lost.retain(|peer, ()| !self.peers.connected(*peer));
        self.union.partitioned.clear();
        self.hang_up(Cause::Refused, ctx);
        ctx.notable(|| Text::new("rabbitmq-rejoins"));
        if self.queue_is_at(self.me) {
            self.recover_classic(ctx);
        }
    }

    /// Applies the partition handling strategy.
    pub(super) fn look_at_cluster(&mut self, ctx: &mut Ctx<'_, Member>) {
        let others = || (0..self.plan.brokers).filter(|peer| *peer != self.me);
        let reached = others().filter(|peer| self.peers.connected(*peer)).count() as u32 + 1;
        let majority = reached * 2 > self.plan.brokers;
        match self.plan.config.partitions {
            _ if !self.is_classic() => {}
            Partitions::Khepri | Partitions::Ignore => {}
            Partitions::PauseMinority if majority == self.union.paused => {
                self.union.paused = !majority;
                if majority {
                    return self.rejoin(ctx);
                }
                ctx.notable(|| Text::new("rabbitmq-pauses"));
                self.hang_up(Cause::Unavailable, ctx);
            }
            Partitions::Autoheal if !self.union.lost.is_empty() && reached == self.plan.brokers => {
                // The side with more clients wins, then the side with more brokers. This model breaks a
                // remaining tie by the lowest broker index.
                let side = |lost: bool| {
                    let of = |peer: &u32| self.union.lost.contains(peer) == lost;
                    let clients = |peer: u32| self.union.others.get(&peer).map_or(0, |other| other.clients);
                    let own = if lost { 0 } else { self.union.clients.len() as u32 };
                    let members = || others().chain([self.me]).filter(of);
                    let first = members().min().unwrap_or(u32::MAX);
                    let clients = others().filter(of).map(clients).sum::<u32>() + own;
                    (clients, members().count(), u32::MAX - first)
                };
                if side(false) < side(true) {
                    self.rejoin(ctx);
                }
            }
            Partitions::PauseMinority | Partitions::Autoheal => {}
        }
    }
}
