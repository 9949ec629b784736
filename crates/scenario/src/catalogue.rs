//! The catalog: the patterns, algorithms, parameters and fault kinds that a scenario may refer to.
//!
//! A *pattern* is a problem area, such as leader election, and an *algorithm* is one system in it, such as
//! Raft. Types that end in `Decl` are declarations: plain data from which validation, the page's controls and
//! the JSON Schema are all derived.
//!
//! Documents omit default values, so an algorithm's defaults are part of the document format. They are frozen
//! per version, like those in [`crate::migrate::v1`].

use crate::document::{Params, Scenario, Transport};
use crate::lazy::LazyAlgorithm;
use crate::limits::RunLimits;
use crate::names::NameSet;
use crate::record::from_value;
use crate::timeline::Action;
use crate::{Distribution, Duration, NodeNames, design};
use netsplit_on_demand::{on_demand, part};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The client operations of an algorithm that declares none.
pub const OPERATIONS: [&str; 6] = ["read", "write", "cas", "get", "put", "append"];
/// The name prefix of nodes with the `client` role.
pub const CLIENT_PREFIX: &str = "c";

/// The declarations that scenarios are validated against.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Catalogue {
    /// The version of the engine's behavior; see [`crate::Semantics`].
    pub engine: u32,
    /// The patterns, in display order.
    pub patterns: Vec<PatternDecl>,
    /// The parameters of `network`: those of [`crate::declarations::network`], possibly with tighter bounds.
    pub network: Vec<ParamDecl>,
    /// The parameters of `workload`: those of [`crate::declarations::workload`], possibly with tighter
    /// bounds.
    pub workload: Vec<ParamDecl>,
    /// The fault kinds, except `chaos` and `byzantine`, which are built into the document format.
    pub faults: Vec<FaultDecl>,
    /// Builds the declarations for designs, if the catalog accepts them. It is called only for documents that have one.
    ///
    /// [`Self::pattern`] finds the pattern of designs, but `patterns` does not list it, because no menu could offer it.
    #[serde(skip)]
    pub load_designs: Option<fn() -> &'static design::DesignCatalog>,
    /// Builds the pattern [`code`](crate::code), if the catalog accepts it. It is not listed, because it needs a program.
    #[serde(skip)]
    pub load_code: Option<fn() -> &'static PatternDecl>,
}

/// Compares the serialized fields.
impl PartialEq for Catalogue {
    fn eq(&self, other: &Self) -> bool {
        self.engine == other.engine
            && self.patterns == other.patterns
            && self.network == other.network
            && self.workload == other.workload
            && self.faults == other.faults
    }
}

/// A problem area, such as leader election, with the algorithms that address it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PatternDecl {
    /// The id used in documents.
    pub id: String,
    pub label: String,
    /// The algorithms. The first is the default choice.
    pub algorithms: Vec<LazyAlgorithm>,
}

impl PatternDecl {
    pub fn algorithm(&self, id: &str) -> Option<&AlgorithmDecl> {
        self.algorithms.iter().find(|decl| decl.id == id).map(|decl| &**decl)
    }

    /// Returns the algorithms that menus offer, which excludes superseded ones.
    pub fn offered(&self) -> impl Iterator<Item = &AlgorithmDecl> + Clone {
        self.algorithms.iter().map(|decl| &**decl).filter(|decl| decl.superseded_by.is_none())
    }

    /// Returns the id under which menus list `algorithm`: its replacement if it is superseded, or else its
    /// own.
    pub fn offered_id<'a>(&'a self, algorithm: &'a str) -> &'a str {
        self.algorithm(algorithm).and_then(|decl| decl.superseded_by.as_deref()).unwrap_or(algorithm)
    }
}

