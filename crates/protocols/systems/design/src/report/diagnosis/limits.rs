//! Finds the setting at which a part rejects calls, queues them or gives up on them.
//!
//! A limit also takes effect if a part behind it is slow or down, so the [search](super::search) blames one only
//! after it has ruled that out.

use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::observer::{Baseline, Mark, TICK};
use super::symptoms::{Evidence, LONG_QUEUE, SATURATED, delay_threshold};
use super::{Cause, Finding};
use crate::ledger::activity::Sum;
use crate::ledger::span::{Action, Ending, Span, SpanKind};
use crate::report::Run;
use crate::report::load::Metrics;
use crate::spec::Category;

/// The number of queued calls in a window that can be chance.
const FEW_CALLS: u64 = 5;
/// The number of seconds for which a limit must have been the cause in order to outrank a later outage.
const ESTABLISHED_SECONDS: u32 = 2;
/// The time after its outage in which a follower may still be catching up.
const CATCH_UP: Nanos = 2 * SECOND;
/// The share of a part's failed calls that must have timed out in order to call it unresponsive.
const MOSTLY_TIMEOUTS: f64 = 0.8;
/// The share of a batch that a consumer works on, on average, if it fetches the next batch at once.
const BATCH_SHARE: f64 = 0.25;
/// The timeouts with which a load balancer gives up on an instance.
const BACKEND_TIMEOUTS: [&str; 4] =
    ["check_timeout", "connect_timeout", "response_timeout", "request_timeout"];
/// The settings that limit how long a consumer may hold a message, each with the metric that counts redeliveries.
const CONSUMER_TIMEOUTS: [(&str, &str); 2] = [("poll_interval", "again"), ("ack_timeout", "redelivered")];

/// A setting that holds up calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Limit {
    /// The id of the parameter.
    pub setting: &'static str,
    pub effect: Effect,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    /// A load balancer rejects the calls beyond it.
    Rejects,
    /// Calls wait in a load balancer for a free connection.
    Queues,
    /// Calls wait for a free connection, and this setting of the queue makes some of them fail.
    Overflows,
    /// A load balancer gives up before the service answers.
    Expires,
    /// It has expired, and the load balancer has therefore taken every instance out of rotation.
    Ejects,
    /// A token bucket rejects calls, most of them to the endpoint with this index.
    RateLimits(usize),
    /// A database rejects the calls beyond its capacity.
    Throttles,
    /// A database refuses further connections.
    RefusesConnections,
    /// A database gives up before a write has been replicated.
    AbandonsWrites,
    /// A database has no leader, and this setting determines how long an election or a term takes.
    NoLeader,
    /// A broker has stopped accepting messages.
    BlocksPublishers,
    /// A broker hands this consumer fewer messages at a time than it has workers.
    StarvesConsumer(usize),
    /// A broker takes messages back before this consumer has finished them.
    Redelivers(usize),
}

impl Limit {
    const fn new(setting: &'static str, effect: Effect) -> Self {
        Self { setting, effect }
    }

    pub(super) const fn is_timeout(self) -> bool {
        matches!(
            self.effect,
            Effect::Expires | Effect::Ejects | Effect::AbandonsWrites | Effect::Redelivers(_)
        )
    }

    pub(super) const fn makes_calls_wait(self) -> bool {
        matches!(self.effect, Effect::Queues | Effect::Overflows)
    }

    const fn finding_at(self, part: usize) -> Finding {
        Finding::new(part, Cause::Limit(self))
    }
}

/// The symptoms that a load balancer's counters show in a window.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LimitSymptoms {
    /// The limit that has had the greatest effect.
    pub limit: Option<Limit>,
    /// That limit accounts for most of the failed calls, if there are any.
    explains_failures: bool,
    /// It has rejected calls because no instance was in rotation.
    pub has_no_backend: bool,
}

/// The past of one part's limits.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LimitMemory {
    /// The limit that was blamed in the latest second, and for how many seconds in a row one has been.
    blamed: Option<(Limit, u32)>,
    /// The latest state in which a database or a queue could not answer, and when it was seen.
    stalled: Option<(Limit, Nanos)>,
    /// When late messages were last seen.
    late_messages_at: Option<Nanos>,
    /// The number of a load balancer's health checks that have timed out, and when it last grew.
    expired_checks: Option<(u64, Nanos)>,
}

