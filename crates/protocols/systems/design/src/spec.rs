//! [`Design`]: the parts of a run and who calls whom. Parts refer to each other by their index.
//!
//! The crate's documentation defines *part*, *existing system* and *member*.

use netsplit_parts::keyhash::kafka_partition;
use netsplit_parts::names::raw_key;
use netsplit_parts::record::{Algorithm, ServerCount};
use netsplit_parts::workload::Workload;
use netsplit_sim::declare::{Param, Settings, Value};
use netsplit_sim::time::{MICROSECOND, Nanos};
pub use netsplit_wiring::Category;
pub(crate) use netsplit_wiring::StepKind as Verb;
use netsplit_wiring::ranges::MAX_INSTANCES;

pub use crate::endpoint::{Endpoint, Flow};
use crate::params::{
    ApiConfig, CacheConfig, CdnConfig, GlobalBalancerConfig, OnFailure, ServiceConfig, StepConfig,
    UsersConfig,
};

/// The most workers that a load balancer's backend accepts.
const MAX_BACKEND_WORKERS: i64 = 10_000;
/// A member's client gives up this much earlier than its caller, so that it has chosen another server by the
/// time that the caller retries.
const CLIENT_HEAD_START: Nanos = 10 * MICROSECOND;

/// The prefix of a cluster's worker nodes.
const WORKER_PREFIX: &str = "worker";

/// A kind of part that this crate simulates. Documents name it by its category's id.
#[derive(Debug)]
pub struct PartKind {
    pub category: Category,
    pub nodes: ServerCount,
    /// The prefix of its nodes' names: `n` gives `checkout.n1`.
    pub prefix: &'static str,
    /// Its parameters. Their texts have the Fluent ids `design-<category>-<parameter>`.
    pub params: &'static [Param],
}

/// The kinds of part that this crate simulates.
pub static PART_KINDS: &[PartKind] = &[
    PartKind {
        category: Category::Users,
        nodes: ServerCount { min: 1, max: 20, default: 1 },
        prefix: "c",
        params: UsersConfig::TABLE,
    },
    PartKind {
        category: Category::Service,
        nodes: ServerCount { min: 1, max: MAX_INSTANCES, default: 2 },
        prefix: "n",
        params: ServiceConfig::TABLE,
    },
    PartKind {
        category: Category::Cache,
        nodes: ServerCount { min: 1, max: MAX_INSTANCES, default: 1 },
        prefix: "n",
        params: CacheConfig::TABLE,
    },
    PartKind {
        category: Category::Cdn,
        nodes: ServerCount { min: 1, max: 50, default: 2 },
        prefix: "n",
        params: CdnConfig::TABLE,
    },
    PartKind {
        category: Category::Api,
        nodes: ServerCount { min: 1, max: 1, default: 1 },
        prefix: "n",
        params: ApiConfig::TABLE,
    },
    PartKind {
        category: Category::GlobalBalancer,
        nodes: ServerCount { min: 1, max: 20, default: 2 },
        prefix: "n",
        params: GlobalBalancerConfig::TABLE,
    },
];

/// One step of a service.
#[derive(Clone, Debug)]
pub struct Step {
    pub verb: Verb,
    /// The part that it uses.
    pub to: usize,
    /// The part that retries go to instead, such as a pool of gutter servers.
    pub fallback: Option<usize>,
    /// The queue that the relay of a [`Verb::Outbox`] publishes to, or the dead-letter queue of a [`Verb::Consume`].
    pub queue: Option<usize>,
    pub config: StepConfig,
    /// The endpoint that a call asks for, or `None` for the first one.
    pub endpoint: Option<String>,
    /// Its number in sentences, if that is not simply its position: `3.1 (GET /cart)`.
    pub label: Option<String>,
}

impl Step {
    pub fn new(verb: Verb, to: usize) -> Self {
        let config = StepConfig::of(&Settings::default());
        Self { verb, to, fallback: None, queue: None, endpoint: None, label: None, config }
    }

