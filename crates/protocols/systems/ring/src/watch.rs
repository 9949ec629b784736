//! The invariants that hold under the algorithm's assumptions, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::message::Token;
use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::stability::StabilityTracker;

/// A node's state after its last event.
#[derive(Clone, Copy, Debug, Default)]
struct NodeState {
    /// The node's latest election attempt.
    attempt: u64,
    /// The number of the event that started that attempt.
    attempt_event: u64,
    is_coordinator: bool,
    last_forwarded: Option<Token>,
}

#[derive(Clone, Debug, Default)]
pub struct Watch {
    event: u64,
    /// The event since which every running node has sent to the next running node, if they all do.
    intact_since: Option<u64>,
    states: Vec<NodeState>,
    stability: StabilityTracker,
    /// How many times a node has become the coordinator.
    pub elected: u64,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks the invariants after `node_id` has handled an event. `up[i]` says whether node i is running.
    ///
    /// - `ring_highest`: no node wins while a node with a higher ID is running, provided that the ring has
    ///   been intact since the winner sent its ID.
    /// - `ring_passed`: no node forwards an ID that is lower than its own.
    /// - `all_follow`: once crashes and restarts have stopped for long enough, all nodes follow the running
    ///   node with the highest ID.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        self.event += 1;
        let servers: Vec<&Server> = nodes.iter().filter_map(AsServer::server).collect();
        let count = servers.len();
        self.states.resize(count, NodeState::default());
        let next_running =
            |index: usize| (1..=count as u32).find(|steps| up[servers[index].node_after(*steps).index()]);
        let is_intact = (0..count)
            .filter(|index| up[*index])
            .all(|index| next_running(index) == Some(servers[index].successor_distance));
        self.intact_since = if is_intact { self.intact_since.or(Some(self.event)) } else { None };
        let me = node_id.index();
        let server = servers.get(me).copied().filter(|_| up[me])?;
        let is_stable = self.stability.check_stable(count, up, me, server.now, server.convergence_time());
        let state = &mut self.states[me];
        if server.attempt != state.attempt {
            state.attempt = server.attempt;
            state.attempt_event = self.event;
        }
        let attempt_event = state.attempt_event;
        let became_coordinator = server.is_coordinator() && !state.is_coordinator;
        state.is_coordinator = server.is_coordinator();
        if became_coordinator {
            self.elected += 1;
            let was_intact = self.intact_since.is_some_and(|since| since < attempt_event);
            let is_higher = |other: &usize| up[*other] && servers[*other].number() > server.number();
            if was_intact && let Some(higher) = (0..count).find(is_higher) {
                let text = Text::new("breach-ring-highest").with("node", node_id);
                let text = text.with("higher", NodeId(higher as u32));
                return Some(Violation::new("ring_highest", &[me, higher], text));
            }
        }
        let highest = (0..count).filter(|index| up[*index]).max_by_key(|index| servers[*index].number())?;
        if is_stable && server.coordinator != Some(NodeId(highest as u32)) {
            return self.stability.all_follow_violation("breach-ring-apart", me, highest);
        }
        if self.states[me].last_forwarded == server.last_forwarded {
            return None;
        }
        self.states[me].last_forwarded = server.last_forwarded;
        let lower = server.last_forwarded.filter(|token| token.number < server.number())?;
        let text = Text::new("breach-ring-passed").with("node", node_id).with("other", lower.number);
        let text = text.with("number", server.number());
        Some(Violation::new("ring_passed", &[me, lower.owner.index()], text))
    }
}
