//! The node type, which is a host, the output store or the driver, and the types that the three share.

use std::sync::Arc;

use netsplit_parts::declare::Role;
use netsplit_sim::node::{Action, NodeStatus, Storage};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView};
use netsplit_sim::{Ctx, Node, NodeId};

use crate::driver::Driver;
use crate::history::{Event, History};
use crate::host::{Host, MapFile, ShuffleFiles, Task};
use crate::invariants::Invariants;
use crate::message::{ExecutorId, JobId, Message, TaskId};
use crate::params::Config;
use crate::plan::Plan;
use crate::store::{Change, OutputFiles, Store};

pub(crate) type Context<'a> = Ctx<'a, Member>;

/// A node's configuration. The hosts come first among the nodes, then the store and the driver.
#[derive(Debug)]
pub(crate) struct Environment {
    pub config: Config,
    pub plan: Arc<Plan>,
    pub hosts: u32,
}

impl Environment {
    /// Sends a request or a reply. Its connection closes after the network timeout, so that it cannot fail later and
    /// end another request. Only an executor's connection to the driver stays open.
    pub(crate) fn send(&self, peer: NodeId, message: Message, ctx: &mut Context<'_>) {
        let is_executor_link =
            [peer, ctx.me()].contains(&self.driver()) && ![peer, ctx.me()].contains(&self.store());
        if is_executor_link {
            ctx.send(peer, message);
        } else {
            ctx.send_within(peer, message, self.config.network_timeout);
        }
    }

    pub(crate) fn store(&self) -> NodeId {
        NodeId(self.hosts)
    }

    pub(crate) fn driver(&self) -> NodeId {
        NodeId(self.hosts + 1)
    }
}

pub(crate) fn host_name(host: u32) -> String {
    format!("host{}", host + 1)
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    NextJob,
    ExpireDeadHosts,
    CheckSpeculation(JobId),
    ResubmitFailedStages(JobId),
    JobCommitTimeout(JobId),
    LaunchExecutor,
    Register(ExecutorId),
    Heartbeat(ExecutorId),
    /// A task has processed a batch of this many rows.
    Processed(TaskId, u32),
    /// A task has waited long enough, for a reply or before a retry.
    WaitExpired(TaskId),
}

/// A node's disk. Each kind of node uses one of the fields.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    pub history: History,
    pub shuffle: ShuffleFiles,
    pub output: OutputFiles,
}

#[derive(Clone, Debug)]
pub(crate) enum Write {
    History(Nanos, Event),
    Shuffle(MapFile),
    Output(Change),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::History(at, event) => self.history.apply(at, event),
            Write::Shuffle(file) => self.shuffle.add(file),
            Write::Output(change) => self.output.apply(change),
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) enum Member {
    Host(Host),
    Store(Store),
    Driver(Box<Driver>),
}

/// All nodes by kind, for displays and checks.
#[derive(Clone, Copy)]
pub(crate) struct Members<'a> {
    hosts: &'a [Member],
    pub store: &'a Store,
    pub driver: &'a Driver,
}

impl<'a> Members<'a> {
    pub(crate) fn of(nodes: &'a [Member]) -> Self {
        let [hosts @ .., Member::Store(store), Member::Driver(driver)] = nodes else {
            unreachable!("`build` puts the store and the driver last")
        };
        Self { hosts, store, driver }
    }

    /// Returns a task that is running on this host.
    pub(crate) fn task(self, host: NodeId, task: TaskId) -> Option<&'a Task> {
        match &self.hosts[host.index()] {
            Member::Host(host) => host.tasks.get(&task),
            _ => None,
        }
    }

    /// Iterates over the hosts and their node numbers.
    pub(crate) fn hosts(self) -> impl Iterator<Item = (u32, &'a Host)> {
        (0..).zip(self.hosts).filter_map(|(node, member)| match member {
            Member::Host(host) => Some((node, host)),
            _ => None,
        })
    }
}

impl Member {
    fn role(&self) -> &dyn Role<Self> {
        match self {
            Self::Host(host) => host,
            Self::Store(store) => store,
            Self::Driver(driver) => &**driver,
        }
    }

    fn role_mut(&mut self) -> &mut dyn Role<Self> {
        match self {
            Self::Host(host) => host,
            Self::Store(store) => store,
            Self::Driver(driver) => &mut **driver,
        }
    }
}

impl Node for Member {
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = Invariants;

    fn start(&mut self, disk: &Disk, ctx: &mut Context<'_>) {
        self.recall(disk);
        self.role_mut().start(disk, ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.role_mut().recall(disk)
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        self.role_mut().receive(from, message, ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        self.role_mut().timer(timer, ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Context<'_>) {
        self.role_mut().synced(ticket, ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        self.role_mut().connection_lost(peer, ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Context<'_>) -> bool {
        self.role_mut().act(action, ctx)
    }

    fn digest(&self) -> u64 {
        self.role().digest()
    }

    fn heap_bytes(&self) -> usize {
        self.role().heap_bytes()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        self.role().observe(status, detail)
    }

    fn overview(nodes: &[Self], up: &[bool]) -> ClusterView {
        crate::view::overview(Members::of(nodes), up)
    }

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(Members::of(nodes), context)
    }
}
