//! Explains the result of a failure, from the run's measurements, its diagnosis and a tested [reason](super::reasons).

use netsplit_scenario::design::{Category, Part};

use super::changes::ChangeKind;
use super::guarantees::side_effects;
use super::job::{Cause, JobResult, PartRemedy, RunId};
use super::report::{FailureKind, Outcome};
use super::subject::{Subject, is_any};
use super::text::{message, millis, number, percent, share};
use super::usage::Usage;
use crate::i18n::text::translate;
use crate::present::harm::HarmKind;

/// The utilization from which a resource is called saturated.
const OVERLOADED: f64 = 0.95;

/// A reason for a violation that a replay has confirmed.
pub(super) struct TestedReason<'a> {
    /// The reason in one line.
    pub summary: String,
    /// The reason in full, with the replay's result.
    pub text: String,
    pub replay: &'a RunId,
}

/// A finished run with a failure.
pub(super) struct FailureRun<'a> {
    pub subject: &'a Subject,
    pub kind: FailureKind,
    /// The node, part or zone that failed.
    pub target: String,
    pub result: &'a JobResult,
    /// A run without a failure.
    pub baseline: &'a JobResult,
    pub reason: Option<TestedReason<'a>>,
    /// A replay with fencing, if it has shown that no operator is needed then.
    pub fenced_replay: Option<&'a JobResult>,
}

