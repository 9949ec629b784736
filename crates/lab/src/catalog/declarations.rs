//! What there is to choose from: the tables of the engine and of the algorithms, joined into the catalogue that
//! documents are validated against.

use std::sync::OnceLock;

use netsplit_protocols::aliases::Alias;
use netsplit_protocols::operations::Object;
use netsplit_protocols::registry::{self, Algorithm, Hues, Preset, PresetValue};
pub use netsplit_protocols::registry::{ASKED, folder};
use netsplit_scenario::catalogue::{
    ActionDecl, AlgorithmDecl, Catalogue, Control, FaultDecl, NodeCount, NodeUse, OPERATIONS, ParamDecl,
    ParamKind, PatternDecl, PresetDecl, PresetValueDecl, RoleCount, RoleDecl, TargetKind,
};
use netsplit_scenario::product::{AliasDecl, ProductDecl, ProductNames};
use netsplit_scenario::{
    Distribution, Duration, LazyAlgorithm, Mode, ParamValue, Scenario, Transport, declarations, to_value,
};
use netsplit_sim::declare::{Kind, NodeRole, Param, Settings, Value};
use netsplit_sim::distribution::Distribution as Law;
use netsplit_sim::fault::{FAULTS, Target};
use netsplit_sim::network::Transport as Links;
use serde_json::Value as Json;

use crate::called;
use crate::promised;
use crate::text;

/// What a number of some algorithm is called: as its series is, with the chart that it shares with others; one that is no
/// series has a name of its own.
pub(crate) fn value_label(id: &str) -> String {
    let mut all =
        registry::algorithms().flat_map(|algorithm| algorithm.series.iter().map(move |it| (algorithm, it)));
    match all.find(|(_, series)| series.id == id) {
        Some((algorithm, series)) if series.chart.is_empty() => called::series(algorithm, series),
        Some((algorithm, series)) => {
            let chart = text::say(&format!("chart-{}", series.chart), &[]);
            format!("{chart}, {}", called::series(algorithm, series))
        }
        None => text::say(&format!("value-{}", id.replace('_', "-")), &[]),
    }
}

/// The engine's semantics number: raised whenever the trace of an unchanged scenario changes.
pub const ENGINE_SEMANTICS: u32 = 5;

/// Everything that there is to choose from.
#[must_use]
pub fn catalogue() -> Catalogue {
    shared().clone()
}

/// The same, made once.
#[must_use]
pub fn shared() -> &'static Catalogue {
    static CATALOGUE: OnceLock<Catalogue> = OnceLock::new();
    CATALOGUE.get_or_init(|| Catalogue {
        engine: ENGINE_SEMANTICS,
        patterns: registry::PATTERNS
            .iter()
            .map(|pattern| PatternDecl {
                id: pattern.id.to_owned(),
                label: called::pattern(pattern.id),
                algorithms: netsplit_protocols::registry::algorithms_of(pattern)
                    .map(|known| {
                        LazyAlgorithm::new(known.id, || algorithm(known)).with_names(|| product_names(known))
                    })
                    .collect(),
            })
            .collect(),
        network: worded_alike("network", declarations::network()),
        workload: worded_alike("workload", declarations::workload()),
        faults: FAULTS
            .iter()
            .map(|fault| FaultDecl {
                kind: fault.id.to_owned(),
                label: called::fault(fault.id),
                help: text::say(&format!("fault-{}.help", fault.id.replace('_', "-")), &[]),
                target: match fault.target {
                    Target::Node => TargetKind::Node,
                    Target::Link => TargetKind::Link,
                    Target::Groups => TargetKind::Groups,
                    Target::Message => TargetKind::Message,
                    Target::Traffic => TargetKind::None,
                },
                has_duration: fault.lasts,
                params: worded_alike(
                    &format!("fault-{}", fault.id),
                    fault.params.iter().map(param).collect(),
                ),
            })
            .collect(),
    })
}

