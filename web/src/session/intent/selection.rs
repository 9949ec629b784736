//! The things that a user can click on the stage, and select for the inspector.

use netsplit_lab::scenario::Target;
use netsplit_lab::{Frame, MessageFrame};

/// The object on the stage that the user clicked.
#[derive(Clone, Debug, PartialEq)]
pub enum Hit {
    /// A node, by name.
    Node(String),
    /// A message, by id.
    Message(String),
    /// The link between two nodes, by name.
    Link {
        from: String,
        to: String,
    },
    Box(NodeBox),
}

impl Hit {
    /// Returns the names of the nodes that it consists of.
    pub fn node_names(&self) -> Vec<String> {
        match self {
            Self::Node(name) => vec![name.clone()],
            Self::Link { from, to } => vec![from.clone(), to.clone()],
            Self::Box(node_box) => [node_box.servers.as_slice(), &node_box.clients].concat(),
            Self::Message(_) => Vec::new(),
        }
    }
}

/// A labeled box on the map, such as a rack, with the names of the nodes inside it.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeBox {
    pub label: String,
    pub servers: Vec<String>,
    pub clients: Vec<String>,
}

impl NodeBox {
    /// Returns the target for a fault on all of the box's servers.
    pub fn server_target(&self) -> Target {
        match self.servers.as_slice() {
            [server] => Target::Node(server.clone()),
            servers => Target::Nodes(servers.to_vec()),
        }
    }
}

/// The object that the inspector shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Selection {
    #[default]
    None,
    /// A node, by its id.
    Node(u32),
    /// The link between the nodes with these ids.
    Link(u32, u32),
    /// A snapshot of a message, taken when it was selected.
    Message(Box<MessageFrame>),
    /// A fault, by its index.
    Fault(usize),
    /// A consistency violation, by its index.
    Violation(usize),
    /// An invariant violation, by its index.
    InvariantViolation(usize),
    /// A branch, by its id.
    Branch(u32),
}

impl Selection {
    /// Returns the name under which a shared URL stores the selection, such as `n1` or `n1<>n2`. Only nodes,
    /// links and messages have one.
    pub fn to_link_name(&self, frame: &Frame) -> Option<String> {
        let name = |id: &u32| frame.nodes.iter().find(|node| node.id == *id).map(|node| node.name.clone());
        match self {
            Self::Node(id) => name(id),
            Self::Link(a, b) => Some(format!("{}<>{}", name(a)?, name(b)?)),
            Self::Message(message) => Some(message.id.clone()),
            _ => None,
        }
    }

    /// Resolves a name from [`Self::to_link_name`] in `frame`. An unknown name selects nothing.
    pub fn from_link_name(name: &str, frame: &Frame) -> Self {
        let node = |name: &str| frame.nodes.iter().find(|node| node.name == name).map(|node| node.id);
        if let Some(message) = frame.messages.iter().find(|message| message.id == name) {
            return Self::Message(Box::new(message.clone()));
        }
        let as_link = || name.split_once("<>").and_then(|(a, b)| Some(Self::Link(node(a)?, node(b)?)));
        node(name).map(Self::Node).or_else(as_link).unwrap_or_default()
    }
}
