//! The parameters of the parts that this crate simulates, and of a service's steps.

use netsplit_parts::declare::{Parameter, count, distribution, duration, real, switch};
use netsplit_parts::{choices, parameters};
use netsplit_sim::declare::DefaultDistribution::{Constant, Exponential, LogNormal};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
pub(crate) use netsplit_wiring::ranges::MAX_KEYS;
use netsplit_wiring::ranges::{
    MAX_CORES, MAX_CPU, MAX_POOL_SIZE, MAX_QUEUE_LIMIT, MAX_RATE, MAX_REPEATS, MAX_RETRIES, MAX_SKEW,
    MAX_TIMEOUT, MAX_TTL, MAX_WORKERS, MIN_TIMEOUT,
};

const HOUR: Nanos = 3600 * SECOND;
const DAY: Nanos = 24 * HOUR;
/// The number of shards that a service can use.
const MAX_SHARDS: u64 = 60;
const SERVICE_WORK: Parameter<Distribution> = distribution(Exponential(5 * MILLISECOND), HOUR);
const RATE_LIMIT: Parameter<f64> = real(0.0, 0.0, 1_000_000.0).with_unit("1/s");
const BURST: Parameter<u32> = count(10, 1, 1_000_000);

parameters! {
    /// The traffic that users send. It is open loop: new requests arrive however slow the answers are.
    pub(crate) struct UsersConfig {
        /// New requests per second outside peaks, from all of the part's nodes together.
        rate: f64 = real(100.0, 0.0, MAX_RATE).with_unit("1/s"),
        traffic: Traffic = Traffic::OPTION,
        /// The fraction of requests that change something, such as placing an order.
        write_share: f64 = real(0.1, 0.0, 1.0),
        timeout: Nanos = duration(5 * SECOND, MIN_TIMEOUT, MAX_TIMEOUT),
        retries: u32 = count(0, 0, MAX_RETRIES),
        backoff: Nanos = duration(0, 0, HOUR),
        /// Whether each attempt carries its timeout as a deadline.
        propagate_deadline: bool = switch(false),
        keys: u64 = count(1000, 1, MAX_KEYS).in_group("design_keys"),
        /// The Zipf exponent of key popularity.
        skew: f64 = real(1.0, 0.0, MAX_SKEW).in_group("design_keys"),
        peak_factor: f64 = real(5.0, 0.0, 100.0).in_group("design_peaks"),
        peak_at: Nanos = duration(10 * SECOND, 0, DAY).in_group("design_peaks"),
        peak_for: Nanos = duration(5 * SECOND, MILLISECOND, DAY).in_group("design_peaks"),
        /// The time from the end of one burst to the start of the next.
        peak_gap: Nanos = duration(15 * SECOND, MILLISECOND, DAY).in_group("design_peaks"),
    }
}

choices! {
    /// How the request rate changes over time.
    pub(crate) enum Traffic {
        /// A constant rate.
        Steady = "steady",
        /// Repeated peaks.
        Bursty = "bursty",
        /// A single peak.
        FlashSale = "flash_sale",
    }
}

