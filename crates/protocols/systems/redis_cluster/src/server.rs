//! A server's state, and the dispatch of its messages and timers.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::disk::{Disk, NodesConf, SavedNode, Write};
use super::failover::Candidacy;
use super::message::{Header, Redis};
use super::migrate::KeyMigration;
use super::operator::Operator;
use super::persist::{Event, Persistence};
use super::replicate::{Dataset, WaitingWrite};
use super::slots::Slots;
use super::{Plan, Timer, Watch, remedy, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::host::Envelope;

pub(super) type ServerCtx<'a> = Ctx<'a, Server>;

/// `clusterCron` runs ten times a second.
pub(super) const CRON_INTERVAL: Nanos = 100 * MILLISECOND;
const CRON_PHASE: Purpose = Purpose::named("redis.phase");

/// A node's failure state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum State {
    /// Reachable.
    Reachable,
    /// PFAIL: it has not answered within the node timeout.
    Suspected,
    /// FAIL: a majority of the masters cannot reach it.
    Failed,
}

/// A server's record of a cluster node, which may be itself.
#[derive(Clone, Debug)]
pub(crate) struct Peer {
    pub(super) master: Option<u32>,
    pub(super) shard: u32,
    /// The version of its claim to its slots. Of two claims to a slot, the higher one wins.
    pub(super) config_epoch: u64,
    pub(super) offset: u64,
    pub(super) state: State,
    /// The time at which it was marked as FAIL.
    pub(super) failed_at: Nanos,
    /// Whether this server has opened its own connection to it.
    pub(super) has_link: bool,
    /// The time of the oldest unanswered PING.
    pub(super) ping_sent: Option<Nanos>,
    /// The time of the latest PING.
    pub(super) last_ping: Nanos,
    /// The time of its latest PONG, received directly or reported by gossip.
    pub(super) pong_received: Nanos,
    /// The time of its latest message of any kind.
    pub(super) data_received: Nanos,
    /// The masters that report it as failing, with the time of each one's latest report.
    pub(super) failure_reports: Map<u32, Nanos>,
    /// When this server last voted for one of its replicas.
    pub(super) voted_at: Option<Nanos>,
}

impl Peer {
    pub(super) fn new(master: Option<u32>, shard: u32, config_epoch: u64, now: Nanos) -> Self {
        Self {
            master,
            shard,
            config_epoch,
            offset: 0,
            state: State::Reachable,
            failed_at: 0,
            has_link: false,
            ping_sent: None,
            last_ping: 0,
            pong_received: now,
            data_received: now,
            failure_reports: Map::new(),
            voted_at: None,
        }
    }
}

/// The step to take once a write is on disk.
#[derive(Clone, Debug)]
pub(crate) enum AfterSync {
    Nothing,
    BroadcastConfig,
    RequestVotes,
    /// Send a vote to this replica.
    Vote(u32),
    Reply(Request, Answer),
}

#[derive(Clone, Debug)]
pub(crate) struct Server {
    pub(super) plan: Arc<Plan>,
    pub(super) id: u32,
    /// The highest epoch that it knows (`currentEpoch`). Each election uses a new one.
    pub(super) current_epoch: u64,
    /// The epoch in which it last voted (`lastVoteEpoch`).
    pub(super) last_vote_epoch: u64,
    pub(super) myself: Peer,
    pub(super) peers: Map<u32, Peer>,
    pub(super) slots: Slots,
    pub(super) migrating: Slots,
    pub(super) importing: Slots,
    /// The cluster's state is ok, as far as this server knows.
    pub(super) is_cluster_ok: bool,
    /// The last time at which it could not reach a majority of the masters.
    pub(super) last_in_minority: Option<Nanos>,
    pub(super) candidacy: Option<Candidacy>,
    /// Its master has failed, but its data is too old for an automatic failover.
    pub(super) too_stale: bool,
    /// The deadline for an operator's forced failover (ns of elapsed time).
    pub(super) forced_failover_deadline: Nanos,
    /// The number of times that `clusterCron` has run.
    pub(super) cron_count: u64,
    pub(super) gossip_count: u64,
    pub(super) data: Dataset,
    pub(super) disk: Persistence,
    pub(super) key_migration: Option<KeyMigration>,
    /// Commands that wait for the end of a MIGRATE.
    pub(super) blocked_commands: Vec<Request>,
    /// Writes that wait for replicas.
    pub(super) waiting_writes: Vec<WaitingWrite>,
    /// Whether it is a master that refuses writes because of `min-replicas-to-write`.
    pub(super) lacks_replicas: bool,
    pub(super) served: u64,
    /// The number of MOVED and ASK replies.
    pub(super) redirected: u64,
    /// The number of CLUSTERDOWN replies.
    pub(super) refused: u64,
    /// The key that the latest event set here.
    pub(super) last_set_key: Option<u64>,
    /// The redis-cli that an operator can run on this machine.
    pub(super) cli: Operator,
    /// The number of writes that full resynchronizations have discarded.
    pub(super) discarded: DisplayOnly<u64>,
}

