//! Validates the fields of each part, and the size of the whole design.

use super::Context;
use super::fan_out::FanOut;
use super::provenance::check_marks;
use super::steps::{check_mix, count_steps};
use super::traffic::expected_requests;
use crate::design::provenance::PART_FIELDS;
use crate::design::wiring::too_many_steps;
use crate::design::{Category, Design, Part, PartDecl, SYSTEMS};
use crate::names::{NameSet, is_part_name};
use crate::record::{field_names, from_value};
use crate::validate::ProblemMessage;
use crate::validate::format::{distinct, excerpt, field_path, format_list};
use crate::validate::settings::directive_names;
use crate::validate::shorthand::{PRESET, preset_names, system_names};
use crate::validate::validator::Validator;
use crate::{LEADER, ParamKind, limits};
use serde_json::{Map, Value};

/// The parameter of a queue that the design sets to the number of instances that consume from it.
const CONSUMERS_PARAM: &str = "consumers";

/// Returns the kind of part that is most like a product that has no part of its own.
fn nearest_part(product: &str) -> Option<&'static str> {
    let product = product.to_ascii_lowercase().replace([' ', '-'], "_");
    let mut lines = include_str!("similar-products.txt").lines().filter_map(|line| line.split_once(": "));
    lines.find(|(_, products)| products.split(' ').any(|other| other == product)).map(|(part, _)| part)
}

impl Context {
    /// Checks and converts a list of parts. Returns the design if it is well formed enough to tell which names it has.
    pub(super) fn check_parts(&self, validator: &mut Validator<'_>, value: &mut Value) -> Option<Design> {
        if let Some(list) = value.as_array().filter(|list| list.len() > limits::PARTS) {
            report_limit(validator, SYSTEMS, "problem-design-parts", list.len() as u64, limits::PARTS as u64);
            return None;
        }
        let mut names = NameSet::default();
        let mut is_well_formed = true;
        for (index, part) in validator.check_list(SYSTEMS, value, 0, limits::PARTS).iter().enumerate() {
            let path = format!("{SYSTEMS}[{index}]");
            is_well_formed &= self.check_part(validator, &path, part, &mut names).is_some();
        }
        validator.apply_conversions(SYSTEMS, value);
        if !is_well_formed {
            return None;
        }
        let design = Design::new(from_value(value).ok()?);
        for problem in design.wiring_problems(self.catalog) {
            validator.problems.push(problem);
        }
        self.check_size(validator, &design).then_some(design)
    }

    /// Returns `None` if the part is too malformed to check its connections.
    fn check_part(
        &self,
        validator: &mut Validator<'_>,
        path: &str,
        value: &Value,
        names: &mut NameSet,
    ) -> Option<()> {
        let map = validator.check_map(path, value)?;
        self.check_field_names(validator, path, map);
        let lookup = |name: &str| Some((map.get(name)?, field_path(path, name)));
        let name_path = field_path(path, "name");
        let name = validator.require(path, map, "name", "a name");
        let mut name = name.and_then(|name| check_part_name(validator, &name_path, name));
        if name.is_some_and(|name| !names.insert(name)) {
            validator.report("duplicate", &name_path, "problem-design-name-twice", "a unique name");
            name = None;
        }
        if let Some((value, path)) = lookup("title") {
            validator.check_string(&path, value, limits::NAME_CHARS);
        }
        if let Some((value, path)) = lookup("restart_time") {
            validator.check_time(&path, value);
        }
        if let Some((value, path)) = lookup("machines")
            && check_part_name(validator, &path, value)
                .is_some_and(|name| name.ends_with(|c: char| c.is_ascii_digit()))
        {
            validator.report("conflict", &path, "problem-design-machine-digit", "a prefix such as \"web\"");
        }

        let decl = self.check_system(validator, path, map)?;
        let system = map.get("system").and_then(Value::as_str).unwrap_or_default();
        if let Some((value, path)) = lookup(PRESET) {
            let known = distinct(preset_names(&decl.algorithm).collect());
            validator.check_one_of(&path, value, "problem-a-preset", &known);
        }
        match (lookup("nodes"), decl.node_count()) {
            (Some((value, path)), Some(count)) => {
                validator.check_integer(&path, value, count.min.into(), count.max.into());
            }
            (Some((_, path)), None) => {
                validator.report("conflict", &path, "problem-design-backends", "no \"nodes\" field");
            }
            (None, _) => {}
        }
        if let Some((value, path)) = lookup("params") {
            check_part_params(validator, &path, value, decl);
        }
        let mut settings: Vec<&str> = decl.algorithm.params.iter().map(|param| param.id.as_str()).collect();
        settings.extend(PART_FIELDS);
        check_marks(validator, path, map, &settings);
        let is_service = decl.category == Category::Service;
        if is_service && count_steps(value) > limits::SERVICE_STEPS {
            let path = field_path(path, if map.contains_key("endpoints") { "endpoints" } else { "steps" });
            validator.report("out_of_range", &path, too_many_steps(name.unwrap_or(system)), "");
            return None;
        }
        if is_service && ["steps", "endpoints"].iter().all(|field| value[field].get(0).is_some()) {
            validator.report(
                "conflict",
                &field_path(path, "steps"),
                "problem-design-steps-and-endpoints",
                "",
            );
        }
        let is_connectable = self.check_connection_fields(validator, path, map, decl);
        (name.is_some() && is_connectable).then_some(())
    }

