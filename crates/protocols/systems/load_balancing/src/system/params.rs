//! The parameters that all rules of this pattern share.

use netsplit_sim::declare::{DefaultDistribution, Param};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::declare::{Parameter, choice, concat, count, distribution, duration, real, switch};
use netsplit_parts::{choices, parameters};

/// The longest span that most of them allow.
pub const HOUR: Nanos = 3600 * SECOND;

/// A span that is off at 0.
const fn off() -> Parameter<Nanos> {
    duration(0, 0, HOUR)
}

/// A number that is off at 0.
const fn none(most: u64) -> Parameter<u32> {
    count(0, 0, most)
}

const fn percent(usual: u64) -> Parameter<u32> {
    count(usual, 0, 100)
}

parameters! {
    /// What a backend is set to.
    pub struct Working {
        service: Distribution = distribution(DefaultDistribution::Exponential(100 * MILLISECOND), HOUR),
        workers: u32 = count(1, 1, 10_000),
        /// 0: no limit.
        queue_limit: u32 = count(100, 0, 1_000_000),
        weight: u32 = count(1, 1, 1000).in_group("backends"),
        discipline: Discipline = Discipline::OPTION.in_group("backends"),
        /// 0: not at all.
        warm_up: Nanos = off().in_group("backends"),
        cold_factor: f64 = real(4.0, 1.0, 100.0).in_group("backends"),
        /// 0: never.
        shed_wait: Nanos = off().in_group("backends"),
        abandoned: Abandoned = Abandoned::OPTION.in_group("backends"),
        /// 0: never.
        error_from: Nanos = duration(0, 0, 86_400 * SECOND).in_group("backends"),
        error_latency: Nanos = duration(MILLISECOND, 0, HOUR).in_group("backends"),
    }
}

parameters! {
    /// What a balancer is set to. With 0 there is none of what is named, where the parameter's help says so.
    pub struct Balancing {
        check_interval: Nanos = off().in_group("checks"),
        check_kind: Check = Check::OPTION.in_group("checks"),
        check_timeout: Nanos = duration(SECOND, MILLISECOND, HOUR).in_group("checks"),
        check_fall: u32 = count(3, 1, 100).in_group("checks"),
        check_rise: u32 = count(2, 1, 100).in_group("checks"),
        max_fails: u32 = none(1000).in_group("checks"),
        fail_timeout: Nanos = duration(10 * SECOND, MILLISECOND, HOUR).in_group("checks"),
        outlier_errors: u32 = none(1000).in_group("checks"),
        /// Thousandths of a deviation.
        outlier_success: u32 = none(10_000).in_group("checks"),
        outlier_interval: Nanos = duration(10 * SECOND, MILLISECOND, HOUR).in_group("checks"),
        outlier_ejection: Nanos = duration(30 * SECOND, MILLISECOND, HOUR).in_group("checks"),
        /// Per cent.
        outlier_max_percent: u32 = percent(10).in_group("checks"),
        /// Per cent.
        panic_threshold: u32 = percent(0).in_group("checks"),
        connect_timeout: Nanos = off().in_group("retries"),
        response_timeout: Nanos = duration(60 * SECOND, MILLISECOND, HOUR).in_group("retries"),
        request_timeout: Nanos = off().in_group("retries"),
        retries: u32 = none(10).in_group("retries"),
        retry_on: RetryOn = RetryOn::OPTION.in_group("retries"),
        retry_elsewhere: bool = switch(true).in_group("retries"),
        retry_once: bool = switch(false).in_group("retries"),
        retry_backoff: Nanos = off().in_group("retries"),
        retry_pause: Nanos = off().in_group("retries"),
        retry_open: u32 = none(100_000).in_group("retries"),
        /// Per cent.
        retry_budget: u32 = percent(0).in_group("retries"),
        /// Per cent.
        non_idempotent: u32 = percent(0).in_group("retries"),
        hedge: Hedge = Hedge::OPTION.in_group("retries"),
        hedge_after: Nanos = duration(50 * MILLISECOND, 0, HOUR).in_group("retries"),
        maxconn: u32 = none(100_000).in_group("limits"),
        queue_max: u32 = none(1_000_000).in_group("limits"),
        queue_timeout: Nanos = off().in_group("limits"),
        max_open: u32 = none(1_000_000).in_group("limits"),
        slow_start: Nanos = off().in_group("limits"),
        /// Per cent.
        slow_start_least: u32 = percent(10).in_group("limits"),
        sticky: Sticky = Sticky::OPTION.in_group("limits"),
    }
}

