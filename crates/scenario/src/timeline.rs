//! The scheduled entries of a scenario: faults, operator actions and scripted operations, and the branches
//! that hold alternatives to them.

use crate::document::Params;
use crate::record::{Field, FieldVisitor, ReadError, Record, from_value, impl_serde};
use crate::{Duration, LinkName, MessageName};
use serde_json::Value;

/// The fields common to all faults. Any other field is a parameter of the fault's kind.
pub(crate) const FAULT_FIELDS: [&str; 11] =
    ["at", "for", "kind", "node", "nodes", "link", "message", "groups", "zone", "role", "all"];

/// The fields that specify a fault's target.
pub(crate) const TARGET_FIELDS: [&str; 8] =
    ["node", "nodes", "link", "message", "groups", "zone", "role", "all"];

/// A placeholder for whichever node is the leader when a fault starts. It is allowed in `node`, `nodes`,
/// `groups` and `link`.
pub const LEADER: &str = "leader";

/// The target of a fault. In JSON, it is one of the fields `node`, `nodes`, `link`, `message`, `groups`,
/// `zone`, `role` and `all`.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Target {
    /// No target is specified.
    #[default]
    None,
    Node(String),
    Nodes(Vec<String>),
    Link(LinkName),
    Message(MessageName),
    /// The groups of a partition. Nodes that are not listed form one additional group.
    Groups(Vec<Vec<String>>),
    /// All nodes of a zone.
    Zone(String),
    /// All nodes of a role.
    Role(String),
    /// The whole system.
    All,
}

/// A scheduled fault, such as a crash or a network partition.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fault {
    /// The start time.
    pub at: Duration,
    /// The duration (`for` in JSON), or `None` if the fault lasts until the end of the run.
    pub lasts: Option<Duration>,
    /// The id of the fault kind.
    pub kind: String,
    /// The nodes, links or message affected.
    pub target: Target,
    /// The parameters specific to the fault kind.
    pub params: Params,
}

impl Record for Fault {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("at", &mut self.at);
        visitor.optional("for", &mut self.lasts);
        visitor.required("kind", &mut self.kind);
        self.target.visit(visitor);
        visitor.flatten(&mut self.params);
    }
}

impl Target {
    /// Returns whether the target contains the [`LEADER`] placeholder.
    pub fn names_leader(&self) -> bool {
        match self {
            Self::Node(node) => node == LEADER,
            Self::Nodes(nodes) => nodes.iter().any(|node| node == LEADER),
            Self::Groups(groups) => groups.iter().flatten().any(|node| node == LEADER),
            Self::Link(link) => link.from == LEADER || link.to == LEADER,
            _ => false,
        }
    }

    /// Replaces the [`LEADER`] placeholder with the node `leader`.
    ///
    /// If a list or group also names that node explicitly, the explicit entry is dropped. Returns `None` if
    /// the result would be a link from the leader to itself.
    pub fn with_leader(&self, leader: &str) -> Option<Self> {
        let resolve = |node: &String| if node == LEADER { leader.to_owned() } else { node.clone() };
        let resolve_list = |nodes: &Vec<String>| {
            nodes.iter().filter(|node| *node != leader).map(resolve).collect::<Vec<_>>()
        };
        Some(match self {
            _ if !self.names_leader() => self.clone(),
            Self::Nodes(nodes) => Self::Nodes(resolve_list(nodes)),
            Self::Groups(groups) => {
                Self::Groups(groups.iter().map(resolve_list).filter(|group| !group.is_empty()).collect())
            }
            Self::Link(link) if link.from == leader || link.to == leader => return None,
            Self::Link(link) => {
                Self::Link(LinkName { from: resolve(&link.from), to: resolve(&link.to), both: link.both })
            }
            // The only other target that can contain the placeholder is a single node.
            _ => Self::Node(leader.to_owned()),
        })
    }

    /// Reads or writes the target as a field of the enclosing fault. If several are present, the first one
    /// wins.
    fn visit(&mut self, visitor: &mut FieldVisitor<'_>) {
        // This loop does the reading, and the `match` after it does the writing.
        for name in TARGET_FIELDS {
            let Some(value) = visitor.input(name).filter(|value| !value.is_null()) else { continue };
            let has_target = *self != Self::None;
            let selects_nothing = name == "all" && value == &Value::Bool(false);
            if has_target || selects_nothing {
                continue;
            }
            *self = Self::empty_for_field(name);
            let result = match self.content() {
                (_, Some(content)) => content.read(value),
                // `all` carries no value, so only its type is checked.
                _ => value.as_bool().map(|_| ()).ok_or(ReadError::TYPE),
            };
            if let Err(error) = result {
                visitor.fail(name, error);
            }
        }
        match self.content() {
            // `Target::None` has no field.
            ("", _) => {}
            (name, Some(content)) => visitor.write(name, content),
            // `Target::All` is written as `"all": true`.
            (name, None) => visitor.write(name, &mut true),
        }
    }

    /// Returns an empty target of the variant that the field `name` selects.
    fn empty_for_field(name: &str) -> Self {
        match name {
            "node" => Self::Node(String::new()),
            "nodes" => Self::Nodes(Vec::new()),
            "link" => Self::Link(LinkName::default()),
            "message" => Self::Message(MessageName::default()),
            "groups" => Self::Groups(Vec::new()),
            "zone" => Self::Zone(String::new()),
            "role" => Self::Role(String::new()),
            _ => Self::All,
        }
    }