/// The declaration of a system that a scenario can run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AlgorithmDecl {
    /// The id used in documents.
    pub id: String,
    pub label: String,
    /// A one-sentence description.
    pub summary: String,
    /// If this algorithm is superseded, the id of its replacement in the same pattern. A superseded algorithm
    /// is hidden from menus, but existing documents still run it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "instead")]
    pub superseded_by: Option<String>,
    /// The version of the algorithm's behavior; see [`crate::Semantics`].
    pub semantics: u32,
    /// The range and default of `system.nodes`.
    pub nodes: NodeCount,
    /// The transport that [`Transport::Auto`] resolves to.
    pub transport: Transport,
    /// The parameters allowed in `system.params`.
    pub params: Vec<ParamDecl>,
    /// Named sets of parameter values that reproduce the defaults of real products.
    #[serde(default)]
    pub presets: Vec<PresetDecl>,
    /// The kinds of message that the nodes send, named as in the protocol.
    #[serde(default)]
    pub messages: Vec<String>,
    /// Former names of message kinds, which documents may still use.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<String>,
    /// The operator actions that the algorithm supports.
    pub actions: Vec<ActionDecl>,
    /// The client operations that the algorithm supports. If empty, [`OPERATIONS`] applies.
    pub operations: Vec<String>,
    /// The ids of all promises (guarantees, such as `linearizable`) that the algorithm makes under any
    /// settings.
    pub promises: Vec<String>,
    /// The node roles. The client role (`c1`, `c2`, …) is implicit.
    pub roles: Vec<RoleDecl>,
    /// The limits on this algorithm's scenarios.
    #[serde(skip)]
    pub limits: RunLimits,
}

/// The default configuration of a real product. Parameters that it omits keep the algorithm's defaults.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PresetDecl {
    /// The id used in documents and reports.
    pub id: String,
    /// The display name, including the product version that the values come from.
    pub label: String,
    /// One sentence on what distinguishes this preset.
    pub summary: String,
    /// The parameters that the preset sets.
    pub values: Vec<PresetValueDecl>,
}

/// One parameter value of a preset.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PresetValueDecl {
    /// The parameter's id.
    pub param: String,
    /// The value, as it would be written in a document.
    pub value: Value,
    /// The product's name for the setting, and the documentation page that states its default.
    pub source: String,
}

/// The allowed number of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeCount {
    /// The minimum, inclusive.
    pub min: u32,
    /// The maximum, inclusive.
    pub max: u32,
    /// The number used if the document specifies none.
    pub default: u32,
}

/// A group of nodes with the same function and name prefix, such as brokers or controllers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RoleDecl {
    /// The id used in documents.
    pub id: String,
    pub label: String,
    /// The letters that start each node's name: `n` for `n1`, `n2`, and so on.
    pub prefix: String,
    /// The number of nodes with this role.
    pub count: RoleCount,
}

/// The source of a role's node count.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RoleCount {
    /// The value of `system.nodes`.
    Nodes,
    /// A constant.
    Fixed(u32),
    /// The value of the algorithm parameter with this id.
    Param(String),
}

/// The declaration of a parameter of an algorithm, fault, action, network or workload.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ParamDecl {
    /// The id used in documents.
    pub id: String,
    pub label: String,
    /// One sentence of help text.
    pub help: String,
    /// The unit. Empty if there is none or if the type implies it.
    pub unit: String,
    /// The section of the settings that lists the parameter. If empty, the parameter is always visible.
    #[serde(default)]
    pub group: String,
    /// The type and bounds.
    pub kind: ParamKind,
    /// The default value. It is null only if leaving the parameter unset has its own meaning.
    pub default: Value,
    /// The input control that the page shows.
    pub control: Control,
}

/// A parameter's type and inclusive bounds.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum ParamKind {
    Bool,
    Int {
        min: i64,
        max: i64,
    },
    Real {
        min: f64,
        max: f64,
    },
    Duration {
        min: Duration,
        max: Duration,
    },
    /// One of a fixed set of options.
    Choice {
        /// The options, as `(id, display name)`.
        options: Vec<(String, String)>,
    },
    /// A probability distribution of durations.
    Distribution {
        /// The maximum for each duration in the distribution's definition.
        max: Duration,
    },
    /// A string, such as a key.
    Text {
        /// The maximum length in characters.
        max: u32,
    },
    /// The name of a node.
    Node,
}