impl FailureRun<'_> {
    pub(crate) fn outcome(&self) -> Outcome {
        self.result.effect.map_or(Outcome::Inconclusive, |(outcome, _)| outcome)
    }

    /// The kind of its worst harm to the requests, if that has violated an objective.
    pub(crate) fn harm_kind(&self) -> Option<HarmKind> {
        self.result.harm.as_ref().filter(|_| self.violated_seconds() > 0).map(|(kind, _)| *kind)
    }

    pub(crate) fn violated_seconds(&self) -> u64 {
        self.result.effect.map_or(0, |(_, seconds)| seconds)
    }

    pub(crate) fn explain(&self) -> String {
        let mut sentences = match self.outcome() {
            Outcome::Held => self.why_held(),
            Outcome::Recovered | Outcome::NotRecovered => self.why_violated(),
            _ => vec![message("review-why-inconclusive")],
        };
        // The cell gives the share of failed requests itself.
        let outage = self.result.harm.as_ref().filter(|_| self.harm_kind() == Some(HarmKind::Outage));
        sentences.extend(outage.map(|(_, sentence)| sentence.clone()));
        sentences.extend(self.result.lag_violation.clone());
        sentences.extend(self.warnings());
        sentences.extend(self.aftereffect().map(|(_, sentence)| sentence));
        if let Some(remedy) = self.remedy() {
            sentences
                .push(translate("review-recovered-operator.description", &[("remedy", remedy.text.clone())]));
            if self.fenced_replay.is_some() {
                sentences.push(message("review-prevent-fencing"));
                sentences.extend(self.side_effects_of_fencing());
            }
        }
        sentences.join(" ")
    }

    pub(crate) fn side_effects_of_fencing(&self) -> Option<String> {
        side_effects(self.result, self.fenced_replay?)
    }

    /// Returns the main point of [`Self::explain`], in one line.
    pub(crate) fn summarize(&self) -> String {
        let reason = match (self.outcome(), &self.reason) {
            (Outcome::Held, _) => self.why_held().swap_remove(0),
            (_, Some(reason)) => reason.summary.clone(),
            (Outcome::Recovered | Outcome::NotRecovered, None) => self.summarize_diagnosis(),
            _ => message("review-why-inconclusive.short"),
        };
        let Some([value, limit]) = self.result.lag_and_limit.clone() else { return reason };
        let mut args = vec![("value", value), ("limit", limit)];
        match self.blamed_for("down").filter(|part| self.reason.is_none() && self.is_all_down(part)) {
            Some(part) => {
                args.push(("part", part.label().to_owned()));
                translate("review-why-lag-outage", &args)
            }
            None => format!("{reason} {}", translate("review-why-lag-limit", &args)),
        }
    }

    /// Whether the failure stops every instance of a part.
    fn is_all_down(&self, part: &Part) -> bool {
        self.crashed_part() == Some(part)
            && (self.kind == FailureKind::AllDown || self.subject.instances(part) <= Some(1))
    }

    /// Returns the worst cause that the run without a failure lacks. Otherwise, the failure may have worsened one that
    /// both have, but not a part's usual errors.
    fn cause(&self) -> Option<&Cause> {
        let is_new = |cause: &&Cause| !self.baseline.causes().any(|usual| usual.is_like(cause));
        self.result.causes().find(is_new).or_else(|| self.result.causes().find(|it| it.kind != "errors"))
    }

    /// Describes each consumer for which clearly more messages were dead-lettered, dropped or skipped than without the failure.
    pub(crate) fn warnings(&self) -> Vec<String> {
        let usual = &self.baseline.failed_messages;
        let consumers = self.result.failed_messages.iter().filter(|it| it.have_failed(usual));
        let warnings = consumers.map(|messages| {
            let args = [
                ("count", number(messages.whole_run.bad as f64)),
                ("part", self.subject.label(&messages.part)),
                ("share", share(messages.whole_run.bad_share())),
                ("fate", messages.fate.clone()),
                ("usual", share(messages.usual_share(usual))),
            ];
            translate("review-failed-messages", &args)
        });
        warnings.collect()
    }

    fn summarize_diagnosis(&self) -> String {
        let down = self.blamed_for("down");
        if let Some(overload) = self.crashed_part().or(down).and_then(|part| self.overload(part)) {
            return overload;
        }
        let Some(Cause { part: Some(part), kind, .. }) = self.cause() else {
            return message("review-why-unknown");
        };
        let is_needed = self.subject.is_required(part) && self.subject.takeovers.is_empty();
        let kind = match down {
            Some(_) if self.result.failed_over.contains(part) => "failover",
            Some(down) if self.crashed_part() == Some(down) && !self.is_all_down(down) => "instance",
            Some(down) if is_needed && self.subject.instances(down) == Some(1) => "single",
            Some(_) if is_needed => "needed",
            _ => kind,
        };
        translate("review-why-cause", &[("part", self.subject.label(part)), ("kind", kind.to_owned())])
    }

    fn why_held(&self) -> Vec<String> {
        let mut sentences = self.hidden_effects();
        if sentences.is_empty() {
            let latency = millis(self.result.p99_ms.unwrap_or_default().get());
            let errors = percent(self.result.error_percent.get());
            let covered = self.subject.covered_users();
            sentences
                .extend(covered.clone().map(|names| translate("review-why-covered", &[("part", names)])));
            sentences.push(translate("review-why-held", &[("latency", latency), ("errors", errors)]));
            sentences.extend(covered.map(|_| message("review-all-users")));
        }
        sentences
    }

    /// Returns the step that an operator has to take because of the failure.
    pub(crate) fn remedy(&self) -> Option<&PartRemedy> {
        self.result.remedy.as_ref().filter(|_| self.result.remedy != self.baseline.remedy)
    }

    /// Returns the part that the diagnosis blames, if the cause is of this kind.
    pub(crate) fn blamed_for(&self, kind: &str) -> Option<&Part> {
        let cause = self.cause().filter(|cause| cause.kind == kind)?;
        self.subject.design.part(cause.part.as_ref()?)
    }

    pub(crate) fn crashed_part(&self) -> Option<&Part> {
        let is_crash =
            matches!(self.kind, FailureKind::Killed | FailureKind::PowerCut | FailureKind::AllDown);
        self.subject.design.part(self.target.split('.').next()?).filter(|_| is_crash)
    }

    /// Whether a replay has shown that removing the retries is enough to recover.
    pub(crate) fn is_due_to_retries(&self) -> bool {
        let changes = self.reason.as_ref().map(|reason| reason.replay.key.changes.as_slice());
        matches!(changes, Some([change]) if change.kind == ChangeKind::NoRetries)
    }

    /// Describes the harm that the objectives do not measure.
    pub(crate) fn hidden_effects(&self) -> Vec<String> {
        let Self { subject, result, baseline, .. } = self;
        let failed = result
            .calls
            .iter()
            .filter(|it| it.have_failed(&baseline.calls) && !subject.is_required(&it.part));
        let is_target = |part: &str| self.target.split('.').next() == Some(part);
        let failed = failed.max_by_key(|calls| (is_target(&calls.part), calls.whole_run.bad)).map(|calls| {
            let args = [("count", calls.whole_run.bad.to_string()), ("part", subject.label(&calls.part))];
            translate(
                if is_target(&calls.part) { "review-why-optional" } else { "review-why-side-effect" },
                &args,
            )
        });
        let backlog = result.backlog.as_ref().filter(|_| baseline.growing_queue().is_none()).map(|backlog| {
            let args = [("count", backlog.peak.to_string()), ("part", subject.label(&backlog.queue))];
            translate("review-why-backlog", &args)
        });
        failed.into_iter().chain(backlog).collect()
    }

    /// Returns what was still wrong at the end although no objective was violated, as a label and a sentence.
    pub(crate) fn aftereffect(&self) -> Option<(String, String)> {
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

    fn why_violated(&self) -> Vec<String> {
        let violation = self.result.violation.as_ref().filter(|_| self.result.lag_violation.is_none());
        let diagnosis = self.cause().map(|cause| &cause.text).or(violation);
        let diagnosis = diagnosis.cloned().unwrap_or_else(|| message("review-why-unknown"));
        let down = self.blamed_for("down");
        let crashed = self.crashed_part();
        let has_failed_over = |part: &&Part| self.result.failed_over.contains(&part.name);
        let describe_failover =
            |part: &Part| translate("review-why-failover", &[("part", part.label().to_owned())]);
        let sentences = [
            // Beside a reason, it goes without saying that the failed part was down.
            (down.is_none() || self.reason.is_none()).then_some(diagnosis),
            self.reason.as_ref().map(|reason| reason.text.clone()),
            down.filter(has_failed_over).map(describe_failover),
            crashed.or(down).and_then(|part| self.overload(part)),
            crashed.and_then(|part| dependent_endpoints(self.subject, part)),
        ];
        sentences.into_iter().flatten().collect()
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
