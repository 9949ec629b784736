//! The ranges of the settings that the trace importer asks for.
//!
//! Systems declare those settings with these values, and the importer, which knows no systems, keeps within them.

/// The users' requests per second.
pub const MAX_RATE: f64 = 100_000.0;
/// The keys that users can ask for, and the entries of a cache server. Larger keys are free for outbox tables.
pub const MAX_KEYS: u64 = 1_000_000;
/// The Zipf exponent of the keys' popularity.
pub const MAX_SKEW: f64 = 5.0;
/// The instances of a service, or the servers of a cache.
pub const MAX_INSTANCES: u32 = 50;
/// The workers of an instance.
pub const MAX_WORKERS: u64 = 100_000;
/// The cores of an instance.
pub const MAX_CPU: f64 = 1024.0;
/// The cores of a database server.
pub const MAX_CORES: u64 = 256;
/// The requests that can wait for a worker.
pub const MAX_QUEUE_LIMIT: u64 = 1_000_000;
/// The connections in a pool.
pub const MAX_POOL_SIZE: u64 = 10_000;
/// The partitions of a Kafka topic.
pub const MAX_PARTITIONS: u64 = 200;
/// The retries of a call.
pub const MAX_RETRIES: u64 = 10;
/// The times that a step runs for one request, counting the repetitions of its groups.
pub const MAX_REPEATS: u64 = 1000;
/// The shortest timeout (ns).
pub const MIN_TIMEOUT: u64 = 1_000_000;
/// The longest timeout (ns).
pub const MAX_TIMEOUT: u64 = 3600 * 1_000_000_000;
/// The longest time to live (ns).
pub const MAX_TTL: u64 = 86_400 * 1_000_000_000;

/// The numbers of servers that a system can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerCount {
    pub min: u32,
    pub max: u32,
    pub default: u32,
}

/// The PostgreSQL or MySQL servers.
pub const SINGLE_LEADER_NODES: ServerCount = ServerCount { min: 1, max: 15, default: 3 };
/// The members of a MongoDB replica set.
pub const MONGODB_NODES: ServerCount = ServerCount { min: 1, max: 7, default: 3 };
pub const CASSANDRA_NODES: ServerCount = ServerCount { min: 3, max: 50, default: 6 };
/// The DynamoDB storage nodes.
pub const DYNAMODB_NODES: ServerCount = ServerCount { min: 3, max: 18, default: 3 };
/// The etcd members.
pub const ETCD_NODES: ServerCount = ServerCount { min: 1, max: 9, default: 3 };
/// The Kafka brokers.
pub const KAFKA_NODES: ServerCount = ServerCount { min: 1, max: 30, default: 3 };
/// The RabbitMQ brokers.
pub const RABBITMQ_NODES: ServerCount = ServerCount { min: 1, max: 9, default: 3 };
