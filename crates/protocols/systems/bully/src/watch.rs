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
struct Seen {
    up: bool,
    /// The number of the event that started this incarnation.
    since: u64,
    /// The node's [`Server::evidence`]. The next field is the number of the event that last changed it.
    evidence: Nanos,
    asked: u64,
    coordinates: bool,
    /// The time of the node's last event, on its own clock.
    now: Nanos,
}

/// The invariant checker for the bully algorithm.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    event: u64,
    seen: Vec<Seen>,
    calm: StabilityTracker,
    /// How many times a node has become the coordinator.
    pub announced: u64,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks the invariants after `who` has handled an event. `up[i]` says whether node i is running.
    ///
    /// - `bully_highest`: no node becomes the coordinator if a higher node was running throughout its
    ///   election.
    /// - `all_follow`: once crashes and restarts have stopped for long enough, all nodes follow the highest
    ///   running node.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        self.event += 1;
        self.seen.resize(nodes.len(), Seen::default());
        for (seen, up) in self.seen.iter_mut().zip(up) {
            if *up && !seen.up {
                *seen = Seen { since: self.event, asked: self.event, ..Seen::default() };
            }
            seen.up = *up;
        }
        let me = who.index();
        let server = nodes.get(me).filter(|_| self.seen[me].up).and_then(AsServer::server)?;
        let count = nodes.iter().filter_map(AsServer::server).count();
        let calm = self.calm.check_stable(count, up, (me, server.now), server.settles());
        let seen = &mut self.seen[me];
        // The node's clock went back, so it restarted without any event occurring while it was down.
        if server.now < seen.now {
            *seen = Seen { up: true, since: self.event, asked: self.event, ..Seen::default() };
        }
        seen.now = server.now;
        let began = server.coordinates() && !seen.coordinates;
        seen.coordinates = server.coordinates();
        if server.evidence != seen.evidence {
            (seen.evidence, seen.asked) = (server.evidence, self.event);
        }
        let asked = seen.asked;
        if began {
            self.announced += 1;
            let standing = |other: &usize| nodes[*other].server().is_some() && self.seen[*other].up;
            let higher = (me + 1..nodes.len()).filter(standing).find(|other| self.seen[*other].since < asked);
            if let Some(higher) = higher {
                let text = Text::new("breach-bully-highest").with("node", who).with("higher", id(higher));
                return Some(Violation::new("bully_highest", &[me, higher], text));
            }
        }
        let highest = (0..count).rev().find(|at| up[*at])?;
        if calm && server.coordinator != Some(id(highest)) {
            return self.calm.all_follow_violation("breach-bully-apart", me, highest);
        }
        None
    }
}

fn id(node: usize) -> NodeId {
    NodeId(node as u32)
}

/// Returns a node's display name.
pub(super) fn names(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}