/// The input control with which the page edits a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Control {
    Slider {
        /// Whether the scale is logarithmic.
        log: bool,
    },
    /// A numeric input field.
    Number,
    Switch,
    /// A row of buttons, for a choice with few options.
    Segmented,
    /// A drop-down list.
    Select,
    Distribution,
    /// A text input field.
    Text,
}

/// A parameter value, parsed according to its declaration.
#[derive(Clone, Debug, PartialEq)]
pub enum ParamValue {
    /// The parameter is unset and has no default.
    None,
    Bool(bool),
    Int(i64),
    Real(f64),
    Duration(Duration),
    /// The value of a [`ParamKind::Choice`], [`ParamKind::Text`] or [`ParamKind::Node`].
    Text(String),
    Distribution(Distribution),
}

/// The declaration of an operator action, such as adding a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ActionDecl {
    /// The id used in documents.
    pub kind: String,
    pub label: String,
    /// One sentence of help text.
    pub help: String,
    /// Whether the action takes a `node` field.
    pub node: NodeUse,
    pub params: Vec<ParamDecl>,
}

/// Whether an action takes a `node` field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeUse {
    /// The field is not allowed.
    No,
    /// The field may name an existing node.
    Optional,
    /// The field must name an existing node.
    Required,
    /// The field must name a new node, which the action creates.
    New,
}

/// The declaration of a fault kind, such as a crash or a partition.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FaultDecl {
    /// The id used in documents.
    pub kind: String,
    pub label: String,
    /// One sentence of help text.
    pub help: String,
    /// The kind of target that the fault applies to.
    pub target: TargetKind,
    /// Whether the fault lasts for a period, and so accepts `for`.
    pub has_duration: bool,
    pub params: Vec<ParamDecl>,
}

/// The kind of target that a fault applies to, which determines the target fields that it accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TargetKind {
    /// Nodes, selected by `node`, `nodes`, `zone`, `role` or `all`.
    Node,
    /// One `link`, or all links of the nodes selected by `node`, `nodes`, `zone`, `role` or `all`.
    Link,
    /// One `message`.
    Message,
    /// The sides of a partition: either `groups`, or the nodes selected by `node`, `nodes`, `zone` or `role`
    /// against all others.
    Groups,
    /// Any of `node`, `nodes`, `link`, `zone`, `role` and `all`. The default is `all`.
    Any,
    /// The fault takes no target.
    None,
}

impl TargetKind {
    /// Returns the fields that can specify a target of this kind.
    pub fn fields(self) -> &'static [&'static str] {
        match self {
            Self::Node => &["node", "nodes", "zone", "role", "all"],
            Self::Link => &["link", "node", "nodes", "zone", "role", "all"],
            Self::Message => &["message"],
            Self::Groups => &["groups", "node", "nodes", "zone", "role"],
            Self::Any => &["node", "nodes", "link", "zone", "role", "all"],
            Self::None => &[],
        }
    }

    /// Returns whether a fault must specify a target.
    pub(crate) fn required(self) -> bool {
        !matches!(self, Self::Any | Self::None)
    }
}

impl Catalogue {
    pub fn pattern(&self, id: &str) -> Option<&PatternDecl> {
        if id == design::PATTERN {
            return self.designs().map(|designs| &designs.pattern);
        }
        self.patterns_with_code().find(|pattern| pattern.id == id)
    }

    /// Looks up an algorithm by pattern id and algorithm id.
    pub fn algorithm(&self, pattern: &str, algorithm: &str) -> Option<&AlgorithmDecl> {
        self.pattern(pattern)?.algorithm(algorithm)
    }

