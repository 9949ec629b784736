//! Validates the top level of a document, and its `system`, `workload` and `compare` sections.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::conversions::to_count;
use super::design;
use super::format::{as_strs, field_path, format_list};
use super::params::effective_decls;
use super::shorthand::{PRESET, system_names};
use super::validator::Validator;
use crate::catalogue::{AlgorithmDecl, CLIENT_PREFIX, NodeUse, PatternDecl};
use crate::design::{objectives, provenance};
use crate::document::{Compare, Params, Scenario, Semantics, System, Workload};
use crate::migrate::v1;
use crate::names::{NameSet, split_node};
use crate::record::field_names;
use crate::units::Unit;
use crate::{Duration, LazyAlgorithm, VERSION, declarations, json, limits, seed};
use serde_json::{Map, Value};

impl<'a> Validator<'a> {
    /// Checks a whole document whose [shorthands](super::shorthand) are already expanded, and converts its values.
    pub(super) fn check_document(&mut self, document: &mut Value) {
        let branch_names = self.check_run(document);
        // A replay and a lesson's steps inherit from the run, so they need its converted values.
        self.apply_conversions("", document);
        self.check_presentation(document, &branch_names);
        self.apply_conversions("", document);
    }

    /// Checks the fields that define the run, and returns the names of its branches.
    fn check_run(&mut self, document: &Value) -> Vec<String> {
        let Some(map) = document.as_object() else { return Vec::new() };
        let (pattern, algorithm) = self.look_up_system(map);
        // Dereferencing a `LazyAlgorithm` builds its declaration.
        self.scope.algorithm = algorithm.map(|algorithm| &**algorithm);
        self.scope.limits = algorithm.map(|algorithm| algorithm.limits).unwrap_or_default();
        self.scope.is_system_invalid = algorithm.is_none();
        // This comes first, because it changes how unknown names are reported.
        if let Some(semantics) = map.get("semantics") {
            self.check_semantics(semantics);
        }
        self.check_object("", document, &with_preset(field_names::<Scenario>()));
        if let Some(value) = map.get("version") {
            self.check_integer("version", value, i64::from(VERSION), i64::from(VERSION));
        }
        if let Some(value) = map.get("title") {
            self.check_string("title", value, limits::TEXT_CHARS);
        }
        if let Some(value) = map.get("notes") {
            self.check_string("notes", value, limits::NOTES_CHARS);
        }
        if let Some(value) = map.get("seed") {
            self.check_seed(value);
        }
        let min_duration = Duration::from_nanos(1);
        let run_end = map
            .get("duration")
            .and_then(|value| {
                self.check_duration("duration", value, min_duration, self.scope.limits.max_duration)
            })
            .unwrap_or(v1::DURATION);

        self.collect_names(map);
        self.collect_own_server_names(map, algorithm);
        if algorithm.is_some() && design::is_design(&document["system"]) {
            design::check(self, document, run_end);
        } else if let Some(system) =
            self.require("", map, "system", "the name of a system, or an object with \"algorithm\"")
        {
            self.check_system(system, pattern, algorithm);
            if map.contains_key(provenance::FIELD) {
                self.report("conflict", provenance::FIELD, "problem-imported-system", "");
            }
            if map.contains_key(objectives::FIELD) {
                self.report("conflict", objectives::FIELD, "problem-objective-system", "");
            }
        }
        if let Some(value) = map.get(crate::monitoring::FIELD) {
            self.check_monitoring(value, run_end);
        }
        self.declare_twins("faults", &document["faults"]);
        if let Some(value) = map.get("topology") {
            self.check_topology(value);
        }
        if let Some(value) = map.get("network") {
            self.check_network(value);
        }
        if let Some(value) = map.get("workload") {
            self.check_workload(value, run_end);
        }

        if let Some(value) = map.get("operations") {
            self.check_operations("operations", value, Duration::ZERO);
        }
        if let Some(value) = map.get("faults") {
            self.check_faults("faults", value, Duration::ZERO);
        }
        if let Some(value) = map.get("actions") {
            self.check_actions("actions", value, Duration::ZERO);
        }
        if let Some(value) = map.get("expect") {
            for (index, promise) in
                self.check_list("expect", value, 0, limits::EXPECTATIONS).iter().enumerate()
            {
                self.check_promise(&format!("expect[{index}]"), promise);
            }
        }
        let branch_names = map.get("branches").map(|value| self.check_branches(value)).unwrap_or_default();
        if let Some(value) = map.get("compare") {
            self.check_compare(value, pattern, algorithm, &branch_names);
        }
        branch_names
    }

