//! Reading and changing a scenario by its declarations; what a slider's place means.

use netsplit_lab::numbers;
use netsplit_lab::text::say;
use netsplit_scenario::catalogue::{AlgorithmDecl, Catalogue, ParamDecl, ParamKind};
use netsplit_scenario::json::number as number_of;
use netsplit_scenario::record::Field;
use netsplit_scenario::{Duration, Scenario, from_value, to_value};
use serde_json::Value;

use crate::util::format;

/// Which table a parameter is from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// The algorithm's parameters.
    System,
    /// All links.
    Network,
    /// The clients.
    Workload,
}

/// The algorithm of a scenario.
pub fn algorithm_of<'a>(catalog: &'a Catalogue, scenario: &Scenario) -> Option<&'a AlgorithmDecl> {
    catalog.algorithm(&scenario.system.pattern, &scenario.system.algorithm)
}

/// What a parameter stands at, as JSON; its default where nothing is said.
pub fn get(scenario: &Scenario, part: Section, decl: &ParamDecl) -> Value {
    let said = match part {
        Section::System => scenario.system.params.get(&decl.id).cloned(),
        Section::Network => to_value(&scenario.network).get(&decl.id).cloned(),
        Section::Workload => to_value(&scenario.workload).get(&decl.id).cloned(),
    };
    said.unwrap_or_else(|| decl.default.clone())
}

/// Puts a value in; false where it is of the wrong type.
pub fn set(scenario: &mut Scenario, part: Section, id: &str, value: Value) -> bool {
    fn replace<T: Field + Clone + Default>(into: &mut T, id: &str, value: Value) -> bool {
        let mut object = to_value(into);
        if let Some(fields) = object.as_object_mut() {
            fields.insert(id.to_owned(), value);
        }
        match from_value(&object) {
            Ok(changed) => {
                *into = changed;
                true
            }
            Err(_) => false,
        }
    }
    match part {
        Section::System => {
            scenario.system.params.insert(id.to_owned(), value);
            true
        }
        Section::Network => replace(&mut scenario.network, id, value),
        Section::Workload => replace(&mut scenario.workload, id, value),
    }
}

/// Another algorithm of any pattern: what belongs to the old one goes, seed, network and workload stay within
/// a pattern.
pub fn switch_algorithm(scenario: &Scenario, pattern: &str, algorithm: &str, fresh: Scenario) -> Scenario {
    let mut next = fresh;
    next.seed = scenario.seed.clone();
    if scenario.system.pattern == pattern && scenario.system.algorithm != algorithm {
        next.network = scenario.network.clone();
        next.workload = scenario.workload.clone();
        next.duration = scenario.duration;
        next.faults = scenario.faults.clone();
        next.topology = scenario.topology.clone();
        next.keep_messages(&[]);
    }
    next
}

/// Another algorithm of the same pattern where all else stays, as a lesson has it: the load, the faults, how many nodes there
/// are, and the parameters that both algorithms have.
pub fn swap_algorithm_in_place(catalog: &Catalogue, scenario: &mut Scenario, algorithm: &str) {
    algorithm.clone_into(&mut scenario.system.algorithm);
    let known = algorithm_of(catalog, scenario).map_or(&[][..], |algorithm| &algorithm.params);
    let system = &mut scenario.system;
    for params in [&mut system.params].into_iter().chain(system.overrides.values_mut()) {
        params.retain(|id, _| known.iter().any(|decl| decl.id == *id));
    }
}

/// A value in words.
pub fn describe_value(decl: &ParamDecl, value: &Value) -> String {
    match (&decl.kind, value) {
        (_, Value::Bool(enabled)) => say(if *enabled { "compare-on" } else { "compare-off" }, &[]),
        (ParamKind::Choice { options }, Value::String(id)) => {
            options.iter().find(|option| option.0 == *id).map_or_else(String::new, |option| option.1.clone())
        }
        _ => {
            let FieldText { text, unit } = field_text(decl, value);
            if unit.is_empty() { text } else { format!("{text}\u{a0}{unit}") }
        }
    }
}

/// A value as a number: durations in ns.
pub fn to_number(decl: &ParamDecl, value: &Value) -> Option<f64> {
    match decl.kind {
        ParamKind::Duration { .. } => value.as_str()?.parse::<Duration>().ok().map(|d| d.0 as f64),
        _ => value.as_f64(),
    }
}

