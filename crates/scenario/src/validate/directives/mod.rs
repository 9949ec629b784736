//! Replaces a product's [directives](crate::directives) with an algorithm, parameters and aliases:
//! `"balance": "source"` chooses `source_hash`. This comes before the aliases are translated.
//!
//! The gallery's stories have no directives, so the page downloads this code and the tables with the checks.

mod lookup;

use netsplit_on_demand::{on_demand, part};
use serde_json::{Map, Value};

use super::format::{as_strs, distinct, excerpt, field_path, format_list};
use super::settings::implied_params;
use super::shorthand::find_system;
use super::validator::Validator;
use super::{ProblemMessage, Problems};
use crate::directives::{Capture, Rule};
use crate::units::parse_config_duration;
use crate::{Catalogue, Duration, LazyAlgorithm, Scenario, json};
use lookup::{Directive, Lookup};

/// The name under which a list of changed settings chooses an algorithm.
const ALGORITHM: &str = "algorithm";

/// Prepares a scenario for changed `settings`, and replaces the directives among them. The scenario gets the algorithm
/// that they choose, and loses the parameters that they replace or that this algorithm lacks.
///
/// # Errors
/// Fails if a directive cannot be used.
pub fn apply_directives(
    scenario: &mut Scenario,
    settings: &mut Map<String, Value>,
    catalogue: &Catalogue,
) -> Result<(), Problems> {
    let mut validator = Validator::new(catalogue);
    validator.has_checks = super::has_checks();
    super::design::expand_overrides(&validator, scenario, settings);
    let system = &mut scenario.system;
    let id = settings.get(ALGORITHM).and_then(Value::as_str).unwrap_or(&system.algorithm);
    let Some((_, algorithm)) = find_system(catalogue, id) else { return Ok(()) };
    let inherited = system.params.clone().into_iter().collect();
    let chosen = validator.translate_directives("system.params", settings, &inherited, algorithm);
    if !validator.problems.is_empty() {
        return Err(validator.problems);
    }
    if let Some(chosen) = chosen {
        settings.shift_remove(ALGORITHM);
        system.algorithm.clone_from(&chosen.id);
        system.retain_params(&|id| has_param(chosen, id));
    }
    for (name, value) in settings {
        for (id, _) in
            validator.resolve_setting("", name, value, chosen.unwrap_or(algorithm)).unwrap_or_default()
        {
            system.params.remove(id);
        }
    }
    Ok(())
}