/// A scenario to begin with: the system's own defaults under a load that shows something.
#[must_use]
pub fn default_scenario(pattern: &str, algorithm: &str) -> Scenario {
    let mut scenario = Scenario::new(pattern, algorithm);
    let start = registry::find(pattern, algorithm).map_or(Algorithm::PLAIN.start, |known| known.start);
    for (param, value) in start.params {
        scenario.system.params.insert((*param).to_owned(), said_as(value));
    }
    if start.rate > 0.0 {
        scenario.workload.mode = Mode::Open;
        scenario.workload.rate = start.rate;
    } else {
        scenario.workload.think = Distribution::Exponential { mean: Duration(20_000_000) };
    }
    scenario
}

/// The transport that `auto` means for an algorithm.
#[must_use]
pub fn transport(algorithm: &Algorithm) -> Transport {
    match algorithm.transport {
        Links::Datagram => Transport::Datagram,
        Links::Stream => Transport::Stream,
    }
}

/// Whether hues tell shards apart in a run of this scenario, and not terms.
#[must_use]
pub fn hues_are_shards(scenario: &Scenario) -> bool {
    let system = &scenario.system;
    registry::find(&system.pattern, &system.algorithm).is_some_and(|known| known.hues == Hues::Shards)
}

fn algorithm(algorithm: &Algorithm) -> AlgorithmDecl {
    let (min, max, default) = algorithm.nodes;
    AlgorithmDecl {
        id: algorithm.id.to_owned(),
        label: called::name(algorithm),
        summary: called::summary(algorithm),
        instead: (!algorithm.instead.is_empty()).then(|| algorithm.instead.to_owned()),
        semantics: algorithm.semantics,
        nodes: NodeCount { min, max, default },
        transport: transport(algorithm),
        params: algorithm.params.iter().map(|it| worded(algorithm, it)).collect(),
        presets: algorithm
            .presets
            .iter()
            .map(|said| of_its_own(preset(algorithm, said), algorithm))
            .collect(),
        messages: kinds(algorithm).into_iter().map(str::to_owned).collect(),
        former: algorithm.former.iter().map(|(before, _)| (*before).to_owned()).collect(),
        actions: algorithm
            .actions
            .iter()
            .map(|action| ActionDecl {
                kind: action.id.to_owned(),
                label: called::action(algorithm, action),
                help: called::action(algorithm, action),
                node: match (action.id, action.on_node) {
                    (ADD_NODE, _) => NodeUse::New,
                    (_, true) => NodeUse::Required,
                    (_, false) => NodeUse::No,
                },
                params: Vec::new(),
            })
            .collect(),
        operations: operations(algorithm),
        promises: promised::promises(algorithm),
        roles: algorithm.roles.iter().filter(|role| !role.client).map(|r| role(algorithm, r)).collect(),
    }
}

fn product_names(algorithm: &Algorithm) -> ProductNames {
    let product = |(name, preset): &(&str, &str)| ProductDecl {
        name: (*name).to_owned(),
        preset: (*preset).to_owned(),
    };
    let alias = |alias: &Alias| AliasDecl {
        name: alias.name.to_owned(),
        param: alias.param.to_owned(),
        unit: alias.unit.to_owned(),
        values: alias.values.iter().map(|(text, value)| ((*text).to_owned(), said_as(value))).collect(),
        nonzero: alias.nonzero,
    };
    ProductNames {
        products: algorithm.products.iter().map(product).collect(),
        aliases: algorithm.aliases.iter().map(alias).collect(),
    }
}

/// What its kinds of message are called, each name once.
pub(crate) fn kinds(algorithm: &Algorithm) -> Vec<&'static str> {
    let mut names: Vec<&'static str> = Vec::new();
    for kind in algorithm.messages {
        if !names.contains(&kind.label) {
            names.push(kind.label);
        }
    }
    names
}

