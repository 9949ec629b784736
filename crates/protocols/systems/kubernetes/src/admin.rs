//! The operator's workstation, which runs `kubectl` commands in the order in which they were given.
//!
//! A command is first resolved into [`Goal`]s, which are safe to repeat after a conflict. A drain continues in the
//! background, because a disruption budget can block it forever.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use crate::client::{ApiClient, Completion};
use crate::command::Command;
use crate::member::{Component, Context, Timer};
use crate::message::{Message, Status, Write};
use crate::objects::{DeletionCause, Key, Node, Object, Objects, Revision, Scope, Workload};
use crate::spec::{self, PodTemplate};
use crate::topology::Topology;

/// How long `kubectl drain` waits before it repeats an eviction that was refused.
const EVICTION_RETRY: Nanos = 5 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Running,
    Done,
    /// A disruption budget is holding up a drain.
    Blocked,
    Failed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity {
    Goal,
    /// Evicting the pods of the node with this key.
    Drain(Key),
}

#[derive(Clone, Debug)]
enum Goal {
    Replicas(Key, u32),
    Template(Key, Box<PodTemplate>),
    /// The template and change cause of an earlier revision.
    Restored(Key, Revision),
    Applied(Box<spec::Object>),
    Cordoned(Key, bool),
    OutOfService(Key, bool),
    Deleted(Write),
    Draining(Key),
    /// An object that cannot be applied, which does not stop the others.
    Refused(Text),
}

impl Goal {
    /// Returns the write that reaches the goal, or `None` if none is needed.
    fn write(&self, cache: &Objects) -> Option<Write> {
        let object: Object = match self {
            Self::Replicas(key, replicas) => cache.workloads.get(key)?.scaled(*replicas).into(),
            Self::Template(key, template) => {
                let workload = cache.workloads.get(key)?;
                workload.with_spec(workload.replicas, template, workload.policy).into()
            }
            Self::Restored(key, Revision { template, change_cause, .. }) => {
                let workload = cache.workloads.get(key)?;
                let restored = workload.with_spec(workload.replicas, template, workload.policy);
                Workload { change_cause: Arc::clone(change_cause), ..restored }.into()
            }
            Self::Applied(manifest) => cache.merged(manifest),
            &Self::Cordoned(key, is_cordoned) => {
                Node { is_cordoned, ..Node::clone(cache.nodes.get(&key)?) }.into()
            }
            &Self::OutOfService(key, is_out_of_service) => {
                Node { is_out_of_service, ..Node::clone(cache.nodes.get(&key)?) }.into()
            }
            Self::Deleted(write) => return Some(write.clone()),
            Self::Draining(_) | Self::Refused(_) => return None,
        };
        match cache.get(object.meta().key) {
            Some(current) => (current != object).then_some(Write::Update(object)),
            None => Some(Write::Create(object)),
        }
    }
}