    /// Checks the story, the lesson and the view.
    fn check_presentation(&mut self, document: &Value, branch_names: &[String]) {
        let Some(map) = document.as_object() else { return };
        if let Some(value) = map.get("board") {
            self.check_board("board", value);
        }
        if let Some(value) = map.get("moments") {
            self.check_moments(value);
        }
        if let Some(value) = map.get("predict") {
            self.check_bool("predict", value);
        }
        if let Some(value) = map.get("ending") {
            self.check_ending(value, map);
        }
        if let Some(value) = map.get(crate::figure::FIELD) {
            self.check_figure(value);
        }
        if let Some(value) = map.get("topics") {
            for (index, topic) in self.check_list("topics", value, 0, limits::TOPICS).iter().enumerate() {
                self.check_name(&format!("topics[{index}]"), topic);
            }
        }
        if let Some(value) = map.get("lesson")
            && self.check_map("lesson", value).is_some()
        {
            self.check_lesson(value, map);
        }
        if let Some(value) = map.get("view") {
            self.check_view(value, branch_names);
        }
    }

    /// Looks up the document's pattern (a problem area, such as leader election) and algorithm in the
    /// catalog, without reporting problems.
    fn look_up_system(
        &self,
        document: &Map<String, Value>,
    ) -> (Option<&'a PatternDecl>, Option<&'a LazyAlgorithm>) {
        let system_field = |name: &str| document.get("system")?.get(name)?.as_str();
        let pattern = system_field("pattern").and_then(|id| self.catalogue.pattern(id));
        let algorithm = pattern.and_then(|pattern| find_algorithm(pattern, system_field("algorithm")?));
        (pattern, algorithm)
    }

    /// Checks the semantics numbers, which are the versions of the engine's and the algorithm's behavior that
    /// the document was saved with. Remembers any that are newer than this release's.
    fn check_semantics(&mut self, value: &Value) {
        let Some(map) = self.check_object("semantics", value, &field_names::<Semantics>()) else { return };
        let mut newer = Vec::new();
        let algorithm_semantics = self.scope.algorithm.map(|algorithm| algorithm.semantics);
        for (name, supported) in [("engine", Some(self.catalogue.engine)), ("algorithm", algorithm_semantics)]
        {
            let Some(value) = self.require("semantics", map, name, "a whole number") else { continue };
            let Some(number) =
                self.check_integer(&field_path("semantics", name), value, 0, i64::from(u32::MAX))
            else {
                continue;
            };
            if let Some(supported) = supported
                && number > i64::from(supported)
            {
                newer.push(format!("{name} version {number} instead of {supported}"));
            }
        }
        if !newer.is_empty() {
            self.newer_semantics = Some(newer.join(" and "));
        }
    }

    fn check_seed(&mut self, value: &Value) {
        let accepted = "a string, or a whole number below 2^53 (9007199254740992)";
        // `7.0` becomes `7`, but `"7"` stays a string.
        let whole = if value.is_f64() { json::to_integer(value) } else { None };
        let value = &self.convert("seed", value, whole.map(Value::from), accepted);
        match value {
            Value::String(_) => drop(self.check_string("seed", value, limits::TEXT_CHARS)),
            Value::Number(number) if number.as_u64().is_some_and(|number| number < seed::NUMBER_LIMIT) => {}
            Value::Number(_) => self.report_out_of_range("seed", &json::compact(value), accepted),
            _ => self.report_wrong_type("seed", value, accepted),
        }
    }

