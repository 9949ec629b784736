//! The parameters that all rules of this pattern share.

use netsplit_sim::declare::{Law, Param};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::declare::{Parameter, chained, choice, count, law, real, span, switch};
use netsplit_parts::{choices, parameters};

/// The longest span that most of them allow.
pub const HOUR: Nanos = 3600 * SECOND;

/// A span that is off at 0.
const fn off() -> Parameter<Nanos> {
    span(0, 0, HOUR)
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
        service: Distribution = law(Law::Exponential(100 * MILLISECOND), HOUR),
        workers: u32 = count(1, 1, 10_000),
        /// 0: no limit.
        queue_limit: u32 = count(100, 0, 1_000_000),
        weight: u32 = count(1, 1, 1000).under("backends"),
        discipline: Discipline = Discipline::OPTION.under("backends"),
        /// 0: not at all.
        warm_up: Nanos = off().under("backends"),
        cold_factor: f64 = real(4.0, 1.0, 100.0).under("backends"),
        /// 0: never.
        shed_wait: Nanos = off().under("backends"),
        abandoned: Abandoned = Abandoned::OPTION.under("backends"),
        /// 0: never.
        error_from: Nanos = span(0, 0, 86_400 * SECOND).under("backends"),
        error_latency: Nanos = span(MILLISECOND, 0, HOUR).under("backends"),
    }
}

parameters! {
    /// What a balancer is set to. With 0 there is none of what is named, where the parameter's help says so.
    pub struct Balancing {
        check_interval: Nanos = off().under("checks"),
        check_kind: Check = Check::OPTION.under("checks"),
        check_timeout: Nanos = span(SECOND, MILLISECOND, HOUR).under("checks"),
        check_fall: u32 = count(3, 1, 100).under("checks"),
        check_rise: u32 = count(2, 1, 100).under("checks"),
        max_fails: u32 = none(1000).under("checks"),
        fail_timeout: Nanos = span(10 * SECOND, MILLISECOND, HOUR).under("checks"),
        outlier_errors: u32 = none(1000).under("checks"),
        /// Thousandths of a deviation.
        outlier_success: u32 = none(10_000).under("checks"),
        outlier_interval: Nanos = span(10 * SECOND, MILLISECOND, HOUR).under("checks"),
        outlier_ejection: Nanos = span(30 * SECOND, MILLISECOND, HOUR).under("checks"),
        /// Per cent.
        outlier_max_percent: u32 = percent(10).under("checks"),
        /// Per cent.
        panic_threshold: u32 = percent(0).under("checks"),
        connect_timeout: Nanos = off().under("retries"),
        response_timeout: Nanos = span(60 * SECOND, MILLISECOND, HOUR).under("retries"),
        request_timeout: Nanos = off().under("retries"),
        retries: u32 = none(10).under("retries"),
        retry_on: RetryOn = RetryOn::OPTION.under("retries"),
        retry_elsewhere: bool = switch(true).under("retries"),
        retry_once: bool = switch(false).under("retries"),
        retry_backoff: Nanos = off().under("retries"),
        retry_pause: Nanos = off().under("retries"),
        retry_open: u32 = none(100_000).under("retries"),
        /// Per cent.
        retry_budget: u32 = percent(0).under("retries"),
        /// Per cent.
        non_idempotent: u32 = percent(0).under("retries"),
        hedge: Hedge = Hedge::OPTION.under("retries"),
        hedge_after: Nanos = span(50 * MILLISECOND, 0, HOUR).under("retries"),
        maxconn: u32 = none(100_000).under("limits"),
        queue_max: u32 = none(1_000_000).under("limits"),
        queue_timeout: Nanos = off().under("limits"),
        max_open: u32 = none(1_000_000).under("limits"),
        slow_start: Nanos = off().under("limits"),
        /// Per cent.
        slow_start_least: u32 = percent(10).under("limits"),
        sticky: Sticky = Sticky::OPTION.under("limits"),
    }
}

parameters! {
    /// What is around balancers and backends.
    pub struct Tiers {
        balancers: u32 = count(1, 1, 64).under("tiers"),
        /// 0: never.
        view_sync: Nanos = off().under("tiers"),
        routers: u32 = count(0, 0, 8).under("tiers"),
        spread: Spread = Spread::OPTION.under("tiers"),
        front_check: Nanos = span(SECOND, MILLISECOND, HOUR).under("tiers"),
        fan_out: u32 = count(1, 1, 200).under("tiers"),
        databases: u32 = count(0, 0, 1).under("tiers"),
        database_service: Distribution = law(Law::Exponential(10 * MILLISECOND), HOUR).under("tiers"),
        database_workers: u32 = count(4, 1, 10_000).under("tiers"),
        /// The last two show on a bench only, where tests set them.
        broken: Mistake = choice(&[("none", ""), ("left_out_chosen", ""), ("leak", "")]).under("broken"),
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
    chained(&[own, Working::TABLE, Balancing::TABLE, Tiers::TABLE])
}