/// Returns a command's goals, or the reason why it cannot run.
fn resolve(command: &Command, cache: &Objects, clock: Nanos) -> Result<Vec<Goal>, Text> {
    let not_found = |name: &str| Text::new("kubernetes-not-found").with("name", name);
    let find_workload = |name: &str| cache.workload(name).ok_or_else(|| not_found(name));
    let find_node = |name: &str| {
        let mut nodes = cache.nodes.values().map(|node| &node.meta);
        nodes.find(|meta| *meta.name == *name).ok_or_else(|| not_found(name))
    };
    let goal = match command {
        Command::Scale { workload, replicas } => Goal::Replicas(find_workload(workload)?.meta.key, *replicas),
        Command::SetImage { workload, containers, image } => {
            let Workload { meta, template, .. } = &**find_workload(workload)?;
            let mut template = PodTemplate::clone(template);
            for (container, image) in containers.split(',').zip(image.split(',').chain(std::iter::repeat("")))
            {
                if !template.set_image(container, image) {
                    return Err(meta.text("kubernetes-no-container").with("container", container));
                }
            }
            Goal::Template(meta.key, Box::new(template))
        }
        Command::RolloutRestart { workload } => {
            let Workload { meta, template, .. } = &**find_workload(workload)?;
            let mut template = PodTemplate::clone(template);
            template.restarted_at = clock.max(template.restarted_at + 1);
            Goal::Template(meta.key, Box::new(template))
        }
        Command::RolloutUndo { workload, revision } => {
            let workload = find_workload(workload)?;
            let (meta, number) = (&workload.meta, *revision);
            if number == workload.revision {
                return Ok(vec![Goal::Restored(meta.key, workload.latest_revision())]);
            }
            // Revision 0 stands for the previous one.
            let revision =
                cache.history_of(workload).into_iter().rfind(|old| number == 0 || old.number == number);
            let missing = || match number {
                0 => meta.text("kubernetes-no-history"),
                _ => meta.text("kubernetes-no-revision").with("revision", number),
            };
            Goal::Restored(meta.key, revision.ok_or_else(missing)?.clone())
        }
        Command::DeletePod { pod: name, force } => {
            let pods = cache
                .pods
                .values()
                .filter(|pod| *pod.meta.name == **name || name.is_empty() && pod.is_active());
            let missing = || if name.is_empty() { Text::new("kubernetes-no-pods") } else { not_found(name) };
            let pod = &pods.min_by_key(|pod| pod.meta.uid).ok_or_else(missing)?.meta;
            Goal::Deleted(if *force {
                Write::force_remove(pod)
            } else {
                Write::terminate(pod, DeletionCause::Operator)
            })
        }
        Command::Apply(manifests) => {
            let goal = |manifest: &spec::Object| match cache.immutable_change(manifest) {
                Some(field) => Goal::Refused(
                    Text::new("kubernetes-immutable").with("name", manifest.name()).with("field", field),
                ),
                None => Goal::Applied(Box::new(manifest.clone())),
            };
            return Ok(manifests.iter().map(goal).collect());
        }
        Command::Drain(node) => {
            let key = find_node(node)?.key;
            return Ok(vec![Goal::Cordoned(key, true), Goal::Draining(key)]);
        }
        Command::Cordon(node) => Goal::Cordoned(find_node(node)?.key, true),
        Command::Uncordon(node) => Goal::Cordoned(find_node(node)?.key, false),
        Command::DeleteNode(node) => Goal::Deleted(Write::remove(find_node(node)?)),
        Command::OutOfService { node, remove } => Goal::OutOfService(find_node(node)?.key, !remove),
    };
    Ok(vec![goal])
}

#[derive(Clone, Debug)]
pub(crate) struct Admin {
    api: NodeId,
    pub client: ApiClient<Activity>,
    /// The command that was started last.
    pub last: Option<(Command, Outcome)>,
    queue: VecDeque<Command>,
    goals: VecDeque<Goal>,
    /// For each node that is being drained, the earliest time of the next evictions.
    drains: Map<Key, Nanos>,
}

impl Admin {
    pub(crate) fn new(topology: &Arc<Topology>) -> Self {
        Self {
            api: topology.api,
            client: ApiClient::new(topology, Scope::WithoutLeases),
            last: None,
            queue: VecDeque::new(),
            goals: VecDeque::new(),
            drains: Map::new(),
        }
    }

    /// Makes as much progress as possible. Returns false if a command failed.
    fn advance(&mut self, ctx: &mut Context<'_>) -> bool {
        let mut succeeded = true;
        while self.client.is_synced && !self.client.is_awaiting(Activity::Goal) {
            if let Some(write) = self.goals.front().and_then(|goal| goal.write(&self.client.cache)) {
                self.client.write(Activity::Goal, write, ctx);
            } else if let (Some(Goal::Refused(reason)), Some((_, outcome))) =
                (self.goals.front(), &mut self.last)
            {
                ctx.notable(|| reason.clone());
                *outcome = Outcome::Failed;
                self.goals.pop_front();
            } else if !self.goals.is_empty() {
                self.finish_goal();
            } else if let Some(command) = self.queue.pop_front() {
                succeeded &= self.begin(command, ctx);
            } else {
                break;
            }
        }
        for (node, retry_at) in self.drains.clone() {
            self.drain(node, retry_at, ctx);
        }
        succeeded
    }

