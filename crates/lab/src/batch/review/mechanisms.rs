//! Explains the result of a failure. If the diagnosis says only that the failed part was down, the design and the
//! run's measurements show why that mattered.

use netsplit_scenario::design::{Category, Metric, Part};

use super::job::{JobResult, PartRemedy};
use super::report::{FailureKind, Outcome};
use super::subject::{FAULT_SECONDS, Subject, design_catalog, is_any, number_setting, setting};
use super::text::{message, millis, number, percent, share};
use super::traffic::Flow;
use super::usage::Usage;
use crate::i18n::text::translate;

/// The utilization from which a resource is named as a reason.
const OVERLOADED: f64 = 0.95;

/// A finished run with a failure.
#[derive(Clone, Copy)]
pub(super) struct FailureRun<'a> {
    pub subject: &'a Subject,
    pub kind: FailureKind,
    pub result: &'a JobResult,
    /// A run without a failure.
    pub baseline: &'a JobResult,
}

impl FailureRun<'_> {
    pub fn outcome(&self) -> Outcome {
        self.result.effect.map_or(Outcome::Inconclusive, |(outcome, _)| outcome)
    }

    pub fn violated_seconds(&self) -> u64 {
        self.result.effect.map_or(0, |(_, seconds)| seconds)
    }

    /// `target` is the node, part or zone that failed.
    pub fn explain(&self, target: &str) -> String {
        let mut sentences = match self.outcome() {
            Outcome::Held => self.hidden_effects(),
            Outcome::Recovered | Outcome::NotRecovered => self.why_violated(target),
            _ => vec![message("review-why-inconclusive")],
        };
        if sentences.is_empty() {
            let latency = millis(self.result.p99_ms.unwrap_or_default().get());
            let errors = percent(self.result.error_percent.get());
            sentences.push(translate("review-why-held", &[("latency", latency), ("errors", errors)]));
        }
        sentences.extend(self.aftereffect().map(|(_, sentence)| sentence));
        if let Some(remedy) = self.remedy() {
            sentences
                .push(translate("review-recovered-operator.description", &[("remedy", remedy.text.clone())]));
            sentences.extend(self.prevention().map(message));
        }
        sentences.join(" ")
    }

    /// Returns the step that an operator has to take because of the failure.
    pub fn remedy(&self) -> Option<&PartRemedy> {
        self.result.remedy.as_ref().filter(|_| self.result.remedy != self.baseline.remedy)
    }

    /// Returns the id of a message about the setting that would make that step unnecessary.
    pub fn prevention(&self) -> Option<&'static str> {
        let remedy = self.remedy()?;
        let part = self.subject.design.part(&remedy.part)?;
        (remedy.action == "demote" && setting(part, "fencing") == "none").then_some("review-prevent-fencing")
    }

    /// Describes the harm that the objectives do not measure.
    pub fn hidden_effects(&self) -> Vec<String> {
        let Self { subject, result, baseline, .. } = self;
        let failed = result
            .calls
            .iter()
            .filter(|it| it.have_failed(&baseline.calls) && !subject.is_required(&it.part));
        let failed = failed.max_by_key(|calls| calls.whole_run.bad).map(|calls| {
            let args = [("count", calls.whole_run.bad.to_string()), ("part", subject.label(&calls.part))];
            translate("review-why-optional", &args)
        });
        let backlog = result.backlog.as_ref().filter(|_| baseline.growing_queue().is_none()).map(|backlog| {
            let args = [("count", backlog.peak.to_string()), ("part", subject.label(&backlog.queue))];
            translate("review-why-backlog", &args)
        });
        failed.into_iter().chain(backlog).collect()
    }

    /// Returns what was still wrong at the end although no objective was violated, as a label and a sentence.
    pub fn aftereffect(&self) -> Option<(String, String)> {
        let Self { subject, result, baseline, .. } = self;
        let failing = result.calls.iter().filter(|calls| calls.still_fail(&baseline.calls));
        let (id, part, failed) = match (failing.max_by_key(|calls| calls.at_end.bad), &result.backlog) {
            _ if self.outcome() == Outcome::NotRecovered => return None,
            (Some(calls), _) => ("review-recovered-calls", &calls.part, calls.at_end.bad_share()),
            (_, Some(backlog)) if backlog.remains && baseline.growing_queue().is_none() => {
                ("review-recovered-backlog", &backlog.queue, 0.0)
            }
            _ => ("review-recovered-failback", result.avoided_region.as_ref()?, 0.0),
        };
        let args = [("part", subject.label(part)), ("share", share(failed))];
        Some((message(id), translate(&format!("{id}.description"), &args)))
    }

    fn why_violated(&self, target: &str) -> Vec<String> {
        let cause = self.result.cause.as_ref();
        let diagnosis = cause.map(|cause| &cause.text).or(self.result.violation.as_ref());
        let diagnosis = diagnosis.cloned().unwrap_or_else(|| message("review-why-unknown"));
        let down = cause.filter(|cause| cause.kind == "down");
        let down = down.and_then(|cause| self.subject.design.part(cause.part.as_ref()?));
        let is_crash =
            matches!(self.kind, FailureKind::Killed | FailureKind::PowerCut | FailureKind::AllDown);
        let crashed =
            target.split('.').next().and_then(|name| self.subject.design.part(name)).filter(|_| is_crash);
        let is_blamed = |part: &Part| down.is_some_and(|down| down.name == part.name);
        // The diagnosis of an overload can be about the queue that is left after the repair.
        let has_overloaded = |part| self.outcome() == Outcome::Recovered && self.overload(part).is_some();
        let sentences = match (down, crashed) {
            (Some(part), _) if self.kind == FailureKind::ZoneLost => self.lost_zone(target, part, diagnosis),
            (_, Some(part)) if is_blamed(part) || has_overloaded(part) => {
                let has_survivors = self.kind != FailureKind::AllDown && self.instances(part) > 1;
                vec![
                    self.missing_redundancy(part).or(is_blamed(part).then_some(diagnosis)),
                    self.long_timeout(part),
                    self.health_checks(part, has_survivors),
                    self.overload(part),
                    dependent_endpoints(self.subject, part),
                ]
            }
            _ => vec![Some(diagnosis)],
        };
        sentences.into_iter().flatten().collect()
    }

    fn lost_zone(&self, zone: &str, down: &Part, diagnosis: String) -> Vec<Option<String>> {
        let (subject, lost) = (self.subject, self.subject.servers_in(zone));
        let has_survivors =
            |part: &Part| subject.nodes.expand(&part.name).iter().any(|it| !lost.contains(it));
        // A part is not essential if another region can do without it.
        let mut essential = subject.design.parts.iter().filter(|part| {
            subject.is_required(&part.name) && subject.takeovers.iter().all(|it| it.reaches(&part.name))
        });
        if let Some(part) = essential.clone().find(|part| !has_survivors(part)) {
            return vec![Some(about(part, "review-why-one-zone"))];
        }
        // The first node starts as the primary.
        let leaderless = essential
            .find(|part| lacks_failover(part) && lost.contains(&subject.nodes.expand(&part.name)[0]));
        vec![
            self.health_checks(down, has_survivors(down)).or(Some(diagnosis)),
            self.overload(down),
            leaderless.map(|part| about(part, "review-why-no-failover")),
        ]
    }

    /// A service's nodes can be those of its cluster or wait for its autoscaler, so its instances are measured.
    fn instances(&self, part: &Part) -> usize {
        let usage = self.baseline.usages.iter().find(|it| it.part == part.name && it.instances > 0);
        usage.map_or_else(|| self.subject.nodes.expand(&part.name).len(), |it| it.instances as usize)
    }

    fn missing_redundancy(&self, part: &Part) -> Option<String> {
        let flows = || direct_flows(self.subject, part);
        let has_failed_over =
            self.result.led_parts.contains(&part.name) && self.violated_seconds() < FAULT_SECONDS;
        let is_region = self.subject.design.parts.iter().any(|it| it.regions.contains(&part.name));
        let id = match design_catalog().category(part)? {
            _ if self.kind == FailureKind::AllDown => return None,
            _ if self.instances(part) == 1 => "review-why-one-instance",
            _ if lacks_failover(part) => "review-why-no-failover",
            _ if has_failed_over => "review-why-failover",
            Category::Cdn | Category::GlobalBalancer => "review-why-steering",
            Category::Service if flows().any(|flow| !flow.has_retries) => "review-why-round-robin",
            Category::Service if flows().next().is_some() => "review-why-round-robin-retries",
            Category::Service if is_region => "review-why-region-instances",
            _ => return None,
        };
        Some(about(part, id))
    }

    /// Applies if every caller's timeout exceeds a latency objective that the run violated.
    fn long_timeout(&self, part: &Part) -> Option<String> {
        let timeouts = || direct_flows(self.subject, part).map(|flow| flow.timeout);
        let (shortest, longest) = (timeouts().reduce(f64::min)?, timeouts().reduce(f64::max)?);
        let seconds = if shortest < longest {
            format!("{}–{}", number(shortest), number(longest))
        } else {
            number(shortest)
        };
        let mut violated =
            self.result.violated.iter().filter_map(|index| self.subject.objectives.get(*index));
        let is_too_long = violated.any(|it| it.metric != Metric::Errors && it.limit <= shortest * 1e3);
        (is_too_long && self.kind == FailureKind::PowerCut)
            .then(|| translate("review-why-timeout", &[("seconds", seconds)]))
    }

    /// Applies if a balancer in front of the part has somewhere else to send its requests.
    fn health_checks(&self, part: &Part, has_survivors: bool) -> Option<String> {
        let subject = self.subject;
        let caller = |part: &Part, category| {
            let mut callers = subject.flows_to(&part.name).filter_map(|flow| subject.design.part(&flow.from));
            callers.find(|caller| is_any(caller, &[category]))
        };
        let local = caller(part, Category::Balancer);
        let balancer = if has_survivors {
            local?
        } else {
            caller(local.unwrap_or(part), Category::GlobalBalancer).filter(|it| it.regions.len() > 1)?
        };
        let value = |id| number_setting(balancer, id);
        // A killed process refuses a check at once.
        let is_silent = matches!(self.kind, FailureKind::PowerCut | FailureKind::ZoneLost);
        let (interval, timeout) =
            (value("check_interval"), if is_silent { value("check_timeout") } else { 0.0 });
        // A load balancer's interval starts when a check has ended, but a global balancer's checks overlap.
        let (id, seconds) = match has_survivors {
            _ if interval <= 0.0 => ("review-why-no-health-checks", 0.0),
            true => ("review-why-health-checks", (interval + timeout) * value("check_fall")),
            false => ("review-why-region-checks", interval * value("unhealthy_threshold") + timeout),
        };
        Some(translate(id, &[("part", balancer.label().to_owned()), ("seconds", number(seconds))]))
    }

    /// Names what the failure overloaded: the rest of the part, or, for a cache, whatever serves the misses.
    fn overload(&self, down: &Part) -> Option<String> {
        let Self { subject, result, baseline, .. } = self;
        let is_overloaded = |usage: &&Usage| usage.busiest_node.get() >= OVERLOADED;
        let overloaded = result.usages.iter().filter(is_overloaded).filter(|usage| {
            (usage.part == down.name
                || (is_any(down, &[Category::Cache]) && subject.is_required(&usage.part)))
                && !baseline.usages.iter().filter(is_overloaded).any(|it| it.is_same_resource(usage))
        });
        // Workers that wait for a connection, or for a part further back, look busy too.
        let depth = |usage: &Usage| subject.flows_to(&usage.part).map(|flow| flow.depth).max();
        let usage = overloaded.max_by_key(|usage| (depth(usage), usage.resource != "workers"))?;
        let id = if usage.is_rate_limit() {
            "review-why-rate-limit"
        } else if usage.part == down.name {
            "review-why-survivors"
        } else {
            "review-why-saturated"
        };
        Some(translate(id, &[("part", subject.label(&usage.part)), ("resource", usage.resource.clone())]))
    }
}

fn about(part: &Part, id: &str) -> String {
    translate(id, &[("part", part.label().to_owned())])
}

fn lacks_failover(part: &Part) -> bool {
    setting(part, "failover") == "by_hand"
}

/// Iterates over the flows that come straight from users or a service.
fn direct_flows<'a>(subject: &'a Subject, part: &'a Part) -> impl Iterator<Item = &'a Flow> {
    subject.flows_to(&part.name).filter(|flow| {
        subject.design.part(&flow.from).is_some_and(|it| is_any(it, &[Category::Users, Category::Service]))
    })
}

/// Names the endpoints that need a part, unless all of them do.
fn dependent_endpoints(subject: &Subject, part: &Part) -> Option<String> {
    let mut names = Vec::new();
    for flow in subject.flows_to(&part.name).filter(|flow| !flow.is_optional) {
        let name = flow.entry.as_deref()?;
        if !names.contains(&name) {
            names.push(name);
        }
    }
    let has_others =
        subject.flows.iter().any(|flow| flow.entry.as_deref().is_none_or(|it| !names.contains(&it)));
    let args = [("part", part.label().to_owned()), ("names", names.join(", "))];
    (has_others && !names.is_empty()).then(|| translate("review-why-endpoints", &args))
}
