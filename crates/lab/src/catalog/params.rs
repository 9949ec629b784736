//! Converts parameter values and distributions between their form in documents and their form in the simulator.

use netsplit_scenario::catalogue::{Control, ParamDecl, ParamKind};
use netsplit_scenario::{Distribution, Duration, ParamValue, to_value};
use netsplit_sim::declare::{Kind, Param, Settings, Value};
use netsplit_sim::distribution::Distribution as Law;
use serde_json::Value as Json;

pub(super) fn declare_param(param: &Param) -> ParamDecl {
    let (kind, default, control) = match param.kind {
        Kind::Bool(default) => (ParamKind::Bool, Json::from(default), Control::Switch),
        Kind::Int(default, min, max) => {
            let control = if max - min <= 200 { Control::Slider { log: false } } else { Control::Number };
            (ParamKind::Int { min, max }, Json::from(default), control)
        }
        Kind::Real(default, min, max) => {
            let log = min > 0.0 && max / min > 1000.0;
            (ParamKind::Real { min, max }, Json::from(default), Control::Slider { log })
        }
        Kind::Duration(default, min, max) => (
            ParamKind::Duration { min: Duration(min), max: Duration(max) },
            to_value(&Duration(default)),
            Control::Slider { log: true },
        ),
        Kind::Choice(options) => {
            let owned = options.iter().map(|(id, label)| ((*id).to_owned(), (*label).to_owned())).collect();
            let control = if options.len() <= 3 { Control::Segmented } else { Control::Select };
            (ParamKind::Choice { options: owned }, Json::from(options.first().map_or("", |o| o.0)), control)
        }
        Kind::Law(law, max) => {
            let law = spread(&law.distribution());
            (ParamKind::Distribution { max: Duration(max) }, law, Control::Distribution)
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

/// A value as a document says it.
pub(super) fn value_to_json(value: &Value) -> Json {
    match value {
        Value::Bool(value) => Json::from(*value),
        Value::Int(value) => Json::from(*value),
        Value::Real(value) => Json::from(*value),
        Value::Duration(span) => to_value(&Duration(*span)),
        Value::Choice(id) => Json::from(*id),
        Value::Law(law) => spread(law),
    }
}

/// Settings by a table: the declared defaults, then what each of `layers` says.
#[must_use]
pub fn resolve_settings(table: &[Param], layers: &[&netsplit_scenario::Params]) -> Settings {
    let mut settings = Settings::defaults(table);
    for declared in table {
        let decl = declare_param(declared);
        for layer in layers {
            let Some(read) = layer.get(declared.id).and_then(|value| decl.read(value)) else { continue };
            if let Some(value) = value(declared, read) {
                // The id is from the table that the settings were made of.
                let _ = settings.set(declared.id, value);
            }
        }
    }
    settings
}

fn value(declared: &Param, read: ParamValue) -> Option<Value> {
    Some(match (read, declared.kind) {
        (ParamValue::Bool(value), Kind::Bool(_)) => Value::Bool(value),
        (ParamValue::Int(value), Kind::Int(_, min, max)) => Value::Int(value.clamp(min, max)),
        (ParamValue::Real(value), Kind::Real(_, min, max)) => Value::Real(value.clamp(min, max)),
        (ParamValue::Duration(value), Kind::Duration(_, min, max)) => {
            Value::Duration(value.0.clamp(min, max))
        }
        (ParamValue::Text(text), Kind::Choice(options)) => {
            Value::Choice(options.iter().find(|(id, _)| *id == text)?.0)
        }
        (ParamValue::Distribution(law), Kind::Law(..)) => Value::Law(to_sim_distribution(&law)),
        _ => return None,
    })
}

/// The laws that a declaration can hold, as a document says them. Any other is null, which the check of the catalogue
/// refuses.
fn spread(law: &Law) -> Json {
    to_value(&match law {
        Law::Constant(span) => Distribution::Constant(Duration(*span)),
        Law::Uniform { min, max } => Distribution::Uniform { min: Duration(*min), max: Duration(*max) },
        Law::Exponential { mean } => Distribution::Exponential { mean: Duration(*mean) },
        Law::LogNormal { median, sigma } => {
            Distribution::LogNormal { median: Duration(*median), sigma: *sigma }
        }
        _ => return Json::Null,
    })
}

/// A document's distribution as the engine's.
#[must_use]
pub fn to_sim_distribution(law: &Distribution) -> Law {
    match law {
        Distribution::Constant(span) => Law::Constant(span.0),
        Distribution::Uniform { min, max } => Law::Uniform { min: min.0, max: max.0 },
        Distribution::Normal { mean, sd } => Law::Normal { mean: mean.0, sd: sd.0 },
        Distribution::LogNormal { median, sigma } => Law::LogNormal { median: median.0, sigma: *sigma },
        Distribution::Exponential { mean } => Law::Exponential { mean: mean.0 },
        Distribution::Pareto { scale, shape } => Law::Pareto { scale: scale.0, shape: *shape },
        Distribution::Mixture { parts } => {
            Law::Mixture(parts.iter().map(|part| (part.weight, to_sim_distribution(&part.of))).collect())
        }
        Distribution::Empirical { quantiles } => Law::Empirical(quantiles.iter().map(|q| q.0).collect()),
    }
}

/// Spans (ns) that stand for a law, at equal steps of probability, the shortest first.
#[must_use]
pub fn quantiles(law: &Distribution) -> Vec<u64> {
    const STEPS: u64 = 1000;
    let law = to_sim_distribution(law);
    let word = |step: u64| (u64::MAX / STEPS) * step + u64::MAX / (2 * STEPS);
    let mut spans: Vec<u64> = (0..STEPS).map(|step| law.sample(word(step))).collect();
    netsplit_sim::small::sort_by_key(&mut spans, |span| *span);
    spans
}
