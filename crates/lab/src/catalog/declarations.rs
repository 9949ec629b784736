//! What there is to choose from: the tables of the engine and of the algorithms, joined into the catalogue that
//! documents are validated against.

use std::sync::OnceLock;

use netsplit_protocols::aliases::Alias;
use netsplit_protocols::operations::Object;
use netsplit_protocols::registry::{self, Algorithm, Preset, PresetValue};
use netsplit_scenario::catalogue::{
    ActionDecl, AlgorithmDecl, Catalogue, FaultDecl, NodeCount, NodeUse, OPERATIONS, ParamDecl, ParamKind,
    PatternDecl, PresetDecl, PresetValueDecl, RoleCount, RoleDecl, TargetKind,
};
use netsplit_scenario::product::{AliasDecl, ProductDecl, ProductNames};
use netsplit_scenario::{LazyAlgorithm, declarations};
use netsplit_sim::declare::{Kind, NodeRole, Param};
use netsplit_sim::fault::{FAULTS, Target};

use crate::catalog::defaults::default_transport;
use crate::catalog::params::{declare_param, value_to_json};
use crate::catalog::promises::promise_ids;
use crate::i18n::{labels, text};

pub use netsplit_protocols::registry::{ASKED, folder};

/// The engine's semantics number: raised whenever the trace of an unchanged scenario changes.
pub const ENGINE_SEMANTICS: u32 = 5;

/// Everything that there is to choose from.
#[must_use]
pub fn owned_catalog() -> Catalogue {
    catalog().clone()
}

/// The same, made once.
#[must_use]
pub fn catalog() -> &'static Catalogue {
    static CATALOGUE: OnceLock<Catalogue> = OnceLock::new();
    CATALOGUE.get_or_init(|| Catalogue {
        engine: ENGINE_SEMANTICS,
        patterns: registry::PATTERNS
            .iter()
            .map(|pattern| PatternDecl {
                id: pattern.id.to_owned(),
                label: labels::pattern(pattern.id),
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
                label: labels::fault(fault.id),
                help: text::translate(&format!("fault-{}.help", fault.id.replace('_', "-")), &[]),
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
                    fault.params.iter().map(declare_param).collect(),
                ),
            })
            .collect(),
    })
}

fn algorithm(algorithm: &Algorithm) -> AlgorithmDecl {
    let (min, max, default) = algorithm.nodes;
    AlgorithmDecl {
        id: algorithm.id.to_owned(),
        label: labels::system_name(algorithm),
        summary: labels::system_summary(algorithm),
        instead: (!algorithm.instead.is_empty()).then(|| algorithm.instead.to_owned()),
        semantics: algorithm.semantics,
        nodes: NodeCount { min, max, default },
        transport: default_transport(algorithm),
        params: algorithm.params.iter().map(|it| worded(algorithm, it)).collect(),
        presets: algorithm
            .presets
            .iter()
            .map(|said| of_its_own(preset(algorithm, said), algorithm))
            .collect(),
        messages: message_labels(algorithm).into_iter().map(str::to_owned).collect(),
        former: algorithm.former.iter().map(|(before, _)| (*before).to_owned()).collect(),
        actions: algorithm
            .actions
            .iter()
            .map(|action| ActionDecl {
                kind: action.id.to_owned(),
                label: labels::action(algorithm, action),
                help: labels::action(algorithm, action),
                node: match (action.id, action.on_node) {
                    (ADD_NODE, _) => NodeUse::New,
                    (_, true) => NodeUse::Required,
                    (_, false) => NodeUse::No,
                },
                params: Vec::new(),
            })
            .collect(),
        operations: operations(algorithm),
        promises: promise_ids(algorithm),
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
        values: alias.values.iter().map(|(text, value)| ((*text).to_owned(), value_to_json(value))).collect(),
        nonzero: alias.nonzero,
    };
    ProductNames {
        products: algorithm.products.iter().map(product).collect(),
        aliases: algorithm.aliases.iter().map(alias).collect(),
    }
}

/// What its kinds of message are called, each name once.
pub(crate) fn message_labels(algorithm: &Algorithm) -> Vec<&'static str> {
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
    params.into_iter().map(|decl| labels::localize_common_param(of, decl)).collect()
}

/// A parameter with what its system calls it.
fn worded(algorithm: &Algorithm, declared: &Param) -> ParamDecl {
    let mut decl = declare_param(declared);
    decl.label = labels::param(algorithm, declared);
    decl.help = labels::param_help(algorithm, declared);
    decl.unit = labels::param_unit(algorithm, declared);
    decl.group = labels::param_group(algorithm, declared);
    if let (ParamKind::Choice { options }, Kind::Choice(known)) = (&mut decl.kind, declared.kind) {
        for (option, known) in options.iter_mut().zip(known) {
            option.1 = labels::param_option(algorithm, declared, *known);
        }
    }
    decl
}

/// A preset without values for parameters that only other algorithms have.
fn of_its_own(mut preset: PresetDecl, algorithm: &Algorithm) -> PresetDecl {
    preset.values.retain(|value| algorithm.params.iter().any(|param| param.id == value.param));
    preset
}

fn preset(algorithm: &Algorithm, preset: &Preset) -> PresetDecl {
    let value = |said: &PresetValue| PresetValueDecl {
        param: said.param.to_owned(),
        value: value_to_json(&said.value),
        source: said.source.to_owned(),
    };
    PresetDecl {
        id: preset.id.to_owned(),
        label: labels::preset(algorithm, preset),
        summary: labels::preset_summary(algorithm, preset),
        values: preset.values.iter().map(value).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::declare::Value;
    use netsplit_sim::distribution::Distribution as Law;

    #[test]
    fn the_catalogue_is_sound() {
        let problems = netsplit_scenario::validate::catalogue_problems(catalog());
        assert!(problems.is_empty(), "{problems}");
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
