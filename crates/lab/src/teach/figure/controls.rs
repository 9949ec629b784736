//! Turns the controls that an author has listed into the values that a reader can choose from.

use netsplit_scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_scenario::figure::{self, Setting};
use netsplit_scenario::{Duration, ParamValue, Scenario, json, to_value};
use netsplit_sim::small;
use netsplit_stage::chart::linear_ticks;
use serde_json::Value;

use super::numbers::with_unit;
use crate::catalog::declarations::catalog;
use crate::catalog::params::quantiles;
use crate::i18n::numbers::{format_duration, format_number};
use crate::i18n::text::translate;

/// The most steps of a linear slider.
const LINEAR_STEPS: usize = 20;
/// A slider is logarithmic if its ends differ by at least this factor. It then has these steps in each decade.
const LOGARITHMIC_RATIO: f64 = 25.0;
const DECADE: [f64; 6] = [1.0, 1.5, 2.0, 3.0, 5.0, 7.0];
/// Unless the author gives its ends, a slider reaches this factor either way from the scenario's value.
const REACH: f64 = 10.0;
const MAX_NODES: f64 = 9.0;
/// An option as short as "all" or "1" means nothing without the setting's name.
const MAX_TERSE_CHARS: usize = 6;

/// The input element for a control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ControlKind {
    /// A few named values.
    Choice,
    /// Off and on, in that order.
    Switch,
    /// Numbers in ascending order.
    Slider,
}

/// A setting with the values that the reader can give it.
#[derive(Clone, Debug)]
pub struct Control {
    /// The input element.
    pub kind: ControlKind,
    /// The setting's name, for the reader.
    pub label: String,
    /// Whether the reader needs the label, because the options do not speak for themselves.
    pub shows_label: bool,
    /// Each option's name and value.
    pub options: Vec<(String, Value)>,
    /// The index of the option with which the figure opens.
    pub initial: usize,
    pub(super) setting: Setting,
}

impl Control {
    /// Returns `None` if the author has listed no values, and the setting's type suggests none.
    pub(super) fn new(control: &figure::Control, scenario: &Scenario) -> Option<Self> {
        let setting = Setting::find(&control.set, scenario, catalog());
        let declaration = setting.declaration(scenario, catalog());
        let current = current_value(&setting, scenario, declaration);
        let (kind, values) = match (&setting, declaration.map(|it| &it.kind)) {
            _ if !control.to.is_empty() => (ControlKind::Choice, control.to.clone()),
            (_, Some(ParamKind::Bool)) => (ControlKind::Switch, vec![false.into(), true.into()]),
            (_, Some(ParamKind::Choice { options })) => {
                (ControlKind::Choice, options.iter().map(|(id, _)| id.as_str().into()).collect())
            }
            _ => (ControlKind::Slider, slider(control, &setting, scenario, declaration, &current)?),
        };
        let setting = match (kind, declaration, setting) {
            // The values come from the declaration, and a product's name may take others.
            (ControlKind::Choice | ControlKind::Switch, Some(param), Setting::Param(_))
                if control.to.is_empty() =>
            {
                Setting::Param(param.id.clone())
            }
            (.., setting) => setting,
        };
        // A value may be a product's word for the one that the scenario has, so it is compared after validation.
        let canonical = |value: &Value| {
            let changed =
                (kind == ControlKind::Choice).then(|| setting.apply(scenario, value, catalog()).ok());
            changed
                .flatten()
                .map_or_else(|| value.clone(), |changed| current_value(&setting, &changed, declaration))
        };
        let canonical: Vec<Value> = values.iter().map(canonical).collect();
        let is_current = |value: &Value| match (number(value, declaration), number(&current, declaration)) {
            (Some(value), Some(current)) if kind == ControlKind::Slider => value >= current * 0.999,
            _ => declaration.map_or(*value == current, |param| param.values_equal(value, &current)),
        };
        let name = |(index, value): (usize, &Value)| {
            let own_label = control.labels.get(index).cloned();
            own_label.unwrap_or_else(|| option_name(value, &canonical[index], &setting, declaration))
        };
        let options: Vec<_> = values.iter().enumerate().map(name).zip(values.iter().cloned()).collect();
        let has_words = declaration.is_some_and(|it| matches!(it.kind, ParamKind::Choice { .. }))
            && options.iter().all(|(name, _)| name.len() > MAX_TERSE_CHARS);
        Some(Self {
            label: Some(control.label.clone()).filter(|it| !it.is_empty()).unwrap_or_else(
                || match &setting {
                    Setting::Algorithm => translate("figure-algorithm", &[]),
                    Setting::Nodes => translate("figure-nodes", &[]),
                    _ => declaration.map_or(&control.set, |param| &param.label).clone(),
                },
            ),
            shows_label: !control.label.is_empty() || !(has_words || setting == Setting::Algorithm),
            options,
            initial: canonical.iter().position(is_current).unwrap_or(0),
            kind,
            setting,
        })
    }
}

