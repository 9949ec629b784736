//! Translates a product's settings into parameters: `"min.insync.replicas": "2"` becomes `"min_insync": 2`.
//! An *alias* is such a product name for a parameter. It may have a *value table*, which maps the product's
//! values to the parameter's.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::ProblemMessage;
use super::conversions::quoted_number;
use super::format::{distinct, field_path};
use super::validator::Validator;
use crate::catalogue::{ParamDecl, ParamKind};
use crate::directives::Directives;
use crate::product::{AliasDecl, list_words};
use crate::units::{Unit, parse_config_duration};
use crate::{LazyAlgorithm, json};
use serde_json::{Map, Value};

/// Records which written setting set a parameter, to detect two settings that set the same one.
struct SettingSource<'a> {
    param: &'a str,
    written_name: &'a str,
}

impl Validator<'_> {
    /// Replaces product names in a parameter object. An invalid value is reported under the name that the
    /// author wrote.
    pub(super) fn rename_settings(&mut self, path: &str, params: &mut Value, algorithm: &LazyAlgorithm) {
        let Some(written) = params.as_object() else { return };
        let mut canonical = Map::new();
        let mut set_by: Vec<SettingSource<'_>> = Vec::new();
        let implied = implied_params(written, algorithm);
        for (name, value) in written {
            let path = field_path(path, name);
            let Some(assignments) = self.resolve_setting(&path, name, value, algorithm) else {
                // Keep an unknown name, so that `check_settings` reports it later.
                canonical.insert(name.clone(), value.clone());
                continue;
            };
            for (param, value) in assignments {
                // A list under a parameter's own id, such as `retry_on`, leaves the others to the author.
                if param != name && written.contains_key(param) && is_list_param(name, algorithm) {
                    continue;
                }
                // A value that is only a default, such as that of `appendonly: yes`, yields to another setting.
                if param == name && implied.contains(&(param, value.clone())) {
                    continue;
                }
                if let Some(first) = set_by.iter().find(|source| source.param == param) {
                    self.report_set_twice(&path, param, first.written_name);
                } else {
                    set_by.push(SettingSource { param, written_name: name });
                    canonical.insert(param.to_owned(), value);
                }
            }
        }
        for (param, value) in implied {
            canonical.entry(param).or_insert(value);
        }
        *params = canonical.into();
    }

    pub(super) fn report_set_twice(&mut self, path: &str, name: &str, first: &str) {
        let message = ProblemMessage::new("problem-set-twice", &[("name", name), ("first", first)]);
        self.report("duplicate", path, message, "only one of the two");
    }

    /// Resolves one written setting to `(parameter id, value)` pairs, of which there can be several. The list
    /// is empty if a problem was reported. Returns `None` if the name is unknown.
    pub(super) fn resolve_setting<'d>(
        &mut self,
        path: &str,
        name: &str,
        value: &Value,
        algorithm: &'d LazyAlgorithm,
    ) -> Option<Vec<(&'d str, Value)>> {
        let find_param = |id: &str| algorithm.params.iter().find(|decl| decl.id == id);
        // Accept a leading `--`, because etcd documents its settings as command-line flags.
        let name_without_dashes = name.strip_prefix("--").unwrap_or(name);
        let aliases: Vec<&AliasDecl> =
            algorithm.names().aliases.iter().filter(|alias| alias.name == name_without_dashes).collect();
        let text = match value.as_str() {
            Some(text) => text.trim().to_owned(),
            None => json::to_integer(value).map_or_else(|| json::compact(value), |whole| whole.to_string()),
        };
        // First try the aliases' value tables, which can map one setting to several parameters.
        let product_values =
            aliases.iter().flat_map(|alias| &alias.values).map(|(product_value, _)| product_value.as_str());
        let is_unknown = |word: &&str| !product_values.clone().any(|known| known.eq_ignore_ascii_case(word));
        let is_list = aliases.iter().any(|alias| alias.unlisted.is_some());
        let unknown_word = match list_words(&text).next() {
            _ if !is_list => None,
            Some(_) => list_words(&text).find(is_unknown),
            None => Some(""),
        };
        let translate = |alias: &&'d AliasDecl| Some((alias.param.as_str(), alias.translate(&text)?));
        let translated: Vec<(&str, Value)> = aliases.iter().filter_map(translate).collect();
        if !translated.is_empty() && unknown_word.is_none() {
            return Some(translated);
        }
        if let Some(decl) = find_param(name) {
            if let (Some(word), ParamKind::Choice { options }) = (unknown_word, &decl.kind)
                && !options.iter().any(|(id, _)| id.eq_ignore_ascii_case(&text))
            {
                let known = options.iter().map(|(id, _)| id.as_str()).chain(product_values).collect();
                self.report_unknown("unknown_name", path, "problem-a-choice", word, &distinct(known));
                return Some(Vec::new());
            }
            // The name is a parameter id. If the product uses the same name, accept its spelling of values
            // too.
            let converted = match aliases.first() {
                // `read` accepts any string for a choice, so a choice is always converted. Any other value
                // is converted only if it does not already have the parameter's type.
                Some(alias) if is_choice(decl) || decl.read(value).is_none() => {
                    parse_config_value(decl, &text, &alias.unit)
                }
                // The ids of options are strings, even if they look like numbers.
                None if value.is_number() && is_choice(decl) => Some(text.into()),
                // The names of the nodes can depend on a setting, and are collected before it is checked.
                None if decl.read(value).is_none() => convert_scalar(decl, value),
                _ => None,
            };
            return Some(vec![(&decl.id, converted.unwrap_or_else(|| value.clone()))]);
        }
        // The name can only be an alias. If it has a value table, the value was not in it.
        let alias = aliases.first()?;
        if !alias.values.is_empty() {
            self.report_unknown(
                "unknown_name",
                path,
                "problem-a-choice",
                unknown_word.unwrap_or(&text),
                &distinct(product_values.collect()),
            );
            return Some(Vec::new());
        }
        let mut assignments = Vec::new();
        for alias in aliases.iter().filter(|alias| alias.values.is_empty()) {
            let decl = find_param(&alias.param)?;
            let mut value = parse_config_value(decl, &text, &alias.unit)
                .or_else(|| Unit::convert_param(decl, value)?.as_f64().map(Value::from))
                .unwrap_or_else(|| value.clone());
            let problems_before = self.problems.count();
            // In the product, zero means something different, so it is refused.
            if alias.nonzero && (value == 0 || value == "0s") {
                let message = ProblemMessage::new("problem-zero", &[("name", &decl.id)]);
                self.report("out_of_range", path, message, "a value above 0");
            } else {
                self.check_param(path, decl, &value);
                self.apply_conversions(path, &mut value);
                // The product may well accept a value that the model does not.
                let new_problems = self.problems.list.iter_mut().skip(problems_before);
                for problem in new_problems.filter(|problem| problem.message.id == "problem-range") {
                    problem.message.id = "problem-simulated-range";
                }
            }
            if self.problems.count() > problems_before {
                return Some(Vec::new());
            }
            assignments.push((decl.id.as_str(), value));
        }
        Some(assignments)
    }

    /// Checks an object of canonical parameters. Suggestions for an unknown name include the product names.
    pub(super) fn check_settings(&mut self, path: &str, algorithm: &LazyAlgorithm, value: &Value) {
        let aliases = algorithm.names().aliases.iter().map(|alias| alias.name.as_str());
        let aliases = aliases.chain(directive_names(algorithm));
        self.check_params_with_aliases(path, &algorithm.params, &aliases.collect::<Vec<_>>(), value);
    }
}

