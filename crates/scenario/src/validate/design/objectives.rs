//! Validates a design's objectives, and gives each a single spelling.

use crate::design::objectives::FIELD;
use crate::design::{Category, Design, Objective, Part};
use crate::limits;
use crate::validate::format::{distinct, format_list};
use crate::validate::validator::Validator;
use crate::validate::{Problem, ProblemMessage};
use serde_json::Value;

/// Rewrites each objective as its id, and replaces the word `objectives` in `expect` with all of them.
pub(super) fn expand(document: &mut Value) {
    respell(document.get_mut(FIELD));
    let declared = document[FIELD].as_array().cloned().unwrap_or_default();
    if !declared.is_empty()
        && let Some(Value::Array(expected)) = document.get_mut("expect")
        && let Some(index) = expected.iter().position(|entry| entry == FIELD)
    {
        expected.remove(index);
        // A malformed objective is reported only where it was written.
        expected.extend(declared.into_iter().filter(|entry| parse(entry).is_some()));
    }
    respell(document.get_mut("expect"));
}

/// Rewrites each well-formed objective in a list as its id.
fn respell(list: Option<&mut Value>) {
    for entry in list.and_then(Value::as_array_mut).into_iter().flatten() {
        if let Some(objective) = parse(entry) {
            *entry = objective.to_string().into();
        }
    }
}

fn parse(entry: &Value) -> Option<Objective> {
    entry.as_str()?.parse().ok()
}

/// Checks the field `objectives`.
pub(super) fn check_list(validator: &mut Validator<'_>, document: &Value, design: &Design) {
    let Some(list) = document.get(FIELD) else { return };
    for (index, entry) in validator.check_list(FIELD, list, 0, limits::EXPECTATIONS).iter().enumerate() {
        check(validator, &format!("{FIELD}[{index}]"), entry, design);
    }
}

/// Checks one objective's syntax, and that its part and its endpoint exist.
pub(super) fn check(validator: &mut Validator<'_>, path: &str, value: &Value, design: &Design) {
    let Some(text) = validator.check_string(path, value, limits::TEXT_CHARS) else { return };
    let objective = match text.parse::<Objective>() {
        Ok(objective) => objective,
        Err(problem) => return validator.problems.push(Problem { path: path.to_owned(), ..problem }),
    };
    let (catalog, category) = (validator.catalogue.designs(), objective.part_category());
    let fits = |part: &&Part| catalog.and_then(|catalog| catalog.category(part)) == Some(category);
    let parts: Vec<&str> = design.parts.iter().filter(fits).map(|part| part.name.as_str()).collect();
    let endpoints = match &objective.part {
        Some(name) if !parts.contains(&name.as_str()) => {
            let id = if category == Category::Queue {
                "problem-objective-no-queue"
            } else {
                "problem-objective-no-users"
            };
            let message = ProblemMessage::new(id, &[("name", name)]);
            return validator.report("unknown_name", path, message, &format_list(&parts));
        }
        Some(name) => design.endpoints_behind(name),
        None => distinct(
            design.parts.iter().flat_map(|part| &part.endpoints).map(|it| it.name.as_str()).collect(),
        ),
    };
    let endpoints: Vec<&str> = endpoints.into_iter().map(str::trim).collect();
    let Some(name) = objective.endpoint.clone() else { return };
    if objective.part.is_none() && parts.contains(&name.as_str()) && !endpoints.contains(&name.as_str()) {
        let message = ProblemMessage::new("problem-objective-users", &[("name", &name)]);
        let mut corrected = objective;
        corrected.part = corrected.endpoint.take();
        validator.report("unknown_name", path, message, &format!("\"{corrected}\""));
    } else {
        validator.check_one_of(path, &name.into(), "problem-an-endpoint", &endpoints);
    }
}
