//! Converts parameter values and distributions between their form in documents and their form in the
//! simulator.

use netsplit_scenario::catalogue::{Control, ParamDecl, ParamKind};
use netsplit_scenario::{Distribution, Duration, ParamValue, to_value};
use netsplit_sim::declare::{Kind, Param, Settings, Value};
use netsplit_sim::distribution::{Distribution as SimDistribution, MixtureComponent};
use netsplit_sim::time::Nanos;
use serde_json::Value as Json;

/// Converts a parameter to its catalog form, with untranslated texts and a suitable input control.
pub(super) fn declare_param(param: &Param) -> ParamDecl {
    let (kind, default, control) = match param.kind {
        Kind::Bool(default) => (ParamKind::Bool, Json::from(default), Control::Switch),
        Kind::Int { default, min, max } => {
            let control = if max - min <= 200 { Control::Slider { log: false } } else { Control::Number };
            (ParamKind::Int { min, max }, Json::from(default), control)
        }
        Kind::Real { default, min, max } => {
            let log = min > 0.0 && max / min > 1000.0;
            (ParamKind::Real { min, max }, Json::from(default), Control::Slider { log })
        }
        Kind::Duration { default, min, max } => (
            ParamKind::Duration { min: Duration(min), max: Duration(max) },
            to_value(&Duration(default)),
            Control::Slider { log: true },
        ),
        Kind::Choice(options) => {
            let owned = options.iter().map(|id| ((*id).to_owned(), String::new())).collect();
            let control = if options.len() <= 3 { Control::Segmented } else { Control::Select };
            let default = options.first().copied().unwrap_or_default();
            (ParamKind::Choice { options: owned }, Json::from(default), control)
        }
        Kind::Distribution { default, max } => {
            let default = distribution_to_json(&default.distribution());
            (ParamKind::Distribution { max: Duration(max) }, default, Control::Distribution)
        }
    };
    ParamDecl {
        id: param.id.to_owned(),
        label: param.label.to_owned(),
        help: param.help.to_owned(),
        unit: param.unit.to_owned(),
        group: param.group.to_owned(),
        kind,
        default,
        control,
    }
}

/// Converts a parameter value to its document form.
pub(crate) fn value_to_json(value: &Value) -> Json {
    match value {
        Value::Bool(value) => Json::from(*value),
        Value::Int(value) => Json::from(*value),
        Value::Real(value) => Json::from(*value),
        Value::Duration(duration) => to_value(&Duration(*duration)),
        Value::Choice(id) => Json::from(*id),
        Value::Distribution(distribution) => distribution_to_json(distribution),
    }
}

/// The settings for `params`: their defaults, overridden by each of `layers` in turn. Ignores values that
/// cannot be read.
pub(crate) fn resolve_settings(params: &[Param], layers: &[&netsplit_scenario::Params]) -> Settings {
    let mut settings = Settings::defaults(params);
    for param in params {
        let decl = declare_param(param);
        for layer in layers {
            let Some(parsed) = layer.get(param.id).and_then(|value| decl.read(value)) else { continue };
            if let Some(value) = to_sim_value(param, parsed) {
                // This cannot fail, because the settings were created from the same parameters.
                let _ = settings.set(param.id, value);
            }
        }
    }
    settings
}

/// Converts a parsed value and clamps it to the parameter's range. Returns `None` if its type is wrong.
fn to_sim_value(param: &Param, parsed: ParamValue) -> Option<Value> {
    Some(match (parsed, param.kind) {
        (ParamValue::Bool(value), Kind::Bool(_)) => Value::Bool(value),
        (ParamValue::Int(value), Kind::Int { min, max, .. }) => Value::Int(value.clamp(min, max)),
        (ParamValue::Real(value), Kind::Real { min, max, .. }) => Value::Real(value.clamp(min, max)),
        (ParamValue::Duration(value), Kind::Duration { min, max, .. }) => {
            Value::Duration(value.0.clamp(min, max))
        }
        (ParamValue::Text(text), Kind::Choice(options)) => {
            Value::Choice(options.iter().find(|id| **id == text)?)
        }
        (ParamValue::Distribution(distribution), Kind::Distribution { .. }) => {
            Value::Distribution(to_sim_distribution(&distribution))
        }
        _ => return None,
    })
}

/// Converts a distribution to its document form. Kinds that declarations cannot use become null, which
/// catalog validation rejects.
fn distribution_to_json(distribution: &SimDistribution) -> Json {
    to_value(&match distribution {
        SimDistribution::Constant(duration) => Distribution::Constant(Duration(*duration)),
        SimDistribution::Uniform { min, max } => {
            Distribution::Uniform { min: Duration(*min), max: Duration(*max) }
        }
        SimDistribution::Exponential { mean } => Distribution::Exponential { mean: Duration(*mean) },
        SimDistribution::LogNormal { median, sigma } => {
            Distribution::LogNormal { median: Duration(*median), sigma: *sigma }
        }
        _ => return Json::Null,
    })
}

/// Converts a document's distribution to the simulator's.
pub(crate) fn to_sim_distribution(distribution: &Distribution) -> SimDistribution {
    match distribution {
        Distribution::Constant(duration) => SimDistribution::Constant(duration.0),
        Distribution::Uniform { min, max } => SimDistribution::Uniform { min: min.0, max: max.0 },
        Distribution::Normal { mean, sd } => SimDistribution::Normal { mean: mean.0, sd: sd.0 },
        Distribution::LogNormal { median, sigma } => {
            SimDistribution::LogNormal { median: median.0, sigma: *sigma }
        }
        Distribution::Exponential { mean } => SimDistribution::Exponential { mean: mean.0 },
        Distribution::Pareto { scale, shape } => SimDistribution::Pareto { scale: scale.0, shape: *shape },
        Distribution::Mixture { parts } => SimDistribution::Mixture(
            parts
                .iter()
                .map(|part| MixtureComponent {
                    weight: part.weight,
                    distribution: to_sim_distribution(&part.of),
                })
                .collect(),
        ),
        Distribution::Empirical { quantiles } => {
            SimDistribution::Empirical(quantiles.iter().map(|quantile| quantile.0).collect())
        }
    }
}

/// Returns 1,000 durations that represent a distribution, taken at equal steps of probability and
/// sorted in ascending order.
pub fn quantiles(distribution: &Distribution) -> Vec<Nanos> {
    const STEPS: u64 = 1000;
    let distribution = to_sim_distribution(distribution);
    // The midpoint of each of `STEPS` equal parts of the `u64` range.
    let draw = |step: u64| (u64::MAX / STEPS) * step + u64::MAX / (2 * STEPS);
    let mut durations: Vec<u64> = (0..STEPS).map(|step| distribution.sample(draw(step))).collect();
    netsplit_sim::small::sort_by_key(&mut durations, |duration| *duration);
    durations
}
