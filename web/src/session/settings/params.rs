//! Reads, writes, formats and parses a scenario's parameters according to their declarations.
//!
//! A *pattern* is a family of algorithms that solve one problem, such as leader election.

use std::borrow::Cow;

use netsplit_lab::i18n::numbers;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::kubernetes::REPLACED_BY_MANIFEST;
use netsplit_lab::scenario::catalogue::{AlgorithmDecl, Catalogue, ParamDecl, ParamKind};
use netsplit_lab::scenario::json::parse_number;
use netsplit_lab::scenario::record::Field;
use netsplit_lab::scenario::{Duration, Scenario, from_value, to_value};
use netsplit_lab::{capabilities_of, workbench_scenario};
use serde_json::Value;

use super::design::declared_params;
use crate::ui::util::format;

/// The part of a scenario that a parameter belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// The algorithm's parameters.
    System,
    /// The settings shared by all links.
    Network,
    /// The clients' behavior.
    Workload,
}

/// Looks up the declaration of a scenario's algorithm.
pub fn algorithm_of<'a>(catalog: &'a Catalogue, scenario: &Scenario) -> Option<&'a AlgorithmDecl> {
    catalog.algorithm(&scenario.system.pattern, &scenario.system.algorithm)
}

/// Declares the parameters of a scenario's system. A design has those of its parts and steps.
pub fn system_params<'a>(catalog: &'a Catalogue, scenario: &Scenario) -> Cow<'a, [ParamDecl]> {
    if let Some(declared) = declared_params(scenario) {
        return declared.into();
    }
    algorithm_of(catalog, scenario).map_or(&[][..], |algorithm| &algorithm.params).into()
}

/// Looks up one of the [`system_params`].
pub fn system_param(catalog: &Catalogue, scenario: &Scenario, id: &str) -> Option<ParamDecl> {
    system_params(catalog, scenario).iter().find(|decl| decl.id == id).cloned()
}

/// Returns whether a parameter switches on a planted bug.
pub fn is_planted_bug(decl: &ParamDecl) -> bool {
    decl.id == "broken"
}

/// Returns whether a parameter has no effect, because the scenario's manifest sets it instead.
pub fn is_replaced_by_manifest(scenario: &Scenario, id: &str) -> bool {
    scenario.has_manifest() && REPLACED_BY_MANIFEST.contains(&id)
}

/// Returns a parameter's value as JSON, or its default if the scenario does not set it.
pub fn get(scenario: &Scenario, section: Section, decl: &ParamDecl) -> Value {
    let value = match section {
        Section::System => scenario.system.params.get(&decl.id).cloned(),
        Section::Network => to_value(&scenario.network).get(&decl.id).cloned(),
        Section::Workload => to_value(&scenario.workload).get(&decl.id).cloned(),
    };
    value.unwrap_or_else(|| decl.default.clone())
}

/// Sets a parameter. Returns `false` if a network or workload value has the wrong type.
pub fn set(scenario: &mut Scenario, section: Section, id: &str, value: Value) -> bool {
    /// Sets one field of a struct by converting it to JSON and back.
    fn set_field<T: Field + Clone + Default>(record: &mut T, id: &str, value: Value) -> bool {
        let mut object = to_value(record);
        if let Some(fields) = object.as_object_mut() {
            fields.insert(id.to_owned(), value);
        }
        match from_value(&object) {
            Ok(changed) => {
                *record = changed;
                true
            }
            Err(_) => false,
        }
    }
    match section {
        Section::System => {
            scenario.system.params.insert(id.to_owned(), value);
            true
        }
        Section::Network => set_field(&mut scenario.network, id, value),
        Section::Workload => set_field(&mut scenario.workload, id, value),
    }
}