/// A number as a value of this parameter.
pub fn from_number(decl: &ParamDecl, value: f64) -> Value {
    match decl.kind {
        ParamKind::Duration { .. } => to_value(&Duration(value.max(0.0).round() as u64)),
        ParamKind::Int { .. } => Value::from(value.round() as i64),
        // Twelve digits: 0.30000000000000004 is nobody's choice.
        _ => Value::from(number_of(&format!("{value:.12}")).unwrap_or(value)),
    }
}

/// A value as an input field displays it, with the unit that follows the field.
#[derive(Debug, PartialEq)]
pub struct FieldText {
    pub text: String,
    pub unit: String,
}

/// What stands in the field, and the unit after it.
pub fn field_text(decl: &ParamDecl, value: &Value) -> FieldText {
    let (text, unit) = match (&decl.kind, value) {
        (ParamKind::Duration { .. }, Value::String(text)) => match text.parse::<Duration>() {
            Ok(Duration::ZERO) => ("0".to_owned(), "ms".to_owned()),
            Ok(span) => {
                let words = format::duration(span.0);
                let (number, unit) = words.split_once(' ').unwrap_or((&words, ""));
                (number.to_owned(), unit.to_owned())
            }
            Err(_) => (text.clone(), String::new()),
        },
        (_, Value::Number(number)) => {
            let text = number.as_f64().map_or_else(|| number.to_string(), format::number);
            (text, unit(&decl.unit))
        }
        (_, Value::String(text)) => (text.clone(), unit(&decl.unit)),
        _ => (String::new(), unit(&decl.unit)),
    };
    FieldText { text, unit }
}

fn unit(unit: &str) -> String {
    match unit {
        "1/s" => "/s".to_owned(),
        "bytes/s" => "B/s".to_owned(),
        "bytes" => "B".to_owned(),
        other => other.to_owned(),
    }
}

/// What a parameter can be, in words: "1 to 1,000".
pub fn describe_range(decl: &ParamDecl) -> String {
    let (least, most) = match &decl.kind {
        ParamKind::Duration { min, max } => (format::duration(min.0), format::duration(max.0)),
        ParamKind::Int { min, max } => return describe_int_range(*min, *max),
        ParamKind::Real { min, max } => (format::number(*min), format::number(*max)),
        _ => return say("value-other", &[]),
    };
    say("label-range", &[("from", least), ("to", most)])
}

/// The same of whole numbers.
pub fn describe_int_range(least: i64, most: i64) -> String {
    let (least, most) = (format::number(least as f64), format::number(most as f64));
    say("label-range", &[("from", least), ("to", most)])
}

