//! The edits of a service's endpoints and of their trees of steps.

mod method;

use netsplit_lab::catalog::design::designs;
use netsplit_lab::scenario::design::{Design, Endpoint, Part, Step, StepKind, StepPath};
use serde_json::Value;

use super::edit::{add, method_writes, release_conditions};
use super::kinds::Offer;

/// A change to the endpoint, the group or the step at some path.
#[derive(Clone, Debug, PartialEq)]
pub enum ServiceEdit {
    /// Appends an endpoint. The first one takes over the service's own steps.
    AddEndpoint,
    /// Renames the endpoint, and fits its steps to a new HTTP method.
    RenameEndpoint(String),
    /// Removes the endpoint. The last one hands its steps and its settings back to the service.
    RemoveEndpoint,
    /// Adds a step that uses the part with this name.
    AddStep(StepKind, String),
    /// Adds a part to the design, and a step that calls it.
    CallNew(&'static Offer),
    AddGroup(StepKind),
    RemoveStep,
    /// Moves the step in front of the one at these indices, which may point just past the end of a list.
    MoveStep(Vec<usize>),
    /// Moves the step to the end of the endpoint with this index.
    MoveToEndpoint(usize),
}

impl ServiceEdit {
    /// Applies the edit. Returns the new path of the endpoint or the group that it added, or of the step that it moved.
    pub(super) fn apply(
        &self,
        design: &mut Design,
        service: &str,
        path: &StepPath,
    ) -> Result<Option<StepPath>, String> {
        let Some(part) = design.part_mut(service) else { return Ok(None) };
        match self {
            Self::AddEndpoint => return Ok(add_endpoint(design, service)),
            Self::AddGroup(kind) => return Ok(append(part, path, Step::group(*kind, Vec::new()))),
            Self::MoveStep(indices) => return Ok(move_step(part, path, indices)),
            Self::RenameEndpoint(name) => rename_endpoint(design, service, path, name)
                .and_then(|old| method::fit_steps(design, service, path.endpoint?, &old)),
            Self::RemoveEndpoint => remove_endpoint(part, path),
            Self::AddStep(kind, to) => add_step(design, service, path, Step::new(*kind, to)),
            Self::CallNew(offer) => {
                let to = add(design, offer)?;
                add_step(design, service, path, Step::new(StepKind::Call, to))
            }
            Self::MoveToEndpoint(index) => take_step(part, path).map(|mut step| {
                let root = StepPath::root(Some(*index));
                if let Some(writes) = method_writes(part, &root) {
                    method::drop_impossible_conditions(&mut step, writes);
                }
                append(part, &root, step);
                release_conditions(part);
            }),
            Self::RemoveStep => take_step(part, path).map(|_| release_conditions(part)),
        };
        Ok(None)
    }
}

/// Returns whether a request to `target` can be answered by `service`.
pub(super) fn leads_to(design: &Design, target: Option<&String>, service: &str) -> bool {
    target.is_some_and(|target| design.servers_behind(target).iter().any(|server| server.name == service))
}

fn add_endpoint(design: &mut Design, service: &str) -> Option<StepPath> {
    let before = design.clone();
    let part = design.part_mut(service)?;
    let index = part.endpoints.len();
    // The first name has no HTTP method, so that the service goes on handling both reads and writes.
    let name = (index + 1..)
        .map(|number| if number == 1 { "/".to_owned() } else { format!("GET /path{number}") })
        .find(|name| part.endpoints.iter().all(|other| other.name != *name))?;
    let mut endpoint = Endpoint::new(&name);
    endpoint.steps = std::mem::take(&mut part.steps);
    part.endpoints.push(endpoint);
    // An endpoint that a mix leaves out would get no traffic.
    for users in design.parts.iter_mut().filter(|part| leads_to(&before, part.calls.as_ref(), service)) {
        let weights = users.mix.values().filter_map(Value::as_f64).filter(|weight| *weight > 0.0);
        if let Some(lowest) = weights.reduce(f64::min) {
            users.mix.entry(name.clone()).or_insert(lowest.into());
        }
    }
    Some(StepPath::root(Some(index)))
}

/// Renames an endpoint and the references to it. The old name stays in use where another region still has it.
/// Returns the old name.
fn rename_endpoint(design: &mut Design, service: &str, path: &StepPath, new: &str) -> Option<String> {
    let endpoint = design.part_mut(service)?.endpoints.get_mut(path.endpoint?)?;
    let old = std::mem::replace(&mut endpoint.name, new.to_owned());
    let renamed = design.clone();
    for part in &mut design.parts {
        if let Some(weight) = part.mix.get(&old).cloned()
            && leads_to(&renamed, part.calls.as_ref(), service)
        {
            part.mix.entry(new.to_owned()).or_insert(weight);
        }
        part.edit_step_lists(&mut |steps| {
            for step in steps.iter_mut().filter(|step| step.endpoint.as_ref() == Some(&old)) {
                if !renamed.endpoints_behind(&step.to).contains(&old.as_str()) {
                    step.endpoint = Some(new.to_owned());
                }
            }
        });
    }
    Some(old)
}

fn remove_endpoint(part: &mut Part, path: &StepPath) -> Option<()> {
    let index = path.endpoint.filter(|index| *index < part.endpoints.len())?;
    let removed = part.endpoints.remove(index);
    if part.endpoints.is_empty() {
        part.steps = removed.steps;
        // Of two rate limits, the lower one decides.
        let [own, other] = [&part.params, &removed.params].map(|params| {
            params.get("rate_limit").and_then(Value::as_f64).filter(|rate| *rate > 0.0).unwrap_or(f64::MAX)
        });
        let has_work = removed.params.contains_key("work");
        for (id, applies) in [("work", has_work), ("rate_limit", other < own), ("burst", other < own)] {
            if applies {
                part.params.remove(id);
                part.params.extend(removed.params.get(id).map(|value| (id.to_owned(), value.clone())));
                part.marks.set(id, removed.marks.get(id));
            }
        }
    }
    Some(())
}

fn add_step(design: &mut Design, service: &str, list: &StepPath, step: Step) -> Option<()> {
    let count = |design: &Design| {
        Some(design.part(service)?.steps_in(list)?.iter().filter(|other| other.kind == step.kind).count())
    };
    // If a connection adds this kind of step, it also knows its place: a lookup goes before the read that it saves.
    let mut connected = design.clone();
    if connected.connect_at(designs(), service, list, &step.to).is_ok() && count(&connected) > count(design) {
        *design = connected;
    } else {
        append(design.part_mut(service)?, list, step);
    }
    Some(())
}

fn append(part: &mut Part, list: &StepPath, step: Step) -> Option<StepPath> {
    let steps = part.steps_in_mut(list)?;
    steps.push(step);
    Some(list.child(steps.len() - 1))
}

fn take_step(part: &mut Part, path: &StepPath) -> Option<Step> {
    let (list, index) = path.parent()?;
    Some(part.steps_in_mut(&list).filter(|steps| index < steps.len())?.remove(index))
}

fn move_step(part: &mut Part, from: &StepPath, indices: &[usize]) -> Option<StepPath> {
    let mut to = from.clone();
    to.indices = indices.to_vec();
    let ((old_list, old_index), (list, index)) = (from.parent()?, to.parent()?);
    if indices.starts_with(&from.indices) || index > part.steps_in(&list)?.len() {
        return None;
    }
    let step = take_step(part, from)?;
    // The steps after the old position have moved up.
    if indices.starts_with(&old_list.indices)
        && let Some(index) = to.indices.get_mut(old_list.indices.len()).filter(|index| **index > old_index)
    {
        *index -= 1;
    }
    let (list, index) = to.parent()?;
    part.steps_in_mut(&list)?.insert(index, step);
    Some(to)
}

#[cfg(test)]
mod tests;