    /// Returns the names of a scenario's initial nodes in role order, excluding clients, or `None` if its algorithm is
    /// unknown. Unlike [`AlgorithmDecl::node_names`], it knows the names that a system gives its servers itself.
    pub fn node_names(&self, scenario: &Scenario) -> Option<Vec<String>> {
        let system = &scenario.system;
        let algorithms = &self.pattern(&system.pattern)?.algorithms;
        let algorithm = algorithms.iter().find(|decl| decl.id == system.algorithm)?;
        let mut names = algorithm.node_names(scenario);
        let count = algorithm.node_count(scenario).min(algorithm.nodes.max);
        let servers = algorithm.name_servers.as_ref().and_then(|name| name(&system.params, count));
        for (name, server) in names.iter_mut().zip(servers.unwrap_or_default()).take(count as usize) {
            *name = server;
        }
        Some(names)
    }

    pub fn fault(&self, kind: &str) -> Option<&FaultDecl> {
        self.faults.iter().find(|fault| fault.kind == kind)
    }

    /// Removes every parameter that equals its default from `scenario`, which shortens its link.
    pub fn leave_out_defaults(&self, scenario: &mut Scenario) {
        let Some(decl) = self.algorithm(&scenario.system.pattern, &scenario.system.algorithm) else { return };
        if scenario.is_design() {
            on_demand!(part::DESIGN, design::leave_out_defaults(self, scenario));
        }
        remove_defaults(&mut scenario.system.params, &decl.params);
        scenario.system.nodes = scenario.system.nodes.filter(|nodes| *nodes != decl.nodes.default);
        let mut faults = vec![&mut scenario.faults];
        let mut actions = vec![&mut scenario.actions];
        for branch in &mut scenario.branches {
            faults.push(&mut branch.faults);
            actions.push(&mut branch.actions);
        }
        for fault in faults.into_iter().flatten() {
            if let Some(kind) = self.fault(&fault.kind) {
                remove_defaults(&mut fault.params, &kind.params);
            }
        }
        for action in actions.into_iter().flatten() {
            if let Some(kind) = decl.action(&action.kind) {
                remove_defaults(&mut action.params, &kind.params);
            }
        }
    }
}

pub(crate) fn remove_defaults(params: &mut Params, declared: &[ParamDecl]) {
    // Rebuilding the map, instead of calling `retain`, keeps `BTreeMap`'s removal code out of the page.
    for (id, value) in std::mem::take(params) {
        if !declared.iter().any(|decl| decl.id == id && decl.values_equal(&value, &decl.default)) {
            params.insert(id, value);
        }
    }
}

impl AlgorithmDecl {
    pub fn action(&self, kind: &str) -> Option<&ActionDecl> {
        self.actions.iter().find(|action| action.kind == kind)
    }

    /// Returns `system.nodes`, or the algorithm's default if the scenario omits it.
    pub fn node_count(&self, scenario: &Scenario) -> u32 {
        scenario.system.nodes.unwrap_or(self.nodes.default)
    }

    /// Returns the names of the initial nodes in role order, excluding clients.
    ///
    /// This and [`Self::all_node_names`] number the nodes consecutively. For a system that names its servers itself,
    /// such as Chord, use [`Catalogue::node_names`].
    pub fn node_names(&self, scenario: &Scenario) -> Vec<String> {
        let ranges = self.node_ranges(scenario.system.nodes, &scenario.system.params);
        let names = self.name_nodes(ranges, NameSet::default());
        let numbered = |(prefix, count): &(String, u32)| -> Vec<String> {
            (names.first_index(prefix)..=*count).map(|index| format!("{prefix}{index}")).collect()
        };
        names.ranges.iter().flat_map(numbered).collect()
    }

