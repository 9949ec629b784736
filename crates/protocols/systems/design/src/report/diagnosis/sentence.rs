//! Puts a finding into words. Each message is in the present tense, and has the past tense as its attribute `past`.

use netsplit_sim::Simulation;
use netsplit_sim::declare::Value;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::aftereffects::Origin;
use super::jobs::FailureReason;
use super::limits::{Effect, Limit};
use super::outage::{Outage, OutageKind};
use super::symptoms::{Evidence, LONG_QUEUE, SATURATED, Symptoms};
use super::{Bottleneck, Cause, Finding, NOTICEABLE_FAILURES, Slowdown};
use crate::ledger::activity::Sum;
use crate::report::load::{Resource, Usage, mean_load};
use crate::spec::{Category, Endpoint};

/// The hit rate below which a cache is worth mentioning when the part behind it is saturated.
pub(super) const LOW_HIT_RATE: f64 = 0.5;
/// The share of retries among the calls to a saturated part from which they are worth mentioning.
pub(super) const MANY_RETRIES: f64 = 1.0 / 3.0;
/// The load in percent below which it does not matter which part is the busiest.
pub(super) const LOW_LOAD: u64 = 5;
/// The share of the time from which one activity dominates.
pub(super) const MOST: f64 = 0.5;

pub(super) fn percent(fraction: f64) -> u64 {
    (fraction * 100.0).round() as u64
}

/// Rounds a mean duration to two significant digits.
pub(super) fn roughly(time: Nanos) -> Arg {
    let step = 10_u64.pow(time.max(1).ilog10().saturating_sub(1));
    Arg::Time((time + step / 2) / step * step)
}

pub(super) const fn caller_timeout_message(mean: Nanos, timeout: Nanos) -> &'static str {
    if mean < timeout { "design-caller-timeout-tail" } else { "design-caller-timeout" }
}

fn with_slowdown(id: &'static str, slowdown: Slowdown) -> Text {
    Text::new(id).with("time", roughly(slowdown.mean)).with("usual", roughly(slowdown.usual))
}

