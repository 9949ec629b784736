//! An etcd member: the replicated log, the store on top of it, and pending requests. Any member accepts any
//! request. It forwards writes to the leader, and replies once it has applied them itself.
//!
//! etcd does not deduplicate requests, so its client library never resends a write whose outcome is unknown
//! ("etcd3 client design", Client Requirements; the "non-repeatable" retry policy). A member that knows no
//! leader holds proposals back. A request that is not applied within the request timeout (5 s plus two
//! election timeouts) fails with "request timed out" (`processInternalRaftRequestOnce` in
//! `server/etcdserver/v3_server.go`).
//!
//! A failed write to the log is fatal (`raftNode.start` in `server/etcdserver/raft.go`), so a member exits on
//! a full disk.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::core::{KeepaliveTimeout, NodeMeta};
use netsplit_sim::history::{Cause, Conditional, Function, Operation};
use netsplit_sim::node::Context;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::lessor::{KeepAliveRequest, Lessor};
use super::message::{Etcd, SessionMessage};
use super::params::{Config, PlantedBug};
use super::serve::{Reads, Watcher};
use super::startup::ActivePeers;
use super::store::{Event, Kind, LOCK, Store};
use super::turns::{Input, RaftLoop};
use crate::client::{Answer, Request};
use crate::host::Envelope;
use crate::raft::scene::RecentAccesses;
use crate::raft::{self, Command, Members, Payload, RaftCtx, Replica, Role, Write};

/// How often a member checks leases, unanswered reads and timeouts. etcd's lessor interval and
/// `readIndexRetryTime` are both 500 ms.
pub(super) const TICK: Nanos = 500 * MILLISECOND;

/// `RestartSec` in etcd's `contrib/systemd/etcd.service`.
const RESTART_DELAY: Nanos = 10 * SECOND;

/// The timers of members and of watch and lock clients.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    Raft(raft::Timer),
    /// A member's periodic housekeeping.
    Tick,
    /// A timer of a watch or lock client.
    Session(SessionTimer),
    /// A request reaches the request timeout.
    RequestTimeout,
    /// A restarted member counts its connected peers.
    CheckPeers,
}

/// The timers of a watch or lock client.
#[derive(Clone, Copy, Debug)]
pub enum SessionTimer {
    /// Checks that the member is still responding.
    Ping,
    /// Connects to the next member, unless this connection attempt has been superseded.
    Connect(u32),
    /// Checks whether this lease needs a keep-alive.
    KeepAlive(u64),
    /// Gives up this lease unless it has been renewed.
    Deadline(u64),
    /// Ends a period of holding the lock or resting. The counter identifies stale timers.
    Hold(u64),
}

/// Something that a member did during the current event, recorded for the invariant checker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberAction {
    /// A linearizable read arrived.
    ReadArrived { client: NodeId, number: u64 },
    /// A linearizable read was answered.
    ReadAnswered { client: NodeId, number: u64, revision: u64 },
    /// A write was acknowledged at this revision.
    Acknowledged(u64),
    /// This lease was revoked as expired, although it was still valid on this leader's clock.
    RevokedEarly(u64),
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Requester {
    Client(Request),
    Session(NodeId, u64),
}

/// The simulation context of members and of watch and lock clients.
pub type EtcdCtx<'a> = Context<'a, Envelope<Etcd>, Timer, Write>;

/// A member of the cluster.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    /// The consensus module and its log.
    pub replica: Replica,
    /// The state machine.
    pub store: Store,
    /// The index of the last entry applied to the store.
    pub applied: u64,
    /// The highest index that an earlier incarnation applied, and the revision at that index.
    applied_before_crash: DisplayOnly<AppliedState>,
    /// Pending requests by id, with their arrival time and sender.
    pub(super) waiting: Map<u64, (Nanos, Requester)>,
    /// Proposals that wait until a leader is known.
    held_proposals: Vec<Command>,
    /// The number of requests that this incarnation has begun.
    requests: u64,
    pub(super) active_peers: ActivePeers,
    pub(super) raft_loop: RaftLoop,
    pub(super) reads: Reads,
    /// Recent reads and writes, for display.
    pub accesses: RecentAccesses,
    pub(super) watchers: Vec<Watcher>,
    /// The time since which each client's progress requests have gone unanswered, by node number.
    pub(super) watch_stalled_since: Map<u32, Nanos>,
    /// The revision up to which watchers have been notified.
    pub(super) notified: u64,
    /// The expiry times of the leases.
    pub lessor: Lessor,
    /// The number of events handled.
    pub events: u64,
    /// The member's incarnation number.
    pub incarnation: u32,
    /// The member's actions during the current event.
    pub recent_actions: Vec<MemberAction>,
    /// The changes applied during the current event.
    pub recent_changes: Vec<Event>,
}