/// Returns the setting's value in a scenario, or null if it is unknown.
fn current_value(setting: &Setting, scenario: &Scenario, declaration: Option<&ParamDecl>) -> Value {
    let system = &scenario.system;
    let written = match setting {
        Setting::Algorithm => Some(system.algorithm.as_str().into()),
        Setting::Nodes => {
            catalog().algorithm(&system.pattern, &system.algorithm).map(|it| it.node_count(scenario).into())
        }
        Setting::Seed => Some(to_value(&scenario.seed)),
        Setting::Common(section, id) => to_value(scenario)[section].get(id).cloned(),
        Setting::Param(name) => system.params.get(declaration.map_or(name, |param| &param.id)).cloned(),
    };
    written.or_else(|| declaration.map(|param| param.default.clone())).unwrap_or_default()
}

/// Returns a number, or a duration in ns. A distribution counts as its median.
fn number(value: &Value, declaration: Option<&ParamDecl>) -> Option<f64> {
    match declaration.and_then(|param| param.read(value)) {
        Some(ParamValue::Distribution(distribution)) => {
            let quantiles = quantiles(&distribution);
            Some(quantiles[quantiles.len() / 2] as f64)
        }
        _ => value.as_f64().or_else(|| Some(value.as_str()?.parse::<Duration>().ok()?.0 as f64)),
    }
}

/// Returns the round values between a slider's ends, with the scenario's own value among them.
fn slider(
    control: &figure::Control,
    setting: &Setting,
    scenario: &Scenario,
    declaration: Option<&ParamDecl>,
    current: &Value,
) -> Option<Vec<Value>> {
    let kind = declaration.map(|param| &param.kind);
    let (lowest, highest) = match kind {
        Some(ParamKind::Int { min, max }) => (*min as f64, *max as f64),
        Some(ParamKind::Real { min, max }) => (*min, *max),
        Some(ParamKind::Duration { min, max }) => (min.0 as f64, max.0 as f64),
        Some(ParamKind::Distribution { max }) => (0.0, max.0 as f64),
        None if *setting == Setting::Nodes => {
            let nodes = catalog().algorithm(&scenario.system.pattern, &scenario.system.algorithm)?.nodes;
            (nodes.min.into(), MAX_NODES.clamp(nodes.min.into(), nodes.max.into()))
        }
        _ => (f64::NAN, f64::NAN),
    };
    let current = number(current, declaration);
    let center = current.filter(|value| *value > 0.0 && highest > 1.0 && !lowest.is_nan());
    let end = |given: &Option<Value>, suggested: f64| {
        given.as_ref().map_or(Some(suggested), |it| number(it, declaration))
    };
    let min = end(&control.min, center.map_or(lowest, |center| lowest.max(center / REACH)))?;
    let max = end(&control.max, center.map_or(highest, |center| highest.min(center * REACH)))?;
    if min.partial_cmp(&max) != Some(std::cmp::Ordering::Less) {
        return None;
    }

    let mut steps = if min > 0.0 && max / min >= LOGARITHMIC_RATIO {
        let decades = std::iter::successors(Some(1e-6), |decade| (*decade < max).then_some(decade * 10.0));
        decades.flat_map(|decade| DECADE.map(|step| step * decade)).collect()
    } else {
        linear_ticks(min, max, LINEAR_STEPS)
    };
    steps.extend([min, max].into_iter().chain(current));
    steps.retain(|step| (min..=max).contains(step));
    small::sort_by_key(&mut steps, |step| step.abs().to_bits());
    let is_time = matches!(kind, Some(ParamKind::Duration { .. } | ParamKind::Distribution { .. }))
        || control.min.as_ref().is_some_and(|min| kind.is_none() && min.is_string());
    let is_real = matches!(kind, Some(ParamKind::Real { .. })) || (kind.is_none() && max <= 1.0);
    let to_json = |step: f64| match (is_time, is_real) {
        (true, _) => to_value(&Duration(crate::present::narration::statement::round_to_digits(step as u64))),
        (_, true) => ((step * 1e6).round() / 1e6).into(),
        _ => (step.round() as i64).into(),
    };
    let mut values: Vec<Value> = steps.into_iter().map(to_json).collect();
    values.dedup();
    Some(values)
}

/// Returns the text for one value. `canonical` is the form that it has in a validated scenario.
fn option_name(
    value: &Value,
    canonical: &Value,
    setting: &Setting,
    declaration: Option<&ParamDecl>,
) -> String {
    let written = value.as_str().map_or_else(|| json::compact(value), str::to_owned);
    let label = match (declaration.map(|param| &param.kind), value) {
        (Some(ParamKind::Choice { options }), _) => {
            options.iter().find(|(id, _)| canonical == id && value == id).map(|(_, label)| label.clone())
        }
        _ if *setting == Setting::Algorithm => {
            let mut algorithms = catalog().patterns.iter().flat_map(|pattern| &pattern.algorithms);
            algorithms.find(|algorithm| algorithm.id == written).map(|algorithm| algorithm.label.clone())
        }
        (_, Value::Bool(is_on)) => Some(translate(if *is_on { "figure-on" } else { "figure-off" }, &[])),
        (Some(ParamKind::Real { max, .. }), Value::Number(share))
            if *max <= 1.0 && matches!(setting, Setting::Common(..)) =>
        {
            share.as_f64().map(|share| with_unit(&format_number(100.0 * share), "%"))
        }
        (_, Value::Number(number)) => number.as_f64().map(|number| {
            with_unit(
                &format_number(number),
                declaration.map_or("", |param| param.unit.trim_start_matches('1')),
            )
        }),
        _ => written.parse::<Duration>().ok().map(|duration| format_duration(duration.0)),
    };
    label.unwrap_or(written)
}
