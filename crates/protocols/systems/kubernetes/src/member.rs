//! The kinds of node, and the dispatch of their events.

use std::borrow::Cow;

use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Notice;
use netsplit_parts::raft::Disk;
use netsplit_parts::roles;
use netsplit_sim::composite::Signal;
use netsplit_sim::node::{Action, NodeStatus};
use netsplit_sim::scene::SceneContext;
use netsplit_sim::time::{MICROSECOND, Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView};
use netsplit_sim::{Ctx, NodeId};

use crate::admin::Admin;
use crate::api::ApiServer;
use crate::client::ClientTimer;
use crate::command::Command;
use crate::controllers::{ControllerManager, Task};
use crate::database::Database;
use crate::etcd::{EtcdMember, EtcdTimer};
use crate::message::Message;
use crate::objects::Objects;
use crate::scheduler::Scheduler;
use crate::service::ServiceEntry;
use crate::topology::Topology;
use crate::view;
use crate::watch::Invariants;
use crate::worker::{Container, ContainerTimer, RunId, Worker};

/// How long a restarted scheduler or controller manager waits for the leader lease of its previous process
/// (`--leader-elect-lease-duration`).
pub(crate) const LEADER_LEASE: Nanos = 15 * SECOND;
/// The CPU time for handling one message, which the `slow` fault multiplies.
const MESSAGE_COST: Nanos = 20 * MICROSECOND;

pub(crate) type Context<'a> = Ctx<'a, Member>;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    /// The component's periodic work.
    Tick,
    Client(ClientTimer),
    Elected,
    /// A controller's task is due at this time.
    Requeue(Task, Nanos),
    CollectMetrics,
    Autoscale,
    ProxySync,
    HealthCheck,
    CallTimeout(u64),
    Container(RunId, ContainerTimer),
    Etcd(EtcdTimer),
}

roles! {
    /// Any node other than a user.
    pub(crate) enum Member(message: Envelope<Message>, timer: Timer, disk: Disk, watch: Invariants) {
        worker: Worker(Worker) boxed,
        api: Api(ApiServer) boxed,
        controller: Controller(ControllerManager) boxed,
        scheduler: Scheduler(Scheduler) boxed,
        etcd: Etcd(EtcdMember) boxed,
        service: Service(ServiceEntry) boxed,
        database: Database(Database) boxed,
        admin: Admin(Admin) boxed,
    }
}

/// A [`Role`] without a disk, whose messages and actions have been unwrapped.
pub(crate) trait Component {
    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>);
    fn digest(&self) -> u64;
    fn heap_bytes(&self) -> usize;
    fn start(&mut self, _ctx: &mut Context<'_>) {}
    fn request(&mut self, _request: Request, _ctx: &mut Context<'_>) {}
    fn timer(&mut self, _timer: Timer, _ctx: &mut Context<'_>) {}
    fn connection_lost(&mut self, _peer: NodeId, _ctx: &mut Context<'_>) {}
    /// Handles a notice from the service that a design has deployed.
    fn notified(&mut self, _notice: Notice) {}
    fn command(&mut self, _command: Command, _ctx: &mut Context<'_>) -> bool {
        false
    }
    fn demand(&self) -> Nanos {
        MESSAGE_COST
    }
}

/// Implements [`Role`] for each component, given the function that describes it.
macro_rules! component_roles {
    ($($component:ty: $view:path),* $(,)?) => {$(
        impl Role<Member> for $component {
            fn start(&mut self, _: &Disk, ctx: &mut Context<'_>) {
                Component::start(self, ctx);
            }
            fn receive(&mut self, from: NodeId, message: Envelope<Message>, ctx: &mut Context<'_>) {
                match message {
                    Envelope::Server(message) => Component::receive(self, from, message, ctx),
                    Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
                    Envelope::Client(_) => {}
                }
            }
            fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
                Component::timer(self, timer, ctx);
            }
            fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
                Component::connection_lost(self, peer, ctx);
            }
            fn act(&mut self, action: &Action, ctx: &mut Context<'_>) -> bool {
                if let Some(signal) = Signal::from_action(action) {
                    self.notified(Notice::decode(signal.words));
                    return true;
                }
                Command::from_action(action).is_some_and(|command| self.command(command, ctx))
            }
            fn demand(&self, _: NodeId, _: &Envelope<Message>) -> Nanos {
                Component::demand(self)
            }
            fn digest(&self) -> u64 {
                Component::digest(self)
            }
            fn heap_bytes(&self) -> usize {
                size_of::<Self>() + Component::heap_bytes(self)
            }
            fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
                $view(self, status, detail)
            }
        }
    )*};
}

component_roles! {
    Worker: view::worker,
    ApiServer: view::api_server,
    ControllerManager: view::controller_manager,
    Scheduler: view::scheduler,
    ServiceEntry: view::service,
    Database: view::database,
    Admin: view::admin,
}

/// All of the cluster's nodes by kind, for display. A node that is down has its initial state.
pub(crate) struct Components<'a> {
    pub topology: &'a Topology,
    /// A worker's index is its node id.
    pub workers: Vec<&'a Worker>,
    pub api: &'a ApiServer,
    pub controller: &'a ControllerManager,
    pub scheduler: &'a Scheduler,
    pub etcd: Vec<&'a EtcdMember>,
    pub service: &'a ServiceEntry,
    pub database: &'a Database,
    pub admin: &'a Admin,
}

impl<'a> Components<'a> {
    pub(crate) fn of(members: &[(usize, &'a Member)]) -> Self {
        const BUILT: &str = "a cluster has a node of every kind";
        let all = || members.iter().map(|(_, member)| *member);
        let api = all().find_map(Member::api).expect(BUILT);
        Self {
            topology: &api.topology,
            workers: all().filter_map(Member::worker).collect(),
            api,
            controller: all().find_map(Member::controller).expect(BUILT),
            scheduler: all().find_map(Member::scheduler).expect(BUILT),
            etcd: all().filter_map(Member::etcd).collect(),
            service: all().find_map(Member::service).expect(BUILT),
            database: all().find_map(Member::database).expect(BUILT),
            admin: all().find_map(Member::admin).expect(BUILT),
        }
    }

    pub(crate) fn container(&self, node: NodeId, uid: u64) -> Option<&'a Container> {
        self.workers.get(node.index())?.containers.get(&uid)
    }

    /// Returns whether a pod would answer a user's request.
    pub(crate) fn can_serve(&self, context: &SceneContext<'_>, node: NodeId, uid: u64) -> bool {
        let entry = self.topology.service.0;
        self.container(node, uid).is_some_and(|container| container.is_listening)
            && context.can_reach(entry, node.0)
            && context.can_reach(node.0, entry)
    }

    /// Returns the stored objects. They come from etcd if the API server is down.
    pub(crate) fn objects(&self) -> Cow<'a, Objects> {
        let log_end = |member: &&&EtcdMember| {
            (member.server.replica.log.last_term(), member.server.replica.log.last_index())
        };
        match self.etcd.iter().max_by_key(log_end) {
            Some(member) if !self.api.is_ready => Cow::Owned(member.objects()),
            _ => Cow::Borrowed(&self.api.cache),
        }
    }
}
