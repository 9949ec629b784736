//! A storage node, which holds partition replicas, or a log node, which holds only their logs.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{ClusterView, Detail, KeyLocation, NodeView, StoredData};

use super::directory::Directory;
use super::message::{Dynamo, Rpc};
use super::params::Layout;
use super::replica::{MemberStatus, Replica};
use super::router::Router;
use super::table::Stamp;
use super::watch::Watch;
use super::{data, scene, view};
use netsplit_parts::client::{Answer, Client, ClientMessage, Request};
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

/// How often a node checks its timeouts.
const TICK: Nanos = 50 * MILLISECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    Paxos(u32, paxos::Timer),
    Tick,
    /// The previous leader's lease on this partition has expired.
    PreviousLeaseExpired(u32),
    /// Router: the retry timeout of (request number, attempt).
    Retry(u64, u32),
}

#[derive(Clone, Debug)]
pub enum Write {
    Log(u32, paxos::Write),
    Status(u32, MemberStatus),
}

/// A node's disk, by partition. The items are rebuilt from the log.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(crate) logs: Map<u32, paxos::Disk>,
    pub(crate) status: Map<u32, MemberStatus>,
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Log(partition, write) => {
                self.logs.get_or_insert_with(partition, paxos::Disk::default).apply(write)
            }
            Write::Status(partition, status) => drop(self.status.insert(partition, status)),
        }
    }
}

/// A reply that a node sent in the last event, recorded for the invariant checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SentReply {
    /// It acknowledged the write in a slot.
    Acknowledged {
        partition: u32,
        slot: u64,
        /// The item.
        key: u64,
        /// The version.
        stamp: Stamp,
    },
    StrongRead {
        partition: u32,
        /// The item.
        key: u64,
        /// The version that it returned, or 0 for none.
        stamp: Stamp,
    },
    Read {
        partition: u32,
        /// Whether the node is a log replica.
        log_only: bool,
    },
}

/// The context in which a replica handles one event.
pub(crate) struct EventContext<'a, 'b> {
    /// The node's elapsed time.
    pub now: Nanos,
    pub layout: &'a Layout,
    pub sent_replies: &'a mut Vec<SentReply>,
    pub(super) answered: &'a mut u64,
    pub(super) throttled: &'a mut u64,
    pub ctx: &'a mut Ctx<'b, Member>,
}

impl EventContext<'_, '_> {
    pub(crate) fn send(&mut self, to: NodeId, rpc: Rpc) {
        self.ctx.send(to, Envelope::Server(Dynamo::Rpc(rpc)));
    }
}

/// Redirects a client that contacted this node directly to a router in its region.
pub(super) fn redirect(request: &Request, layout: &Layout, ctx: &mut Ctx<'_, Member>) {
    let router = layout.regions[layout.region_of(ctx.me()) as usize].routers.first().copied();
    let answer = Answer::Redirect(router.or_else(|| layout.routers().first().copied()));
    request.reply(answer, ctx);
}

/// A storage node or a log node.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) layout: Arc<Layout>,
    pub(crate) region: u32,
    /// Whether it is a log node, which stores no items.
    pub(crate) log_only: bool,
    /// One replica per partition, in order, including partitions that it is not a member of yet.
    pub(crate) replicas: Vec<Replica>,
    /// The replies sent in the last event.
    pub(crate) sent_replies: Vec<SentReply>,
    /// The number of operations served since it started.
    pub(crate) answered: u64,
    /// The number of operations throttled by a partition's limit.
    pub(crate) throttled: u64,
}

impl Server {
    pub(super) fn new(layout: Arc<Layout>, me: NodeId) -> Self {
        let region = layout.region_of(me);
        let log_only = layout.regions[region as usize].logs.contains(&me);
        let replicas = (0..layout.groups()).map(|partition| Replica::new(&layout, partition, me)).collect();
        Self { region, log_only, replicas, layout, sent_replies: Vec::new(), answered: 0, throttled: 0 }
    }

    pub fn replica(&self, partition: u32) -> Option<&Replica> {
        self.replicas.iter().find(|replica| replica.partition == partition)
    }

    /// Runs `action` on the replica of one partition, or on all replicas.
    fn with_replicas(
        &mut self,
        partition: Option<u32>,
        ctx: &mut Ctx<'_, Member>,
        mut action: impl FnMut(&mut Replica, &mut EventContext<'_, '_>),
    ) {
        self.sent_replies.clear();
        let layout = Arc::clone(&self.layout);
        let Self { sent_replies, answered, throttled, replicas, .. } = self;
        let mut event =
            EventContext { now: ctx.elapsed(), layout: &layout, sent_replies, answered, throttled, ctx };
        for replica in replicas
            .iter_mut()
            .filter(|replica| partition.is_none_or(|partition| replica.partition == partition))
        {
            action(replica, &mut event);
            replica.after_event(&mut event);
        }
    }

