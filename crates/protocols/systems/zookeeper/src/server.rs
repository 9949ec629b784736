//! A server's state, and the dispatch of its events.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Context, NodeStatus, TimerId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::Member;
use super::disk::{Disk, PendingEffects, Write};
use super::election::Notification;
use super::follower::Following;
use super::leader::Leading;
use super::message::{Role, Txn, Vote, Zab, Zk};
use super::params::Config;
use super::recent::ServerEvents;
use super::serve::Clients;
use super::tree::Tree;
use super::view;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::declare;
use netsplit_parts::host::Envelope;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Resends the vote after a period without notifications.
    ResendNotification(u64),
    /// Ends the election, because no better vote arrived within `finalizeWait`.
    FinalizeWait(u64),
    /// Retries the connection to the leader.
    Connect(u64),
    /// Fires every half tick.
    Tick(u64),
    /// A contender pings its server or times out on it.
    Session,
    /// A contender's connection attempt times out.
    ConnectTimeout(u32),
    /// A contender connects to the next server.
    Reconnect(u32),
    /// A contender releases the lock.
    ReleaseLock(u64),
    /// A disconnected contender expires its session, unless it has had contact since this time.
    Expiry(Nanos),
}

pub(super) type ZkCtx<'a> = Context<'a, Envelope<Zk>, Timer, Write>;

/// A server of the ensemble.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    pub(super) id: NodeId,
    pub(super) peers: Vec<NodeId>,
    pub(crate) accepted_epoch: u64,
    /// The epoch of the last leader that this server synchronized with.
    pub(crate) current_epoch: u64,
    pub snapshot: Arc<Tree>,
    /// The transactions after the snapshot.
    pub log: Chunked<Txn>,
    /// The data tree, with every transaction applied that is known to be committed.
    pub tree: Tree,
    /// The highest zxid known to be committed.
    pub(crate) commit: u64,
    /// Whether the server is looking, following or leading.
    pub role: Role,
    /// Whether the server accepts client requests.
    pub serving: bool,
    /// A counter of role changes, which identifies stale timers.
    pub(super) timer_epoch: u64,
    pub(super) connection_count: u64,
    pub(crate) vote: Vote,
    /// The election round (`logicalclock` in ZooKeeper).
    pub(crate) round: u64,
    /// The last notification from each peer.
    pub(super) notifications: Map<u32, Notification>,
    pub(super) notification_interval: Nanos,
    pub(super) last_notification: Nanos,
    pub(super) finalize_timer: Option<TimerId>,
    pub(super) following: Following,
    pub(super) leading: Leading,
    pub(super) clients: Clients,
    /// The number of sessions expired in this incarnation.
    pub(super) expiries: u64,
    pub(super) pending: PendingEffects,
    /// The number of transactions truncated in this incarnation.
    pub truncated: u64,
    /// The number of snapshots received in this incarnation.
    pub snapshots: u64,
    pub(super) recent: DisplayOnly<ServerEvents>,
}

impl Server {
    /// Creates a server with an empty history.
    pub(crate) fn new(config: Arc<Config>, id: NodeId, peers: Vec<NodeId>) -> Self {
        Self {
            config,
            id,
            peers,
            accepted_epoch: 0,
            current_epoch: 0,
            snapshot: Arc::default(),
            log: Chunked::default(),
            tree: Tree::default(),
            commit: 0,
            role: Role::Looking,
            serving: false,
            timer_epoch: 0,
            connection_count: 0,
            vote: Vote { leader: id, epoch: 0, zxid: 0 },
            round: 0,
            notifications: Map::new(),
            notification_interval: 0,
            last_notification: 0,
            finalize_timer: None,
            following: Following::default(),
            leading: Leading::default(),
            clients: Clients::default(),
            expiries: 0,
            pending: PendingEffects::default(),
            truncated: 0,
            snapshots: 0,
            recent: DisplayOnly::default(),
        }
    }

    pub(super) fn majority(&self) -> usize {
        self.peers.len().div_ceil(2) + 1
    }

    /// The last zxid in its history.
    pub(crate) fn last_zxid(&self) -> u64 {
        let end = self.log.len();
        if end == 0 { self.snapshot.zxid } else { self.log.get(end - 1).map_or(0, |txn| txn.zxid) }
    }

    /// Returns the number of logged transactions up to and including `zxid`.
    pub(super) fn count_up_to(&self, zxid: u64) -> usize {
        let later = self.log.iter().rev().take_while(|txn| txn.zxid > zxid).count();
        self.log.len() - later
    }

    /// Whether this server is an established leader: a quorum has acknowledged its NEWLEADER.
    pub fn established(&self) -> bool {
        self.role == Role::Leading && self.serving
    }

    /// Returns the epoch that this server leads or is establishing, or 0.
    pub fn epoch(&self) -> u64 {
        self.leading.epoch
    }

