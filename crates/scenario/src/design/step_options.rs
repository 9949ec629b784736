//! The rules for step parameters that make sense only for some steps or targets.

use super::wiring::conflict;
use super::{Category, Part, PartDecl, Step, StepKind, StepPath};
use crate::limits;
use crate::validate::Problem;
use serde_json::Value;

/// The parameter that restricts a step to some requests.
pub(super) const WHEN: &str = "when";
/// The value of [`WHEN`] for cache misses.
pub(super) const MISS: &str = "miss";
/// The values of [`WHEN`] that depend on an earlier step, with that step and the message id if it is missing.
const CONDITIONS: [(&str, StepKind, &str); 2] = [
    (MISS, StepKind::LookAside, "problem-wire-miss"),
    ("marked", StepKind::CheckMarker, "problem-wire-marked"),
];
/// The parameter that makes a call the first phase of a two-phase commit.
const TWO_PHASE: &str = "two_phase";
/// The parameter that sends a read to the server with this number. With 0, the store's client chooses.
const SERVER: &str = "server";
/// The parameter that restricts a step to the keys of one shard, counted from 1.
const SHARD: &str = "shard";
/// The parameter that holds the number of shards.
const SHARDS: &str = "shards";

/// Checks the parameters of a step or a group that depend on its position in its service.
pub(super) fn check_position(
    path: &str,
    part: &Part,
    position: &StepPath,
    step: &Step,
) -> Result<(), Problem> {
    let refuse = |field: &str, id, args: &[(&'static str, &str)], accepted: &str| {
        Err(conflict(&format!("{path}.{field}"), id, args, accepted))
    };
    for (condition, kind, id) in CONDITIONS {
        let is_source =
            |(at, other): &(StepPath, &Step)| other.kind == kind && part.is_result_visible(at, position);
        if step.params.get(WHEN).is_some_and(|value| value == condition)
            && !part.step_tree().iter().any(is_source)
        {
            return refuse(
                WHEN,
                id,
                &[("from", part.label())],
                &format!("an earlier \"{}\" step", kind.id()),
            );
        }
    }
    let chain = part.step_and_groups(position);
    let repeats = chain.iter().map(|step| step.max_repeats()).fold(1, u64::saturating_mul);
    // A single count above the limit is already reported as out of range.
    if repeats > limits::STEP_REPEATS && (2..=limits::STEP_REPEATS).contains(&step.max_repeats()) {
        let args = [("size", &*repeats.to_string()), ("max", &limits::STEP_REPEATS.to_string())];
        return refuse("repeat", "problem-wire-repeats", &args, "");
    }
    let is_on = |step: &Step, id: &str| {
        step.params
            .get(id)
            .is_some_and(|value| value == true || value.as_f64().is_some_and(|count| count > 0.0))
    };
    let is_awaited = !chain.iter().any(|step| is_on(step, "background") || is_on(step, "wait_for"));
    if let Some(id) = ["compensate", TWO_PHASE].into_iter().find(|id| is_on(step, id) && !is_awaited) {
        return refuse(id, "problem-wire-not-awaited", &[("name", id)], "false");
    }
    let is_optional = |group: &&Step| group.params.get("on_failure").is_some_and(|value| value == "continue");
    if is_on(step, TWO_PHASE) && (repeats > 1 || chain.iter().skip(1).any(is_optional)) {
        return refuse(TWO_PHASE, "problem-wire-two-phase-once", &[], "false");
    }
    Ok(())
}

/// Checks the parameters of a step that uses `target`.
pub(super) fn check_options(
    path: &str,
    step: &Step,
    target: &Part,
    target_decl: &PartDecl,
) -> Result<(), Problem> {
    let refuse = |field: &str, id, args: &[(&'static str, &str)], accepted: &str| {
        Err(conflict(&format!("{path}.{field}"), id, args, accepted))
    };
    let can_prepare = target_decl.category == Category::Api && step.fallback.is_none();
    if step.params.get(TWO_PHASE) == Some(&Value::Bool(true)) && !can_prepare {
        return refuse(TWO_PHASE, "problem-wire-two-phase", &[], "false");
    }
    let number = |id: &str| step.params.get(id).and_then(Value::as_u64);
    let (shard, shards) = (number(SHARD).unwrap_or(1), number(SHARDS).unwrap_or(1));
    if shards > 1 && step.kind == StepKind::Consume {
        return refuse(SHARDS, "problem-alone", &[("name", step.kind.id())], "1");
    }
    if shards > 1 && step.max_repeats() > 1 {
        return refuse(SHARDS, "problem-wire-repeated-shard", &[], "1");
    }
    // A count of 0 is already reported as out of range.
    if shards > 0 && shard > shards {
        let args = [("number", &*shard.to_string()), ("count", &shards.to_string())];
        return refuse(SHARD, "problem-wire-shard", &args, &format!("a whole number from 1 to {shards}"));
    }
    let server = number(SERVER).unwrap_or(0);
    if server > 0 && step.kind != StepKind::Read {
        return refuse(SERVER, "problem-alone", &[("name", step.kind.id())], "0");
    }
    let servers = target.nodes.unwrap_or(target_decl.algorithm.nodes.default);
    if server > u64::from(servers) {
        let args = [("to", target.label()), ("number", &server.to_string())];
        return refuse(SERVER, "problem-wire-server", &args, &format!("a whole number from 0 to {servers}"));
    }
    Ok(())
}
