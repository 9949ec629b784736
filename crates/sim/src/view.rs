//! The data that nodes provide for display.
//!
//! A protocol never draws anything. It describes each node with a [`NodeView`] and the whole system with a
//! [`ClusterView`], using a fixed set of building blocks that every frontend can render.
//!
//! - Translatable text is a [`Text`] or a `&'static str` label. Both hold the id of a message in the locale
//!   files.
//! - Captions, values and labels that are a `String` are displayed as they are, which suits names and numbers.
//!   If one contains words, build it with [`localized()`].
//! - A node is identified by the number in its [`NodeId`](crate::NodeId).

mod localized;

use std::num::NonZeroU32;

use crate::declare::SeriesId;
use crate::operation::{Key, StoredValue};
use crate::small::{self, Map, Set};
use crate::time::Nanos;

pub use localized::{Localized, localized};

/// An index into the frontend's color palette, which repeats. Protocols typically use a term or a shard number.
pub type Hue = u32;

/// The hue of something that has no color of its own.
pub const NEUTRAL_HUE: Hue = 0;

/// Translatable text: the id of a message in the locale files, and its arguments.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// The message id, such as `raft-vote-refused`.
    pub id: &'static str,
    /// The arguments, by name.
    pub args: Vec<(&'static str, Arg)>,
}

impl Text {
    /// The name of a reserved argument, set by [`Context::labeled`](crate::Context::labeled). Its value is
    /// the id of an outer message, which receives this text as `$sentence`.
    pub const LABEL: &'static str = "note-label";

    /// Creates a text without arguments.
    pub fn new(id: &'static str) -> Self {
        Self { id, args: Vec::new() }
    }

    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.args.push((name, value.into()));
        self
    }
}

/// An argument of a [`Text`].
#[derive(Clone, Debug, PartialEq)]
pub enum Arg {
    /// A node, displayed by name.
    Node(u32),
    Number(i64),
    /// A time or a duration.
    Time(Nanos),
    /// A literal string.
    Word(String),
}
impl From<crate::NodeId> for Arg {
    fn from(node: crate::NodeId) -> Self {
        Self::Node(node.0)
    }
}
impl From<u64> for Arg {
    fn from(value: u64) -> Self {
        Self::Number(value as i64)
    }
}
impl From<i64> for Arg {
    fn from(value: i64) -> Self {
        Self::Number(value)
    }
}
impl From<u32> for Arg {
    fn from(value: u32) -> Self {
        Self::Number(i64::from(value))
    }
}
impl From<&str> for Arg {
    fn from(value: &str) -> Self {
        Self::Word(value.to_owned())
    }
}
impl From<String> for Arg {
    fn from(value: String) -> Self {
        Self::Word(value)
    }
}

/// The level of detail that a frontend requests. A node must report the same role at every level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// Only the role, mark and hue.
    Dot,
    /// A summary that fits on a small card next to the node.
    Card,
    /// Everything, for the inspector panel.
    Full,
}

/// A marker on a node that shows its status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    None,
    /// A working leader or primary. Drawn as a solid crown.
    Leader,
    /// A node that considers itself the leader but has lost its majority or authority. Drawn as a hollow
    /// crown.
    LeaderInDoubt,
    /// A candidate in an election. Drawn as a dashed inner ring.
    Candidate,
    /// A node that is joining or catching up, with its progress in thousandths.
    Joining(u16),
}

/// The shape in which a node is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Body {
    /// A server. Drawn as a ring.
    Ring,
    /// A client. Drawn as a rounded square.
    Client,
    /// A load balancer or coordinator. Drawn as a plain circle.
    Balancer,
    /// A backend. Drawn as a rounded rectangle.
    Backend,
}

/// The style of a node in a cluster so large that each node is drawn as a dot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Dot {
    /// The normal style: filled with the node's hue.
    #[default]
    Full,
    /// Faded, for a node that has not been involved yet.
    Faint,
    /// Filled with the text color, for a node that just changed.
    Fresh,
    /// Outlined in the node's hue, for a node that has finished.
    Ring,
}

