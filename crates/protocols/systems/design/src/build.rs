//! Turns a [`Design`] and its existing systems into a simulation.

use std::ops::Range;
use std::sync::Arc;

use netsplit_parts::client::{self, ClientConfig};
use netsplit_parts::record::{Algorithm, Setup};
use netsplit_parts::workload::Workload;
use netsplit_sim::composite::{Composite, Wiring, set_cores};
use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::Settings;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::{Cluster, NodeId, Simulation, draw};

use crate::endpoint::EndpointNames;
use crate::ledger::Ledger;
use crate::node::api::Api;
use crate::node::bridge::Bridge;
use crate::node::cache::{Cache, Shard};
use crate::node::caller::Caller;
use crate::node::cdn::Edge;
use crate::node::connections::Connections;
use crate::node::error_handler::ErrorHandler;
use crate::node::global_balancer::{GlobalBalancer, Region};
use crate::node::listener::Listener;
use crate::node::outbox::Outbox;
use crate::node::pool::Pool;
use crate::node::program::Program;
use crate::node::route::{Nodes, Route, Target};
use crate::node::service::Service;
use crate::node::sessions::Sessions;
use crate::node::users::Users;
use crate::node::{Process, Role};
use crate::params::{
    ApiConfig, CacheConfig, CdnConfig, GlobalBalancerConfig, ServiceConfig, StepConfig, StoreConfig,
    UsersConfig,
};
use crate::pipeline::End;
use crate::spec::{Category, Design, Part, Verb};

/// An existing system, built as [`Design::member_needs`] asks.
pub struct BuiltMember {
    pub(crate) algorithm: &'static Algorithm,
    /// Its simulation at time 0.
    pub(crate) simulation: Box<dyn Simulation>,
}

impl BuiltMember {
    pub fn new(algorithm: &'static Algorithm, simulation: Box<dyn Simulation>) -> Self {
        Self { algorithm, simulation }
    }
}

/// Where each part is in the simulation.
#[derive(Debug)]
pub(crate) struct Layout {
    pub design: Design,
    pub endpoints: EndpointNames,
    /// The front's nodes of each part. For an existing system, these are the stand-ins of its servers.
    pub nodes: Vec<Range<u32>>,
    /// The part of each node of the front.
    pub part_of: Vec<u8>,
    /// For each part, its index among the members, if it is an existing system.
    pub members: Vec<Option<u32>>,
}

/// Builds the simulation of a design. `members` has its existing systems, in the order of their parts.
///
/// Of the setup, only the seed, the network and the zones apply. Zones list nodes by their full names.
///
/// # Panics
/// If the members do not match the design.
pub fn build(design: &Design, setup: &Setup, members: Vec<BuiltMember>) -> Box<dyn Simulation> {
    let (layout, metas) = lay_out(design, setup, &members);
    let keys = design.parts.iter().map(key_distribution).collect();
    let builder = Builder { layout: &layout, metas: &metas, keys, seed: setup.seed };
    let processes: Vec<Process> =
        (0..design.parts.len()).flat_map(|part| builder.roles(part)).map(Process::new).collect();
    let parts = (0..design.parts.len()).filter(|part| layout.members[*part].is_some());
    let wire = |(part, mut member): (usize, BuiltMember)| {
        if let Some(cores) = cores_of(design, part) {
            set_cores(member.simulation.as_mut(), cores);
        }
        let wiring = builder.wiring(part, &member);
        (member.simulation, wiring)
    };
    let members = parts.zip(members).map(wire).collect();
    let mut front =
        Cluster::new(setup.seed, setup.network.clone(), metas.into_iter().zip(processes).collect());
    for (node, part) in (0..).zip(&layout.part_of) {
        front.set_restart_time(NodeId(node), design.parts[usize::from(*part)].restart_time);
    }
    Box::new(Composite::new(front, members, Ledger::new(Arc::new(layout))))
}