    /// Replaces the first role's numbered names, if the algorithm has names of its own.
    fn collect_own_server_names(&mut self, document: &Map<String, Value>, algorithm: Option<&LazyAlgorithm>) {
        if let Some(algorithm) = algorithm
            && let Some(name_servers) = &algorithm.name_servers
            && let Some((_, count)) = self.scope.nodes.ranges.first_mut()
            && let Some(names) = name_servers(&system_params(document), algorithm.nodes.max.min(*count))
        {
            // Empty the numbered range. The first names take its place, and actions may add the rest.
            let initial = std::mem::take(count);
            let spares = self.scope.spares.insert(Default::default());
            for (index, name) in (0..).zip(&names) {
                if index < initial {
                    self.scope.nodes.added.insert(name);
                    self.scope.named_servers.insert(name);
                } else {
                    spares.added.insert(name);
                }
            }
        }
    }

    /// Puts the document's node and zone names in scope, so that any section can refer to them. Malformed
    /// values are skipped here, and reported when their own section is checked.
    fn collect_names(&mut self, document: &Map<String, Value>) {
        if let Some(algorithm) = self.scope.algorithm {
            self.scope.nodes =
                algorithm.name_nodes(initial_nodes(document, algorithm), added_nodes(document, algorithm));
        }
        if self.scope.limits.accepts_clients {
            self.scope.nodes.ranges.push((CLIENT_PREFIX.to_owned(), client_count(document)));
        }
        for name in crate::monitoring::NODES {
            if document.contains_key(crate::monitoring::FIELD) && !self.scope.nodes.contains(name) {
                self.scope.nodes.added.insert(name);
            }
        }
        let zones = document.get("topology").and_then(|topology| topology.get("zones")?.as_array());
        let zone_names = zones.into_iter().flatten().filter_map(|zone| zone.get("name")?.as_str());
        for name in zone_names.take(limits::ZONES) {
            self.scope.zones.insert(name);
        }
    }

