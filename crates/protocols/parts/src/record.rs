//! The [`Algorithm`] record, in which a system describes itself, and the [`Setup`] from which it builds a
//! simulation.
//!
//! `netsplit_protocols::systems` lists the records of all systems.
//!
//! A *document* is a scenario's JSON, a [`Pattern`] is a family of algorithms, and a *watch* is a system's
//! invariant checker.

use std::sync::Arc;

use netsplit_sim::Simulation;
use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::{
    ActionKind, ActionParam, Layout, MessageKind, NodeRole, Param, Promise, Series, Settings, Value,
};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::{Network, Transport};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::view::Text;

use crate::aliases::Alias;
use crate::capabilities::{Capabilities, Vocabulary};
use crate::fault_model::FaultModel;
use crate::node_params::NodeParams;
use crate::node_roles::{CLIENT, SERVER};
use crate::operations::Object;
pub use crate::ranges::ServerCount;
use crate::workload::Workload;

/// Everything that a system's crate declares. The crate exports it as `SYSTEM`, which must be a `const`, so that the
/// page can list the records without downloading the rest.
pub struct System {
    /// The system's algorithms. The other fields cover all of them.
    pub records: &'static [&'static Algorithm],
    pub fault_model: &'static FaultModel,
    pub capabilities: &'static Capabilities,
    pub vocabulary: &'static Vocabulary,
}

/// A system's record: everything that frontends need in order to present, configure and run it.
///
/// Set the fields that apply and end with `..Algorithm::DEFAULTS`. Most systems set `id`, `pattern`, `nodes`,
/// `params`, `roles`, `messages`, `series`, `lanes`, `promises`, `invariants` and `build`.
pub struct Algorithm {
    /// The name used in documents, such as `raft`.
    pub id: &'static str,
    /// The pattern under which documents name this algorithm, such as [`SHARDING`].
    pub pattern: &'static Pattern,
    /// Other patterns that it illustrates.
    pub other_patterns: &'static [&'static Pattern],
    /// The prefix of its Fluent ids in place of `id`, if several records share their texts.
    pub message_prefix: Option<&'static str>,
    /// The id of the algorithm that supersedes this one within the same pattern. A superseded algorithm is no longer
    /// offered, but documents and links that name it still open.
    pub superseded_by: Option<&'static str>,
    /// The version of its behavior. Increase it whenever the same scenario produces a different run.
    pub semantics: u32,
    /// The number of servers.
    pub nodes: ServerCount,
    /// The number of additional nodes that actions may add during a run.
    pub spares: u32,
    /// Its parameters, usually the `TABLE` that [`parameters!`](crate::parameters) generates.
    pub params: &'static [Param],
    /// Named sets of parameter values, such as a product's defaults.
    pub presets: &'static [Preset],
    /// The products' own names for its parameters.
    pub aliases: &'static [Alias],
    /// Products that a document may name instead of the algorithm.
    pub products: &'static [ProductName],
    /// How to find the node that a fault on `"leader"` targets.
    pub leader: Leader,
    /// Its kinds of node, indexed by [`NodeMeta::role`]; see [`crate::node_roles`]. The server count in
    /// `nodes` applies to the role with the highest `tier`, ignoring clients and roles that have their own count
    /// parameter, such as `balancers`.
    pub roles: &'static [NodeRole],
    /// The objects that it offers to clients.
    pub operations: &'static [Object],
    /// Its kinds of message, indexed by `Message::kind`. A system with clients starts with
    /// [`REQUESTS`](crate::client::REQUESTS) or [`JOBS`](crate::client::JOBS).
    pub messages: &'static [MessageKind],
    /// Renamed and removed kinds of message that documents may still use.
    pub former: &'static [FormerMessage],
    /// How the page arranges its nodes.
    pub layout: Layout,
    /// The meaning of the colors of nodes, cells and bands.
    pub hues: Hues,
    /// The transport that it assumes.
    pub transport: Transport,
    /// Returns the resources that it uses with these settings. A fault on any other resource is a no-op.
    pub uses: fn(&Settings) -> Uses,
    /// The load and parameters of a new scenario, chosen so that it shows something interesting.
    pub start: Start,
    /// Its series in addition to the common metrics. Their values come from `overview().values`.
    pub series: &'static [Series],
    /// The ids of its timeline lanes in addition to the fault lane. Their contents come from `overview().bands`.
    pub lanes: &'static [&'static str],
    /// The ids of series that are also drawn on the timeline.
    pub timeline_series: &'static [&'static str],
    /// Plots of one series against another.
    pub plots: &'static [Plot],
    /// The actions that the user can trigger.
    pub actions: &'static [ActionKind],
    /// Returns the guarantees that clients can rely on with these settings, each with the
    /// [conditions](netsplit_sim::declare::Condition) that it assumes. Also list guarantees that a learner
    /// might wrongly expect, with `promised: false`. [`crate::elections`] has common ones.
    ///
    /// The client history decides `linearizable` (also for accounts), `live`, and, for keys with values,
    /// `durable`. Any other promise stays undecided unless it has an [`Invariant::equivalent_to`].
    pub promises: fn(&Settings) -> Vec<Promise>,
    /// The invariants that depend on a promise. Any other invariant that the watch checks must hold under all
    /// faults.
    pub invariants: &'static [Invariant],
    /// Returns warnings about settings that are valid individually but make no sense together. The run still
    /// opens.
    pub warnings: fn(&Setup) -> Vec<Text>,
    /// Returns the counts that the number of nodes or another setting limits. A higher value gets a warning.
    pub caps: fn(&Setup) -> Vec<Cap>,
    /// The parameters that a document can set for a single node. Any other override is dropped with a warning.
    pub node_params: &'static [NodeParams],
    /// Builds a simulation from a setup that has been validated against this record.
    pub build: fn(&Setup) -> Box<dyn Simulation>,
}

