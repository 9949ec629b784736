//! The parameters that all rules of this pattern share.

use netsplit_sim::declare::{DefaultDistribution, Param};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::declare::{Parameter, choice, concat, count, distribution, duration, real, switch};
use netsplit_parts::{choices, parameters};

/// The upper limit of most duration parameters.
pub(crate) const HOUR: Nanos = 3600 * SECOND;

/// A duration parameter whose default, 0, disables the feature.
const fn optional_duration() -> Parameter<Nanos> {
    duration(0, 0, HOUR)
}

/// A count parameter whose default, 0, disables the feature.
const fn optional_count(max: u64) -> Parameter<u32> {
    count(0, 0, max)
}

const fn percent(default: u64) -> Parameter<u32> {
    count(default, 0, 100)
}

parameters! {
    pub(crate) struct BackendSettings {
        service: Distribution = distribution(DefaultDistribution::Exponential(100 * MILLISECOND), HOUR),
        workers: u32 = count(1, 1, 10_000),
        /// The queue capacity, or 0 for no limit.
        queue_limit: u32 = count(100, 0, 1_000_000),
        weight: u32 = count(1, 1, 1000).in_group("backends"),
        /// The number of backends, counted from the last, that are backups whatever their own `backup` says.
        backups: u32 = count(0, 0, 100).in_group("backends"),
        backup: bool = switch(false).in_group("backends"),
        discipline: Discipline = Discipline::OPTION.in_group("backends"),
        /// The time that caches take to warm up, or 0 for no warm-up.
        warm_up: Nanos = optional_duration().in_group("backends"),
        cold_factor: f64 = real(4.0, 1.0, 100.0).in_group("backends"),
        /// The queueing delay at which a request is shed, or 0 for never.
        shed_wait: Nanos = optional_duration().in_group("backends"),
        abandoned: Abandoned = Abandoned::OPTION.in_group("backends"),
        /// The time from which the backend returns errors, or 0 for never.
        error_from: Nanos = duration(0, 0, 86_400 * SECOND).in_group("backends"),
        error_latency: Nanos = duration(MILLISECOND, 0, HOUR).in_group("backends"),
    }
}

