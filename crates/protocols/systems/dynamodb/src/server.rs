//! A storage node, which holds partition replicas, or a log node, which holds only their logs.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{ClusterView, Detail, KeyLocation, NodeView, StoredData};

use super::directory::Directory;
use super::message::{Dynamo, Talk};
use super::params::Plan;
use super::replica::{Replica, Standing};
use super::router::Router;
use super::table::Stamp;
use super::watch::Watch;
use super::{data, scene, view};
use netsplit_parts::client::{Answer, Client, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::paxos;
use netsplit_parts::raft::TICKET_GROUP_SHIFT;
use netsplit_parts::roles;

roles! {
    /// A node of the service.
    pub enum Member(message: Envelope<Dynamo>, timer: Timer, disk: Disk, watch: Watch) {
        /// A storage node or a log node.
        storage: Server(Server) boxed,
        /// Forwards client requests.
        router: Router(Router),
        /// Holds a region's partition map and tracks the table's capacity.
        directory: Directory(Directory),
    }
}

/// How often a node checks its timeouts (ns).
const TICK: Nanos = 50 * MILLISECOND;

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A timer of a partition's Paxos log.
    Paxos(u32, paxos::Timer),
    /// The periodic tick.
    Tick,
    /// The previous leader's lease on this partition has expired.
    Alarm(u32),
    /// Router: the retry timeout of (request number, attempt).
    Again(u64, u32),
}

/// A disk write.
#[derive(Clone, Debug)]
pub enum Write {
    /// A write to a partition's log.
    Log(u32, paxos::Write),
    /// A replica's membership status.
    Standing(u32, Standing),
}

/// A node's disk, by partition. The items are rebuilt from the log.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// Logs.
    pub logs: Map<u32, paxos::Disk>,
    /// Each replica's membership status.
    pub standing: Map<u32, Standing>,
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Log(group, write) => {
                self.logs.get_or_insert_with(group, paxos::Disk::default).apply(write)
            }
            Write::Standing(group, standing) => drop(self.standing.insert(group, standing)),
        }
    }
}

/// A reply that a node sent in the last event, recorded for the invariant checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    /// It acknowledged the write in a slot.
    Acknowledged {
        /// The partition.
        group: u32,
        /// The slot.
        slot: u64,
        /// The item.
        key: u64,
        /// The version.
        stamp: Stamp,
    },
    /// It answered a strong read.
    StrongRead {
        /// The partition.
        group: u32,
        /// The item.
        key: u64,
        /// The version that it returned, or 0 for none.
        stamp: Stamp,
    },
    /// It answered an eventual read.
    Read {
        /// The partition.
        group: u32,
        /// Whether the node is a log replica.
        log_only: bool,
    },
}

/// The context in which a replica handles one event.
pub struct Turn<'a, 'b> {
    /// The node's elapsed time (ns).
    pub now: Nanos,
    /// The cluster layout.
    pub plan: &'a Plan,
    /// The replies sent in this event.
    pub deeds: &'a mut Vec<Deed>,
    pub(super) answered: &'a mut u64,
    pub(super) throttled: &'a mut u64,
    /// The node's context.
    pub ctx: &'a mut Ctx<'b, Member>,
}

impl Turn<'_, '_> {
    /// Sends a message.
    pub fn say(&mut self, to: NodeId, talk: Talk) {
        self.ctx.send(to, Envelope::Server(Dynamo::Talk(talk)));
    }
}

/// Redirects a client that contacted this node directly to a router in its region.
pub(super) fn redirect(request: &Request, plan: &Plan, ctx: &mut Ctx<'_, Member>) {
    let router = plan.regions[plan.region_of(ctx.me()) as usize].routers.first().copied();
    let answer = Answer::Redirect(router.or_else(|| plan.routers().first().copied()));
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

/// A storage node or a log node.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) plan: Arc<Plan>,
    /// Its region.
    pub region: u32,
    /// Whether it is a log node, which stores no items.
    pub log_only: bool,
    /// One replica per partition, in order, including partitions that it is not a member of yet.
    pub replicas: Vec<Replica>,
    /// The replies sent in the last event.
    pub deeds: Vec<Deed>,
    /// The number of operations served since it started.
    pub answered: u64,
    /// The number of operations throttled by a partition's limit.
    pub throttled: u64,
}

impl Server {
    pub(super) fn new(plan: Arc<Plan>, me: NodeId) -> Self {
        let region = plan.region_of(me);
        let log_only = plan.regions[region as usize].logs.contains(&me);
        let replicas = (0..plan.groups()).map(|group| Replica::new(&plan, group, me)).collect();
        Self { region, log_only, replicas, plan, deeds: Vec::new(), answered: 0, throttled: 0 }
    }

    /// Its replica of a partition.
    #[must_use]
    pub fn replica(&self, group: u32) -> Option<&Replica> {
        self.replicas.iter().find(|replica| replica.group == group)
    }

