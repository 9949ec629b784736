//! Turns JSON into a [`Scenario`], or reports everything that is wrong with it.
//!
//! Validation has four stages:
//!
//! 1. [Migrate](crate::migrate) the document to the current version.
//! 2. Expand shorthands and product names into their canonical form.
//! 3. Check every field against the catalog, collecting each [`Problem`] with its path and the accepted
//!    values. A number or Boolean in another spelling, such as `"3"`, is converted along the way.
//! 4. If there were no problems, deserialize the document.
//!
//! Input is untrusted. Validation never panics, and uses memory proportional to the size of the input.

mod breakpoint;
mod catalogue;
mod code;
mod conversions;
mod design;
mod directives;
mod distribution;
mod document;
mod figure;
mod follow_on;
mod format;
mod lesson;
mod message;
mod monitoring;
mod params;
mod problem;
mod scorecard;
mod settings;
mod shorthand;
mod story;
mod suggest;
mod syntax;
mod timeline;
mod topology;
mod twins;
mod validator;
mod view;

pub use catalogue::catalogue_problems;
pub use directives::apply_directives;
pub use message::{NOUN_ARG, ProblemMessage};
pub use problem::{Problem, Problems};
pub use scorecard::check_scorecard;
pub use suggest::{nearest, unknown_name};

pub(crate) use format::{distinct, field_path};
pub(crate) use shorthand::{PER_NODE_PARAM, find_preset, find_system};

use std::cell::Cell;

use netsplit_on_demand::{on_demand, part};

use crate::catalogue::Catalogue;
use crate::{Scenario, from_value, json, limits, migrate};
use serde_json::Value;

thread_local! {
    static HAS_CHECKS: Cell<fn() -> bool> = const { Cell::new(|| true) };
}

/// Makes [`validate`] skip its third stage for as long as `has_checks` returns false. [`read`] never skips it.
///
/// This is for the page, which downloads the checks before it lets anybody change a scenario. Until then, it validates only
/// the gallery's stories, which pass that stage unchanged.
#[doc(hidden)]
pub fn skip_checks_until(has_checks: fn() -> bool) {
    HAS_CHECKS.set(has_checks);
}

/// Parses and validates a scenario. The text may contain comments and trailing commas.
///
/// # Errors
/// Returns the syntax error, or else every problem that [`validate`] finds.
pub fn read(text: &str, catalogue: &Catalogue) -> Result<Scenario, Problems> {
    if text.len() > limits::DOCUMENT_BYTES {
        let accepted = format!("at most {} bytes", limits::DOCUMENT_BYTES);
        let message = ProblemMessage::new("problem-bytes", &[("size", &text.len().to_string())]);
        return Err(Problems::one(Problem::new("too_large", "", message, accepted)));
    }
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    match json::parse(text) {
        Ok(value) => run_stages(value, catalogue, true),
        Err(error) if json::is_too_deep(&error) => Err(Problems::one(too_deep())),
        Err(error) => Err(Problems::one(on_demand!(part::VALIDATOR, syntax::problem(text, &error)))),
    }
}

/// Validates a JSON value as a scenario. Shorthands and product names are replaced by their canonical form.
///
/// # Errors
/// Returns every problem in the document.
pub fn validate(document: Value, catalogue: &Catalogue) -> Result<Scenario, Problems> {
    run_stages(document, catalogue, has_checks())
}

fn has_checks() -> bool {
    HAS_CHECKS.get()()
}

fn run_stages(mut document: Value, catalogue: &Catalogue, checks: bool) -> Result<Scenario, Problems> {
    if !depth_within(&document, limits::DEPTH) {
        return Err(Problems::one(too_deep()));
    }
    let Some(fields) = document.as_object_mut() else {
        let problem = Problem::new("wrong_type", "", "problem-no-object", "{\"version\": 1, \"system\": …}");
        return Err(Problems::one(problem));
    };
    // This field is for editors, and must not affect links or hashes.
    fields.shift_remove("$schema");
    let mut document = migrate::migrate(document).map_err(Problems::one)?;
    let mut validator = validator::Validator::new(catalogue);
    validator.has_checks = checks;
    validator.expand_shorthands(&mut document);
    if checks {
        on_demand!(part::VALIDATOR, validator.check_document(&mut document));
    }
    if !validator.problems.is_empty() {
        on_demand!(part::VALIDATOR, follow_on::remove(&mut validator.problems));
        return Err(validator.problems);
    }
    // Deserialization only fails here if the validator missed something.
    let scenario: Scenario = from_value(&document).map_err(|error| {
        Problems::one(Problem::new("wrong_type", "", ProblemMessage::verbatim(&error.to_string()), ""))
    })?;
    if checks && scenario.figure.is_some() {
        on_demand!(part::VALIDATOR, figure::check_controls(&scenario, catalogue))?;
    }
    Ok(scenario)
}

fn too_deep() -> Problem {
    let accepted = format!("at most {} levels", limits::DEPTH);
    Problem::new("too_deep", "", "problem-deep", accepted)
}

fn depth_within(value: &Value, max_depth: usize) -> bool {
    match value {
        Value::Array(list) => max_depth > 0 && list.iter().all(|value| depth_within(value, max_depth - 1)),
        Value::Object(map) => max_depth > 0 && map.values().all(|value| depth_within(value, max_depth - 1)),
        _ => true,
    }
}
