//! Validates a design's objectives, and gives each a single spelling.

use crate::design::objectives::FIELD;
use crate::design::{Design, Objective};
use crate::limits;
use crate::validate::Problem;
use crate::validate::format::distinct;
use crate::validate::validator::Validator;
use serde_json::Value;

/// Rewrites each objective as its id, and replaces the word `objectives` in `expect` with all of them.
pub(super) fn expand(document: &mut Value) {
    for field in [FIELD, "expect"] {
        let declared = document[FIELD].as_array().filter(|list| field != FIELD && !list.is_empty()).cloned();
        let Some(Value::Array(list)) = document.get_mut(field) else { continue };
        if let Some((index, declared)) = list.iter().position(|entry| entry == FIELD).zip(declared) {
            list.remove(index);
            // A malformed objective is reported only where it was written.
            list.extend(declared.into_iter().filter(|entry| parse(entry).is_some()));
        }
        for entry in list {
            if let Some(objective) = parse(entry) {
                *entry = objective.to_string().into();
            }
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

/// Checks one objective's syntax, and that its endpoint exists.
pub(super) fn check(validator: &mut Validator<'_>, path: &str, value: &Value, design: &Design) {
    let Some(text) = validator.check_string(path, value, limits::TEXT_CHARS) else { return };
    match text.parse::<Objective>().map(|objective| objective.endpoint) {
        Ok(None) => {}
        Ok(Some(name)) => {
            let endpoints = design.parts.iter().flat_map(|part| &part.endpoints);
            let known = distinct(endpoints.map(|endpoint| endpoint.name.trim()).collect());
            validator.check_one_of(path, &name.into(), "problem-an-endpoint", &known);
        }
        Err(problem) => validator.problems.push(Problem { path: path.to_owned(), ..problem }),
    }
}
