//! The past events that a node remembers for the scene.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use crate::cells::Cell;

/// A client's operation that had to wait for a silent replica.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HeldUp {
    pub client: NodeId,
    pub number: u64,
    pub replica: NodeId,
}

/// A write that lost to a stored cell with a higher timestamp.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ShadowedWrite {
    pub key: u64,
    pub discarded: Cell,
    pub kept: Cell,
}

/// The latest event of each kind. Those about a row start with its key.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Recent {
    pub discarded: Option<ShadowedWrite>,
    /// A tombstone that compaction purged.
    pub purged: Option<(u64, Cell)>,
    /// A request that was refused for lack of replicas, and the clock's reading at the time.
    pub refused: Option<(u64, Nanos)>,
    pub held_up: Option<HeldUp>,
}
