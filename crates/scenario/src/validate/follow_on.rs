//! Removes the problems that only follow from a misspelled or invalid field, and would disappear with it.

use super::{NOUN_ARG, Problem, Problems};

const UNKNOWN_NODE: &[&str] = &["problem-no-node", "problem-no-node-near"];
/// The fields that others depend on, each with the ids of the messages or nouns that are unreliable without it.
const DEPENDENTS: [(&str, &[&str]); 9] = [
    ("system.nodes", UNKNOWN_NODE),
    ("system.params", UNKNOWN_NODE),
    ("workload", UNKNOWN_NODE),
    ("workload.clients", UNKNOWN_NODE),
    ("actions", UNKNOWN_NODE),
    ("topology", &["problem-a-zone"]),
    ("topology.zones", &["problem-a-zone"]),
    ("branches", &["problem-a-branch"]),
    ("endpoints", &["problem-an-endpoint"]),
];

pub(super) fn remove(problems: &mut Problems) {
    let causes = problems.list.clone();
    problems.list.retain(|problem| !causes.iter().any(|cause| follows_from(problem, cause)));
}

/// Returns whether `problem` would probably disappear if `cause` were fixed.
fn follows_from(problem: &Problem, cause: &Problem) -> bool {
    let suggestion = if cause.code == "unknown_field" { argument(cause, "near") } else { None };
    let parent = cause.path.trim_end_matches(|c| c != '.');
    // The path of the field that is invalid, or that the author meant to write.
    let field = suggestion.map_or_else(|| cause.path.clone(), |name| [parent, name].concat());
    if problem.code == "missing" {
        // The parent needs one of several fields, as a fault needs a target.
        let is_alternative =
            |name| parent.strip_suffix('.') == Some(&problem.path) && problem.accepted.contains(name);
        let selects_system = ["systems", "preset", "system.preset"].contains(&field.as_str());
        return suggestion.is_some_and(|name| problem.path == field || is_alternative(name))
            || (selects_system && ["system", "system.algorithm"].contains(&problem.path.as_str()));
    }
    let subject = argument(problem, NOUN_ARG).unwrap_or(problem.message.id);
    // A node or a part can have the name of a field, so the cause must be another kind of problem.
    cause.code != problem.code
        && DEPENDENTS.iter().any(|(name, ids)| field.ends_with(name) && ids.contains(&subject))
}

fn argument<'a>(problem: &'a Problem, name: &str) -> Option<&'a str> {
    problem.message.args.iter().find(|(other, _)| *other == name).map(|(_, value)| value.as_str())
}
