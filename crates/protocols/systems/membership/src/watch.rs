//! Checks that the members' views converge to the true state.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::member::Member;
use super::message::State;
use super::view::id;
use netsplit_parts::host::AsServer;
use netsplit_parts::stability::StabilityTracker;

/// The invariant checker for group membership.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    calm: StabilityTracker,
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// Checks these invariants once crashes and restarts have stopped for long enough:
    ///
    /// - `dead_are_known`: no member considers a crashed member alive.
    /// - `living_are_known`: no member considers a running member dead.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let me = who.index();
        let member = nodes.get(me).filter(|_| up[me]).and_then(AsServer::server)?;
        if !self.calm.check_stable(nodes.len(), up, (me, member.now), member.settles()) {
            return None;
        }
        let wrong = |(at, state): &(usize, State)| {
            *at != me && if up[*at] { *state == State::Dead } else { *state == State::Alive }
        };
        let states = member.opinions().iter().map(|known| known.state).enumerate();
        let (other, state) = states.into_iter().find(wrong)?;
        if !self.calm.should_report() {
            return None;
        }
        let (invariant, words) = match state {
            State::Dead => ("living_are_known", "breach-membership-living"),
            _ => ("dead_are_known", "breach-membership-dead"),
        };
        let text = Text::new(words).with("node", who).with("other", id(other));
        Some(Violation::new(invariant, &[me, other], text))
    }
}