/// Wraps an [`Algorithm::build`] function, so that the page can list the system's settings without downloading its code.
#[macro_export]
macro_rules! build_on_demand {
    ($build:expr) => {
        |setup| {
            $crate::on_demand!(env!("CARGO_CRATE_NAME"), {
                let build: fn(&$crate::record::Setup) -> Box<dyn ::netsplit_sim::Simulation> = $build;
                build(setup)
            })
        }
    };
}

/// The highest value of a count, such as a replication factor, that a setup can provide.
pub struct Cap {
    /// The parameter's id.
    pub param: &'static str,
    pub max: u32,
    /// The id of the warning about a higher value. Its arguments are `setting`, `value`, `max` and `nodes`.
    pub warning: &'static str,
}

impl Cap {
    pub const fn new(param: &'static str, max: u32) -> Self {
        Self { param, max, warning: "warning-capped" }
    }

    /// The cap on the size of a shard, if shards are filled with nodes in order.
    pub fn last_shard(param: &'static str, setup: &Setup) -> Self {
        let size = setup.settings.int(param) as u32;
        Self { param, max: (setup.nodes - 1) % size + 1, warning: "warning-last-shard" }
    }
}

/// A product's name for an algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProductName {
    pub name: &'static str,
    /// The id of the preset with the product's defaults, if it needs one.
    pub preset: Option<&'static str>,
}

/// A former name of a kind of message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FormerMessage {
    pub name: &'static str,
    /// Its present name, unless the kind was removed.
    pub successor: Option<&'static str>,
}

/// A plot of one series against another, next to the curve that theory predicts.
pub struct Plot {
    /// The suffix of its Fluent id, `plot-…`, which has the attributes `.along` and `.theory`.
    pub id: &'static str,
    /// The id of the series on the x-axis.
    pub x_series: &'static str,
    /// The id of the series on the y-axis.
    pub y_series: &'static str,
    /// Maps that series' value to a fraction from 0 to 1.
    pub y_fraction: fn(f64) -> f64,
    /// Returns the fraction that theory predicts for a value on the x-axis.
    pub theory: fn(f64) -> f64,
}

/// A product's default settings, expressed as parameter values.
pub struct Preset {
    /// The name used in reports, such as `nginx`.
    pub id: &'static str,
    /// The values that differ from the system's defaults, and any others that are worth citing a source for.
    pub values: &'static [PresetValue],
}

/// One value of a preset.
#[derive(Debug)]
pub struct PresetValue {
    /// The parameter's id.
    pub param: &'static str,
    /// The product's default.
    pub value: Value,
    /// The product's name for the setting, and the page that documents its default.
    pub source: &'static str,
}