    /// Returns the current leader, which may be this server.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        match self.role {
            Role::Looking => None,
            Role::Following => Some(self.following.leader),
            Role::Leading => Some(self.id),
        }
    }

    /// Handles a connection that the peer has closed.
    fn handle_close(&mut self, from: NodeId, connection: u64, ctx: &mut ZkCtx<'_>) {
        match self.role {
            Role::Following if self.following.leader == from && self.following.connection == connection => {
                self.handle_leader_disconnect(ctx);
            }
            Role::Leading
                if self
                    .leading
                    .learners
                    .get(&from.0)
                    .is_some_and(|learner| learner.connection == connection) =>
            {
                self.leading.learners.remove(&from.0);
            }
            _ => {}
        }
    }

    /// Abandons the current role and starts a leader election.
    pub(super) fn start_looking(&mut self, ctx: &mut ZkCtx<'_>) {
        match self.role {
            Role::Looking => {}
            Role::Following => {
                let close = Zk::Close(self.following.connection);
                ctx.send(self.following.leader, Envelope::Server(close));
            }
            Role::Leading => {
                for learner in self.learners(|_| true) {
                    self.drop_learner(NodeId(learner), ctx);
                }
                if self.serving {
                    let epoch = self.leading.epoch;
                    ctx.notable(|| Text::new("zk-stops-leading").with("epoch", epoch));
                }
            }
        }
        self.following = Following::default();
        self.leading = Leading::default();
        self.close_client_connections(ctx);
        self.serving = false;
        self.role = Role::Looking;
        self.start_election_round(ctx);
    }

    /// Applies committed transactions, fires watches and answers waiting clients.
    pub(super) fn apply_committed(&mut self, ctx: &mut ZkCtx<'_>) {
        let mut index = self.count_up_to(self.tree.zxid);
        while let Some(txn) = self.log.get(index).copied().filter(|txn| txn.zxid <= self.commit) {
            index += 1;
            let (answer, deleted) = self.tree.apply(&txn);
            self.handle_applied(&txn, answer, &deleted, ctx);
        }
    }
}

impl declare::Role<Member> for Server {
    fn keep_display_state(&mut self, crashed: &Self) {
        self.recent.commit_before_crash = crashed.commit.max(crashed.recent.commit_before_crash);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        (self.accepted_epoch, self.current_epoch) = (disk.accepted_epoch, disk.current_epoch);
        (self.snapshot, self.log) = (Arc::clone(&disk.snapshot), disk.log.clone());
        self.tree = (*self.snapshot).clone();
        self.commit = self.snapshot.zxid;
        true
    }

    fn start(&mut self, disk: &Disk, ctx: &mut ZkCtx<'_>) {
        self.recall(disk);
        self.start_looking(ctx);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Zk>, ctx: &mut ZkCtx<'_>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(&request, ctx),
            Envelope::Client(_) => {}
            Envelope::Server(Zk::Notification(vote, round, role)) => {
                self.handle_notification(from, vote, round, role, ctx)
            }
            Envelope::Server(Zk::Zab(connection, sequence, message)) => match message {
                // Only followers send these messages.
                Zab::FollowerInfo(_)
                | Zab::AckEpoch(..)
                | Zab::Ack(_)
                | Zab::Request(..)
                | Zab::Revalidate(_, _, None) => {
                    self.handle_learner_message(from, connection, sequence, message, ctx)
                }
                Zab::Ping(_) | Zab::Sync(..) if self.role == Role::Leading => {
                    self.handle_learner_message(from, connection, sequence, message, ctx);
                }
                _ => self.handle_leader_message(from, connection, sequence, message, ctx),
            },
            Envelope::Server(Zk::Close(connection)) => self.handle_close(from, connection, ctx),
            Envelope::Server(Zk::Session(message)) => self.handle_contender_message(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut ZkCtx<'_>) {
        match timer {
            Timer::ResendNotification(timer_epoch) if timer_epoch == self.timer_epoch => {
                self.resend_notifications(ctx)
            }
            Timer::FinalizeWait(timer_epoch) if timer_epoch == self.timer_epoch => {
                self.finalize_election(ctx)
            }
            Timer::Connect(timer_epoch) if timer_epoch == self.timer_epoch => self.connect(ctx),
            Timer::Tick(timer_epoch) if timer_epoch == self.timer_epoch => {
                self.sync(ctx);
                self.compact_log(ctx);
                self.send_delayed_events(ctx);
                match self.role {
                    Role::Looking => return,
                    Role::Following => self.follower_tick(ctx),
                    Role::Leading => self.leader_tick(ctx),
                }
                if timer_epoch == self.timer_epoch {
                    ctx.set_timer(self.config.tick / 2, timer);
                }
            }
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut ZkCtx<'_>) {
        if self.peers.contains(&peer) {
            match self.role {
                Role::Following if self.following.leader == peer => self.handle_leader_disconnect(ctx),
                Role::Leading => self.drop_learner(peer, ctx),
                _ => {}
            }
        } else {
            self.drop_client(peer);
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut ZkCtx<'_>) {
        self.handle_synced(ticket, ctx);
    }

    fn demand(&self, _: NodeId, _: &Envelope<Zk>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        Digest::new()
            .add(self.accepted_epoch)
            .add(self.current_epoch)
            .add(self.commit)
            .add((self.role as u64) << 1 | u64::from(self.serving))
            .add(self.round)
            .add(u64::from(self.vote.leader.0) << 32 | self.timer_epoch)
            .add(self.tree.digest())
            .all(self.log.iter().rev().take(64).map(Txn::digest))
            .add(self.last_zxid())
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, status, detail)
    }
}
