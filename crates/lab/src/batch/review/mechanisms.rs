//! Explains why a failure violated the objectives. If the diagnosis says only that the failed part was down, the
//! design shows why that mattered.

use netsplit_scenario::design::{Category, Metric, Part};

use super::job::JobResult;
use super::report::FailureKind;
use super::subject::{FAULT_SECONDS, Subject, design_catalog, is_any, number_setting, setting};
use super::text::{message, number};
use super::traffic::Flow;
use crate::i18n::text::translate;

pub(super) fn explain(subject: &Subject, kind: FailureKind, target: &str, result: &JobResult) -> String {
    let diagnosis = result.cause.as_ref().map(|cause| &cause.text).or(result.violation.as_ref());
    let mut sentences = vec![diagnosis.cloned().unwrap_or_else(|| message("review-why-unknown"))];
    let down = result.cause.as_ref().filter(|cause| cause.kind == "down");
    let down = down.and_then(|cause| subject.design.part(cause.part.as_ref()?));
    if kind == FailureKind::ZoneLost {
        let lost = subject.servers_in(target);
        for part in subject.design.parts.iter().filter(|part| subject.is_required(&part.name)) {
            // The first node starts as the primary.
            let nodes = subject.nodes.expand(&part.name);
            if nodes.iter().all(|node| lost.contains(node)) {
                if down.is_some_and(|down| down.name == part.name) {
                    sentences[0] = about(part, "review-why-one-zone");
                }
            } else if lost.contains(&nodes[0]) && lacks_failover(part) {
                sentences.push(about(part, "review-why-no-failover"));
            }
        }
    } else if let Some(part) = down.filter(|part| target.split('.').next() == Some(&part.name)) {
        if kind != FailureKind::AllDown
            && let Some(reason) = missing_redundancy(subject, part, result)
        {
            sentences[0] = reason;
        }
        sentences.extend(long_timeout(subject, part, result).filter(|_| kind == FailureKind::PowerCut));
        sentences
            .extend(subject.flows_to(&part.name).find_map(|flow| health_checks(subject, flow, kind, result)));
        sentences.extend(dependent_endpoints(subject, part));
    }
    sentences.join(" ")
}

fn about(part: &Part, id: &str) -> String {
    translate(id, &[("part", part.label().to_owned())])
}

fn violated_seconds(result: &JobResult) -> u64 {
    result.effect.map_or(0, |(_, seconds)| seconds)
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

fn missing_redundancy(subject: &Subject, part: &Part, result: &JobResult) -> Option<String> {
    let has_other_size = |name: &str| {
        subject
            .services
            .iter()
            .any(|it| it.name == name && (it.cluster.is_some() || it.autoscales_to.is_some()))
    };
    let id = if subject.nodes.expand(&part.name).len() == 1 && !has_other_size(&part.name) {
        "review-why-one-instance"
    } else if lacks_failover(part) {
        "review-why-no-failover"
    } else if result.led_parts.contains(&part.name) && violated_seconds(result) < FAULT_SECONDS {
        "review-why-failover"
    } else if is_any(part, &[Category::Service, Category::Api])
        && direct_flows(subject, part).any(|flow| !flow.is_optional && !flow.has_retries)
    {
        "review-why-round-robin"
    } else {
        return None;
    };
    Some(about(part, id))
}

/// Applies if every caller's timeout exceeds a latency objective that the run violated.
fn long_timeout(subject: &Subject, part: &Part, result: &JobResult) -> Option<String> {
    let timeout = direct_flows(subject, part).map(|flow| flow.timeout).reduce(f64::min)?;
    let mut violated = result.violated.iter().filter_map(|index| subject.objectives.get(*index));
    violated
        .any(|objective| objective.metric != Metric::Errors && objective.limit <= timeout * 1e3)
        .then(|| translate("review-why-timeout", &[("seconds", number(timeout))]))
}

/// Applies if the flow comes from a balancer that has somewhere else to send it.
fn health_checks(subject: &Subject, flow: &Flow, kind: FailureKind, result: &JobResult) -> Option<String> {
    let balancer = subject.design.part(&flow.from)?;
    let has_survivors = kind != FailureKind::AllDown && subject.nodes.expand(&flow.to).len() > 1;
    let threshold = match design_catalog().category(balancer)? {
        Category::Balancer if has_survivors => "check_fall",
        Category::GlobalBalancer if !has_survivors && balancer.regions.len() > 1 => "unhealthy_threshold",
        _ => return None,
    };
    let seconds = number_setting(balancer, "check_interval") * number_setting(balancer, threshold);
    // A killed instance refuses each check at once, so the time to detect it is known.
    let outlasts_checks = kind == FailureKind::Killed
        && has_survivors
        && violated_seconds(result) >= FAULT_SECONDS
        && 2.0 * seconds < FAULT_SECONDS as f64;
    let id = match (seconds > 0.0, outlasts_checks) {
        (false, _) => "review-why-no-health-checks",
        (true, false) => "review-why-health-checks",
        (true, true) => "review-why-survivors",
    };
    Some(translate(id, &[("part", balancer.label().to_owned()), ("seconds", number(seconds))]))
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
