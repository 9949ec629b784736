//! Finds the directives among the settings that an author wrote, and reports those that cannot be used.

use serde_json::{Map, Value};

use super::{has_param, plain_value};
use crate::LazyAlgorithm;
use crate::catalogue::ParamKind;
use crate::directives::{Directives, Line, Pattern, Rule, Unmodeled};
use crate::validate::ProblemMessage;
use crate::validate::format::{as_strs, distinct, excerpt, field_path, format_list};
use crate::validate::validator::Validator;

/// No system has this many settings. The rest are not looked up, so that a huge object is rejected quickly.
const MAX_LOOKUPS: usize = 1000;

/// A written setting, with the rules that match it.
pub(super) struct Directive<'t> {
    pub path: String,
    pub line: Line,
    pub rules: Vec<&'t Rule>,
}

/// Sorts written settings into directives and others.
pub(super) struct Lookup<'t> {
    table: &'t Directives,
    algorithm: &'t LazyAlgorithm,
    count: usize,
    pub directives: Vec<Directive<'t>>,
    /// The parameters, the aliases and the unknown names.
    pub others: Map<String, Value>,
}

impl<'t> Lookup<'t> {
    pub(super) fn new(table: &'t Directives, algorithm: &'t LazyAlgorithm) -> Self {
        Self { table, algorithm, count: 0, directives: Vec::new(), others: Map::new() }
    }

    pub(super) fn add(&mut self, validator: &mut Validator<'_>, path: &str, name: &str, value: &Value) {
        self.count += 1;
        if self.count > MAX_LOOKUPS || self.is_canonical(name, value) {
            self.keep(validator, path, name, value);
        } else if let Some(fields) = block_fields(path, value).filter(|_| self.table.is_block(name)) {
            // A block can turn a feature on by its presence.
            let line = Line::new(name, &Value::Null);
            let rules = self.matching_rules(&line);
            if !rules.is_empty() {
                self.directives.push(Directive { path: path.to_owned(), line, rules });
            }
            for field in fields {
                self.add(validator, &field.path, &format!("{name}.{}", field.name), &field.value);
            }
        } else {
            self.add_line(validator, path, name, value);
        }
    }

    fn add_line(&mut self, validator: &mut Validator<'_>, path: &str, name: &str, value: &Value) {
        let line = Line::new(name, value);
        let is_accepted_name = self.is_accepted(name);
        if !is_accepted_name && let Some((name, value)) = self.regrouped(&line) {
            return self.add(validator, path, &name, &value);
        }
        let mut rules = self.matching_rules(&line);
        let mut unmodeled = self.table.unmodeled(&line);
        if is_accepted_name {
            // Only one of its values can be unmodeled.
            unmodeled.retain(|entry| entry.pattern.argument_count() >= name.split(' ').count());
        }
        let patterns = rules.iter().map(|rule| &rule.line).chain(unmodeled.iter().map(|entry| entry.pattern));
        let full_names: Vec<String> = patterns.map(|pattern| pattern.full_name(&line.name)).collect();
        let full_names = distinct(as_strs(&full_names));
        if full_names.contains(&line.name.as_str()) {
            let is_exact = |pattern: &Pattern| pattern.full_name(&line.name) == line.name;
            rules.retain(|rule| is_exact(&rule.line));
            unmodeled.retain(|entry| is_exact(entry.pattern));
        } else if full_names.len() > 1 && !rules.is_empty() && !is_accepted_name {
            let message = ProblemMessage::new("problem-directive-ambiguous", &[("name", &line.name)]);
            return validator.report("unknown_field", path, message, &format_list(&full_names));
        }

        if !rules.is_empty() {
            return self.directives.push(Directive { path: path.to_owned(), line, rules });
        }
        let forms = self.modeled_forms(&line.name);
        if let Some(entry) = unmodeled.first() {
            report_unmodeled(validator, path, &line, entry, &forms);
        } else if is_accepted_name || forms.is_empty() {
            self.keep(validator, path, name, value);
        } else {
            validator.report_unknown(
                "unknown_name",
                path,
                "problem-a-choice",
                &line.arguments.join(" "),
                &forms,
            );
        }
    }