/// What a person can have clients ask; nothing where that is what [`netsplit_scenario::catalogue::OPERATIONS`] has.
fn operations(algorithm: &Algorithm) -> Vec<String> {
    let offered = |object: &&Object| !object.aside;
    let own = |object: &'static Object| {
        let ids = object.functions.iter().map(|(function, _)| function.id());
        ids.filter(|id| object.is_special() || !OPERATIONS.contains(id))
    };
    let mut all: Vec<String> =
        algorithm.operations.iter().filter(offered).flat_map(own).map(str::to_owned).collect();
    if !all.is_empty() && algorithm.operations.iter().filter(offered).any(|object| !object.is_special()) {
        all.extend(OPERATIONS.map(str::to_owned));
    }
    all
}

/// The action that brings an absent node in.
pub(crate) const ADD_NODE: &str = "add_node";

/// A role is as numerous as the algorithm's parameter named after it ("balancers"); otherwise the role of the
/// servers is as numerous as the system's nodes, and any other exists once.
fn role(algorithm: &Algorithm, role: &NodeRole) -> RoleDecl {
    let counted = |role: &NodeRole| {
        let plural = format!("{}s", role.id);
        algorithm.params.iter().find(|param| param.id == plural)
    };
    let rest = algorithm.roles.iter().filter(|r| !r.client && counted(r).is_none());
    let servers = rest.max_by_key(|r| r.tier).map(|r| r.id);
    RoleDecl {
        id: role.id.to_owned(),
        label: role.id.to_owned(),
        prefix: role.prefix.to_owned(),
        count: if let Some(param) = counted(role) {
            RoleCount::Param(param.id.to_owned())
        } else if Some(role.id) == servers {
            RoleCount::Nodes
        } else {
            RoleCount::Fixed(1)
        },
    }
}

fn worded_alike(of: &str, params: Vec<ParamDecl>) -> Vec<ParamDecl> {
    params.into_iter().map(|decl| called::alike(of, decl)).collect()
}

/// A parameter with what its system calls it.
fn worded(algorithm: &Algorithm, declared: &Param) -> ParamDecl {
    let mut decl = param(declared);
    decl.label = called::param(algorithm, declared);
    decl.help = called::help(algorithm, declared);
    decl.unit = called::unit(algorithm, declared);
    decl.group = called::group(algorithm, declared);
    if let (ParamKind::Choice { options }, Kind::Choice(known)) = (&mut decl.kind, declared.kind) {
        for (option, known) in options.iter_mut().zip(known) {
            option.1 = called::option(algorithm, declared, *known);
        }
    }
    decl
}