/// One entry of a log, drawn as a small box.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The text inside the box, such as a term number.
    pub label: String,
    /// The color of the box.
    pub hue: Hue,
    /// Whether the entry is committed. Uncommitted entries have a dashed outline.
    pub solid: bool,
}

/// Writes that a node acknowledged to clients but that are unreplicated or lost.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnsafeWrites {
    /// The number of acknowledged writes that exist only on this node.
    pub unreplicated: u64,
    /// The number of log entries that follow those writes.
    pub later_entries: u64,
    /// The number of acknowledged writes that this node has discarded.
    pub lost: u64,
    /// The most recently discarded writes. Empty unless the loss is recent.
    pub recently_lost: Vec<Cell>,
}

/// A section of a hash ring and its owner. A full circle is 2^32 positions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RingArc {
    /// The start position, inclusive.
    pub from: u32,
    /// The end position, exclusive. The arc can wrap around zero.
    pub to: u32,
    /// The node that owns the arc.
    pub owner: u32,
    /// The previous owner, while the arc's keys are being transferred.
    pub moving_from: Option<u32>,
}

/// A key range or partition, drawn as one segment of a horizontal strip.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyRange {
    /// The text inside the segment, shown if it fits. May be [`localized()`].
    pub label: String,
    /// The width, relative to the other segments of the strip.
    pub width: u32,
    /// The color, typically that of the owner.
    pub hue: Hue,
    /// Whether the range is stable. A range in transition, such as one being moved, has a dashed outline.
    pub solid: bool,
}

/// One row of a tree that is listed in preorder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeRow {
    /// The nesting level. The root has depth 0.
    pub depth: u8,
    /// The name, such as "rack r2" or "/lock". May be [`localized()`].
    pub label: String,
    /// The contents. May be empty or [`localized()`].
    pub value: String,
    pub hue: Hue,
}

/// How a [`TimelineInterval`] is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IntervalStyle {
    /// A right that expires, such as a lease. Drawn as a band around the node's line.
    Lease,
    /// Something that blocks others, such as a row lock. Drawn as a thick line.
    Lock,
    /// A deliberate wait until a timestamp is certain to be in the past. Drawn as a hatched box with its
    /// duration.
    Wait,
}

/// A lease, lock or wait that the space-time diagram draws along a node's line.
///
/// The interval starts at the first event after which the node reports it, and ends at the first event after
/// which the node no longer does.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineInterval {
    pub style: IntervalStyle,
    /// A short description.
    pub text: Text,
    pub hue: Hue,
    /// The expiry time on the node's wall clock, if known. For a wait, this is the timestamp that must pass.
    pub until: Option<Nanos>,
}