impl Algorithm {
    /// Defaults for the fields that a record omits.
    ///
    /// They describe a replication system with 1 to 15 servers in a circle, connected by streams. Clients
    /// read and write keys, servers store them on disk, and no decision depends on a wall clock.
    pub const DEFAULTS: Self = Self {
        id: "",
        pattern: REPLICATION,
        other_patterns: &[],
        message_prefix: None,
        superseded_by: None,
        semantics: 1,
        nodes: ServerCount { min: 1, max: 15, default: 5 },
        spares: 0,
        params: &[],
        presets: &[],
        aliases: &[],
        products: &[],
        leader: Leader::None,
        roles: &[SERVER, CLIENT],
        operations: &[Object::REGISTERS],
        messages: &[],
        former: &[],
        layout: Layout::Circle,
        hues: Hues::Terms,
        transport: Transport::Stream,
        uses: |_| Uses::DATA,
        start: Start { rate: 0.0, params: &[] },
        series: &[],
        lanes: &[],
        timeline_series: &[],
        plots: &[],
        actions: &[],
        promises: |_| Vec::new(),
        invariants: &[],
        warnings: |_| Vec::new(),
        caps: |_| Vec::new(),
        node_params: &[],
        build: |_| unreachable!("every record must set `build`"),
    };

    /// Returns the parameters of one of its actions.
    pub fn action_params(&self, id: &str) -> &'static [ActionParam] {
        self.actions.iter().find(|action| action.id == id).map_or(&[], |action| action.params)
    }

    /// Returns whether an action that takes a node accepts those with this role. No action applies to a client.
    pub fn action_accepts(&self, id: &str, role: &NodeRole) -> bool {
        let mut declared = self.actions.iter().filter(|action| action.id == id);
        !role.client && declared.all(|action| action.roles.is_empty() || action.roles.contains(&role.id))
    }
}

/// How to find a system's leader. If several nodes qualify, the one with the highest term wins, or the one of
/// the first shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leader {
    /// The system never has one.
    None,
    /// A node of this role whose view has `Mark::Leader`.
    Marked(&'static str),
    /// A node whose view has one of these states, such as `role-leader`.
    InState(&'static [&'static str]),
    /// The leader of the partition that holds the workload's first key.
    OfKey,
}

/// The meaning of a system's colors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hues {
    /// Things that succeed one another, such as terms, epochs or versions.
    Terms,
    /// Things that exist side by side, such as shards.
    Shards,
}

/// The resources that a system uses, which determine the faults that can affect it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Uses {
    /// Whether clients send requests.
    pub clients: bool,
    /// Whether a request's key matters.
    pub keys: bool,
    /// Whether any message costs CPU time (`Node::demand`).
    pub work: bool,
    /// Whether any node writes to its disk.
    pub disk: bool,
    /// Whether any decision depends on a wall clock. Merely displaying the time does not count.
    pub clock: bool,
}

impl Uses {
    /// A system that stores keyed data on disk.
    pub const DATA: Self = Self { clients: true, keys: true, work: true, disk: true, clock: false };
    /// A system that serves requests but stores no data.
    pub const WORK: Self = Self { keys: false, disk: false, ..Self::DATA };
}

/// The initial load and parameters of a new scenario.
#[derive(Clone, Copy, Debug)]
pub struct Start {
    /// The open-loop request rate of all clients together, per second. Use 0 for a closed loop.
    pub rate: f64,
    /// Parameters that differ from their defaults.
    ///
    /// An id that starts with a slash is the path of any field of the document, such as `/workload/clients`,
    /// `/system/nodes` or `/system/params/interval`. It applies only to the scenario that the workbench opens.
    pub params: &'static [(&'static str, Value)],
}

impl Start {
    /// Makes each client in the workbench wait a few seconds between requests, so that a person can follow a write until it
    /// has reached every replica. Use it with [`Self::HALF_SPEED`].
    pub const SLOW_CLIENTS: (&str, Value) = (
        "/workload/think",
        Value::Distribution(Distribution::Uniform { min: 1_500 * MILLISECOND, max: 4 * SECOND }),
    );
    /// Plays the workbench's run at half of real time. The automatic speed follows single messages, which is too slow if
    /// requests are seconds apart.
    pub const HALF_SPEED: (&str, Value) = ("/view/speed", Value::Real(0.5));
}

/// Links an invariant to a promise, so that it only has to hold under that promise's conditions.
pub struct Invariant {
    /// The id under which the watch reports violations.
    pub id: &'static str,
    /// The promise's id.
    pub promise: &'static str,
    /// Whether the invariant is the entire promise, so that checking it decides the promise.
    pub is_whole_promise: bool,
    /// The operations without which the invariant holds trivially. A run that lacks them leaves the promise undecided.
    pub needs: Needs,
}

/// The client operations that a run must have before a check without violations is evidence of anything. Only
/// those that have succeeded count, except for [`Self::Attempt`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needs {
    /// None, because the check is about what the servers do on their own, such as electing a leader.
    Nothing,
    /// Any operation, even one that fails, such as the delivery of a message that was queued from the start.
    Attempt,
    /// A request of any kind.
    Request,
    Read,
    /// An update of any kind, such as a write, a transfer or a published record.
    Write,
    ReadAndWrite,
    Delete,
}

