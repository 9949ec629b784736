//! Warns about the settings, steps and parts of a design that have no effect.
//!
//! A setting gets a warning if it differs from its default and one of the [`rules`] applies to it. The tests in
//! `crates/protocols/systems/design/tests/design/settings.rs` check that every other setting can change a run, and
//! that the rules are true.

mod place;
mod rules;

use netsplit_protocols::parts::capabilities::ignored::{Condition, Rule, covers};
use netsplit_protocols::registry;
use netsplit_scenario::design::{Category, Part, Step, StepKind, StepPath, is_write_endpoint};
use netsplit_scenario::{ParamDecl, Params, Scenario, json};
use serde_json::Value;

use self::place::Place;
use self::rules::Test;
use crate::catalog::design::designs;
use crate::i18n::text::translate;

/// Warns about parts that lack a connection. The Build page marks these on its map instead.
pub(in crate::check) fn unconnected_parts(scenario: &Scenario) -> Vec<String> {
    in_every_variant(scenario, find_unconnected)
}

/// Warns about ignored settings and steps, and about connected parts that no request reaches.
pub(in crate::check) fn warnings(scenario: &Scenario) -> Vec<String> {
    in_every_variant(scenario, find_ignored)
}

/// Returns the warnings that also apply to the scenario's comparison and to its story's fix. A part or a setting
/// may be there only for one of those.
fn in_every_variant(scenario: &Scenario, find: fn(&Scenario) -> Vec<String>) -> Vec<String> {
    let mut warnings = find(scenario);
    if warnings.is_empty() {
        return warnings;
    }
    let compared = scenario.compare.as_ref().map(|compare| {
        let mut compared = scenario.clone();
        compared.system.params.extend(compare.params.clone());
        compared
    });
    for variant in compared.into_iter().chain(scenario.with_fix()) {
        let others = find(&variant);
        warnings.retain(|warning| others.contains(warning));
    }
    warnings
}

fn find_unconnected(scenario: &Scenario) -> Vec<String> {
    let design = &scenario.design().unwrap_or_default();
    let warning = |part: &Part| {
        let place = Place { design, part, duration: scenario.duration };
        let id = match place.category()? {
            Category::Users if part.calls.is_none() => "design-users-call-nothing",
            // A job without an input has a warning of its own.
            Category::Users | Category::Processor => return None,
            _ if !place.has_senders() && place.receivers().is_empty() => "design-part-unconnected",
            Category::Balancer if part.calls.is_none() => "design-balancer-calls-nothing",
            Category::GlobalBalancer if part.regions.is_empty() => "design-no-regions",
            Category::Cdn if part.calls.is_none() && place.number("preposition") == 0.0 => {
                "design-cdn-calls-nothing"
            }
            _ => return None,
        };
        Some(translate(id, &[("part", part.label().to_owned())]))
    };
    design.parts.iter().filter_map(warning).collect()
}

fn find_ignored(scenario: &Scenario) -> Vec<String> {
    let design = &scenario.design().unwrap_or_default();
    let mut warnings = Vec::new();
    for part in &design.parts {
        let place = Place { design, part, duration: scenario.duration };
        let Some(decl) = designs().find(&part.system) else { continue };
        let title = ("part", part.label().to_owned());
        if !place.is_active() {
            // The parts behind this one would only repeat its warning.
            if !place.has_senders() && !place.receivers().is_empty() && decl.category != Category::Processor {
                warnings.push(translate("design-part-unreached", &[title]));
            }
            continue;
        }
        if !part.params.is_empty() {
            let decls = designs().params(part);
            let settings = Settings { place, step: None, decls: &decls, values: &part.params };
            let texts = match &decl.pattern {
                Some(pattern) => {
                    settings.warnings(registry::capabilities(pattern, &decl.algorithm.id).as_part.ignored)
                }
                None => settings.warnings(rules::of_category(decl.category)),
            };
            for text in texts {
                warnings.push(translate("design-part-text", &[title.clone(), ("text", text)]));
            }
        }
        for endpoint in &part.endpoints {
            let decls = designs().endpoint_params(part);
            let settings = Settings { place, step: None, decls: &decls, values: &endpoint.params };
            for text in settings.warnings(rules::ENDPOINT) {
                let args = [("part", format!("{}, {}", part.label(), endpoint.name)), ("text", text)];
                warnings.push(translate("design-part-text", &args));
            }
        }
        let tree = part.step_tree();
        for (path, step) in &tree {
            let decls = designs().step_params();
            let settings = Settings { place, step: Some(step), decls, values: &step.params };
            let idle = idle_step(place, &tree, path).map(|id| translate(id, &[]));
            for text in idle.into_iter().chain(settings.warnings(rules::STEP)) {
                let args = [title.clone(), ("step", part.step_label(path)), ("text", text)];
                warnings.push(translate("design-step-text", &args));
            }
        }
    }
    warnings
}