impl Server {
    /// Creates a member of an existing cluster, or a spare that may join it.
    pub(super) fn new(plan: Arc<Plan>, id: u32) -> Self {
        let master = plan.master_of(id);
        let initial_peer = |node: u32| {
            let master = plan.master_of(node);
            Peer { has_link: true, ..Peer::new(master, master.unwrap_or(node), u64::from(node) + 1, 0) }
        };
        let is_spare = id >= plan.first;
        let peers =
            (0..plan.first).filter(|node| *node != id && !is_spare).map(|node| (node, initial_peer(node)));
        let replicas = (0..plan.first).filter(|node| plan.master_of(*node) == Some(id) && !is_spare);
        let myself = if is_spare { Peer::new(None, id, 0, 0) } else { initial_peer(id) };
        Self {
            id,
            current_epoch: if is_spare { 0 } else { u64::from(plan.first) },
            last_vote_epoch: 0,
            peers: peers.collect(),
            slots: if is_spare { Slots::none() } else { plan.initial_slots() },
            migrating: Slots::none(),
            importing: Slots::none(),
            is_cluster_ok: !is_spare,
            last_in_minority: None,
            candidacy: None,
            too_stale: false,
            forced_failover_deadline: 0,
            cron_count: 0,
            gossip_count: 0,
            data: Dataset::new(master.unwrap_or(id), replicas),
            disk: Persistence::default(),
            key_migration: None,
            blocked_commands: Vec::new(),
            waiting_writes: Vec::new(),
            lacks_replicas: false,
            served: 0,
            redirected: 0,
            refused: 0,
            last_set_key: None,
            cli: Operator::default(),
            discarded: DisplayOnly::new(0),
            myself,
            plan,
        }
    }

    /// The record of a node, which may be this server.
    pub(super) fn node(&self, node: u32) -> Option<&Peer> {
        if node == self.id { Some(&self.myself) } else { self.peers.get(&node) }
    }

    pub(super) fn node_mut(&mut self, node: u32) -> Option<&mut Peer> {
        if node == self.id { Some(&mut self.myself) } else { self.peers.get_mut(&node) }
    }

    pub(super) fn is_master(&self, node: u32) -> bool {
        self.node(node).is_some_and(|peer| peer.master.is_none())
    }

    pub(super) fn config_epoch(&self, node: u32) -> u64 {
        self.node(node).map_or(0, |peer| peer.config_epoch)
    }

    /// Whether it is a master.
    pub(crate) fn leads(&self) -> bool {
        self.myself.master.is_none()
    }

    /// Its master, or itself.
    pub(super) fn shard_master(&self) -> u32 {
        self.myself.master.unwrap_or(self.id)
    }

    /// The failure state of each master with slots.
    fn master_states(&self) -> impl Iterator<Item = State> {
        let nodes = self.peers.iter().map(|(node, peer)| (*node, peer)).chain([(self.id, &self.myself)]);
        nodes
            .filter(|(node, peer)| peer.master.is_none() && self.slots.count(*node) > 0)
            .map(|(_, peer)| peer.state)
    }

    /// The number of masters with slots.
    pub(super) fn master_count(&self) -> usize {
        self.master_states().count()
    }

    /// Whether most masters with slots are neither PFAIL nor FAIL.
    pub(super) fn reaches_majority(&self) -> bool {
        let states: Vec<State> = self.master_states().collect();
        states.iter().filter(|state| **state == State::Reachable).count() > states.len() / 2
    }

    /// The size of a majority of the masters with slots.
    pub(super) fn quorum(&self) -> usize {
        self.master_count() / 2 + 1
    }

