//! Fits an endpoint's steps to the HTTP method in its new name.
//!
//! An endpoint without a method serves both reads and writes, and its steps have conditions that tell them apart.
//! Giving it a method *splits* it: it keeps one kind of request, and a sibling endpoint takes the other.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::scenario::design::{Design, Endpoint, Part, Step, StepKind, is_write_endpoint};
use netsplit_lab::scenario::limits;

use super::{add_endpoint, leads_to, rename_endpoint};
use crate::build::design::edit::{WHEN, method_writes};

/// Adapts a renamed endpoint, unless that would exceed the limits of a service.
pub(super) fn fit_steps(design: &mut Design, service: &str, index: usize, old_name: &str) -> Option<()> {
    let mut fitted = design.clone();
    let part = fitted.part_mut(service)?;
    let old_writes = is_write_endpoint(old_name);
    let writes =
        is_write_endpoint(&part.endpoints[index].name).filter(|writes| Some(*writes) != old_writes)?;
    if writes && part.endpoints[index].steps.is_empty() {
        part.endpoints[index].steps = usual_writes(part)?;
    } else if old_writes.is_none() {
        let other = split(&mut fitted, service, index, writes)?;
        divide_calls(&mut fitted, service, if writes { [other, index] } else { [index, other] }, index);
    } else {
        part.endpoints[index].steps.iter_mut().for_each(|step| drop_impossible_conditions(step, writes));
    }
    let fits = |part: &Part| {
        part.step_tree().len() <= limits::SERVICE_STEPS && part.endpoints.len() <= limits::ENDPOINTS
    };
    fitted.parts.iter().all(fits).then(|| *design = fitted)
}

/// Removes the conditions that would never hold in an endpoint that only `writes`, or only reads.
pub(super) fn drop_impossible_conditions(step: &mut Step, writes: bool) {
    step.params.retain(|id, value| id != WHEN || *value != if writes { "read" } else { "write" });
    step.steps.iter_mut().for_each(|step| drop_impossible_conditions(step, writes));
}

/// Redirects other services' calls to the endpoint `split`, whose `halves` now handle the reads and the writes.
fn divide_calls(design: &mut Design, service: &str, halves: [usize; 2], split: usize) -> Option<()> {
    let before = design.clone();
    let endpoints = &before.part(service)?.endpoints;
    for (caller, old) in design.parts.iter_mut().zip(&before.parts) {
        // A new step shifts only the paths that come after it.
        for (path, step) in old.step_tree().into_iter().rev() {
            let name = step.endpoint.as_ref().unwrap_or(&endpoints[0].name);
            if *name != endpoints[split].name || !leads_to(&before, Some(&step.to), service) {
                continue;
            }
            let call = |writes: bool| {
                let mut call = step.clone();
                call.endpoint = Some(endpoints[halves[usize::from(writes)]].name.clone());
                call
            };
            let conditional = |(writes, when): (bool, &str)| {
                let mut call = call(writes);
                call.params.insert(WHEN.to_owned(), when.into());
                call
            };
            // A consumer handles only the messages that writes have published.
            let caller_writes = method_writes(old, &path).or(old.consume_step().map(|_| true));
            let calls = match (caller_writes, step.params.get(WHEN).and_then(|when| when.as_str())) {
                (Some(writes), _) => vec![call(writes)],
                (None, None | Some("always")) => [(false, "read"), (true, "write")].map(conditional).into(),
                (None, Some(when)) => vec![call(when == "write")],
            };
            let (list, index) = path.parent()?;
            caller.steps_in_mut(&list)?.splice(index..=index, calls);
        }
    }
    Some(())
}

/// Returns the database writes and cache invalidations of the first endpoint that has any.
fn usual_writes(service: &Part) -> Option<Vec<Step>> {
    service.endpoints.iter().find_map(|endpoint| {
        let mut steps = endpoint.steps.clone();
        steps.retain(|step| matches!(step.kind, StepKind::Write | StepKind::Invalidate));
        Some(steps_for(&steps, true, &mut Vec::new())).filter(|steps| !steps.is_empty())
    })
}

/// Hands the requests that an endpoint no longer gets to one with the other method, if they have steps of their own.
/// Returns the index of that endpoint.
fn split(design: &mut Design, service: &str, index: usize, writes: bool) -> Option<usize> {
    let endpoints = &mut design.part_mut(service)?.endpoints;
    let mut sibling = endpoints[index].clone();
    let [kept, moved] = [writes, !writes].map(|writes| steps_for(&sibling.steps, writes, &mut Vec::new()));
    if kept == sibling.steps {
        return None;
    }
    endpoints[index].steps = kept;
    let fits = |other: &Endpoint| {
        is_write_endpoint(&other.name) == Some(!writes) && (other.steps.is_empty() || other.steps == moved)
    };
    if let Some(other) = endpoints.iter().position(fits) {
        endpoints[other].steps = moved;
        return Some(other);
    }
    let route = sibling.name.split_once(' ').map_or("/", |(_, route)| route);
    let name = format!("{} {route}", if writes { "GET" } else { "POST" });
    sibling.name = (1..)
        .map(|number| if number == 1 { name.clone() } else { format!("{name}{number}") })
        .find(|name| endpoints.iter().all(|other| other.name != *name))?;
    sibling.steps = moved;
    let (own_name, before) = (endpoints[index].name.clone(), design.clone());
    let path = add_endpoint(design, service)?;
    rename_endpoint(design, service, &path, &sibling.name)?;
    for (users, old) in design.parts.iter_mut().zip(&before.parts) {
        let (names, Some(write_share)) = (before.endpoints_behind(&old.name), write_share(old)) else {
            continue;
        };
        if !names.contains(&own_name.as_str()) {
            continue;
        }
        // The two endpoints divide the old one's traffic as the reads and the writes did.
        let to_percent = 100.0 / names.iter().map(|name| old.weight_of(name)).sum::<f64>();
        let own_share = if writes { write_share } else { 1.0 - write_share };
        let halves = [(&own_name, own_share), (&sibling.name, 1.0 - own_share)];
        let halves = halves.map(|(name, share)| (name.as_str(), share * old.weight_of(&own_name)));
        for (name, weight) in names.iter().map(|name| (*name, old.weight_of(name))).chain(halves) {
            users.mix.insert(name.to_owned(), ((weight * to_percent * 1e3).round() / 1e3).into());
        }
    }
    design.part_mut(service)?.endpoints[path.endpoint?] = sibling;
    path.endpoint
}

/// Returns the share of writes that a part sends, if it is users.
fn write_share(part: &Part) -> Option<f64> {
    let decl = designs().params(part).into_iter().find(|decl| decl.id == "write_share")?;
    part.params.get(&decl.id).unwrap_or(&decl.default).as_f64()
}

/// Returns the steps that can run for writes, or for reads. `earlier` collects their kinds.
fn steps_for(steps: &[Step], writes: bool, earlier: &mut Vec<StepKind>) -> Vec<Step> {
    let mut steps = steps.to_vec();
    steps.retain_mut(|step| {
        let can_run = match step.params.get(WHEN).and_then(|when| when.as_str()) {
            Some("read") => !writes,
            Some("write") => writes,
            Some("miss") => earlier.contains(&StepKind::LookAside),
            Some("marked") => earlier.contains(&StepKind::CheckMarker),
            _ => true,
        };
        if can_run && !step.steps.is_empty() {
            step.steps = steps_for(&step.steps, writes, earlier);
            return !step.steps.is_empty();
        }
        if can_run {
            earlier.push(step.kind);
        }
        can_run
    });
    steps
}