/// Returns the id of a warning if a step never runs, or if nothing uses its result.
fn idle_step(place: Place<'_>, tree: &[(StepPath, &Step)], path: &StepPath) -> Option<&'static str> {
    let part = place.part;
    let step = place.part.step(path)?;
    let is_write = path.endpoint.and_then(|index| is_write_endpoint(&part.endpoints[index].name));
    let mut earlier = tree.iter().filter(|(at, _)| part.is_result_visible(at, path)).map(|(_, step)| *step);
    let has = |step: &Step, id: &str, value: &str| step.params.get(id).is_some_and(|other| other == value);
    let is_used = |condition: &str| {
        tree.iter().any(|(at, later)| has(later, "when", condition) && part.is_result_visible(path, at))
    };
    let survives_failure = |step: &Step| step.kind.is_lookup() || has(step, "on_failure", "continue");
    Some(match step.kind {
        StepKind::Consume => return None,
        kind if kind.is_group() && step.steps.is_empty() => "design-step-empty-group",
        _ if is_write.is_some_and(|is_write| has(step, "when", if is_write { "read" } else { "write" })) => {
            "design-step-other-method"
        }
        _ if has(step, "when", "write") && place.gets_only_reads() => "design-step-no-writes",
        _ if has(step, "when", "read") && place.gets_only_writes() => "design-step-no-reads",
        _ if has(step, "when", "error") && !earlier.any(survives_failure) => "design-step-no-errors",
        StepKind::LookAside if !is_used("miss") && !is_used("marked") => "design-step-unused-lookup",
        _ => return None,
    })
}

/// The settings of a part or of one of its steps.
#[derive(Clone, Copy)]
struct Settings<'a> {
    place: Place<'a>,
    step: Option<&'a Step>,
    decls: &'a [ParamDecl],
    values: &'a Params,
}

impl<'a> Settings<'a> {
    fn warnings(self, rules: &[Rule<impl Test>]) -> Vec<String> {
        let warning = |decl: &ParamDecl| {
            if decl.values_equal(self.values.get(&decl.id)?, &decl.default) {
                return None;
            }
            let mut rules = rules.iter().filter(|(ids, _)| covers(ids, &decl.id));
            let (id, mut args) = rules.find_map(|(_, condition)| self.explain(condition))?;
            args.push(("setting", self.name(&decl.id)));
            Some(translate(id, &args))
        };
        self.decls.iter().filter_map(warning).collect()
    }

    /// If the condition holds, returns the id and the arguments of the message that says so.
    fn explain(
        self,
        condition: &Condition<impl Test>,
    ) -> Option<(&'static str, Vec<(&'static str, String)>)> {
        let because_of =
            |id: &str| ("design-ignored-value", vec![("other", self.name(id)), ("value", self.text(id))]);
        match *condition {
            Condition::Off(id) => self.is_off(id).then(|| because_of(id)),
            Condition::Is { setting: id, values } => {
                values.split(' ').any(|value| value == self.text(id)).then(|| because_of(id))
            }
            Condition::AllOff(ids) => ids.split(' ').all(|id| self.is_off(id)).then(|| {
                let names: Vec<String> = ids.split(' ').map(|id| self.name(id)).collect();
                ("design-ignored-all-off", vec![("others", names.join(", "))])
            }),
            Condition::Both(first, second) => self.explain(second).and_then(|_| self.explain(first)),
            Condition::Because(id, test) => test.holds(self).then(|| (id, Vec::new())),
        }
    }

    fn decl(self, id: &str) -> Option<&'a ParamDecl> {
        self.decls.iter().find(|decl| decl.id == id)
    }

    fn value(self, id: &str) -> &'a Value {
        self.values.get(id).or(self.decl(id).map(|decl| &decl.default)).unwrap_or(&Value::Null)
    }

    /// Returns a setting's value as a document has it, without quotes.
    fn text(self, id: &str) -> String {
        let value = self.value(id);
        value.as_str().map_or_else(|| json::compact(value), str::to_owned)
    }

    fn is_off(self, id: &str) -> bool {
        let zeros = [false.into(), 0.into(), "0s".into()];
        self.decl(id).is_some_and(|decl| zeros.iter().any(|zero| decl.values_equal(self.value(id), zero)))
    }

    /// Returns a setting's label together with its id, because the page shows one and documents have the other.
    fn name(self, id: &str) -> String {
        let label = self.decl(id).map_or(id, |decl| &decl.label);
        translate("design-setting-name", &[("label", label.to_owned()), ("id", id.to_owned())])
    }
}
