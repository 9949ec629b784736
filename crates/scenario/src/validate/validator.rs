//! The [`Validator`], with the checks for basic values. The sibling modules add the checks for each section.
//!
//! All `check_*` methods follow the same conventions. `path` locates the value in the document. A failed
//! check records a problem and validation continues, so that one pass finds every problem. A check that
//! returns an `Option` gives the parsed value, or `None` if the value is unusable.
//!
//! [`Validator::report`] takes an error code, a path, a message id (`problem-…`, from `problems.ftl`) and a
//! description of the accepted values. The *semantics numbers* in a document are the versions of the engine's
//! and the algorithm's behavior that it was saved with.

use super::conversions::{Conversion, quoted_number};
use super::design::{DesignScope, NodeUsage};
use super::format::{as_strs, excerpt, field_path, format_list};
use super::suggest::unknown_name;
use super::{NOUN_ARG, Problem, ProblemMessage, Problems};
use crate::catalogue::{AlgorithmDecl, Catalogue};
use crate::names::NameSet;
use crate::units::Unit;
use crate::{Duration, NodeNames, duration, json, limits};
use serde_json::{Map, Value};
use std::rc::Rc;

/// Traverses a document's JSON and collects its problems.
pub(super) struct Validator<'a> {
    pub(super) catalogue: &'a Catalogue,
    pub(super) problems: Problems,
    /// Whether the document will be checked. If not, it is one of the gallery's.
    pub(super) has_checks: bool,
    /// Describes the document's semantics numbers if they are newer than this release's, such as
    /// "engine version 3 instead of 2".
    pub(super) newer_semantics: Option<String>,
    pub(super) scope: Scope<'a>,
    /// The conversions that have not been written into the document yet.
    pub(super) pending: Vec<Conversion>,
    /// The conversions that have. If this validator checked a copy, its parent repeats them in the original.
    pub(super) applied: Vec<Conversion>,
}

/// The names that the part of the document being checked may refer to.
#[derive(Clone, Default)]
pub(super) struct Scope<'a> {
    /// `None` if the document does not name a known algorithm.
    pub(super) algorithm: Option<&'a AlgorithmDecl>,
    /// Whether the system is unknown or malformed, which has been reported. Its nodes, operations, actions and limits
    /// are then unknown too, so references to them are not checked.
    pub(super) is_system_invalid: bool,
    pub(super) limits: limits::RunLimits,
    /// The message that explains why the system accepts no operations, if it has clients.
    pub(super) no_operations_message: Option<&'static str>,
    pub(super) refuses_monitoring: bool,
    pub(super) nodes: NodeNames,
    /// The only names that an action may add, if the system names its servers itself.
    pub(super) spares: Option<NodeNames>,
    /// The servers that such a system starts with.
    pub(super) named_servers: NameSet,
    pub(super) zones: NameSet,
    /// The names of a design, which replace `nodes` and the algorithm's promises and actions.
    pub(super) design: Option<Rc<dyn DesignScope>>,
}

impl<'a> Validator<'a> {
    pub(super) fn new(catalogue: &'a Catalogue) -> Self {
        Self {
            catalogue,
            problems: Problems::default(),
            has_checks: true,
            newer_semantics: None,
            scope: Scope::default(),
            pending: Vec::new(),
            applied: Vec::new(),
        }
    }

    /// Creates a validator for something that is derived from the document, such as a replay. If the document comes
    /// from a newer release, it blames unknown names on that too.
    pub(super) fn nested(&self) -> Self {
        Self { newer_semantics: self.newer_semantics.clone(), ..Self::new(self.catalogue) }
    }

    /// Takes over the problems and conversions of a nested validator. `locate` translates their paths.
    pub(super) fn merge(&mut self, nested: Validator<'_>, locate: &dyn Fn(&str) -> String) {
        self.problems.more += nested.problems.more;
        for problem in nested.problems.list {
            self.problems.push(Problem { path: locate(&problem.path), ..problem });
        }
        for mut conversion in nested.applied {
            conversion.path = locate(&conversion.path);
            self.pending.push(conversion);
        }
    }