    /// Checks the fields that connect a part to others, and that its category allows them. Returns whether they are
    /// well formed enough to check what they refer to.
    fn check_connection_fields(
        &self,
        validator: &mut Validator<'_>,
        path: &str,
        map: &Map<String, Value>,
        decl: &PartDecl,
    ) -> bool {
        let system = map.get("system").and_then(Value::as_str).unwrap_or_default();
        let mut is_connectable = true;
        let is_service = decl.category == Category::Service;
        let is_processor = decl.category == Category::Processor;
        for (field, is_allowed) in [
            ("calls", !decl.category.callees().is_empty()),
            ("mix", decl.category == Category::Users),
            ("regions", decl.category == Category::GlobalBalancer),
            ("steps", is_service),
            ("endpoints", is_service),
            ("reads_from", is_processor),
            ("writes_to", is_processor),
        ] {
            let Some(value) = map.get(field) else { continue };
            let path = field_path(path, field);
            if !is_allowed {
                let id = match field {
                    "calls" if is_service => "problem-design-service-calls",
                    "calls" | "steps" if is_processor => "problem-design-job-topics",
                    "calls" if decl.category == Category::GlobalBalancer => "problem-design-regions",
                    _ => "problem-design-field",
                };
                let message = ProblemMessage::new(id, &[("system", system), ("name", field)]);
                validator.report("conflict", &path, message, &format!("no \"{field}\" field"));
                is_connectable = false;
                continue;
            }
            match field {
                "mix" => check_mix(validator, &path, value),
                "steps" => self.check_steps(validator, &path, value),
                "endpoints" => {
                    self.check_endpoints(validator, &path, value);
                    is_connectable &= value.get(limits::ENDPOINTS).is_none();
                }
                "regions" => {
                    for (index, region) in
                        validator.check_list(&path, value, 0, limits::PARTS).iter().enumerate()
                    {
                        validator.check_name(&format!("{path}[{index}]"), region);
                    }
                    is_connectable &= value.get(limits::PARTS).is_none();
                }
                _ => is_connectable &= validator.check_name(&path, value).is_some(),
            }
        }
        is_connectable
    }

    /// Reports a part's unknown fields, and the parameters that were written as fields.
    fn check_field_names(&self, validator: &mut Validator<'_>, path: &str, map: &Map<String, Value>) {
        let fields = field_names::<Part>();
        let decl = map.get("system").and_then(|name| self.catalog.find(name.as_str()?));
        for name in map.keys().filter(|name| !fields.contains(&name.as_str())) {
            let path = field_path(path, name);
            if decl.is_some_and(|decl| decl.algorithm.params.iter().any(|param| param.id == *name)) {
                let message = ProblemMessage::new("problem-design-in-params", &[("name", name)]);
                validator.report("unknown_field", &path, message, "");
            } else {
                validator.report_unknown("unknown_field", &path, "problem-a-field", name, &fields);
            }
        }
    }