/// A piece of a node's state to display. A `label` is a message id. A `value` or `state` may be
/// [`localized()`].
#[derive(Clone, Debug, PartialEq)]
pub enum Item {
    /// A row in the inspector. The first two facts also appear on the node's card.
    Fact { label: &'static str, value: String },
    /// A timer on the node's own clock, drawn as an arc around the node.
    Timer { label: &'static str, remaining: Nanos, total: Nanos },
    /// A work queue, drawn as dots.
    Queue(WorkQueue),
    /// A period on the node's wall clock, such as a lease. If the node reports it at [`Detail::Card`], it is also drawn as a
    /// [`TimelineInterval`] in the node's hue.
    Interval { label: &'static str, start: Nanos, end: Nanos },
    /// The clock's bounds on the current time. The space-time diagram shows them at the start and the end of a wait.
    Clock { label: &'static str, earliest: Nanos, latest: Nanos },
    /// An interval that appears only in the space-time diagram. Report it at [`Detail::Card`], which is the
    /// level that the diagram requests.
    TimelineInterval(TimelineInterval),
    /// The last entries of a log, oldest first.
    Cells { label: &'static str, cells: Vec<Cell> },
    /// Acknowledged log entries that are unreplicated or lost.
    UnsafeWrites(UnsafeWrites),
    /// This node's view of the hash ring.
    Ring(Vec<RingArc>),
    /// Key ranges drawn side by side, in key order.
    Strip { label: &'static str, ranges: Vec<KeyRange> },
    /// A hierarchy, such as racks and hosts, a Merkle tree or file paths.
    Tree { label: &'static str, rows: Vec<TreeRow> },
    /// A table of named values.
    Table { label: &'static str, rows: Vec<TableRow> },
    /// This node's view of its peers.
    Matrix { label: &'static str, peers: Vec<PeerState> },
    /// A line of text.
    Line(Text),
}

impl Item {
    pub fn fact(label: &'static str, value: String) -> Self {
        Self::Fact { label, value }
    }
}

/// One row of an [`Item::Table`]. Its value may be [`localized()`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableRow {
    pub name: String,
    pub value: String,
    pub hue: Hue,
}

/// A node's belief about the state of one peer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerState {
    pub node: u32,
    /// May be [`localized()`].
    pub state: String,
    pub hue: Hue,
}

/// The jobs at a node's workers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorkQueue {
    pub in_service: u32,
    pub waiting: u32,
    /// The most jobs that may wait, unless the queue is unbounded.
    pub limit: Option<NonZeroU32>,
}

/// The displayed state of one node, returned by [`Node::observe`](crate::Node::observe).
///
/// The caption and the values of items are either plain text, such as a name or a number, or a message built
/// with [`localized()`], which the frontend displays in the user's language.
///
/// ```
/// use netsplit_sim::view::{Body, Item, Mark, NodeView, localized};
///
/// let mut view = NodeView::new(Body::Ring, "role-leader");
/// view.mark = Mark::Leader;
/// view.hue = 3;
/// view.caption = localized("phrase-term", &[("term", &3)]);
/// view.items.push(Item::fact("commit-index", 17.to_string()));
/// ```
#[derive(Clone, Debug, PartialEq)]
pub struct NodeView {
    /// The node's shape.
    pub body: Body,
    /// The message id of the node's current role, such as `role-leader`.
    pub role: &'static str,
    /// The status marker.
    pub mark: Mark,
    /// The color, typically a term, shard or version number.
    pub hue: Hue,
    /// The style to use if the node is drawn as a dot.
    pub dot: Dot,
    /// A second line of text inside the node, such as "term 3". May be empty or [`localized()`].
    pub caption: String,
    /// Further state, as much as the requested [`Detail`] calls for.
    pub items: Vec<Item>,
}

impl NodeView {
    /// Creates a view with a neutral color and no marker, caption or items.
    pub fn new(body: Body, role: &'static str) -> Self {
        Self {
            body,
            role,
            mark: Mark::None,
            hue: NEUTRAL_HUE,
            dot: Dot::Full,
            caption: String::new(),
            items: Vec::new(),
        }
    }
}

/// A global view of how keys are partitioned across servers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Partitioning {
    /// One entry for each server that owns keys or is about to.
    pub shares: Vec<ServerShare>,
    /// The ranges or slots in key order. Empty if the system uses [`ClusterView::ring`] instead.
    pub ranges: Vec<KeyRange>,
    /// The fraction of keys that has moved so far.
    pub moved: Option<KeyMovement>,
    /// The number of requests so far that reached the wrong server and were forwarded or redirected.
    pub misrouted: Option<u64>,
}

/// One server's share of the keys and requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerShare {
    pub node: u32,
    /// The number of keys that it owns.
    pub keys: u64,
    /// The number of requests that it has answered since it last started. Frontends derive the recent load
    /// from it.
    pub requests: u64,
}

/// The fraction of keys that changed owner since the start. A key counts once, however often it moves.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct KeyMovement {
    /// The fraction that moved, or had to move, in this run.
    pub share: f64,
    /// The fraction that theory predicts on average.
    pub theory: f64,
    /// The fraction that would move if keys were placed by hash modulo the number of servers.
    pub modulo: f64,
}

/// The result of looking up where a key is stored, returned by [`Node::locate_key`](crate::Node::locate_key).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct KeyLocation {
    /// The steps that map the key to its partition.
    pub hash: Vec<HashStep>,
    /// The key's position on [`ClusterView::ring`], out of 2^32.
    pub ring_position: Option<u32>,
    /// The node that currently serves the key, if any.
    pub owner: Option<u32>,
    /// The other nodes that store a copy.
    pub replicas: Vec<u32>,
    /// The future owner, while the key is being moved.
    pub next_owner: Option<u32>,
    /// The steps by which a request reaches the owner.
    pub route: Vec<Text>,
}

/// One step from a key to its partition, such as a hash or a slot number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HashStep {
    /// A message id.
    pub label: &'static str,
    pub value: String,
}

/// A set of related nodes, such as the replicas of a shard.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// A short name, such as "shard 2". May be [`localized()`].
    pub label: String,
    pub hue: Hue,
    pub nodes: Vec<u32>,
    /// Whether a request is still waiting for a reply from this group.
    pub awaited: bool,
}