    fn keep(&mut self, validator: &mut Validator<'_>, path: &str, name: &str, value: &Value) {
        validator.add_setting(path, &mut self.others, name, value);
    }

    /// Returns whether a name is that of a parameter or an alias.
    fn is_accepted(&self, name: &str) -> bool {
        has_param(self.algorithm, name)
            || self.algorithm.names().aliases.iter().any(|alias| alias.name == name)
    }

    /// Splits a line after the accepted name that it starts with, as `"timeout": "connect 5s"` needs.
    fn regrouped(&self, line: &Line) -> Option<(String, Value)> {
        let (second, rest) = line.arguments.split_first()?;
        let splits = [(format!("{} {second}", line.name), rest), (line.name.clone(), &line.arguments[..])];
        let (name, arguments) = splits.into_iter().find(|(name, _)| self.is_accepted(name))?;
        Some((name, if arguments.is_empty() { true.into() } else { plain_value(&arguments.join(" ")) }))
    }

    /// Returns whether the setting is a parameter with one of its own values.
    fn is_canonical(&self, name: &str, value: &Value) -> bool {
        self.algorithm.params.iter().any(|decl| {
            decl.id == name
                && match &decl.kind {
                    ParamKind::Choice { options } => options.iter().any(|(id, _)| *value == **id),
                    _ => decl.read(value).is_some(),
                }
        })
    }

    fn matching_rules(&self, line: &Line) -> Vec<&'t Rule> {
        self.table.rules().filter(|rule| rule.line.captures(line).is_some()).collect()
    }

    /// Returns the first arguments with which a directive is modeled.
    fn modeled_forms(&self, name: &str) -> Vec<&'t str> {
        let patterns = self.table.rules().map(|rule| &rule.line).filter(|pattern| pattern.has_name(name));
        distinct(patterns.flat_map(Pattern::first_arguments).collect())
    }
}

fn report_unmodeled(
    validator: &mut Validator<'_>,
    path: &str,
    line: &Line,
    entry: &Unmodeled<'_>,
    forms: &[&str],
) {
    // The rest of the line is left out, because it can be a password.
    let arguments = line.arguments.iter().take(entry.pattern.argument_count()).map(|word| excerpt(word));
    let name = [line.name.clone()].into_iter().chain(arguments).collect::<Vec<_>>().join(" ");
    let args =
        [("name", name.as_str()), ("product", entry.product), ("near", entry.closest.unwrap_or_default())];
    let message = match entry.closest {
        Some(_) => ProblemMessage::new("problem-directive-unmodeled-near", &args),
        None => ProblemMessage::new("problem-directive-unmodeled", &args[..2]),
    };
    if entry.pattern.argument_count() == 0 {
        validator.report("unknown_field", path, message, "");
    } else {
        // The refused argument may be modeled in another form, as HAProxy's `hdr` is for one header.
        let is_refused = |form: &&str| line.arguments.first().is_some_and(|argument| argument == form);
        let others: Vec<&str> = forms.iter().copied().filter(|form| !is_refused(form)).collect();
        let accepted = if others.is_empty() { String::new() } else { format_list(&others) };
        validator.report("unknown_name", path, message, &accepted);
    }
}

struct BlockField {
    path: String,
    name: String,
    value: Value,
}

/// Returns the fields of an object, of a list of objects, or of a text such as `interval=5s fails=3`.
fn block_fields(path: &str, value: &Value) -> Option<Vec<BlockField>> {
    let field = |path: &str, name: &str, value| BlockField {
        path: field_path(path, name),
        name: name.to_owned(),
        value,
    };
    match value {
        Value::Object(map) => {
            Some(map.iter().map(|(name, value)| field(path, name, value.clone())).collect())
        }
        Value::Array(items) => {
            let mut fields = Vec::new();
            for (index, item) in items.iter().enumerate() {
                fields.extend(block_fields(&format!("{path}[{index}]"), item)?);
            }
            Some(fields)
        }
        Value::String(text) if text.contains('=') => {
            let words = text.trim_end_matches(';').split_ascii_whitespace();
            let pairs = words.map(|word| word.split_once('=').unwrap_or((word, "")));
            Some(pairs.map(|(name, value)| field(path, name, value.into())).collect())
        }
        _ => None,
    }
}
