//! The setting that a sweep varies, and the list of values that the user types for it.

use std::cell::OnceCell;

use netsplit_lab::batch::sweep::{parse_value, split_values, variant};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_lab::scenario::{Scenario, json};
use serde_json::Value;

use crate::session::settings::params;
use crate::ui::util::format;

const MAX_VALUES: usize = 20;

#[derive(Default)]
pub(super) struct Variation {
    /// The settings on offer. A large design has thousands, so they are declared only once.
    settings: OnceCell<Vec<ParamDecl>>,
    /// The setting for the next sweep.
    pub setting: Option<ParamDecl>,
    /// Its values, as typed.
    pub text: String,
    /// Why the last attempt to start failed.
    pub error: Option<String>,
    /// The labels of the setting and of the values that the current results belong to.
    pub labels: Option<(String, Vec<String>)>,
}

impl Variation {
    pub fn settings(&self, scenario: &Scenario) -> &[ParamDecl] {
        self.settings.get_or_init(|| {
            let mut settings = params::system_params(catalog(), scenario).into_owned();
            settings.retain(|decl| !params::is_replaced_by_manifest(scenario, &decl.id));
            settings
        })
    }

    /// Chooses a setting, and suggests values for it.
    pub fn choose(&mut self, scenario: &Scenario, id: &str) {
        self.setting = self.settings(scenario).iter().find(|decl| decl.id == id).cloned();
        self.text =
            self.setting.as_ref().map(|decl| suggestions(scenario, decl).join("; ")).unwrap_or_default();
        self.error = None;
    }

    /// Returns the scenarios to sweep, or records why the values are invalid.
    pub fn apply(&mut self, scenario: &Scenario) -> Option<Vec<Scenario>> {
        let Some(decl) = &self.setting else {
            self.labels = None;
            return Some(vec![scenario.clone()]);
        };
        let result = variants(scenario, decl, &self.text);
        self.error = result.as_ref().err().cloned();
        let (labels, scenarios) = result.ok()?;
        self.labels = Some((decl.label.clone(), labels));
        Some(scenarios)
    }
}

/// All options of a choice, or else the current value with its half and its double.
fn suggestions(scenario: &Scenario, decl: &ParamDecl) -> Vec<String> {
    let current = params::get(scenario, params::Section::System, decl);
    let to_text = |value: Value| match value {
        Value::String(text) => text,
        Value::Number(_) => format::localize_decimal(json::compact(&value).trim_end_matches(".0")),
        _ => json::compact(&value),
    };
    match (&decl.kind, params::to_number(decl, &current)) {
        (ParamKind::Bool, _) => vec!["false".to_owned(), "true".to_owned()],
        (ParamKind::Choice { options }, _) => options.iter().map(|(id, _)| id.clone()).collect(),
        (_, Some(number)) => {
            let mut texts =
                [0.5, 1.0, 2.0].map(|factor| to_text(params::from_number(decl, number * factor))).to_vec();
            texts.retain(|text| params::parse_input(decl, text, "").is_some());
            texts.dedup();
            texts
        }
        _ => vec![to_text(current)],
    }
}

/// The label and the scenario for each value in `text`.
fn variants(
    scenario: &Scenario,
    decl: &ParamDecl,
    text: &str,
) -> Result<(Vec<String>, Vec<Scenario>), String> {
    // Between semicolons, a comma is part of a number.
    let items = split_values(text, if text.contains(';') { ';' } else { ',' });
    if !(2..=MAX_VALUES).contains(&items.len()) {
        return Err(translate("sweep-value-count", &[("max", MAX_VALUES.to_string())]));
    }
    let unit = params::field_text(decl, &params::get(scenario, params::Section::System, decl)).unit;
    let (mut labels, mut scenarios) = (Vec::new(), Vec::new());
    for item in items {
        let value = params::parse_input(decl, item, &unit).unwrap_or_else(|| parse_value(item));
        let label = params::describe_value(decl, &value);
        labels.push(if label.is_empty() || value.is_object() { item.to_owned() } else { label });
        scenarios.push(variant(scenario, &decl.id, value).map_err(|problems| {
            let why = problems.list.first().map(|problem| match problem.accepted.as_str() {
                "" => problem_sentence(&problem.message),
                accepted => format!("{} ({accepted})", problem_sentence(&problem.message)),
            });
            translate("sweep-value-invalid", &[("value", item.to_owned()), ("why", why.unwrap_or_default())])
        })?);
    }
    Ok((labels, scenarios))
}
