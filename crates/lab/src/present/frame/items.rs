//! The small records inside a frame. JSON has each of them as an array of its fields.

use netsplit_sim::time::Nanos;
use netsplit_sim::view::Hue;
use serde_tuple::{Deserialize_tuple, Serialize_tuple};

/// A labeled value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct FactFrame {
    /// It is empty for a plain line of text.
    pub label: String,
    pub value: String,
}

/// A badge on a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct BadgeFrame {
    /// A fault type such as `slow`, or a system's own badge id.
    pub kind: String,
    /// The strength, such as "×8".
    pub amount: String,
}

/// A node's work queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize_tuple, Deserialize_tuple)]
pub struct QueueFrame {
    pub in_service: u32,
    pub waiting: u32,
    /// The most jobs that may wait, or [`Self::UNBOUNDED`].
    pub limit: u32,
}

impl QueueFrame {
    pub const UNBOUNDED: u32 = 0;
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct CellFrame {
    pub label: String,
    pub hue: Hue,
    pub is_committed: bool,
}

/// A write that a node has discarded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct LostWriteFrame {
    pub label: String,
    pub hue: Hue,
}

/// A table for the inspector.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct TableFrame {
    pub title: String,
    pub rows: Vec<TableRowFrame>,
}

/// One row of a [`TableFrame`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct TableRowFrame {
    pub label: String,
    pub value: String,
    pub hue: Hue,
}

/// Key ranges for the inspector.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct StripFrame {
    pub title: String,
    pub ranges: Vec<RangeFrame>,
}

/// A range of keys or slots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct RangeFrame {
    pub label: String,
    /// The width, relative to the other ranges.
    pub width: u32,
    pub hue: Hue,
    /// Whether it is not in transition, as it is during a move.
    pub is_stable: bool,
}

/// A hierarchy for the inspector.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct TreeFrame {
    pub title: String,
    /// The rows in preorder.
    pub rows: Vec<TreeRowFrame>,
}

/// One row of a [`TreeFrame`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct TreeRowFrame {
    pub depth: u8,
    pub label: String,
    pub value: String,
    pub hue: Hue,
}

/// A running timer, measured on the node's own clock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple, Deserialize_tuple)]
pub struct TimerFrame {
    pub label: String,
    pub remaining: Nanos,
    pub total: Nanos,
}

/// The number of a node's disk writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize_tuple, Deserialize_tuple)]
pub struct WritesFrame {
    pub total: u64,
    pub unsynced: u64,
}

/// The fraction of keys that has moved so far.
#[derive(Clone, Copy, Debug, PartialEq, Serialize_tuple, Deserialize_tuple)]
pub struct MovedKeysFrame {
    pub share: f64,
    /// The fraction that theory predicts on average.
    pub theory: f64,
    /// The fraction that would move if keys were placed by hash modulo the number of servers.
    pub modulo: f64,
}
