//! A spanserver, which has one replica of each group and one TrueTime clock.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{ClusterView, Detail, NodeView, localized};

use super::Config;
use super::lease::Vote;
use super::library::Library;
use super::message::{GROUPS, Spanner, Talk, group_name};
use super::reign::Stage;
use super::replica::Replica;
use super::watch::Watch;
use netsplit_parts::client::{Answer, Client, ClientMessage, Reply};
use netsplit_parts::declare::{Role, gauge};
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::names;
use netsplit_parts::paxos;
use netsplit_parts::truetime::{Daemon, Interval, TrueTime};
use netsplit_parts::{measures, roles};

/// A node's simulation context.
pub type Context<'a> = Ctx<'a, Member>;

roles! {
    /// A server, or the library in a client's process.
    pub enum Member(message: Envelope<Spanner>, timer: Timer, disk: Disk, watch: Watch) {
        /// Has a replica of each group.
        spanserver: Server(Server),
        /// Carries out a client's transactions.
        library: Library(Library),
    }
}

/// How often a server checks its leases and timeouts (ns).
const TICK: Nanos = 50 * MILLISECOND;

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A timer of a group's Paxos log.
    Paxos(u32, paxos::Timer),
    /// The periodic tick.
    Tick,
    /// A commit wait or a waiting read in this group may be due.
    Alarm(u32),
    /// Client: the retry timeout of (operation number, attempt).
    Again(u64, u32),
    /// Client: retry a group that had no leader, as (operation number, attempt, group).
    Soon(u64, u32, u32),
    /// Client: this operation has timed out.
    Patience(u64),
}

/// A disk write.
#[derive(Clone, Debug)]
pub enum Write {
    /// A write to a group's log.
    Log(u32, paxos::Write),
    /// A lease vote in a group, or `None` to release it.
    Vote(u32, Option<Vote>),
}

/// A server's durable state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The log of each group.
    pub logs: Map<u32, paxos::Disk>,
    /// Its vote in each group.
    pub votes: Map<u32, Vote>,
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
pub struct Turn<'a, 'b> {
    /// The current TrueTime interval.
    pub now: Interval,
    /// The TrueTime settings.
    pub time: TrueTime,
    /// The settings.
    pub config: &'a Config,
    /// The last known leader of each group.
    leaders: [Option<NodeId>; GROUPS],
    /// The server's context.
    pub ctx: &'a mut Context<'b>,
}

impl Turn<'_, '_> {
    /// Sends a message.
    pub fn say(&mut self, to: NodeId, talk: Talk) {
        self.ctx.send(to, Envelope::Server(Spanner::Talk(talk)));
    }

    /// Sends a message to a group's leader. If none is known, the message is dropped and a timeout recovers
    /// from that.
    pub fn tell_leader(&mut self, group: u32, talk: Talk) {
        if let Some(leader) = self.leaders.get(group as usize).copied().flatten() {
            self.say(leader, talk);
        }
    }
}

/// A server.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    pub(super) time: TrueTime,
    daemon: Daemon,
    /// Its replicas, by group.
    pub replicas: Vec<Replica>,
    /// The TrueTime interval and the local clock reading at the last event (ns).
    pub(super) says: (Interval, Nanos),
}

impl Server {
    pub(super) fn new(config: Arc<Config>, me: NodeId, nodes: u32) -> Self {
        let replicas = (0..config.groups).map(|group| Replica::new(group, me, nodes, &config)).collect();
        Self {
            time: config.time(me),
            daemon: Daemon::default(),
            config,
            replicas,
            says: (Interval::default(), 0),
        }
    }

    /// Runs `act` on the replica of one group, or on all replicas.
    fn act(
        &mut self,
        group: Option<u32>,
        ctx: &mut Context<'_>,
        mut act: impl FnMut(&mut Replica, &mut Turn<'_, '_>),
    ) {
        let (now, time) = (self.daemon.now(&self.time, ctx), self.time);
        self.says = (now, ctx.clock());
        let mut leaders = [None; GROUPS];
        for (leader, replica) in leaders.iter_mut().zip(&self.replicas) {
            *leader = replica.core.leader;
        }
        let config = Arc::clone(&self.config);
        let mut turn = Turn { now, time, config: &config, leaders, ctx };
        for replica in
            self.replicas.iter_mut().filter(|replica| group.is_none_or(|group| replica.group == group))
        {
            act(replica, &mut turn);
            replica.go_on(&mut turn);
        }
    }
}

