//! A Raft server: the replicated log, the key-value state machine on top of it, and client requests.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Action, Ctx, Node, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Window;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData};

use super::{Config, Reads, view};
use netsplit_parts::client::{Answer, Client, ClientMessage, Request};
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::raft::scene::RecentAccesses;
use netsplit_parts::raft::{
    Command, Disk, Members, Payload, PlantedBug, Raft, RaftConfig, RaftCtx, Replica, Role, Timer,
};
use netsplit_parts::store::{Applied, Store};

/// A step in a client operation that a server took during the current event, recorded for the invariant
/// checker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClientStep {
    /// A client's operation arrived at a leader: (client, number, key).
    Arrived(NodeId, u64, u64),
    /// A command took effect: (index, client, number).
    Applied(u64, NodeId, u64),
    /// A write was acknowledged: (index, term, key).
    Acknowledged(u64, u64, u64),
    /// A read was answered from the state at a log index: (index, client, number, key).
    Answered(u64, NodeId, u64, u64),
}

#[derive(Clone, Debug)]
pub struct Server {
    config: Arc<Config>,
    /// The consensus module and its log.
    pub replica: Replica,
    /// The state machine.
    pub(crate) store: Store,
    /// The index of the last entry applied to the state machine (`lastApplied`).
    pub(crate) applied: u64,
    /// Client requests that are waiting for their entry to be applied, by log index.
    pending_commands: Window<Request>,
    /// Reads that are waiting for the leader to confirm its leadership, by read id.
    pending_reads: Window<Request>,
    last_read_id: u64,
    pub(super) accesses: RecentAccesses,
    /// The round-robin counter for [`Self::redirect_target`].
    redirect_counter: u32,
    /// The number of events handled.
    pub(crate) events: u64,
    /// The server's actions during the current event.
    pub(crate) client_steps: Vec<ClientStep>,
}

type ServerCtx<'a> = Ctx<'a, Server>;

/// Runs `run` in a context that wraps the consensus module's messages.
fn with_raft_ctx<R>(ctx: &mut ServerCtx<'_>, run: impl FnOnce(&mut RaftCtx<'_>) -> R) -> R {
    ctx.scoped(0, &Envelope::Server, &|timer| timer, &|write| write, run)
}

impl Server {
    /// Creates a server with the initial cluster configuration.
    pub fn new(me: NodeId, config: Arc<Config>, rules: Arc<RaftConfig>, initial: Members) -> Self {
        Self {
            replica: Replica::new(me, rules, initial),
            config,
            store: Store::default(),
            applied: 0,
            pending_commands: Window::default(),
            pending_reads: Window::default(),
            last_read_id: 0,
            accesses: RecentAccesses::default(),
            redirect_counter: 0,
            events: 0,
            client_steps: Vec::new(),
        }
    }

    pub(super) fn longest_timeout(&self) -> Nanos {
        self.config.election_max.max(self.config.election_min)
    }

    fn begin_event(&mut self) {
        self.events += 1;
        self.client_steps.clear();
        self.replica.begin_event();
    }

    /// Applies committed entries, answers the clients waiting for them, and takes a snapshot if one is due.
    fn apply_committed(&mut self, ctx: &mut ServerCtx<'_>) {
        if let Some(snapshot) = self.replica.snapshot_to_load.take()
            && let Some(store) = snapshot.state.downcast_ref::<Store>()
        {
            self.store = store.clone();
            self.applied = snapshot.index;
        }
        // Snapshot before applying new entries, so that the invariant checker sees each entry before it is
        // compacted.
        if self.replica.wants_snapshot(self.applied) {
            let mut state = self.store.clone();
            if self.config.broken == PlantedBug::SnapshotWithoutSessions {
                state.clear_sessions();
            }
            let index = self.applied;
            let digest = state.digest();
            let bytes = state.bytes();
            with_raft_ctx(ctx, |ctx| self.replica.compact(index, digest, bytes, Arc::new(state), ctx));
        }
        if self.replica.role != Role::Leader {
            self.pending_commands = Window::default();
            self.pending_reads = Window::default();
        }
        while self.applied < self.replica.commit
            && let Some(entry) = self.replica.log.get(self.applied + 1).copied()
        {
            self.applied += 1;
            if let Payload::Command(command) = entry.payload {
                self.apply(entry.term, &command, ctx);
            }
        }
        for read in std::mem::take(&mut self.replica.ready_reads) {
            if let Some(request) = self.pending_reads.remove(read) {
                self.answer_read(&request, ctx);
            }
        }
    }

    fn apply(&mut self, term: u64, command: &Command, ctx: &mut ServerCtx<'_>) {
        let operation = command.operation;
        if self.config.broken == PlantedBug::NoSessions {
            self.store.clear_sessions();
        }
        let applied = self.store.apply(command.client.0, &operation);
        if let Applied::Fresh(_) = applied {
            self.client_steps.push(ClientStep::Applied(self.applied, command.client, operation.number));
            let is_failed_cas = applied == Applied::Fresh(Some(0));
            if operation.function != Function::Read && !is_failed_cas {
                self.accesses.record_write(operation.key, self.applied, ctx.clock());
            }
        }
        let Some(request) = self.pending_commands.remove(self.applied) else { return };
        if operation.function == Function::Read {
            let number = operation.number;
            self.client_steps.push(ClientStep::Answered(self.applied, command.client, number, operation.key));
        } else if applied != Applied::Expired {
            self.client_steps.push(ClientStep::Acknowledged(self.applied, term, operation.key));
        }
        request.reply(applied.answer(), ctx);
    }

