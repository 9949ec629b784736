//! Hands the current bottleneck to the [narrator](crate::narration) as a wait, with the settings that address its cause.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::Text;

use super::limits::{Effect, Limit};
use super::observer::TICK;
use super::outage::Outage;
use super::sentence::{LOW_HIT_RATE, MANY_RETRIES, MOST};
use super::symptoms::Evidence;
use super::{Cause, Finding};
use crate::ledger::activity::Sum;
use crate::narration::dependency::Dependency;
use crate::report::Run;
use crate::report::load::{Resource, Usage};
use crate::spec::Category;

/// The [harm](Finding::harm) from which a saturated part is worth a wait.
const MIN_HARM: f64 = 1.0;
const REGION_AVOIDED: &str = "design-region-avoided";

/// The diagnosis of the last second, for the narrator.
pub(crate) struct Assessment {
    /// The bottleneck, or the fault that the design copes with.
    pub wait: Option<Reason>,
    /// The part whose ongoing outage that wait is about.
    pub part_with_outage: Option<usize>,
    /// Whether all is well because a global balancer avoids a region.
    pub avoids_region: bool,
    /// By part, whether requests can fail because of it.
    pub is_essential: Vec<bool>,
    /// By part, whether calls to it fail quickly without an answer.
    pub refuses_calls: Vec<bool>,
    /// The settings that would add capacity where it is scarcest, even if no part is a bottleneck.
    pub capacity_settings: Vec<String>,
}

impl Run<'_> {
    pub(crate) fn assess(&self) -> Assessment {
        let evidence = self.recent_evidence();
        let finding = evidence.causes().first().copied();
        let sentence = evidence.bottleneck(finding.as_ref()).sentence;
        let has_outage = |it: &Finding| matches!(it.cause, Cause::Outage(Outage { is_over: false, .. }));
        Assessment {
            part_with_outage: finding.filter(has_outage).map(|it| it.part),
            avoids_region: sentence.id == REGION_AVOIDED,
            is_essential: (0..evidence.parts.len()).map(|part| evidence.is_essential(part)).collect(),
            refuses_calls: evidence.parts.iter().map(|symptoms| symptoms.refuses_calls).collect(),
            capacity_settings: evidence.scarcest_capacity(),
            wait: match (sentence.id, finding) {
                ("design-tolerated" | "design-degraded" | "design-degraded-cluster" | REGION_AVOIDED, _) => {
                    Some(Reason::tolerated(sentence))
                }
                ("design-job-overdue" | "design-regions-fail-open", _) => Some(Reason::degrading(sentence)),
                (_, finding) => finding.and_then(|finding| evidence.wait(&finding, sentence)),
            },
        }
    }
}