    /// Runs `act` on the replica of one partition, or on all replicas.
    fn act(
        &mut self,
        group: Option<u32>,
        ctx: &mut Ctx<'_, Member>,
        mut act: impl FnMut(&mut Replica, &mut Turn<'_, '_>),
    ) {
        self.deeds.clear();
        let plan = Arc::clone(&self.plan);
        let Self { deeds, answered, throttled, replicas, .. } = self;
        let mut turn = Turn { now: ctx.elapsed(), plan: &plan, deeds, answered, throttled, ctx };
        for replica in replicas.iter_mut().filter(|replica| group.is_none_or(|group| replica.group == group))
        {
            act(replica, &mut turn);
            replica.go_on(&mut turn);
        }
    }

    fn hear(&mut self, from: NodeId, talk: Talk, ctx: &mut Ctx<'_, Member>) {
        let group = talk.group(&self.plan);
        self.act(group, ctx, |replica, turn| match &talk {
            Talk::Routed(request, _, strong) => replica.request(request, *strong, turn),
            Talk::Held(_, said) => replica.held(from, *said, turn),
            Talk::Doubt(_) => replica.doubted(from, turn),
            Talk::Hears(_, hears) => replica.hears(Some((from, *hears)), turn),
            Talk::Welcome(_, slot) => replica.welcomed(*slot, turn),
            Talk::Changes(_, source, after, changes) => replica.changes(from, *source, *after, changes, turn),
            Talk::Got(to, _, place, again) => replica.got(*to, *place, *again, turn),
            Talk::Astray(to, _, leader) => replica.astray(*to, *leader, turn),
            _ => {}
        });
    }
}

/// The ticket of the sync that saves the initial standings, which nothing waits for.
const STANDING_TICKET: u64 = u64::MAX;

impl Role<Member> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.act(None, ctx, |replica, turn| replica.start(disk, turn));
        if ctx.incarnation() == 0 {
            // Without its standing on disk, a replica that restarts cannot tell that it may vote.
            ctx.sync(STANDING_TICKET);
        }
        ctx.set_timer(TICK, Timer::Tick);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.replicas.iter_mut().for_each(|replica| replica.recall(disk));
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Dynamo>, ctx: &mut Ctx<'_, Member>) {
        self.deeds.clear();
        match message {
            Envelope::Client(ClientMessage::Request(request)) => redirect(&request, &self.plan, ctx),
            Envelope::Client(_) => {}
            Envelope::Server(Dynamo::Talk(talk)) => self.hear(from, talk, ctx),
            Envelope::Server(Dynamo::Paxos(group, time, message)) => {
                let mut message = Some(message);
                self.act(Some(group), ctx, |replica, turn| {
                    if let Some(message) = message.take() {
                        replica.paxos(from, time, message, turn);
                    }
                });
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Paxos(group, timer) => self.act(Some(group), ctx, |replica, turn| {
                replica.log(turn, |core, ctx| core.timer(timer, ctx));
            }),
            Timer::Tick => {
                self.act(None, ctx, |replica, turn| {
                    replica.meter.add(0, turn.now);
                    replica.retry_writes(turn);
                    replica.settle(turn);
                    replica.doubt(turn);
                    replica.tend(turn);
                    replica.tell(turn);
                });
                ctx.set_timer(TICK, Timer::Tick);
            }
            Timer::Alarm(group) => self.act(Some(group), ctx, |_, _| {}),
            Timer::Again(..) => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        if ticket == STANDING_TICKET {
            return;
        }
        self.act(Some((ticket >> TICKET_GROUP_SHIFT) as u32), ctx, |replica, turn| {
            replica.log(turn, |core, ctx| core.synced(ticket, ctx));
        });
    }

    fn demand(&self, _: NodeId, _: &Envelope<Dynamo>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        Digest::new().all(self.replicas.iter().map(Replica::digest)).add(self.answered).end()
    }

    fn heap(&self) -> usize {
        self.replicas.iter().map(|replica| size_of::<Replica>() + replica.heap()).sum::<usize>() + 512
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, look, detail)
    }
}

impl Talk {
    /// The destination partition, numbered within the receiver's region.
    fn group(&self, plan: &Plan) -> Option<u32> {
        match self {
            Self::Routed(_, group, _)
            | Self::Held(group, _)
            | Self::Doubt(group)
            | Self::Hears(group, _)
            | Self::Welcome(group, _) => Some(*group),
            Self::Changes(to, ..) => Some(plan.local(*to).1),
            Self::Got(_, source, ..) | Self::Astray(_, source, _) => Some(plan.local(*source).1),
            _ => Some(u32::MAX),
        }
    }
}

impl Overview for Member {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::overview(nodes, up)
    }

    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::scene(nodes, clients, context)
    }

    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        data::data(nodes, up)
    }

    fn find(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        view::find(nodes, up, key)
    }
}
