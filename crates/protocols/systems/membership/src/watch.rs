//! Checks that the members' views converge to the true state.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::member::Member;
use super::message::State;
use netsplit_parts::host::AsServer;
use netsplit_parts::stability::StabilityTracker;

#[derive(Clone, Debug, Default)]
pub struct Watch {
    stability: StabilityTracker,
    /// The kinds of wrong opinion that have been reported since the last crash or restart.
    reported: Vec<State>,
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// Checks these invariants once crashes and restarts have stopped for long enough:
    ///
    /// - `dead_are_known`: no member considers a crashed member alive.
    /// - `living_are_known`: no member considers a running member dead.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let me = node_id.index();
        let member = nodes.get(me)?.server()?;
        if !up[me] {
            return None;
        }
        if !self.stability.check_stable(nodes.len(), up, me, member.now, member.max_detection_time()) {
            self.reported.clear();
            return None;
        }
        let is_wrong = |(peer, state): &(usize, State)| {
            *peer != me && if up[*peer] { *state == State::Dead } else { *state == State::Alive }
        };
        let states = member.opinions().iter().map(|opinion| opinion.state).enumerate();
        let (other, state) = states.filter(is_wrong).find(|(_, state)| !self.reported.contains(state))?;
        self.reported.push(state);
        let (invariant, text_id) = match state {
            State::Dead => ("living_are_known", "breach-membership-living"),
            _ => ("dead_are_known", "breach-membership-dead"),
        };
        let text = Text::new(text_id).with("node", node_id).with("other", NodeId(other as u32));
        Some(Violation::new(invariant, &[me, other], text))
    }
}