impl Invariant {
    /// Declares that the invariant `id` follows from `promise`.
    pub const fn implied_by(promise: &'static str, id: &'static str) -> Self {
        Self { id, promise, is_whole_promise: false, needs: Needs::Nothing }
    }

    /// Declares that `promise` holds exactly if the invariant `id` does.
    pub const fn equivalent_to(promise: &'static str, id: &'static str) -> Self {
        Self { id, promise, is_whole_promise: true, needs: Needs::Nothing }
    }

    /// Declares the operations that the invariant is about.
    #[must_use]
    pub const fn needs(self, needs: Needs) -> Self {
        Self { needs, ..self }
    }
}

/// A family of algorithms that solve the same problem, such as sharding.
#[derive(Debug)]
pub struct Pattern {
    /// The name used in documents, such as `leader_election`.
    pub id: &'static str,
}

/// All patterns, in the order in which the page lists them.
pub static PATTERNS: &[Pattern] = &[
    Pattern { id: "load_balancing" },
    Pattern { id: "sharding" },
    Pattern { id: "replication" },
    Pattern { id: "leader_election" },
    Pattern { id: "eventual_consistency" },
    Pattern { id: "time" },
    Pattern { id: "operations" },
    Pattern { id: "data_processing" },
    Pattern { id: "transactions" },
];

/// Spreading requests over servers.
pub const LOAD_BALANCING: &Pattern = &PATTERNS[0];
/// Spreading data over servers.
pub const SHARDING: &Pattern = &PATTERNS[1];
/// Keeping copies of data on several servers.
pub const REPLICATION: &Pattern = &PATTERNS[2];
/// Choosing one node to coordinate the others.
pub const LEADER_ELECTION: &Pattern = &PATTERNS[3];
/// Letting replicas diverge and reconciling them later.
pub const EVENTUAL_CONSISTENCY: &Pattern = &PATTERNS[4];
/// Physical and logical clocks.
pub const TIME: &Pattern = &PATTERNS[5];
/// Deploying and monitoring services.
pub const OPERATIONS: &Pattern = &PATTERNS[6];
/// Batch jobs and stream processing.
pub const DATA_PROCESSING: &Pattern = &PATTERNS[7];
/// Making groups of reads and writes atomic and isolated.
pub const TRANSACTIONS: &Pattern = &PATTERNS[8];

/// The inputs from which a simulation is built.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The seed of all random draws.
    pub seed: u64,
    /// The number of servers, or of backends in load balancing.
    pub nodes: u32,
    /// The number of additional servers that are absent until an action adds them.
    pub spares: u32,
    /// The parameter values.
    pub settings: Settings,
    /// Settings for individual nodes, by node name. Each contains all parameters, and differs from `settings` only
    /// in the node's [`Algorithm::node_params`].
    pub overrides: Vec<(String, Settings)>,
    /// The latency, loss and transport of each link.
    pub network: Network,
    /// The nodes that are assigned to a zone.
    pub zones: Vec<NodeZone>,
    /// The load that clients generate.
    pub workload: Workload,
}

impl Setup {
    /// Returns the named node's override, or the common settings if it has none.
    pub fn settings_of(&self, name: &str) -> &Settings {
        self.override_of(name).unwrap_or(&self.settings)
    }

    /// Returns the named node's configuration: `shared`, or what `own` makes of the node's override if it has one.
    pub fn config_of<T>(&self, name: &str, shared: &Arc<T>, own: impl FnOnce(&Settings) -> T) -> Arc<T> {
        self.override_of(name).map_or_else(|| Arc::clone(shared), |settings| Arc::new(own(settings)))
    }

    fn override_of(&self, name: &str) -> Option<&Settings> {
        self.overrides.iter().find(|(node, _)| node == name).map(|(_, settings)| settings)
    }

    /// Returns metadata for a node with its assigned zone and the default CPU and disk. `role` is an index
    /// into [`Algorithm::roles`].
    pub fn meta(&self, name: String, role: u8) -> NodeMeta {
        let zone = self.zones.iter().find(|zone| zone.node == name).map_or(0, |zone| zone.zone);
        NodeMeta { zone, ..NodeMeta::new(name, role) }
    }
}

/// The zone of one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeZone {
    /// The node's name.
    pub node: String,
    /// The zone's index.
    pub zone: u16,
}