    fn check_system(
        &mut self,
        value: &Value,
        pattern: Option<&PatternDecl>,
        algorithm: Option<&LazyAlgorithm>,
    ) {
        let accepts_manifest = algorithm.is_none_or(|algorithm| algorithm.accepts_manifest());
        let mut fields = with_preset(field_names::<System>());
        let manifest_fields = [crate::initial_manifest::FIELD, crate::initial_manifest::SERVICE_FIELD];
        fields.retain(|name| accepts_manifest || !manifest_fields.contains(name));
        let accepts_code = pattern.is_some_and(|pattern| pattern.id == crate::code::PATTERN);
        fields.retain(|name| {
            accepts_code || pattern.is_none() || ![crate::code::FIELD, crate::recording::FIELD].contains(name)
        });
        let Some(map) = self.check_object("system", value, &fields) else { return };
        if let Some(value) = map.get(crate::code::FIELD) {
            self.check_code(value);
        }
        if let Some(value) = map.get(crate::recording::FIELD) {
            self.check_string("system.recording", value, limits::NAME_CHARS);
        }
        if accepts_code {
            self.restrict_to_code(map);
        }
        if let Some(value) = map.get(crate::initial_manifest::FIELD) {
            self.check_string("system.manifest", value, limits::MANIFEST_CHARS);
        }
        if accepts_manifest && let Some(value) = map.get(crate::initial_manifest::SERVICE_FIELD) {
            self.check_string("system.service", value, limits::NAME_CHARS);
            self.require(
                "system",
                map,
                crate::initial_manifest::FIELD,
                "the manifest that defines the Service",
            );
        }
        let patterns: Vec<&str> =
            self.catalogue.patterns_with_code().map(|pattern| pattern.id.as_str()).collect();
        if let Some(value) = map.get("pattern") {
            self.check_one_of("system.pattern", value, "problem-a-pattern", &patterns);
        }
        if algorithm.is_none() {
            let known = match pattern {
                Some(pattern) => pattern.algorithms.iter().map(|decl| decl.id.as_str()).collect(),
                None => system_names(self.catalogue),
            };
            if let Some(value) = self.require("system", map, "algorithm", &format_list(&known)) {
                self.check_one_of("system.algorithm", value, "problem-an-algorithm", &known);
            }
        }
        if let Some(value) = map.get("nodes") {
            let (min, max) =
                algorithm.map_or((0, limits::NODES), |algorithm| (algorithm.nodes.min, algorithm.nodes.max));
            self.check_integer("system.nodes", value, i64::from(min), i64::from(max.min(limits::NODES)));
        }
        if let Some(value) = map.get("params") {
            match algorithm {
                Some(algorithm) => self.check_settings("system.params", algorithm, value),
                None => drop(self.check_map("system.params", value)),
            }
        }
        if let Some(value) = map.get("restart_time") {
            self.check_duration("system.restart_time", value, Duration::ZERO, limits::DURATION);
        }
        let overrides = map.get("overrides").and_then(|value| self.check_map("system.overrides", value));
        for (node, value) in overrides.into_iter().flatten() {
            let path = field_path("system.overrides", node);
            if let Some(algorithm) = algorithm {
                self.check_node_exists(&path, node);
                self.check_settings(&path, algorithm, value);
            } else {
                self.check_map(&path, value);
            }
        }
    }

    fn check_workload(&mut self, value: &Value, run_end: Duration) {
        let decls = effective_decls(declarations::workload(), &self.catalogue.workload);
        self.check_params("workload", &decls, value);
        let time = |name: &str| {
            value.get(name).and_then(Value::as_str).and_then(|text| text.parse::<Duration>().ok())
        };
        let start = time("start").unwrap_or_default();
        if time("stop").is_some_and(|stop| stop < start) {
            self.report("conflict", "workload.stop", "problem-stop", &format!("{start} or later"));
        }
        if time("warm_up").is_some_and(|warm_up| warm_up >= run_end) {
            let accepted = format!("a duration shorter than {run_end}");
            self.report("conflict", "workload.warm_up", "problem-warm-up", &accepted);
        }
        let is_open_loop = value.get("mode").and_then(Value::as_str) == Some("open");
        let rate = Unit::PerSecond.convert(&value["rate"]).unwrap_or_else(|| value["rate"].clone());
        if is_open_loop && json::to_number(&rate).is_some_and(|rate| rate <= 0.0) {
            self.report("conflict", "workload.rate", "problem-no-rate", "a number above 0");
        }
    }

    fn check_compare(
        &mut self,
        value: &Value,
        pattern: Option<&PatternDecl>,
        main_algorithm: Option<&LazyAlgorithm>,
        branch_names: &[String],
    ) {
        let Some(map) = self.check_object("compare", value, &field_names::<Compare>()) else { return };
        if let Some(value) = map.get("title") {
            self.check_string("compare.title", value, limits::TEXT_CHARS);
        }
        let mut compared = main_algorithm;
        if let (Some(value), Some(pattern)) = (map.get("algorithm"), pattern) {
            // A pattern that the catalog does not list has no alternatives outside itself.
            let is_listed = self.catalogue.patterns.iter().any(|it| it.id == pattern.id);
            let others = self.catalogue.patterns.iter().filter(|_| is_listed);
            let algorithms =
                Vec::from_iter([pattern].into_iter().chain(others).flat_map(|it| &it.algorithms));
            let ids = super::distinct(algorithms.iter().map(|decl| decl.id.as_str()).collect());
            let id = self.check_one_of("compare.algorithm", value, "problem-an-algorithm", &ids);
            compared = algorithms.into_iter().find(|decl| id == Some(&decl.id));
        }
        // A design's overrides are checked together with its parts.
        if self.scope.design.is_some() {
            compared = None;
            if let Some(value) = map.get("params") {
                self.check_map("compare.params", value);
            }
        }
        if let (Some(value), Some(compared)) = (map.get("nodes"), compared) {
            let max = compared.nodes.max.min(limits::NODES);
            self.check_integer("compare.nodes", value, i64::from(compared.nodes.min), i64::from(max));
        }
        if let (Some(value), Some(compared)) = (map.get("params"), compared) {
            self.check_settings("compare.params", compared, value);
        }
        if let Some(value) = map.get("branch") {
            self.check_one_of("compare.branch", value, "problem-a-branch", &as_strs(branch_names));
        }
    }
}

