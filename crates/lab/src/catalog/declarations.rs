//! Builds the catalog of patterns, algorithms, parameters and faults that documents are validated against.
//!
//! The simulator and the systems declare these in static tables. This module converts the tables to the
//! scenario crate's types, and adds translated labels.
//!
//! A *pattern* is a family of algorithms that solve the same problem, such as leader election.

use std::sync::OnceLock;

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::aliases::Alias;
use netsplit_protocols::operations::Object;
use netsplit_protocols::parts::capabilities::Capabilities;
use netsplit_protocols::registry::{
    self, Algorithm, IndexEntry, Preset, PresetValue, ProductName, ServerCount,
};
use netsplit_protocols::systems::maelstrom;
use netsplit_scenario::catalogue::{
    ActionDecl, AlgorithmDecl, Catalogue, FaultDecl, NodeCount, NodeUse, OPERATIONS, ParamDecl, ParamKind,
    PatternDecl, PresetDecl, PresetValueDecl, RoleCount, RoleDecl, TargetKind,
};
use netsplit_scenario::limits::RunLimits;
use netsplit_scenario::product::{AliasDecl, ProductDecl, ProductNames};
use netsplit_scenario::{Duration, LazyAlgorithm, Scenario, declarations};
use netsplit_sim::declare::{Kind, NodeRole, Param};
use netsplit_sim::fault::{self, FaultType};
use netsplit_sim::history::Function;

use crate::catalog::action_params;
use crate::catalog::defaults::default_transport;
use crate::catalog::design::designs;
use crate::catalog::directives;
use crate::catalog::params::{declare_param, resolve_settings, value_to_json};
use crate::catalog::promises::promise_ids;
use crate::i18n::{labels, text};

// Re-exported for frontends, which do not depend on the registry.
pub use netsplit_protocols::registry::{capabilities, folder, index as algorithm_index};

/// The version of the simulator's behavior. Increment it whenever the trace of an unchanged scenario changes.
pub(crate) const ENGINE_SEMANTICS: u32 = 8;

/// Returns whether the engine with this semantics number runs a scenario as the current engine does.
pub(crate) fn runs_as_current_engine(engine: u32, scenario: &Scenario) -> bool {
    let mut faults = scenario.faults.iter().chain(scenario.branches.iter().flat_map(|branch| &branch.faults));
    // Engine 6 changed restarts, and engine 7 changed TCP after a power cut. Recorded processes exchange datagrams.
    let has_power_cut =
        faults.clone().any(|fault| fault.params.get("host").is_some_and(|host| *host == true));
    // Before engine 8, an append ran as a write.
    let branch_operations = scenario.branches.iter().flat_map(|branch| &branch.operations);
    let has_append =
        scenario.operations.iter().chain(branch_operations).any(|it| it.f == Function::Append.id());
    let oldest_equivalent = if has_append {
        8
    } else if has_power_cut && scenario.system.recording.is_none() {
        7
    } else if faults.any(|fault| fault.kind == FaultType::Restart.id()) {
        6
    } else {
        5
    };
    (oldest_equivalent..=ENGINE_SEMANTICS).contains(&engine)
}

/// Returns the capabilities of the scenario's system.
pub fn capabilities_of(scenario: &Scenario) -> &'static Capabilities {
    registry::capabilities(&scenario.system.pattern, &scenario.system.algorithm)
}

/// The id of the action that starts a spare node.
pub(crate) const ADD_NODE: &str = "add_node";

/// An owned copy of [`catalog`].
pub fn owned_catalog() -> Catalogue {
    catalog().clone()
}

/// The catalog, which is built on first use. Each algorithm's details are built only when they are needed.
pub fn catalog() -> &'static Catalogue {
    static CATALOG: OnceLock<Catalogue> = OnceLock::new();
    CATALOG.get_or_init(|| Catalogue {
        engine: ENGINE_SEMANTICS,
        patterns: registry::PATTERNS.iter().map(|pattern| declare_pattern(pattern.id)).collect(),
        network: localize_common_params("network", declarations::network()),
        workload: localize_common_params("workload", declarations::workload()),
        faults: declare_faults(),
        load_designs: Some(|| on_demand!(part::DESIGN, designs())),
        load_code: Some(code_pattern),
    })
}