    fn begin(&mut self, command: Command, ctx: &mut Context<'_>) -> bool {
        match resolve(&command, &self.client.cache, ctx.clock()) {
            Ok(goals) => {
                self.goals = goals.into();
                self.last = Some((command, Outcome::Running));
                true
            }
            Err(reason) => self.fail(command, reason, ctx),
        }
    }

    fn fail(&mut self, command: Command, reason: Text, ctx: &mut Context<'_>) -> bool {
        ctx.notable(|| reason);
        self.last = Some((command, Outcome::Failed));
        false
    }

    fn finish_goal(&mut self) {
        if let Some(Goal::Draining(node)) = self.goals.pop_front() {
            self.drains.insert(node, 0);
        } else if self.goals.is_empty()
            && let Some((_, outcome @ Outcome::Running)) = &mut self.last
        {
            *outcome = Outcome::Done;
        }
    }

    fn report_drain(&mut self, node: Key, progress: Outcome) {
        if let Some((Command::Drain(name), outcome)) = &mut self.last
            && self.client.cache.nodes.get(&node).is_some_and(|node| *node.meta.name == **name)
        {
            *outcome = progress;
        }
    }

    fn drain(&mut self, node: Key, retry_at: Nanos, ctx: &mut Context<'_>) {
        let cache = &self.client.cache;
        let mut pods: Vec<_> =
            cache.pods.values().filter(|pod| pod.node == Some(node.node())).cloned().collect();
        if cache.nodes.get(&node).is_none_or(|node| !node.is_cordoned) {
            self.drains.remove(&node);
        } else if pods.is_empty() {
            ctx.notable(|| Text::new("kubernetes-drained").with("node", node.node()));
            self.drains.remove(&node);
            self.report_drain(node, Outcome::Done);
        } else if ctx.elapsed() >= retry_at && !self.client.is_awaiting(Activity::Drain(node)) {
            netsplit_sim::small::sort_by_key(&mut pods, |pod| pod.meta.uid);
            for pod in pods.iter().filter(|pod| pod.is_active()) {
                let eviction = Write::terminate(&pod.meta, DeletionCause::Drain);
                self.client.write(Activity::Drain(node), eviction, ctx);
            }
        }
    }

    fn eviction_answered(&mut self, node: Key, pod: Key, status: Status, ctx: &mut Context<'_>) {
        let is_blocked = status == Status::BudgetExhausted;
        if let Some(pod) = self.client.cache.pods.get(&pod) {
            ctx.note(|| {
                pod.meta.text(if is_blocked { "kubernetes-eviction-refused" } else { "kubernetes-evicted" })
            });
        }
        let Some(retry_at) = self.drains.get_mut(&node) else { return };
        if is_blocked {
            *retry_at = ctx.elapsed() + EVICTION_RETRY;
            ctx.set_timer(EVICTION_RETRY, Timer::Tick);
        }
        let progress = if ctx.elapsed() < *retry_at { Outcome::Blocked } else { Outcome::Running };
        self.report_drain(node, progress);
    }
}

impl Component for Admin {
    fn start(&mut self, ctx: &mut Context<'_>) {
        self.client.start(ctx);
    }

    fn command(&mut self, command: Command, ctx: &mut Context<'_>) -> bool {
        if ctx.is_refused_by(self.api) {
            return self.fail(command, Text::new("kubernetes-api-refused"), ctx);
        }
        self.queue.push_back(command);
        self.advance(ctx)
    }

    fn receive(&mut self, _: NodeId, message: Message, ctx: &mut Context<'_>) {
        let Some(Completion { tag, write, status }) = self.client.receive(message, ctx) else { return };
        match tag {
            Activity::Goal if status == Status::Conflict => {}
            Activity::Goal => self.finish_goal(),
            Activity::Drain(node) => self.eviction_answered(node, write.key(ctx.me()), status, ctx),
        }
        self.advance(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        if let Timer::Client(timer) = timer {
            self.client.timer(timer, ctx);
        }
        self.advance(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        self.client.connection_lost(peer, ctx);
    }

    fn digest(&self) -> u64 {
        self.client.digest()
    }

    fn heap_bytes(&self) -> usize {
        self.client.heap_bytes()
    }
}
