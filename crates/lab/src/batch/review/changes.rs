//! The changes to a design with which a replay tests a [reason](super::reasons).

use netsplit_scenario::design::{Category, Design, Part, StepKind};
use netsplit_scenario::{Scenario, Target};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::subject::{Subject, is_any, number_setting};
use crate::i18n::text::translate;

/// Enough instances for a majority to survive the loss of one.
const REPLICAS: u32 = 3;
const FAST_CHECKS: [(&str, &str); 2] = [("check_interval", "250ms"), ("check_timeout", "500ms")];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum ChangeKind {
    Replicas,
    /// A load balancer with fast health checks, in front of the part.
    Balancer,
    FastChecks,
    Failover,
    Fencing,
    /// The part keeps its power while the rest of its zone does not.
    Spared,
    /// Requests continue if a call to the part fails.
    Optional,
    /// Calls to the part time out after this many milliseconds.
    Timeout(u64),
    /// Calls to the part are retried once.
    Retry,
    /// No call is retried, because a retry at any level repeats the calls to the part.
    NoRetries,
}

impl ChangeKind {
    pub(crate) fn of(self, part: &Part) -> Change {
        Change { kind: self, part: part.name.clone() }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Change {
    pub kind: ChangeKind,
    part: String,
}

impl Change {
    pub(crate) fn label(&self, subject: &Subject) -> String {
        let (id, value) = match self.kind {
            ChangeKind::Replicas => ("review-change-replicas", REPLICAS.into()),
            ChangeKind::Balancer => ("review-change-balancer", 0),
            ChangeKind::FastChecks => ("review-change-fast-checks", 0),
            ChangeKind::Failover => ("review-change-failover", 0),
            ChangeKind::Fencing => ("review-change-fencing", 0),
            ChangeKind::Spared => ("review-change-spared", 0),
            ChangeKind::Optional => ("review-change-optional", 0),
            ChangeKind::Timeout(millis) => ("review-change-timeout", millis),
            ChangeKind::Retry => ("review-change-retry", 0),
            ChangeKind::NoRetries => ("review-change-no-retries", 0),
        };
        translate(id, &[("part", subject.label(&self.part)), ("value", value.to_string())])
    }

    pub(crate) fn apply(&self, subject: &Subject, scenario: &mut Scenario) {
        let name = self.part.as_str();
        let mut design = scenario.design().unwrap_or_default();
        let mut set = |id: &str, value: Value| {
            design.set(&format!("{name}.{id}"), &value);
        };
        match self.kind {
            ChangeKind::Replicas => match subject.services.iter().find(|service| service.name == name) {
                Some(service) => return scenario.system.params.extend(service.pinned(REPLICAS)),
                None => set("nodes", REPLICAS.into()),
            },
            ChangeKind::Balancer => add_balancer(&mut design, name),
            ChangeKind::FastChecks => FAST_CHECKS.into_iter().for_each(|(id, time)| set(id, time.into())),
            ChangeKind::Failover => set("failover", "timeout".into()),
            ChangeKind::Fencing => set("fencing", "followers".into()),
            ChangeKind::Spared => {
                let spared = subject.nodes.expand(name);
                scenario.faults.retain_mut(|fault| {
                    let Target::Nodes(nodes) = &mut fault.target else { return true };
                    nodes.retain(|node| !spared.contains(node));
                    !nodes.is_empty()
                });
            }
            ChangeKind::Optional => set_on_calls(&mut design, name, "on_failure", &"continue".into()),
            ChangeKind::Timeout(millis) => {
                set_on_calls(&mut design, name, "timeout", &format!("{millis}ms").into());
            }
            ChangeKind::Retry => set_on_calls(&mut design, name, "retries", &1.into()),
            ChangeKind::NoRetries => {
                for part in &subject.design.parts {
                    set_on_calls(&mut design, &part.name, "retries", &0.into());
                    if is_any(part, &[Category::Balancer]) && number_setting(part, "retries") > 0.0 {
                        design.set(&format!("{}.retries", part.name), &0.into());
                    }
                }
            }
        }
        scenario.set_design(&design);
    }
}

/// Sets a parameter of the users and the steps that call `target`.
fn set_on_calls(design: &mut Design, target: &str, id: &str, value: &Value) {
    for part in &mut design.parts {
        if is_any(part, &[Category::Users]) && part.calls.as_deref() == Some(target) {
            part.params.insert(id.to_owned(), value.clone());
        }
        part.edit_step_lists(&mut |steps| {
            for step in steps.iter_mut().filter(|step| step.to == target && step.kind != StepKind::Consume) {
                step.params.insert(id.to_owned(), value.clone());
            }
        });
    }
}

/// Sends all calls to a service through a new load balancer.
fn add_balancer(design: &mut Design, service: &str) {
    let mut balancer = Part::new("balancer", "haproxy");
    while design.part(&balancer.name).is_some() {
        balancer.name.push('2');
    }
    balancer.calls = Some(service.to_owned());
    balancer.params.extend(FAST_CHECKS.map(|(id, time)| (id.to_owned(), time.into())));
    let redirect = |target: &mut String| {
        if target == service {
            target.clone_from(&balancer.name);
        }
    };
    for part in &mut design.parts {
        part.calls.iter_mut().chain(&mut part.regions).for_each(redirect);
        part.edit_step_lists(&mut |steps| steps.iter_mut().map(|step| &mut step.to).for_each(redirect));
    }
    design.parts.push(balancer);
}
