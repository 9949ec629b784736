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
struct Seen {
    /// The node's latest election attempt. The next field is the number of the event that started it.
    start: u64,
    started: u64,
    coordinates: bool,
    passed: Option<Token>,
}

/// The invariant checker for the ring election.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    event: u64,
    /// The event since which every running node has sent to the next running node, or 0 while the ring is
    /// broken.
    whole: u64,
    seen: Vec<Seen>,
    calm: StabilityTracker,
    /// How many times a node has become the coordinator.
    pub elected: u64,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks the invariants after `who` has handled an event. `up[i]` says whether node i is running.
    ///
    /// - `ring_highest`: no node wins while a node with a higher ID is running, provided that the ring has
    ///   been intact since the winner sent its ID.
    /// - `ring_passed`: no node forwards an ID that is lower than its own.
    /// - `all_follow`: once crashes and restarts have stopped for long enough, all nodes follow the running
    ///   node with the highest ID.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        self.event += 1;
        let servers: Vec<&Server> = nodes.iter().filter_map(AsServer::server).collect();
        let count = servers.len();
        self.seen.resize(count, Seen::default());
        let next = |at: usize| (1..=count as u32).find(|steps| up[servers[at].along(*steps).index()]);
        let whole = (0..count).filter(|at| up[*at]).all(|at| next(at) == Some(servers[at].ahead));
        self.whole = match (whole, self.whole) {
            (false, _) => 0,
            (true, 0) => self.event,
            (true, since) => since,
        };
        let me = who.index();
        let server = servers.get(me).copied().filter(|_| up[me])?;
        let calm = self.calm.check_stable(count, up, (me, server.now), server.settles());
        let seen = &mut self.seen[me];
        if server.start != seen.start {
            (seen.start, seen.started) = (server.start, self.event);
        }
        let started = seen.started;
        let began = server.coordinates() && !seen.coordinates;
        seen.coordinates = server.coordinates();
        if began {
            self.elected += 1;
            let higher = (0..count).find(|other| {
                let higher = up[*other] && servers[*other].number() > server.number();
                higher && (1..started).contains(&self.whole)
            });
            if let Some(higher) = higher {
                let text = Text::new("breach-ring-highest").with("node", who);
                let text = text.with("higher", NodeId(higher as u32));
                return Some(Violation::new("ring_highest", &[me, higher], text));
            }
        }
        let highest = (0..count).filter(|at| up[*at]).max_by_key(|at| servers[*at].number())?;
        if calm && server.coordinator != Some(NodeId(highest as u32)) {
            return self.calm.all_follow_violation("breach-ring-apart", me, highest);
        }
        let passed = (server.passed != self.seen[me].passed).then_some(server.passed).flatten();
        self.seen[me].passed = server.passed;
        let lower = passed.filter(|token| token.number < server.number())?;
        let text = Text::new("breach-ring-passed").with("node", who).with("other", lower.number);
        let text = text.with("number", server.number());
        Some(Violation::new("ring_passed", &[me, lower.owner.index()], text))
    }
}