/// How far a member has applied its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, PartialOrd, Ord)]
struct AppliedState {
    pub index: u64,
    pub revision: u64,
}

/// Runs `run` in a context that wraps the consensus module's messages and timers.
pub(super) fn with_raft_ctx<R>(ctx: &mut EtcdCtx<'_>, run: impl FnOnce(&mut RaftCtx<'_>) -> R) -> R {
    ctx.scoped(0, &|message| Envelope::Server(Etcd::Raft(message)), &Timer::Raft, &|write| write, run)
}

/// Sends a message to a member, or to a watch or lock client.
pub fn say(to: NodeId, message: Etcd, ctx: &mut EtcdCtx<'_>) {
    ctx.send(to, Envelope::Server(message));
}

impl Server {
    /// Creates a member with the initial cluster configuration.
    pub fn new(me: NodeId, config: Arc<Config>, initial: Members) -> Self {
        Self {
            replica: Replica::new(me, Arc::new(config.raft_config()), initial),
            config,
            store: Store::default(),
            applied: 0,
            applied_before_crash: DisplayOnly::default(),
            waiting: Map::new(),
            held_proposals: Vec::new(),
            requests: 0,
            active_peers: ActivePeers::new(),
            raft_loop: RaftLoop::default(),
            reads: Reads::default(),
            accesses: RecentAccesses::default(),
            watchers: Vec::new(),
            watch_stalled_since: Map::new(),
            notified: 0,
            lessor: Lessor::default(),
            events: 0,
            incarnation: 0,
            recent_actions: Vec::new(),
            recent_changes: Vec::new(),
        }
    }

    /// Configures the member's machine. `role` is the index of the members' node role.
    pub fn configure(&self, meta: &mut NodeMeta, role: u8) {
        meta.workers = 1;
        meta.sync_time = self.config.sync.clone();
        // `ConnReadTimeout` and `ConnWriteTimeout` (server/etcdserver/api/rafthttp/peer.go, v3.5).
        meta.keepalive_timeouts = vec![KeepaliveTimeout { peer_role: role, timeout: 5 * SECOND }];
    }

    fn applied_state(&self) -> AppliedState {
        AppliedState { index: self.applied, revision: self.store.revision }
    }

    /// Remembers the progress of the `crashed` incarnation for [`Self::displayed_revision`].
    pub fn keep_display_state(&mut self, crashed: &Self) {
        self.replica.keep_display_state(&crashed.replica);
        *self.applied_before_crash = crashed.applied_state().max(*crashed.applied_before_crash);
    }