    /// Returns true if its group or its endpoint fails when this step does.
    pub(crate) fn is_required(&self) -> bool {
        (self.config.on_failure == OnFailure::Fail || self.config.two_phase)
            && !self.verb.is_lookup()
            && !self.config.background
    }

    pub(crate) fn is_compensated(&self) -> bool {
        self.config.compensate && !self.verb.only_reads()
    }

    /// Iterates over the parts that the step sends calls to.
    pub(crate) fn targets(&self) -> impl Iterator<Item = usize> {
        [(self.verb != Verb::Consume).then_some(self.to), self.fallback, self.queue].into_iter().flatten()
    }

    pub(crate) fn has_target(&self, part: usize) -> bool {
        self.targets().any(|target| target == part)
    }
}

/// One box of a design.
#[derive(Clone, Debug)]
pub struct Part {
    /// Its name in documents, which prefixes the names of its nodes.
    pub name: String,
    /// Its name for people.
    pub title: String,
    pub category: Category,
    /// The number of its nodes. An existing system has the nodes that it was built with. A service on a cluster
    /// has one for each of the cluster's worker nodes.
    pub nodes: u32,
    /// Values for the parameters of its [`PartKind`] or its existing system. Missing ones have their defaults.
    pub settings: Settings,
    /// The part to which users, a CDN, a load balancer or a cluster send their requests.
    pub calls: Option<usize>,
    /// The steps of all of a service's endpoints. A global balancer has one call for each region.
    pub steps: Vec<Step>,
    /// A service's endpoints. Without any, every request runs all steps in order.
    pub endpoints: Vec<Endpoint>,
    /// The endpoints that users ask for, each with its weight.
    pub mix: Vec<(String, f64)>,
    /// The time that one of its processes needs to start after a crash.
    pub restart_time: Nanos,
    /// The topic that a stream processor reads.
    pub reads_from: Option<usize>,
    /// The topic to which a stream processor writes.
    pub writes_to: Option<usize>,
}

impl Part {
    /// Creates an unconnected part with default settings, titled with its name.
    pub fn new(name: &str, category: Category) -> Self {
        let kind = PART_KINDS.iter().find(|kind| kind.category == category);
        Self {
            name: name.to_owned(),
            title: name.to_owned(),
            category,
            nodes: kind.map_or(0, |kind| kind.nodes.default),
            settings: Settings::defaults(kind.map_or(&[], |kind| kind.params)),
            calls: None,
            steps: Vec::new(),
            endpoints: Vec::new(),
            mix: Vec::new(),
            restart_time: 0,
            reads_from: None,
            writes_to: None,
        }
    }

    /// Returns the part's kind, or `None` if it is an existing system.
    pub(crate) fn kind(&self) -> Option<&'static PartKind> {
        PART_KINDS.iter().find(|kind| kind.category == self.category)
    }

    /// Adds a region to a global balancer, whose settings must be final.
    pub fn add_region(&mut self, entry_point: usize) {
        let timeout = GlobalBalancerConfig::of(&self.settings).timeout;
        self.steps.push_mut(Step::new(Verb::Call, entry_point)).config.timeout = timeout;
    }

    /// Returns what follows the word "step" in a sentence about one of its steps.
    pub fn step_label(&self, step: usize) -> String {
        self.steps[step].label.clone().unwrap_or_else(|| (step + 1).to_string())
    }

    /// Returns true if a service's pods report the CPU time of each request. Otherwise, their cluster assumes the mean.
    pub(crate) fn reports_cpu_time(&self) -> bool {
        ServiceConfig::of(&self.settings).cpu > 0.0 || self.endpoints.iter().any(|it| !it.name.is_empty())
    }

    /// Returns the queue from which a service takes its requests.
    pub fn consumes(&self) -> Option<usize> {
        self.consume_step().map(|step| step.to)
    }

    pub(crate) fn consume_step(&self) -> Option<&Step> {
        self.steps.iter().find(|step| step.verb == Verb::Consume)
    }

    /// Iterates over the parts that this one calls.
    pub(crate) fn targets(&self) -> impl Iterator<Item = usize> {
        self.calls.into_iter().chain(self.steps.iter().flat_map(Step::targets))
    }

    pub(crate) fn has_target(&self, part: usize) -> bool {
        self.targets().any(|target| target == part)
    }

    /// Iterates over the parts that this one calls, reads from or writes to.
    pub(crate) fn dependencies(&self) -> impl Iterator<Item = usize> {
        self.targets().chain(self.consumes()).chain(self.reads_from).chain(self.writes_to)
    }

    /// Returns the longest timeout with which this part calls `target`, or `None` if it never does.
    pub(crate) fn timeout_for(&self, target: usize) -> Option<Nanos> {
        let steps = self.steps.iter().filter(|step| step.has_target(target));
        match self.category {
            Category::Users if self.calls == Some(target) => Some(UsersConfig::of(&self.settings).timeout),
            Category::Cdn if self.calls == Some(target) => Some(CdnConfig::of(&self.settings).timeout),
            _ => steps.map(|step| step.config.timeout).max(),
        }
    }

    /// Returns the partition for a key's messages, if the part is a Kafka topic.
    pub(crate) fn partition_of(&self, key: u64) -> Option<u16> {
        let partitions = self.settings.int("partitions") as u32;
        (partitions > 0).then(|| kafka_partition(raw_key(key).as_bytes(), partitions) as u16)
    }
}

