//! Finds the part that holds up the others.
//!
//! A part that is saturated or failing is often only a victim. So the search starts at such a part, and follows the
//! calls that its workers are waiting for, or that fail, until it reaches a part that has nobody else to blame.

use netsplit_sim::view::{Arg, Text};

use super::{PartStats, Run};
use crate::spec::Category;

/// The load from which a part counts as saturated.
const SATURATED: f64 = 0.9;
/// The queue length from which a part counts as saturated, even if its average load has not caught up yet.
const LONG_QUEUE: u32 = 20;
/// The fraction of failed calls from which a part counts as failing.
const FAILING: f64 = 0.05;

/// The part that holds up the design, and the evidence for it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Bottleneck {
    /// The part, or `None` if nothing is saturated or failing.
    pub part: Option<usize>,
    /// The service and the index of its step in which workers are waiting for that part.
    pub blocked: Option<(usize, usize)>,
    /// One sentence that says so.
    pub sentence: Text,
}

fn is_loaded(stats: &PartStats) -> bool {
    stats.load.is_some_and(|load| load >= SATURATED)
}

fn is_saturated(stats: &PartStats) -> bool {
    is_loaded(stats) || stats.queued >= LONG_QUEUE
}

fn is_failing(stats: &PartStats) -> bool {
    stats.errors.is_some_and(|errors| errors >= FAILING)
}

fn percent(fraction: Option<f64>) -> u64 {
    (fraction.unwrap_or(0.0) * 100.0).round() as u64
}