    /// Checks a document that inherits fields from this one, and returns its scope. `locate` is as in [`Self::merge`].
    pub(super) fn check_derived(
        &mut self,
        document: &mut Value,
        locate: &dyn Fn(&str) -> String,
    ) -> Scope<'a> {
        let mut nested = self.nested();
        nested.check_document(document);
        // Skip problems in inherited fields, which were reported for the document itself.
        nested.problems.list.retain(|problem| {
            !self
                .problems
                .list
                .iter()
                .any(|other| other.path == problem.path && other.message == problem.message)
        });
        let scope = std::mem::take(&mut nested.scope);
        self.merge(nested, locate);
        scope
    }

    /// Records a problem. The arguments are the fields of [`Problem`].
    pub(super) fn report(
        &mut self,
        code: &str,
        path: &str,
        message: impl Into<ProblemMessage>,
        accepted: &str,
    ) {
        self.problems.push(Problem::new(code, path, message, accepted));
    }

    /// Reports that `name` is not among the `known` names, and suggests a similar one. If the document comes
    /// from a newer version, that is reported as the cause instead. `noun_id` is the message id of the kind
    /// of name.
    pub(super) fn report_unknown(
        &mut self,
        code: &str,
        path: &str,
        noun_id: &str,
        name: &str,
        known: &[&str],
    ) {
        // A full list only counts further problems, so skip the search for a suggestion.
        if self.problems.is_full() {
            self.problems.count_unlisted();
            return;
        }
        if let Some(newer) = &self.newer_semantics {
            let accepted = format_list(known);
            let message = ProblemMessage::new(
                "problem-newer",
                &[(NOUN_ARG, noun_id), ("name", &excerpt(name)), ("newer", newer)],
            );
            self.problems.push(Problem { newer: true, ..Problem::new("newer", path, message, accepted) });
            return;
        }
        self.problems.push(unknown_name(code, path, noun_id, name, known));
    }

    pub(super) fn report_wrong_type(&mut self, path: &str, value: &Value, accepted: &str) {
        let (id, value) = match value {
            Value::Null | Value::Bool(_) => ("problem-is-value", json::compact(value)),
            Value::Number(_) => ("problem-is-number", json::compact(value)),
            Value::String(text) => ("problem-is-text", excerpt(text)),
            Value::Array(_) => ("problem-is-list", String::new()),
            Value::Object(_) => ("problem-is-object", String::new()),
        };
        self.report("wrong_type", path, ProblemMessage::new(id, &[("value", &value)]), accepted);
    }

    pub(super) fn report_out_of_range(&mut self, path: &str, value: &str, accepted: &str) {
        self.report(
            "out_of_range",
            path,
            ProblemMessage::new("problem-range", &[("value", value)]),
            accepted,
        );
    }

    /// Checks that the value is an object that has only `known` fields.
    pub(super) fn check_object<'v>(
        &mut self,
        path: &str,
        value: &'v Value,
        known: &[&str],
    ) -> Option<&'v Map<String, Value>> {
        let map = self.check_map(path, value)?;
        for name in map.keys().filter(|name| !known.contains(&name.as_str())) {
            self.report_unknown("unknown_field", &field_path(path, name), "problem-a-field", name, known);
        }
        Some(map)
    }

    /// Checks that the value is an object, with any fields.
    pub(super) fn check_map<'v>(&mut self, path: &str, value: &'v Value) -> Option<&'v Map<String, Value>> {
        if value.as_object().is_none() {
            self.report_wrong_type(path, value, "an object");
        }
        value.as_object()
    }

    /// Checks that the value is a list of `min` to `max` entries. Returns at most `max` entries for further
    /// checks.
    pub(super) fn check_list<'v>(
        &mut self,
        path: &str,
        value: &'v Value,
        min: usize,
        max: usize,
    ) -> &'v [Value] {
        let Some(list) = value.as_array() else {
            self.report_wrong_type(path, value, "a list");
            return &[];
        };
        if list.len() > max || list.len() < min {
            let accepted =
                if min == 0 { format!("at most {max} entries") } else { format!("{min} to {max} entries") };
            let message = ProblemMessage::new("problem-entries", &[("size", &list.len().to_string())]);
            self.report("out_of_range", path, message, &accepted);
        }
        &list[..list.len().min(max)]
    }

    /// Returns the field `name` of the object at `path`, or reports that it is missing.
    pub(super) fn require<'v>(
        &mut self,
        path: &str,
        map: &'v Map<String, Value>,
        name: &str,
        accepted: &str,
    ) -> Option<&'v Value> {
        let value = map.get(name);
        if value.is_none() {
            self.report("missing", &field_path(path, name), "problem-missing", accepted);
        }
        value
    }

    /// Checks that the value is a string of at most `max` characters.
    pub(super) fn check_string<'v>(&mut self, path: &str, value: &'v Value, max: usize) -> Option<&'v str> {
        let Some(text) = value.as_str() else {
            self.report_wrong_type(path, value, "a string");
            return None;
        };
        // The length in bytes is a cheap upper bound on the number of characters.
        if text.len() > max && text.chars().count() > max {
            let accepted = format!("at most {max} characters");
            self.report("out_of_range", path, "problem-long", &accepted);
            return None;
        }
        Some(text)
    }

    /// Checks that the value is a nonempty string of at most [`limits::NAME_CHARS`] characters.
    pub(super) fn check_name<'v>(&mut self, path: &str, value: &'v Value) -> Option<&'v str> {
        let text = self.check_string(path, value, limits::NAME_CHARS)?;
        if text.is_empty() {
            self.report("out_of_range", path, "problem-empty", "a name");
            return None;
        }
        Some(text)
    }

    /// Checks that the value is one of the `known` strings. `noun_id` is as in [`Self::report_unknown`].
    pub(super) fn check_one_of<'v>(
        &mut self,
        path: &str,
        value: &'v Value,
        noun_id: &str,
        known: &[&str],
    ) -> Option<&'v str> {
        let Some(text) = value.as_str() else {
            self.report_wrong_type(path, value, &format_list(known));
            return None;
        };
        if !known.contains(&text) {
            self.report_unknown("unknown_name", path, noun_id, text, known);
            return None;
        }
        Some(text)
    }

    pub(super) fn check_bool(&mut self, path: &str, value: &Value) -> Option<bool> {
        let accepted = "true or false";
        let value = &self.convert(path, value, json::to_bool(value).map(Value::from), accepted);
        if value.as_bool().is_none() {
            self.report_wrong_type(path, value, accepted);
        }
        value.as_bool()
    }

    pub(super) fn check_integer(&mut self, path: &str, value: &Value, min: i64, max: i64) -> Option<i64> {
        let accepted = format!("a whole number from {min} to {max}");
        let value = &self.convert(path, value, json::to_integer(value).map(Value::from), &accepted);
        match value.as_i64() {
            Some(number) if number >= min && number <= max => return Some(number),
            // An integer that is outside the bounds, or even too large for `i64`.
            _ if value.is_i64() || value.is_u64() => {
                self.report_out_of_range(path, &json::compact(value), &accepted)
            }
            _ => self.report_wrong_type(path, value, &accepted),
        }
        None
    }

    pub(super) fn check_number(&mut self, path: &str, value: &Value, min: f64, max: f64) -> Option<f64> {
        let accepted = format!("a number from {min} to {max}");
        let unquoted = if value.is_string() { quoted_number(value) } else { None };
        let value = &self.convert(path, value, unquoted, &accepted);
        match value.as_f64() {
            Some(number) if number >= min && number <= max => return Some(number),
            Some(_) => self.report_out_of_range(path, &json::compact(value), &accepted),
            None => self.report_wrong_type(path, value, &accepted),
        }
        None
    }

    /// Checks a number that may be written with a suffix of its unit.
    pub(super) fn check_quantity(
        &mut self,
        path: &str,
        value: &Value,
        unit: Unit,
        min: f64,
        max: f64,
    ) -> Option<f64> {
        let value = self.convert(path, value, unit.convert(value), "a number");
        self.check_number(path, &value, min, max)
    }

    pub(super) fn check_duration(
        &mut self,
        path: &str,
        value: &Value,
        min: Duration,
        max: Duration,
    ) -> Option<Duration> {
        let Some(parsed) = value.as_str().and_then(|text| text.parse::<Duration>().ok()) else {
            self.report_wrong_type(path, value, duration::ACCEPTED);
            return None;
        };
        // The longest run depends on the system, so that limit is not enforced while the system is invalid.
        let is_max_known = !self.scope.is_system_invalid || max != self.scope.limits.max_duration;
        if parsed < min || (parsed > max && is_max_known) {
            self.report_out_of_range(path, &parsed.to_string(), &format!("a duration from {min} to {max}"));
            return None;
        }
        Some(parsed)
    }

    /// Checks a point in time within a run.
    pub(super) fn check_time(&mut self, path: &str, value: &Value) -> Option<Duration> {
        self.check_duration(path, value, Duration::ZERO, self.scope.limits.max_duration)
    }

    /// Checks that the value names an existing node.
    pub(super) fn check_node<'v>(&mut self, path: &str, value: &'v Value) -> Option<&'v str> {
        self.check_node_as(path, value, NodeUsage::Process)
    }

    /// Like [`Self::check_node`], but in a design it also accepts the names that `usage` allows.
    pub(super) fn check_node_as<'v>(
        &mut self,
        path: &str,
        value: &'v Value,
        usage: NodeUsage,
    ) -> Option<&'v str> {
        if let Some(design) = self.scope.design.clone() {
            return self.check_name(path, value).filter(|name| {
                self.scope.nodes.added.contains(name) || design.check_node(self, path, name, usage)
            });
        }
        let Some(name) = value.as_str() else {
            let accepted = format!("the name of a node: {}", self.scope.nodes.describe());
            self.report_wrong_type(path, value, &accepted);
            return None;
        };
        if !self.check_node_exists(path, name) {
            return None;
        }
        Some(name)
    }

    /// Adds the nodes that a valid name stands for to `seen`, and returns whether all of them were new.
    pub(super) fn insert_nodes(&self, seen: &mut NameSet, name: &str) -> bool {
        match &self.scope.design {
            Some(design) => design.processes(name).iter().all(|node| seen.insert(node)),
            None => seen.insert(name),
        }
    }

    pub(super) fn check_node_exists(&mut self, path: &str, name: &str) -> bool {
        let exists = self.scope.nodes.contains(name);
        if !exists && !self.scope.is_system_invalid {
            let message = match self.scope.nodes.nearest(name) {
                Some(suggestion) => ProblemMessage::new(
                    "problem-no-node-near",
                    &[("name", &excerpt(name)), ("near", &suggestion)],
                ),
                None => ProblemMessage::new("problem-no-node", &[("name", &excerpt(name))]),
            };
            let accepted = self.scope.nodes.describe();
            self.report("unknown_name", path, message, &accepted);
        }
        exists
    }

    /// Checks that the value is the id of one of the algorithm's promises.
    pub(super) fn check_promise(&mut self, path: &str, value: &Value) {
        if let Some(design) = self.scope.design.clone() {
            return design.check_promise(self, path, value);
        }
        match self.scope.algorithm {
            Some(algorithm) => {
                self.check_one_of(path, value, "problem-a-promise", &as_strs(&algorithm.promises))
            }
            None => self.check_name(path, value),
        };
    }

    /// Checks the length of every string nested in free-form JSON.
    pub(super) fn check_string_lengths(&mut self, path: &str, value: &Value) {
        match value {
            Value::String(_) => drop(self.check_string(path, value, limits::NOTES_CHARS)),
            Value::Array(list) => {
                for (index, value) in list.iter().enumerate() {
                    self.check_string_lengths(&format!("{path}[{index}]"), value);
                }
            }
            Value::Object(map) => {
                for (name, value) in map {
                    self.check_string_lengths(&field_path(path, name), value);
                }
            }
            _ => {}
        }
    }
}