/// Returns the cores of a database's servers. With one core and no query times, it returns `None`, and the servers
/// handle all messages in order, as they do outside a design.
fn cores_of(design: &Design, index: usize) -> Option<u32> {
    let part = &design.parts[index];
    let cores = (part.category == Category::Store).then(|| StoreConfig::of(&part.settings).cores)?;
    let has_query_times = design.parts.iter().flat_map(|part| &part.steps).any(|step| {
        (step.to == index || step.fallback == Some(index))
            && matches!(step.verb, Verb::Read | Verb::Write | Verb::Outbox)
            && !matches!(step.config.query_time, Distribution::Constant(0))
    });
    (cores > 1 || has_query_times).then_some(cores)
}

fn lay_out(design: &Design, setup: &Setup, members: &[BuiltMember]) -> (Layout, Vec<NodeMeta>) {
    let mut layout = Layout {
        design: design.clone(),
        endpoints: EndpointNames::new(design),
        nodes: Vec::new(),
        part_of: Vec::new(),
        members: Vec::new(),
    };
    let mut metas = Vec::new();
    let mut members = (0..).zip(members);
    for (index, part) in design.parts.iter().enumerate() {
        let first = metas.len() as u32;
        let meta = |name: String| NodeMeta {
            sync_time: Distribution::Constant(0),
            ..setup.meta(name, part.category as u8)
        };
        if part.kind().is_some() {
            metas.extend(design.node_names(index).map(meta));
            layout.members.push(None);
        } else {
            let (number, member) = members.next().expect("every existing system has been built");
            let attached = design.member_needs(index, member.algorithm).attached;
            let servers = member.simulation.core().meta.iter();
            let servers = servers.filter(|server| attached.iter().all(|(name, _)| *name != server.name));
            // A backend that no service hosts is only a placeholder.
            let is_backend =
                |server: &NodeMeta| member.algorithm.roles[usize::from(server.role)].id == "backend";
            metas.extend(servers.map(|server| NodeMeta {
                absent: server.absent || is_backend(server),
                ..meta(format!("{}.{}", part.name, server.name))
            }));
            layout.members.push(Some(number));
        }
        layout.nodes.push(first..metas.len() as u32);
        layout.part_of.resize(metas.len(), index as u8);
    }
    (layout, metas)
}

/// Returns the distribution of the keys that a part asks for, if it is users.
fn key_distribution(part: &Part) -> Option<Arc<ClientConfig>> {
    let UsersConfig { keys, skew, .. } =
        (part.category == Category::Users).then(|| UsersConfig::of(&part.settings))?;
    let workload = Workload { keys, skew, ..Workload::default() };
    Some(Arc::new(ClientConfig::new(workload, Vec::new(), client::Route::Any)))
}

struct Builder<'a> {
    /// By part.
    keys: Vec<Option<Arc<ClientConfig>>>,
    layout: &'a Layout,
    metas: &'a [NodeMeta],
    seed: u64,
}