impl Evidence<'_> {
    fn wait(&self, finding: &Finding, sentence: Text) -> Option<Reason> {
        let mut lingering = self.calls_to(finding.part).filter(|_| finding.cause.is_recovery());
        let wait = match lingering.find_map(|calls| calls.open_breaker(self.run, 1)) {
            Some(wait) => wait,
            None if self.is_negligible(finding) => return None,
            None => Reason::blocking(sentence),
        };
        let wait = if self.is_down() { wait } else { wait.at_most_degrading() };
        let wait = wait.awaiting(finding.culprit().into_iter().flat_map(|part| self.run.nodes(part)));
        let setting = |id| self.spec(finding.part).setting(id);
        let wait = match finding.cause {
            Cause::Saturated(usage) => self.relieve(wait, finding.part, usage),
            Cause::Limit(limit) | Cause::LimitOrOutage(limit) => self.raise(wait, finding.part, limit),
            Cause::Timeouts | Cause::Unanswered => self.wait_longer(wait, finding.part),
            Cause::StaleConnections(_) => {
                wait.adjustable(setting("pool_lifetime")).vary(setting("pool_write_test"))
            }
            Cause::Slow(..) | Cause::Backlog => wait.vary(setting("workers")).vary(setting("nodes")),
            Cause::RetryDelay(_) => wait.vary(setting("1.max_attempts")).vary(setting("1.retry_delay")),
            Cause::DoomedOrders(orders) if let Some(consumer) = orders.history.consumer => {
                wait.vary(self.spec(consumer.into()).setting("1.max_attempts"))
            }
            Cause::NoCheckpoint => wait.vary(setting("checkpoint_timeout")),
            Cause::Errors => {
                self.calls_to(finding.part).fold(wait, |wait, calls| wait.vary(calls.setting("retries")))
            }
            _ => wait,
        };
        let is_blocked = |calls: &Dependency<'_>| match finding.blocked {
            Some(blocked) => calls.step.is_some_and(|(index, _)| (calls.caller, index) == blocked),
            None => calls.step.is_some() && self.parts[finding.part].has_timeouts,
        };
        Some(match self.calls_to(finding.part).find(is_blocked) {
            Some(calls) => calls.vary_failing_fast(wait),
            None => wait,
        })
    }

    /// Returns true for a busy part that holds up hardly any calls, and for symptoms that may date from an outage that
    /// has ended within the window.
    fn is_negligible(&self, finding: &Finding) -> bool {
        let is_recent = self.parts[finding.part].suspect.is_some_and(|it| it.last_seen + TICK >= self.start);
        (finding.cause.is_recovery() && is_recent)
            || (matches!(finding.cause, Cause::Saturated(_)) && finding.harm < MIN_HARM)
    }

    /// Returns true if users' calls have failed in the window, and none has succeeded.
    fn is_down(&self) -> bool {
        let users = self.run.design().parts.iter().filter(|part| part.category == Category::Users);
        let mut entries = users.filter_map(|part| Some(self.sums(part.calls?)));
        entries.clone().any(|sums| sums[Sum::Failed] > 0) && entries.all(|sums| sums[Sum::Succeeded] == 0)
    }

    /// Iterates over the calls to a part, or to its router.
    fn calls_to(&self, part: usize) -> impl Iterator<Item = Dependency<'_>> {
        let router = self.run.design().router_of(part);
        self.run.design().dependencies().filter(move |it| it.target == part || Some(it.target) == router)
    }

    /// Varies the avoidable load on a saturated part, and its capacity.
    fn relieve(&self, wait: Reason, part: usize, usage: Usage) -> Reason {
        let mut settings = Vec::new();
        if self.retry_share(part) >= MANY_RETRIES
            && let Some(calls) = self.calls_to(part).find(|it| it.retries() > 0)
        {
            settings.extend(calls.step.map(|_| calls.setting("retry_budget")));
            settings.push(calls.setting("retries"));
        }
        let misses_often =
            |cache: &usize| self.run.stats(*cache).hit_rate.is_some_and(|it| it < LOW_HIT_RATE);
        if let Some(cache) = self.cache_before(part).filter(misses_often) {
            settings.push(self.spec(cache).setting(if self.is_full(cache) { "capacity" } else { "leases" }));
        }
        let capacity = self.capacity_settings(part, usage);
        let setting = capacity.first().cloned();
        settings.extend(capacity);
        let own_calls = self.run.design().dependencies().filter(|calls| calls.caller == part);
        settings.extend(self.calls_to(part).chain(own_calls).find_map(|calls| calls.repetitions()));
        settings.into_iter().fold(Reason { setting, ..wait }, Reason::vary)
    }

    /// Returns the setting for the size of a part's resource, if it has one, and then that for a service's instances.
    fn capacity_settings(&self, part: usize, usage: Usage) -> Vec<String> {
        let spec = self.spec(part);
        let size = match (usage.resource, spec.category) {
            (Resource::Workers, _) => Some("workers"),
            (Resource::Cpu, Category::Store) => Some("cores"),
            (Resource::Cpu, Category::Service) => Some("cpu"),
            (Resource::Connections, _) => Some("pool_size"),
            (Resource::Cpu | Resource::Disk, _) => None,
        };
        let instances = (spec.category == Category::Service).then_some("nodes");
        size.into_iter().chain(instances).map(|id| spec.setting(id)).collect()
    }

    /// Returns the capacity settings of the busiest part, and of the one at which calls have queued the longest so far.
    fn scarcest_capacity(&self) -> Vec<String> {
        let usages = || (0..self.parts.len()).filter_map(|part| Some((part, self.parts[part].busiest?)));
        let queue_time = |(part, _): &(usize, Usage)| {
            let sums = &self.run.ledger().activity.parts[*part];
            sums[Sum::QueueTime] + sums[Sum::PoolTime]
        };
        let busiest = usages().filter(|(_, it)| it.load >= MOST).max_by(|a, b| a.1.load.total_cmp(&b.1.load));
        let most_queued = usages().filter(|it| queue_time(it) > 0).max_by_key(queue_time);
        busiest
            .into_iter()
            .chain(most_queued)
            .flat_map(|(part, usage)| self.capacity_settings(part, usage))
            .collect()
    }

    /// Varies a limit and its alternatives. The sentence names the setting already.
    fn raise(&self, wait: Reason, part: usize, limit: Limit) -> Reason {
        let spec = self.spec(part);
        let wait = wait.vary(spec.setting(limit.setting));
        match limit.effect {
            Effect::RateLimits(index) if let Some(endpoint) = spec.endpoints.get(index) => {
                wait.vary(spec.setting(&format!("{}.rate_limit", endpoint.name)))
            }
            Effect::Overflows => wait.vary(spec.setting("maxconn")),
            Effect::RefusesConnections => {
                let callers = self.callers_of(part);
                let pools: i64 = callers.clone().map(|it| i64::from(self.run.workers(it).instances)).sum();
                wait.vary_together(callers.map(|caller| self.spec(caller).setting("pool_size")))
                    .bounded_by((i64::from(spec.usable_connections()) / pools.max(1)).max(1))
            }
            _ => wait,
        }
    }

    /// Varies the timeout of the caller that gives up on a part.
    fn wait_longer(&self, wait: Reason, part: usize) -> Reason {
        let impatient = self.timed_out_caller(part).and_then(|(caller, timeout)| {
            let has_timeout =
                |it: &Dependency<'_>| it.step.is_none_or(|(_, step)| step.config.timeout == timeout);
            self.calls_to(part).find(|calls| calls.caller == caller && has_timeout(calls))
        });
        let Some(calls) = impatient else { return wait };
        wait.adjustable(calls.setting("timeout"))
    }
}