/// Carries settings from `scenario` over to `defaults`, the default scenario of the newly chosen algorithm.
///
/// The seed is always kept. For a [comparable](is_comparable) algorithm, so are the network, workload,
/// duration, faults and topology, except for latency overrides that name the old algorithm's message kinds.
pub fn switch_algorithm(scenario: &Scenario, pattern: &str, algorithm: &str, defaults: Scenario) -> Scenario {
    let mut next = defaults;
    next.seed = scenario.seed.clone();
    // Resetting the settings keeps the user's script.
    if scenario.system.algorithm == algorithm && capabilities_of(scenario).script.is_some() {
        (next.actions, next.duration) = (scenario.actions.clone(), scenario.duration);
    }
    if is_comparable(scenario, pattern, algorithm) && scenario.system.algorithm != algorithm {
        next.network = scenario.network.clone();
        // A workload that the user has not changed gives way to the one that suits the new algorithm.
        if scenario.workload != workbench_scenario(pattern, &scenario.system.algorithm).workload {
            let start = next.workload.start.max(scenario.workload.start);
            next.workload = scenario.workload.clone();
            // The clients still wait until the new system is ready, unless they stop early.
            if next.workload.stop.unwrap_or(scenario.duration) > start {
                next.workload.start = start;
            }
        }
        next.duration = scenario.duration;
        next.faults = scenario.faults.clone();
        next.topology = scenario.topology.clone();
        // No message kinds are listed, so this drops every override that names one.
        next.retain_message_latencies(&[]);
    }
    next
}

/// Returns whether another algorithm can serve the same workload as the scenario's. Systems without clients cannot: each
/// has its own nodes, and needs its own length of run to show anything.
pub fn is_comparable(scenario: &Scenario, pattern: &str, algorithm: &str) -> bool {
    scenario.system.pattern == pattern
        && capabilities_of(scenario).accepts_clients
        && capabilities_of(&Scenario::new(pattern, algorithm)).accepts_clients
}

/// Replaces the algorithm with another of the same pattern and drops the parameters that it does not declare.
/// Everything else stays the same, so that a lesson can compare the two.
pub fn swap_algorithm_in_place(catalog: &Catalogue, scenario: &mut Scenario, algorithm: &str) {
    algorithm.clone_into(&mut scenario.system.algorithm);
    let declared = algorithm_of(catalog, scenario).map_or(&[][..], |algorithm| &algorithm.params);
    scenario.system.retain_params(&|id| declared.iter().any(|decl| decl.id == id));
}

/// Formats a value for display, with its unit.
pub fn describe_value(decl: &ParamDecl, value: &Value) -> String {
    match (&decl.kind, value) {
        (_, Value::Bool(enabled)) => translate(if *enabled { "compare-on" } else { "compare-off" }, &[]),
        (ParamKind::Choice { options }, Value::String(id)) => options
            .iter()
            .find(|(option_id, _)| option_id == id)
            .map_or_else(String::new, |(_, label)| label.clone()),
        _ => {
            let FieldText { text, unit } = field_text(decl, value);
            if unit.is_empty() { text } else { format!("{text}\u{a0}{unit}") }
        }
    }
}

/// Converts a numeric value to `f64`, in nanoseconds if it is a duration.
pub fn to_number(decl: &ParamDecl, value: &Value) -> Option<f64> {
    match decl.kind {
        ParamKind::Duration { .. } => {
            value.as_str()?.parse::<Duration>().ok().map(|duration| duration.nanos() as f64)
        }
        _ => value.as_f64(),
    }
}

/// Converts a number to a JSON value of the parameter's type. The inverse of [`to_number`].
pub fn from_number(decl: &ParamDecl, value: f64) -> Value {
    match decl.kind {
        ParamKind::Duration { .. } => to_value(&Duration(value.max(0.0).round() as u64)),
        ParamKind::Int { .. } => Value::from(value.round() as i64),
        // Round to 12 decimal places to remove floating-point noise such as 0.30000000000000004.
        _ => Value::from(parse_number(&format!("{value:.12}")).unwrap_or(value)),
    }
}

/// A value as an input field displays it, with the unit that follows the field.
#[derive(Debug, PartialEq)]
pub struct FieldText {
    pub text: String,
    pub unit: String,
}