fn code_pattern() -> &'static PatternDecl {
    static PATTERN: OnceLock<PatternDecl> = OnceLock::new();
    PATTERN.get_or_init(|| declare_pattern(maelstrom::CODE.id))
}

pub(super) fn declare_pattern(id: &str) -> PatternDecl {
    let algorithms = registry::index().filter(|entry| entry.pattern == id).map(lazy_algorithm).collect();
    PatternDecl { id: id.to_owned(), label: labels::pattern(id), algorithms }
}

fn declare_faults() -> Vec<FaultDecl> {
    FaultType::universal()
        .map(|fault| FaultDecl {
            kind: fault.id().to_owned(),
            label: labels::fault(fault.id()),
            help: text::translate(&format!("fault-{}.help", fault.id().replace('_', "-")), &[]),
            target: match fault.target() {
                fault::TargetKind::Node => TargetKind::Node,
                fault::TargetKind::Link => TargetKind::Link,
                fault::TargetKind::Groups => TargetKind::Groups,
                fault::TargetKind::Message => TargetKind::Message,
                fault::TargetKind::Traffic => TargetKind::None,
            },
            has_duration: fault.has_duration(),
            params: localize_common_params(
                &format!("fault-{}", fault.id()),
                fault.params().iter().map(declare_param).collect(),
            ),
        })
        .collect()
}

fn lazy_algorithm(entry: &'static IndexEntry) -> LazyAlgorithm {
    LazyAlgorithm::new(entry.id, || declare_algorithm(entry.record()))
        .with_names(|| product_names(entry.record()))
        .with_directives(directives::of_algorithm)
        .with_server_names(|params, nodes| server_names(entry.record(), params, nodes))
}

fn server_names(
    algorithm: &Algorithm,
    params: &netsplit_scenario::Params,
    nodes: u32,
) -> Option<Vec<String>> {
    let number_servers = registry::capabilities(algorithm.pattern.id, algorithm.id).server_numbers?;
    let numbers = number_servers(&resolve_settings(algorithm.params, &[params]), nodes);
    Some(numbers.iter().map(|number| format!("{}{number}", algorithm.roles[0].prefix)).collect())
}

pub(super) fn declare_algorithm(algorithm: &Algorithm) -> AlgorithmDecl {
    let ServerCount { min, max, default } = algorithm.nodes;
    let capabilities = registry::capabilities(algorithm.pattern.id, algorithm.id);
    AlgorithmDecl {
        id: algorithm.id.to_owned(),
        label: labels::system_name(algorithm),
        summary: labels::system_summary(algorithm),
        // The id of the algorithm that supersedes this one, if any.
        superseded_by: algorithm.superseded_by.map(str::to_owned),
        semantics: algorithm.semantics,
        nodes: NodeCount { min, max, default },
        transport: default_transport(algorithm),
        limits: RunLimits {
            accepts_clients: capabilities.accepts_clients,
            accepts_operations: capabilities.accepts_operations,
            allows_twins: capabilities.allows_twins,
            max_duration: Duration(capabilities.max_duration),
            default_duration: capabilities.default_duration.map(Duration),
        },
        params: algorithm.params.iter().map(|param| localized_param(algorithm, param)).collect(),
        presets: algorithm
            .presets
            .iter()
            .map(|preset| without_unknown_params(declare_preset(algorithm, preset), algorithm))
            .collect(),
        messages: message_labels(algorithm).into_iter().map(str::to_owned).collect(),
        // The old names of message kinds, which documents may still use.
        former: algorithm.former.iter().map(|message| (message.name).to_owned()).collect(),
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
                params: action.params.iter().map(action_params::declare).collect(),
            })
            .collect(),
        operations: manual_operations(algorithm),
        promises: promise_ids(algorithm),
        roles: algorithm
            .roles
            .iter()
            .filter(|role| is_server_role(role))
            .map(|role| declare_role(algorithm, role))
            .collect(),
    }
}