    fn answer_read(&mut self, request: &Request, ctx: &mut ServerCtx<'_>) {
        let operation = request.operation;
        self.client_steps.push(ClientStep::Answered(
            self.applied,
            request.client,
            operation.number,
            operation.key,
        ));
        self.accesses.record_read(request, self.applied, ctx.clock());
        request.reply(Answer::Ok(self.store.get(operation.key)), ctx);
    }

    /// Picks a member to redirect a client to, if this server is outside the configuration. It rotates
    /// through the members that it knows, because clients know only the initial servers.
    fn redirect_target(&mut self) -> Option<NodeId> {
        if !self.replica.is_excluded() {
            return None;
        }
        let others = self.replica.peers();
        self.redirect_counter += 1;
        others.get(self.redirect_counter as usize % others.len().max(1)).copied()
    }

    fn handle_request(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        let operation = request.operation;
        let is_read = operation.function == Function::Read;
        let is_leader = self.replica.role == Role::Leader;
        // A leader appends no new entries during a leadership transfer.
        let needs_log_entry = !is_read || self.config.reads == Reads::Log;
        let redirect_to = if !is_leader {
            self.replica.leader
        } else if needs_log_entry {
            self.replica.transfer_target()
        } else {
            None
        };
        if !is_leader || redirect_to.is_some() {
            let redirect_to =
                redirect_to.filter(|leader| *leader != ctx.me()).or_else(|| self.redirect_target());
            let answer =
                redirect_to.map_or(Answer::Refused(Cause::Unavailable), |to| Answer::Redirect(Some(to)));
            request.reply(answer, ctx);
            return;
        }
        // An applied command is already committed, so a retry gets the cached answer at once (dissertation,
        // 6.3).
        if self.config.broken != PlantedBug::NoSessions
            && let Some(answer) = self.store.cached_answer(request.client.0, operation.number)
        {
            request.reply(Answer::Ok(answer), ctx);
            return;
        }
        self.client_steps.push(ClientStep::Arrived(request.client, operation.number, operation.key));
        match self.config.reads {
            Reads::LeaderLocal if is_read => self.answer_read(&request, ctx),
            Reads::ReadIndex | Reads::Lease if is_read => {
                self.last_read_id += 1;
                self.pending_reads.add(self.last_read_id, request);
                with_raft_ctx(ctx, |ctx| self.replica.read(self.last_read_id, ctx));
            }
            _ => {
                // Register the request first, because the leader of a single-server cluster may commit
                // immediately.
                // It replaces an earlier request whose proposal was refused.
                let index = self.replica.log.last_index() + 1;
                self.pending_commands.remove(index);
                self.pending_commands.add(index, request);
                let command = Command { client: request.client, operation, tag: 0 };
                with_raft_ctx(ctx, |ctx| self.replica.propose(Payload::Command(command), ctx));
            }
        }
    }
}

impl Node for Server {
    type Message = Envelope<Raft>;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        self.begin_event();
        with_raft_ctx(ctx, |ctx| self.replica.start(disk, ctx));
        self.apply_committed(ctx);
    }

    fn keep_display_state(&mut self, crashed: Self) {
        self.replica.keep_display_state(&crashed.replica);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.replica.recall(disk);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Raft>, ctx: &mut Ctx<'_, Self>) {
        self.begin_event();
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => with_raft_ctx(ctx, |ctx| self.replica.receive(from, message, ctx)),
        }
        self.apply_committed(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.begin_event();
        with_raft_ctx(ctx, |ctx| self.replica.timer(timer, ctx));
        self.apply_committed(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.begin_event();
        with_raft_ctx(ctx, |ctx| self.replica.synced(ticket, ctx));
        self.apply_committed(ctx);
    }

    fn demand(&self, _: NodeId, _: &Envelope<Raft>) -> Nanos {
        self.config.service
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        self.begin_event();
        let accepted = with_raft_ctx(ctx, |ctx| match action.id.as_str() {
            "transfer_leadership" => self.replica.transfer_leadership(ctx),
            "remove_node" => self.replica.leave(ctx),
            "remove_silent" => self.replica.remove_silent(ctx),
            _ => false,
        });
        self.apply_committed(ctx);
        accepted
    }

    fn heap_bytes(&self) -> usize {
        // The log exists both in memory and on disk, and a snapshot holds an older copy of the store.
        let store_count = 1 + usize::from(self.replica.snapshot.is_some());
        2 * self.replica.log.heap_bytes() + store_count * self.store.heap_bytes()
    }

    fn digest(&self) -> u64 {
        Digest::new().add(self.replica.digest()).add(self.store.digest()).end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::node(self, status, detail)
    }
}

impl Overview for Server {
    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(servers, up)
    }

    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(servers, clients, context)
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        view::data(servers, up)
    }
}