parameters! {
    /// One instance of a service. A request holds a worker until its last step has ended.
    pub(crate) struct ServiceConfig {
        workers: u32 = count(32, 1, MAX_WORKERS),
        /// The number of requests that can wait for a worker, or 0 for no limit.
        queue_limit: u32 = count(100, 0, MAX_QUEUE_LIMIT),
        /// The service's own processing time, before its first step.
        work: Distribution = SERVICE_WORK,
        /// The cores on which that work runs, or 0 for no limit.
        cpu: f64 = real(0.0, 0.0, MAX_CPU).with_unit("vCPU"),
        /// The fraction of requests that fail after that work. Each attempt is independent.
        error_rate: f64 = real(0.0, 0.0, 1.0),
        /// The connections to each database, or 0 for no limit.
        pool_size: u32 = count(0, 0, MAX_POOL_SIZE).in_group("design_pool"),
        /// The longest wait for a connection, or 0 for no limit. The default is HikariCP's `connectionTimeout`.
        pool_timeout: Nanos = duration(30 * SECOND, 0, HOUR).in_group("design_pool"),
        /// The age at which a connection is closed, or 0 for none. HikariCP's `maxLifetime` is 30 minutes.
        pool_lifetime: Nanos = duration(0, 0, DAY).in_group("design_pool"),
        /// Whether a pool tests an idle connection with a write, as HikariCP's `connectionTestQuery` can.
        pool_write_test: bool = switch(false).in_group("design_pool"),
        /// The requests per second that the instance admits, or 0 for no limit.
        rate_limit: f64 = RATE_LIMIT.in_group("design_protection"),
        /// The capacity of that limit's token bucket.
        burst: u32 = BURST.in_group("design_protection"),
        rate_limit_by: RateLimitBy = RateLimitBy::OPTION.in_group("design_protection"),
        /// The time after which a request that has not started is shed, or 0 for no limit.
        max_queue_wait: Nanos = duration(0, 0, HOUR).in_group("design_protection"),
        /// The most instances that the autoscaler may run, or 0 for no autoscaler.
        max_instances: u32 = count(0, 0, 50).in_group("design_autoscaling"),
        /// Load cannot exceed 1, so a target above 0.9 would always be within the autoscaler's tolerance.
        target_load: f64 = real(0.8, 0.05, 0.9).in_group("design_autoscaling"),
        /// The lag per instance at which a consumer's autoscaler aims, or 0 for no autoscaler (KEDA's `lagThreshold`).
        lag_threshold: u32 = count(0, 0, MAX_QUEUE_LIMIT).in_group("design_autoscaling"),
        /// Whether that autoscaler runs at most one instance for each partition with lag (`limitToPartitionsWithLag`).
        limit_to_partitions_with_lag: bool = switch(false).in_group("design_autoscaling"),
        /// Kubernetes' `--horizontal-pod-autoscaler-sync-period`.
        scale_interval: Nanos = duration(15 * SECOND, SECOND, HOUR).in_group("design_autoscaling"),
        /// The time until a new instance gets requests.
        startup_time: Nanos = duration(30 * SECOND, 0, HOUR).in_group("design_autoscaling"),
        /// Kubernetes' `--horizontal-pod-autoscaler-downscale-stabilization`.
        scale_down_delay: Nanos = duration(300 * SECOND, 0, HOUR).in_group("design_autoscaling"),
    }
}

choices! {
    /// The requests that share a token bucket.
    pub(crate) enum RateLimitBy {
        /// All that reach the instance.
        Instance = "instance",
        /// Those that one node of the users has started.
        Client = "client",
    }
}

parameters! {
    /// One endpoint of a service.
    pub struct EndpointConfig {
        /// The service's own processing time for this endpoint.
        work: Distribution = SERVICE_WORK,
        /// The requests per second that the endpoint of one instance admits, or 0 for no limit.
        rate_limit: f64 = RATE_LIMIT.in_group("design_protection"),
        /// The capacity of that limit's token bucket.
        burst: u32 = BURST.in_group("design_protection"),
    }
}

parameters! {
    /// One edge of a global load balancer.
    pub(crate) struct GlobalBalancerConfig {
        routing: Routing = Routing::OPTION,
        check_interval: Nanos = duration(5 * SECOND, 100 * MILLISECOND, HOUR),
        check_timeout: Nanos = duration(5 * SECOND, MILLISECOND, HOUR),
        unhealthy_threshold: u32 = count(2, 1, 10),
        healthy_threshold: u32 = count(2, 1, 10),
        /// How long the edge waits for a region's answer.
        timeout: Nanos = duration(30 * SECOND, MIN_TIMEOUT, MAX_TIMEOUT),
    }
}

choices! {
    /// How a global balancer chooses among the healthy regions.
    pub(crate) enum Routing {
        /// The first one.
        Failover = "failover",
        /// The one in the edge's zone, or else the first one.
        Nearest = "nearest",
        /// Each in turn.
        RoundRobin = "round_robin",
    }
}

