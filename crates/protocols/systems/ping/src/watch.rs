//! Checks error bounds with a global view of all clocks.

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::protocol::Machine;

/// Checks each new estimate against the true offset.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    reported: bool,
}

/// The true offset of the other clock, and a tolerance. That clock has advanced since its last event, by
/// an amount that is known only if neither machine has restarted.
fn true_offset(machine: &Machine, other: &Machine) -> Option<(i64, Nanos)> {
    let local = machine.now;
    let remote = other.now;
    let since = local.elapsed as i64 - remote.elapsed as i64;
    let offset = remote.clock as i64 + since - local.clock as i64;
    let drift_error = 3 * u128::from(local.elapsed) * u128::from(machine.config.drift) / 1_000_000;
    (local.incarnation == 0 && remote.incarnation == 0).then_some((offset, drift_error as Nanos + 3))
}

impl watch::Watch<Machine> for Watch {
    /// `ping_bound`: when an answer arrives, the true offset is within the bound of NTP's estimate.
    fn after(&mut self, nodes: &[Machine], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        if self.reported {
            return None;
        }
        let machine = nodes.get(node_id.index())?;
        let excess_error = |peer: &u32| {
            let is_new = machine.peer(NodeId(*peer))?.exchanges.last()?.t4 == machine.now.clock;
            if !is_new {
                return None;
            }
            let (offset, drift_error) = true_offset(machine, nodes.get(*peer as usize)?)?;
            let estimate = machine.ntp(NodeId(*peer))?;
            let excess =
                offset.abs_diff(estimate.offset).checked_sub(estimate.error.saturating_add(drift_error))?;
            (excess > 0).then_some((NodeId(*peer), excess))
        };
        let (peer, excess) = machine.peers.keys().find_map(excess_error)?;
        self.reported = true;
        let text = Text::new("breach-ping-bound")
            .with("node", node_id)
            .with("peer", peer)
            .with("by", Arg::Time(excess));
        Some(Violation::new("ping_bound", &[node_id.index(), peer.index()], text))
    }
}