/// Returns the defaults that the written aliases give to other parameters.
pub(super) fn implied_params<'d>(
    written: &Map<String, Value>,
    algorithm: &'d LazyAlgorithm,
) -> Vec<(&'d str, Value)> {
    let implied = |alias: &'d AliasDecl| {
        let value = written.get(&alias.name)?;
        let text = value.as_str().map_or_else(|| json::compact(value), str::to_owned);
        let value = list_words(&text).find_map(|word| alias.translate(word))?;
        Some((alias.param.as_str(), value))
    };
    algorithm.names().defaults.iter().filter_map(implied).collect()
}

/// Returns the names of the modeled directives that are in no block, for suggestions.
pub(super) fn directive_names(algorithm: &LazyAlgorithm) -> impl Iterator<Item = &str> {
    let table: Option<&Directives> = algorithm.directives();
    let rules = table.into_iter().flat_map(Directives::rules);
    rules.filter(|rule| rule.line.blocks().next().is_none()).flat_map(|rule| rule.line.names())
}

fn is_list_param(name: &str, algorithm: &LazyAlgorithm) -> bool {
    algorithm
        .names()
        .aliases
        .iter()
        .any(|alias| alias.name == name && alias.param == name && alias.unlisted.is_some())
}

fn is_choice(decl: &ParamDecl) -> bool {
    matches!(decl.kind, ParamKind::Choice { .. })
}

/// Converts another spelling of a number or a Boolean to the parameter's type.
fn convert_scalar(decl: &ParamDecl, value: &Value) -> Option<Value> {
    Unit::convert_param(decl, value).or_else(|| match decl.kind {
        ParamKind::Bool => json::to_bool(value).map(Value::from),
        ParamKind::Int { .. } => json::to_integer(value).map(Value::from),
        ParamKind::Real { .. } => quoted_number(value),
        _ => None,
    })
}

/// Parses a value the way configuration files spell it: quoted numbers, `on` and `off`, options in any case,
/// and durations as a bare number of `unit`.
fn parse_config_value(decl: &ParamDecl, text: &str, unit: &str) -> Option<Value> {
    match &decl.kind {
        ParamKind::Real { .. } => json::parse_number(text).map(Value::from),
        ParamKind::Duration { .. } => {
            let unit = if json::parse_number(text).is_some() { unit } else { "" };
            parse_config_duration(&format!("{text}{unit}")).map(|duration| duration.to_string().into())
        }
        ParamKind::Choice { options } => Some(
            options.iter().find(|(id, _)| id.eq_ignore_ascii_case(text)).map_or(text, |(id, _)| id).into(),
        ),
        _ => convert_scalar(decl, &text.into()),
    }
}
