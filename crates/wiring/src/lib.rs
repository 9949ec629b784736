//! The categories of a design's parts, the kinds of step, and what each can be connected to.
//!
//! The document format and the system that runs designs both use these terms, and neither depends on the other.

pub mod ranges;

/// The algorithms that can be a design's database.
const STORES: [&str; 8] = [
    "single_leader",
    "async_primary_backup",
    "mongodb",
    "mongodb_sharded",
    "cassandra",
    "dynamodb",
    "redis_cluster",
    "etcd",
];

/// The record of a system that runs alone.
pub trait SystemRecord {
    /// Returns the ids of its pattern and its algorithm.
    fn ids(&self) -> (&str, &str);
}

impl<T: SystemRecord> SystemRecord for &T {
    fn ids(&self) -> (&str, &str) {
        T::ids(self)
    }
}

/// The function of a part, which determines what it can be connected to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Category {
    /// The source of requests.
    Users,
    /// Instances that run a list of steps for each request.
    Service,
    /// A look-aside cache.
    Cache,
    /// A content delivery network.
    Cdn,
    /// An external API, such as a payment provider.
    Api,
    /// A load balancer in front of a service.
    Balancer,
    /// A database.
    Store,
    /// A message broker.
    Queue,
    /// A Kubernetes cluster, whose pods run the service that it calls.
    Cluster,
    /// A stream processor, whose job reads one Kafka topic and writes to another.
    Processor,
    /// A load balancer in front of several regions, which fails over between them.
    GlobalBalancer,
}

impl Category {
    /// Returns the category of a system that also runs alone, or `None` if it cannot be a part.
    pub fn of(system: &impl SystemRecord) -> Option<Self> {
        match system.ids() {
            ("load_balancing", _) => Some(Self::Balancer),
            (_, "kafka" | "rabbitmq") => Some(Self::Queue),
            (_, "kubernetes") => Some(Self::Cluster),
            (_, "flink") => Some(Self::Processor),
            (_, id) => STORES.contains(&id).then_some(Self::Store),
        }
    }

    /// Returns the category's name in documents, message ids and reports.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Users => "users",
            Self::Service => "service",
            Self::Cache => "cache",
            Self::Cdn => "cdn",
            Self::Api => "api",
            Self::Balancer => "balancer",
            Self::Store => "store",
            Self::Queue => "queue",
            Self::Cluster => "cluster",
            Self::Processor => "processor",
            Self::GlobalBalancer => "global_balancer",
        }
    }

    /// Returns the categories that a part's `calls` may name. The list is empty if the part has no `calls`.
    pub fn callees(self) -> &'static [Self] {
        match self {
            Self::Users | Self::Cdn => StepKind::Call.targets(),
            Self::Balancer | Self::Cluster => &[Self::Service],
            _ => &[],
        }
    }
}

/// The operation of one of a service's steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum StepKind {
    /// Reads from a store.
    #[default]
    Read,
    /// Writes to a store.
    Write,
    /// Looks the key up in a cache, and fills the cache after a miss.
    LookAside,
    /// Deletes the key from a cache.
    Invalidate,
    /// Sends a request and waits for the response.
    Call,
    /// Publishes a message to a queue.
    Publish,
    /// Takes the service's work from a queue instead of from callers.
    Consume,
    /// Writes to a store together with a message, which is then relayed to a queue.
    Outbox,
    /// Sets a marker for the key in a cache, to record that a write may not have reached the local replica.
    Mark,
    /// Looks for the key's marker in a cache.
    CheckMarker,
    /// Runs a group of steps at the same time.
    Parallel,
    /// Runs a group of steps one after another.
    Sequence,
}

impl StepKind {
    /// Every kind that uses a part. The first that fits a part is the default for a new connection to that part.
    pub const ALL: &[Self] = &[
        Self::Read,
        Self::Write,
        Self::LookAside,
        Self::Invalidate,
        Self::Call,
        Self::Publish,
        Self::Consume,
        Self::Outbox,
        Self::Mark,
        Self::CheckMarker,
    ];

    /// The kinds that contain other steps.
    pub const GROUPS: &[Self] = &[Self::Parallel, Self::Sequence];

    /// Returns whether the step contains other steps, instead of using a part.
    pub const fn is_group(self) -> bool {
        matches!(self, Self::Parallel | Self::Sequence)
    }

    /// Returns whether a step of this kind accepts the step parameter with this id.
    pub fn has_param(self, id: &str) -> bool {
        match id {
            "when" | "probability" | "repeat" | "repeat_up_to" | "background" | "on_failure" => true,
            "wait_for" => self == Self::Parallel,
            "transaction" => self == Self::Sequence,
            "max_attempts" | "retry_delay" => self == Self::Consume,
            "query_time" => self.targets() == [Category::Store],
            "propagate_deadline" => self == Self::Call,
            _ => !self.is_group(),
        }
    }

    /// Returns the id used in documents.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
            Self::LookAside => "look_aside",
            Self::Invalidate => "invalidate",
            Self::Call => "call",
            Self::Publish => "publish",
            Self::Consume => "consume",
            Self::Outbox => "outbox",
            Self::Mark => "mark",
            Self::CheckMarker => "check_marker",
            Self::Parallel => "parallel",
            Self::Sequence => "sequence",
        }
    }

    /// Looks up a kind by its id.
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().chain(Self::GROUPS).copied().find(|kind| kind.id() == id)
    }

    /// Returns whether the step looks for something in a cache. A failed lookup counts as a miss.
    pub const fn is_lookup(self) -> bool {
        matches!(self, Self::LookAside | Self::CheckMarker)
    }

    /// Returns whether the step only fetches something, and so has nothing to undo.
    pub const fn only_reads(self) -> bool {
        matches!(self, Self::Read) || self.is_lookup()
    }

    /// Returns the categories of part that the step can use.
    pub fn targets(self) -> &'static [Category] {
        match self {
            Self::Read | Self::Write | Self::Outbox => &[Category::Store],
            Self::LookAside | Self::Invalidate | Self::Mark | Self::CheckMarker => &[Category::Cache],
            Self::Call => &[
                Category::Service,
                Category::Balancer,
                Category::Cdn,
                Category::Api,
                Category::Cluster,
                Category::GlobalBalancer,
            ],
            Self::Publish | Self::Consume => &[Category::Queue],
            Self::Parallel | Self::Sequence => &[],
        }
    }
}

/// Returns whether an endpoint changes something, or `None` if its name does not start with an HTTP method.
pub fn is_write_endpoint(name: &str) -> Option<bool> {
    match name.split(' ').next()? {
        "GET" | "HEAD" | "OPTIONS" => Some(false),
        "POST" | "PUT" | "PATCH" | "DELETE" => Some(true),
        _ => None,
    }
}