    /// Returns every node name that the scenario may use: initial nodes, clients, twins, and nodes added by actions.
    pub fn all_node_names(&self, scenario: &Scenario) -> NodeNames {
        let mut ranges = self.node_ranges(scenario.system.nodes, &scenario.system.params);
        ranges.push((CLIENT_PREFIX.to_owned(), scenario.workload.clients));
        let actions =
            scenario.actions.iter().chain(scenario.branches.iter().flat_map(|branch| &branch.actions));
        let adds_node =
            |action: &&Action| self.action(&action.kind).is_some_and(|decl| decl.node == NodeUse::New);
        let twins =
            scenario.faults.iter().filter_map(crate::Fault::byzantine_server).map(crate::twins::twin_name);
        let added = actions.filter(adds_node).filter_map(|action| action.node.clone()).chain(twins).collect();
        self.name_nodes(ranges, added)
    }

    /// Returns whether `name` is a role's prefix followed by an index within [`crate::limits::NODES`].
    pub(crate) fn is_valid_node_name(&self, name: &str) -> bool {
        crate::names::split_node(name).is_some_and(|(prefix, index)| {
            index <= crate::limits::NODES && self.roles.iter().any(|role| role.prefix == prefix)
        })
    }

    /// Returns `(name prefix, initial node count)` for each role, excluding clients. `nodes` is
    /// `system.nodes`.
    pub(crate) fn node_ranges(&self, nodes: Option<u32>, params: &Params) -> Vec<(String, u32)> {
        let count = |role: &RoleDecl| match &role.count {
            RoleCount::Nodes => nodes.unwrap_or(self.nodes.default),
            RoleCount::Fixed(count) => *count,
            RoleCount::Param(id) => match self.params.iter().find(|decl| decl.id == *id) {
                Some(decl) => match decl.value(params) {
                    ParamValue::Int(count) => u32::try_from(count).unwrap_or(0).min(crate::limits::NODES),
                    _ => 0,
                },
                None => 0,
            },
        };
        self.roles.iter().map(|role| (role.prefix.clone(), count(role))).collect()
    }
}

impl ParamDecl {
    /// The [unit](Self::unit) of an action's text parameter that names a node.
    pub const NODE_UNIT: &str = "node";

    /// Returns this parameter's value in `params`, or its default. A value of the wrong type, which a
    /// validated scenario never has, also yields the default.
    pub fn value(&self, params: &Params) -> ParamValue {
        let explicit = params.get(&self.id).and_then(|value| self.read(value));
        explicit.or_else(|| self.read(&self.default)).unwrap_or(ParamValue::None)
    }

    /// Returns whether two values are equal after parsing, as `"1 s"` and `"1000ms"` are.
    pub fn values_equal(&self, left: &Value, right: &Value) -> bool {
        if left.is_null() || right.is_null() {
            return left.is_null() && right.is_null();
        }
        let parsed = self.read(left);
        parsed.is_some() && parsed == self.read(right)
    }

    /// Parses a value of this parameter's type. Bounds are not checked here, but by [`mod@crate::validate`].
    pub fn read(&self, value: &Value) -> Option<ParamValue> {
        match &self.kind {
            ParamKind::Bool => value.as_bool().map(ParamValue::Bool),
            ParamKind::Int { .. } => value.as_i64().map(ParamValue::Int),
            ParamKind::Real { .. } => value.as_f64().map(ParamValue::Real),
            ParamKind::Duration { .. } => value.as_str()?.parse().ok().map(ParamValue::Duration),
            ParamKind::Choice { .. } | ParamKind::Text { .. } | ParamKind::Node => {
                value.as_str().map(|text| ParamValue::Text(text.to_owned()))
            }
            ParamKind::Distribution { .. } => from_value(value).ok().map(ParamValue::Distribution),
        }
    }
}

/// Returns the effective value of every declared parameter, using the default for those missing from
/// `params`.
pub fn resolve(declared: &[ParamDecl], params: &Params) -> BTreeMap<String, ParamValue> {
    declared.iter().map(|decl| (decl.id.clone(), decl.value(params))).collect()
}