impl LimitMemory {
    /// Records the cause that the part was blamed for in the second that has ended.
    pub(super) fn record_second(&mut self, cause: Option<Cause>) {
        let seconds = self.blamed.map_or(0, |(_, seconds)| seconds);
        self.blamed = match cause {
            Some(Cause::Limit(limit)) => Some((limit, seconds + 1)),
            // The limit has opened the breaker, so it remains the cause.
            Some(Cause::Breaker(..)) => self.blamed.map(|(limit, _)| (limit, seconds + 1)),
            _ => None,
        };
    }
}

impl Run<'_> {
    /// Samples the states of a part that may not last until the end of a window.
    pub(super) fn remember_limits(&self, part: usize, mark: &Mark, memory: &mut LimitMemory) {
        let (now, expired_checks) = (self.now(), mark.balancers[part].count("check_timeout"));
        if expired_checks > memory.expired_checks.map_or(0, |(count, _)| count) {
            memory.expired_checks = Some((expired_checks, now));
        }
        let has_trouble = self.stores_data(part)
            && (self.ledger().meters[part].recent_ends(now).any(|call| call.ending.is_failure())
                || self.open_calls(part).any(|call| call.start + TICK / 2 < now));
        if has_trouble && let Some(limit) = self.stall(part) {
            memory.stalled = Some((limit, now));
        }
        let is_watched = has_trouble || self.design().parts[part].category == Category::Balancer;
        if is_watched && self.peers_with_late_messages(part).next().is_some() {
            memory.late_messages_at = Some(now);
        }
    }

    /// Returns the setting behind a state in which a database or a queue cannot answer.
    fn stall(&self, part: usize) -> Option<Limit> {
        let (metrics, settings) = (self.metrics(part), &self.design().parts[part].settings);
        if ["leaders", "primaries"].iter().any(|id| metrics.get(id) == Some(0)) {
            let setting = ["election", "lease"].into_iter().find(|id| settings.duration(id) > 0)?;
            return Some(Limit::new(setting, Effect::NoLeader));
        }
        let held = (metrics.count("ready") + metrics.count("unacknowledged")) as i64;
        let setting = match (settings.int("memory"), settings.int("disk")) {
            _ if metrics.count("shut") == 0 => return None,
            // An alarm clears only well below its threshold.
            (memory, disk) if memory > 0 && (disk == 0 || 2 * held >= memory) => "memory",
            (_, disk) if disk > 0 => "disk_free_limit",
            _ => return None,
        };
        Some(Limit::new(setting, Effect::BlocksPublishers))
    }
}

