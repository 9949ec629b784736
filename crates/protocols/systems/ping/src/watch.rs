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
    told: bool,
}

/// The true offset of the other clock, and a tolerance (ns). That clock has advanced since its last event, by
/// an amount that is known only if neither machine has restarted.
fn truth(me: &Machine, other: &Machine) -> Option<(i64, Nanos)> {
    let (here, there) = (me.now, other.now);
    let since = here.elapsed as i64 - there.elapsed as i64;
    let offset = there.clock as i64 + since - here.clock as i64;
    let drifted = 3 * u128::from(here.elapsed) * u128::from(me.config.drift) / 1_000_000;
    (here.life == 0 && there.life == 0).then_some((offset, drifted as Nanos + 3))
}

impl watch::Watch<Machine> for Watch {
    /// `ping_bound`: when an answer arrives, the true offset is within the bound of NTP's estimate.
    fn after(&mut self, nodes: &[Machine], who: NodeId, _: &[bool]) -> Option<Violation> {
        let me = nodes.get(who.index()).filter(|_| !self.told)?;
        let off = |peer: &u32| {
            let new = me.peer(NodeId(*peer))?.exchanges.last()?.t4 == me.now.clock;
            let (truth, drifted) = truth(me, nodes.get(*peer as usize).filter(|_| new)?)?;
            let estimate = me.ntp(NodeId(*peer))?;
            let by = truth.abs_diff(estimate.offset).checked_sub(estimate.error.saturating_add(drifted))?;
            (by > 0).then_some((NodeId(*peer), by))
        };
        let (peer, by) = me.peers.keys().find_map(off)?;
        self.told = true;
        let text =
            Text::new("breach-ping-bound").with("node", who).with("peer", peer).with("by", Arg::Time(by));
        Some(Violation::new("ping_bound", &[who.index(), peer.index()], text))
    }
}