/// An architecture that has passed a document's validation.
#[derive(Clone, Debug, Default)]
pub struct Design {
    pub parts: Vec<Part>,
    /// Requests that start before this time are left out of the counts of requests and calls.
    pub warm_up: Nanos,
}

/// How an existing system has to be built in order to be a part.
#[derive(Clone, Debug)]
pub struct MemberNeeds {
    /// Its workload. The clients generate no traffic of their own, and leave retries to their callers.
    pub workload: Workload,
    /// The number of its servers, if the design determines it. A load balancer has one backend per instance.
    pub nodes: Option<u32>,
    /// The parameters that the design determines.
    pub params: Vec<(&'static str, Value)>,
    /// For each of its nodes that belongs to another part's process, `(its name, that process's name)`. Such a
    /// node has to be in the zone of that process.
    pub attached: Vec<(String, String)>,
    /// The [attachment](Settings::set_attachment) of its settings.
    pub attachment: Vec<u64>,
}

impl Design {
    pub fn new(parts: Vec<Part>) -> Self {
        Self { parts, warm_up: 0 }
    }

    /// Returns the cluster on which a service is deployed.
    pub fn cluster_of(&self, service: usize) -> Option<usize> {
        self.parts.iter().position(|part| part.category == Category::Cluster && part.calls == Some(service))
    }

    /// Returns the service to which a part routes its calls, if the part is a load balancer or a cluster.
    pub(crate) fn routed_service(&self, part: usize) -> Option<usize> {
        let part = &self.parts[part];
        part.calls.filter(|_| matches!(part.category, Category::Balancer | Category::Cluster))
    }

    /// Returns the load balancer or the cluster that routes calls to a service.
    pub(crate) fn router_of(&self, service: usize) -> Option<usize> {
        (0..self.parts.len()).find(|part| self.routed_service(*part) == Some(service))
    }

    /// Returns the part that callers address to reach `part`: its router if it has one, or else the part itself.
    pub(crate) fn entry_point(&self, part: usize) -> usize {
        self.router_of(part).unwrap_or(part)
    }

    pub(crate) fn parts_in(&self, category: Category) -> impl Iterator<Item = usize> + Clone {
        (0..self.parts.len()).filter(move |part| self.parts[*part].category == category)
    }

    /// Iterates over the databases at which connections are opened, because those are limited in number or age.
    pub(crate) fn stores_with_listeners(&self) -> impl Iterator<Item = usize> {
        (0..self.parts.len()).filter(|store| {
            let expires =
                |part: &Part| part.settings.duration("pool_lifetime") > 0 && part.has_target(*store);
            let limit = self.parts[*store].settings.get("max_connections");
            limit.is_some_and(|limit| *limit != Value::Int(0) || self.parts.iter().any(expires))
        })
    }

