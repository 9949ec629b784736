//! A spanserver, which has one replica of each group and one TrueTime clock.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{ClusterView, Detail, LaneBand, NodeBadge, NodeView, Text, localized};

use super::Config;
use super::leader::Stage;
use super::lease::Vote;
use super::library::Library;
use super::message::{GROUPS, Rpc, Spanner, group_name};
use super::replica::Replica;
use super::watch::Watch;
use netsplit_parts::client::{Answer, Client, ClientMessage};
use netsplit_parts::declare::{Role, gauge};
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::names;
use netsplit_parts::paxos;
use netsplit_parts::truetime::{Daemon, Interval, TrueTime};
use netsplit_parts::{measures, roles};

/// A node's simulation context.
pub(crate) type Context<'a> = Ctx<'a, Member>;

roles! {
    /// A server, or the library in a client's process.
    pub enum Member(message: Envelope<Spanner>, timer: Timer, disk: Disk, watch: Watch) {
        /// Has a replica of each group.
        spanserver: Server(Server),
        /// Carries out a client's transactions.
        library: Library(Library),
    }
}

/// How often a server checks its leases and timeouts.
const TICK: Nanos = 50 * MILLISECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    Paxos(u32, paxos::Timer),
    Tick,
    /// A commit wait or a waiting read in this group may be due.
    WaitExpired(u32),
    /// Client: the retry timeout of (operation number, attempt).
    Retry(u64, u32),
    /// Client: retry a group that had no leader, as (operation number, attempt, group).
    RetryGroup(u64, u32, u32),
    /// Client: this operation has timed out.
    OperationTimeout(u64),
}

#[derive(Clone, Debug)]
pub enum Write {
    Log(u32, paxos::Write),
    /// A lease vote in a group, or `None` to release it.
    Vote(u32, Option<Vote>),
}

/// A server's durable state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(crate) logs: Map<u32, paxos::Disk>,
    pub(crate) votes: Map<u32, Vote>,
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Log(group, write) => {
                self.logs.get_or_insert_with(group, paxos::Disk::default).apply(write)
            }
            Write::Vote(group, Some(vote)) => drop(self.votes.insert(group, vote)),
            Write::Vote(group, None) => drop(self.votes.remove(&group)),
        }
    }
}

/// The context in which a replica handles one event.
pub(crate) struct EventContext<'a, 'b> {
    /// The current TrueTime interval.
    pub now: Interval,
    pub time: TrueTime,
    pub config: &'a Config,
    /// The last known leader of each group.
    leaders: [Option<NodeId>; GROUPS],
    pub ctx: &'a mut Context<'b>,
}

impl EventContext<'_, '_> {
    pub(crate) fn send(&mut self, to: NodeId, rpc: Rpc) {
        self.ctx.send(to, Envelope::Server(Spanner::Rpc(rpc)));
    }

    /// Sends a message to a group's leader. If none is known, the message is dropped and a timeout recovers
    /// from that.
    pub(crate) fn send_to_leader(&mut self, group: u32, rpc: Rpc) {
        if let Some(leader) = self.leaders.get(group as usize).copied().flatten() {
            self.send(leader, rpc);
        }
    }
}

#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    pub(super) time: TrueTime,
    daemon: Daemon,
    /// Its replicas, by group.
    pub replicas: Vec<Replica>,
    /// The TrueTime interval and the local clock reading at the last event.
    pub(super) last_reading: (Interval, Nanos),
}

/// Moves an interval from the local clock reading at which it was taken to a later one.
pub(super) fn advanced((interval, read_at): (Interval, Nanos), clock: Nanos) -> Interval {
    let advance = |time: Nanos| (time + clock).saturating_sub(read_at);
    Interval { earliest: advance(interval.earliest), latest: advance(interval.latest) }
}

impl Server {
    pub(super) fn new(config: Arc<Config>, me: NodeId, nodes: u32) -> Self {
        let replicas = (0..config.groups).map(|group| Replica::new(group, me, nodes, &config)).collect();
        Self {
            time: config.time(me),
            daemon: Daemon::default(),
            config,
            replicas,
            last_reading: (Interval::default(), 0),
        }
    }

    /// Its TrueTime interval, advanced from its last event to when its local clock shows `clock`.
    pub(super) fn interval_at(&self, clock: Nanos) -> Interval {
        advanced(self.last_reading, clock)
    }

    /// Runs `action` on the replica of one group, or on all replicas.
    fn with_replicas(
        &mut self,
        group: Option<u32>,
        ctx: &mut Context<'_>,
        mut action: impl FnMut(&mut Replica, &mut EventContext<'_, '_>),
    ) {
        let (now, time) = (self.daemon.now(&self.time, ctx), self.time);
        self.last_reading = (now, ctx.clock());
        let mut leaders = [None; GROUPS];
        for (leader, replica) in leaders.iter_mut().zip(&self.replicas) {
            *leader = replica.core.leader;
        }
        let config = Arc::clone(&self.config);
        let mut event = EventContext { now, time, config: &config, leaders, ctx };
        for replica in
            self.replicas.iter_mut().filter(|replica| group.is_none_or(|group| replica.group == group))
        {
            action(replica, &mut event);
            replica.after_event(&mut event);
        }
    }
}