parameters! {
    /// The settings of a balancer. A value of 0 disables a feature if the parameter's help says so.
    pub(crate) struct BalancerSettings {
        check_interval: Nanos = optional_duration().in_group("checks"),
        check_kind: Check = Check::OPTION.in_group("checks"),
        check_timeout: Nanos = duration(SECOND, MILLISECOND, HOUR).in_group("checks"),
        check_fall: u32 = count(3, 1, 100).in_group("checks"),
        check_rise: u32 = count(2, 1, 100).in_group("checks"),
        max_fails: u32 = optional_count(1000).in_group("checks"),
        fail_timeout: Nanos = duration(10 * SECOND, MILLISECOND, HOUR).in_group("checks"),
        outlier_errors: u32 = optional_count(1000).in_group("checks"),
        /// The success rate threshold, in thousandths of a standard deviation below the mean.
        outlier_success: u32 = optional_count(10_000).in_group("checks"),
        outlier_interval: Nanos = duration(10 * SECOND, MILLISECOND, HOUR).in_group("checks"),
        outlier_ejection: Nanos = duration(30 * SECOND, MILLISECOND, HOUR).in_group("checks"),
        /// The maximum percentage of backends that can be ejected.
        outlier_max_percent: u32 = percent(10).in_group("checks"),
        /// The percentage of healthy backends below which health is ignored.
        panic_threshold: u32 = percent(0).in_group("checks"),
        backup_policy: BackupPolicy = BackupPolicy::OPTION.in_group("checks"),
        connect_timeout: Nanos = optional_duration().in_group("retries"),
        response_timeout: Nanos = duration(60 * SECOND, MILLISECOND, HOUR).in_group("retries"),
        request_timeout: Nanos = optional_duration().in_group("retries"),
        retries: u32 = optional_count(10).in_group("retries"),
        retry_on: RetryOn = RetryOn::OPTION.in_group("retries"),
        /// Each of these four can exclude one kind of failure that `retry_on` includes.
        retry_refused: bool = switch(true).in_group("retries"),
        retry_connect_timeout: bool = switch(true).in_group("retries"),
        retry_reset: bool = switch(true).in_group("retries"),
        retry_response_timeout: bool = switch(true).in_group("retries"),
        retry_elsewhere: bool = switch(true).in_group("retries"),
        retry_pick: RetryPick = RetryPick::OPTION.in_group("retries"),
        /// The number of retries after which a request leaves its hashed or sticky backend, or 0 for all of them.
        redispatch_every: u32 = optional_count(10).in_group("retries"),
        retry_once: bool = switch(false).in_group("retries"),
        retry_backoff: Nanos = optional_duration().in_group("retries"),
        retry_pause: Nanos = optional_duration().in_group("retries"),
        retry_open: u32 = optional_count(100_000).in_group("retries"),
        /// The limit on active retries, as a percentage of active requests.
        retry_budget: u32 = percent(0).in_group("retries"),
        /// The percentage of requests that are not idempotent, besides the writes of a design.
        non_idempotent: u32 = percent(0).in_group("retries"),
        hedge: Hedge = Hedge::OPTION.in_group("retries"),
        hedge_after: Nanos = duration(50 * MILLISECOND, 0, HOUR).in_group("retries"),
        maxconn: u32 = optional_count(100_000).in_group("limits"),
        /// Whether a request waits for a full backend that its hash or its sticky session selects.
        preserve_affinity: bool = switch(false).in_group("limits"),
        queue_max: u32 = optional_count(1_000_000).in_group("limits"),
        queue_timeout: Nanos = optional_duration().in_group("limits"),
        max_open: u32 = optional_count(1_000_000).in_group("limits"),
        slow_start: Nanos = optional_duration().in_group("limits"),
        /// The percentage of its weight that a backend starts with.
        slow_start_least: u32 = percent(10).in_group("limits"),
        sticky: Sticky = Sticky::OPTION.in_group("limits"),
    }
}

parameters! {
    /// A balancer's policy for requests that are not idempotent.
    pub(crate) struct ResendSettings {
        /// Whether they are retried and hedged like any other request.
        retry_non_idempotent: bool = switch(false).in_group("retries"),
    }
}

parameters! {
    /// The settings of the topology: balancers, routers, fan-out and the database.
    pub(crate) struct TierSettings {
        balancers: u32 = count(1, 1, 64).in_group("tiers"),
        /// The interval at which balancers exchange load counts, or 0 for never.
        view_sync: Nanos = optional_duration().in_group("tiers"),
        routers: u32 = count(0, 0, 8).in_group("tiers"),
        spread: Spread = Spread::OPTION.in_group("tiers"),
        front_check: Nanos = duration(SECOND, MILLISECOND, HOUR).in_group("tiers"),
        fan_out: u32 = count(1, 1, 200).in_group("tiers"),
        databases: u32 = count(0, 0, 1).in_group("tiers"),
        database_service: Distribution = distribution(DefaultDistribution::Exponential(10 * MILLISECOND), HOUR).in_group("tiers"),
        database_workers: u32 = count(4, 1, 10_000).in_group("tiers"),
        /// The planted bug. The last two variants of `PlantedBug` can be set only by tests.
        broken: PlantedBug = choice(&["none", "left_out_chosen", "leak"]).in_group("broken"),
    }
}

parameters! {
    /// The settings that only explanations read.
    pub(crate) struct ProductSettings {
        product: Product = Product::OPTION.in_group("tiers"),
    }
}

choices! {
    /// The product that the balancers stand for. Its preset sets this.
    pub(crate) enum Product {
        Generic = "generic",
        Nginx = "nginx",
        Haproxy = "haproxy",
        Envoy = "envoy",
    }
}

choices! {
    /// A backend's queueing discipline.
    pub(crate) enum Discipline {
        /// Each worker serves one request, and the other requests queue.
        Queue = "queue",
        /// Processor sharing: all requests run at once and share the workers.
        ProcessorSharing = "sharing",
    }
}