/// Returns the entries of the list `name` from every branch and from the main timeline.
fn timeline_entries<'v>(document: &'v Map<String, Value>, name: &'v str) -> impl Iterator<Item = &'v Value> {
    let branches = document.get("branches").and_then(Value::as_array).into_iter().flatten();
    let lists = branches.filter_map(move |branch| branch.get(name)).chain(document.get(name));
    lists.filter_map(Value::as_array).flatten()
}

fn as_u32(value: &Value) -> Option<u32> {
    to_count(value)?.try_into().ok()
}

/// Returns the number of clients: the workload's, or more if a scripted operation names a higher one.
fn client_count(document: &Map<String, Value>) -> u32 {
    let workload_clients = document
        .get("workload")
        .and_then(|workload| as_u32(workload.get("clients")?))
        .unwrap_or_else(|| Workload::default().clients);
    let client_index = |operation: &Value| match split_node(operation.get("client")?.as_str()?)? {
        (CLIENT_PREFIX, index) => Some(index),
        _ => None,
    };
    let scripted_clients =
        timeline_entries(document, "operations").filter_map(client_index).max().unwrap_or(0);
    workload_clients.max(scripted_clients).min(limits::CLIENTS)
}

/// Returns `(name prefix, count)` for each of the algorithm's roles.
fn initial_nodes(document: &Map<String, Value>, algorithm: &AlgorithmDecl) -> Vec<(String, u32)> {
    let system_field = |name: &str| document.get("system")?.get(name);
    let node_count = system_field("nodes").and_then(as_u32).map(|count| count.min(limits::NODES));
    algorithm.node_ranges(node_count, &system_params(document))
}

fn system_params(document: &Map<String, Value>) -> Params {
    let mut params = Params::new();
    let given = document.get("system").and_then(|system| system.get("params"));
    for (name, value) in given.and_then(Value::as_object).into_iter().flatten() {
        params.insert(name.clone(), value.clone());
    }
    params
}

/// Returns the names of the nodes that actions create.
fn added_nodes(document: &Map<String, Value>, algorithm: &AlgorithmDecl) -> NameSet {
    let added_node = |action: &Value| {
        let decl = algorithm.action(action.get("kind")?.as_str()?)?;
        let name = action.get("node")?.as_str()?;
        (decl.node == NodeUse::New && algorithm.is_valid_node_name(name)).then(|| name.to_owned())
    };
    timeline_entries(document, "actions").filter_map(added_node).take(limits::ACTIONS).collect()
}

fn find_algorithm<'a>(pattern: &'a PatternDecl, id: &str) -> Option<&'a LazyAlgorithm> {
    pattern.algorithms.iter().find(|algorithm| algorithm.id == id)
}

/// Adds the shorthand `preset` to a list of fields, so that a misspelling of it gets a suggestion.
fn with_preset(mut fields: Vec<&'static str>) -> Vec<&'static str> {
    fields.push(PRESET);
    fields
}
