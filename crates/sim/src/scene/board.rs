//! The kinds of board. Each answers one question about a system's data.

use super::overlay::Routing;
use super::transactions::Transactions;
use super::{Chain, Dataflow, Inventory, Note, Panel, Queue, Shared, SpaceTime, Table, Tracks};
use crate::view::Hue;

/// One picture of a system's data. Keep its rows in a fixed order, and their number small and steady: about
/// six rows fit below the map, and ten beside it.
#[derive(Clone, Debug, PartialEq)]
pub enum Board {
    /// Each replica's entries, and the commit point. The axis counts entries.
    Logs(Tracks),
    /// The owner of each key range, and the ranges that are moving. The axis is the key space.
    KeySpace(Tracks),
    /// A key space that wraps around. The first row is also drawn as a ring.
    Ring(Tracks),
    /// The location and the number of replicas. One row per item, and one column per node.
    Placement(Table),
    /// The items that are waiting or being processed.
    Queue(Queue),
    /// Clock readings, their uncertainty, and leases. The axis is in nanoseconds.
    Clocks(Tracks),
    /// The versions that each replica holds. One row per replica, and one column per key or time.
    Versions(Table),
    /// Each node's view of the others. One row per observer.
    Views(Table),
    /// Which tasks are done, and which hold up the rest?
    Dataflow(Dataflow),
    /// The items that each owner has, in a few lists below each other.
    Inventory(Vec<Inventory>),
    /// One or two panels side by side. A narrow board shows only the first, which also decides its kind.
    Panels(Vec<Panel>),
    /// The branches of a blockchain, and which of them wins.
    Chain(Chain),
    /// The events of each process, and the messages between them.
    SpaceTime(Shared<SpaceTime>),
    /// The route to a key, which counts as a key space, or each node's neighbors, which count as views.
    Routing(Shared<Routing>),
    /// The statements of some sessions, the row versions that they see, and their dependencies.
    Transactions(Shared<Transactions>),
}

/// The kind of a [`Board`], by which a story asks for one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BoardKind {
    /// [`Board::Logs`].
    Logs,
    /// [`Board::KeySpace`] or [`Board::Ring`].
    KeySpace,
    /// [`Board::Placement`] or [`Board::Inventory`].
    Placement,
    /// [`Board::Queue`].
    Queue,
    /// [`Board::Clocks`].
    Clocks,
    /// [`Board::Versions`] or [`Board::Transactions`].
    Versions,
    /// [`Board::Views`].
    Views,
    /// [`Board::Dataflow`].
    Dataflow,
    /// [`Board::Chain`].
    Chain,
    /// [`Board::SpaceTime`].
    SpaceTime,
}

impl BoardKind {
    /// Every kind, with its name in documents.
    pub const ALL: &[(Self, &str)] = &[
        (Self::Logs, "logs"),
        (Self::KeySpace, "key_space"),
        (Self::Placement, "placement"),
        (Self::Queue, "queue"),
        (Self::Clocks, "clocks"),
        (Self::Versions, "versions"),
        (Self::Views, "views"),
        (Self::Dataflow, "dataflow"),
        (Self::Chain, "chain"),
        (Self::SpaceTime, "space_time"),
    ];

    /// Returns the kind with this name in documents.
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().find(|(_, name)| *name == id).map(|(kind, _)| *kind)
    }
}

impl Board {
    pub fn kind(&self) -> BoardKind {
        match self {
            Self::Logs(_) => BoardKind::Logs,
            Self::KeySpace(_) | Self::Ring(_) => BoardKind::KeySpace,
            Self::Placement(_) | Self::Inventory(_) => BoardKind::Placement,
            Self::Queue(_) => BoardKind::Queue,
            Self::Clocks(_) => BoardKind::Clocks,
            Self::Versions(_) | Self::Transactions(_) => BoardKind::Versions,
            Self::Views(_) => BoardKind::Views,
            Self::Dataflow(_) => BoardKind::Dataflow,
            Self::Panels(panels) => panels.first().map_or(BoardKind::Dataflow, |panel| panel.kind),
            Self::Chain(_) => BoardKind::Chain,
            Self::Routing(routing) if routing.steps.is_empty() => BoardKind::Views,
            Self::Routing(_) => BoardKind::KeySpace,
            Self::SpaceTime(_) => BoardKind::SpaceTime,
        }
    }

    /// Returns the words above the board.
    pub fn heading(&self) -> BoardHeading<'_> {
        match self {
            Self::Logs(tracks) | Self::KeySpace(tracks) | Self::Ring(tracks) | Self::Clocks(tracks) => {
                BoardHeading { title: &tracks.title, subtitle: &tracks.subtitle }
            }
            Self::Placement(table) | Self::Versions(table) | Self::Views(table) => {
                BoardHeading { title: &table.title, subtitle: &table.subtitle }
            }
            Self::Inventory(lists) => lists.first().map_or(BoardHeading::default(), |list| BoardHeading {
                title: &list.title,
                subtitle: &list.subtitle,
            }),
            Self::Routing(routing) => BoardHeading { title: &routing.title, subtitle: &routing.subtitle },
            Self::Transactions(board) => BoardHeading { title: &board.transcript.title, subtitle: "" },
            Self::Chain(chain) => BoardHeading { title: &chain.title, subtitle: &chain.subtitle },
            Self::SpaceTime(diagram) => BoardHeading { title: &diagram.title, subtitle: &diagram.subtitle },
            Self::Panels(panels) => panels.first().map_or(BoardHeading::default(), |panel| BoardHeading {
                title: &panel.title,
                subtitle: &panel.subtitle,
            }),
            Self::Queue(queue) => BoardHeading { title: &queue.title, subtitle: &queue.subtitle },
            Self::Dataflow(dataflow) => BoardHeading { title: &dataflow.title, subtitle: &dataflow.subtitle },
        }
    }
}

/// The words above a [`Board`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct BoardHeading<'a> {
    pub title: &'a str,
    /// The remark that follows the title.
    pub subtitle: &'a str,
}

/// The name of a row, column or tray on a board.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Header {
    /// The id for spotlights.
    pub id: String,
    /// The node that it stands for. It is then in the spotlight whenever the node is, and shows whether the
    /// node leads or has crashed.
    pub node: Option<u32>,
    /// The name. If it is empty, the node's kind and name are used.
    pub label: String,
    /// A remark after the name, such as "leader". It is dropped if space is short.
    pub note: Note,
    /// The color of a dot before the name. A [neutral](crate::view::NEUTRAL_HUE) one is not drawn.
    pub hue: Hue,
}

impl Header {
    /// Creates a header with a name.
    pub fn new(label: impl Into<String>) -> Self {
        Self { label: label.into(), ..Self::default() }
    }

    pub fn node(node: u32) -> Self {
        Self { node: Some(node), ..Self::default() }
    }

    setters!([id: String, label: String, note: Note], [hue: Hue]);
}