choices! {
    /// A backend's policy for requests that their senders have abandoned.
    pub(crate) enum Abandoned {
        /// It finishes the request anyway.
        Finish = "finish",
        /// It stops when it receives a cancellation.
        Cancel = "cancel",
        /// It drops the request at the propagated deadline.
        Deadline = "deadline",
    }
}

choices! {
    /// The kind of active health check.
    pub enum Check {
        /// A TCP connect, which the backend's kernel completes even if the process is frozen. HAProxy's default.
        Tcp = "tcp",
        /// An HTTP request that the process answers without doing any work.
        Shallow = "shallow",
        /// An HTTP request that queues, works and calls the database like any other.
        Deep = "deep",
    }
}

choices! {
    /// The failures that are retried. Each variant includes the earlier ones.
    #[derive(PartialOrd, Ord)]
    pub(crate) enum RetryOn {
        /// Failures to connect.
        Connect = "connect",
        /// Connection resets and response timeouts.
        Timeout = "timeout",
        /// Error responses.
        Error = "error",
    }
}

choices! {
    /// How the backend for a retry is picked, if it may be another one.
    pub(crate) enum RetryPick {
        /// From those that the request has not tried.
        Untried = "untried",
        /// Like the backend for a new request.
        Any = "any",
        /// As with HAProxy's `option redispatch`.
        Redispatch = "redispatch",
    }
}

choices! {
    /// When backup servers get requests.
    pub(crate) enum BackupPolicy {
        /// They share the requests that no primary can take, because each is out of rotation, full or already tried.
        PerRequest = "per_request",
        /// The first healthy one gets all requests while no primary is in rotation.
        First = "first",
        /// They share all requests while no primary is in rotation.
        All = "all",
    }
}

choices! {
    /// Whether and how a second copy of a request is sent.
    pub(crate) enum Hedge {
        /// No copy is sent.
        Off = "off",
        /// The first successful response wins.
        Hedged = "hedged",
        /// The first copy to start cancels the other.
        Tied = "tied",
    }
}

choices! {
    /// Session affinity.
    pub(crate) enum Sticky {
        /// Each request is balanced independently.
        Off = "off",
        /// Each client stays with its first backend.
        Client = "client",
    }
}

choices! {
    /// How routers distribute clients across balancers.
    pub(crate) enum Spread {
        /// By the client's hash, modulo the number of live balancers.
        Ecmp = "ecmp",
        /// By a Maglev lookup table.
        Maglev = "maglev",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// The balancer still picks backends that a health check excludes.
        PicksUnhealthyBackends = "left_out_chosen",
        /// An attempt that times out is still counted as active.
        LeaksActiveCount = "leak",
        /// A retry counts as two active requests at its backend.
        RetryCountedTwice = "counted_twice",
        /// The losing copy of a hedged request is never canceled.
        HedgeNotCanceled = "loser_runs",
    }
}

impl BalancerSettings {
    pub(super) fn retries_any_failure(&self) -> bool {
        let after_connecting =
            self.retry_on == RetryOn::Timeout && (self.retry_reset || self.retry_response_timeout);
        self.retries > 0
            && (self.retry_refused
                || self.retry_connect_timeout
                || after_connecting
                || self.retry_on == RetryOn::Error)
    }

    pub(super) fn detects_outliers(&self) -> bool {
        self.outlier_errors > 0 || self.outlier_success > 0
    }
}

/// How many parameters all rules share.
pub(crate) const SHARED: usize = BackendSettings::TABLE.len()
    + BalancerSettings::TABLE.len()
    + ResendSettings::TABLE.len()
    + ProductSettings::TABLE.len()
    + TierSettings::TABLE.len();

/// Concatenates a rule's own parameters and the shared ones.
pub(crate) const fn with<const ALL: usize>(rule_params: &[Param]) -> [Param; ALL] {
    concat(&[
        rule_params,
        BackendSettings::TABLE,
        BalancerSettings::TABLE,
        ResendSettings::TABLE,
        ProductSettings::TABLE,
        TierSettings::TABLE,
    ])
}