impl Role<Member> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut Context<'_>) {
        self.act(None, ctx, |replica, turn| {
            replica.start(disk, turn);
            replica.tick(turn);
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
                let (number, attempt) = (request.operation.number, request.attempt);
                let answer = Answer::Redirect(Some(request.client));
                let reply = Reply { number, attempt, answer, session: 0 };
                return ctx.send(request.client, ClientMessage::Reply(reply).into());
            }
            Envelope::Client(_) => return,
        };
        let group = match &message {
            Spanner::Talk(talk) => talk.group(),
            Spanner::Paxos(group, _) => *group,
        };
        let mut message = Some(message);
        self.act(Some(group), ctx, |replica, turn| match message.take() {
            Some(Spanner::Paxos(_, message)) => replica.paxos(from, message, turn),
            Some(Spanner::Talk(talk)) => match talk {
                Talk::AskLease(..) | Talk::LeaseVote(..) | Talk::Release(_) => {
                    replica.canvassed(from, &talk, turn)
                }
                Talk::AskSafe(..) | Talk::Safe(..) => replica.safe_time(from, &talk, turn),
                Talk::Snapshot(txn, _, keys, at) => replica.snapshot(from, txn, keys, at, turn),
                talk => replica.transact(from, talk, turn),
            },
            None => {}
        });
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Paxos(group, timer) => self.act(Some(group), ctx, |replica, turn| {
                replica.log(turn, |core, ctx| core.timer(timer, ctx));
            }),
            Timer::Tick => {
                self.act(None, ctx, Replica::tick);
                ctx.set_timer(TICK, Timer::Tick);
            }
            Timer::Alarm(group) => self.act(Some(group), ctx, |_, _| {}),
            Timer::Again(..) | Timer::Soon(..) | Timer::Patience(_) => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Context<'_>) {
        self.act(None, ctx, |replica, turn| replica.synced(ticket, turn));
    }

    fn demand(&self, _: NodeId, _: &Envelope<Spanner>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        Digest::new().all(self.replicas.iter().map(Replica::digest)).end()
    }

    fn heap(&self) -> usize {
        self.replicas.iter().map(|replica| size_of::<Replica>() + replica.heap()).sum()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        super::view::server(self, look, detail)
    }
}

measures! {
    /// Metrics over all running servers.
    pub struct Measured {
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
        let live = servers.iter().filter(|(at, _)| up[*at]);
        for (at, server) in live.filter_map(|(at, member)| Some((at, member.spanserver()?))) {
            let (says, _) = server.says;
            measured.uncertainty = measured.uncertainty.max((says.latest - says.earliest) as f64 / 2e6);
            for replica in &server.replicas {
                let (hue, name) = (replica.group + 1, group_name(replica.group));
                let unsafe_for = says.earliest.saturating_sub(replica.store.safe());
                measured.unsafe_for = measured.unsafe_for.max(unsafe_for as f64 / 1e9);
                if let Some(reign) = &replica.reign {
                    measured.leaders += 1.0;
                    measured.waiting +=
                        reign.open.keys().filter(|txn| !reign.locks.has_all(**txn)).count() as f64;
                    for lock in reign.locks.0.iter().filter(|lock| !lock.held) {
                        view.bands.push((
                            "commit_wait",
                            localized(
                                "phrase-waits-for-lock",
                                &[("transaction", &lock.txn.name()), ("key", &names::format_key(lock.key))],
                            ),
                            hue,
                        ));
                        view.held.push((lock.txn.node(replica.nodes).0, "waits_for_a_lock"));
                    }
                    let prepared = |open: &&super::reign::Open| open.stage == Stage::Prepared;
                    measured.prepared += reign.open.values().filter(prepared).count() as f64;
                    view.bands.push(("leaders", format!("{name}: n{}", at + 1), hue));
                }
                if let Some(waits) = replica.commit_wait() {
                    measured.commit_wait += 1.0;
                    view.bands.push((
                        "commit_wait",
                        localized("phrase-in-commit-wait", &[("transaction", &waits.txn.name())]),
                        hue,
                    ));
                }
            }
        }
        view.values = measured.values();
        view
    }
}