    fn handle_rpc(&mut self, from: NodeId, rpc: Rpc, ctx: &mut Ctx<'_, Member>) {
        let partition = rpc.partition(&self.layout);
        self.with_replicas(partition, ctx, |replica, event| match &rpc {
            Rpc::RoutedRequest(request, _, strong) => replica.handle_request(request, *strong, event),
            Rpc::LeaseRenewed(_, grant) => replica.handle_lease_grant(from, *grant, event),
            Rpc::LeaderCheck(_) => replica.handle_pre_vote_request(from, event),
            Rpc::LeaderCheckResponse(_, hears_leader) => replica.handle_pre_vote(from, *hears_leader, event),
            Rpc::Welcome(_, slot) => replica.handle_welcome(*slot, event),
            Rpc::Changes(_, source, after, changes) => {
                replica.handle_changes(from, *source, *after, changes, event)
            }
            Rpc::ChangesAck(to, _, position, should_resume) => {
                replica.handle_stream_ack(*to, *position, *should_resume, event)
            }
            Rpc::NotLeader(to, _, leader) => replica.handle_stream_redirect(*to, *leader, event),
            _ => {}
        });
    }
}

/// The ticket of the sync that saves the initial statuses, which nothing waits for.
const STATUS_TICKET: u64 = u64::MAX;

impl Role<Member> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.with_replicas(None, ctx, |replica, event| replica.start(disk, event));
        if ctx.incarnation() == 0 {
            // Without its status on disk, a replica that restarts cannot tell that it may vote.
            ctx.sync(STATUS_TICKET);
        }
        ctx.set_timer(TICK, Timer::Tick);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.replicas.iter_mut().for_each(|replica| replica.recall(disk));
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Dynamo>, ctx: &mut Ctx<'_, Member>) {
        self.sent_replies.clear();
        match message {
            Envelope::Client(ClientMessage::Request(request)) => redirect(&request, &self.layout, ctx),
            Envelope::Client(_) => {}
            Envelope::Server(Dynamo::Rpc(rpc)) => self.handle_rpc(from, rpc, ctx),
            Envelope::Server(Dynamo::Paxos(partition, time, message)) => {
                let mut message = Some(message);
                self.with_replicas(Some(partition), ctx, |replica, event| {
                    if let Some(message) = message.take() {
                        replica.handle_paxos(from, time, message, event);
                    }
                });
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Paxos(partition, timer) => self.with_replicas(Some(partition), ctx, |replica, event| {
                replica.with_paxos(event, |core, ctx| core.timer(timer, ctx));
            }),
            Timer::Tick => {
                self.with_replicas(None, ctx, |replica, event| {
                    replica.meter.add(0, event.now);
                    replica.retry_writes(event);
                    replica.finish_copy_if_due(event);
                    replica.check_leader_timeout(event);
                    replica.repair_replicas(event);
                    replica.report_membership(event);
                });
                ctx.set_timer(TICK, Timer::Tick);
            }
            Timer::PreviousLeaseExpired(partition) => self.with_replicas(Some(partition), ctx, |_, _| {}),
            Timer::Retry(..) => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        if ticket == STATUS_TICKET {
            return;
        }
        self.with_replicas(Some((ticket >> TICKET_GROUP_SHIFT) as u32), ctx, |replica, event| {
            replica.with_paxos(event, |core, ctx| core.synced(ticket, ctx));
        });
    }

    fn demand(&self, _: NodeId, _: &Envelope<Dynamo>) -> Nanos {
        self.layout.config.service
    }

    fn query_time(&self, message: &Envelope<Dynamo>) -> Option<Nanos> {
        let Envelope::Server(Dynamo::Rpc(Rpc::RoutedRequest(request, partition, needs_leader))) = message
        else {
            return None;
        };
        let replica = self.replicas.iter().find(|replica| replica.partition == *partition)?;
        let executes = if *needs_leader {
            replica.leader_state.as_ref().is_some_and(|state| state.serves)
        } else {
            !replica.log_only
        };
        executes.then_some(request.work_draw)
    }

    fn digest(&self) -> u64 {
        Digest::new().all(self.replicas.iter().map(Replica::digest)).add(self.answered).end()
    }

    fn heap_bytes(&self) -> usize {
        self.replicas.iter().map(|replica| size_of::<Replica>() + replica.heap_bytes()).sum::<usize>() + 512
    }

    fn observe(&self, node_status: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, node_status, detail)
    }
}

impl Rpc {
    /// The destination partition, numbered within the receiver's region.
    fn partition(&self, layout: &Layout) -> Option<u32> {
        match self {
            Self::RoutedRequest(_, partition, _)
            | Self::LeaseRenewed(partition, _)
            | Self::LeaderCheck(partition)
            | Self::LeaderCheckResponse(partition, _)
            | Self::Welcome(partition, _) => Some(*partition),
            Self::Changes(to, ..) => Some(layout.local(*to).1),
            Self::ChangesAck(_, source, ..) | Self::NotLeader(_, source, _) => Some(layout.local(*source).1),
            // Other messages are not for replicas. `None` would select all of them, so name a partition that none has.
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

    fn locate_key(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        view::find(nodes, up, key)
    }
}