parameters! {
    /// The parameters that a design adds to those of a database.
    pub struct StoreConfig {
        /// The number of queries that each server runs at the same time.
        cores: u32 = count(1, 1, MAX_CORES),
    }
}

parameters! {
    /// The parameters that a design adds to those of a database with one primary.
    pub struct PrimaryConfig {
        /// The most connections that a server accepts, or 0 for no limit. PostgreSQL's default is 100, and MySQL's 151.
        max_connections: u32 = count(0, 0, 100_000),
        /// How many of those only an administrator can use.
        superuser_reserved_connections: u32 = count(0, 0, 100_000),
    }
}

parameters! {
    /// One server of a cache. Callers hash each key to one server.
    pub(crate) struct CacheConfig {
        capacity: u32 = count(10_000, 1, MAX_KEYS),
        /// The time to live of an entry, or 0 for no expiry.
        ttl: Nanos = duration(60 * SECOND, 0, MAX_TTL),
        /// Whether the cache holds the most popular keys when the run starts.
        warm: bool = switch(true),
        leases: bool = switch(false),
        /// memcached's default number of threads (`-t`).
        workers: u32 = count(4, 1, MAX_WORKERS),
        work: Distribution = distribution(Constant(100 * MICROSECOND), HOUR),
        /// The lookups per second before the run. Above 0, a warm cache starts in the steady state of that traffic.
        prior_lookups: f64 = real(0.0, 0.0, 1e9).with_unit("1/s"),
        /// The invalidations per second in that traffic.
        prior_invalidations: f64 = real(0.0, 0.0, 1e9).with_unit("1/s"),
    }
}

parameters! {
    /// One edge of a content delivery network.
    pub(crate) struct CdnConfig {
        capacity: u32 = count(10_000, 1, MAX_KEYS),
        /// The time to live of a fetched object, or 0 for no expiry.
        ttl: Nanos = duration(60 * SECOND, 0, MAX_TTL),
        /// Whether concurrent misses for one object share a single fetch from the origin.
        collapse: bool = switch(true),
        /// The number of most popular objects that are on the edge's disk in advance.
        preposition: u64 = count(0, 0, MAX_KEYS),
        /// How long the edge waits for the origin.
        timeout: Nanos = duration(5 * SECOND, MIN_TIMEOUT, MAX_TIMEOUT),
        workers: u32 = count(1000, 1, MAX_WORKERS),
        work: Distribution = distribution(Constant(MILLISECOND), HOUR),
    }
}

parameters! {
    /// An external API.
    pub(crate) struct ApiConfig {
        effect: Effect = Effect::OPTION,
        work: Distribution = distribution(LogNormal { median: 100 * MILLISECOND, sigma: 0.3 }, HOUR),
        workers: u32 = count(100, 1, MAX_WORKERS),
        /// The number of requests that can wait for a worker, or 0 for no limit.
        queue_limit: u32 = count(0, 0, MAX_QUEUE_LIMIT),
        /// The fraction of orders that the API declines, however often they are retried.
        decline_share: f64 = real(0.0, 0.0, 1.0),
        /// For a charge, the time within which the order has to be shipped or refunded.
        ship_within: Nanos = duration(30 * SECOND, SECOND, DAY),
        /// The requests per second that the API admits, or 0 for no limit.
        rate_limit: f64 = RATE_LIMIT.in_group("design_protection"),
        /// The capacity of that limit's token bucket.
        burst: u32 = BURST.in_group("design_protection"),
    }
}

choices! {
    /// The side effect of a call to an external API.
    pub enum Effect {
        /// It charges the customer. Its compensation is a refund.
        Charge = "charge",
        /// It ships the order.
        Ship = "ship",
        /// It sends a message, such as an email.
        Notify = "notify",
        /// It has no side effect.
        Nothing = "none",
    }
}