    /// Returns the name and value of the target's JSON field. `All` has no value, and `None` has neither a
    /// value nor a name.
    fn content(&mut self) -> (&'static str, Option<&mut dyn Field>) {
        match self {
            Self::None => ("", None),
            Self::Node(node) => ("node", Some(node)),
            Self::Nodes(nodes) => ("nodes", Some(nodes)),
            Self::Link(link) => ("link", Some(link)),
            Self::Message(message) => ("message", Some(message)),
            Self::Groups(groups) => ("groups", Some(groups)),
            Self::Zone(zone) => ("zone", Some(zone)),
            Self::Role(role) => ("role", Some(role)),
            Self::All => ("all", None),
        }
    }
}

/// The fault kind that generates random faults; see [`crate::expand`].
pub(crate) const CHAOS: &str = "chaos";

/// The parameters of a `chaos` fault.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chaos {
    /// The fault kinds to choose from.
    pub kinds: Vec<String>,
    /// The mean number of incidents per second.
    pub rate: f64,
    /// The maximum number of concurrent incidents. An incident that would exceed it is skipped.
    pub max_at_once: u32,
    /// The mean duration of an incident. Actual durations range from 0.5 to 1.5 times this.
    pub each: Duration,
    /// Whether crashes cut the host's power, instead of only killing the process.
    pub host: bool,
}

impl Record for Chaos {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("kinds", &mut self.kinds);
        visitor.required("rate", &mut self.rate);
        visitor.with_default("max_at_once", &mut self.max_at_once, &mut 1_u32);
        visitor.with_default("each", &mut self.each, &mut Duration::from_secs(2));
        visitor.optional("host", &mut self.host);
    }
}

impl Fault {
    /// Creates a fault with no duration, target or parameters.
    pub fn new(at: Duration, kind: impl Into<String>) -> Self {
        Self { at, lasts: None, kind: kind.into(), target: Target::None, params: Params::new() }
    }

    /// Returns the chaos parameters if this is a well-formed `chaos` fault.
    pub fn chaos(&self) -> Option<Chaos> {
        if self.kind != CHAOS {
            return None;
        }
        let object = self.params.iter().map(|(name, value)| (name.clone(), value.clone())).collect();
        from_value(&Value::Object(object)).ok()
    }
}

/// A scheduled operator action, such as adding a node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Action {
    pub at: Duration,
    /// The id of the action kind, which the algorithm must support.
    pub kind: String,
    /// The node that the action applies to.
    pub node: Option<String>,
    /// The parameters specific to the action kind.
    pub params: Params,
}

impl Record for Action {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("at", &mut self.at);
        visitor.required("kind", &mut self.kind);
        visitor.optional("node", &mut self.node);
        visitor.flatten(&mut self.params);
    }
}

/// A scripted client operation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Operation {
    /// The invocation time.
    pub at: Duration,
    /// The invoking client, such as `c1`. It does not have to be one of the workload's clients.
    pub client: String,
    /// The function, as in Jepsen: `read`, `write`, `cas`, `get`, `put`, `append`, or one that the algorithm
    /// declares.
    pub f: String,
    /// The key to operate on.
    pub key: Option<String>,
    /// The argument. It is a scalar, except for these functions:
    ///
    /// - `cas`: `[old value, new value]`
    /// - `transfer`: `[other account, amount]`
    /// - `insert`: `[character offset, text]`
    /// - `txn`: a list of steps, each `["r", key]` or `["append", key, value]`
    pub value: Option<Value>,
    /// The node to contact first, or `None` to let the client choose.
    pub node: Option<String>,
}

impl Record for Operation {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("at", &mut self.at);
        visitor.required("client", &mut self.client);
        visitor.required("f", &mut self.f);
        visitor.optional("key", &mut self.key);
        visitor.optional("value", &mut self.value);
        visitor.optional("node", &mut self.node);
    }
}

/// An alternative timeline that forks from its parent at a given time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Branch {
    /// The branch's unique name.
    pub name: String,
    /// The parent branch, which must be listed earlier, or `None` for the main timeline.
    pub of: Option<String>,
    /// The first time at which the branch may differ from its parent. Forking at a cursor at time T gives T +
    /// 1 ns.
    pub from: Duration,
    /// Whether the branch inherits the entries that its parent schedules at or after `from`.
    pub keep: bool,
    /// The branch's own faults, at or after `from`.
    pub faults: Vec<Fault>,
    /// The branch's own actions, at or after `from`.
    pub actions: Vec<Action>,
    /// The branch's own scripted operations, at or after `from`.
    pub operations: Vec<Operation>,
}

impl Record for Branch {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("name", &mut self.name);
        visitor.optional("of", &mut self.of);
        visitor.required("from", &mut self.from);
        visitor.with_default("keep", &mut self.keep, &mut true);
        visitor.optional("faults", &mut self.faults);
        visitor.optional("actions", &mut self.actions);
        visitor.optional("operations", &mut self.operations);
    }
}

impl_serde!(Fault, Chaos, Action, Operation, Branch);
