//! Validates the fields of endpoints and steps.

use super::Context;
use super::provenance::check_marks;
use crate::design::{Endpoint, Step, StepKind};
use crate::record::{field_names, field_names_of};
use crate::units::Unit;
use crate::validate::ProblemMessage;
use crate::validate::format::{field_path, format_list};
use crate::validate::validator::Validator;
use crate::{ParamDecl, limits};
use serde_json::{Map, Value};

/// Counts the steps and groups of a service, an endpoint or a group.
pub(super) fn count_steps(owner: &Value) -> usize {
    let list = |field: &str| owner[field].as_array().into_iter().flatten();
    list("steps").count() + list("steps").chain(list("endpoints")).map(count_steps).sum::<usize>()
}

/// Checks the weights of the endpoints that users ask for.
pub(super) fn check_mix(validator: &mut Validator<'_>, path: &str, value: &Value) {
    let Some(mix) = validator.check_map(path, value) else { return };
    let mut are_all_zero = !mix.is_empty();
    for (name, weight) in mix {
        let path = field_path(path, name);
        are_all_zero &=
            validator.check_quantity(&path, weight, Unit::Ratio, 0.0, limits::MIX_WEIGHT) == Some(0.0);
    }
    if are_all_zero {
        validator.report("out_of_range", path, "problem-design-empty-mix", "a weight above 0");
    }
}

impl Context {
    pub(super) fn check_endpoints(&self, validator: &mut Validator<'_>, path: &str, value: &Value) {
        let params: Vec<&ParamDecl> = self.catalog.endpoint_params.iter().collect();
        let mut names = Vec::new();
        for (index, endpoint) in validator.check_list(path, value, 0, limits::ENDPOINTS).iter().enumerate() {
            let (path, fields) = (format!("{path}[{index}]"), field_names::<Endpoint>());
            let Some(map) = self.check_fields(validator, &path, endpoint, fields, &params) else { continue };
            let name_path = field_path(&path, "name");
            let name = validator.require(&path, map, "name", "a name such as \"GET /cart\"");
            let Some(name) = name.and_then(|name| validator.check_name(&name_path, name)) else { continue };
            if names.contains(&name) {
                validator.report("duplicate", &name_path, "problem-design-endpoint-twice", "a unique name");
            }
            let mut pairs = names.iter().flat_map(|&other| [(name, other), (other, name)]);
            if let Some((long, short)) = pairs.find(|(long, short)| Endpoint::is_step_name(long, short)) {
                let message = ProblemMessage::new(
                    "problem-design-endpoint-ambiguous",
                    &[("name", long), ("other", short)],
                );
                validator.report("conflict", &name_path, message, "");
            }
            names.push(name);
        }
    }

    pub(super) fn check_steps(&self, validator: &mut Validator<'_>, path: &str, value: &Value) {
        let kinds: Vec<&str> = StepKind::ALL.iter().chain(StepKind::GROUPS).map(|kind| kind.id()).collect();
        for (index, step) in validator.check_list(path, value, 0, limits::SERVICE_STEPS).iter().enumerate() {
            let path = format!("{path}[{index}]");
            // If `do` is invalid, guess the kind, so that the other fields can still be checked.
            let guess = if step.get("steps").is_some() { StepKind::Parallel } else { StepKind::Read };
            let kind = step["do"].as_str().and_then(StepKind::from_id).unwrap_or(guess);
            let mut fields = field_names_of(&mut Step::new(kind, ""));
            fields.retain(|field| kind.is_group() || *field != "steps");
            let (params, others): (Vec<_>, Vec<_>) =
                self.catalog.step_params().iter().partition(|param| kind.has_param(&param.id));
            for param in others.into_iter().filter(|param| step.get(&param.id).is_some()) {
                let message = ProblemMessage::new("problem-alone", &[("name", kind.id())]);
                validator.report("conflict", &field_path(&path, &param.id), message, "");
                fields.push(&param.id);
            }
            let Some(map) = self.check_fields(validator, &path, step, fields, &params) else { continue };
            if let Some(kind) = validator.require(&path, map, "do", &format_list(&kinds)) {
                validator.check_one_of(&field_path(&path, "do"), kind, "problem-a-step", &kinds);
            }
            if !kind.is_group() {
                validator.require(&path, map, "to", "the name of a part");
            }
            for field in ["to", "endpoint", "fallback", "queue"] {
                if let Some(value) = map.get(field) {
                    validator.check_name(&field_path(&path, field), value);
                }
            }
        }
    }

    /// Checks the names of the fields, the parameters and the steps of an endpoint or a step.
    fn check_fields<'v, 'p>(
        &self,
        validator: &mut Validator<'_>,
        path: &str,
        value: &'v Value,
        mut fields: Vec<&'p str>,
        params: &[&'p ParamDecl],
    ) -> Option<&'v Map<String, Value>> {
        let mut settings: Vec<&str> = params.iter().map(|param| param.id.as_str()).collect();
        fields.extend(&settings);
        let map = validator.check_object(path, value, &fields)?;
        // The kind of a step can be a guess too.
        settings.extend(fields.iter().filter(|field| **field == "do"));
        check_marks(validator, path, map, &settings);
        for param in params {
            if let Some(value) = map.get(&param.id) {
                validator.check_param(&field_path(path, &param.id), param, value);
            }
        }
        if let Some(steps) = map.get("steps") {
            self.check_steps(validator, &field_path(path, "steps"), steps);
        }
        Some(map)
    }
}