parameters! {
    /// When a step runs, and how it deals with failures.
    pub struct StepConfig {
        when: When = When::OPTION,
        /// The fraction of those requests for which it runs.
        probability: f64 = real(1.0, 0.0, 1.0),
        repeat: u32 = count(1, 1, MAX_REPEATS),
        /// If this is above `repeat`, the number of repetitions is drawn uniformly between the two.
        repeat_up_to: u32 = count(0, 0, MAX_REPEATS),
        /// Whether the request goes on without waiting for it.
        background: bool = switch(false),
        /// The number of branches of a parallel group that must succeed, or 0 for all.
        wait_for: u32 = count(0, 0, MAX_REPEATS),
        /// Whether a sequence keeps the connection of its first query to each database until it ends.
        transaction: bool = switch(false),
        /// The time for which a query occupies a core of the database, or 0 for the database's own setting.
        query_time: Distribution = distribution(Constant(0), HOUR),
        /// The time limit of each attempt.
        timeout: Nanos = duration(SECOND, MIN_TIMEOUT, MAX_TIMEOUT),
        /// Whether each attempt carries its timeout as a deadline. Services pass a deadline on.
        propagate_deadline: bool = switch(false),
        retries: u32 = count(0, 0, MAX_RETRIES),
        /// The pause before the first retry. It doubles with each further retry.
        backoff: Nanos = duration(0, 0, HOUR),
        /// Whether each pause is drawn uniformly between 0 and its full length.
        jitter: bool = switch(false),
        /// The average number of retries allowed per call, or 0 for no limit.
        retry_budget: f64 = real(0.0, 0.0, 10.0).with_unit("×"),
        /// The number of consecutive failures that opens the circuit breaker, or 0 for no breaker.
        breaker: u32 = count(0, 0, 10_000),
        /// How long an open breaker rejects calls before it lets one through.
        breaker_pause: Nanos = duration(5 * SECOND, MILLISECOND, HOUR),
        /// Whether the call carries the request's id as an idempotency key. Services pass the key on.
        idempotency_key: bool = switch(false),
        /// Whether the step is undone if it or a later step fails.
        compensate: bool = switch(false),
        /// Whether a call to an external API only prepares it, and is committed when the last step has succeeded.
        two_phase: bool = switch(false),
        on_failure: OnFailure = OnFailure::OPTION,
        /// The number of the store's server that a read goes to, or 0 to let the store's client choose.
        server: u32 = count(0, 0, 200),
        /// The number of shards that the keys are divided into. Each shard needs a step of its own.
        shards: u32 = count(1, 1, MAX_SHARDS),
        /// The shard whose keys the step runs for, counted from 1.
        shard: u32 = count(1, 1, MAX_SHARDS),
        /// How often a consumer tries a message before it gives up on it, or 0 for no limit.
        max_attempts: u32 = count(0, 0, 100),
        /// A consumer's pause between two attempts.
        retry_delay: Nanos = duration(0, 0, HOUR),
    }
}

impl StepConfig {
    /// Returns true if a consumer retries failed messages itself, instead of returning them to its queue.
    pub(crate) fn handles_errors(&self) -> bool {
        self.max_attempts > 0 || self.retry_delay > 0
    }

    /// Returns true if `key` belongs to the step's shard.
    ///
    /// A cache hashes its keys instead, so the keys of one cache server are spread over all shards.
    pub(crate) fn owns_key(&self, key: u64) -> bool {
        key % u64::from(self.shards) + 1 == u64::from(self.shard)
    }
}

choices! {
    /// The requests for which a step runs.
    pub enum When {
        /// All of them.
        Always = "always",
        /// Those that only read.
        Read = "read",
        /// Those that change something.
        Write = "write",
        /// Those for which the latest cache lookup found nothing, and that found no marker.
        Miss = "miss",
        /// Those that found a marker.
        Marked = "marked",
        /// Those for which the last step that ran has failed.
        Error = "error",
    }
}

choices! {
    /// A service's reaction if every attempt of a step fails. A failed cache lookup always counts as a miss.
    pub enum OnFailure {
        /// It runs the compensations and returns an error.
        Fail = "fail",
        /// It goes on to the next step.
        Continue = "continue",
    }
}