impl Evidence<'_> {
    fn limit_memory(&self, part: usize) -> &LimitMemory {
        &self.run.ledger().observer.parts[part].limits
    }

    /// Reads a load balancer's counters. Its other symptoms must be known.
    pub(super) fn limit_symptoms(&self, balancer: usize, start: &Mark, end: &Mark) -> LimitSymptoms {
        let (symptoms, sums) = (&self.parts[balancer], self.sums(balancer));
        let (before, after): (&Metrics, &Metrics) = (&start.balancers[balancer], &end.balancers[balancer]);
        let hits = |id: &str| after.count(id).saturating_sub(before.count(id));
        let most = |settings: &[&'static str], effect: Effect| {
            let counts = settings.iter().map(|setting| (Limit::new(setting, effect), hits(setting)));
            counts.filter(|(_, count)| *count > 0).max_by_key(|(_, count)| *count)
        };
        let is_affected = symptoms.is_failing || symptoms.delay.is_some();
        let queued_share = hits("maxconn") as f64 / sums[Sum::Calls].max(1) as f64;
        let is_queueing = self.spec(balancer).settings.int("maxconn") > 0
            && (after.count("waiting") >= LONG_QUEUE.into()
                || (hits("maxconn") > FEW_CALLS
                    && queued_share >= if is_affected { 0.5 } else { SATURATED }));
        // Instances stay out of rotation long after the timeouts that put them there.
        let (memory, settings) = (self.limit_memory(balancer), &self.spec(balancer).settings);
        let earlier_timeout = memory.blamed.map(|(limit, _)| limit);
        let latest_check = memory
            .expired_checks
            .filter(|(_, at)| at + settings.duration("check_interval") + TICK > self.start);
        let ejection = (most(&BACKEND_TIMEOUTS, Effect::Ejects).map(|(limit, _)| limit))
            .or(earlier_timeout.filter(|limit| limit.is_timeout()))
            .or(latest_check.map(|_| Limit::new("check_timeout", Effect::Ejects)))
            .map(|limit| (Limit::new(limit.setting, Effect::Ejects), hits("no_backend")));
        // The counters include calls whose callers have already given up.
        let (abandoned, caller_timeout) = match sums[Sum::TimedOut] {
            0 => (0, None),
            _ => (self.expired_calls(balancer).count() as u64, self.timed_out_caller(balancer)),
        };
        let awaited = sums[Sum::Failed].saturating_sub(abandoned);
        let expires_first = |limit: &Limit| {
            caller_timeout.is_none_or(|(_, timeout)| settings.duration(limit.setting) < timeout)
        };
        let failures = [
            most(&["max_open"], Effect::Rejects),
            most(&["queue_max", "queue_timeout"], Effect::Overflows)
                .map(|(limit, count)| (limit, count.min(awaited))),
            // Calls that have spent their time in the queue are no evidence against a timeout.
            most(&BACKEND_TIMEOUTS[1..], Effect::Expires)
                .filter(|(limit, _)| !is_queueing && expires_first(limit)),
            ejection,
        ];
        let failures = failures.into_iter().flatten().filter(|(_, count)| is_affected && *count > 0);
        let queue = is_queueing.then(|| (Limit::new("maxconn", Effect::Queues), sums[Sum::TimedOut]));
        let worst = failures.max_by_key(|(_, count)| *count);
        let worst = worst.filter(|(_, count)| !is_queueing || *count >= abandoned).or(queue);
        LimitSymptoms {
            limit: worst.map(|(limit, _)| limit),
            explains_failures: worst.is_some_and(|(_, count)| 2 * count >= sums[Sum::Failed]),
            has_no_backend: symptoms.is_failing && hits("no_backend") > 0,
        }
    }

    /// Returns the limit that explains a part's symptoms if it has been the cause for some time, and still accounts for
    /// the failures. An outage of some nodes that comes on top of it is then not to blame.
    pub(super) fn established_limit(&self, part: usize) -> Option<Finding> {
        let queue = self.spec(part).consumes();
        let owner = queue.or(self.run.design().router_of(part)).unwrap_or(part);
        self.limit_memory(owner).blamed.filter(|(_, seconds)| *seconds >= ESTABLISHED_SECONDS)?;
        let LimitSymptoms { limit, explains_failures, .. } = self.parts[owner].limits;
        let limit = match queue {
            Some(queue) => self.small_batches(part, queue),
            None if self.run.stores_data(part) => self.dominant_storage_limit(part),
            None => limit.filter(|_| explains_failures),
        };
        limit.map(|limit| limit.finding_at(owner))
    }

    /// Returns true if calls to a part fail only at a circuit breaker that opened because of one of its limits.
    pub(super) fn has_limit_opened_breaker(&self, part: usize) -> bool {
        let sums = self.sums(part);
        self.limit_memory(part).blamed.is_some() && sums[Sum::Blocked] > 0 && sums[Sum::Failed] == 0
    }

    /// Returns the limit at which calls to a starting database fail, or else `cause`. A database whose calls all fail
    /// at a limit never looks ready.
    pub(super) fn limit_behind_startup(&self, part: usize, cause: Cause) -> Cause {
        let may_be_limit = matches!(cause, Cause::Starting) && !self.has_slow_network(part);
        let earlier = self.limit_memory(part).blamed.filter(|_| self.has_limit_opened_breaker(part));
        let limit = || self.dominant_storage_limit(part).or(earlier.map(|(limit, _)| limit));
        may_be_limit.then(limit).flatten().map_or(cause, Cause::Limit)
    }

    /// Weighs a database's limit against an outage of its followers, which can be what makes a write wait too long.
    pub(super) fn limit_beside_outage(&self, part: usize) -> Option<Finding> {
        let suspect = self.parts[part].suspect.filter(|suspect| suspect.is_minor)?;
        let limit = self.dominant_storage_limit(part).filter(|_| !self.has_slow_network(part))?;
        if !limit.is_timeout() || suspect.last_seen + CATCH_UP <= self.start {
            return Some(limit.finding_at(part));
        }
        let has_been_healthy = self.run.ledger().observer.parts[part].baseline.calls > 0;
        (!has_been_healthy).then_some(Finding::new(part, Cause::LimitOrOutage(limit)))
    }

    fn has_slow_network(&self, part: usize) -> bool {
        // Messages to a node that has an outage are late because they are retransmitted.
        if self.run.stores_data(part) && self.parts[part].suspect.is_some() {
            return self.parts[part].has_slow_network;
        }
        self.limit_memory(part).late_messages_at.is_some_and(|at| at + SECOND > self.start)
            || self.run.peers_with_late_messages(part).next().is_some()
    }

    /// Returns the limit that explains the symptoms of a part that has no other problem. For a service, it is a
    /// limit of its load balancer or of its queue.
    pub(super) fn explain_limit(&self, part: usize) -> Option<Finding> {
        let owner = self.run.design().entry_point(part);
        let limits = self.parts[owner].limits;
        match self.spec(part).consumes() {
            _ if self.has_slow_network(owner) || self.parts[part].is_starting => None,
            Some(queue) => self.small_batches(part, queue).map(|limit| limit.finding_at(queue)),
            None if self.run.stores_data(part) => {
                let limit = self.storage_limit(part).map(|(limit, _)| limit);
                limit.or_else(|| self.recent_stall(part)).map(|limit| limit.finding_at(part))
            }
            None if limits.limit.is_some_and(|limit| self.reveals_slow_link(owner, limit)) => {
                Some(Finding::new(self.spec(owner).calls?, Cause::SlowLink(owner)))
            }
            None => (limits.limit.map(|limit| limit.finding_at(owner)))
                .or_else(|| self.rate_limit(part))
                .or(limits.has_no_backend.then_some(Finding::new(owner, Cause::NoBackend))),
        }
    }

    /// Returns true if a timeout that covers only the network has expired, although it is far above the usual time.
    fn reveals_slow_link(&self, balancer: usize, limit: Limit) -> bool {
        let Baseline { calls, time } = self.run.ledger().observer.parts[balancer].baseline;
        let timeout = self.spec(balancer).settings.duration(limit.setting);
        matches!(limit.setting, "check_timeout" | "connect_timeout")
            && time.checked_div(calls).is_some_and(|usual| timeout > delay_threshold(usual))
    }

    /// Returns the rate limit of a service or an API if it has rejected calls, whose answers may take a while to arrive.
    fn rate_limit(&self, part: usize) -> Option<Finding> {
        if self.run.ledger().activity.parts[part][Sum::RateLimited] == 0 {
            return None;
        }
        let endpoints = &self.spec(part).endpoints;
        let mut counts = vec![0_u64; endpoints.len().max(1)];
        let spans = self.run.ended_spans().take_while(|span| span.end + TICK > self.start);
        for span in spans.filter(|span| span.ending == Ending::RateLimited && usize::from(span.part) == part)
        {
            let name = self.run.endpoint_of(span).unwrap_or_default();
            counts[endpoints.iter().position(|it| it.name == name).unwrap_or(0)] += 1;
        }
        let endpoint = (0..counts.len()).filter(|it| counts[*it] > 0).max_by_key(|it| counts[*it])?;
        Some(Limit::new("rate_limit", Effect::RateLimits(endpoint)).finding_at(part))
    }

    /// Returns a rate limit that accounts for half of a part's failed calls. Each instance has its own bucket, so a
    /// limit that is reached only during an outage is not the cause.
    pub(super) fn dominant_rate_limit(&self, part: usize) -> Option<Finding> {
        let (symptoms, rejected) = (&self.parts[part], self.sums(part)[Sum::RateLimited]);
        let failed = self.sums(self.run.design().entry_point(part))[Sum::Failed];
        let is_own = symptoms.outage().is_none() || self.limit_memory(part).blamed.is_some();
        (symptoms.is_failing && is_own && 2 * rejected >= failed.max(1)).then(|| self.rate_limit(part))?
    }

    /// Returns the state in which a database or a queue has recently been unable to answer.
    fn recent_stall(&self, part: usize) -> Option<Limit> {
        let (limit, seen) = self.limit_memory(part).stalled?;
        (seen + SECOND + TICK > self.start).then_some(limit)
    }

    /// Returns the alarm with which a broker blocks publishers. They arrive in a burst when it clears, so it has to
    /// be considered before the broker's load.
    pub(super) fn explain_alarm(&self, queue: usize) -> Option<Finding> {
        let limit = self.recent_stall(queue)?;
        (limit.effect == Effect::BlocksPublishers).then_some(limit.finding_at(queue))
    }

    /// Returns the limit at which most calls to a database have failed, and their number.
    fn storage_limit(&self, part: usize) -> Option<(Limit, u64)> {
        let settings = &self.spec(part).settings;
        let failures = |is_counted: &dyn Fn(&Span) -> bool| {
            self.failed_calls(part).filter(|call| is_counted(call)).count() as u64
        };
        let throttled = |is_read: bool| {
            failures(&|call| call.ending == Ending::Overload && (call.action == Action::Read) == is_read)
        };
        let abandoned =
            failures(&|call| call.ending == Ending::Timeout && self.expired_timeout(call).is_none());
        let refused = failures(&|call| call.ending == Ending::TooManyConnections);
        let limits = [
            (Limit::new("max_connections", Effect::RefusesConnections), refused),
            (Limit::new("read_units", Effect::Throttles), throttled(true)),
            (Limit::new("write_units", Effect::Throttles), throttled(false)),
            (Limit::new("wtimeout", Effect::AbandonsWrites), abandoned),
        ];
        let is_set = |setting: &str| settings.int(setting) > 0 || settings.duration(setting) > 0;
        let reached = limits.into_iter().filter(|(limit, count)| *count > 0 && is_set(limit.setting));
        reached.max_by_key(|(_, count)| *count)
    }

    /// Returns a database's limit if it accounts for half of the failed calls.
    fn dominant_storage_limit(&self, part: usize) -> Option<Limit> {
        let (limit, failures) = self.storage_limit(part)?;
        (2 * failures >= self.sums(part)[Sum::Failed]).then_some(limit)
    }

    /// Returns the batch size of a queue if it keeps a consumer that is behind from using its workers.
    fn small_batches(&self, consumer: usize, queue: usize) -> Option<Limit> {
        let (batch, workers) =
            (self.spec(queue).settings.int("max_poll"), self.spec(consumer).settings.int("workers"));
        let busy = self.parts[consumer].busiest?.load * workers as f64;
        (self.parts[consumer].is_behind
            && (1..workers).contains(&batch)
            && busy >= BATCH_SHARE * batch as f64)
            .then_some(Limit::new("max_poll", Effect::StarvesConsumer(consumer)))
    }

    /// Returns the timeout with which a queue takes back the messages of a consumer that is behind.
    pub(super) fn explain_redelivery(&self, consumer: usize) -> Option<Finding> {
        let queue = self.spec(consumer).consumes().filter(|_| self.parts[consumer].is_behind)?;
        let longest = self.run.recent_latencies(consumer).max()?;
        let (setting, _) = CONSUMER_TIMEOUTS.into_iter().find(|(setting, metric)| {
            (1..=longest).contains(&self.spec(queue).settings.duration(setting))
                && self.run.metrics(queue).count(metric) > 0
        })?;
        Some(Limit::new(setting, Effect::Redelivers(consumer)).finding_at(queue))
    }

    /// Iterates over the calls to a part, or to its router, that failed during the window.
    pub(super) fn failed_calls(&self, part: usize) -> impl Iterator<Item = &Span> {
        let called = self.run.design().entry_point(part);
        self.run.ended_spans().take_while(|span| span.end > self.start).filter(move |span| {
            span.kind == SpanKind::Attempt
                && [part, called].contains(&usize::from(span.target))
                && span.ending.is_failure()
                && !matches!(span.ending, Ending::Crashed | Ending::BreakerOpen | Ending::DeadlineExceeded)
        })
    }

    /// Returns the caller's timeout if that is what ended a call.
    fn expired_timeout(&self, call: &Span) -> Option<Nanos> {
        let caller = self.spec(call.part.into());
        let step = call.step.and_then(|step| caller.steps.get(usize::from(step)));
        let timeout =
            step.map(|step| step.config.timeout).or_else(|| caller.timeout_for(call.target.into()))?;
        // The client of an existing system gives up a moment before its caller.
        (call.ending == Ending::Timeout && call.end - call.start + MILLISECOND / 10 >= timeout)
            .then_some(timeout)
    }

    /// Iterates over the caller and the timeout of each call to a part that ended at its caller's timeout.
    fn expired_calls(&self, part: usize) -> impl Iterator<Item = (usize, Nanos)> {
        self.failed_calls(part).filter_map(|call| Some((call.part.into(), self.expired_timeout(call)?)))
    }

    /// Returns a caller of a part and its timeout, if most of the failed calls ended at their caller's timeout.
    pub(super) fn timed_out_caller(&self, part: usize) -> Option<(usize, Nanos)> {
        let mut expired = self.expired_calls(part);
        let latest = expired.next()?;
        ((1 + expired.count()) as f64 >= MOSTLY_TIMEOUTS * self.failed_calls(part).count() as f64)
            .then_some(latest)
    }
}
