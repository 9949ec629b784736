//! The past events that a node remembers for the scene.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use crate::cells::Cell;

/// The latest event of each kind. Those about a row start with its key.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Recent {
    /// A write that lost to a higher timestamp, and the cell that was kept.
    pub discarded: Option<(u64, Cell, Cell)>,
    /// A tombstone that compaction purged.
    pub purged: Option<(u64, Cell)>,
    /// A request that was refused for lack of replicas, and the clock's reading at the time.
    pub refused: Option<(u64, Nanos)>,
    /// A request that a silent replica held up: its client, the client's number for it, and that replica.
    pub held_up: Option<(NodeId, u64, NodeId)>,
}
