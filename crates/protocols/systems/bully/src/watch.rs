//! The invariants that hold under the algorithm's assumptions, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::stability::StabilityTracker;

/// A node's state after its last event.
#[derive(Clone, Copy, Debug, Default)]
struct NodeState {
    up: bool,
    /// The number of the event that started this incarnation.
    started_at: u64,
    /// The node's [`Server::silence_start`].
    silence_start: Nanos,
    /// The number of the event that last changed `silence_start`.
    silence_event: u64,
    is_coordinator: bool,
    /// The time of the node's last event, on its own clock.
    now: Nanos,
}

#[derive(Clone, Debug, Default)]
pub struct Watch {
    event: u64,
    states: Vec<NodeState>,
    stability: StabilityTracker,
    /// How many times a node has become the coordinator.
    pub announced: u64,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks the invariants after `node_id` has handled an event. `up[i]` says whether node i is running.
    ///
    /// - `bully_highest`: no node becomes the coordinator if a higher node was running throughout its
    ///   election.
    /// - `all_follow`: once crashes and restarts have stopped for long enough, all nodes follow the highest
    ///   running node.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        self.event += 1;
        self.states.resize(nodes.len(), NodeState::default());
        let event = self.event;
        let just_started =
            NodeState { up: true, started_at: event, silence_event: event, ..NodeState::default() };
        for (state, up) in self.states.iter_mut().zip(up) {
            if *up && !state.up {
                *state = just_started;
            }
            state.up = *up;
        }
        let me = node_id.index();
        let server = nodes.get(me)?.server()?;
        if !self.states[me].up {
            return None;
        }
        let count = nodes.iter().filter_map(AsServer::server).count();
        let is_stable = self.stability.check_stable(count, up, me, server.now, server.convergence_time());
        let state = &mut self.states[me];
        // The node's clock went back, so it restarted without any event occurring while it was down.
        if server.now < state.now {
            *state = just_started;
        }
        state.now = server.now;
        let became_coordinator = server.is_coordinator() && !state.is_coordinator;
        state.is_coordinator = server.is_coordinator();
        if server.silence_start != state.silence_start {
            state.silence_start = server.silence_start;
            state.silence_event = self.event;
        }
        let silence_event = state.silence_event;
        if became_coordinator {
            self.announced += 1;
            let is_running = |other: &usize| nodes[*other].server().is_some() && self.states[*other].up;
            let higher = (me + 1..nodes.len())
                .filter(is_running)
                .find(|other| self.states[*other].started_at < silence_event);
            if let Some(higher) = higher {
                let text = Text::new("breach-bully-highest").with("node", node_id).with("higher", id(higher));
                return Some(Violation::new("bully_highest", &[me, higher], text));
            }
        }
        let highest = (0..count).rev().find(|index| up[*index])?;
        if is_stable && server.coordinator != Some(id(highest)) {
            return self.stability.all_follow_violation("breach-bully-apart", me, highest);
        }
        None
    }
}

fn id(node: usize) -> NodeId {
    NodeId(node as u32)
}

pub(super) fn node_name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}