/// Formats a value for an input field.
pub fn field_text(decl: &ParamDecl, value: &Value) -> FieldText {
    let (text, unit) = match (&decl.kind, value) {
        (ParamKind::Duration { .. }, Value::String(text)) => match text.parse::<Duration>() {
            Ok(Duration::ZERO) => ("0".to_owned(), "ms".to_owned()),
            Ok(duration) => {
                let (number, unit) = format::duration_parts(duration.nanos());
                (number, unit.to_owned())
            }
            Err(_) => (text.clone(), String::new()),
        },
        (_, Value::Number(number)) => {
            let text = number.as_f64().map_or_else(|| number.to_string(), format::number);
            (text, short_unit(&decl.unit))
        }
        (_, Value::String(text)) => (text.clone(), short_unit(&decl.unit)),
        _ => (String::new(), short_unit(&decl.unit)),
    };
    FieldText { text, unit }
}

fn short_unit(unit: &str) -> String {
    match unit {
        "1/s" => "/s".to_owned(),
        "bytes/s" => "B/s".to_owned(),
        "bytes" => "B".to_owned(),
        other => other.to_owned(),
    }
}

/// Describes the values that a parameter accepts, such as "1 to 1,000".
pub fn describe_range(decl: &ParamDecl) -> String {
    let (min, max) = match &decl.kind {
        ParamKind::Duration { min, max } => (format::duration(min.nanos()), format::duration(max.nanos())),
        ParamKind::Int { min, max } => return describe_int_range(*min, *max),
        ParamKind::Real { min, max } => (format::number(*min), format::number(*max)),
        _ => return translate("value-other", &[]),
    };
    let is_share = matches!(decl.kind, ParamKind::Real { max, .. } if (0.3..=1.0).contains(&max));
    translate(if is_share { "label-range-share" } else { "label-range" }, &[("from", min), ("to", max)])
}

/// Describes an inclusive range of integers.
pub fn describe_int_range(min: i64, max: i64) -> String {
    let (min, max) = (format::number(min as f64), format::number(max as f64));
    translate("label-range", &[("from", min), ("to", max)])
}

