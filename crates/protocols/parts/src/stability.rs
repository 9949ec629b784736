//! Detects periods in which no node crashes or starts.
//!
//! Some guarantees, such as "all nodes follow the highest node", only hold once the cluster has had time to
//! settle. A system's invariant checker uses a [`StabilityTracker`] to decide when to check them.

use netsplit_sim::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::watch::Violation;

/// Tracks how long the set of running nodes has been unchanged. Any crash or restart resets it.
#[derive(Clone, Debug, Default)]
pub struct StabilityTracker {
    up: Vec<bool>,
    /// The nodes that have handled an event since the last reset.
    activity: Map<usize, Activity>,
    /// The nodes whose activity spans the required duration.
    stable_nodes: Set<usize>,
    reported: bool,
}

/// The times of a node's first and latest event, by its own clock.
#[derive(Clone, Copy, Debug)]
struct Activity {
    first: Nanos,
    latest: Nanos,
}

impl StabilityTracker {
    /// Records that `node` handled an event, and returns whether every running node has been active for
    /// `min_duration` since the last crash or restart.
    ///
    /// Only the first `node_count` entries of `up` count. `now` is the time since `node` started, so a
    /// decrease reveals a restart.
    pub fn check_stable(
        &mut self,
        node_count: usize,
        up: &[bool],
        node: usize,
        now: Nanos,
        min_duration: Nanos,
    ) -> bool {
        let up = &up[..node_count];
        let restarted = self.activity.get(&node).is_some_and(|activity| now < activity.latest);
        if self.up != up || restarted {
            *self = Self { up: up.to_vec(), ..Self::default() };
        }
        let activity = self.activity.get_or_insert_with(node, || Activity { first: now, latest: now });
        activity.latest = now;
        if now - activity.first >= min_duration {
            self.stable_nodes.add(node);
        }
        self.stable_nodes.len() == up.iter().filter(|up| **up).count()
    }

    /// Returns true on the first call after each reset, so that a lasting violation is reported only once.
    fn should_report(&mut self) -> bool {
        !std::mem::replace(&mut self.reported, true)
    }

    /// Reports that `node` does not follow `highest`, which violates the invariant `all_follow`. Returns
    /// `None` if a violation has already been reported since the last reset.
    pub fn all_follow_violation(
        &mut self,
        text_id: &'static str,
        node: usize,
        highest: usize,
    ) -> Option<Violation> {
        self.should_report().then(|| {
            let text =
                Text::new(text_id).with("node", NodeId(node as u32)).with("highest", NodeId(highest as u32));
            Violation::new("all_follow", &[node, highest], text)
        })
    }
}