impl<'a> Validator<'a> {
    /// Replaces the directives in `settings`, and returns the algorithm that they choose, if it is another one.
    /// `inherited` has the parameters on top of which the settings apply.
    pub(super) fn translate_directives(
        &mut self,
        path: &str,
        settings: &mut Map<String, Value>,
        inherited: &Map<String, Value>,
        algorithm: &LazyAlgorithm,
    ) -> Option<&'a LazyAlgorithm> {
        if !self.has_checks {
            return None;
        }
        on_demand!(part::VALIDATOR, self.translate(path, settings, inherited, algorithm))
    }

    fn translate(
        &mut self,
        path: &str,
        settings: &mut Map<String, Value>,
        inherited: &Map<String, Value>,
        algorithm: &LazyAlgorithm,
    ) -> Option<&'a LazyAlgorithm> {
        let mut lookup = Lookup::new(algorithm.directives()?, algorithm);
        for (name, value) in &*settings {
            lookup.add(self, &field_path(path, name), name, value);
        }
        let Lookup { directives, others, .. } = lookup;
        *settings = others;
        let choice = self.choose_rules(&directives, &algorithm.id);
        let (_, chosen) = find_system(self.catalogue, choice.algorithm)?;
        for (directive, rule) in &choice.rules {
            self.apply_rule(directive, rule, chosen, settings);
        }

        let defaults = choice.rules.iter().flat_map(|(_, rule)| &rule.defaults);
        let mut defaults: Vec<_> = defaults.map(|(id, value)| (id.as_str(), value.clone())).collect();
        defaults.extend(implied_params(settings, chosen));
        for (id, default) in defaults {
            let mut aliases = chosen.names().aliases.iter();
            if has_param(chosen, id)
                && !aliases.any(|alias| alias.param == id && settings.contains_key(&alias.name))
            {
                let is_changed = |value: &&Value| {
                    algorithm.params.iter().any(|decl| decl.id == id && decl.default != **value)
                };
                settings
                    .entry(id)
                    .or_insert(inherited.get(id).filter(is_changed).cloned().unwrap_or(default));
            }
        }
        (chosen.id != algorithm.id).then_some(chosen)
    }

    /// Picks each directive's rule, starting from the algorithm `initial`.
    fn choose_rules<'d>(&mut self, directives: &'d [Directive<'d>], initial: &'d str) -> Choice<'d> {
        let mut choice = Choice { algorithm: initial, rules: Vec::new() };
        let mut chosen_by: Option<&str> = None;
        for stage in [Stage::Independent, Stage::RefinesAlgorithm, Stage::NeedsAlgorithm] {
            for directive in directives.iter().filter(|directive| Stage::of(directive) == stage) {
                let Some(rule) = directive.rules.iter().copied().find(|rule| rule.fits(choice.algorithm))
                else {
                    self.report_other_algorithm(directive, choice.algorithm);
                    continue;
                };
                if let Some(algorithm) = &rule.algorithm {
                    if let Some(first) = chosen_by.filter(|_| stage == Stage::Independent) {
                        self.report_set_twice(&directive.path, ALGORITHM, first);
                        continue;
                    }
                    (choice.algorithm, chosen_by) = (algorithm.as_str(), Some(directive.line.name.as_str()));
                }
                choice.rules.push((directive, rule));
            }
        }
        choice
    }

    fn report_other_algorithm(&mut self, directive: &Directive<'_>, algorithm: &str) {
        let fitting = directive.rules.iter().flat_map(|rule| as_strs(&rule.only_with)).collect();
        let args = [("name", directive.line.name.as_str()), ("algorithm", algorithm)];
        let message = ProblemMessage::new("problem-directive-algorithm", &args);
        self.report("conflict", &directive.path, message, &format_list(&distinct(fitting)));
    }

    /// Adds the values in a directive's line and those that its rule sets.
    fn apply_rule(
        &mut self,
        directive: &Directive<'_>,
        rule: &Rule,
        algorithm: &LazyAlgorithm,
        settings: &mut Map<String, Value>,
    ) {
        let captures = rule.line.captures(&directive.line).unwrap_or_default();
        let mut values = Vec::new();
        for (index, capture) in captures.iter().enumerate() {
            let is_last = index + 1 == captures.len();
            let value = is_last
                .then(|| converted_duration(capture, rule))
                .flatten()
                .unwrap_or_else(|| plain_value(&capture.text));
            if self.accepts_setting(&directive.path, capture.setting, &value, algorithm) {
                values.push((capture.setting, value));
            }
        }
        // A later directive may have chosen an algorithm that lacks one of these.
        let fixed = rule.sets.iter().filter(|(id, _)| has_param(algorithm, id));
        values.extend(fixed.map(|(id, value)| (id.as_str(), value.clone())));
        for (name, value) in values {
            self.add_setting(&directive.path, settings, name, &value);
        }
    }

    fn add_setting(&mut self, path: &str, settings: &mut Map<String, Value>, name: &str, value: &Value) {
        if settings.insert(name.to_owned(), value.clone()).is_some_and(|earlier| earlier != *value) {
            let message = ProblemMessage::new("problem-directive-conflict", &[("name", &excerpt(name))]);
            self.report("duplicate", path, message, "only one of the two");
        }
    }

    /// Checks a value now, so that a problem is reported where the author wrote it.
    fn accepts_setting(&mut self, path: &str, name: &str, value: &Value, algorithm: &LazyAlgorithm) -> bool {
        let problems_before = self.problems.count();
        for (id, mut value) in self.resolve_setting(path, name, value, algorithm).unwrap_or_default() {
            if let Some(decl) = algorithm.params.iter().find(|decl| decl.id == id) {
                self.check_param(path, decl, &value);
                self.apply_conversions(path, &mut value);
            }
        }
        self.problems.count() == problems_before
    }
}

/// The algorithm that some directives choose together, and the rule that applies to each.
struct Choice<'d> {
    algorithm: &'d str,
    rules: Vec<(&'d Directive<'d>, &'d Rule)>,
}

/// When a directive is applied. The order in which the author wrote them does not matter.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// It fits any algorithm, and may choose one, like `balance source`.
    Independent,
    /// It turns some algorithms into others, like `hash-type consistent`.
    RefinesAlgorithm,
    /// It is a setting of some algorithms, like `hash-balance-factor`.
    NeedsAlgorithm,
}

impl Stage {
    fn of(directive: &Directive<'_>) -> Self {
        if directive.rules.iter().any(|rule| rule.only_with.is_empty()) {
            Self::Independent
        } else if directive.rules.iter().any(|rule| rule.algorithm.is_some()) {
            Self::RefinesAlgorithm
        } else {
            Self::NeedsAlgorithm
        }
    }
}

pub(super) fn has_param(algorithm: &LazyAlgorithm, id: &str) -> bool {
    algorithm.params.iter().any(|decl| decl.id == id)
}

fn plain_value(text: &str) -> Value {
    json::parse(text).ok().filter(Value::is_number).unwrap_or_else(|| text.into())
}

/// Applies a rule's unit and divisor. Returns `None` if it has neither, or if the text is not a duration.
fn converted_duration(capture: &Capture<'_>, rule: &Rule) -> Option<Value> {
    if rule.unit.is_empty() && rule.divisor.is_none() {
        return None;
    }
    let unit = if json::parse_number(&capture.text).is_some() { rule.unit.as_str() } else { "" };
    let Duration(nanos) = parse_config_duration(&format!("{}{unit}", capture.text))?;
    Some(Duration(nanos / u64::from(rule.divisor.unwrap_or(1))).to_string().into())
}