/// Parses and validates typed text. A duration typed without a unit takes `unit`, the one next to the field.
pub fn parse_input(decl: &ParamDecl, text: &str, unit: &str) -> Option<Value> {
    let trimmed = text.trim();
    let text = numbers::normalize_input(text);
    match &decl.kind {
        ParamKind::Duration { min, max } => {
            let lacks_unit = parse_number(&text).is_some();
            let text = if lacks_unit { format!("{text}{unit}") } else { text };
            let value: Duration = text.parse().ok()?;
            (value >= *min && value <= *max).then(|| to_value(&value))
        }
        ParamKind::Int { min, max } => {
            let value: i64 = text.parse().ok()?;
            (value >= *min && value <= *max).then(|| Value::from(value))
        }
        ParamKind::Real { min, max } => {
            let value = match text.strip_suffix('%').filter(|_| *max <= 1.0) {
                Some(percent) => parse_number(percent.trim_end())? / 100.0,
                None => parse_number(&text)?,
            };
            (value >= *min && value <= *max).then(|| Value::from(value))
        }
        ParamKind::Text { max } => (trimmed.chars().count() <= *max as usize).then(|| Value::from(trimmed)),
        ParamKind::Node => Some(Value::from(trimmed)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::catalogue::{Control, PresetDecl, PresetValueDecl};
    use netsplit_lab::scenario::{Distribution, declarations};
    use serde_json::json;

    use super::*;
    use crate::session::settings::distributions::{
        DISTRIBUTION_KINDS, DistributionKind, convert, from_fields, to_fields,
    };
    use crate::session::settings::presets::{CUSTOM_PRESET, apply, current};
    use crate::session::settings::slider::{
        STEP_COUNT, SliderRange, lowest_value, position_in, range, value_at,
    };

    fn find_decl(table: Vec<ParamDecl>, id: &str) -> ParamDecl {
        table.into_iter().find(|decl| decl.id == id).unwrap_or_else(|| panic!("{id} is not declared"))
    }

    #[test]
    fn switching_to_or_from_a_system_without_clients_keeps_only_the_seed() {
        let eventual = "eventual_consistency";
        for (pattern, from, to, is_kept) in [
            (eventual, "dynamo", "bitcoin", false),
            (eventual, "bitcoin", "dynamo", false),
            ("data_processing", "spark", "flink", false),
            ("leader_election", "raft", "bully", true),
        ] {
            let mut current = netsplit_lab::default_scenario(pattern, from);
            current.duration = Duration::from_secs(12);
            let defaults = netsplit_lab::default_scenario(pattern, to);
            let next = switch_algorithm(&current, pattern, to, defaults.clone());
            assert_eq!((next == defaults, next.duration == current.duration), (!is_kept, is_kept), "{to}");
        }
    }

    #[test]
    fn after_a_switch_the_clients_wait_for_the_new_system() {
        let of = |algorithm| workbench_scenario("leader_election", algorithm);
        let switch =
            |current: &Scenario, to| switch_algorithm(current, "leader_election", to, of(to)).workload;
        assert_eq!(switch(&of("etcd"), "raft"), of("raft").workload);
        let mut edited = of("raft");
        edited.workload.clients = 7;
        let workload = switch(&edited, "etcd");
        assert_eq!((workload.clients, workload.start), (7, of("etcd").workload.start));
    }

    #[test]
    fn get_returns_what_set_stored() {
        let mut scenario = Scenario::new("leader_election", "raft");
        for (id, value) in [("rate", json!(250.0)), ("timeout", json!("300ms")), ("mode", json!("open"))] {
            let decl = find_decl(declarations::workload(), id);
            assert!(set(&mut scenario, Section::Workload, id, value.clone()), "{id}");
            assert_eq!(get(&scenario, Section::Workload, &decl), value);
        }
        assert!(!set(&mut scenario, Section::Workload, "rate", json!("fast")));
        assert_eq!(get(&scenario, Section::Network, &find_decl(declarations::network(), "loss")), json!(0.0));
    }

    #[test]
    fn sliders_cover_their_range_and_round_trip() {
        for id in ["timeout", "rate", "read_share", "skew", "keys", "clients"] {
            let decl = find_decl(declarations::workload(), id);
            let default = to_number(&decl, &decl.default).unwrap_or(0.0);
            let SliderRange { min, max, logarithmic } = range(&decl, default);
            let min = if logarithmic { lowest_value(&decl).min(min) } else { min };
            for (position, expected) in [(0.0, min), (STEP_COUNT, max)] {
                let actual = to_number(&decl, &value_at(&decl, default, position)).unwrap_or(f64::NAN);
                assert!(
                    (actual - expected).abs() <= expected.abs() * 1e-6 + 1.0,
                    "{id}: {actual} for {expected}"
                );
            }
            let round_trip =
                to_number(&decl, &value_at(&decl, default, position_in(range(&decl, default), default)))
                    .unwrap_or(f64::NAN);
            assert!(
                (round_trip - default).abs() <= default.abs() * 0.06 + 1e-9,
                "{id}: {round_trip} for {default}"
            );
        }
    }

    #[test]
    fn typed_durations_default_to_the_displayed_unit() {
        let timeout = find_decl(declarations::workload(), "timeout");
        assert_eq!(
            field_text(&timeout, &json!("150ms")),
            FieldText { text: "150".to_owned(), unit: "ms".to_owned() }
        );
        assert_eq!(parse_input(&timeout, "250", "ms"), Some(json!("250ms")));
        assert_eq!(parse_input(&timeout, "2s", "ms"), Some(json!("2s")));
        assert_eq!(parse_input(&timeout, "0.25 s", "ms"), Some(json!("250ms")));
        assert_eq!(parse_input(&timeout, "soon", "ms"), None);
        let share = find_decl(declarations::workload(), "read_share");
        assert_eq!(parse_input(&share, "1.5", ""), None);
    }

    #[test]
    fn distributions_are_edited_by_fields() {
        for DistributionKind { id: kind, field_ids: fields, .. } in DISTRIBUTION_KINDS {
            let start = Distribution::Constant(Duration::from_millis(20));
            let converted = convert(&start, kind).unwrap_or_default();
            let (actual_kind, values) = to_fields(&converted);
            assert_eq!((actual_kind, values.len()), (kind, fields.len()));
            assert_eq!(from_fields(kind, &values), Some(converted));
        }
        assert_eq!(from_fields("uniform", &["x".to_owned(), "2ms".to_owned()]), None);
    }

    #[test]
    fn preset_replaces_the_previous_one_and_keeps_other_params() {
        let value = |param: &str, value: Value| {
            let (param, source) = (param.to_owned(), "its manual".to_owned());
            PresetValueDecl { param, value, source }
        };
        let preset = |id: &str, values| {
            let (id, label, summary) = (id.to_owned(), id.to_owned(), String::new());
            PresetDecl { id, label, summary, values }
        };
        let mut algorithm = netsplit_lab::owned_catalog().patterns.remove(0).algorithms.remove(0);
        let param = |id: &str, kind, default| {
            let (id, label, control) = (id.to_owned(), id.to_owned(), Control::Number);
            let (help, unit, group) = (String::new(), String::new(), String::new());
            ParamDecl { id, label, help, unit, group, kind, default, control }
        };
        let duration_kind = ParamKind::Duration { min: Duration::ZERO, max: Duration::from_secs(60) };
        algorithm.params = vec![
            param("wait", duration_kind, json!("5s")),
            param("tries", ParamKind::Int { min: 0, max: 9 }, json!(0)),
            param("work", ParamKind::Int { min: 0, max: 9 }, json!(1)),
        ];
        algorithm.presets = vec![
            preset("a", vec![value("wait", json!("1s"))]),
            preset("b", vec![value("wait", json!("5s")), value("tries", json!(2))]),
        ];
        let mut scenario = Scenario::new("p", "a");
        assert_eq!(current(&scenario, &algorithm), "");
        scenario.system.params.insert("work".to_owned(), json!(3));
        apply(&mut scenario, &algorithm, "a");
        assert_eq!(current(&scenario, &algorithm), "a");
        apply(&mut scenario, &algorithm, "b");
        assert_eq!(json!(scenario.system.params), json!({"tries": 2, "wait": "5s", "work": 3}));
        assert_eq!(current(&scenario, &algorithm), "b");
        // An omitted default and an equivalent spelling of a value both still match the preset.
        scenario.system.params.remove("wait");
        assert_eq!(current(&scenario, &algorithm), "b");
        scenario.system.params.insert("wait".to_owned(), json!("1000ms"));
        assert_eq!(current(&scenario, &algorithm), CUSTOM_PRESET);
        scenario.system.params.remove("tries");
        assert_eq!(current(&scenario, &algorithm), "a");
        apply(&mut scenario, &algorithm, "");
        assert_eq!(json!(scenario.system.params), json!({"work": 3}));
        assert_eq!(current(&scenario, &algorithm), "");
    }

    #[test]
    fn values_are_described_with_labels_and_units() {
        let workload = netsplit_lab::owned_catalog().workload;
        let describe = |id: &str, value: Value| describe_value(&find_decl(workload.clone(), id), &value);
        assert_eq!(describe("sessions", json!(true)), "on");
        assert_eq!(describe("mode", json!("open")), "Open loop");
        assert_eq!(describe("timeout", json!("1500ms")), "1.5\u{a0}s");
        assert_eq!(describe("rate", json!(250)), "250\u{a0}/s");
        assert_eq!(describe("retries", json!(3)), "3");
    }
}
