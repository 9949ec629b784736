//! Membership changes in a running log.
//!
//! A [`Command::Members`] in the log sets the voters for all later slots. The leader proposes nothing after
//! that command until it is decided, so every slot has a known set of voters. Lamport, Malkhi and Zhou,
//! "Stoppable Paxos", 2008, stops a log in the same way. A leader that finds its predecessor's unfinished
//! change completes it and then repeats phase 1, because its promises came from the old members.
//!
//! A node that has lost its disk has forgotten its promises. Its host must keep it from voting until a later
//! command adds it again.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;

use super::{PaxosCtx, Replica, Role};
use crate::paxos::message::{Ballot, Command, Paxos, Value};

/// Converts nodes to a bit set. Node numbers must be below 32.
pub fn set_of(nodes: impl IntoIterator<Item = NodeId>) -> u32 {
    nodes.into_iter().fold(0, |set, node| set | Replica::bit(node))
}

/// Iterates over the nodes in a bit set, in ascending order.
pub fn nodes_in(set: u32) -> impl Iterator<Item = NodeId> + Clone {
    (0..32).map(NodeId).filter(move |node| set & Replica::bit(*node) != 0)
}

impl Replica {
    /// Makes this replica a non-voter until a membership change adds it.
    #[must_use]
    pub fn non_voting(self) -> Self {
        Self { is_member: false, ..self }
    }

    /// Returns whether this replica is a voter, according to its own log.
    pub fn is_member(&self) -> bool {
        self.is_member
    }

    /// Returns all voters as a bit set.
    pub fn members(&self) -> u32 {
        set_of(self.peers.iter().copied().chain(self.is_member.then_some(self.me)))
    }

    /// Returns the voters other than this replica.
    pub fn peers(&self) -> &[NodeId] {
        &self.peers
    }

    /// Returns whether this leader is waiting for a membership change to be decided.
    pub fn is_changing(&self) -> bool {
        self.change_pending
    }

    /// Proposes a new set of voters. Returns false if this replica is not the leader, another change is in
    /// progress, or `members` does not include this replica.
    pub fn propose_members(&mut self, members: u32, ctx: &mut PaxosCtx<'_>) -> bool {
        if self.role != Role::Leading || self.change_pending || members & Self::bit(self.me) == 0 {
            return false;
        }
        self.change_pending = true;
        self.last_serial += 1;
        let value =
            Value { origin: self.ballot, serial: self.last_serial, command: Command::Members(members) };
        self.next_slot += 1;
        self.propose_in_slot(self.next_slot - 1, value, ctx);
        true
    }

    /// Restores the membership from the decided log. Call this after [`Self::start`] or [`Self::recall`].
    pub fn recall_members(&mut self) {
        let latest = self.chosen.iter().rev().find_map(|value| match value.command {
            Command::Members(members) => Some(members),
            _ => None,
        });
        if let Some(members) = latest {
            self.set_members(members);
        }
    }

    pub(super) fn set_members(&mut self, members: u32) {
        self.is_member = members & Self::bit(self.me) != 0;
        self.peers = nodes_in(members).filter(|node| *node != self.me).collect();
    }

    pub(super) fn is_voter(&self, node: NodeId) -> bool {
        if node == self.me { self.is_member } else { self.peers.contains(&node) }
    }

    /// Returns the first slot from `first` on for which acceptors reported a membership change.
    pub(super) fn first_change_slot(reported: &Map<u64, (Ballot, Value)>, first: u64) -> Option<u64> {
        let is_change = |value: &Value| matches!(value.command, Command::Members(_));
        reported.range_from(&first).find(|(_, (_, value))| is_change(value)).map(|(slot, _)| *slot)
    }

    /// Reacts to a decided membership change. `is_own` is true if this replica proposed it in its current
    /// ballot.
    pub(super) fn members_changed(&mut self, is_own: bool, ctx: &mut PaxosCtx<'_>) {
        self.change_pending = false;
        match self.role {
            Role::Follower => {}
            Role::Leading if is_own && self.is_member => {}
            // The change was a predecessor's, so phase 1 must be repeated with the new members.
            Role::Leading if self.is_member => self.prepare(ctx),
            Role::Leading | Role::Preparing => self.step_down(ctx),
        }
    }

    /// Tells all voters and learners how far the log is decided.
    pub(super) fn send_heartbeats(&self, ctx: &mut PaxosCtx<'_>) {
        let message = Paxos::Heartbeat { ballot: self.ballot, chosen: self.announced() };
        ctx.send_all(self.peers.iter().chain(&self.learners).copied(), &message);
    }
}
