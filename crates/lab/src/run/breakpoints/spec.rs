//! Converts breakpoints to and from their form in documents.

use netsplit_scenario::{BreakpointSpec, Duration, limits};

use crate::run::breakpoints::{Breakpoint, StopCondition};
use crate::run::experiment::Experiment;

/// As a document says it. Nothing where it is about what the run does not have, or too large for a document.
#[must_use]
pub fn to_spec(x: &Experiment, point: &Breakpoint) -> Option<BreakpointSpec> {
    let short = |text: &String, most: usize| {
        let fits = !text.is_empty() && text.chars().count() <= most;
        fits.then(|| Some(text.clone()))
    };
    let named = |text: &String| short(text, limits::NAME_CHARS);
    let node = |node: u32| x.node_names.get(node as usize).cloned();
    let mut spec = BreakpointSpec { off: !point.on, ..BreakpointSpec::default() };
    match &point.at {
        StopCondition::At(at) => {
            spec.at = Some(Duration(*at)).filter(|at| at.0 > 0 && *at <= limits::DURATION)
        }
        StopCondition::Event(kind, at) => {
            spec.event = Some(kind.clone());
            if let Some(at) = at {
                spec.node = Some(node(*at)?);
            }
        }
        StopCondition::Message(kind) => {
            spec.message =
                x.instance().algorithm().messages.get(usize::from(*kind)).map(|kind| kind.label.to_owned());
        }
        StopCondition::Metric(id, above, limit) => {
            spec.metric = named(id)?;
            let limit = Some(*limit).filter(|limit| limit.abs() <= limits::BREAK_LIMIT)?;
            *(if *above { &mut spec.above } else { &mut spec.below }) = Some(limit);
        }
        StopCondition::Fact(at, label, value) => {
            (spec.node, spec.fact) = (Some(node(*at)?), named(label)?);
            spec.becomes = short(value, limits::TEXT_CHARS)?;
        }
        StopCondition::Promise(id, grade) => (spec.promise, spec.is) = (named(id)?, named(grade)?),
        StopCondition::Answered(share, within) => {
            (spec.answered, spec.within) = (Some(*share), Some(Duration(*within)));
        }
    }
    let places = [&spec.event, &spec.message, &spec.metric, &spec.fact, &spec.promise];
    let place = places.into_iter().any(Option::is_some);
    (place || spec.at.is_some() || spec.answered.is_some()).then_some(spec)
}

/// What a document says, but for what is about something that the run does not have.
#[must_use]
pub fn from_specs(x: &Experiment, all: &[BreakpointSpec]) -> Vec<Breakpoint> {
    all.iter().filter_map(|spec| from_spec(x, spec)).collect()
}

fn from_spec(x: &Experiment, spec: &BreakpointSpec) -> Option<Breakpoint> {
    let node = |name: &String| x.node_names.iter().position(|known| known == name).map(|at| at as u32);
    let at = if let Some(at) = spec.at {
        StopCondition::At(at.0)
    } else if let Some(kind) = &spec.event {
        let at = match &spec.node {
            Some(name) => Some(node(name)?),
            None => None,
        };
        StopCondition::Event(kind.clone(), at)
    } else if let Some(name) = &spec.message {
        let former = x.instance().algorithm().former.iter().find(|(before, _)| before == name);
        let name = former.map_or(name.as_str(), |(_, now)| now);
        let kind = x.instance().algorithm().messages.iter().position(|kind| kind.label == name)?;
        StopCondition::Message(u8::try_from(kind).ok()?)
    } else if let Some(id) = &spec.metric {
        StopCondition::Metric(id.clone(), spec.above.is_some(), spec.above.or(spec.below)?)
    } else if let Some(id) = &spec.promise {
        StopCondition::Promise(id.clone(), spec.is.clone()?)
    } else if let Some(share) = spec.answered {
        StopCondition::Answered(share, spec.within?.0)
    } else {
        StopCondition::Fact(node(spec.node.as_ref()?)?, spec.fact.clone()?, spec.becomes.clone()?)
    };
    Some(Breakpoint { on: !spec.off, ..Breakpoint::new(at) })
}