parameters! {
    /// What is around balancers and backends.
    pub struct Tiers {
        balancers: u32 = count(1, 1, 64).in_group("tiers"),
        /// 0: never.
        view_sync: Nanos = off().in_group("tiers"),
        routers: u32 = count(0, 0, 8).in_group("tiers"),
        spread: Spread = Spread::OPTION.in_group("tiers"),
        front_check: Nanos = duration(SECOND, MILLISECOND, HOUR).in_group("tiers"),
        fan_out: u32 = count(1, 1, 200).in_group("tiers"),
        databases: u32 = count(0, 0, 1).in_group("tiers"),
        database_service: Distribution = distribution(DefaultDistribution::Exponential(10 * MILLISECOND), HOUR).in_group("tiers"),
        database_workers: u32 = count(4, 1, 10_000).in_group("tiers"),
        /// The last two show on a bench only, where tests set them.
        broken: Mistake = choice(&[("none", ""), ("left_out_chosen", ""), ("leak", "")]).in_group("broken"),
    }
}

choices! {
    /// How a backend works on several requests.
    pub enum Discipline {
        /// One for each worker; the others wait.
        Queue = "queue",
        /// All at once, sharing the workers.
        Sharing = "sharing",
    }
}

choices! {
    /// What becomes of work that nobody waits for any more.
    pub enum Abandoned {
        /// It is finished all the same.
        Finish = "finish",
        /// A message stops it.
        Cancel = "cancel",
        /// It is dropped at the deadline that came with it.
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
    /// How bad a failure must be to be tried again.
    #[derive(PartialOrd, Ord)]
    pub enum RetryOn {
        /// The connection never stood.
        Connect = "connect",
        /// It broke, or nothing came in time.
        Timeout = "timeout",
        /// An error was answered.
        Error = "error",
    }
}

choices! {
    /// What a second copy is sent for.
    pub enum Hedge {
        /// Nothing.
        Off = "off",
        /// The first answer counts.
        Hedged = "hedged",
        /// The first to begin counts.
        Tied = "tied",
    }
}

choices! {
    /// Who stays with the backend that it got first.
    pub enum Sticky {
        /// Nobody.
        Off = "off",
        /// Each client.
        Client = "client",
    }
}

choices! {
    /// How routers spread clients.
    pub enum Spread {
        /// By the client's hash, modulo the live balancers.
        Ecmp = "ecmp",
        /// By Maglev's table.
        Maglev = "maglev",
    }
}

choices! {
    /// A mistake to find.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// A backend that a check has left out is chosen all the same.
        LeftOutChosen = "left_out_chosen",
        /// A try that times out goes on counting as open.
        Leak = "leak",
        /// A retry counts as two open requests of its backend.
        CountedTwice = "counted_twice",
        /// The slower copy of a hedged request is forgotten, but not cancelled.
        LoserRuns = "loser_runs",
    }
}

/// How many parameters all rules share.
pub const SHARED: usize = Working::TABLE.len() + Balancing::TABLE.len() + Tiers::TABLE.len();

/// A rule's own parameters, and after them all that are shared.
#[must_use]
pub const fn with<const ALL: usize>(own: &[Param]) -> [Param; ALL] {
    concat(&[own, Working::TABLE, Balancing::TABLE, Tiers::TABLE])
}