    /// Returns the full names of the nodes of a part that this crate simulates.
    pub(crate) fn node_names(&self, part: usize) -> impl Iterator<Item = String> + Clone {
        let (owner, prefix) = match self.cluster_of(part) {
            Some(cluster) => (cluster, WORKER_PREFIX),
            None => (part, self.parts[part].kind().map_or("", |kind| kind.prefix)),
        };
        (1..=self.max_instances(part).unwrap_or(self.parts[part].nodes))
            .map(move |number| format!("{}.{prefix}{number}", self.parts[owner].name))
    }

    /// Returns the number of keys that users ask for.
    pub(crate) fn keys(&self) -> u64 {
        let users = self.parts.iter().filter(|part| part.category == Category::Users);
        users.map(|part| UsersConfig::of(&part.settings).keys).max().unwrap_or(1)
    }

    /// Returns how to build the existing system `algorithm` as the part with this index.
    pub fn member_needs(&self, index: usize, algorithm: &Algorithm) -> MemberNeeds {
        let callers = || (0..).zip(&self.parts).filter_map(|(at, part)| Some((at, part.timeout_for(index)?)));
        let named = |prefix: &str, hosts: Vec<String>| -> Vec<(String, String)> {
            (1..).zip(hosts).map(|(number, host)| (format!("{prefix}{number}"), host)).collect()
        };
        let attached = named("c", callers().flat_map(|(caller, _)| self.node_names(caller)).collect());
        let timeout = callers().map(|(_, timeout)| timeout).max();
        let workload = Workload {
            clients: attached.len() as u32,
            keys: self.keys(),
            timeout: timeout.map_or(0, |timeout| timeout - CLIENT_HEAD_START),
            // The first generated operation would be due after the workload has stopped.
            start: 1,
            stop: 0,
            ..Workload::default()
        };
        let mut needs =
            MemberNeeds { workload, nodes: None, params: Vec::new(), attached, attachment: Vec::new() };
        match self.parts[index].category {
            Category::Balancer => {
                let backends =
                    self.parts[index].calls.into_iter().flat_map(|service| self.node_names(service));
                let backends = named("b", backends.collect());
                needs.nodes = Some((backends.len() as u32).max(1));
                // Requests queue in the service, so its backends pass on all of them at once.
                needs.params =
                    vec![("workers", Value::Int(MAX_BACKEND_WORKERS)), ("queue_limit", Value::Int(0))];
                // Equal weights would only reshuffle a hash ring.
                needs.params.push(("weight", Value::Int(1)));
                if backends.is_empty() {
                    // A load balancer needs at least one backend. This placeholder fails every request, which
                    // has the effect of HAProxy's "503 No server is available".
                    needs
                        .params
                        .extend([("error_from", Value::Duration(1)), ("error_latency", Value::Duration(0))]);
                }
                needs.attached.extend(backends);
                // This asks it to report how often each of its limits takes effect.
                needs.attachment = vec![1];
                // A second number says how many of the backends are in service at first.
                let scaled = self.parts[index].calls.filter(|service| self.max_instances(*service).is_some());
                needs.attachment.extend(scaled.map(|service| u64::from(self.parts[service].nodes)));
            }
            Category::Cluster => {
                if let Some(service) = self.parts[index].calls {
                    needs.attached.extend(named(WORKER_PREFIX, self.node_names(service).collect()));
                    // The autoscaler counts the service's own work as CPU time, but not its waits for other parts.
                    let work = ServiceConfig::of(&self.parts[service].settings).work.mean() as Nanos;
                    let work = if self.parts[service].reports_cpu_time() { 0 } else { work };
                    needs.params = vec![("request_time", Value::Duration(work.max(MICROSECOND)))];
                }
            }
            Category::Queue => self.add_queue_needs(index, algorithm, &mut needs),
            Category::Processor => self.add_job_needs(index, &mut needs),
            _ => {}
        }
        needs
    }
}