impl Run<'_> {
    /// Returns the current bottleneck.
    #[must_use]
    pub fn bottleneck(&self) -> Bottleneck {
        let parts = &self.design().parts;
        let stats: Vec<PartStats> = (0..parts.len()).map(|part| self.stats(part)).collect();
        let servers = (0..parts.len()).filter(|part| parts[*part].category != Category::Users);
        let title = |part: usize| parts[part].title.clone();
        let saturated = servers.clone().find(|part| is_saturated(&stats[*part]));
        let failing = servers.clone().find(|part| is_failing(&stats[*part]));
        // Nothing fails while a consumer is down, or a paused part's callers have not timed out, but work piles up.
        let has_work = |part: usize| {
            let is_busy_caller =
                |caller: usize| parts[caller].calls == Some(part) && stats[caller].rate > 0.0;
            let is_output = parts.iter().any(|job| job.writes_to == Some(part));
            parts[part].consumes().is_some()
                || is_output
                || stats[part].rate > 0.0
                || (0..parts.len()).any(is_busy_caller)
        };
        let stopped = servers.clone().find(|part| stats[*part].nodes_up == 0 && has_work(*part));
        // A job stops as soon as one of its tasks is down.
        let is_stalled_job = |part: &usize| {
            let PartStats { nodes, nodes_up, queued, rate, .. } = stats[*part];
            parts[*part].category == Category::Processor && nodes_up < nodes && queued > 0 && rate == 0.0
        };
        let stalled_job = servers.clone().find(is_stalled_job);
        let failed_job = servers.clone().find(|part| self.has_job_failed(*part));
        let Some(mut part) = failed_job.or(saturated).or(failing).or(stopped).or(stalled_job) else {
            if let Some(sentence) = self.explain_overdue() {
                return Bottleneck { part: None, blocked: None, sentence };
            }
            let loaded = servers.filter(|part| stats[*part].rate > 0.0 && stats[*part].load.is_some());
            let sentence = match loaded.max_by_key(|part| percent(stats[*part].load)) {
                Some(part) => Text::new("design-healthy")
                    .with("part", title(part))
                    .with("load", percent(stats[part].load)),
                None if stats.iter().any(|part| part.rate > 0.0) => Text::new("design-no-bottleneck"),
                None => Text::new("design-idle"),
            };
            return Bottleneck { part: None, blocked: None, sentence };
        };
        let (mut blocked, mut has_open_breaker) = (None, false);
        // Calls have no cycles, so no path is longer than the number of parts.
        for _ in parts {
            if let Some((culprit, step)) = self.culprit(part, &stats) {
                (part, blocked, has_open_breaker) = (culprit, step.map(|step| (part, step)), false);
            } else if let Some(step) =
                (0..parts[part].steps.len()).find(|step| self.open_breakers(part, *step) > 0)
            {
                // A part behind an open circuit breaker gets no calls, so it has no errors of its own.
                (part, blocked, has_open_breaker) = (parts[part].steps[step].to, None, true);
            } else {
                break;
            }
        }
        if parts[part].category == Category::Processor {
            let (part, sentence) = self.explain_lag(part, &stats);
            return Bottleneck {
                part: Some(part),
                blocked: None,
                sentence: sentence.with("part", title(part)),
            };
        }
        let PartStats { load, errors, queued, nodes_up, nodes, rate, .. } = stats[part];
        let sentence = match blocked {
            Some((service, step)) if !is_saturated(&stats[part]) => {
                let workers = self.workers(service);
                let id = if is_failing(&stats[part]) { "design-blocked-failing" } else { "design-blocked" };
                let text = Text::new(id).with("service", title(service)).with("errors", percent(errors));
                text.with("waiting", workers.in_step[step]).with("workers", workers.total)
            }
            _ if has_open_breaker => Text::new("design-breaker"),
            _ if nodes_up == 0 => Text::new("design-stopped"),
            _ if is_loaded(&stats[part]) => {
                let text = Text::new("design-saturated").with("load", percent(load)).with("queued", queued);
                text.with("rate", Arg::Number(rate.round() as i64))
            }
            _ if queued >= LONG_QUEUE => Text::new("design-queueing").with("queued", queued),
            _ if nodes_up < nodes => Text::new("design-down")
                .with("errors", percent(errors))
                .with("down", nodes - nodes_up)
                .with("nodes", nodes),
            _ => self.explain_errors(part, &stats).with("errors", percent(errors)),
        };
        Bottleneck { part: Some(part), blocked, sentence: sentence.with("part", title(part)) }
    }

    /// Returns the sentence for a part whose calls fail although its own nodes are running.
    fn explain_errors(&self, part: usize, stats: &[PartStats]) -> Text {
        let spec = &self.design().parts[part];
        let Some(service) = spec.calls.filter(|_| spec.category == Category::Cluster) else {
            return Text::new("design-failing");
        };
        let PartStats { nodes, nodes_up, .. } = stats[service];
        let text = if nodes_up < nodes {
            Text::new("design-worker-down").with("down", nodes - nodes_up).with("nodes", nodes)
        } else if self.workers(service).instances == 0 {
            Text::new("design-no-pods")
        } else {
            Text::new("design-pods-unreachable")
        };
        text.with("service", self.design().parts[service].title.clone())
    }

    /// Returns the part that causes the trouble of `part`, and the step in which its workers are stuck, if any.
    fn culprit(&self, part: usize, stats: &[PartStats]) -> Option<(usize, Option<usize>)> {
        let spec = &self.design().parts[part];
        let workers = self.workers(part);
        let longest_wait = workers.in_step.iter().enumerate().max_by_key(|(_, waiting)| **waiting);
        if let Some((step, waiting)) = longest_wait.filter(|_| is_saturated(&stats[part])) {
            let working = workers.busy - workers.in_step.iter().sum::<u32>();
            let target = spec.steps[step].to;
            // A healthy target is not at fault for a caller that has too few workers.
            let is_slow = is_saturated(&stats[target])
                || is_failing(&stats[target])
                || self.has_slowed(target, &stats[target]);
            return (*waiting > working && is_slow).then_some((target, Some(step)));
        }
        // A service that fails less often than its cluster does not explain the cluster's errors.
        if let Some(service) = spec.calls.filter(|_| spec.category == Category::Cluster)
            && !is_saturated(&stats[service])
            && percent(stats[service].errors) + percent(Some(FAILING)) < percent(stats[part].errors)
        {
            return None;
        }
        let targets = spec.calls.into_iter().chain(spec.steps.iter().flat_map(|step| step.targets()));
        let is_troubled = |target: &PartStats| {
            // Calls that a load balancer cannot deliver count as its own errors.
            let is_unreachable = spec.category == Category::Balancer && target.nodes_up == 0;
            is_failing(target) || is_saturated(target) || is_unreachable
        };
        let troubled = targets.filter(|target| is_troubled(&stats[*target]));
        troubled.max_by_key(|target| percent(stats[*target].errors)).map(|target| (target, None))
    }

    /// Returns true if a part has stopped answering, or now takes several times as long as its average so far.
    fn has_slowed(&self, part: usize, stats: &PartStats) -> bool {
        const FACTOR: u64 = 3;
        let recent = self.ledger().meters[part].recent_ends(self.now());
        let (count, time) = recent.fold((0, 0), |(count, time), sample| (count + 1, time + sample.latency));
        let ended = stats.totals.succeeded + stats.totals.failed;
        count == 0 || time / count > FACTOR * (stats.totals.call_time / ended)
    }
}