/// Global state that no single node knows, returned by [`Node::overview`](crate::Node::overview).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterView {
    /// The current states to draw as bands on the timeline, such as the leader. Simultaneous bands are stacked.
    pub bands: Vec<LaneBand>,
    /// The current value of each [`Series`](crate::declare::Series).
    pub values: Vec<(SeriesId, f64)>,
    /// The actual hash ring. Empty if the system has none.
    pub ring: Vec<RingArc>,
    /// The partitioning of keys. Empty if the system does not partition them.
    pub partitioning: Partitioning,
    /// The number of requests that have been routed to each server so far. Empty if nothing routes them, or if
    /// [`Self::partitioning`] has the counts.
    pub routed_requests: Vec<RequestCount>,
    /// Groups of related nodes. In a column layout, each group is drawn in a box.
    pub groups: Vec<Group>,
    /// Badges that show how other nodes regard a node.
    pub badges: Vec<NodeBadge>,
    /// An explanation of the system's latest decision.
    pub latest_decision: Option<Text>,
    /// The action that an operator must take, if the system cannot recover by itself.
    pub remedy: Option<Remedy>,
}

/// A state that the timeline draws as a band.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LaneBand {
    /// The id of one of the system's lanes.
    pub lane: &'static str,
    /// May be [`localized()`].
    pub label: String,
    pub hue: Hue,
}

/// The number of requests that one server has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestCount {
    pub node: u32,
    pub requests: u64,
}

/// A badge on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeBadge {
    pub node: u32,
    /// The kind of badge, such as `left_out`.
    pub id: &'static str,
}

/// An action that an operator must take before a system can serve requests again.
#[derive(Clone, Debug, PartialEq)]
pub struct Remedy {
    /// Why the system is stuck, and what to do about it.
    pub text: Text,
    /// The id of one of the system's [actions](crate::declare::ActionKind).
    pub action: &'static str,
    /// The node to apply the action to, if it takes one.
    pub node: Option<u32>,
}

/// The data that a system actually stores, returned by [`Node::data`](crate::Node::data). Checkers compare it
/// with the results that clients saw.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredData {
    /// The surviving versions of each key, oldest first. `None` if the protocol does not order versions.
    pub versions: Option<Vec<(Key, Vec<StoredValue>)>>,
    /// The contents of each replica. Empty unless every replica stores all keys.
    pub replicas: Vec<Vec<(Key, StoredValue)>>,
}

impl StoredData {
    /// The entry that a delete leaves in [`Self::versions`]. Unlike a value, it can occur many times.
    pub const TOMBSTONE: StoredValue = u64::MAX;

    /// Builds the version history from writes in the order in which they were applied.
    ///
    /// Written values are unique, so a repeated value is a retry that was applied again. Only its last
    /// occurrence is kept.
    pub fn from_writes(writes: Vec<(Key, StoredValue)>) -> Self {
        let mut versions: Map<Key, Vec<StoredValue>> = Map::new();
        for (key, value) in writes {
            versions.get_or_insert_with(key, Vec::new).push(value);
        }
        for (_, values) in versions.iter_mut() {
            let mut sorted = values.clone();
            small::sort_by_key(&mut sorted, |value| *value);
            let has_duplicates = sorted.windows(2).any(|pair| pair[0] == pair[1]);
            if has_duplicates {
                // Filter in reverse, so that the last occurrence of each value survives.
                let mut seen: Set<u64> = Set::new();
                values.reverse();
                values.retain(|value| *value == Self::TOMBSTONE || seen.add(*value));
                values.reverse();
            }
        }
        Self { versions: Some(versions.into_iter().collect()), replicas: Vec::new() }
    }
}