impl Evidence<'_> {
    pub(super) fn title(&self, part: usize) -> String {
        self.spec(part).title.clone()
    }

    fn node_name(&self, node: u32) -> String {
        self.run.composite.core().meta[node as usize].name.clone()
    }

    /// Returns the share of the calls to a part that failed in the last second, as on its card.
    fn error_share(&self, part: usize) -> Option<f64> {
        // Behind a load balancer, failed calls are counted at the balancer.
        let at_router = self.run.design().router_of(part).and_then(|router| self.run.stats(router).errors);
        at_router.or_else(|| self.run.stats(part).errors)
    }

    /// Returns the sentence for a failing part that no request depends on, if its failures neither slow requests down
    /// nor harm another part.
    pub(super) fn describe_tolerated(&self, finding: &Finding) -> Option<Text> {
        let is_harmless = |(part, symptoms): (usize, &Symptoms)| {
            let takes_time = symptoms.has_timeouts || symptoms.is_slow() || self.sums(part)[Sum::Retries] > 0;
            let is_felt = self.is_essential(part)
                || symptoms.saturated.is_some()
                || (takes_time && self.is_awaited(part));
            !(is_felt && symptoms.is_troubled())
        };
        let errors = self.error_share(finding.part).filter(|share| *share > 0.0)?;
        let mut users = self.run.design().parts_in(Category::Users);
        let is_tolerated = !self.is_essential(finding.part)
            && self.parts.iter().enumerate().all(is_harmless)
            && users
                .all(|part| self.run.stats(part).errors.is_some_and(|share| share <= NOTICEABLE_FAILURES))
            && self.failure_causes(self.start).iter().all(|(_, cause)| self.is_essential(cause.part));
        is_tolerated.then(|| {
            let text = Text::new("design-tolerated").with("part", self.title(finding.part));
            text.with("errors", percent(errors).max(1))
        })
    }

    /// Returns the sentence for a finding. Its load, rate and errors are those on the part's card.
    pub(super) fn describe(&self, finding: &Finding) -> Text {
        let (part, stats) = (finding.part, self.run.stats(finding.part));
        let with_errors =
            |id| Text::new(id).with("errors", percent(self.error_share(part).unwrap_or(0.0)).max(1));
        let with_queue = |id| {
            let queue = self.spec(part).consumes().or(self.spec(part).reads_from).unwrap_or(part);
            Text::new(id).with("queue", self.title(queue)).with("count", self.parts[part].waiting)
        };
        // A call that is abandoned would have taken longer than it did.
        let called = self.sums(self.run.design().entry_point(part));
        let is_cut_short = self.parts[part].has_timeouts || called[Sum::Failed] + called[Sum::Expired] > 0;
        let with_delay =
            |id, delay| with_slowdown(id, delay).with("bound", if is_cut_short { "lower" } else { "none" });
        let text = match finding.cause {
            Cause::Outage(outage)
                if outage.is_over
                    && let Some(text) = self.describe_session_wait(finding) =>
            {
                return text;
            }
            Cause::Outage(outage) => self.describe_outage(part, outage),
            Cause::NoPods => Text::new("design-no-pods"),
            Cause::PodsUnreachable if self.is_rolling_out(part) => with_errors("design-pods-rollout"),
            Cause::PodsUnreachable => with_errors("design-pods-unreachable"),
            Cause::Slow(node, slowdown) => {
                let is_whole_part = self.slow_nodes(part).count() as u32 >= stats.nodes_up;
                let is_p99_lower = !stats.is_p99_cut_off && stats.p99.is_some_and(|p99| p99 < slowdown.mean);
                with_slowdown(if is_whole_part { "design-slow-part" } else { "design-slow" }, slowdown)
                    .with("percentile", if is_p99_lower { "lower" } else { "consistent" })
                    .with("node", self.node_name(node))
            }
            Cause::Saturated(_) if let Some(text) = self.describe_hot_partition(part) => text,
            Cause::Saturated(usage) if self.parts[part].is_behind && usage.resource == Resource::Workers => {
                let is_uneven = self.has_idle_nodes(part, usage);
                with_queue(if is_uneven { "design-consumer-uneven" } else { "design-consumer-behind" })
                    .with("node", self.node_name(usage.node))
            }
            Cause::Saturated(usage) => self.describe_saturation(part, usage),
            Cause::Errors
                if self.spec(part).category == Category::GlobalBalancer
                    && self.spec(part).steps.is_empty() =>
            {
                Text::new("design-no-regions")
            }
            Cause::Errors if self.has_own_errors(part) => {
                with_errors("design-error-rate").with("value", self.value_of(part, "error_rate"))
            }
            Cause::StaleConnections(store) => self.describe_stale_connections(part, store),
            Cause::Errors if self.spec(part).settings.real("decline_share") > 0.0 => {
                let text = match self.retrying_consumer(part) {
                    Some((consumer, attempts)) => with_errors("design-declining-retried")
                        .with("service", self.title(consumer))
                        .with("attempts", attempts),
                    None => with_errors("design-declining"),
                };
                text.with("value", self.value_of(part, "decline_share"))
            }
            Cause::Errors => with_errors("design-failing"),
            Cause::DoomedOrders(orders) => self.describe_doomed_orders(orders),
            Cause::Limit(limit) => self.describe_limit(part, limit),
            Cause::LimitOrOutage(Limit { setting, .. }) => Text::new("design-limit-or-outage")
                .with("setting", setting.to_owned())
                .with("value", self.value_of(part, setting)),
            Cause::NoBackend => Text::new("design-no-backend")
                .with("service", self.title(self.spec(part).calls.unwrap_or(part))),
            Cause::Timeouts | Cause::Unanswered => self.describe_timeouts(part, finding.cause),
            Cause::Delayed(delay) if self.run.member(part).is_some() => with_delay("design-delayed", delay),
            Cause::Delayed(delay) => with_delay("design-delayed-in-transit", delay),
            Cause::DelayedBehind(router, delay) => {
                with_delay("design-delayed-behind", delay).with("router", self.title(router))
            }
            Cause::SlowLink(peer) => Text::new("design-slow-link").with("peer", self.title(peer)),
            Cause::Distant(flight, delay) => with_slowdown("design-distant", delay)
                .with("peer", self.title(flight.peer))
                .with("node", self.node_name(flight.node))
                .with("latency", roughly(flight.latency)),
            Cause::Breaker(called, origin) => {
                let id = match origin {
                    Origin::Problem(_) if called == part => "design-breaker",
                    Origin::Problem(_) => "design-breaker-elsewhere",
                    Origin::Startup(_) => "design-breaker-after-start",
                    Origin::Unknown => "design-breaker-unclear",
                };
                Text::new(id).with("target", self.title(called))
            }
            Cause::JobFailed => self.describe_job_failure(part, "design-job-failed"),
            Cause::JobRestarts => self.describe_job_failure(part, "design-job-restarts"),
            Cause::NoCheckpoint if self.spec(part).transaction_length() == Some(0) => {
                Text::new("design-job-no-checkpoints")
            }
            Cause::NoCheckpoint => Text::new("design-job-checkpoints-expire")
                .with("value", self.value_of(part, "checkpoint_timeout")),
            Cause::JobBehind => Text::new("design-job-behind"),
            Cause::Backlog => with_queue("design-backlog"),
            Cause::RetryDelay(delay) => self.describe_retry_delay(part, delay),
            Cause::CatchingUp => with_queue("design-catching-up"),
            Cause::Starting => Text::new("design-starting"),
            Cause::TimeoutsAfterStart(called) => {
                Text::new("design-timeouts-after-start").with("target", self.title(called))
            }
            Cause::Unclear => Text::new("design-unclear"),
        };
        text.with("part", self.title(part))
    }

    pub(super) fn value_of(&self, part: usize, setting: &str) -> Arg {
        match self.spec(part).settings.get(setting) {
            Some(Value::Duration(time)) => Arg::Time(*time),
            Some(Value::Real(value)) => value.to_string().into(),
            _ => self.spec(part).settings.int(setting).into(),
        }
    }

    fn describe_limit(&self, part: usize, Limit { setting, effect }: Limit) -> Text {
        let called = self.spec(part).calls.unwrap_or(part);
        let caller = (effect == Effect::Queues).then(|| self.timed_out_caller(part)).flatten();
        let (id, service) = match effect {
            Effect::Rejects => ("design-limit-rejects", called),
            Effect::Queues if caller.is_some() => ("design-limit-queues-too-long", called),
            Effect::Queues => ("design-limit-queues", called),
            Effect::Overflows => ("design-limit-overflows", called),
            Effect::Expires => ("design-limit-expires", called),
            Effect::Ejects => ("design-limit-ejects", called),
            Effect::RateLimits(endpoint) => return self.describe_rate_limit(part, endpoint),
            Effect::Throttles => ("design-limit-throttles", part),
            Effect::RefusesConnections => ("design-limit-connections", part),
            Effect::AbandonsWrites => ("design-limit-abandons-writes", part),
            Effect::NoLeader => ("design-limit-no-leader", part),
            Effect::BlocksPublishers => ("design-limit-blocks", part),
            Effect::StarvesConsumer(consumer) => ("design-limit-batches", consumer),
            Effect::Redelivers(consumer) => ("design-limit-redelivers", consumer),
        };
        let text =
            Text::new(id).with("setting", setting.to_owned()).with("value", self.value_of(part, setting));
        let text = text.with("service", self.title(service)).with("maxconn", self.value_of(part, "maxconn"));
        let text = text.with("count", self.queue_length(part));
        let text = text.with("reserved", self.spec(part).reserved_connections());
        match caller {
            Some((caller, timeout)) => {
                text.with("caller", self.title(caller)).with("timeout", Arg::Time(timeout))
            }
            None => text,
        }
    }

    fn describe_rate_limit(&self, part: usize, endpoint: usize) -> Text {
        let (spec, shared) = (self.spec(part), self.value_of(part, "rate_limit"));
        let text = match spec.endpoints.get(endpoint).filter(|it| it.config.rate_limit > 0.0) {
            Some(Endpoint { name, config, .. }) => {
                let text = if spec.settings.real("rate_limit") > 0.0 {
                    Text::new("design-limit-rates").with("shared", shared)
                } else {
                    Text::new("design-limit-endpoint-rate").with("burst", config.burst)
                };
                text.with("endpoint", name.clone()).with("value", config.rate_limit.to_string())
            }
            None => Text::new("design-limit-rate")
                .with("value", shared)
                .with("burst", self.value_of(part, "burst")),
        };
        let scope = match spec.settings.choice("rate_limit_by") {
            _ if spec.category == Category::Api => "all",
            "client" => "client",
            _ => "instance",
        };
        text.with("scope", scope.to_owned())
    }

    fn describe_timeouts(&self, part: usize, cause: Cause) -> Text {
        let text = match (self.timed_out_caller(part), cause) {
            (Some((caller, timeout)), _) => {
                let id = if matches!(cause, Cause::Unanswered) {
                    "design-unanswered"
                } else if self.sums(part)[Sum::Expired] > 0 {
                    "design-deadline"
                } else {
                    caller_timeout_message(self.mean_serve_time(part), timeout)
                };
                Text::new(id).with("caller", self.title(caller)).with("timeout", Arg::Time(timeout))
            }
            (None, _) => Text::new("design-timeouts"),
        };
        text.with("time", roughly(self.mean_serve_time(part)))
    }

    fn describe_job_failure(&self, job: usize, id: &'static str) -> Text {
        let memory = &self.run.ledger().observer.parts[job].job;
        let (timeout, limit) = self.run.transaction_timeouts(job).unwrap_or_default();
        let (reason, value) = match memory.reason {
            Some(FailureReason::TransactionRefused) => ("refused", Arg::Time(timeout)),
            Some(FailureReason::TransactionExpired) => ("transaction", Arg::Time(timeout)),
            Some(FailureReason::CheckpointExpired) => {
                ("checkpoint", self.value_of(job, "checkpoint_timeout"))
            }
            Some(FailureReason::HeartbeatExpired) => ("heartbeat", self.value_of(job, "heartbeat_timeout")),
            None => ("unknown", Arg::Time(0)),
        };
        let text = Text::new(id)
            .with("reason", reason.to_owned())
            .with("value", value)
            .with("limit", Arg::Time(limit));
        text.with("topic", self.title(self.spec(job).writes_to.unwrap_or(job)))
            .with("restarts", memory.restarts)
    }

    /// Returns true if every running server of a cache holds as many keys as it can.
    pub(super) fn is_full(&self, cache: usize) -> bool {
        let mut running = self.run.running_nodes(cache).peekable();
        running.peek().is_some()
            && running.all(|node| self.run.cached_keys(node).is_some_and(|(keys, capacity)| keys >= capacity))
    }

    fn describe_outage(&self, part: usize, outage: Outage) -> Text {
        let is_whole_part = outage.affected == outage.nodes;
        let text = match (outage.kind, self.run.design().cluster_of(part)) {
            _ if outage.is_leaderless => Text::new("design-leaderless"),
            _ if outage.is_over => Text::new("design-recovering"),
            _ if let Some(rival) = outage.rival => {
                Text::new("design-two-outages").with("other", rival.variant().to_owned())
            }
            (OutageKind::CutOff(peers), _) => {
                let peers = (0..self.parts.len()).filter(|peer| peers >> peer & 1 == 1);
                let mut titles: Vec<String> = peers.map(|peer| self.title(peer)).collect();
                let text = Text::new(if is_whole_part { "design-isolated" } else { "design-cut-off" });
                let text =
                    text.with("lost", titles.len() as u64).with("peer", titles.pop().unwrap_or_default());
                text.with("peers", titles.join(", "))
            }
            (OutageKind::CutFrom(peer), _) => Text::new("design-cut-from").with("peer", self.title(peer)),
            (OutageKind::CutInside, _) => Text::new("design-cut-inside"),
            (OutageKind::DiskStalled, _) => Text::new("design-disk-stalled"),
            (OutageKind::DiskFull, _) => Text::new("design-disk-full"),
            (OutageKind::ShutDown, _) => Text::new("design-shut-down"),
            (_, Some(cluster)) => Text::new("design-worker-down").with("cluster", self.title(cluster)),
            _ if outage.nodes == 1 => Text::new("design-only-node-down"),
            _ if is_whole_part => Text::new("design-stopped"),
            _ => Text::new("design-down"),
        };
        self.with_outage(text, part, outage)
    }

    fn with_outage(&self, text: Text, part: usize, outage: Outage) -> Text {
        let unit = if self.spec(part).category == Category::Service { "instances" } else { "nodes" };
        let text = text.with("kind", outage.kind.variant().to_owned()).with("unit", unit.to_owned());
        text.with("count", outage.affected).with("nodes", outage.nodes)
    }

    /// Returns true if some of a part's nodes, or some of its pods, have free workers.
    fn has_idle_nodes(&self, part: usize, usage: Usage) -> bool {
        let (usages, workers) = (self.run.usages(part), self.run.workers(part));
        workers.instances > 1 && mean_load(&usages, &usage) < SATURATED && workers.busy < workers.total
    }

    fn describe_saturation(&self, part: usize, usage: Usage) -> Text {
        let cache = self.cache_before(part).and_then(|cache| Some((cache, self.run.stats(cache).hit_rate?)));
        let cold_cache = cache.filter(|(_, hit_rate)| *hit_rate < LOW_HIT_RATE);
        let long_wait = self.longest_wait(part).filter(|(_, share)| *share > MOST);
        let is_on_pods = self.run.design().cluster_of(part).is_some();
        let retries = self.retry_share(part);
        let sums = self.sums(part);
        let sheds = 2 * sums[Sum::Shed] > sums[Sum::Rejected];
        let has_short_queue =
            sums[Sum::Rejected] > 0 && self.spec(part).settings.int("queue_limit") < LONG_QUEUE.into();
        let text = match (usage.resource, cold_cache, long_wait) {
            (Resource::Disk, ..) => Text::new("design-disk-saturated"),
            _ if let Some(text) = self.describe_held_connections(part, usage) => text,
            (_, Some((cache, hit_rate)), _) => {
                Text::new(if self.is_full(cache) { "design-cache-full" } else { "design-cache-misses" })
                    .with("value", self.value_of(cache, "capacity"))
                    .with("cache", self.title(cache))
                    .with("hits", percent(hit_rate))
            }
            _ if let Some(primary) = self.replaced_by(part) => {
                Text::new("design-fallback-saturated").with("primary", self.title(primary))
            }
            _ if retries >= MANY_RETRIES && usage.load >= SATURATED => {
                Text::new("design-retry-storm").with("share", percent(retries))
            }
            _ if let Some(store) = usage.store => {
                let has_timeouts = sums[Sum::PoolTimeouts] > 0;
                Text::new(if has_timeouts {
                    "design-saturated-pool-timeout"
                } else {
                    "design-saturated-pool"
                })
                .with("target", self.title(store))
                .with("value", self.value_of(part, "pool_size"))
                .with("timeout", self.value_of(part, "pool_timeout"))
            }
            (Resource::Cpu, ..) if usage.load < SATURATED && !sheds => Text::new("design-queueing-cpu"),
            (Resource::Cpu, ..) if !self.run.stores_data(part) => {
                Text::new(if sheds { "design-saturated-cpu-shedding" } else { "design-saturated-cpu" })
                    .with("value", self.value_of(part, "cpu"))
                    .with("timeout", self.value_of(part, "max_queue_wait"))
            }
            _ if sheds => {
                Text::new("design-saturated-shedding").with("timeout", self.value_of(part, "max_queue_wait"))
            }
            (Resource::Workers, ..) if has_short_queue && usage.load < SATURATED => {
                Text::new("design-queue-limit").with("value", self.value_of(part, "queue_limit"))
            }
            (Resource::Workers, ..) if self.has_idle_nodes(part, usage) && is_on_pods => {
                Text::new("design-pods-full").with("pods", self.run.workers(part).instances)
            }
            (Resource::Workers, ..) if self.has_idle_nodes(part, usage) => Text::new("design-node-full"),
            (.., Some((target, share))) => Text::new("design-few-workers")
                .with("target", self.title(target))
                .with("share", percent(share)),
            _ if usage.load < SATURATED => Text::new("design-queueing"),
            _ => match self.queueing_balancer(part) {
                Some(balancer) => Text::new("design-saturated-behind").with("router", self.title(balancer)),
                None => Text::new("design-saturated"),
            },
        };
        let text = text.with("node", self.node_name(usage.node)).with("load", percent(usage.load));
        text.with("rate", self.arrival_rate(part).round() as u64).with("count", self.queue_length(part))
    }

    /// Describes a window in which no part has a symptom.
    pub(super) fn describe_health(&self) -> Bottleneck {
        if let Some(sentence) = self.run.explain_overdue().or_else(|| self.describe_regions()) {
            return Bottleneck::none(sentence);
        }
        let is_used = |part: &usize| self.sums(*part)[Sum::Calls] + self.sums(*part)[Sum::Served] > 0;
        let used =
            (0..self.parts.len()).filter(|part| self.spec(*part).category != Category::Users).filter(is_used);
        if let Some((part, outage)) = used
            .clone()
            .find_map(|part| Some((part, self.parts[part].outage().filter(|it| it.has_stopped_nodes())?)))
        {
            let text = match self.run.design().cluster_of(part) {
                Some(cluster) => Text::new("design-degraded-cluster").with("cluster", self.title(cluster)),
                None => Text::new("design-degraded").with("part", self.title(part)),
            };
            return Bottleneck::none(self.with_outage(text, part, outage));
        }
        let usages = used.clone().filter_map(|part| Some((part, self.parts[part].busiest?)));
        match usages.max_by_key(|(_, usage)| percent(usage.load)) {
            Some((_, usage)) if percent(usage.load) < LOW_LOAD => {
                Bottleneck::none(Text::new("design-low-load").with("load", LOW_LOAD))
            }
            Some((part, usage)) => {
                let is_batching = usage.resource == Resource::Disk && usage.load >= SATURATED;
                let text = Text::new(if is_batching { "design-busy-disk" } else { "design-healthy" });
                let sentence = text.with("part", self.title(part)).with("load", percent(usage.load));
                Bottleneck { busiest: (!is_batching).then_some(part), ..Bottleneck::none(sentence) }
            }
            None if used.count() > 0 => Bottleneck::none(Text::new("design-no-bottleneck")),
            None => Bottleneck::none(Text::new("design-idle")),
        }
    }
}
