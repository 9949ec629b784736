//! What a system says about itself: the types of its record. `netsplit_protocols::systems` lists all records.

use netsplit_sim::Simulation;
use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::{
    ActionKind, Layout, MessageKind, NodeRole, Param, Promise, Series, Settings, Value,
};
use netsplit_sim::network::{Network, Transport};
use netsplit_sim::view::Text;

use crate::aliases::Alias;
use crate::declared::{CLIENT, SERVER};
use crate::operations::Object;
use crate::workload::Workload;

/// The record of a system: all that every face needs to know of it, and how to build a run of it. What it does not say is as
/// in [`Algorithm::PLAIN`].
pub struct Algorithm {
    /// Name in documents ("raft").
    pub id: &'static str,
    /// Its home: documents name it with the algorithm.
    pub pattern: &'static Pattern,
    /// Further patterns of which it is an example.
    pub also: &'static [&'static Pattern],
    /// The name by which its words are found in its Fluent file, where several records share them; otherwise "", for `id`.
    pub words: &'static str,
    /// The algorithm of the same pattern that is offered in its place. Documents and links that name this one open for ever, but
    /// nobody is offered it any more. "" where it is offered itself.
    pub instead: &'static str,
    /// Raised whenever a run of the same scenario changes.
    pub semantics: u32,
    /// Number of servers: least, most, default.
    pub nodes: (u32, u32, u32),
    /// How many nodes beyond that an action may add while it runs.
    pub spares: u32,
    /// Parameters.
    pub params: &'static [Param],
    /// Values of them that belong together: the defaults of products.
    pub presets: &'static [Preset],
    /// The products' own names for its parameters.
    pub aliases: &'static [Alias],
    /// Products that a document may name instead of the algorithm, each with the id of its preset, or "" if it needs none.
    pub products: &'static [(&'static str, &'static str)],
    /// Which node a fault on `"leader"` hits.
    pub leader: Leader,
    /// Kinds of node, by [`NodeMeta::role`].
    pub roles: &'static [NodeRole],
    /// What clients ask of it, and what judges the answers.
    pub operations: &'static [Object],
    /// Kinds of message, by `Message::kind`.
    pub messages: &'static [MessageKind],
    /// Names of them that documents may still have: before, and now; "" where nothing took its place.
    pub former: &'static [(&'static str, &'static str)],
    /// Where nodes stand.
    pub layout: Layout,
    /// What the hues of nodes, cells and bands tell apart.
    pub hues: Hues,
    /// The links that it assumes.
    pub transport: Transport,
    /// What it uses under these settings: a fault of anything else does nothing.
    pub uses: fn(&Settings) -> Uses,
    /// The load under which a new scenario shows something.
    pub start: Start,
    /// Series beyond the common metrics (from `overview().values`).
    pub series: &'static [Series],
    /// Lanes of the time line beyond faults: (id, label), fed by `overview().bands`.
    pub lanes: &'static [(&'static str, &'static str)],
    /// Series that stand on the time line as well: how much there was of something.
    pub amounts: &'static [&'static str],
    /// Series that are drawn against each other.
    pub plots: &'static [Plot],
    /// Actions that it accepts.
    pub actions: &'static [ActionKind],
    /// What it promises under these settings.
    pub promises: fn(&Settings) -> Vec<Promise>,
    /// The invariants that say something about a promise. Any other that its watch looks at holds whatever happens.
    pub invariants: &'static [Invariant],
    /// Settings that are valid one by one but make no sense together. The run still opens.
    pub warnings: fn(&Setup) -> Vec<Text>,
    /// Builds a run. The setup has been validated against the declarations.
    pub build: fn(&Setup) -> Box<dyn Simulation>,
}

/// Two series against each other, beside what theory says: how one depends on the other, whenever that was.
pub struct Plot {
    /// Its words are by this id: `plot-…`, with `.along` and `.theory`.
    pub id: &'static str,
    /// The series that is drawn to the right.
    pub along: &'static str,
    /// The series that is drawn upwards, and the share of 1 that is made of its value.
    pub up: (&'static str, fn(f64) -> f64),
    /// The share that theory expects.
    pub theory: fn(f64) -> f64,
}

/// Parameters as a product has them by default.
pub struct Preset {
    /// Name in reports ("nginx").
    pub id: &'static str,
    /// What differs from our own defaults, or is the same for a reason that is worth a source.
    pub values: &'static [PresetValue],
}

/// One value of a preset.
pub struct PresetValue {
    /// Id of the parameter.
    pub param: &'static str,
    /// Its value.
    pub value: Value,
    /// The product's own name for it and the page that gives its default.
    pub source: &'static str,
}

impl Algorithm {
    /// What a record need not say: servers on a circle and clients around them, connected by streams, who keep data by keys
    /// on disks, read and write that, and read no wall clock.
    pub const PLAIN: Self = Self {
        id: "",
        pattern: REPLICATION,
        also: &[],
        words: "",
        instead: "",
        semantics: 1,
        nodes: (1, 15, 5),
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
        amounts: &[],
        plots: &[],
        actions: &[],
        promises: |_| Vec::new(),
        invariants: &[],
        warnings: |_| Vec::new(),
        build: |_| unreachable!("every record says how its system is built"),
    };
}

/// How to find a system's leader. If several nodes qualify, the one with the highest term wins, or the one of the first shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leader {
    /// The system never has one.
    None,
    /// A node of this role whose view has `Mark::Leader`.
    Marked(&'static str),
    /// A node whose view has one of these states, such as `role-leader`.
    InState(&'static [&'static str]),
    /// Each partition has a leader, and the owner of the workload's first key counts.
    OfKey,
}

