//! A system's scene: a map of its nodes, a board with its data, and a few counters.
//!
//! [`Node::scene`](crate::Node::scene) builds a [`Scene`] from the current state of all nodes. It names no
//! coordinates: `netsplit-stage` lays it out for any screen, and adds what the engine knows, such as crashes,
//! partitions and the links that carry messages.
//!
//! - Every text is a `String` that is either plain, such as a key, or built with [`text!`](crate::text).
//! - A *hue* is an index into the color palette, and 0 is neutral. Use the same hues on the map and the board.
//! - An *id* lets a story name an element as a subject of its spotlight. Several elements may share one. A
//!   node's id is its name.
//!
//! ```
//! use netsplit_sim::scene::{Board, Counter, Group, Header, Marker, Scene, Span, Track, Tracks};
//! use netsplit_sim::text;
//!
//! let mut scene = Scene::default();
//! scene.columns.push(Group::boxed("cluster", text!("scene-cluster")).nodes([0, 1, 2]).circle());
//! scene.counters.push(Counter::count(text!("scene-committed"), 7));
//!
//! let mut logs = Tracks::new(text!("scene-logs"), 0, 10);
//! for node in 0..3 {
//!     logs.rows.push(Track::new(Header::node(node)).with(Span::cells(0, 7).hue(1)));
//! }
//! logs.markers.push(Marker::line(7, text!("scene-commit-index")).id("commit-index"));
//! scene.board = Some(Board::Logs(logs));
//! ```

/// Defines chainable setters. Those in the first list accept anything that converts to the field's type.
macro_rules! setters {
    ([$($converted:ident: $target:ty),*], [$($exact:ident: $type:ty),*]) => {
        $(
            #[doc = concat!("Sets the field `", stringify!($converted), "`.")]
            #[must_use]
            pub fn $converted(mut self, value: impl Into<$target>) -> Self {
                self.$converted = value.into();
                self
            }
        )*
        $(
            #[doc = concat!("Sets the field `", stringify!($exact), "`.")]
            #[must_use]
            pub fn $exact(mut self, value: $type) -> Self {
                self.$exact = value;
                self
            }
        )*
    };
}

mod board;
mod chain;
mod context;
mod format;
mod graph;
mod inventory;
mod machine;
mod map;
pub mod overlay;
mod panels;
mod pipeline;
mod shared;
pub mod space_time;
mod stream;
mod style;
mod table;
mod topology;
mod tracks;
pub mod transactions;

pub use board::{Board, BoardHeading, BoardKind, Header};
pub use chain::{Block, Chain, Reorganization};
pub use context::{DisplayOnly, ReplicaState, SceneContext};
pub use format::{DECIMAL_MARK, GROUP_MARK, count, decimal, duration, time};
pub use graph::{Curve, CurveKind, CurvePoint, Graph, GraphLevel};
pub use inventory::{Inventory, InventoryRow};
pub use machine::{Machine, Process};
pub use map::{Arrangement, Flow, FlowKind, Group, NodeLabel, Outline, Quorum, Stripe, StripeCell};
pub use panels::{Bar, BarSegment, EventTime, Panel, TimeWindow};
pub use pipeline::{Dataflow, Edge, Phase, Queue, TaskIndex, Tray, TrayContents};
use shared::Shared;
pub use space_time::SpaceTime;
pub use stream::{Channel, ChannelItem, Operator, StreamGraph, StreamTask};
pub use style::{Chip, Fill, Note, Tone};
pub use table::{
    Arrow, CellIndex, Column, ReplicaCount, Row, Section, SectionForm, Table, Trend, TrendFault, TrendSample,
};
pub use topology::{Annotation, Topology, TopologyShape};
pub use tracks::{AxisTick, Bracket, Folding, Marker, Span, SpanForm, Track, Tracks, Transfer, TransferRows};