/// The real products that an algorithm models, and their names for its parameters.
pub(super) fn product_names(algorithm: &Algorithm) -> ProductNames {
    let product = |product: &ProductName| ProductDecl {
        name: product.name.to_owned(),
        preset: product.preset.unwrap_or_default().to_owned(),
    };
    let alias = |alias: &Alias| AliasDecl {
        name: alias.name.to_owned(),
        param: alias.param.to_owned(),
        unit: alias.unit.to_owned(),
        values: alias.values.iter().map(|(text, value)| ((*text).to_owned(), value_to_json(value))).collect(),
        unlisted: alias.unlisted.map(value_to_json),
        nonzero: alias.nonzero,
    };
    let has_param = |alias: &&Alias| algorithm.params.iter().any(|param| param.id == alias.param);
    let declared = |is_default: bool| {
        algorithm
            .aliases
            .iter()
            .filter(has_param)
            .filter(|it| it.is_default == is_default)
            .map(alias)
            .collect()
    };
    ProductNames {
        products: algorithm.products.iter().map(product).collect(),
        aliases: declared(false),
        defaults: declared(true),
    }
}

/// The distinct labels of an algorithm's message kinds.
pub(crate) fn message_labels(algorithm: &Algorithm) -> Vec<&'static str> {
    let mut names: Vec<&'static str> = Vec::new();
    for kind in algorithm.messages {
        if !names.contains(&kind.label) {
            names.push(kind.label);
        }
    }
    names
}

/// The ids of the operations that a user can issue. An empty list means the default, [`OPERATIONS`].
fn manual_operations(algorithm: &Algorithm) -> Vec<String> {
    // An *object* is a data type that the system offers, such as a register or a queue. `aside` marks
    // background objects, which users cannot call, and `is_special` those other than registers and plain
    // requests.
    let client_objects = || algorithm.operations.iter().filter(|object| !object.is_background);
    let extra_ids = |object: &'static Object| {
        let ids = object.functions.iter().map(|(function, _)| function.id());
        ids.filter(|id| object.is_special() || !OPERATIONS.contains(id))
    };
    let mut ids: Vec<String> = client_objects().flat_map(extra_ids).map(str::to_owned).collect();
    // A list that is not empty replaces the default, so it has to repeat the default operations.
    if !ids.is_empty() && client_objects().any(|object| !object.is_special()) {
        ids.extend(OPERATIONS.map(str::to_owned));
    }
    ids
}

/// Whether the nodes with this role are servers. Maelstrom's services, which have no name prefix, are not.
pub(crate) fn is_server_role(role: &NodeRole) -> bool {
    !role.client && !role.prefix.is_empty()
}

/// Declares a role and works out how many nodes have it.
///
/// A parameter named after the role's plural, such as `balancers`, sets the count. Among the other roles, the
/// one in the highest tier has `system.nodes` nodes, and the rest have one each.
fn declare_role(algorithm: &Algorithm, role: &NodeRole) -> RoleDecl {
    let count_param = |role: &NodeRole| {
        let plural = format!("{}s", role.id);
        algorithm.params.iter().find(|param| param.id == plural)
    };
    let roles_without_param =
        algorithm.roles.iter().filter(|role| !role.client && count_param(role).is_none());
    let main_role = roles_without_param.max_by_key(|role| role.tier).map(|role| role.id);
    RoleDecl {
        id: role.id.to_owned(),
        label: role.id.to_owned(),
        prefix: role.prefix.to_owned(),
        count: if let Some(param) = count_param(role) {
            RoleCount::Param(param.id.to_owned())
        } else if Some(role.id) == main_role {
            RoleCount::Nodes
        } else {
            RoleCount::Fixed(1)
        },
    }
}

