//! Follows a symptom to its cause.
//!
//! A part that is saturated or failing is often only a victim. It passes the blame on to a part that it calls if its
//! workers spend much of their time waiting for that part and that part is slow, or if its errors come from there.
//! Calls have no cycles, so the search ends.
//!
//! - If the part that it waits for is healthy, the caller has too few workers.
//! - Saturated cores or pools come before the workers that wait for them. A full pool passes the blame on to a database
//!   that is slow, overloaded or down, or to a failed cache in front of that database.
//! - A rate limit that is reached only while some instances are down is due to the outage, because each instance has its
//!   own bucket.

use super::limits::Limit;
use super::outage::Outage;
use super::symptoms::Evidence;
use super::{Cause, Finding, Slowdown};
use crate::ledger::activity::Sum;
use crate::report::load::{Resource, Usage};
use crate::spec::{Category, Part};

/// The share of its workers' time that a part must spend waiting for a slow part in order to blame it.
const LARGE_SHARE: f64 = 1.0 / 3.0;
/// The share of failed calls from which retries and backoff make a part slow for its callers.
const MANY_FAILURES: f64 = 0.2;
/// The number of errors that can be in flight between two windows.
const FEW_FAILURES: u64 = 2;

impl Evidence<'_> {
    pub(super) fn spec(&self, part: usize) -> &Part {
        &self.run.design().parts[part]
    }

    /// Returns the cause of each part's symptoms.
    pub(super) fn findings(&self) -> Vec<Finding> {
        let troubled = (0..self.parts.len())
            .filter(|part| self.parts[*part].is_troubled() || self.is_stopped_with_work(*part));
        troubled.map(|part| Finding { harm: self.parts[part].harm, ..self.explain(part) }).collect()
    }

    /// Returns the cause that failed the most requests, or else that of the most harmful symptom, followed by the
    /// other parts that have a problem of their own.
    pub(super) fn causes(&self) -> Vec<Finding> {
        let mut findings = self.findings();
        let mut failed_requests = vec![0_u64; self.parts.len()];
        if findings.iter().any(|finding| finding.part != findings[0].part) {
            for (_, cause) in self.failure_causes(self.start) {
                failed_requests[cause.part] += 1;
                if findings.iter().all(|finding| finding.part != cause.part) {
                    findings.push(cause);
                }
            }
        }
        // A symptom without an explanation is probably a side effect of a cause that was found elsewhere.
        let is_explained = |finding: &Finding| !finding.cause.is_symptom() && finding.harm >= 1.0;
        let rank = |finding: &Finding| {
            let failed = failed_requests[finding.part];
            (failed > 0, is_explained(finding), failed, finding.harm)
        };
        let worse = |a: Finding, b: Finding| if rank(&b) > rank(&a) { b } else { a };
        let most_harm =
            findings.iter().copied().filter(is_explained).map(|finding| finding.harm).fold(0.0, f64::max);
        let mut causes = Vec::new();
        while let Some(cause) = findings.iter().copied().reduce(worse) {
            let blocked =
                findings.iter().filter(|other| other.part == cause.part).find_map(|other| other.blocked);
            causes.push(Finding { blocked, ..cause });
            findings.retain(|other| {
                let is_most_harmful =
                    is_explained(other) && other.harm >= most_harm && other.harm > causes[0].harm;
                other.part != cause.part && (is_most_harmful || self.is_independent_cause(other))
            });
        }
        self.add_refusals(&mut causes);
        causes
    }

    /// Returns true if a finding does harm, and cannot be a side effect of a problem in another part.
    fn is_independent_cause(&self, finding: &Finding) -> bool {
        let is_own = match finding.cause {
            Cause::Outage(_) => {
                let suspect = self.parts[finding.part].suspect;
                !finding.cause.is_recovery() || suspect.is_some_and(|it| it.last_seen >= self.start)
            }
            Cause::Slow(..) | Cause::NoPods | Cause::Limit(_) | Cause::DoomedOrders(_) => true,
            Cause::JobFailed | Cause::JobRestarts | Cause::NoCheckpoint => true,
            Cause::StaleConnections(_) | Cause::RetryDelay(_) => true,
            Cause::Errors => {
                self.spec(finding.part).category == Category::Api || self.has_own_errors(finding.part)
            }
            Cause::Saturated(_) => {
                self.parts[finding.part].is_behind && !self.parts[finding.part].is_starting
                    || self.replaced_by(finding.part).is_some()
            }
            _ => false,
        };
        is_own && finding.harm >= 1.0
    }

    /// Returns true if a part has stopped while it has work, even if nothing has failed yet.
    fn is_stopped_with_work(&self, part: usize) -> bool {
        let is_output = self.run.design().parts.iter().any(|job| job.writes_to == Some(part));
        let is_called = |part: usize| self.sums(part)[Sum::Calls] > 0;
        self.parts[part].outage().is_some_and(Outage::has_stopped_part)
            && (is_output || is_called(part) || self.run.design().router_of(part).is_some_and(is_called))
    }

    pub(super) fn outage_of(&self, part: usize) -> Option<Finding> {
        self.outage_behind(part, part)
    }

    /// Returns an outage of `part` if it can be the cause of the symptoms of `victim`.
    fn outage_behind(&self, victim: usize, part: usize) -> Option<Finding> {
        let symptoms = &self.parts[part];
        let suspect = symptoms.suspect.filter(|_| !symptoms.is_outage_incidental)?;
        let came_later = self.parts[victim].troubled_since.is_some_and(|since| since < suspect.since);
        let is_cleared = suspect.is_minor && came_later && !symptoms.refuses_calls;
        (!is_cleared).then_some(Finding::new(part, Cause::Outage(suspect.outage)))
    }

    /// Returns the cause of a part's symptoms.
    pub(super) fn explain(&self, part: usize) -> Finding {
        let symptoms = &self.parts[part];
        if self.run.has_job_failed(part) {
            return Finding::new(part, Cause::JobFailed);
        }
        let stopped =
            self.outage_of(part).filter(|_| symptoms.outage().is_some_and(Outage::has_stopped_part));
        let found = stopped.or_else(|| match self.spec(part).category {
            Category::Balancer | Category::Cluster => {
                self.run.design().routed_service(part).map(|service| self.explain(service))
            }
            Category::Processor => Some(self.explain_job(part)),
            Category::Store | Category::Queue => (self.explain_blocked_queue(part))
                .or_else(|| self.explain_stale_connections(part))
                .or_else(|| self.explain_saturation(part))
                .or_else(|| self.explain_storage(part)),
            _ => self.explain_server(part),
        });
        let finding = found.unwrap_or_else(|| self.name_symptom(part));
        self.explain_retry_delay(part, finding).unwrap_or(finding)
    }

    /// Explains a queue that blocks publishers because it is full, which may be the fault of its consumer.
    fn explain_blocked_queue(&self, queue: usize) -> Option<Finding> {
        let alarm = self.explain_alarm(queue)?;
        let consumer = (0..self.parts.len()).find(|part| self.spec(*part).consumes() == Some(queue));
        let consumer =
            consumer.and_then(|part| self.outage_of(part).or_else(|| self.explain_saturation(part)));
        self.outage_of(queue).or(consumer).or(Some(alarm))
    }

    /// Explains a database or a queue that is not saturated.
    fn explain_storage(&self, part: usize) -> Option<Finding> {
        if let Some(limit) = self.established_limit(part) {
            return Some(limit);
        }
        let symptoms = &self.parts[part];
        let outage = || {
            let outage = self.outage_of(part).filter(|_| !self.has_limit_opened_breaker(part))?;
            Some(self.limit_beside_outage(part).unwrap_or(outage))
        };
        let Some(delay) = symptoms.delay.filter(|_| !symptoms.is_starting) else { return outage() };
        // Clients that have lost their server also try distant ones, but those calls fail.
        let long_flight = self.run.long_flight(part, delay.mean - delay.usual, delay.usual);
        if let Some(flight) = long_flight.filter(|_| !symptoms.is_failing) {
            return Some(Finding::new(part, Cause::Distant(flight, delay)));
        }
        outage()
    }

    /// Explains a service, a cache, a CDN or an API.
    fn explain_server(&self, part: usize) -> Option<Finding> {
        let (symptoms, design) = (&self.parts[part], self.run.design());
        let slow = |(node, slowdown): (u32, Slowdown)| Finding::new(part, Cause::Slow(node, slowdown));
        let slow_step = match symptoms.saturated {
            // Only its own database or a step in a transaction can hold a connection, and no call holds a core.
            Some(Usage { store: Some(store), .. }) => {
                let holds_connection = |step: &usize| {
                    let target = self.spec(part).steps[*step].to;
                    (target == store || self.placements(part)[*step].is_in_transaction)
                        && self.is_slow(target)
                };
                let steps = (0..self.spec(part).steps.len()).filter(holds_connection);
                steps.max_by_key(|step| self.sums(part).waits[*step])
            }
            Some(Usage { resource: Resource::Cpu, .. }) => None,
            _ => self.slow_step(part),
        };
        let is_held_up = symptoms.saturated.is_some() || symptoms.slow_node.is_some() || slow_step.is_some();
        let is_late = symptoms.has_timeouts || symptoms.is_behind;
        if design.cluster_of(part).is_some() && self.run.workers(part).instances == 0 {
            return Some(Finding::new(part, Cause::NoPods));
        }
        if let Some(limit) = self.dominant_rate_limit(part) {
            return Some(limit);
        }
        if symptoms.delay.is_some() || symptoms.refuses_calls || (is_late && !is_held_up) {
            // Calls or messages do not arrive, so something on their way is out of order.
            let queue = self.spec(part).consumes();
            let writer = design.parts.iter().position(|job| queue.is_some() && job.writes_to == queue);
            let way = [design.router_of(part), Some(part), queue, writer].into_iter().flatten();
            // A cluster keeps routing calls without its control plane, so its outage is the least likely cause.
            let rank = |finding: &Finding| {
                let suspect = self.parts[finding.part].suspect;
                (
                    suspect.is_some_and(|suspect| suspect.is_excused && suspect.is_minor),
                    finding.cause.is_recovery(),
                    suspect.is_some_and(|suspect| suspect.is_minor),
                    self.spec(finding.part).category == Category::Cluster,
                )
            };
            if let Some(outage) = way.filter_map(|other| self.outage_behind(part, other)).min_by_key(rank) {
                return self.established_limit(part).or(Some(outage));
            }
        }
        if let Some(step) = slow_step.filter(|_| is_late || symptoms.saturated.is_some()) {
            let finding = self.explain(self.target_of(part, step)?);
            // A part whose calls merely time out works at its usual speed, so it does not explain the lack of workers.
            if matches!(finding.cause, Cause::Timeouts) && symptoms.saturated.is_some() {
                return self.explain_saturation(part);
            }
            let is_blocked = symptoms.saturated.is_some() && !self.spec(part).steps.is_empty();
            return Some(Finding {
                blocked: finding.blocked.or(is_blocked.then_some((part, step))),
                ..finding
            });
        }
        let own_slowness =
            symptoms.noticeably_slow_node().or(symptoms.slow_node.filter(|_| symptoms.saturated.is_some()));
        let failing_target = || {
            let failures =
                |target: &usize| self.sums(*target)[Sum::Failed] + self.sums(*target)[Sum::Blocked];
            let is_fatal = |target: &usize| failures(target) > 0 && self.fails_with(part, *target);
            let targets = self.spec(part).targets().filter(is_fatal);
            targets.max_by_key(failures).filter(|_| self.sums(part)[Sum::Errors] > 0)
        };
        // A consumer gets a failed message again, so errors keep its workers busy.
        let repeats_work = self.spec(part).consumes().is_some()
            && self.sums(part)[Sum::Errors] as f64 > MANY_FAILURES * self.sums(part)[Sum::Served] as f64;
        let saturated_queue =
            || self.explain_saturation(self.spec(part).consumes().filter(|_| symptoms.is_behind)?);
        (own_slowness.map(slow))
            .or_else(|| Some(self.explain(failing_target().filter(|_| repeats_work)?)))
            .or_else(|| self.explain_redelivery(part))
            .or_else(|| self.explain_saturation(part))
            .or_else(|| self.has_own_errors(part).then_some(Finding::new(part, Cause::Errors)))
            .or_else(|| Some(self.explain(failing_target()?)))
            .or_else(|| Some(self.explain(self.target_of(part, slow_step?)?)))
            .or_else(saturated_queue)
            .or_else(|| self.outage_of(part).map(|outage| self.established_limit(part).unwrap_or(outage)))
            .or_else(|| symptoms.slow_node.map(slow))
    }

    /// Returns true if a service's `error_rate` accounts for half of its errors.
    pub(super) fn has_own_errors(&self, part: usize) -> bool {
        let sums = self.sums(part);
        self.spec(part).settings.real("error_rate") > 0.0
            && 2 * sums[Sum::OwnErrors] >= sums[Sum::Errors].max(1)
    }

    fn explain_saturation(&self, part: usize) -> Option<Finding> {
        let symptoms = &self.parts[part];
        let usage = symptoms.saturated?;
        let overload = &self.run.ledger().observer.parts[part].overload;
        // A cache that fails sends all of its lookups to the part behind it, which holds connections and workers.
        let failing_cache_before = |target: usize| {
            self.cache_before(target).filter(|cache| {
                let sums = self.sums(*cache);
                (sums[Sum::Failed] + sums[Sum::Blocked]) as f64
                    > MANY_FAILURES * self.sums(target)[Sum::Calls] as f64
            })
        };
        let came_first = |cache: &usize| {
            self.spec(part).has_target(*cache)
                && self.parts[*cache].suspect.is_some_and(|suspect| !overload.began_before(&suspect))
        };
        let failing_cache = failing_cache_before(usage.store.unwrap_or(part))
            .or_else(|| self.awaited_parts(part).filter_map(failing_cache_before).find(came_first));
        let delayed = |cache: usize| Some(Finding::new(cache, Cause::Delayed(self.parts[cache].delay?)));
        if let Some(finding) =
            failing_cache.and_then(|cache| self.outage_of(cache).or_else(|| delayed(cache)))
        {
            return Some(finding);
        }
        let has_lost_workers = self.run.member(part).is_none()
            && symptoms
                .suspect
                .is_some_and(|suspect| !suspect.outage.is_over && !overload.outranks(&suspect));
        let cause = match symptoms.outage() {
            Some(outage) if has_lost_workers => Cause::Outage(outage),
            _ if symptoms.is_starting && self.spec(part).consumes().is_some() => Cause::Starting,
            _ if symptoms.is_catching_up => Cause::CatchingUp,
            _ => Cause::Saturated(usage),
        };
        Some(Finding::new(part, cause))
    }

    fn explain_job(&self, job: usize) -> Finding {
        let topics = || self.spec(job).dependencies();
        let cause = if self.parts[job].is_starting { Cause::Starting } else { Cause::JobBehind };
        let is_minor =
            |finding: &Finding| self.parts[finding.part].suspect.is_some_and(|suspect| suspect.is_minor);
        (self.outage_of(job))
            .or_else(|| self.run.job_trouble(job).map(|cause| Finding::new(job, cause)))
            .or_else(|| topics().filter_map(|topic| self.outage_behind(job, topic)).min_by_key(is_minor))
            .or_else(|| topics().find_map(|topic| self.explain_saturation(topic)))
            .unwrap_or(Finding::new(job, cause))
    }

    /// Describes the symptom of a part for which neither it nor a part that it calls shows a cause.
    fn name_symptom(&self, part: usize) -> Finding {
        let (symptoms, sums, design) = (&self.parts[part], self.sums(part), self.run.design());
        let router = design.router_of(part);
        let is_caller = |caller: &usize| {
            Some(*caller) != router && self.spec(*caller).targets().any(|to| to == part || Some(to) == router)
        };
        let callers = || (0..self.parts.len()).filter(is_caller);
        let is_stranded = |caller: &usize| self.parts[*caller].outage().is_some_and(Outage::strands_calls);
        if symptoms.delay.is_some() || symptoms.has_timeouts || sums[Sum::Blocked] > 0 {
            if let Some(outage) = callers().find(is_stranded).and_then(|caller| self.outage_of(caller)) {
                return outage;
            }
            // If calls both to a part and from it are delayed, that part is what they have in common.
            let delayed_caller = callers().find_map(|caller| Some((caller, self.parts[caller].delay?)));
            if let Some((caller, delay)) = delayed_caller.filter(|_| !symptoms.is_starting) {
                return Finding::new(caller, Cause::Delayed(delay));
            }
        }
        // The same holds for a consumer whose messages from its queue were late at any time in the window.
        let delayed_consumer = |caller: usize| {
            let queue = self.spec(caller).consumes().filter(|_| symptoms.delay.is_some())?;
            let seen_at = self.run.ledger().observer.parts[caller].late_deliveries_at;
            let is_late = seen_at.is_some_and(|at| at >= self.start) || self.run.has_late_deliveries(caller);
            is_late.then(|| Finding::new(caller, Cause::SlowLink(queue)))
        };
        if let Some(slow_link) = callers()
            .find_map(delayed_consumer)
            .or_else(|| self.explain_transit(part))
            .filter(|_| !symptoms.is_starting)
        {
            return slow_link;
        }
        if let Some(limit) = self.explain_limit(part) {
            return limit;
        }
        let has_delayed_target = self.spec(part).targets().any(|target| self.parts[target].delay.is_some());
        // The last errors from a part that it calls can reach its callers a window later.
        let may_pass_errors_on =
            sums[Sum::Failed] <= FEW_FAILURES && self.spec(part).targets().next().is_some();
        let called = self.sums(router.unwrap_or(part));
        let cause = match (symptoms.delay, router) {
            _ if symptoms.is_starting => Cause::Starting,
            _ if (symptoms.refuses_calls || sums[Sum::Errors] > 0) && design.cluster_of(part).is_some() => {
                Cause::PodsUnreachable
            }
            (Some(delay), Some(router)) if !has_delayed_target => Cause::DelayedBehind(router, delay),
            (Some(delay), _) => Cause::Delayed(delay),
            _ if symptoms.has_timeouts && sums[Sum::Served] > 0 && sums[Sum::Errors] == 0 => Cause::Timeouts,
            _ if called[Sum::Blocked] > called[Sum::Failed] => {
                return self.explain_breaker(part, called[Sum::Failed] > 0 && !may_pass_errors_on);
            }
            _ if symptoms.is_failing && !may_pass_errors_on => {
                if self.timed_out_caller(part).is_some() {
                    Cause::Unanswered
                } else if let Some(finding) = self.explain_doomed_orders(part) {
                    return finding;
                } else {
                    Cause::Errors
                }
            }
            _ if symptoms.is_behind => Cause::Backlog,
            _ => Cause::Unclear,
        };
        let is_timeout = matches!(cause, Cause::Timeouts | Cause::Unanswered);
        is_timeout.then(|| self.explain_early_calls(part)).flatten().unwrap_or(Finding::new(part, cause))
    }

    /// Locates a delay within an existing system, if all of that system's late messages are on its links to one part.
    fn explain_transit(&self, part: usize) -> Option<Finding> {
        let (symptoms, router) = (&self.parts[part], self.run.design().router_of(part));
        let system = match self.spec(part).consumes() {
            Some(queue) if symptoms.is_behind => queue,
            // Late health checks make a load balancer reject calls at once, so those show no delay.
            _ if router.is_some_and(|router| self.parts[router].limits.has_no_backend) => router?,
            _ => symptoms.delay.map(|_| router.unwrap_or(part))?,
        };
        let mut peers = self.run.peers_with_late_messages(system);
        let peer = peers.next().filter(|peer| *peer != system && peers.all(|other| other == *peer))?;
        // The finding belongs to the end of the link that is being called.
        let (caller, callee) =
            if self.spec(system).calls == Some(peer) { (system, peer) } else { (peer, system) };
        Some(Finding::new(callee, Cause::SlowLink(caller)))
    }

    /// Returns the part that a step calls. Users and CDNs have one step.
    pub(super) fn target_of(&self, part: usize, step: usize) -> Option<usize> {
        let spec = self.spec(part);
        spec.steps.get(step).map(|step| step.to).or(spec.calls)
    }

    /// Iterates over the parts that take a large share of the time of a part's workers, if those are saturated.
    pub(super) fn awaited_parts(&self, part: usize) -> impl Iterator<Item = usize> {
        let lacks_workers = self.parts[part].saturated.is_some_and(|it| it.resource == Resource::Workers);
        self.wait_shares(part).filter_map(move |(step, share)| {
            let target = self.target_of(part, step).filter(|_| lacks_workers && share >= LARGE_SHARE)?;
            Some(self.run.design().routed_service(target).unwrap_or(target))
        })
    }

    /// Returns the step in which a part's workers wait longest for a part that is slower than it should be.
    fn slow_step(&self, part: usize) -> Option<usize> {
        let steps = self.wait_shares(part).filter(|(step, share)| {
            *share >= LARGE_SHARE && self.target_of(part, *step).is_some_and(|target| self.is_slow(target))
        });
        steps.max_by(|a, b| a.1.total_cmp(&b.1)).map(|(step, _)| step)
    }

    /// Returns true if a part takes longer than it should. A healthy part is not at fault for a caller with too
    /// few workers, however long its calls take.
    fn is_slow(&self, part: usize) -> bool {
        let sums = self.sums(part);
        let fails_often = sums[Sum::Failed] as f64 > MANY_FAILURES * sums[Sum::Calls] as f64;
        let has_queue = self.parts[part].limits.limit.is_some_and(Limit::makes_calls_wait);
        let part = self.run.design().routed_service(part).unwrap_or(part);
        let symptoms = &self.parts[part];
        fails_often
            || has_queue
            || symptoms.has_timeouts
            || symptoms.delay.is_some()
            || symptoms.slow_node.is_some()
            || symptoms.saturated.is_some()
            || *self.memos[part].has_slow_step.get_or_init(|| self.slow_step(part).is_some())
    }

    /// Returns the failing part whose calls go to `fallback` instead.
    pub(super) fn replaced_by(&self, fallback: usize) -> Option<usize> {
        let design = self.run.design();
        let is_fallback = |part: usize| part == fallback || design.routed_service(part) == Some(fallback);
        let steps = design.parts.iter().flat_map(|part| &part.steps);
        let mut primaries = steps.filter(|step| step.fallback.is_some_and(is_fallback)).map(|step| step.to);
        let primary = primaries.find(|primary| {
            let failed = self.sums(*primary)[Sum::Failed] + self.sums(*primary)[Sum::Blocked];
            failed as f64 > MANY_FAILURES * self.sums(fallback)[Sum::Calls].max(1) as f64
        })?;
        Some(design.routed_service(primary).unwrap_or(primary))
    }
}
