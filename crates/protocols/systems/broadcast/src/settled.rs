//! Finds the broadcasts that are *settled*: nothing in transit can still get them delivered.
//!
//! A busy group is never idle, so this counts asynchronous rounds. A round ends once the running nodes have handled
//! everything that was outstanding between them when it began.

use netsplit_parts::process::{Backlog, Host};

use crate::member::Member;
use crate::message::Vector;

/// The longest path to a delivery: to the leader, to a node, and on as a relay or an acknowledgment.
const ROUNDS_TO_SETTLE: usize = 3;

#[derive(Clone, Default)]
pub(crate) struct Rounds {
    /// Each node's backlog when the current round began, or `None` if it was down.
    backlogs: Vec<Option<Backlog>>,
    /// The nodes' broadcast counts at the start of each recent round, oldest first.
    broadcast_counts: Vec<Vector>,
}

impl Rounds {
    /// Returns each sender's number of settled broadcasts, if the group is idle or a round has just settled some.
    pub(crate) fn advance(&mut self, hosts: &[Host<Member>], broadcast_counts: Vector) -> Option<Vector> {
        if Host::are_idle(hosts) {
            *self = Self::default();
            return Some(broadcast_counts);
        }
        let is_busy = |(host, backlog): (&Host<Member>, &Option<Backlog>)| {
            backlog.as_ref().is_some_and(|backlog| !host.has_cleared(backlog, hosts))
        };
        let has_crash_or_restart =
            !hosts.iter().map(Host::is_up).eq(self.backlogs.iter().map(Option::is_some));
        if has_crash_or_restart {
            self.broadcast_counts.clear();
        } else if hosts.iter().zip(&self.backlogs).any(is_busy) {
            return None;
        }
        self.backlogs = hosts.iter().map(|host| host.is_up().then(|| host.backlog())).collect();
        self.broadcast_counts.push(broadcast_counts);
        if self.broadcast_counts.len() > ROUNDS_TO_SETTLE {
            Some(self.broadcast_counts.remove(0))
        } else {
            None
        }
    }
}
