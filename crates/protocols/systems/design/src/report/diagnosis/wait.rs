//! Hands the current bottleneck to the [narrator](crate::narration) as a wait, with the changes that address its cause.

use netsplit_parts::narration::{Reason, WhatIf};
use netsplit_sim::declare::Value;
use netsplit_sim::view::Text;

use super::limits::{Effect, Limit};
use super::observer::TICK;
use super::outage::Outage;
use super::sentence::{LOW_HIT_RATE, MANY_RETRIES};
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
        let wait = match finding.cause {
            Cause::Saturated(usage) => self.relieve(wait, finding.part, usage),
            Cause::Limit(limit) | Cause::LimitOrOutage(limit) => self.raise(wait, finding.part, limit),
            Cause::Timeouts | Cause::Unanswered => self.wait_longer(wait, finding.part),
            Cause::StaleConnections(_) => self.renew_connections(wait, finding.part),
            Cause::Slow(..) => {
                wait.what_if(self.spec(finding.part).double("workers", "why-design-if-workers"))
            }
            Cause::RetryDelay(_) => self.give_up_at_once(wait, finding.part),
            Cause::DoomedOrders(orders) if let Some(consumer) = orders.history.consumer => {
                self.give_up_at_once(wait, consumer.into())
            }
            Cause::NoCheckpoint => wait
                .what_if(self.spec(finding.part).double("checkpoint_timeout", "why-design-if-long-timeout")),
            _ => wait,
        };
        let is_blocked = |calls: &Dependency<'_>| match finding.blocked {
            Some(blocked) => calls.step.is_some_and(|(index, _)| (calls.caller, index) == blocked),
            None => calls.step.is_some() && self.parts[finding.part].has_timeouts,
        };
        Some(match self.calls_to(finding.part).find(is_blocked) {
            Some(calls) => calls.suggest_failing_fast(wait),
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

    /// Suggests less load for a saturated part if some of it is avoidable, and then more capacity.
    fn relieve(&self, wait: Reason, part: usize, usage: Usage) -> Reason {
        let spec = self.spec(part);
        let mut changes: Vec<WhatIf> = Vec::new();
        if self.retry_share(part) >= MANY_RETRIES {
            changes.extend(self.calls_to(part).find_map(|calls| calls.fewer_retries()));
        }
        let misses_often =
            |cache: &usize| self.run.stats(*cache).hit_rate.is_some_and(|it| it < LOW_HIT_RATE);
        if let Some(cache) = self.cache_before(part).filter(misses_often) {
            changes.push(match self.is_full(cache) {
                true => self.spec(cache).double("capacity", "why-design-if-capacity"),
                false => WhatIf::new("why-design-if-leases").turn_on(self.spec(cache).setting("leases")),
            });
        }
        let resource = match usage.resource {
            Resource::Workers => Some(("workers", "why-design-if-workers")),
            Resource::Cpu if spec.category == Category::Store => Some(("cores", "why-design-if-cores")),
            Resource::Cpu if spec.category == Category::Service => Some(("cpu", "why-design-if-cores")),
            Resource::Connections => Some(("pool_size", "why-design-if-pool")),
            Resource::Cpu | Resource::Disk => None,
        };
        changes.extend(resource.map(|(id, trade_off)| spec.double(id, trade_off)));
        let own_calls = self.run.design().dependencies().filter(|calls| calls.caller == part);
        changes.extend(self.calls_to(part).chain(own_calls).find_map(|calls| calls.batch()));
        if spec.category == Category::Service {
            changes.push(spec.double("nodes", "why-design-if-instances"));
        }
        let wait = changes.into_iter().fold(wait, Reason::what_if);
        resource.into_iter().fold(wait, |wait, (id, _)| wait.setting(spec.setting(id)))
    }

    /// Suggests a higher limit. The sentence names the setting already.
    fn raise(&self, wait: Reason, part: usize, limit: Limit) -> Reason {
        const MORE_LOAD: &str = "why-design-if-higher-limit";
        let spec = self.spec(part);
        match limit.effect {
            Effect::RateLimits(endpoint) => {
                let own = spec.endpoints.get(endpoint).map(|it| format!("{}.rate_limit", it.name));
                let ids = own.as_deref().into_iter().chain(["rate_limit"]);
                ids.map(|id| spec.double(id, MORE_LOAD)).fold(wait, Reason::what_if)
            }
            Effect::Overflows => wait.what_if(spec.double("maxconn", MORE_LOAD)),
            Effect::RefusesConnections => {
                wait.what_if(spec.double(limit.setting, MORE_LOAD)).what_if(self.smaller_pools(part))
            }
            // Its setting may just as well be too high.
            Effect::NoLeader => wait,
            _ if limit.is_timeout() => wait.what_if(spec.double(limit.setting, "why-design-if-long-timeout")),
            _ => wait.what_if(spec.double(limit.setting, MORE_LOAD)),
        }
    }

    /// Suggests that a consumer treat the first failure of a message as final.
    fn give_up_at_once(&self, wait: Reason, consumer: usize) -> Reason {
        let setting = self.spec(consumer).setting("1.max_attempts");
        wait.what_if(WhatIf::new("why-design-if-final").set(setting, Value::Int(1)))
    }

    /// Suggests a longer timeout for the caller that gives up on a part.
    fn wait_longer(&self, wait: Reason, part: usize) -> Reason {
        let impatient = self.timed_out_caller(part).and_then(|(caller, timeout)| {
            let has_timeout =
                |it: &Dependency<'_>| it.step.is_none_or(|(_, step)| step.config.timeout == timeout);
            self.calls_to(part).find(|calls| calls.caller == caller && has_timeout(calls))
        });
        let Some(calls) = impatient else { return wait };
        wait.setting(calls.setting("timeout")).what_if(calls.longer_timeout("why-design-if-long-timeout"))
    }
}
