//! Converts breakpoints to and from their form in documents.
//!
//! A [`BreakpointSpec`] is a flat record of optional fields, and those that are set determine the kind of
//! condition. A [`Breakpoint`] keeps its condition in `at`, and `on` says whether it is enabled.

use netsplit_scenario::{BreakpointSpec, Duration, limits};

use crate::catalog::declarations::capabilities_of;
use crate::catalog::ids::StringId;
use crate::run::breakpoints::{Breakpoint, PromiseOutcome, StopCondition};
use crate::run::experiment::Experiment;
use crate::run::numbering::message_id;

/// Converts a breakpoint to its document form.
///
/// Returns `None` if it refers to a node or message that the run does not have, or exceeds the limits for
/// documents.
pub fn to_spec(experiment: &Experiment, breakpoint: &Breakpoint) -> Option<BreakpointSpec> {
    let checked_text = |text: &String, max_chars: usize| {
        let fits = !text.is_empty() && text.chars().count() <= max_chars;
        fits.then(|| text.clone())
    };
    let checked_name = |name: &String| checked_text(name, limits::NAME_CHARS);
    let node_name = |node: u32| experiment.node_names.get(node as usize).cloned();
    let mut spec = BreakpointSpec { off: !breakpoint.is_enabled, ..BreakpointSpec::default() };
    match &breakpoint.at {
        StopCondition::At(time) => {
            if *time == 0 || *time > capabilities_of(&experiment.scenario).max_duration {
                return None;
            }
            spec.at = Some(Duration(*time));
        }
        StopCondition::Event { kind, node } => {
            spec.event = Some(kind.clone());
            if let Some(node) = node {
                spec.node = Some(node_name(*node)?);
            }
        }
        StopCondition::Message(kind) => spec.message = Some(message_id(experiment, *kind)?),
        StopCondition::Metric { id, above, threshold } => {
            spec.metric = Some(checked_name(id)?);
            let threshold = Some(*threshold).filter(|value| value.abs() <= limits::BREAKPOINT_THRESHOLD)?;
            if *above {
                spec.above = Some(threshold);
            } else {
                spec.below = Some(threshold);
            }
        }
        StopCondition::Fact { node, label, value } => {
            spec.node = Some(node_name(*node)?);
            spec.fact = Some(checked_name(label)?);
            spec.becomes = Some(checked_text(value, limits::TEXT_CHARS)?);
        }
        StopCondition::Promise { id, outcome: grade } => {
            spec.promise = Some(checked_name(id)?);
            spec.is = Some(grade.id().to_owned());
        }
        StopCondition::Answered { fraction: share, latency: within } => {
            spec.answered = Some(*share);
            spec.within = Some(Duration(*within));
        }
    }
    Some(spec)
}

/// Converts a document's breakpoints. Skips those that refer to a node or message that the run does not have.
pub fn from_specs(experiment: &Experiment, specs: &[BreakpointSpec]) -> Vec<Breakpoint> {
    specs.iter().filter_map(|spec| from_spec(experiment, spec)).collect()
}

fn from_spec(experiment: &Experiment, spec: &BreakpointSpec) -> Option<Breakpoint> {
    let node_index = |name: &String| {
        experiment.node_names.iter().position(|other| other == name).map(|index| index as u32)
    };
    let condition = if let Some(time) = spec.at {
        StopCondition::At(time.0)
    } else if let Some(kind) = &spec.event {
        let node = match &spec.node {
            Some(name) => Some(node_index(name)?),
            None => None,
        };
        StopCondition::Event { kind: kind.clone(), node }
    } else if let Some(name) = &spec.message {
        let algorithm = experiment.instance().algorithm();
        // The document may use a former name of the message kind.
        let renamed = algorithm.former.iter().find(|former| former.name == name);
        let name = renamed.map_or(name.as_str(), |former| former.successor.unwrap_or_default());
        StopCondition::Message(
            (0..=u8::MAX).find(|kind| message_id(experiment, *kind).is_some_and(|id| id == name))?,
        )
    } else if let Some(id) = &spec.metric {
        StopCondition::Metric {
            id: id.clone(),
            above: spec.above.is_some(),
            threshold: spec.above.or(spec.below)?,
        }
    } else if let Some(id) = &spec.promise {
        StopCondition::Promise { id: id.clone(), outcome: PromiseOutcome::from_id(spec.is.as_ref()?)? }
    } else if let Some(share) = spec.answered {
        StopCondition::Answered { fraction: share, latency: spec.within?.0 }
    } else {
        StopCondition::Fact {
            node: node_index(spec.node.as_ref()?)?,
            label: spec.fact.clone()?,
            value: spec.becomes.clone()?,
        }
    };
    Some(Breakpoint { is_enabled: !spec.off, ..Breakpoint::new(condition) })
}
