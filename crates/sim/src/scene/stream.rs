//! The map of a streaming job: operators, their parallel tasks, and the channels between them.

use super::{Header, Note};

/// A streaming job. It replaces the scene's groups and flows: tasks are cards in their operators' boxes, and all
/// other nodes are cards along the edge.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StreamGraph {
    /// The operators, in the order in which records pass through them.
    pub operators: Vec<Operator>,
    /// The channels. Each leads from a task of one operator to a task of the next.
    pub channels: Vec<Channel>,
    /// The node that the first operator reads from.
    pub input: Option<u32>,
    /// The node that the last operator writes to.
    pub output: Option<u32>,
    /// The number of records that a channel holds when it is full.
    pub capacity: u64,
    /// The id of a message that states the scale, such as "one square is up to { $count } records".
    pub scale: &'static str,
    /// The name of each kind of item that the channels hold. The items' numbers are ignored.
    pub legend: Vec<(ChannelItem, String)>,
}

/// One step of a [`StreamGraph`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Operator {
    /// The name, and a remark on what it does.
    pub header: Header,
    /// How records are distributed among its tasks, such as "keyBy(page)". May be empty.
    pub exchange: String,
    /// The parallel tasks.
    pub tasks: Vec<StreamTask>,
}

impl Operator {
    pub fn new(header: Header, tasks: Vec<StreamTask>) -> Self {
        Self { header, exchange: String::new(), tasks }
    }

    setters!([exchange: String], []);
}

/// A node that runs one task of an [`Operator`]. Its state comes from its [`NodeLabel`](super::NodeLabel).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StreamTask {
    pub node: u32,
    /// The name on its card, such as "Counter 2".
    pub title: String,
    /// The label of its bar, such as "Busy". The tone colors the bar. Without a text, there is no bar.
    pub load: Note,
    /// The length of the bar.
    pub percent: u8,
}

impl StreamTask {
    /// Creates a task without a bar.
    pub fn new(node: u32, title: String) -> Self {
        Self { node, title, ..Self::default() }
    }

    setters!([load: Note], [percent: u8]);
}

/// The buffers between two tasks.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Channel {
    /// The id for spotlights.
    pub id: String,
    /// The sending node.
    pub from: u32,
    /// The receiving node.
    pub to: u32,
    /// The contents, starting with what the receiver reads next.
    pub items: Vec<ChannelItem>,
    /// Whether the receiver has stopped reading from this channel.
    pub is_blocked: bool,
    /// A remark beside the channel. A warning marks the channel as full.
    pub note: Note,
}

impl Channel {
    pub fn new(id: String, from: u32, to: u32) -> Self {
        Self { id, from, to, ..Self::default() }
    }
}

/// Something that waits in a [`Channel`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChannelItem {
    /// This many records, which no barrier precedes.
    Ahead(u64),
    /// This many records that follow a barrier.
    Behind(u64),
    /// This many records that a barrier has overtaken.
    Overtaken(u64),
    Watermark,
    /// The barrier of the checkpoint with this number.
    Barrier(u64),
}