    /// Returns the cluster's revision for display. It includes what members had applied before they crashed, unless the
    /// logs have lost those entries.
    pub fn displayed_revision<'a>(members: impl Iterator<Item = &'a Self> + Clone) -> u64 {
        let group: Vec<_> = members.clone().map(|member| &member.replica).collect();
        let commit = group.iter().map(|replica| replica.displayed_commit(&group)).max().unwrap_or(0);
        let states = members.flat_map(|it| [it.applied_state(), *it.applied_before_crash]);
        states.filter(|state| state.index <= commit).max().map_or(0, |state| state.revision)
    }

    /// Returns the number of open watches.
    pub fn watch_count(&self) -> usize {
        self.watchers.len()
    }

    /// Returns the number of linearizable reads that have not been answered yet.
    pub fn pending_reads(&self) -> usize {
        self.reads.len()
    }

    /// Returns the leader to send proposals to. There is none during a leadership transfer.
    pub(super) fn leader(&self) -> Option<NodeId> {
        if self.replica.transfer_target().is_some() { None } else { self.replica.leader }
    }

    pub(super) fn is_leader(&self) -> bool {
        self.replica.role == Role::Leader
    }

    /// Builds an internal command that no client is waiting for.
    pub(super) fn internal_command(&self, kind: Kind, key: u64) -> Command {
        let operation = Operation { number: 0, function: Function::Write, key, value: 0, expected: 0 };
        Command { client: self.replica.me(), operation, tag: kind as u64 }
    }

    pub(super) fn propose(&mut self, command: Command, ctx: &mut EtcdCtx<'_>) {
        self.submit(Input::Propose(command), ctx);
    }

    /// Proposes a command, forwards it to the leader, or holds it until there is a leader.
    pub(super) fn step(&mut self, command: Command, ctx: &mut EtcdCtx<'_>) {
        match self.leader() {
            Some(leader) if leader == self.replica.me() => {
                with_raft_ctx(ctx, |ctx| self.replica.propose(Payload::Command(command), ctx));
            }
            Some(leader) => say(leader, Etcd::Propose(command), ctx),
            None => self.held_proposals.push(command),
        }
    }

    fn begin_request(
        &mut self,
        kind: Kind,
        client: NodeId,
        operation: Operation,
        requester: Requester,
        ctx: &mut EtcdCtx<'_>,
    ) {
        self.requests += 1;
        // A restarted member replays its old commands, so their ids must differ from those of new requests.
        let prefix = u64::from(self.replica.me().0) << 20 | u64::from(ctx.incarnation() & 0xf_ffff);
        let id = prefix << 32 | self.requests;
        self.waiting.insert(id, (ctx.elapsed(), requester));
        // A command's tag is its request id, followed by one byte for its kind.
        self.propose(Command { client, operation, tag: id << 8 | kind as u64 }, ctx);
    }

    pub(super) fn request(&mut self, request: Request, ctx: &mut EtcdCtx<'_>) {
        let operation = request.operation;
        match operation.function {
            Function::Read => self.get(request, ctx),
            Function::Write | Function::Cas => {
                self.begin_request(Kind::Client, request.client, operation, Requester::Client(request), ctx);
            }
            _ => request.reply(Answer::Refused(Cause::Error), ctx),
        }
    }

    fn handle_session_request(
        &mut self,
        client: NodeId,
        number: u64,
        kind: Kind,
        argument: u64,
        ctx: &mut EtcdCtx<'_>,
    ) {
        let (key, value, expected) = match kind {
            Kind::Grant => (0, argument.max(self.config.min_ttl()), 0),
            Kind::Acquire => (LOCK | argument, u64::from(client.0), argument),
            Kind::Release => (LOCK | argument, 0, argument),
            _ => (argument, 0, 0),
        };
        let operation = Operation { number, function: Function::Write, key, value, expected };
        self.begin_request(kind, client, operation, Requester::Session(client, number), ctx);
    }

    pub(super) fn handle_talk(&mut self, from: NodeId, talk: SessionMessage, ctx: &mut EtcdCtx<'_>) {
        match talk {
            SessionMessage::Request { number, kind, argument } => {
                self.handle_session_request(from, number, kind, argument, ctx)
            }
            SessionMessage::KeepAlive(lease) => {
                if !self.is_leader()
                    && let Some(leader) = self.replica.leader
                {
                    say(leader, Etcd::ForwardedKeepAlive(from, lease, None), ctx);
                } else {
                    self.keep_alive(KeepAliveRequest { client: from, via: self.replica.me(), lease }, ctx);
                }
            }
            SessionMessage::Watch { watch: watch_id, key, start_revision: start } => {
                self.watch(from, watch_id, key, start, ctx)
            }
            SessionMessage::WatchProgressRequest(watch_id) => self.progress(from, watch_id, ctx),
            SessionMessage::Response { .. }
            | SessionMessage::KeepAliveResponse { .. }
            | SessionMessage::WatchEvents { .. }
            | SessionMessage::Compacted { .. } => {}
        }
    }

    pub(super) fn begin_event(&mut self) {
        self.events += 1;
        self.recent_actions.clear();
        self.recent_changes.clear();
        self.replica.begin_event();
    }

    /// Applies committed entries and answers the clients waiting for them.
    pub(super) fn apply_committed(&mut self, ctx: &mut EtcdCtx<'_>) {
        let leader_term = self.is_leader().then_some(self.replica.term);
        if self.lessor.term.is_some() && self.lessor.term != leader_term {
            self.demote();
        }
        if let Some(snapshot) = self.replica.snapshot_to_load.take()
            && let Some(store) = snapshot.state.downcast_ref::<Store>()
        {
            self.store = store.clone();
            self.applied = snapshot.index;
        }
        if self.replica.wants_snapshot(self.applied) {
            let (index, state) = (self.applied, self.store.clone());
            let (digest, bytes) = (state.digest(), state.bytes());
            with_raft_ctx(ctx, |ctx| self.replica.compact(index, digest, bytes, Arc::new(state), ctx));
        }
        while self.applied < self.replica.commit
            && let Some(entry) = self.replica.log.get(self.applied + 1).copied()
        {
            self.applied += 1;
            match entry.payload {
                Payload::Noop if leader_term == Some(entry.term) => self.promote(ctx),
                Payload::Command(command) => self.apply(&command, ctx),
                Payload::Noop | Payload::Members(_) => {}
            }
        }
        self.answer_ready_reads(ctx);
        self.notify(ctx);
        if self.leader().is_some() {
            for command in std::mem::take(&mut self.held_proposals) {
                self.propose(command, ctx);
            }
        }
        self.note_save(ctx);
        if ctx.disk_is_full() && self.replica.has_unwritten_state() {
            ctx.notable(|| Text::new("etcd-exits-disk-full"));
            ctx.exit(RESTART_DELAY);
        }
    }

    fn apply(&mut self, command: &Command, ctx: &mut EtcdCtx<'_>) {
        let before = self.store.revision;
        let unchecked = self.config.broken == PlantedBug::SkipsTxnCompare && !self.is_leader();
        let done = self.store.apply(self.applied, command, unchecked);
        self.recent_changes.extend(self.store.since(before + 1));
        let kind = Kind::of(command);
        if kind == Kind::Client && self.store.revision > before {
            self.accesses.record_write(command.operation.key, self.applied, ctx.clock());
        }
        match kind {
            Kind::Grant => self.track_lease(self.applied, ctx),
            Kind::Revoke | Kind::Expire if done.ok => self.untrack_lease(command.operation.key, kind, ctx),
            Kind::Compact if done.ok && self.is_leader() => {
                let revision = self.store.compacted;
                ctx.note(|| Text::new("etcd-compacts").with("revision", revision));
            }
            _ => {}
        }
        let Some((_, requester)) = self.waiting.remove(&(command.tag >> 8)) else { return };
        match requester {
            Requester::Client(request) => {
                self.recent_actions.push(MemberAction::Acknowledged(self.store.revision));
                let compared = request.operation.function == Function::Cas;
                request
                    .reply(Answer::Ok(Conditional::applied_if(done.ok).encode().filter(|_| compared)), ctx);
            }
            Requester::Session(client, number) => {
                let answer = SessionMessage::Response { number, result: done, revision: self.store.revision };
                say(client, Etcd::Session(answer), ctx);
            }
        }
    }

    /// Sets a timer for each request that times out before the next tick.
    pub(super) fn schedule_timeouts(&self, ctx: &mut EtcdCtx<'_>) {
        let (now, timeout) = (ctx.elapsed(), self.config.request_timeout());
        let arrivals = self.waiting.values().map(|(since, _)| *since).chain(self.reads.arrivals());
        for remaining in
            arrivals.map(|since| (since + timeout).saturating_sub(now)).filter(|remaining| *remaining < TICK)
        {
            ctx.set_timer(remaining, Timer::RequestTimeout);
        }
    }

    /// Fails the writes that have reached the request timeout. One that was never proposed has no effect; any other may still commit.
    pub(super) fn time_out_writes(&mut self, ctx: &mut EtcdCtx<'_>) {
        let (now, timeout) = (ctx.elapsed(), self.config.request_timeout());
        let has_timed_out = |since: Nanos| now.saturating_sub(since) >= timeout;
        let timed_out: Vec<(u64, Requester)> = self
            .waiting
            .iter()
            .filter(|(_, (since, _))| has_timed_out(*since))
            .map(|(id, (_, requester))| (*id, *requester))
            .collect();
        for (id, requester) in timed_out {
            self.waiting.remove(&id);
            let held_before = self.held_proposals.len();
            self.held_proposals.retain(|command| command.tag >> 8 != id);
            let Requester::Client(request) = requester else { continue };
            ctx.note(|| Text::new("etcd-request-timed-out").with("client", request.client));
            let answer =
                if self.held_proposals.len() < held_before { Answer::Refused } else { Answer::Unknown };
            request.reply(answer(Cause::Unavailable), ctx);
        }
    }
}
