//! Validates the lists `guessed` and `measured`, and the field `imported`.

use crate::design::Origin;
use crate::design::provenance::{FIELD, LISTS};
use crate::names::NameSet;
use crate::record::field_names;
use crate::validate::conversions::to_count;
use crate::validate::format::field_path;
use crate::validate::validator::Validator;
use serde_json::{Map, Value};

/// Checks that the marks of a part, an endpoint or a step name each of its `settings` at most once.
pub(super) fn check_marks(
    validator: &mut Validator<'_>,
    path: &str,
    owner: &Map<String, Value>,
    settings: &[&str],
) {
    let mut names = NameSet::default();
    for field in LISTS {
        let (Some(list), path) = (owner.get(field), field_path(path, field)) else { continue };
        for (index, name) in validator.check_list(&path, list, 0, settings.len()).iter().enumerate() {
            let path = format!("{path}[{index}]");
            if validator
                .check_one_of(&path, name, "problem-a-field", settings)
                .is_some_and(|name| !names.insert(name))
            {
                validator.report("duplicate", &path, "problem-design-marked-twice", "");
            }
        }
    }
}

pub(super) fn check_origin(validator: &mut Validator<'_>, value: &Value) {
    let Some(map) = validator.check_object(FIELD, value, &field_names::<Origin>()) else { return };
    validator.require(FIELD, map, "requests", "a number of requests");
    let endpoints = to_count(&value["endpoints"]).unwrap_or(0).try_into().unwrap_or(u32::MAX);
    for (name, max) in [("requests", u32::MAX), ("endpoints", u32::MAX), ("matched", endpoints)] {
        if let Some(count) = map.get(name) {
            validator.check_integer(&field_path(FIELD, name), count, 0, max.into());
        }
    }
    if let Some(latency) = map.get("latency") {
        validator.check_time(&field_path(FIELD, "latency"), latency);
    }
    if let Some(sampling) = map.get("sampling") {
        validator.check_number(&field_path(FIELD, "sampling"), sampling, 1.0, 1e6);
    }
}