/// What was typed into the field; `unit` is the one that stood behind it, for a duration without its own.
pub fn parse_input(decl: &ParamDecl, text: &str, unit: &str) -> Option<Value> {
    let (words, text) = (text.trim(), numbers::typed(text));
    match &decl.kind {
        ParamKind::Duration { min, max } => {
            let bare = number_of(&text).is_some();
            let text = if bare { format!("{text}{unit}") } else { text };
            let value: Duration = text.parse().ok()?;
            (value >= *min && value <= *max).then(|| to_value(&value))
        }
        ParamKind::Int { min, max } => {
            let value: i64 = text.parse().ok()?;
            (value >= *min && value <= *max).then(|| Value::from(value))
        }
        ParamKind::Real { min, max } => {
            let value = number_of(&text)?;
            (value >= *min && value <= *max).then(|| Value::from(value))
        }
        ParamKind::Text { max } => (words.chars().count() <= *max as usize).then(|| Value::from(words)),
        ParamKind::Node => Some(Value::from(words)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::catalogue::{Control, PresetDecl, PresetValueDecl};
    use netsplit_scenario::{Distribution, declarations};
    use serde_json::json;

    use super::*;
    use crate::setup::distributions::{
        DISTRIBUTION_KINDS, DistributionKind, convert, from_fields, to_fields,
    };
    use crate::setup::presets::{CUSTOM_PRESET, apply, current};
    use crate::setup::slider::{STEP_COUNT, SliderRange, lowest_value, position_in, range, value_at};

    fn decl(table: Vec<ParamDecl>, id: &str) -> ParamDecl {
        table.into_iter().find(|decl| decl.id == id).unwrap_or_else(|| panic!("{id} is declared"))
    }

    #[test]
    fn values_go_in_and_come_out() {
        let mut scenario = Scenario::new("leader_election", "raft");
        for (id, value) in [("rate", json!(250.0)), ("timeout", json!("300ms")), ("mode", json!("open"))] {
            let decl = decl(declarations::workload(), id);
            assert!(set(&mut scenario, Section::Workload, id, value.clone()), "{id}");
            assert_eq!(get(&scenario, Section::Workload, &decl), value);
        }
        assert!(!set(&mut scenario, Section::Workload, "rate", json!("fast")));
        assert_eq!(get(&scenario, Section::Network, &decl(declarations::network(), "loss")), json!(0.0));
    }

    #[test]
    fn sliders_reach_their_ends_and_come_back() {
        for id in ["timeout", "rate", "read_share", "skew", "keys", "clients"] {
            let decl = decl(declarations::workload(), id);
            let start = to_number(&decl, &decl.default).unwrap_or(0.0);
            let SliderRange { min: low, max: high, logarithmic: log } = range(&decl, start);
            let low = if log { lowest_value(&decl).min(low) } else { low };
            for (place_, want) in [(0.0, low), (STEP_COUNT, high)] {
                let got = to_number(&decl, &value_at(&decl, start, place_)).unwrap_or(f64::NAN);
                assert!((got - want).abs() <= want.abs() * 1e-6 + 1.0, "{id}: {got} for {want}");
            }
            let back = to_number(&decl, &value_at(&decl, start, position_in(range(&decl, start), start)))
                .unwrap_or(f64::NAN);
            assert!((back - start).abs() <= start.abs() * 0.06 + 1e-9, "{id}: {back} for {start}");
        }
    }

    #[test]
    fn what_is_typed_is_read_with_the_unit_beside_it() {
        let timeout = decl(declarations::workload(), "timeout");
        assert_eq!(
            field_text(&timeout, &json!("150ms")),
            FieldText { text: "150".to_owned(), unit: "ms".to_owned() }
        );
        assert_eq!(parse_input(&timeout, "250", "ms"), Some(json!("250ms")));
        assert_eq!(parse_input(&timeout, "2s", "ms"), Some(json!("2s")));
        assert_eq!(parse_input(&timeout, "0.25 s", "ms"), Some(json!("250ms")));
        assert_eq!(parse_input(&timeout, "soon", "ms"), None);
        let share = decl(declarations::workload(), "read_share");
        assert_eq!(parse_input(&share, "1.5", ""), None);
    }

    #[test]
    fn distributions_are_edited_by_fields() {
        for DistributionKind { id: kind, field_ids: fields, .. } in DISTRIBUTION_KINDS {
            let start = Distribution::Constant(Duration::from_millis(20));
            let made = convert(&start, kind).unwrap_or_default();
            let (named, values) = to_fields(&made);
            assert_eq!((named, values.len()), (kind, fields.len()));
            assert_eq!(from_fields(kind, &values), Some(made));
        }
        assert_eq!(from_fields("uniform", &["x".to_owned(), "2ms".to_owned()]), None);
    }

    #[test]
    fn a_preset_takes_the_place_of_another_and_leaves_the_rest() {
        let value = |param: &str, value: Value| {
            let (param, source) = (param.to_owned(), "its manual".to_owned());
            PresetValueDecl { param, value, source }
        };
        let preset = |id: &str, values| {
            let (id, label, summary) = (id.to_owned(), id.to_owned(), String::new());
            PresetDecl { id, label, summary, values }
        };
        let mut algorithm = netsplit_lab::catalogue().patterns.remove(0).algorithms.remove(0);
        let own = |id: &str, kind, default| {
            let (id, label, control) = (id.to_owned(), id.to_owned(), Control::Number);
            let (help, unit, group) = (String::new(), String::new(), String::new());
            ParamDecl { id, label, help, unit, group, kind, default, control }
        };
        let time = ParamKind::Duration { min: Duration::ZERO, max: Duration::from_secs(60) };
        algorithm.params = vec![
            own("wait", time, json!("5s")),
            own("tries", ParamKind::Int { min: 0, max: 9 }, json!(0)),
            own("work", ParamKind::Int { min: 0, max: 9 }, json!(1)),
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
        // Another way to say it, or to leave a default unsaid, is the same.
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
    fn values_have_words() {
        let workload = netsplit_lab::catalogue().workload;
        let of = |id: &str, value: Value| describe_value(&decl(workload.clone(), id), &value);
        assert_eq!(of("sessions", json!(true)), "on");
        assert_eq!(of("mode", json!("open")), "Open loop");
        assert_eq!(of("timeout", json!("1500ms")), "1.5\u{a0}s");
        assert_eq!(of("rate", json!(250)), "250\u{a0}/s");
        assert_eq!(of("retries", json!(3)), "3");
    }
}