/// Everything that a system declares about its picture at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    /// The nodes of the control plane, which are drawn in a quiet band above the others.
    pub control: Vec<u32>,
    /// The other nodes, in the direction in which requests flow: left to right, or downward on a phone.
    ///
    /// Clients that are not listed form a column at the start, and other unlisted nodes one at the end. Absent
    /// nodes are skipped. Keep this structure the same throughout a run, so that nodes stay in their places.
    pub columns: Vec<Group>,
    /// The labels of nodes. A node without one is described by its role and its view.
    pub labels: Vec<NodeLabel>,
    /// The nodes that host processes.
    pub machines: Vec<Machine>,
    /// The streaming job that the nodes run.
    pub stream: Option<StreamGraph>,
    /// The graph that the servers form. If it is set, it decides their places.
    pub topology: Option<Topology>,
    /// Sets of nodes that change during a run.
    pub outlines: Vec<Outline>,
    /// Lines to label or emphasize. Links that have recently carried a message get a plain line anyway.
    pub flows: Vec<Flow>,
    /// The nodes whose recent messages get no line, because they have nothing to do with the key that the scene follows.
    pub quiet_nodes: Vec<u32>,
    /// The clients that only ever use one of several servers. A user who cuts the server off from the others usually means
    /// to keep the two together.
    pub pinned_clients: Vec<ClientServer>,
    /// The keys that the user can choose to follow, in a row above the board. The one that is followed is solid.
    pub key_choices: Vec<Chip>,
    /// The picture of the system's data.
    pub board: Option<Board>,
    /// How the map and the board share the stage.
    pub layout: Layout,
    /// One labeled sample for each color and fill on the board. The first few are always visible.
    pub legend: Vec<Chip>,
    /// The message id of the legend's word for a crown, if that is not "Leader".
    pub crown_label: Option<&'static str>,
    /// The two or three numbers that matter most.
    pub counters: Vec<Counter>,
}

impl Scene {
    /// Returns the label that the system has declared for a node.
    pub fn label_of(&self, node: u32) -> Option<&NodeLabel> {
        self.labels.iter().find(|label| label.node == node)
    }
}

/// A client, and the server that it uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientServer {
    pub client: u32,
    pub server: u32,
}

/// How the map and the board of a [`Scene`] share the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layout {
    /// Both lose as little detail as possible.
    #[default]
    Balanced,
    /// The board is the main picture, and the map is small.
    BoardFirst,
    /// The board fills the stage. The user reaches the nodes through the elements that stand for them.
    BoardOnly,
}

/// A headline number, such as "Replicas in sync: 1 of 3".
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Counter {
    /// The label, in at most three words.
    pub label: String,
    /// The number, or a short word.
    pub value: String,
    /// A small suffix, such as "of 3".
    pub unit: String,
    pub tone: Tone,
    /// The total of the whole run that it shows. The run may know that better than the system does, and replace the value.
    pub total: Option<RunTotal>,
}

/// A number that a run counts for every system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunTotal {
    /// The requests that have succeeded.
    Answered,
    /// Those of the last second.
    AnsweredPerSecond,
    /// The requests that have failed.
    Failed,
    /// The acknowledged writes that are lost.
    LostWrites,
}

impl Counter {
    /// Creates a counter whose value is already formatted.
    pub fn new(label: String, value: String) -> Self {
        Self { label, value, ..Self::default() }
    }

    /// Creates a counter with an integer value.
    pub fn count(label: String, value: u64) -> Self {
        Self::new(label, count(value))
    }

    /// Creates a counter that reads "`part` of `total`", with a warning unless the two are equal.
    pub fn part(label: String, part: u64, total: u64) -> Self {
        let tone = match (part, total) {
            (0, 0) => Tone::Normal,
            _ if part == total => Tone::Good,
            _ => Tone::Warning,
        };
        Self::count(label, part).unit(crate::text!("scene-of", total = count(total))).tone(tone)
    }

    /// Creates a counter of something undesirable, which has this tone unless it is zero.
    pub fn problem(label: String, value: u64, tone: Tone) -> Self {
        Self::count(label, value).tone(if value == 0 { Tone::Good } else { tone })
    }

    /// Creates the counter of [`RunTotal::Answered`].
    pub fn answered(value: u64) -> Self {
        Self {
            total: Some(RunTotal::Answered),
            ..Self::count(crate::text!("scene-requests-answered"), value)
        }
    }

    /// Creates the counter of [`RunTotal::AnsweredPerSecond`].
    pub fn answered_per_second(value: u64) -> Self {
        Self {
            total: Some(RunTotal::AnsweredPerSecond),
            ..Self::count(crate::text!("scene-answered-per-second"), value)
        }
    }

    /// Creates the counter of [`RunTotal::Failed`].
    pub fn failed(value: u64, tone: Tone) -> Self {
        Self {
            total: Some(RunTotal::Failed),
            ..Self::problem(crate::text!("scene-requests-failed"), value, tone)
        }
    }

    /// Creates the counter of [`RunTotal::LostWrites`].
    pub fn lost_writes(value: u64) -> Self {
        Self {
            total: Some(RunTotal::LostWrites),
            ..Self::problem(crate::text!("scene-writes-lost"), value, Tone::Bad)
        }
    }

    setters!([unit: String], [tone: Tone]);
}
