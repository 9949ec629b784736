//! Describes what an edit has changed beyond what the user asked for, by comparing the scenario before and after it.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::{Part, Step, StepKind};

use super::edit::Edit;
use super::service_edit::ServiceEdit;

/// Returns a sentence for each side effect.
pub(super) fn describe(edit: &Edit, before: &Scenario, after: &Scenario) -> Vec<String> {
    let (old, new) = (before.design().unwrap_or_default(), after.design().unwrap_or_default());
    let mut sentences = Vec::new();
    for part in &old.parts {
        let mut ids = Vec::new();
        match new.part(&part.name) {
            Some(edited) => {
                if new.cluster_of(designs(), &part.name).is_some()
                    && old.cluster_of(designs(), &part.name).is_none()
                {
                    ids.push("build-deployed");
                }
                ids.extend(step_changes(edit, part, edited));
            }
            None if *edit == Edit::Remove(part.name.clone()) => {}
            None => ids.push("build-also-removed-part"),
        }
        sentences.extend(ids.iter().map(|id| translate(id, &[("part", part.label().to_owned())])));
        sentences
            .extend(new.part(&part.name).into_iter().flat_map(|edited| changed_settings(edit, part, edited)));
    }
    // An edit of an objective removes only what the user has chosen.
    if !matches!(edit, Edit::Objective(..)) {
        let counts = |it: &Scenario| {
            [
                ("build-also-removed-objectives", it.all_objectives().len()),
                ("build-also-removed-faults", it.faults.len() + it.actions.len()),
                ("build-also-removed-branches", it.branches.len()),
                ("build-also-removed-comparison", usize::from(it.compare.is_some())),
            ]
        };
        let lost = counts(before).into_iter().zip(counts(after)).filter(|((_, old), (_, new))| old > new);
        sentences.extend(lost.map(|((id, old), (_, new))| translate_count(id, (old - new) as u64)));
    }
    sentences
}

/// Returns the ids of the messages about steps that remain, but now do something else.
fn step_changes(edit: &Edit, old: &Part, new: &Part) -> impl Iterator<Item = &'static str> {
    let count =
        |part: &Part, test: fn(&Step) -> bool| part.step_tree().iter().filter(|(_, step)| test(step)).count();
    let has_fewer = |test| count(new, test) < count(old, test);
    let drops_messages = old.consume_step().is_some_and(|step| step.queue.is_some())
        && new
            .consume_step()
            .is_some_and(|step| step.queue.is_none() && step.params.contains_key("max_attempts"));
    let removes_part = matches!(edit, Edit::Remove(_));
    let removes_endpoint =
        matches!(edit, Edit::Service { part, edit: ServiceEdit::RemoveEndpoint, .. } if *part != old.name);
    let changes = [
        ("build-now-drops", drops_messages),
        ("build-outbox-removed", removes_part && has_fewer(|step| step.kind == StepKind::Outbox)),
        ("build-fallback-removed", removes_part && has_fewer(|step| step.fallback.is_some())),
        ("build-calls-redirected", removes_endpoint && has_fewer(|step| step.endpoint.is_some())),
    ];
    changes.into_iter().filter_map(|(id, applies)| applies.then_some(id))
}

fn changed_settings(edit: &Edit, old: &Part, new: &Part) -> Vec<String> {
    let is_asked_for =
        |id: &str| matches!(edit, Edit::Set { key, .. } if *key == format!("{}.{id}", old.name));
    let mut changed = designs().params(new);
    changed.retain(|decl| {
        let [old, new] = [old, new].map(|part| part.params.get(&decl.id).unwrap_or(&decl.default));
        !decl.values_equal(old, new) && !is_asked_for(&decl.id)
    });
    let sentence =
        |label| translate("build-also-changed", &[("part", new.label().to_owned()), ("setting", label)]);
    changed.into_iter().map(|decl| sentence(decl.label)).collect()
}