impl Builder<'_> {
    fn wiring(&self, part: usize, member: &BuiltMember) -> Wiring {
        let design = &self.layout.design;
        let attached = design.member_needs(part, member.algorithm).attached;
        let mut wiring = Wiring::default();
        for (node, meta) in (0..).map(NodeId).zip(member.simulation.core().meta.iter()) {
            let process = attached.iter().find(|(name, _)| *name == meta.name).map(|(_, host)| host.clone());
            match process {
                Some(_) if member.algorithm.roles[usize::from(meta.role)].client => wiring.clients.push(node),
                Some(_) => wiring.delegates.push(node),
                None => {}
            }
            let host = process.unwrap_or_else(|| format!("{}.{}", design.parts[part].name, meta.name));
            let host =
                self.metas.iter().position(|meta| meta.name == host).expect("every host is in the front");
            wiring.hosts.push(NodeId(host as u32));
        }
        wiring
    }

    /// Returns the initial state of each node of a part.
    fn roles(&self, index: usize) -> Vec<Role> {
        let design = &self.layout.design;
        let (part, nodes) = (&design.parts[index], self.layout.nodes[index].clone());
        let settings = &part.settings;
        let default_policy = || StepConfig::of(&Settings::default());
        let caller = |node: u32, policy: StepConfig| {
            let route = part.calls.map(|target| Route::new(self.target(target, node), policy));
            Caller::new(route.into_iter().collect())
        };
        let stand_in = || Role::StandIn(Listener::new(part.usable_connections()));
        let salt = draw::join(self.seed, draw::hash_bytes(part.name.as_bytes()));
        match part.category {
            Category::Users => {
                let mut config = UsersConfig::of(settings);
                config.rate /= f64::from(part.nodes);
                let keys = self.keys[index].as_ref().expect("users have keys");
                let mix: Arc<[_]> = part
                    .mix
                    .iter()
                    .map(|(name, weight)| (self.layout.endpoints.request_line(name), *weight))
                    .collect();
                let UsersConfig { timeout, retries, backoff, propagate_deadline, .. } = config;
                let policy =
                    || StepConfig { timeout, retries, backoff, propagate_deadline, ..default_policy() };
                let users = |node| {
                    Users::new(config.clone(), Arc::clone(keys), Arc::clone(&mix), caller(node, policy()))
                };
                nodes.map(users).map(Role::Users).collect()
            }
            Category::Cdn => {
                let config = CdnConfig::of(settings);
                let policy = || StepConfig { timeout: config.timeout, ..default_policy() };
                nodes.map(|node| Role::Cdn(Edge::new(config.clone(), caller(node, policy())))).collect()
            }
            Category::Cache => {
                let users = design.parts.iter().find(|part| part.category == Category::Users);
                let skew = users.map_or(0.0, |users| UsersConfig::of(&users.settings).skew);
                let shard = |index| Shard { index, servers: part.nodes, keys: design.keys(), skew };
                (0..part.nodes)
                    .map(|index| Role::Cache(Cache::new(CacheConfig::of(settings), shard(index))))
                    .collect()
            }
            Category::Api => nodes.map(|_| Role::Api(Api::new(ApiConfig::of(settings), salt))).collect(),
            Category::Service => {
                let (endpoints, keys) =
                    (part.endpoints_or_default(), self.keys.iter().find_map(Clone::clone));
                let program = Arc::new(Program::new(&part.steps, &endpoints, keys, salt));
                let pool = Pool::of_service(&ServiceConfig::of(settings), &endpoints, &self.layout.endpoints);
                let pool = if part.consumes().is_some() { pool.consuming() } else { pool };
                let pool = match design.cluster_of(index) {
                    Some(cluster) => {
                        pool.in_containers(self.layout.members[cluster].filter(|_| part.reports_cpu_time()))
                    }
                    None => pool,
                };
                nodes
                    .map(|node| Role::Service(self.service(part, node, Arc::clone(&program), pool.clone())))
                    .collect()
            }
            Category::GlobalBalancer => {
                nodes.map(|node| Role::GlobalBalancer(self.global_balancer(part, node))).collect()
            }
            Category::Processor => {
                let bridge = |node: u32| {
                    let has_node = |end: &End| {
                        design.task_names(index, *end).any(|name| name == self.metas[node as usize].name)
                    };
                    let topic = End::BOTH.into_iter().find(has_node)?.topic(part);
                    Some(Bridge {
                        job: self.layout.members[index]?,
                        topic: topic.and_then(|topic| self.layout.members[topic]),
                    })
                };
                nodes.map(|node| bridge(node).map_or_else(stand_in, Role::Bridge)).collect()
            }
            // A load balancer, a store, a queue or a cluster.
            _ => nodes.map(|_| stand_in()).collect(),
        }
    }

    fn global_balancer(&self, part: &Part, node: u32) -> GlobalBalancer {
        let mut regions = Vec::new();
        for (number, step) in (0..).zip(&part.steps) {
            let mut route = Route::new(self.target(step.to, node), step.config.clone());
            route.step = Some(number);
            let zone_of = |node: u32| self.metas[node as usize].zone;
            let is_near = self.layout.nodes[step.to].clone().any(|other| zone_of(other) == zone_of(node));
            regions.push(Region::new(&self.layout.design.parts[step.to].title, route, is_near));
        }
        GlobalBalancer::new(GlobalBalancerConfig::of(&part.settings), regions)
    }

    fn service(&self, part: &Part, node: u32, program: Arc<Program>, pool: Pool) -> Service {
        let route = |step: u8, target: usize, policy: &StepConfig| {
            let mut route = Route::new(self.target(target, node), policy.clone());
            route.step = Some(step);
            route
        };
        let mut routes = Vec::new();
        for (number, step) in (0..).zip(&part.steps) {
            let mut route = route(number, step.to, &step.config);
            route.fallback = step.fallback.map(|fallback| self.target(fallback, node));
            route.label = part.step_label(number.into()).into();
            let endpoint =
                step.endpoint.as_deref().or(self.layout.design.endpoints_of(step.to).first().copied());
            route.line = self.layout.endpoints.request_line(endpoint.unwrap_or_default());
            // A store's servers come first among its nodes.
            let servers = self.layout.nodes[step.to].len() as u32;
            route.server = step.config.server.checked_sub(1).filter(|server| *server < servers).map(NodeId);
            routes.push(route);
        }
        let mut outboxes = Vec::new();
        for (number, step) in (0..).zip(&part.steps) {
            let Some(queue) = step.queue.filter(|_| step.verb == Verb::Outbox) else { continue };
            outboxes.push(Outbox::new(number, routes.len()));
            // The relay has its own retry loop, and no breaker.
            let policy = StepConfig { retries: 0, breaker: 0, ..step.config.clone() };
            routes.extend([route(number, step.to, &policy), route(number, queue, &policy)]);
        }
        let error_handler = part.consume_step().and_then(|step| {
            let policy = StepConfig { timeout: step.config.timeout, ..StepConfig::of(&Settings::default()) };
            let dead_letter_route = step.queue.map(|_| routes.len());
            routes.extend(step.queue.map(|queue| route(0, queue, &policy)));
            let limits_polls = self.layout.design.parts[step.to].settings.get("poll_interval").is_some();
            let polled_member = self.layout.members[step.to].filter(|_| limits_polls);
            ErrorHandler::of(&step.config, &program, dead_letter_route, polled_member)
        });
        let (config, mut caller) = (ServiceConfig::of(&part.settings), Caller::new(routes));
        caller.connections = Connections::new(config.pool_size, config.pool_timeout);
        caller.sessions = Sessions::new(&config);
        let mut service = Service::new(program, pool, caller, outboxes);
        service.error_rate = config.error_rate;
        service.error_handler = error_handler.map(Box::new);
        service
    }

    /// Returns how the node `caller` reaches a part.
    fn target(&self, part: usize, caller: u32) -> Target {
        let mut nodes: Vec<NodeId> = self.layout.nodes[part].clone().map(NodeId).collect();
        let has_listeners = self.layout.design.stores_with_listeners().any(|store| store == part);
        let listeners = if has_listeners { nodes.as_slice().into() } else { Arc::default() };
        let nodes = match (self.layout.members[part], self.layout.design.parts[part].category) {
            (Some(member), _) => Nodes::Member(member),
            (None, Category::Cache) => Nodes::ByKey(nodes.into()),
            (None, Category::Cdn | Category::GlobalBalancer) => {
                // Steering prefers the edges in the caller's zone, and spreads callers over equally good ones.
                let own_part = usize::from(self.layout.part_of[caller as usize]);
                let offset = (caller - self.layout.nodes[own_part].start) as usize % nodes.len();
                nodes.rotate_left(offset);
                let is_far =
                    |node: &NodeId| self.metas[node.index()].zone != self.metas[caller as usize].zone;
                netsplit_sim::small::sort_by_key(&mut nodes, |node| u64::from(is_far(node)));
                Nodes::Steered(nodes.into())
            }
            // Any further nodes wait for the autoscaler.
            (None, _) => Nodes::RoundRobin(nodes[..self.layout.design.parts[part].nodes as usize].into()),
        };
        let Part { category, settings, .. } = &self.layout.design.parts[part];
        let routes_reads = settings.choice("reads") != "leader";
        Target { part, nodes, is_pooled: *category == Category::Store, listeners, routes_reads }
    }
}
