//! Lists the parts and the steps of the design under review, as rows of text.

use netsplit_scenario::design::{Category, Part, Step, StepKind};

use crate::batch::review::assumptions::format_value;
use crate::batch::review::subject::{Subject, design_catalog, is_any};
use crate::i18n::text::translate;

/// The message ids of the headings for [`parts`] and [`steps`].
pub(super) const PART_COLUMNS: &[&str] =
    &["review-part", "review-product", "review-instances", "review-connected-to"];
pub(super) const STEP_COLUMNS: &[&str] =
    &["review-part", "review-number", "review-action", "review-settings"];

pub(super) fn parts(subject: &Subject) -> Vec<[String; 4]> {
    let parts = &subject.design.parts;
    let row = |(index, part): (usize, &Part)| {
        let connections = subject.connections.iter().filter(|(from, _)| *from == index);
        let targets: Vec<_> = connections.map(|(_, to)| parts[*to].label()).collect();
        let instances = describe_instances(subject, part).unwrap_or_default();
        [part.label().to_owned(), part.system.clone(), instances, targets.join(", ")]
    };
    parts.iter().enumerate().map(row).collect()
}

/// Also gives the number of nodes that a diagnosis counts, if other roles such as Kafka's controllers add to it.
fn describe_instances(subject: &Subject, part: &Part) -> Option<String> {
    let count = subject.instances(part)?;
    let nodes = subject.nodes.expand(&part.name).len();
    // A service's further nodes are its cluster's, or wait for its autoscaler.
    if nodes <= count as usize || is_any(part, &[Category::Service]) {
        return Some(count.to_string());
    }
    Some(translate(
        "review-instances-and-nodes",
        &[("instances", count.to_string()), ("nodes", nodes.to_string())],
    ))
}

/// Only the first step of a service or an endpoint has its name.
pub(super) fn steps(subject: &Subject) -> Vec<[String; 4]> {
    let mut rows = Vec::new();
    for part in &subject.design.parts {
        for (path, step) in part.step_tree() {
            let owner = match path.endpoint {
                _ if path.indices != [0] => String::new(),
                Some(index) => format!("{}: {}", part.label(), part.endpoints[index].name),
                None => part.label().to_owned(),
            };
            rows.push([owner, path.number(), action(subject, step), settings(subject, step)]);
        }
    }
    rows
}

/// Uses the words of the design's editor.
fn action(subject: &Subject, step: &Step) -> String {
    let endpoint = step.endpoint.as_ref().map(|name| format!(" ({name})")).unwrap_or_default();
    let id = format!("build-do-{}", step.kind.id().replace('_', "-"));
    let action = translate(&id, &[("to", subject.label(&step.to) + &endpoint)]);
    let when = step.params.get("when").and_then(|value| value.as_str()).unwrap_or("always");
    translate("build-step-when", &[("when", when.to_owned()), ("step", action)])
}

/// Lists the further parts that a step uses and the parameters that the design states.
fn settings(subject: &Subject, step: &Step) -> String {
    let queue_id =
        if step.kind == StepKind::Consume { "review-step-dead-letters" } else { "review-step-queue" };
    let parts = [("review-step-fallback", &step.fallback), (queue_id, &step.queue)].into_iter();
    let parts =
        parts.filter_map(|(id, name)| Some(translate(id, &[("part", subject.label(name.as_ref()?))])));
    let decls = design_catalog().step_params().iter();
    let stated = decls.filter(|decl| decl.id != "when" && step.params.contains_key(&decl.id));
    let params =
        stated.filter_map(|decl| Some(format!("{}: {}", decl.label, format_value(decl, &step.params)?)));
    parts.chain(params).collect::<Vec<_>>().join("; ")
}