    /// Writes `nodes.conf`, and continues with `follow_up` once it is on disk.
    pub(super) fn save_config(&mut self, follow_up: AfterSync, ctx: &mut ServerCtx<'_>) {
        let to_entry = |(node, peer): (u32, &Peer)| SavedNode {
            node,
            master: peer.master,
            shard: peer.shard,
            config_epoch: peer.config_epoch,
        };
        let nodes = self.peers.iter().map(|(node, peer)| (*node, peer)).chain([(self.id, &self.myself)]);
        let saved = NodesConf {
            epoch: self.current_epoch,
            last_vote: self.last_vote_epoch,
            nodes: nodes.map(to_entry).collect(),
            slots: self.slots.clone(),
            migrating: self.migrating.clone(),
            importing: self.importing.clone(),
        };
        self.write_or_exit(Write::NodesConf(Arc::new(saved)), ctx);
        self.run_after_sync(follow_up, ctx);
    }

    pub(super) fn run_follow_up(&mut self, follow_up: AfterSync, ctx: &mut ServerCtx<'_>) {
        match follow_up {
            AfterSync::Nothing => {}
            AfterSync::BroadcastConfig => self.broadcast_config(ctx),
            AfterSync::RequestVotes => self.request_votes(ctx),
            AfterSync::Vote(replica) => self.send_on_bus(replica, Redis::FailoverAuthAck(self.header()), ctx),
            AfterSync::Reply(request, answer) => request.reply(answer, ctx),
        }
    }

    /// Builds the header for cluster bus messages. A replica reports its master's slots and config epoch.
    pub(super) fn header(&self) -> Arc<Header> {
        let shard_master = self.shard_master();
        Arc::new(Header {
            epoch: self.current_epoch,
            config_epoch: self.config_epoch(shard_master),
            slots: self.slots.of(shard_master).into(),
            master: self.myself.master,
            shard: self.myself.shard,
            offset: self.data.offset,
        })
    }

    /// `clusterCron`, plus the tasks that Redis runs once a second.
    fn cron(&mut self, ctx: &mut ServerCtx<'_>) {
        self.cron_count += 1;
        let changed = self.check_peers(ctx);
        if self.cron_count.is_multiple_of(10) {
            self.replication_cron(ctx);
            self.sync_in_background(ctx);
        }
        self.expire_blocked_commands(ctx);
        self.handle_replica_failover(ctx);
        self.check_good_replicas(ctx);
        if changed || !self.is_cluster_ok {
            self.update_cluster_state(ctx);
        }
        ctx.set_timer(CRON_INTERVAL, Timer::Cron);
    }

    pub(super) fn handle(&mut self, event: Event, ctx: &mut ServerCtx<'_>) {
        match event {
            Event::Message(from, message) => self.dispatch(from, message, ctx),
            Event::Timer(Timer::Cron) => self.cron(ctx),
            Event::Timer(Timer::CommandTimeout(number)) => self.cli.handle_timeout(number, ctx),
            Event::ConnectionLost(peer) => {
                self.cli.handle_disconnect(peer, ctx);
                self.abort_migration_to(peer, ctx);
                self.data.replicas.remove(&peer.0);
                self.lose_master(peer, ctx);
            }
        }
    }

    fn lose_master(&mut self, peer: NodeId, ctx: &ServerCtx<'_>) {
        if self.myself.master == Some(peer.0) {
            self.data.disconnect(ctx.elapsed());
        }
    }

    fn dispatch(&mut self, from: NodeId, message: Envelope<Redis>, ctx: &mut ServerCtx<'_>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_command(request, ctx),
            Envelope::Client(_) => {}
            Envelope::Server(message) => match message {
                Redis::Psync(id, offset) => self.handle_psync(from.0, id, offset, ctx),
                Redis::FullResync(dump) => self.handle_full_resync(from.0, &dump, ctx),
                Redis::Continue(id, changes) => self.handle_partial_resync(from.0, id, &changes, ctx),
                Redis::Replicate(offset, change) => {
                    self.handle_replicated_change(from.0, offset, &change, ctx)
                }
                Redis::ReplicationPing => self.handle_master_ping(from.0, ctx),
                Redis::NoMasterLink => self.lose_master(from, ctx),
                Redis::ReplconfGetAck => {
                    ctx.send(from, Envelope::Server(Redis::ReplconfAck(self.data.offset)))
                }
                Redis::ReplconfAck(offset) => self.handle_ack(from.0, offset, ctx),
                Redis::Restore(number, items) => self.restore(from, number, &items, ctx),
                Redis::RestoreReply(number, succeeded) => self.finish_migrate(number, succeeded, ctx),
                Redis::ClusterNodes(number) => self.reply_with_nodes(from, number, ctx),
                Redis::SetSlot(number, span, setting) => self.set_slot(from, number, span, setting, ctx),
                Redis::GetKeysInSlot(number, span) => self.reply_with_keys(from, number, span, ctx),
                Redis::Migrate(number, target, keys) => self.migrate(from, number, target, &keys, ctx),
                Redis::ClusterNodesReply(..) | Redis::GetKeysInSlotReply(..) | Redis::StatusReply(..) => {
                    self.cli.handle_reply(message, self.plan.config.slots_at_once, ctx);
                }
                message => self.handle_bus_message(from.0, message, ctx),
            },
        }
    }
}