/// What hues tell apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hues {
    /// Terms, epochs, versions: what follows one another.
    Terms,
    /// Shards: what is there at the same time.
    Shards,
}

/// What a system uses of its clients and machines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Uses {
    /// Clients ask for something.
    pub clients: bool,
    /// It matters which key they ask for.
    pub keys: bool,
    /// Messages cost processor time.
    pub work: bool,
    /// Something is kept on disk.
    pub disk: bool,
    /// Somebody reads a wall clock for more than to show it.
    pub clock: bool,
}

impl Uses {
    /// Data by keys, on disks.
    pub const DATA: Self = Self { clients: true, keys: true, work: true, disk: true, clock: false };
    /// Work for clients, without data.
    pub const WORK: Self = Self { keys: false, disk: false, ..Self::DATA };
}

/// What a new scenario of a system begins with.
#[derive(Clone, Copy, Debug)]
pub struct Start {
    /// Requests a second of all clients together, whoever waits. With 0 each client asks again some time after an answer.
    pub rate: f64,
    /// Parameters that differ from their defaults.
    pub params: &'static [(&'static str, Value)],
}

/// An invariant that says something about a promise: it holds where that does, under its conditions.
pub struct Invariant {
    /// The invariant's id, as in its breaches.
    pub id: &'static str,
    /// The promise's id.
    pub promise: &'static str,
    /// Whether the promise says no more than that, so that it is judged by the invariant.
    pub whole: bool,
}

impl Invariant {
    /// An invariant that follows from a promise.
    #[must_use]
    pub const fn of(promise: &'static str, id: &'static str) -> Self {
        Self { id, promise, whole: false }
    }

    /// An invariant that is all that a promise says.
    #[must_use]
    pub const fn all_of(promise: &'static str, id: &'static str) -> Self {
        Self { id, promise, whole: true }
    }
}

/// A pattern of the handout.
#[derive(Debug)]
pub struct Pattern {
    /// Name in documents ("leader_election").
    pub id: &'static str,
}

/// All patterns, in the order of the page.
pub static PATTERNS: [Pattern; 6] = [
    Pattern { id: "load_balancing" },
    Pattern { id: "sharding" },
    Pattern { id: "replication" },
    Pattern { id: "leader_election" },
    Pattern { id: "eventual_consistency" },
    Pattern { id: "time" },
];

/// Load balancing.
pub const LOAD_BALANCING: &Pattern = &PATTERNS[0];
/// Sharding.
pub const SHARDING: &Pattern = &PATTERNS[1];
/// Replication.
pub const REPLICATION: &Pattern = &PATTERNS[2];
/// Leader election.
pub const LEADER_ELECTION: &Pattern = &PATTERNS[3];
/// Eventual consistency.
pub const EVENTUAL_CONSISTENCY: &Pattern = &PATTERNS[4];
/// Clocks.
pub const TIME: &Pattern = &PATTERNS[5];

/// What a run is built from.
#[derive(Clone, Debug)]
pub struct Setup {
    /// Seed of every draw.
    pub seed: u64,
    /// Number of servers (for load balancing: backends).
    pub nodes: u32,
    /// Servers beyond them that start absent, for actions that add one.
    pub spares: u32,
    /// Parameters.
    pub settings: Settings,
    /// Parameters of single nodes, by name; each is complete.
    pub overrides: Vec<(String, Settings)>,
    /// The network. Node zones are looked up by name with [`Setup::meta`].
    pub network: Network,
    /// Zone of each node that has one: (name, index of the zone).
    pub zones: Vec<(String, u16)>,
    /// What clients do.
    pub workload: Workload,
}

impl Setup {
    /// The settings of the node with this name.
    #[must_use]
    pub fn settings_of(&self, name: &str) -> &Settings {
        self.overrides.iter().find(|(node, _)| node == name).map_or(&self.settings, |(_, own)| own)
    }

    /// Metadata for a node of this role: name, zone, one unlimited processor, a fast disk.
    #[must_use]
    pub fn meta(&self, name: String, role: u8) -> NodeMeta {
        let zone = self.zones.iter().find(|(node, _)| *node == name).map_or(0, |(_, zone)| *zone);
        NodeMeta { zone, ..NodeMeta::new(name, role) }
    }
}
