//! Machines that host processes, such as pods or containers.

use super::{Chip, Note};

/// A node that is drawn as a box, with a tile for each process that it hosts.
///
/// The state in the node's [`NodeLabel`](super::NodeLabel) is the note in the box's header, and a bad tone turns
/// the box red. List all machines in one of the scene's columns. Earlier columns lead up to it. A later column
/// is drawn behind it if it is arranged as a [column](super::Group::column), and otherwise off to the side.
/// On a map with machines, all other nodes are cards and groups have no boxes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Machine {
    pub node: u32,
    /// The processes, oldest first.
    pub processes: Vec<Process>,
    /// The number of tiles to keep room for, so that they keep their size while processes come and go.
    pub slots: usize,
}

impl Machine {
    /// Creates a machine that keeps no spare room.
    pub fn new(node: u32, processes: Vec<Process>) -> Self {
        Self { node, processes, slots: 0 }
    }

    setters!([], [slots: usize]);
}

/// A process on a [`Machine`]. As space runs out, its tile loses the detail, the state and finally the name.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Process {
    /// The id, the name, a detail such as the version, and the hue. The fill is tinted while the process is
    /// running, pending while it starts, hatched while it shuts down, and missing once it has stopped.
    pub chip: Chip,
    /// The state, such as "Ready". With a warning or a bad tone, the tile is outlined in that tone's color.
    pub state: Note,
}

impl Process {
    pub fn new(chip: Chip, state: impl Into<Note>) -> Self {
        Self { chip, state: state.into() }
    }
}