fn param(param: &Param) -> ParamDecl {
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

/// A preset without values for parameters that only other algorithms have.
fn of_its_own(mut preset: PresetDecl, algorithm: &Algorithm) -> PresetDecl {
    preset.values.retain(|value| algorithm.params.iter().any(|param| param.id == value.param));
    preset
}

fn preset(algorithm: &Algorithm, preset: &Preset) -> PresetDecl {
    let value = |said: &PresetValue| PresetValueDecl {
        param: said.param.to_owned(),
        value: said_as(&said.value),
        source: said.source.to_owned(),
    };
    PresetDecl {
        id: preset.id.to_owned(),
        label: called::preset(algorithm, preset),
        summary: called::preset_summary(algorithm, preset),
        values: preset.values.iter().map(value).collect(),
    }
}

/// A value as a document says it.
fn said_as(value: &Value) -> Json {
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
pub fn settings(table: &[Param], layers: &[&netsplit_scenario::Params]) -> Settings {
    let mut settings = Settings::defaults(table);
    for declared in table {
        let decl = param(declared);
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
        (ParamValue::Distribution(law), Kind::Law(..)) => Value::Law(distribution(&law)),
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
pub fn distribution(law: &Distribution) -> Law {
    match law {
        Distribution::Constant(span) => Law::Constant(span.0),
        Distribution::Uniform { min, max } => Law::Uniform { min: min.0, max: max.0 },
        Distribution::Normal { mean, sd } => Law::Normal { mean: mean.0, sd: sd.0 },
        Distribution::LogNormal { median, sigma } => Law::LogNormal { median: median.0, sigma: *sigma },
        Distribution::Exponential { mean } => Law::Exponential { mean: mean.0 },
        Distribution::Pareto { scale, shape } => Law::Pareto { scale: scale.0, shape: *shape },
        Distribution::Mixture { parts } => {
            Law::Mixture(parts.iter().map(|part| (part.weight, distribution(&part.of))).collect())
        }
        Distribution::Empirical { quantiles } => Law::Empirical(quantiles.iter().map(|q| q.0).collect()),
    }
}

/// Spans (ns) that stand for a law, at equal steps of probability, the shortest first.
#[must_use]
pub fn quantiles(law: &Distribution) -> Vec<u64> {
    const STEPS: u64 = 1000;
    let law = distribution(law);
    let word = |step: u64| (u64::MAX / STEPS) * step + u64::MAX / (2 * STEPS);
    let mut spans: Vec<u64> = (0..STEPS).map(|step| law.sample(word(step))).collect();
    netsplit_sim::small::sort_by_key(&mut spans, |span| *span);
    spans
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_catalogue_is_sound() {
        let problems = netsplit_scenario::validate::catalogue_problems(shared());
        assert!(problems.is_empty(), "{problems}");
    }

    #[test]
    fn every_number_has_a_name() {
        let mut nameless = std::collections::BTreeSet::new();
        for pattern in &registry::PATTERNS {
            for algorithm in netsplit_protocols::registry::algorithms_of(pattern) {
                let scenario = default_scenario(pattern.id, algorithm.id);
                let mut x = crate::Experiment::open(&scenario).expect("valid");
                x.seek(2_000_000_000);
                let ids = x.report().metrics.own.into_keys();
                nameless.extend(ids.filter(|id| value_label(id).starts_with("value-")));
            }
        }
        assert!(nameless.is_empty(), "{nameless:?}");
    }

    #[test]
    fn presets_speak_of_parameters_that_some_algorithm_has() {
        for pattern in &registry::PATTERNS {
            let has = |id| {
                netsplit_protocols::registry::algorithms_of(pattern)
                    .any(|a| a.params.iter().any(|param| param.id == id))
            };
            let presets =
                netsplit_protocols::registry::algorithms_of(pattern).flat_map(|algorithm| algorithm.presets);
            for value in presets.flat_map(|preset| preset.values) {
                assert!(has(value.param), "{}: {}", pattern.id, value.param);
            }
        }
    }

    #[test]
    fn presets_say_their_values_as_documents_do() {
        let value = |param, value| PresetValue { param, value, source: "x_timeout, https://example.org/x" };
        let values = [
            value("a", Value::Bool(true)),
            value("b", Value::Int(-3)),
            value("c", Value::Real(0.5)),
            value("d", Value::Duration(1_500_000_000)),
            value("e", Value::Choice("best")),
            value("f", Value::Law(Law::Exponential { mean: 2_000_000 })),
        ];
        let values: &'static [PresetValue] = Box::leak(Box::new(values));
        let of = registry::find("load_balancing", "round_robin").expect("registered");
        let made = preset(of, &Preset { id: "nginx", values });
        assert_eq!((made.id.as_str(), made.label.split(' ').next()), ("nginx", Some("NGINX")));
        assert!(made.summary.ends_with('.'), "{}", made.summary);
        let said: Vec<String> = made.values.iter().map(|v| format!("{} {}", v.param, v.value)).collect();
        let law = r#"f {"kind":"exponential","mean":"2ms"}"#;
        assert_eq!(said, ["a true", "b -3", "c 0.5", r#"d "1500ms""#, r#"e "best""#, law]);
        assert_eq!(made.values[0].source, "x_timeout, https://example.org/x");
    }
}