impl Role<Member> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut Context<'_>) {
        if ctx.incarnation() > 0 && disk.logs.is_empty() && disk.votes.is_empty() {
            ctx.note(|| Text::new("spanner-starts-empty"));
        }
        self.with_replicas(None, ctx, |replica, event| {
            replica.start(disk, event);
            replica.tick(event);
        });
        ctx.set_timer(TICK, Timer::Tick);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.replicas.iter_mut().for_each(|replica| replica.recall(disk));
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Spanner>, ctx: &mut Context<'_>) {
        let message = match message {
            Envelope::Server(message) => message,
            Envelope::Client(ClientMessage::Request(request)) => {
                // Client requests belong to the client's own library.
                return request.reply(Answer::Redirect(Some(request.client)), ctx);
            }
            Envelope::Client(_) => return,
        };
        let group = match &message {
            Spanner::Rpc(rpc) => rpc.group(),
            Spanner::Paxos(group, _) => *group,
        };
        let mut message = Some(message);
        self.with_replicas(Some(group), ctx, |replica, event| match message.take() {
            Some(Spanner::Paxos(_, message)) => replica.handle_paxos(from, message, event),
            Some(Spanner::Rpc(rpc)) => match rpc {
                Rpc::LeaseRequest(..) | Rpc::LeaseVote(..) | Rpc::ReleaseLeaseVote(_) => {
                    replica.handle_lease_message(from, &rpc, event)
                }
                Rpc::SafeTimeRequest(..) | Rpc::SafeTime(..) => replica.handle_safe_time(from, &rpc, event),
                Rpc::SnapshotRead(txn, _, keys, timestamp) => {
                    replica.queue_snapshot_read(from, txn, keys, timestamp, event)
                }
                rpc => replica.handle_transaction_message(from, rpc, event),
            },
            None => {}
        });
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Paxos(group, timer) => self.with_replicas(Some(group), ctx, |replica, event| {
                replica.with_paxos(event, |core, ctx| core.timer(timer, ctx));
            }),
            Timer::Tick => {
                self.with_replicas(None, ctx, Replica::tick);
                ctx.set_timer(TICK, Timer::Tick);
            }
            Timer::WaitExpired(group) => self.with_replicas(Some(group), ctx, |_, _| {}),
            Timer::Retry(..) | Timer::RetryGroup(..) | Timer::OperationTimeout(_) => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Context<'_>) {
        self.with_replicas(None, ctx, |replica, event| replica.synced(ticket, event));
    }

    fn demand(&self, _: NodeId, _: &Envelope<Spanner>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        Digest::new().all(self.replicas.iter().map(Replica::digest)).end()
    }

    fn heap_bytes(&self) -> usize {
        self.replicas.iter().map(|replica| size_of::<Replica>() + replica.heap_bytes()).sum()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        super::view::server(self, status, detail)
    }
}

measures! {
    /// Metrics over all running servers.
    pub(crate) struct Measured {
        /// Groups that have a leader.
        leaders: gauge(),
        /// Transactions in commit wait.
        commit_wait: gauge(),
        /// Prepared transactions whose outcome is unknown.
        prepared: gauge(),
        /// Transactions that wait for a lock.
        waiting: gauge(),
        /// The largest clock uncertainty (ms).
        uncertainty: gauge(),
        /// The largest lag of any replica's safe time (s).
        unsafe_for: gauge(),
    }
}

impl Overview for Member {
    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::scene(servers, clients, context)
    }

    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let (mut view, mut measured) = (ClusterView::default(), Measured::default());
        let running = servers.iter().filter(|(index, _)| up[*index]);
        for (index, server) in running.filter_map(|(index, member)| Some((index, member.spanserver()?))) {
            let (interval, _) = server.last_reading;
            measured.uncertainty =
                measured.uncertainty.max((interval.latest - interval.earliest) as f64 / 2e6);
            for replica in &server.replicas {
                let (hue, name) = (replica.group + 1, group_name(replica.group));
                let unsafe_for = interval.earliest.saturating_sub(replica.store.safe_time());
                measured.unsafe_for = measured.unsafe_for.max(unsafe_for as f64 / 1e9);
                if let Some(leader_state) = &replica.leader_state {
                    measured.leaders += 1.0;
                    measured.waiting +=
                        leader_state.active.keys().filter(|txn| !leader_state.locks.has_all(**txn)).count()
                            as f64;
                    for lock in leader_state.locks.all.iter().filter(|lock| !lock.held) {
                        view.bands.push(LaneBand {
                            lane: "commit_wait",
                            label: localized(
                                "phrase-waits-for-lock",
                                &[("transaction", &lock.txn.name()), ("key", &names::format_key(lock.key))],
                            ),
                            hue,
                        });
                        view.badges
                            .push(NodeBadge { node: lock.txn.node(replica.nodes).0, id: "waits_for_a_lock" });
                    }
                    let prepared = |active: &&super::leader::ActiveTxn| active.stage == Stage::Prepared;
                    measured.prepared += leader_state.active.values().filter(prepared).count() as f64;
                    view.bands.push(LaneBand {
                        lane: "leaders",
                        label: format!("{name}: n{}", index + 1),
                        hue,
                    });
                }
                if let Some(record) = replica.commit_wait() {
                    measured.commit_wait += 1.0;
                    view.bands.push(LaneBand {
                        lane: "commit_wait",
                        label: localized("phrase-in-commit-wait", &[("transaction", &record.txn.name())]),
                        hue,
                    });
                }
            }
        }
        view.values = measured.values();
        view
    }
}