/// Translates parameters that all systems share. `section` is the prefix of their message ids.
fn localize_common_params(section: &str, params: Vec<ParamDecl>) -> Vec<ParamDecl> {
    params.into_iter().map(|decl| labels::localize_common_param(section, decl)).collect()
}

/// Declares a parameter with the algorithm's translated texts.
fn localized_param(algorithm: &Algorithm, param: &Param) -> ParamDecl {
    let mut decl = declare_param(param);
    decl.label = labels::param(algorithm, param);
    decl.help = labels::param_help(algorithm, param);
    decl.unit = labels::param_unit(algorithm, param);
    decl.group = labels::param_group(algorithm, param);
    if let (ParamKind::Choice { options }, Kind::Choice(declared_options)) = (&mut decl.kind, param.kind) {
        for ((_, label), option) in options.iter_mut().zip(declared_options) {
            *label = labels::param_option(algorithm, param, option);
        }
    }
    decl
}

/// Removes the values for parameters that the algorithm lacks. They occur because algorithms can share a
/// preset.
fn without_unknown_params(mut preset: PresetDecl, algorithm: &Algorithm) -> PresetDecl {
    preset.values.retain(|value| algorithm.params.iter().any(|param| param.id == value.param));
    preset
}

pub(super) fn declare_preset_value(value: &PresetValue) -> PresetValueDecl {
    PresetValueDecl {
        param: value.param.to_owned(),
        value: value_to_json(&value.value),
        source: value.source.to_owned(),
    }
}

fn declare_preset(algorithm: &Algorithm, preset: &Preset) -> PresetDecl {
    PresetDecl {
        id: preset.id.to_owned(),
        label: labels::preset(algorithm, preset),
        summary: labels::preset_summary(algorithm, preset),
        values: preset.values.iter().map(declare_preset_value).collect(),
    }
}

/// Returns the first of a parameter's exact names, such as `min.insync.replicas`.
pub fn real_name<'a>(names: &'a ProductNames, param: &str) -> Option<&'a str> {
    exact_names(names, param).next()
}

/// Returns the products' names for a parameter that set nothing else and take the same values.
pub(crate) fn exact_names<'a>(names: &'a ProductNames, param: &str) -> impl Iterator<Item = &'a str> {
    let is_exact = move |alias: &&AliasDecl| {
        let sets_others = names.aliases.iter().any(|other| other.name == alias.name && other.param != param);
        alias.param == param && !sets_others && (alias.values.is_empty() || alias.name == param)
    };
    names.aliases.iter().filter(is_exact).map(|alias| alias.name.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::declare::Value;
    use netsplit_sim::distribution::Distribution;

    #[test]
    fn preset_values_use_the_document_format() {
        let value = |param, value| PresetValue { param, value, source: "x_timeout, https://example.org/x" };
        let values = [
            value("a", Value::Bool(true)),
            value("b", Value::Int(-3)),
            value("c", Value::Real(0.5)),
            value("d", Value::Duration(1_500_000_000)),
            value("e", Value::Choice("best")),
            value("f", Value::Distribution(Distribution::Exponential { mean: 2_000_000 })),
        ];
        let values: &'static [PresetValue] = Box::leak(Box::new(values));
        let algorithm = registry::find("load_balancing", "round_robin").expect("registered");
        let decl = declare_preset(algorithm, &Preset { id: "nginx", values });
        assert_eq!((decl.id.as_str(), decl.label.split(' ').next()), ("nginx", Some("NGINX")));
        assert!(decl.summary.ends_with('.'), "{}", decl.summary);
        let formatted: Vec<String> =
            decl.values.iter().map(|value| format!("{} {}", value.param, value.value)).collect();
        let distribution = r#"f {"kind":"exponential","mean":"2ms"}"#;
        assert_eq!(formatted, ["a true", "b -3", "c 0.5", r#"d "1500ms""#, r#"e "best""#, distribution]);
        assert_eq!(decl.values[0].source, "x_timeout, https://example.org/x");
    }
}
