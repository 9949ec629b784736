//! Byzantine nodes, emulated with *twins*: two unmodified copies of a node that share one identity.
//!
//! A message to the identity reaches both copies, and a message from either one carries the identity. Faults still tell
//! them apart. Once the copies have received different messages, the pair equivocates, votes twice and seems to forget
//! what it has said, although each copy follows the protocol. It never sends a malformed message.
//!
//! The method is from Bano et al., "Twins: BFT Systems Made Robust", OPODIS 2021. There, both copies run from the start.
//! Here the *original* can be forked at any time, and its *twin* inherits its memory, disk, timers and pending syncs. It
//! does not inherit messages that were sent earlier, or [jobs](crate::Context::start_work).
//!
//! A system opts in with [`Watch::ALLOWS_TWINS`](crate::watch::Watch::ALLOWS_TWINS). Call [`reserve`] before the run, and
//! schedule [`FaultKind::Byzantine`](crate::fault::FaultKind::Byzantine) on the twin.

use crate::Simulation;
use crate::cluster::start_twin;
use crate::node::NodeId;

/// Adds a twin of `original` to a simulation that has not started, and returns it. The twin comes after all other nodes,
/// and is absent until its fault begins. Returns `None` if the system does not allow twins, or if `original` does not
/// exist or already belongs to a pair.
pub fn reserve(simulation: &mut dyn Simulation, original: NodeId, name: String) -> Option<NodeId> {
    if !simulation.core().can_get_twin(original) {
        return None;
    }
    Some(simulation.append_copy(original)?.0.add_twin(original, name, start_twin))
}