impl Node for Server {
    type Message = Envelope<Redis>;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut ServerCtx<'_>) {
        let is_spare = self.id >= self.plan.first && disk.saved.is_none();
        if ctx.incarnation() > 0 {
            self.recall(disk);
            self.peers.iter_mut().for_each(|(_, peer)| peer.has_link = false);
            self.is_cluster_ok = false;
            self.data.reset_replication(u64::from(self.id + 1) << 40 | u64::from(ctx.incarnation()) << 32);
        }
        if is_spare {
            ctx.notable(|| Text::new("redis-joins"));
            self.peers.insert(0, Peer { has_link: true, ..Peer::new(None, 0, 0, 0) });
            self.send_on_bus(0, Redis::Meet(self.header(), Vec::new().into()), ctx);
        }
        ctx.set_timer(ctx.draw(CRON_PHASE, 0) % CRON_INTERVAL, Timer::Cron);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        if let Some(saved) = &disk.saved {
            self.current_epoch = saved.epoch;
            self.last_vote_epoch = saved.last_vote;
            self.slots = saved.slots.clone();
            self.migrating = saved.migrating.clone();
            self.importing = saved.importing.clone();
            self.peers.clear();
            for entry in &saved.nodes {
                let peer = Peer::new(entry.master, entry.shard, entry.config_epoch, 0);
                if entry.node == self.id {
                    self.myself = peer;
                } else {
                    self.peers.insert(entry.node, peer);
                }
            }
        }
        self.data.items = disk.items.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Redis>, ctx: &mut ServerCtx<'_>) {
        self.enqueue(Event::Message(from, message), ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut ServerCtx<'_>) {
        self.enqueue(Event::Timer(timer), ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut ServerCtx<'_>) -> bool {
        match action.id.as_str() {
            "reshard" => self.cli.start_reshard(false, ctx),
            "drain" => self.cli.start_reshard(true, ctx),
            remedy::FORCE_FAILOVER => self.force_failover(ctx),
            remedy::FIX_SLOTS => self.cli.fix(self.open_slots(), ctx),
            _ => false,
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut ServerCtx<'_>) {
        self.sync_finished(ticket, ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut ServerCtx<'_>) {
        self.enqueue(Event::ConnectionLost(peer), ctx);
    }

    fn demand(&self, _: NodeId, _: &Envelope<Redis>) -> Nanos {
        self.plan.config.service
    }

    /// One thread handles all messages, so a slow command also holds up replication and the cluster bus.
    fn query_time(&self, message: &Envelope<Redis>) -> Option<Nanos> {
        Some(
            message.request().filter(|request| self.executes(request)).map_or(0, |request| request.work_draw),
        )
    }

    fn digest(&self) -> u64 {
        let peers = self.peers.iter().flat_map(|(node, peer)| {
            [
                u64::from(*node) << 8 | peer.state as u64,
                peer.config_epoch,
                peer.master.map_or(0, |master| u64::from(master) + 1),
            ]
        });
        let own_fields = [
            self.current_epoch,
            self.last_vote_epoch,
            self.myself.config_epoch,
            self.myself.master.map_or(0, |master| u64::from(master) + 1),
        ];
        let counts =
            [self.data.offset, self.data.items.len() as u64, self.served, self.redirected, self.refused];
        Digest::new()
            .all(own_fields)
            .all(peers)
            .all(counts)
            .add(u64::from(self.is_cluster_ok))
            .add(self.cli.digest())
            .end()
    }

    fn heap_bytes(&self) -> usize {
        let items: usize = self.data.items.values().map(|values| 40 + 8 * values.len()).sum();
        2_048 + self.peers.len() * 200 + 2 * items + self.data.backlog.heap_bytes() + self.disk.heap_bytes()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, status, detail)
    }
}