    fn check_system(
        &self,
        validator: &mut Validator<'_>,
        path: &str,
        map: &Map<String, Value>,
    ) -> Option<&'static PartDecl> {
        if let Some(decl) = map.get("system").and_then(|name| self.catalog.find(name.as_str()?)) {
            return Some(decl);
        }
        let known: Vec<&str> = self.catalog.parts().iter().flat_map(PartDecl::names).collect();
        let value = validator.require(path, map, "system", &format_list(&known))?;
        let path = field_path(path, "system");
        match value.as_str().filter(|name| system_names(validator.catalogue).contains(name)) {
            Some(name) => {
                let message = ProblemMessage::new("problem-design-system", &[("name", name)]);
                validator.report("conflict", &path, message, &format_list(&known));
            }
            None if let Some((name, nearest)) =
                value.as_str().and_then(|it| Some((it, nearest_part(it)?))) =>
            {
                let message =
                    ProblemMessage::new("problem-design-similar", &[("name", name), ("nearest", nearest)]);
                validator.report("unknown_name", &path, message, &format_list(&known));
            }
            None => drop(validator.check_one_of(&path, value, "problem-a-system", &known)),
        }
        None
    }

    /// Checks the limits that involve several parts. Returns whether the number of nodes is acceptable.
    fn check_size(&self, validator: &mut Validator<'_>, design: &Design) -> bool {
        for (index, part) in design.parts.iter().enumerate() {
            self.check_consumer_count(validator, &format!("{SYSTEMS}[{index}].nodes"), design, part);
        }
        let requests = expected_requests(design, self.catalog, &self.spikes, self.run_end, &mut |_| 1.0);
        if requests > limits::DESIGN_REQUESTS {
            report_limit(validator, SYSTEMS, "problem-design-requests", requests, limits::DESIGN_REQUESTS);
        }
        let has_repeats =
            design.parts.iter().flat_map(Part::step_tree).any(|(_, step)| step.max_repeats() > 1);
        if has_repeats && validator.problems.list.is_empty() {
            let mut fan_out = FanOut::new(design);
            let calls = expected_requests(design, self.catalog, &self.spikes, self.run_end, &mut |users| {
                fan_out.of_users(users)
            });
            if calls > limits::DESIGN_CALLS {
                report_limit(validator, SYSTEMS, "problem-design-calls", calls, limits::DESIGN_CALLS);
            }
        }

        let nodes = design.nodes(self.catalog);
        let count: usize = nodes.parts().iter().map(|part| part.nodes.len()).sum();
        if count > limits::DESIGN_NODES {
            report_limit(
                validator,
                SYSTEMS,
                "problem-design-size",
                count as u64,
                limits::DESIGN_NODES as u64,
            );
            return false;
        }
        for (index, part) in nodes.parts().iter().enumerate() {
            if let Some(machine) = part.machines.iter().find(|machine| design.part(machine).is_some()) {
                let message = ProblemMessage::new("problem-design-machine-name", &[("name", machine)]);
                validator.report(
                    "duplicate",
                    &format!("{SYSTEMS}[{index}].machines"),
                    message,
                    "another prefix",
                );
            }
        }
        true
    }

    /// Checks that the queue from which `service` consumes supports one consumer for each instance of all its
    /// consuming services. Only the last of them reports the problem.
    fn check_consumer_count(
        &self,
        validator: &mut Validator<'_>,
        path: &str,
        design: &Design,
        service: &Part,
    ) -> Option<()> {
        let queue = design.part(&service.consume_step()?.to)?;
        let params = &self.catalog.find(&queue.system)?.algorithm.params;
        let services =
            design.parts.iter().filter(|part| part.consume_step().is_some_and(|step| step.to == queue.name));
        if services.clone().next_back()?.name != service.name {
            return None;
        }
        let default = self.catalog.find(&service.system)?.algorithm.nodes.default;
        let instances: u32 = services
            .map(|part| design.max_instances(self.catalog, part).or(part.nodes).unwrap_or(default))
            .sum();
        if let ParamKind::Int { max, .. } = params.iter().find(|param| param.id == CONSUMERS_PARAM)?.kind
            && i64::from(instances) > max
        {
            report_limit(validator, path, "problem-design-consumers", instances.into(), max as u64);
        }
        Some(())
    }
}

fn report_limit(validator: &mut Validator<'_>, path: &str, id: &'static str, size: u64, max: u64) {
    let message = ProblemMessage::new(id, &[("size", &size.to_string()), ("max", &max.to_string())]);
    validator.report("out_of_range", path, message, "");
}

fn check_part_name<'v>(validator: &mut Validator<'_>, path: &str, value: &'v Value) -> Option<&'v str> {
    let name = validator.check_string(path, value, limits::PART_NAME_CHARS)?;
    let id = match name {
        LEADER => "problem-design-reserved",
        _ if !is_part_name(name) => "problem-design-name",
        _ => return Some(name),
    };
    let message = ProblemMessage::new(id, &[("name", &excerpt(name))]);
    validator.report("wrong_type", path, message, "a name such as \"orders_db\"");
    None
}

fn check_part_params(validator: &mut Validator<'_>, path: &str, value: &Value, decl: &PartDecl) {
    let mut value = value.clone();
    for id in &decl.controlled {
        if value.as_object_mut().is_some_and(|params| params.shift_remove(id).is_some()) {
            let message = ProblemMessage::new("problem-design-controlled", &[("name", id)]);
            validator.report("conflict", &field_path(path, id), message, &format!("no \"{id}\" field"));
        }
    }
    let is_param = |name: &str| decl.algorithm.params.iter().any(|param| param.id == name);
    for name in field_names::<Part>().into_iter().filter(|name| !is_param(name)) {
        if value.as_object_mut().is_some_and(|params| params.shift_remove(name).is_some()) {
            let message = ProblemMessage::new("problem-design-beside-params", &[("name", name)]);
            validator.report("unknown_field", &field_path(path, name), message, "");
        }
    }
    let mut params = decl.algorithm.params.clone();
    params.retain(|param| !decl.controlled.contains(&param.id));
    let aliases =
        decl.algorithm.names().aliases.iter().filter(|alias| !decl.controlled.contains(&alias.param));
    let aliases: Vec<&str> =
        aliases.map(|alias| alias.name.as_str()).chain(directive_names(&decl.algorithm)).collect();
    validator.check_params_with_aliases(path, &params, &aliases, &value);
}
